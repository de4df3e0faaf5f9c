- id: kubectl-cp-and-scp
  full: true
  source: kubectl's pkg/cmd/cp/cp.go and filespec.go; scp(1)
  world: kubeadm
  files: {disk/note.txt: "from the disk\n"}
  steps:
  - kubectl run box --image=busybox:1.36 -- sleep 9999
  - kubectl wait --for=condition=Ready pod/box
  - mkdir -p site/css; echo body > site/css/a.css; echo 'echo ran' > site/go.sh; chmod +x site/go.sh
  - kubectl exec box -- mkdir -m 777 /one /two /three
  - kubectl cp site/. box:/one; kubectl cp site/ box:/two/; (cd site; kubectl cp . box:/three); kubectl cp site box:/new
  - run: kubectl exec box -- ls /one /two /three /new
    out: '\A/new:\ncss\ngo.sh\n\n/one:\ncss\ngo.sh\n\n/three:\ncss\ngo.sh\n\n/two:\nsite\n\Z'
  - {run: kubectl exec box -- stat -c %a /one /one/go.sh, out: '\A777\n755\n\Z'}
  - kubectl exec box -- ln -s go.sh /one/link
  - {run: 'kubectl cp box:/one/. out/deep; ls out/deep', out: '\Acss\ngo.sh\n\Z', err: 'skipping symlink: "out/deep/link" -> "go.sh"'}
  - {run: 'kubectl cp box:/one/go.sh .', exit: 1, err: 'open \.: is a directory'}
  - {run: 'kubectl cp box:/one/go.sh disk', exit: 1, err: 'open disk: is a directory'}
  - {run: 'kubectl cp disk/. box:/two; kubectl exec box -- cat /two/note.txt', out: from the disk}
  - {run: 'scp site/go.sh site/css/a.css node-1:; ssh node-1 ls', out: '\Aa.css\ngo.sh\n\Z'}
  - {run: 'mkdir in; cd in; scp node-1:~/go.sh .; scp root@node-1:a.css ../site; cd; ls in site', out: '\Ain:\ngo.sh\n\nsite:\na.css\ncss\ngo.sh\n\Z'}
  - {run: 'scp node-1:a.css disk; cat disk/a.css', out: body}
  - {run: 'scp -r site node-1:/opt/copy; scp -r node-1:/opt/copy node-2:~; ssh node-2 cat copy/css/a.css', out: body}
  - {run: 'scp -r site/. node-2:/tmp; ssh node-2 ls /tmp/css', out: a.css}
  - {run: "scp 'node-1:/opt/copy/*.css' in/; ls in", out: '\Aa.css\ngo.sh\n\Z'}
  - {run: 'scp site node-1:', exit: 1, err: not a regular file}
  - {run: 'scp node-1:go.sh missing/', exit: 1, err: 'scp: missing/: '}

- id: docker-cp
  source: https://docs.docker.com/reference/cli/docker/container/cp/
  world: docker
  files: {disk/note.txt: "from the disk\n"}
  steps:
  - docker run -d --name box busybox:1.36 sleep 9999
  - docker exec box mkdir /one /two /three
  - docker cp disk/. box:/one; docker cp disk/ box:/two/; (cd disk; docker cp . box:/three); docker cp disk box:/new
  - run: docker exec box ls /one /two /three /new
    out: '\A/new:\nnote.txt\n\n/one:\nnote.txt\n\n/three:\nnote.txt\n\n/two:\ndisk\n\Z'
  - {run: 'docker cp box:/etc/hostname disk/; docker cp box:/one disk; ls disk', out: '\Ahostname\nnote.txt\none\n\Z'}
  - {run: 'mkdir in; cd in; docker cp box:/two/. .; ls', out: '\Adisk\n\Z'}
