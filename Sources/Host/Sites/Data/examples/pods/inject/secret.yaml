apiVersion: v1
kind: Secret
metadata:
  name: test-secret
data:
  username: c2hvcA==
  password: cHJhY3RpY2Utb25seQ==
