# yaml-language-server: $schema=../.schema/definition.json
source: tea
definitions:
- name: Tea
  description: 店で売るお茶です。
  fields:
  - name: origin
    type: string
    description: 茶葉の産地です。
