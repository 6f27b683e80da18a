# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration:
- 4832fa548fed11c8: StorageVersionMigration представляє міграцію збережених даних до найновішої версії зберігання.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration/spec:
- 4a7df4ad41d898b6: Специфікація міграції.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration/status:
- be11c42132201083: Статус міграції.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationList:
- 7169302653a9dc67: StorageVersionMigrationList — це колекція міграцій версій зберігання.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationSpec:
- 8f5fad7df28806ac: Специфікація міграції версії зберігання.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationSpec/resource:
- 2acfcbbbe723b9b4: Ресурс, міграція якого виконується.
  8a15be4629eff477: Засіб міграції надсилає запити до точки доступу, що обслуговує цей ресурс.
  5933c5363017a43a: Незмінне.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus:
- 2dba058ee6aa1e0c: Статус міграції версії зберігання.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus/conditions:
- cf9405ae68453e8c: Останні доступні спостереження за поточним станом міграції.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus/resourceVersion:
- 1b5a62e9e400f90c: ResourceVersion для порівняння з кешем збирача сміття, щоб виконати міграцію.
  538f32f86ced1f2a: Це поточна версія ресурсу для заданих групи, версії та ресурсу на момент, коли kube-controller-manager уперше виявляє цей ресурс StorageVersionMigration.
