apiVersion: v1
kind: ConfigMap
metadata:
  name: company-name-20240312
data:
  company_name: "Example Bread and Coffee"
immutable: true
