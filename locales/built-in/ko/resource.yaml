# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.resource.v1.AllocatedDeviceStatus:
- 472cafcfef75bad0: AllocatedDeviceStatus는 드라이버가 보고하기로 한 경우 할당된 장치의 상태를 담는다.
  91acf3d5f26c75dc: 드라이버 고유의 정보가 포함될 수 있다.
- 61f36e16443da07c: Driver, Pool, Device, ShareID의 조합은 Status.Allocation.Devices의 해당 키와 일치해야 한다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/conditions:
- d73c429937727a2e: Conditions는 장치의 상태에 대한 최신 관측 결과를 담는다.
  68e1536995a56dfd: 장치가 클래스 및 클레임의 구성 참조에 따라 구성되었으면 `Ready` 컨디션은 True여야 한다.
- b1beb29a58ed9de8: 항목이 8개를 넘어서는 안 된다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/data:
- 31cff0eeb68e216f: Data는 드라이버 고유의 임의 데이터를 담는다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/device:
- 81d34c336e188a3a: Device는 드라이버의 리소스 풀에 있는 장치 인스턴스 하나를 이름으로 참조한다.
  8c1cb22edc059e8f: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/driver:
- fe9da757e53a6676: Driver는 노드에서 클레임이 필요해졌을 때 할당을 처리하기 위해 호출해야 하는 kubelet 플러그인이 속한 DRA 드라이버의 이름을 지정한다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/networkData:
- 63200bdc3a1ac59e: NetworkData는 장치에 고유한 네트워크 관련 정보를 담는다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/pool:
- 41ec9b5ac7be93cf: 이 이름은 드라이버 이름 및 장치 이름 필드와 함께 어떤 장치가 할당되었는지 식별한다(`<driver name>/<pool name>/<device name>`).
- cd18f9628beaa029: 253자보다 길어서는 안 되며, 슬래시로 구분된 하나 이상의 DNS 서브도메인을 포함할 수 있다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/shareID:
- 4801ff97b8227938: ShareID는 장치의 개별 할당 몫을 고유하게 식별한다.
io.k8s.api.resource.v1.AllocationResult:
- e3aca1b9d2a700a3: AllocationResult는 할당된 리소스의 속성을 담는다.
io.k8s.api.resource.v1.AllocationResult/allocationTimestamp:
- 443abe060ba605cb: AllocationTimestamp는 리소스가 할당된 시각을 저장한다.
  672da22e4b5f9b0f: 이 필드가 설정된다는 보장은 없으며, 설정되지 않은 경우 그 시각은 알 수 없다.
- 547ce414578829aa: 베타 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
- c364a2314412b3db: 알파 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1.AllocationResult/devices:
- 4c456994de12902f: Devices는 장치를 할당한 결과이다.
io.k8s.api.resource.v1.AllocationResult/nodeSelector:
- 3041b033c574744a: NodeSelector는 할당된 리소스를 어디에서 사용할 수 있는지 정의한다.
  ebb571c2e7ddba69: 설정하지 않으면 어디에서나 사용할 수 있다.
io.k8s.api.resource.v1.CELDeviceSelector:
- d05d339525d28e67: CELDeviceSelector는 장치를 선택하기 위한 CEL 표현식을 담는다.
io.k8s.api.resource.v1.CELDeviceSelector/expression:
- ebdb74480a4ea8e5: Expression은 단일 장치를 평가하는 CEL 표현식이다.
  ffb5a8b463db85f5: 고려 중인 장치가 의도한 기준을 충족하면 true로, 충족하지 않으면 false로 평가되어야 한다.
  bf5c02065c9fbb6f: 그 밖의 결과는 모두 오류이며 장치 할당을 중단시킨다.
- d04a63d5c8b68782: '표현식의 입력은 "device"라는 이름의 오브젝트이며, 다음 속성을 가진다:'
- 1569dca91c80f076: 'driver (string): 이 장치를 정의하는 드라이버의 이름.'
- 492420f99c446292: 'attributes (map[string]object): 접두사별로 묶은 장치의 속성(예: device.attributes["dra.example.com"]은 접두사가 "dra.example.com"인 모든 속성을 가진 오브젝트로 평가된다).'
- e3f05edcbe8236e4: 'capacity (map[string]object): 접두사별로 묶은 장치의 용량.'
- ed827fbd23e57ad7: 'allowMultipleAllocations (bool): 장치의 allowMultipleAllocations 속성(DRAConsumableCapacity 기능이 활성화된 v1.34+).'
- 95e420aab67ec112: '예: "model"과 "ext.example.com/family"라는 두 속성을 노출하고 "modules"라는 용량 하나를 노출하는, driver="dra.example.com"인 장치가 있다고 하자.'
  aaf5c36041408f80: '이 표현식의 입력에는 다음 필드가 있다:'
- e2eae662b3cd037b: device.driver 필드는 특정 드라이버인지 확인하는 데 사용할 수 있으며, 상위 수준의 전제 조건으로 쓰거나(즉, 이 드라이버의 장치만 고려하려는 경우) 서로 다른 드라이버의 장치를 고려하기 위한, 여러 절로 된 표현식의 일부로 쓸 수 있다.
- b56095f14a5acc5e: 각 속성의 값 타입은 장치 정의에서 정해지며, 이 표현식을 작성하는 사용자는 사용하는 특정 드라이버의 문서를 참고해야 한다.
  551154736fd9ec40: 각 용량의 값 타입은 Quantity이다.
- dc7b231397c7fb0e: device.attributes 또는 device.capacity에서 알 수 없는 접두사로 조회하면 빈 맵이 반환된다.
  0a90aecf21aaeefe: 알 수 없는 필드를 참조하면 항상 평가 오류가 발생하고 할당이 중단된다.
- 0fa8188bd4021b9c: 견고한 표현식이 되려면 속성을 참조하기 전에 그 속성이 존재하는지 확인하는 것이 좋다.
- 9e2abaf9b1695ab6: 사용 편의를 위해 cel.bind() 함수가 활성화되어 있으며, 도메인이 같은 여러 속성에 접근하는 표현식을 단순화하는 데 사용할 수 있다.
  06e2ead9e224c935: '예:'
- 62c7f45df1d7a001: DRAListTypeAttributes 기능 게이트가 활성화되면 includes() 헬퍼를 사용할 수 있으며, 이 헬퍼는 스칼라 속성과 목록 타입 속성 모두에서 동작한다.
  4f41b6b4eef3b3a3: CEL 표현식을 단순하게 유지하면서 스칼라 속성에서 목록 타입 속성으로 원활하게 마이그레이션할 수 있도록 도입되었다.
  f50484c9ea95aac7: '예:'
- 2fe235e8f0c79129: 표현식의 길이는 10 Ki 이하여야 한다.
  cd62851252194f87: 표현식을 평가하는 비용도 추정된 논리 단계 수에 따라 제한된다.
io.k8s.api.resource.v1.CapacityRequestPolicy:
- 0a3ad2683ecdb3c5: CapacityRequestPolicy는 요청이 장치 용량을 소비하는 방법을 정의한다.
- a0878d9a8b8d3ca8: ValidRequestValues를 둘 이상 설정해서는 안 된다.
io.k8s.api.resource.v1.CapacityRequestPolicy/default:
- 71b4af21ee3b433e: Default는 DeviceRequest의 Capacity에 이 용량에 대한 항목이 없는 요청이 이 용량을 얼마나 소비하는지 지정한다.
io.k8s.api.resource.v1.CapacityRequestPolicy/validRange:
- 255bf1cef0d1622f: ValidRange는 소비 요청에서 허용되는 수량 값의 범위를 정의한다.
- 0d4d42055599082e: 이 필드를 설정하면 Default를 정의해야 하며, 그 값은 정의된 ValidRange 안에 있어야 한다.
- 78329192659ec10e: 요청량이 정의된 범위 안에 있지 않으면 요청은 정책을 위반하며, 이 장치는 할당할 수 없다.
- 1c9668db2aa2c393: 요청에 이 용량 항목이 없으면 Default 값이 사용된다.
io.k8s.api.resource.v1.CapacityRequestPolicy/validValues:
- fcb92206305b4b3f: ValidValues는 소비 요청에서 허용되는 수량 값의 집합을 정의한다.
- 27d70f848558f53f: 항목이 10개를 넘어서는 안 된다.
  bc37836d2c2cb826: 오름차순으로 정렬되어야 한다.
- 85bc0663ebecb7b1: 이 필드를 설정하면 Default를 정의해야 하며, 그 값은 ValidValues 목록에 포함되어야 한다.
- d2b573f24288f324: 요청량이 어떤 허용 값과도 일치하지 않지만 일부 허용 값보다 작으면, 스케줄러는 요청량 이상인 허용 값 중 가장 작은 값을 계산한다.
  44ac35d326f7123a: 즉, requestedValue ≤ max(validValues)일 때 min(ceil(requestedValue) ∈ validValues)이다.
- a78b771247cd0493: 요청량이 모든 허용 값을 초과하면 요청은 정책을 위반하며, 이 장치는 할당할 수 없다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange:
- fd664014650d3162: CapacityRequestPolicyRange는 소비 가능한 용량 값의 유효한 범위를 정의한다.
- 513555ef5afd4284: 요청량이 Min보다 작으면 Min 값으로 올림된다.
- 9dfbe28cfc11a2ac: Step이 설정되어 있고 요청량이 Min과 Max 사이에 있지만 Step에 맞지 않으면, Min + (n * Step)에 해당하는 다음 값으로 올림된다.
- 02d682d20f77d432: Step이 설정되어 있지 않으면, 요청량은 Min부터 Max(설정된 경우)까지의 범위 안에 있을 때 그대로 사용된다.
- c5bd727203353f04: 요청량 또는 올림된 양이 Max(설정된 경우)를 초과하면 요청은 정책을 충족하지 못하며, 장치는 할당할 수 없다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/max:
- c9749dbbe866f5a4: Max는 요청할 수 있는 용량의 상한을 정의한다.
- 244e8186c1529f40: Max는 용량 값 이하여야 한다.
  ceed2bb80e308812: Min과 requestPolicy.default는 최댓값 이하여야 한다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/min:
- 0f097e3718c01783: Min은 소비 요청에 허용되는 최소 용량을 지정한다.
- b471081c5b48227f: Min은 0 이상이고 용량 값 이하여야 한다.
  d7fe970fbc60a2e8: requestPolicy.default는 최솟값 이상이어야 한다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/step:
- eed67cfe00b5355b: Step은 범위 안에서 유효한 용량 값 사이의 간격을 정의한다.
- c2936165db8a6d59: Max(설정된 경우)와 requestPolicy.default는 Step의 배수여야 한다.
  510a372c50e3b16e: Min + Step은 용량 값 이하여야 한다.
io.k8s.api.resource.v1.CapacityRequirements:
- 84d3d7456d675155: CapacityRequirements는 특정 장치 요청의 용량 요구 사항을 정의한다.
io.k8s.api.resource.v1.CapacityRequirements/requests:
- 4f16a9d85540d6f0: Requests는 서로 다른 리소스에 대한 개별 장치 리소스 요청을 나타내며, 장치는 이를 모두 제공해야 한다.
- a9583edc18aa6792: 이 값은 장치의 사용 가능한 용량에 대한 추가 필터링 조건으로 사용된다.
  b36ebfbc09e5da68: 의미상 `device.capacity[<domain>].<name>.compareTo(quantity(<request quantity>)) >= 0`을 사용한 CEL 셀렉터와 같다.
  de6e043c9a8d7925: '예: device.capacity[''test-driver.cdi.k8s.io''].counters.compareTo(quantity(''2'')) >= 0.'
- 500a11042a952a34: requestPolicy가 정의되어 있으면 요청량은 정책에 따라 가장 가까운 유효한 값으로 상향 조정된다.
  70001cba60c7504d: 요청량이 requestPolicy가 허용하는 범위를 초과하여 유효한 값으로 조정할 수 없으면, 그 장치는 할당에 부적격한 것으로 간주된다.
- 57a14e4311db14ce: '명시적으로 요청하지 않은 모든 용량은 다음과 같이 처리된다:'
- 6a643762ff3a1750: requestPolicy가 설정되어 있지 않으면 기본 소비 용량은 장치의 전체 용량과 같다(즉, 장치 전체가 클레임된다).
- 19bcd56dd8313d03: requestPolicy가 설정되어 있으면 기본 소비 용량은 그 정책에 따라 결정된다.
- 18b74cdab3c2028b: 장치가 다중 할당을 허용하면 모든 요청에 걸쳐 합산한 양이 용량 값을 초과해서는 안 된다.
  cfb9f248d657ec4e: 소비 용량은 requestPolicy가 정의되어 있으면 그에 따라 조정될 수 있으며, 리소스 클레임의 status.devices[*].consumedCapacity 필드에 기록된다.
io.k8s.api.resource.v1.Counter:
- aabb75d9f0a733d9: Counter는 장치와 연관된 수량을 기술한다.
io.k8s.api.resource.v1.Counter/value:
- 0f6f505060101f40: Value는 특정 장치 카운터를 얼마나 사용할 수 있는지 정의한다.
io.k8s.api.resource.v1.CounterSet:
- f7a377ab0dcecb8c: CounterSet은 ResourcePool에 정의된 장치가 사용할 수 있는, 이름이 있는 카운터 집합을 정의한다.
- e1e1765fbfb57df3: 카운터는 그 자체로는 할당할 수 없지만 장치가 참조할 수 있다.
  b116ffa4a0bc0964: 장치가 할당되면 그 장치가 사용하는 만큼의 카운터는 더 이상 다른 장치가 사용할 수 없다.
io.k8s.api.resource.v1.CounterSet/counters:
- 09eef2be381cca15: Counters는 이 CounterSet의 카운터 집합을 정의한다. 각 카운터의 이름은 그 집합 안에서 고유해야 하며 DNS 레이블이어야 한다.
- 03f4e6cc26f35906: 카운터의 최대 개수는 32이다.
io.k8s.api.resource.v1.CounterSet/name:
- 8e0b9c90b7b779a2: Name은 카운터 집합의 이름을 정의한다.
  204f068151c402ad: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.Device:
- 5d88ed3f28753f5b: Device는 속성을 기준으로 선택할 수 있는 개별 하드웨어 인스턴스 하나를 나타낸다.
  750117ba82c4278f: 이름 외에 정확히 하나의 필드를 설정해야 한다.
io.k8s.api.resource.v1.Device/allNodes:
- 277ad80d62ff627e: AllNodes는 모든 노드가 장치에 접근할 수 있음을 나타낸다.
- 9563967b754d1d73: Spec.PerDeviceNodeSelection이 true로 설정된 경우에만 설정해야 한다.
  8bb62be0ad668f94: NodeName, NodeSelector, AllNodes 중 최대 하나만 설정할 수 있다.
io.k8s.api.resource.v1.Device/allowMultipleAllocations:
- cf3908823a4718a0: AllowMultipleAllocations는 장치를 여러 DeviceRequest에 할당하는 것이 허용되는지 표시한다.
- f8827725eb156aa9: AllowMultipleAllocations를 true로 설정하면 장치를 두 번 이상 할당할 수 있으며, requestPolicy의 정의 여부와 관계없이 장치의 모든 용량을 소비할 수 있다.
io.k8s.api.resource.v1.Device/attributes:
- 391123013dd75601: Attributes는 이 장치의 속성 집합을 정의한다.
  71b99986d1b40179: 각 속성의 이름은 그 집합 안에서 고유해야 한다.
- ec20e0fb78317ab0: 속성과 용량을 합한 최대 개수는 32이다.
io.k8s.api.resource.v1.Device/bindingConditions:
- 531d07ac309d55cf: BindingConditions는 바인딩을 진행하기 위한 컨디션을 정의한다.
  b227fc47375cc45c: 파드를 스케줄링하는 동안 파드를 노드에 바인딩하는 단계로 진행하려면, 이 컨디션이 모두 장치별 상태 컨디션에 True 값으로 설정되어 있어야 한다.
- f43c8db1207870b8: 바인딩 컨디션의 최대 개수는 4이다.
- 0dae05c18202627d: 컨디션은 유효한 컨디션 유형 문자열이어야 한다.
io.k8s.api.resource.v1.Device/bindingFailureConditions:
- 126d8bd680fb77b6: BindingFailureConditions는 바인딩 실패에 대한 컨디션을 정의한다.
  2055d0cbeba85301: 이 컨디션은 장치별 상태 컨디션에 설정될 수 있다.
  962d1cc41100b130: 하나라도 "True"로 설정되어 있으면 바인딩 실패가 발생한 것이다.
- 0b2c0ec2d1b836e0: 바인딩 실패 컨디션의 최대 개수는 4이다.
io.k8s.api.resource.v1.Device/bindsToNode:
- 842df331002f3e23: BindsToNode는 이 장치가 포함된 할당의 사용을 클레임을 할당할 때 선택된 바로 그 노드로 제한해야 하는지 나타낸다.
  a234b230ca0b9925: true로 설정하면 스케줄러는 할당이 이루어진 노드와 일치하도록 ResourceClaim.Status.Allocation.NodeSelector를 설정한다.
io.k8s.api.resource.v1.Device/capacity:
- 81eacdc3fee685b8: Capacity는 이 장치의 용량 집합을 정의한다.
  ec8902c05cf703cc: 각 용량의 이름은 그 집합 안에서 고유해야 한다.
io.k8s.api.resource.v1.Device/consumesCounters:
- a5d59afb4eef86ad: ConsumesCounters는 sharedCounters에 대한 참조의 목록과, 장치가 그 카운터 집합에서 소비할 카운터의 집합을 정의한다.
- 41fc5c426f49577a: counterSet마다 항목은 하나만 있을 수 있다.
- 67efdd201a5f089a: 장치당 장치 카운터 소비 항목의 최대 개수는 2이다.
io.k8s.api.resource.v1.Device/name:
- bc9fa274084f3662: Name은 풀에서 드라이버가 관리하는 모든 장치 중에서 고유한 식별자이다.
  fdafad8203d9f9c1: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.Device/nodeAllocatableResourceMappings:
- a3e5f281a2cb725a: NodeAllocatableResourceMappings는 이 장치를 노출하는 DRA 드라이버가 관리하는 노드 리소스의 매핑을 정의한다.
  b80b83a60ef036d1: 여기에는 현재 v1.Node의 `status.allocatable`에 보고되는 리소스 중 확장 리소스(https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources 참고)가 아닌 것이 포함된다.
  77abcdf50a7ad7b4: 예로는 "cpu", "memory", "ephemeral-storage", hugepages가 있다.
  4d8949d9ddf6059f: 이러한 리소스는 파드 `spec`을 통한 표준 요청 외에, 클레임을 통해 요청하여 DRA 드라이버가 할당하게 할 수도 있다.
  40d53900b175975e: 예를 들어 CPU DRA 드라이버는 전용 CPU나, 가속기 장치가 의존하는 보조 노드 메모리를 할당할 수 있다.
  e583a4196c45d7b3: '이 맵의 키는 노드에서 할당 가능한 리소스의 이름(예: "cpu", "memory")이다.'
  107bcdc306ced0cf: 확장 리소스 이름은 키로 허용되지 않는다.
io.k8s.api.resource.v1.Device/nodeName:
- 51ea516d00479264: NodeName은 장치를 사용할 수 있는 노드를 식별한다.
io.k8s.api.resource.v1.Device/nodeSelector:
- 85181c4a3352a735: NodeSelector는 장치를 사용할 수 있는 노드를 정의한다.
io.k8s.api.resource.v1.Device/taints:
- 3eae5ab426105770: 지정한 경우, 드라이버가 정의한 테인트이다.
- dbfdc5a564b3f2bd: 테인트의 최대 개수는 16이다.
  a6b79439e692572d: ResourceSlice의 장치 중 어느 하나에라도 테인트가 설정되어 있으면, ResourceSlice당 허용되는 장치의 최대 개수는 128이 아니라 64이다.
io.k8s.api.resource.v1.DeviceAllocationConfiguration:
- 4f68c136918e8d2d: DeviceAllocationConfiguration은 AllocationResult에 내장된다.
io.k8s.api.resource.v1.DeviceAllocationConfiguration/requests:
- a01baa298903c7fc: Requests는 구성이 적용되는 요청의 이름을 나열한다.
  dd0cb8e9e4f968b7: 비어 있으면 모든 요청에 적용된다.
io.k8s.api.resource.v1.DeviceAllocationConfiguration/source:
- 0d067c50fb9e7260: Source는 구성이 클래스에서 온 것이어서 일반 사용자가 설정할 수 없었던 것인지, 아니면 클레임에서 온 것인지를 기록한다.
io.k8s.api.resource.v1.DeviceAllocationResult:
- e1b40f847ec119d0: DeviceAllocationResult는 장치를 할당한 결과이다.
io.k8s.api.resource.v1.DeviceAllocationResult/config:
- 34360d7646217339: 이 필드는 클레임과 클래스의 모든 구성 파라미터를 합친 것이다.
  5639e37038b81a57: 드라이버는 플래그를 기준으로 둘을 구별할 수 있다.
- d60da90c0201728f: 어떤 구성 파라미터를 지원할지는 드라이버에 달려 있으므로, 여기에는 결과에 할당된 장치가 없는 드라이버의 구성 파라미터도 포함된다.
  f068044b246e612e: 드라이버는 알 수 없는 구성 파라미터를 경고 없이 무시할 수 있다.
io.k8s.api.resource.v1.DeviceAllocationResult/results:
- ba06f4546a5e6f1c: Results는 할당된 모든 장치를 나열한다.
io.k8s.api.resource.v1.DeviceAttribute:
- bad06e3326b34eda: DeviceAttribute에는 정확히 하나의 필드가 설정되어야 한다.
io.k8s.api.resource.v1.DeviceAttribute/bool:
- 3a9c89322b5ca0bd: BoolValue는 true/false 값이다.
io.k8s.api.resource.v1.DeviceAttribute/bools:
- 0c272080690d86c1: BoolValues는 true/false 값의 목록이며, 이 목록은 비어 있지 않다.
io.k8s.api.resource.v1.DeviceAttribute/int:
- 15232ffc7d5f5852: IntValue는 숫자이다.
io.k8s.api.resource.v1.DeviceAttribute/ints:
- 2e7dc508725e7cb1: IntValues는 숫자의 목록이며, 이 목록은 비어 있지 않다.
- 842c6037d01e7639: 알파 필드이며 DRAListTypeAttributes 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1.DeviceAttribute/string:
- 982e954ee3e4930e: StringValue는 문자열이다.
  cd784e3a1984d922: 64자보다 길어서는 안 된다.
io.k8s.api.resource.v1.DeviceAttribute/strings:
- 13b9e230393ea4e9: StringValues는 문자열의 목록이며, 이 목록은 비어 있지 않다.
  8dfb0c611970f6d4: 각 문자열은 64자보다 길어서는 안 된다.
io.k8s.api.resource.v1.DeviceAttribute/version:
- b6c325fcf670760f: VersionValue는 semver.org 명세 2.0.0을 따르는 시맨틱 버전이다.
  7cd3cb46d91038b4: 64자보다 길어서는 안 된다.
io.k8s.api.resource.v1.DeviceAttribute/versions:
- eb41a5351beea816: VersionValues는 semver.org 명세 2.0.0을 따르는 시맨틱 버전의 목록이며, 이 목록은 비어 있지 않다.
  2b0f3182dcca8473: 각 버전 문자열은 64자보다 길어서는 안 된다.
io.k8s.api.resource.v1.DeviceCapacity:
- f0352a1948552757: DeviceCapacity는 장치와 연관된 수량을 기술한다.
io.k8s.api.resource.v1.DeviceCapacity/requestPolicy:
- 32c53b5b24e13541: RequestPolicy는 여러 할당이 장치를 공유하도록 허용된 경우 이 DeviceCapacity를 어떻게 소비해야 하는지 정의한다.
- 217b29983bf7a025: requestPolicy를 설정하려면 장치의 allowMultipleAllocations가 true로 설정되어 있어야 한다.
- 97624ab52605d361: 설정하지 않으면 용량 요청에 제약이 없어서, 모든 할당에 걸친 총 소비량이 장치에 정의된 용량을 초과하지 않는 한 요청은 용량을 얼마든지 소비할 수 있다.
  7d4cede5f9bdbb7d: 요청도 설정하지 않으면 기본값은 전체 용량 값이다.
io.k8s.api.resource.v1.DeviceCapacity/value:
- b7e69c3268f0a932: Value는 장치가 특정 용량을 얼마나 가지고 있는지 정의한다.
- 540645bbe17689c4: 이 필드는 고정된 총 용량을 나타내며 바뀌지 않는다.
  005cdaf9ee60df8e: 소비량은 스케줄러가 별도로 추적하며 이 값에 영향을 주지 않는다.
io.k8s.api.resource.v1.DeviceClaim:
- 22bc321ca78fc8f8: DeviceClaim은 ResourceClaim으로 장치를 요청하는 방법을 정의한다.
io.k8s.api.resource.v1.DeviceClaim/config:
- 84546629894f5944: 이 필드는 이 클레임의 요청을 충족할 수 있는 여러 후보 드라이버에 대한 구성을 담는다.
  8d096a760079fcd7: 클레임을 할당하는 동안에는 무시된다.
io.k8s.api.resource.v1.DeviceClaim/constraints:
- e550669e0e2bd50a: 클레임에 할당되는 장치의 집합은 이 제약 조건을 충족해야 한다.
io.k8s.api.resource.v1.DeviceClaim/requests:
- 7ba8b79402b336af: Requests는 서로 다른 장치에 대한 개별 요청을 나타내며, 이 요청은 모두 충족되어야 한다.
  77a1731b3aee42b6: 비어 있으면 아무것도 할당할 필요가 없다.
io.k8s.api.resource.v1.DeviceClaimConfiguration:
- 4172d62b0797e171: DeviceClaimConfiguration은 DeviceClaim의 구성 파라미터에 사용된다.
io.k8s.api.resource.v1.DeviceClaimConfiguration/requests:
- a01baa298903c7fc: Requests는 구성이 적용되는 요청의 이름을 나열한다.
  c1577a289d4b8e7d: 비어 있으면 모든 요청에 적용된다.
- c25d5d82019fd631: 하위 요청에 대한 참조는 주 요청의 이름을 포함해야 하며, <main request>[/<subrequest>] 형식으로 하위 요청을 포함할 수 있다.
  dac5dd0a356428ab: 주 요청만 주어지면 구성은 모든 하위 요청에 적용된다.
io.k8s.api.resource.v1.DeviceClass:
- 01ef79ae993bc982: DeviceClass는 벤더나 관리자가 제공하는 리소스로, 장치 구성과 셀렉터를 담는다.
  3a3ff9c34d12e400: 클레임의 장치 요청에서 참조하여 이러한 사전 설정을 적용할 수 있다.
  90199e2a4dc69d70: 클러스터 범위이다.
io.k8s.api.resource.v1.DeviceClass/spec:
- 10d5946f6bda875d: Spec은 무엇을 할당할 수 있는지와 이를 구성하는 방법을 정의한다.
- bc4a053dcfd56820: 변경 가능하다.
  d7e0f135fd227a95: 소비자는 클래스가 업데이트되거나 교체되어 언제든지 바뀔 수 있다는 점에 대비해야 한다.
  10362ef8c7217898: 클레임 할당은 할당 시점에 클래스에 설정되어 있던 내용을 기준으로 한 번 수행된다.
- d0e98735d7b3796d: 명세를 변경하면 metadata.generation 번호가 자동으로 증가한다.
io.k8s.api.resource.v1.DeviceClassConfiguration:
- ddfc57cd8139e76a: DeviceClassConfiguration은 DeviceClass에서 사용된다.
io.k8s.api.resource.v1.DeviceClassConfiguration/opaque:
- e9ada245f6ccea28: Opaque는 드라이버 고유의 구성 파라미터를 제공한다.
io.k8s.api.resource.v1.DeviceClassList:
- 9b54a3bdac86466b: DeviceClassList는 클래스의 컬렉션이다.
io.k8s.api.resource.v1.DeviceClassList/items:
- 228e17a57994d4d1: Items는 리소스 클래스의 목록이다.
io.k8s.api.resource.v1.DeviceClassSpec:
- a49378b4cba2a1d2: DeviceClassSpec은 [DeviceClass]에서 무엇을 할당할 수 있는지와 이를 구성하는 방법을 정의하는 데 사용된다.
io.k8s.api.resource.v1.DeviceClassSpec/config:
- 521906d8b4fb94dd: Config는 이 클래스를 통해 클레임되는 각 장치에 적용되는 구성 파라미터를 정의한다.
  a34043f3c3ef34ed: 일부 클래스는 여러 드라이버로 충족될 수도 있으므로, 벤더 구성의 각 인스턴스는 정확히 하나의 드라이버에 적용된다.
- f268999c66a23214: 이 파라미터는 드라이버에 전달되지만, 클레임을 할당하는 동안에는 고려되지 않는다.
io.k8s.api.resource.v1.DeviceClassSpec/extendedResourceName:
- c3d75175d37ff1bb: ExtendedResourceName은 이 클래스에 속한 장치의 확장 리소스 이름이다.
  aa6033dace9bf4a5: 이 클래스의 장치는 파드의 확장 리소스 요청을 충족하는 데 사용할 수 있다.
  1081df2565d36c33: 형식은 파드의 확장 리소스 이름과 같다.
  ab7fa76765ad8565: 클러스터의 모든 장치 클래스 중에서 고유해야 한다.
  05e0aabbb2cb8b2b: 두 장치 클래스의 이름이 같으면 나중에 생성된 클래스가 파드의 확장 리소스 요청을 충족하도록 선택된다.
  c8977cf7fc1ea316: 두 클래스가 동시에 생성되었으면 이름이 사전순으로 앞서는 클래스가 선택된다.
- 8df45c9a13f0b538: 베타 필드이다.
- 235950f31815a706: 알파 필드이다.
io.k8s.api.resource.v1.DeviceClassSpec/selectors:
- ac49a06a96c69332: 이 클래스를 통해 클레임되는 장치는 각 셀렉터를 모두 충족해야 한다.
io.k8s.api.resource.v1.DeviceConstraint:
- 7d74f5b2341d7ccb: DeviceConstraint에는 Requests 외에 정확히 하나의 필드가 설정되어야 한다.
io.k8s.api.resource.v1.DeviceConstraint/distinctAttribute:
- 8c1c28025469dfdf: DistinctAttribute는 해당하는 모든 장치에 이 속성이 있고, 그 타입과 값이 장치마다 고유할 것을 요구한다.
- 68f3c06c8be5a7c7: DRAListTypeAttributes 기능 게이트가 활성화되면 비교에 집합의 의미 체계가 사용되어(즉, 요소의 순서와 중복은 무시된다), 값이 목록인 속성은 어느 두 장치 사이에서도 서로 겹치지 않아야 한다.
  1abc104cfa2b5fbd: 스칼라 값은 하위 호환성을 위해 요소가 하나인 집합으로 취급된다.
- e8f77a0f15c95dbc: MatchAttribute의 반대로 동작한다.
- dc0c59e95b6925b9: 이 제약 조건은 속성 수준에서 서로 구별되도록 보장하여 여러 요청이 같은 장치에 할당되지 않게 하는 데 사용된다.
- 559e9a22b4ac230c: 리소스 요청을 별개의 물리 장치로 충족해야 하는 상황에 유용하다.
  ecce155478eff039: 예를 들어 컨테이너가 서로 다른 두 물리 NIC에서 할당되어야 하는 네트워크 인터페이스 두 개를 요청하는 경우이다.
io.k8s.api.resource.v1.DeviceConstraint/matchAttribute:
- 6312f1be69280038: MatchAttribute는 해당하는 모든 장치에 이 속성이 있고, 그 타입과 값이 장치 간에 모두 같을 것을 요구한다.
- a66ca47014fdf11a: 예를 들어 "dra.example.com/numa"(가상의 예이다!)를 지정하면 같은 NUMA 노드에 있는 장치만 선택된다.
  0f729a1fae68ad84: 그 속성이 없는 장치는 선택되지 않는다.
  779e3085a19bdc52: 타입은 속성 명세의 일부이므로 모든 장치가 이 속성에 같은 타입의 값을 사용해야 하지만, 그렇지 않은 장치가 있으면 그 장치도 선택되지 않는다.
- 8c58eeb2618b0c12: DRAListTypeAttributes 기능 게이트가 활성화되면 비교에 집합의 의미 체계가 사용되어(즉, 요소의 순서와 중복은 무시된다), 값이 목록인 속성은 모든 장치에 걸친 교집합이 비어 있지 않을 때 일치한다.
  f687d2c44c66564e: 스칼라 값은 하위 호환성을 위해 요소가 하나인 목록으로 취급된다.
- 99d19cbb51a25344: 도메인 한정자를 포함해야 한다.
io.k8s.api.resource.v1.DeviceConstraint/requests:
- 704ea1137edaa95b: Requests는 이 클레임에서 이 제약 조건을 함께 충족해야 하는 하나 이상의 요청의 목록이다.
  f2436595e8f26468: 한 요청이 여러 장치로 충족되면 그 장치가 모두 제약 조건을 충족해야 한다.
  8ff67053b53a3f52: 지정하지 않으면 이 제약 조건은 이 클레임의 모든 요청에 적용된다.
- c25d5d82019fd631: 하위 요청에 대한 참조는 주 요청의 이름을 포함해야 하며, <main request>[/<subrequest>] 형식으로 하위 요청을 포함할 수 있다.
  d7a17e70e92a2cb6: 주 요청만 주어지면 제약 조건은 모든 하위 요청에 적용된다.
io.k8s.api.resource.v1.DeviceCounterConsumption:
- d8acb2778c6c9d9a: DeviceCounterConsumption은 장치가 CounterSet에서 소비할 카운터의 집합을 정의한다.
io.k8s.api.resource.v1.DeviceCounterConsumption/counterSet:
- a4bc32c70cf14f38: CounterSet은 정의된 카운터를 가져와 소비할 집합의 이름이다.
io.k8s.api.resource.v1.DeviceCounterConsumption/counters:
- b7478811e5671939: Counters는 장치가 소비할 카운터를 정의한다.
io.k8s.api.resource.v1.DeviceRequest:
- bc919ad8dddda3a9: DeviceRequest는 클레임에 필요한 장치에 대한 요청이다.
  adc7aa2383b3911d: 일반적으로 장치 같은 단일 리소스에 대한 요청이지만, 동일한 장치 여러 개를 요청할 수도 있다.
  59b962aedf480ab1: FirstAvailable을 사용하면 우선순위가 매겨진 요청 목록을 제공할 수도 있다.
io.k8s.api.resource.v1.DeviceRequest/exactly:
- 9c6ddaaffdb2ee6f: Exactly는 요청이 충족되려면 정확히 만족해야 하는 단일 요청의 세부 사항을 지정한다.
- eaaf4beb15a2e831: Exactly와 FirstAvailable 중 하나를 설정해야 한다.
io.k8s.api.resource.v1.DeviceRequest/firstAvailable:
- c617c1a172482746: FirstAvailable은 하위 요청을 담으며, 스케줄러는 그중 정확히 하나를 선택한다.
  9a7b2c2d679310fb: 스케줄러는 여기에 나열된 순서대로 하위 요청을 충족하려고 시도한다.
  8791edd53bce7a47: 따라서 목록에 항목이 두 개 있으면, 스케줄러는 첫 번째 항목을 사용할 수 없다고 판단한 경우에만 두 번째 항목을 확인한다.
- 3e3c7e7154f09aea: DRA는 아직 점수 산정을 구현하지 않았으므로, 스케줄러는 클레임의 모든 요청을 충족하는 첫 번째 장치 집합을 선택한다.
  38e8fdf7d6c42657: 그리고 요구 사항을 둘 이상의 노드에서 충족할 수 있으면 다른 스케줄링 기능이 어느 노드를 선택할지 결정한다.
  ec5d3de330367a1d: 즉, 클레임에 할당된 장치 집합이 클러스터에서 사용 가능한 최적의 집합이 아닐 수도 있다.
  7444e66b3aad87a0: 점수 산정은 나중에 구현될 예정이다.
io.k8s.api.resource.v1.DeviceRequest/name:
- 95482c5bec36d2bb: Name은 pod.spec.containers[].resources.claims 항목과 클레임의 제약 조건에서 이 요청을 참조하는 데 사용할 수 있다.
- ebff9d29f4e1c8d9: Exactly 필드가 설정된 경우 DeviceRequest의 이름을 사용한 참조는 요청을 고유하게 식별한다.
  20acc72621af168a: FirstAvailable 필드가 설정된 경우 DeviceRequest의 이름에 대한 참조는 스케줄러가 어떤 하위 요청을 선택하든 그 하위 요청과 일치한다.
- fcb2f8af87884113: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult:
- 20f61591716c4e7d: DeviceRequestAllocationResult는 요청 하나에 대한 할당 결과를 담는다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/adminAccess:
- ad197f92d5d25185: AdminAccess는 이 장치가 관리자 접근용으로 할당되었음을 나타낸다.
  4771c84e51775e2f: 모드의 정의는 해당 요청 필드를 참고한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/bindingConditions:
- aab0f84fb92a8f07: BindingConditions는 할당 시점에 해당 ResourceSlice에 있던 BindingConditions의 사본을 담는다.
- fe0be9f0fecdbc43: 베타 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
- 91ec1c1cab1256bf: 알파 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/bindingFailureConditions:
- e02fd00c828fe8a4: BindingFailureConditions는 할당 시점에 해당 ResourceSlice에 있던 BindingFailureConditions의 사본을 담는다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/consumedCapacity:
- d00e4baa9e596827: ConsumedCapacity는 클레임 요청의 일부로 장치별로 소비된 용량을 추적한다.
  a76ef1382378bdf4: 소비량은 요청량과 다를 수 있으며, 해당하는 경우 장치의 requestPolicy에 따라 가장 가까운 유효한 값으로 올림된다(즉, 요청량보다 적을 수 없다).
- 3b7b400d8f083197: 각 장치의 총 소비 용량은 DeviceCapacity의 Value를 초과해서는 안 된다.
- 66c9c2e8dbd7d034: 이 필드는 다중 할당을 허용하는 장치에 대해서만 채워진다.
  1f61e55f163d58a6: 소비량이 0이더라도 모든 용량 항목이 포함된다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/request:
- 3a54267b0b51956c: Request는 이 장치가 할당되게 한 클레임 내 요청의 이름이다.
  6c9c01111db9bd6e: DeviceRequest의 firstAvailable 목록에 있는 하위 요청을 참조하는 경우, 이 필드는 <main request>/<subrequest> 형식으로 주 요청의 이름과 하위 요청의 이름을 모두 포함해야 한다.
- 4d7ff9ca6159862b: 요청 하나에 여러 장치가 할당되었을 수 있다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/shareID:
- 7942a4265747a883: ShareID는 장치의 개별 할당 몫을 고유하게 식별하며, 장치가 동시 다중 할당을 지원할 때 사용된다.
  458b23d5ef8a5f5f: 같은 장치에 동시에 존재하는 몫을 구별하는 추가 맵 키 역할을 한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/tolerations:
- c5dacf8f9c08ed1b: 장치가 할당된 시점에 요청에 지정되어 있던 모든 톨러레이션의 사본이다.
io.k8s.api.resource.v1.DeviceSelector:
- ef62b95634a8ffc3: DeviceSelector에는 정확히 하나의 필드가 설정되어야 한다.
io.k8s.api.resource.v1.DeviceSelector/cel:
- 5d0382affe19a634: CEL은 장치를 선택하기 위한 CEL 표현식을 담는다.
io.k8s.api.resource.v1.DeviceSubRequest:
- c06e77587e3a5bb8: DeviceSubRequest는 claim.spec.devices.requests[].firstAvailable 배열에 제공되는 장치 요청을 기술한다.
  b0220d8db481559c: 각각은 일반적으로 장치 같은 단일 리소스에 대한 요청이지만, 동일한 장치 여러 개를 요청할 수도 있다.
- 994096cacd0c5475: DeviceSubRequest는 ExactDeviceRequest와 비슷하지만, AdminAccess 필드는 특정 장치를 요청할 때만 지원되므로 노출하지 않는다.
io.k8s.api.resource.v1.DeviceSubRequest/allocationMode:
- 51aca5ec8e7bedfc: AllocationMode와 관련 필드는 이 하위 요청을 충족하기 위해 장치를 할당하는 방법을 정의한다.
  e6e3ac5fdbb6e27d: '지원되는 값은 다음과 같다:'
- d363b7535c10f3d7: 'All: 풀에서 일치하는 모든 장치에 대한 하위 요청이다.'
  b6ceb491417d20ab: adminAccess를 요청하지 않는 한, 일부 장치가 이미 할당되어 있으면 할당은 실패한다.
- cefca4127c4aed8f: AllocationMode를 지정하지 않으면 기본 모드는 ExactCount이다.
  584acbd5e9974c71: 모드가 ExactCount이고 count를 지정하지 않으면 기본 개수는 1이다.
  1cf50a7438dc8275: 그 밖의 모든 하위 요청은 이 필드를 지정해야 한다.
io.k8s.api.resource.v1.DeviceSubRequest/deviceClassName:
- cb37337cb8e1e8fd: DeviceClassName은 특정 DeviceClass를 참조하며, 그 클래스는 이 하위 요청이 상속할 추가 구성과 셀렉터를 정의할 수 있다.
- 6a5b81966876bcb8: 클래스는 필수이다.
  3581405e3f37ccaa: 어떤 클래스를 사용할 수 있는지는 클러스터에 따라 다르다.
io.k8s.api.resource.v1.DeviceSubRequest/name:
- 2ee0e47acac2ce51: Name은 클레임의 제약 조건 목록이나 구성 목록에서 이 하위 요청을 참조하는 데 사용할 수 있다.
  75521e96e09e4592: 참조는 <main request>/<subrequest> 형식을 사용해야 한다.
io.k8s.api.resource.v1.DeviceSubRequest/selectors:
- 4b2c9f9928fc55ec: Selectors는 특정 장치가 이 하위 요청의 후보로 고려되기 위해 충족해야 하는 기준을 정의한다.
  56969f39f3d8bd7f: 장치가 고려되려면 모든 셀렉터를 충족해야 한다.
io.k8s.api.resource.v1.DeviceToleration:
- 03e1bb8e3289ce77: 이 DeviceToleration이 연결된 ResourceClaim은 일치 연산자 <operator> 기준으로 <key,value,effect> 세 요소와 일치하는 모든 테인트를 허용한다.
io.k8s.api.resource.v1.DeviceToleration/effect:
- c8f32cf4878d9ae9: Effect는 일치해야 할 테인트 효과를 나타낸다.
  af81b7a138fbe6df: 비어 있으면 모든 테인트 효과와 일치함을 의미한다.
  6b7d3283869b45bd: 지정하는 경우 허용 값은 NoSchedule과 NoExecute이다.
io.k8s.api.resource.v1.DeviceToleration/key:
- 320ed4e1ab80438e: Key는 톨러레이션이 적용되는 테인트 키이다.
  97f20e111ae34b8b: 비어 있으면 모든 테인트 키와 일치함을 의미한다.
  ef352861dc0466d6: 키가 비어 있으면 연산자는 Exists여야 하며, 이 조합은 모든 값 및 모든 키와 일치함을 의미한다.
  588c4c6d781ea1f6: 레이블 이름이어야 한다.
io.k8s.api.resource.v1.DeviceToleration/operator:
- 28009f179f9a3aac: Operator는 키와 값의 관계를 나타낸다.
  956e236db9d37877: 유효한 연산자는 Exists와 Equal이다.
  4b0398b9692b9581: 기본값은 Equal이다.
  dff7454e7a8633c5: Exists는 값에 대한 와일드카드와 같으므로, ResourceClaim이 특정 범주의 모든 테인트를 허용할 수 있다.
io.k8s.api.resource.v1.DeviceToleration/tolerationSeconds:
- d28d85eba27396a0: TolerationSeconds는 톨러레이션(효과가 NoExecute여야 하며, 그렇지 않으면 이 필드는 무시된다)이 테인트를 허용하는 기간을 나타낸다.
  1a6fbe098347d9b0: 기본적으로는 설정되지 않으며, 이는 테인트를 영구히 허용함(축출하지 않음)을 의미한다.
  f8ce50ec4357dfca: 0과 음수 값은 시스템이 0(즉시 축출)으로 취급한다.
  14207c9dea3084a3: 0보다 크면 파드를 축출해야 하는 시각은 <time when taint was adedd> + <toleration seconds> 식으로 계산된다.
io.k8s.api.resource.v1.DeviceToleration/value:
- 117c55692c9b8618: Value는 톨러레이션과 일치하는 테인트 값이다.
  d6974489f758ac56: 연산자가 Exists이면 값은 비어 있어야 하고, 그렇지 않으면 일반 문자열이다.
  af5d2083338d9d0d: 레이블 값이어야 한다.
io.k8s.api.resource.v1.ExactDeviceRequest:
- cacd6d5f1c83e445: ExactDeviceRequest는 하나 이상의 동일한 장치에 대한 요청이다.
io.k8s.api.resource.v1.ExactDeviceRequest/adminAccess:
- 6b6d6c7126ed70d4: AdminAccess는 이 클레임이 장치에 대한 관리자 접근용 클레임임을 나타낸다.
  9d99ea1da33b1796: AdminAccess가 있는 클레임은 장치의 모니터링이나 그 밖의 관리 서비스에 사용될 것으로 예상된다.
  dbac4bf84e258af0: 이러한 클레임은 접근 모드 및 모든 리소스 할당과 관련하여 그 장치에 대한 일반 클레임을 모두 무시한다.
- 936f5dbe031c53a9: 이 필드를 설정하지 않거나 false로 설정하면 관리자 접근이 비활성화되고, 그렇지 않으면 활성화된다.
io.k8s.api.resource.v1.ExactDeviceRequest/allocationMode:
- 6905964b6d36d8b9: AllocationMode와 관련 필드는 이 요청을 충족하기 위해 장치를 할당하는 방법을 정의한다.
  eb554e3e44d02e41: '지원되는 값은 다음과 같다:'
- 8a41f756b894089a: 'ExactCount: 특정 개수의 장치에 대한 요청이다.'
  23e43555871019a3: 기본값이다.
  da93c90a3b4d41f6: 정확한 개수는 count 필드에 제공한다.
- 2b659482286eb815: 'All: 풀에서 일치하는 모든 장치에 대한 요청이다.'
  d34e4ddbef4d0503: 할당이 성공하려면 노드에 장치가 적어도 하나 있어야 한다.
  6dbcb4a765254252: adminAccess를 요청하지 않는 한, 일부 장치가 이미 할당되어 있으면 할당은 실패한다.
- cefca4127c4aed8f: AllocationMode를 지정하지 않으면 기본 모드는 ExactCount이다.
  584acbd5e9974c71: 모드가 ExactCount이고 count를 지정하지 않으면 기본 개수는 1이다.
  a8c35714f3f8cb1f: 그 밖의 모든 요청은 이 필드를 지정해야 한다.
- 180f04226edb6e50: 앞으로 모드가 더 추가될 수 있다.
  f84278458dd95538: 클라이언트는 알 수 없는 모드가 있는 요청의 처리를 거부해야 한다.
io.k8s.api.resource.v1.ExactDeviceRequest/capacity:
- 64bf87cc1998914b: Capacity는 각 용량에 대한 리소스 요구 사항을 정의한다.
- d48eb29c6f1f2817: 이 필드를 설정하지 않았고 장치가 다중 할당을 지원하면, requestPolicy에 따라 각 용량에 기본값이 적용된다.
  364f4fa2bae76b98: requestPolicy가 없는 용량의 기본값은 전체 용량 값이다.
- fb0859b9c852b51b: 각 장치 할당에 적용된다.
  3e5a00948ec8dde2: Count > 1이면, 요구 사항을 충족하는 장치가 충분하지 않을 때 요청이 실패한다.
  ac991c2eb9683ef9: AllocationMode가 All로 설정되어 있으면, 그 밖의 면에서 요청과 일치하고 이 용량을 요청량 이상(>=)의 값으로 가지고 있지만 이 요청에 할당할 수 없는 장치가 있을 때 요청이 실패한다.
io.k8s.api.resource.v1.ExactDeviceRequest/count:
- 04cb7701c6659eaa: Count는 개수 모드가 "ExactCount"인 경우에만 사용된다.
  00093015090deef0: 0보다 커야 한다.
  6402cc051d9a2bb4: AllocationMode가 ExactCount이고 이 필드를 지정하지 않으면 기본값은 1이다.
io.k8s.api.resource.v1.ExactDeviceRequest/deviceClassName:
- eaa909b0ded3f730: DeviceClassName은 특정 DeviceClass를 참조하며, 그 클래스는 이 요청이 상속할 추가 구성과 셀렉터를 정의할 수 있다.
- 2bb0684e41326b43: DeviceClassName은 필수이다.
- b3927e54ab8c17df: 관리자는 이를 이용하여, 허용된 장치에 대한 셀렉터가 있는 클래스만 설치함으로써 요청할 수 있는 장치를 제한할 수 있다.
  a870218ece4bd14e: 사용자가 제한 없이 무엇이든 자유롭게 요청해도 된다면, 관리자는 사용자가 참조할 빈 DeviceClass를 생성할 수 있다.
io.k8s.api.resource.v1.ExactDeviceRequest/selectors:
- 8e18517b2a058b4e: Selectors는 특정 장치가 이 요청의 후보로 고려되기 위해 충족해야 하는 기준을 정의한다.
  1b405f8268f16d46: 장치가 고려되려면 모든 셀렉터를 충족해야 한다.
io.k8s.api.resource.v1.ExactDeviceRequest/tolerations:
- 6983fdb8f811bef5: 지정한 경우, 요청의 톨러레이션이다.
- a8bb08c045208126: NoSchedule 효과의 테인트가 있는 장치를 할당하려면 그 효과에 대한 톨러레이션이 필요하다.
  a6dffd966e2684da: NoExecute도 마찬가지이다.
- 29c208786417a92b: 또한 할당된 장치 중 어느 하나에라도 할당 후에 NoExecute 테인트가 추가되고 그 효과가 허용되지 않으면, ResourceClaim을 사용하는 모든 파드는 축출을 위해 삭제된다.
  192741a867e1e542: 이렇게 테인트가 추가된 장치가 클레임에 있는 동안 스케줄러는 새 파드가 클레임을 예약하지 못하게 한다.
  34fa45650099730e: 모든 파드가 축출되면 클레임은 할당 해제된다.
- 65142f94cd25acf8: 톨러레이션의 최대 개수는 16이다.
- 66a925afae90210a: 베타 필드이며 DRADeviceTaints 기능 게이트를 활성화해야 한다.
- 8e180a4bef9b2ba3: 알파 필드이며 DRADeviceTaints 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1.NetworkDeviceData:
- f8faec9779cfc98f: NetworkDeviceData는 할당된 장치의 네트워크 관련 세부 정보를 제공한다.
  2c0810fed868d72f: 이 정보는 네트워크 컨텍스트 안에서 장치를 구성하거나 식별하기 위해 드라이버나 다른 컴포넌트가 채울 수 있다.
io.k8s.api.resource.v1.NetworkDeviceData/hardwareAddress:
- da0834c65dca201f: 'HardwareAddress는 장치에 있는 네트워크 인터페이스의 하드웨어 주소(예: MAC 주소)를 나타낸다.'
- 1fd4df3567c28451: 128바이트보다 길어서는 안 된다.
- 98088ad5434284d9: 128자보다 길어서는 안 된다.
io.k8s.api.resource.v1.NetworkDeviceData/interfaceName:
- 151692dedcf8ed9d: InterfaceName은 할당된 장치와 연관된 네트워크 인터페이스의 이름을 지정한다.
  8dcb9c643a05e6d0: 파드에 구성되는 물리 또는 가상 네트워크 인터페이스의 이름일 수 있다.
- 9820be6b00e7058c: 256바이트보다 길어서는 안 된다.
- 279a6ec41a0c9e6f: 256자보다 길어서는 안 된다.
io.k8s.api.resource.v1.NetworkDeviceData/ips:
- f285fff54026ea7d: IPs는 장치의 네트워크 인터페이스에 할당된 네트워크 주소를 나열한다.
  0e15f4b136afd7d1: IPv4 주소와 IPv6 주소를 모두 포함할 수 있다.
  e9736fe4c17a234c: IP는 주소와 그에 연관된 서브넷 마스크를 모두 포함하는 CIDR 표기법으로 나타낸다.
  8a0e7b77c2af0b1e: '예: IPv4의 경우 "192.0.2.5/24", IPv6의 경우 "2001:db8::5/64".'
io.k8s.api.resource.v1.NodeAllocatableResourceMapping:
- 8c182727d3d9436d: NodeAllocatableResourceMapping은 요청된 DRA 장치/용량 단위를 노드에서 할당 가능한 리소스의 해당 수량으로 변환하는 방법을 정의한다.
io.k8s.api.resource.v1.NodeAllocatableResourceMapping/allocationMultiplier:
- 640ce1baa1bb3ba3: AllocationMultiplier는 클레임에서 할당된 장치 수 또는 할당된 용량에 곱하는 계수로 사용된다.
  50c1a563c240c9ca: 지정하지 않으면 기본값은 1이다.
  56fb5b6c3d5d2be7: 이 필드가 사용되는 방식은 `capacityKey`의 설정 여부에 따라서도 달라진다.
- 3248a3d5e184e99d: '`capacityKey`가 설정되지 않은 경우: `allocationMultiplier`는 클레임에 할당된 장치 수에 곱해진다.'
  27773bb935bbbce7: a.
  a74f15fcf82a0d9e: '각 CPU 코어를 장치로 나타내는 DRA 드라이버는 `nodeAllocatableResourceMappings`에 {ResourceName: "cpu", allocationMultiplier: "2"} 항목을 둔다.'
  789b261c5d61ef7a: 클레임에 장치 4개가 할당되면 CPU 4 * 2개가 할당된 것으로 간주되어 노드의 용량에서 차감된다.
  4778d3223c945e2c: b.
  c19b3f8140e77b53: 'GPU 할당마다 추가 노드 메모리가 필요한 GPU 장치는 {ResourceName: "memory", allocationMultiplier: "2Gi"} 항목을 둔다.'
  ef9d68cfd9313cef: 할당된 이 유형의 GPU 장치 인스턴스는 각각 메모리 2Gi를 차지하는 것으로 계산된다.
- 390388120734ffec: '`capacityKey`가 설정된 경우: `allocationMultiplier`는 그 용량의 소비량과 곱해진다.'
  8f6f4bf494458503: 노드에서 할당 가능한 리소스의 최종 양은 `consumedCapacity[capacityKey]` * `allocationMultiplier`이다.
  a2b4b2bce38225d9: '예를 들어 장치의 용량 "dra.example.com/cores"가 소비되고 각 "core"가 "cpu" 2개를 제공하면 매핑은 다음과 같다: {ResourceName: "cpu", capacityKey: "dra.example.com/cores", allocationMultiplier: "2"}.'
  75e32733f944e1a6: 클레임이 "dra.example.com/cores" 8개를 소비하면 CPU 점유량은 8 * 2 = 16이다.
io.k8s.api.resource.v1.NodeAllocatableResourceMapping/capacityKey:
- be50b7c89fbb0744: CapacityKey는 `spec.devices[*].capacity` 맵에 키로 정의된 용량 이름을 참조한다.
  12fae7f46200114a: 이 필드를 설정하면 (특정 클레임 할당의) `status.allocation.devices.results[*].consumedCapacity` 맵에서 이 키와 연관된 값이 노드에서 할당 가능한 리소스의 기준 수량을 결정한다.
  c30bfa2875c1f927: '`allocationMultiplier`도 설정되어 있으면 기준 수량과 곱해진다.'
  679f1f07ae81c96d: '예를 들어 `spec.devices[*].capacity`에 "dra.example.com/memory": "128Gi" 항목이 있고 이 필드가 "dra.example.com/memory"로 설정되어 있으면, { "dra.example.com/memory": "4Gi" }를 소비하는 클레임 할당의 경우 노드에서 할당 가능한 리소스 매핑의 기준 수량은 "4Gi"가 되며, `allocationMultiplier`는 생략하거나 "1"로 설정해야 한다.'
io.k8s.api.resource.v1.OpaqueDeviceConfiguration:
- 62e95f810a06fad8: OpaqueDeviceConfiguration은 드라이버의 구성 파라미터를 드라이버 벤더가 정의한 형식으로 담는다.
io.k8s.api.resource.v1.OpaqueDeviceConfiguration/driver:
- 364b08bd9719b505: Driver는 이 구성 파라미터를 어느 kubelet 플러그인에 전달해야 하는지 결정하는 데 사용된다.
- 8157af7f21b305f3: 드라이버 개발자가 제공하는 어드미션 정책은 이 값을 사용하여 파라미터를 검증해야 하는지 결정할 수 있다.
- e1ab8e5346876092: DNS 서브도메인이어야 하며, 드라이버의 벤더가 소유한 DNS 도메인으로 끝나는 것이 좋다.
  71f5debef2fa8631: 소문자만 사용하는 것이 좋다.
io.k8s.api.resource.v1.OpaqueDeviceConfiguration/parameters:
- f5a164f262cf3956: Parameters는 임의의 데이터를 담을 수 있다.
  9cebf28145dadc50: 검증과 버전 관리는 드라이버 개발자의 책임이다.
  08883673deacbfe3: 일반적으로 여기에는 자체 식별 정보와 버전(쿠버네티스 타입의 경우 "kind" + "apiVersion"), 그리고 서로 다른 버전 간의 변환이 포함된다.
- 52284d875ae18db2: 원시 데이터의 길이는 10 Ki 이하여야 한다.
io.k8s.api.resource.v1.ResourceClaim:
- e140a5da19010935: ResourceClaim은 워크로드가 사용할 클러스터의 리소스에 대한 접근 요청을 기술한다.
  517402291126f61c: 예를 들어 워크로드에 특정 속성을 가진 가속기 장치가 필요하면 그 요청을 이 방식으로 표현한다.
  5d310282cfdeb2db: status 부분은 이 클레임이 충족되었는지와 구체적으로 어떤 리소스가 할당되었는지를 추적한다.
io.k8s.api.resource.v1.ResourceClaim/spec:
- 0c91e521c095ef75: Spec은 무엇을 요청하는지와 이를 구성하는 방법을 기술한다.
  7d3e4c434f852cbc: 명세는 변경할 수 없다.
io.k8s.api.resource.v1.ResourceClaim/status:
- 2d08d605437fd1ec: Status는 클레임을 사용할 준비가 되었는지와 무엇이 할당되었는지를 기술한다.
io.k8s.api.resource.v1.ResourceClaimConsumerReference:
- f0566ac1f7486f17: ResourceClaimConsumerReference는 ResourceClaim의 소비자를 찾기에 충분한 정보를 담는다.
  c36bd248866947f0: 클레임을 사용하는 쪽은 ResourceClaim과 같은 네임스페이스에 있는 리소스여야 한다.
io.k8s.api.resource.v1.ResourceClaimConsumerReference/apiGroup:
- 63c837f52aaa2eb2: APIGroup은 참조되는 리소스의 그룹이다.
  1ed8c34e0b6ac2a3: 코어 API의 경우 비어 있다.
  c956c94844a933a1: 리소스를 생성할 때 사용하는 APIVersion의 그룹과 일치한다.
io.k8s.api.resource.v1.ResourceClaimConsumerReference/resource:
- 3f73c96b0974b13b: 'Resource는 참조되는 리소스의 타입이다(예: "pods").'
io.k8s.api.resource.v1.ResourceClaimConsumerReference/uid:
- b8d5c6c1c4dbf494: UID는 리소스의 인스턴스를 정확히 하나 식별한다.
io.k8s.api.resource.v1.ResourceClaimList:
- 1b263c76bf150b80: ResourceClaimList는 클레임의 컬렉션이다.
io.k8s.api.resource.v1.ResourceClaimList/items:
- 3c27226517f39d8a: Items는 리소스 클레임의 목록이다.
io.k8s.api.resource.v1.ResourceClaimSpec:
- 33496e8701c7d261: ResourceClaimSpec은 ResourceClaim에서 무엇을 요청하는지와 이를 구성하는 방법을 정의한다.
io.k8s.api.resource.v1.ResourceClaimSpec/devices:
- 2e6cb6fd3e410f64: Devices는 장치를 요청하는 방법을 정의한다.
io.k8s.api.resource.v1.ResourceClaimStatus:
- ea3cd75d846ce6b4: ResourceClaimStatus는 리소스가 할당되었는지와 그 결과가 무엇인지를 추적한다.
io.k8s.api.resource.v1.ResourceClaimStatus/allocation:
- 0b6197cc43601f6a: Allocation은 클레임이 성공적으로 할당되면 설정된다.
io.k8s.api.resource.v1.ResourceClaimStatus/devices:
- c9712d5e4b5a6734: Devices는 이 클레임에 할당된 각 장치에 대해 드라이버가 보고한 상태를 담는다.
  8b88ffe858841cba: 드라이버 고유의 정보가 포함될 수 있다.
  e991b6890c87401b: 항목은 각각의 드라이버가 소유한다.
io.k8s.api.resource.v1.ResourceClaimStatus/reservedFor:
- 7a89678c134627c0: ReservedFor는 현재 어떤 엔터티가 클레임을 사용하도록 허용되었는지 나타낸다.
  953142b93e02de24: 자신을 위해 예약되지 않은 ResourceClaim을 참조하는 파드는 시작되지 않는다.
  d3bd6500ead00ff9: 사용 중이거나, 예약되어 있어서 사용 중일 수 있는 클레임은 할당 해제되어서는 안 된다.
- 47c4bc3eb327abb1: 스케줄러 인스턴스가 여러 개인 클러스터에서는 서로 다른 스케줄러가 두 파드를 동시에 스케줄링할 수 있다.
  90634a34e0c32078: 두 파드가 이미 최대 소비자 수에 도달한 같은 ResourceClaim을 참조하면 파드 하나만 스케줄링될 수 있다.
- 3ea584863e6ad189: 두 스케줄러 모두 자신의 파드를 claim.status.reservedFor 필드에 추가하려고 시도하지만, API 서버에 먼저 도달한 업데이트만 저장된다.
  f2f86f643adaa373: 다른 업데이트는 오류와 함께 실패하며, 그 업데이트를 보낸 스케줄러는 파드를 큐에 다시 넣고 ResourceClaim을 다시 사용할 수 있게 될 때까지 기다려야 함을 알게 된다.
- 053478b1ae31218e: 이러한 예약은 최대 256개까지 있을 수 있다.
  f9a73131f26e1bb8: 이 수는 앞으로 늘어날 수는 있지만 줄어들지는 않는다.
io.k8s.api.resource.v1.ResourceClaimTemplate:
- 07f85aaa0b62e283: ResourceClaimTemplate은 ResourceClaim 오브젝트를 생성하는 데 사용된다.
io.k8s.api.resource.v1.ResourceClaimTemplate/spec:
- 1f6fc27d7a0b999e: 생성될 ResourceClaim을 기술한다.
- a5c6a5667f7fecf5: 이 필드는 변경할 수 없다.
  b32cb535c70186b9: ResourceClaim은 필요할 때 컨트롤 플레인이 파드를 위해 생성하며, 그 후에는 더 이상 업데이트되지 않는다.
io.k8s.api.resource.v1.ResourceClaimTemplateList:
- 00ee4391998e9536: ResourceClaimTemplateList는 클레임 템플릿의 컬렉션이다.
io.k8s.api.resource.v1.ResourceClaimTemplateList/items:
- 7f4be884be9768b8: Items는 리소스 클레임 템플릿의 목록이다.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec:
- 20cafc34db5179b6: ResourceClaimTemplateSpec은 ResourceClaim의 메타데이터와 필드를 담는다.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec/metadata:
- 87748dc2dac25970: ObjectMeta는 ResourceClaim을 생성할 때 그 안에 복사될 레이블과 어노테이션을 담을 수 있다.
  5ccdfa28fb04d1fc: 다른 필드는 허용되지 않으며 검증 중에 거부된다.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec/spec:
- 79d414f4c374c205: ResourceClaim의 명세이다.
  ccd7250029abf299: 전체 내용이 이 템플릿에서 생성되는 ResourceClaim에 그대로 복사된다.
  826e5fb6244d758b: ResourceClaim에서와 같은 필드가 여기서도 유효하다.
io.k8s.api.resource.v1.ResourcePool:
- d3370d1befbaabf4: ResourcePool은 ResourceSlice가 속한 풀을 기술한다.
io.k8s.api.resource.v1.ResourcePool/generation:
- 695359ae4d9e0489: Generation은 시간에 따른 풀의 변경을 추적한다.
  05d29e28e2fcd3ff: 드라이버는 풀에 있는 하나 이상의 리소스에 대해 무언가를 변경할 때마다 그 풀에 속한 모든 ResourceSlice의 세대를 변경해야 한다.
  7ee059548f0723b8: ResourceSlice의 소비자는 세대 번호가 가장 높은 풀의 리소스만 고려해야 한다.
  c2b5f199ee989c92: 세대는 드라이버가 재설정할 수 있으며, 풀의 모든 ResourceSlice가 그에 일치하도록 업데이트되거나 삭제된다면 소비자에게는 문제가 없을 것이다.
- cc2cb0ca63d4cde8: 이 메커니즘을 ResourceSliceCount와 함께 사용하면, 소비자는 여러 ResourceSlice로 구성되어 있으면서 불완전한 상태인 풀을 감지할 수 있다.
io.k8s.api.resource.v1.ResourcePool/name:
- 16ddc11192f69efe: Name은 풀을 식별하는 데 사용된다.
  3b54bbe97225264d: 노드 로컬 장치에서는 노드 이름인 경우가 많지만, 필수는 아니다.
- b99d7cde305bbfad: 253자보다 길어서는 안 되며, 슬래시로 구분된 하나 이상의 DNS 서브도메인으로 구성되어야 한다.
  e92bca58d4de9153: 이 필드는 변경할 수 없다.
io.k8s.api.resource.v1.ResourcePool/resourceSliceCount:
- 9607a55dc16313f8: ResourceSliceCount는 이 세대 번호에서 풀에 있는 ResourceSlice의 총수이다.
  1d09544acb0e6e7a: 0보다 커야 한다.
- 3b9deafd0607dd7b: 소비자는 이 값을 사용하여 같은 풀에 속한 모든 ResourceSlice를 보았는지 확인할 수 있다.
io.k8s.api.resource.v1.ResourceSlice:
- b68652d29eada9e6: ResourceSlice는 공통 드라이버가 관리하는, 비슷한 리소스의 풀에 있는 하나 이상의 리소스를 나타낸다.
  014d0ca2c8044679: 풀은 둘 이상의 ResourceSlice에 걸쳐 있을 수 있으며, 정확히 몇 개의 ResourceSlice가 풀을 구성하는지는 드라이버가 결정한다.
- d932db7b06f4a1eb: 현재 지원되는 리소스는 속성과 용량이 있는 장치뿐이다.
  5b36163cb96c3e3d: 주어진 풀의 각 장치는 ResourceSlice의 수와 관계없이 고유한 이름을 가져야 한다.
  a290d952fb66ade7: 장치가 게시되는 ResourceSlice는 시간이 지나면서 바뀔 수 있다.
  1bb139903ed61776: 장치의 고유 식별자는 <driver name>, <pool name>, <device name> 튜플이다.
- 6fb8f56c33299d7a: 드라이버는 풀을 업데이트해야 할 때마다 pool.Spec.Pool.Generation 번호를 증가시키고, 모든 ResourceSlice를 그 새 번호와 새 리소스 정의로 업데이트한다.
  6b30f27852ee9104: 소비자는 세대 번호가 가장 높은 ResourceSlice만 사용하고 나머지는 모두 무시해야 한다.
- ce9632f5b0bfe59c: 풀에서 특정 기준과 일치하는 모든 리소스를 할당하거나 여러 대안 중에서 최선의 해를 찾을 때, 소비자는 풀에 있는 ResourceSlice의 수(각 ResourceSlice에 포함되어 있다)를 확인하여 자신이 보는 풀이 완전한지 판단해야 하며, 완전하지 않으면 드라이버가 풀 업데이트를 완료할 때까지 기다려야 한다.
- f993cbae91c0307c: 노드의 로컬 리소스가 아닌 경우에는 노드 이름이 설정되지 않는다.
  f23b9150cb7a0136: 대신 드라이버는 노드 셀렉터를 사용하여 장치를 어디에서 사용할 수 있는지 지정할 수 있다.
io.k8s.api.resource.v1.ResourceSlice/spec:
- 5bf06e713f3a4085: 드라이버가 게시한 정보를 담는다.
io.k8s.api.resource.v1.ResourceSliceList/items:
- cb5683f6da0eae99: Items는 ResourceSlice 리소스의 목록이다.
io.k8s.api.resource.v1.ResourceSliceSpec:
- 928dae719692bb7e: ResourceSliceSpec은 드라이버가 하나의 ResourceSlice에 게시한 정보를 담는다.
io.k8s.api.resource.v1.ResourceSliceSpec/allNodes:
- aad928a0fa51c6cf: AllNodes는 모든 노드가 풀의 리소스에 접근할 수 있음을 나타낸다.
- 73c6fe3e74bec3d3: NodeName, NodeSelector, AllNodes, PerDeviceNodeSelection 중 정확히 하나를 설정해야 한다.
io.k8s.api.resource.v1.ResourceSliceSpec/devices:
- 2c506fec48d83516: Devices는 이 풀에 있는 장치의 일부 또는 전부를 나열한다.
- 7b87a3e806d980c7: 항목이 128개를 넘어서는 안 된다.
  7ffd4e283c931bcf: 테인트를 사용하거나 카운터를 소비하는 장치가 하나라도 있으면 한도는 64이다.
- e129feb4a6372de2: ResourceSlice에는 Devices와 SharedCounters 중 하나만 설정할 수 있다.
io.k8s.api.resource.v1.ResourceSliceSpec/driver:
- ea13be25f1ee1072: Driver는 용량 정보를 제공하는 DRA 드라이버를 식별한다.
  3877eaf8b374220d: 필드 셀렉터를 사용하여 특정 드라이버 이름을 가진 ResourceSlice 오브젝트만 나열할 수 있다.
- e1ab8e5346876092: DNS 서브도메인이어야 하며, 드라이버의 벤더가 소유한 DNS 도메인으로 끝나는 것이 좋다.
  71f5debef2fa8631: 소문자만 사용하는 것이 좋다.
  c6f522ea931ddb8f: 이 필드는 변경할 수 없다.
io.k8s.api.resource.v1.ResourceSliceSpec/nodeName:
- cd3e65b4569cc410: NodeName은 이 풀의 리소스를 제공하는 노드를 식별한다.
  8840fd99cf4d2719: 필드 셀렉터를 사용하여 특정 노드에 속한 ResourceSlice 오브젝트만 나열할 수 있다.
- d072a02d0d5ebdbc: 이 필드는 노드의 접근을 노드 이름이 같은 ResourceSlice로 제한하는 데 사용할 수 있다.
  0351c069513974e8: 또한 어떤 기존 노드와 같은 유형의 새 노드를 추가하면 새 리소스도 사용 가능해질 수 있음을 오토스케일러에 알린다.
- 73c6fe3e74bec3d3: NodeName, NodeSelector, AllNodes, PerDeviceNodeSelection 중 정확히 하나를 설정해야 한다.
  a40185f719fd7398: 이 필드는 변경할 수 없다.
io.k8s.api.resource.v1.ResourceSliceSpec/nodeSelector:
- 8cffd31422bbed90: NodeSelector는 풀이 단일 노드로 제한되지 않을 때 어떤 노드가 그 풀의 리소스에 접근할 수 있는지 정의한다.
- c17af770c4f4c64f: 정확히 하나의 조건을 사용해야 한다.
io.k8s.api.resource.v1.ResourceSliceSpec/perDeviceNodeSelection:
- 12a013663f777f5b: PerDeviceNodeSelection은 노드에서 풀의 리소스로의 접근을 ResourceSlice 수준에서 설정하는지, 장치마다 설정하는지 정의한다.
  5d9878e347ec9e4b: true로 설정하면 ResourceSlice에 정의된 모든 장치가 이를 개별적으로 지정해야 한다.
io.k8s.api.resource.v1.ResourceSliceSpec/pool:
- 76eedd39fff285ae: Pool은 이 ResourceSlice가 속한 풀을 기술한다.
io.k8s.api.resource.v1.ResourceSliceSpec/sharedCounters:
- af313d6b602a4333: SharedCounters는 카운터 집합의 목록을 정의하며, 각 집합에는 이름과 사용 가능한 카운터의 목록이 있다.
- 7f59cdd3bb2b275f: 카운터 집합의 이름은 ResourcePool 안에서 고유해야 한다.
- 1ba6c8b143b41ce6: 카운터 집합의 최대 개수는 8이다.
io.k8s.api.resource.v1alpha3.DeviceTaint/timeAdded:
- 013a59f252871e72: TimeAdded는 테인트가 추가된 시각을 나타낸다.
  4b851e5511e46fe5: 설정하지 않으면 생성 또는 업데이트 중에 자동으로 추가된다.
io.k8s.api.resource.v1alpha3.PoolStatus:
- 4ff7fbb35ba58bca: PoolStatus는 단일 리소스 풀의 상태 정보를 담는다.
io.k8s.api.resource.v1alpha3.PoolStatus/allocatedDevices:
- 1fd240d647b5b799: AllocatedDevices는 현재 클레임에 할당된 장치의 수이다.
  57c9a7615d8bbb49: 값이 0이면 할당된 장치가 없음을 의미한다.
  b24e82ec8e277bef: validationError가 설정된 경우에는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/availableDevices:
- 808d25fcefab573a: AvailableDevices는 할당에 사용 가능한 장치의 수이다.
  ea8b5cb05cce1cee: TotalDevices - AllocatedDevices - UnavailableDevices와 같다.
  793c57c65f08f6ff: 값이 0이면 현재 사용 가능한 장치가 없음을 의미한다.
  95cee778f01af59f: validationError가 설정된 경우에는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/driver:
- cb213cc5729254b3: Driver는 이 풀의 DRA 드라이버 이름이다.
  9f67efe89dfa968b: 'DNS 서브도메인(예: "gpu.example.com")이어야 한다.'
io.k8s.api.resource.v1alpha3.PoolStatus/generation:
- b5b3108a720b5ccf: Generation은 이 풀의 모든 ResourceSlice에 걸쳐 관측된 풀 세대이다.
  53006bc47e8e105a: 최신 세대만 보고된다.
  c07629fff89c853d: 세대 롤아웃 중에 최신 세대의 슬라이스 중 아직 게시되지 않은 것이 있으면, 풀은 validationError가 있고 장치 수는 설정되지 않은 상태로 포함된다.
io.k8s.api.resource.v1alpha3.PoolStatus/nodeName:
- 97520909b7d34022: NodeName은 이 풀과 연관된 노드이다.
  e9d2c1bdf4637bf5: 생략되어 있으면 풀은 특정 노드와 연관되지 않는다.
  85c0cc2352c639cc: 유효한 DNS 서브도메인 이름(RFC1123)이어야 한다.
io.k8s.api.resource.v1alpha3.PoolStatus/poolName:
- dd1dfc0f33db63c1: PoolName은 풀의 이름이다.
  ca237326bf4e6b74: 유효한 리소스 풀 이름("/"로 구분된 DNS 서브도메인)이어야 한다.
io.k8s.api.resource.v1alpha3.PoolStatus/resourceSliceCount:
- 40eaae4340518a2a: ResourceSliceCount는 이 풀을 구성하는 ResourceSlice의 수이다.
  fdd76ef314828674: validationError가 설정된 경우에는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/totalDevices:
- 17ee42ab3688a381: TotalDevices는 모든 슬라이스에 걸쳐 풀에 있는 장치의 총수이다.
  d4e9e75b47c5b13b: 값이 0이면 풀에 장치가 없음을 의미한다.
  1d84886a052eada9: validationError가 설정된 경우에는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/unavailableDevices:
- 454b13846c096f64: UnavailableDevices는 할당되지는 않았지만 테인트나 그 밖의 조건 때문에 사용할 수 없는 장치의 수이다.
  2c3fe5efd8beef8b: 값이 0이면 할당되지 않은 모든 장치가 사용 가능함을 의미한다.
  df9119bb1fe08136: validationError가 설정된 경우에는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/validationError:
- 9c67b325d65c7e4b: 'ValidationError는 풀의 데이터를 완전히 검증할 수 없었을 때(예: 슬라이스 게시가 불완전한 경우) 설정된다.'
  e54124841b120643: 설정된 경우 장치 수 필드와 ResourceSliceCount는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest:
- 7f04b10c2e806a76: ResourcePoolStatusRequest는 제공된 필터에 따라 리소스 풀 상태의 일회성 계산을 트리거한다.
  94f9fc74db66f40a: 상태가 설정되면 요청은 완료된 것으로 간주되며 다시 처리되지 않는다.
  24cface3615a5709: 업데이트된 정보를 얻으려면 사용자는 요청을 삭제하고 다시 생성해야 한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest/spec:
- 09e7704cd13a8f23: Spec은 상태에 어떤 풀을 포함할지에 대한 필터를 정의한다.
  5a7478fd994b3e20: 명세는 한번 생성되면 변경할 수 없다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest/status:
- a076671764a48dff: 컨트롤러는 계산된 풀 상태로 Status를 채운다.
  ff66fb95720ef787: 상태가 nil이 아니면 요청은 완료된 것으로 간주되며 오브젝트 전체를 변경할 수 없게 된다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestList/items:
- 66ee7a11f7920f69: Items는 ResourcePoolStatusRequest 오브젝트의 목록이다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec:
- 9b77fa8997ed39cd: ResourcePoolStatusRequestSpec은 풀 상태 요청의 필터를 정의한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/driver:
- 87e85f500868c06b: Driver는 풀을 필터링할 DRA 드라이버 이름을 지정한다.
  d2cc94b8d28971b8: 이 드라이버의 ResourceSlice에 있는 풀만 포함된다.
  719b7117734c8302: 'DNS 서브도메인(예: "gpu.example.com")이어야 한다.'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/limit:
- 4a46f59fbb8b2663: Limit은 상태에 반환할 풀의 최대 수를 선택적으로 지정한다.
  c0e4a1302df8a1b9: 필터 기준과 일치하는 풀이 더 많으면 응답은 잘린다(즉, len(status.pools) < status.poolCount).
- fb66e906cae60729: '기본값: 100, 최솟값: 1, 최댓값: 1000'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/poolName:
- c38f851b3f938b23: PoolName은 특정 풀 이름으로 필터링하며 선택 사항이다.
  58f89765c82fdf28: 지정하지 않으면 지정된 드라이버의 모든 풀이 포함된다.
  b677b5ea04f0552e: 지정하는 경우 비어 있지 않은 유효한 리소스 풀 이름("/"로 구분된 DNS 서브도메인)이어야 한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus:
- a4f5d43a6148ad7d: ResourcePoolStatusRequestStatus는 계산된 풀 상태 정보를 담는다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/conditions:
- 87ab1ca4453fd5d7: Conditions는 요청의 상태에 대한 정보를 제공한다.
  f0f37506f7953c63: 상태가 채워질 때는 type=Complete 또는 type=Failed인 컨디션이 항상 설정된다.
- 7b47231ab3a33c58: '"Complete": 요청이 성공적으로 처리되었으면 True'
- 8d41d9540bd089cf: '"Failed": 요청을 처리할 수 없었으면 True'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/poolCount:
- 26fb75a476d99593: PoolCount는 잘림 여부와 관계없이 필터 기준과 일치한 풀의 총수이다.
  46cdc4d45355f336: 응답이 잘린 경우에도 풀이 몇 개 있는지 사용자가 파악하는 데 도움이 된다.
  daf1b6564f0f567a: 값이 0이면 필터 기준과 일치한 풀이 없음을 의미한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/pools:
- 38bcbaafc00b754a: Pools는 일치하는 풀을 드라이버, 풀 이름 순으로 정렬하여 처음 `spec.limit`개를 담는다.
  8fef858a8a180908: '`len(pools) < poolCount`이면 목록이 잘린 것이다.'
  3052496c5b4622c9: 생략되어 있으면 요청 필터와 일치한 풀이 없는 것이다.
io.k8s.api.resource.v1beta1.BasicDevice:
- df6d842b80b5e3f3: BasicDevice는 장치 인스턴스 하나를 정의한다.
io.k8s.api.resource.v1beta1.BasicDevice/bindingFailureConditions:
- 126d8bd680fb77b6: BindingFailureConditions는 바인딩 실패에 대한 컨디션을 정의한다.
  2055d0cbeba85301: 이 컨디션은 장치별 상태 컨디션에 설정될 수 있다.
  33b7dd4dd141964b: 하나라도 true이면 바인딩 실패가 발생한 것이다.
io.k8s.api.resource.v1beta1.Device/basic:
- a07d9b8169af814b: Basic은 장치 인스턴스 하나를 정의한다.
io.k8s.api.resource.v1beta1.DeviceRequest:
- bc919ad8dddda3a9: DeviceRequest는 클레임에 필요한 장치에 대한 요청이다.
  adc7aa2383b3911d: 일반적으로 장치 같은 단일 리소스에 대한 요청이지만, 동일한 장치 여러 개를 요청할 수도 있다.
io.k8s.api.resource.v1beta1.DeviceRequest/adminAccess:
- 7b492570c02be493: 이 필드는 deviceClassName이 설정되어 있고 firstAvailable 목록에 하위 요청이 지정되지 않은 경우에만 설정할 수 있다.
io.k8s.api.resource.v1beta1.DeviceRequest/deviceClassName:
- bfdf6042c85e7b56: firstAvailable 목록에 하위 요청을 지정하지 않으면 클래스는 필수이고, firstAvailable 목록에 하위 요청을 지정하면 클래스를 설정할 수 없다.
  930878b924d105a8: 어떤 클래스를 사용할 수 있는지는 클러스터에 따라 다르다.
io.k8s.api.resource.v1beta1.DeviceRequest/firstAvailable:
- c309fd78451c5644: FirstAvailable은 하위 요청을 담으며, 스케줄러는 이 요청을 충족하기 위해 그중 정확히 하나를 충족한다.
  c80255b634690718: 스케줄러는 여기에 나열된 순서대로 하위 요청을 충족하려고 시도한다.
  81ba7a627fece5cb: 따라서 목록에 항목이 두 개 있으면, 스케줄러는 첫 번째 항목을 사용할 수 없다고 판단한 경우에만 두 번째 항목을 확인한다.
- a32646c4f75086ef: 이 필드는 DeviceClaim.Requests의 항목에서만 설정할 수 있다.
io.k8s.api.resource.v1beta1.DeviceRequest/name:
- 492fc36175ca61f3: DNS 레이블이어야 하며 ResourceClaim의 모든 DeviceRequest 중에서 고유해야 한다.
io.k8s.api.resource.v1beta1.DeviceSubRequest:
- ea0c6658bb1f7819: DeviceSubRequest는 Request와 비슷하지만, AdminAccess와 FirstAvailable 필드는 최상위 요청에만 설정할 수 있으므로 노출하지 않는다.
  a0a824ef30df223f: 우선순위가 매겨진 목록이 있는 요청에는 AdminAccess가 지원되지 않으며, 재귀적인 FirstAvailable 필드도 지원되지 않는다.
io.k8s.api.resource.v1beta1.NetworkDeviceData/ips:
- fc2f79cdb2907059: 항목이 16개를 넘어서는 안 된다.
io.k8s.api.resource.v1beta2.DeviceClass:
- 0f22e477bb1d127b: 알파 타입이며 DynamicResourceAllocation 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1beta2.DeviceConstraint/matchAttribute:
- 8c58eeb2618b0c12: DRAListTypeAttributes 기능 게이트가 활성화되면 비교에 집합의 의미 체계가 사용되어(즉, 요소의 순서와 중복은 무시된다), 값이 목록인 속성은 모든 장치에 걸친 교집합이 비어 있지 않을 때 일치한다.
  8f0640cce5bb834f: 스칼라 값은 하위 호환성을 위해 요소가 하나인 집합으로 취급된다.
io.k8s.api.resource.v1beta2.DeviceTaint:
- 43cfffdb4ecef3e5: 이 테인트가 연결된 장치는 테인트를 허용하지 않는 모든 클레임에, 그리고 그 클레임을 통해 클레임을 사용하는 파드에 "effect"에 해당하는 효과를 미친다.
io.k8s.api.resource.v1beta2.DeviceTaint/effect:
- d9d2ac651e2f7449: 테인트를 허용하지 않는 클레임에, 그리고 그러한 클레임을 통해 이를 사용하는 파드에 테인트가 미치는 효과이다.
- 8b0a88e10bb1e255: 유효한 효과는 None, NoSchedule, NoExecute이다.
  38510dc2d1df0d47: 노드에 사용되는 PreferNoSchedule은 여기서 유효하지 않다.
  3fd3534455585c28: 앞으로 효과가 더 추가될 수 있다.
  761abbeea2c7bd05: 소비자는 알 수 없는 효과를 None처럼 취급해야 한다.
- cd405b14d2fab563: 장치 테인트를 허용하지 않는, 이미 실행 중인 모든 파드를 축출한다.
- 688e3b7bd696fd09: 테인트가 있는 장치를 사용하는 새 파드는 테인트를 허용하지 않는 한 스케줄링되지 못하게 하지만, 스케줄러를 거치지 않고 kubelet에 제출된 모든 파드는 시작할 수 있게 하고, 이미 실행 중인 모든 파드는 계속 실행되게 한다.
- db1cd94de0ad6ca5: 아무 효과가 없으며, 테인트는 순전히 정보 제공용이다.
io.k8s.api.resource.v1beta2.DeviceTaint/key:
- a256e891415c184e: 장치에 적용할 테인트 키이다.
  7c428781cec42db1: 레이블 이름이어야 한다.
io.k8s.api.resource.v1beta2.DeviceTaint/timeAdded:
- f7d2795ee8ed021d: TimeAdded는 테인트가 추가된 시각 또는 (DeviceTaintRule에서만) 효과가 수정된 시각을 나타낸다.
  971d94f6853d7984: 설정하지 않으면 생성 또는 업데이트 중에 자동으로 추가된다.
- c451da5d7676a521: 또한 DeviceTaintRule에서는 업데이트 중에 제공된 값이 이전 값과 같고 새 효과가 다르면, 그 값이 현재 시각으로 교체된다.
  ba69db4bef30ac87: 효과를 그대로 둔 채 키 및/또는 값을 변경할 수 있으며, 타임스탬프를 사용하는 축출이 이미 시작되었거나(NoExecute) 아직 시작되지 않았으므로(NoEffect, NoSchedule) 이때는 타임스탬프가 업데이트되지 않는다.
io.k8s.api.resource.v1beta2.DeviceTaint/value:
- 394365d6f0dd54fa: 테인트 키에 대응하는 테인트 값이다.
  a2f65592dba4c1db: 레이블 값이어야 한다.
io.k8s.api.resource.v1beta2.DeviceTaintRule:
- a946e0b845786ebf: DeviceTaintRule은 셀렉터와 일치하는 모든 장치에 테인트 하나를 추가한다.
  fb2345f737707981: DRA 드라이버가 ResourceSlice에 테인트를 직접 지정한 것과 효과가 같다.
io.k8s.api.resource.v1beta2.DeviceTaintRule/spec:
- 614616097f8f9420: Spec은 셀렉터와 테인트 하나를 지정한다.
io.k8s.api.resource.v1beta2.DeviceTaintRule/status:
- 30841a6ea2046ed0: Status는 명세에서 요청한 내용에 대한 정보를 제공한다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleList/items:
- 1ef0111e0ec8574a: Items는 DeviceTaintRule 오브젝트의 목록이다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec:
- b4955dcb1fe814ef: DeviceTaintRuleSpec은 셀렉터와 테인트 하나를 지정한다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec/deviceSelector:
- a1550ee52110c72c: DeviceSelector는 테인트가 어떤 장치에 적용되는지 정의한다.
  f9b706560b6a9708: 장치가 일치하려면 모든 셀렉터 기준을 충족해야 한다.
  d06b6faed8e79d79: 빈 셀렉터는 모든 장치와 일치한다.
  84ecd4acefbf14de: 셀렉터가 없으면 어떤 장치도 일치하지 않는다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec/taint:
- b7321594a16ee58b: 일치하는 장치에 적용되는 테인트이다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleStatus:
- 814de9667a32e6d5: DeviceTaintRuleStatus는 진행 중인 파드 축출에 대한 정보를 제공한다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleStatus/conditions:
- f600c4b945c98127: Conditions는 특정 시점의 DeviceTaintRule과 클러스터의 상태에 대한 정보를 기계와 사람이 읽을 수 있는 형식으로 제공한다.
- 7f7da94830f39143: '현재 이 API의 일부로 다음 컨디션이 정의되어 있으며, 더 추가될 수 있다:'
- f74b4ef0eb4492bb: '유형: EvictionInProgress'
- 32fca92f64fd7856: '상태: 현재 축출해야 하는 파드가 있으면 True, 그렇지 않으면 False(축출을 일으키지 않는 효과 포함).'
- 54fe75a6a0bf5687: '사유: 지정되지 않았으며 바뀔 수 있다.'
- 4eb6b52b4cc939b0: '메시지: 대기 중인 파드와 이미 축출된 파드의 수에 대한 정보를 사람이 읽을 수 있는 형식으로 포함하며, 주기적으로 업데이트되고 바뀔 수 있다.'
- 83803c6c2102f02a: '`effect: None`의 경우 위 컨디션은 명세가 변경될 때마다 한 번 설정되며, 메시지에는 효과가 `NoExecute`라면 어떤 일이 일어날지에 대한 정보가 담긴다.'
  864c0b98a2897dc3: 이 피드백은 효과를 `NoExecute`로 변경했을 때 의도대로 동작할지 판단하는 데 사용할 수 있다.
  bbb8538e37a7b5b8: 상태를 계속 업데이트하지 않아도 되도록 한 번만 설정된다.
- 6fd096d318605c54: 항목은 8개 이하여야 한다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector:
- eba900108b420ca4: DeviceTaintSelector는 DeviceTaintRule이 어떤 장치에 적용되는지 정의한다.
  0fd903d7861873af: 빈 셀렉터는 모든 장치와 일치한다.
  416c68713eba0eff: 셀렉터가 없으면 어떤 장치도 일치하지 않는다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/device:
- d4b4cdf27b7c01f6: device를 설정하면 그 이름을 가진 장치만 선택된다.
  a010c83ffd23c633: 이 필드는 slice.spec.devices[].name에 해당한다.
- aeec086d187c26fe: 모호함을 피하려면 driver와 pool도 설정해야 할 수 있지만, 필수는 아니다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/driver:
- cbe149b083350311: driver를 설정하면 그 드라이버의 장치만 선택된다.
  a00414cd71a371a5: 이 필드는 slice.spec.driver에 해당한다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/pool:
- 2e8db58f1d21f949: pool을 설정하면 그 풀의 장치만 선택된다.
- a8147858c26425e8: 서로 다른 드라이버가 같은 풀 이름을 사용할 때는 드라이버 이름도 설정하면 모호함을 피하는 데 유용할 수 있지만, 노드 로컬 장치가 있는 드라이버가 노드 이름을 풀 이름으로 사용하는 경우처럼 서로 다른 드라이버의 풀을 선택하는 것도 유용할 수 있으므로 필수는 아니다.
io.k8s.api.resource.v1beta2.ExactDeviceRequest/adminAccess:
- 1f4ad3aaeb0c552f: 알파 필드이며 DRAAdminAccess 기능 게이트를 활성화해야 한다.
  5ec49be4f42c25c4: 이 필드를 설정하지 않거나 false로 설정하면 관리자 접근이 비활성화되고, 그렇지 않으면 활성화된다.
