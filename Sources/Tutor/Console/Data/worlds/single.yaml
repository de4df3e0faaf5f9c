format: 1
name: default
machines:
- name: node-1
