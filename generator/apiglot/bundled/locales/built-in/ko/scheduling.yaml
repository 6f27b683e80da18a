# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.scheduling.v1.PriorityClass:
- fdb9e22ca01b9b81 A7A65: 프라이어리티클래스(PriorityClass)는 클래스 이름을 정수 우선순위 값에 매핑한다.
  a0b54732b1c05fce ef564d124edce0b0 A27: 유효한 정수이면 어떤 값이든 쓸 수 있다.
io.k8s.api.scheduling.v1.PriorityClass/description:
- ce1ca943ec14ffe0 94: 임의의 문자열이며, 보통 이 프라이어리티클래스를 언제 사용해야 하는지 안내한다.
io.k8s.api.scheduling.v1.PriorityClass/globalDefault:
- 2d7dabd4374cb603 6A26A7A78: 프라이어리티클래스가 없는 파드에 이 프라이어리티클래스를 기본 우선순위로 적용할지 지정한다.
  c4167cf277f64970 ae7bbe64c839501c A6A7A23A6: '`globalDefault`로 표시할 수 있는 프라이어리티클래스는 하나뿐이다.'
  ae1684110aa94ce6 1784585586072446 A19A7A27A55A7A36: 다만 `globalDefault` 필드가 true인 프라이어리티클래스가 둘 이상 있으면 그중 가장 작은 값이 기본 우선순위로 사용된다.
io.k8s.api.scheduling.v1.PriorityClass/value:
- 60dd80068ed3297f 49: 이 프라이어리티클래스의 정수 값이다.
  797e0d6081ae5c19 6f68379eec69d8cc A81: 명세에 이 클래스의 이름을 지정한 파드에 실제로 부여되는 우선순위이다.
io.k8s.api.scheduling.v1.PriorityClassList:
- 1467d399cc42d5bc A7A4A33: 프라이어리티클래스 목록이다.
io.k8s.api.scheduling.v1.WorkloadTopologyConstraint:
- 8cb35746037d36ec A7A7A78: 워크로드 컨트롤러가 관리하는 파드 집합의 토폴로지 제약 조건을 정의한다.
io.k8s.api.scheduling.v1.WorkloadTopologyConstraint/key:
- 6328a5960ce08052 61: 토폴로지 도메인을 나타내는 노드 레이블의 키이다.
  f6c95633339dde7f 6ade9107c1253ff3 A15A2A6A8A2A46: 파드그룹(또는 컴포지트파드그룹)의 모든 파드는 같은 도메인 인스턴스에 함께 배치되어야 한다.
  1580bc40fcf41fab 8b50706616fe496c A82: 같은 템플릿으로 만든 그룹이라도 서로 다른 도메인 인스턴스에 배치될 수 있다.
  9bb3030ec66b9f39 4f525ae0371bb09a A89A2A4A8A2A29: 이 레이블이 없거나 값이 비어 있는 노드는 어느 도메인 인스턴스에도 속하지 않으므로, 파드그룹/컴포지트파드그룹의 파드를 그런 노드에 스케줄링할 수 없다.
  1e4bac7291dbb8a5 b9566d4018b387f5 A31: '예: "topology.kubernetes.io/rack"'
io.k8s.api.scheduling.v1alpha1.PodGroup:
- 9a87173fcb823d7a A2A51: 파드그룹(PodGroup)은 스케줄링 정책을 공유하는 파드 집합을 나타낸다.
io.k8s.api.scheduling.v1alpha1.PodGroup/name:
- e8ed56168507ba13 A28A2A13A7: 워크로드 안에서 파드그룹을 구별하는 고유 식별자이다.
  de407300e5a2479b ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
  0076963f5209d607 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha1.PodGroup/policy:
- ffb7c0f3ce2c9ac0 A38A2A4: 이 파드그룹의 스케줄링 정책을 정의한다.
io.k8s.api.scheduling.v1alpha1.PodGroupPolicy:
- f235d8799c44f41c A2A4A42A2A4: 파드그룹의 스케줄링 구성을 정의한다.
io.k8s.api.scheduling.v1alpha1.Workload:
- ae9c66fc483dd48a A171: 워크로드(Workload)는 스케줄링, 선점, 축출 등 워크로드 라이프사이클의 각 단계를 스케줄링 관점에서 관리할 때 적용할 스케줄링 제약 조건을 정의한다.
io.k8s.api.scheduling.v1alpha1.Workload/metadata:
- cf1cbd5172c28ada A10AAA9: 이름은 DNS 서브도메인이어야 한다.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/controllerRef:
- 33f2f91bb4969fc9 A9A52A11A2: 이 워크로드를 제어하는 오브젝트(디플로이먼트나 잡 등)를 가리키는 참조이며 선택 사항이다.
  874bb052d9c85e5b 0eb14934a26d4241 A35AAA50: CLI 같은 도구가 원래의 워크로드 정의로 이어지는 링크를 제공할 때 쓰는 필드이다.
  0b40af621ae5ba0e a40dc82148b52836 A23: 한번 설정하면 변경할 수 없다.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/podGroups:
- 26bbc9aa2d04086d A2A38A7: 워크로드를 구성하는 파드그룹의 목록이다.
  74a155daaa9bb3a6 5406edb3b621a8d1 A28: 파드그룹은 최대 8개이다.
  ceb1c242709b54c8 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.BasicSchedulingPolicy:
- 37d02a4521847143 A4A9A26A39: 쿠버네티스의 표준 스케줄링 동작을 사용해야 함을 나타낸다.
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy:
- 1538b92135d2f1af A3A9A42: 갱 스케줄링의 파라미터를 정의한다.
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy/minCount:
- 28845b9ca837f6df A2A109: 스케줄러가 그룹 전체를 받아들이는 데 필요한 최소 파드 수로, 같은 시점에 스케줄링 가능하거나 이미 스케줄링된 파드를 센다.
  823e04e4683d255f bb17e2c356bc2ecc A23: 양의 정수여야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroup:
- 01a61de2b9714e5d A2A51: 파드그룹(PodGroup)은 여러 파드를 하나로 묶은 런타임 인스턴스를 나타낸다.
  47e4d764933a6271 eaaaf1fbfef5c376 A2A36A2AAAA2A9A10A4A8: 워크로드 컨트롤러(잡, LWS, JobSet 등)가 Workload.podGroupTemplates를 바탕으로 파드그룹을 생성한다.
  1599789b8ceff708 e8f18a741f7bc84b A2A4AAA24A6A18: 파드그룹 API는 GenericWorkload 기능 게이트로 활성화하거나 비활성화한다.
io.k8s.api.scheduling.v1alpha2.PodGroup/spec:
- 79b0206b99c133cd A30A2A4: 파드그룹의 의도한 상태를 정의한다.
io.k8s.api.scheduling.v1alpha2.PodGroup/status:
- 6857c14166e827ca A43A2A4: 현재 관측된 파드그룹의 상태이다.
io.k8s.api.scheduling.v1alpha2.PodGroupList:
- 8be21984b168f348 32: '{item} 목록이다.'
io.k8s.api.scheduling.v1alpha2.PodGroupList/items:
- e77effb8fee703b1 A15A2A5: 파드그룹 목록이다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim:
- 3b1929b06c76657d A2A4A7A24A7A29A7A4A29A7A10A2A4: 리소스클레임을 정확히 하나 참조하며, 리소스클레임을 직접 지정할 수도 있고 리소스클레임템플릿의 이름을 지정하여 파드그룹용 리소스클레임이 생성되게 할 수도 있다.
- 38e97457eab6896a A39A7A13A2A4: 파드그룹 안에서 리소스클레임을 고유하게 식별하는 이름을 이 참조에 붙인다.
  85e3e66cac4fc50e 1a7cc66f5212a6d2 A22A7A36A3A7A5: 리소스클레임에 접근해야 하는 파드는 이와 일치하는 참조를 자신의 Spec.ResourceClaims에 정의한다.
  b11c7e04aaa4aad9 87aec26ee7993ba4 A2A31A2A17: 파드의 클레임은 파드그룹의 클레임과 모든 필드가 정확히 일치해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/name:
- 54d7128f77355c1c A47A2A4: 파드그룹 안에서 이 리소스클레임을 고유하게 식별한다.
  7b6373502001f3be 56f4467b1a5a808e A10AAAAAAAA: DNS_LABEL이어야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimName:
- d939c0355018a30b A7A4A15A7A34A2A4: 이 파드그룹과 같은 네임스페이스에 있는 리소스클레임 오브젝트의 이름이다.
  1863208f07d4b48b b8ac50bd584b7e11 A2A7A24A2A30: 리소스클레임은 개별 파드가 아니라 파드그룹 단위로 예약된다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimTemplateName:
- b764b927fc1bfb7e A7A4A7A15A7A4A37A2A4: 이 파드그룹과 같은 네임스페이스에 있는 리소스클레임템플릿 오브젝트의 이름이다.
- 66b592aeb8eb9996 A32A7A26A2A4: 이 템플릿으로 새 리소스클레임이 생성되어 이 파드그룹에 바인딩된다.
  29eed29df0de64f5 1c5f175f4be6982d A7A2A16A7A21: 이 파드그룹이 삭제되면 리소스클레임도 삭제된다.
  8d9fc5d25087ac0a 571c4cc3c3e46c0f A2A2A84A7A47A4A7: 리소스클레임의 고유한 이름은 파드그룹 이름, 리소스 이름, 자동 생성된 부분을 조합하여 만들며, podgroup.status.resourceClaimStatuses에 기록된다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus:
- d6131ba3bf656d17 A2A4A7A4A18A2A4A12A2A4A7A20A7A4A7: 리소스클레임템플릿을 참조하는 PodGroupResourceClaim마다 PodGroupStatus에 저장되는 상태이다.
  2cd5158f6086dcf4 12adde30814e51c0 A42A7A4: 해당 리소스클레임에 자동으로 붙은 이름을 담는다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/name:
- 54d7128f77355c1c A47A2A4: 파드그룹 안에서 이 리소스클레임을 고유하게 식별한다.
  1c2912e12ca3633b 03c6a2a5fe3d9c8f A50A37AAAAAAAA: podgroup.spec.resourceClaims에 있는 항목의 이름과 일치해야 하므로 DNS_LABEL이어야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/resourceClaimName:
- 0ee94b8f7dfe7db2 A7A4A17A7A26A2A23A2A4: 파드그룹의 네임스페이스에 그 파드그룹용으로 생성된 리소스클레임의 이름이다.
  32519d3825190b92 d8d349592e3b2455 A27A7A19: 설정되어 있지 않으면 리소스클레임을 생성할 필요가 없었던 것이다.
  e99419012e0c65e4 55debf25855e99d0 A22A32: 이 경우 podgroup.spec.resourceClaims 항목은 무시해도 된다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints:
- 5bdca18ec8d0c638 A2A4A9A52A2A4: '파드그룹의 스케줄링 제약 조건(예: 토폴로지)을 정의한다.'
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints/topology:
- 8adb2951d7136bcd A50: 파드그룹의 토폴로지 제약 조건을 정의한다.
  0c798dabdc489f72 2b7226b0a67a3c03 A51: 현재는 토폴로지 제약 조건을 하나만 지정할 수 있다.
  06e99fcfd8058ebb 90c1c336d9c92e3c A23: 이 제한은 앞으로 바뀔 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy:
- 196f8c65ada0c51d A2A4A9A42A2A4: 파드그룹의 스케줄링 구성을 정의한다.
  31857f2a8d2979b0 5dd9d013ae92b088 A24: 정책을 정확히 하나 설정해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/basic:
- c26d177a35070762 A65A27: 이 그룹의 파드를 쿠버네티스의 표준 스케줄링 동작에 따라 스케줄링하도록 지정한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/gang:
- 167930501cb4b16c A77: 이 그룹의 파드를 모두 스케줄링하거나 하나도 하지 않도록 지정한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec:
- e3d77e8b32945f79 33: '{item}의 의도한 상태를 정의한다.'
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/disruptionMode:
- 723b68ddf0ee0e0e A9A30A2A18: 해당 파드그룹의 중단 모드를 정의한다.
  af2a33445c2a36e7 deca199fac7ada98 A52A2A4A7: 컨트롤러가 PodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  310531b01155a1c1 d26903eb54a33573 A4A2A2A4: Pod, PodGroup 중 하나이다.
  9562afcf17e0f763 f72233c9d353e53a A9A9: 설정하지 않으면 기본값은 Pod이다.
  72c42a65c1e62c23 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  a2bd91a55c29e55a 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
- 4a0bc1ed02488fee 61: 각 파드를 독립적으로 중단하거나 선점할 수 있다.
  83c8b0828110ec30 f86dbc4ae9930e53 A51A2A4: 현재 이 파드그룹에서 정확히 어떤 파드가 실행 중인지와는 관계없다.
- 7b9811ce6faef37e 17A2A41: 파드그룹 전체를 함께 중단하거나 선점해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/podGroupTemplateRef:
- b52519adf20f5a6d A2A4A7A22A2A31A29A2A4: '선택 사항: 다른 오브젝트(예: 워크로드)에 있는 파드그룹 템플릿 중 이 파드그룹을 생성할 때 사용한 템플릿을 참조한다.'
  89dd4daf27fb2790 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priority:
- 128e85fa3268243d A41: 이 파드그룹의 우선순위 값이다.
  70ae9491bfa0ad28 71d84864cf223d2f A64: 여러 시스템 컴포넌트가 이 필드로 파드그룹의 우선순위를 파악한다.
  bd697b348a34754a 36bdced7b70aae71 A3A7A8A53: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자는 이 필드를 설정할 수 없다.
  3c78fd7cba229b28 dbbc02d8bf4d1797 A43A7A4A3: 어드미션 컨트롤러는 PriorityClassName을 바탕으로 이 필드를 채운다.
  b8a39bd36217d2bb 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
  e05099428a8eb7d7 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  14ba0f6df0311bdd 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priorityClassName:
- 58e6d1d41b3f47b3 A7A4A69: 이 파드그룹을 스케줄링할 때 고려할 우선순위를 정의한다.
  ea622c57c58bdb04 deca199fac7ada98 A52A2A4A7: 컨트롤러가 PodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  96409a7fced26c82 99a65835657cc6bb A46A7A4A5A2A4A104: 그 밖에는 PodGroupTemplate의 PriorityClassName과 비슷한 방식으로 검증되고 결정된다(즉, 프라이어리티클래스를 지정하지 않았고 전역 기본 프라이어리티클래스가 있으면, 어드미션 제어가 이 필드를 그 클래스로 설정할 수 있다.
  2f963e1f848f3f5c 3bfe55e6fd18bc28 A38: 기본 클래스도 없으면 파드그룹의 우선순위는 0이 된다).
  7fb5bd6d90a2250a b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  db53650cdc9545e1 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/resourceClaims:
- 41d2ce6247265320 A7A17A7A21A13: 그룹 내 파드가 공유할 수 있는 리소스클레임을 정의한다.
  301c45aae8f7abb5 0a9f4145baa21297 A32A2A34A3A7A19A2A17: 파드그룹의 클레임에 할당된 디바이스를 파드에서 사용하려면, 그와 정확히 일치하는 클레임을 파드의 Spec.ResourceClaims에 정의한다.
  e312cb41ceaa8937 7fe6507617ace9c1 A43A7A6A7A4A7: 두 클레임은 이름이 같아야 하고 같은 리소스클레임 또는 리소스클레임템플릿을 참조해야 한다.
- 7374ed1805251876 A40AAAA7A7A25: 알파 필드이며 DRAWorkloadResourceClaims 기능 게이트를 활성화해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingConstraints:
- 32db14b3df5f79d7 A9A63A2A4: '이 파드그룹의 스케줄링 제약 조건(예: 토폴로지)을 정의하며 선택 사항이다.'
  d225211d5e60c23d deca199fac7ada98 A52A2A4A7: 컨트롤러가 PodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  e22a7bfc2b0bf4bc b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  f4289306ae89c4ea aa2335fa1ed19361 A30A7A4A7A29: 이 필드는 TopologyAwareWorkloadScheduling 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingPolicy:
- 9dba5cac24352a22 A9A51A2A4: 이 파드그룹 인스턴스의 스케줄링 정책을 정의한다.
  94007f4797f32ca0 deca199fac7ada98 A52A2A4A7: 컨트롤러가 PodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  1715639d1fbf4d99 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus:
- 8edc9fb5f6a319b0 A2A4A51: 파드그룹의 상태 정보를 나타낸다.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus/conditions:
- a14c10419cce4448 A44A2A10: 파드그룹의 상태를 가장 최근에 관측한 결과이다.
- 0894d1f93205e100 A2A4A8A55: '"PodGroupScheduled": 스케줄링 요구 사항이 충족되었는지 나타낸다.'
- 1c0fd843224653f5 A9A5A18A2A56: '"DisruptionTarget": 선점 같은 중단 때문에 파드그룹이 곧 종료되는지 나타낸다.'
- d0683e697306c66e A17A2A4A17: 'PodGroupScheduled 컨디션의 알려진 사유:'
- 998e45ed3d84e944 A12A2A2A102: '"Unschedulable": 리소스 제약이나 어피니티/안티-어피니티 규칙 때문에, 또는 갱에 필요한 용량이 부족하여 파드그룹을 스케줄링할 수 없다.'
- ff04f187734d8f0d A8A4A2A2A90A20: '"SchedulerError": nodeAffinity 파싱 오류처럼 스케줄링 중에 발생한 내부 오류로 파드그룹을 스케줄링할 수 없다.'
- 0ec97ccb9906afa6 A17A9A14: 'DisruptionTarget 컨디션의 알려진 사유:'
- a41ca008dd3f85d7 A9A1A8A2A2A57A2A7A3: '"PreemptionByScheduler": 우선순위가 더 높은 파드그룹이나 파드의 자리를 마련하기 위해 스케줄러가 파드그룹을 선점했다.'
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate:
- 337f47a7b92125fa A2A4A60: 파드 집합의 템플릿이며 스케줄링 정책을 포함한다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/disruptionMode:
- 723b68ddf0ee0e0e A9A30A2A18: 해당 파드그룹의 중단 모드를 정의한다.
  69609a8396242878 d26903eb54a33573 A4A2A2A4: Pod, PodGroup 중 하나이다.
  db9f47b198d0ef50 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/name:
- e270b37d1a2fe01c A28A2A4A16A7: 워크로드 안에서 PodGroupTemplate을 구별하는 고유 식별자이다.
  8d6e8def01b697fe ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
  d182358f0e16b902 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priority:
- 13613c452be8b3af A61: 이 템플릿으로 생성되는 파드그룹의 우선순위 값이다.
  8491034293cc6309 71d84864cf223d2f A64: 여러 시스템 컴포넌트가 이 필드로 파드그룹의 우선순위를 파악한다.
  bda5fb223fae1c10 36bdced7b70aae71 A3A7A8A53: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자는 이 필드를 설정할 수 없다.
  4d67c2d1b546bef9 dbbc02d8bf4d1797 A43A7A4A3: 어드미션 컨트롤러는 PriorityClassName을 바탕으로 이 필드를 채운다.
  897f71ef80c816a2 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
  b0fc20283f3bc443 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priorityClassName:
- 555a7c9ecd24ad98 A7A4A91: 이 템플릿으로 생성되는 파드그룹을 스케줄링할 때 고려할 우선순위를 나타낸다.
  7ddf963ae0e12f3a 457ce252b6e28315 A94: 프라이어리티클래스를 지정하지 않았고 전역 기본 프라이어리티클래스가 있으면, 어드미션 제어가 이 필드를 그 클래스로 설정할 수 있다.
  af84610a852b6a5a e1cfbb87025ec807 A68: 기본 클래스도 없으면 이 템플릿으로 생성되는 파드그룹의 우선순위는 0으로 설정된다.
  8cf0346c73dd3450 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingConstraints:
- 079541745e2c6679 A9A63A2A4A7: '이 PodGroupTemplate의 스케줄링 제약 조건(예: 토폴로지)을 정의하며 선택 사항이다.'
  36334874e3e42fb2 aa2335fa1ed19361 A30A7A4A7A29: 이 필드는 TopologyAwareWorkloadScheduling 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingPolicy:
- 713dc95becf76edd A9A38A2A4A7: 이 PodGroupTemplate의 스케줄링 정책을 정의한다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference:
- 6ef363b5888a9650 A2A4A7A19A2A33A7: '오브젝트(예: 워크로드)에 정의된 파드그룹 템플릿을 참조한다.'
  8b9393d35768e3f7 af7edea21742d999 A27: 참조를 정확히 하나 설정해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference/workload:
- 4528166547714c4b A20A2A4A16A35A2A4: 워크로드 오브젝트에 있는 PodGroupTemplate 중 파드그룹을 생성할 때 사용한 템플릿을 참조한다.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint:
- 30eca3724a87bf3f A7A39A2A4: 파드그룹의 토폴로지 제약 조건을 정의한다.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint/key:
- 6328a5960ce08052 A60: 토폴로지 도메인을 나타내는 노드 레이블의 키이다.
  8b0b482083084462 d2f9378e390368cf A15A2A46: 파드그룹의 모든 파드는 같은 도메인 인스턴스에 함께 배치되어야 한다.
  6a5824a49316369a cf688def528f2005 A8A2A65A2A4A7: 같은 PodGroupTemplate으로 만든 파드그룹이라도 서로 다른 도메인 인스턴스에 배치될 수 있다.
  02c91cb6cc450001 b9566d4018b387f5 A31: '예: "topology.kubernetes.io/rack"'
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference:
- 8a80b13a5ca9e478 A4A4A5A58: 같은 네임스페이스에 있는 오브젝트를 타입을 명시하여 참조한다.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/apiGroup:
- d9f2a21e04d5efe4 AAAA43: 참조 대상 리소스의 그룹이다.
  912b015fd046c2c0 b2aa7e531fdadbd1 A1AAAA23A18AAA5: APIGroup이 비어 있으면 지정한 Kind는 코어 API 그룹에 속해야 한다.
  d5dd11ddb6fd964e cf4bbd8a44af9176 A32AAAA14: 그 밖의 서드파티 타입에는 APIGroup 설정이 필수이다.
  b6609f902bd2a137 c2bc9f6e311bea22 A8AAA9: DNS 서브도메인이어야 한다.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/kind:
- 5d1ee27aca32028e A37: 참조 대상 리소스의 타입이다.
  48caf72d86c6ca39 9b9613b958f07c87 A23: 경로 세그먼트 이름이어야 한다.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/name:
- e02d8320284438cc A37: 참조 대상 리소스의 이름이다.
  21967f45559d92aa 9b9613b958f07c87 A23: 경로 세그먼트 이름이어야 한다.
io.k8s.api.scheduling.v1alpha2.Workload:
- 7eded58f18881a59 A177: 워크로드(Workload)는 스케줄링, 선점, 축출 등 워크로드 라이프사이클의 각 단계를 스케줄링 관점에서 관리할 때 적용할 스케줄링 제약 조건을 정의한다.
  46151ed61357206c 6fd875c3a5cf4c74 A7AAA24A6A18: 워크로드 API는 GenericWorkload 기능 게이트로 활성화하거나 비활성화한다.
io.k8s.api.scheduling.v1alpha2.Workload/spec:
- d6cbf642607ba3a4 A31A7: 워크로드의 의도한 동작을 정의한다.
io.k8s.api.scheduling.v1alpha2.WorkloadList/items:
- 85f6bbecaba354fa A15A8: 워크로드 목록이다.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference:
- 5e9a778040cd013f A7A2A4A7A21A2A4A16A13: 워크로드 오브젝트 안의 PodGroupTemplate을 참조한다.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/podGroupTemplateName:
- fa12352f2f839795 A2A4A7A13A2A4A20A13: 워크로드 오브젝트에 있는 PodGroupTemplate의 이름이다.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/workloadName:
- 114620e000a8b163 A7A22A13: 워크로드 오브젝트의 이름이다.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/controllerRef:
- 33f2f91bb4969fc9 A9A52A11A2: 이 워크로드를 제어하는 오브젝트(디플로이먼트나 잡 등)를 가리키는 참조이며 선택 사항이다.
  874bb052d9c85e5b 0eb14934a26d4241 A35AAA50: CLI 같은 도구가 원래의 워크로드 정의로 이어지는 링크를 제공할 때 쓰는 필드이다.
  81bc504592053018 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/podGroupTemplates:
- c16ef48a3c85e9bb A2A4A41A7: 워크로드를 구성하는 템플릿의 목록이다.
  a7a1aafc6001ad92 291e112a64862f72 A28: 템플릿은 최대 8개이다.
  6553dc25a349dd8f b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha3.AllCompositeDisruptionMode:
- 6807fb151fa1a30a A2A8A9A23A8A2A41: 컴포지트파드그룹의 하위 그룹은 모두 한꺼번에만 중단하거나 선점할 수 있음을 나타낸다.
io.k8s.api.scheduling.v1alpha3.CompositeBasicSchedulingPolicy:
- eba9618eed7b496d A8A4A9A85: 컴포지트파드그룹에 속한 그룹을 각각 독립적으로 스케줄링해야 함을 나타낸다.
io.k8s.api.scheduling.v1alpha3.CompositeDisruptionMode:
- 52658d3828d93e6e A8A9A69: 컴포지트파드그룹의 개별 엔티티를 어떤 방식으로 중단할 수 있는지 정의한다.
  4147406642292678 a00f474dd0500a59 A22: 모드를 정확히 하나 설정해야 한다.
io.k8s.api.scheduling.v1alpha3.CompositeDisruptionMode/all:
- 779fbfd8933cc496 59: 하위 그룹을 중단할 때는 모두 함께 중단해야 함을 나타낸다.
io.k8s.api.scheduling.v1alpha3.CompositeDisruptionMode/single:
- 160176fb8c2d825b 73: 하위 그룹을 서로 독립적으로 중단할 수 있음을 나타낸다.
io.k8s.api.scheduling.v1alpha3.CompositeGangSchedulingPolicy:
- 0401322cc4d3d1b8 A8A3A9A98: 컴포지트파드그룹에 속한 그룹을 모두 스케줄링하거나 하나도 하지 않아야 함을 나타낸다.
io.k8s.api.scheduling.v1alpha3.CompositeGangSchedulingPolicy/minGroupCount:
- 891fddc2408464d2 3A4A116: 스케줄러가 그룹 전체를 받아들이는 데 필요한 최소 하위 그룹 수로, 같은 시점에 스케줄링 가능하거나 이미 스케줄링된 하위 그룹을 센다.
  ab9fad684a4f058d bb17e2c356bc2ecc A23: 양의 정수여야 한다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroup:
- eee76c45445b2f65 A8A2A56: 컴포지트파드그룹(CompositePodGroup)은 여러 파드그룹을 하나로 묶은 런타임 인스턴스를 나타낸다.
  2ed081c282e961cf 7b49ba7ec270069f A8A2A36AAAA2A9A16A2A4A8: 워크로드 컨트롤러(LWS, JobSet 등)가 Workload.compositePodGroupTemplates를 바탕으로 컴포지트파드그룹을 생성한다.
  12ef3db3379d1b33 79946138ee0055cd A8A2A4AAA24A8A2A15: 컴포지트파드그룹 API는 CompositePodGroup 기능 게이트로 활성화하거나 비활성화한다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroup/spec:
- 137bb11714eac3bd 31A8A2A4: 컴포지트파드그룹의 의도한 상태를 정의한다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroup/status:
- 661d50f309f21013 44A8A2A4: 현재 관측된 컴포지트파드그룹의 상태이다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupList/items:
- 8d24d82527a9d4bb A15A8A2A5: 컴포지트파드그룹 목록이다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSchedulingConstraints:
- 5a010b5b28df61ed A8A2A4A9A52A8A2A4: '컴포지트파드그룹의 스케줄링 제약 조건(예: 토폴로지)을 정의한다.'
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSchedulingConstraints/topology:
- 365c0a9b63929793 60: 컴포지트파드그룹의 토폴로지 제약 조건을 정의한다.
  eac19b726af9ab1c 2b7226b0a67a3c03 A51: 현재는 토폴로지 제약 조건을 하나만 지정할 수 있다.
  1da8035a485665c3 90c1c336d9c92e3c A23: 이 제한은 앞으로 바뀔 수 있다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSchedulingPolicy:
- 4428cfa303e533d3 A8A2A4A9A42A8A2A4: 컴포지트파드그룹의 스케줄링 구성을 정의한다.
  a8d0fa63e07c744d 5dd9d013ae92b088 A24: 정책을 정확히 하나 설정해야 한다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSchedulingPolicy/basic:
- 72d266ad0999116f 77: 이 컴포지트파드그룹에 속한 그룹을 각각 독립적으로 스케줄링하도록 지정한다.
  4bd8b999323f4d1e b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSchedulingPolicy/gang:
- 53a43f20ba7e3ac7 89: 이 컴포지트파드그룹에 속한 그룹을 모두 스케줄링하거나 하나도 하지 않도록 지정한다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec:
- 41fc0a08d0166f1e A8A2A4A27A8A2A4: 컴포지트파드그룹의 의도한 상태를 정의한다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/disruptionMode:
- ffebd21ac48d7d78 10A30A8A2A18: 해당 컴포지트파드그룹의 중단 모드를 정의한다.
  bbab37bcacc81a76 72182cb7951d5e00 A52A8A2A4A7: 컨트롤러가 CompositePodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  c48b2770b2a2b417 58d7305b119278a9 A4A5A2: Single, All 중 하나이다.
  f61bd114bf8187bb c4fcb003f1339ac3 A9A12: 설정하지 않으면 기본값은 Single이다.
  2a06db5a6f30941e b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/parentCompositePodGroupName:
- 8e42fe2c8935dff9 6A8A2A4A91: 이 컴포지트파드그룹과 같은 네임스페이스에 있는 상위 컴포지트파드그룹의 이름이다.
  016284a2629b7915 7bd91ffb777f0b57 A8AAA4: DNS 이름이어야 한다.
  c341b564ac4a7f0a 562806f0bb2d5044 A60: nil이면 이 컴포지트파드그룹이 워크로드 계층 구조의 루트이다.
  d8e1ad8879b2becf b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/preemptionPolicy:
- 4d40fca66ac360dd 10A10A48: 우선순위가 더 낮은 파드나 파드그룹을 선점하는 정책이다.
  1536ee026ef9ec45 63fc517f1016793e A4A4A6A4A7: Never, PreemptLowerPriority 중 하나이다.
  82e5f0cac6e9bfee 9e7e93dc5f95289f A9A6A4A14: 설정하지 않으면 기본값은 PreemptLowerPriority이다.
  d42ab1ae50d707a3 63ff5b5143accf02 A3A7A8A42A7A4A16A6A4A23A7A4: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 이 컨트롤러가 PriorityClassName을 바탕으로 이 필드를 채우며, 프라이어리티클래스에 값이 설정되어 있지 않으면 기본값 PreemptLowerPriority를 사용한다.
  7ae8ac9307c583a8 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  117288f8d9e2d3d4 20abe24ed9587b00 A30A2A4A9A25: 이 필드는 PodGroupPreemptionPolicy 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/priority:
- d0d8b9e7dbf6c56e 51: 이 컴포지트파드그룹의 우선순위 값이다.
  a240b256d5ba24cd b74b05a1d0c2a54a A73: 여러 시스템 컴포넌트가 이 필드로 컴포지트파드그룹의 우선순위를 파악한다.
  a0474894a295160a 36bdced7b70aae71 A3A7A8A53: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자는 이 필드를 설정할 수 없다.
  0263a71f429ee9a5 dbbc02d8bf4d1797 A43A7A4A3: 어드미션 컨트롤러는 PriorityClassName을 바탕으로 이 필드를 채운다.
  16313a34a637da7c 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
  9eb16405fe053774 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/priorityClassName:
- 21ce26ca0508c942 8A4A61A8A2A4: 이 컴포지트파드그룹을 스케줄링할 때 고려할 우선순위를 정의한다.
  da6a21bb6c864820 72182cb7951d5e00 A52A8A2A4A7: 컨트롤러가 CompositePodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  7469ee17bfedac8e 833510fdf5786c70 A54A7A4A10A100: 지정하지 않으면 파드의 PriorityClassName 필드와 비슷한 방식으로 검증되고 결정된다(즉, 프라이어리티클래스를 지정하지 않았고 전역 기본 프라이어리티클래스가 있으면, 어드미션 제어가 이 필드를 그 클래스로 설정할 수 있다.
  20855bbf2860bd9d 6b3c8dea781bdb9e A47: 기본 클래스도 없으면 컴포지트파드그룹의 우선순위는 0이 된다).
  3a2b0c57239cbe04 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/schedulingConstraints:
- c8597f88fe5b7712 10A63A8A2A4: '이 컴포지트파드그룹의 스케줄링 제약 조건(예: 토폴로지)을 정의하며 선택 사항이다.'
  c99d7efef135429a 72182cb7951d5e00 A52A8A2A4A7: 컨트롤러가 CompositePodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  b7477b4988112e45 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/schedulingPolicy:
- 3f18f2566ede0046 10A51A8A2A4: 이 컴포지트파드그룹 인스턴스의 스케줄링 정책을 정의한다.
  b18faf83e5d969dd 72182cb7951d5e00 A52A8A2A4A7: 컨트롤러가 CompositePodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  003e243c254319b2 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupSpec/workloadRef:
- 611b0d70b70d6c6e 8A22A8A2A21A35A8A2A4: 워크로드 오브젝트에 있는 컴포지트파드그룹 템플릿 중 이 컴포지트파드그룹을 생성할 때 사용한 템플릿(선택 사항)을 참조한다.
  239f732940aa605a 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
  8652b0d24c24bd86 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupStatus:
- 70858a171480f95c A8A2A4A60: 컴포지트파드그룹의 상태 정보를 나타낸다.
io.k8s.api.scheduling.v1alpha3.CompositePodGroupStatus/conditions:
- 7bd0135f0a79a42c 45A8A2A10: 컴포지트파드그룹의 상태를 가장 최근에 관측한 결과이다.
- 1fc4a285b85a0faa A6A4A70: '"Invalid": kube-scheduler가 런타임 검증 중에 유효하지 않은 그룹 구조를 감지하면 True로 설정된다.'
  8d9b1b84b68f4562 56027ee3e6d474a6 A122A8: 구체적인 위반 내용(순환 감지, 최대 깊이 4 초과, 서로 다른 여러 워크로드 참조 등)은 `message` 필드에 담긴다.
- 478fa4d62440b585 A8A2A4A8A8A68A8A2A20: '"CompositePodGroupInitiallyScheduled": 이 컴포지트파드그룹의 하위 트리가 전체 스케줄링 요구 사항을 충족했는지 나타낸다.'
  26bc38fcc558dd7e 8b81c5ef15564518 A29A47A69: 이 컨디션은 한번 True가 되면 그것이 최종 상태이며, 이후 파드가 삭제되어 그룹 제약 조건을 더 이상 충족하지 못하더라도 False로 돌아가지 않는다.
- ca91ba42b4f31c00 A9A5A18A8A2A56: '"DisruptionTarget": 선점 같은 중단 때문에 컴포지트파드그룹이 곧 종료되는지 나타낸다.'
- f1a0553b17d2c549 A8A4A2A8A2A71: '"SchedulerError": 스케줄링 중에 발생한 내부 오류로 컴포지트파드그룹을 스케줄링할 수 없다.'
- 6dc941313b36b4c3 A9A1A8A2A8A2A87: '"PreemptionByScheduler": 우선순위가 더 높은 선점자가 쓸 용량을 확보하려고 스케줄러의 선점 루프가 이 컴포지트파드그룹을 대상으로 선택했다.'
- 9f117f8c6fcc7232 A12A2A8A2A96: '"Unschedulable": 리소스 제약, 어피니티/안티-어피니티 또는 토폴로지 제약 조건 때문에 컴포지트파드그룹의 하위 트리를 배치하지 못했다.'
- e1a7d4884bf63162 A17A8A2A4A8A17: 'CompositePodGroupInitiallyScheduled 컨디션의 알려진 사유:'
io.k8s.api.scheduling.v1alpha3.SingleCompositeDisruptionMode:
- ea5781b72502ca7c A5A8A9A33A8A2A42: 컴포지트파드그룹의 개별 하위 그룹을 독립적으로 중단하거나 선점할 수 있음을 나타낸다.
io.k8s.api.scheduling.v1alpha3.TopologyConstraint/key:
- 6328a5960ce08052 61: 토폴로지 도메인을 나타내는 노드 레이블의 키이다.
  8b0b482083084462 d2f9378e390368cf A15A2A46: 파드그룹의 모든 파드는 같은 도메인 인스턴스에 함께 배치되어야 한다.
  6a5824a49316369a cf688def528f2005 A8A2A65A2A4A7: 같은 PodGroupTemplate으로 만든 파드그룹이라도 서로 다른 도메인 인스턴스에 배치될 수 있다.
  9fbe99762a863841 f56ff34327dcfe85 A89A2A29: 이 레이블이 없거나 값이 비어 있는 노드는 어느 도메인 인스턴스에도 속하지 않으므로, 파드그룹의 파드를 그런 노드에 스케줄링할 수 없다.
  15b0727d317e9b94 b9566d4018b387f5 A31: '예: "topology.kubernetes.io/rack"'
io.k8s.api.scheduling.v1beta1.AllDisruptionMode:
- 1f09f7d6cb9e983b A2A9A50: 하위 항목을 중단할 때는 모두 함께 중단해야 함을 나타낸다.
io.k8s.api.scheduling.v1beta1.CompositeGangSchedulingPolicy/minGroupCount:
- 891fddc2408464d2 3A4A116: 스케줄러가 그룹 전체를 받아들이는 데 필요한 최소 하위 그룹 수로, 같은 시점에 스케줄링 가능하거나 이미 스케줄링된 하위 그룹을 센다.
  ab9fad684a4f058d bb17e2c356bc2ecc A23: 양의 정수여야 한다.
  9d8342c1371d0bcc 83d208c3f4e390cc A41: 워크로드 스케일링을 지원하기 위해 이 필드는 변경할 수 있다.
- 5f62f32938bfa6a9 A56: 스케줄러는 최종적 일관성 모델로 동작한다는 점에 유의한다.
  4f706e2a4955381d ff65f6fdaa2f5079 A11A4A75: 전파 지연 때문에 minGroupCount 업데이트가 스케줄링 결정에 즉시 반영되지 않을 수 있다.
  dc4fd93349adbf42 3b404c106a3b89aa A4A4A102: 해당 그룹의 스케줄링 사이클이 진행되는 동안 minGroupCount를 업데이트하면 새 값이 다음 사이클 전까지는 적용되지 않을 수 있다.
  e64b62b0a93a20e3 b82d4b00e90a5a9c A10A4A142: 또한 minGroupCount는 스케줄링 중에만 적용되므로, 이 필드의 변경은 이미 스케줄링된 파드에는 영향을 주지 않고 이후 사이클에서 평가되는 파드에만 반영된다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupSchedulingPolicy:
- 4428cfa303e533d3 A8A2A4A9A42A8A2A4: 컴포지트파드그룹의 스케줄링 구성을 정의한다.
  a8d0fa63e07c744d 5dd9d013ae92b088 A24: 정책을 정확히 하나 설정해야 한다.
  6cc56df1e8857676 288acce95ce0e6ab A48A6A8: 정책은 생성할 때 Basic 또는 Gang 필드를 설정하여 선택한다.
  e3f8ec6d75ab4237 2bc81ec7400969d3 A2A8A2A35: 생성 후에는 컴포지트파드그룹의 정책을 바꿀 수 없다.
  5295ed464e478f3a ed89958e4010ebbe A80: 선택한 정책 안의 필드 중 변경이 허용된 필드는 생성 후에도 업데이트할 수 있다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupSchedulingPolicy/basic:
- 72d266ad0999116f 77: 이 컴포지트 그룹에 속한 그룹을 서로 독립적으로 스케줄링하도록 지정한다.
  71a1f6bd85b38007 6fd2e87bf4b5f0cc A97: 그룹을 생성할 때 이 필드를 설정하면 그룹에 basic 스케줄링이 적용되며, 이후에는 이 필드를 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupSchedulingPolicy/gang:
- 637617fa7fb8685c 89A99A5A4A15A51: 이 컴포지트 그룹에 속한 그룹을 모두 스케줄링하거나 하나도 하지 않도록 지정한다. 그룹을 생성할 때 이 필드를 설정하면 그룹에 갱 스케줄링이 적용된다. 이후에는 이 필드를 설정하거나 해제할 수 없다. 갱 스케줄링 정책의 minGroupCount 필드는 그룹을 생성한 후에도 변경할 수 있다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupStatus/conditions:
- 010290ec88bb333f A8A37A8A2A33: '"Scheduled": 이 컴포지트파드그룹에 속한 필수 하위 그룹과 파드가 모두 성공적으로 스케줄링되었다.'
- 15bf09dab0acf670 A12A2A8A2A51A4A63: '"Unschedulable": 컴포지트파드그룹의 하위 트리를 배치하지 못했다. 예를 들어 minGroupCount 미충족, 배치 제약 조건, 하위 그룹에 필요한 용량 부족이 원인일 수 있다.'
- 37f4028fadf926c3 A8A2A4A4A2A8A2A77: '"CompositePodGroupError": 런타임 검증 중에 유효하지 않은 그룹 구조가 감지되어 컴포지트파드그룹을 스케줄링할 수 없다.'
  ba7cdf89ec755dd7 71e4773c8f47bd50 A122A8: 구체적인 구조 위반 내용(순환 감지, 최대 깊이 5 초과, 서로 다른 여러 워크로드 참조 등)은 `message` 필드에 담긴다.
- 44f47305a000cbce A9A1A8A2A8A2A57A8A2A5A2A7A3: '"PreemptionByScheduler": 우선순위가 더 높은 컴포지트파드그룹, 파드그룹, 파드의 자리를 마련하기 위해 스케줄러가 컴포지트파드그룹을 선점했다.'
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate:
- eddb43d24db4c148 A8A2A4A30A8A2A25: 컴포지트파드그룹의 템플릿이며 스케줄링 정책을 포함한다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/compositePodGroupTemplates:
- 04df7b43fcc67b83 9A2A4A39A8A2A5: 하위 컴포지트파드그룹의 템플릿 목록이다.
  b97aae7315470157 291e112a64862f72 A28: 템플릿은 최대 8개이다.
  67ca8eb62822eeba 547d02ab7009566d A16A8A2A4A10A2A4A17: CompositePodGroupTemplates 또는 PodGroupTemplates에 항목을 하나 이상 설정해야 한다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/disruptionMode:
- ffebd21ac48d7d78 10A30A8A2A18: 해당 컴포지트파드그룹의 중단 모드를 정의한다.
  17e2d5d3705b93f9 58d7305b119278a9 A4A5A2: Single, All 중 하나이다.
  49ceeea79efc48e9 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/name:
- ab20326c64eb5a60 29A8A2A4A16A7: 워크로드 안에서 CompositePodGroupTemplate을 구별하는 고유 식별자이다.
  a52e505fdf62eedc ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
  84b9bacf5beb8a69 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/podGroupTemplates:
- ca876329e543d348 3A4A39A2A5: 하위 파드그룹의 템플릿 목록이다.
  a714a9f6851afd9e 291e112a64862f72 A28: 템플릿은 최대 8개이다.
  30900c1a868908bc 547d02ab7009566d A16A8A2A4A10A2A4A17: CompositePodGroupTemplates 또는 PodGroupTemplates에 항목을 하나 이상 설정해야 한다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/preemptionPolicy:
- 4d40fca66ac360dd 10A10A48: 우선순위가 더 낮은 파드나 파드그룹을 선점하는 정책이다.
  1536ee026ef9ec45 63fc517f1016793e A4A4A6A4A7: Never, PreemptLowerPriority 중 하나이다.
  d20eec4a62a4422e b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  081894394fef6efa 20abe24ed9587b00 A30A2A4A9A25: 이 필드는 PodGroupPreemptionPolicy 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/priority:
- 34eda90eae371aa3 71: 이 템플릿으로 생성되는 컴포지트파드그룹의 우선순위 값이다.
  a7559d2fcca6d936 b74b05a1d0c2a54a A73: 여러 시스템 컴포넌트가 이 필드로 컴포지트파드그룹의 우선순위를 파악한다.
  66b4d9bfe7c58d7f 36bdced7b70aae71 A3A7A8A53: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자는 이 필드를 설정할 수 없다.
  3ece5eb4ce19d0f4 dbbc02d8bf4d1797 A43A7A4A3: 어드미션 컨트롤러는 PriorityClassName을 바탕으로 이 필드를 채운다.
  1f112ee215b779a0 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
  941234c2ccda76ab b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
- 34eda90eae371aa3 71: 이 템플릿으로 생성되는 컴포지트파드그룹의 우선순위 값이다.
  a7559d2fcca6d936 b74b05a1d0c2a54a A73: 여러 시스템 컴포넌트가 이 필드로 컴포지트파드그룹의 우선순위를 파악한다.
  c997bceb21bf9857 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
  57b5c58d032d8781 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/priorityClassName:
- 0285c5a7d70ba90a 8A4A100: 이 템플릿으로 생성되는 컴포지트파드그룹을 스케줄링할 때 고려할 우선순위를 나타낸다.
  46bae437e5bed02a 457ce252b6e28315 A94: 프라이어리티클래스를 지정하지 않았고 전역 기본 프라이어리티클래스가 있으면, 어드미션 제어가 이 필드를 그 클래스로 설정할 수 있다.
  195c8bf6dff1d79c e97f4109db191eba A77: 기본 클래스도 없으면 이 템플릿으로 생성되는 컴포지트파드그룹의 우선순위는 0으로 설정된다.
  db1e841f943dc238 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
- 0285c5a7d70ba90a 8A4A100: 이 템플릿으로 생성되는 컴포지트파드그룹을 스케줄링할 때 고려할 우선순위를 나타낸다.
  e6f86d08fae0819a b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/schedulingConstraints:
- 439f7a9cc9160bb8 10A63A8A2A4A7: '이 CompositePodGroupTemplate의 스케줄링 제약 조건(예: 토폴로지)을 정의하며 선택 사항이다.'
  6c3d3ac9f61ae57f b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.CompositePodGroupTemplate/schedulingPolicy:
- 41949eddf1b40529 10A46: 이 템플릿의 스케줄링 정책을 정의한다.
io.k8s.api.scheduling.v1beta1.DisruptionMode:
- 4474357789858726 A9A57: 그룹에 속한 개별 엔티티를 어떤 방식으로 중단할 수 있는지 정의한다.
  631a95ee4bc6d97c 534ea97dea41c4ba A21: 모드는 정확히 하나만 설정할 수 있다.
io.k8s.api.scheduling.v1beta1.DisruptionMode/all:
- 7e8f8c3ea376ecf9 53: 하위 엔티티는 모두 한꺼번에만 중단할 수 있다.
io.k8s.api.scheduling.v1beta1.DisruptionMode/single:
- 9e20ac0119abf0dc 67: 하위 엔티티를 각각 따로 중단할 수 있다.
io.k8s.api.scheduling.v1beta1.GangSchedulingPolicy/minCount:
- 28845b9ca837f6df 3A109: 스케줄러가 그룹 전체를 받아들이는 데 필요한 최소 파드 수로, 같은 시점에 스케줄링 가능하거나 이미 스케줄링된 파드를 센다.
  823e04e4683d255f bb17e2c356bc2ecc A23: 양의 정수여야 한다.
  4ebf8f3b893be347 83d208c3f4e390cc A41: 워크로드 스케일링을 위해 이 필드는 변경할 수 있다.
- 5f62f32938bfa6a9 A56: 스케줄러는 최종적 일관성 모델로 동작한다는 점에 유의한다.
  e1c3121908b0404b 684e3d776bc25b2e A11A75: 전파 지연 때문에 minCount 업데이트가 스케줄링 결정에 즉시 반영되지 않을 수 있다.
  9e7f4eeedf206e76 7ac6ff4e1e3e0298 A4A102: 해당 그룹의 스케줄링 사이클이 진행되는 동안 minCount를 업데이트하면 새 값이 다음 사이클 전까지는 적용되지 않을 수 있다.
  5ddeb7f6009cb057 d8bc06d94c293adc A10A142: 또한 minCount는 스케줄링 중에만 적용되므로, 이 필드의 변경은 이미 스케줄링된 파드에는 영향을 주지 않고 이후 사이클에서 평가되는 파드에만 반영된다.
io.k8s.api.scheduling.v1beta1.PodGroupSchedulingPolicy:
- 196f8c65ada0c51d A2A4A9A42A2A4: 파드그룹의 스케줄링 구성을 정의한다.
  31857f2a8d2979b0 5dd9d013ae92b088 A24: 정책을 정확히 하나 설정해야 한다.
  b51a4ddba333eee9 288acce95ce0e6ab A48A6A8: 정책은 생성할 때 Basic 또는 Gang 필드를 설정하여 선택한다.
  9b4823870ac4bc67 ca0a6e6d03797ca0 A2A2A35: 생성 후에는 파드그룹의 정책을 바꿀 수 없다.
  c02a3d97cbeec8eb ed89958e4010ebbe A80: 선택한 정책 안의 필드 중 변경이 허용된 필드는 생성 후에도 업데이트할 수 있다.
io.k8s.api.scheduling.v1beta1.PodGroupSchedulingPolicy/basic:
- c26d177a35070762 66A27: 이 그룹의 파드를 쿠버네티스의 표준 스케줄링 동작에 따라 스케줄링하도록 지정한다.
  ad5b159d9c291b08 6fd2e87bf4b5f0cc A97: 그룹을 생성할 때 이 필드를 설정하면 그룹에 basic 스케줄링이 적용되며, 이후에는 이 필드를 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.PodGroupSchedulingPolicy/gang:
- e714f30490958ec1 78A99A5A15A51: 이 그룹의 파드를 모두 스케줄링하거나 하나도 하지 않도록 지정한다. 그룹을 생성할 때 이 필드를 설정하면 그룹에 갱 스케줄링이 적용된다. 이후에는 이 필드를 설정하거나 해제할 수 없다. 갱 스케줄링 정책의 minCount 필드는 그룹을 생성한 후에도 변경할 수 있다.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/disruptionMode:
- 723b68ddf0ee0e0e 10A30A2A18: 해당 파드그룹의 중단 모드를 정의한다.
  af2a33445c2a36e7 deca199fac7ada98 A52A2A4A7: 컨트롤러가 PodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  32b68f07cb8254e3 58d7305b119278a9 A4A5A2: Single, All 중 하나이다.
  a04b405ec1af2fa9 c4fcb003f1339ac3 A9A12: 설정하지 않으면 기본값은 Single이다.
  a06548ba5ad493f6 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/parentCompositePodGroupName:
- 7b65082e951c13b0 6A8A2A4A82: 이 파드그룹과 같은 네임스페이스에 있는 상위 컴포지트파드그룹의 이름이다.
  b22618e6c103f90e 39a52649b2229279 A51: nil이면 이 파드그룹이 워크로드 계층 구조의 루트이다.
  40c978c8e31d72f8 a92416d2d355bfc0 A25A8A2A24: 이 필드는 CompositePodGroup 기능 게이트가 활성화된 경우에만 사용된다.
  2ed0cb189bf73b4c b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/priority:
- 128e85fa3268243d 42: 이 파드그룹의 우선순위 값이다.
  70ae9491bfa0ad28 71d84864cf223d2f A64: 여러 시스템 컴포넌트가 이 필드로 파드그룹의 우선순위를 파악한다.
  bd697b348a34754a 36bdced7b70aae71 A3A7A8A53: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자는 이 필드를 설정할 수 없다.
  3c78fd7cba229b28 dbbc02d8bf4d1797 A43A7A4A3: 어드미션 컨트롤러는 PriorityClassName을 바탕으로 이 필드를 채운다.
  b8a39bd36217d2bb 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
  e05099428a8eb7d7 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/priorityClassName:
- 58e6d1d41b3f47b3 8A4A69: 이 파드그룹을 스케줄링할 때 고려할 우선순위를 정의한다.
  ea622c57c58bdb04 deca199fac7ada98 A52A2A4A7: 컨트롤러가 PodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  96409a7fced26c82 99a65835657cc6bb A46A7A4A5A2A4A104: 그 밖에는 PodGroupTemplate의 PriorityClassName과 비슷한 방식으로 검증되고 결정된다(즉, 프라이어리티클래스를 지정하지 않았고 전역 기본 프라이어리티클래스가 있으면, 어드미션 제어가 이 필드를 그 클래스로 설정할 수 있다.
  2f963e1f848f3f5c 3bfe55e6fd18bc28 A38: 기본 클래스도 없으면 파드그룹의 우선순위는 0이 된다).
  7fb5bd6d90a2250a b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
- 58e6d1d41b3f47b3 8A4A69: 이 파드그룹을 스케줄링할 때 고려할 우선순위를 정의한다.
  ea622c57c58bdb04 deca199fac7ada98 A52A2A4A7: 컨트롤러가 PodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
  3b33b7c0cea70d9b 32358671ddcc58b6 A46A7A4A5A100: 그 밖에는 파드의 PriorityClassName과 비슷한 방식으로 검증되고 결정된다(즉, 프라이어리티클래스를 지정하지 않았고 전역 기본 프라이어리티클래스가 있으면, 어드미션 제어가 이 필드를 그 클래스로 설정할 수 있다.
  7824cdd445331b1a 3bfe55e6fd18bc28 A38: 기본 클래스도 없으면 파드그룹의 우선순위는 0이 된다).
  276da0dc326357ce b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/resourceClaims:
- 5ca33153a82e23c2 A38AAAA7A7A25: 베타 필드이며 DRAWorkloadResourceClaims 기능 게이트를 활성화해야 한다.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/schedulingPolicy:
- 9dba5cac24352a22 10A51A2A4: 이 파드그룹 인스턴스의 스케줄링 정책을 정의한다.
  94007f4797f32ca0 deca199fac7ada98 A52A2A4A7: 컨트롤러가 PodGroupTemplate에서 값을 복사하여 이 필드를 채워야 한다.
io.k8s.api.scheduling.v1beta1.PodGroupSpec/workloadRef:
- e143ac7454d15fd3 8A22A2A21A35A2A4: '선택 사항: 워크로드 오브젝트에 있는 파드그룹 템플릿 중 이 파드그룹을 생성할 때 사용한 템플릿을 참조한다.'
  49a58afe9bda9f47 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.PodGroupStatus/conditions:
- d19b1e2ee1ec7b4c A2A4A8A8A55: '"PodGroupInitiallyScheduled": 스케줄링 요구 사항이 충족되었는지 나타낸다.'
  59f627a51e265ecb a67e85972a10fff3 A29A47A69: 이 컨디션은 한번 True가 되면 그것이 최종 상태이며, 이후 파드가 축출되어 그룹 제약 조건을 더 이상 충족하지 못하더라도 False로 돌아가지 않는다.
- 4d46e55dbf79c45b A17A2A4A8A17: 'PodGroupInitiallyScheduled 컨디션의 알려진 사유:'
- 7363b141ca234df6 A8A19A2A33: '"Scheduled": 파드그룹의 필수 파드가 모두 성공적으로 스케줄링되었다.'
- c184a4e37c4d17f9 A2A4A4A2A2A150: '"PodGroupError": 런타임 검증 중에 유효하지 않은 그룹 구성(스케줄러 이름 충돌, 우선순위/선점 정책 충돌 등)이 감지되어 파드그룹을 스케줄링할 수 없다.'
- 9a5facba64d61907 A9A1A8A2A2A57A8A2A5A2A7A3: '"PreemptionByScheduler": 우선순위가 더 높은 컴포지트파드그룹, 파드그룹, 파드의 자리를 마련하기 위해 스케줄러가 파드그룹을 선점했다.'
io.k8s.api.scheduling.v1beta1.PodGroupStatus/resourceClaimStatuses:
- 05c616003989d0ae 8A4A31: 리소스클레임의 상태이다.
io.k8s.api.scheduling.v1beta1.PodGroupTemplate/disruptionMode:
- 723b68ddf0ee0e0e 10A30A2A18: 해당 파드그룹의 중단 모드를 정의한다.
  b3597bf10e69075e 58d7305b119278a9 A4A5A2: Single, All 중 하나이다.
  597a4a6372bca037 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.PodGroupTemplate/priority:
- 13613c452be8b3af 62: 이 템플릿으로 생성되는 파드그룹의 우선순위 값이다.
  8491034293cc6309 71d84864cf223d2f A64: 여러 시스템 컴포넌트가 이 필드로 파드그룹의 우선순위를 파악한다.
  d56c3da89a4e59fb 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
  21a70e4780aea9ee b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.PodGroupTemplate/priorityClassName:
- 555a7c9ecd24ad98 8A4A91: 이 템플릿으로 생성되는 파드그룹을 스케줄링할 때 고려할 우선순위를 나타낸다.
  ec9299c5dab3434c b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.PodGroupTemplate/schedulingConstraints:
- 079541745e2c6679 10A63A2A4A7: '이 PodGroupTemplate의 스케줄링 제약 조건(예: 토폴로지)을 정의하며 선택 사항이다.'
  36334874e3e42fb2 aa2335fa1ed19361 A30A7A4A7A29: 이 필드는 TopologyAwareWorkloadScheduling 기능 게이트가 활성화된 경우에만 사용할 수 있다.
  fa072cbe5c3e438c b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1beta1.SingleDisruptionMode:
- 5cb2d262cce4d786 A5A9A51: 하위 항목을 독립적으로 중단할 수 있음을 나타낸다.
io.k8s.api.scheduling.v1beta1.WorkloadReference:
- 90c028a54167ad05 A7A21A66A2A4: 특정 파드그룹을 생성할 때 사용한 템플릿과 워크로드 오브젝트를 함께 참조한다.
io.k8s.api.scheduling.v1beta1.WorkloadReference/templateName:
- 2753b3c2ecb2e73c 8A32A41: 워크로드 오브젝트에 있는 템플릿 중 파드그룹을 생성할 때 사용한 템플릿의 이름이다.
  a2324c31f54622bf ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
  559fe5159f911702 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.scheduling.v1beta1.WorkloadReference/workloadName:
- 73abe6855f5f3e57 8A17A66: 파드그룹을 생성할 때 사용된 템플릿이 들어 있는 워크로드 오브젝트의 이름이다.
  58c21f0cdde28901 7bd91ffb777f0b57 A8AAA4: DNS 이름이어야 한다.
  e372dbdb4f8d76f4 7d4dd646b1f8e531 A18: 이 필드는 필수이다.
io.k8s.api.scheduling.v1beta1.WorkloadSpec/compositePodGroupTemplates:
- 12324b3b9d6402ab 9A2A4A19A8A2A26A7: 워크로드를 구성하는 컴포지트파드그룹 템플릿의 목록이다.
  e155912b99fc19ba 291e112a64862f72 A28: 템플릿은 최대 8개이다.
  9803f3dbb62c609a b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  7332ef86183bd5c7 4ca1e5ab14c19768 A11A8A2A4A11A2A4A17: CompositePodGroupTemplates와 PodGroupTemplates 중 정확히 하나를 설정해야 한다.
- a92416d2d355bfc0 A25A8A2A24: 이 필드는 CompositePodGroup 기능 게이트가 활성화된 경우에만 사용된다.
- 12324b3b9d6402ab 9A2A4A19A8A2A26A7: 워크로드를 구성하는 컴포지트파드그룹 템플릿의 목록이다.
  e155912b99fc19ba 291e112a64862f72 A28: 템플릿은 최대 8개이다.
  0362a6a626362fec a17aa5109c4fddb3 A55: 워크로드를 생성한 후에는 템플릿을 추가하거나 제거할 수 없다.
  b15241d4101bb8a1 fbdde5a726fc65d5 A66: 기존 템플릿에서 변경이 허용된 필드는 계속 업데이트할 수 있다.
  1ecd9e4f17a3a46b 4ca1e5ab14c19768 A11A8A2A4A11A2A4A17: CompositePodGroupTemplates와 PodGroupTemplates 중 정확히 하나를 설정해야 한다.
io.k8s.api.scheduling.v1beta1.WorkloadSpec/podGroupTemplates:
- c16ef48a3c85e9bb 3A4A41A7: 워크로드를 구성하는 템플릿의 목록이다.
  a7a1aafc6001ad92 291e112a64862f72 A28: 템플릿은 최대 8개이다.
  4cf5795a73196c73 a17aa5109c4fddb3 A55: 워크로드를 생성한 후에는 템플릿을 추가하거나 제거할 수 없다.
  01bd95b652b19fd5 fbdde5a726fc65d5 A66: 기존 템플릿에서 변경이 허용된 필드는 계속 업데이트할 수 있다.
  81078fa9af431133 4ca1e5ab14c19768 A11A8A2A4A11A2A4A17: CompositePodGroupTemplates와 PodGroupTemplates 중 정확히 하나를 설정해야 한다.
