# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.events.v1.Event:
- 7fad34821c256a52 A43: 이벤트(Event)는 클러스터 어딘가에서 일어난 일을 보고한다.
  b0242b68d465dc89 762b598ef088e7c7 A43: 일반적으로 시스템의 상태 변화를 나타낸다.
  dba3e4c1edfdfff6 a33aa2c963c6ecd2 A69: 이벤트는 보존 기간이 제한되어 있으며, 트리거와 메시지는 시간이 지나면서 달라질 수 있다.
  3fa2e5ada125ff14 2e07b6044c6f2d35 A56A82A5: 이벤트 소비자는 특정 Reason의 이벤트가 발생하는 시점이 늘 같은 트리거로 결정된다거나 그 Reason의 이벤트가 앞으로도 계속 존재한다고 가정해서는 안 된다.
  4fab2ca458998a86 faad5dea342e56c6 A59: 이벤트는 가능한 범위에서 제공되는 참고용 보조 데이터로 취급해야 한다.
io.k8s.api.events.v1.Event/action:
- 85dc7f4842613eae 61: regarding 오브젝트와 관련하여 수행했거나 실패한 액션이다.
  2ace913714a35e01 7cfb9cfb7bf667d5 A18: 기계가 읽을 수 있는 값이다.
  7519556721061b00 f95cd05a6919c3e6 A27A33: 새 이벤트에서는 이 필드를 비워 둘 수 없으며 길이는 최대 128자이다.
io.k8s.api.events.v1.Event/deprecatedCount:
- dec3177ff84b0f92 10A62A8: core.v1 Event 타입과의 하위 호환성을 위한 필드이며 사용 중단되었다.
io.k8s.api.events.v1.Event/deprecatedFirstTimestamp:
- 53f53116ca805d62 10A4A66A8: core.v1 Event 타입과의 하위 호환성을 위한 필드이며 사용 중단되었다.
io.k8s.api.events.v1.Event/deprecatedLastTimestamp:
- 3dd3df035a15e0f3 10A3A66A8: core.v1 Event 타입과의 하위 호환성을 위한 필드이며 사용 중단되었다.
io.k8s.api.events.v1.Event/deprecatedSource:
- d55c88a82fbb072a 10A63A8: core.v1 Event 타입과의 하위 호환성을 위한 필드이며 사용 중단되었다.
io.k8s.api.events.v1.Event/eventTime:
- c999989783eed94a 5A20A20: 이 이벤트가 처음 관측된 시각이다.
  38f9b77e90ee00b1 70eebe1fc1d5944d A11: 필수이다.
io.k8s.api.events.v1.Event/note:
- fe5a117f0d37f89a 57: 이 작업의 상태를 사람이 읽을 수 있게 쓴 설명이다.
  bdcf0d997151df60 aa766519654e11eb A24A47A: note의 최대 길이는 1kB이지만, 라이브러리는 최대 64kB의 값을 처리할 수 있어야 한다.
io.k8s.api.events.v1.Event/reason:
- d111609b8618cb40 28: 액션을 수행한 이유이다.
  f3526085d18c93be a09e13a0b0fb1ee5 A16: 사람이 읽을 수 있는 값이다.
  0c4bf7de0c1a832b f95cd05a6919c3e6 A27A33: 새 이벤트에서는 이 필드를 비워 둘 수 없으며 길이는 최대 128자이다.
io.k8s.api.events.v1.Event/regarding:
- 3750a9874e157db4 30A11: 이 이벤트의 대상 오브젝트이다.
  a2e664aebf1b8be3 e66b722ba021aa12 A15A36A6A2A19A6A53A6A8: 대개는 이벤트를 보고하는 컨트롤러가 담당하는 오브젝트로, 예를 들어 레플리카셋을 담당하는 ReplicaSetController는 레플리카셋 오브젝트의 변경 사항을 처리하면서 이 이벤트를 발생시킨다.
io.k8s.api.events.v1.Event/related:
- 395418ffadcb566c 56: 더 복잡한 액션에 사용하는 보조 오브젝트이며 선택 사항이다.
  39b2f7485eb367d0 81d1a5a978ba4dd3 A62: 예를 들어 regarding 오브젝트 때문에 related 오브젝트가 생성되거나 삭제되는 경우에 쓰인다.
io.k8s.api.events.v1.Event/reportingController:
- 47ad5e5d1f38370d 9A48A25: '이 이벤트를 발생시킨 컨트롤러의 이름이다(예: `kubernetes.io/kubelet`).'
  acbebd4b41a0acb7 f6f6db7bee5552b9 A27A5: 새 이벤트에서는 이 필드를 비워 둘 수 없다.
io.k8s.api.events.v1.Event/reportingInstance:
- 8818bc26fcd55d4e 9A12AA36: '컨트롤러 인스턴스의 ID이다(예: `kubelet-xyzf`).'
  d2bc2a5fff268a4d f95cd05a6919c3e6 A27A33: 새 이벤트에서는 이 필드를 비워 둘 수 없으며 길이는 최대 128자이다.
io.k8s.api.events.v1.Event/series:
- 39277dea9d6648bf 20A49A4: 이 이벤트가 나타내는 이벤트 시리즈의 데이터이며, 단일 이벤트이면 nil이다.
io.k8s.api.events.v1.Event/type:
- 5cb3c7ca39899bec 24A5A37: 이 이벤트의 타입(Normal, Warning)이며, 앞으로 새 타입이 추가될 수 있다.
  054211bae19091ee 7cfb9cfb7bf667d5 A18: 기계가 읽을 수 있는 값이다.
  443ac3be7b56e020 f6f6db7bee5552b9 A27A5: 새 이벤트에서는 이 필드를 비워 둘 수 없다.
io.k8s.api.events.v1.EventSeries:
- 8ceebe558bfd06f5 A4A87: 이벤트 시리즈, 즉 일정 시간 동안 계속 발생했거나 발생하고 있는 일에 관한 정보를 담는다.
  a990911176b91fb2 061f4e192d6cd772 A18A4A28: EventSeries를 얼마나 자주 업데이트할지는 이벤트 보고자가 정한다.
  99ae6f1d427b5664 f4b2c201b9f11ef6 A148: '"k8s.io/client-go/tools/events/event_broadcaster.go"의 기본 이벤트 보고자를 보면 하트비트 시 이 구조체가 어떻게 업데이트되는지 알 수 있으므로, 보고자를 직접 구현할 때 참고하면 된다.'
io.k8s.api.events.v1.EventSeries/count:
- 5876e91a28690523 65: 마지막 하트비트 시각까지 이 시리즈의 이벤트가 발생한 횟수이다.
io.k8s.api.events.v1.EventSeries/lastObservedTime:
- 4ea0b0c32f628318 4A7A20A43: 마지막 하트비트 전에 시리즈의 마지막 이벤트가 확인된 시각이다.
