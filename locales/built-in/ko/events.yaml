# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.events.v1.Event:
- b60a594891fcbaa8: Event는 클러스터의 어딘가에서 발생한 이벤트에 대한 보고이다.
  2f66b27c973a7efb: 일반적으로 시스템의 어떤 상태 변화를 나타낸다.
  2a4a6f5bba110b72: 이벤트는 보존 기간이 제한되어 있으며, 트리거와 메시지는 시간이 지나면서 바뀔 수 있다.
  3d1111f441a1f8dd: 이벤트를 사용하는 쪽은 주어진 Reason을 가진 이벤트의 발생 시점이 일관된 근본 트리거를 반영한다거나, 그 Reason을 가진 이벤트가 계속 존재한다는 것에 의존해서는 안 된다.
  9148f60c0e63ed87: 이벤트는 최선의 노력(best effort)으로 제공되는 정보성 보조 데이터로 취급해야 한다.
io.k8s.api.events.v1.Event/action:
- 85dc7f4842613eae: action은 regarding 오브젝트와 관련하여 어떤 조치가 취해졌거나 실패했는지 나타낸다.
  f2fba7a43058ba0f: 기계가 읽을 수 있는 값이다.
  7594ee80b80468c6: 이 필드는 새 이벤트에서 비어 있을 수 없으며 최대 128자까지 가능하다.
io.k8s.api.events.v1.Event/deprecatedCount:
- 76ea69e8e1e8c966: deprecatedCount는 core.v1 Event 타입과의 하위 호환성을 보장하는 사용 중단된 필드이다.
io.k8s.api.events.v1.Event/deprecatedFirstTimestamp:
- 3ad82c67387b97e4: deprecatedFirstTimestamp는 core.v1 Event 타입과의 하위 호환성을 보장하는 사용 중단된 필드이다.
io.k8s.api.events.v1.Event/deprecatedLastTimestamp:
- 7bb19d7445cef8f1: deprecatedLastTimestamp는 core.v1 Event 타입과의 하위 호환성을 보장하는 사용 중단된 필드이다.
io.k8s.api.events.v1.Event/deprecatedSource:
- bfbd6427ff1949e4: deprecatedSource는 core.v1 Event 타입과의 하위 호환성을 보장하는 사용 중단된 필드이다.
io.k8s.api.events.v1.Event/eventTime:
- 4d874f649afc9975: eventTime은 이 이벤트가 처음 관측된 시각이다.
  ac91b91358d41fc3: 필수이다.
io.k8s.api.events.v1.Event/note:
- fe5a117f0d37f89a: note는 이 작업의 상태에 대한, 사람이 읽을 수 있는 설명이다.
  efc16aa61894695a: note의 최대 길이는 1kB이지만, 라이브러리는 최대 64kB의 값을 처리할 수 있도록 대비해야 한다.
io.k8s.api.events.v1.Event/reason:
- d111609b8618cb40: reason은 조치가 취해진 이유이다.
  20ad7b06aa1adbca: 사람이 읽을 수 있는 값이다.
  b768b41702aa3de9: 이 필드는 새 이벤트에서 비어 있을 수 없으며 최대 128자까지 가능하다.
io.k8s.api.events.v1.Event/regarding:
- 815dd40cde875f01: regarding은 이 이벤트가 다루는 오브젝트를 담는다. 대부분의 경우 보고하는 컨트롤러가 구현하는 오브젝트이다. 예를 들어 ReplicaSetController는 ReplicaSet을 구현하며, 이 컨트롤러가 ReplicaSet 오브젝트의 어떤 변경에 대해 조치를 취하기 때문에 이 이벤트가 발생한다.
io.k8s.api.events.v1.Event/related:
- 395418ffadcb566c: related는 더 복잡한 조치를 위한 보조 오브젝트이며 선택 사항이다.
  b41513d4a64234e6: 예를 들어 regarding 오브젝트가 related 오브젝트의 생성이나 삭제를 트리거하는 경우이다.
io.k8s.api.events.v1.Event/reportingController:
- fb7777d60fa7d301: 'reportingController는 이 이벤트를 발생시킨 컨트롤러의 이름이다(예: `kubernetes.io/kubelet`).'
  877a15dbb83422f2: 이 필드는 새 이벤트에서 비어 있을 수 없다.
io.k8s.api.events.v1.Event/reportingInstance:
- 5f65f5f7c400c275: 'reportingInstance는 컨트롤러 인스턴스의 ID이다(예: `kubelet-xyzf`).'
  41ceaaa6e00d6064: 이 필드는 새 이벤트에서 비어 있을 수 없으며 최대 128자까지 가능하다.
io.k8s.api.events.v1.Event/series:
- 7c1087bc567b09a0: series는 이 이벤트가 나타내는 이벤트 시리즈에 대한 데이터이며, 단일 이벤트이면 nil이다.
io.k8s.api.events.v1.Event/type:
- f2a7146be8df63fe: type은 이 이벤트의 유형(Normal, Warning)이며, 앞으로 새 유형이 추가될 수 있다.
  af362750976f23ac: 기계가 읽을 수 있는 값이다.
  43741f306b9fe34f: 이 필드는 새 이벤트에서 비어 있을 수 없다.
io.k8s.api.events.v1.EventSeries:
- 06aabcb07077f8a2: EventSeries는 이벤트 시리즈, 즉 일정 시간 동안 계속 일어났거나 일어나고 있는 일에 대한 정보를 담는다.
  c92a1db731c0054b: EventSeries를 얼마나 자주 업데이트할지는 이벤트 보고자에게 달려 있다.
  4ce6287d7f9fde8b: '"k8s.io/client-go/tools/events/event_broadcaster.go"의 기본 이벤트 보고자는 하트비트 시 이 구조체가 어떻게 업데이트되는지 보여 주며, 사용자 정의 보고자 구현의 지침이 될 수 있다.'
io.k8s.api.events.v1.EventSeries/count:
- 5876e91a28690523: count는 마지막 하트비트 시각까지 이 시리즈에서 발생한 횟수이다.
io.k8s.api.events.v1.EventSeries/lastObservedTime:
- 87f7c14b917d21ea: lastObservedTime은 마지막 하트비트 전에 시리즈의 마지막 이벤트가 확인된 시각이다.
