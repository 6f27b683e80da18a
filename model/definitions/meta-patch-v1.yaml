# yaml-language-server: $schema=../.schema/definition.json
group: meta
version: v1
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.Patch
  description: The body of a PATCH request. The `Content-Type` header selects its format, which is a JSON patch, a merge patch, a strategic merge patch or server-side apply.
