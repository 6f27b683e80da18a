# yaml-language-server: $schema=.schema/api.json
format: 10
title: Kubernetes
groups:
- name: flowcontrol.apiserver.k8s.io
  folder: flowcontrol
- name: meta
  folder: meta
- name: storage.k8s.io
  folder: storage
