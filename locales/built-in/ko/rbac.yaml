# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.rbac.v1.AggregationRule:
- 68f5725120c8fc77: AggregationRule은 해당 ClusterRole로 집계할 ClusterRole 오브젝트를 찾는 방법을 기술한다.
io.k8s.api.rbac.v1.AggregationRule/clusterRoleSelectors:
- 797f30a9d72f8888: ClusterRoleSelectors는 ClusterRole을 찾고 규칙을 생성하는 데 사용할 셀렉터의 목록을 담는다.
  5894c0b3db4b4318: 셀렉터 중 하나라도 일치하면 그 ClusterRole의 권한이 추가된다.
io.k8s.api.rbac.v1.ClusterRole:
- f4a9e04e2f5c2627: ClusterRole은 PolicyRule을 클러스터 수준에서 논리적으로 묶은 것으로, RoleBinding 또는 ClusterRoleBinding이 하나의 단위로 참조할 수 있다.
io.k8s.api.rbac.v1.ClusterRole/aggregationRule:
- 5eb14b729f7b8927: AggregationRule은 이 ClusterRole의 Rules를 만드는 방법을 기술하는 필드이며 선택 사항이다.
  016df02eb6da51db: AggregationRule을 설정하면 Rules는 컨트롤러가 관리하며, Rules를 직접 변경한 내용은 컨트롤러가 덮어쓴다.
io.k8s.api.rbac.v1.ClusterRole/rules:
- ddf54f911dfeb2f3: Rules는 이 ClusterRole의 모든 PolicyRule을 담는다.
io.k8s.api.rbac.v1.ClusterRoleBinding:
- 00a4224aba968511: ClusterRoleBinding은 ClusterRole을 참조하지만 포함하지는 않는다.
  cc3227296c618fba: 전역 네임스페이스의 ClusterRole을 참조할 수 있으며, Subject를 통해 누구에게 적용되는지에 대한 정보를 추가한다.
io.k8s.api.rbac.v1.ClusterRoleBinding/roleRef:
- e08659c5e993dafa: RoleRef는 전역 네임스페이스의 ClusterRole만 참조할 수 있다.
  59fd388b61859f0c: RoleRef를 해석할 수 없으면 인가자는 오류를 반환해야 한다.
  9c9e4865c0e40318: 이 필드는 변경할 수 없다.
io.k8s.api.rbac.v1.ClusterRoleBinding/subjects:
- 71cc24c2c19e61fe: Subjects는 롤이 적용되는 오브젝트에 대한 참조를 담는다.
io.k8s.api.rbac.v1.ClusterRoleBindingList/items:
- 79bdda9b7816706c: Items는 ClusterRoleBinding 오브젝트의 목록이다.
io.k8s.api.rbac.v1.ClusterRoleList/items:
- 1565eff1af204c74: Items는 ClusterRole 오브젝트의 목록이다.
io.k8s.api.rbac.v1.PolicyRule:
- c7b77b88ca7074fe: PolicyRule은 정책 규칙을 기술하는 정보를 담지만, 규칙이 누구에게 적용되는지 또는 어느 네임스페이스에 적용되는지에 대한 정보는 포함하지 않는다.
io.k8s.api.rbac.v1.PolicyRule/apiGroups:
- 6245d84c3d30c4ee: APIGroups는 리소스를 포함하는 APIGroup의 이름이다.
  8bda67f6d7a51b5a: API 그룹을 여러 개 지정하면, 어느 API 그룹에서든 열거된 리소스 중 하나에 대해 요청된 모든 동작이 허용된다.
  fc856d17bdcb29a2: '""는 코어 API 그룹을 나타내고 "*"는 모든 API 그룹을 나타낸다.'
io.k8s.api.rbac.v1.PolicyRule/nonResourceURLs:
- bb2bbd0e4479b2b3: NonResourceURLs는 사용자가 접근할 수 있어야 하는 부분 URL의 집합이다. *는 허용되지만 경로의 마지막 단계 전체로만 사용할 수 있다. 리소스가 아닌 URL은 네임스페이스 범위가 아니므로, 이 필드는 ClusterRoleBinding에서 참조하는 ClusterRole에만 적용할 수 있다. 규칙은 API 리소스("pods" 또는 "secrets" 등)나 리소스가 아닌 URL 경로("/api" 등) 중 하나에 적용할 수 있지만, 둘 다에 적용할 수는 없다.
io.k8s.api.rbac.v1.PolicyRule/resourceNames:
- 5beca82223b612c7: ResourceNames는 규칙이 적용되는 이름의 화이트리스트이며 선택 사항이다.
  fd76e2e265b88c75: 빈 집합은 모든 것이 허용됨을 의미한다.
io.k8s.api.rbac.v1.PolicyRule/resources:
- 36356d770f1dcb13: Resources는 이 규칙이 적용되는 리소스의 목록이다.
  e4d7dcc70970bec3: '''*''는 모든 리소스를 나타낸다.'
io.k8s.api.rbac.v1.PolicyRule/verbs:
- fcc686e88f597f3c: Verbs는 이 규칙에 포함된 모든 ResourceKind에 적용되는 동사의 목록이다.
  172c3ce0f07ae628: '''*''는 모든 동사를 나타낸다.'
io.k8s.api.rbac.v1.Role:
- 6c4ec104799639dc: Role은 PolicyRule을 네임스페이스 범위에서 논리적으로 묶은 것으로, RoleBinding이 하나의 단위로 참조할 수 있다.
io.k8s.api.rbac.v1.Role/rules:
- c781121cc343e33e: Rules는 이 롤의 모든 PolicyRule을 담는다.
io.k8s.api.rbac.v1.RoleBinding:
- e15928de6335cac7: RoleBinding은 롤을 참조하지만 포함하지는 않는다.
  c8e11d4ee0670490: 같은 네임스페이스의 Role 또는 전역 네임스페이스의 ClusterRole을 참조할 수 있다.
  bd04cf9785c2e984: Subjects를 통해 누구에게 적용되는지에 대한 정보를 추가하고, 자신이 속한 네임스페이스를 통해 네임스페이스 정보를 추가한다.
  316a567c3117f44d: 주어진 네임스페이스의 RoleBinding은 그 네임스페이스에서만 효력이 있다.
io.k8s.api.rbac.v1.RoleBinding/roleRef:
- 4930b720e8b9909b: RoleRef는 현재 네임스페이스의 Role 또는 전역 네임스페이스의 ClusterRole을 참조할 수 있다.
  b9a0cd890aefd72f: RoleRef를 해석할 수 없으면 인가자는 오류를 반환해야 한다.
  812ba6deb960d155: 이 필드는 변경할 수 없다.
io.k8s.api.rbac.v1.RoleBindingList/items:
- 2cb38a5a4a50b697: Items는 RoleBinding 오브젝트의 목록이다.
io.k8s.api.rbac.v1.RoleList/items:
- c0ee77d652cda643: Items는 롤의 목록이다.
io.k8s.api.rbac.v1.RoleRef:
- 64d7997877ac8e98: RoleRef는 사용되는 롤을 가리키는 정보를 담는다.
io.k8s.api.rbac.v1.RoleRef/apiGroup:
- 63c837f52aaa2eb2: APIGroup은 참조되는 리소스의 그룹이다.
io.k8s.api.rbac.v1.Subject:
- 12b6642d49491189: Subject는 롤 바인딩이 적용되는 오브젝트 또는 사용자 신원에 대한 참조를 담는다.
  3876e1b05d3f409d: API 오브젝트에 대한 직접 참조를 담거나, 사용자 및 그룹 이름처럼 오브젝트가 아닌 대상의 값을 담을 수 있다.
io.k8s.api.rbac.v1.Subject/apiGroup:
- b69b456278ec2d0e: APIGroup은 참조되는 주체의 API 그룹을 담는다.
  c49613f587de9479: ServiceAccount 주체의 경우 기본값은 ""이다.
  284a73fc47b99d98: User 및 Group 주체의 경우 기본값은 "rbac.authorization.k8s.io"이다.
io.k8s.api.rbac.v1.Subject/kind:
- 8c7876264a9155f3: 참조되는 오브젝트의 종류(kind)이다.
  2320e56cc9097f90: 이 API 그룹이 정의하는 값은 "User", "Group", "ServiceAccount"이다.
  781ec17f857c0198: 인가자가 kind 값을 인식하지 못하면 인가자는 오류를 보고해야 한다.
io.k8s.api.rbac.v1.Subject/name:
- 79cc24e68e817494: 참조되는 오브젝트의 이름이다.
io.k8s.api.rbac.v1.Subject/namespace:
- 2842dbcdb6cca1cb: 참조되는 오브젝트의 네임스페이스이다.
  5b7a31addd3b6ef5: 오브젝트의 종류(kind)가 "User"나 "Group"처럼 네임스페이스에 속하지 않는 것인데 이 값이 비어 있지 않으면 인가자는 오류를 보고해야 한다.
