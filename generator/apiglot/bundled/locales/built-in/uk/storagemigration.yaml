# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.storagemigration.v1.StorageVersionMigration/spec:
- 3510b2bff3a8eb30 36: Специфікація міграції.
io.k8s.api.storagemigration.v1.StorageVersionMigration/status:
- 60d46d96a3807b40 31: Статус міграції.
io.k8s.api.storagemigration.v1.StorageVersionMigrationSpec/resource:
- cef07fb574f021dc 40: Ресурс, міграція якого виконується.
  01ed65bda6430414 c2fd02509b3c635e A54: Засіб міграції надсилає запити до точки доступу, що обслуговує цей ресурс.
  350a41e78d64ecef 3e58bada6a180c0d A8: Це поле незмінне.
io.k8s.api.storagemigration.v1.StorageVersionMigrationStatus/conditions:
- 6629b82d2e54e61b 69: Останні зафіксовані відомості про поточний стан міграції.
io.k8s.api.storagemigration.v1.StorageVersionMigrationStatus/resourceVersion:
- 548b457042e3cf9f 8A42AA30: Версія ресурсу, яку порівнюють із кешем збирача сміття, щоб виконати міграцію.
  22dbae98bf7abb92 26fd5efa1fca066b A102A6A6A16: Це версія ресурсу для заданого поєднання групи, версії та ресурсу, чинна на момент, коли kube-controller-manager уперше виявляє цей ресурс StorageVersionMigration.
io.k8s.api.storagemigration.v1alpha1.GroupVersionResource:
- 3f863eb2a2873a4a A41: Імена групи, версії та ресурсу.
io.k8s.api.storagemigration.v1alpha1.GroupVersionResource/group:
- 892035d0d39a3085 A16: Імʼя групи.
io.k8s.api.storagemigration.v1alpha1.GroupVersionResource/resource:
- 16f5d544f77a8b15 A19: Імʼя ресурсу.
io.k8s.api.storagemigration.v1alpha1.GroupVersionResource/version:
- 6cb21f93133ce68c A18: Імʼя версії.
io.k8s.api.storagemigration.v1alpha1.MigrationCondition:
- ea3e67c041398640 A43: Описує стан міграції в певний момент.
io.k8s.api.storagemigration.v1alpha1.StorageVersionMigrationSpec/continueToken:
- e560aac2a76246cd A62: Токен, який передають у параметрах отримання списку, щоб одержати наступну частину обʼєктів для міграції.
  9d06a76a1ca72e5a a3f1ead5b73d9a31 A45A58: Коли .status.conditions вказує, що міграція перебуває в стані "Running", користувачі можуть за цим токеном перевіряти її перебіг.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration:
- c4f5055d13511db5 A6A6A65: Міграція збережених даних до найновішої версії зберігання.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration/spec:
- 2364acfffea866a5 A26: Специфікація міграції.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration/status:
- 0ff92ccb4ff2f22d A19: Статус міграції.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationList:
- 692dc2fe0e0d6fe8 A6A6A8A42: Колекція міграцій версій зберігання.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationSpec:
- d054a07ec6418eb8 A31: Специфікація міграції версії зберігання.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationSpec/resource:
- 1020f5778b97102a A29: Ресурс, міграція якого виконується.
  92fdb1834d888af4 c2fd02509b3c635e A54: Засіб міграції надсилає запити до точки доступу, що обслуговує цей ресурс.
  d68828af093e10cd 3e58bada6a180c0d A8: Це поле незмінне.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus:
- 02571066fc8d0c48 A33: Статус міграції версії зберігання.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus/conditions:
- 51e22b7f0f7f68fe A56: Останні зафіксовані відомості про поточний стан міграції.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus/resourceVersion:
- 6135afd554ea1366 A7A22AA30: Значення ResourceVersion, яке порівнюють із кешем збирача сміття, щоб виконати міграцію.
  5d4ccc702e786d7f 26fd5efa1fca066b A102A6A6A16: Це значення для заданого поєднання групи, версії та ресурсу, чинне на момент, коли kube-controller-manager уперше виявляє цей ресурс StorageVersionMigration.
