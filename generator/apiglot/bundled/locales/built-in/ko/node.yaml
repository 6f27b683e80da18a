# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.node.v1.Overhead:
- 034120d06a395285 A70: 파드를 실행하는 데 따르는 리소스 오버헤드를 나타낸다.
io.k8s.api.node.v1.Overhead/podFixed:
- c5fab95f1bf3365c 3A63: 파드를 실행하는 데 따르는 고정 리소스 오버헤드를 나타낸다.
io.k8s.api.node.v1.RuntimeClass:
- 821685ebbfa0103b A6A56: 런타임클래스(RuntimeClass)는 클러스터에서 지원되는 컨테이너 런타임의 클래스를 정의한다.
  468c7877f42bc4f8 e6a41d89f3337e58 A2A6A72: 런타임클래스는 파드의 모든 컨테이너를 어떤 컨테이너 런타임으로 실행할지 결정하는 데 사용된다.
  77d3d16b6f41ac16 1e29064959a333a7 A6A69A2A3: 런타임클래스는 사용자나 클러스터 프로비저너가 수동으로 정의하며 PodSpec에서 참조한다.
  48df02a4d32041cc ba332736aef88947 A2A34A6A4A31: 파드를 실행하기 전에 RuntimeClassName이 가리키는 런타임클래스를 찾는 일은 Kubelet이 담당한다.
  ccebeec884215220 9b3fbd6c7728aed3 A67: 자세한 내용은 https://kubernetes.io/docs/concepts/containers/runtime-class/ 문서를 참고한다.
io.k8s.api.node.v1.RuntimeClass/handler:
- 3a4caa6877a30c47 59AAA44: CRI 구현체가 이 클래스의 파드를 처리하는 데 사용할 기반 런타임과 구성을 지정한다.
  c8c2b0a33bcee6f9 e546a08dd3229b17 A36AAA13: 가능한 값은 노드 및 CRI 구성에 따라 다르다.
  8834410801a54ba9 d092807718aceeb0 A96: 모든 핸들러를 모든 노드에서 사용할 수 있고, 이름이 같은 핸들러는 모든 노드에서 동등하다고 가정한다.
  4288659c7b9554db 9250bad53f4f5c76 A50AAA18A48: 예를 들어 "runc"라는 핸들러는 파드의 컨테이너를 실행하는 데 runc OCI 런타임(네이티브 리눅스 컨테이너 사용)을 사용하도록 지정할 수 있다.
  6b684b9be1cc92ff 24615e6fed88aa6b A2A33AAAA4AAA26: Handler는 소문자여야 하고 DNS 레이블(RFC 1123) 요구 사항을 따라야 하며, 변경할 수 없다.
io.k8s.api.node.v1.RuntimeClass/overhead:
- 7cc499d218126c67 71A6A4: 해당 런타임클래스로 파드를 실행하는 데 따르는 리소스 오버헤드를 나타낸다.
  5051b9f84b6ee1c3 2e7219bf160dd579 A74: 자세한 내용은 https://kubernetes.io/docs/concepts/scheduling-eviction/pod-overhead/ 문서를 참고한다.
io.k8s.api.node.v1.RuntimeClass/scheduling:
- 32c6ee821b33839b 70A6A36: 이 런타임클래스를 사용하는 파드가 해당 클래스를 지원하는 노드에만 배치되게 하는 스케줄링 제약 조건이다.
  057a1528c207bf2d d9caf3cd09e52ee1 A20A6A36: scheduling이 nil이면 모든 노드가 이 런타임클래스를 지원한다고 가정한다.
io.k8s.api.node.v1.Scheduling:
- c232214d56aba4fb A61A6A4: 런타임클래스를 지원하는 노드에 관한 스케줄링 제약 조건을 지정한다.
io.k8s.api.node.v1.Scheduling/nodeSelector:
- fc71e79e3867f930 4A57A6A4: 이 런타임클래스를 지원하는 노드에 있어야 하는 레이블을 나열한다.
  ada190689b763e5b 699a182dbdd9cb6a A12A6A50: 이 런타임클래스를 사용하는 파드는 이 셀렉터와 일치하는 노드에만 스케줄링될 수 있다.
  632ac0aa8fa2cbb1 205e9e095b047e00 A2A6A8A36A7: 런타임클래스의 nodeSelector는 파드의 기존 nodeSelector와 병합된다.
  68e9a89272922d94 9cf488572414d618 A49: 충돌이 하나라도 있으면 파드는 어드미션에서 거부된다.
io.k8s.api.node.v1.Scheduling/tolerations:
- e819b2a25fa64539 62A6A74A6A4: 이 런타임클래스로 실행되는 파드에 어드미션 과정에서 추가되는 톨러레이션으로(중복은 제외), 결과적으로 파드가 용인하는 노드 집합과 런타임클래스가 용인하는 노드 집합이 합쳐진다.
