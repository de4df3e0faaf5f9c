apiVersion: v1
kind: ConfigMap
metadata:
  name: fluentd-config
data:
  fluentd.conf: |
    <source>
      type tail
      tag count.format1
      path /var/log/1.log
      pos_file /var/log/1.log.pos
      format none
    </source>
    <source>
      type tail
      tag count.format2
      path /var/log/2.log
      pos_file /var/log/2.log.pos
      format none
    </source>
    <match **>
      type google_cloud
    </match>
