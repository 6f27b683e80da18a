# yaml-language-server: $schema=../.schema/definition.json
source: api.json
definitions:
  - name: io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta
    fields:
      - name: name
        type: string
        description: Its name.
