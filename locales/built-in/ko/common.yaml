# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.admissionregistration.v1.Validation/expression:
- cd2d1d06cce1a18f: '`[a-zA-Z_.-/][a-zA-Z0-9_.-/]*` 형식의 속성 이름에만 접근할 수 있다.'
  c8549e73fe551f19: '접근 가능한 속성 이름은 표현식에서 접근할 때 다음 규칙에 따라 이스케이프된다:'
- 91c02509ccce917b: '''__''는 ''__underscores__''로 이스케이프된다.'
- e60a9fdc003d8b38: '''.''은 ''__dot__''으로 이스케이프된다.'
- 8faa5684a0374b87: '''-''은 ''__dash__''로 이스케이프된다.'
- 8d4157bf217deea3: '''/''는 ''__slash__''로 이스케이프된다.'
- 39f47f010cd98366: CEL 예약(RESERVED) 키워드와 정확히 일치하는 속성 이름은 '__{keyword}__'로 이스케이프된다.
  d3cf54a61bc2a366: '키워드는 다음과 같다: "true", "false", "null", "in", "as", "break", "const", "continue", "else", "for", "function", "if", "import", "let", "loop", "package", "namespace", "return".'
- 510b637efbeb32c3: '''set'': `X + Y`는 합집합을 구하며, `X`에 있는 모든 요소의 배열 위치는 보존되고 `Y`의 겹치지 않는 요소는 부분 순서를 유지한 채 뒤에 추가된다.'
- e35bd5981d7f9891: '''map'': `X + Y`는 병합을 수행하며, `X`에 있는 모든 키의 배열 위치는 보존되지만 `X`와 `Y`의 키 집합이 겹치면 그 값은 `Y`의 값으로 덮어쓴다.'
  805201ad8aed709c: 키가 겹치지 않는 `Y`의 요소는 부분 순서를 유지한 채 뒤에 추가된다.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/status:
- 16422000655f2ae3: 컨디션의 상태이며 True, False, Unknown 중 하나이다.
io.k8s.api.apps.v1.DaemonSetCondition:
- 57fa598f99ba492f: '{kind|은는} 특정 시점의 {item} 상태를 기술한다.'
io.k8s.api.apps.v1.Deployment/spec:
- fb14f6cdc76bacab: '{kind}의 의도한 동작에 대한 명세이다.'
io.k8s.api.apps.v1.Deployment/status:
- 3d2c9c3bcabb8439: 가장 최근에 관측된 {kind}의 상태이다.
io.k8s.api.apps.v1.ReplicaSetList:
- ee8cc36aa6468491: '{kind|은는} {item} 오브젝트의 컬렉션이다.'
io.k8s.api.apps.v1.StatefulSetStatus:
- cb7539c7c9d2807b: '{kind|은는} {item}의 현재 상태를 나타낸다.'
io.k8s.api.authentication.v1.TokenReview/spec:
- b253a2aa2b2d9b64: spec은 평가 중인 요청에 대한 정보를 담는다.
- e32a6cc64bef7fc7: Spec은 평가 중인 요청에 대한 정보를 담는다.
io.k8s.api.coordination.v1.LeaseList/items:
- 775c0e1e3c714872: items는 스키마 오브젝트의 목록이다.
io.k8s.api.core.v1.ConfigMapList:
- c870cba3a6cc858f: '{kind|은는} {item} 오브젝트의 목록을 담는 리소스이다.'
io.k8s.api.core.v1.EndpointPort/appProtocol:
- 5ed1a6f89424f6d6: 이 포트의 애플리케이션 프로토콜이다.
  2f085004577303db: 구현체가 자신이 이해하는 프로토콜에 대해 더 풍부한 동작을 제공하기 위한 힌트로 사용된다.
  a3a7cb6491fea869: 이 필드는 표준 쿠버네티스 레이블 구문을 따른다.
  69af4d26f1b7cfdb: '허용 값은 다음 중 하나이다:'
- a2be75f6c6627396: 접두사가 없는 프로토콜 이름 - IANA 표준 서비스 이름용으로 예약되어 있다(RFC-6335 및 https://www.iana.org/assignments/service-names 기준).
- cf6a9dd154299306: '쿠버네티스가 정의한, 접두사가 있는 이름:'
- 7066d4dbfb14eba3: '''kubernetes.io/h2c'' - https://www.rfc-editor.org/rfc/rfc9113.html#name-starting-http-2-with-prior- 문서에 기술된, 평문을 통한 사전 지식(prior knowledge) 방식의 HTTP/2'
- fa9bedc69e811b2c: '''kubernetes.io/ws'' - https://www.rfc-editor.org/rfc/rfc6455 문서에 기술된, 평문을 통한 WebSocket'
- a7c60fe5a41ce295: '''kubernetes.io/wss'' - https://www.rfc-editor.org/rfc/rfc6455 문서에 기술된, TLS를 통한 WebSocket'
- 7ae25f07e02df03f: 그 밖의 프로토콜은 mycompany.com/my-custom-protocol처럼 구현체가 정의한, 접두사가 있는 이름을 사용해야 한다.
io.k8s.api.core.v1.EndpointPort/protocol:
- 787efbfae9f59265: SCTP 프로토콜이다.
- 4ffd64a68a1f5a66: TCP 프로토콜이다.
- 88c35dc82573be75: UDP 프로토콜이다.
io.k8s.api.core.v1.Event/message:
- 76d827cee36f1957: 이 작업의 상태에 대해 사람이 읽을 수 있는 설명이다.
io.k8s.api.core.v1.NamespaceCondition/lastTransitionTime:
- bf3be04c875c6c8c: 컨디션이 한 상태에서 다른 상태로 마지막으로 전환된 시각이다.
io.k8s.api.core.v1.NamespaceCondition/message:
- 8739886339d4af42: 마지막 전환에 대한 세부 정보를 나타내는, 사람이 읽을 수 있는 메시지이다.
io.k8s.api.core.v1.NamespaceCondition/reason:
- e6a37c076efd7113: 컨디션의 마지막 전환 사유로, CamelCase로 쓴 고유한 한 단어이다.
io.k8s.api.core.v1.NamespaceCondition/status:
- 8cfa10658c4249a6: 컨디션의 상태로, True, False, Unknown 중 하나이다.
io.k8s.api.core.v1.NamespaceList:
- a8bc1db0b6b95538: '{kind|은는} {item} 오브젝트의 목록이다.'
io.k8s.api.core.v1.NodeCondition/lastTransitionTime:
- 62a767ecd171d64a: 컨디션이 한 상태에서 다른 상태로 마지막으로 전환된 시각이다.
io.k8s.api.core.v1.NodeCondition/message:
- 327593e25b170f2c: 마지막 전환에 대한 세부 정보를 나타내는, 사람이 읽을 수 있는 메시지이다.
io.k8s.api.core.v1.NodeCondition/reason:
- 08120885cf346114: 컨디션의 마지막 전환에 대한 (간략한) 사유이다.
io.k8s.api.core.v1.ObjectReference/apiVersion:
- 25a655cde0e30376: 참조 대상의 API 버전이다.
io.k8s.api.core.v1.ObjectReference/kind:
- c5af91d5f2aa2b51: 참조 대상의 종류(kind)이다.
  bfbc7de06b9c20ed: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.api.core.v1.PersistentVolumeSpec/persistentVolumeReclaimPolicy:
- b7b2bbe5de35c4cb: 볼륨이 클레임에서 해제되면 쿠버네티스에서 삭제됨을 의미한다.
  7eefccb50961318e: 볼륨 플러그인이 삭제를 지원해야 한다.
- 73f7907a4a4e04b0: 볼륨이 클레임에서 해제되면 재활용되어, 바인딩되지 않은 퍼시스턴트볼륨의 풀로 돌아감을 의미한다.
  ee63259f6a2786a7: 볼륨 플러그인이 재활용을 지원해야 한다.
- 00ad00026b521289: 관리자가 수동으로 반환할 수 있도록 볼륨이 현재 단계(Released)에 남음을 의미한다.
  4c3cbb789304d3e9: 기본 정책은 Retain이다.
io.k8s.api.core.v1.PodCertificateProjection/maxExpirationSeconds:
- acbf690e82ad64e6: maxExpirationSeconds는 인증서에 허용되는 최대 수명이다.
- f625b85507900386: 생략하면 kube-apiserver가 86400(24시간)으로 설정한다.
  27a0b541d356871e: kube-apiserver는 3600(1시간)보다 짧은 값을 거부한다.
  e8bd391f26d809a2: 허용되는 최댓값은 7862400(91일)이다.
- 18d7b13ed8772343: 그러면 서명자 구현은 MaxExpirationSeconds보다 *짧은* 임의의 수명으로 인증서를 자유롭게 발급할 수 있지만, 수명이 3600초(1시간)보다 짧아서는 안 된다.
  6cac53928eee740f: 이 제약 조건은 kube-apiserver가 강제한다.
  9eefedd68c7aec70: '`kubernetes.io` 서명자는 수명이 24시간보다 긴 인증서를 발급하는 일이 없다.'
io.k8s.api.core.v1.PodCertificateProjection/userAnnotations:
- 982b7dcdae9dc09f: 항목에는 오브젝트 메타데이터의 어노테이션과 같은 검증이 적용되며, 추가로 모든 키에 도메인 접두사가 있어야 한다.
  98eda25067b9a296: 필드 전체에 대한 총 크기 제한 외에는 값에 제한이 없다.
- 7fc8599000887487: 서명자는 자신이 지원하는 키와 값을 문서화해야 한다.
  bd826d98e1dd4599: 서명자는 인식하지 못하는 키가 포함된 요청을 거부해야 한다.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimName:
- 1f68ed1d53c8c9ff: ResourceClaimName과 ResourceClaimTemplateName 중 정확히 하나를 설정해야 한다.
io.k8s.api.core.v1.PodResourceClaim/resourceClaimTemplateName:
- f25951e09669e43d: 이 필드는 변경할 수 없으며, ResourceClaim을 생성한 후에는 컨트롤 플레인이 해당 ResourceClaim을 변경하지 않는다.
io.k8s.api.core.v1.PodSpec/preemptionPolicy:
- 49581b72caba1372: 파드가 우선순위가 더 낮은 다른 파드를 선점하는 일이 없음을 의미한다.
- 66b48aa2828b3055: 파드가 우선순위가 더 낮은 다른 파드를 선점할 수 있음을 의미한다.
io.k8s.api.core.v1.PodStatus/resourceClaimStatuses:
- 9ccaaba7a04894bf: 리소스 클레임의 상태이다.
io.k8s.api.core.v1.PortStatus/error:
- 9687588330c08860: 내장 오류 값은 이 파일에 지정해야 하며 CamelCase 이름을 사용해야 한다.
- 7f8ac631a4280eaa: 클라우드 제공자 고유의 오류 값은 foo.example.com/CamelCase 형식을 따르는 이름을 가져야 한다.
io.k8s.api.core.v1.ReplicationControllerCondition/lastTransitionTime:
- dc28331842b289e5: 컨디션이 한 상태에서 다른 상태로 마지막으로 전환된 시각이다.
io.k8s.api.core.v1.ReplicationControllerCondition/message:
- 7dbba9e8db2056c8: 전환에 대한 세부 정보를 나타내는, 사람이 읽을 수 있는 메시지이다.
io.k8s.api.core.v1.ReplicationControllerCondition/reason:
- bffc7bca9ebb9e5f: 컨디션의 마지막 전환 사유이다.
io.k8s.api.core.v1.ReplicationControllerSpec/minReadySeconds:
- acbc9f3b7eb130fa: 새로 생성된 파드가 사용 가능한 것으로 간주되기 위해 어떤 컨테이너도 크래시되지 않은 채 준비된 상태로 있어야 하는 최소 시간(초)이다.
  dc00b381568c5c59: 기본값은 0이다(파드는 준비되는 즉시 사용 가능한 것으로 간주된다).
io.k8s.api.core.v1.SecretList:
- 495c95aec13d3fdd: '{kind|은는} {item} 오브젝트의 목록이다.'
io.k8s.api.core.v1.TopologySelectorLabelRequirement/key:
- f0d2f36861d4c9f7: 셀렉터가 적용되는 레이블 키이다.
io.k8s.api.core.v1.TypedObjectReference/kind:
- 546ba17356d244f9: Kind는 참조되는 리소스의 타입이다.
io.k8s.api.core.v1.TypedObjectReference/name:
- 14749aa9647c2ea5: Name은 참조되는 리소스의 이름이다.
io.k8s.api.resource.v1alpha3.ResourcePoolStatusRequestStatus/conditions:
- 55b1d082439456b1: '알려진 컨디션 유형:'
io.k8s.api.scheduling.v1.PriorityClassList/items:
- 4ae5461eca8fb292: items는 {kind}의 목록이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/observedGeneration:
- b7dd54b742380aa8: observedGeneration은 컨디션을 설정할 때 기준이 된 .metadata.generation을 나타낸다.
  ce9cc30f8e2254cb: 예를 들어 현재 .metadata.generation이 12인데 .status.conditions[x].observedGeneration이 9이면, 이 컨디션은 인스턴스의 현재 상태에 비해 최신이 아니다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList:
- 3ba5c4f78faed223: '{kind|은는} {item} 오브젝트의 목록이다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference:
- 15eeb0452898ade3: ServiceReference는 Service.legacy.k8s.io에 대한 참조를 담는다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/name:
- 616d847b42b441ec: name은 서비스의 이름이다.
  b65abb4356b4b984: 필수이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/namespace:
- 80786ed0324b86e0: namespace는 서비스의 네임스페이스이다.
  9d0ba1b2b4072cf8: 필수이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/caBundle:
- cfc750fe1de9d140: caBundle은 웹훅의 서버 인증서를 검증하는 데 사용되는, PEM으로 인코딩된 CA 번들이다.
  4ab94901c60b2464: 지정하지 않으면 apiserver의 시스템 신뢰 루트가 사용된다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/service:
- 8fc16026cfbaac1e: 웹훅이 클러스터 안에서 실행 중이면 `service`를 사용해야 한다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/url:
- 93b9ec29ae1b87dc: url은 웹훅의 위치를 표준 URL 형식(`scheme://host:port/path`)으로 제공한다.
  148493bfe254456c: '`url`과 `service` 중 정확히 하나를 지정해야 한다.'
- 77e4ad988e4d8888: '`host`는 클러스터에서 실행 중인 서비스를 가리키지 않아야 하며, 그 경우에는 대신 `service` 필드를 사용한다.'
  6d126213e83a110b: 일부 apiserver에서는 호스트가 외부 DNS를 통해 해석될 수 있다(예를 들어 `kube-apiserver`는 클러스터 내부 DNS를 해석할 수 없는데, 이는 계층 구조 위반이 되기 때문이다).
  beb4e24c4f69807b: '`host`는 IP 주소일 수도 있다.'
- 8b7bb0288af51092: 이 웹훅을 호출해야 할 수 있는 apiserver가 실행되는 모든 호스트에서 이 웹훅을 실행하도록 각별히 주의하지 않는 한, `localhost` 또는 `127.0.0.1`을 `host`로 사용하는 것은 위험하다는 점에 유의한다. 이러한 설치는 이식성이 없을 가능성이 높다. 즉, 새 클러스터에서 가동하기가 쉽지 않다.
- 03135cb46dbd230c: 스킴은 "https"여야 하며, URL은 "https://"로 시작해야 한다.
- a84461739131a0c3: 경로는 선택 사항이며, 있는 경우 URL에 허용되는 임의의 문자열일 수 있다.
  16bbdd8ab99c36fa: 경로를 사용하여 클러스터 식별자 같은 임의의 문자열을 웹훅에 전달할 수 있다.
- ef9e2c2ec00d56a4: '사용자 또는 기본 인증(예: "user:password@")을 사용하려는 시도는 허용되지 않는다. 프래그먼트("#...")와 쿼리 파라미터("?...")도 허용되지 않는다.'
io.k8s.apimachinery.pkg.api.resource.Quantity:
- a5fe7b797205da11: Quantity는 수의 고정 소수점 표현이다.
  35d49cec89447361: String() 및 AsInt64() 접근자와 더불어 JSON과 YAML에서의 편리한 마샬링/언마샬링을 제공한다.
- bdeb9b87709e9185: '직렬화 형식은 다음과 같다:'
- 9c4562dc338dd258: 세 가지 지수 형식 중 어느 것을 사용하든, 수량은 절댓값이 2^63-1보다 큰 수를 나타낼 수 없으며 소수점 아래 자릿수가 3자리를 넘을 수도 없다.
  c606b20d7fdf9074: 이보다 크거나 정밀한 수는 상한으로 제한되거나 올림된다.
  eb7b572516946024: '(예: 0.1m은 1m으로 올림된다.)'
  fc2c23f938ba3791: 더 크거나 작은 수량이 필요하면 앞으로 확장될 수 있다.
- 2c808d2beb39afbc: Quantity는 문자열에서 파싱될 때 접미사의 유형을 기억하며, 직렬화될 때 같은 유형을 다시 사용한다.
- 90bc5144a8b56233: Quantity는 직렬화되기 전에 "정규 형식"으로 변환된다.
  7f251b171e0ac1c8: '즉, 다음을 충족하도록 지수/접미사를 올리거나 내린다(그에 맞춰 가수도 늘리거나 줄인다):'
- 7f49dfb0cc65fbf8: 정밀도가 손실되지 않는다.
- 7cbdc928fd6141b2: 소수부 숫자가 출력되지 않는다.
- f16ee6f1eff12545: 지수(또는 접미사)가 가능한 한 크다.
- 93d78b49b71c6cdf: 수가 음수가 아니면 부호는 생략된다.
- e3715b25088144fa: 1.5는 "1500m"으로 직렬화된다.
- fd50e47c077d31c1: 1.5Gi는 "1536Mi"로 직렬화된다.
- 5aa11f0f860ae56a: 참고로 수량은 내부적으로 절대 부동 소수점 수로 표현되지 않는다.
  0c5e6031bfeed6a8: 바로 그것이 이렇게 하는 목적이다.
- 3cc9f79598f0d876: 정규 형식이 아닌 값도 형식이 올바르기만 하면 파싱되지만, 다시 출력할 때는 정규 형식이 된다.
  0d2f47ae5e610131: (그러므로 항상 정규 형식을 사용하거나, diff로 비교하지 않는다.)
- 3b6f09752fcce971: 이 형식은 구현자도 고정 소수점 구현을 사용하게 되기를 기대하여, 어떤 식으로든 특별한 처리 코드를 작성하지 않고는 이러한 수를 사용하기 어렵게 하려는 것이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup:
- 1fb82c1052604a6e: APIGroup은 그룹의 이름, 지원되는 버전, 선호 버전을 담는다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/name:
- 881f0344b83cee27: name은 그룹의 이름이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/preferredVersion:
- 9378f05f4417201a: preferredVersion은 API 서버가 선호하는 버전이며, 스토리지 버전일 가능성이 높다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/serverAddressByClientCIDRs:
- 8924aed469ce555d: 클라이언트 CIDR를 이 그룹을 제공하는 서버 주소에 대응시키는 맵이다.
  5e51c7646f005765: 클라이언트가 네트워크 측면에서 가장 효율적으로 서버에 도달하도록 돕는다.
  1bc39dd85a959f56: 클라이언트는 자신과 일치하는 CIDR의 서버 주소를 사용할 수 있다.
  65376733f29692ac: 여러 개가 일치하면 가장 길게 일치하는 CIDR를 사용해야 한다.
  0c9287f7c16923b0: 서버는 클라이언트와 일치할 수 있다고 판단한 CIDR만 반환한다.
  b72c09c2475aacf1: 예를 들어 마스터는 클라이언트가 내부 IP로 서버에 접근한 경우에만 내부 IP CIDR를 반환한다.
  659d634c1e662e0f: 서버는 X-Forwarded-For 헤더, X-Real-Ip 헤더, `request.RemoteAddr` 순서로 클라이언트 IP를 확인한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/versions:
- 1f2c47912b3f7204: versions는 이 그룹에서 지원되는 버전이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList:
- d42f4b5442a7b69d: APIGroupList는 클라이언트가 /apis에서 API를 탐색할 수 있게 하는 APIGroup의 목록이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList/groups:
- 5fce8adbca64e4ae: groups는 APIGroup의 목록이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource:
- 8aa57001807a9617: APIResource는 리소스의 이름과 리소스가 네임스페이스 범위인지 여부를 지정한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/categories:
- e04b7253215967b0: 'categories는 이 리소스가 속한 리소스 묶음의 목록이다(예: ''all'').'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/group:
- 6affb21da0422cf0: group은 리소스의 선호 그룹이다.
  541908638f640009: 비어 있으면 이 리소스를 담은 리소스 목록의 그룹을 뜻한다.
  ab875b98e927bfe4: '하위 리소스에서는 값이 다를 수 있다(예: Scale).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/kind:
- 96fbec7c58b28a5f: 'kind는 리소스의 종류(kind)이다(예: 리소스 ''foo''의 종류는 ''Foo''이다).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/name:
- 297840334151c58d: name은 리소스의 복수형 이름이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/namespaced:
- a81a2c01143df42e: namespaced는 리소스가 네임스페이스 범위인지 아닌지를 나타낸다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/shortNames:
- eac1aa64c19d530e: shortNames는 리소스에 권장되는 짧은 이름의 목록이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/singularName:
- 04531c1aeb7fab60: singularName은 리소스의 단수형 이름이다.
  2b019aebd3ef1724: 이를 통해 클라이언트는 복수형과 단수형을 해석하지 않고(opaque) 다룰 수 있다.
  066ae60f0cfd3a1f: 항목 하나의 상태를 보고할 때는 singularName이 더 적절하며, kubectl CLI에서는 단수형과 복수형을 모두 쓸 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/storageVersionHash:
- 9e6c9b179361874d: 스토리지 버전, 즉 이 리소스를 데이터 저장소에 쓸 때 변환되는 버전의 해시 값이다.
  0448a14715398f09: 클라이언트는 이 값을 해석할 수 없는(opaque) 값으로 취급해야 한다.
  b4576d7d7cd3bafd: 값이 같은지 비교하는 것만 유효하다.
  12aa9adb8a2cdd83: 알파 기능이며, 앞으로 변경되거나 제거될 수 있다.
  54b41c9ccd2acbef: API 서버는 `StorageVersionHash` 기능 게이트가 활성화된 경우에만 이 필드를 채운다.
  6ced361fb2b937a6: 이 필드는 승격된 뒤에도 선택 사항으로 남는다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/verbs:
- 7345e38f907791c9: verbs는 지원되는 쿠버네티스 동사의 목록이다(get, list, watch, create, update, patch, delete, deletecollection, proxy 포함).
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/version:
- ee4c6542aa27e367: 'version은 리소스의 선호 버전이다. 비어 있으면 이 리소스를 담은 리소스 목록의 버전을 뜻한다. 하위 리소스에서는 값이 다를 수 있다(예: 코어 리소스 그룹의 v1beta1 버전 안에 있으면서 v1).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList:
- 8c7f235a9277abce: APIResourceList는 APIResource의 목록이며, 특정 그룹과 버전에서 지원되는 리소스의 이름과 리소스가 네임스페이스 범위인지 여부를 노출하는 데 사용된다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/groupVersion:
- a3132d5bd9d006a5: groupVersion은 이 APIResourceList가 대상으로 하는 그룹과 버전이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/resources:
- 9599f24d355b1d1c: resources는 리소스의 이름과 리소스가 네임스페이스 범위인지 여부를 담는다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions:
- 6361777020271c88: APIVersions는 클라이언트가 레거시 v1 API의 루트 경로인 /api에서 API를 탐색할 수 있도록 사용 가능한 버전을 나열한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions/versions:
- b1e2f2d2a9ccdf00: versions는 사용 가능한 API 버전이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition:
- 9ddddf0a5826c6f2: Condition은 이 API 리소스의 현재 상태 가운데 한 측면에 대한 세부 정보를 담는다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/lastTransitionTime:
- 2583bcc5cbc21121: lastTransitionTime은 컨디션이 한 상태에서 다른 상태로 마지막으로 전환된 시각이다.
  d5b7a3051b9f9b6a: 기반이 되는 컨디션이 바뀐 시각이어야 한다.
  50950b4752255648: 그 시각을 알 수 없으면 API 필드가 바뀐 시각을 사용해도 된다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/message:
- fd6babc6a30dfda0: message는 전환에 대한 세부 정보를 나타내는, 사람이 읽을 수 있는 메시지이다.
  f4fa953bb5c4516d: 빈 문자열일 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/reason:
- d8aad65135017f54: reason은 컨디션이 마지막으로 전환된 이유를 나타내는 프로그램용 식별자를 담는다.
  656469799b791d18: 특정 컨디션 유형을 만드는 쪽은 이 필드에 기대되는 값과 그 의미, 그리고 그 값을 보장된 API로 간주할지를 정의할 수 있다.
  18eae07caac99263: 값은 CamelCase 문자열이어야 한다.
  e412f63207beaa80: 이 필드는 비어 있을 수 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/type:
- abe94f0b32ffd701: 컨디션의 유형이며, CamelCase 또는 foo.example.com/CamelCase 형식으로 쓴다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions:
- 01ff2a519dbaad7f: DeleteOptions는 API 오브젝트를 삭제할 때 제공할 수 있는 옵션이다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/apiVersion:
- 9724dadf719d1ec1: APIVersion은 이 오브젝트 표현의 버전이 지정된 스키마를 정의한다.
  b5a86c35d81c327a: 서버는 인식한 스키마를 최신 내부 값으로 변환해야 하며, 인식할 수 없는 값은 거부할 수 있다.
  df9bcd99f9730736: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/dryRun:
- 65906a4eafdc38f4: 값이 있으면 수정 사항을 저장해서는 안 됨을 나타낸다.
  13d5011fb1d71060: dryRun 지시가 유효하지 않거나 인식할 수 없으면 오류 응답이 반환되고 요청은 더 이상 처리되지 않는다.
  7162c1cf9e784f58: '허용 값은 다음과 같다:'
- 0d72edaa2cef6576: 'All: 드라이 런의 모든 단계가 처리된다.'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/gracePeriodSeconds:
- 9d5e4ad53f73be26: 오브젝트를 삭제해야 하는 시점까지의 기간(초)이다.
  bfc5c3994c9efdc0: 값은 음이 아닌 정수여야 한다.
  3ae50d2bc7522163: 값 0은 즉시 삭제를 나타낸다.
  e69b3fae922bc954: 이 값이 nil이면 지정한 타입의 기본 유예 기간이 사용된다.
  1dcdc0b5962026ad: 지정하지 않으면 기본값은 오브젝트별 값이다.
  477d47dc23b2fb52: 0은 즉시 삭제를 의미한다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/ignoreStoreReadErrorWithClusterBreakingPotential:
- 255002b3504c48db: true로 설정하면, 일반적인 삭제 과정이 오브젝트 손상 오류로 실패하는 경우 리소스의 안전하지 않은 삭제를 트리거한다.
  a40e179838da66aa: 'a) 데이터를 변환할 수 없거나(예: 복호화 실패) b) 오브젝트로 디코딩하는 데 실패하여 기반 스토리지에서 리소스를 성공적으로 가져올 수 없으면 그 리소스는 손상된 것으로 간주된다.'
  1a656543b4fe3a72: '참고: 안전하지 않은 삭제는 파이널라이저 제약 조건을 무시하고, 전제 조건 검사를 건너뛰며, 스토리지에서 오브젝트를 제거한다.'
  8ded641095cf6f67: '경고: 안전하지 않은 삭제의 대상인 리소스와 관련된 워크로드가 일반적인 삭제 과정에 의존하면 클러스터가 손상될 수 있다.'
  ce721381228af4cd: 무엇을 하는지 정말로 알고 있는 경우에만 사용한다.
  da954f0d17ee95c8: 기본값은 false이며, 활성화하려면 사용자가 명시적으로 선택해야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/kind:
- 5ceb687e218788c2: Kind는 이 오브젝트가 나타내는 REST 리소스를 가리키는 문자열 값이다.
  88bfa755f6f40722: 서버는 클라이언트가 요청을 제출하는 엔드포인트에서 이 값을 추론할 수 있다.
  d258305b2a25fbc8: 업데이트할 수 없다.
  cc870dd078eb6ce8: CamelCase로 쓴다.
  8d40f71b6f06064f: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/orphanDependents:
- 307578090bb2c8bb: '사용 중단: PropagationPolicy를 사용한다. 이 필드는 1.7에서 사용 중단될 예정이다. 종속 오브젝트를 고아로 남겨야 하는지 여부이다. "orphan" 파이널라이저는 이 값이 true이면 오브젝트의 파이널라이저 목록에 추가되고 false이면 그 목록에서 제거된다. 이 필드와 PropagationPolicy 중 하나를 설정할 수 있지만 둘 다 설정할 수는 없다.'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/preconditions:
- b73f864cdd1ed1ec: 삭제를 수행하기 전에 충족해야 한다.
  d12298d708e8fe41: 충족할 수 없으면 409 Conflict 상태가 반환된다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/propagationPolicy:
- f90241dca51ff741: '가비지 컬렉션의 수행 여부와 방법이다. 이 필드와 OrphanDependents 중 하나를 설정할 수 있지만 둘 다 설정할 수는 없다. 기본 정책은 metadata.finalizers에 설정된 기존 파이널라이저와 리소스별 기본 정책에 따라 결정된다. 허용 값은 다음과 같다: ''Orphan'' - 종속 오브젝트를 고아로 남긴다. ''Background'' - 가비지 컬렉터가 백그라운드에서 종속 오브젝트를 삭제하도록 허용한다. ''Foreground'' - 모든 종속 오브젝트를 포그라운드에서 삭제하는 캐스케이딩 정책이다.'
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement:
- 17d16e32ba07bda7: FieldSelectorRequirement는 값, 키, 그리고 키와 값의 관계를 정하는 연산자를 담은 셀렉터이다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/key:
- 0f847b2783306b7d: key는 요구 사항이 적용되는 필드 셀렉터 키이다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/operator:
- ca01435acaf38c29: operator는 키와 값 집합의 관계를 나타낸다.
  ee757d922cf17d38: 유효한 연산자는 In, NotIn, Exists, DoesNotExist이다.
  d17205a0dd3d4f9b: 연산자 목록은 앞으로 늘어날 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/values:
- 5175ee352e5c1895: values는 문자열 값의 배열이다.
  4e469ecf9ab77276: 연산자가 In 또는 NotIn이면 values 배열은 비어 있지 않아야 한다.
  3008640a72b9c77d: 연산자가 Exists 또는 DoesNotExist이면 values 배열은 비어 있어야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1:
- 034c4e6dbd95b053: FieldsV1은 필드의 집합을 JSON 형식으로, 트라이(trie)와 같은 자료 구조에 저장한다.
- 464bdacc2a0e2abb: '각 키는 필드 자체를 나타내며 항상 빈 집합에 매핑되는 ''.''이거나, 하위 필드 또는 항목을 나타내는 문자열이다. 문자열은 다음 네 가지 형식 중 하나를 따른다: ''f:<name>''(<name>은 구조체의 필드 이름 또는 맵의 키), ''v:<value>''(<value>는 목록 항목의 정확한 JSON 형식 값), ''i:<index>''(<index>는 목록에서 항목의 위치), ''k:<keys>''(<keys>는 목록 항목의 키 필드를 그 고유한 값에 매핑한 맵). 키가 빈 Fields 값에 매핑되면 그 키가 나타내는 필드는 집합에 속한다.'
- c929cc1d567795ab: 정확한 형식은 `sigs.k8s.io/structured-merge-diff`에서 정의한다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource:
- 3cd1b49ae3b35cfd: GroupResource는 그룹과 리소스를 지정하지만 버전을 강제하지 않는다.
  84c2eb01c2fc4c71: 일부만 유효한 타입을 두지 않고도 조회 단계에서 개념을 식별하는 데 유용하다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery:
- 2a706efd39130ea8: GroupVersion은 한 버전의 "group/version" 문자열과 "version" 문자열을 담는다.
  9db7767069246a12: 확장성을 유지하기 위해 구조체로 되어 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/groupVersion:
- 41e2c178d026cd09: groupVersion은 API 그룹과 버전을 "group/version" 형식으로 지정한다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/version:
- cad788b28785d249: version은 버전을 "version" 형식으로 지정한다.
  7e08f02b906abf98: 클라이언트가 GroupVersion을 분리하는 수고를 덜어 주기 위한 것이다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector:
- 2f73a69e40e381c3: 레이블 셀렉터는 리소스 집합에 대한 레이블 쿼리이다.
  e517d080aa506652: matchLabels와 matchExpressions의 결과는 AND로 결합된다.
  912108cb46727f4e: 빈 레이블 셀렉터는 모든 오브젝트와 일치한다.
  5e9654630cf3f55f: null인 레이블 셀렉터는 어떤 오브젝트와도 일치하지 않는다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchExpressions:
- 441a136c35a4e234: matchExpressions는 레이블 셀렉터 요구 사항의 목록이다.
  853e2c3a8aecf0cf: 요구 사항은 AND로 결합된다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchLabels:
- 8374e5fef13dcc74: matchLabels는 {key,value} 쌍의 맵이다.
  b1d8bbd4e4b47b53: matchLabels 맵의 {key,value} 하나는 key 필드가 "key"이고 연산자가 "In"이며 values 배열에 "value"만 들어 있는 matchExpressions 요소와 동등하다.
  ad67aaa537a3faeb: 요구 사항은 AND로 결합된다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement:
- b37b597dc6235fe7: 레이블 셀렉터 요구 사항은 값, 키, 그리고 키와 값의 관계를 정하는 연산자를 담은 셀렉터이다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/key:
- 9e399a12c643ce8c: key는 셀렉터가 적용되는 레이블 키이다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/operator:
- ca01435acaf38c29: operator는 키와 값 집합의 관계를 나타낸다.
  b5102a147f0358b0: 유효한 연산자는 In, NotIn, Exists, DoesNotExist이다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/values:
- 5175ee352e5c1895: values는 문자열 값의 배열이다.
  4e469ecf9ab77276: 연산자가 In 또는 NotIn이면 values 배열은 비어 있지 않아야 한다.
  3008640a72b9c77d: 연산자가 Exists 또는 DoesNotExist이면 values 배열은 비어 있어야 한다.
  4c6220bdd0f5d000: 이 배열은 전략적 병합 패치 중에 교체된다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta:
- 55e52a59c019e7cd: ListMeta는 목록과 여러 상태 오브젝트를 비롯한 합성 리소스가 가져야 하는 메타데이터를 설명한다.
  faee20e2ff043b6d: 리소스는 {ObjectMeta, ListMeta} 중 하나만 가질 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/continue:
- 35b44e8b89c4d164: continue는 사용자가 반환되는 항목 수에 한도를 설정한 경우 설정될 수 있으며, 서버에 사용 가능한 데이터가 더 있음을 나타낸다.
  54ac154acfbc43ab: 이 값은 해석할 수 없는(opaque) 값이며, 이 목록을 제공한 엔드포인트에 다시 요청을 보내 사용 가능한 다음 오브젝트 집합을 가져오는 데 사용할 수 있다.
  b96a82948173beca: 서버 구성이 변경되었거나 몇 분 넘게 지났으면 일관된 목록을 이어서 가져오지 못할 수 있다.
  a29b940720e0a9b0: 이 continue 값을 사용할 때 반환되는 resourceVersion 필드는, 이 토큰을 오류 메시지에서 받은 경우가 아니면 첫 번째 응답의 값과 동일하다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/remainingItemCount:
- a777e07b1cca4181: remainingItemCount는 목록에서 이 목록 응답에 포함되지 않은 이후 항목의 수이다.
  be958a487f3c9edb: 목록 요청에 레이블 셀렉터나 필드 셀렉터가 있었으면 남은 항목의 수를 알 수 없으며, 이 필드는 설정되지 않은 채로 남고 직렬화할 때 생략된다.
  3b5c2f2e64c65d97: (청크로 나누지 않았거나 마지막 청크여서) 목록이 완전하면 남은 항목이 없으며, 이 필드는 설정되지 않은 채로 남고 직렬화할 때 생략된다.
  af5d75dc0756ddc4: v1.15 미만의 서버는 이 필드를 설정하지 않는다.
  5d694540ce94c247: remainingItemCount의 의도된 용도는 컬렉션의 크기를 *추정*하는 것이다.
  6e98fd4909bd8b3c: 클라이언트는 remainingItemCount가 설정되어 있다거나 정확하다는 데 의존해서는 안 된다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/resourceVersion:
- 5be012ff4842622e: 이 오브젝트의 서버 내부 버전을 식별하는 문자열로, 오브젝트가 언제 변경되었는지 클라이언트가 판단하는 데 사용할 수 있다.
  12ec355b1957b0fb: 클라이언트는 이 값을 해석할 수 없는(opaque) 값으로 취급하고 수정하지 않은 채 서버에 다시 전달해야 한다.
  1753836c955f917f: 시스템이 채운다.
  a4fe8178edc42cd8: 읽기 전용이다.
  e19adbcba7c11483: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/selfLink:
- ed087fdeb07af8eb: '사용 중단: selfLink는 시스템이 더 이상 채우지 않는 레거시 읽기 전용 필드이다.'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/shardInfo:
- 2f4461a58c180f14: shardInfo는 목록이 전체 컬렉션 중 요청의 샤드 셀렉터로 선택되어 필터링된 부분 집합일 때 설정된다.
  191954a9afffd4e6: 클라이언트가 어떤 샤드를 받았는지 확인하고 샤딩된 응답을 병합할 수 있도록 셀렉터를 그대로 돌려준다.
  da9139376e304686: 클라이언트는 샤딩된 목록 응답을 컬렉션 전체의 표현으로 캐시해서는 안 된다.
- 0b14c4e141a6521f: 알파 필드이며 ShardedListAndWatch 기능 게이트를 활성화해야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry:
- 7810116f66422ce7: ManagedFieldsEntry는 워크플로우 ID, FieldSet, 그리고 그 필드 집합이 적용되는 리소스의 그룹 버전으로 이루어진다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/apiVersion:
- 452c0a1fa7e977f1: APIVersion은 이 필드 집합이 적용되는 이 리소스의 버전을 정의한다.
  520c80c4f94bd123: 형식은 최상위 APIVersion 필드와 마찬가지로 "group/version"이다.
  d098c5999ff61bd6: 필드 집합은 자동으로 변환할 수 없으므로 그 버전을 추적해야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsType:
- f442f8d61cc1d63c: FieldsType은 필드의 여러 형식과 버전을 구별하는 판별자이다.
  ac1b542a8aa629e4: 현재 가능한 값은 "FieldsV1" 하나뿐이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsV1:
- 7505756fba1ab657: FieldsV1은 "FieldsV1" 타입에 설명된 첫 번째 JSON 버전 형식을 담는다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/manager:
- 220299764b14e292: Manager는 이 필드들을 관리하는 워크플로우의 식별자이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/operation:
- 7c798d175011a4ea: Operation은 이 ManagedFieldsEntry가 생성되게 한 작업의 유형이다.
  d5e4306d4cfcfe2b: 이 필드의 허용 값은 'Apply'와 'Update'뿐이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/subresource:
- 491dc6caa3fa4d31: Subresource는 해당 오브젝트를 업데이트하는 데 사용된 하위 리소스의 이름이며, 주 리소스를 통해 오브젝트를 업데이트했으면 빈 문자열이다.
  2fe01e8799162a5a: 이 필드의 값은 관리자의 이름이 같더라도 관리자를 서로 구별하는 데 사용된다.
  47daf47d2bd3cdad: 예를 들어 상태 업데이트는 같은 관리자 이름을 사용하는 일반 업데이트와 구별된다.
  e8b85ecd42c56653: 참고로 APIVersion 필드는 Subresource 필드와 관련이 없으며 항상 주 리소스의 버전에 대응한다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/time:
- e6790c19434e740c: Time은 ManagedFields 항목이 추가된 시점의 타임스탬프이다.
  da762669818c545f: 필드가 추가되거나, 관리자가 자신이 소유한 필드의 값을 하나라도 변경하거나 필드를 제거하는 경우에도 타임스탬프가 업데이트된다.
  fe70af989f726122: 다른 관리자가 필드를 넘겨받아 그 필드가 항목에서 제거되는 경우에는 타임스탬프가 업데이트되지 않는다.
io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime:
- 1901fd4f7beefe17: MicroTime은 마이크로초 단위의 정밀도를 가진 Time이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta:
- 1c2a0bf19e6f99b5: ObjectMeta는 저장되는 모든 리소스가 가져야 하는 메타데이터이며, 이러한 리소스에는 사용자가 생성해야 하는 모든 오브젝트가 포함된다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/annotations:
- 25d087fcf25b088f: Annotations는 리소스와 함께 저장되는 비정형 키-값 맵으로, 외부 도구가 임의의 메타데이터를 저장하고 가져오기 위해 설정할 수 있다.
  26c4004176488340: 어노테이션은 쿼리할 수 없으며, 오브젝트를 수정할 때 보존해야 한다.
  ce45d0d964c72f5e: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/creationTimestamp:
- 669aecd706f1fed7: CreationTimestamp는 이 오브젝트가 생성된 서버 시각을 나타내는 타임스탬프이다.
  58129ede2d8693e1: 서로 다른 작업 사이에서 선후 관계(happens-before) 순서로 설정된다고 보장되지 않는다.
  a1fbfd853ca63a4c: 클라이언트는 이 값을 설정할 수 없다.
  47a0fe666e49150a: RFC3339 형식으로 표현되며 UTC 기준이다.
- 72e6a55bde6b93f9: 시스템이 채운다.
  4ba557a3c1153c36: 읽기 전용이다.
  53fff2ed957aedd5: 목록에서는 null이다.
  db3d2018618fa3ab: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionGracePeriodSeconds:
- c804b9f3439b9782: 이 오브젝트가 시스템에서 제거되기 전에 정상(graceful) 종료하도록 허용되는 시간(초)이다.
  0e50a4de3cf9bbd4: deletionTimestamp도 설정된 경우에만 설정된다.
  67568f86db4e0da6: 줄이는 것만 가능하다.
  44eae1a4ab9b9038: 읽기 전용이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionTimestamp:
- 6c625c24ab523564: DeletionTimestamp는 이 리소스가 삭제될 RFC 3339 형식의 날짜와 시각이다.
  2de258dd487cd617: 이 필드는 사용자가 정상(graceful) 삭제를 요청하면 서버가 설정하며, 클라이언트가 직접 설정할 수 없다.
  1f17957b4f8dca64: 이 필드의 시각이 지나고 파이널라이저 목록이 비면 리소스가 삭제될(리소스 목록에 더 이상 보이지 않고 이름으로 접근할 수 없게 될) 것으로 기대된다.
  88f7292cdfadeceb: 파이널라이저 목록에 항목이 있는 동안에는 삭제가 차단된다.
  a0a0dbf9a8fdf09c: deletionTimestamp가 한번 설정되면 이 값의 설정을 해제하거나 더 먼 미래로 설정할 수 없지만, 시각을 앞당길 수는 있으며 이 시각 전에 리소스가 삭제될 수도 있다.
  121290e0dd2ca172: 예를 들어 사용자가 30초 뒤에 파드를 삭제하도록 요청할 수 있다.
  5a07ea4af92d90e0: Kubelet은 이에 반응하여 파드의 컨테이너에 정상 종료 시그널을 보낸다.
  38d527be4f0eeb7a: 그 30초가 지나면 Kubelet은 컨테이너에 강제 종료 시그널(SIGKILL)을 보내고, 정리한 후 API에서 파드를 제거한다.
  f98645fd8e820ce5: 네트워크가 분할된 경우, 리소스가 완전히 종료되었다고 관리자나 자동화된 프로세스가 판단할 수 있을 때까지 이 오브젝트는 이 타임스탬프 이후에도 존재할 수 있다.
  326b823dc4e4b280: 설정되어 있지 않으면 오브젝트의 정상 삭제가 요청되지 않은 것이다.
- 636d49cc80c5bb6d: 정상(graceful) 삭제가 요청되면 시스템이 채운다.
  b84ccc96af068801: 읽기 전용이다.
  5c35871d35000f3d: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/finalizers:
- d7747003b3c00c4a: 오브젝트가 레지스트리에서 삭제되기 전에 비어 있어야 한다.
  785a32fba4d46ff1: 각 항목은 목록에서 그 항목을 제거할 담당 컴포넌트의 식별자이다.
  d186deae3c1e0f50: 오브젝트의 deletionTimestamp가 nil이 아니면 이 목록의 항목은 제거만 할 수 있다.
  d3392ba6ad538178: 파이널라이저는 어떤 순서로든 처리되고 제거될 수 있다.
  64124b8a375e0b8c: 순서를 강제하면 파이널라이저가 멈춘 채 진행되지 않을 위험이 상당하므로 순서는 강제되지 않는다.
  7fe53ce96e3fb248: finalizers는 공유 필드이며, 권한이 있는 행위자는 누구나 순서를 바꿀 수 있다.
  8c2f0b8d577384c8: 파이널라이저 목록을 순서대로 처리하면, 목록의 뒤쪽 파이널라이저를 담당하는 컴포넌트가 만드는 신호(필드 값, 외부 시스템 등)를 첫 번째 파이널라이저를 담당하는 컴포넌트가 기다리는 상황이 생겨 교착 상태에 빠질 수 있다.
  1170fcd0a22dc7f2: 순서를 강제하지 않으면 파이널라이저끼리 자유롭게 순서를 정할 수 있으며, 목록의 순서 변경에 취약하지 않다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generateName:
- 310f1f0336e82a92: GenerateName은 오직 Name 필드를 지정하지 않은 경우에만 서버가 고유한 이름을 생성하는 데 사용하는 접두사이며 선택 사항이다.
  c1113b139d7db436: 이 필드를 사용하면 클라이언트에 반환되는 이름은 전달한 이름과 달라진다.
  686bcb54f3b5609a: 또한 이 값은 고유한 접미사와 결합된다.
  81288a62522d4226: 지정한 값에는 Name 필드와 같은 검증 규칙이 적용되며, 서버에서 값을 고유하게 만드는 데 필요한 접미사의 길이만큼 값이 잘릴 수 있다.
- 801f8e3124f019ec: 이 필드를 지정했는데 생성된 이름이 이미 존재하면 서버는 409를 반환한다.
- 506297ad697d7623: Name을 지정하지 않은 경우에만 적용된다.
  12d29cb48c529c0a: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#idempotency'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generation:
- 0be9c95b6c8c4dc0: 의도한 상태의 특정 세대를 나타내는 시퀀스 번호이다.
  797914e057aca6af: 시스템이 채운다.
  606e8257cd482b8e: 읽기 전용이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/labels:
- 2c15101812bbd047: 오브젝트를 정리하고 분류하는(범위를 정하고 선택하는) 데 사용할 수 있는 문자열 키와 값의 맵이다.
  757a17dd58997cf9: 레플리케이션 컨트롤러 및 서비스의 셀렉터와 일치할 수 있다.
  8de5259e521363b0: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/managedFields:
- 1a1358d8ceebbb3b: ManagedFields는 워크플로우 ID와 버전을 그 워크플로우가 관리하는 필드의 집합에 매핑한다.
  71c8304c525fc315: 주로 내부 관리용이며, 사용자는 보통 이 필드를 설정하거나 이해할 필요가 없다.
  c6c5303e3f47bf7a: 워크플로우는 사용자의 이름, 컨트롤러의 이름 또는 "ci-cd" 같은 특정 적용 경로의 이름일 수 있다.
  32dec3a8d34ef444: 필드의 집합은 항상 워크플로우가 오브젝트를 수정할 때 사용한 버전으로 되어 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/name:
- f7d5d7c281e7dbc5: Name은 네임스페이스 안에서 고유해야 한다.
  746bf72bfd0d842f: 리소스를 생성할 때 필수이지만, 일부 리소스에서는 클라이언트가 적절한 이름의 자동 생성을 요청하도록 허용할 수 있다.
  9d6068c33689104a: Name은 주로 생성의 멱등성과 구성 정의를 위한 것이다.
  86d826ad962331f7: 업데이트할 수 없다.
  8f61304c3b4a4972: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/namespace:
- d28430dbcb5a4383: Namespace는 그 안에서 각 이름이 고유해야 하는 공간을 정의한다.
  e5900ef0fbeb0477: 빈 네임스페이스는 "default" 네임스페이스와 동등하지만, 표준(canonical) 표기는 "default"이다.
  4455ad1af929dcde: 모든 오브젝트가 네임스페이스 범위여야 하는 것은 아니며, 네임스페이스 범위가 아닌 오브젝트에서는 이 필드의 값이 비어 있다.
- 3f413211404575bd: DNS_LABEL이어야 한다.
  20cf6c5d764078c6: 업데이트할 수 없다.
  13dfddd6a8fb96d3: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/ownerReferences:
- 61a530f22af74176: 이 오브젝트가 의존하는 오브젝트의 목록이다.
  e71f28c4507ce08a: 목록의 모든 오브젝트가 삭제되면 이 오브젝트는 가비지 컬렉션된다.
  95ed5ac60ec2fdb7: 컨트롤러가 이 오브젝트를 관리하면 이 목록의 한 항목이 그 컨트롤러를 가리키며, 그 항목의 controller 필드는 true로 설정된다.
  e7ee3dd63dbe0a87: 관리 컨트롤러는 둘 이상 있을 수 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/resourceVersion:
- ddc9477cf7f573d8: 이 오브젝트의 내부 버전을 나타내는 해석할 수 없는(opaque) 값으로, 오브젝트가 언제 변경되었는지 클라이언트가 판단하는 데 사용할 수 있다.
  4246add05a83df8d: 낙관적 동시성, 변경 감지, 리소스 또는 리소스 집합에 대한 감시 작업에 사용할 수 있다.
  42f5f2904979b754: 클라이언트는 이 값을 해석할 수 없는 값으로 취급하고 수정하지 않은 채 서버에 다시 전달해야 한다.
  cd2439a0b3eaa8a9: 이 값은 특정 리소스나 리소스 집합에 대해서만 유효할 수 있다.
- d9aecb98501a4bc4: '시스템이 채운다. 읽기 전용이다. 클라이언트는 이 값을 해석할 수 없는(opaque) 값으로 취급해야 한다. 자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/uid:
- ba1a70c63f4d4723: UID는 시간과 공간에 걸쳐 고유한 이 오브젝트의 값이다.
  cf1546897ebe0e4d: 보통 리소스가 성공적으로 생성될 때 서버가 생성하며, PUT 작업에서 변경하는 것은 허용되지 않는다.
- 72e6a55bde6b93f9: 시스템이 채운다.
  4ba557a3c1153c36: 읽기 전용이다.
  e78ac5eddb10ae5d: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference:
- 4eb73b0b673dfa4d: OwnerReference에는 소유 오브젝트를 식별하기에 충분한 정보가 들어 있다.
  f43ef992f7067082: 소유 오브젝트는 종속 오브젝트와 같은 네임스페이스에 있거나 클러스터 범위여야 하므로 네임스페이스 필드는 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/blockOwnerDeletion:
- b89d68c4a78ed89d: true이고 동시에 소유자에 "foregroundDeletion" 파이널라이저가 있으면, 이 참조가 제거될 때까지 소유자를 키-값 저장소에서 삭제할 수 없다.
  f852ff0805ab9e53: 가비지 컬렉터가 이 필드와 상호 작용하고 포그라운드 삭제를 강제하는 방식은 https://kubernetes.io/docs/concepts/architecture/garbage-collection/#foreground-deletion 문서를 참고한다.
  d730ceebaa38d9f0: 기본값은 false이다.
  b86c3ce4bf4e194d: 이 필드를 설정하려면 사용자에게 소유자에 대한 "delete" 권한이 필요하며, 권한이 없으면 422(Unprocessable Entity)가 반환된다.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/controller:
- 1bee68707ed92b80: '`true`이면 이 참조는 관리 컨트롤러를 가리킨다.'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/name:
- 2595d45e743ed5cc: 참조 대상의 이름이다.
  0e1a265544b5e80f: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/uid:
- 2c3b17a109b002e7: 참조 대상의 UID이다.
  fd0feb57fb50f728: '자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.Patch:
- 9ffce6a1015b955f: Patch는 쿠버네티스 PATCH 요청의 본문에 구체적인 이름과 타입을 부여하기 위해 제공된다.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions:
- adfa92d75d94b681: Preconditions는 작업(업데이트나 삭제 등)을 수행하기 전에 충족해야 하는 조건이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/resourceVersion:
- 5f08f4ae3b34e5ce: 대상 ResourceVersion을 지정한다.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/uid:
- 0d556868018138df: 대상 UID를 지정한다.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR:
- b4f5e9302c0b8063: ServerAddressByClientCIDR는 클라이언트가 자신과 일치하는 `clientCIDR`에 따라 사용할 서버 주소를 결정하도록 돕는다.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/clientCIDR:
- a07c9484dcd3a145: 클라이언트가 사용할 서버 주소를 알아내기 위해 자신의 IP와 대조할 수 있는 CIDR이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/serverAddress:
- 4a5f46ba2cd34bf6: 위의 CIDR와 일치하는 클라이언트에 적합한 이 서버의 주소이다.
  3e01751580ade4d7: '`hostname`, `hostname:port`, `IP`, `IP:port` 형식일 수 있다.'
io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo:
- ba5a0ff582ff917d: ShardInfo는 목록 응답을 만드는 데 쓰인 샤드 셀렉터를 설명한다.
  19b3788a16848ae8: 목록 응답에 ShardInfo가 있으면 그 목록은 필터링된 부분 집합이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo/selector:
- 84351232bc2e5177: selector는 요청의 샤드 셀렉터 문자열로, 클라이언트가 어떤 샤드를 받았는지 확인하고 여러 샤드의 응답을 병합할 수 있도록 그대로 반환된다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status:
- 925fac8c3fedfb56: Status는 다른 오브젝트를 반환하지 않는 호출의 반환값이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/code:
- 3a41eb964e56bb33: 이 상태에 대해 제안되는 HTTP 반환 코드이며, 설정된 코드가 없으면 0이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/details:
- 5a953720841d5bf7: 이유와 관련된 확장 데이터이다.
  eb31d770e3526a4d: 각 이유는 자체 확장 세부 정보를 정의할 수 있다.
  fd129477a3993459: 이 필드는 선택 사항이며, 반환되는 데이터는 이유 유형이 정의한 스키마 외의 어떤 스키마도 따른다고 보장되지 않는다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/reason:
- 53ec32defcf828b9: 이 작업이 "Failure" 상태인 이유에 대해 기계가 읽을 수 있는 설명이다.
  635e207743f4ee8a: 이 값이 비어 있으면 사용 가능한 정보가 없는 것이다.
  f1db838eb7d34e31: Reason은 HTTP 상태 코드의 의미를 명확히 하지만 상태 코드를 대체하지는 않는다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/status:
- 7128542cc4800d1a: 작업의 상태이다.
  0a3738dc076b0df0: '"Success" 또는 "Failure" 중 하나이다.'
  c66b651f32700d79: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause:
- df80e4ee6d438dcf: StatusCause는 오류가 여러 개 발생한 경우를 포함하여 api.Status 실패에 대한 추가 정보를 제공한다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/field:
- 99026cc47f2a7833: 리소스에서 이 오류를 일으킨 필드이며, JSON 직렬화에서 쓰는 이름으로 나타낸다.
  36f7cf1fae7def30: 이름에는 중첩된 속성을 나타내는 점(.) 표기와 접미사 표기가 포함될 수 있다.
  90251239873ecb7d: 배열의 인덱스는 0부터 시작한다.
  3f97e212a44d6b33: 한 필드에 오류가 둘 이상 있을 수 있으므로 원인의 배열에는 같은 필드가 여러 번 포함될 수 있다.
  0f640d053b93a35e: 이 필드는 선택 사항이다.
- 1ccd8be7b6b7b788: '"name" - 현재 리소스의 "name" 필드'
- 155983a4825ecac2: '"items[0].name" - "items"의 첫 번째 배열 항목에 있는 "name" 필드'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/message:
- d3085c1b5cddc8f3: 오류의 원인에 대해 사람이 읽을 수 있는 설명이다.
  c13c51bacb49b025: 이 필드는 독자에게 그대로 표시될 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/reason:
- bc4841b3e6ca7434: 오류의 원인에 대해 기계가 읽을 수 있는 설명이다.
  a6d3c1a9557a811a: 이 값이 비어 있으면 사용 가능한 정보가 없는 것이다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails:
- d4af7ff38ed01737: StatusDetails는 응답에 대한 추가 정보를 제공하기 위해 서버가 설정할 수 있는 추가 속성의 집합이다.
  500ff6c466594436: 어떤 속성이 설정되는지는 Status 오브젝트의 Reason 필드가 정의한다.
  530c7f96c40b5ae9: 클라이언트는 각 속성에 정의된 타입과 일치하지 않는 필드를 무시해야 하며, 어느 속성이든 비어 있거나, 유효하지 않거나, 충분히 정의되지 않았을 수 있다고 가정해야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/causes:
- c8cc8f912ae5fd8c: Causes 배열에는 StatusReason 실패와 관련된 추가 세부 정보가 들어 있다.
  4d87f4185f759da6: 모든 StatusReason이 자세한 원인을 제공하지는 않을 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/group:
- e26fefadb8f737a0: 상태의 StatusReason과 관련된 리소스의 group 속성이다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/kind:
- 334fcaf5d26def2b: 상태의 StatusReason과 관련된 리소스의 kind 속성이다.
  9d5e789cc38e870a: 일부 작업에서는 요청한 리소스의 종류(Kind)와 다를 수 있다.
  02f0cfac914c37c6: '자세한 정보: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/name:
- c2ff784304aa6813: 상태의 StatusReason과 관련된 리소스의 name 속성이다(기술할 수 있는 이름이 하나인 경우).
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/retryAfterSeconds:
- 611cd1530fd09326: 지정된 경우, 작업을 다시 시도하기까지 기다릴 시간(초)이다.
  cb4415e574bdbc0c: 일부 오류는 클라이언트가 다른 조치를 취해야 함을 나타낼 수 있으며, 그러한 오류에서 이 필드는 그 조치를 취하기 전에 기다릴 시간을 나타낼 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/uid:
- af3ce1f4f67615b1: '리소스의 UID이다(기술할 수 있는 리소스가 하나인 경우). 자세한 정보: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids'
io.k8s.apimachinery.pkg.apis.meta.v1.Time:
- 531426058e629825: Time은 YAML과 JSON으로 올바르게 마샬링되는 `time.Time`의 래퍼이다.
  e8bb3782f56c4ca4: '`time` 패키지의 여러 팩토리 메서드에 대한 래퍼가 있다.'
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent:
- ae550bd77685abef: Event는 감시되는 리소스에 대한 단일 이벤트를 나타낸다.
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent/object:
- bef6ae06f99fdd20: 'Object는 다음과 같다:'
- 71851d93a98b0f5a: 'Type이 Added 또는 Modified이면: 오브젝트의 새 상태.'
- b4a43b1b284e11a9: 'Type이 Deleted이면: 삭제 직전의 오브젝트 상태.'
- de3611f3f48b8acf: 'Type이 Error이면: *Status가 권장되며, 상황에 따라 다른 타입이 적합할 수도 있다.'
io.k8s.apimachinery.pkg.runtime.RawExtension:
- 2bddc53999875be4: RawExtension은 외부 버전에서 확장(extension)을 담는 데 사용된다.
- d3ec8a96e24cd42a: RawExtension을 사용하려면 버전이 있는 외부 구조체에 RawExtension 타입의 필드를 선언하고, 내부 구조체에 Object 타입의 필드를 선언한다.
  94efe377a476c426: 여러 플러그인 타입도 등록해야 한다.
- f6b9b398cb1e1b0a: '// 내부 패키지:'
- 4a069552b57958fd: '// 외부 패키지:'
- 89a0f4c6eba7a03b: '// 전송되는 JSON은 대략 다음과 같다:'
- 175f2485eaefaca5: 그러면 어떻게 되는가?
  479fcc65efafea56: Decode는 먼저 json 또는 yaml을 사용하여 직렬화된 데이터를 외부 MyAPIObject로 언마샬링한다.
  02cf1a3d1b1d2190: 그러면 원시 JSON이 저장되지만 언팩되지는 않는다.
  26ccfb09f4169e5d: 다음 단계는 (pkg/conversion을 사용하여) 내부 구조체로 복사하는 것이다.
  e081ed75ee5cd9db: runtime 패키지의 DefaultScheme에는 RawExtension에 저장된 JSON을 언팩하여 올바른 오브젝트 타입으로 바꾸고 Object에 저장하는 변환 함수가 설치되어 있다.
  7a30ba6c3ae3bd4d: '(TODO: 오브젝트의 타입을 알 수 없는 경우에는 runtime.Unknown 오브젝트가 생성되어 저장된다.)'
io.k8s.apimachinery.pkg.util.intstr.IntOrString:
- 8098a7ebb11362bf: IntOrString은 int32 또는 문자열을 담을 수 있는 타입이다.
  dc4dd85d4c189e4c: JSON이나 YAML로 마샬링하고 언마샬링할 때 내부 타입을 내보내거나 받아들인다.
  ab1f8095c3ce1699: 따라서 예를 들어 이름이나 숫자를 받는 JSON 필드를 만들 수 있다.
io.k8s.apimachinery.pkg.version.Info:
- 1b21e3d4cc563ed6: Info는 버전 정보를 담는다.
  5673c7cc23843d80: 그 정보를 배포하려는 방식을 나타낸다.
io.k8s.apimachinery.pkg.version.Info/emulationMajor:
- e8fb51728574c153: EmulationMajor는 에뮬레이션 버전의 메이저 버전이다.
io.k8s.apimachinery.pkg.version.Info/emulationMinor:
- 6d784d68de4d3ab7: EmulationMinor는 에뮬레이션 버전의 마이너 버전이다.
io.k8s.apimachinery.pkg.version.Info/major:
- 1175e2dcc4f40722: Major는 바이너리 버전의 메이저 버전이다.
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMajor:
- 618b0a5f215da555: MinCompatibilityMajor는 최소 호환 버전의 메이저 버전이다.
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMinor:
- 64b249b9747aaf13: MinCompatibilityMinor는 최소 호환 버전의 마이너 버전이다.
io.k8s.apimachinery.pkg.version.Info/minor:
- 3d5c47df62f4b98c: Minor는 바이너리 버전의 마이너 버전이다.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceList/items:
- 378d6cf8fbbb6477: Items는 {kind} 오브젝트의 목록이다.
operations/getAdmissionregistrationAPIGroup:
- 2ec2c6ba17dcf08f: 그룹의 정보를 조회한다.
operations/getCodeVersion:
- 11026bfae964c909: 이 서버의 버전 정보를 조회한다.
operations/getCoreAPIVersions:
- 5e00f5205e2acd25: 사용 가능한 API 버전을 조회한다.
operations/getCoreV1APIResources:
- 755d237d30af6e83: 사용 가능한 리소스를 조회한다.
operations/getServiceAccountIssuerOpenIDConfiguration:
- 0105ae6efa2ac4ea: '''OIDC 디스커버리 문서''라고도 하는, 서비스 어카운트 발급자의 OpenID 구성을 조회한다.'
operations/getServiceAccountIssuerOpenIDKeyset:
- 16c720781c3ac512: 서비스 어카운트 발급자의 OpenID JSON Web Key Set(토큰 검증용 공개 키 포함)을 조회한다.
operations/watchCoreV1ConfigMapListForAllNamespaces:
- 87bc57cf926680cd: '사용 중단: 대신 목록 작업에 ''watch'' 파라미터를 사용한다.'
operations/watchCoreV1NamespacedConfigMap:
- 2f655ad2124c90b6: '사용 중단: 대신 목록 작업에 ''watch'' 파라미터를 사용하고, ''fieldSelector'' 파라미터로 항목 하나만 남도록 필터링한다.'
parameters/allowWatchBookmarks:
- 4a68356c35ed1625: allowWatchBookmarks는 유형이 "BOOKMARK"인 감시 이벤트를 요청한다.
  7d47cab735a881ba: 북마크를 구현하지 않은 서버는 이 플래그를 무시할 수 있으며, 북마크는 서버의 재량에 따라 전송된다.
  b0dafac8d55b9d37: 클라이언트는 북마크가 특정 간격으로 반환된다고 가정해서는 안 되며, 서버가 세션 중에 BOOKMARK 이벤트를 하나라도 보낸다고 가정해서도 안 된다.
  4b2350406319dcc3: 감시가 아니면 이 필드는 무시된다.
parameters/command:
- 54106a9159f29dac: Command는 실행할 원격 명령이다.
  be9f55f22bbea4c3: argv 배열이다.
  6b262e914def2eca: 셸 안에서 실행되지 않는다.
parameters/container.attach:
- d37ee2fc06d66ed6: 명령을 실행할 컨테이너이다.
  22d1d64b4baee3f5: 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
parameters/container.exec:
- 983ca50aa7121325: 명령을 실행할 컨테이너이다.
  1725dc3b6cef91a5: 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
parameters/container.log:
- 31d0d32d8702ff40: 로그를 스트리밍할 컨테이너이다.
  085f96bea1414023: 파드에 컨테이너가 하나뿐이면 기본값은 그 컨테이너이다.
parameters/continue:
- 6c3914e56ddb8295: 서버에서 결과를 더 가져올 때는 continue 옵션을 설정해야 한다. 이 값은 서버가 정의하므로, 클라이언트는 (continue 값을 제외한) 쿼리 파라미터가 동일한 이전 쿼리 결과의 continue 값만 사용할 수 있으며, 서버는 인식하지 못하는 continue 값을 거부할 수 있다. 지정한 continue 값이 만료(일반적으로 5분에서 15분)나 서버의 구성 변경 때문에 더 이상 유효하지 않으면, 서버는 continue 토큰과 함께 410 ResourceExpired 오류로 응답한다. 클라이언트에 일관된 목록이 필요하면 continue 필드 없이 목록 조회를 다시 시작해야 한다. 그렇지 않으면 클라이언트는 410 오류와 함께 받은 토큰으로 목록 요청을 다시 보낼 수 있으며, 서버는 다음 키부터 시작하되 최신 스냅샷에서 가져온 목록으로 응답한다. 이 목록은 이전 목록 결과와 일관되지 않으며, 첫 번째 목록 요청 이후에 생성, 수정 또는 삭제된 오브젝트도 키가 "다음 키" 뒤에 있으면 응답에 포함된다.
- 44e2718bee6c7bf3: watch가 true이면 이 필드는 지원되지 않는다.
  7eb7f0ecc68b76f3: 클라이언트는 서버가 반환한 마지막 resourceVersion 값부터 감시를 시작하여 수정 사항을 하나도 놓치지 않을 수 있다.
parameters/fieldManager:
- 597d2ef2247a37d5: fieldManager는 이 변경을 수행하는 행위자 또는 엔터티와 연결된 이름이다.
  b3d40c2b12ec14b7: 값은 128자 이하여야 하며, https://golang.org/pkg/unicode/#IsPrint 문서에 정의된 출력 가능한 문자만 포함해야 한다.
parameters/fieldManager.patch:
- 597d2ef2247a37d5: fieldManager는 이 변경을 수행하는 행위자 또는 엔터티와 연결된 이름이다.
  b3d40c2b12ec14b7: 값은 128자 이하여야 하며, https://golang.org/pkg/unicode/#IsPrint 문서에 정의된 출력 가능한 문자만 포함해야 한다.
  aa56f0f36d8ea4a0: 이 필드는 적용(apply) 요청(application/apply-patch)에는 필수이지만, 적용이 아닌 패치 유형(JsonPatch, MergePatch, StrategicMergePatch)에는 선택 사항이다.
parameters/fieldSelector:
- efa2de78bfef0a35: 반환되는 오브젝트의 목록을 필드를 기준으로 제한하는 셀렉터이다.
  20bd7bcc9ebf5fe5: 기본값은 전체이다.
parameters/fieldValidation:
- 4243e7ed6d537c13: fieldValidation은 요청(POST/PUT/PATCH)에서 알 수 없는 필드나 중복된 필드가 들어 있는 오브젝트를 처리하는 방법을 서버에 지시한다.
  ed4dbf58fc45da67: '허용 값은 다음과 같다:'
- 9e11dd68f75e410d: 'Ignore: 알 수 없는 필드는 모두 무시되어 오브젝트에서 경고 없이 제거되며, 중복된 필드는 디코더가 마지막으로 발견한 것을 제외하고 모두 무시된다.'
  2d73cabc83f3de9c: v1.23 미만 버전의 기본 동작이다.
- f40678dd4dbb166d: 'Warn: 오브젝트에서 제거되는 알 수 없는 필드마다, 그리고 발견되는 중복된 필드마다 표준 경고 응답 헤더로 경고를 보낸다.'
  2346489163dbf5f1: 다른 오류가 없으면 요청은 그래도 성공하며, 중복된 필드는 마지막 것만 저장된다.
  ac8cbf5dd741c011: v1.23+의 기본값이다.
- 01187b7fbed7000b: 'Strict: 오브젝트에서 제거될 알 수 없는 필드가 하나라도 있거나 중복된 필드가 하나라도 있으면 요청이 BadRequest 오류로 실패한다.'
  5c694a25546242e6: 서버가 반환하는 오류에는 발견된 알 수 없는 필드와 중복된 필드가 모두 포함된다.
parameters/follow:
- b03d498492484e96: 파드의 로그 스트림을 계속 받는다.
  b0d1a21fbaf8c335: 기본값은 `false`이다.
parameters/force:
- 73c0439803bc22f1: Force는 적용(Apply) 요청을 "강제"한다.
  140e47e6cbe7d87a: 즉, 다른 사람이 소유한 충돌 필드를 사용자가 다시 획득한다.
  166323e0672bcd3b: 적용이 아닌 패치 요청에서는 Force 플래그를 설정해서는 안 된다.
parameters/insecureSkipTLSVerifyBackend:
- 37d0d6cf29120424: insecureSkipTLSVerifyBackend는 apiserver가 자신이 연결하는 백엔드의 서빙 인증서가 유효한지 확인하지 않아야 함을 나타낸다.
  8c23e8dc9e8082e6: 그러면 apiserver와 백엔드 사이의 HTTPS 연결이 안전하지 않게 된다.
  3eca0adca4d5736f: 즉, apiserver는 수신하는 로그 데이터가 실제 kubelet에서 온 것인지 검증할 수 없다.
  222d94d7454e21db: 'kubelet이 apiserver의 TLS 자격 증명을 검증하도록 구성되어 있다면, 실제 kubelet과의 연결이 중간자 공격에 취약하다는 뜻은 아니다(예: 공격자는 실제 kubelet에서 오는 실제 로그 데이터를 가로챌 수 없다).'
parameters/labelSelector:
- 9511180b894352c8: 반환되는 오브젝트의 목록을 레이블을 기준으로 제한하는 셀렉터이다.
  69e8dc62ce558b1c: 기본값은 전체이다.
parameters/limit:
- c13a2675802a5ca9: limit은 목록 호출에서 반환할 응답의 최대 개수이다.
  a87f73a53a197312: 항목이 더 있으면 서버는 목록 메타데이터의 `continue` 필드를, 최초 쿼리와 동일한 쿼리에 사용하여 다음 결과 집합을 가져올 수 있는 값으로 설정한다.
  2d3ef6ac51e10e00: 한도를 설정하면 요청한 오브젝트가 모두 걸러지는 경우 요청한 수보다 적은 항목(0개까지)이 반환될 수 있으며, 클라이언트는 결과가 더 있는지 판단할 때 continue 필드의 존재 여부만 사용해야 한다.
  c85c3f763c668f45: 서버는 limit 인자를 지원하지 않을 수 있으며, 이 경우 사용 가능한 모든 결과를 반환한다.
  276c2bf7f7eb1caf: limit을 지정했는데 continue 필드가 비어 있으면 클라이언트는 결과가 더 없다고 가정할 수 있다.
  89ce6e89181107d6: watch가 true이면 이 필드는 지원되지 않는다.
- 855cf1dbf3eb10ce: 서버는 continue를 사용할 때 반환되는 오브젝트가 한도 없이 목록 호출을 한 번 실행한 결과와 동일함을 보장한다. 즉, 첫 번째 요청을 보낸 뒤에 생성, 수정 또는 삭제된 오브젝트는 이후에 이어지는 어떤 요청에도 포함되지 않는다. 이를 일관된 스냅샷이라고 부르기도 하며, limit을 사용하여 매우 큰 결과를 더 작은 청크로 받는 클라이언트가 가능한 모든 오브젝트를 볼 수 있도록 보장한다. 목록을 청크로 가져오는 동안 오브젝트가 업데이트되면, 첫 번째 목록 결과가 계산된 시점에 있던 버전의 오브젝트가 반환된다.
parameters/limitBytes:
- e49471725beaef1e: 설정된 경우, 로그 출력을 끝내기 전에 서버에서 읽을 바이트 수이다.
  70abd956f19599ae: 로그의 마지막 줄이 완전하게 표시되지 않을 수 있으며, 지정한 한도보다 조금 많거나 적게 반환될 수 있다.
parameters/logpath:
- 82b18f4f5003bce1: 로그의 경로이다.
parameters/name.APIService:
- f53232d2bdcb05f2: '{kind}의 이름이다.'
parameters/namespace:
- a28501bd2b90e34d: '오브젝트 이름과 인증/인가(auth)의 범위이다(예: 팀과 프로젝트용).'
parameters/path:
- 3c56514799c75001: 리소스의 경로이다.
parameters/path.nodes:
- 524ad097a6690efb: Path는 노드에 대한 현재 프록시 요청에 사용할 URL 경로이다.
parameters/path.pods:
- 7723955ccffa6373: Path는 파드에 대한 현재 프록시 요청에 사용할 URL 경로이다.
parameters/path.services:
- 7cd479465b84b674: Path는 URL에서 서비스 엔드포인트, 접미사, 파라미터를 포함하는 부분으로, 서비스에 대한 현재 프록시 요청에 사용된다.
  1493eab7a1642f4a: '예를 들어 전체 요청 URL이 다음과 같다고 하자: http://localhost/api/v1/namespaces/kube-system/services/elasticsearch-logging/_search?q=user:kimchy.'
  e3046f3234a77bfd: Path는 _search?q=user:kimchy이다.
parameters/ports:
- 07d4671a5a22eb5c: 포워딩할 포트의 목록이다. WebSockets 사용 시 필수이다.
parameters/pretty:
- a5aa85a43153e12a: '''true''이면 출력을 읽기 좋은 형식으로 표시한다.'
  d08584f4c3eb05a7: user-agent가 브라우저나 커맨드라인 HTTP 도구(curl과 wget)를 나타내지 않는 한 기본값은 'false'이다.
parameters/previous:
- df0c8e6aef910e67: 이전에 종료된 컨테이너의 로그를 반환한다.
  bc76b0e34f11adb6: 기본값은 `false`이다.
parameters/resourceVersion:
- 95ad8caa423ba69d: resourceVersion은 어떤 리소스 버전으로 요청을 처리할 수 있는지에 대한 제약 조건을 설정한다.
  febb4ad074a0cd80: 자세한 내용은 https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions 문서를 참고한다.
- 3c53b58be2b0e709: 기본적으로 설정되지 않는다.
parameters/resourceVersionMatch:
- ebe2e406cc46b515: resourceVersionMatch는 목록 호출에 resourceVersion을 적용하는 방법을 결정한다. resourceVersion을 설정한 목록 호출에는 resourceVersionMatch를 설정하는 것을 적극 권장한다. 자세한 내용은 https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions 문서를 참고한다.
parameters/sendInitialEvents:
- 61a9d07f40fa7320: '`sendInitialEvents=true`는 `watch=true`와 함께 설정할 수 있다.'
  f1a6533d9d378e8c: 이 경우 감시 스트림은 컬렉션에 있는 오브젝트의 현재 상태를 만들어 내는 합성 이벤트로 시작한다.
  7135f9d668f5c6bb: 이러한 이벤트가 모두 전송되면 합성 "Bookmark" 이벤트가 전송된다.
  ddc57cfd1ddcd4ba: '이 북마크는 오브젝트 집합에 대응하는 ResourceVersion(RV)을 보고하며, `"k8s.io/initial-events-end": "true"` 어노테이션으로 표시된다.'
  4e7c11b49e2700fb: 그 후 감시 스트림은 평소대로 진행되어, 감시되는 오브젝트의 (RV 이후) 변경에 대응하는 감시 이벤트를 보낸다.
- dadf4894c5d5aacb: '`sendInitialEvents` 옵션을 설정하면 `resourceVersionMatch` 옵션도 설정해야 한다.'
  78f3804be4f0cc79: '감시 요청의 의미는 다음과 같다:'
- 1cbccc0a8990f73c: '`resourceVersionMatch` = NotOlderThan은 "적어도 지정한 `resourceVersion`만큼 최신인 데이터"로 해석되며, 북마크 이벤트는 상태가 적어도 ListOptions에 지정한 것만큼 최신인 `resourceVersion`으로 동기화되면 전송된다.'
  adae7b2b8a9ba049: '`resourceVersion`을 설정하지 않으면 "일관된 읽기"로 해석되며, 북마크 이벤트는 상태가 적어도 요청 처리가 시작된 시점까지 동기화되면 전송된다.'
- b6f86aac39fcd4e3: '`resourceVersionMatch`가 그 밖의 값이거나 설정되지 않은 경우: Invalid 오류가 반환된다.'
- 68eb360a485caa82: 기본값은 `resourceVersion=""` 또는 `resourceVersion="0"`이면 (하위 호환성을 위해) true이고, 그렇지 않으면 false이다.
parameters/shardSelector:
- ad09f245f68ab253: shardSelector는 CEL 기반 샤드 셀렉터 표현식을 사용하여 반환되는 오브젝트의 목록을 제한한다.
  4f3b6c630989123b: '이 형식은 shardRange() 함수를 ||(논리 OR)로 결합하여 하나 이상의 해시 범위를 지정한다:'
- a55621000e20f958: '필드 경로는 fieldSelector 형식("metadata.uid")이 아니라, 오브젝트를 루트로 하는 CEL 스타일 구문(예: "object.metadata.uid")을 사용한다.'
  92186b00a2c2bba0: '현재 지원되는 경로:'
- 2ef5eb26439be4fb: '`object.metadata.uid`'
- 0f9a77ceeeecd243: '`object.metadata.namespace`'
- 286798128d85f19a: hexStart와 hexEnd는 '0x' 접두사가 붙고 작은따옴표로 묶인 CEL 문자열 리터럴로, 64비트 FNV-1a 해시 공간에서 하한(포함)과 상한(제외)을 정의한다.
  67611c4c42e8dbac: 전체 범위는 [0x0, 0x10000000000000000)이며, 여기서 제외되는 상한은 2^64와 같다.
parameters/sinceSeconds:
- 19284f4b7e61e913: 현재 시각으로부터 몇 초 전의 로그부터 표시할지를 나타낸다.
  b3f7397fb33db58a: 이 시점이 파드가 시작된 시각보다 앞서면 파드 시작 이후의 로그만 반환된다.
  7440f11fbc419672: 이 시점이 미래이면 로그가 반환되지 않는다.
  889f45f971e4ccfd: '`sinceSeconds`와 `sinceTime` 가운데 하나만 지정할 수 있다.'
parameters/stderr.attach:
- 0bf3abdc8ad69282: Stderr가 true이면 attach 호출에서 stderr를 리디렉션해야 함을 나타낸다.
  39998bd4a4a47c79: 기본값은 true이다.
parameters/stderr.exec:
- 069e47ee8e07ad7d: 이 호출에서 파드의 표준 오류 스트림을 리디렉션한다.
parameters/stdin.attach:
- e1feccb3bbf26ff6: Stdin이 true이면 이 호출에서 파드의 표준 입력 스트림을 리디렉션한다.
  3fb2e1908659946f: 기본값은 false이다.
parameters/stdin.exec:
- 47be0159f499a9db: 이 호출에서 파드의 표준 입력 스트림을 리디렉션한다.
  c86c91a6fbb2b788: 기본값은 `false`이다.
parameters/stdout.attach:
- 30414b4b277052c7: Stdout이 true이면 attach 호출에서 stdout을 리디렉션해야 함을 나타낸다.
  4a5f0de93a03acee: 기본값은 true이다.
parameters/stdout.exec:
- 3f31c5444396b5db: 이 호출에서 파드의 표준 출력 스트림을 리디렉션한다.
parameters/stream:
- 1a703fd5cd024573: 클라이언트에 반환할 컨테이너 로그 스트림을 지정한다.
  818f6b4e72609924: 허용 값은 "All", "Stdout", "Stderr"이다.
  7755d8e706e89903: 지정하지 않으면 "All"이 사용되며, stdout과 stderr가 모두 섞여서 반환된다.
  0d412ac7561f1f20: 참고로 "TailLines"를 지정하면 "Stream"은 nil 또는 "All"로만 설정할 수 있다.
parameters/tailLines:
- 4ec7747aabc19284: 설정하면 로그의 끝에서부터 표시할 줄 수가 된다.
  3d799cf6a8a08f7c: 지정하지 않으면 컨테이너 생성 시점이나 sinceSeconds 또는 sinceTime부터의 로그가 표시된다.
  753b25c06b15a41a: 참고로 "TailLines"를 지정하면 "Stream"은 nil 또는 "All"로만 설정할 수 있다.
parameters/timeoutSeconds:
- d5f9e09a614c23b5: 목록/감시 호출의 타임아웃이다.
  132c17f8d24b6ff9: 활동 여부와 관계없이 호출의 지속 시간을 제한한다.
parameters/timestamps:
- ba53b858ab4f1073: '`true`이면 로그 출력의 각 줄 앞에 RFC3339 또는 RFC3339Nano 타임스탬프를 추가한다.'
  bb2a413dd36732aa: 기본값은 `false`이다.
parameters/tty.attach:
- 25f1987aad3f2256: TTY가 true이면 attach 호출에 tty가 할당됨을 나타낸다.
  da3482533e123029: 이 값은 컨테이너 런타임을 통해 전달되므로, 컨테이너 런타임이 워커 노드에 tty를 할당한다.
  7455df3a34d7085e: 기본값은 false이다.
parameters/tty.exec:
- de993d7f09535724: TTY가 true이면 exec 호출에 tty가 할당됨을 나타낸다.
  cbfc96112190eb1b: 기본값은 false이다.
parameters/watch:
- 1a53fbbe2edd7904: 기술된 리소스의 변경을 감시하고 추가, 업데이트, 제거 알림의 스트림으로 반환한다.
  4b0f7b3c50ac4654: resourceVersion을 지정한다.
