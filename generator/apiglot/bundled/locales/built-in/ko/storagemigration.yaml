# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.storagemigration.v1.StorageVersionMigration/spec:
- 3510b2bff3a8eb30 36: 마이그레이션의 명세이다.
io.k8s.api.storagemigration.v1.StorageVersionMigration/status:
- 60d46d96a3807b40 31: 마이그레이션의 상태이다.
io.k8s.api.storagemigration.v1.StorageVersionMigrationSpec/resource:
- cef07fb574f021dc 40: 마이그레이션 대상 리소스이다.
  01ed65bda6430414 c2fd02509b3c635e A54: 마이그레이터는 그 리소스를 제공하는 엔드포인트로 요청을 보낸다.
  350a41e78d64ecef 3e58bada6a180c0d A8: 변경할 수 없다.
io.k8s.api.storagemigration.v1.StorageVersionMigrationStatus/conditions:
- 6629b82d2e54e61b 69: 마이그레이션의 현재 상태를 가장 최근에 관측한 결과이다.
io.k8s.api.storagemigration.v1.StorageVersionMigrationStatus/resourceVersion:
- 548b457042e3cf9f 8A42AA30: 마이그레이션을 수행하기 위해 GC 캐시와 비교할 리소스 버전이다.
  22dbae98bf7abb92 26fd5efa1fca066b A102A6A6A16: kube-controller-manager가 이 스토리지버전마이그레이션 리소스를 처음 관측했을 때 대상(그룹, 버전, 리소스)의 리소스 버전이다.
io.k8s.api.storagemigration.v1alpha1.GroupVersionResource:
- 3f863eb2a2873a4a A41: 그룹, 버전, 리소스의 이름이다.
io.k8s.api.storagemigration.v1alpha1.GroupVersionResource/group:
- 892035d0d39a3085 A16: 그룹의 이름이다.
io.k8s.api.storagemigration.v1alpha1.GroupVersionResource/resource:
- 16f5d544f77a8b15 A19: 리소스의 이름이다.
io.k8s.api.storagemigration.v1alpha1.GroupVersionResource/version:
- 6cb21f93133ce68c A18: 버전의 이름이다.
io.k8s.api.storagemigration.v1alpha1.MigrationCondition:
- ea3e67c041398640 A43: 특정 시점의 마이그레이션 상태를 나타낸다.
io.k8s.api.storagemigration.v1alpha1.StorageVersionMigrationSpec/continueToken:
- e560aac2a76246cd A62: 마이그레이션할 오브젝트의 다음 청크를 가져오기 위해 목록 옵션에 사용하는 토큰이다.
  9d06a76a1ca72e5a a3f1ead5b73d9a31 A45A58: .status.conditions에 마이그레이션이 "Running"으로 표시되면 이 토큰으로 마이그레이션 진행 상황을 확인할 수 있다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration:
- c4f5055d13511db5 A6A6A65: 스토리지버전마이그레이션(StorageVersionMigration)은 저장된 데이터를 최신 스토리지 버전으로 옮기는 마이그레이션을 나타낸다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration/spec:
- 2364acfffea866a5 A26: 마이그레이션의 명세이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigration/status:
- 0ff92ccb4ff2f22d A19: 마이그레이션의 상태이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationList:
- 692dc2fe0e0d6fe8 A6A6A8A42: 스토리지버전마이그레이션 목록이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationSpec:
- d054a07ec6418eb8 A31: 스토리지버전마이그레이션의 명세이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationSpec/resource:
- 1020f5778b97102a A29: 마이그레이션 대상 리소스이다.
  92fdb1834d888af4 c2fd02509b3c635e A54: 마이그레이터는 그 리소스를 제공하는 엔드포인트로 요청을 보낸다.
  d68828af093e10cd 3e58bada6a180c0d A8: 변경할 수 없다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus:
- 02571066fc8d0c48 A33: 스토리지버전마이그레이션의 상태이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus/conditions:
- 51e22b7f0f7f68fe A56: 마이그레이션의 현재 상태를 가장 최근에 관측한 결과이다.
io.k8s.api.storagemigration.v1beta1.StorageVersionMigrationStatus/resourceVersion:
- 6135afd554ea1366 A7A22AA30: 마이그레이션을 수행하기 위해 GC 캐시와 비교할 ResourceVersion이다.
  5d4ccc702e786d7f 26fd5efa1fca066b A102A6A6A16: kube-controller-manager가 이 스토리지버전마이그레이션 리소스를 처음 관측했을 때 대상(그룹, 버전, 리소스)의 리소스 버전이다.
