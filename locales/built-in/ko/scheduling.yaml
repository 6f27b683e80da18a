# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.scheduling.v1.PriorityClass:
- fdb9e22ca01b9b81 A7A65: PriorityClass는 우선순위 클래스 이름에서 우선순위 정수 값으로의 매핑을 정의한다.
  a0b54732b1c05fce ef564d124edce0b0 A27: 값은 임의의 유효한 정수일 수 있다.
io.k8s.api.scheduling.v1.PriorityClass/description:
- ce1ca943ec14ffe0 94: description은 임의의 문자열로, 보통 이 우선순위 클래스를 언제 사용해야 하는지에 대한 지침을 제공한다.
io.k8s.api.scheduling.v1.PriorityClass/globalDefault:
- 2d7dabd4374cb603 6A26A7A78: globalDefault는 이 PriorityClass를 우선순위 클래스가 없는 파드의 기본 우선순위로 간주해야 하는지 지정한다.
  c4167cf277f64970 ae7bbe64c839501c A6A7A23A6: 하나의 PriorityClass만 `globalDefault`로 표시할 수 있다.
  ae1684110aa94ce6 1784585586072446 A19A7A27A55A7A36: 다만 `globalDefault` 필드가 true로 설정된 PriorityClass가 둘 이상 있으면, 그러한 전역 기본 PriorityClass의 값 중 가장 작은 값이 기본 우선순위로 사용된다.
io.k8s.api.scheduling.v1.PriorityClass/value:
- 60dd80068ed3297f 49: value는 이 우선순위 클래스의 정수 값을 나타낸다.
  797e0d6081ae5c19 6f68379eec69d8cc A81: 파드 명세에 이 클래스의 이름이 있을 때 파드가 받는 실제 우선순위이다.
io.k8s.api.scheduling.v1.PriorityClassList:
- 1467d399cc42d5bc A7A4A33: PriorityClassList는 우선순위 클래스의 컬렉션이다.
io.k8s.api.scheduling.v1alpha1.PodGroup:
- 9a87173fcb823d7a A2A51: PodGroup은 공통 스케줄링 정책이 있는 파드 집합을 나타낸다.
io.k8s.api.scheduling.v1alpha1.PodGroup/name:
- e8ed56168507ba13 A28A2A13A7: Name은 워크로드 안에서 PodGroup의 고유한 식별자이다.
  de407300e5a2479b ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
  0076963f5209d607 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha1.PodGroup/policy:
- ffb7c0f3ce2c9ac0 A38A2A4: Policy는 이 PodGroup의 스케줄링 정책을 정의한다.
io.k8s.api.scheduling.v1alpha1.PodGroupPolicy:
- f235d8799c44f41c A2A4A42A2A4: PodGroupPolicy는 PodGroup의 스케줄링 구성을 정의한다.
io.k8s.api.scheduling.v1alpha1.Workload:
- ae9c66fc483dd48a A171: Workload를 사용하면 스케줄링, 선점, 축출 및 그 밖의 단계를 포함한 워크로드의 라이프사이클을 스케줄링 관점에서 관리할 때 사용해야 하는 스케줄링 제약 조건을 표현할 수 있다.
io.k8s.api.scheduling.v1alpha1.Workload/metadata:
- cf1cbd5172c28ada A10AAA9: 이름은 DNS 서브도메인이어야 한다.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/controllerRef:
- 33f2f91bb4969fc9 A9A52A11A2: ControllerRef는 제어하는 오브젝트(디플로이먼트나 잡 등)에 대한 참조이며 선택 사항이다.
  874bb052d9c85e5b 0eb14934a26d4241 A35AAA50: 이 필드는 CLI 같은 도구가 원래의 워크로드 정의로 돌아가는 링크를 제공하는 데 사용하기 위한 것이다.
  0b40af621ae5ba0e a40dc82148b52836 A23: 한번 설정하면 변경할 수 없다.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/podGroups:
- 26bbc9aa2d04086d A2A38A7: PodGroups는 워크로드를 구성하는 파드 그룹의 목록이다.
  74a155daaa9bb3a6 5406edb3b621a8d1 A28: 파드 그룹의 최대 개수는 8이다.
  ceb1c242709b54c8 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.BasicSchedulingPolicy:
- 37d02a4521847143 A4A9A26A39: BasicSchedulingPolicy는 표준 쿠버네티스 스케줄링 동작을 사용해야 함을 나타낸다.
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy:
- 1538b92135d2f1af A3A9A42: GangSchedulingPolicy는 갱 스케줄링의 파라미터를 정의한다.
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy/minCount:
- 28845b9ca837f6df A2A109: MinCount는 스케줄러가 그룹 전체를 받아들이기 위해 동시에 스케줄링 가능하거나 스케줄링되어 있어야 하는 파드의 최소 수이다.
  823e04e4683d255f bb17e2c356bc2ecc A23: 양의 정수여야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroup:
- 01a61de2b9714e5d A2A51: PodGroup은 함께 묶인 파드의 런타임 인스턴스를 나타낸다.
  47e4d764933a6271 eaaaf1fbfef5c376 A2A36A2AAAA2A9A10A4A8: PodGroup은 워크로드 컨트롤러(Job, LWS, JobSet 등)가 Workload.podGroupTemplates로부터 생성한다.
  1599789b8ceff708 e8f18a741f7bc84b A2A4AAA24A6A18: PodGroup API의 활성화 여부는 GenericWorkload 기능 게이트로 전환한다.
io.k8s.api.scheduling.v1alpha2.PodGroup/spec:
- 79b0206b99c133cd A30A2A4: Spec은 PodGroup의 의도한 상태를 정의한다.
io.k8s.api.scheduling.v1alpha2.PodGroup/status:
- 6857c14166e827ca A43A2A4: Status는 PodGroup의 현재 관측된 상태를 나타낸다.
io.k8s.api.scheduling.v1alpha2.PodGroupList:
- 8be21984b168f348 32: '{kind|은는} {item} 리소스의 목록을 담는다.'
io.k8s.api.scheduling.v1alpha2.PodGroupList/items:
- e77effb8fee703b1 A15A2A5: Items는 PodGroup 오브젝트의 목록이다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim:
- 3b1929b06c76657d A2A4A7A24A7A29A7A4A29A7A10A2A4: PodGroupResourceClaim은 ResourceClaim을 직접 지정하거나 ResourceClaimTemplate(이후 PodGroup을 위한 ResourceClaim으로 변환됨)의 이름을 지정하는 방식으로 정확히 하나의 ResourceClaim을 참조한다.
- 38e97457eab6896a A39A7A13A2A4: 여기에 PodGroup 안에서 ResourceClaim을 고유하게 식별하는 이름을 추가한다.
  85e3e66cac4fc50e 1a7cc66f5212a6d2 A22A7A36A3A7A5: ResourceClaim에 접근해야 하는 파드는 이와 일치하는 참조를 자신의 Spec.ResourceClaims에 정의한다.
  b11c7e04aaa4aad9 87aec26ee7993ba4 A2A31A2A17: 파드의 클레임은 PodGroup 클레임의 모든 필드와 정확히 일치해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/name:
- 54d7128f77355c1c A47A2A4: Name은 PodGroup 안에서 이 리소스 클레임을 고유하게 식별한다.
  7b6373502001f3be 56f4467b1a5a808e A10AAAAAAAA: DNS_LABEL이어야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimName:
- d939c0355018a30b A7A4A15A7A34A2A4: ResourceClaimName은 이 PodGroup과 같은 네임스페이스에 있는 ResourceClaim 오브젝트의 이름이다.
  1863208f07d4b48b b8ac50bd584b7e11 A2A7A24A2A30: ResourceClaim은 개별 파드가 아니라 PodGroup을 위해 예약된다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimTemplateName:
- b764b927fc1bfb7e A7A4A7A15A7A4A37A2A4: ResourceClaimTemplateName은 이 PodGroup과 같은 네임스페이스에 있는 ResourceClaimTemplate 오브젝트의 이름이다.
- 66b592aeb8eb9996 A32A7A26A2A4: 템플릿은 이 PodGroup에 바인딩될 새 ResourceClaim을 생성하는 데 사용된다.
  29eed29df0de64f5 1c5f175f4be6982d A7A2A16A7A21: 이 PodGroup이 삭제되면 ResourceClaim도 삭제된다.
  8d9fc5d25087ac0a 571c4cc3c3e46c0f A2A2A84A7A47A4A7: PodGroup 이름, 리소스 이름, 그리고 생성된 구성 요소를 조합하여 ResourceClaim의 고유한 이름을 만들며, 이 이름은 podgroup.status.resourceClaimStatuses에 기록된다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus:
- d6131ba3bf656d17 A2A4A7A4A18A2A4A12A2A4A7A20A7A4A7: PodGroupResourceClaimStatus는 ResourceClaimTemplate을 참조하는 각 PodGroupResourceClaim에 대해 PodGroupStatus에 저장된다.
  2cd5158f6086dcf4 12adde30814e51c0 A42A7A4: 해당 ResourceClaim의 생성된 이름을 저장한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/name:
- 54d7128f77355c1c A47A2A4: Name은 PodGroup 안에서 이 리소스 클레임을 고유하게 식별한다.
  1c2912e12ca3633b 03c6a2a5fe3d9c8f A50A37AAAAAAAA: podgroup.spec.resourceClaims에 있는 항목의 이름과 일치해야 하며, 따라서 문자열은 DNS_LABEL이어야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/resourceClaimName:
- 0ee94b8f7dfe7db2 A7A4A17A7A26A2A23A2A4: ResourceClaimName은 PodGroup의 네임스페이스에 PodGroup을 위해 생성된 ResourceClaim의 이름이다.
  32519d3825190b92 d8d349592e3b2455 A27A7A19: 설정되어 있지 않으면 ResourceClaim을 생성할 필요가 없었던 것이다.
  e99419012e0c65e4 55debf25855e99d0 A22A32: 이 경우 podgroup.spec.resourceClaims 항목은 무시해도 된다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints:
- 5bdca18ec8d0c638 A2A4A9A52A2A4: 'PodGroupSchedulingConstraints는 PodGroup의 스케줄링 제약 조건(예: 토폴로지)을 정의한다.'
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints/topology:
- 8adb2951d7136bcd A50: Topology는 파드 그룹의 토폴로지 제약 조건을 정의한다.
  0c798dabdc489f72 2b7226b0a67a3c03 A51: 현재는 토폴로지 제약 조건을 하나만 지정할 수 있다.
  06e99fcfd8058ebb 90c1c336d9c92e3c A23: 이는 앞으로 바뀔 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy:
- 196f8c65ada0c51d A2A4A9A42A2A4: PodGroupSchedulingPolicy는 PodGroup의 스케줄링 구성을 정의한다.
  31857f2a8d2979b0 5dd9d013ae92b088 A24: 정확히 하나의 정책을 설정해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/basic:
- c26d177a35070762 A65A27: Basic은 이 그룹의 파드를 표준 쿠버네티스 스케줄링 동작으로 스케줄링해야 함을 지정한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/gang:
- 167930501cb4b16c A77: Gang은 이 그룹의 파드를 전부 아니면 전무(all-or-nothing) 방식으로 스케줄링해야 함을 지정한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec:
- e3d77e8b32945f79 33: '{kind|은는} {item}의 의도한 상태를 정의한다.'
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/disruptionMode:
- 723b68ddf0ee0e0e A9A30A2A18: DisruptionMode는 주어진 PodGroup이 중단(disruption)될 수 있는 모드를 정의한다.
  af2a33445c2a36e7 deca199fac7ada98 A52A2A4A7: 이 필드는 컨트롤러가 PodGroupTemplate에서 복사하여 채우도록 되어 있다.
  310531b01155a1c1 d26903eb54a33573 A4A2A2A4: Pod, PodGroup 중 하나이다.
  9562afcf17e0f763 f72233c9d353e53a A9A9: 설정하지 않으면 기본값은 Pod이다.
  72c42a65c1e62c23 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  a2bd91a55c29e55a 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
- 4a0bc1ed02488fee 61: 개별 파드가 독립적으로 중단(disruption)되거나 선점될 수 있음을 의미한다.
  83c8b0828110ec30 f86dbc4ae9930e53 A51A2A4: 현재 이 PodGroup에서 실행 중인 파드의 정확한 집합에 의존하지 않는다.
- 7b9811ce6faef37e 17A2A41: PodGroup 전체가 함께 중단(disruption)되거나 선점되어야 함을 의미한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/podGroupTemplateRef:
- b52519adf20f5a6d A2A4A7A22A2A31A29A2A4: 'PodGroupTemplateRef는 PodGroup을 생성하는 데 사용된, 다른 오브젝트(예: Workload) 안의 PodGroup 템플릿을 참조하며 선택 사항이다.'
  89dd4daf27fb2790 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priority:
- 128e85fa3268243d A41: Priority는 이 파드 그룹의 우선순위 값이다.
  70ae9491bfa0ad28 71d84864cf223d2f A64: 여러 시스템 컴포넌트가 이 필드를 사용하여 파드 그룹의 우선순위를 파악한다.
  bd697b348a34754a 36bdced7b70aae71 A3A7A8A53: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자가 이 필드를 설정하지 못하게 한다.
  3c78fd7cba229b28 dbbc02d8bf4d1797 A43A7A4A3: 어드미션 컨트롤러는 PriorityClassName으로부터 이 필드를 채운다.
  b8a39bd36217d2bb 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
  e05099428a8eb7d7 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  14ba0f6df0311bdd 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priorityClassName:
- 58e6d1d41b3f47b3 A7A4A69: PriorityClassName은 이 파드 그룹을 스케줄링할 때 고려해야 하는 우선순위를 정의한다.
  ea622c57c58bdb04 deca199fac7ada98 A52A2A4A7: 이 필드는 컨트롤러가 PodGroupTemplate에서 복사하여 채우도록 되어 있다.
  96409a7fced26c82 99a65835657cc6bb A46A7A4A5A2A4A104: 그렇지 않으면 PodGroupTemplate의 PriorityClassName과 비슷하게 검증되고 해석된다(즉, 우선순위 클래스를 지정하지 않으면, 전역 기본 우선순위 클래스가 있는 경우 어드미션 제어가 이 필드를 그 클래스로 설정할 수 있다.
  2f963e1f848f3f5c 3bfe55e6fd18bc28 A38: 그렇지 않으면 파드 그룹의 우선순위는 0이 된다).
  7fb5bd6d90a2250a b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  db53650cdc9545e1 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/resourceClaims:
- 41d2ce6247265320 A7A17A7A21A13: ResourceClaims는 그룹의 파드 사이에서 어떤 ResourceClaim을 공유할 수 있는지 정의한다.
  301c45aae8f7abb5 0a9f4145baa21297 A32A2A34A3A7A19A2A17: 파드는 PodGroup의 클레임과 정확히 일치하는 클레임을 자신의 Spec.ResourceClaims에 정의하여, PodGroup의 클레임에 할당된 장치를 사용한다.
  e312cb41ceaa8937 7fe6507617ace9c1 A43A7A6A7A4A7: 클레임은 이름이 같아야 하며 같은 ResourceClaim 또는 ResourceClaimTemplate을 참조해야 한다.
- 7374ed1805251876 A40AAAA7A7A25: 알파 수준의 필드이며 DRAWorkloadResourceClaims 기능 게이트를 활성화해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingConstraints:
- 32db14b3df5f79d7 A9A63A2A4: 'SchedulingConstraints는 이 PodGroup의 스케줄링 제약 조건(예: 토폴로지)을 정의하며 선택 사항이다.'
  d225211d5e60c23d deca199fac7ada98 A52A2A4A7: 이 필드는 컨트롤러가 PodGroupTemplate에서 복사하여 채우도록 되어 있다.
  e22a7bfc2b0bf4bc b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  f4289306ae89c4ea aa2335fa1ed19361 A30A7A4A7A29: 이 필드는 TopologyAwareWorkloadScheduling 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingPolicy:
- 9dba5cac24352a22 A9A51A2A4: SchedulingPolicy는 이 PodGroup 인스턴스의 스케줄링 정책을 정의한다.
  94007f4797f32ca0 deca199fac7ada98 A52A2A4A7: 이 필드는 컨트롤러가 PodGroupTemplate에서 복사하여 채우도록 되어 있다.
  1715639d1fbf4d99 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus:
- 8edc9fb5f6a319b0 A2A4A51: PodGroupStatus는 파드 그룹의 상태에 대한 정보를 나타낸다.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus/conditions:
- a14c10419cce4448 A44A2A10: Conditions는 PodGroup의 상태에 대한 최신 관측 결과를 나타낸다.
- 0894d1f93205e100 A2A4A8A55: '"PodGroupScheduled": 스케줄링 요구 사항이 충족되었는지 나타낸다.'
- 1c0fd843224653f5 A9A5A18A2A56: '"DisruptionTarget": 선점 같은 중단(disruption)으로 인해 PodGroup이 곧 종료될 예정인지 나타낸다.'
- d0683e697306c66e A17A2A4A17: 'PodGroupScheduled 컨디션의 알려진 사유:'
- 998e45ed3d84e944 A12A2A2A102: '"Unschedulable": 리소스 제약 조건, 어피니티/안티-어피니티 규칙 또는 갱에 필요한 용량의 부족으로 인해 PodGroup을 스케줄링할 수 없다.'
- ff04f187734d8f0d A8A4A2A2A90A20: '"SchedulerError": nodeAffinity 파싱 오류처럼 스케줄링 중에 발생한 어떤 내부 오류로 인해 PodGroup을 스케줄링할 수 없다.'
- 0ec97ccb9906afa6 A17A9A14: 'DisruptionTarget 컨디션의 알려진 사유:'
- a41ca008dd3f85d7 A9A1A8A2A2A57A2A7A3: '"PreemptionByScheduler": 우선순위가 더 높은 PodGroup이나 파드의 자리를 마련하기 위해 스케줄러가 PodGroup을 선점했다.'
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate:
- 337f47a7b92125fa A2A4A60: PodGroupTemplate은 스케줄링 정책이 있는 파드 집합의 템플릿을 나타낸다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/disruptionMode:
- 723b68ddf0ee0e0e A9A30A2A18: DisruptionMode는 주어진 PodGroup이 중단(disruption)될 수 있는 모드를 정의한다.
  69609a8396242878 d26903eb54a33573 A4A2A2A4: Pod, PodGroup 중 하나이다.
  db9f47b198d0ef50 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/name:
- e270b37d1a2fe01c A28A2A4A16A7: Name은 워크로드 안에서 PodGroupTemplate의 고유한 식별자이다.
  8d6e8def01b697fe ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
  d182358f0e16b902 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priority:
- 13613c452be8b3af A61: Priority는 이 템플릿에서 생성되는 파드 그룹의 우선순위 값이다.
  8491034293cc6309 71d84864cf223d2f A64: 여러 시스템 컴포넌트가 이 필드를 사용하여 파드 그룹의 우선순위를 파악한다.
  bda5fb223fae1c10 36bdced7b70aae71 A3A7A8A53: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자가 이 필드를 설정하지 못하게 한다.
  4d67c2d1b546bef9 dbbc02d8bf4d1797 A43A7A4A3: 어드미션 컨트롤러는 PriorityClassName으로부터 이 필드를 채운다.
  897f71ef80c816a2 8a09108236d0e20b A36: 값이 클수록 우선순위가 높다.
  b0fc20283f3bc443 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priorityClassName:
- 555a7c9ecd24ad98 A7A4A91: PriorityClassName은 이 템플릿에서 생성되는 파드 그룹을 스케줄링할 때 고려해야 하는 우선순위를 나타낸다.
  7ddf963ae0e12f3a 457ce252b6e28315 A94: 우선순위 클래스를 지정하지 않으면, 전역 기본 우선순위 클래스가 있는 경우 어드미션 제어가 이 필드를 그 클래스로 설정할 수 있다.
  af84610a852b6a5a e1cfbb87025ec807 A68: 그렇지 않으면 이 템플릿에서 생성되는 파드 그룹의 우선순위는 0으로 설정된다.
  8cf0346c73dd3450 491d218cd2c8d22b A30A7A4A29: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingConstraints:
- 079541745e2c6679 A9A63A2A4A7: 'SchedulingConstraints는 이 PodGroupTemplate의 스케줄링 제약 조건(예: 토폴로지)을 정의하며 선택 사항이다.'
  36334874e3e42fb2 aa2335fa1ed19361 A30A7A4A7A29: 이 필드는 TopologyAwareWorkloadScheduling 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingPolicy:
- 713dc95becf76edd A9A38A2A4A7: SchedulingPolicy는 이 PodGroupTemplate의 스케줄링 정책을 정의한다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference:
- 6ef363b5888a9650 A2A4A7A19A2A33A7: 'PodGroupTemplateReference는 어떤 오브젝트(예: Workload)에 정의된 PodGroup 템플릿을 참조한다.'
  8b9393d35768e3f7 af7edea21742d999 A27: 정확히 하나의 참조를 설정해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference/workload:
- 4528166547714c4b A20A2A4A16A35A2A4: Workload는 PodGroup을 생성하는 데 사용된, Workload 오브젝트 안의 PodGroupTemplate을 참조한다.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint:
- 30eca3724a87bf3f A7A39A2A4: TopologyConstraint는 PodGroup의 토폴로지 제약 조건을 정의한다.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint/key:
- 6328a5960ce08052 A60: Key는 토폴로지 도메인을 나타내는 노드 레이블의 키를 지정한다.
  8b0b482083084462 d2f9378e390368cf A15A2A46: PodGroup 안의 모든 파드는 같은 도메인 인스턴스 안에 함께 배치되어야 한다.
  6a5824a49316369a cf688def528f2005 A8A2A65A2A4A7: 서로 다른 PodGroup은 같은 PodGroupTemplate에서 파생되었더라도 서로 다른 도메인 인스턴스에 배치될 수 있다.
  02c91cb6cc450001 b9566d4018b387f5 A31: '예: "topology.kubernetes.io/rack"'
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference:
- 8a80b13a5ca9e478 A4A4A5A58: TypedLocalObjectReference를 사용하면 같은 네임스페이스 안에 있는, 타입이 지정된 오브젝트를 참조할 수 있다.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/apiGroup:
- d9f2a21e04d5efe4 AAAA43: APIGroup은 참조되는 리소스의 그룹이다.
  912b015fd046c2c0 b2aa7e531fdadbd1 A1AAAA23A18AAA5: APIGroup이 비어 있으면 지정된 Kind는 코어 API 그룹에 있어야 한다.
  d5dd11ddb6fd964e cf4bbd8a44af9176 A32AAAA14: 그 밖의 모든 서드파티 타입에는 APIGroup 설정이 필수이다.
  b6609f902bd2a137 c2bc9f6e311bea22 A8AAA9: DNS 서브도메인이어야 한다.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/kind:
- 5d1ee27aca32028e A37: Kind는 참조되는 리소스의 타입이다.
  48caf72d86c6ca39 9b9613b958f07c87 A23: 경로 세그먼트 이름이어야 한다.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/name:
- e02d8320284438cc A37: Name은 참조되는 리소스의 이름이다.
  21967f45559d92aa 9b9613b958f07c87 A23: 경로 세그먼트 이름이어야 한다.
io.k8s.api.scheduling.v1alpha2.Workload:
- 7eded58f18881a59 A177: Workload를 사용하면 스케줄링, 선점, 축출 및 그 밖의 단계를 포함한 워크로드의 라이프사이클을 스케줄링 관점에서 관리할 때 사용해야 하는 스케줄링 제약 조건을 표현할 수 있다.
  46151ed61357206c 6fd875c3a5cf4c74 A7AAA24A6A18: Workload API의 활성화 여부는 GenericWorkload 기능 게이트로 전환한다.
io.k8s.api.scheduling.v1alpha2.Workload/spec:
- d6cbf642607ba3a4 A31A7: Spec은 워크로드의 의도한 동작을 정의한다.
io.k8s.api.scheduling.v1alpha2.WorkloadList/items:
- 85f6bbecaba354fa A15A8: Items는 워크로드의 목록이다.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference:
- 5e9a778040cd013f A7A2A4A7A21A2A4A16A13: WorkloadPodGroupTemplateReference는 Workload 오브젝트 안의 PodGroupTemplate을 참조한다.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/podGroupTemplateName:
- fa12352f2f839795 A2A4A7A13A2A4A20A13: PodGroupTemplateName은 Workload 오브젝트 안의 PodGroupTemplate 이름을 정의한다.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/workloadName:
- 114620e000a8b163 A7A22A13: WorkloadName은 Workload 오브젝트의 이름을 정의한다.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/controllerRef:
- 33f2f91bb4969fc9 A9A52A11A2: ControllerRef는 제어하는 오브젝트(디플로이먼트나 잡 등)에 대한 참조이며 선택 사항이다.
  874bb052d9c85e5b 0eb14934a26d4241 A35AAA50: 이 필드는 CLI 같은 도구가 원래의 워크로드 정의로 돌아가는 링크를 제공하는 데 사용하기 위한 것이다.
  81bc504592053018 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/podGroupTemplates:
- c16ef48a3c85e9bb A2A4A41A7: PodGroupTemplates는 워크로드를 구성하는 템플릿의 목록이다.
  a7a1aafc6001ad92 291e112a64862f72 A28: 템플릿의 최대 개수는 8이다.
  6553dc25a349dd8f b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
