group: meta
version: v1
source: kubernetes
definitions:
- name: io.k8s.apimachinery.pkg.apis.meta.v1.Patch
  description: The body of a PATCH request. The `Content-Type` header selects its format, which is a JSON patch, a merge patch, a strategic merge patch or server-side apply.
