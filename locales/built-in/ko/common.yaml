# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.apiserverinternal.v1alpha1.StorageVersionCondition/status:
- 16422000655f2ae3: 컨디션의 상태이며, `True`, `False`, `Unknown` 가운데 하나이다.
io.k8s.api.apps.v1.StatefulSetStatus:
- cb7539c7c9d2807b: '{kind|은는} {item}의 현재 상태를 나타낸다.'
io.k8s.api.core.v1.Event/message:
- 76d827cee36f1957: 이 작업의 상태를 설명하는, 사람이 읽을 수 있는 텍스트이다.
io.k8s.api.core.v1.ObjectReference/apiVersion:
- 25a655cde0e30376: 참조 대상의 API 버전이다.
io.k8s.api.core.v1.ObjectReference/kind:
- c5af91d5f2aa2b51: 참조 대상의 종류(kind)이다.
  bfbc7de06b9c20ed: '자세한 정보: [API 규약: 타입과 종류](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
io.k8s.api.core.v1.PersistentVolumeSpec/persistentVolumeReclaimPolicy:
- b7b2bbe5de35c4cb: 볼륨이 클레임에서 해제되면 쿠버네티스에서 삭제된다.
  7eefccb50961318e: 볼륨 플러그인이 삭제를 지원해야 한다.
- 73f7907a4a4e04b0: 볼륨이 클레임에서 해제되면 재활용되어, 바인딩되지 않은 PersistentVolume의 풀로 돌아간다.
  ee63259f6a2786a7: 볼륨 플러그인이 재활용을 지원해야 한다.
- 00ad00026b521289: 관리자가 수동으로 반환할 수 있도록 볼륨이 현재 단계(`Released`)에 남는다.
  4c3cbb789304d3e9: 기본 정책은 `Retain`이다.
io.k8s.api.core.v1.TopologySelectorLabelRequirement/key:
- f0d2f36861d4c9f7: 셀렉터가 적용되는 레이블 키이다.
io.k8s.api.scheduling.v1.PriorityClassList/items:
- 4ae5461eca8fb292: '{kind} 오브젝트의 목록이다.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/observedGeneration:
- ce9cc30f8e2254cb: 컨디션을 설정할 때 기준이 된 `.metadata.generation`이다. 예를 들어 현재 `.metadata.generation`이 12인데 `.status.conditions[x].observedGeneration`이 9이면, 이 컨디션은 인스턴스의 현재 상태보다 오래된 것이다.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList:
- 3ba5c4f78faed223: '{kind|은는} {item} 오브젝트의 목록이다.'
io.k8s.apimachinery.pkg.api.resource.Quantity:
- a5fe7b797205da11: Quantity는 고정 소수점으로 표현한 수이다.
  35d49cec89447361: Quantity는 JSON과 YAML에서 편리하게 마샬링하고 언마샬링할 수 있으며, 접근자 `String()`과 `AsInt64()`가 있다.
- bdeb9b87709e9185: '이 값은 다음 형식으로 직렬화된다:'
- 9c4562dc338dd258: 세 가지 지수 형식 가운데 어느 것을 쓰더라도 수량의 크기는 최대 2^63-1이며, 소수점 아래 자릿수는 최대 3자리이다.
  c606b20d7fdf9074: 이보다 큰 수는 최댓값으로 제한되고, 이보다 정밀한 수는 올림된다.
  eb7b572516946024: 예를 들어 `0.1m`은 `1m`으로 올림된다.
  fc2c23f938ba3791: 더 크거나 작은 수량이 필요하면 이러한 한도는 앞으로 확장될 수 있다.
- 2c808d2beb39afbc: 문자열에서 파싱된 Quantity는 접미사의 타입을 유지하며, 직렬화될 때 그 타입을 다시 사용한다.
- 7f251b171e0ac1c8: 'Quantity는 직렬화되기 전에 정규 형식으로 변환된다. 지수나 접미사를 올리거나 내리고, 그에 맞추어 가수를 줄이거나 늘린다. 결과의 속성은 다음과 같다:'
- 7f49dfb0cc65fbf8: 정밀도가 손실되지 않는다.
- 7cbdc928fd6141b2: 소수부가 없다.
- f16ee6f1eff12545: 지수나 접미사는 가능한 한 큰 값이다.
- 93d78b49b71c6cdf: 부호는 음수에만 쓴다.
- e3715b25088144fa: '`1.5`는 `1500m`으로 직렬화된다.'
- fd50e47c077d31c1: '`1.5Gi`는 `1536Mi`로 직렬화된다.'
- 5aa11f0f860ae56a: 내부적으로 이 수는 절대 부동 소수점 수로 표현되지 않는다.
  0c5e6031bfeed6a8: 이 타입의 목적이 여기에 있다.
- 3cc9f79598f0d876: 정규 형식이 아닌 값도 형식이 올바르면 파싱되지만, 다시 쓸 때는 정규 형식으로 쓴다.
  0d2f47ae5e610131: 그러므로 항상 정규 형식을 사용하거나, 값을 텍스트로 비교(diff)하지 않도록 한다.
- 3b6f09752fcce971: 이 형식은 특별한 처리 코드 없이는 이러한 수를 사용하기 어렵게 하려는 것이다. 그렇게 하면 다른 구현에서도 고정 소수점 연산을 사용하리라고 기대한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup:
- 1fb82c1052604a6e: APIGroup은 그룹의 이름, 지원되는 버전, 선호 버전을 담는다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/name:
- 881f0344b83cee27: 그룹의 이름이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/preferredVersion:
- 9378f05f4417201a: API 서버가 선호하는 버전이며, 스토리지 버전일 가능성이 높다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/serverAddressByClientCIDRs:
- 8924aed469ce555d: 클라이언트 CIDR를 이 그룹을 제공하는 서버 주소에 대응시키는 맵이다.
  5e51c7646f005765: 클라이언트가 네트워크 측면에서 가장 효율적으로 서버에 도달하도록 돕는다.
  1bc39dd85a959f56: 클라이언트는 자신과 일치하는 CIDR의 서버 주소를 사용할 수 있다.
  65376733f29692ac: 여러 개가 일치하면 가장 길게 일치하는 CIDR를 사용해야 한다.
  0c9287f7c16923b0: 서버는 클라이언트와 일치할 수 있다고 판단한 CIDR만 반환한다.
  b72c09c2475aacf1: 예를 들어 마스터는 클라이언트가 내부 IP로 서버에 접근한 경우에만 내부 IP CIDR를 반환한다.
  659d634c1e662e0f: 서버는 X-Forwarded-For 헤더, X-Real-Ip 헤더, `request.RemoteAddr` 순서로 클라이언트 IP를 확인한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/versions:
- 1f2c47912b3f7204: 이 그룹에서 지원되는 버전이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList:
- d42f4b5442a7b69d: APIGroupList는 클라이언트가 /apis에서 API를 탐색할 수 있게 하는 APIGroup의 목록이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList/groups:
- 5fce8adbca64e4ae: APIGroup의 목록이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource:
- 8aa57001807a9617: APIResource는 리소스의 이름과 네임스페이스 소속 여부를 지정한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/categories:
- e04b7253215967b0: '이 리소스가 속한 리소스 범주의 목록이다(예: `all`).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/group:
- 6affb21da0422cf0: 리소스의 선호 그룹이다.
  541908638f640009: 비어 있으면 이 리소스를 담은 목록의 그룹을 뜻한다.
  ab875b98e927bfe4: '하위 리소스(예: Scale)에서는 값이 다를 수 있다.'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/kind:
- 96fbec7c58b28a5f: '리소스의 종류(kind)이다(예: 리소스 `foo`의 종류는 `Foo`).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/name:
- 297840334151c58d: 리소스의 복수형 이름이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/namespaced:
- a81a2c01143df42e: 리소스가 네임스페이스에 속하는지를 나타낸다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/shortNames:
- eac1aa64c19d530e: 리소스에 권장되는 짧은 이름의 목록이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/singularName:
- 066ae60f0cfd3a1f: 리소스의 단수형 이름이다. 이를 통해 클라이언트는 복수형과 단수형을 해석 없이 다룰 수 있다. 항목 하나의 상태를 보고할 때는 `singularName`이 더 적절하며, kubectl CLI에서는 단수형과 복수형을 모두 쓸 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/storageVersionHash:
- 9e6c9b179361874d: 스토리지 버전, 즉 이 리소스를 데이터 저장소에 쓸 때 변환되는 버전의 해시 값이다.
  0448a14715398f09: 클라이언트는 이 값을 해석할 수 없는(opaque) 값으로 다루어야 한다.
  b4576d7d7cd3bafd: 값이 같은지 비교하는 것만 유효하다.
  12aa9adb8a2cdd83: 알파 기능이며, 앞으로 변경되거나 제거될 수 있다.
  54b41c9ccd2acbef: API 서버는 `StorageVersionHash` 기능 게이트가 활성화된 경우에만 이 필드를 채운다.
  6ced361fb2b937a6: 이 필드는 승격된 뒤에도 선택 사항으로 남는다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/verbs:
- 7345e38f907791c9: 지원되는 쿠버네티스 동사의 목록이다(`get`, `list`, `watch`, `create`, `update`, `patch`, `delete`, `deletecollection`, `proxy` 포함).
io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/version:
- ee4c6542aa27e367: '리소스의 선호 버전이다. 비어 있으면 이 리소스를 담은 목록의 버전을 뜻한다. 하위 리소스에서는 값이 다를 수 있다(예: 주 리소스 그룹의 v1beta1 버전 안에 있는 v1).'
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList:
- 8c7f235a9277abce: APIResourceList는 APIResource의 목록이며, 특정 그룹과 버전에서 지원되는 리소스의 이름과 네임스페이스 소속 여부를 알린다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/groupVersion:
- a3132d5bd9d006a5: 이 APIResourceList가 대상으로 하는 그룹과 버전이다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/resources:
- 9599f24d355b1d1c: 리소스의 이름과 네임스페이스 소속 여부를 담는다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions:
- 6361777020271c88: APIVersions는 클라이언트가 레거시 v1 API의 루트 경로인 /api에서 API를 탐색할 수 있도록 사용 가능한 버전을 나열한다.
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions/versions:
- b1e2f2d2a9ccdf00: 사용 가능한 API 버전이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition:
- 9ddddf0a5826c6f2: Condition은 이 API 리소스의 현재 상태 가운데 한 측면에 대한 세부 정보를 담는다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/lastTransitionTime:
- 2583bcc5cbc21121: 컨디션이 한 상태에서 다른 상태로 마지막으로 바뀐 시각이다.
  d5b7a3051b9f9b6a: 실제 컨디션이 바뀐 시각이어야 한다.
  50950b4752255648: 그 시각을 알 수 없으면 API 필드가 바뀐 시각을 사용해도 된다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/message:
- fd6babc6a30dfda0: 전환에 대한 세부 정보를 제공하는, 사람이 읽을 수 있는 메시지이다.
  f4fa953bb5c4516d: 빈 문자열일 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/reason:
- d8aad65135017f54: 컨디션이 마지막으로 전환된 이유를 나타내는 프로그램용 식별자이다.
  656469799b791d18: 특정 컨디션 타입을 만드는 쪽은 이 필드에 기대되는 값과 그 의미, 그리고 그 값이 보장되는 API인지를 정의할 수 있다.
  18eae07caac99263: 값은 CamelCase 문자열이어야 한다.
  e412f63207beaa80: 이 필드는 비어 있어서는 안 된다.
io.k8s.apimachinery.pkg.apis.meta.v1.Condition/type:
- abe94f0b32ffd701: 컨디션의 타입이며, CamelCase 또는 foo.example.com/CamelCase 형식으로 쓴다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions:
- 01ff2a519dbaad7f: DeleteOptions는 API 오브젝트를 삭제할 때 제공할 수 있는 옵션이다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/apiVersion:
- 9724dadf719d1ec1: 이 오브젝트 표현이 따르는 스키마의 버전이다.
  b5a86c35d81c327a: 서버는 인식하는 스키마를 최신 내부 형식으로 변환해야 하며, 인식하지 못하는 값을 거부할 수 있다.
  df9bcd99f9730736: '자세한 정보: [API 규약: 리소스](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources)'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/dryRun:
- 65906a4eafdc38f4: 지정하면 수정 사항이 저장되지 않는다.
  13d5011fb1d71060: 유효하지 않거나 인식할 수 없는 값을 지정하면 오류 응답이 반환되고, 요청은 더 이상 처리되지 않는다.
  7162c1cf9e784f58: '허용 값:'
- 0d72edaa2cef6576: '`All`: 드라이 런의 모든 단계를 처리한다.'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/gracePeriodSeconds:
- 477d47dc23b2fb52: 오브젝트를 삭제하기까지의 시간(초)이다. 값은 음이 아닌 정수여야 한다. 값 0은 오브젝트를 즉시 삭제함을 의미한다. 값을 지정하지 않으면 기본 유예 기간이 적용되며, 오브젝트에 유예 기간이 있으면 그 값이, 없으면 해당 타입의 값이 쓰인다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/ignoreStoreReadErrorWithClusterBreakingPotential:
- da954f0d17ee95c8: '`true`이면, 정상적인 삭제가 오브젝트 손상 오류로 실패할 때 리소스를 안전하지 않은 방식으로 삭제한다. 다음 이유 가운데 하나로 기반 스토리지에서 리소스를 성공적으로 가져올 수 없으면 그 리소스는 손상된 것이다: (a) 예를 들어 복호화에 실패하여 리소스의 데이터를 변환할 수 없다. (b) 오브젝트로 디코딩할 수 없다. 참고: 안전하지 않은 삭제는 파이널라이저의 제약을 무시하고, 전제 조건을 확인하지 않으며, 스토리지에서 오브젝트를 제거한다. 경고: 안전하지 않은 방식으로 삭제된 리소스와 관련된 워크로드가 정상적인 삭제 과정에 의존하는 경우 클러스터가 망가질 수 있다. 어떤 결과가 생기는지 정말로 알고 있는 경우가 아니라면 이 옵션을 사용해서는 안 된다. 기본값은 `false`이며, 활성화하려면 사용자가 명시적으로 선택해야 한다.'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/kind:
- 8d40f71b6f06064f: '이 오브젝트가 나타내는 REST 리소스이며, CamelCase로 쓴다. 서버는 클라이언트가 요청을 제출하는 엔드포인트에서 이 값을 추론할 수 있다. 업데이트할 수 없다. 자세한 정보: [API 규약: 타입과 종류](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/orphanDependents:
- 307578090bb2c8bb: '사용 중단: 대신 `propagationPolicy`를 사용한다. 이 필드는 1.7 버전에서 사용 중단된다. 종속 오브젝트를 고아로 남길지를 나타낸다. `true`이면 오브젝트의 파이널라이저 목록에 `orphan` 파이널라이저가 추가된다. `false`이면 그 목록에서 제거된다. `orphanDependents`와 `propagationPolicy` 가운데 하나만 설정할 수 있다.'
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/preconditions:
- b73f864cdd1ed1ec: 삭제를 수행하기 전에 충족해야 하는 조건이다.
  d12298d708e8fe41: 조건을 충족할 수 없으면 서버는 409 Conflict 상태를 반환한다.
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/propagationPolicy:
- f90241dca51ff741: '가비지 컬렉션의 수행 여부와 방법을 나타낸다. 기본 정책은 `metadata.finalizers`에 이미 설정된 파이널라이저와 리소스의 기본 정책에 따라 달라진다. `orphanDependents`와 `propagationPolicy` 가운데 하나만 설정할 수 있다. 허용 값: `Orphan`: 종속 오브젝트를 고아로 남긴다. `Background`: 가비지 컬렉터가 종속 오브젝트를 백그라운드에서 삭제한다. `Foreground`: 삭제가 캐스케이딩 방식으로 이루어지며, 모든 종속 오브젝트가 포그라운드에서 삭제된다.'
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement:
- 17d16e32ba07bda7: FieldSelectorRequirement는 키, 값, 그리고 키와 값의 관계를 나타내는 연산자로 이루어진 셀렉터이다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/key:
- 0f847b2783306b7d: 요구 사항이 적용되는 필드 셀렉터 키이다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/operator:
- ca01435acaf38c29: 키가 값의 집합과 어떤 관계인지를 나타낸다.
  ee757d922cf17d38: 유효한 연산자는 `In`, `NotIn`, `Exists`, `DoesNotExist`이다.
  d17205a0dd3d4f9b: 연산자 목록은 앞으로 늘어날 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/values:
- 5175ee352e5c1895: 문자열 값의 배열이다.
  4e469ecf9ab77276: 연산자가 `In`이나 `NotIn`이면 배열은 비어 있지 않아야 한다.
  3008640a72b9c77d: '`Exists`나 `DoesNotExist`이면 비어 있어야 한다.'
io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1:
- 034c4e6dbd95b053: FieldsV1은 필드의 집합을 JSON 형식으로, 트라이(trie)와 같은 자료 구조에 저장한다.
- 464bdacc2a0e2abb: '각 키는 `.`이거나 문자열이다. 키 `.`은 필드 자체를 나타내며 항상 빈 집합에 매핑된다. 문자열은 하위 필드나 항목을 나타내며 다음 네 가지 형식 가운데 하나로 쓴다: `f:<name>`: 구조체의 필드 또는 맵의 키이며, `<name>`은 그 이름이다. `v:<value>`: 목록의 항목이며, `<value>`는 그 정확한 값을 JSON 형식으로 나타낸 것이다. `i:<index>`: 목록의 항목이며, `<index>`는 그 위치이다. `k:<keys>`: 목록의 항목이며, `<keys>`는 그 항목의 키 필드를 고유한 값에 대응시키는 맵이다. 키의 값이 빈 Fields 값이면 그 키가 나타내는 필드는 집합에 속한다.'
- c929cc1d567795ab: 정확한 형식은 `sigs.k8s.io/structured-merge-diff`에서 정의한다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource:
- 3cd1b49ae3b35cfd: GroupResource는 그룹과 리소스를 지정하지만 버전을 강제하지 않는다.
  84c2eb01c2fc4c71: 조회 단계에서 일부만 유효한 타입 없이 개념을 식별하는 데 유용하다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery:
- 2a706efd39130ea8: GroupVersion은 한 버전의 `group/version` 문자열과 `version` 문자열을 담는다.
  9db7767069246a12: 확장할 수 있도록 구조체로 되어 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/groupVersion:
- 41e2c178d026cd09: '`group/version` 형식의 API 그룹과 버전이다.'
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/version:
- cad788b28785d249: '`version` 형식의 버전이다.'
  7e08f02b906abf98: 클라이언트가 GroupVersion을 분리하는 수고를 덜어 준다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector:
- 2f73a69e40e381c3: 레이블 셀렉터는 리소스 집합의 레이블에 대한 쿼리이다.
  e517d080aa506652: '`matchLabels`와 `matchExpressions`의 결과는 AND로 결합된다.'
  912108cb46727f4e: 빈 셀렉터는 모든 오브젝트와 일치한다.
  5e9654630cf3f55f: null 셀렉터는 어떤 오브젝트와도 일치하지 않는다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchExpressions:
- 441a136c35a4e234: 레이블 셀렉터 요구 사항이다.
  853e2c3a8aecf0cf: 요구 사항은 AND로 결합된다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector/matchLabels:
- 8374e5fef13dcc74: '`{key,value}` 쌍의 맵이다.'
  b1d8bbd4e4b47b53: 각 쌍은 키 필드가 `key`이고 연산자가 `In`이며 값 배열에 `value`만 들어 있는 `matchExpressions` 항목과 동등하다.
  ad67aaa537a3faeb: 요구 사항은 AND로 결합된다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement:
- b37b597dc6235fe7: 레이블 셀렉터 요구 사항은 키, 값, 그리고 키와 값의 관계를 나타내는 연산자로 이루어진다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/key:
- 9e399a12c643ce8c: 셀렉터가 적용되는 레이블 키이다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/operator:
- ca01435acaf38c29: 키가 값의 집합과 어떤 관계인지를 나타낸다.
  b5102a147f0358b0: 유효한 연산자는 `In`, `NotIn`, `Exists`, `DoesNotExist`이다.
io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement/values:
- 5175ee352e5c1895: 문자열 값의 배열이다.
  4e469ecf9ab77276: 연산자가 `In`이나 `NotIn`이면 배열은 비어 있지 않아야 한다.
  3008640a72b9c77d: '`Exists`나 `DoesNotExist`이면 비어 있어야 한다.'
  4c6220bdd0f5d000: 전략적 병합 패치는 이 배열을 교체한다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta:
- 55e52a59c019e7cd: ListMeta는 목록과 여러 상태 오브젝트 같은 합성 리소스에 있어야 하는 메타데이터이다.
  faee20e2ff043b6d: 리소스에는 ObjectMeta나 ListMeta가 있을 수 있지만, 둘 다 있을 수는 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/continue:
- a29b940720e0a9b0: 클라이언트가 이 목록의 항목을 더 요청하는 데 사용할 수 있는 토큰이다. 사용자가 반환되는 항목의 수를 제한한 경우에 설정될 수 있으며, 이때 서버에 데이터가 더 있음을 나타낸다. 클라이언트가 해석할 수 없는 값(opaque)이다. 이 목록을 반환한 엔드포인트에 이 값을 넣어 다시 요청하면 다음 오브젝트 집합을 가져올 수 있다. 서버의 구성이 변경되거나 몇 분 이상 지난 뒤에는 일관된 목록을 이어서 가져오지 못할 수도 있다. 이 토큰을 사용한 요청에 대한 응답에서 `resourceVersion`의 값은, 토큰이 오류 메시지에서 나온 경우가 아니라면 첫 번째 응답에서와 같다.
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/remainingItemCount:
- 6e98fd4909bd8b3c: '이 목록 응답에 포함되지 않은 이후 항목의 수이다. 다음 두 가지 경우에 이 필드는 설정되지 않은 채로 남고 직렬화된 목록에서 생략된다: (a) 목록에 대한 요청에 레이블 셀렉터나 필드 셀렉터가 있었다. 이때는 남은 항목의 수를 알 수 없다. (b) 목록이 청크로 나뉘지 않았거나 마지막 청크이므로 목록이 완전하다. 이때는 남은 항목이 없다. v1.15 미만의 서버는 이 필드를 설정하지 않은 채로 둔다. 이 필드는 컬렉션의 크기를 추정하는 용도로만 쓰도록 만들어졌다. 클라이언트는 이 필드가 설정되거나 정확하리라고 기대해서는 안 된다.'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/resourceVersion:
- e19adbcba7c11483: '서버에서 이 오브젝트의 내부 버전을 식별하는 문자열이다. 클라이언트는 이 값을 사용하여 오브젝트가 언제 변경되었는지 판단할 수 있다. 클라이언트는 이 값을 해석하지 말고(opaque), 수정하지 않은 채 서버에 다시 전달해야 한다. 시스템이 설정한다. 읽기 전용이다. 자세한 정보: [API 규약: 동시성 제어와 일관성](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency)'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/selfLink:
- ed087fdeb07af8eb: '사용 중단: 시스템은 더 이상 이 필드를 설정하지 않는다. 호환성을 위해 남아 있는 레거시 읽기 전용 필드이다.'
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/shardInfo:
- da9139376e304686: 이 목록에 적용된 샤드 셀렉터이다. 목록이 요청의 샤드 셀렉터로 필터링된, 전체 컬렉션의 부분 집합이면 이 필드가 설정된다. 클라이언트가 어떤 샤드를 받았는지 확인하고 여러 샤드에 대한 응답을 병합할 수 있도록 셀렉터를 되돌려 보낸다. 클라이언트는 한 샤드에 대한 응답을 컬렉션 전체의 표현으로 캐시해서는 안 된다.
- 0b14c4e141a6521f: '`ShardedListAndWatch` 기능 게이트(알파)가 필요하다.'
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry:
- 7810116f66422ce7: ManagedFieldsEntry는 워크플로우 ID, 필드의 집합, 그리고 그 집합이 적용되는 리소스의 그룹 버전으로 이루어진다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/apiVersion:
- 452c0a1fa7e977f1: 필드의 집합이 적용되는 이 리소스의 버전이다.
  520c80c4f94bd123: 형식은 최상위 `apiVersion` 필드와 마찬가지로 `group/version`이다.
  d098c5999ff61bd6: 필드의 집합은 자동으로 변환할 수 없으므로 그 버전을 추적해야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsType:
- f442f8d61cc1d63c: 필드의 여러 형식과 버전을 구별하는 판별자이다.
  ac1b542a8aa629e4: 현재 가능한 값은 `FieldsV1`뿐이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsV1:
- 7505756fba1ab657: FieldsV1 타입이 설명하는 JSON 형식의 첫 번째 버전으로 나타낸 필드이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/manager:
- 220299764b14e292: 이 필드를 관리하는 워크플로우의 식별자이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/operation:
- 7c798d175011a4ea: 이 ManagedFieldsEntry를 생성하게 한 작업의 타입이다.
  d5e4306d4cfcfe2b: 유효한 값은 `Apply`와 `Update`뿐이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/subresource:
- 491dc6caa3fa4d31: 오브젝트를 업데이트하는 데 사용된 하위 리소스의 이름이며, 주 리소스를 사용한 경우에는 빈 문자열이다.
  2fe01e8799162a5a: 이 값은 필드 관리자의 이름이 같더라도 필드 관리자를 서로 구별한다.
  47daf47d2bd3cdad: 예를 들어 상태 업데이트는 필드 관리자의 이름이 같은 일반 업데이트와 구별된다.
  e8b85ecd42c56653: '참고: `apiVersion`은 `subresource`와 관련이 없으며 항상 주 리소스의 버전이다.'
io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/time:
- e6790c19434e740c: ManagedFieldsEntry가 추가된 시각이다.
  da762669818c545f: 필드가 추가되거나, 필드 관리자가 자신이 소유한 필드의 값을 변경하거나, 필드 관리자가 필드를 제거하는 경우에도 이 시각이 업데이트된다.
  fe70af989f726122: 다른 필드 관리자가 필드를 넘겨받아 이 항목이 그 필드를 잃은 경우에는 업데이트되지 않는다.
io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime:
- 1901fd4f7beefe17: MicroTime은 마이크로초 단위의 정밀도를 가진 Time이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta:
- 1c2a0bf19e6f99b5: ObjectMeta는 저장되는 모든 리소스에 있어야 하는 메타데이터이다. 저장되는 리소스에는 사용자가 생성해야 하는 모든 오브젝트가 포함된다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/annotations:
- ce45d0d964c72f5e: '리소스와 함께 저장되는, 키와 값의 구조화되지 않은 맵이다. 외부 도구가 임의의 메타데이터를 저장하고 가져오기 위해 설정할 수 있다. 어노테이션은 쿼리할 수 없다. 오브젝트를 수정할 때 어노테이션을 보존해야 한다. 자세한 정보: [어노테이션](https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/creationTimestamp:
- 47a0fe666e49150a: 이 오브젝트가 생성된 서버 시각이며, RFC 3339 형식의 UTC로 나타낸다. 서로 다른 작업 사이에서는 타임스탬프가 선후 관계(happens-before) 순서로 설정된다고 보장되지 않는다. 클라이언트는 이 값을 설정해서는 안 된다.
- 72e6a55bde6b93f9: 시스템이 설정한다.
  4ba557a3c1153c36: 읽기 전용이다.
  53fff2ed957aedd5: 목록에서는 null이다.
  db3d2018618fa3ab: '자세한 정보: [API 규약: 메타데이터](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionGracePeriodSeconds:
- c804b9f3439b9782: 이 오브젝트가 시스템에서 제거되기 전에 정상적으로 종료될 수 있는 시간(초)이다.
  0e50a4de3cf9bbd4: '`deletionTimestamp`도 설정된 경우에만 설정된다.'
  67568f86db4e0da6: 값은 줄일 수만 있다.
  44eae1a4ab9b9038: 읽기 전용이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionTimestamp:
- 326b823dc4e4b280: 이 리소스가 삭제될 날짜와 시각이며, RFC 3339 형식으로 나타낸다. 사용자가 정상(graceful) 삭제를 요청하면 서버가 이 필드를 설정하며, 클라이언트는 이 필드를 직접 설정할 수 없다. 이 필드가 설정되어 있지 않으면 오브젝트에 대해 정상 삭제가 요청되지 않은 것이다. 이 시각이 지나고 `finalizers` 목록이 비면 리소스가 삭제되며, 리소스 목록에 더 이상 나타나지 않고 이름으로 접근할 수도 없다고 보면 된다. `finalizers`에 항목이 들어 있는 동안에는 삭제가 차단된다. 값이 설정된 뒤에는 설정을 해제하거나 더 먼 미래로 옮겨서는 안 된다. 그러나 더 이른 시각으로 앞당길 수는 있으며, 이 시각 전에 리소스가 삭제될 수도 있다. 예를 들어 사용자가 30초 뒤에 파드를 삭제하도록 요청할 수 있다. 그러면 kubelet은 파드의 컨테이너에 정상 종료 신호를 보낸다. 그 30초가 지나면 kubelet은 컨테이너에 강제 종료 신호(SIGKILL)를 보낸다. 정리가 끝나면 kubelet은 API에서 파드를 제거한다. 네트워크가 분할된 경우, 관리자나 자동화된 프로세스가 리소스가 완전히 종료되었다고 판단할 수 있을 때까지 이 오브젝트가 이 시각 이후에도 남아 있을 수 있다.
- 636d49cc80c5bb6d: 정상 삭제가 요청되면 시스템이 설정한다.
  b84ccc96af068801: 읽기 전용이다.
  5c35871d35000f3d: '자세한 정보: [API 규약: 메타데이터](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/finalizers:
- 1170fcd0a22dc7f2: 이 오브젝트의 파이널라이저이다. 오브젝트가 레지스트리에서 삭제되기 전에 목록이 비어 있어야 한다. 각 항목은 그 항목을 제거할 책임이 있는 컴포넌트를 식별한다. `deletionTimestamp`가 설정되어 있으면 목록에 항목을 추가할 수 없으며, 항목을 제거할 수만 있다. 파이널라이저는 어떤 순서로든 처리하고 제거할 수 있다. 순서를 강제하면 파이널라이저가 멈춘 채 진행되지 않을 위험이 상당하므로 순서는 강제되지 않는다. 이 필드는 공유되므로, 권한이 있는 행위자는 누구나 순서를 변경할 수 있다. 목록을 순서대로 처리한다면, 첫 번째 파이널라이저를 담당하는 컴포넌트가 뒤에 있는 파이널라이저를 담당하는 컴포넌트가 내는 신호(필드 값, 외부 시스템 또는 다른 신호)를 기다릴 수 있다. 그 결과 교착 상태가 된다. 순서를 강제하지 않으면 파이널라이저들이 서로 순서를 합의할 수 있으며, 목록의 순서가 바뀌어도 지장이 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generateName:
- 81288a62522d4226: 오직 `name`이 제공되지 않은 경우에만 서버가 고유한 이름을 생성하는 데 사용하는 선택적 접두사이다. 이 접두사가 사용되면 클라이언트는 자신이 전달한 이름과 다른 이름을 돌려받는다. 서버는 이 값에 고유한 접미사도 결합한다. 검증 규칙은 `name`과 같다. 서버에서 값을 고유하게 만드는 데 필요한 접미사의 길이만큼 이 값이 짧아질 수 있다.
- 801f8e3124f019ec: 이 필드가 지정되고 생성된 이름이 이미 존재하면 서버는 409 오류를 반환한다.
- 506297ad697d7623: '`name`이 지정되면 이 필드는 적용되지 않는다.'
  12d29cb48c529c0a: '자세한 정보: [API 규약: 멱등성](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#idempotency)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generation:
- 0be9c95b6c8c4dc0: 의도한 상태의 특정 세대를 나타내는 시퀀스 번호이다.
  797914e057aca6af: 시스템이 설정한다.
  606e8257cd482b8e: 읽기 전용이다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/labels:
- 2c15101812bbd047: 오브젝트를 정리하고 분류하는(범위를 정하고 선택하는) 데 사용할 수 있는, 문자열 키와 값의 맵이다.
  757a17dd58997cf9: 레플리케이션 컨트롤러와 서비스의 셀렉터가 이 레이블을 매칭에 사용할 수 있다.
  8de5259e521363b0: '자세한 정보: [레이블](https://kubernetes.io/docs/concepts/overview/working-with-objects/labels)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/managedFields:
- 1a1358d8ceebbb3b: 워크플로우가 관리하는 필드의 집합이며, 워크플로우 ID와 버전마다 항목이 하나씩 있다.
  71c8304c525fc315: 이 목록은 주로 내부 용도로 쓰이며, 사용자는 일반적으로 이를 설정하거나 이해할 필요가 없다.
  c6c5303e3f47bf7a: 워크플로우는 사용자의 이름, 컨트롤러의 이름, 또는 `ci-cd` 같은 특정 적용 경로의 이름일 수 있다.
  32dec3a8d34ef444: 필드의 집합은 항상 워크플로우가 오브젝트를 수정할 때 사용한 버전으로 되어 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/name:
- 8f61304c3b4a4972: '오브젝트의 이름이며, 네임스페이스 안에서 고유해야 한다. 리소스를 생성할 때 필수이다. 그러나 일부 리소스에서는 클라이언트가 적합한 이름을 자동으로 생성하도록 요청할 수 있다. 이름의 주된 목적은 멱등적인 생성과 구성의 정의이다. 업데이트할 수 없다. 자세한 정보: [오브젝트 이름](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/namespace:
- d28430dbcb5a4383: 각 이름이 고유해야 하는 공간이다.
  e5900ef0fbeb0477: 빈 값은 네임스페이스 `default`와 동등하며, 정규 형식은 `default`이다.
  4455ad1af929dcde: 모든 오브젝트가 네임스페이스에 속해야 하는 것은 아니며, 그렇지 않은 오브젝트에서는 이 필드가 비어 있다.
- 3f413211404575bd: 값은 DNS_LABEL이어야 한다.
  20cf6c5d764078c6: 업데이트할 수 없다.
  13dfddd6a8fb96d3: '자세한 정보: [네임스페이스](https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/ownerReferences:
- 61a530f22af74176: 이 오브젝트가 의존하는 오브젝트이다.
  e71f28c4507ce08a: 그 오브젝트가 전부 삭제되면 이 오브젝트는 가비지 컬렉션된다.
  95ed5ac60ec2fdb7: 컨트롤러가 이 오브젝트를 관리하면, 목록의 한 항목이 그 컨트롤러를 가리키고 그 항목의 `controller` 필드는 `true`로 설정된다.
  e7ee3dd63dbe0a87: 오브젝트에는 관리 컨트롤러가 둘 이상 있을 수 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/resourceVersion:
- cd2439a0b3eaa8a9: 이 오브젝트의 내부 버전을 나타내며, 클라이언트가 해석할 수 없는 값(opaque)이다. 클라이언트는 이 값을 사용하여 오브젝트가 언제 변경되었는지 판단할 수 있다. 낙관적 동시성, 변경 감지, 그리고 하나 이상의 리소스에 대한 감시 작업에 사용할 수 있다. 이 값은 특정 리소스나 특정 리소스 집합에 대해서만 유효할 수 있다. 클라이언트는 이 값을 해석하지 말고(opaque), 수정하지 않은 채 서버에 다시 전달해야 한다.
- d9aecb98501a4bc4: '시스템이 설정한다. 읽기 전용이다. 클라이언트는 이 값을 해석할 수 없는(opaque) 값으로 다루어야 한다. 자세한 정보: [API 규약: 동시성 제어와 일관성](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency)'
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/uid:
- cf1546897ebe0e4d: 이 오브젝트를 시간과 공간에서 고유하게 식별하는 값이다. 일반적으로 리소스가 성공적으로 생성될 때 서버가 이 값을 생성한다. PUT 작업으로 이 값을 변경하는 것은 허용되지 않는다.
- 72e6a55bde6b93f9: 시스템이 설정한다.
  4ba557a3c1153c36: 읽기 전용이다.
  e78ac5eddb10ae5d: '자세한 정보: [오브젝트 UID](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference:
- 4eb73b0b673dfa4d: OwnerReference에는 소유 오브젝트를 식별하기에 충분한 정보가 들어 있다.
  f43ef992f7067082: 소유 오브젝트는 클러스터 범위이거나 종속 오브젝트의 네임스페이스에 있어야 하므로, 네임스페이스 필드는 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/blockOwnerDeletion:
- b86c3ce4bf4e194d: '이 필드가 `true`이면서 소유자에도 `foregroundDeletion` 파이널라이저가 있으면, 소유자를 키-값 저장소에서 삭제하기 전에 이 참조를 제거해야 한다. 기본값은 `false`이다. 이 필드를 설정하려면 사용자에게 소유자에 대한 `delete` 권한이 필요하다. 이 권한이 없으면 서버는 422(Unprocessable Entity)를 반환한다. 가비지 컬렉터가 이 필드를 사용하고 포그라운드 삭제를 강제하는 방식은 다음을 참고한다: [가비지 컬렉션](https://kubernetes.io/docs/concepts/architecture/garbage-collection/#foreground-deletion).'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/controller:
- 1bee68707ed92b80: '`true`이면 이 참조는 관리 컨트롤러를 가리킨다.'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/name:
- 2595d45e743ed5cc: 참조 대상의 이름이다.
  0e1a265544b5e80f: '자세한 정보: [오브젝트 이름](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names)'
io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/uid:
- 2c3b17a109b002e7: 참조 대상의 UID이다.
  fd0feb57fb50f728: '자세한 정보: [오브젝트 UID](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
io.k8s.apimachinery.pkg.apis.meta.v1.Patch:
- 9ffce6a1015b955f: Patch는 쿠버네티스 PATCH 요청의 본문에 구체적인 이름과 타입을 부여한다.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions:
- adfa92d75d94b681: Preconditions는 작업(업데이트나 삭제 등)을 수행하기 전에 충족해야 하는 조건이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/resourceVersion:
- 5f08f4ae3b34e5ce: 대상에 요구되는 `resourceVersion`이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/uid:
- 0d556868018138df: 대상에 요구되는 UID이다.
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
- 84351232bc2e5177: 요청의 샤드 셀렉터 문자열이다. 클라이언트가 어떤 샤드를 받았는지 확인하고 여러 샤드에 대한 응답을 병합할 수 있도록 이 문자열을 되돌려 보낸다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status:
- 925fac8c3fedfb56: Status는 다른 오브젝트를 반환하지 않는 호출의 반환값이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/code:
- 3a41eb964e56bb33: 이 상태에 대해 제안되는 HTTP 반환 코드이며, 설정된 코드가 없으면 0이다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/details:
- fd129477a3993459: 이유에 대한 추가 데이터이다. 이유마다 고유한 세부 정보가 정의될 수 있다. 이 필드는 선택 사항이다. 반환되는 데이터에 대해서는 이유 타입이 정의하는 스키마만 보장된다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/reason:
- 53ec32defcf828b9: 이 작업의 상태가 `Failure`인 이유를 나타내는, 기계가 읽을 수 있는 텍스트이다.
  635e207743f4ee8a: 값이 비어 있으면 관련 정보가 없다.
  f1db838eb7d34e31: 이유는 HTTP 상태 코드를 대체하지는 않으며, 그 뜻을 더 명확히 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.Status/status:
- c66b651f32700d79: '작업의 상태이며, `Success` 또는 `Failure`이다. 자세한 정보: [API 규약: 명세와 상태](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause:
- df80e4ee6d438dcf: StatusCause는 Status가 보고하는 실패에 대해 더 많은 정보를 제공하며, 오류가 여러 개인 경우에도 쓰인다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/field:
- 99026cc47f2a7833: 리소스에서 이 오류를 일으킨 필드이며, JSON 직렬화에서 쓰는 이름으로 나타낸다.
  36f7cf1fae7def30: 이름에는 중첩된 속성을 나타내는 점(.) 표기와 접미사 표기가 포함될 수 있다.
  90251239873ecb7d: 배열의 인덱스는 0부터 시작한다.
  3f97e212a44d6b33: 한 필드에 오류가 둘 이상 있을 수 있으므로 원인의 배열에는 같은 필드가 여러 번 포함될 수 있다.
  0f640d053b93a35e: 이 필드는 선택 사항이다.
- 1ccd8be7b6b7b788: '`name`: 현재 리소스의 `name` 필드이다.'
- 155983a4825ecac2: '`items[0].name`: 배열 `items`의 첫 번째 항목에 있는 `name` 필드이다.'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/message:
- d3085c1b5cddc8f3: 오류의 원인을 설명하는, 사람이 읽을 수 있는 텍스트이다.
  c13c51bacb49b025: 변경하지 않고 그대로 독자에게 보여 줄 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/reason:
- bc4841b3e6ca7434: 오류의 원인을 설명하는, 기계가 읽을 수 있는 텍스트이다.
  a6d3c1a9557a811a: 값이 비어 있으면 관련 정보가 없다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails:
- 530c7f96c40b5ae9: StatusDetails에는 응답을 더 자세히 설명하기 위해 서버가 설정할 수 있는 추가 속성이 들어 있다. 어떤 속성이 설정되는지는 Status의 `reason` 필드가 정의한다. 필드가 해당 속성에 대해 정의된 타입과 일치하지 않으면 클라이언트는 그 필드를 무시해야 한다. 모든 속성에 대해 클라이언트는 속성이 비어 있거나, 유효하지 않거나, 충분히 정의되지 않았을 수 있다고 가정해야 한다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/causes:
- c8cc8f912ae5fd8c: Status의 `reason`이 나타내는 실패에 대한 추가 세부 정보이다.
  4d87f4185f759da6: 모든 `reason`이 세부 원인을 제공하는 것은 아니다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/group:
- e26fefadb8f737a0: Status의 `reason`이 가리키는 리소스의 그룹이다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/kind:
- 334fcaf5d26def2b: Status의 `reason`이 가리키는 리소스의 종류이다.
  9d5e789cc38e870a: 일부 작업에서는 요청된 리소스의 종류와 다를 수 있다.
  02f0cfac914c37c6: '자세한 정보: [API 규약: 타입과 종류](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/name:
- c2ff784304aa6813: 이름이 하나로 정해지는 경우, Status의 `reason`이 가리키는 리소스의 이름이다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/retryAfterSeconds:
- cb4415e574bdbc0c: 지정된 경우, 작업을 다시 시도하기까지 기다릴 시간(초)이다. 일부 오류는 클라이언트가 다른 조치를 취해야 함을 나타낼 수 있다. 그러한 오류에서 이 필드는 그 조치를 취하기 전에 기다릴 시간을 나타낼 수 있다.
io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/uid:
- af3ce1f4f67615b1: '리소스가 하나로 정해지는 경우, 그 리소스의 UID이다. 자세한 정보: [오브젝트 UID](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
io.k8s.apimachinery.pkg.apis.meta.v1.Time:
- 531426058e629825: Time은 YAML과 JSON으로 올바르게 마샬링되는 `time.Time`의 래퍼이다.
  e8bb3782f56c4ca4: '`time` 패키지의 여러 팩토리 메서드에 대한 래퍼가 있다.'
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent:
- ae550bd77685abef: WatchEvent는 감시되는 리소스에서 발생한 단일 이벤트이다.
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent/object:
- bef6ae06f99fdd20: '오브젝트는 이벤트의 타입에 따라 달라진다:'
- 71851d93a98b0f5a: '`ADDED` 또는 `MODIFIED`: 오브젝트의 새로운 상태이다.'
- b4a43b1b284e11a9: '`DELETED`: 삭제되기 직전의 오브젝트 상태이다.'
- de3611f3f48b8acf: '`ERROR`: Status를 권장한다. 상황에 따라 다른 타입이 적합할 수도 있다.'
io.k8s.apimachinery.pkg.runtime.RawExtension:
- 2bddc53999875be4: RawExtension은 외부 버전으로 된 확장(extension)을 담는다.
- d3ec8a96e24cd42a: RawExtension을 사용하려면 버전이 있는 외부 구조체에 RawExtension 타입의 필드를 선언하고, 내부 구조체에 Object 타입의 필드를 선언한다.
  94efe377a476c426: 여러 플러그인 타입도 등록해야 한다.
- f6b9b398cb1e1b0a: '내부 패키지:'
- 4a069552b57958fd: '외부 패키지:'
- 89a0f4c6eba7a03b: '전송되는 JSON은 다음과 같다:'
- 7a30ba6c3ae3bd4d: '오브젝트가 디코딩될 때 직렬화된 데이터는 먼저 JSON 또는 YAML에서 외부 구조체로 언마샬링된다. 이때 원시 JSON은 언팩되지 않고 그대로 저장된다. 다음으로 `pkg/conversion`을 사용하여 외부 구조체가 내부 구조체로 복사된다. runtime 패키지의 `DefaultScheme`에 설치된 변환 함수가 RawExtension에서 JSON을 언팩하고, 올바른 오브젝트 타입으로 바꾸어 Object에 저장한다. (TODO: 오브젝트의 타입을 알 수 없으면 `runtime.Unknown` 오브젝트가 생성되어 저장된다.)'
io.k8s.apimachinery.pkg.util.intstr.IntOrString:
- 8098a7ebb11362bf: IntOrString은 int32 또는 문자열을 담을 수 있는 타입이다.
  dc4dd85d4c189e4c: JSON이나 YAML로 마샬링하고 언마샬링할 때 내부 타입을 내보내거나 받아들인다.
  ab1f8095c3ce1699: 따라서 예를 들어 이름이나 숫자를 받는 JSON 필드를 만들 수 있다.
io.k8s.apimachinery.pkg.version.Info:
- 5673c7cc23843d80: Info는 버전 정보를 배포하려는 형태로 담는다.
io.k8s.apimachinery.pkg.version.Info/emulationMajor:
- e8fb51728574c153: 에뮬레이션 버전의 메이저 버전이다.
io.k8s.apimachinery.pkg.version.Info/emulationMinor:
- 6d784d68de4d3ab7: 에뮬레이션 버전의 마이너 버전이다.
io.k8s.apimachinery.pkg.version.Info/major:
- 1175e2dcc4f40722: 바이너리 버전의 메이저 버전이다.
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMajor:
- 618b0a5f215da555: 최소 호환 버전의 메이저 버전이다.
io.k8s.apimachinery.pkg.version.Info/minCompatibilityMinor:
- 64b249b9747aaf13: 최소 호환 버전의 마이너 버전이다.
io.k8s.apimachinery.pkg.version.Info/minor:
- 3d5c47df62f4b98c: 바이너리 버전의 마이너 버전이다.
operations/getAdmissionregistrationAPIGroup:
- 2ec2c6ba17dcf08f: 그룹의 정보를 조회한다.
operations/getCodeVersion:
- 11026bfae964c909: 이 서버의 버전 정보를 조회한다.
operations/getCoreAPIVersions:
- 5e00f5205e2acd25: 사용 가능한 API 버전을 조회한다.
operations/getCoreV1APIResources:
- 755d237d30af6e83: 사용 가능한 리소스를 조회한다.
operations/getServiceAccountIssuerOpenIDConfiguration:
- 0105ae6efa2ac4ea: OIDC 디스커버리 문서라고도 하는, 서비스 어카운트 발급자의 OpenID 구성을 조회한다.
operations/getServiceAccountIssuerOpenIDKeyset:
- 16c720781c3ac512: 서비스 어카운트 발급자의 OpenID JSON Web Key Set(토큰 검증용 공개 키 포함)을 조회한다.
operations/watchCoreV1ConfigMapListForAllNamespaces:
- 87bc57cf926680cd: '사용 중단: 대신 목록 작업에 `watch` 파라미터를 사용한다.'
operations/watchCoreV1NamespacedConfigMap:
- 2f655ad2124c90b6: '사용 중단: 대신 목록 작업에 `watch` 파라미터를 사용하고, `fieldSelector` 파라미터로 항목 하나만 필터링한다.'
parameters/allowWatchBookmarks:
- 4b2350406319dcc3: '`BOOKMARK` 타입의 감시 이벤트를 요청한다. 북마크를 구현하지 않은 서버는 이 플래그를 무시할 수 있다. 북마크는 서버의 재량에 따라 전송된다. 클라이언트는 북마크가 특정 간격으로 반환된다고 가정해서는 안 되며, 서버가 세션 중에 `BOOKMARK` 이벤트를 하나라도 보낸다고 가정해서는 안 된다. 감시 요청이 아니면 이 파라미터는 무시된다.'
parameters/command:
- 6b262e914def2eca: 실행할 원격 명령이며, argv 배열이다. 셸 안에서 실행되지 않는다.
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
- 6c3914e56ddb8295: 서버에서 목록의 결과를 더 가져오려면 이 토큰을 설정한다. 토큰의 값은 서버가 정의한다. 따라서 클라이언트는 이전 쿼리 결과의 값만 사용할 수 있으며, `continue`를 제외한 모든 쿼리 파라미터가 그 쿼리의 파라미터와 동일해야 한다. 서버는 인식하지 못하는 값을 거부할 수 있다. 값은 만료되거나(일반적으로 5분에서 15분 뒤) 서버의 구성이 변경되어 유효하지 않게 될 수 있다. 그러면 서버는 410 ResourceExpired 오류와 `continue` 토큰으로 응답한다. 일관된 목록이 필요한 클라이언트는 `continue` 없이 목록 조회를 처음부터 다시 시작해야 한다. 그 밖의 클라이언트는 410 오류의 토큰으로 목록 요청을 보낼 수 있다. 그러면 서버는 다음 키에서 시작하지만 최신 스냅샷에서 가져온 목록으로 응답한다. 이 목록은 이전 목록 결과와 일관되지 않으며, 첫 번째 목록 요청 이후에 생성, 수정 또는 삭제된 오브젝트도 키가 "다음 키" 뒤에 오는 한 포함된다.
- 44e2718bee6c7bf3: '`watch`가 `true`이면 이 파라미터는 지원되지 않는다.'
  7eb7f0ecc68b76f3: 클라이언트는 서버가 반환한 마지막 `resourceVersion`부터 수정 사항을 하나도 놓치지 않고 감시를 시작할 수 있다.
parameters/fieldManager:
- 597d2ef2247a37d5: 이 변경을 수행하는 행위자 또는 엔터티의 이름이다.
  b3d40c2b12ec14b7: '값은 128자 이하여야 하며 출력 가능한 문자만 포함해야 한다(출력 가능한 문자의 정의: https://golang.org/pkg/unicode/#IsPrint).'
parameters/fieldManager.patch:
- aa56f0f36d8ea4a0: '이 변경을 수행하는 행위자 또는 엔터티의 이름이다. 값은 128자 이하여야 하며 출력 가능한 문자만 포함해야 한다(출력 가능한 문자의 정의: https://golang.org/pkg/unicode/#IsPrint). 적용 요청(`application/apply-patch`)에는 필수이다. 다른 타입의 패치(`JsonPatch`, `MergePatch`, `StrategicMergePatch`)에서는 선택 사항이다.'
parameters/fieldSelector:
- efa2de78bfef0a35: 필드가 이 셀렉터와 일치하는 오브젝트로 목록을 제한한다.
  20bd7bcc9ebf5fe5: 기본적으로 모든 오브젝트가 반환된다.
parameters/fieldValidation:
- 4243e7ed6d537c13: 요청(POST, PUT 또는 PATCH)의 오브젝트에 알 수 없는 필드나 중복된 필드가 들어 있을 때 서버가 이를 처리하는 방법이다.
  ed4dbf58fc45da67: '허용 값:'
- 2d73cabc83f3de9c: '`Ignore`: 알 수 없는 필드는 무시되고 오브젝트에서 경고 없이 제거된다. 중복된 필드 가운데 디코더가 마지막으로 읽은 필드를 제외한 나머지는 모두 무시된다. v1.23 미만 버전의 기본값이다.'
- ac8cbf5dd741c011: '`Warn`: 서버는 오브젝트에서 제거하는 알 수 없는 필드마다, 그리고 중복된 필드마다 표준 경고 응답 헤더로 경고를 보낸다. 다른 오류가 없으면 요청은 그대로 성공한다. 중복된 필드 가운데 마지막 필드만 저장된다. v1.23 이상 버전의 기본값이다.'
- 01187b7fbed7000b: '`Strict`: 제거될 알 수 없는 필드가 하나라도 있거나 중복된 필드가 있으면 요청은 BadRequest 오류로 실패한다.'
  5c694a25546242e6: 오류에는 서버가 발견한 알 수 없는 필드와 중복된 필드가 모두 포함된다.
parameters/follow:
- b03d498492484e96: 파드의 로그 스트림을 계속 받는다.
  b0d1a21fbaf8c335: 기본값은 `false`이다.
parameters/force:
- 166323e0672bcd3b: 적용 요청을 강제하여, 다른 사람이 소유한 충돌하는 필드를 사용자가 다시 획득하게 한다. 적용 요청이 아닌 패치 요청에서는 이 플래그를 설정해서는 안 된다.
parameters/insecureSkipTLSVerifyBackend:
- 37d0d6cf29120424: API 서버가 연결하는 백엔드의 서빙 인증서가 유효한지 확인하지 않도록 한다.
  8c23e8dc9e8082e6: 그러면 API 서버와 백엔드 사이의 HTTPS 연결이 안전하지 않게 된다.
  3eca0adca4d5736f: 즉, API 서버는 받은 로그 데이터가 실제 kubelet에서 온 것인지 검증할 수 없다.
  222d94d7454e21db: 'kubelet이 API 서버의 TLS 자격 증명을 검증하도록 구성되어 있다면, 실제 kubelet과의 연결이 중간자 공격에 취약해진다는 뜻은 아니다(예: 공격자는 실제 kubelet에서 오는 로그 데이터를 가로챌 수 없다).'
parameters/labelSelector:
- 9511180b894352c8: 레이블이 이 셀렉터와 일치하는 오브젝트로 목록을 제한한다.
  69e8dc62ce558b1c: 기본적으로 모든 오브젝트가 반환된다.
parameters/limit:
- 89ce6e89181107d6: 목록 호출이 반환하는 항목의 최대 개수이다. 항목이 더 있으면 서버는 목록 메타데이터에 `continue`를 설정한다. 이 값을 동일한 최초 쿼리와 함께 사용하면 다음 결과 집합을 가져올 수 있다. 요청된 오브젝트가 모두 걸러지면 목록에는 한도보다 적은 항목이 들어 있거나 항목이 하나도 없을 수 있다. 결과가 더 있는지 판단하려면 클라이언트는 `continue`의 존재 여부만 사용해야 한다. `limit`이 지정되고 `continue`가 비어 있으면 클라이언트는 결과가 더 이상 없다고 가정할 수 있다. 서버는 `limit`을 지원하지 않기로 선택할 수 있으며, 이 경우 모든 결과를 반환한다. `watch`가 `true`이면 이 파라미터는 지원되지 않는다.
- 855cf1dbf3eb10ce: 서버는 `continue`로 반환되는 오브젝트가 한도 없는 단일 목록 호출이 반환하는 오브젝트와 동일함을 보장한다. 이후의 이어지는 요청에는 첫 번째 요청을 보낸 뒤에 생성, 수정 또는 삭제된 오브젝트가 포함되지 않는다. 이를 일관된 스냅샷이라고 부르기도 한다. 따라서 `limit`을 사용하여 매우 큰 결과를 더 작은 청크로 받는 클라이언트는 해당하는 오브젝트를 모두 받는다고 확신할 수 있다. 목록을 청크로 가져오는 동안 오브젝트가 업데이트되면, 서버는 첫 번째 목록 결과가 계산될 때 있었던 버전을 반환한다.
parameters/limitBytes:
- e49471725beaef1e: 설정된 경우, 로그 출력을 끝내기 전에 서버에서 읽을 바이트 수이다.
  70abd956f19599ae: 로그의 마지막 줄이 완전하게 표시되지 않을 수 있으며, 지정한 한도보다 조금 많거나 적게 반환될 수 있다.
parameters/logpath:
- 82b18f4f5003bce1: 로그의 경로이다.
parameters/name.APIService:
- f53232d2bdcb05f2: '{kind}의 이름이다.'
parameters/namespace:
- a28501bd2b90e34d: 오브젝트 이름과 인가의 범위이며, 예를 들어 팀이나 프로젝트 단위로 쓰인다.
parameters/path:
- 3c56514799c75001: 리소스의 경로이다.
parameters/path.nodes:
- 524ad097a6690efb: 노드에 대한 현재 프록시 요청에 사용할 URL 경로이다.
parameters/path.pods:
- 7723955ccffa6373: 파드에 대한 현재 프록시 요청에 사용할 URL 경로이다.
parameters/path.services:
- e3046f3234a77bfd: 서비스에 대한 현재 프록시 요청에 사용할 서비스 엔드포인트, 접미사, 파라미터가 들어 있는 URL의 일부이다. 예를 들어 전체 요청 URL이 `http://localhost/api/v1/namespaces/kube-system/services/elasticsearch-logging/_search?q=user:kimchy`이면 경로는 `_search?q=user:kimchy`이다.
parameters/ports:
- 07d4671a5a22eb5c: 포워딩할 포트의 목록이다. WebSockets 사용 시 필수이다.
parameters/pretty:
- a5aa85a43153e12a: '`true`이면 출력을 읽기 좋은 형식으로 표시한다.'
  d08584f4c3eb05a7: 기본값은 `false`이지만, 사용자 에이전트가 브라우저나 커맨드라인 HTTP 도구(curl과 wget)를 나타내는 경우는 예외이다.
parameters/previous:
- df0c8e6aef910e67: 이전에 종료된 컨테이너의 로그를 반환한다.
  bc76b0e34f11adb6: 기본값은 `false`이다.
parameters/resourceVersion:
- 95ad8caa423ba69d: 요청을 처리하는 데 쓸 수 있는 리소스 버전을 제한한다.
  febb4ad074a0cd80: '자세한 정보: [리소스 버전](https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions)'
- 3c53b58be2b0e709: 기본적으로 설정되지 않는다.
parameters/resourceVersionMatch:
- ebe2e406cc46b515: '목록 호출에 `resourceVersion`을 적용하는 방법이다. `resourceVersion`을 설정하는 목록 호출에는 이 파라미터도 설정하는 것을 적극 권장한다. 자세한 정보: [리소스 버전](https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions)'
parameters/sendInitialEvents:
- 61a9d07f40fa7320: '`sendInitialEvents=true`는 `watch=true`와 함께 사용할 수 있다.'
  f1a6533d9d378e8c: 이 경우 감시 스트림은 컬렉션에 있는 오브젝트의 현재 상태를 보여 주는 합성 이벤트로 시작한다.
  7135f9d668f5c6bb: 컬렉션의 오브젝트에 대한 합성 이벤트가 모두 전송된 뒤에 합성 `BOOKMARK` 이벤트가 전송된다.
  ddc57cfd1ddcd4ba: '이 이벤트는 오브젝트 집합에 해당하는 ResourceVersion(RV)을 보고하며, 어노테이션 `"k8s.io/initial-events-end": "true"`를 담고 있다.'
  4e7c11b49e2700fb: 그런 다음 감시 스트림은 평소와 같이 계속되어, 감시되는 오브젝트의 변경(RV 이후)에 대한 감시 이벤트를 보낸다.
- dadf4894c5d5aacb: '`sendInitialEvents`를 설정하면 `resourceVersionMatch`도 설정해야 한다.'
  78f3804be4f0cc79: '그러면 감시 요청의 의미는 다음과 같다:'
- adae7b2b8a9ba049: '`resourceVersionMatch`가 `NotOlderThan`인 경우: 데이터는 적어도 요청에 지정된 `resourceVersion`만큼 새로워야 한다. 북마크 이벤트는 상태가 적어도 요청에 지정된 값만큼 최신인 `resourceVersion`으로 동기화되면 전송된다. `resourceVersion`이 설정되어 있지 않으면 이는 "일관된 읽기"를 의미하며, 북마크 이벤트는 상태가 요청 처리의 시작보다 이르지 않은 시점으로 동기화되면 전송된다.'
- b6f86aac39fcd4e3: '`resourceVersionMatch`가 그 밖의 값이거나 설정되지 않은 경우: Invalid 오류가 반환된다.'
- 68eb360a485caa82: 기본값은 `resourceVersion=""` 및 `resourceVersion="0"`이면 `true`이고(하위 호환성을 위해), 그 밖의 경우에는 `false`이다.
parameters/shardSelector:
- ad09f245f68ab253: CEL 기반 샤드 셀렉터 표현식이 선택하는 오브젝트로 목록을 제한한다.
  4f3b6c630989123b: '이 표현식은 `||`(논리 OR)로 결합된 `shardRange()` 함수를 사용하여 하나 이상의 해시 범위를 지정한다:'
- 92186b00a2c2bba0: '필드 경로는 CEL 구문을 사용하며 오브젝트를 루트로 한다(예: `object.metadata.uid`). 필드 경로는 `fieldSelector`의 형식(`metadata.uid`)을 사용하지 않는다. 현재 지원되는 경로는 다음과 같다:'
- 2ef5eb26439be4fb: '`object.metadata.uid`'
- 0f9a77ceeeecd243: '`object.metadata.namespace`'
- 67611c4c42e8dbac: 해시 범위의 두 경계인 hexStart와 hexEnd는 작은따옴표로 묶고 접두사 `0x`를 붙인 CEL 문자열 리터럴이다. hexStart는 해시 공간(64비트 FNV-1a)의 하한(포함)이고 hexEnd는 상한(제외)이다. 해시의 전체 범위는 `[0x0, 0x10000000000000000)`이며, 제외되는 상한은 2의 64제곱(2^64)과 같다.
parameters/sinceSeconds:
- 19284f4b7e61e913: 현재 시각으로부터 몇 초 전의 로그부터 표시할지를 나타낸다.
  b3f7397fb33db58a: 이 시점이 파드가 시작된 시각보다 앞서면 파드 시작 이후의 로그만 반환된다.
  7440f11fbc419672: 이 시점이 미래이면 로그가 반환되지 않는다.
  889f45f971e4ccfd: '`sinceSeconds`와 `sinceTime` 가운데 하나만 지정할 수 있다.'
parameters/stderr.attach:
- 0bf3abdc8ad69282: '`true`이면 attach 호출에서 stderr를 리디렉션한다.'
  39998bd4a4a47c79: 기본값은 `true`이다.
parameters/stderr.exec:
- 069e47ee8e07ad7d: 이 호출에서 파드의 표준 오류 스트림을 리디렉션한다.
parameters/stdin.attach:
- e1feccb3bbf26ff6: '`true`이면 이 호출에서 파드의 표준 입력 스트림을 리디렉션한다.'
  3fb2e1908659946f: 기본값은 `false`이다.
parameters/stdin.exec:
- 47be0159f499a9db: 이 호출에서 파드의 표준 입력 스트림을 리디렉션한다.
  c86c91a6fbb2b788: 기본값은 `false`이다.
parameters/stdout.attach:
- 30414b4b277052c7: '`true`이면 attach 호출에서 stdout을 리디렉션한다.'
  4a5f0de93a03acee: 기본값은 `true`이다.
parameters/stdout.exec:
- 3f31c5444396b5db: 이 호출에서 파드의 표준 출력 스트림을 리디렉션한다.
parameters/stream:
- 1a703fd5cd024573: 클라이언트에 반환할 컨테이너 로그 스트림을 지정한다.
  818f6b4e72609924: 허용 값은 `All`, `Stdout`, `Stderr`이다.
  7755d8e706e89903: 지정하지 않으면 `All`이 사용되며, stdout과 stderr가 섞여서 반환된다.
  0d412ac7561f1f20: '`tailLines`를 지정하면 `stream`은 nil 또는 `All`로만 설정할 수 있다.'
parameters/tailLines:
- 4ec7747aabc19284: 설정된 경우, 로그의 끝에서부터 표시할 줄 수이다.
  3d799cf6a8a08f7c: 지정하지 않으면 컨테이너 생성 시점이나 `sinceSeconds` 또는 `sinceTime`부터의 로그가 표시된다.
  753b25c06b15a41a: '`tailLines`를 지정하면 `stream`은 nil 또는 `All`로만 설정할 수 있다.'
parameters/timeoutSeconds:
- d5f9e09a614c23b5: 목록 또는 감시 호출의 타임아웃(초)이다.
  132c17f8d24b6ff9: 활동 여부와 관계없이 호출의 지속 시간을 제한한다.
parameters/timestamps:
- ba53b858ab4f1073: '`true`이면 로그 출력의 각 줄 앞에 RFC3339 또는 RFC3339Nano 타임스탬프를 추가한다.'
  bb2a413dd36732aa: 기본값은 `false`이다.
parameters/tty.attach:
- 25f1987aad3f2256: '`true`이면 attach 호출에 TTY가 할당된다.'
  da3482533e123029: 이 값은 컨테이너 런타임에 전달되므로, 컨테이너 런타임이 워커 노드에 TTY를 할당한다.
  7455df3a34d7085e: 기본값은 `false`이다.
parameters/tty.exec:
- de993d7f09535724: '`true`이면 exec 호출에 TTY가 할당된다.'
  cbfc96112190eb1b: 기본값은 `false`이다.
parameters/watch:
- 4b0f7b3c50ac4654: 기술된 리소스를 감시하고 그 변경 사항을 알림 스트림으로 반환한다. 알림은 추가, 업데이트, 제거를 보고한다. `resourceVersion`도 지정한다.
