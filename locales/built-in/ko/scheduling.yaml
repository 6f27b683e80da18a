# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.scheduling.v1.PriorityClass:
- 317514071510ccb1: PriorityClass는 우선순위 클래스 이름에서 우선순위 정수 값으로의 매핑을 정의한다.
  6933f912b1d5c8cd: 값은 임의의 유효한 정수일 수 있다.
io.k8s.api.scheduling.v1.PriorityClass/description:
- ce1ca943ec14ffe0: description은 임의의 문자열로, 보통 이 우선순위 클래스를 언제 사용해야 하는지에 대한 지침을 제공한다.
io.k8s.api.scheduling.v1.PriorityClass/globalDefault:
- 0214adb011120b21: globalDefault는 이 PriorityClass를 우선순위 클래스가 없는 파드의 기본 우선순위로 간주해야 하는지 지정한다.
  e049d6dd14cffa8e: 하나의 PriorityClass만 `globalDefault`로 표시할 수 있다.
  3562ffc638b873a9: 다만 `globalDefault` 필드가 true로 설정된 PriorityClass가 둘 이상 있으면, 그러한 전역 기본 PriorityClass의 값 중 가장 작은 값이 기본 우선순위로 사용된다.
io.k8s.api.scheduling.v1.PriorityClass/preemptionPolicy:
- a184be867169369d: preemptionPolicy는 우선순위가 더 낮은 파드를 선점하는 정책이다.
  fb770eb4412f0cb8: Never, PreemptLowerPriority 중 하나이다.
  c9df100859a912f9: 설정하지 않으면 기본값은 PreemptLowerPriority이다.
io.k8s.api.scheduling.v1.PriorityClass/value:
- 60dd80068ed3297f: value는 이 우선순위 클래스의 정수 값을 나타낸다.
  5aaf226e221b9e12: 파드 명세에 이 클래스의 이름이 있을 때 파드가 받는 실제 우선순위이다.
io.k8s.api.scheduling.v1.PriorityClassList:
- ae3e8b670ac9e933: PriorityClassList는 우선순위 클래스의 컬렉션이다.
io.k8s.api.scheduling.v1alpha1.PodGroup:
- 39aa50bac9f3a922: PodGroup은 공통 스케줄링 정책이 있는 파드 집합을 나타낸다.
io.k8s.api.scheduling.v1alpha1.PodGroup/name:
- 57f8bb1a5e032bb5: Name은 워크로드 안에서 PodGroup의 고유한 식별자이다.
  29bc629fae3551b5: DNS 레이블이어야 한다.
  67f2e1d50c8e0a19: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha1.PodGroup/policy:
- cd8294085e70af03: Policy는 이 PodGroup의 스케줄링 정책을 정의한다.
io.k8s.api.scheduling.v1alpha1.PodGroupPolicy:
- d8a2f7ee465fc957: PodGroupPolicy는 PodGroup의 스케줄링 구성을 정의한다.
io.k8s.api.scheduling.v1alpha1.Workload:
- 74167d1b5b8097ba: Workload를 사용하면 스케줄링, 선점, 축출 및 그 밖의 단계를 포함한 워크로드의 라이프사이클을 스케줄링 관점에서 관리할 때 사용해야 하는 스케줄링 제약 조건을 표현할 수 있다.
io.k8s.api.scheduling.v1alpha1.Workload/metadata:
- d512eba5f6b83b01: 이름은 DNS 서브도메인이어야 한다.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/controllerRef:
- 554bd03f1a195f84: ControllerRef는 제어하는 오브젝트(디플로이먼트나 잡 등)에 대한 참조이며 선택 사항이다.
  41c25f31133b45b9: 이 필드는 CLI 같은 도구가 원래의 워크로드 정의로 돌아가는 링크를 제공하는 데 사용하기 위한 것이다.
  f4688cea57d70c77: 한번 설정하면 변경할 수 없다.
io.k8s.api.scheduling.v1alpha1.WorkloadSpec/podGroups:
- cbb1cace33f11433: PodGroups는 워크로드를 구성하는 파드 그룹의 목록이다.
  29eae0aaae9fac95: 파드 그룹의 최대 개수는 8이다.
  eb3331612f34df6f: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.BasicSchedulingPolicy:
- 137f9c2c06d2d596: BasicSchedulingPolicy는 표준 쿠버네티스 스케줄링 동작을 사용해야 함을 나타낸다.
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy:
- 89b43eddf2e297bd: GangSchedulingPolicy는 갱 스케줄링의 파라미터를 정의한다.
io.k8s.api.scheduling.v1alpha2.GangSchedulingPolicy/minCount:
- c696906da3b540af: MinCount는 스케줄러가 그룹 전체를 받아들이기 위해 동시에 스케줄링 가능하거나 스케줄링되어 있어야 하는 파드의 최소 수이다.
  af6b23cd2438922d: 양의 정수여야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroup:
- 73440d22034bf07d: PodGroup은 함께 묶인 파드의 런타임 인스턴스를 나타낸다.
  861e23ea35dd201d: PodGroup은 워크로드 컨트롤러(Job, LWS, JobSet 등)가 Workload.podGroupTemplates로부터 생성한다.
  2966f7dab78c3d9f: PodGroup API의 활성화 여부는 GenericWorkload 기능 게이트로 전환한다.
io.k8s.api.scheduling.v1alpha2.PodGroup/spec:
- dbd1917f6f9b01d4: Spec은 PodGroup의 의도한 상태를 정의한다.
io.k8s.api.scheduling.v1alpha2.PodGroup/status:
- cfa3cb82546eac2f: Status는 PodGroup의 현재 관측된 상태를 나타낸다.
io.k8s.api.scheduling.v1alpha2.PodGroupList:
- 8be21984b168f348: '{kind|은는} {item} 리소스의 목록을 담는다.'
io.k8s.api.scheduling.v1alpha2.PodGroupList/items:
- e7941354a4f225a4: Items는 PodGroup 오브젝트의 목록이다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim:
- fe0be090d3fb64f0: PodGroupResourceClaim은 ResourceClaim을 직접 지정하거나 ResourceClaimTemplate(이후 PodGroup을 위한 ResourceClaim으로 변환됨)의 이름을 지정하는 방식으로 정확히 하나의 ResourceClaim을 참조한다.
- 8b27e89bf53dcaf0: 여기에 PodGroup 안에서 ResourceClaim을 고유하게 식별하는 이름을 추가한다.
  165677df63365060: ResourceClaim에 접근해야 하는 파드는 이와 일치하는 참조를 자신의 Spec.ResourceClaims에 정의한다.
  f8cc8fc120994769: 파드의 클레임은 PodGroup 클레임의 모든 필드와 정확히 일치해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/name:
- 1e5f312822266126: Name은 PodGroup 안에서 이 리소스 클레임을 고유하게 식별한다.
  124253718917606a: DNS_LABEL이어야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimName:
- 2885c9a1eeeba53e: ResourceClaimName은 이 PodGroup과 같은 네임스페이스에 있는 ResourceClaim 오브젝트의 이름이다.
  4ccfdfb34f400c42: ResourceClaim은 개별 파드가 아니라 PodGroup을 위해 예약된다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaim/resourceClaimTemplateName:
- 8ab0649ce54dff23: ResourceClaimTemplateName은 이 PodGroup과 같은 네임스페이스에 있는 ResourceClaimTemplate 오브젝트의 이름이다.
- d51b08d7781fd484: 템플릿은 이 PodGroup에 바인딩될 새 ResourceClaim을 생성하는 데 사용된다.
  86238b69e0c598b7: 이 PodGroup이 삭제되면 ResourceClaim도 삭제된다.
  25b937d996d521af: PodGroup 이름, 리소스 이름, 그리고 생성된 구성 요소를 조합하여 ResourceClaim의 고유한 이름을 만들며, 이 이름은 podgroup.status.resourceClaimStatuses에 기록된다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus:
- 5c9134efb768ac94: PodGroupResourceClaimStatus는 ResourceClaimTemplate을 참조하는 각 PodGroupResourceClaim에 대해 PodGroupStatus에 저장된다.
  f046b52f56434835: 해당 ResourceClaim의 생성된 이름을 저장한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/name:
- 1e5f312822266126: Name은 PodGroup 안에서 이 리소스 클레임을 고유하게 식별한다.
  a4494bc9ec6ca4f8: podgroup.spec.resourceClaims에 있는 항목의 이름과 일치해야 하며, 따라서 문자열은 DNS_LABEL이어야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupResourceClaimStatus/resourceClaimName:
- 4513c40fd42eca99: ResourceClaimName은 PodGroup의 네임스페이스에 PodGroup을 위해 생성된 ResourceClaim의 이름이다.
  e9bef972e4ebfbd3: 설정되어 있지 않으면 ResourceClaim을 생성할 필요가 없었던 것이다.
  35d6ba3941d22440: 이 경우 podgroup.spec.resourceClaims 항목은 무시해도 된다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints:
- 316159b12367f7a0: 'PodGroupSchedulingConstraints는 PodGroup의 스케줄링 제약 조건(예: 토폴로지)을 정의한다.'
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingConstraints/topology:
- be2f778e7620d8d2: Topology는 파드 그룹의 토폴로지 제약 조건을 정의한다.
  97d2f379410d84b5: 현재는 토폴로지 제약 조건을 하나만 지정할 수 있다.
  142fbf67072154a6: 이는 앞으로 바뀔 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy:
- ff6d83b404a6adef: PodGroupSchedulingPolicy는 PodGroup의 스케줄링 구성을 정의한다.
  9b76b6f326c9ef07: 정확히 하나의 정책을 설정해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/basic:
- c4166c37f6fb8fb8: Basic은 이 그룹의 파드를 표준 쿠버네티스 스케줄링 동작으로 스케줄링해야 함을 지정한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSchedulingPolicy/gang:
- 70f7482a75f69c4a: Gang은 이 그룹의 파드를 전부 아니면 전무(all-or-nothing) 방식으로 스케줄링해야 함을 지정한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec:
- e3d77e8b32945f79: '{kind|은는} {item}의 의도한 상태를 정의한다.'
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/disruptionMode:
- 9662574065ce7a47: DisruptionMode는 주어진 PodGroup이 중단(disruption)될 수 있는 모드를 정의한다.
  ce5cc0c4675d8077: 이 필드는 컨트롤러가 PodGroupTemplate에서 복사하여 채우도록 되어 있다.
  90f4de13ce60acaa: Pod, PodGroup 중 하나이다.
  0c5c399278d104ce: 설정하지 않으면 기본값은 Pod이다.
  e6770a9376d1eab3: 이 필드는 변경할 수 없다.
  f39f9605f9d394c2: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
- 4a0bc1ed02488fee: 개별 파드가 독립적으로 중단(disruption)되거나 선점될 수 있음을 의미한다.
  6c91bcfd37a9454d: 현재 이 PodGroup에서 실행 중인 파드의 정확한 집합에 의존하지 않는다.
- 03d7fefdede6bdcc: PodGroup 전체가 함께 중단(disruption)되거나 선점되어야 함을 의미한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/podGroupTemplateRef:
- 7f381b6cdc4a22b4: 'PodGroupTemplateRef는 PodGroup을 생성하는 데 사용된, 다른 오브젝트(예: Workload) 안의 PodGroup 템플릿을 참조하며 선택 사항이다.'
  5863095cab3d4a75: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priority:
- db522da98187c8a3: Priority는 이 파드 그룹의 우선순위 값이다.
  405029cd19ac71df: 여러 시스템 컴포넌트가 이 필드를 사용하여 파드 그룹의 우선순위를 파악한다.
  5312efc47361ba58: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자가 이 필드를 설정하지 못하게 한다.
  be63d686d6e35129: 어드미션 컨트롤러는 PriorityClassName으로부터 이 필드를 채운다.
  8bb90788ce93633d: 값이 클수록 우선순위가 높다.
  12fa3f68904f8878: 이 필드는 변경할 수 없다.
  fb7110e9956337f5: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/priorityClassName:
- 74e64f0cb661e57c: PriorityClassName은 이 파드 그룹을 스케줄링할 때 고려해야 하는 우선순위를 정의한다.
  796d64f23dff170d: 이 필드는 컨트롤러가 PodGroupTemplate에서 복사하여 채우도록 되어 있다.
  61cf1c1f5833c408: 그렇지 않으면 PodGroupTemplate의 PriorityClassName과 비슷하게 검증되고 해석된다(즉, 우선순위 클래스를 지정하지 않으면, 전역 기본 우선순위 클래스가 있는 경우 어드미션 제어가 이 필드를 그 클래스로 설정할 수 있다.
  9c6bedcaaf192d56: 그렇지 않으면 파드 그룹의 우선순위는 0이 된다).
  688a0a78e1915831: 이 필드는 변경할 수 없다.
  d0d71f97a50e5bca: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/resourceClaims:
- f8c8b0bd4edd99bc: ResourceClaims는 그룹의 파드 사이에서 어떤 ResourceClaim을 공유할 수 있는지 정의한다.
  3f225a07b5695cf7: 파드는 PodGroup의 클레임과 정확히 일치하는 클레임을 자신의 Spec.ResourceClaims에 정의하여, PodGroup의 클레임에 할당된 장치를 사용한다.
  7fce563b8db94d11: 클레임은 이름이 같아야 하며 같은 ResourceClaim 또는 ResourceClaimTemplate을 참조해야 한다.
- a77aca69be45b951: 알파 수준의 필드이며 DRAWorkloadResourceClaims 기능 게이트를 활성화해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingConstraints:
- 66ede32e1913a2a5: 'SchedulingConstraints는 이 PodGroup의 스케줄링 제약 조건(예: 토폴로지)을 정의하며 선택 사항이다.'
  e36c22382a27a5b3: 이 필드는 컨트롤러가 PodGroupTemplate에서 복사하여 채우도록 되어 있다.
  2221ff0d9982a8e2: 이 필드는 변경할 수 없다.
  a71a3e7d51371cdc: 이 필드는 TopologyAwareWorkloadScheduling 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupSpec/schedulingPolicy:
- b2f457c2e15940fc: SchedulingPolicy는 이 PodGroup 인스턴스의 스케줄링 정책을 정의한다.
  51a6ff1e1ab27144: 이 필드는 컨트롤러가 PodGroupTemplate에서 복사하여 채우도록 되어 있다.
  65b40fa1a29c6d33: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus:
- 0f3841a59a5287ec: PodGroupStatus는 파드 그룹의 상태에 대한 정보를 나타낸다.
io.k8s.api.scheduling.v1alpha2.PodGroupStatus/conditions:
- 69b9384f1e3a957b: Conditions는 PodGroup의 상태에 대한 최신 관측 결과를 나타낸다.
- de07d6a87637426f: '"PodGroupScheduled": 스케줄링 요구 사항이 충족되었는지 나타낸다.'
- d654a0d61eb4b924: '"DisruptionTarget": 선점 같은 중단(disruption)으로 인해 PodGroup이 곧 종료될 예정인지 나타낸다.'
- 5cefe438ff6efabd: 'PodGroupScheduled 컨디션의 알려진 사유:'
- 012ad8c5384f9ce8: '"Unschedulable": 리소스 제약 조건, 어피니티/안티-어피니티 규칙 또는 갱에 필요한 용량의 부족으로 인해 PodGroup을 스케줄링할 수 없다.'
- 97f21f0dd525a241: '"SchedulerError": nodeAffinity 파싱 오류처럼 스케줄링 중에 발생한 어떤 내부 오류로 인해 PodGroup을 스케줄링할 수 없다.'
- e36a342cd1d82cef: 'DisruptionTarget 컨디션의 알려진 사유:'
- dceceae0c5363d31: '"PreemptionByScheduler": 우선순위가 더 높은 PodGroup이나 파드의 자리를 마련하기 위해 스케줄러가 PodGroup을 선점했다.'
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate:
- 57e838e61b541ef0: PodGroupTemplate은 스케줄링 정책이 있는 파드 집합의 템플릿을 나타낸다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/disruptionMode:
- 9662574065ce7a47: DisruptionMode는 주어진 PodGroup이 중단(disruption)될 수 있는 모드를 정의한다.
  f7d2ae3a8da79c29: Pod, PodGroup 중 하나이다.
  9ce8d95ff00b1092: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/name:
- b27fd7223aeb532e: Name은 워크로드 안에서 PodGroupTemplate의 고유한 식별자이다.
  bdba02754b1515a4: DNS 레이블이어야 한다.
  26c42c6e674deaa5: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priority:
- 17aec70952ee5bd7: Priority는 이 템플릿에서 생성되는 파드 그룹의 우선순위 값이다.
  7e47691a39c99db9: 여러 시스템 컴포넌트가 이 필드를 사용하여 파드 그룹의 우선순위를 파악한다.
  272e04554992b1c7: 우선순위 어드미션 컨트롤러가 활성화되어 있으면 사용자가 이 필드를 설정하지 못하게 한다.
  bd250ba20b5c9347: 어드미션 컨트롤러는 PriorityClassName으로부터 이 필드를 채운다.
  c838c65ffb59e773: 값이 클수록 우선순위가 높다.
  aa93e5de08c9af9e: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/priorityClassName:
- 7a55f9153abb55c0: PriorityClassName은 이 템플릿에서 생성되는 파드 그룹을 스케줄링할 때 고려해야 하는 우선순위를 나타낸다.
  5c46ff42417a93d2: 우선순위 클래스를 지정하지 않으면, 전역 기본 우선순위 클래스가 있는 경우 어드미션 제어가 이 필드를 그 클래스로 설정할 수 있다.
  69ae5ac15a4ff890: 그렇지 않으면 이 템플릿에서 생성되는 파드 그룹의 우선순위는 0으로 설정된다.
  9904ccc75f2c1fc8: 이 필드는 WorkloadAwarePreemption 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingConstraints:
- 5914cfce7133779c: 'SchedulingConstraints는 이 PodGroupTemplate의 스케줄링 제약 조건(예: 토폴로지)을 정의하며 선택 사항이다.'
  b8d8f9b9f1594802: 이 필드는 TopologyAwareWorkloadScheduling 기능 게이트가 활성화된 경우에만 사용할 수 있다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplate/schedulingPolicy:
- 39b4af2e99cdc9e2: SchedulingPolicy는 이 PodGroupTemplate의 스케줄링 정책을 정의한다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference:
- 8d82d4e30d7ca5dc: 'PodGroupTemplateReference는 어떤 오브젝트(예: Workload)에 정의된 PodGroup 템플릿을 참조한다.'
  a4ff0c274ff92d85: 정확히 하나의 참조를 설정해야 한다.
io.k8s.api.scheduling.v1alpha2.PodGroupTemplateReference/workload:
- a65818ea64c04302: Workload는 PodGroup을 생성하는 데 사용된, Workload 오브젝트 안의 PodGroupTemplate을 참조한다.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint:
- d7bf665727a2ceac: TopologyConstraint는 PodGroup의 토폴로지 제약 조건을 정의한다.
io.k8s.api.scheduling.v1alpha2.TopologyConstraint/key:
- cf892e518348d20a: Key는 토폴로지 도메인을 나타내는 노드 레이블의 키를 지정한다.
  1b2fc561d222c342: PodGroup 안의 모든 파드는 같은 도메인 인스턴스 안에 함께 배치되어야 한다.
  28a9fad54dc4af34: 서로 다른 PodGroup은 같은 PodGroupTemplate에서 파생되었더라도 서로 다른 도메인 인스턴스에 배치될 수 있다.
  2d03795728c19b1a: '예: "topology.kubernetes.io/rack"'
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference:
- 8714c4515c3fdaec: TypedLocalObjectReference를 사용하면 같은 네임스페이스 안에 있는, 타입이 지정된 오브젝트를 참조할 수 있다.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/apiGroup:
- 63c837f52aaa2eb2: APIGroup은 참조되는 리소스의 그룹이다.
  76497597a036fc04: APIGroup이 비어 있으면 지정된 Kind는 코어 API 그룹에 있어야 한다.
  0698b7f553e9e3ff: 그 밖의 모든 서드파티 타입에는 APIGroup 설정이 필수이다.
  517eb45559869ab7: DNS 서브도메인이어야 한다.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/kind:
- 546ba17356d244f9: Kind는 참조되는 리소스의 타입이다.
  6bba2c5807ba935d: 경로 세그먼트 이름이어야 한다.
io.k8s.api.scheduling.v1alpha2.TypedLocalObjectReference/name:
- 14749aa9647c2ea5: Name은 참조되는 리소스의 이름이다.
  28d77bb2554d9fb1: 경로 세그먼트 이름이어야 한다.
io.k8s.api.scheduling.v1alpha2.Workload:
- da5805d17a4de3a3: Workload를 사용하면 스케줄링, 선점, 축출 및 그 밖의 단계를 포함한 워크로드의 라이프사이클을 스케줄링 관점에서 관리할 때 사용해야 하는 스케줄링 제약 조건을 표현할 수 있다.
  8085fe41fb994f40: Workload API의 활성화 여부는 GenericWorkload 기능 게이트로 전환한다.
io.k8s.api.scheduling.v1alpha2.Workload/spec:
- 420ce1e2644be7a6: Spec은 워크로드의 의도한 동작을 정의한다.
io.k8s.api.scheduling.v1alpha2.WorkloadList/items:
- ac86c6626d9a6af0: Items는 워크로드의 목록이다.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference:
- e6094c1a851e08dc: WorkloadPodGroupTemplateReference는 Workload 오브젝트 안의 PodGroupTemplate을 참조한다.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/podGroupTemplateName:
- aa0f4c4fa4537a50: PodGroupTemplateName은 Workload 오브젝트 안의 PodGroupTemplate 이름을 정의한다.
io.k8s.api.scheduling.v1alpha2.WorkloadPodGroupTemplateReference/workloadName:
- fbac264a77890ad3: WorkloadName은 Workload 오브젝트의 이름을 정의한다.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/controllerRef:
- 554bd03f1a195f84: ControllerRef는 제어하는 오브젝트(디플로이먼트나 잡 등)에 대한 참조이며 선택 사항이다.
  41c25f31133b45b9: 이 필드는 CLI 같은 도구가 원래의 워크로드 정의로 돌아가는 링크를 제공하는 데 사용하기 위한 것이다.
  52dfce960860965e: 이 필드는 변경할 수 없다.
io.k8s.api.scheduling.v1alpha2.WorkloadSpec/podGroupTemplates:
- fddaa964dbecd814: PodGroupTemplates는 워크로드를 구성하는 템플릿의 목록이다.
  2963b51c64aa889b: 템플릿의 최대 개수는 8이다.
  013d69020a95ab70: 이 필드는 변경할 수 없다.
