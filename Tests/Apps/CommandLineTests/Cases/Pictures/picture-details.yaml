- id: forbid-leaves-start-times-without-a-job
  source: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
  steps:
    - kubectl create cronjob slow --image=busybox:1.36 --schedule='* * * * *' -- sh -c 'echo working; sleep 500'
    - kubectl patch cronjob slow -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
    - sleep 150
    - {run: picture cronjob/slow runs logs, out: ['✓ \d\d:\d\d started\s+✗ \d\d:\d\d no Job', log working]}

- id: certificates-without-their-keys
  source: https://kubernetes.io/docs/concepts/configuration/secret/
  steps:
    - openssl req -x509 -newkey rsa:2048 -nodes -keyout a.key -out a.crt -subj /CN=shop -days 30 2> /dev/null
    - kubectl create secret tls shop --cert=a.crt --key=a.key
    - {run: picture secret/shop expiry, out: 'CN=shop +days left 30'}
    - {run: picture credentials/a.crt, out: 'CN=shop +days left 30'}
    - {run: picture credentials/a.key, exit: 2, err: Nothing to draw}
    - {run: 'picture nosuch:credentials/a.crt', exit: 2, err: Nothing to draw}
