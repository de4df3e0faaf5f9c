- id: globs-and-walks-see-the-disk
  source: bash(1) on pathname expansion; the GNU manuals for ls, find, du and grep
  files:
    top.txt: "one\n"
    .hidden: ""
    shop/values.yaml: "port: 80\n"
    shop/templates/a.yaml: "Port: 1\nother\n"
    shop/templates/b.yaml: "nothing\n"
    "shop/two words.txt": ""
  steps:
  - echo new > shop/templates/c.yaml
  - {run: "echo * .h*; echo */", out: '\Ashop top.txt .hidden\nshop/\n\Z'}
  - {run: "echo */templates/[ac].yaml s*/values.yaml */absent", out: '\Ashop/templates/a.yaml shop/templates/c.yaml shop/values.yaml \*/absent\n\Z'}
  - {run: 'for f in shop/*.txt; do echo "<$f>"; done', out: '^<shop/two words.txt>$'}
  - {run: ls -l top.txt, out: '^-rw-r--r-- 1 learner learner 4 .* top.txt$'}
  - {run: ls -R shop, out: '^shop/templates:\na.yaml\nb.yaml\nc.yaml$'}
  - {run: find shop -name '*.yaml' -size -10c, out: '\Ashop/templates/b.yaml\nshop/templates/c.yaml\nshop/values.yaml\n\Z'}
  - {run: find . -maxdepth 1 -type d, out: '\A\.\n\./shop\n\Z'}
  - {run: du -s shop, out: '^24\tshop$'}
  - {run: grep -rin port shop, out: '\Ashop/templates/a.yaml:1:Port: 1\nshop/values.yaml:1:port: 80\n\Z'}
  - {run: "grep -rL -E 'other|new' shop/templates", out: '\Ashop/templates/b.yaml\n\Z'}
  - {run: grep -rv --include=a.yaml Port ., out: '\A./shop/templates/a.yaml:other\n\Z'}

- id: removing-hides-disk-files
  source: The GNU manual for rm, rmdir and mv
  files:
    shop/templates/a.yaml: "a\n"
    shop/templates/tests/b.yaml: "b\n"
    shop/old/deep/c.txt: "c\n"
    shop/d.tmp: ""
  steps:
  - {run: rmdir shop/old, err: Directory not empty, exit: 1}
  - {run: mv shop/old shop/new; cat shop/new/deep/c.txt; ls shop, out: '\Ac\nd.tmp\nnew\ntemplates\n\Z'}
  - {run: "rm -rf shop/templates/*; find shop -name '*.tmp' -delete; find shop -type f", out: '\Ashop/new/deep/c.txt\n\Z'}
  - {run: mkdir -p shop/old/deep shop/templates/tests; find shop/old shop/templates -type f | wc -l, out: '^0$'}
  - {run: cat shop/old/deep/c.txt, err: No such file, exit: 1}
