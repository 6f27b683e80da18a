# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration:
- c4f5055d13511db5 A6A6A65: StorageVersionMigration은 저장된 데이터를 최신 스토리지 버전으로 옮기는 마이그레이션을 나타낸다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration/spec:
- 2364acfffea866a5 A26: 마이그레이션의 명세이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration/status:
- 0ff92ccb4ff2f22d A19: 마이그레이션의 상태이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationList:
- 692dc2fe0e0d6fe8 A6A6A8A42: StorageVersionMigrationList는 스토리지 버전 마이그레이션의 컬렉션이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationSpec:
- d054a07ec6418eb8 A31: 스토리지 버전 마이그레이션의 명세이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationSpec/resource:
- 1020f5778b97102a A29: 마이그레이션되는 리소스이다.
  92fdb1834d888af4 c2fd02509b3c635e A54: 마이그레이터는 그 리소스를 제공하는 엔드포인트로 요청을 보낸다.
  d68828af093e10cd 3e58bada6a180c0d A8: 변경할 수 없다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus:
- 02571066fc8d0c48 A33: 스토리지 버전 마이그레이션의 상태이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus/conditions:
- 51e22b7f0f7f68fe A56: 마이그레이션의 현재 상태에 대해 확인할 수 있는 최신 관측 결과이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus/resourceVersion:
- 6135afd554ea1366 A7A22AA30: 마이그레이션을 수행하기 위해 GC 캐시와 비교할 ResourceVersion이다.
  5d4ccc702e786d7f 26fd5efa1fca066b A102A6A6A16: kube-controller-manager가 이 StorageVersionMigration 리소스를 처음 관측한 시점에서, 주어진 그룹, 버전, 리소스의 현재 리소스 버전이다.
