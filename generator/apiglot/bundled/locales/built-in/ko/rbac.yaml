# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.rbac.v1.AggregationRule:
- c98689b84b17fc06 A10A23A6A22A6A3: 이 클러스터롤로 집계할 클러스터롤을 찾는 방법을 정의한다.
io.k8s.api.rbac.v1.AggregationRule/clusterRoleSelectors:
- 0cf964dbda293c12 A6A3A50A6A21: 클러스터롤을 찾고 규칙을 생성하는 데 사용할 셀렉터 목록이다.
  0c4c3ad18412d96a 463b865c8cf57171 A30A6A26: 셀렉터 중 하나라도 일치하면 그 클러스터롤의 권한이 추가된다.
io.k8s.api.rbac.v1.ClusterRole:
- f87923ef83e7b195 A6A35A5A33A3A8A6A3A6: 클러스터롤(ClusterRole)은 PolicyRule을 클러스터 수준에서 논리적으로 묶은 것으로, 롤바인딩 또는 클러스터롤바인딩이 하나의 단위로 참조할 수 있다.
io.k8s.api.rbac.v1.ClusterRole/aggregationRule:
- e056dc47d8fe9655 A10A46A11A6A3: 이 클러스터롤의 Rules를 만드는 방법을 정의하며 선택 사항이다.
  a47cd1caf3f5f891 eadee0a6009cc144 A1A10A15A42A32: AggregationRule을 설정하면 Rules는 컨트롤러가 관리하며, Rules를 직접 변경한 내용은 컨트롤러가 덮어쓴다.
io.k8s.api.rbac.v1.ClusterRole/rules:
- 52086c088d8bea06 A15A5A11A6A3: 이 클러스터롤의 모든 PolicyRule을 담는다.
io.k8s.api.rbac.v1.ClusterRoleBinding:
- 26b6f57f9257775e A6A3A17A6A18: 클러스터롤바인딩(ClusterRoleBinding)은 클러스터롤을 참조할 뿐 직접 담고 있지는 않다.
  2380b0cc5898f5ca ba69e5cd8658d69a A14A6A47A6: 전역 네임스페이스의 클러스터롤을 참조할 수 있으며, 적용 대상은 Subject로 지정한다.
io.k8s.api.rbac.v1.ClusterRoleBinding/roleRef:
- 18755562c5755f99 A3A19A6A23: 전역 네임스페이스의 클러스터롤만 참조할 수 있다.
  f1d83709b1061def 85d4e9b3f56a6cf5 A4A3A21A26: RoleRef의 참조 대상을 찾을 수 없으면 인가자는 오류를 반환해야 한다.
  0ab5e1ab98d85e28 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.rbac.v1.ClusterRoleBinding/subjects:
- 75a86a2093f222e6 A50: 롤을 적용할 오브젝트를 가리키는 참조 목록이다.
io.k8s.api.rbac.v1.ClusterRoleBindingList/items:
- 3e1b64ce1e828b6c A13A6A3A7: 클러스터롤바인딩 목록이다.
io.k8s.api.rbac.v1.ClusterRoleList/items:
- 0cf053d98273d0d2 A13A6A4: 클러스터롤 목록이다.
io.k8s.api.rbac.v1.PolicyRule:
- 78dae84155704370 A5A127: 정책 규칙의 내용을 담지만, 규칙이 누구에게 또는 어느 네임스페이스에 적용되는지는 담지 않는다.
io.k8s.api.rbac.v1.PolicyRule/apiGroups:
- 371680ad0fc5faa5 AAAA19AAAA28: 리소스를 포함하는 APIGroup의 이름이다.
  9334a50bce5ac3bc c4815815718e3a2e A9AAA75AAA18: API 그룹을 여러 개 지정하면, 그중 어느 그룹에서든 나열된 리소스를 대상으로 요청한 액션이 모두 허용된다.
  225dc31cb636f368 d80fcc0563609e84 17AAA21AAA6: '""는 코어 API 그룹을 나타내고 "*"는 모든 API 그룹을 나타낸다.'
io.k8s.api.rbac.v1.PolicyRule/nonResourceURLs:
- 9cce744765bfc129 A2A7AAA92A15AAA45A6A19A6A3A6A20AAA41AAA24: 사용자에게 접근을 허용할 부분 URL의 집합이다. *는 경로의 마지막 세그먼트에 단독으로만 사용할 수 있다. 리소스가 아닌 URL은 네임스페이스에 속하지 않으므로, 이 필드는 클러스터롤바인딩이 참조하는 클러스터롤에만 적용된다. 규칙은 API 리소스("pods", "secrets" 등)와 리소스가 아닌 URL 경로("/api" 등) 중 하나에 적용할 수 있으며, 둘 다에 적용할 수는 없다.
io.k8s.api.rbac.v1.PolicyRule/resources:
- dd786214def30e84 A43: 이 규칙이 적용되는 리소스의 목록이다.
  16a423bca7fb4585 930b5c339180ffae 22: '''*''는 모든 리소스를 나타낸다.'
io.k8s.api.rbac.v1.PolicyRule/verbs:
- 1566c80943c56481 A13A15AAA3A7A23: 이 규칙에 포함된 모든 ResourceKind에 적용되는 동사의 목록이다.
  7d9f08f168f6d31e 2435e18a93fcf28e 18: '''*''는 모든 동사를 나타낸다.'
io.k8s.api.rbac.v1.Role:
- 1411371bdb115b3d A33A5A33A3A6: 롤(Role)은 PolicyRule을 네임스페이스 범위에서 논리적으로 묶은 것으로, 롤바인딩이 하나의 단위로 참조할 수 있다.
io.k8s.api.rbac.v1.Role/rules:
- 2cf1aaba1dcd1d23 A15A5A11A3: 이 롤의 모든 PolicyRule을 담는다.
io.k8s.api.rbac.v1.RoleBinding:
- 56f85f3f5238ed12 A3A40: 롤바인딩(RoleBinding)은 롤을 참조할 뿐 직접 담고 있지는 않다.
  3aebf5773296c03d 512c12390b0fa004 A14A24A6A23: 같은 네임스페이스의 롤 또는 전역 네임스페이스의 클러스터롤을 참조할 수 있다.
  f4f53c842ff6359a 922f4443eb877636 A22A56: 적용 대상은 Subjects로 지정하며, 네임스페이스는 롤바인딩이 어디에 있는지에 따라 정해진다.
  cb5ba70192d2d704 ae872c5f54b86e83 A3A53: 롤바인딩은 자신이 속한 네임스페이스에서만 효력이 있다.
io.k8s.api.rbac.v1.RoleBinding/roleRef:
- 1465e37fa2aa2da8 A3A15A27A6A23: 현재 네임스페이스의 롤 또는 전역 네임스페이스의 클러스터롤을 참조할 수 있다.
  803d1d26b4bd1c29 85d4e9b3f56a6cf5 A4A3A21A26: RoleRef의 참조 대상을 찾을 수 없으면 인가자는 오류를 반환해야 한다.
  39b8de8446cd29a5 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.rbac.v1.RoleBindingList/items:
- 44f3a55996a428ec A13A3A7: 롤바인딩 목록이다.
io.k8s.api.rbac.v1.RoleList/items:
- e2bb7960f7e6693e A13A4: 롤 목록이다.
io.k8s.api.rbac.v1.RoleRef:
- 4daf04f63df290cb A3A49: 사용할 롤을 가리키는 정보를 담는다.
io.k8s.api.rbac.v1.RoleRef/apiGroup:
- d9f2a21e04d5efe4 AAAA43: 참조 대상 리소스의 그룹이다.
io.k8s.api.rbac.v1.Subject:
- e3e83035b2ea3025 A72: 롤바인딩이 적용되는 오브젝트 또는 사용자 신원을 가리키는 참조를 담는다.
  d5e6e0cb07c2c80b c9961d8ed663aa02 A23AAA59: API 오브젝트를 직접 참조하거나, 사용자 이름과 그룹 이름처럼 오브젝트가 아닌 대상의 값을 담을 수 있다.
io.k8s.api.rbac.v1.Subject/apiGroup:
- abc3847ba0f00502 AAAA12AAA27: 참조 대상 주체의 API 그룹이다.
  37b8ac8a9799b35c dce35049613d92fb A12A6A14: ServiceAccount 주체의 경우 기본값은 ""이다.
  c1a070fd77c6335c 3082bc0d359ee8be A33A6A12: User 및 Group 주체의 경우 기본값은 "rbac.authorization.k8s.io"이다.
io.k8s.api.rbac.v1.Subject/kind:
- 96892c7e6aed1d63 A26: 참조 대상 오브젝트의 리소스 종류이다.
  93aabc4e7a7cb9a6 580609db78f3181f A18AAA8A3A7A6A6: 이 API 그룹이 정의하는 값은 "User", "Group", "ServiceAccount"이다.
  17ee08e5ad336120 9391cb412804f099 A4A41A28: 인가자는 kind 값을 인식하지 못하면 오류를 보고해야 한다.
io.k8s.api.rbac.v1.Subject/name:
- 3a7ac4924a68e797 A29: 참조 대상 오브젝트의 이름이다.
io.k8s.api.rbac.v1.Subject/namespace:
- aeab9f732891e4b1 A29: 참조 대상 오브젝트의 네임스페이스이다.
  ffb9225bb473f017 6d1919d422af9ddf A34A5A29A28: '"User"나 "Group"처럼 네임스페이스에 속하지 않는 리소스 종류인데 이 값이 비어 있지 않으면 인가자는 오류를 보고해야 한다.'
