# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.resource.v1.AllocatedDeviceStatus:
- 188f89cfd32d6031 A8A5A69: 할당된 디바이스의 상태이며, 드라이버가 보고하는 경우에만 기록된다.
  b7d758ca7908c694 dbce6e72e157a21f A38: 드라이버 고유의 정보가 포함될 수 있다.
- aedf8f25336f6911 A15A5A3A8A4AA30A5A9A6: Driver, Pool, Device, ShareID의 조합은 Status.Allocation.Devices의 해당 키와 일치해야 한다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/conditions:
- 71d2a5126ad61ce8 A54: 디바이스의 상태를 가장 최근에 관측한 결과이다.
  e1c758ad277a7492 068eaba00162306a A73A21A3: 디바이스가 클래스와 클레임에서 참조하는 구성대로 설정되었으면 `Ready` 컨디션은 True여야 한다.
- 1a6b45d8d866f2c8 A28: 항목이 8개를 넘어서는 안 된다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/data:
- f3d85c955831d4ba A38: 드라이버 고유의 임의 데이터를 담는다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/device:
- 7bd5297d9b65c1c6 A66: 드라이버의 리소스 풀에 있는 디바이스 인스턴스 하나를 이름으로 참조한다.
  3faa256b457d003b ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/driver:
- eede8c7a64448664 A26AAA88: 노드에서 클레임이 필요해질 때 할당을 처리할 DRA 드라이버의 이름이며, 이 드라이버의 Kubelet 플러그인이 호출되어야 한다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/networkData:
- fb20ab387eb8bec9 A6A55: 해당 디바이스의 네트워크 관련 정보를 담는다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/pool:
- 0690d9ca1c027dc6 A112: 이 이름과 드라이버 이름, 디바이스 이름 필드를 조합하여 할당된 디바이스를 식별한다(`<driver name>/<pool name>/<device name>`).
- 33cff854c31447fb A50AAA28: 253자를 넘어서는 안 되며, 슬래시로 구분된 DNS 서브도메인을 하나 이상 포함할 수 있다.
io.k8s.api.resource.v1.AllocatedDeviceStatus/shareID:
- 350fae34c4d196db A4AA56: 디바이스를 나누어 할당할 때 각 할당분을 고유하게 식별한다.
io.k8s.api.resource.v1.AllocationResult:
- 9f00a072c599a0e1 A9A44: 할당된 리소스의 속성을 담는다.
io.k8s.api.resource.v1.AllocationResult/allocationTimestamp:
- 70d902fdbddf87ac A9A50: 리소스가 할당된 시각이다.
  8d51dd0ebbd26770 a9b4463f2951348c A58: 이 필드가 항상 설정되는 것은 아니며, 값이 없으면 할당 시각을 알 수 없다.
- 33b7d44c36a342d9 A37AAAA5A6A12AAAA7A4A5A16: 베타 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
- 564cbc61c5f83231 A39AAAA5A6A12AAAA7A4A5A16: 알파 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1.AllocationResult/devices:
- 0f85754f8f014091 A36: 디바이스를 할당한 결과이다.
io.k8s.api.resource.v1.AllocationResult/nodeSelector:
- 135ffb66cbc5027d A3A52: 할당된 리소스를 사용할 수 있는 위치를 정의한다.
  471ecfcba5b37048 38904286875d3551 A32: 설정하지 않으면 어디에서나 사용할 수 있다.
io.k8s.api.resource.v1.CELDeviceSelector:
- c4c6585130237c7b AAAA5A16AAA29: 디바이스를 선택하는 CEL 표현식을 담는다.
io.k8s.api.resource.v1.CELDeviceSelector/expression:
- 8f4d08538b5ec137 A12AAA37: 단일 디바이스를 평가하는 CEL 표현식이다.
  f197fe75f782d64f b8a49f49bd36de9e A98: 평가 대상 디바이스가 원하는 기준을 충족하면 true로, 충족하지 않으면 false로 평가되어야 한다.
  71f1d204e848c948 406ad3779139e4ee A57: 그 밖의 결과는 모두 오류이며, 이때는 디바이스 할당이 중지된다.
- 7bf56be39fcb5b7f A6AAA71: CEL 표현식의 구문과 예제를 더 보려면 https://kubernetes.io/docs/reference/using-api/cel/ 문서를 참고한다.
- 12fc2af3429f2ba6 A11: '흔한 오류:'
- 5eda4a2ace5ed2ea A73: 표현식의 입력은 "device"라는 오브젝트이며 그 프로퍼티는 다음과 같다.
- 1569dca91c80f076 52: 'driver (string): 이 디바이스를 정의하는 드라이버의 이름.'
- 492420f99c446292 164: 'attributes (map[string]object): 접두사별로 묶은 디바이스의 속성(예: device.attributes["dra.example.com"]은 접두사가 "dra.example.com"인 속성을 모두 담은 오브젝트로 평가된다).'
- c52bed9595cf90a0 164: 'attributes (map[string]object): 접두사별로 묶은 디바이스의 속성(예: device.attributes["dra.example.com"]은 접두사가 "dra.example.com"인 속성을 모두 담은 오브젝트로 평가된다).'
- e3f05edcbe8236e4 58: 'capacity (map[string]object): 접두사별로 묶은 디바이스의 용량.'
- da5db858c469dbf7 5A7A22A7A37AAAA9A21: 'allowMultipleAllocations (bool): 디바이스의 allowMultipleAllocations 프로퍼티(DRAConsumableCapacity 기능이 활성화된 v1.34 이상).'
- e398f382557ea0f3 A6A132: '예: driver="dra.example.com"인 디바이스가 "model"과 "ext.example.com/family"라는 두 속성과 "modules"라는 용량 하나를 노출한다고 하자.'
  2b7316ca9a27c8b7 7c0ba60df10aaaf8 A51: 이때 표현식의 입력에는 다음 필드가 있다.
- d32d72519ed53b4f A207: device.driver 필드로 특정 드라이버인지 확인할 수 있으며, 이 검사는 표현식 전체의 전제 조건으로 쓸 수도 있고(즉, 이 드라이버의 디바이스만 대상으로 하는 경우) 여러 드라이버의 디바이스를 다루는 복합 표현식의 한 절로 쓸 수도 있다.
- 40704ba147a6bd0d A138: 각 속성의 값 타입은 디바이스 정의에서 정해지며, 표현식을 작성할 때는 사용하는 드라이버의 문서를 참고해야 한다.
  264bd884680b9f5a f1f292f17c5964f7 A27A7: 각 용량의 값 타입은 Quantity이다.
- 6b6b3adbb0f32298 A95: device.attributes 또는 device.capacity에서 알 수 없는 접두사로 조회하면 빈 맵이 반환된다.
  3fa88460bfd6c95f ce93dc9633787a81 A73: 알 수 없는 필드를 참조하면 항상 평가 오류가 발생하고 할당이 중지된다.
- 9e92fba84cee4de2 A75: 표현식을 견고하게 작성하려면 속성을 참조하기 전에 그 속성이 있는지 확인하는 것이 좋다.
- 82284c833b7e0489 9A30A46: '"no such key": 선택적 필드에는 옵셔널 체이닝(.? 뒤에 orValue() 사용)을 쓰거나 has()로 필드가 있는지 먼저 확인한다.'
  1e2592054e84065f 280a7f9dfe8ee9de A2AAAA7A51A7A4: CEL 옵셔널 타입에 관한 자세한 내용은 https://pkg.go.dev/github.com/google/cel-go@v0.17.4/cel#OptionalTypes 문서를 참고한다.
- 1a2699b8a2f1e2d4 A116: 사용 편의를 위해 cel.bind() 함수가 활성화되어 있으며, 도메인이 같은 여러 속성에 접근하는 표현식을 단순화하는 데 사용할 수 있다.
  c2d8d3a7e8aaa7a5 e67a8d131efbc2ae A9: '예:'
- eb71642272d291f7 A6AAAA3A3A103: DRAListTypeAttributes 기능 게이트가 활성화되면 includes() 헬퍼를 사용할 수 있으며, 이 헬퍼는 스칼라 속성과 목록 타입 속성 모두에서 동작한다.
  2f9091b75d2ec45e 1e557a296881f8d2 A90AAA17: CEL 표현식을 단순하게 유지하면서 스칼라 속성에서 목록 타입 속성으로 원활하게 마이그레이션할 수 있도록 도입되었다.
  b7930b9ba8bb0ea6 e67a8d131efbc2ae A9: '예:'
- e6afe4653335a0d4 A45A1: 표현식의 길이는 10 Ki 이하여야 한다.
  12a32a4e92e11180 b96da6288dc96f23 A72: 표현식을 평가하는 비용도 예상되는 논리적 단계 수를 기준으로 제한된다.
io.k8s.api.resource.v1.CapacityRequestPolicy:
- f589e6b2e35f570a A7A6A44: 요청이 디바이스 용량을 소비하는 방법을 정의한다.
- 64d0b13bfab1c80d A20A4A6A5: ValidRequestValues를 둘 이상 설정해서는 안 된다.
- 25f3855ec2030528 A7A6A72: 요청이 디바이스 용량을 소비하는 방법과 디바이스가 카운터를 소비하는 방법을 정의한다.
- ddf0a940fd052922 A9A5A7A6A8A6A10A5: DeviceCapacity.RequestPolicy와 Counter.ConsumptionPolicy에서 사용된다.
  743f79362048407e c8627181e333cea3 A104: 카운터 소비에서 용량은 사용 가능한 카운터 값을 뜻하고, 요청은 디바이스에 필요한 카운터의 양을 뜻한다.
  ae4f37de1f644267 57bd90337c4b4197 A67AAAA9A7A37A7A6A5A4: 두 경우 모두 기본값 선택, 올림, 범위 계산 방식이 같으며, DRAFractionalCapacityRange 기능 게이트와 CapacityRequestPolicyRange에서 설명하는 규칙도 똑같이 적용된다.
io.k8s.api.resource.v1.CapacityRequestPolicy/default:
- 6fa0850c127ba8ea A88A5A7A7: DeviceRequest의 Capacity에 이 용량의 항목이 없을 때 요청이 소비하는 양을 지정한다.
io.k8s.api.resource.v1.CapacityRequestPolicy/validRange:
- d414401fe8437674 A4A60: 용량을 요청할 때 지정할 수 있는 수량의 범위를 정의한다.
- 8e5d1c9ba38eddf3 A15A48A4A4: 이 필드를 설정하면 Default를 정의해야 하며, 그 값은 정의된 ValidRange 안에 있어야 한다.
- 1fd1ca7b3d68e9e6 A108: 요청량이 정의된 범위에 속하지 않으면 정책에 위배되므로 이 디바이스를 할당할 수 없다.
- b7ccd02fb6b13701 A41A17: 요청에 이 용량 항목이 없으면 Default 값이 사용된다.
io.k8s.api.resource.v1.CapacityRequestPolicy/validValues:
- a2a888acf5fa9154 A4A61: 용량을 요청할 때 지정할 수 있는 수량의 집합을 정의한다.
- ba703d9aca77576a A28: 항목이 10개를 넘어서는 안 된다.
  453567d27c701e84 1739f381b7a1b96f A27: 오름차순으로 정렬되어야 한다.
- b7f63f016a2326a3 A15A40A4A9: 이 필드를 설정하면 Default를 정의해야 하며, 그 값은 ValidValues 목록에 포함되어야 한다.
- 4010e5128ae6364a A152: 요청량이 어느 허용 값과도 일치하지 않지만 일부 허용 값보다 작으면, 스케줄러는 요청량 이상인 허용 값 중 가장 작은 값을 계산한다.
  282e2cfccf9bbdad 35fb43dedf3fea34 A21A9A19A12A5: 즉, requestedValue ≤ max(validValues)일 때 min(ceil(requestedValue) ∈ validValues)이다.
- 3d4b184670237755 A97: 요청량이 모든 허용 값을 초과하면 요청이 정책에 위배되므로 이 디바이스를 할당할 수 없다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange:
- 9e7f88bc44d0b626 A7A6A5A49: 소비 가능한 용량 값의 유효한 범위를 정의한다.
- 6621717160d1c3f1 A29A20A7: 요청량이 Min보다 작으면 Min 값으로 올림된다.
- 99d570c307e7bcc2 A1A38A5A19A41A3A3: Step이 설정되어 있고 요청량이 Min과 Max 사이에 있지만 Step에 맞지 않으면, Min + (n * Step)에 해당하는 가장 가까운 값으로 올림된다.
- 9a444a60457391fd A4AAAA9A7A39A2A4A120: 'DRAFractionalCapacityRange 기능 게이트가 활성화되어 있고 Min, Max, Step 중 하나 이상이 소수(즉, 정수가 아닌 값)이면 밀리 단위 연산을 대신 사용하며, 소수점 이하 3자리까지 지원한다(예: 100m = 0.1).'
  c8247ef5111eda26 e16293f6dafd878b A67: 이때 지원되는 최댓값은 64비트 정수를 사용할 때의 1000분의 1이다.
  5213e6d61a2f47da a64a58bc65414045 A56A7A4: 그 밖의 경우에는 항상 resource.Quantity.Value()로 얻은 64비트 정수로 비교한다.
- 90e1f54b7c99ef34 A1A62A4A7: Step이 설정되어 있지 않고 요청량이 Min 이상, Max(설정된 경우) 이하이면 요청량이 그대로 사용된다.
- 0334267378e76c05 A35A69: 요청량 또는 올림된 양이 Max(설정된 경우)를 초과하면 요청이 정책을 충족하지 못하므로 디바이스를 할당할 수 없다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/max:
- f35e5140c196457c A51: 요청할 수 있는 용량의 상한을 정의한다.
- b502145e5b1071ec A41: Max는 용량 값 이하여야 한다.
  59a8a99287db05cb 2b19ede854c12664 A12A45: Min과 requestPolicy.default는 최댓값 이하여야 한다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/min:
- 241d1b2892da01c7 A58: 요청할 수 있는 최소 용량을 지정한다.
- b2a18fa1d31075ff A68: Min은 0 이상이고 용량 값 이하여야 한다.
  c8d3250efefc8394 52dffbc0785dadb2 7A45: requestPolicy.default는 최솟값 이상이어야 한다.
io.k8s.api.resource.v1.CapacityRequestPolicyRange/step:
- 74ec254d6a364f8f A62: 범위 안에서 유효한 용량 값 사이의 간격을 정의한다.
- 06c4ab6c5633ec7c A17A29A3: Max(설정된 경우)와 requestPolicy.default는 Step의 배수여야 한다.
  582fb004902db0d3 cb729990d2dfac32 A2A42: Min + Step은 용량 값 이하여야 한다.
io.k8s.api.resource.v1.CapacityRequirements:
- 9f5c47e5f5cc6fd7 A7A66: 특정 디바이스 요청의 용량 요구 사항을 정의한다.
io.k8s.api.resource.v1.CapacityRequirements/requests:
- 8e76bc94f15aba6b A103: 디바이스의 리소스별 요청량이며, 디바이스는 이 요청량을 모두 제공해야 한다.
- f2fc7b5200866789 A84: 이 값은 디바이스의 가용 용량을 기준으로 필터링하는 추가 조건으로 사용된다.
  6605d0c84df80675 7deb409a752baa45 A30AAA43A24: 의미상 `device.capacity[<domain>].<name>.compareTo(quantity(<request quantity>)) >= 0`을 사용한 CEL 셀렉터와 같다.
  5dc6482bad4313ca 0dd7269511387832 A55A9: '예: device.capacity[''test-driver.cdi.k8s.io''].counters.compareTo(quantity(''2'')) >= 0.'
- 0a0eb4d7d8ce0dc3 A11A86: requestPolicy가 정의되어 있으면 요청량은 정책에 따라 가장 가까운 유효한 값으로 상향 조정된다.
  53193317d21b7915 132011ab7db186aa A78A55: 요청량이 requestPolicy가 허용하는 범위를 초과하여 유효한 값으로 조정할 수 없으면, 그 디바이스는 할당 대상에서 제외된다.
- 277baa2b4022d043 A41: 명시적으로 요청하지 않은 모든 용량은 다음과 같이 처리된다.
- 82d3eb8a515441cd A10A91: requestPolicy가 설정되어 있지 않으면 기본 소비 용량은 디바이스의 전체 용량과 같다(즉, 클레임이 디바이스 전체를 차지한다).
- 57e8664995244f21 A9A69: requestPolicy가 설정되어 있으면 기본 소비 용량은 그 정책에 따라 결정된다.
- 8c991448cd4a8ac1 A99: 디바이스가 다중 할당을 허용하면 모든 요청을 합산한 양이 용량 값을 초과해서는 안 된다.
  997d35cf99800b69 88f6ab24a3061990 A53A64A12: 소비 용량은 requestPolicy가 정의되어 있으면 그에 따라 조정될 수 있으며, 리소스클레임의 status.devices[*].consumedCapacity 필드에 기록된다.
- 7746bcd5f44c72f4 69: 서로 다른 리소스별 디바이스 용량 요청을 나타낸다.
  b7094bcfef76fe6d 2346eede3753cbd2 A100A7: 요청한 각 이름은 디바이스 용량이나 공유 용량(디바이스가 consumesCounters로 참조하는 용량), 또는 둘 모두로 정의되어 있어야 한다.
- 0380ac4e8d6a9509 A105: 디바이스별 용량의 경우 이 값은 디바이스의 가용 용량을 기준으로 필터링하는 추가 조건으로 사용된다.
  151def2e116f0b37 7deb409a752baa45 A30AAA43A24: 의미상 `device.capacity[<domain>].<name>.compareTo(quantity(<request quantity>)) >= 0`을 사용한 CEL 셀렉터와 같다.
  534178b3c34466d9 0dd7269511387832 A55A9: '예: device.capacity[''test-driver.cdi.k8s.io''].counters.compareTo(quantity(''2'')) >= 0.'
- 70b77d09033ca4cb A3AAAA5A9A89: DRASharedConsumableCapacity가 활성화되어 있으면 요청한 용량이 디바이스별 용량 대신 공유 용량으로 제공될 수 있다.
  bc2f539dd952aa3a f2fe6ffb1c61e155 A62: 둘 모두로 정의되어 있으면 두 용량이 각각 독립적으로 요청을 충족해야 한다.
- 86dade462acd2f2c A84: 도메인 접두사는 생략할 수 있으며, 생략하면 기본값은 평가 중인 디바이스의 드라이버이다.
  15dab5e3e8c62746 35ab28c2ca18ee48 A18A30A117: '예를 들어 "<driver>" 드라이버가 게시한 디바이스에서 "bandwidth: 1Gi"는 "<driver>/bandwidth: 1Gi"와 같으며, 그 디바이스에 도메인이 다른 "bandwidth" 용량이 더 있더라도 마찬가지이다.'
  4bd2579e52097c26 5968acfb86385638 A77: 도메인이 다른 용량을 요청하려면 "example.com/bandwidth"처럼 도메인을 명시해야 한다.
  cdb10c04b0dd6c88 b4b70d1ec783b791 A84A19A48: '"bandwidth: 1Gi"와 "<driver>/bandwidth: 2Gi"처럼 같은 드라이버 용량을 드라이버 이름을 도메인으로 붙인 형태와 붙이지 않은 형태로 함께 요청하면, 의미가 모호하므로 스케줄링이 오류와 함께 실패한다.'
  816f01f618e29766 08782d4333dbdb88 A95: 일관성을 위해 이런 충돌은 값이 같아도 예외로 두지 않으며, 그 경우에도 오류이다.
- 8c991448cd4a8ac1 A99: 디바이스가 다중 할당을 허용하면 모든 요청을 합산한 양이 용량 값을 초과해서는 안 된다.
  508c6653bfd85743 98650fc57e2cad91 A53A64A12: 소비 용량은 requestPolicy가 정의되어 있으면 그에 따라 조정될 수 있으며, 리소스클레임의 status.devices[*].consumedCapacity 필드에 기록된다.
- 7d5acf15e82dc8e5 A27: Requests의 항목은 최대 32개이다.
  10da04b8c3c52458 679d04e9e18694b4 A25: 값은 음수여서는 안 된다.
io.k8s.api.resource.v1.Counter:
- 7cffdecf98c57020 A45: 디바이스와 관련된 수량을 나타낸다.
- 9bc831ee9120414c A52: 카운터 집합에서 사용 가능한 수량을 나타낸다.
io.k8s.api.resource.v1.Counter/consumptionPolicy:
- 9954e6a1dc253a4d 11A40: 디바이스가 이 카운터를 소비하는 방법을 정의한다.
  2fd19509346f0046 9c15c2f38635286b A70: 소비량은 정책에 따라 올림되며 정책의 한도를 충족해야 한다.
- 4cf90cc9cde9d44f A60: 설정하지 않으면 디바이스는 사용 가능한 카운터 값 이하의 어떤 양이든 소비할 수 있다.
  6b9f14980093a090 8d0cae703996aca7 A100: 필요한 양을 지정하지 않은 경우에 한하여, 정책 기본값이 설정되어 있으면 그 값이 사용되고 설정되어 있지 않으면 카운터의 전체 값이 사용된다.
- b0cc22fb75074bd9 A113: 이미 할당된 디바이스의 고정 소비량은 현재 정책에 따라 확정되며, 정책의 한도를 위반하더라도 집계된다.
io.k8s.api.resource.v1.Counter/value:
- 9c6e9e6be6a30422 A52: 디바이스의 해당 카운터에서 사용 가능한 양이다.
io.k8s.api.resource.v1.CounterRequirement:
- 4013844df685d074 A6A51: 디바이스가 카운터를 얼마나 소비하는지 나타낸다.
io.k8s.api.resource.v1.CounterRequirement/value:
- d2efaef50339d7e7 39: 정적으로 소비되는 양을 정의한다.
- 1ceeefd13e5758db A23A18: value와 valueFrom 중 정확히 하나를 지정해야 한다.
io.k8s.api.resource.v1.CounterRequirement/valueFrom:
- f05ba04db2979244 5A38A7A22: 리소스클레임에서 요청한 용량 값을 용량 이름으로 조회한다.
  ba5d26b3298d3743 2e03f2361374dc15 A80: 그런 다음 드라이버가 정의한 정적 값 대신 조회한 값만큼 카운터에서 소비한다.
io.k8s.api.resource.v1.CounterSet:
- 0686c4c7bb4b36c1 A6A73A7A3: ResourcePool에 정의된 디바이스가 사용할 수 있는 카운터 집합을 이름과 함께 정의한다.
- 9a0879b4aa52c1d2 A6A73A7A4: 리소스슬라이스에 정의된 디바이스가 사용할 수 있는 카운터 집합을 이름과 함께 정의한다.
- 3766e0966108b329 A66: 카운터는 그 자체로는 할당할 수 없지만 디바이스가 참조할 수 있다.
  5a654d3f33ef860c 9a01438f3bd87674 A90: 디바이스가 할당되면 그 디바이스가 사용하는 만큼의 카운터는 더 이상 다른 디바이스가 사용할 수 없다.
io.k8s.api.resource.v1.CounterSet/counters:
- 4dab0aeb69c4f033 A37A6A2A50AAA5: 이 CounterSet의 카운터 집합을 정의한다. 각 카운터의 이름은 그 집합 안에서 고유해야 하며 DNS 레이블이어야 한다.
- 2756447db4b1c65a A27: 카운터는 최대 32개이다.
io.k8s.api.resource.v1.CounterSet/name:
- 6e84574e17bf415e A32: 카운터 집합의 이름을 정의한다.
  4fc9302d2dca5f9b ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.CounterSetConsumption:
- 8c103da925791708 A6A2A44A31: 할당 하나가 카운터 집합 하나에서 소비하는 확정된 valueFrom 소비량을 기록한다.
  a71cca5514a66fda 9c0a2f109ea186c5 A12A5A6A9A43: 할당된 디바이스와 그 풀은 이 항목을 포함하는 DeviceRequestAllocationResult가 식별한다.
- 8c5fbe11ad154245 A47A4A19: 예를 들어 디바이스 하나를 공유하는 두 할당이 "memory" 카운터에서 각각 2Gi와 3Gi를 소비할 수 있다.
  cd33964fedde9704 8ade40e1592d895f A51A1: 각 결과는 자신의 양만 기록하며, 합치면 5Gi를 소비한다.
  71159d569c370e89 67a2065247223e33 A32A8: 첫 번째 할당을 해제하면 3Gi가 소비된 상태로 남는다.
  659c89b77cf03ed8 1cb13d67c6a72a45 A87A7A5: 디바이스가 고정 "slots" 카운터도 하나 소비한다면, 그 소비량은 현재 리소스슬라이스를 바탕으로 별도로 집계된다.
  8c191698e1b063ca 055cb9a83fc77ee2 A89: 슬라이스 정의가 바뀌지 않으면 고정 소비량은 관리자용이 아닌 마지막 할당이 해제될 때까지 유지된다.
io.k8s.api.resource.v1.CounterSetConsumption/counterSet:
- d85e73d5fbc5f689 7A68: 이 항목을 포함하는 할당 결과에 지정된 풀의 카운터 집합을 식별한다.
io.k8s.api.resource.v1.CounterSetConsumption/counters:
- d5296d41cefc8246 68: 집합의 카운터마다 이 할당의 확정된 수량을 기록한다.
  ba662692cc45b8dc 66da16b84bdc6d04 A56: 맵에는 카운터가 최대 32개 포함되며, 각 수량은 0 이상이어야 한다.
io.k8s.api.resource.v1.CounterValueFrom:
- c5c361cdd42dd122 A6A4A38A7A22: 리소스클레임에서 요청한 용량 값을 용량 이름으로 조회한다.
io.k8s.api.resource.v1.CounterValueFrom/capacityName:
- c4aec384fb59500d 8A44A7A4: 리소스클레임에서 요청할 수 있는 용량의 이름이다.
  76f416e952659c82 cfc2e323dcdcb68e A122: 이때 카운터 값은 디바이스의 capacity 맵에 정의되는 디바이스별 용량과 달리, 디바이스 간에 공유되는 용량을 정의한다.
  286ca7dc44e09af4 d1495aa8869752c1 A94: 용량은 보통 공유 용량과 디바이스별 용량 중 한쪽이지만, 양쪽에 같은 용량 이름을 사용해도 유효하다.
  a970dbdc22d30e71 e7aa0fe8da58ab26 A34: 그 경우 두 용량이 모두 요청을 충족해야 한다.
- e3da988a95ad396b A46A7A56: 이 이름에 도메인 접두사가 없으면, 용량 요청과 일치하는지 비교할 때 리소스슬라이스의 드라이버 이름이 도메인으로 사용된다.
io.k8s.api.resource.v1.Device:
- b989ea1deeb3839d A81: 속성을 기준으로 선택할 수 있는 개별 하드웨어 인스턴스를 나타낸다.
  7a69347cc656a5f0 f7268ca92a8e00c2 A37: 이름 외에 정확히 하나의 필드를 설정해야 한다.
io.k8s.api.resource.v1.Device/allNodes:
- 55fc84541c85d145 A2A46: 모든 노드가 디바이스에 접근할 수 있는지를 나타낸다.
- ccbfbe3413424f55 A14A3A2A5A3A19: Spec.PerDeviceNodeSelection이 true로 설정된 경우에만 설정할 수 있다.
  fd2f09e93806cf59 e03e82905ce89e84 A10A3A3A3A10A2A12: NodeName, NodeSelector, AllNodes 중 하나만 설정할 수 있다.
io.k8s.api.resource.v1.Device/allowMultipleAllocations:
- 25ce9c39ed87d344 A4A7A63A5A7: 디바이스를 여러 DeviceRequest에 할당할 수 있는지 나타낸다.
- c84a462b7a7a8705 A1A4A7A116A19: AllowMultipleAllocations를 true로 설정하면 디바이스를 두 번 이상 할당할 수 있으며, requestPolicy의 정의 여부와 관계없이 디바이스의 모든 용량을 소비할 수 있다.
io.k8s.api.resource.v1.Device/attributes:
- 74e10282a3c1be61 A47: 이 디바이스의 속성 집합을 정의한다.
  ee1770e2ff75306a b8746d64c1cd2958 A42: 각 속성의 이름은 그 집합 안에서 고유해야 한다.
- 3b2381b8f76cc79e A50: 속성과 용량은 합쳐서 최대 32개이다.
io.k8s.api.resource.v1.Device/bindingConditions:
- 6361a4261f3ea858 A6A53: 바인딩을 진행하는 데 필요한 컨디션을 정의한다.
  9231ecf0b06472b9 f617a95907d1071b A70A59: 스케줄링 과정에서 파드를 노드에 바인딩하려면 디바이스별 상태에 이 컨디션이 모두 True로 설정되어 있어야 한다.
- 0a7bfcd38453d55b A36: 바인딩 컨디션은 최대 4개이다.
- 41080732f1328ddd A43: 컨디션은 유효한 컨디션 타입 문자열이어야 한다.
io.k8s.api.resource.v1.Device/bindingFailureConditions:
- 5dc5b455118d81fe A6A6A46: 바인딩 실패를 나타내는 컨디션을 정의한다.
  5c19b587cf508e1e b9684b5001c4fcd3 A41: 이 컨디션은 디바이스별 상태에 설정될 수 있다.
  9dee974453153616 9efc971fd54e9263 A11A26: 하나라도 "True"로 설정되어 있으면 바인딩에 실패한 것이다.
- 0767a630badf319f A43: 바인딩 실패 컨디션은 최대 4개이다.
io.k8s.api.resource.v1.Device/bindsToNode:
- 6e3ffb0bc7e0a699 A4A1A120: 이 디바이스가 포함된 할당 결과를 클레임 할당 시 선택된 노드에서만 사용하도록 제한해야 하는지 나타낸다.
  b9cb65d7fd28b8dc 35042e438704e08d A32A7A4A5A9A3A46: true로 설정하면 스케줄러는 할당이 이루어진 노드와 일치하도록 ResourceClaim.Status.Allocation.NodeSelector를 설정한다.
io.k8s.api.resource.v1.Device/capacity:
- e9e438f9184a70aa A45: 이 디바이스의 용량 집합을 정의한다.
  eb47ca069f6c8968 1e4ad3e6d98541b7 A41: 각 용량의 이름은 그 집합 안에서 고유해야 한다.
io.k8s.api.resource.v1.Device/consumesCounters:
- 502f76725dd0b5c1 A7A39A70: sharedCounters를 가리키는 참조 목록과, 참조한 각 카운터 집합에서 디바이스가 소비할 카운터를 정의한다.
- 434fd2d2a7ad0395 A35A2: counterSet마다 항목은 하나만 있을 수 있다.
- 26c24ff6bbfb213e A53: 카운터 소비 항목은 디바이스당 최대 2개이다.
- 8b20afde2ac9b522 A52: 디바이스 카운터 소비 항목의 총수는 32 이하여야 한다.
  3d8b308d544666a8 d33e500e2d4c24f6 A34A7A43: '또한 리소스슬라이스 전체의 총수는 1024 이하여야 한다(예: 카운터가 16개씩 있는 디바이스 64개).'
io.k8s.api.resource.v1.Device/name:
- 897d61431f10328f A63: 드라이버가 이 풀에서 관리하는 모든 디바이스 중에서 고유한 식별자이다.
  36d52712b437916a ab9e0f31eb2efba5 A8AAA5: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.Device/nodeAllocatableResourceMappings:
- ae0b973e9203a03d A3A10A7A58AAA24: 이 디바이스를 노출하는 DRA 드라이버가 관리하는 노드 리소스의 매핑을 정의한다.
  3738a87dea39457d 1c2436f19096535e A40A134: 여기에는 현재 v1.Node `status.allocatable`에 보고되는 리소스 중 확장 리소스가 아닌 것이 포함된다(https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources 참고).
  bcf4e9b72f7cead7 9f0c49a37ca4c9e5 A51: '"cpu", "memory", "ephemeral-storage", hugepages가 그 예이다.'
  2f5200144caca200 6c25737be1b227cc A41A68AAA6: 이런 리소스는 파드 `spec`으로 요청하는 표준 방식 외에, 클레임으로 요청하여 DRA 드라이버가 할당하게 할 수도 있다.
  ed49971d1b04afae 7fe5ad9f3ce65949 A10AAAAAA28AAA55: 예를 들어 CPU DRA 드라이버는 전용 CPU를 할당하거나, 가속기 디바이스에 부수적으로 필요한 노드 메모리를 할당할 수 있다.
  7ee11f5bda1e3107 2e531af06dd52417 A60: '이 맵의 키는 노드 할당 가능 리소스의 이름(예: "cpu", "memory")이다.'
  a87be086c3e6312c eeb917c46fcbe013 A41: 확장 리소스 이름은 키로 사용할 수 없다.
io.k8s.api.resource.v1.Device/nodeAllocatableResources:
- c71bf539a0bf706f A3A10A59AAA24: 이 디바이스를 노출하는 DRA 드라이버가 관리하는 노드 리소스의 매핑을 정의한다.
  9a3a2edb7516de00 1c2436f19096535e A40A134: 여기에는 현재 v1.Node `status.allocatable`에 보고되는 리소스 중 확장 리소스가 아닌 것이 포함된다(https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources 참고).
  500b5a9b23182a90 9f0c49a37ca4c9e5 A51: '"cpu", "memory", "ephemeral-storage", hugepages가 그 예이다.'
  2e53f76d90c078ea 6c25737be1b227cc A41A68AAA6: 이런 리소스는 파드 `spec`으로 요청하는 표준 방식 외에, 클레임으로 요청하여 DRA 드라이버가 할당하게 할 수도 있다.
  2a782322aef47a38 7fe5ad9f3ce65949 A10AAAAAA28AAA55: 예를 들어 CPU DRA 드라이버는 전용 CPU를 할당하거나, 가속기 디바이스에 부수적으로 필요한 노드 메모리를 할당할 수 있다.
  629248794aae6217 2e531af06dd52417 A60: '이 맵의 키는 노드 할당 가능 리소스의 이름(예: "cpu", "memory")이다.'
  39db2b5c36b83e86 eeb917c46fcbe013 A41: 확장 리소스 이름은 키로 사용할 수 없다.
- c71bf539a0bf706f 4A10A59AAA24: 이 디바이스를 노출하는 DRA 드라이버가 관리하는 노드 리소스의 매핑을 정의한다.
  9a3a2edb7516de00 1c2436f19096535e A40A134: 여기에는 현재 v1.Node `status.allocatable`에 보고되는 리소스 중 확장 리소스가 아닌 것이 포함된다(https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources 참고).
  500b5a9b23182a90 9f0c49a37ca4c9e5 A51: '"cpu", "memory", "ephemeral-storage", hugepages가 그 예이다.'
  2e53f76d90c078ea 6c25737be1b227cc A41A68AAA6: 이런 리소스는 파드 `spec`으로 요청하는 표준 방식 외에, 클레임으로 요청하여 DRA 드라이버가 할당하게 할 수도 있다.
  2a782322aef47a38 7fe5ad9f3ce65949 A10AAAAAA28AAA55: 예를 들어 CPU DRA 드라이버는 전용 CPU를 할당하거나, 가속기 디바이스에 부수적으로 필요한 노드 메모리를 할당할 수 있다.
  b4374f317c758ea1 348bc7fc355d3bd4 A89A3A10A40: 디바이스가 파드의 클레임에 할당되면 스케줄러는 mapping과 overhead에서 설명한 대로 이 리소스를 파드의 `status.extraNodeAllocatableResources`에 기록한다.
  82241351be6cf61c 2e531af06dd52417 A60: '이 맵의 키는 노드 할당 가능 리소스의 이름(예: "cpu", "memory")이다.'
  0ca0b55a4ff156bf eeb917c46fcbe013 A41: 확장 리소스 이름은 키로 사용할 수 없다.
io.k8s.api.resource.v1.Device/nodeName:
- 2c8b7618f7e11532 A3A45: 디바이스를 사용할 수 있는 노드를 식별한다.
io.k8s.api.resource.v1.Device/nodeSelector:
- fa154d6a0db5b67c A3A47: 디바이스를 사용할 수 있는 노드를 정의한다.
io.k8s.api.resource.v1.Device/taints:
- 42c8fab5490807d3 A40: 값이 있으면 드라이버가 정의한 테인트를 나타낸다.
- b6303e33afcbd458 A25: 테인트는 최대 16개이다.
  2e8807e49d9263fd 6cd321256ca538f3 A28A7A43A7A15: 리소스슬라이스에 테인트가 설정된 디바이스가 하나라도 있으면, 리소스슬라이스당 디바이스는 128개가 아니라 64개까지만 허용된다.
- ea3ab479a1dd6e1a A25: 테인트는 최대 4개이다.
- b2042dadca0c4059 47: 값이 있으면 드라이버가 정의한 테인트를 나타낸다.
io.k8s.api.resource.v1.DeviceAllocationConfiguration:
- a6c74a91b9308f47 A5A9A28A9A5: AllocationResult에 포함되는 구성이다.
io.k8s.api.resource.v1.DeviceAllocationConfiguration/requests:
- 70faafd082a594e4 A58: 구성이 적용되는 요청의 이름을 나열한다.
  341fdcdd71757e2d cc2e68100a403971 A29: 비어 있으면 모든 요청에 적용된다.
io.k8s.api.resource.v1.DeviceAllocationConfiguration/source:
- 4add4b6206d628bf A120: 구성의 출처가 클래스인지 클레임인지를 기록한다(클래스의 구성은 일반 사용자가 설정할 수 없다).
io.k8s.api.resource.v1.DeviceAllocationResult:
- b6358e477767fc20 A5A9A35: 디바이스를 할당한 결과이다.
io.k8s.api.resource.v1.DeviceAllocationResult/config:
- 44572e8bd2a4c0d5 A66: 클레임과 클래스의 모든 구성 파라미터를 합친 것이다.
  4c73535f422290a8 0633e036291f7462 A44: 드라이버는 플래그를 기준으로 어느 쪽의 파라미터인지 구별할 수 있다.
- b47a748cc8e094a4 A146: 어떤 구성 파라미터를 지원할지는 드라이버가 정하므로, 여기에는 할당 결과에 자신의 디바이스가 하나도 없는 드라이버의 구성 파라미터도 포함된다.
  3ff84218d09308c3 38515d645cfb4dca A50: 드라이버는 알 수 없는 구성 파라미터를 경고 없이 무시할 수 있다.
- c1a368b25021e38f 64: 클레임과 클래스의 모든 구성 파라미터를 합친 것이다.
  4504c4417ca78c00 0633e036291f7462 A44: 드라이버는 플래그를 기준으로 어느 쪽의 파라미터인지 구별할 수 있다.
io.k8s.api.resource.v1.DeviceAllocationResult/results:
- 126ab18e912a1674 A30: 할당된 모든 디바이스를 나열한다.
io.k8s.api.resource.v1.DeviceAttribute:
- 6048f42a1e1529f8 A5A34: 필드를 정확히 하나 설정해야 한다.
io.k8s.api.resource.v1.DeviceAttribute/bool:
- 5216370279c5f8da A3A21: true/false 값이다.
- d468eaab877f9f6e 21: true/false 값이다.
io.k8s.api.resource.v1.DeviceAttribute/bools:
- b51c85f08c34249f A3A37: true/false 값 목록이며 비워 둘 수 없다.
- a32521da73815914 37: true/false 값 목록이며 비워 둘 수 없다.
- fa84ac0a4c015a36 A37AAAA3A3A36: 베타 필드이며 DRAListTypeAttributes 기능 게이트를 활성화해야 한다(기본적으로 활성화됨).
io.k8s.api.resource.v1.DeviceAttribute/int:
- 9b0fd9fff9f997b1 A2A13: 숫자이다.
- 92c00de3489823f2 12: 숫자이다.
io.k8s.api.resource.v1.DeviceAttribute/ints:
- 7b145666a3ee92fe A2A29: 숫자 목록이며 비워 둘 수 없다.
- 4dec0ac2f9e041e0 A39AAAA3A3A20: 알파 필드이며 DRAListTypeAttributes 기능 게이트를 활성화해야 한다.
- a45b1d3f3d9ecf80 28: 숫자 목록이며 비워 둘 수 없다.
io.k8s.api.resource.v1.DeviceAttribute/string:
- 729617d699883f7c A5A13: 문자열이다.
  29efb2e47a29933d 0d5b166dd5f7d696 A28: 64자를 넘어서는 안 된다.
- 0eb90aaac7dad1b0 15: 문자열이다.
  3b9f35f113a4f953 0d5b166dd5f7d696 A28: 64자를 넘어서는 안 된다.
io.k8s.api.resource.v1.DeviceAttribute/strings:
- 938987998179d52f A5A29: 문자열 목록이며 비워 둘 수 없다.
  d8a6c0077fa9d5d6 7f9d5c42bfa6dcfe A38: 각 문자열은 64자를 넘어서는 안 된다.
- 084fb27011198378 31: 문자열 목록이며 비워 둘 수 없다.
  4ccf5e66fddf00e5 7f9d5c42bfa6dcfe A38: 각 문자열은 64자를 넘어서는 안 된다.
io.k8s.api.resource.v1.DeviceAttribute/version:
- 7a92a796638a5630 A6A46: semver.org 명세 2.0.0을 따르는 시맨틱 버전이다.
  bc0baa5bd17bf64b 0d5b166dd5f7d696 A28: 64자를 넘어서는 안 된다.
- 505302d05e6a5b40 49: semver.org 명세 2.0.0을 따르는 시맨틱 버전이다.
  3d35ea68e88804e5 0d5b166dd5f7d696 A28: 64자를 넘어서는 안 된다.
io.k8s.api.resource.v1.DeviceAttribute/versions:
- 7107e30278389296 A6A62: semver.org 명세 2.0.0을 따르는 시맨틱 버전 목록이며 비워 둘 수 없다.
  ce13a21a7b239803 dcc1503f6eca329b A45: 각 버전 문자열은 64자를 넘어서는 안 된다.
- cf0b89625767a450 65: semver.org 명세 2.0.0을 따르는 시맨틱 버전 목록이며 비워 둘 수 없다.
  380c51e066d72148 dcc1503f6eca329b A45: 각 버전 문자열은 64자를 넘어서는 안 된다.
io.k8s.api.resource.v1.DeviceCapacity:
- 2d333082147e8384 A5A46: 디바이스와 관련된 수량을 나타낸다.
io.k8s.api.resource.v1.DeviceCapacity/requestPolicy:
- 9dcf94298a2dac3b A6A19A5A74: 디바이스를 여러 번 할당하여 공유할 수 있는 경우 이 DeviceCapacity를 어떻게 소비해야 하는지 정의한다.
- c0a41fd54a99d0c5 A2A18A7A39A5: requestPolicy를 설정하려면 디바이스의 allowMultipleAllocations가 true로 설정되어 있어야 한다.
- 0a365b1c34c8632d A157: 설정하지 않으면 용량 요청에 제약이 없어서, 모든 할당의 총 소비량이 디바이스에 정의된 용량을 초과하지 않는 한 얼마든지 요청하여 소비할 수 있다.
  770ac2bd2595434d 171f78fe9ed28e65 A48: 요청량도 설정하지 않으면 기본값은 전체 용량 값이다.
io.k8s.api.resource.v1.DeviceCapacity/value:
- c60672ed9d13f405 A49: 디바이스가 보유한 해당 용량의 크기이다.
- 3f5df915bc074f64 A53: 이 필드는 고정된 총 용량을 나타내며 바뀌지 않는다.
  e93f139230e51db5 5c731c6a8e3cc8b9 A71: 소비량은 스케줄러가 별도로 추적하며 이 값에 영향을 주지 않는다.
io.k8s.api.resource.v1.DeviceClaim:
- caa99a51f53eb9e7 A5A35A7A4: 리소스클레임으로 디바이스를 요청하는 방법을 정의한다.
io.k8s.api.resource.v1.DeviceClaim/config:
- 47660b649cd2b545 A89: 이 클레임의 요청을 충족할 수 있는 여러 후보 드라이버의 구성을 담는다.
  fdd0579fd93cb896 642c93e2e15db032 A33: 클레임을 할당할 때는 무시된다.
- c40ba99dc264d32c 87: 이 클레임의 요청을 충족할 수 있는 여러 후보 드라이버의 구성을 담는다.
  aadf3d81dcf61472 642c93e2e15db032 A33: 클레임을 할당할 때는 무시된다.
io.k8s.api.resource.v1.DeviceClaim/constraints:
- d301db55911ea64c A74: 클레임에 할당되는 디바이스 집합은 이 제약 조건을 충족해야 한다.
- 051b284538772c7e 70: 클레임에 할당되는 디바이스 집합은 이 제약 조건을 충족해야 한다.
io.k8s.api.resource.v1.DeviceClaim/requests:
- 56b14adcc6ddde36 A75: 서로 다른 디바이스를 요구하는 개별 요청이며 모두 충족되어야 한다.
  dc196e933f9799ce a959a22090c9ead7 A31: 비어 있으면 아무것도 할당할 필요가 없다.
io.k8s.api.resource.v1.DeviceClaimConfiguration:
- 32f0723274f13bfc A5A4A46A5A4: DeviceClaim의 구성 파라미터를 지정하는 데 사용한다.
io.k8s.api.resource.v1.DeviceClaimConfiguration/requests:
- 70faafd082a594e4 A58: 구성이 적용되는 요청의 이름을 나열한다.
  6c999c4a365cdc12 fbfe54a9900211d4 A28: 비어 있으면 모든 요청에 적용된다.
- 3eff1c7ffa935eea A117: 하위 요청을 참조할 때는 주 요청의 이름을 포함해야 하며, <main request>[/<subrequest>] 형식으로 하위 요청 이름을 덧붙일 수 있다.
  40b5b135d676c2d0 a1f9cf147365717e A65: 주 요청만 지정하면 구성은 모든 하위 요청에 적용된다.
io.k8s.api.resource.v1.DeviceClass:
- dab4323d3d58f3e8 A5A79: 디바이스클래스(DeviceClass)는 벤더나 관리자가 제공하는 리소스로, 디바이스 구성과 셀렉터를 담는다.
  e25159ccf5b34662 ce8d53a3f95ed2b7 A62: 클레임의 디바이스 요청에서 디바이스클래스를 참조하면 이 사전 설정을 적용할 수 있다.
  193a03cf0f3f06ed 8c50d132ab1739e4 A12: 클러스터 범위 리소스이다.
io.k8s.api.resource.v1.DeviceClass/spec:
- 094284f4b51a3a2a A47: 할당할 수 있는 대상과 그 구성 방법을 정의한다.
- ef1f87542e8c7e6e A12: 변경할 수 있다.
  79eb786a3e038859 05929cdd6b671644 A88: 클래스를 사용하는 쪽에서는 클래스가 업데이트되거나 교체되어 언제든지 바뀔 수 있다는 점에 대비해야 한다.
  2a59ac8766d04437 461c64a68b0ec8c1 A77: 클레임은 한 번만 할당되며, 그 시점의 클래스 설정이 기준이 된다.
- 184474b43f3d44f0 A64: 명세를 변경하면 metadata.generation 번호가 자동으로 증가한다.
io.k8s.api.resource.v1.DeviceClassConfiguration:
- 55a687b665199b41 A5A4A20A5A4: 디바이스클래스에서 사용되는 타입이다.
io.k8s.api.resource.v1.DeviceClassConfiguration/opaque:
- 81a38bb9942724ca A50: 드라이버 고유의 구성 파라미터를 제공한다.
io.k8s.api.resource.v1.DeviceClassList:
- 6a30085190477287 A5A4A25: 클래스 목록이다.
io.k8s.api.resource.v1.DeviceClassList/items:
- e05b151fbb9d513d A30: 리소스 클래스 목록이다.
io.k8s.api.resource.v1.DeviceClassSpec:
- f14c8e86da8e36cd A5A4A12A5A49: 할당할 수 있는 대상과 그 구성 방법을 [DeviceClass]에 정의하는 데 사용한다.
io.k8s.api.resource.v1.DeviceClassSpec/config:
- aec728c0a2f8ed6b A81: 클레임이 이 클래스로 요청하는 각 디바이스에 적용되는 구성 파라미터를 정의한다.
  495db22f73145303 0c22c9192df5cefa A114: 클래스에 따라서는 조건에 맞는 드라이버가 여럿일 수 있으므로, 각 벤더 구성은 정확히 하나의 드라이버에만 적용된다.
- e383b2aab00a0b8d A65: 이 파라미터는 드라이버에 전달되지만, 클레임을 할당할 때는 고려되지 않는다.
io.k8s.api.resource.v1.DeviceClassSpec/extendedResourceName:
- f24f3690de1d5e7c A7A7A52: 이 클래스에 속한 디바이스의 확장 리소스 이름이다.
  733be26c63147ba9 9159dd4808418728 A67: 이 클래스의 디바이스는 파드의 확장 리소스 요청을 충족하는 데 사용할 수 있다.
  d32a922d0e31f709 9b32f0e9a3dca84a A49: 형식은 파드의 확장 리소스 이름과 같다.
  3ba23ddf8c9832c0 692e7653cf2f45a6 A49: 이 이름은 클러스터의 다른 디바이스클래스와 중복되지 않아야 한다.
  c7c3e6c19303cf81 b5f2d57cfcc98325 A102: 두 디바이스클래스에서 이 이름이 같으면 나중에 생성된 클래스를 선택하여 파드의 확장 리소스 요청을 충족한다.
  0be8a09408bbfafa 6a5dca6a7712f157 A91: 두 클래스가 동시에 생성되었으면 클래스 이름이 사전순으로 앞서는 클래스를 선택한다.
- 5f3bf4b2e5936584 A15: 베타 필드이다.
- 0abc4ae801489d3d A17: 알파 필드이다.
io.k8s.api.resource.v1.DeviceClassSpec/extendedResourceRequest:
- 44ff4d212f8bc279 8A7A59A7A56: 스케줄러가 이 클래스의 확장 리소스를 충족하기 위해 생성하는 각 리소스클레임에서 디바이스 요청을 채우는 방법을 정의한다.
- e9f56d785246d0a3 A39AAAA7A7A32AAAA9A7: 알파 필드이며 DRAExtendedResourceCapacity 기능 게이트를 활성화해야 한다. 이 기능 게이트는 DRAConsumableCapacity에 의존한다.
io.k8s.api.resource.v1.DeviceClassSpec/selectors:
- 61fedef8ba5d3796 A61: 클레임이 이 클래스로 요청하는 디바이스는 모든 셀렉터를 충족해야 한다.
- bc44fa340fc65b51 35: 디바이스 셀렉터의 목록이다.
  890c7664b6890572 61fedef8ba5d3796 A61: 클레임이 이 클래스로 요청하는 디바이스는 모든 셀렉터를 충족해야 한다.
io.k8s.api.resource.v1.DeviceConstraint:
- 7815f2133006f778 A5A42A7: Requests 외에 필드를 정확히 하나 설정해야 한다.
io.k8s.api.resource.v1.DeviceConstraint/distinctAttribute:
- 74d1374342e6c09f A7A106: 대상 디바이스 모두에 이 속성이 있고 그 타입과 값이 디바이스마다 고유해야 한다는 조건이다.
- 137d79c00dce875e A6AAAA3A3A147: DRAListTypeAttributes 기능 게이트가 활성화되면 값을 집합으로 비교하므로(즉, 요소의 순서와 중복은 무시한다) 값이 목록인 속성은 어느 두 디바이스를 비교해도 공통 요소가 없어야 한다.
  e9c31625dbeb6190 76e05c5b9c81d674 A60: 스칼라 값은 하위 호환성을 위해 요소가 하나인 집합으로 취급된다.
- 24490dd38e7f6581 A21A4A8: MatchAttribute와 반대로 동작한다.
- 9ee733424a7f7857 A106: 이 제약 조건은 속성이 서로 다르도록 강제하여 여러 요청에 같은 디바이스가 할당되지 않게 하는 데 사용한다.
- 178429157074c10a A84: 리소스 요청을 별개의 물리 디바이스로 충족해야 하는 상황에 유용하다.
  2a8a77174e63f2da cc32b992d784ea57 A90AAA1: 예를 들어 컨테이너가 네트워크 인터페이스 두 개를 요청하는데 이를 서로 다른 두 물리 NIC에서 할당해야 하는 경우이다.
io.k8s.api.resource.v1.DeviceConstraint/matchAttribute:
- 1e1e97c57668eaf3 A4A107: 대상 디바이스 모두에 이 속성이 있고 그 타입과 값이 모두 같아야 한다는 조건이다.
- faa34bf4292b9335 A84AAAA16: 예를 들어 "dra.example.com/numa"(가상의 예)를 지정하면 같은 NUMA 노드에 있는 디바이스만 선택된다.
  0931a70bf92b0577 c6852d39fcccb943 A50: 그 속성이 없는 디바이스는 선택되지 않는다.
  161f169f7d9c333c ddd415b90e9f7125 A133: 타입은 속성 명세의 일부이므로 모든 디바이스가 이 속성에 같은 타입의 값을 사용해야 하며, 이를 따르지 않는 디바이스 역시 선택되지 않는다.
- 488c5bc87108fae3 A6AAAA3A3A162: DRAListTypeAttributes 기능 게이트가 활성화되면 값을 집합으로 비교하므로(즉, 요소의 순서와 중복은 무시한다) 값이 목록인 속성은 모든 디바이스에 공통된 값이 하나 이상 있을 때 일치한다.
  2e7a88cdeb3dbfda 0dc76d2982d5ed5b A65: 스칼라 값은 하위 호환성을 위해 요소가 하나인 목록으로 취급된다.
- 0818ec1352f20a4b A28: 도메인 한정자를 포함해야 한다.
io.k8s.api.resource.v1.DeviceConstraint/requests:
- a6478e7b2d894c5f A79: 이 클레임의 요청 중 이 제약 조건을 함께 충족해야 하는 요청을 하나 이상 나열한다.
  0a448d87c061ce5b 4801dfc094bd5b9f A80: 한 요청에 여러 디바이스가 할당되면 그 디바이스가 모두 제약 조건을 충족해야 한다.
  1688d761c2a072bd 35203a9b14dfdd98 A64: 지정하지 않으면 이 제약 조건은 이 클레임의 모든 요청에 적용된다.
- 3eff1c7ffa935eea A117: 하위 요청을 참조할 때는 주 요청의 이름을 포함해야 하며, <main request>[/<subrequest>] 형식으로 하위 요청 이름을 덧붙일 수 있다.
  633b796ae214528f 89c9ef3e3ef6a688 A62: 주 요청만 지정하면 제약 조건은 모든 하위 요청에 적용된다.
io.k8s.api.resource.v1.DeviceCounterConsumption:
- 3a0eddf1d2c9bfe4 A5A6A58A6A2: 디바이스가 CounterSet에서 소비할 카운터의 집합을 정의한다.
io.k8s.api.resource.v1.DeviceCounterConsumption/compatibilityGroups:
- 0d8a2a0dba276788 A12A58: 이 카운터 집합 소비 항목의 그룹 이름 목록이며, 쿠버네티스는 이 이름을 해석하지 않는다.
- cc11331fdeeedb7f A48: 그룹은 최대 2개이며 이름은 고유해야 한다.
- 7a32008d50888700 A214: 필드를 설정하지 않거나 nil 또는 빈 목록으로 설정하면 모두 똑같이 "그룹 없음"을 뜻한다. 이런 디바이스는 같은 카운터 집합에서 역시 그룹이 없는 다른 디바이스와만 동시 할당할 수 있으며, 그룹을 하나 이상 선언한 디바이스와는 동시 할당할 수 없다.
- 207121fe325ddb55 A65: 그룹 이름은 쿠버네티스가 해석하지 않으며, 이를 게시한 드라이버의 풀 안에서만 의미가 있다.
- a93962fdd08e0b78 A143A12A58A69: 같은 카운터 집합의 카운터를 소비하는 디바이스는 공통된 그룹이 하나 이상 있을 때만 함께 할당("동시 할당")할 수 있다. 즉, 그 카운터 집합에서 동시 할당되는 모든 디바이스의 CompatibilityGroups 교집합이 비어 있어서는 안 된다. 서로 다른 카운터 집합을 소비하는 디바이스끼리는 이 필드로 비교하지 않는다.
io.k8s.api.resource.v1.DeviceCounterConsumption/counterSet:
- 475bb8c874a6fafe A6A60: 카운터 집합의 이름이며, 정의된 카운터는 이 집합에서 소비된다.
io.k8s.api.resource.v1.DeviceCounterConsumption/counters:
- e666456a175ef2a2 A34: 카운터는 디바이스당 최대 32개이다.
  376a372781a5330e d2e7da16423ff418 A85: '또한 모든 디바이스의 카운터는 합쳐서 최대 1024개이다(예: 카운터가 16개씩 있는 디바이스 64개).'
- cfb0a54afaa6541a A54: 디바이스가 소비할 카운터를 정의한다.
io.k8s.api.resource.v1.DeviceDerivedAttribute:
- c4cf55bc8b3cb17e A5A6A43AAA: CEL로 계산하는 파생 속성을 정의한다.
io.k8s.api.resource.v1.DeviceDerivedAttribute/expression:
- c9247a021aa9aa93 A12AAA45: 후보 디바이스마다 평가하는 CEL 표현식이다.
  a822fc98868da40c 87275cd9a9440a23 A136: 가상 그룹화 키로 쓰일 수 있도록, 표현식의 평가 결과는 기본 스칼라 타입(문자열, 정수, 불리언, semver) 또는 이런 스칼라의 목록([]string, []int64, []bool, []semver)이어야 한다.
  3e914ca35ad0e540 0b460e5691035d83 A35AAA28: 그 밖의 반환 타입은 오류이며 해당 디바이스의 CEL 평가가 실패한다.
- 49a3dc4a61c0a8c6 A113: 이 표현식은 이를 사용하는 요청의 다른 셀렉터 표현식을 디바이스가 통과한 후에 평가된다.
  cdbcea26f1f8575b 2c003496a95aec86 A152: '따라서 요청하는 디바이스에 맞춘 표현식을 작성할 수 있다(예: 특정 벤더의 디바이스라고 가정하고 관련 검사를 생략).'
- 5c7862aae7187835 A26AAA112A2: '파드를 스케줄링하다가 일부 디바이스에서 CEL 런타임 오류(예: 정의되지 않은 속성 조회)가 발생하면 할당이 중지되고 그 파드의 스케줄링은 실패한다.'
  49873aadcc63d749 167b0501a227b3ad A101: 토폴로지 매칭이 오류 표시 없이 실패하면 알아차리기가 매우 어려운데, 평가 오류를 즉시 알리면 이를 막을 수 있다.
  39c355cc528a8ec8 fe6aff5658a8ba70 A115: 표현식을 견고하게 작성하려면 속성을 참조하기 전에 그 속성이 있는지 확인하는 등의 방법으로 런타임 평가 오류를 피하는 것이 좋다.
- fcc4631aa135b383 A73AAAA5A7: 표현식의 입력은 "device"라는 오브젝트이며 프로퍼티는 CELDeviceSelector의 경우와 같다.
- e6afe4653335a0d4 A45A1: 표현식의 길이는 10 Ki 이하여야 한다.
  4064dae61b9dab81 1e269772c23a0d0b A134AAA10: 표현식을 평가하는 비용도 예상되는 논리적 단계 수를 기준으로 제한되며, 한 클레임에 있는 모든 파생 속성의 비용 합계는 공통으로 주어진 CEL 비용 한도를 넘을 수 없다.
io.k8s.api.resource.v1.DeviceDerivedAttribute/name:
- f2ba7d06ab3a3c8b A58: 제약 조건에서 이 파생 속성을 가리킬 때 사용하는 식별자이다.
- 2e9a7567c5a656b8 A70: 어느 제약 조건에서도 사용하지 않는 파생 속성은 정의할 수 없다.
- 6056391c189f1361 A169: 지정한 이름이 드라이버의 기존 물리 속성과 같으면 파생 속성의 표현식이 물리 속성보다 우선하여, 제약 조건에는 표현식을 평가한 값이 대신 사용된다.
  d730328e47efb6cb f1b7011d0c5101c8 A60A7A64AAA30A8: '기존 속성을 대신할 의도 없이 리소스클레임 안에서만 사용할 파생 속성을 정의하려면 어떤 DRA 드라이버도 사용하지 않을 도메인 접두사를 사용한다(예: "derived/myAttribute").'
- 21793f0f770e28ee A8AAA36A26A16A3: 'DNS 서브도메인, 슬래시("/"), C 식별자를 차례로 이어 쓴 형식이어야 한다(예: "example.com/numaNode", "derived/numaNode").'
io.k8s.api.resource.v1.DeviceRequest:
- 93b099f51e02c295 A5A43: 클레임에 필요한 디바이스를 요청한다.
  1c0691cba4e8633c 21e7bf57255d1dce A90: 보통 디바이스 같은 리소스 하나를 요청하지만, 동일한 디바이스 여러 개를 요청할 수도 있다.
  8efb5b919ccfced1 b0446ce007797c4f A3A4A59: FirstAvailable을 사용하면 우선순위를 매긴 요청 목록을 지정할 수도 있다.
io.k8s.api.resource.v1.DeviceRequest/exactly:
- 306eafee7278bd84 A88: 단일 요청의 세부 사항이며, 이 내용을 정확히 만족해야 요청이 충족된다.
- 153501ae5db24ccd A4A8A4A17: Exactly와 FirstAvailable 중 하나를 설정해야 한다.
io.k8s.api.resource.v1.DeviceRequest/firstAvailable:
- 8c6ea3adf9c5db5c A4A72: 하위 요청 목록이며, 스케줄러는 그중 정확히 하나를 선택한다.
  964e0c84ee2e8436 916d3f86cbc5629f A53: 스케줄러는 여기에 나열된 순서대로 하위 요청을 충족할 수 있는지 살펴본다.
  21297417109ed651 3421bbae9595362a A108: 따라서 목록에 항목이 두 개 있으면, 스케줄러는 첫 번째 항목을 사용할 수 없다고 판단한 경우에만 두 번째 항목을 확인한다.
- ff92108ace557e50 AAA107: DRA에는 아직 점수 산정이 구현되어 있지 않으므로, 스케줄러는 클레임의 모든 요청을 충족하는 첫 번째 디바이스 집합을 선택한다.
  53c52c20911474d2 feffb7dea81b1879 A103: 요구 사항을 둘 이상의 노드에서 충족할 수 있으면 어느 노드가 선택될지는 다른 스케줄링 기능에 따라 결정된다.
  d1df36e4a6eb4465 56c6fb770b582392 A88: 즉, 클레임에 할당된 디바이스 집합이 클러스터에서 사용 가능한 최적의 집합이 아닐 수도 있다.
  7820323918eb1e77 681579042893b739 A28: 점수 산정은 나중에 구현될 예정이다.
io.k8s.api.resource.v1.DeviceRequest/name:
- 4b9284c91a04f161 A100: pod.spec.containers[].resources.claims 항목과 클레임의 제약 조건에서 이 요청을 참조하는 데 사용할 수 있다.
- aca2c1b095cc0122 A26A5A41A16: Exactly 필드가 설정되어 있으면 DeviceRequest의 이름을 사용한 참조는 요청을 고유하게 식별한다.
  83eec0cd17edf1f5 e64615fdaf63d6db A6A4A42A5A55: FirstAvailable 필드가 설정되어 있으면 DeviceRequest의 이름을 사용한 참조는 스케줄러가 선택한 하위 요청을 가리킨다.
- f0a3b7decdd2ce32 A6AAA5: DNS 레이블이어야 한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult:
- 4c7d583cab1984a7 A5A6A9A45: 요청 하나의 할당 결과를 담는다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/adminAccess:
- c97d8dc6210e1882 A4A63: 이 디바이스가 관리자 접근용으로 할당되었는지를 나타낸다.
  982eb468aab4456c 479e49833e1254f4 A50: 모드의 정의는 요청의 해당 필드를 참고한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/bindingConditions:
- d43a06e96fd5a78c A6A27A6A29A7A25: 할당 시점에 해당 리소스슬라이스에 있던 BindingConditions의 사본을 담는다.
- 91d9233d76dd750c A37AAAA5A6A12AAAA7A4A5A17: 베타 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
- db0a5d4002f01540 A39AAAA5A6A12AAAA7A4A5A17: 알파 필드이며 DRADeviceBindingConditions 및 DRAResourceClaimDeviceStatus 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/bindingFailureConditions:
- dea995b658c9cda0 A6A6A27A6A6A29A7A25: 할당 시점에 해당 리소스슬라이스에 있던 BindingFailureConditions의 사본을 담는다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/consumedCapacity:
- 10b30d8bafde7adb A7A72: 클레임 요청에 따라 디바이스별로 소비한 용량을 기록한다.
  02d1261ec9682787 7c38a1ee57188ece A106A53: 소비량은 요청량과 다를 수 있으며, 디바이스에 적용할 requestPolicy가 있으면 그에 따라 가장 가까운 유효한 값으로 올림된다(즉, 요청량보다 적을 수 없다).
- ee725dede251d603 A52A5A8A4: 각 디바이스의 총 소비 용량은 DeviceCapacity의 Value를 초과해서는 안 된다.
- ff99a5dcb1c8e450 A61: 이 필드는 다중 할당을 허용하는 디바이스에만 채워진다.
  83a9aba0d2eb72a0 0630bcadd44191ce A57: 소비량이 0이더라도 모든 용량 항목이 포함된다.
- ff99a5dcb1c8e450 A61: 이 필드는 다중 할당을 허용하는 디바이스에만 채워진다.
  83a9aba0d2eb72a0 0630bcadd44191ce A57: 소비량이 0이더라도 모든 용량 항목이 포함된다.
  fceaa12bcabfdf12 d15834e1d5e541f8 A71: 용량 이름의 도메인 접두사가 드라이버 이름과 같으면 접두사가 생략될 수 있다.
- 0427bfc96c75a78f A7A27: ConsumedCapacity의 항목은 최대 32개이다.
  c95ef702807a2e12 679d04e9e18694b4 A25: 값은 음수여서는 안 된다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/consumedCounters:
- 6a6293e9c820e2ab 8A27A100: 이 할당 결과가 가리키는 디바이스 하나의 확정된 valueFrom 소비량을 그 디바이스가 속한 풀의 카운터 집합별로 기록한다.
  f7e0e9e5b4e007ee 90e814baed9dd85a A49: 각 결과는 요청에 따라 달라지는 양 중 자신의 몫만 기록한다.
  e5eb4b3ae1c82ccf b564a56482c2e293 A96: 스케줄러는 관리자용이 아닌 할당 결과 전체에서 이 양을 합산하며, 같은 디바이스를 나누어 쓰는 여러 몫도 포함한다.
  b8d22a22f972685d 48509eda67625ccd A85: 할당 하나를 해제하면 그 할당에 기록된 양이 해제되며, 다른 할당에 기록된 양은 바뀌지 않는다.
- 55db4a677331ba73 A92A13: 수량은 할당 시점에 클레임의 해당 용량 요청을 바탕으로 확정되며, consumptionPolicy에 따른 올림도 반영된다.
  056ee400339600c6 6feb46d41283b7eb A47: 따라서 요청량보다 클 수 있다.
  e8fd4ae151b40a9f dc7273d5cd041c4f A117: 매핑된 용량 요청을 클레임에서 생략하면 공유 카운터의 정책 기본값을 소비량으로 사용하며, 기본값이 정의되어 있지 않으면 카운터의 전체 값을 사용한다.
  dee593af8fc8e576 76f574ab0d3c429b A15A49: 수량이 0이더라도 확정된 valueFrom 카운터는 모두 포함된다.
- f67a1deb0d6e4ea7 A61A7A36: 리소스슬라이스의 매핑, 기본값, 정책이 바뀌어도 기록된 양과 카운터 집합 참조가 계속 기준이 된다.
  bde0e5833c2571b9 e4c7ae2856368e69 A78: 매핑이 바뀌어도 기존 할당의 소비량은 다른 카운터 집합으로 옮겨지지 않는다.
  64ce4bcd7c4b079d 3608db0f2ccb72b7 AAA40A7A5: DRA 드라이버는 리소스슬라이스에 접근하지 않고도 이 양을 사용할 수 있다.
- 2aa6d3fd16337cfc A39: 카운터의 고정 소비량은 여기에 기록되지 않는다.
  e193c291b06c5689 70b893712cfa7bdc A48A7A25A79: 스케줄러는 현재 리소스슬라이스를 바탕으로 consumptionPolicy에 따른 올림을 반영하여 고정 소비량을 결정하며, 관리자용이 아닌 할당이 하나 이상 있는 (드라이버, 풀, 디바이스)마다 한 번씩 집계한다.
  7eb368a03dff28ba 96298e387744bc6b A60: 디바이스 정의가 없으면 그 디바이스의 고정 소비량은 집계되지 않는다.
  2923e15869f6891b 3f020ff28889f971 A94A42: 현재의 고정 소비량은 기록된 소비량(요청에 따라 달라지는 양)에 더해지며, 카운터를 valueFrom에서 value로 바꾸어도 기록된 양은 대체되지 않는다.
- a2c6ba770d387e34 A44: 사용할 수 있는 총량은 여전히 현재 카운터 값으로 정해진다.
  7bd88cea63678a8b 1045fca43b2745dd A113: 카운터를 기록된 소비량보다 작게 줄이면 카운터를 더 소비할 수 없게 되며, 기존 할당 결과는 변경되지 않는다.
  3fd9b71fc5890350 44602a307e6823d4 A75A7A5: 할당된 디바이스가 현재 리소스슬라이스에 더 이상 없어도 기록된 양은 계속 집계된다.
  998b104507e5e1f2 06594c874ab7cce5 A54: 존재하지 않는 카운터 집합이나 카운터를 참조하는 양은 무시된다.
- 4c842a79cd2dc92d A7A49: 리소스슬라이스를 업데이트해도 기존 할당은 크기가 조정되거나 취소되지 않는다.
  7e1754599d66678d 397cf93922562313 A114: 드라이버는 업데이트가 기존 할당과 계속 호환되도록 보장하거나, 영향을 받는 할당이 먼저 해제되도록 해야 한다.
- 223d23d1baec9726 A49AAAA5A9A16: 이 필드는 DRASharedConsumableCapacity가 활성화되어 있을 때 관리자용이 아닌 할당에만 채워진다.
  28d4e1f54b891cd2 126376fc10d2e3e5 A114: 필드가 없으면 요청에 따라 달라지는 소비량이 기록되지 않았다는 뜻이며, 기능이 활성화되기 전에 이루어진 할당도 여기에 해당한다.
  3458b2aa92bad7ee 79bd99513588c136 A91: 이 필드가 없으면 스케줄러는 이 할당에서 요청에 따라 달라지는 카운터 소비량을 0으로 집계한다.
  1f29982e9a4a17e2 ec2f0f6bef3162a0 A60A11: 디바이스의 현재 valueFrom 매핑으로 그 소비량을 재구성하지 않는다.
- 93f901125eaaa787 A61A7A25: 목록에는 카운터 집합이 최대 2개(리소스슬라이스에서 디바이스 하나가 소비할 수 있는 최대 개수) 포함되며, 키는 카운터 집합 이름이다.
  be26055169c08651 68b73db124895093 A60A7A5: 목록의 순서는 리소스슬라이스에 있는 카운터 집합이나 디바이스의 순서와 무관하다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/pool:
- 22c73261cc5b9e95 125: 이 이름과 드라이버 이름, 디바이스 이름 필드를 조합하여 할당된 디바이스를 식별한다(`<driver name>/<pool name>/<device name>`).
io.k8s.api.resource.v1.DeviceRequestAllocationResult/request:
- c7d7d3a84b28bda2 A71: 클레임의 요청 중 이 디바이스를 할당받은 요청의 이름이다.
  87c463094d11782b 59d8e2b4dbf0c621 A34A15A5A104: DeviceRequest의 firstAvailable 목록에 있는 하위 요청을 참조하는 경우, 이 필드는 <main request>/<subrequest> 형식으로 주 요청의 이름과 하위 요청의 이름을 모두 포함해야 한다.
- 30ecba95c0127711 A44: 요청 하나에 여러 디바이스가 할당되었을 수 있다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/shareID:
- eb207a38c62caede A4AA112: 디바이스를 나누어 할당할 때 각 할당분을 고유하게 식별하며, 디바이스가 동시 다중 할당을 지원할 때 사용된다.
  74fdc6b95d6ad869 5717787e97649b2c A73: 한 디바이스를 동시에 공유하는 여러 할당분을 구별하는 추가 맵 키 역할을 한다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/skipNodeOperations:
- 5e69ac0bd6c6dbb1 A3A3A42AAA97: 할당된 이 디바이스에서 건너뛸 노드 로컬 리소스 작업(gRPC 호출)의 목록으로, 노드에서 작업이 필요한지 판단할 때 쓰인다.
  bafb17687989552c e7f7a62b7667f1a7 A58AAA17: 클레임에 할당된 특정 드라이버의 디바이스가 모두 같은 작업을 건너뛰도록 되어 있으면 그 gRPC 호출은 생략된다.
  0399e7b2b1a532d7 d3451840e5c01f26 A13A7A12A3A48: 디바이스가 할당된 시점의 ResourceSlice.spec.skipNodeOperations 값을 복사한 것이다.
io.k8s.api.resource.v1.DeviceRequestAllocationResult/tolerations:
- 34dbb30a6295e1e5 A75: 디바이스가 할당된 시점에 요청에 지정되어 있던 모든 톨러레이션의 사본이다.
- 6eeb5da57b5b4962 89: 디바이스가 할당된 시점에 요청에 지정되어 있던 모든 톨러레이션의 사본이다.
io.k8s.api.resource.v1.DeviceSelector:
- 1bd350c8d9c2ecca A5A33: 필드를 정확히 하나 설정해야 한다.
io.k8s.api.resource.v1.DeviceSelector/cel:
- 5d45032b98eb4b91 AAA9AAA29: 디바이스를 선택하는 CEL 표현식을 담는다.
io.k8s.api.resource.v1.DeviceSubRequest:
- cfe15976464529e5 A5A2A74A13: claim.spec.devices.requests[].firstAvailable 배열에 지정하는 디바이스 요청을 나타낸다.
  8b23c8449fe17090 a35ce7500ac9d770 A90: 보통 디바이스 같은 리소스 하나를 요청하지만, 동일한 디바이스 여러 개를 요청할 수도 있다.
- a3c995cf726297b4 A5A2A17A4A5A24A4A63: DeviceSubRequest는 ExactDeviceRequest와 비슷하지만, 특정 디바이스를 요청할 때만 지원되는 AdminAccess 필드는 제공하지 않는다.
io.k8s.api.resource.v1.DeviceSubRequest/allocationMode:
- ba37555239656ef1 A9A73: 이 하위 요청에 디바이스를 할당하는 방식을 관련 필드와 함께 정의한다.
  78b4d00bb19fb225 a99793d3326bacbe A17: 지원되는 값은 다음과 같다.
- d8f5489aa7efdb03 A2A48: 'All: 이 하위 요청은 풀에서 일치하는 모든 디바이스를 대상으로 한다.'
  6829d256d0d38c22 87b2b35a34f71571 A60A16: adminAccess를 요청하지 않는 한, 일부 디바이스가 이미 할당되어 있으면 할당은 실패한다.
- 8c0c9b407d4ab297 A1A9A33A4A4: AllocationMode를 지정하지 않으면 기본 모드는 ExactCount이다.
  2dbd0c5000fa4119 1f971e60ccc40311 A10A4A46: 모드가 ExactCount이고 count를 지정하지 않으면 기본 개수는 1이다.
  c1753cec3cb39547 fed03708177d0493 A38: 그 밖의 모든 하위 요청은 이 필드를 지정해야 한다.
io.k8s.api.resource.v1.DeviceSubRequest/deviceClassName:
- 4fb131b62be69801 A5A4A22A5A82: 특정 디바이스클래스를 참조하며, 그 클래스에는 이 하위 요청이 상속할 추가 구성과 셀렉터를 정의할 수 있다.
- 74fe2f9004dc5092 A15: 클래스는 필수이다.
  126c5cb1bd16bbdd 1dba7bdc2e47612e A42: 어떤 클래스를 사용할 수 있는지는 클러스터에 따라 다르다.
io.k8s.api.resource.v1.DeviceSubRequest/name:
- b7c718085753745b A95: 클레임의 제약 조건 목록이나 구성 목록에서 이 하위 요청을 참조하는 데 사용할 수 있다.
  a20c8c1f9fa794c1 d8104e8ac9aec081 A46: 참조할 때는 <main request>/<subrequest> 형식을 사용해야 한다.
io.k8s.api.resource.v1.DeviceSubRequest/selectors:
- 6d0618b2ad018462 A110: 디바이스가 이 하위 요청의 후보가 되려면 충족해야 하는 기준을 정의한다.
  96981e42cbaef7f6 b28e1ef792f8248a A50: 모든 셀렉터를 충족하는 디바이스만 후보가 된다.
io.k8s.api.resource.v1.DeviceTaint/effect:
- 8d13804b71086cc2 98: 테인트의 효과로, 이 테인트를 용인하지 않는 클레임에 적용되며 그 클레임을 통해 이를 사용하는 파드에도 미친다.
io.k8s.api.resource.v1.DeviceTaint/key:
- b8f040dc56b6019b 36: 디바이스에 적용할 테인트 키이다.
  9ae469941f8347d1 cebb8e3c18d1d1ad A15: 레이블 이름이어야 한다.
io.k8s.api.resource.v1.DeviceTaint/value:
- cde1d4a401e97356 46: 테인트 키에 대응하는 테인트 값이다.
  980be538b6fa8fe3 788dfaac51f1cfbb A16: 레이블 값이어야 한다.
io.k8s.api.resource.v1.DeviceTaintRuleSpec/taint:
- bbaf47ddf81fcaba 47: 일치하는 디바이스에 적용되는 테인트이다.
io.k8s.api.resource.v1.DeviceTaintSelector/all:
- 0e9957565b6cab3b 71A72: true로 설정하면 클러스터에 있는 모든 드라이버의 모든 디바이스를 명시적으로 선택한다. driver, pool, device와 함께 사용해서는 안 된다. all이 true이면 이 세 필드 중 어느 것도 설정해서는 안 된다.
- 411130b6da39c646 A146: 역사적인 이유로 driver, pool, device를 하나도 설정하지 않은 경우에도 모든 디바이스가 선택되지만, all을 설정하지 않고 그렇게 하는 방식은 사용 중단되었으며 향후 릴리스에서 거부될 수 있다.
  b703d5fbb1f72c55 2b2c1b8ca6ecf70c A22: 대신 all을 명시적으로 설정한다.
io.k8s.api.resource.v1.DeviceTaintSelector/device:
- fb7715978609897b 34: 디바이스의 이름을 나타낸다.
  01c39d4029460a54 e0fd733544830c5d A46: device를 설정하면 그 이름의 디바이스만 선택된다.
  bdca9ee05b9f14bc 3fac27e8e5d57d53 A41: 이 필드는 slice.spec.devices[].name에 해당한다.
io.k8s.api.resource.v1.DeviceTaintSelector/driver:
- f297719c949e1ca1 21: 드라이버 이름이다.
  826f0265252d5b2f e3b4dda78227bf8a A48: driver를 설정하면 그 드라이버의 디바이스만 선택된다.
  0d2b6b3f7af880f0 a308872c0f260fbe A37: 이 필드는 slice.spec.driver에 해당한다.
io.k8s.api.resource.v1.DeviceTaintSelector/pool:
- 841c3681cc616025 17: 풀 이름이다.
  ffb8076add15d0de 0ff3b9845a285f4d A42: pool을 설정하면 그 풀의 디바이스만 선택된다.
io.k8s.api.resource.v1.DeviceToleration:
- 4de376ad1c941b47 A2A7A8A5A104: 이 DeviceToleration이 붙은 리소스클레임은 일치 연산자 <operator>로 비교했을 때 <key,value,effect> 조합과 일치하는 모든 테인트를 용인한다.
io.k8s.api.resource.v1.DeviceToleration/effect:
- 2b795a2f35adab73 A35: 비교할 테인트 효과이다.
  532de83d02af6e3a b50316abc578bae3 A29: 비어 있으면 모든 테인트 효과와 일치한다.
  9f37bf8a959d8aef 1543bfbab4453eb9 A28A1A10A1A6: 지정하는 경우 허용 값은 NoSchedule과 NoExecute이다.
io.k8s.api.resource.v1.DeviceToleration/key:
- 2f09011bdfbc4def A41: 톨러레이션이 적용되는 테인트 키이다.
  690dfe4810d4546a 64157673cee2822e A26: 비어 있으면 모든 테인트 키와 일치한다.
  8a3b796c20606326 1a43706de040a253 A28A51: 키가 비어 있으면 연산자는 Exists여야 하며, 이 조합은 모든 값 및 모든 키와 일치한다.
  aca0f9c956f438ce cebb8e3c18d1d1ad A15: 레이블 이름이어야 한다.
io.k8s.api.resource.v1.DeviceToleration/operator:
- 8a005186e0437974 A44: 키와 값의 관계를 나타낸다.
  055db9be78771dc6 16ec58c3fe97a53c A16A8A4: 유효한 연산자는 Exists와 Equal이다.
  c598eca122442ab5 788849e58a32c02b A9A4: 기본값은 Equal이다.
  70b3ce8627083b95 1c068aaddd258e5f A42A7A45: Exists는 값에 와일드카드를 쓴 것과 같으므로, 리소스클레임이 특정 범주의 모든 테인트를 용인할 수 있다.
io.k8s.api.resource.v1.DeviceToleration/tolerationSeconds:
- a5a37b504af3bfd4 A9A63A1A50: 톨러레이션이 테인트를 용인하는 기간을 나타낸다(톨러레이션의 효과가 NoExecute여야 하며, 그렇지 않으면 이 필드는 무시된다).
  4112b6eab5dababa 61d843ac9c16a67f A61: 기본적으로 설정되지 않으며, 이 경우 테인트를 영구히 용인한다(축출하지 않는다).
  cf1d3a6f256c9627 8ce71a9dffb39102 A62: 시스템은 0과 음수 값을 0(즉시 축출)으로 취급한다.
  ece379ef12fb8237 6010da9fe11a7a1b A100: 0보다 크면 파드를 축출해야 하는 시각은 <time when taint was adedd> + <toleration seconds> 식으로 계산한다.
io.k8s.api.resource.v1.DeviceToleration/value:
- 21f4defe3ea75d75 A41: 톨러레이션과 일치하는 테인트 값이다.
  5e06ba4d357be0bd 656df328af63f523 A14A51: 연산자가 Exists이면 값은 비어 있어야 하고, 그렇지 않으면 일반 문자열이다.
  f17a96bc826cc01c 788dfaac51f1cfbb A16: 레이블 값이어야 한다.
io.k8s.api.resource.v1.ExactDeviceRequest:
- 609490ba403a309a A4A5A44: 동일한 디바이스를 하나 이상 요청한다.
io.k8s.api.resource.v1.ExactDeviceRequest/adminAccess:
- 6ffa08ab473ac4f7 A4A65: 디바이스에 관리자로 접근하기 위한 클레임인지를 나타낸다.
  42b52a4cb51a8dcc 5955a8cb464c9c86 A9A4A72: AdminAccess가 설정된 클레임은 디바이스 모니터링이나 그 밖의 관리 서비스에 사용하기 위한 것이다.
  56423d4b7b197a90 ad86a9fb198c718c A86: 이런 클레임은 같은 디바이스를 쓰는 일반 클레임의 접근 모드와 리소스 할당을 모두 무시한다.
- a1c8bd2a1e3f7b94 A70: 이 필드를 설정하지 않거나 false로 설정하면 관리자 접근이 비활성화되고, 그렇지 않으면 활성화된다.
io.k8s.api.resource.v1.ExactDeviceRequest/allocationMode:
- 804498ea2771f2b5 A9A70: 이 요청에 디바이스를 할당하는 방식을 관련 필드와 함께 정의한다.
  e417a668d72bb576 a99793d3326bacbe A17: 지원되는 값은 다음과 같다.
- 7283d90745284387 A4A4A39: 'ExactCount: 디바이스를 특정 개수만큼 요청한다.'
  3f90d7590739bc85 fc9549f2646ee5cd A15: 기본값이다.
  9d3f2e62c694dad6 5aa938f10a6c6f25 A38: 정확한 개수는 count 필드에 지정한다.
- cb94a9f38c79e6d4 A2A45: 'All: 풀에서 일치하는 디바이스를 모두 요청한다.'
  653aa8a9ae7fc732 a51350177f027e59 A58: 할당이 성공하려면 노드에 디바이스가 적어도 하나 있어야 한다.
  77aa3cdaa2992c63 87b2b35a34f71571 A60A16: adminAccess를 요청하지 않는 한, 일부 디바이스가 이미 할당되어 있으면 할당은 실패한다.
- 8c0c9b407d4ab297 A1A9A33A4A4: AllocationMode를 지정하지 않으면 기본 모드는 ExactCount이다.
  2dbd0c5000fa4119 1f971e60ccc40311 A10A4A46: 모드가 ExactCount이고 count를 지정하지 않으면 기본 개수는 1이다.
  aad4a79379e36372 362d6ec22e9da94c A35: 그 밖의 모든 요청은 이 필드를 지정해야 한다.
- 70babe437278b2a5 A30: 앞으로 모드가 더 추가될 수 있다.
  e7dd851b8cde1468 b203e2d2c943e905 A48: 클라이언트는 알 수 없는 모드가 지정된 요청의 처리를 거부해야 한다.
io.k8s.api.resource.v1.ExactDeviceRequest/capacity:
- 7cc09626e11c444f A52: 용량별 리소스 요구 사항을 정의한다.
- b10a229ccc8694ec A116A5: 이 필드를 설정하지 않았고 디바이스가 다중 할당을 지원하면, requestPolicy에 따라 각 용량에 기본값이 적용된다.
  81b8c800d6e76b82 921c16f19fbfe2c5 A29A34: requestPolicy가 없는 용량의 기본값은 전체 용량 값이다.
- 6ab544e4954531f2 A28: 할당되는 디바이스마다 적용된다.
  cc1320320498d346 ad49c3fd271e0159 A1A67: Count > 1이면, 요구 사항을 충족하는 디바이스가 충분하지 않을 때 요청이 실패한다.
  337cc7dd60497871 b28e7fa46d3c91bc A1A9A10A147: AllocationMode가 All로 설정되어 있으면, 다른 조건은 요청과 일치하고 이 용량도 요청량 이상(>=)이지만 이 요청에 할당할 수 없는 디바이스가 있을 때 요청이 실패한다.
io.k8s.api.resource.v1.ExactDeviceRequest/count:
- dc5b8349b7c19c9e A32A4A4: 개수 모드가 "ExactCount"인 경우에만 사용된다.
  2d96232a4257e983 8ef8b9f905f1d421 A20: 0보다 커야 한다.
  fcf46da52885b05f 3aeec2e154d683e8 A1A9A5A4A45: AllocationMode가 ExactCount이고 이 필드를 지정하지 않으면 기본값은 1이다.
io.k8s.api.resource.v1.ExactDeviceRequest/derivedAttributes:
- fb7a269b1f61ad91 A6A50AAA33: 후보 디바이스마다 CEL 표현식으로 계산하는 가상 속성의 집합을 정의한다.
  953d0cdde84061d0 ccf8484b4b671360 A102AAA4AAA9AAAA48: '이 가상 속성을 `.devices.constraints`에서 참조하면 드라이버마다 게시하는 속성이 달라도 서로 다른 디바이스를 같은 기준으로 짝지을 수 있다(예: GPU와 NIC를 같은 NUMA 노드에서 함께 할당).'
  95d30a9d989d5f4c 3dad13db2cbc632e A55AAA44: 셀렉터 표현식을 평가할 때는 CEL 환경의 `device.attributes`로 파생 속성에 접근할 수 없다.
- 3bc695868d933c5d A65A4A10A7A45: 이 목록에 정의한 파생 속성은 모두 `.devices.constraints` 목록의 MatchAttribute 또는 DistinctAttribute 제약 조건에서 한 번 이상 참조되어야 한다.
- 2f4a23c6bc6bd5eb A36: 파생 속성은 최대 32개이다.
- 17158a099c7892bc A39AAAA6A20: 알파 필드이며 DRADerivedAttributes 기능 게이트를 활성화해야 한다.
- 951e4e5a214481f2 A89AAAA112: '파생 속성을 사용하면 스케줄링 시점에 토폴로지 정보를 추출, 변환 또는 정규화하여 공통된 이름의 가상 속성으로 나타낼 수 있다(예: 복잡한 토폴로지 문자열에서 NUMA 인덱스 추출, 벤더 고유 속성의 이름 변경).'
  e74e0ba00f10e517 fc31df77bce55bbc A96: 그러면 스케줄러는 제약 조건을 검사할 때 이 가상 속성을 정적 속성과 똑같이 평가한다.
io.k8s.api.resource.v1.ExactDeviceRequest/deviceClassName:
- 869f2732812474f1 A5A4A22A5A79: 특정 디바이스클래스를 참조하며, 그 클래스에는 이 요청이 상속할 추가 구성과 셀렉터를 정의할 수 있다.
- 32927a52f226b27c AA5A4A13: DeviceClassName은 필수이다.
- a7dfc92da7659d67 A115: 관리자는 허용할 디바이스를 셀렉터로 지정한 클래스만 설치하는 방식으로 요청 가능한 디바이스를 제한할 수 있다.
  9504d29129be1579 9db3240e08c6c62e A83A5A23: 사용자가 제한 없이 무엇이든 요청해도 된다면, 관리자는 사용자가 참조할 빈 디바이스클래스를 생성할 수 있다.
io.k8s.api.resource.v1.ExactDeviceRequest/selectors:
- ad253a302718fb3a A107: 디바이스가 이 요청의 후보가 되려면 충족해야 하는 기준을 정의한다.
  3cea3e42aca150c1 b28e1ef792f8248a A50: 모든 셀렉터를 충족하는 디바이스만 후보가 된다.
io.k8s.api.resource.v1.ExactDeviceRequest/tolerations:
- dab84e3d1f6c1358 A32: 값이 있으면 요청의 톨러레이션을 나타낸다.
- c0bb81379d77d70d A13A1A63: NoSchedule 효과의 테인트가 있는 디바이스를 할당하려면 그 효과를 용인하는 톨러레이션이 필요하다.
  d477f4f8f58ad31a f9df28c76d5017e4 A15A1A6: NoExecute도 마찬가지이다.
- d53a1142a421cfaa A53A1A71A7A25: 또한 할당 후에 디바이스 중 하나에라도 NoExecute 테인트가 추가되었는데 그 효과를 용인하지 않으면, 리소스클레임을 사용하는 모든 파드가 삭제되는 방식으로 축출된다.
  fa3eaa95795f1365 5f0353f3d7ed300a A72: 이렇게 테인트가 추가된 디바이스가 클레임에 있는 동안 스케줄러는 새 파드가 클레임을 예약하지 못하게 한다.
  a842928f78d16fed e9c5989ff99579ec A46: 모든 파드가 축출되면 클레임은 할당 해제된다.
- dbd8d12779e320a2 A30: 톨러레이션은 최대 16개이다.
- 9745bed0c5060996 A37AAAA5A16: 베타 필드이며 DRADeviceTaints 기능 게이트를 활성화해야 한다.
- 77e07d22c4a0dc32 A39AAAA5A16: 알파 필드이며 DRADeviceTaints 기능 게이트를 활성화해야 한다.
- 30f370664d049d5a 44: 값이 있으면 요청의 톨러레이션을 나타낸다.
io.k8s.api.resource.v1.ExtendedResourceRequest:
- 52353c40a73cae86 A7A7A96: 스케줄러가 확장 리소스용으로 생성하는 디바이스 요청에 복사할 필드를 정의한다.
io.k8s.api.resource.v1.ExtendedResourceRequest/capacity:
- fcf9443093d32e9d 69A7A56: 스케줄러가 이 클래스의 확장 리소스를 충족하기 위해 생성하는 모든 리소스클레임에서 요청할 고정 용량을 정의한다.
- 90b6e7f487d91047 A107A5A45A98: 이 값은 이 클래스용으로 생성되는 각 디바이스 요청의 capacity에 수정 없이 복사되므로 DeviceRequest.capacity와 의미가 같다. 즉, 디바이스 할당마다 적용된다. 확장 리소스로 디바이스를 둘 이상 요청하는 파드는 그 용량을 파드당 한 번이 아니라 디바이스당 한 번씩 받는다.
- 6f510352ea45ceb2 A64: 이 클래스가 선택하는 디바이스는 참조된 용량을 게시해야 한다.
  cd1453e220756dac 3f7637151ca9bfad A97: 그렇지 않으면 셀렉터와 일치하는 디바이스가 없을 때와 마찬가지로 확장 리소스 요청을 충족할 수 없다.
io.k8s.api.resource.v1.NetworkDeviceData:
- 515d764a7ff992bd A6A5A53: 할당된 디바이스의 네트워크 관련 세부 정보를 제공한다.
  429e8cdb6310c5ec 4bad1c12f663e659 A102: 이 정보는 네트워크에서 디바이스를 구성하거나 식별하기 위해 드라이버나 다른 컴포넌트가 채울 수 있다.
io.k8s.api.resource.v1.NetworkDeviceData/hardwareAddress:
- b012c9d3d871ef24 A7A36AAAA34: '디바이스에 있는 네트워크 인터페이스의 하드웨어 주소(예: MAC 주소)이다.'
- 7c13160d9c19e5ed A23: 128바이트를 넘어서는 안 된다.
- 1812bffba4fc48b7 A28: 128자를 넘어서는 안 된다.
io.k8s.api.resource.v1.NetworkDeviceData/interfaceName:
- 7ed0f4a6d8ed811d A8A72: 할당된 디바이스와 관련된 네트워크 인터페이스의 이름이다.
  a08a1a0d6b4e98aa 47c8c72bf4b509ee A76: 파드에 구성되는 물리 또는 가상 네트워크 인터페이스의 이름일 수 있다.
- 7dc3d7c83d648188 A23: 256바이트를 넘어서는 안 된다.
- 4b93f7ed21a1101f A28: 256자를 넘어서는 안 된다.
io.k8s.api.resource.v1.NetworkDeviceData/ips:
- b0b69c14f5572512 AA61: 디바이스의 네트워크 인터페이스에 할당된 네트워크 주소를 나열한다.
  a4285bf2a65bbd33 7209cdccbd9b6fde A17AA4AA10: IPv4 주소와 IPv6 주소를 모두 포함할 수 있다.
  72d588ac0827ef37 f2cc0f6dfc1350ae A2AA9AAAA61: IP는 주소와 해당 서브넷 마스크를 모두 포함하는 CIDR 표기법으로 나타낸다.
  c46e6d0e95878329 c1eb0df216054f47 5AA9AA1: '예: IPv4의 경우 "192.0.2.5/24", IPv6의 경우 "2001:db8::5/64".'
io.k8s.api.resource.v1.NodeAllocatableMapping:
- 07e6a38797362799 A3A10A17AAA64: DRA 할당을 노드 할당 가능 리소스의 수량으로 직접 환산하는 방법을 정의한다.
  095133504316e5c7 50654859dc9baeca A66A49A13A9: 매핑은 할당된 디바이스 수(deviceMultiplier 사용)나 특정 용량의 소비량(capacityKey와 capacityMultiplier 사용)으로 계산할 수 있다.
  7a848f482f4d4091 d7f9925853560e88 A31: 두 방식은 함께 사용할 수 없다.
  dbe56e392694b2d3 e3151e8de9f76bd4 A158: Kubelet은 클레임에서 매핑된 이 리소스 수량을 파드 수준 cgroup의 요청량과 한도에 모두 더하고, 클레임을 참조하는 컨테이너마다 컨테이너 수준 cgroup의 한도에도 더한다.
- 1ebf5f0565e74468 A3A10A17AAA64A66A49A13A9A31A55A3A10A199: DRA 할당을 노드 할당 가능 리소스의 수량으로 직접 환산하는 방법을 정의한다. 매핑은 할당된 디바이스 수(deviceMultiplier 사용)나 특정 용량의 소비량(capacityKey와 capacityMultiplier 사용)으로 계산할 수 있다. 두 방식은 함께 사용할 수 없다. 스케줄러는 매핑된 수량을 파드의 `status.extraNodeAllocatableResources`에 기록한다. 파드 수준 항목의 요청량과 한도에 한 번 기록하고, 클레임을 참조하는 컨테이너마다 컨테이너 항목의 한도에도 기록하므로, 각 컨테이너는 그 수량을 모두 사용할 수 있고 파드 수준 항목은 이 컨테이너 전체의 총 사용량을 제한한다.
io.k8s.api.resource.v1.NodeAllocatableMapping/capacityKey:
- fb903d751ed8bd20 A7A65: '`spec.devices[*].capacity` 맵에 키로 정의된 용량 이름을 참조한다.'
  6e618eec9a337668 7717cbeef2ee8937 A89A91: 이 필드를 설정하면 (특정 클레임 할당의) `status.allocation.devices.results[*].consumedCapacity` 맵에서 이 키에 해당하는 값이 노드 할당 가능 리소스의 기준 수량이 된다.
  73bc3ef351c80ee0 520dcac03183a1f7 8A56: '`capacityMultiplier`도 설정해야 하며, 기준 수량에 그 값을 곱한다.'
  d53d418bac078e73 d4410bb0cfd5cb4a A59A93A58A1: '예를 들어 `spec.devices[*].capacity`에 "dra.example.com/memory": "128Gi" 항목이 있고 이 필드가 "dra.example.com/memory"로 설정되어 있으면, { "dra.example.com/memory": "4Gi" }를 소비하는 클레임 할당의 경우 노드 할당 가능 리소스 매핑의 기준 수량은 "4Gi"가 된다.'
  0c7f2d0d0036e973 37146c1f5386c356 A46A15A10A9: 노드 할당 가능 리소스의 양은 최종적으로 `consumedCapacity[capacityKey]` * `capacityMultiplier`이다.
- d4410bb0cfd5cb4a A59A93A58A1: '예를 들어 `spec.devices[*].capacity`에 "dra.example.com/memory": "128Gi" 항목이 있고 이 필드가 "dra.example.com/memory"로 설정되어 있으면, { "dra.example.com/memory": "4Gi" }를 소비하는 클레임 할당의 경우 노드 할당 가능 리소스 매핑의 기준 수량은 "4Gi"가 된다.'
  8883e6a93a6c99c8 37146c1f5386c356 A46A15A10A9: 노드 할당 가능 리소스의 양은 최종적으로 `consumedCapacity[capacityKey]` * `capacityMultiplier`이다.
- 0e159ce9231d2592 A67: 이 예에서 "dra.example.com/memory"는 가상의 표준화된 용량 이름이다.
  c68854dfc93e4ed6 6bff580138cbd4ad A51: 드라이버 고유의 용량에서는 드라이버 이름을 생략할 수 있다.
  ef85d46f3de786cb 0ec010a8cfad9410 A19A73: consumedCapacity에 정의된 대로, 그 필드에는 용량 소비량이 드라이버 이름과 함께 기록될 수도 있고 드라이버 이름 없이 기록될 수도 있다.
io.k8s.api.resource.v1.NodeAllocatableMapping/capacityMultiplier:
- 9a2abb86d1e22f9a A7A59: 할당된 용량의 소비량에 곱하는 배수이다.
  41f8b4f167ded01b 15a964aec704b1f2 A22A7: '`capacityKey`가 설정된 경우에만 유효하다.'
  9842b0df9c1e9f89 37146c1f5386c356 A46A15A10A9: 노드 할당 가능 리소스의 양은 최종적으로 `consumedCapacity[capacityKey]` * `capacityMultiplier`이다.
  548f73a9d53b9103 ad5a452f585be2dd A12A82A7A14A28A9: '예를 들어 디바이스의 용량 "dra.example.com/cores"가 소비되고 각 "core"가 "cpu" 2개를 제공하면 매핑은 {ResourceName: "cpu", capacityKey: "dra.example.com/cores", capacityMultiplier: "2"} 형태가 된다.'
  4d5a841ad64ecc59 6396dccace916a9d A36AAA11: 클레임이 "dra.example.com/cores" 8개를 소비하면 CPU 점유량은 8 * 2 = 16이다.
io.k8s.api.resource.v1.NodeAllocatableMapping/deviceMultiplier:
- d25e8e9c92c51135 A5A64: 클레임에 할당된 디바이스 수에 곱하는 배수이다.
  2a26ac7eb5d629c9 e4ffde0cfd09073c A44A10A9: 노드 할당 가능 리소스의 양은 최종적으로 `deviceCount` * `deviceMultiplier`이다.
  fb40274125062ef1 73323bb1d82625a4 A10AAA34AAA18A7A12A18A10A8: '예를 들어 각 캐시 콤플렉스(CCX)를 디바이스로 나타내는 DRA 드라이버는 `nodeAllocatableResources`에 {ResourceName: "cpu", deviceMultiplier: "8"} 항목을 둔다.'
  62512a77ce0e154f fae24740fb3a1b04 A8AAA22AAA29: 클레임에 디바이스(CCX) 2개가 할당되면 CPU 2 * 8 = 16개가 할당된 것으로 간주한다.
  fc2ad2eaf99eba3c d83cb04015668f7a A24A13A18: '`capacityKey`와 `capacityMultiplier`가 설정되지 않은 경우에만 유효하다.'
io.k8s.api.resource.v1.NodeAllocatableOverhead:
- a9f58792905afb75 A3A10A69: 디바이스를 할당할 때 발생하는 부가 리소스 오버헤드를 정의한다.
  1ad2111ae09df14c ff82446c9d5f951f A99: 오버헤드는 클레임을 참조하는 파드당 고정 비용이나 참조하는 컨테이너 수에 따른 가변 비용으로 지정하며, 둘을 함께 지정할 수도 있다.
  52a11789b9a57dd5 5d30476f84217988 A103: Kubelet은 클레임을 참조하는 컨테이너의 cgroup과 그 컨테이너가 속한 파드의 cgroup에 모두 이 오버헤드를 더한다.
- a9f58792905afb75 A3A10A69: 디바이스를 할당할 때 발생하는 부가 리소스 오버헤드를 정의한다.
  1ad2111ae09df14c ff82446c9d5f951f A99: 오버헤드는 클레임을 참조하는 파드당 고정 비용이나 참조하는 컨테이너 수에 따른 가변 비용으로 지정하며, 둘을 함께 지정할 수도 있다.
  35a2ad8cda25ea49 7d638edf42e9b141 A49A3A10A25A8: 스케줄러는 perContainer에서 설명한 대로 오버헤드를 파드의 `status.extraNodeAllocatableResources`에 기록한다.
io.k8s.api.resource.v1.NodeAllocatableOverhead/perContainer:
- 9ff796ad1d26ed7a A2A48A79A7A2A5A2A86A7A2A2A2A8A2A9A38: 클레임을 참조하는 컨테이너마다 적용되는 오버헤드이다. 디바이스를 실제로 사용하는 컨테이너 수에 비례하여 늘어나는 오버헤드를 모델링한다. PerPod와 PerContainer를 모두 지정하면 클레임을 참조하는 각 파드에 할당되는 총 오버헤드는 Quantity = PerPod + (PerContainer * NumReferences) 식으로 계산한다. Kubelet은 이 오버헤드를 cgroup에 다음과 같이 반영한다.
- cf389992a196d3fd A103A2A13: 이렇게 하면 어느 컨테이너든 파드 수준 오버헤드를 사용할 수 있고, 상위 cgroup은 PerPod가 정확히 한 번만 반영되도록 총 사용량을 제한한다.
- f01b1e1c6ebbeb18 3A48A79A7A2A5A2A86A7A2A2A2A8A2A9A50A3A10A8: 클레임을 참조하는 컨테이너마다 적용되는 오버헤드이다. 디바이스를 실제로 사용하는 컨테이너 수에 비례하여 늘어나는 오버헤드를 모델링한다. PerPod와 PerContainer를 모두 지정하면 클레임을 참조하는 각 파드에 할당되는 총 오버헤드는 Quantity = PerPod + (PerContainer * NumReferences) 식으로 계산한다. 스케줄러는 이 오버헤드를 파드의 `status.extraNodeAllocatableResources`에 다음과 같이 기록한다.
- 052812bca7bf6a8e A36A2A2A2A8A2A9: 파드 수준 항목(요청량과 한도)에는 PerPod + (PerContainer * NumReferences)가 기록된다.
  30d5fd787ab23892 3d98f007fcf24ee5 A2A84A10A36: 재시작할 수 없는 초기화 컨테이너의 PerContainer는 파드의 전체 실행 기간에 걸쳐 반영되는 것이 아니라 파드의 리소스 최대치 계산에 반영된다(파드의 `spec.initContainers` 참고).
- 7bc5359760dd68d0 A46A2A24A2A2A2A19: 클레임을 참조하는 각 컨테이너의 컨테이너 항목에는 요청량에 PerContainer가, 한도에 PerPod + PerContainer가 기록된다.
- f7decdb17d7d6401 A101A2A13: 이렇게 하면 어느 컨테이너든 파드 수준 오버헤드를 사용할 수 있고, 파드 수준 항목은 PerPod가 정확히 한 번만 반영되도록 총 사용량을 제한한다.
io.k8s.api.resource.v1.NodeAllocatableOverhead/perPod:
- b4f64eb1928f16e5 A2A58: 이 노드에서 클레임을 참조하는 파드마다 한 번 적용되는 오버헤드이다.
  854bb540549292b3 1f4eaf3a3de370e3 A56: 클레임을 참조하는 모든 파드에 발생하는 고정 오버헤드이다.
io.k8s.api.resource.v1.NodeAllocatableResource:
- 7fb1724a1a359d9f A3A10A38AAA82: 요청된 DRA 디바이스/용량 단위를 노드 할당 가능 리소스의 수량으로 환산하는 방법을 정의한다.
  50f2b9eed40c51d9 9b31f2b4b0dc9f66 A11A8A22: Mapping과 Overhead 중 하나 이상을 지정해야 한다.
  4a0585f8d81d38be fff07b43f98cc10b A42: 어느 것도 지정하지 않은 구성은 유효하지 않다.
io.k8s.api.resource.v1.NodeAllocatableResource/mapping:
- a10d07407e13c5b3 A75AAA15AAAAAA6: '디바이스가 표준 CPU나 메모리 같은 노드 할당 가능 리소스를 직접 모델링할 때 사용한다(예: CPU DRA 드라이버).'
  860c8155e034e478 27493b7ab5949849 A70: 계산된 수량은 노드의 클레임 인스턴스마다 정확히 한 번 반영된다.
  a4677044e94c85e7 005003254c55c614 A106: 노드의 cgroup 격리와 충돌하지 않도록, 스케줄러는 매핑된 디바이스의 클레임을 여러 파드가 공유하지 못하게 명시적으로 차단한다.
io.k8s.api.resource.v1.NodeAllocatableResource/overhead:
- 049bb18977bd99eb A179AAA1: '디바이스 자체는 노드 할당 가능 리소스를 모델링하지 않지만 할당하면 그 리소스가 부수적으로 쓰이는 경우, 그 오버헤드(예: GPU의 호스트 메모리 오버헤드)를 나타내는 필드를 담는다.'
  ea8536b0c8f0bddc 0b3f990b8db8855e A53: 오버헤드가 매핑된 클레임은 여러 파드가 공유할 수 있다.
  d9c3e2a3246de5a6 90c77cd2bb006b2f A80: 노드 할당 가능 리소스의 오버헤드는 클레임을 참조하는 파드마다 따로 반영된다.
  e308ae47fa71a16d 38506f2232aaba08 A114: 같은 리소스에 mapping이 지정되어 있어도 오버헤드는 항상 해당 리소스의 노드 할당 가능 용량에서 차감된다.
  581e585798b7d0c9 42da404c31cc2dac A1A65A10A7A130A6: 예를 들어 디바이스가 Mapping(CapacityKey 사용)으로 소켓별 메모리 용량을 소비 가능한 용량 풀로 모델링하는 경우, 같은 리소스에 지정한 오버헤드는 Mapping의 소켓별 용량 풀이 아니라 노드의 일반 할당 가능 용량에서 차감된다.
io.k8s.api.resource.v1.NodeAllocatableResourceMapping:
- 53d193ac1f8b82e5 A3A10A7A37AAA82: 요청된 DRA 디바이스/용량 단위를 노드 할당 가능 리소스의 수량으로 환산하는 방법을 정의한다.
io.k8s.api.resource.v1.NodeAllocatableResourceMapping/allocationMultiplier:
- 7ec33199fb28d6d1 A9A86: 클레임에 할당된 디바이스 수나 용량에 곱하는 배수이다.
  ecadec18da6a50fb 455fc135ada56648 A25: 지정하지 않으면 기본값은 1이다.
  a216ab83d6d3da7a 13723d4395193f4a A44A7: 이 필드가 사용되는 방식은 `capacityKey`의 설정 여부에 따라서도 달라진다.
- 6f6580fc8fb9ce53 A9A4AAA13A52: '`capacityKey`가 설정되지 않은 경우: 클레임에 할당된 디바이스 수에 `allocationMultiplier`를 곱한다.'
  11f61c8f9c5dc76a ca978112ca1bbdca 1: a.
  91b96f6b6f0e16f6 914afc095d9314d9 AAAA22AAA22A7A16A18A10A7A7: '각 CPU 코어를 디바이스로 나타내는 DRA 드라이버는 `nodeAllocatableResourceMappings`에 {ResourceName: "cpu", allocationMultiplier: "2"} 항목을 둔다.'
  53b2304b53bb0002 c56ec93a80a31662 A30AAA62: 클레임에 디바이스 4개가 할당되면 CPU 4 * 2개가 할당된 것으로 간주되어 노드의 용량에서 차감된다.
  355af4f7c6e3f6d0 3e23e8160039594a 1: b.
  01cc728b8ac49897 d5fa497d0484d8bc AAAA38AAA19A7A19A9A1: '할당할 때마다 노드 메모리가 추가로 필요한 GPU 디바이스는 {ResourceName: "memory", allocationMultiplier: "2Gi"} 항목을 둔다.'
  1725559ed5e61722 c3f02cd21d5b0366 A12AAA38A9: 이 타입의 GPU 디바이스는 인스턴스가 하나 할당될 때마다 메모리 2Gi를 차지하는 것으로 계산된다.
- c30685e968e9d7c7 A9A2AA13A54: '`capacityKey`가 설정된 경우: 그 용량의 소비량에 `allocationMultiplier`를 곱한다.'
  b784129410106282 ed88f98982c05f08 A46A15A12A9: 노드 할당 가능 리소스의 양은 최종적으로 `consumedCapacity[capacityKey]` * `allocationMultiplier`이다.
  cb0d2eed30524b74 52dbae0329e2c323 A12A82A7A14A30A9: '예를 들어 디바이스의 용량 "dra.example.com/cores"가 소비되고 각 "core"가 "cpu" 2개를 제공하면 매핑은 {ResourceName: "cpu", capacityKey: "dra.example.com/cores", allocationMultiplier: "2"} 형태가 된다.'
  50266e6dd33ce172 6396dccace916a9d A36AAA11: 클레임이 "dra.example.com/cores" 8개를 소비하면 CPU 점유량은 8 * 2 = 16이다.
io.k8s.api.resource.v1.NodeAllocatableResourceMapping/capacityKey:
- fb903d751ed8bd20 A7A65: '`spec.devices[*].capacity` 맵에 키로 정의된 용량 이름을 참조한다.'
  6e618eec9a337668 7717cbeef2ee8937 A89A91: 이 필드를 설정하면 (특정 클레임 할당의) `status.allocation.devices.results[*].consumedCapacity` 맵에서 이 키에 해당하는 값이 노드 할당 가능 리소스의 기준 수량이 된다.
  8b162bea5d90c198 bfa1ae9a98ebe023 A11A51: '`allocationMultiplier`도 설정되어 있으면 기준 수량에 그 값을 곱한다.'
  249284ab8afb8e2a b757a98bd16b4e9c A59A93A58A14A31: '예를 들어 `spec.devices[*].capacity`에 "dra.example.com/memory": "128Gi" 항목이 있고 이 필드가 "dra.example.com/memory"로 설정되어 있으면, { "dra.example.com/memory": "4Gi" }를 소비하는 클레임 할당의 경우 노드 할당 가능 리소스 매핑의 기준 수량은 "4Gi"가 되며, `allocationMultiplier`는 생략하거나 "1"로 설정해야 한다.'
io.k8s.api.resource.v1.OpaqueDeviceConfiguration:
- f4e5b7746766cd93 A5A5A86: 드라이버의 구성 파라미터를 드라이버 벤더가 정의한 형식으로 담는다.
io.k8s.api.resource.v1.OpaqueDeviceConfiguration/driver:
- 4f666cdad51494fd A83: 이 구성 파라미터를 어느 Kubelet 플러그인에 전달해야 하는지 결정하는 데 사용된다.
- 1a684295fa0b9d45 A92: 드라이버 개발자가 제공하는 어드미션 정책은 이 값을 사용하여 파라미터를 검증해야 하는지 결정할 수 있다.
- b4e66ce58bcccbc4 A6AAA26AAA33: DNS 서브도메인이어야 하며, 드라이버의 벤더가 소유한 DNS 도메인으로 끝나는 것이 좋다.
  45d1dcd271f7cf4e 244ca55b66e6661a A33: 소문자만 사용하는 것이 좋다.
- b4e66ce58bcccbc4 A6AAA26AAA33: DNS 서브도메인이어야 하며, 드라이버의 벤더가 소유한 DNS 도메인으로 끝나는 것이 좋다.
io.k8s.api.resource.v1.OpaqueDeviceConfiguration/parameters:
- c8a2f5494a472529 A32: 임의의 데이터를 담을 수 있다.
  eb10df27a774e166 e58b9c7cb5a14442 A71: 검증과 버전 관리는 드라이버 개발자의 책임이다.
  d74c2551cb999978 38bad190add1e9b5 A56A9A52: 일반적으로 어떤 데이터인지 식별하는 정보와 버전(쿠버네티스 타입의 경우 "kind" + "apiVersion")을 넣고 버전 간 변환을 제공한다.
- e431a4d52bc1bcb9 A42A1: 원시 데이터의 길이는 10 Ki 이하여야 한다.
io.k8s.api.resource.v1.ResourceClaim:
- 6b8b943243e06456 A7A70: 리소스클레임(ResourceClaim)은 워크로드가 클러스터의 리소스를 사용할 수 있도록 접근을 요청하는 오브젝트이다.
  2e1fe9c022921b13 cb48f35b38466626 A97: 예를 들어 워크로드에 특정 사양을 갖춘 가속기 디바이스가 필요하면 리소스클레임으로 그 요청을 표현한다.
  59d90aa0eb202a6a ca2d40216eef7283 A93: status에는 이 클레임이 충족되었는지와 구체적으로 어떤 리소스가 할당되었는지가 기록된다.
io.k8s.api.resource.v1.ResourceClaim/spec:
- 50dc20e887d1a398 A51: 요청하는 대상과 그 구성 방법을 나타낸다.
  02e82407f23f3e26 98835a1c828e8fd5 A17: 명세는 변경할 수 없다.
io.k8s.api.resource.v1.ResourceClaim/status:
- 2cd04e88a88bb567 A64: 클레임을 사용할 준비가 되었는지와 무엇이 할당되었는지를 나타낸다.
io.k8s.api.resource.v1.ResourceClaimConsumerReference:
- 52fecba9f8124b1b A7A4A7A61A7A4: 리소스클레임의 소비자를 찾는 데 필요한 정보를 담는다.
  a0debebf6636a2d6 0d188e0892452e68 A44A7A4: 소비자는 리소스클레임과 같은 네임스페이스에 있는 리소스여야 한다.
io.k8s.api.resource.v1.ResourceClaimConsumerReference/apiGroup:
- d9f2a21e04d5efe4 AAAA43: 참조 대상 리소스의 그룹이다.
  4c2decf0eeff768e ebcb4c47ddf63c85 A18AAA: 코어 API의 경우 비어 있다.
  07f9d744c9a7e0ee f39ce8479a551a11 A23AAAA40: 리소스를 생성할 때 사용하는 APIVersion의 그룹과 일치한다.
io.k8s.api.resource.v1.ResourceClaimConsumerReference/resource:
- 70bf691a8a8576e3 A55: '참조 대상 리소스의 타입이다(예: "pods").'
io.k8s.api.resource.v1.ResourceClaimConsumerReference/uid:
- 3ab3433f9d4df6ae AAA44: 리소스의 특정 인스턴스 하나를 정확히 식별한다.
io.k8s.api.resource.v1.ResourceClaimList:
- e094653d9f419979 A7A4A24: 클레임 목록이다.
io.k8s.api.resource.v1.ResourceClaimList/items:
- e80adda4de62b711 A29: 리소스클레임 목록이다.
io.k8s.api.resource.v1.ResourceClaimSpec:
- 2f4a5350df2b5879 A7A4A33A7A23: 리소스클레임에서 요청하는 대상과 그 구성 방법을 정의한다.
io.k8s.api.resource.v1.ResourceClaimSpec/devices:
- 2384f0a16a6e51bf A32: 디바이스를 요청하는 방법을 정의한다.
io.k8s.api.resource.v1.ResourceClaimStatus:
- a258e8d9154f5dd6 A7A4A70: 리소스 할당 여부와 그 결과를 기록한다.
io.k8s.api.resource.v1.ResourceClaimStatus/allocation:
- 5f2756e72caf11a1 A54: 클레임이 성공적으로 할당되면 설정된다.
io.k8s.api.resource.v1.ResourceClaimStatus/devices:
- ad4200e0d8c88024 A77: 이 클레임에 할당된 각 디바이스의 상태를 드라이버가 보고한 대로 담는다.
  c89cc9343469dadd 245165840ec048e5 A38: 드라이버 고유의 정보가 포함될 수 있다.
  d412dfe2d75ea0dd cf9c05e2eb0b6d9f A38: 각 항목은 해당 드라이버가 소유한다.
io.k8s.api.resource.v1.ResourceClaimStatus/reservedFor:
- 96bdd83c5ee1c99f A7A56: 현재 클레임을 사용할 수 있는 엔티티를 나타낸다.
  f945960078386a16 e4f05b1cc8be4f00 AA18A7A29A18: 파드가 참조하는 리소스클레임이 그 파드용으로 예약되어 있지 않으면 파드는 시작되지 않는다.
  ff73964046d8620d c00b1099571a766d A75: 사용 중인 클레임이나, 예약되어 있어 사용 중일 수 있는 클레임은 할당을 해제해서는 안 된다.
- cf4a1cad99a362d2 A96: 스케줄러 인스턴스가 여러 개인 클러스터에서는 서로 다른 스케줄러가 두 파드를 동시에 스케줄링할 수 있다.
  944c28d1d56e2c72 be6d317befe93de0 A23A7A77: 두 파드가 같은 리소스클레임을 참조하는데 그 클레임이 이미 최대 소비자 수에 도달했다면 파드를 하나만 스케줄링할 수 있다.
- 367d74410b9727a0 A53A37AAA21: 두 스케줄러 모두 자신의 파드를 claim.status.reservedFor 필드에 추가하려고 시도하지만, API 서버에 먼저 도달한 업데이트만 저장된다.
  fa1047d1eeb51ada 20dff9ba372d1600 A107A7A23: 나머지 업데이트는 오류로 실패하며, 그 업데이트를 보낸 스케줄러는 파드를 큐에 되돌리고 리소스클레임을 다시 사용할 수 있을 때까지 기다려야 한다고 판단한다.
- 6b15b11793450d94 A31: 이러한 예약은 최대 256개까지 가능하다.
  49c8a511e5f2d8cb 15fc7b6bd5ab3be6 A42: 이 수는 앞으로 늘어날 수는 있지만 줄어들지는 않는다.
io.k8s.api.resource.v1.ResourceClaimTemplate:
- 123282811bcd5998 A7A4A22A7A11: 리소스클레임템플릿(ResourceClaimTemplate)은 리소스클레임 오브젝트를 생성하는 데 사용된다.
io.k8s.api.resource.v1.ResourceClaimTemplate/spec:
- 1ba30ac2caed0399 A11A7A23: 생성할 리소스클레임을 나타낸다.
- b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
  bc6e8d10068a96ea 93053ba88cf666f3 AA7A39A39: 컨트롤 플레인은 필요할 때 파드용 리소스클레임을 생성하며, 그 후에는 업데이트하지 않는다.
- b991a793dd331a28 16A7A23: 생성할 리소스클레임을 나타낸다.
io.k8s.api.resource.v1.ResourceClaimTemplateList:
- 16a2cedbce734d80 A7A4A7A32: 클레임 템플릿 목록이다.
io.k8s.api.resource.v1.ResourceClaimTemplateList/items:
- 58e1b927c6543622 A37: 리소스클레임템플릿 목록이다.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec:
- b0a25e8cf152690a A7A4A7A35A7A4: 리소스클레임의 메타데이터와 필드를 담는다.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec/metadata:
- 41e696671cf55f39 A5A56A7A18: 리소스클레임을 생성할 때 그 클레임에 복사할 레이블과 어노테이션을 담을 수 있다.
  6a3710477b7ef028 8041fe4efe093384 A55: 그 밖의 필드는 허용되지 않으며 검증 중에 거부된다.
- ddc119f8d0d5e9d7 61A7A18: 리소스클레임을 생성할 때 그 클레임에 복사할 레이블과 어노테이션을 담을 수 있다.
  ccf64eba010c08a3 8041fe4efe093384 A55: 그 밖의 필드는 허용되지 않으며 검증 중에 거부된다.
io.k8s.api.resource.v1.ResourceClaimTemplateSpec/spec:
- 2931491a835d7467 A9A7A4: 리소스클레임의 명세이다.
  fed35312981fa694 113b83fcd72b95a0 A39A7A35: 전체 내용이 이 템플릿에서 생성되는 리소스클레임에 그대로 복사된다.
  11eb64c452f1a88d 5ebf4ad2969db514 A17A7A20: 리소스클레임의 필드를 여기서도 똑같이 사용할 수 있다.
io.k8s.api.resource.v1.ResourcePool:
- cbaaeb3cc60f3ddb A7A23A7A13: 리소스슬라이스가 속한 풀을 나타낸다.
io.k8s.api.resource.v1.ResourcePool/generation:
- e271d42ffcc3eba4 A39: 풀의 변경을 추적하는 세대 번호이다.
  b97110a149a90122 bb0599e8e28802d1 A95A7A27: 드라이버는 풀의 리소스를 하나라도 변경할 때마다 그 풀에 속한 모든 리소스슬라이스의 세대를 변경해야 한다.
  291ccca818da3a64 de3b5f489db30996 A10A7A73: 리소스슬라이스의 소비자는 세대 번호가 가장 높은 풀의 리소스만 고려해야 한다.
  417115fe8fb1f52d f27a4d321c0505fe A75A7A38: 드라이버는 세대를 재설정할 수 있으며, 풀의 모든 리소스슬라이스가 그에 맞게 업데이트되거나 삭제되기만 하면 소비자 입장에서는 괜찮을 것이다.
- f39bb8de1a3e20f3 A11A7A4A73A7A30: 이 메커니즘을 ResourceSliceCount와 함께 사용하면, 소비자는 여러 리소스슬라이스로 구성된 풀이 불완전한 상태인지 감지할 수 있다.
io.k8s.api.resource.v1.ResourcePool/name:
- de928e7c614be621 A26: 풀을 식별하는 데 사용된다.
  4e21ee325988aedb 339359b6b3588f55 A60: 노드 로컬 디바이스에서는 노드 이름을 쓰는 경우가 많지만, 꼭 노드 이름일 필요는 없다.
- de928e7c614be621 A26: 풀을 식별하는 데 사용된다.
  4e21ee325988aedb 339359b6b3588f55 A60: 노드 로컬 디바이스에서는 노드 이름을 쓰는 경우가 많지만, 꼭 노드 이름일 필요는 없다.
  1b23f91cc3407a1d ac169e2175393193 A32A7A34: 필드 셀렉터를 사용하여 특정 풀에 속한 리소스슬라이스 오브젝트만 나열할 수 있다.
- abe4201b441e8779 A55AAA28: 253자를 넘어서는 안 되며, 슬래시로 구분된 하나 이상의 DNS 서브도메인으로 구성되어야 한다.
  e4713bc106b7066f b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.resource.v1.ResourcePool/resourceSliceCount:
- e7a914846713de19 A7A4A22A7A36: 이 세대의 풀에 속한 리소스슬라이스의 총수이다.
  14d70902e8be9983 8ef8b9f905f1d421 A20: 0보다 커야 한다.
- 91b2f8f426ddc487 A47A7A27: 소비자는 같은 풀에 속한 리소스슬라이스를 모두 받았는지 이 값으로 확인할 수 있다.
io.k8s.api.resource.v1.ResourceSlice:
- 5c2e3ea3f48c3bdc A7A79: 리소스슬라이스(ResourceSlice)는 같은 드라이버가 관리하는 유사한 리소스의 풀에 속한 하나 이상의 리소스를 나타낸다.
  4da7fb2c7520ab70 455ac97b7b0fb91d A22A7A21A7A41: 풀은 둘 이상의 리소스슬라이스에 걸쳐 있을 수 있으며, 정확히 몇 개의 리소스슬라이스가 풀을 구성하는지는 드라이버가 결정한다.
- b0fcabbfdc0f7448 A72: 현재 지원되는 리소스는 속성과 용량이 있는 디바이스뿐이다.
  03f4171366d8810b fa5abc6aafa4ac6d A40A7A24: 리소스슬라이스가 몇 개이든 디바이스 이름은 한 풀 안에서 고유해야 한다.
  01786347c99e0c6e 7a55345edc0f1fca A2A7A48: 디바이스가 게시되는 리소스슬라이스는 시간이 지나면서 바뀔 수 있다.
  3055f9b7a7c1e0c5 d1ff7eeb57770d3c A66: 디바이스의 고유 식별자는 <driver name>, <pool name>, <device name> 튜플이다.
- 343bdcc673028284 A51A3A3A28A7A47: 드라이버는 풀을 업데이트해야 할 때마다 pool.Spec.Pool.Generation 번호를 증가시키고, 모든 리소스슬라이스를 그 새 번호와 새 리소스 정의로 업데이트한다.
  5fc8097e8267326e 23fdb027b8df1cd8 A19A7A53: 소비자는 세대 번호가 가장 높은 리소스슬라이스만 사용하고 나머지는 모두 무시해야 한다.
- dabad77466f23e1d A150A7A26A7A105: 풀에서 특정 기준과 일치하는 모든 리소스를 할당하거나 여러 대안 중에서 최적의 방안을 찾을 때, 소비자는 각 리소스슬라이스에 기록된 풀의 리소스슬라이스 수를 보고 빠진 슬라이스가 없는지 확인해야 하며, 빠진 것이 있으면 드라이버가 풀 업데이트를 완료할 때까지 기다려야 한다.
- 3c55c3b885c4fdce A52: 노드의 로컬 리소스가 아닌 경우에는 노드 이름이 설정되지 않는다.
  d5309fcba926cd9a d6ae8de77b4cef9c A70: 대신 드라이버는 노드 셀렉터를 사용하여 디바이스를 어디에서 사용할 수 있는지 지정할 수 있다.
io.k8s.api.resource.v1.ResourceSlice/spec:
- 02067696f4c62951 A41: 드라이버가 게시한 정보를 담는다.
- e4988bb0834b194c 46: 드라이버가 게시한 정보를 담는다.
io.k8s.api.resource.v1.ResourceSliceList/items:
- f01b8056fe8ac9a7 A23A7A5: 리소스슬라이스 목록이다.
io.k8s.api.resource.v1.ResourceSliceSpec:
- dfcac93376b314ee A7A4A50A7A4: 드라이버가 하나의 리소스슬라이스에 게시한 정보를 담는다.
io.k8s.api.resource.v1.ResourceSliceSpec/allNodes:
- 3d5661e4db7d1967 A2A58: 모든 노드가 풀의 리소스에 접근할 수 있는지를 나타낸다.
- 982f74cef9c4d8cd A11A3A3A3A7A2A7A2A5A3A17: NodeName, NodeSelector, AllNodes, PerDeviceNodeSelection 중 정확히 하나를 설정해야 한다.
io.k8s.api.resource.v1.ResourceSliceSpec/devices:
- e0311fffc128c634 A42: 이 풀에 있는 디바이스의 일부 또는 전부를 나열한다.
- 9ed1ae4e411d3519 A25: 항목이 128개를 넘어서는 안 된다.
  c40014acd33be3ac 71854a7d891ec6e8 A48: 테인트를 사용하거나 카운터를 소비하는 디바이스가 하나라도 있으면 한도는 64이다.
- 9ed1ae4e411d3519 A25: 항목이 128개를 넘어서는 안 된다.
- 1b160378308c71ee A8A9A5A18A7A4: 리소스슬라이스에는 Devices와 SharedCounters 중 하나만 설정할 수 있다.
io.k8s.api.resource.v1.ResourceSliceSpec/driver:
- 3c561cbfea4afc99 A18AAA37: 용량 정보를 제공하는 DRA 드라이버를 식별한다.
  0ab7518999a3746c 7897d6697ed1f5bb A32A7A33: 필드 셀렉터를 사용하여 특정 드라이버 이름이 지정된 리소스슬라이스 오브젝트만 나열할 수 있다.
- b4e66ce58bcccbc4 A6AAA26AAA33: DNS 서브도메인이어야 하며, 드라이버의 벤더가 소유한 DNS 도메인으로 끝나는 것이 좋다.
  45d1dcd271f7cf4e 244ca55b66e6661a A33: 소문자만 사용하는 것이 좋다.
  32756362a7fbac08 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
- b4e66ce58bcccbc4 A6AAA26AAA33: DNS 서브도메인이어야 하며, 드라이버의 벤더가 소유한 DNS 도메인으로 끝나는 것이 좋다.
  230f653ba1d72450 b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.resource.v1.ResourceSliceSpec/nodeName:
- a1c739d339d91efe A3A55: 이 풀의 리소스를 제공하는 노드를 식별한다.
  b48f48de990684de 8baa4aa0fdcba496 A32A7A34: 필드 셀렉터를 사용하여 특정 노드에 속한 리소스슬라이스 오브젝트만 나열할 수 있다.
- 5c2b1e99af0a5b0d A41A7A24: 이 필드를 사용하면 각 노드가 자신의 이름이 지정된 리소스슬라이스에만 접근하도록 제한할 수 있다.
  3bcd6a8839824e2a c002499d1598812c A105: 또한 기존 노드와 같은 타입의 노드를 새로 추가하면 사용 가능한 리소스도 새로 생길 수 있음을 오토스케일러에 알린다.
- 982f74cef9c4d8cd A11A3A3A3A7A2A7A2A5A3A17: NodeName, NodeSelector, AllNodes, PerDeviceNodeSelection 중 정확히 하나를 설정해야 한다.
  e8b4740bf96d573a b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.resource.v1.ResourceSliceSpec/nodeSelector:
- b812f4d4cefeaa0d A3A94: 풀이 단일 노드로 제한되지 않을 때 어떤 노드가 그 풀의 리소스에 접근할 수 있는지 정의한다.
- 5ed8cc1b3723d253 A20: 조건을 정확히 하나 사용해야 한다.
io.k8s.api.resource.v1.ResourceSliceSpec/partitionTypeAttribute:
- a3dc5f5542190485 A8A3A129A5A7AAA5AAA: '각 디바이스의 파티션 타입(예: MIG 방식 GPU의 "Full" 또는 "Half")이 담긴 문자열 디바이스 속성을 정규화된 이름(예: "gpu.example.com/profile")으로 지정한다.'
- 6ba4ee5a64005cfe A100A7A11: 설정하면 슬라이스의 디바이스 중 파티션으로 나눌 수 있는 디바이스에는 모두 이 속성이 있어야 하며, 값이 같은 디바이스는 ConsumesCounters 비용도 같아야 한다.
io.k8s.api.resource.v1.ResourceSliceSpec/perDeviceNodeSelection:
- c0c71d80da4b8004 A2A5A3A70A7A23: 풀의 리소스에 접근할 수 있는 노드를 리소스슬라이스 수준에서 설정할지 디바이스마다 설정할지 정의한다.
  76e532dabe9c5aa6 46c565c627614131 A35A7A31: true로 설정하면 리소스슬라이스에 정의된 디바이스마다 접근 가능한 노드를 따로 지정해야 한다.
io.k8s.api.resource.v1.ResourceSliceSpec/pool:
- 33880bfc3371a83e A27A7A13: 이 리소스슬라이스가 속한 풀을 나타낸다.
io.k8s.api.resource.v1.ResourceSliceSpec/sharedCounters:
- c943b6d670099e83 A5A78: 카운터 집합 목록을 정의하며, 각 집합에는 이름과 사용 가능한 카운터 목록이 있다.
- 81af79c3558b378a A40A7A3: 카운터 집합의 이름은 ResourcePool 안에서 고유해야 한다.
- 154b8435c3321834 A12A5A24A7A4: SharedCounters의 이름은 리소스슬라이스 안에서 고유해야 한다.
- 5df7ac8a7f071130 A30: 카운터 집합은 최대 8개이다.
- 5e667f842409934c A36: 모든 집합의 카운터는 합쳐서 최대 32개이다.
io.k8s.api.resource.v1.ResourceSliceSpec/skipNodeOperations:
- 5d3ca495daed33f7 A3A3A42AAA99: 이 슬라이스의 디바이스에서 건너뛸 노드 로컬 리소스 작업(gRPC 호출)의 목록으로, 노드에서 작업이 필요한지 판단할 때 쓰인다.
  8a0f75a579cb434b e7f7a62b7667f1a7 A58AAA17: 클레임에 할당된 특정 드라이버의 디바이스가 모두 같은 작업을 건너뛰도록 되어 있으면 그 gRPC 호출은 생략된다.
  72e0e48d0f5b6b87 867eade567bb07d2 A13: 허용 값은 다음과 같다.
- ea04fd2625f36fdf A31: 앞으로 다른 값이 추가될 수 있다.
  62dd1c81ccba4029 005bbf9703116298 A32: Kubelet은 알 수 없는 값을 무시해야 한다.
- e68f821c7a25b911 A3A6A8A3A6A9AAA15: '"NodePrepareResources": NodePrepareResources gRPC 호출을 건너뛴다.'
  1aaebbd8977332ca d4d3c5d539a8e328 A31A3A8A33: 이 값은 "NodeUnprepareResources"도 함께 나열한 경우(또는 "*"를 지정한 경우)가 아니면 지정할 수 없다.
- efb29493117fa043 A3A8A8A3A8A9AAA15: '"NodeUnprepareResources": NodeUnprepareResources gRPC 호출을 건너뛴다.'
  08883d2a950b943e 6937ea7ce6e1b0b0 A39: '- "*": 모든 노드 로컬 리소스 작업을 건너뛴다.'
io.k8s.api.resource.v1alpha3.CounterSet/counters:
- cfb0a54afaa6541a A54: 디바이스가 소비할 카운터를 정의한다.
  ab4d78fb66f7955e 021d922715c41f6b A50AAA5: 각 카운터의 이름은 그 집합 안에서 고유해야 하며 DNS 레이블이어야 한다.
- c7ef2f65fbe0f4c7 A106: 고유성을 보장하기 위해, 벤더가 정의한 용량은 도메인 접두사(드라이버 이름) 없이 나열해야 한다.
  d928f4eaac3d4b2d 6ed64dfa5230f0d2 A41: 그 밖의 용량은 모두 도메인 접두사를 붙여 나열해야 한다.
io.k8s.api.resource.v1alpha3.DeviceCounterConsumption/counterSet:
- 9bf98f7516d8c039 A6A56: 정의된 카운터를 어느 카운터 집합에서 소비할지 지정한다.
io.k8s.api.resource.v1alpha3.DeviceCounterConsumption/counters:
- b9c165c9f48a28ac A17A35: 디바이스가 소비할 카운터를 정의한다.
io.k8s.api.resource.v1alpha3.DeviceSubRequest/allocationMode:
- cb94a9f38c79e6d4 A2A45: 'All: 풀에서 일치하는 디바이스를 모두 요청한다.'
  37965b866431aa7a 87b2b35a34f71571 A60A16: adminAccess를 요청하지 않는 한, 일부 디바이스가 이미 할당되어 있으면 할당은 실패한다.
io.k8s.api.resource.v1alpha3.DeviceTaint/effect:
- 11c5fd696d8fa462 A89: 테인트의 효과로, 이 테인트를 용인하지 않는 클레임에 적용되며 그 클레임을 통해 이를 사용하는 파드에도 미친다.
  da175ed1a3f766a5 64e1da213adf7f83 A14A1A10A1A6: 유효한 효과는 NoSchedule과 NoExecute이다.
  c33c3b2a40415a92 542521c09f060225 A5A1A35: 노드에 사용되는 PreferNoSchedule은 여기서 유효하지 않다.
io.k8s.api.resource.v1alpha3.DeviceTaint/timeAdded:
- 623684600c19d76d A3A44: 테인트가 추가된 시각이다.
  31cf41365e629996 9630cab929033e68 A45: 설정하지 않으면 생성하거나 업데이트할 때 자동으로 추가된다.
io.k8s.api.resource.v1alpha3.DeviceTaintRuleSpec/deviceSelector:
- 26e676ea29563401 A5A45: 테인트를 적용할 디바이스를 정의한다.
  c03b9406742597a5 6ce2117bf236e324 A49: 셀렉터의 기준을 모두 충족하는 디바이스만 일치한다.
  7f49b942321619cb 2a666e553bade960 A32: 빈 셀렉터는 모든 디바이스와 일치한다.
  cab94941cac047ad 640c73f8b1e3c937 A34: 셀렉터가 없으면 어떤 디바이스도 일치하지 않는다.
io.k8s.api.resource.v1alpha3.DeviceTaintSelector/device:
- bde63e11e45d47bd 26: 디바이스의 이름이다.
  278fd2e78500e355 e0fd733544830c5d A46: device를 설정하면 그 이름의 디바이스만 선택된다.
  4084b9b23f44b85d 3fac27e8e5d57d53 A41: 이 필드는 slice.spec.devices[].name에 해당한다.
io.k8s.api.resource.v1alpha3.DeviceTaintSelector/deviceClassName:
- 06df896a485bbd09 A1A5A4A68: DeviceClassName을 설정하면 그 클래스에 정의된 셀렉터를 충족하는 디바이스만 선택된다.
  4ccb7c806c0e2c38 4b3d81029abcc21f A38: 이 필드는 class.metadata.name에 해당한다.
io.k8s.api.resource.v1alpha3.DeviceTaintSelector/selectors:
- add8b7f321674c1d A43A7A4: 리소스클레임과 같은 선택 기준을 담는다.
  6f0f343e35eec0b9 51928d239005320d A8AAA23: 현재는 CEL 표현식을 지원한다.
  94ab01589aaea23b 52f899c44b150ee3 A33: 이 셀렉터를 모두 충족해야 한다.
io.k8s.api.resource.v1alpha3.PartitionTypeStatus:
- b4d7bb91503eb63a A8A3A89: 그룹화 속성의 값으로 식별되는 파티션 타입 하나의 할당 가능 현황을 보고한다.
io.k8s.api.resource.v1alpha3.PartitionTypeStatus/allocatable:
- bb4579c903fbb14d A120: 이 파티션 타입의 디바이스 중 현재 공유 카운터 소비량을 기준으로 더 할당할 수 있는 디바이스 수이다.
io.k8s.api.resource.v1alpha3.PartitionTypeStatus/attribute:
- 7bb19bfd9d425f41 A76: 이 항목의 그룹화 기준이 되는 디바이스 속성의 정규화된 이름이다.
  3479ade2fe05de59 3482c1195600f50a A6A8A3A91: 디바이스가 속한 슬라이스에 PartitionTypeAttribute가 선언되어 있으면 그 값이고, 없으면 요청에 지정한 기본값이다.
io.k8s.api.resource.v1alpha3.PartitionTypeStatus/total:
- c6b243fb2d176028 A52: 풀에 있는 이 파티션 타입의 디바이스 수이다.
io.k8s.api.resource.v1alpha3.PartitionTypeStatus/type:
- efb36cd9a0930fcc A28A5A3: '파티션 타입 값(예: "Full", "Half")이다.'
io.k8s.api.resource.v1alpha3.PoolStatus:
- f2032bb75a4142b5 A3A52: 단일 리소스 풀의 상태 정보를 담는다.
io.k8s.api.resource.v1alpha3.PoolStatus/allocatedDevices:
- 8eefbe757469db53 A8A52: 현재 클레임에 할당된 디바이스 수이다.
  659d7c49995cafb2 cf046b2afd5f3a83 A33: 값이 0이면 할당된 디바이스가 없다는 뜻이다.
  a11c37b1a23c6278 b13752ae131ef37d A23A9: validationError가 설정되어 있으면 이 필드는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/availableDevices:
- 3c7e429dcf81c85a A8A48: 할당할 수 있는 디바이스 수이다.
  00e262d1af063d12 a3ef955e61dfb71b A9A4A6A8A6A10A6: TotalDevices - AllocatedDevices - UnavailableDevices와 같다.
  4901e968ed85e890 d80dd4e8bda04a57 A42: 값이 0이면 현재 사용 가능한 디바이스가 없다는 뜻이다.
  706d5daaa88841c2 b13752ae131ef37d A23A9: validationError가 설정되어 있으면 이 필드는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/driver:
- a3d32f9756967cc1 A10AAA21: 이 풀의 DRA 드라이버 이름이다.
  64c903dd9d80baf8 37c83a5ceed18b1b A6AAA24: 'DNS 서브도메인(예: "gpu.example.com")이어야 한다.'
io.k8s.api.resource.v1alpha3.PoolStatus/generation:
- 263f542f3c189554 A45A7A15: 이 풀의 모든 리소스슬라이스에서 관측된 풀 세대이다.
  de842e76980ab398 88f948a63eaca733 A32: 최신 세대만 보고된다.
  962eeb5ab3226eec 050b34c78caf3424 A107A24: 새 세대를 롤아웃하는 동안 최신 세대의 슬라이스가 일부라도 아직 게시되지 않았으면, 풀은 결과에 포함되지만 validationError가 설정되고 디바이스 수는 설정되지 않는다.
io.k8s.api.resource.v1alpha3.PoolStatus/nodeName:
- 0a166e7b9f2db087 A3A36: 이 풀과 연관된 노드이다.
  4633d74ee84a16c1 8f8e77aea404c28b A49: 생략되어 있으면 풀은 특정 노드와 연관되지 않는다.
  e670b032400c9b56 34e658d697ae9dd8 A11AAA13AAA: 유효한 DNS 서브도메인 이름(RFC1123)이어야 한다.
io.k8s.api.resource.v1alpha3.PoolStatus/partitionSummary:
- 369cc8ebd21eb91a A8A86A5A7: 파티션으로 나눌 수 있고 SharedCounters를 게시하는 풀의 할당 가능 현황을 (속성, 파티션 타입)별로 보고한다.
  4d0869e5c60d06a5 e3cfe64d4df54ef9 A53A8A3A95: 각 항목에는 기준이 된 그룹화 속성이 표시되며, 이 속성은 디바이스가 속한 슬라이스에 PartitionTypeAttribute가 선언되어 있으면 그 값이고, 없으면 요청에 지정한 기본값이다.
  4a63ef9508f819ee e8eebd62f423ea44 A79: 서로 다른 속성으로 선언된 파티션이 한 풀에 섞여 있으면 각각 따로 보고된다.
  871749222339364b c1b82c995576e8b3 A88: 속성을 선언한 슬라이스가 없고 요청에도 기본값이 없으면 그 풀의 파티션 요약은 보고되지 않는다.
io.k8s.api.resource.v1alpha3.PoolStatus/poolName:
- 07daf6f397591d1e A3A21: 풀의 이름이다.
  1de4143e5e4ff127 6c9cf76c152f4949 A27AAA21: 유효한 리소스 풀 이름("/"로 구분된 DNS 서브도메인)이어야 한다.
io.k8s.api.resource.v1alpha3.PoolStatus/resourceSliceCount:
- fc6f0ef6726d37cb A7A4A17A7A23: 이 풀을 구성하는 리소스슬라이스의 수이다.
  c67ddfc8b6f59ffe b13752ae131ef37d A23A9: validationError가 설정되어 있으면 이 필드는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/shareableSummary:
- ceacbfd78e13231b A8A61A4A7A10: 풀에 AllowMultipleAllocations가 설정된 디바이스가 있을 때 그 풀의 합산 용량을 보고한다.
  cbc7d49a242ccfb5 073282b44e2bd007 A56: 풀에 공유 가능한 디바이스가 하나 이상 있을 때만 채워진다.
io.k8s.api.resource.v1alpha3.PoolStatus/totalDevices:
- 49db0afcf54d5e87 A4A55: 풀의 모든 슬라이스에 있는 디바이스의 총수이다.
  a81d1c745cb3ede8 0b5cb6634e57171a A31: 값이 0이면 풀에 디바이스가 없다는 뜻이다.
  84aab3da1e39c911 b13752ae131ef37d A23A9: validationError가 설정되어 있으면 이 필드는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/unavailableDevices:
- 7002540ec9161442 A10A91: 할당되지는 않았지만 테인트나 그 밖의 조건 때문에 사용할 수 없는 디바이스 수이다.
  a4612b6cb5773a0b 661b4a036c88d676 A45: 값이 0이면 할당되지 않은 모든 디바이스가 사용 가능하다는 뜻이다.
  ab944494660a6c0c b13752ae131ef37d A23A9: validationError가 설정되어 있으면 이 필드는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.PoolStatus/validationError:
- bdc18a432d74ea62 A9A77: '풀의 데이터를 완전히 검증하지 못했을 때(예: 슬라이스 게시가 불완전한 경우) 설정된다.'
  0b1e5b077dd1b531 a05b943ac204b793 A26A7A4A14: 설정된 경우 디바이스 수 필드와 ResourceSliceCount는 설정되지 않을 수 있다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest:
- 93b0a1b37cef768f A7A3A5A78: ResourcePoolStatusRequest는 지정한 필터에 따라 리소스 풀 상태를 한 번 계산하도록 요청한다.
  52f7b9aa7e58cc92 c533722198c61409 A67: 상태가 설정되면 요청은 완료된 것으로 간주되며 다시 처리되지 않는다.
  e251e36d45d2b5e4 697e999cd625d8ec A58: 최신 정보를 얻으려면 요청을 삭제하고 다시 생성해야 한다.
- 93b0a1b37cef768f A7A3A5A78: ResourcePoolStatusRequest는 지정한 필터에 따라 리소스 풀 상태를 한 번 계산하도록 요청한다.
  9616483fc04e04b5 21ef800ac46055de A13A9A44: 상태에 Complete 또는 Failed 컨디션이 설정되면 요청은 다시 처리되지 않는다.
  c165551b72ba26ce 697e999cd625d8ec A58: 최신 정보를 얻으려면 요청을 삭제하고 다시 생성해야 한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest/spec:
- 312d328574868882 A53: 상태에 포함할 풀을 고르는 필터를 정의한다.
  1b71b973040da53b 298a11a19c4c0a6b A28: 명세는 한번 생성되면 변경할 수 없다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequest/status:
- a0a907302ee1361f A58: 컨트롤러가 풀 상태를 계산하여 이 필드에 채운다.
  e3ffd54e5a339256 645805dcbe80ce1e A81: status가 nil이 아니면 요청은 완료된 것으로 간주되며 오브젝트 전체를 변경할 수 없게 된다.
- a0a907302ee1361f 59: 컨트롤러가 풀 상태를 계산하여 이 필드에 채운다.
  758aacad960be0c6 8505bfcf9aedba74 A71A6A2A13: 풀이 아직 게시되는 중이면 컨트롤러는 WaitingForPools 컨디션만 있는 상태를 먼저 설정할 수 있다.
  94d1bf3dd6ae70e7 692f0d2c90708781 A13A9A45: 상태에 Complete 또는 Failed 컨디션이 설정되면 오브젝트 전체를 변경할 수 없게 된다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestList/items:
- 3838433a74330340 A15A7A3A5A7: ResourcePoolStatusRequest 목록이다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec:
- fe4615808b98ca13 A7A3A5A6A43: 풀 상태 요청의 필터를 정의한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/defaultPartitionTypeAttribute:
- dcbdeb2525801dc5 A6A8A3A178: '선택 사항: 파티션으로 나눌 수 있는 디바이스에 기본 그룹화 속성으로 사용할 디바이스 속성을 정규화된 이름(예: "gpu.example.com/profile")으로 지정하며, 디바이스가 속한 슬라이스에 그룹화 속성이 선언되어 있지 않을 때 적용된다.'
- 22975e9019de9567 A9A8A3A29: 슬라이스 자체의 PartitionTypeAttribute가 항상 우선한다.
  7be6a46216bb552a 3c099fdcd2ccb3af A101A49: 이 기본값은 속성을 선언하지 않은 슬라이스의 디바이스에만 적용되며, 덕분에 드라이버가 아직 속성을 선언하도록 업데이트되지 않았더라도 정확한 partitionSummary를 얻을 수 있다.
  8f3546ffded2f815 8b11c07eef0478cc A84A6: 슬라이스와 이 기본값 어느 쪽에도 속성이 지정되어 있지 않으면 파티션으로 나눌 수 있는 풀이라도 partitionSummary는 보고되지 않는다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/driver:
- 8a7b31330fe2a81c A17AAA23: 풀을 필터링하는 기준이 되는 DRA 드라이버 이름을 지정한다.
  28278f1ec3226287 992387727504a39f A12A7A33: 이 드라이버의 리소스슬라이스에 있는 풀만 포함된다.
  19bbfd910d7901f1 37c83a5ceed18b1b A6AAA24: 'DNS 서브도메인(예: "gpu.example.com")이어야 한다.'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/limit:
- 198a53cae595c1b9 A65: '선택 사항: 상태에 담아 반환할 풀의 최대 개수이다.'
  db76ce2e7bb19b0f 5ae9c32bacc39e57 A84A4: 필터 기준과 일치하는 풀이 더 많으면 응답은 잘린다(즉, len(status.pools) < status.poolCount).
- 646fab780a1e5f44 A6A6A6: '기본값: 100, 최솟값: 1, 최댓값: 1000'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestSpec/poolName:
- aefd980bf93c6371 A3A39: '선택 사항: 결과를 필터링할 풀 이름이다.'
  15a45dec41ec96d5 920b03ffbc9a14b2 A54: 지정하지 않으면 지정된 드라이버의 모든 풀이 포함된다.
  6b42f3f1f71230e8 80983f5efde63650 A48AAA21: 지정하는 경우 비어 있지 않은 유효한 리소스 풀 이름("/"로 구분된 DNS 서브도메인)이어야 한다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus:
- 706a1da57ed41910 A7A3A5A6A47: 계산된 풀 상태 정보를 담는다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/conditions:
- 48cf7b37918c1ccd A52: 요청의 상태 정보를 제공한다.
  05b8e14b18026661 6d88e39937099e36 A17A13A44: 상태가 채워질 때는 type=Complete 또는 type=Failed인 컨디션이 항상 설정된다.
- 73c18c8ce6042be6 A7A45: '"Complete": 요청이 성공적으로 처리되었으면 True'
- a409b9c9aa7a55ac A5A36: '"Failed": 요청을 처리하지 못했으면 True'
- 48cf7b37918c1ccd 53: 요청의 상태 정보를 제공한다.
  f975c46a57bb6e60 8de9351017152765 A40A13A5: 최종 상태에는 type=Complete 또는 type=Failed인 컨디션이 항상 있다.
  e5cc7cd5c8bcaca5 7cffe10c6f1bd18f A24A6A2A4A18A21: 그 전에는 WaitingForPools=True만 있는 상태가 설정될 수 있으며, 이 상태의 poolCount는 0이고 pools는 비어 있다.
- bde4265f238b5d6c A6A2A4A44: '"WaitingForPools": 컨트롤러가 불완전한 풀을 기다리는 동안 True'
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/poolCount:
- b535e25f2d52dd84 A3A77: 응답이 잘렸는지와 관계없이 필터 기준과 일치한 풀의 총수이다.
  a181855dcc409667 73e2aa915a41661f A70: 응답이 잘린 경우에도 풀이 몇 개 있는지 이 값으로 알 수 있다.
  1c75997d4d2ceb8d f7145d9bb4fe85c0 A43: 값이 0이면 필터 기준과 일치한 풀이 없다는 뜻이다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/pools:
- 678f66dae0e925f0 A68: 일치하는 풀을 드라이버, 풀 이름 순으로 정렬하여 처음 `spec.limit`개를 담는다.
  cbe57341b0f48fb1 97e9893277c6cdb4 A13A23: '`len(pools) < poolCount`이면 목록이 잘린 것이다.'
  32f0ec285828c18d ed15e59348c535f5 A41: 생략되어 있으면 요청 필터와 일치한 풀이 없는 것이다.
io.k8s.api.resource.v1alpha3.ShareableCapacityStatus:
- 62c394c76835411e A8A7A58: 공유 가능한 용량 키 하나의 합산량을 보고한다.
io.k8s.api.resource.v1alpha3.ShareableCapacityStatus/available:
- 6b50638684f76bb0 A10A9A20: Total에서 Consumed를 뺀 값이며 음수가 되지 않는다.
io.k8s.api.resource.v1alpha3.ShareableCapacityStatus/consumed:
- 601ee9b8fa53625c A43: 현재 할당되어 소비 중인 양이다.
io.k8s.api.resource.v1alpha3.ShareableCapacityStatus/name:
- 2fa05b1ea17d9397 A20: 용량의 이름이다.
io.k8s.api.resource.v1alpha3.ShareableCapacityStatus/total:
- 62e13b93e3fde4d9 A57: 풀에 있는 공유 가능한 디바이스 전체에서 이 용량을 합산한 값이다.
io.k8s.api.resource.v1alpha3.ShareableSummaryStatus:
- ff6b2736bcc67e1e A8A6A60A4A7A10: 풀에 AllowMultipleAllocations가 설정된 디바이스가 있을 때 그 풀의 합산 용량을 보고한다.
io.k8s.api.resource.v1alpha3.ShareableSummaryStatus/capacity:
- db700396f28b84b5 A91: 공유 가능한 용량 키별로 풀 전체의 총량, 소비량, 가용량을 합산하여 보고한다.
io.k8s.api.resource.v1alpha3.ShareableSummaryStatus/fullyAvailableDevices:
- 17bff9180262d951 A4A8A57: 공유 가능한 디바이스 중 용량이 전혀 소비되지 않은 디바이스 수이다.
- 6d50fb14e80ff075 5A8A74: 공유 가능한 디바이스 중 관리자 접근용 외에는 할당이 없는 디바이스 수이다.
io.k8s.api.resource.v1alpha3.ShareableSummaryStatus/partiallyAvailableDevices:
- abf88adf654c050e A8A8A68: 공유 가능한 디바이스 중 용량이 전부가 아닌 일부만 소비된 디바이스 수이다.
- 9a2b9860674a3da3 9A8A111: 공유 가능한 디바이스 중 관리자 접근용이 아닌 할당이 하나 이상 있는 디바이스 수이며, 남은 용량과는 관계없다.
io.k8s.api.resource.v1beta1.BasicDevice:
- 4b1d45e23121b3fc A4A29: 디바이스 인스턴스 하나를 정의한다.
io.k8s.api.resource.v1beta1.BasicDevice/bindingFailureConditions:
- 5dc5b455118d81fe A6A6A46: 바인딩 실패를 나타내는 컨디션을 정의한다.
  5c19b587cf508e1e b9684b5001c4fcd3 A41: 이 컨디션은 디바이스별 상태에 설정될 수 있다.
  fcf32df029053ce4 8d2e9558621b8715 A33: 하나라도 true이면 바인딩에 실패한 것이다.
io.k8s.api.resource.v1beta1.Device/basic:
- b4928754ea746809 A28: 디바이스 인스턴스 하나를 정의한다.
io.k8s.api.resource.v1beta1.DeviceRequest:
- 9d315f8f8dd18c72 AA5A4A22: 현재 DeviceClassName은 필수이다.
  0f26932cf985a9b0 ff430f86eee8f472 A32: 클라이언트는 이 값이 실제로 설정되어 있는지 확인해야 한다.
  438ea8513060e43d 7dfedc4c2991abf2 A117: 값이 없으면 클라이언트가 아직 지원하지 않는 변경이 있었다는 뜻이므로, 클라이언트는 요청 처리를 거부해야 한다.
- 93b099f51e02c295 A5A43: 클레임에 필요한 디바이스를 요청한다.
  1c0691cba4e8633c 21e7bf57255d1dce A90: 보통 디바이스 같은 리소스 하나를 요청하지만, 동일한 디바이스 여러 개를 요청할 수도 있다.
io.k8s.api.resource.v1beta1.DeviceRequest/adminAccess:
- 8d675aa42db602bd A30A4A46A12: 이 필드는 deviceClassName이 설정되어 있고 firstAvailable 목록에 하위 요청이 지정되지 않은 경우에만 설정할 수 있다.
io.k8s.api.resource.v1beta1.DeviceRequest/allocationMode:
- 4a20961a23b26c40 A1A8A33A4A4: AllocationMode를 지정하지 않으면 기본 모드는 ExactCount이다.
  f5abd2d8415387e3 1f971e60ccc40311 A10A4A46: 모드가 ExactCount이고 count를 지정하지 않으면 기본 개수는 1이다.
  8a58d0af1d65f694 362d6ec22e9da94c A35: 그 밖의 모든 요청은 이 필드를 지정해야 한다.
io.k8s.api.resource.v1beta1.DeviceRequest/deviceClassName:
- 78ca37b1d2521869 A52A65A12: firstAvailable 목록에 하위 요청을 지정하지 않으면 클래스는 필수이고, 지정하면 클래스를 설정할 수 없다.
  44a3d5155bd00b6a 1dba7bdc2e47612e A42: 어떤 클래스를 사용할 수 있는지는 클러스터에 따라 다르다.
io.k8s.api.resource.v1beta1.DeviceRequest/firstAvailable:
- 77a41550f6dd79cb A4A93: 하위 요청 목록이며, 스케줄러는 그중 정확히 하나를 충족하여 이 요청을 처리한다.
  db45aceaa6d84b35 916d3f86cbc5629f A53: 스케줄러는 여기에 나열된 순서대로 하위 요청을 충족할 수 있는지 살펴본다.
  54e1686de3471e28 cbf678e2fc761c01 A108: 따라서 목록에 항목이 두 개 있으면, 스케줄러는 첫 번째 항목을 사용할 수 없다고 판단한 경우에만 두 번째 항목을 확인한다.
- 2b840c50fb7bc7cf A34A5A4A7: 이 필드는 DeviceClaim.Requests의 항목에서만 설정할 수 있다.
io.k8s.api.resource.v1beta1.DeviceRequest/name:
- 84efa7426ca71f30 A6AAA22A5A10A7A4: DNS 레이블이어야 하며 리소스클레임의 모든 DeviceRequest 중에서 고유해야 한다.
io.k8s.api.resource.v1beta1.DeviceRequestAllocationResult/request:
- c7d7d3a84b28bda2 A71: 클레임의 요청 중 이 디바이스를 할당받은 요청의 이름이다.
  0add2a316c171854 30ecba95c0127711 A44: 요청 하나에 여러 디바이스가 할당되었을 수 있다.
io.k8s.api.resource.v1beta1.DeviceSubRequest:
- f7934249b8cad44e A5A2A17A24A4A7A4A53: DeviceSubRequest는 Request와 비슷하지만, 최상위 요청에만 설정할 수 있는 AdminAccess와 FirstAvailable 필드는 제공하지 않는다.
  bcbccf42ead37a08 9d74ee5dd511ece6 A4A62A4A29: 우선순위 목록을 사용하는 요청에는 AdminAccess가 지원되지 않으며, FirstAvailable 필드를 재귀적으로 중첩할 수도 없다.
io.k8s.api.resource.v1beta1.NetworkDeviceData/ips:
- 340d5402cc2e82eb A28: 항목이 16개를 넘어서는 안 된다.
io.k8s.api.resource.v1beta1.NodeAllocatableMapping:
- 07e6a38797362799 A3A10A17AAA64: DRA 할당을 노드 할당 가능 리소스의 수량으로 직접 환산하는 방법을 정의한다.
  f19e789a8c48e140 d8c047fe313f902e A86: 매핑은 할당된 디바이스 수나 특정 용량의 소비량으로 계산할 수 있다.
  18ad41beba352cca d7f9925853560e88 A31: 두 방식은 함께 사용할 수 없다.
  c8170edc34e972c0 e3151e8de9f76bd4 A158: Kubelet은 클레임에서 매핑된 이 리소스 수량을 파드 수준 cgroup의 요청량과 한도에 모두 더하고, 클레임을 참조하는 컨테이너마다 컨테이너 수준 cgroup의 한도에도 더한다.
io.k8s.api.resource.v1beta1.ResourceClaimStatus/reservedFor:
- 4c00aa661418edab A31: 이러한 예약은 최대 32개까지 가능하다.
  fbc0aeb1fbbbe08b 15fc7b6bd5ab3be6 A42: 이 수는 앞으로 늘어날 수는 있지만 줄어들지는 않는다.
io.k8s.api.resource.v1beta1.ResourceSliceSpec/allNodes:
- 83d787480169ffe9 A11A3A3A3A10A2A13: NodeName, NodeSelector, AllNodes 중 정확히 하나를 설정해야 한다.
io.k8s.api.resource.v1beta1.ResourceSliceSpec/nodeName:
- 83d787480169ffe9 A11A3A3A3A10A2A13: NodeName, NodeSelector, AllNodes 중 정확히 하나를 설정해야 한다.
  2c2d9376099c71db b42f8eab4ad6d16b A19: 이 필드는 변경할 수 없다.
io.k8s.api.resource.v1beta1.ResourceSliceSpec/sharedCounters:
- 05effde18ac564e9 A17A5A9: SharedCounters는 최대 32개이다.
io.k8s.api.resource.v1beta2.DeviceCapacity/value:
- 1501f374e7cf7c2d A53: 디바이스의 해당 용량 중 사용 가능한 양이다.
io.k8s.api.resource.v1beta2.DeviceClass:
- b2076fb1a4804395 A38A6A7A20: 알파 타입이며 DynamicResourceAllocation 기능 게이트를 활성화해야 한다.
io.k8s.api.resource.v1beta2.DeviceClassSpec/selectors:
- a3d1c1aaf0136c25 59: 클레임이 이 클래스로 요청하는 디바이스는 이 셀렉터를 모두 충족해야 한다.
io.k8s.api.resource.v1beta2.DeviceConstraint/matchAttribute:
- 488c5bc87108fae3 A6AAAA3A3A162: DRAListTypeAttributes 기능 게이트가 활성화되면 값을 집합으로 비교하므로(즉, 요소의 순서와 중복은 무시한다) 값이 목록인 속성은 모든 디바이스에 공통된 값이 하나 이상 있을 때 일치한다.
  084a03fed9000b19 76e05c5b9c81d674 A60: 스칼라 값은 하위 호환성을 위해 요소가 하나인 집합으로 취급된다.
io.k8s.api.resource.v1beta2.DeviceRequestAllocationResult/pool:
- 37240626c647643c 109: 풀 이름과 드라이버 이름, 디바이스 이름 필드를 조합하여 할당된 디바이스를 식별한다(`<driver name>/<pool name>/<device name>`).
io.k8s.api.resource.v1beta2.DeviceTaint:
- 7445ba07a099c21b A116: 이 테인트가 붙은 디바이스는 테인트를 용인하지 않는 모든 클레임에 "effect"로 지정한 효과를 적용하며, 이 효과는 그 클레임을 사용하는 파드에도 이어진다.
io.k8s.api.resource.v1beta2.DeviceTaint/effect:
- 11c5fd696d8fa462 A89: 테인트의 효과로, 이 테인트를 용인하지 않는 클레임에 적용되며 그 클레임을 통해 이를 사용하는 파드에도 미친다.
- b355edd2043c4bc2 A14A3A1A10A1A6: 유효한 효과는 None, NoSchedule, NoExecute이다.
  20affbd60721dc24 542521c09f060225 A5A1A35: 노드에 사용되는 PreferNoSchedule은 여기서 유효하지 않다.
  ad62c1fe551a677f d85922b7b8e681a4 A32: 앞으로 효과가 더 추가될 수 있다.
  a0298ca818e48a6c 1d8c2538b7517a3a A35A3: 이 값을 읽는 쪽에서는 알 수 없는 효과를 None처럼 취급해야 한다.
- ed90dd8e67015734 A56: 이미 실행 중인 파드 중 디바이스 테인트를 용인하지 않는 파드를 모두 축출한다.
- 9f12e58350e1eb1d A100A90: 테인트가 있는 디바이스를 사용하는 새 파드는 그 테인트를 용인하지 않으면 스케줄링되지 않지만, 스케줄러를 거치지 않고 Kubelet에 제출된 파드는 모두 시작할 수 있고 이미 실행 중인 파드도 모두 계속 실행할 수 있다.
- e71f9182333cd08c A36: 아무 효과가 없으며, 테인트는 정보 제공용일 뿐이다.
io.k8s.api.resource.v1beta2.DeviceTaint/key:
- bce8cebd942b1026 A30: 디바이스에 적용할 테인트 키이다.
  9801db73e37709c0 cebb8e3c18d1d1ad A15: 레이블 이름이어야 한다.
io.k8s.api.resource.v1beta2.DeviceTaint/timeAdded:
- a2ce27f2033ec762 A3A53A5A4A23: 테인트가 추가된 시각 또는 (디바이스테인트룰에서만) 효과가 수정된 시각이다.
  59c9dbb91eb09870 9630cab929033e68 A45: 설정하지 않으면 생성하거나 업데이트할 때 자동으로 추가된다.
- 5d110d8967f50fb9 A12A5A4A125: 또한 디바이스테인트룰에서는 업데이트할 때 지정한 시각이 이전과 같은데 효과는 달라졌으면 이 필드를 현재 시각으로 교체한다.
  15277a16142e8074 f661502acadad7d2 A142A1A21A1A5A1A7: 효과는 그대로 두고 키나 값 또는 둘 다를 변경할 수도 있는데, 타임스탬프를 사용하는 축출이 이미 시작되었거나(NoExecute) 아직 시작되지 않았으므로(NoEffect, NoSchedule) 이때는 타임스탬프가 업데이트되지 않는다.
io.k8s.api.resource.v1beta2.DeviceTaint/value:
- 004737acda4c764d A38: 테인트 키에 대응하는 테인트 값이다.
  3712b21573285f79 788dfaac51f1cfbb A16: 레이블 값이어야 한다.
io.k8s.api.resource.v1beta2.DeviceTaintRule:
- 89a1848ed195b052 A5A4A48: 디바이스테인트룰(DeviceTaintRule)은 셀렉터와 일치하는 모든 디바이스에 테인트 하나를 추가한다.
  426b673d5e71abe9 d15186c4fadcaeb6 A56A7A9AAA6: DRA 드라이버가 리소스슬라이스에 테인트를 직접 지정한 것과 효과가 같다.
io.k8s.api.resource.v1beta2.DeviceTaintRule/spec:
- 59d8e7f628323eaf A34: 테인트 하나와 셀렉터를 지정한다.
io.k8s.api.resource.v1beta2.DeviceTaintRule/status:
- b209c0f9ee9db839 A54: 명세에서 요청한 내용에 관한 정보를 제공한다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleList/items:
- 47268b99c70895d6 A15A5A4A4: 디바이스테인트룰 목록이다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec:
- 82ee167520a15dd8 A5A4A3A34: 테인트 하나와 셀렉터를 지정한다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec/deviceSelector:
- 26e676ea29563401 A5A45: 테인트를 적용할 디바이스를 정의한다.
  760c934963fd7838 5b0e35c80a1f64ea A50: 셀렉터의 기준을 모두 충족하는 디바이스만 일치한다.
  9e2d76860209484f 2a666e553bade960 A32: 빈 셀렉터는 모든 디바이스와 일치한다.
  c5ae889b9fe6c485 640c73f8b1e3c937 A34: 셀렉터가 없으면 어떤 디바이스도 일치하지 않는다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleSpec/taint:
- 840424e3fc78bc72 A39: 일치하는 디바이스에 적용되는 테인트이다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleStatus:
- 117a451df9b96b2e A5A4A3A49: 진행 중인 파드 축출에 관한 정보를 제공한다.
io.k8s.api.resource.v1beta2.DeviceTaintRuleStatus/conditions:
- 36c0526b717af938 A45A5A4A73: 특정 시점의 디바이스테인트룰 및 클러스터 상태 정보를 기계와 사람이 읽을 수 있는 형식으로 제공한다.
- 38a08361da6c9f01 A50AAA15: 현재 이 API에는 다음 컨디션이 정의되어 있으며, 더 추가될 수 있다.
- 046dca11f3ebf18e A3A7A1A7: '타입: EvictionInProgress'
- 77878390d8d1d13e A5A46A53: '상태: 현재 축출해야 하는 파드가 있으면 True, 그렇지 않으면 False(축출을 일으키지 않는 효과인 경우 포함).'
- 9b0877d3e298eba9 A26: '사유: 정해져 있지 않으며 바뀔 수 있다.'
- 89789f25f44c9047 A120: '메시지: 대기 중인 파드와 이미 축출된 파드의 수를 사람이 읽을 수 있는 형식으로 담으며 주기적으로 업데이트된다. 내용은 바뀔 수 있다.'
- c4af512873384124 A8A122A1A6: '`effect: None`의 경우 위 컨디션은 명세가 변경될 때마다 한 번 설정되며, 메시지에는 효과가 `NoExecute`라면 어떤 일이 일어날지가 담긴다.'
  871be930fba78a06 28e326e84525d2e0 A54A1A24: 이 메시지를 보고 효과를 `NoExecute`로 변경했을 때 의도대로 동작할지 판단할 수 있다.
  bec1e8c0f09fd1e4 b0158012b9522c1e A56: 상태를 계속 업데이트하지 않아도 되도록 한 번만 설정된다.
- 2ab6884d01b4bcab A21: 항목은 8개 이하여야 한다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector:
- cad028a8ca877ba6 A5A4A27A5A4A12: 디바이스테인트룰을 적용할 디바이스를 정의한다.
  ee73b1c6acb34f56 2a666e553bade960 A32: 빈 셀렉터는 모든 디바이스와 일치한다.
  af25587d30ba417c 8165d51fc51d9ad7 A34: 셀렉터가 없으면 어떤 디바이스도 일치하지 않는다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/device:
- e0fd733544830c5d A46: device를 설정하면 그 이름의 디바이스만 선택된다.
  1f2d4c59848ba421 3fac27e8e5d57d53 A41: 이 필드는 slice.spec.devices[].name에 해당한다.
- ae7c285378ad52c3 A68: 필수는 아니지만, 대상을 명확히 하려면 driver와 pool도 함께 설정해야 할 수 있다.
- 5cd06b208b601bcc 21: 디바이스 이름이다.
  0e99f240f6820d7a e0fd733544830c5d A46: device를 설정하면 그 이름의 디바이스만 선택된다.
  9c590cd0283b7612 3fac27e8e5d57d53 A41: 이 필드는 slice.spec.devices[].name에 해당한다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/driver:
- e3b4dda78227bf8a A48: driver를 설정하면 그 드라이버의 디바이스만 선택된다.
  2c1c44ba645726b1 a308872c0f260fbe A37: 이 필드는 slice.spec.driver에 해당한다.
io.k8s.api.resource.v1beta2.DeviceTaintSelector/pool:
- 0ff3b9845a285f4d A42: pool을 설정하면 그 풀의 디바이스만 선택된다.
- 36df2be13a01c02e A234: 서로 다른 드라이버가 같은 풀 이름을 사용할 때는 드라이버 이름도 설정하면 대상을 명확히 할 수 있지만, 필수는 아니다. 노드 로컬 디바이스를 제공하는 드라이버가 노드 이름을 풀 이름으로 사용하는 경우처럼 여러 드라이버의 풀을 함께 선택하는 것이 유용할 때도 있기 때문이다.
io.k8s.api.resource.v1beta2.ExactDeviceRequest/adminAccess:
- 29ca4522b958e79a A39AAAA4A16: 알파 필드이며 DRAAdminAccess 기능 게이트를 활성화해야 한다.
  96d6188b9b02f8c5 a1c8bd2a1e3f7b94 A70: 이 필드를 설정하지 않거나 false로 설정하면 관리자 접근이 비활성화되고, 그렇지 않으면 활성화된다.
