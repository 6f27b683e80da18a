# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.resource.v1.AllocatedDeviceStatus:
- 188f89cfd32d6031 A8A5A69: AllocatedDeviceStatus는 드라이버가 보고하기로 한 경우 할당된 장치의 상태를 담는다.
  b7d758ca7908c694 dbce6e72e157a21f A38: 드라이버 고유의 정보가 포함될 수 있다.
- aedf8f25336f6911 A15A5A3A8A4AA30A5A9A6: Driver, Pool, Device, ShareID의 조합은 Status.Allocation.Devices의 해당 키와 일치해야 한다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/conditions:
- 71d2a5126ad61ce8 A54: Conditions는 장치의 상태에 대한 최신 관측 결과를 담는다.
  e1c758ad277a7492 068eaba00162306a A73A21A3: 장치가 클래스 및 클레임의 구성 참조에 따라 구성되었으면 `Ready` 컨디션은 True여야 한다.
- 1a6b45d8d866f2c8 A28: 항목이 8개를 넘어서는 안 된다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/data:
- f3d85c955831d4ba A38: Data는 드라이버 고유의 임의 데이터를 담는다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/device:
- 7bd5297d9b65c1c6 A66: Device는 드라이버의 리소스 풀에 있는 장치 인스턴스 하나를 이름으로 참조한다.
  3faa256b457d003b ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/driver:
- eede8c7a64448664 A26AAA88: Driver는 노드에서 클레임이 필요해졌을 때 할당을 처리하기 위해 호출해야 하는 kubelet 플러그인이 속한 DRA 드라이버의 이름을 지정한다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/networkData:
- fb20ab387eb8bec9 A6A55: NetworkData는 장치에 고유한 네트워크 관련 정보를 담는다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/pool:
- 0690d9ca1c027dc6 A112: 이 이름은 드라이버 이름 및 장치 이름 필드와 함께 어떤 장치가 할당되었는지 식별한다(`<driver name>/<pool name>/<device name>`).
- 33cff854c31447fb A50AAA28: 253자보다 길어서는 안 되며, 슬래시로 구분된 하나 이상의 DNS 서브도메인을 포함할 수 있다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/shareID:
- 350fae34c4d196db A4AA56: ShareID는 장치의 개별 할당 몫을 고유하게 식별한다.
io.k8s.api.resource.v1.AllocationResult:
- 9f00a072c599a0e1 A9A44: AllocationResult는 할당된 리소스의 속성을 담는다.
io.k8s.api.resource.v1.AllocationResult/allocationTimestamp:
- 70d902fdbddf87ac A9A50: AllocationTimestamp는 리소스가 할당된 시각을 저장한다.
  8d51dd0ebbd26770 a9b4463f2951348c A58: 이 필드가 설정된다는 보장은 없으며, 설정되지 않은 경우 그 시각은 알 수 없다.
- 33b7d44c36a342d9 A37AAAA5A6A12AAAA7A4A5A16: 베타 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
- 564cbc61c5f83231 A39AAAA5A6A12AAAA7A4A5A16: 알파 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1.AllocationResult/devices:
- 0f85754f8f014091 A36: Devices는 장치를 할당한 결과이다.
io.k8s.api.resource.v1.AllocationResult/nodeSelector:
- 135ffb66cbc5027d A3A52: NodeSelector는 할당된 리소스를 어디에서 사용할 수 있는지 정의한다.
  471ecfcba5b37048 38904286875d3551 A32: 설정하지 않으면 어디에서나 사용할 수 있다.
io.k8s.api.resource.v1.CELDeviceSelector:
- c4c6585130237c7b AAAA5A16AAA29: CELDeviceSelector는 장치를 선택하기 위한 CEL 표현식을 담는다.
io.k8s.api.resource.v1.CELDeviceSelector/expression:
- 8f4d08538b5ec137 A12AAA37: Expression은 단일 장치를 평가하는 CEL 표현식이다.
  f197fe75f782d64f b8a49f49bd36de9e A98: 고려 중인 장치가 의도한 기준을 충족하면 true로, 충족하지 않으면 false로 평가되어야 한다.
  71f1d204e848c948 406ad3779139e4ee A57: 그 밖의 결과는 모두 오류이며 장치 할당을 중단시킨다.
- 5eda4a2ace5ed2ea A73: '표현식의 입력은 "device"라는 이름의 오브젝트이며, 다음 속성을 가진다:'
- 1569dca91c80f076 52: 'driver (string): 이 장치를 정의하는 드라이버의 이름.'
- 492420f99c446292 164: 'attributes (map[string]object): 접두사별로 묶은 장치의 속성(예: device.attributes["dra.example.com"]은 접두사가 "dra.example.com"인 모든 속성을 가진 오브젝트로 평가된다).'
- e3f05edcbe8236e4 58: 'capacity (map[string]object): 접두사별로 묶은 장치의 용량.'
- da5db858c469dbf7 5A7A22A7A37AAAA9A21: 'allowMultipleAllocations (bool): 장치의 allowMultipleAllocations 속성(DRAConsumableCapacity 기능이 활성화된 v1.34+).'
- e398f382557ea0f3 A6A132: '예: "model"과 "ext.example.com/family"라는 두 속성을 노출하고 "modules"라는 용량 하나를 노출하는, driver="dra.example.com"인 장치가 있다고 하자.'
  2b7316ca9a27c8b7 7c0ba60df10aaaf8 A51: '이 표현식의 입력에는 다음 필드가 있다:'
- d32d72519ed53b4f A207: device.driver 필드는 특정 드라이버인지 확인하는 데 사용할 수 있으며, 상위 수준의 전제 조건으로 쓰거나(즉, 이 드라이버의 장치만 고려하려는 경우) 서로 다른 드라이버의 장치를 고려하기 위한, 여러 절로 된 표현식의 일부로 쓸 수 있다.
- 40704ba147a6bd0d A138: 각 속성의 값 타입은 장치 정의에서 정해지며, 이 표현식을 작성하는 사용자는 사용하는 특정 드라이버의 문서를 참고해야 한다.
  264bd884680b9f5a f1f292f17c5964f7 A27A7: 각 용량의 값 타입은 Quantity이다.
- 6b6b3adbb0f32298 A95: device.attributes 또는 device.capacity에서 알 수 없는 접두사로 조회하면 빈 맵이 반환된다.
  3fa88460bfd6c95f ce93dc9633787a81 A73: 알 수 없는 필드를 참조하면 항상 평가 오류가 발생하고 할당이 중단된다.
- 9e92fba84cee4de2 A75: 견고한 표현식이 되려면 속성을 참조하기 전에 그 속성이 존재하는지 확인하는 것이 좋다.
- 1a2699b8a2f1e2d4 A116: 사용 편의를 위해 cel.bind() 함수가 활성화되어 있으며, 도메인이 같은 여러 속성에 접근하는 표현식을 단순화하는 데 사용할 수 있다.
  c2d8d3a7e8aaa7a5 e67a8d131efbc2ae A9: '예:'
- eb71642272d291f7 A6AAAA3A3A103: DRAListTypeAttributes 기능 게이트가 활성화되면 includes() 헬퍼를 사용할 수 있으며, 이 헬퍼는 스칼라 속성과 목록 타입 속성 모두에서 동작한다.
  2f9091b75d2ec45e 1e557a296881f8d2 A90AAA17: CEL 표현식을 단순하게 유지하면서 스칼라 속성에서 목록 타입 속성으로 원활하게 마이그레이션할 수 있도록 도입되었다.
  b7930b9ba8bb0ea6 e67a8d131efbc2ae A9: '예:'
- e6afe4653335a0d4 A45A1: 표현식의 길이는 10 Ki 이하여야 한다.
  12a32a4e92e11180 b96da6288dc96f23 A72: 표현식을 평가하는 비용도 추정된 논리 단계 수에 따라 제한된다.
io.k8s.api.resource.v1.CapacityRequestPolicy:
- f589e6b2e35f570a A7A6A44: CapacityRequestPolicy는 요청이 장치 용량을 소비하는 방법을 정의한다.
- 64d0b13bfab1c80d A20A4A6A5: ValidRequestValues를 둘 이상 설정해서는 안 된다.
io.k8s.api.resource.v1.CapacityRequestPolicy/default:
- 6fa0850c127ba8ea A88A5A7A7: Default는 DeviceRequest의 Capacity에 이 용량에 대한 항목이 없는 요청이 이 용량을 얼마나 소비하는지 지정한다.
io.k8s.api.resource.v1.CapacityRequestPolicy/validRange:
- d414401fe8437674 A4A60: ValidRange는 소비 요청에서 허용되는 수량 값의 범위를 정의한다.
- 8e5d1c9ba38eddf3 A15A48A4A4: 이 필드를 설정하면 Default를 정의해야 하며, 그 값은 정의된 ValidRange 안에 있어야 한다.
- 1fd1ca7b3d68e9e6 A108: 요청량이 정의된 범위 안에 있지 않으면 요청은 정책을 위반하며, 이 장치는 할당할 수 없다.
- b7ccd02fb6b13701 A41A17: 요청에 이 용량 항목이 없으면 Default 값이 사용된다.
io.k8s.api.resource.v1.CapacityRequestPolicy/validValues:
- a2a888acf5fa9154 A4A61: ValidValues는 소비 요청에서 허용되는 수량 값의 집합을 정의한다.
- ba703d9aca77576a A28: 항목이 10개를 넘어서는 안 된다.
  453567d27c701e84 1739f381b7a1b96f A27: 오름차순으로 정렬되어야 한다.
- b7f63f016a2326a3 A15A40A4A9: 이 필드를 설정하면 Default를 정의해야 하며, 그 값은 ValidValues 목록에 포함되어야 한다.
- 4010e5128ae6364a A152: 요청량이 어떤 허용 값과도 일치하지 않지만 일부 허용 값보다 작으면, 스케줄러는 요청량 이상인 허용 값 중 가장 작은 값을 계산한다.
  282e2cfccf9bbdad 35fb43dedf3fea34 A21A9A19A12A5: 즉, requestedValue ≤ max(validValues)일 때 min(ceil(requestedValue) ∈ validValues)이다.
- 3d4b184670237755 A97: 요청량이 모든 허용 값을 초과하면 요청은 정책을 위반하며, 이 장치는 할당할 수 없다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange:
- 9e7f88bc44d0b626 A7A6A5A49: CapacityRequestPolicyRange는 소비 가능한 용량 값의 유효한 범위를 정의한다.
- 6621717160d1c3f1 A29A20A7: 요청량이 Min보다 작으면 Min 값으로 올림된다.
- 99d570c307e7bcc2 A1A38A5A19A41A3A3: Step이 설정되어 있고 요청량이 Min과 Max 사이에 있지만 Step에 맞지 않으면, Min + (n * Step)에 해당하는 다음 값으로 올림된다.
- 90e1f54b7c99ef34 A1A62A4A7: Step이 설정되어 있지 않으면, 요청량은 Min부터 Max(설정된 경우)까지의 범위 안에 있을 때 그대로 사용된다.
- 0334267378e76c05 A35A69: 요청량 또는 올림된 양이 Max(설정된 경우)를 초과하면 요청은 정책을 충족하지 못하며, 장치는 할당할 수 없다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/max:
- f35e5140c196457c A51: Max는 요청할 수 있는 용량의 상한을 정의한다.
- b502145e5b1071ec A41: Max는 용량 값 이하여야 한다.
  59a8a99287db05cb 2b19ede854c12664 A12A45: Min과 requestPolicy.default는 최댓값 이하여야 한다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/min:
- 241d1b2892da01c7 A58: Min은 소비 요청에 허용되는 최소 용량을 지정한다.
- b2a18fa1d31075ff A68: Min은 0 이상이고 용량 값 이하여야 한다.
  c8d3250efefc8394 52dffbc0785dadb2 7A45: requestPolicy.default는 최솟값 이상이어야 한다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/step:
- 74ec254d6a364f8f A62: Step은 범위 안에서 유효한 용량 값 사이의 간격을 정의한다.
- 06c4ab6c5633ec7c A17A29A3: Max(설정된 경우)와 requestPolicy.default는 Step의 배수여야 한다.
  582fb004902db0d3 cb729990d2dfac32 A2A42: Min + Step은 용량 값 이하여야 한다.
io.k8s.api.resource.v1.CapacityRequirements:
- 9f5c47e5f5cc6fd7 A7A66: CapacityRequirements는 특정 장치 요청의 용량 요구 사항을 정의한다.
io.k8s.api.resource.v1.CapacityRequirements/requests:
- 8e76bc94f15aba6b A103: Requests는 서로 다른 리소스에 대한 개별 장치 리소스 요청을 나타내며, 장치는 이를 모두 제공해야 한다.
- f2fc7b5200866789 A84: 이 값은 장치의 사용 가능한 용량에 대한 추가 필터링 조건으로 사용된다.
  6605d0c84df80675 7deb409a752baa45 A30AAA43A24: 의미상 `device.capacity[<domain>].<name>.compareTo(quantity(<request quantity>)) >= 0`을 사용한 CEL 셀렉터와 같다.
  5dc6482bad4313ca 0dd7269511387832 A55A9: '예: device.capacity[''test-driver.cdi.k8s.io''].counters.compareTo(quantity(''2'')) >= 0.'
- 0a0eb4d7d8ce0dc3 A11A86: requestPolicy가 정의되어 있으면 요청량은 정책에 따라 가장 가까운 유효한 값으로 상향 조정된다.
  53193317d21b7915 132011ab7db186aa A78A55: 요청량이 requestPolicy가 허용하는 범위를 초과하여 유효한 값으로 조정할 수 없으면, 그 장치는 할당에 부적격한 것으로 간주된다.
- 277baa2b4022d043 A41: '명시적으로 요청하지 않은 모든 용량은 다음과 같이 처리된다:'
- 82d3eb8a515441cd A10A91: requestPolicy가 설정되어 있지 않으면 기본 소비 용량은 장치의 전체 용량과 같다(즉, 장치 전체가 클레임된다).
- 57e8664995244f21 A9A69: requestPolicy가 설정되어 있으면 기본 소비 용량은 그 정책에 따라 결정된다.
- 8c991448cd4a8ac1 A99: 장치가 다중 할당을 허용하면 모든 요청에 걸쳐 합산한 양이 용량 값을 초과해서는 안 된다.
  997d35cf99800b69 88f6ab24a3061990 A53A64A12: 소비 용량은 requestPolicy가 정의되어 있으면 그에 따라 조정될 수 있으며, 리소스 클레임의 status.devices[*].consumedCapacity 필드에 기록된다.
io.k8s.api.resource.v1.Counter:
- 7cffdecf98c57020 A45: Counter는 장치와 연관된 수량을 기술한다.
io.k8s.api.resource.v1.Counter/value:
- 9c6e9e6be6a30422 A52: Value는 특정 장치 카운터를 얼마나 사용할 수 있는지 정의한다.
io.k8s.api.resource.v1.CounterSet:
- 0686c4c7bb4b36c1 A6A73A7A3: CounterSet은 ResourcePool에 정의된 장치가 사용할 수 있는, 이름이 있는 카운터 집합을 정의한다.
- 3766e0966108b329 A66: 카운터는 그 자체로는 할당할 수 없지만 장치가 참조할 수 있다.
  5a654d3f33ef860c 9a01438f3bd87674 A90: 장치가 할당되면 그 장치가 사용하는 만큼의 카운터는 더 이상 다른 장치가 사용할 수 없다.
io.k8s.api.resource.v1.CounterSet/counters:
- 4dab0aeb69c4f033 A37A6A2A50AAA5: Counters는 이 CounterSet의 카운터 집합을 정의한다. 각 카운터의 이름은 그 집합 안에서 고유해야 하며 DNS 레이블이어야 한다.
- 2756447db4b1c65a A27: 카운터의 최대 개수는 32이다.
io.k8s.api.resource.v1.CounterSet/name:
- 6e84574e17bf415e A32: Name은 카운터 집합의 이름을 정의한다.
  4fc9302d2dca5f9b ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.Device:
- b989ea1deeb3839d A81: Device는 속성을 기준으로 선택할 수 있는 개별 하드웨어 인스턴스 하나를 나타낸다.
  7a69347cc656a5f0 f7268ca92a8e00c2 A37: 이름 외에 정확히 하나의 필드를 설정해야 한다.
io.k8s.api.resource.v1.Device/allNodes:
- 55fc84541c85d145 A2A46: AllNodes는 모든 노드가 장치에 접근할 수 있음을 나타낸다.
- ccbfbe3413424f55 A14A3A2A5A3A19: Spec.PerDeviceNodeSelection이 true로 설정된 경우에만 설정해야 한다.
  fd2f09e93806cf59 e03e82905ce89e84 A10A3A3A3A10A2A12: NodeName, NodeSelector, AllNodes 중 최대 하나만 설정할 수 있다.
io.k8s.api.resource.v1.Device/allowMultipleAllocations:
- 25ce9c39ed87d344 A4A7A63A5A7: AllowMultipleAllocations는 장치를 여러 DeviceRequest에 할당하는 것이 허용되는지 표시한다.
- c84a462b7a7a8705 A1A4A7A116A19: AllowMultipleAllocations를 true로 설정하면 장치를 두 번 이상 할당할 수 있으며, requestPolicy의 정의 여부와 관계없이 장치의 모든 용량을 소비할 수 있다.
io.k8s.api.resource.v1.Device/attributes:
- 74e10282a3c1be61 A47: Attributes는 이 장치의 속성 집합을 정의한다.
  ee1770e2ff75306a b8746d64c1cd2958 A42: 각 속성의 이름은 그 집합 안에서 고유해야 한다.
- 3b2381b8f76cc79e A50: 속성과 용량을 합한 최대 개수는 32이다.
io.k8s.api.resource.v1.Device/bindingConditions:
- 6361a4261f3ea858 A6A53: BindingConditions는 바인딩을 진행하기 위한 컨디션을 정의한다.
  9231ecf0b06472b9 f617a95907d1071b A70A59: 파드를 스케줄링하는 동안 파드를 노드에 바인딩하는 단계로 진행하려면, 이 컨디션이 모두 장치별 상태 컨디션에 True 값으로 설정되어 있어야 한다.
- 0a7bfcd38453d55b A36: 바인딩 컨디션의 최대 개수는 4이다.
- 41080732f1328ddd A43: 컨디션은 유효한 컨디션 유형 문자열이어야 한다.
io.k8s.api.resource.v1.Device/bindingFailureConditions:
- 5dc5b455118d81fe A6A6A46: BindingFailureConditions는 바인딩 실패에 대한 컨디션을 정의한다.
  5c19b587cf508e1e b9684b5001c4fcd3 A41: 이 컨디션은 장치별 상태 컨디션에 설정될 수 있다.
  9dee974453153616 9efc971fd54e9263 A11A26: 하나라도 "True"로 설정되어 있으면 바인딩 실패가 발생한 것이다.
- 0767a630badf319f A43: 바인딩 실패 컨디션의 최대 개수는 4이다.
io.k8s.api.resource.v1.Device/bindsToNode:
- 6e3ffb0bc7e0a699 A4A1A120: BindsToNode는 이 장치가 포함된 할당의 사용을 클레임을 할당할 때 선택된 바로 그 노드로 제한해야 하는지 나타낸다.
  b9cb65d7fd28b8dc 35042e438704e08d A32A7A4A5A9A3A46: true로 설정하면 스케줄러는 할당이 이루어진 노드와 일치하도록 ResourceClaim.Status.Allocation.NodeSelector를 설정한다.
io.k8s.api.resource.v1.Device/capacity:
- e9e438f9184a70aa A45: Capacity는 이 장치의 용량 집합을 정의한다.
  eb47ca069f6c8968 1e4ad3e6d98541b7 A41: 각 용량의 이름은 그 집합 안에서 고유해야 한다.
io.k8s.api.resource.v1.Device/consumesCounters:
- 502f76725dd0b5c1 A7A39A70: ConsumesCounters는 sharedCounters에 대한 참조의 목록과, 장치가 그 카운터 집합에서 소비할 카운터의 집합을 정의한다.
- 434fd2d2a7ad0395 A35A2: counterSet마다 항목은 하나만 있을 수 있다.
- 26c24ff6bbfb213e A53: 장치당 장치 카운터 소비 항목의 최대 개수는 2이다.
io.k8s.api.resource.v1.Device/name:
- 897d61431f10328f A63: Name은 풀에서 드라이버가 관리하는 모든 장치 중에서 고유한 식별자이다.
  36d52712b437916a ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.Device/nodeAllocatableResourceMappings:
- ae0b973e9203a03d A3A10A7A58AAA24: NodeAllocatableResourceMappings는 이 장치를 노출하는 DRA 드라이버가 관리하는 노드 리소스의 매핑을 정의한다.
  3738a87dea39457d 1c2436f19096535e A40A134: 여기에는 현재 v1.Node의 `status.allocatable`에 보고되는 리소스 중 확장 리소스(https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources 참고)가 아닌 것이 포함된다.
  bcf4e9b72f7cead7 9f0c49a37ca4c9e5 A51: 예로는 "cpu", "memory", "ephemeral-storage", hugepages가 있다.
  2f5200144caca200 6c25737be1b227cc A41A68AAA6: 이러한 리소스는 파드 `spec`을 통한 표준 요청 외에, 클레임을 통해 요청하여 DRA 드라이버가 할당하게 할 수도 있다.
  ed49971d1b04afae 7fe5ad9f3ce65949 A10AAAAAA28AAA55: 예를 들어 CPU DRA 드라이버는 전용 CPU나, 가속기 장치가 의존하는 보조 노드 메모리를 할당할 수 있다.
  7ee11f5bda1e3107 2e531af06dd52417 A60: '이 맵의 키는 노드에서 할당 가능한 리소스의 이름(예: "cpu", "memory")이다.'
  a87be086c3e6312c eeb917c46fcbe013 A41: 확장 리소스 이름은 키로 허용되지 않는다.
io.k8s.api.resource.v1.Device/nodeName:
- 2c8b7618f7e11532 A3A45: NodeName은 장치를 사용할 수 있는 노드를 식별한다.
io.k8s.api.resource.v1.Device/nodeSelector:
- fa154d6a0db5b67c A3A47: NodeSelector는 장치를 사용할 수 있는 노드를 정의한다.
io.k8s.api.resource.v1.Device/taints:
- 42c8fab5490807d3 A40: 지정한 경우, 드라이버가 정의한 테인트이다.
- b6303e33afcbd458 A25: 테인트의 최대 개수는 16이다.
  2e8807e49d9263fd 6cd321256ca538f3 A28A7A43A7A15: ResourceSlice의 장치 중 어느 하나에라도 테인트가 설정되어 있으면, ResourceSlice당 허용되는 장치의 최대 개수는 128이 아니라 64이다.
io.k8s.api.resource.v1.DeviceAllocationConfiguration:
- a6c74a91b9308f47 A5A9A28A9A5: DeviceAllocationConfiguration은 AllocationResult에 내장된다.
io.k8s.api.resource.v1.DeviceAllocationConfiguration/requests:
- 70faafd082a594e4 A58: Requests는 구성이 적용되는 요청의 이름을 나열한다.
  341fdcdd71757e2d cc2e68100a403971 A29: 비어 있으면 모든 요청에 적용된다.
io.k8s.api.resource.v1.DeviceAllocationConfiguration/source:
- 4add4b6206d628bf A120: Source는 구성이 클래스에서 온 것이어서 일반 사용자가 설정할 수 없었던 것인지, 아니면 클레임에서 온 것인지를 기록한다.
io.k8s.api.resource.v1.DeviceAllocationResult:
- b6358e477767fc20 A5A9A35: DeviceAllocationResult는 장치를 할당한 결과이다.
io.k8s.api.resource.v1.DeviceAllocationResult/config:
- 44572e8bd2a4c0d5 A66: 이 필드는 클레임과 클래스의 모든 구성 파라미터를 합친 것이다.
  4c73535f422290a8 0633e036291f7462 A44: 드라이버는 플래그를 기준으로 둘을 구별할 수 있다.
- b47a748cc8e094a4 A146: 어떤 구성 파라미터를 지원할지는 드라이버에 달려 있으므로, 여기에는 결과에 할당된 장치가 없는 드라이버의 구성 파라미터도 포함된다.
  3ff84218d09308c3 38515d645cfb4dca A50: 드라이버는 알 수 없는 구성 파라미터를 경고 없이 무시할 수 있다.
io.k8s.api.resource.v1.DeviceAllocationResult/results:
- 126ab18e912a1674 A30: Results는 할당된 모든 장치를 나열한다.
io.k8s.api.resource.v1.DeviceAttribute:
- 6048f42a1e1529f8 A5A34: DeviceAttribute에는 정확히 하나의 필드가 설정되어야 한다.
io.k8s.api.resource.v1.DeviceAttribute/bool:
- 5216370279c5f8da A3A21: BoolValue는 true/false 값이다.
io.k8s.api.resource.v1.DeviceAttribute/bools:
- b51c85f08c34249f A3A37: BoolValues는 true/false 값의 목록이며, 이 목록은 비어 있지 않다.
io.k8s.api.resource.v1.DeviceAttribute/int:
- 9b0fd9fff9f997b1 A2A13: IntValue는 숫자이다.
io.k8s.api.resource.v1.DeviceAttribute/ints:
- 7b145666a3ee92fe A2A29: IntValues는 숫자의 목록이며, 이 목록은 비어 있지 않다.
- 4dec0ac2f9e041e0 A39AAAA3A3A20: 알파 필드이며 DRAListTypeAttributes 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1.DeviceAttribute/string:
- 729617d699883f7c A5A13: StringValue는 문자열이다.
  29efb2e47a29933d 0d5b166dd5f7d696 A28: 64자보다 길어서는 안 된다.
io.k8s.api.resource.v1.DeviceAttribute/strings:
- 938987998179d52f A5A29: StringValues는 문자열의 목록이며, 이 목록은 비어 있지 않다.
  d8a6c0077fa9d5d6 7f9d5c42bfa6dcfe A38: 각 문자열은 64자보다 길어서는 안 된다.
io.k8s.api.resource.v1.DeviceAttribute/version:
- 7a92a796638a5630 A6A46: VersionValue는 semver.org 명세 2.0.0을 따르는 시맨틱 버전이다.
  bc0baa5bd17bf64b 0d5b166dd5f7d696 A28: 64자보다 길어서는 안 된다.
io.k8s.api.resource.v1.DeviceAttribute/versions:
- 7107e30278389296 A6A62: VersionValues는 semver.org 명세 2.0.0을 따르는 시맨틱 버전의 목록이며, 이 목록은 비어 있지 않다.
  ce13a21a7b239803 dcc1503f6eca329b A45: 각 버전 문자열은 64자보다 길어서는 안 된다.
io.k8s.api.resource.v1.DeviceCapacity:
- 2d333082147e8384 A5A46: DeviceCapacity는 장치와 연관된 수량을 기술한다.
io.k8s.api.resource.v1.DeviceCapacity/requestPolicy:
- 9dcf94298a2dac3b A6A19A5A74: RequestPolicy는 여러 할당이 장치를 공유하도록 허용된 경우 이 DeviceCapacity를 어떻게 소비해야 하는지 정의한다.
- c0a41fd54a99d0c5 A2A18A7A39A5: requestPolicy를 설정하려면 장치의 allowMultipleAllocations가 true로 설정되어 있어야 한다.
- 0a365b1c34c8632d A157: 설정하지 않으면 용량 요청에 제약이 없어서, 모든 할당에 걸친 총 소비량이 장치에 정의된 용량을 초과하지 않는 한 요청은 용량을 얼마든지 소비할 수 있다.
  770ac2bd2595434d 171f78fe9ed28e65 A48: 요청도 설정하지 않으면 기본값은 전체 용량 값이다.
io.k8s.api.resource.v1.DeviceCapacity/value:
- c60672ed9d13f405 A49: Value는 장치가 특정 용량을 얼마나 가지고 있는지 정의한다.
- 3f5df915bc074f64 A53: 이 필드는 고정된 총 용량을 나타내며 바뀌지 않는다.
  e93f139230e51db5 5c731c6a8e3cc8b9 A71: 소비량은 스케줄러가 별도로 추적하며 이 값에 영향을 주지 않는다.
io.k8s.api.resource.v1.DeviceClaim:
- caa99a51f53eb9e7 A5A35A7A4: DeviceClaim은 ResourceClaim으로 장치를 요청하는 방법을 정의한다.
io.k8s.api.resource.v1.DeviceClaim/config:
- 47660b649cd2b545 A89: 이 필드는 이 클레임의 요청을 충족할 수 있는 여러 후보 드라이버에 대한 구성을 담는다.
  fdd0579fd93cb896 642c93e2e15db032 A33: 클레임을 할당하는 동안에는 무시된다.
io.k8s.api.resource.v1.DeviceClaim/constraints:
- d301db55911ea64c A74: 클레임에 할당되는 장치의 집합은 이 제약 조건을 충족해야 한다.
io.k8s.api.resource.v1.DeviceClaim/requests:
- 56b14adcc6ddde36 A75: Requests는 서로 다른 장치에 대한 개별 요청을 나타내며, 이 요청은 모두 충족되어야 한다.
  dc196e933f9799ce a959a22090c9ead7 A31: 비어 있으면 아무것도 할당할 필요가 없다.
io.k8s.api.resource.v1.DeviceClaimConfiguration:
- 32f0723274f13bfc A5A4A46A5A4: DeviceClaimConfiguration은 DeviceClaim의 구성 파라미터에 사용된다.
io.k8s.api.resource.v1.DeviceClaimConfiguration/requests:
- 70faafd082a594e4 A58: Requests는 구성이 적용되는 요청의 이름을 나열한다.
  6c999c4a365cdc12 fbfe54a9900211d4 A28: 비어 있으면 모든 요청에 적용된다.
- 3eff1c7ffa935eea A117: 하위 요청에 대한 참조는 주 요청의 이름을 포함해야 하며, <main request>[/<subrequest>] 형식으로 하위 요청을 포함할 수 있다.
  40b5b135d676c2d0 a1f9cf147365717e A65: 주 요청만 주어지면 구성은 모든 하위 요청에 적용된다.
io.k8s.api.resource.v1.DeviceClass:
- dab4323d3d58f3e8 A5A79: DeviceClass는 벤더나 관리자가 제공하는 리소스로, 장치 구성과 셀렉터를 담는다.
  e25159ccf5b34662 ce8d53a3f95ed2b7 A62: 클레임의 장치 요청에서 참조하여 이러한 사전 설정을 적용할 수 있다.
  193a03cf0f3f06ed 8c50d132ab1739e4 A12: 클러스터 범위이다.
io.k8s.api.resource.v1.DeviceClass/spec:
- 094284f4b51a3a2a A47: Spec은 무엇을 할당할 수 있는지와 이를 구성하는 방법을 정의한다.
- ef1f87542e8c7e6e A12: 변경 가능하다.
  79eb786a3e038859 05929cdd6b671644 A88: 소비자는 클래스가 업데이트되거나 교체되어 언제든지 바뀔 수 있다는 점에 대비해야 한다.
  2a59ac8766d04437 461c64a68b0ec8c1 A77: 클레임 할당은 할당 시점에 클래스에 설정되어 있던 내용을 기준으로 한 번 수행된다.
- 184474b43f3d44f0 A64: 명세를 변경하면 metadata.generation 번호가 자동으로 증가한다.
io.k8s.api.resource.v1.DeviceClassConfiguration:
- 55a687b665199b41 A5A4A20A5A4: DeviceClassConfiguration은 DeviceClass에서 사용된다.
io.k8s.api.resource.v1.DeviceClassConfiguration/opaque:
- 81a38bb9942724ca A50: Opaque는 드라이버 고유의 구성 파라미터를 제공한다.
io.k8s.api.resource.v1.DeviceClassList:
- 6a30085190477287 A5A4A25: DeviceClassList는 클래스의 컬렉션이다.
io.k8s.api.resource.v1.DeviceClassList/items:
- e05b151fbb9d513d A30: Items는 리소스 클래스의 목록이다.
io.k8s.api.resource.v1.DeviceClassSpec:
- f14c8e86da8e36cd A5A4A12A5A49: DeviceClassSpec은 [DeviceClass]에서 무엇을 할당할 수 있는지와 이를 구성하는 방법을 정의하는 데 사용된다.
io.k8s.api.resource.v1.DeviceClassSpec/config:
- aec728c0a2f8ed6b A81: Config는 이 클래스를 통해 클레임되는 각 장치에 적용되는 구성 파라미터를 정의한다.
  495db22f73145303 0c22c9192df5cefa A114: 일부 클래스는 여러 드라이버로 충족될 수도 있으므로, 벤더 구성의 각 인스턴스는 정확히 하나의 드라이버에 적용된다.
- e383b2aab00a0b8d A65: 이 파라미터는 드라이버에 전달되지만, 클레임을 할당하는 동안에는 고려되지 않는다.
io.k8s.api.resource.v1.DeviceClassSpec/extendedResourceName:
- f24f3690de1d5e7c A7A7A52: ExtendedResourceName은 이 클래스에 속한 장치의 확장 리소스 이름이다.
  733be26c63147ba9 9159dd4808418728 A67: 이 클래스의 장치는 파드의 확장 리소스 요청을 충족하는 데 사용할 수 있다.
  d32a922d0e31f709 9b32f0e9a3dca84a A49: 형식은 파드의 확장 리소스 이름과 같다.
  3ba23ddf8c9832c0 692e7653cf2f45a6 A49: 클러스터의 모든 장치 클래스 중에서 고유해야 한다.
  c7c3e6c19303cf81 b5f2d57cfcc98325 A102: 두 장치 클래스의 이름이 같으면 나중에 생성된 클래스가 파드의 확장 리소스 요청을 충족하도록 선택된다.
  0be8a09408bbfafa 6a5dca6a7712f157 A91: 두 클래스가 동시에 생성되었으면 이름이 사전순으로 앞서는 클래스가 선택된다.
- 5f3bf4b2e5936584 A15: 베타 필드이다.
- 0abc4ae801489d3d A17: 알파 필드이다.
io.k8s.api.resource.v1.DeviceClassSpec/selectors:
- 61fedef8ba5d3796 A61: 이 클래스를 통해 클레임되는 장치는 각 셀렉터를 모두 충족해야 한다.
io.k8s.api.resource.v1.DeviceConstraint:
- 7815f2133006f778 A5A42A7: DeviceConstraint에는 Requests 외에 정확히 하나의 필드가 설정되어야 한다.
io.k8s.api.resource.v1.DeviceConstraint/distinctAttribute:
- 74d1374342e6c09f A7A106: DistinctAttribute는 해당하는 모든 장치에 이 속성이 있고, 그 타입과 값이 장치마다 고유할 것을 요구한다.
- 137d79c00dce875e A6AAAA3A3A147: DRAListTypeAttributes 기능 게이트가 활성화되면 비교에 집합의 의미 체계가 사용되어(즉, 요소의 순서와 중복은 무시된다), 값이 목록인 속성은 어느 두 장치 사이에서도 서로 겹치지 않아야 한다.
  e9c31625dbeb6190 76e05c5b9c81d674 A60: 스칼라 값은 하위 호환성을 위해 요소가 하나인 집합으로 취급된다.
- 24490dd38e7f6581 A21A4A8: MatchAttribute의 반대로 동작한다.
- 9ee733424a7f7857 A106: 이 제약 조건은 속성 수준에서 서로 구별되도록 보장하여 여러 요청이 같은 장치에 할당되지 않게 하는 데 사용된다.
- 178429157074c10a A84: 리소스 요청을 별개의 물리 장치로 충족해야 하는 상황에 유용하다.
  2a8a77174e63f2da cc32b992d784ea57 A90AAA1: 예를 들어 컨테이너가 서로 다른 두 물리 NIC에서 할당되어야 하는 네트워크 인터페이스 두 개를 요청하는 경우이다.
io.k8s.api.resource.v1.DeviceConstraint/matchAttribute:
- 1e1e97c57668eaf3 A4A107: MatchAttribute는 해당하는 모든 장치에 이 속성이 있고, 그 타입과 값이 장치 간에 모두 같을 것을 요구한다.
- faa34bf4292b9335 A84AAAA16: 예를 들어 "dra.example.com/numa"(가상의 예이다!)를 지정하면 같은 NUMA 노드에 있는 장치만 선택된다.
  0931a70bf92b0577 c6852d39fcccb943 A50: 그 속성이 없는 장치는 선택되지 않는다.
  161f169f7d9c333c ddd415b90e9f7125 A133: 타입은 속성 명세의 일부이므로 모든 장치가 이 속성에 같은 타입의 값을 사용해야 하지만, 그렇지 않은 장치가 있으면 그 장치도 선택되지 않는다.
- 488c5bc87108fae3 A6AAAA3A3A162: DRAListTypeAttributes 기능 게이트가 활성화되면 비교에 집합의 의미 체계가 사용되어(즉, 요소의 순서와 중복은 무시된다), 값이 목록인 속성은 모든 장치에 걸친 교집합이 비어 있지 않을 때 일치한다.
  2e7a88cdeb3dbfda 0dc76d2982d5ed5b A65: 스칼라 값은 하위 호환성을 위해 요소가 하나인 목록으로 취급된다.
- 0818ec1352f20a4b A28: 도메인 한정자를 포함해야 한다.
io.k8s.api.resource.v1.DeviceConstraint/requests:
- a6478e7b2d894c5f A79: Requests는 이 클레임에서 이 제약 조건을 함께 충족해야 하는 하나 이상의 요청의 목록이다.
  0a448d87c061ce5b 4801dfc094bd5b9f A80: 한 요청이 여러 장치로 충족되면 그 장치가 모두 제약 조건을 충족해야 한다.
  1688d761c2a072bd 35203a9b14dfdd98 A64: 지정하지 않으면 이 제약 조건은 이 클레임의 모든 요청에 적용된다.
- 3eff1c7ffa935eea A117: 하위 요청에 대한 참조는 주 요청의 이름을 포함해야 하며, <main request>[/<subrequest>] 형식으로 하위 요청을 포함할 수 있다.
  633b796ae214528f 89c9ef3e3ef6a688 A62: 주 요청만 주어지면 제약 조건은 모든 하위 요청에 적용된다.
io.k8s.api.resource.v1.DeviceCounterConsumption:
- 3a0eddf1d2c9bfe4 A5A6A58A6A2: DeviceCounterConsumption은 장치가 CounterSet에서 소비할 카운터의 집합을 정의한다.
io.k8s.api.resource.v1.DeviceCounterConsumption/counterSet:
- 475bb8c874a6fafe A6A60: CounterSet은 정의된 카운터를 가져와 소비할 집합의 이름이다.
io.k8s.api.resource.v1.DeviceCounterConsumption/counters:
- cfb0a54afaa6541a A54: Counters는 장치가 소비할 카운터를 정의한다.
io.k8s.api.resource.v1.DeviceRequest:
- 93b099f51e02c295 A5A43: DeviceRequest는 클레임에 필요한 장치에 대한 요청이다.
  1c0691cba4e8633c 21e7bf57255d1dce A90: 일반적으로 장치 같은 단일 리소스에 대한 요청이지만, 동일한 장치 여러 개를 요청할 수도 있다.
  8efb5b919ccfced1 b0446ce007797c4f A3A4A59: FirstAvailable을 사용하면 우선순위가 매겨진 요청 목록을 제공할 수도 있다.
io.k8s.api.resource.v1.DeviceRequest/exactly:
- 306eafee7278bd84 A88: Exactly는 요청이 충족되려면 정확히 만족해야 하는 단일 요청의 세부 사항을 지정한다.
- 153501ae5db24ccd A4A8A4A17: Exactly와 FirstAvailable 중 하나를 설정해야 한다.
io.k8s.api.resource.v1.DeviceRequest/firstAvailable:
- 8c6ea3adf9c5db5c A4A72: FirstAvailable은 하위 요청을 담으며, 스케줄러는 그중 정확히 하나를 선택한다.
  964e0c84ee2e8436 916d3f86cbc5629f A53: 스케줄러는 여기에 나열된 순서대로 하위 요청을 충족하려고 시도한다.
  21297417109ed651 3421bbae9595362a A108: 따라서 목록에 항목이 두 개 있으면, 스케줄러는 첫 번째 항목을 사용할 수 없다고 판단한 경우에만 두 번째 항목을 확인한다.
- ff92108ace557e50 AAA107: DRA는 아직 점수 산정을 구현하지 않았으므로, 스케줄러는 클레임의 모든 요청을 충족하는 첫 번째 장치 집합을 선택한다.
  53c52c20911474d2 feffb7dea81b1879 A103: 그리고 요구 사항을 둘 이상의 노드에서 충족할 수 있으면 다른 스케줄링 기능이 어느 노드를 선택할지 결정한다.
  d1df36e4a6eb4465 56c6fb770b582392 A88: 즉, 클레임에 할당된 장치 집합이 클러스터에서 사용 가능한 최적의 집합이 아닐 수도 있다.
  7820323918eb1e77 681579042893b739 A28: 점수 산정은 나중에 구현될 예정이다.
io.k8s.api.resource.v1.DeviceRequest/name:
- 4b9284c91a04f161 A100: Name은 pod.spec.containers[].resources.claims 항목과 클레임의 제약 조건에서 이 요청을 참조하는 데 사용할 수 있다.
- aca2c1b095cc0122 A26A5A41A16: Exactly 필드가 설정된 경우 DeviceRequest의 이름을 사용한 참조는 요청을 고유하게 식별한다.
  83eec0cd17edf1f5 e64615fdaf63d6db A6A4A42A5A55: FirstAvailable 필드가 설정된 경우 DeviceRequest의 이름에 대한 참조는 스케줄러가 어떤 하위 요청을 선택하든 그 하위 요청과 일치한다.
- f0a3b7decdd2ce32 A6AAA5: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult:
- 4c7d583cab1984a7 A5A6A9A45: DeviceRequestAllocationResult는 요청 하나에 대한 할당 결과를 담는다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/adminAccess:
- c97d8dc6210e1882 A4A63: AdminAccess는 이 장치가 관리자 접근용으로 할당되었음을 나타낸다.
  982eb468aab4456c 479e49833e1254f4 A50: 모드의 정의는 해당 요청 필드를 참고한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/bindingConditions:
- d43a06e96fd5a78c A6A27A6A29A7A25: BindingConditions는 할당 시점에 해당 ResourceSlice에 있던 BindingConditions의 사본을 담는다.
- 91d9233d76dd750c A37AAAA5A6A12AAAA7A4A5A17: 베타 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
- db0a5d4002f01540 A39AAAA5A6A12AAAA7A4A5A17: 알파 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/bindingFailureConditions:
- dea995b658c9cda0 A6A6A27A6A6A29A7A25: BindingFailureConditions는 할당 시점에 해당 ResourceSlice에 있던 BindingFailureConditions의 사본을 담는다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/consumedCapacity:
- 10b30d8bafde7adb A7A72: ConsumedCapacity는 클레임 요청의 일부로 장치별로 소비된 용량을 추적한다.
  02d1261ec9682787 7c38a1ee57188ece A106A53: 소비량은 요청량과 다를 수 있으며, 해당하는 경우 장치의 requestPolicy에 따라 가장 가까운 유효한 값으로 올림된다(즉, 요청량보다 적을 수 없다).
- ee725dede251d603 A52A5A8A4: 각 장치의 총 소비 용량은 DeviceCapacity의 Value를 초과해서는 안 된다.
- ff99a5dcb1c8e450 A61: 이 필드는 다중 할당을 허용하는 장치에 대해서만 채워진다.
  83a9aba0d2eb72a0 0630bcadd44191ce A57: 소비량이 0이더라도 모든 용량 항목이 포함된다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/request:
- c7d7d3a84b28bda2 A71: Request는 이 장치가 할당되게 한 클레임 내 요청의 이름이다.
  87c463094d11782b 59d8e2b4dbf0c621 A34A15A5A104: DeviceRequest의 firstAvailable 목록에 있는 하위 요청을 참조하는 경우, 이 필드는 <main request>/<subrequest> 형식으로 주 요청의 이름과 하위 요청의 이름을 모두 포함해야 한다.
- 30ecba95c0127711 A44: 요청 하나에 여러 장치가 할당되었을 수 있다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/shareID:
- eb207a38c62caede A4AA112: ShareID는 장치의 개별 할당 몫을 고유하게 식별하며, 장치가 동시 다중 할당을 지원할 때 사용된다.
  74fdc6b95d6ad869 5717787e97649b2c A73: 같은 장치에 동시에 존재하는 몫을 구별하는 추가 맵 키 역할을 한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/tolerations:
- 34dbb30a6295e1e5 A75: 장치가 할당된 시점에 요청에 지정되어 있던 모든 톨러레이션의 사본이다.
io.k8s.api.resource.v1.DeviceSelector:
- 1bd350c8d9c2ecca A5A33: DeviceSelector에는 정확히 하나의 필드가 설정되어야 한다.
io.k8s.api.resource.v1.DeviceSelector/cel:
- 5d45032b98eb4b91 AAA9AAA29: CEL은 장치를 선택하기 위한 CEL 표현식을 담는다.
io.k8s.api.resource.v1.DeviceSubRequest:
- cfe15976464529e5 A5A2A74A13: DeviceSubRequest는 claim.spec.devices.requests[].firstAvailable 배열에 제공되는 장치 요청을 기술한다.
  8b23c8449fe17090 a35ce7500ac9d770 A90: 각각은 일반적으로 장치 같은 단일 리소스에 대한 요청이지만, 동일한 장치 여러 개를 요청할 수도 있다.
- a3c995cf726297b4 A5A2A17A4A5A24A4A63: DeviceSubRequest는 ExactDeviceRequest와 비슷하지만, AdminAccess 필드는 특정 장치를 요청할 때만 지원되므로 노출하지 않는다.
io.k8s.api.resource.v1.DeviceSubRequest/allocationMode:
- ba37555239656ef1 A9A73: AllocationMode와 관련 필드는 이 하위 요청을 충족하기 위해 장치를 할당하는 방법을 정의한다.
  78b4d00bb19fb225 a99793d3326bacbe A17: '지원되는 값은 다음과 같다:'
- d8f5489aa7efdb03 A2A48: 'All: 풀에서 일치하는 모든 장치에 대한 하위 요청이다.'
  6829d256d0d38c22 87b2b35a34f71571 A60A16: adminAccess를 요청하지 않는 한, 일부 장치가 이미 할당되어 있으면 할당은 실패한다.
- 8c0c9b407d4ab297 A1A9A33A4A4: AllocationMode를 지정하지 않으면 기본 모드는 ExactCount이다.
  2dbd0c5000fa4119 1f971e60ccc40311 A10A4A46: 모드가 ExactCount이고 count를 지정하지 않으면 기본 개수는 1이다.
  c1753cec3cb39547 fed03708177d0493 A38: 그 밖의 모든 하위 요청은 이 필드를 지정해야 한다.
io.k8s.api.resource.v1.DeviceSubRequest/deviceClassName:
- 4fb131b62be69801 A5A4A22A5A82: DeviceClassName은 특정 DeviceClass를 참조하며, 그 클래스는 이 하위 요청이 상속할 추가 구성과 셀렉터를 정의할 수 있다.
- 74fe2f9004dc5092 A15: 클래스는 필수이다.
  126c5cb1bd16bbdd 1dba7bdc2e47612e A42: 어떤 클래스를 사용할 수 있는지는 클러스터에 따라 다르다.
io.k8s.api.resource.v1.DeviceSubRequest/name:
- b7c718085753745b A95: Name은 클레임의 제약 조건 목록이나 구성 목록에서 이 하위 요청을 참조하는 데 사용할 수 있다.
  a20c8c1f9fa794c1 d8104e8ac9aec081 A46: 참조는 <main request>/<subrequest> 형식을 사용해야 한다.
io.k8s.api.resource.v1.DeviceSubRequest/selectors:
- 6d0618b2ad018462 A110: Selectors는 특정 장치가 이 하위 요청의 후보로 고려되기 위해 충족해야 하는 기준을 정의한다.
  96981e42cbaef7f6 b28e1ef792f8248a A50: 장치가 고려되려면 모든 셀렉터를 충족해야 한다.
io.k8s.api.resource.v1.DeviceToleration:
- 4de376ad1c941b47 A2A7A8A5A104: 이 DeviceToleration이 연결된 ResourceClaim은 일치 연산자 <operator> 기준으로 <key,value,effect> 세 요소와 일치하는 모든 테인트를 허용한다.
io.k8s.api.resource.v1.DeviceToleration/effect:
- 2b795a2f35adab73 A35: Effect는 일치해야 할 테인트 효과를 나타낸다.
  532de83d02af6e3a b50316abc578bae3 A29: 비어 있으면 모든 테인트 효과와 일치함을 의미한다.
  9f37bf8a959d8aef 1543bfbab4453eb9 A28A1A10A1A6: 지정하는 경우 허용 값은 NoSchedule과 NoExecute이다.
io.k8s.api.resource.v1.DeviceToleration/key:
- 2f09011bdfbc4def A41: Key는 톨러레이션이 적용되는 테인트 키이다.
  690dfe4810d4546a 64157673cee2822e A26: 비어 있으면 모든 테인트 키와 일치함을 의미한다.
  8a3b796c20606326 1a43706de040a253 A28A51: 키가 비어 있으면 연산자는 Exists여야 하며, 이 조합은 모든 값 및 모든 키와 일치함을 의미한다.
  aca0f9c956f438ce cebb8e3c18d1d1ad A15: 레이블 이름이어야 한다.
io.k8s.api.resource.v1.DeviceToleration/operator:
- 8a005186e0437974 A44: Operator는 키와 값의 관계를 나타낸다.
  055db9be78771dc6 16ec58c3fe97a53c A16A8A4: 유효한 연산자는 Exists와 Equal이다.
  c598eca122442ab5 788849e58a32c02b A9A4: 기본값은 Equal이다.
  70b3ce8627083b95 1c068aaddd258e5f A42A7A45: Exists는 값에 대한 와일드카드와 같으므로, ResourceClaim이 특정 범주의 모든 테인트를 허용할 수 있다.
io.k8s.api.resource.v1.DeviceToleration/tolerationSeconds:
- a5a37b504af3bfd4 A9A63A1A50: TolerationSeconds는 톨러레이션(효과가 NoExecute여야 하며, 그렇지 않으면 이 필드는 무시된다)이 테인트를 허용하는 기간을 나타낸다.
  4112b6eab5dababa 61d843ac9c16a67f A61: 기본적으로는 설정되지 않으며, 이는 테인트를 영구히 허용함(축출하지 않음)을 의미한다.
  cf1d3a6f256c9627 8ce71a9dffb39102 A62: 0과 음수 값은 시스템이 0(즉시 축출)으로 취급한다.
  ece379ef12fb8237 6010da9fe11a7a1b A100: 0보다 크면 파드를 축출해야 하는 시각은 <time when taint was adedd> + <toleration seconds> 식으로 계산된다.
io.k8s.api.resource.v1.DeviceToleration/value:
- 21f4defe3ea75d75 A41: Value는 톨러레이션과 일치하는 테인트 값이다.
  5e06ba4d357be0bd 656df328af63f523 A14A51: 연산자가 Exists이면 값은 비어 있어야 하고, 그렇지 않으면 일반 문자열이다.
  f17a96bc826cc01c 788dfaac51f1cfbb A16: 레이블 값이어야 한다.
io.k8s.api.resource.v1.ExactDeviceRequest:
- 609490ba403a309a A4A5A44: ExactDeviceRequest는 하나 이상의 동일한 장치에 대한 요청이다.
io.k8s.api.resource.v1.ExactDeviceRequest/adminAccess:
- 6ffa08ab473ac4f7 A4A65: AdminAccess는 이 클레임이 장치에 대한 관리자 접근용 클레임임을 나타낸다.
  42b52a4cb51a8dcc 5955a8cb464c9c86 A9A4A72: AdminAccess가 있는 클레임은 장치의 모니터링이나 그 밖의 관리 서비스에 사용될 것으로 예상된다.
  56423d4b7b197a90 ad86a9fb198c718c A86: 이러한 클레임은 접근 모드 및 모든 리소스 할당과 관련하여 그 장치에 대한 일반 클레임을 모두 무시한다.
- a1c8bd2a1e3f7b94 A70: 이 필드를 설정하지 않거나 false로 설정하면 관리자 접근이 비활성화되고, 그렇지 않으면 활성화된다.
io.k8s.api.resource.v1.ExactDeviceRequest/allocationMode:
- 804498ea2771f2b5 A9A70: AllocationMode와 관련 필드는 이 요청을 충족하기 위해 장치를 할당하는 방법을 정의한다.
  e417a668d72bb576 a99793d3326bacbe A17: '지원되는 값은 다음과 같다:'
- 7283d90745284387 A4A4A39: 'ExactCount: 특정 개수의 장치에 대한 요청이다.'
  3f90d7590739bc85 fc9549f2646ee5cd A15: 기본값이다.
  9d3f2e62c694dad6 5aa938f10a6c6f25 A38: 정확한 개수는 count 필드에 제공한다.
- cb94a9f38c79e6d4 A2A45: 'All: 풀에서 일치하는 모든 장치에 대한 요청이다.'
  653aa8a9ae7fc732 a51350177f027e59 A58: 할당이 성공하려면 노드에 장치가 적어도 하나 있어야 한다.
  77aa3cdaa2992c63 87b2b35a34f71571 A60A16: adminAccess를 요청하지 않는 한, 일부 장치가 이미 할당되어 있으면 할당은 실패한다.
- 8c0c9b407d4ab297 A1A9A33A4A4: AllocationMode를 지정하지 않으면 기본 모드는 ExactCount이다.
  2dbd0c5000fa4119 1f971e60ccc40311 A10A4A46: 모드가 ExactCount이고 count를 지정하지 않으면 기본 개수는 1이다.
  aad4a79379e36372 362d6ec22e9da94c A35: 그 밖의 모든 요청은 이 필드를 지정해야 한다.
- 70babe437278b2a5 A30: 앞으로 모드가 더 추가될 수 있다.
  e7dd851b8cde1468 b203e2d2c943e905 A48: 클라이언트는 알 수 없는 모드가 있는 요청의 처리를 거부해야 한다.
io.k8s.api.resource.v1.ExactDeviceRequest/capacity:
- 7cc09626e11c444f A52: Capacity는 각 용량에 대한 리소스 요구 사항을 정의한다.
- b10a229ccc8694ec A116A5: 이 필드를 설정하지 않았고 장치가 다중 할당을 지원하면, requestPolicy에 따라 각 용량에 기본값이 적용된다.
  81b8c800d6e76b82 921c16f19fbfe2c5 A29A34: requestPolicy가 없는 용량의 기본값은 전체 용량 값이다.
- 6ab544e4954531f2 A28: 각 장치 할당에 적용된다.
  cc1320320498d346 ad49c3fd271e0159 A1A67: Count > 1이면, 요구 사항을 충족하는 장치가 충분하지 않을 때 요청이 실패한다.
  337cc7dd60497871 b28e7fa46d3c91bc A1A9A10A147: AllocationMode가 All로 설정되어 있으면, 그 밖의 면에서 요청과 일치하고 이 용량을 요청량 이상(>=)의 값으로 가지고 있지만 이 요청에 할당할 수 없는 장치가 있을 때 요청이 실패한다.
io.k8s.api.resource.v1.ExactDeviceRequest/count:
- dc5b8349b7c19c9e A32A4A4: Count는 개수 모드가 "ExactCount"인 경우에만 사용된다.
  2d96232a4257e983 8ef8b9f905f1d421 A20: 0보다 커야 한다.
  fcf46da52885b05f 3aeec2e154d683e8 A1A9A5A4A45: AllocationMode가 ExactCount이고 이 필드를 지정하지 않으면 기본값은 1이다.
io.k8s.api.resource.v1.ExactDeviceRequest/deviceClassName:
- 869f2732812474f1 A5A4A22A5A79: DeviceClassName은 특정 DeviceClass를 참조하며, 그 클래스는 이 요청이 상속할 추가 구성과 셀렉터를 정의할 수 있다.
- 32927a52f226b27c AA5A4A13: DeviceClassName은 필수이다.
- a7dfc92da7659d67 A115: 관리자는 이를 이용하여, 허용된 장치에 대한 셀렉터가 있는 클래스만 설치함으로써 요청할 수 있는 장치를 제한할 수 있다.
  9504d29129be1579 9db3240e08c6c62e A83A5A23: 사용자가 제한 없이 무엇이든 자유롭게 요청해도 된다면, 관리자는 사용자가 참조할 빈 DeviceClass를 생성할 수 있다.
io.k8s.api.resource.v1.ExactDeviceRequest/selectors:
- ad253a302718fb3a A107: Selectors는 특정 장치가 이 요청의 후보로 고려되기 위해 충족해야 하는 기준을 정의한다.
  3cea3e42aca150c1 b28e1ef792f8248a A50: 장치가 고려되려면 모든 셀렉터를 충족해야 한다.
io.k8s.api.resource.v1.ExactDeviceRequest/tolerations:
- dab84e3d1f6c1358 A32: 지정한 경우, 요청의 톨러레이션이다.
- c0bb81379d77d70d A13A1A63: NoSchedule 효과의 테인트가 있는 장치를 할당하려면 그 효과에 대한 톨러레이션이 필요하다.
  d477f4f8f58ad31a f9df28c76d5017e4 A15A1A6: NoExecute도 마찬가지이다.
- d53a1142a421cfaa A53A1A71A7A25: 또한 할당된 장치 중 어느 하나에라도 할당 후에 NoExecute 테인트가 추가되고 그 효과가 허용되지 않으면, ResourceClaim을 사용하는 모든 파드는 축출을 위해 삭제된다.
  fa3eaa95795f1365 5f0353f3d7ed300a A72: 이렇게 테인트가 추가된 장치가 클레임에 있는 동안 스케줄러는 새 파드가 클레임을 예약하지 못하게 한다.
  a842928f78d16fed e9c5989ff99579ec A46: 모든 파드가 축출되면 클레임은 할당 해제된다.
- dbd8d12779e320a2 A30: 톨러레이션의 최대 개수는 16이다.
- 9745bed0c5060996 A37AAAA5A16: 베타 필드이며 DRADeviceTaints 기능 게이트를 활성화해야 한다.
- 77e07d22c4a0dc32 A39AAAA5A16: 알파 필드이며 DRADeviceTaints 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1.NetworkDeviceData:
- 515d764a7ff992bd A6A5A53: NetworkDeviceData는 할당된 장치의 네트워크 관련 세부 정보를 제공한다.
  429e8cdb6310c5ec 4bad1c12f663e659 A102: 이 정보는 네트워크 컨텍스트 안에서 장치를 구성하거나 식별하기 위해 드라이버나 다른 컴포넌트가 채울 수 있다.
io.k8s.api.resource.v1.NetworkDeviceData/hardwareAddress:
- b012c9d3d871ef24 A7A36AAAA34: 'HardwareAddress는 장치에 있는 네트워크 인터페이스의 하드웨어 주소(예: MAC 주소)를 나타낸다.'
- 7c13160d9c19e5ed A23: 128바이트보다 길어서는 안 된다.
- 1812bffba4fc48b7 A28: 128자보다 길어서는 안 된다.
io.k8s.api.resource.v1.NetworkDeviceData/interfaceName:
- 7ed0f4a6d8ed811d A8A72: InterfaceName은 할당된 장치와 연관된 네트워크 인터페이스의 이름을 지정한다.
  a08a1a0d6b4e98aa 47c8c72bf4b509ee A76: 파드에 구성되는 물리 또는 가상 네트워크 인터페이스의 이름일 수 있다.
- 7dc3d7c83d648188 A23: 256바이트보다 길어서는 안 된다.
- 4b93f7ed21a1101f A28: 256자보다 길어서는 안 된다.
io.k8s.api.resource.v1.NetworkDeviceData/ips:
- b0b69c14f5572512 AA61: IPs는 장치의 네트워크 인터페이스에 할당된 네트워크 주소를 나열한다.
  a4285bf2a65bbd33 7209cdccbd9b6fde A17AA4AA10: IPv4 주소와 IPv6 주소를 모두 포함할 수 있다.
  72d588ac0827ef37 f2cc0f6dfc1350ae A2AA9AAAA61: IP는 주소와 그에 연관된 서브넷 마스크를 모두 포함하는 CIDR 표기법으로 나타낸다.
  c46e6d0e95878329 c1eb0df216054f47 5AA9AA1: '예: IPv4의 경우 "192.0.2.5/24", IPv6의 경우 "2001:db8::5/64".'
io.k8s.api.resource.v1.NodeAllocatableResourceMapping:
- 53d193ac1f8b82e5 A3A10A7A37AAA82: NodeAllocatableResourceMapping은 요청된 DRA 장치/용량 단위를 노드에서 할당 가능한 리소스의 해당 수량으로 변환하는 방법을 정의한다.
io.k8s.api.resource.v1.NodeAllocatableResourceMapping/allocationMultiplier:
- 7ec33199fb28d6d1 A9A86: AllocationMultiplier는 클레임에서 할당된 장치 수 또는 할당된 용량에 곱하는 계수로 사용된다.
  ecadec18da6a50fb 455fc135ada56648 A25: 지정하지 않으면 기본값은 1이다.
  a216ab83d6d3da7a 13723d4395193f4a A44A7: 이 필드가 사용되는 방식은 `capacityKey`의 설정 여부에 따라서도 달라진다.
- 6f6580fc8fb9ce53 A9A4AAA13A52: '`capacityKey`가 설정되지 않은 경우: `allocationMultiplier`는 클레임에 할당된 장치 수에 곱해진다.'
  11f61c8f9c5dc76a ca978112ca1bbdca 1: a.
  91b96f6b6f0e16f6 914afc095d9314d9 AAAA22AAA22A7A16A18A10A7A7: '각 CPU 코어를 장치로 나타내는 DRA 드라이버는 `nodeAllocatableResourceMappings`에 {ResourceName: "cpu", allocationMultiplier: "2"} 항목을 둔다.'
  53b2304b53bb0002 c56ec93a80a31662 A30AAA62: 클레임에 장치 4개가 할당되면 CPU 4 * 2개가 할당된 것으로 간주되어 노드의 용량에서 차감된다.
  355af4f7c6e3f6d0 3e23e8160039594a 1: b.
  01cc728b8ac49897 d5fa497d0484d8bc AAAA38AAA19A7A19A9A1: 'GPU 할당마다 추가 노드 메모리가 필요한 GPU 장치는 {ResourceName: "memory", allocationMultiplier: "2Gi"} 항목을 둔다.'
  1725559ed5e61722 c3f02cd21d5b0366 A12AAA38A9: 할당된 이 유형의 GPU 장치 인스턴스는 각각 메모리 2Gi를 차지하는 것으로 계산된다.
- c30685e968e9d7c7 A9A2AA13A54: '`capacityKey`가 설정된 경우: `allocationMultiplier`는 그 용량의 소비량과 곱해진다.'
  b784129410106282 ed88f98982c05f08 A46A15A12A9: 노드에서 할당 가능한 리소스의 최종 양은 `consumedCapacity[capacityKey]` * `allocationMultiplier`이다.
  cb0d2eed30524b74 52dbae0329e2c323 A12A82A7A14A30A9: '예를 들어 장치의 용량 "dra.example.com/cores"가 소비되고 각 "core"가 "cpu" 2개를 제공하면 매핑은 다음과 같다: {ResourceName: "cpu", capacityKey: "dra.example.com/cores", allocationMultiplier: "2"}.'
  50266e6dd33ce172 6396dccace916a9d A36AAA11: 클레임이 "dra.example.com/cores" 8개를 소비하면 CPU 점유량은 8 * 2 = 16이다.
io.k8s.api.resource.v1.NodeAllocatableResourceMapping/capacityKey:
- fb903d751ed8bd20 A7A65: CapacityKey는 `spec.devices[*].capacity` 맵에 키로 정의된 용량 이름을 참조한다.
  6e618eec9a337668 7717cbeef2ee8937 A89A91: 이 필드를 설정하면 (특정 클레임 할당의) `status.allocation.devices.results[*].consumedCapacity` 맵에서 이 키와 연관된 값이 노드에서 할당 가능한 리소스의 기준 수량을 결정한다.
  8b162bea5d90c198 bfa1ae9a98ebe023 A11A51: '`allocationMultiplier`도 설정되어 있으면 기준 수량과 곱해진다.'
  249284ab8afb8e2a b757a98bd16b4e9c A59A93A58A14A31: '예를 들어 `spec.devices[*].capacity`에 "dra.example.com/memory": "128Gi" 항목이 있고 이 필드가 "dra.example.com/memory"로 설정되어 있으면, { "dra.example.com/memory": "4Gi" }를 소비하는 클레임 할당의 경우 노드에서 할당 가능한 리소스 매핑의 기준 수량은 "4Gi"가 되며, `allocationMultiplier`는 생략하거나 "1"로 설정해야 한다.'
io.k8s.api.resource.v1.OpaqueDeviceConfiguration:
- f4e5b7746766cd93 A5A5A86: OpaqueDeviceConfiguration은 드라이버의 구성 파라미터를 드라이버 벤더가 정의한 형식으로 담는다.
io.k8s.api.resource.v1.OpaqueDeviceConfiguration/driver:
- 4f666cdad51494fd A83: Driver는 이 구성 파라미터를 어느 kubelet 플러그인에 전달해야 하는지 결정하는 데 사용된다.
- 1a684295fa0b9d45 A92: 드라이버 개발자가 제공하는 어드미션 정책은 이 값을 사용하여 파라미터를 검증해야 하는지 결정할 수 있다.
- b4e66ce58bcccbc4 A6AAA26AAA33: DNS 서브도메인이어야 하며, 드라이버의 벤더가 소유한 DNS 도메인으로 끝나는 것이 좋다.
  45d1dcd271f7cf4e 244ca55b66e6661a A33: 소문자만 사용하는 것이 좋다.
- b4e66ce58bcccbc4 A6AAA26AAA33: DNS 서브도메인이어야 하며, 드라이버의 벤더가 소유한 DNS 도메인으로 끝나는 것이 좋다.
io.k8s.api.resource.v1.OpaqueDeviceConfiguration/parameters:
- c8a2f5494a472529 A32: Parameters는 임의의 데이터를 담을 수 있다.
  eb10df27a774e166 e58b9c7cb5a14442 A71: 검증과 버전 관리는 드라이버 개발자의 책임이다.
  d74c2551cb999978 38bad190add1e9b5 A56A9A52: 일반적으로 여기에는 자체 식별 정보와 버전(쿠버네티스 타입의 경우 "kind" + "apiVersion"), 그리고 서로 다른 버전 간의 변환이 포함된다.
- e431a4d52bc1bcb9 A42A1: 원시 데이터의 길이는 10 Ki 이하여야 한다.
io.k8s.api.resource.v1.ResourceClaim:
- 6b8b943243e06456 A7A70: ResourceClaim은 워크로드가 사용할 클러스터의 리소스에 대한 접근 요청을 기술한다.
  2e1fe9c022921b13 cb48f35b38466626 A97: 예를 들어 워크로드에 특정 속성을 가진 가속기 장치가 필요하면 그 요청을 이 방식으로 표현한다.
  59d90aa0eb202a6a ca2d40216eef7283 A93: status 부분은 이 클레임이 충족되었는지와 구체적으로 어떤 리소스가 할당되었는지를 추적한다.
io.k8s.api.resource.v1.ResourceClaim/spec:
- 50dc20e887d1a398 A51: Spec은 무엇을 요청하는지와 이를 구성하는 방법을 기술한다.
  02e82407f23f3e26 98835a1c828e8fd5 A17: 명세는 변경할 수 없다.
io.k8s.api.resource.v1.ResourceClaim/status:
- 2cd04e88a88bb567 A64: Status는 클레임을 사용할 준비가 되었는지와 무엇이 할당되었는지를 기술한다.
io.k8s.api.resource.v1.ResourceClaimConsumerReference:
- 52fecba9f8124b1b A7A4A7A61A7A4: ResourceClaimConsumerReference는 ResourceClaim의 소비자를 찾기에 충분한 정보를 담는다.
  a0debebf6636a2d6 0d188e0892452e68 A44A7A4: 클레임을 사용하는 쪽은 ResourceClaim과 같은 네임스페이스에 있는 리소스여야 한다.
io.k8s.api.resource.v1.ResourceClaimConsumerReference/apiGroup:
- d9f2a21e04d5efe4 AAAA43: APIGroup은 참조되는 리소스의 그룹이다.
  4c2decf0eeff768e ebcb4c47ddf63c85 A18AAA: 코어 API의 경우 비어 있다.
  07f9d744c9a7e0ee f39ce8479a551a11 A23AAAA40: 리소스를 생성할 때 사용하는 APIVersion의 그룹과 일치한다.
io.k8s.api.resource.v1.ResourceClaimConsumerReference/resource:
- 70bf691a8a8576e3 A55: 'Resource는 참조되는 리소스의 타입이다(예: "pods").'
io.k8s.api.resource.v1.ResourceClaimConsumerReference/uid:
- 3ab3433f9d4df6ae AAA44: UID는 리소스의 인스턴스를 정확히 하나 식별한다.
io.k8s.api.resource.v1.ResourceClaimList:
- e094653d9f419979 A7A4A24: ResourceClaimList는 클레임의 컬렉션이다.
io.k8s.api.resource.v1.ResourceClaimList/items:
- e80adda4de62b711 A29: Items는 리소스 클레임의 목록이다.
io.k8s.api.resource.v1.ResourceClaimSpec:
- 2f4a5350df2b5879 A7A4A33A7A23: ResourceClaimSpec은 ResourceClaim에서 무엇을 요청하는지와 이를 구성하는 방법을 정의한다.
io.k8s.api.resource.v1.ResourceClaimSpec/devices:
- 2384f0a16a6e51bf A32: Devices는 장치를 요청하는 방법을 정의한다.
io.k8s.api.resource.v1.ResourceClaimStatus:
- a258e8d9154f5dd6 A7A4A70: ResourceClaimStatus는 리소스가 할당되었는지와 그 결과가 무엇인지를 추적한다.
io.k8s.api.resource.v1.ResourceClaimStatus/allocation:
- 5f2756e72caf11a1 A54: Allocation은 클레임이 성공적으로 할당되면 설정된다.
io.k8s.api.resource.v1.ResourceClaimStatus/devices:
- ad4200e0d8c88024 A77: Devices는 이 클레임에 할당된 각 장치에 대해 드라이버가 보고한 상태를 담는다.
  c89cc9343469dadd 245165840ec048e5 A38: 드라이버 고유의 정보가 포함될 수 있다.
  d412dfe2d75ea0dd cf9c05e2eb0b6d9f A38: 항목은 각각의 드라이버가 소유한다.
io.k8s.api.resource.v1.ResourceClaimStatus/reservedFor:
- 96bdd83c5ee1c99f A7A56: ReservedFor는 현재 어떤 엔터티가 클레임을 사용하도록 허용되었는지 나타낸다.
  f945960078386a16 e4f05b1cc8be4f00 AA18A7A29A18: 자신을 위해 예약되지 않은 ResourceClaim을 참조하는 파드는 시작되지 않는다.
  ff73964046d8620d c00b1099571a766d A75: 사용 중이거나, 예약되어 있어서 사용 중일 수 있는 클레임은 할당 해제되어서는 안 된다.
- cf4a1cad99a362d2 A96: 스케줄러 인스턴스가 여러 개인 클러스터에서는 서로 다른 스케줄러가 두 파드를 동시에 스케줄링할 수 있다.
  944c28d1d56e2c72 be6d317befe93de0 A23A7A77: 두 파드가 이미 최대 소비자 수에 도달한 같은 ResourceClaim을 참조하면 파드 하나만 스케줄링될 수 있다.
- 367d74410b9727a0 A53A37AAA21: 두 스케줄러 모두 자신의 파드를 claim.status.reservedFor 필드에 추가하려고 시도하지만, API 서버에 먼저 도달한 업데이트만 저장된다.
  fa1047d1eeb51ada 20dff9ba372d1600 A107A7A23: 다른 업데이트는 오류와 함께 실패하며, 그 업데이트를 보낸 스케줄러는 파드를 큐에 다시 넣고 ResourceClaim을 다시 사용할 수 있게 될 때까지 기다려야 함을 알게 된다.
- 6b15b11793450d94 A31: 이러한 예약은 최대 256개까지 있을 수 있다.
  49c8a511e5f2d8cb 15fc7b6bd5ab3be6 A42: 이 수는 앞으로 늘어날 수는 있지만 줄어들지는 않는다.
io.k8s.api.resource.v1.ResourceClaimTemplate:
- 123282811bcd5998 A7A4A22A7A11: ResourceClaimTemplate은 ResourceClaim 오브젝트를 생성하는 데 사용된다.
io.k8s.api.resource.v1.ResourceClaimTemplate/spec:
- 1ba30ac2caed0399 A11A7A23: 생성될 ResourceClaim을 기술한다.
- b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  bc6e8d10068a96ea 93053ba88cf666f3 AA7A39A39: ResourceClaim은 필요할 때 컨트롤 플레인이 파드를 위해 생성하며, 그 후에는 더 이상 업데이트되지 않는다.
io.k8s.api.resource.v1.ResourceClaimTemplateList:
- 16a2cedbce734d80 A7A4A7A32: ResourceClaimTemplateList는 클레임 템플릿의 컬렉션이다.
io.k8s.api.resource.v1.ResourceClaimTemplateList/items:
- 58e1b927c6543622 A37: Items는 리소스 클레임 템플릿의 목록이다.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec:
- b0a25e8cf152690a A7A4A7A35A7A4: ResourceClaimTemplateSpec은 ResourceClaim의 메타데이터와 필드를 담는다.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec/metadata:
- 41e696671cf55f39 A5A56A7A18: ObjectMeta는 ResourceClaim을 생성할 때 그 안에 복사될 레이블과 어노테이션을 담을 수 있다.
  6a3710477b7ef028 8041fe4efe093384 A55: 다른 필드는 허용되지 않으며 검증 중에 거부된다.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec/spec:
- 2931491a835d7467 A9A7A4: ResourceClaim의 명세이다.
  fed35312981fa694 113b83fcd72b95a0 A39A7A35: 전체 내용이 이 템플릿에서 생성되는 ResourceClaim에 그대로 복사된다.
  11eb64c452f1a88d 5ebf4ad2969db514 A17A7A20: ResourceClaim에서와 같은 필드가 여기서도 유효하다.
io.k8s.api.resource.v1.ResourcePool:
- cbaaeb3cc60f3ddb A7A23A7A13: ResourcePool은 ResourceSlice가 속한 풀을 기술한다.
io.k8s.api.resource.v1.ResourcePool/generation:
- e271d42ffcc3eba4 A39: Generation은 시간에 따른 풀의 변경을 추적한다.
  b97110a149a90122 bb0599e8e28802d1 A95A7A27: 드라이버는 풀에 있는 하나 이상의 리소스에 대해 무언가를 변경할 때마다 그 풀에 속한 모든 ResourceSlice의 세대를 변경해야 한다.
  291ccca818da3a64 de3b5f489db30996 A10A7A73: ResourceSlice의 소비자는 세대 번호가 가장 높은 풀의 리소스만 고려해야 한다.
  417115fe8fb1f52d f27a4d321c0505fe A75A7A38: 세대는 드라이버가 재설정할 수 있으며, 풀의 모든 ResourceSlice가 그에 일치하도록 업데이트되거나 삭제된다면 소비자에게는 문제가 없을 것이다.
- f39bb8de1a3e20f3 A11A7A4A73A7A30: 이 메커니즘을 ResourceSliceCount와 함께 사용하면, 소비자는 여러 ResourceSlice로 구성되어 있으면서 불완전한 상태인 풀을 감지할 수 있다.
io.k8s.api.resource.v1.ResourcePool/name:
- de928e7c614be621 A26: Name은 풀을 식별하는 데 사용된다.
  4e21ee325988aedb 339359b6b3588f55 A60: 노드 로컬 장치에서는 노드 이름인 경우가 많지만, 필수는 아니다.
- abe4201b441e8779 A55AAA28: 253자보다 길어서는 안 되며, 슬래시로 구분된 하나 이상의 DNS 서브도메인으로 구성되어야 한다.
  e4713bc106b7066f b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.resource.v1.ResourcePool/resourceSliceCount:
- e7a914846713de19 A7A4A22A7A36: ResourceSliceCount는 이 세대 번호에서 풀에 있는 ResourceSlice의 총수이다.
  14d70902e8be9983 8ef8b9f905f1d421 A20: 0보다 커야 한다.
- 91b2f8f426ddc487 A47A7A27: 소비자는 이 값을 사용하여 같은 풀에 속한 모든 ResourceSlice를 보았는지 확인할 수 있다.
io.k8s.api.resource.v1.ResourceSlice:
- 5c2e3ea3f48c3bdc A7A79: ResourceSlice는 공통 드라이버가 관리하는, 비슷한 리소스의 풀에 있는 하나 이상의 리소스를 나타낸다.
  4da7fb2c7520ab70 455ac97b7b0fb91d A22A7A21A7A41: 풀은 둘 이상의 ResourceSlice에 걸쳐 있을 수 있으며, 정확히 몇 개의 ResourceSlice가 풀을 구성하는지는 드라이버가 결정한다.
- b0fcabbfdc0f7448 A72: 현재 지원되는 리소스는 속성과 용량이 있는 장치뿐이다.
  03f4171366d8810b fa5abc6aafa4ac6d A40A7A24: 주어진 풀의 각 장치는 ResourceSlice의 수와 관계없이 고유한 이름을 가져야 한다.
  01786347c99e0c6e 7a55345edc0f1fca A2A7A48: 장치가 게시되는 ResourceSlice는 시간이 지나면서 바뀔 수 있다.
  3055f9b7a7c1e0c5 d1ff7eeb57770d3c A66: 장치의 고유 식별자는 <driver name>, <pool name>, <device name> 튜플이다.
- 343bdcc673028284 A51A3A3A28A7A47: 드라이버는 풀을 업데이트해야 할 때마다 pool.Spec.Pool.Generation 번호를 증가시키고, 모든 ResourceSlice를 그 새 번호와 새 리소스 정의로 업데이트한다.
  5fc8097e8267326e 23fdb027b8df1cd8 A19A7A53: 소비자는 세대 번호가 가장 높은 ResourceSlice만 사용하고 나머지는 모두 무시해야 한다.
- dabad77466f23e1d A150A7A26A7A105: 풀에서 특정 기준과 일치하는 모든 리소스를 할당하거나 여러 대안 중에서 최선의 해를 찾을 때, 소비자는 풀에 있는 ResourceSlice의 수(각 ResourceSlice에 포함되어 있다)를 확인하여 자신이 보는 풀이 완전한지 판단해야 하며, 완전하지 않으면 드라이버가 풀 업데이트를 완료할 때까지 기다려야 한다.
- 3c55c3b885c4fdce A52: 노드의 로컬 리소스가 아닌 경우에는 노드 이름이 설정되지 않는다.
  d5309fcba926cd9a d6ae8de77b4cef9c A70: 대신 드라이버는 노드 셀렉터를 사용하여 장치를 어디에서 사용할 수 있는지 지정할 수 있다.
io.k8s.api.resource.v1.ResourceSlice/spec:
- 02067696f4c62951 A41: 드라이버가 게시한 정보를 담는다.
io.k8s.api.resource.v1.ResourceSliceList/items:
- f01b8056fe8ac9a7 A23A7A5: Items는 ResourceSlice 리소스의 목록이다.
io.k8s.api.resource.v1.ResourceSliceSpec:
- dfcac93376b314ee A7A4A50A7A4: ResourceSliceSpec은 드라이버가 하나의 ResourceSlice에 게시한 정보를 담는다.
io.k8s.api.resource.v1.ResourceSliceSpec/allNodes:
- 3d5661e4db7d1967 A2A58: AllNodes는 모든 노드가 풀의 리소스에 접근할 수 있음을 나타낸다.
- 982f74cef9c4d8cd A11A3A3A3A7A2A7A2A5A3A17: NodeName, NodeSelector, AllNodes, PerDeviceNodeSelection 중 정확히 하나를 설정해야 한다.
io.k8s.api.resource.v1.ResourceSliceSpec/devices:
- e0311fffc128c634 A42: Devices는 이 풀에 있는 장치의 일부 또는 전부를 나열한다.
- 9ed1ae4e411d3519 A25: 항목이 128개를 넘어서는 안 된다.
  c40014acd33be3ac 71854a7d891ec6e8 A48: 테인트를 사용하거나 카운터를 소비하는 장치가 하나라도 있으면 한도는 64이다.
- 9ed1ae4e411d3519 A25: 항목이 128개를 넘어서는 안 된다.
- 1b160378308c71ee A8A9A5A18A7A4: ResourceSlice에는 Devices와 SharedCounters 중 하나만 설정할 수 있다.
io.k8s.api.resource.v1.ResourceSliceSpec/driver:
- 3c561cbfea4afc99 A18AAA37: Driver는 용량 정보를 제공하는 DRA 드라이버를 식별한다.
  0ab7518999a3746c 7897d6697ed1f5bb A32A7A33: 필드 셀렉터를 사용하여 특정 드라이버 이름을 가진 ResourceSlice 오브젝트만 나열할 수 있다.
- b4e66ce58bcccbc4 A6AAA26AAA33: DNS 서브도메인이어야 하며, 드라이버의 벤더가 소유한 DNS 도메인으로 끝나는 것이 좋다.
  45d1dcd271f7cf4e 244ca55b66e6661a A33: 소문자만 사용하는 것이 좋다.
  32756362a7fbac08 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.resource.v1.ResourceSliceSpec/nodeName:
- a1c739d339d91efe A3A55: NodeName은 이 풀의 리소스를 제공하는 노드를 식별한다.
  b48f48de990684de 8baa4aa0fdcba496 A32A7A34: 필드 셀렉터를 사용하여 특정 노드에 속한 ResourceSlice 오브젝트만 나열할 수 있다.
- 5c2b1e99af0a5b0d A41A7A24: 이 필드는 노드의 접근을 노드 이름이 같은 ResourceSlice로 제한하는 데 사용할 수 있다.
  3bcd6a8839824e2a c002499d1598812c A105: 또한 어떤 기존 노드와 같은 유형의 새 노드를 추가하면 새 리소스도 사용 가능해질 수 있음을 오토스케일러에 알린다.
- 982f74cef9c4d8cd A11A3A3A3A7A2A7A2A5A3A17: NodeName, NodeSelector, AllNodes, PerDeviceNodeSelection 중 정확히 하나를 설정해야 한다.
  e8b4740bf96d573a b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.resource.v1.ResourceSliceSpec/nodeSelector:
- b812f4d4cefeaa0d A3A94: NodeSelector는 풀이 단일 노드로 제한되지 않을 때 어떤 노드가 그 풀의 리소스에 접근할 수 있는지 정의한다.
- 5ed8cc1b3723d253 A20: 정확히 하나의 조건을 사용해야 한다.
io.k8s.api.resource.v1.ResourceSliceSpec/perDeviceNodeSelection:
- c0c71d80da4b8004 A2A5A3A70A7A23: PerDeviceNodeSelection은 노드에서 풀의 리소스로의 접근을 ResourceSlice 수준에서 설정하는지, 장치마다 설정하는지 정의한다.
  76e532dabe9c5aa6 46c565c627614131 A35A7A31: true로 설정하면 ResourceSlice에 정의된 모든 장치가 이를 개별적으로 지정해야 한다.
io.k8s.api.resource.v1.ResourceSliceSpec/pool:
- 33880bfc3371a83e A27A7A13: Pool은 이 ResourceSlice가 속한 풀을 기술한다.
io.k8s.api.resource.v1.ResourceSliceSpec/sharedCounters:
- c943b6d670099e83 A5A78: SharedCounters는 카운터 집합의 목록을 정의하며, 각 집합에는 이름과 사용 가능한 카운터의 목록이 있다.
- 81af79c3558b378a A40A7A3: 카운터 집합의 이름은 ResourcePool 안에서 고유해야 한다.
- 5df7ac8a7f071130 A30: 카운터 집합의 최대 개수는 8이다.
io.k8s.api.resource.v1alpha3.DeviceTaint/timeAdded:
- 623684600c19d76d A3A44: TimeAdded는 테인트가 추가된 시각을 나타낸다.
  31cf41365e629996 9630cab929033e68 A45: 설정하지 않으면 생성 또는 업데이트 중에 자동으로 추가된다.
io.k8s.api.resource.v1alpha3.PoolStatus:
- f2032bb75a4142b5 A3A52: PoolStatus는 단일 리소스 풀의 상태 정보를 담는다.
io.k8s.api.resource.v1alpha3.PoolStatus/allocatedDevices:
- 8eefbe757469db53 A8A52: AllocatedDevices는 현재 클레임에 할당된 장치의 수이다.
  659d7c49995cafb2 cf046b2afd5f3a83 A33: 값이 0이면 할당된 장치가 없음을 의미한다.
  a11c37b1a23c6278 b13752ae131ef37d A23A9: validationError가 설정된 경우에는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/availableDevices:
- 3c7e429dcf81c85a A8A48: AvailableDevices는 할당에 사용 가능한 장치의 수이다.
  00e262d1af063d12 a3ef955e61dfb71b A9A4A6A8A6A10A6: TotalDevices - AllocatedDevices - UnavailableDevices와 같다.
  4901e968ed85e890 d80dd4e8bda04a57 A42: 값이 0이면 현재 사용 가능한 장치가 없음을 의미한다.
  706d5daaa88841c2 b13752ae131ef37d A23A9: validationError가 설정된 경우에는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/driver:
- a3d32f9756967cc1 A10AAA21: Driver는 이 풀의 DRA 드라이버 이름이다.
  64c903dd9d80baf8 37c83a5ceed18b1b A6AAA24: 'DNS 서브도메인(예: "gpu.example.com")이어야 한다.'
io.k8s.api.resource.v1alpha3.PoolStatus/generation:
- 263f542f3c189554 A45A7A15: Generation은 이 풀의 모든 ResourceSlice에 걸쳐 관측된 풀 세대이다.
  de842e76980ab398 88f948a63eaca733 A32: 최신 세대만 보고된다.
  962eeb5ab3226eec 050b34c78caf3424 A107A24: 세대 롤아웃 중에 최신 세대의 슬라이스 중 아직 게시되지 않은 것이 있으면, 풀은 validationError가 있고 장치 수는 설정되지 않은 상태로 포함된다.
io.k8s.api.resource.v1alpha3.PoolStatus/nodeName:
- 0a166e7b9f2db087 A3A36: NodeName은 이 풀과 연관된 노드이다.
  4633d74ee84a16c1 8f8e77aea404c28b A49: 생략되어 있으면 풀은 특정 노드와 연관되지 않는다.
  e670b032400c9b56 34e658d697ae9dd8 A11AAA13AAA: 유효한 DNS 서브도메인 이름(RFC1123)이어야 한다.
io.k8s.api.resource.v1alpha3.PoolStatus/poolName:
- 07daf6f397591d1e A3A21: PoolName은 풀의 이름이다.
  1de4143e5e4ff127 6c9cf76c152f4949 A27AAA21: 유효한 리소스 풀 이름("/"로 구분된 DNS 서브도메인)이어야 한다.
io.k8s.api.resource.v1alpha3.PoolStatus/resourceSliceCount:
- fc6f0ef6726d37cb A7A4A17A7A23: ResourceSliceCount는 이 풀을 구성하는 ResourceSlice의 수이다.
  c67ddfc8b6f59ffe b13752ae131ef37d A23A9: validationError가 설정된 경우에는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/totalDevices:
- 49db0afcf54d5e87 A4A55: TotalDevices는 모든 슬라이스에 걸쳐 풀에 있는 장치의 총수이다.
  a81d1c745cb3ede8 0b5cb6634e57171a A31: 값이 0이면 풀에 장치가 없음을 의미한다.
  84aab3da1e39c911 b13752ae131ef37d A23A9: validationError가 설정된 경우에는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/unavailableDevices:
- 7002540ec9161442 A10A91: UnavailableDevices는 할당되지는 않았지만 테인트나 그 밖의 조건 때문에 사용할 수 없는 장치의 수이다.
  a4612b6cb5773a0b 661b4a036c88d676 A45: 값이 0이면 할당되지 않은 모든 장치가 사용 가능함을 의미한다.
  ab944494660a6c0c b13752ae131ef37d A23A9: validationError가 설정된 경우에는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/validationError:
- bdc18a432d74ea62 A9A77: 'ValidationError는 풀의 데이터를 완전히 검증할 수 없었을 때(예: 슬라이스 게시가 불완전한 경우) 설정된다.'
  0b1e5b077dd1b531 a05b943ac204b793 A26A7A4A14: 설정된 경우 장치 수 필드와 ResourceSliceCount는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest:
- 93b0a1b37cef768f A7A3A5A78: ResourcePoolStatusRequest는 제공된 필터에 따라 리소스 풀 상태의 일회성 계산을 트리거한다.
  52f7b9aa7e58cc92 c533722198c61409 A67: 상태가 설정되면 요청은 완료된 것으로 간주되며 다시 처리되지 않는다.
  e251e36d45d2b5e4 697e999cd625d8ec A58: 업데이트된 정보를 얻으려면 사용자는 요청을 삭제하고 다시 생성해야 한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest/spec:
- 312d328574868882 A53: Spec은 상태에 어떤 풀을 포함할지에 대한 필터를 정의한다.
  1b71b973040da53b 298a11a19c4c0a6b A28: 명세는 한번 생성되면 변경할 수 없다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest/status:
- a0a907302ee1361f A58: 컨트롤러는 계산된 풀 상태로 Status를 채운다.
  e3ffd54e5a339256 645805dcbe80ce1e A81: 상태가 nil이 아니면 요청은 완료된 것으로 간주되며 오브젝트 전체를 변경할 수 없게 된다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestList/items:
- 3838433a74330340 A15A7A3A5A7: Items는 ResourcePoolStatusRequest 오브젝트의 목록이다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec:
- fe4615808b98ca13 A7A3A5A6A43: ResourcePoolStatusRequestSpec은 풀 상태 요청의 필터를 정의한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/driver:
- 8a7b31330fe2a81c A17AAA23: Driver는 풀을 필터링할 DRA 드라이버 이름을 지정한다.
  28278f1ec3226287 992387727504a39f A12A7A33: 이 드라이버의 ResourceSlice에 있는 풀만 포함된다.
  19bbfd910d7901f1 37c83a5ceed18b1b A6AAA24: 'DNS 서브도메인(예: "gpu.example.com")이어야 한다.'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/limit:
- 198a53cae595c1b9 A65: Limit은 상태에 반환할 풀의 최대 수를 선택적으로 지정한다.
  db76ce2e7bb19b0f 5ae9c32bacc39e57 A84A4: 필터 기준과 일치하는 풀이 더 많으면 응답은 잘린다(즉, len(status.pools) < status.poolCount).
- 646fab780a1e5f44 A6A6A6: '기본값: 100, 최솟값: 1, 최댓값: 1000'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/poolName:
- aefd980bf93c6371 A3A39: PoolName은 특정 풀 이름으로 필터링하며 선택 사항이다.
  15a45dec41ec96d5 920b03ffbc9a14b2 A54: 지정하지 않으면 지정된 드라이버의 모든 풀이 포함된다.
  6b42f3f1f71230e8 80983f5efde63650 A48AAA21: 지정하는 경우 비어 있지 않은 유효한 리소스 풀 이름("/"로 구분된 DNS 서브도메인)이어야 한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus:
- 706a1da57ed41910 A7A3A5A6A47: ResourcePoolStatusRequestStatus는 계산된 풀 상태 정보를 담는다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/conditions:
- 48cf7b37918c1ccd A52: Conditions는 요청의 상태에 대한 정보를 제공한다.
  05b8e14b18026661 6d88e39937099e36 A17A13A44: 상태가 채워질 때는 type=Complete 또는 type=Failed인 컨디션이 항상 설정된다.
- 73c18c8ce6042be6 A7A45: '"Complete": 요청이 성공적으로 처리되었으면 True'
- a409b9c9aa7a55ac A5A36: '"Failed": 요청을 처리할 수 없었으면 True'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/poolCount:
- b535e25f2d52dd84 A3A77: PoolCount는 잘림 여부와 관계없이 필터 기준과 일치한 풀의 총수이다.
  a181855dcc409667 73e2aa915a41661f A70: 응답이 잘린 경우에도 풀이 몇 개 있는지 사용자가 파악하는 데 도움이 된다.
  1c75997d4d2ceb8d f7145d9bb4fe85c0 A43: 값이 0이면 필터 기준과 일치한 풀이 없음을 의미한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/pools:
- 678f66dae0e925f0 A68: Pools는 일치하는 풀을 드라이버, 풀 이름 순으로 정렬하여 처음 `spec.limit`개를 담는다.
  cbe57341b0f48fb1 97e9893277c6cdb4 A13A23: '`len(pools) < poolCount`이면 목록이 잘린 것이다.'
  32f0ec285828c18d ed15e59348c535f5 A41: 생략되어 있으면 요청 필터와 일치한 풀이 없는 것이다.
io.k8s.api.resource.v1beta1.BasicDevice:
- 4b1d45e23121b3fc A4A29: BasicDevice는 장치 인스턴스 하나를 정의한다.
io.k8s.api.resource.v1beta1.BasicDevice/bindingFailureConditions:
- 5dc5b455118d81fe A6A6A46: BindingFailureConditions는 바인딩 실패에 대한 컨디션을 정의한다.
  5c19b587cf508e1e b9684b5001c4fcd3 A41: 이 컨디션은 장치별 상태 컨디션에 설정될 수 있다.
  fcf32df029053ce4 8d2e9558621b8715 A33: 하나라도 true이면 바인딩 실패가 발생한 것이다.
io.k8s.api.resource.v1beta1.Device/basic:
- b4928754ea746809 A28: Basic은 장치 인스턴스 하나를 정의한다.
io.k8s.api.resource.v1beta1.DeviceRequest:
- 93b099f51e02c295 A5A43: DeviceRequest는 클레임에 필요한 장치에 대한 요청이다.
  1c0691cba4e8633c 21e7bf57255d1dce A90: 일반적으로 장치 같은 단일 리소스에 대한 요청이지만, 동일한 장치 여러 개를 요청할 수도 있다.
io.k8s.api.resource.v1beta1.DeviceRequest/adminAccess:
- 8d675aa42db602bd A30A4A46A12: 이 필드는 deviceClassName이 설정되어 있고 firstAvailable 목록에 하위 요청이 지정되지 않은 경우에만 설정할 수 있다.
io.k8s.api.resource.v1beta1.DeviceRequest/deviceClassName:
- 78ca37b1d2521869 A52A65A12: firstAvailable 목록에 하위 요청을 지정하지 않으면 클래스는 필수이고, firstAvailable 목록에 하위 요청을 지정하면 클래스를 설정할 수 없다.
  44a3d5155bd00b6a 1dba7bdc2e47612e A42: 어떤 클래스를 사용할 수 있는지는 클러스터에 따라 다르다.
io.k8s.api.resource.v1beta1.DeviceRequest/firstAvailable:
- 77a41550f6dd79cb A4A93: FirstAvailable은 하위 요청을 담으며, 스케줄러는 이 요청을 충족하기 위해 그중 정확히 하나를 충족한다.
  db45aceaa6d84b35 916d3f86cbc5629f A53: 스케줄러는 여기에 나열된 순서대로 하위 요청을 충족하려고 시도한다.
  54e1686de3471e28 cbf678e2fc761c01 A108: 따라서 목록에 항목이 두 개 있으면, 스케줄러는 첫 번째 항목을 사용할 수 없다고 판단한 경우에만 두 번째 항목을 확인한다.
- 2b840c50fb7bc7cf A34A5A4A7: 이 필드는 DeviceClaim.Requests의 항목에서만 설정할 수 있다.
io.k8s.api.resource.v1beta1.DeviceRequest/name:
- 84efa7426ca71f30 A6AAA22A5A10A7A4: DNS 레이블이어야 하며 ResourceClaim의 모든 DeviceRequest 중에서 고유해야 한다.
io.k8s.api.resource.v1beta1.DeviceSubRequest:
- f7934249b8cad44e A5A2A17A24A4A7A4A53: DeviceSubRequest는 Request와 비슷하지만, AdminAccess와 FirstAvailable 필드는 최상위 요청에만 설정할 수 있으므로 노출하지 않는다.
  bcbccf42ead37a08 9d74ee5dd511ece6 A4A62A4A29: 우선순위가 매겨진 목록이 있는 요청에는 AdminAccess가 지원되지 않으며, 재귀적인 FirstAvailable 필드도 지원되지 않는다.
io.k8s.api.resource.v1beta1.NetworkDeviceData/ips:
- 340d5402cc2e82eb A28: 항목이 16개를 넘어서는 안 된다.
io.k8s.api.resource.v1beta2.DeviceClass:
- b2076fb1a4804395 A38A6A7A20: 알파 타입이며 DynamicResourceAllocation 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1beta2.DeviceConstraint/matchAttribute:
- 488c5bc87108fae3 A6AAAA3A3A162: DRAListTypeAttributes 기능 게이트가 활성화되면 비교에 집합의 의미 체계가 사용되어(즉, 요소의 순서와 중복은 무시된다), 값이 목록인 속성은 모든 장치에 걸친 교집합이 비어 있지 않을 때 일치한다.
  084a03fed9000b19 76e05c5b9c81d674 A60: 스칼라 값은 하위 호환성을 위해 요소가 하나인 집합으로 취급된다.
io.k8s.api.resource.v1beta2.DeviceTaint:
- 7445ba07a099c21b A116: 이 테인트가 연결된 장치는 테인트를 허용하지 않는 모든 클레임에, 그리고 그 클레임을 통해 클레임을 사용하는 파드에 "effect"에 해당하는 효과를 미친다.
io.k8s.api.resource.v1beta2.DeviceTaint/effect:
- 11c5fd696d8fa462 A89: 테인트를 허용하지 않는 클레임에, 그리고 그러한 클레임을 통해 이를 사용하는 파드에 테인트가 미치는 효과이다.
- b355edd2043c4bc2 A14A3A1A10A1A6: 유효한 효과는 None, NoSchedule, NoExecute이다.
  20affbd60721dc24 542521c09f060225 A5A1A35: 노드에 사용되는 PreferNoSchedule은 여기서 유효하지 않다.
  ad62c1fe551a677f d85922b7b8e681a4 A32: 앞으로 효과가 더 추가될 수 있다.
  a0298ca818e48a6c 1d8c2538b7517a3a A35A3: 소비자는 알 수 없는 효과를 None처럼 취급해야 한다.
- ed90dd8e67015734 A56: 장치 테인트를 허용하지 않는, 이미 실행 중인 모든 파드를 축출한다.
- 9f12e58350e1eb1d A100A90: 테인트가 있는 장치를 사용하는 새 파드는 테인트를 허용하지 않는 한 스케줄링되지 못하게 하지만, 스케줄러를 거치지 않고 kubelet에 제출된 모든 파드는 시작할 수 있게 하고, 이미 실행 중인 모든 파드는 계속 실행되게 한다.
- e71f9182333cd08c A36: 아무 효과가 없으며, 테인트는 순전히 정보 제공용이다.
io.k8s.api.resource.v1beta2.DeviceTaint/key:
- bce8cebd942b1026 A30: 장치에 적용할 테인트 키이다.
  9801db73e37709c0 cebb8e3c18d1d1ad A15: 레이블 이름이어야 한다.
io.k8s.api.resource.v1beta2.DeviceTaint/timeAdded:
- a2ce27f2033ec762 A3A53A5A4A23: TimeAdded는 테인트가 추가된 시각 또는 (DeviceTaintRule에서만) 효과가 수정된 시각을 나타낸다.
  59c9dbb91eb09870 9630cab929033e68 A45: 설정하지 않으면 생성 또는 업데이트 중에 자동으로 추가된다.
- 5d110d8967f50fb9 A12A5A4A125: 또한 DeviceTaintRule에서는 업데이트 중에 제공된 값이 이전 값과 같고 새 효과가 다르면, 그 값이 현재 시각으로 교체된다.
  15277a16142e8074 f661502acadad7d2 A142A1A21A1A5A1A7: 효과를 그대로 둔 채 키 및/또는 값을 변경할 수 있으며, 타임스탬프를 사용하는 축출이 이미 시작되었거나(NoExecute) 아직 시작되지 않았으므로(NoEffect, NoSchedule) 이때는 타임스탬프가 업데이트되지 않는다.
io.k8s.api.resource.v1beta2.DeviceTaint/value:
- 004737acda4c764d A38: 테인트 키에 대응하는 테인트 값이다.
  3712b21573285f79 788dfaac51f1cfbb A16: 레이블 값이어야 한다.
io.k8s.api.resource.v1beta2.DeviceTaintRule:
- 89a1848ed195b052 A5A4A48: DeviceTaintRule은 셀렉터와 일치하는 모든 장치에 테인트 하나를 추가한다.
  426b673d5e71abe9 d15186c4fadcaeb6 A56A7A9AAA6: DRA 드라이버가 ResourceSlice에 테인트를 직접 지정한 것과 효과가 같다.
io.k8s.api.resource.v1beta2.DeviceTaintRule/spec:
- 59d8e7f628323eaf A34: Spec은 셀렉터와 테인트 하나를 지정한다.
io.k8s.api.resource.v1beta2.DeviceTaintRule/status:
- b209c0f9ee9db839 A54: Status는 명세에서 요청한 내용에 대한 정보를 제공한다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleList/items:
- 47268b99c70895d6 A15A5A4A4: Items는 DeviceTaintRule 오브젝트의 목록이다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec:
- 82ee167520a15dd8 A5A4A3A34: DeviceTaintRuleSpec은 셀렉터와 테인트 하나를 지정한다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec/deviceSelector:
- 26e676ea29563401 A5A45: DeviceSelector는 테인트가 어떤 장치에 적용되는지 정의한다.
  760c934963fd7838 5b0e35c80a1f64ea A50: 장치가 일치하려면 모든 셀렉터 기준을 충족해야 한다.
  9e2d76860209484f 2a666e553bade960 A32: 빈 셀렉터는 모든 장치와 일치한다.
  c5ae889b9fe6c485 640c73f8b1e3c937 A34: 셀렉터가 없으면 어떤 장치도 일치하지 않는다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec/taint:
- 840424e3fc78bc72 A39: 일치하는 장치에 적용되는 테인트이다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleStatus:
- 117a451df9b96b2e A5A4A3A49: DeviceTaintRuleStatus는 진행 중인 파드 축출에 대한 정보를 제공한다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleStatus/conditions:
- 36c0526b717af938 A45A5A4A73: Conditions는 특정 시점의 DeviceTaintRule과 클러스터의 상태에 대한 정보를 기계와 사람이 읽을 수 있는 형식으로 제공한다.
- 38a08361da6c9f01 A50AAA15: '현재 이 API의 일부로 다음 컨디션이 정의되어 있으며, 더 추가될 수 있다:'
- 046dca11f3ebf18e A3A7A1A7: '유형: EvictionInProgress'
- 77878390d8d1d13e A5A46A53: '상태: 현재 축출해야 하는 파드가 있으면 True, 그렇지 않으면 False(축출을 일으키지 않는 효과 포함).'
- 9b0877d3e298eba9 A26: '사유: 지정되지 않았으며 바뀔 수 있다.'
- 89789f25f44c9047 A120: '메시지: 대기 중인 파드와 이미 축출된 파드의 수에 대한 정보를 사람이 읽을 수 있는 형식으로 포함하며, 주기적으로 업데이트되고 바뀔 수 있다.'
- c4af512873384124 A8A122A1A6: '`effect: None`의 경우 위 컨디션은 명세가 변경될 때마다 한 번 설정되며, 메시지에는 효과가 `NoExecute`라면 어떤 일이 일어날지에 대한 정보가 담긴다.'
  871be930fba78a06 28e326e84525d2e0 A54A1A24: 이 피드백은 효과를 `NoExecute`로 변경했을 때 의도대로 동작할지 판단하는 데 사용할 수 있다.
  bec1e8c0f09fd1e4 b0158012b9522c1e A56: 상태를 계속 업데이트하지 않아도 되도록 한 번만 설정된다.
- 2ab6884d01b4bcab A21: 항목은 8개 이하여야 한다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector:
- cad028a8ca877ba6 A5A4A27A5A4A12: DeviceTaintSelector는 DeviceTaintRule이 어떤 장치에 적용되는지 정의한다.
  ee73b1c6acb34f56 2a666e553bade960 A32: 빈 셀렉터는 모든 장치와 일치한다.
  af25587d30ba417c 8165d51fc51d9ad7 A34: 셀렉터가 없으면 어떤 장치도 일치하지 않는다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/device:
- e0fd733544830c5d A46: device를 설정하면 그 이름을 가진 장치만 선택된다.
  1f2d4c59848ba421 3fac27e8e5d57d53 A41: 이 필드는 slice.spec.devices[].name에 해당한다.
- ae7c285378ad52c3 A68: 모호함을 피하려면 driver와 pool도 설정해야 할 수 있지만, 필수는 아니다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/driver:
- e3b4dda78227bf8a A48: driver를 설정하면 그 드라이버의 장치만 선택된다.
  2c1c44ba645726b1 a308872c0f260fbe A37: 이 필드는 slice.spec.driver에 해당한다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/pool:
- 0ff3b9845a285f4d A42: pool을 설정하면 그 풀의 장치만 선택된다.
- 36df2be13a01c02e A234: 서로 다른 드라이버가 같은 풀 이름을 사용할 때는 드라이버 이름도 설정하면 모호함을 피하는 데 유용할 수 있지만, 노드 로컬 장치가 있는 드라이버가 노드 이름을 풀 이름으로 사용하는 경우처럼 서로 다른 드라이버의 풀을 선택하는 것도 유용할 수 있으므로 필수는 아니다.
io.k8s.api.resource.v1beta2.ExactDeviceRequest/adminAccess:
- 29ca4522b958e79a A39AAAA4A16: 알파 필드이며 DRAAdminAccess 기능 게이트를 활성화해야 한다.
  96d6188b9b02f8c5 a1c8bd2a1e3f7b94 A70: 이 필드를 설정하지 않거나 false로 설정하면 관리자 접근이 비활성화되고, 그렇지 않으면 활성화된다.
