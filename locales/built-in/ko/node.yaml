# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.node.v1.Overhead:
- d7a72cda9cd740ec: Overhead 구조체는 파드를 실행하는 데 따르는 리소스 오버헤드를 나타낸다.
io.k8s.api.node.v1.Overhead/podFixed:
- adf4319adae7438a: podFixed는 파드를 실행하는 데 따르는 고정 리소스 오버헤드를 나타낸다.
io.k8s.api.node.v1.RuntimeClass:
- 3c81c6b04b852319: RuntimeClass는 클러스터에서 지원되는 컨테이너 런타임의 클래스를 정의한다.
  f05a43e8677766c1: RuntimeClass는 파드의 모든 컨테이너를 어떤 컨테이너 런타임으로 실행할지 결정하는 데 사용된다.
  3a56dd9c8122f1c6: RuntimeClass는 사용자나 클러스터 프로비저너가 수동으로 정의하며 PodSpec에서 참조된다.
  5540b55f442760ee: kubelet은 파드를 실행하기 전에 RuntimeClassName 참조를 해석할 책임이 있다.
  c0d1cc9bb568a263: 자세한 내용은 https://kubernetes.io/docs/concepts/containers/runtime-class/ 문서를 참고한다.
io.k8s.api.node.v1.RuntimeClass/handler:
- 0ff0ced5389275f2: handler는 CRI 구현이 이 클래스의 파드를 처리하는 데 사용할 기반 런타임과 구성을 지정한다.
  e3db03b2bd329e62: 가능한 값은 노드 및 CRI 구성에 따라 다르다.
  4a554af6472ed508: 모든 핸들러를 모든 노드에서 사용할 수 있고, 이름이 같은 핸들러는 모든 노드에서 동등하다고 가정한다.
  666207ebfd35db5b: 예를 들어 "runc"라는 핸들러는 파드의 컨테이너를 실행하는 데 runc OCI 런타임(네이티브 리눅스 컨테이너 사용)을 사용하도록 지정할 수 있다.
  4afa3c38c602a720: Handler는 소문자여야 하고 DNS 레이블(RFC 1123) 요구 사항을 따라야 하며, 변경할 수 없다.
io.k8s.api.node.v1.RuntimeClass/overhead:
- 017b75b179e711fd: overhead는 주어진 RuntimeClass에서 파드를 실행하는 데 따르는 리소스 오버헤드를 나타낸다.
  e054690c21f1c8d8: 자세한 내용은 https://kubernetes.io/docs/concepts/scheduling-eviction/pod-overhead/ 문서를 참고한다.
io.k8s.api.node.v1.RuntimeClass/scheduling:
- 8d4ae2908601c12a: scheduling은 이 RuntimeClass로 실행되는 파드가 이를 지원하는 노드에 스케줄링되도록 보장하는 스케줄링 제약 조건을 담는다.
  d987a2801b421054: scheduling이 nil이면 모든 노드가 이 RuntimeClass를 지원한다고 가정한다.
io.k8s.api.node.v1.Scheduling:
- fad1d0b60c876400: Scheduling은 RuntimeClass를 지원하는 노드에 대한 스케줄링 제약 조건을 지정한다.
io.k8s.api.node.v1.Scheduling/nodeSelector:
- c056afc66d0cde6f: nodeSelector는 이 RuntimeClass를 지원하는 노드에 있어야 하는 레이블을 나열한다.
  eba188a05b75ca79: 이 RuntimeClass를 사용하는 파드는 이 셀렉터와 일치하는 노드에만 스케줄링될 수 있다.
  77c7cb09c13724d9: RuntimeClass의 nodeSelector는 파드의 기존 nodeSelector와 병합된다.
  8b8776f27ea70ceb: 충돌이 하나라도 있으면 파드는 어드미션에서 거부된다.
io.k8s.api.node.v1.Scheduling/tolerations:
- 466a6761856399d4: tolerations는 어드미션 중에 이 RuntimeClass로 실행되는 파드에 (중복은 제외하고) 추가되어, 사실상 파드가 허용하는 노드 집합과 RuntimeClass가 허용하는 노드 집합의 합집합을 만든다.
