format: 1
name: default
machines:
- name: node-1
- name: node-2
- name: node-3
