apiVersion: v1
kind: ConfigMap
metadata:
  name: fluentd-config
data:
  fluentd.conf: |
    # Follows both files of the counter Pod and prints each line.
    <source>
      type tail
      path /var/log/1.log,/var/log/2.log
      read_from_head true
      format none
      tag counter
    </source>
    <match counter>
      type stdout
    </match>
