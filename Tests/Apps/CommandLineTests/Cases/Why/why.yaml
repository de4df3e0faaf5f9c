- id: leads-with-the-cause
  source: Kubernetes documentation, Debug Pods
  steps:
    - kubectl create deployment typo --image=nginx:1.999; sleep 20
    - {run: why deployment/typo, out: '\ACause: .*nginx has no tag 1\.999'}
    - kubectl create deployment big --image=nginx; kubectl set resources deployment big --requests=cpu=64
    - {run: why deployment/big, out: '\ACause: Pod big-\S+ requests cpu: 64'}
    - kubectl run crash --image=busybox -- sh -c 'exit 3'; sleep 20
    - {run: why pod/crash, out: 'The container exited with code 3'}
    - kubectl create quota none --hard=pods=0; kubectl create deployment late --image=nginx
    - {run: why deployment/late, out: '\ACause: .*ResourceQuota none'}
