# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.node.v1.Overhead:
- d7a72cda9cd740ec: Структура Overhead представляє накладні витрати ресурсів, повʼязані з роботою пода.
io.k8s.api.node.v1.Overhead/podFixed:
- adf4319adae7438a: podFixed представляє фіксовані накладні витрати ресурсів, повʼязані з роботою пода.
io.k8s.api.node.v1.RuntimeClass:
- 3c81c6b04b852319: RuntimeClass визначає клас середовища виконання контейнерів, що підтримується в кластері.
  f05a43e8677766c1: За RuntimeClass визначається, яке середовище виконання контейнерів використовується для запуску всіх контейнерів пода.
  3a56dd9c8122f1c6: Обʼєкти RuntimeClass вручну визначає користувач або постачальник кластера, а посилання на них указують у PodSpec.
  5540b55f442760ee: kubelet відповідає за розвʼязання посилання RuntimeClassName перед запуском пода.
  c0d1cc9bb568a263: Докладніше див. https://kubernetes.io/docs/concepts/containers/runtime-class/
io.k8s.api.node.v1.RuntimeClass/handler:
- 0ff0ced5389275f2: handler визначає базове середовище виконання й конфігурацію, які реалізація CRI використовуватиме для обробки подів цього класу.
  e3db03b2bd329e62: Можливі значення залежать від конфігурації вузла та CRI.
  4a554af6472ed508: Припускається, що всі обробники доступні на кожному вузлі, а обробники з однаковим іменем рівнозначні на кожному вузлі.
  666207ebfd35db5b: Наприклад, обробник з іменем "runc" може вказувати, що для запуску контейнерів пода використовуватиметься середовище виконання OCI runc (з нативними контейнерами Linux).
  4afa3c38c602a720: Значення Handler має бути в нижньому регістрі й відповідати вимогам до мітки DNS (RFC 1123); воно незмінне.
io.k8s.api.node.v1.RuntimeClass/overhead:
- 017b75b179e711fd: overhead представляє накладні витрати ресурсів, повʼязані з роботою пода, для заданого RuntimeClass.
  e054690c21f1c8d8: Докладніше див. https://kubernetes.io/docs/concepts/scheduling-eviction/pod-overhead/
io.k8s.api.node.v1.RuntimeClass/scheduling:
- 8d4ae2908601c12a: scheduling містить обмеження планування, які забезпечують, щоб поди, що працюють із цим RuntimeClass, планувалися на вузли, які його підтримують.
  d987a2801b421054: Якщо scheduling дорівнює nil, вважається, що цей RuntimeClass підтримують усі вузли.
io.k8s.api.node.v1.Scheduling:
- fad1d0b60c876400: Scheduling визначає обмеження планування для вузлів, що підтримують RuntimeClass.
io.k8s.api.node.v1.Scheduling/nodeSelector:
- c056afc66d0cde6f: nodeSelector перелічує мітки, які мають бути на вузлах, що підтримують цей RuntimeClass.
  eba188a05b75ca79: Поди, що використовують цей RuntimeClass, можна запланувати лише на вузол, який відповідає цьому селектору.
  77c7cb09c13724d9: nodeSelector обʼєкта RuntimeClass обʼєднується з наявним nodeSelector пода.
  8b8776f27ea70ceb: Будь-які конфлікти призведуть до відхилення пода під час допуску.
io.k8s.api.node.v1.Scheduling/tolerations:
- 466a6761856399d4: Під час допуску tolerations додаються (без дублікатів) до подів, що працюють із цим RuntimeClass; це фактично обʼєднує множини вузлів, толерованих подом і обʼєктом RuntimeClass.
