# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration:
- 4832fa548fed11c8: StorageVersionMigration은 저장된 데이터를 최신 스토리지 버전으로 옮기는 마이그레이션을 나타낸다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration/spec:
- 4a7df4ad41d898b6: 마이그레이션의 명세이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration/status:
- be11c42132201083: 마이그레이션의 상태이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationList:
- 7169302653a9dc67: StorageVersionMigrationList는 스토리지 버전 마이그레이션의 컬렉션이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationSpec:
- 8f5fad7df28806ac: 스토리지 버전 마이그레이션의 명세이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationSpec/resource:
- 2acfcbbbe723b9b4: 마이그레이션되는 리소스이다.
  8a15be4629eff477: 마이그레이터는 그 리소스를 제공하는 엔드포인트로 요청을 보낸다.
  5933c5363017a43a: 변경할 수 없다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus:
- 2dba058ee6aa1e0c: 스토리지 버전 마이그레이션의 상태이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus/conditions:
- cf9405ae68453e8c: 마이그레이션의 현재 상태에 대해 확인할 수 있는 최신 관측 결과이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus/resourceVersion:
- 1b5a62e9e400f90c: 마이그레이션을 수행하기 위해 GC 캐시와 비교할 ResourceVersion이다.
  538f32f86ced1f2a: kube-controller-manager가 이 StorageVersionMigration 리소스를 처음 관측한 시점에서, 주어진 그룹, 버전, 리소스의 현재 리소스 버전이다.
