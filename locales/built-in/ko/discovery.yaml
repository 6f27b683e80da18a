# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.discovery.v1.Endpoint:
- 0b3ae08960517480: Endpoint는 서비스를 구현하는 하나의 논리적 "백엔드"를 나타낸다.
io.k8s.api.discovery.v1.Endpoint/addresses:
- 96eac208bc538c24: 이 엔드포인트의 주소이다.
  5626f557f9044ecd: addressType이 "IPv4" 또는 "IPv6"인 EndpointSlice에서 값은 표준 형식의 IP 주소이다.
  6618895891a86c88: 다른 addressType 값의 구문과 의미는 정의되어 있지 않다.
  c6d732fb208ed3d6: 주소를 적어도 하나 포함해야 하지만 100개를 넘어서는 안 된다.
  f41722aeae0631d5: EndpointSlice 컨트롤러가 생성한 EndpointSlice에는 항상 주소가 정확히 1개 있다.
  71dc45dd620a69c0: 첫 번째 이후의 추가 주소에는 정의된 의미가 없으며, kube-proxy는 그 주소를 보지 않는다.
io.k8s.api.discovery.v1.Endpoint/conditions:
- 2b0bef80084437cc: conditions는 엔드포인트의 현재 상태에 대한 정보를 담는다.
io.k8s.api.discovery.v1.Endpoint/deprecatedTopology:
- 7a993f6c94f1a91b: deprecatedTopology는 v1beta1 API에 속하는 토폴로지 정보를 담는다.
  ace72f5f297d7835: 이 필드는 사용 중단되었으며, v1beta1 API가 제거될 때(빨라도 쿠버네티스 v1.24) 제거된다.
  a4883e3a8a7dd8e9: 이 필드는 값을 가질 수 있지만 v1 API를 통해 쓸 수는 없으며, 쓰려는 시도는 모두 경고 없이 무시된다.
  bcfd82a99ecfe2e5: 토폴로지 정보는 대신 zone 및 nodeName 필드에서 확인할 수 있다.
io.k8s.api.discovery.v1.Endpoint/hints:
- c65269931214503e: hints는 엔드포인트를 어떻게 사용해야 하는지와 관련된 정보를 담는다.
io.k8s.api.discovery.v1.Endpoint/hostname:
- 59ae953c49039987: 이 엔드포인트의 호스트네임이다.
  b81997927fcf9461: '엔드포인트를 사용하는 쪽에서 엔드포인트를 서로 구별하는 데(예: DNS 이름에서) 이 필드를 사용할 수 있다.'
  3d5fdbb395183773: '같은 호스트네임을 사용하는 여러 엔드포인트는 서로 대체 가능한 것으로 간주해야 한다(예: DNS의 여러 A 값).'
  f3c756344835640b: 소문자여야 하며 DNS 레이블(RFC 1123) 검증을 통과해야 한다.
io.k8s.api.discovery.v1.Endpoint/nodeName:
- fbb3f6dc6f3f6fb0: nodeName은 이 엔드포인트를 호스팅하는 노드의 이름을 나타낸다.
  a747a0a40b8ef19f: 노드에 로컬인 엔드포인트를 판별하는 데 사용할 수 있다.
io.k8s.api.discovery.v1.Endpoint/targetRef:
- ef2f238f785bb773: targetRef는 이 엔드포인트를 나타내는 쿠버네티스 오브젝트에 대한 참조이다.
io.k8s.api.discovery.v1.Endpoint/zone:
- 415b146e80c58867: zone은 이 엔드포인트가 있는 영역(zone)의 이름이다.
io.k8s.api.discovery.v1.EndpointConditions:
- a77eb5a0f41f3d61: EndpointConditions는 엔드포인트의 현재 컨디션을 나타낸다.
io.k8s.api.discovery.v1.EndpointConditions/ready:
- 6af7c3704db46b59: ready는 엔드포인트를 관리하는 시스템의 판단에 따라 이 엔드포인트가 트래픽을 받을 준비가 되었음을 나타낸다.
  4da3b8cc499cea08: nil 값은 "true"로 해석해야 한다.
  75c7b24ea22cb200: 일반적으로 엔드포인트는 서비스를 제공 중(serving)이고 종료 중이 아니면 준비된 것으로 표시해야 하지만, 연관된 서비스에 publishNotReadyAddresses 플래그가 설정된 경우처럼 일부 경우에는 이 판단이 대체될 수 있다.
io.k8s.api.discovery.v1.EndpointConditions/serving:
- 4ecbdc39c1a23bba: serving은 엔드포인트를 관리하는 시스템의 판단에 따라 이 엔드포인트가 트래픽을 받을 수 있음을 나타낸다.
  b90ead06acf5f4ad: 파드를 기반으로 하는 엔드포인트의 경우, 파드의 Ready 컨디션이 True이면 EndpointSlice 컨트롤러가 엔드포인트를 서비스 제공 중(serving)으로 표시한다.
  82363df253af9461: nil 값은 "true"로 해석해야 한다.
io.k8s.api.discovery.v1.EndpointConditions/terminating:
- b9dd586dcf8c6107: terminating은 이 엔드포인트가 종료 중임을 나타낸다.
  d4b13889a723e87a: nil 값은 "false"로 해석해야 한다.
io.k8s.api.discovery.v1.EndpointHints:
- f9c5667608c822f5: EndpointHints는 엔드포인트를 어떻게 사용해야 하는지 기술하는 힌트를 제공한다.
io.k8s.api.discovery.v1.EndpointHints/forNodes:
- b3de2af0a599103c: forNodes는 토폴로지 인식 라우팅을 사용할 때 이 엔드포인트를 사용해야 하는 노드를 나타낸다.
  cd795aea26bb0f70: 항목을 최대 8개까지 포함할 수 있다.
io.k8s.api.discovery.v1.EndpointHints/forZones:
- be1601506bb0934d: forZones는 토폴로지 인식 라우팅을 사용할 때 이 엔드포인트를 사용해야 하는 영역(zone)을 나타낸다.
  b638bf000776a887: 항목을 최대 8개까지 포함할 수 있다.
io.k8s.api.discovery.v1.EndpointPort:
- 50f056b90aab3b7f: EndpointPort는 EndpointSlice가 사용하는 포트를 나타낸다.
io.k8s.api.discovery.v1.EndpointPort/name:
- 3b1f98a4ce31c4a4: name은 이 포트의 이름을 나타낸다.
  dd8c0382662508e4: EndpointSlice의 모든 포트는 고유한 이름을 가져야 한다.
  b47c48d59c61eb93: EndpointSlice가 쿠버네티스 서비스에서 파생된 경우 Service.ports[].name에 해당한다.
  aa398ecaccdec010: '이름은 빈 문자열이거나 DNS_LABEL 검증을 통과해야 한다:'
- dc79f9ebdf23a8e2: 길이가 63자 이하여야 한다.
- 4e60ea56e8c4176f: 소문자 영숫자 또는 '-'으로 구성되어야 한다.
- 35a873513fcd0d1e: 영숫자로 시작하고 끝나야 한다.
- 0954c83a1b8f04cd: 기본값은 빈 문자열이다.
io.k8s.api.discovery.v1.EndpointPort/port:
- 6a2f09c7b270b619: port는 엔드포인트의 포트 번호를 나타낸다.
  aa72d384fc4c6470: EndpointSlice가 쿠버네티스 서비스에서 파생된 경우 서비스의 대상 포트로 설정해야 한다.
  3fd917143967fd66: 다른 용도로 사용되는 EndpointSlice는 포트가 nil일 수 있다.
io.k8s.api.discovery.v1.EndpointPort/protocol:
- 338fe311d2b1e750: protocol은 이 포트의 IP 프로토콜을 나타낸다.
  10fd2796ce7d6344: UDP, TCP 또는 SCTP여야 한다.
  b9ca38766e9a04bf: 기본값은 TCP이다.
io.k8s.api.discovery.v1.EndpointSlice:
- 97ddda07572bf9c2: EndpointSlice는 서비스 엔드포인트의 집합을 나타낸다. 대부분의 EndpointSlice는 서비스 오브젝트가 선택한 파드를 나타내기 위해 EndpointSlice 컨트롤러가 생성한다. 주어진 서비스에 EndpointSlice 오브젝트가 여러 개 있을 수 있으며, 전체 엔드포인트 집합을 얻으려면 이를 합쳐야 한다. 서비스의 네임스페이스에서 `kubernetes.io/service-name` 레이블에 서비스의 이름이 들어 있는 EndpointSlice를 나열하면 주어진 서비스의 모든 슬라이스를 찾을 수 있다.
io.k8s.api.discovery.v1.EndpointSlice/addressType:
- 87da57216f7511ca: addressType은 이 EndpointSlice가 담는 주소의 유형을 지정한다.
  9e0cf6a5906448a9: 이 슬라이스의 모든 주소는 유형이 같아야 한다.
  80c09c5a476676b9: 이 필드는 생성 후에 변경할 수 없다.
  b0f3208a118321a9: '현재 지원되는 주소 유형은 다음과 같다:'
- f99a63ab98e8608b: 'IPv4: IPv4 주소를 나타낸다.'
- 106d489d22be9610: 'IPv6: IPv6 주소를 나타낸다.'
- 47e8707d6dc9acb8: 'FQDN: 정규화된 도메인 이름을 나타낸다.'
  18fc75996aae489e: (사용 중단) EndpointSlice 컨트롤러는 addressType이 "IPv4" 및 "IPv6"인 슬라이스만 생성하며, kube-proxy도 그러한 슬라이스만 처리한다.
  d94af276ac24fd46: '"FQDN" 유형에는 정의된 의미가 없다.'
- 760f5f7b7b10ad7c: FQDN을 나타낸다.
- c44301f0b3a7852c: IPv4 주소를 나타낸다.
- 42c1d7c597d808f6: IPv6 주소를 나타낸다.
io.k8s.api.discovery.v1.EndpointSlice/endpoints:
- 24cb7d1594ce758d: endpoints는 이 슬라이스에 있는 고유한 엔드포인트의 목록이다.
  a8a248564f4dd73b: 각 슬라이스는 엔드포인트를 최대 1000개까지 포함할 수 있다.
io.k8s.api.discovery.v1.EndpointSlice/ports:
- 872ce5415e450393: ports는 이 슬라이스의 각 엔드포인트가 노출하는 네트워크 포트의 목록을 지정한다.
  0beb909f38472948: 각 포트는 고유한 이름을 가져야 한다.
  2a18078ad57395e9: 각 슬라이스는 포트를 최대 100개까지 포함할 수 있다.
  3510950801c92d15: 서비스에는 항상 포트가 적어도 1개 있으므로, EndpointSlice 컨트롤러가 생성한 EndpointSlice에도 마찬가지로 항상 포트가 적어도 1개 있다.
  3460fdf293aab7f4: 다른 용도로 사용되는 EndpointSlice는 ports 목록이 비어 있을 수 있다.
io.k8s.api.discovery.v1.EndpointSliceList:
- 08c29858ab28d019: EndpointSliceList는 엔드포인트 슬라이스의 목록을 나타낸다.
io.k8s.api.discovery.v1.EndpointSliceList/items:
- 8d959dd87aed75b4: items는 엔드포인트 슬라이스의 목록이다.
io.k8s.api.discovery.v1.ForNode:
- ddc96dd9defb7b76: ForNode는 어떤 노드가 이 엔드포인트를 사용해야 하는지에 대한 정보를 제공한다.
io.k8s.api.discovery.v1.ForNode/name:
- 4f7599e4f19da5c4: name은 노드의 이름을 나타낸다.
io.k8s.api.discovery.v1.ForZone:
- a0435ee2d4d0bb2b: ForZone은 어떤 영역(zone)이 이 엔드포인트를 사용해야 하는지에 대한 정보를 제공한다.
io.k8s.api.discovery.v1.ForZone/name:
- 8888e3ebf809959d: name은 영역(zone)의 이름을 나타낸다.
