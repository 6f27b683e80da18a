# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.node.v1.Overhead:
- 034120d06a395285 A70: Накладні витрати ресурсів на роботу пода.
io.k8s.api.node.v1.Overhead/podFixed:
- c5fab95f1bf3365c 3A63: Фіксовані накладні витрати ресурсів на роботу пода.
io.k8s.api.node.v1.RuntimeClass:
- 821685ebbfa0103b A6A56: Клас середовища виконання контейнерів, що підтримується в кластері.
  468c7877f42bc4f8 e6a41d89f3337e58 A2A6A72: Від RuntimeClass залежить, яке середовище виконання запускатиме всі контейнери пода.
  77d3d16b6f41ac16 1e29064959a333a7 A6A69A2A3: Користувач або засіб розгортання кластера визначає обʼєкти RuntimeClass вручну, а посилання на них вказують у PodSpec.
  48df02a4d32041cc ba332736aef88947 A2A34A6A4A31: Перед запуском пода kubelet має знайти обʼєкт за посиланням RuntimeClassName.
  ccebeec884215220 9b3fbd6c7728aed3 A67: 'Докладніше: https://kubernetes.io/docs/concepts/containers/runtime-class/'
io.k8s.api.node.v1.RuntimeClass/handler:
- 3a4caa6877a30c47 59AAA44: Базове середовище виконання й конфігурація, які реалізація CRI використовуватиме для обробки подів цього класу.
  c8c2b0a33bcee6f9 e546a08dd3229b17 A36AAA13: Можливі значення залежать від конфігурації вузла та CRI.
  8834410801a54ba9 d092807718aceeb0 A96: Вважається, що всі обробники доступні на кожному вузлі, а обробники з однаковим імʼям рівнозначні на всіх вузлах.
  4288659c7b9554db 9250bad53f4f5c76 A50AAA18A48: Наприклад, обробник з імʼям "runc" може вказувати, що для запуску контейнерів пода використовуватиметься середовище виконання OCI runc (з нативними контейнерами Linux).
  6b684b9be1cc92ff 24615e6fed88aa6b A2A33AAAA4AAA26: Значення Handler має бути в нижньому регістрі й відповідати вимогам до мітки DNS (RFC 1123); воно незмінне.
io.k8s.api.node.v1.RuntimeClass/overhead:
- 7cc499d218126c67 71A6A4: Накладні витрати ресурсів на роботу пода із заданим RuntimeClass.
  5051b9f84b6ee1c3 2e7219bf160dd579 A74: 'Докладніше: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-overhead/'
io.k8s.api.node.v1.RuntimeClass/scheduling:
- 32c6ee821b33839b 70A6A36: Обмеження планування, завдяки яким поди з цим RuntimeClass потрапляють на вузли, які його підтримують.
  057a1528c207bf2d d9caf3cd09e52ee1 A20A6A36: Якщо scheduling дорівнює nil, вважається, що всі вузли підтримують цей RuntimeClass.
io.k8s.api.node.v1.Scheduling:
- c232214d56aba4fb A61A6A4: Обмеження планування для вузлів, що підтримують RuntimeClass.
io.k8s.api.node.v1.Scheduling/nodeSelector:
- fc71e79e3867f930 4A57A6A4: Мітки, які мають бути на вузлах, що підтримують цей RuntimeClass.
  ada190689b763e5b 699a182dbdd9cb6a A12A6A50: Поди з цим RuntimeClass планувальник може розмістити лише на вузлі, який відповідає цьому селектору.
  632ac0aa8fa2cbb1 205e9e095b047e00 A2A6A8A36A7: Селектор nodeSelector обʼєкта RuntimeClass обʼєднується з наявним nodeSelector пода.
  68e9a89272922d94 9cf488572414d618 A49: У разі будь-якого конфлікту под буде відхилено під час допуску.
io.k8s.api.node.v1.Scheduling/tolerations:
- e819b2a25fa64539 62A6A74A6A4: 'Толерантності, які під час допуску додаються (без дублікатів) до подів із цим RuntimeClass; так фактично обʼєднуються дві множини вузлів: дозволені толерантностями пода й дозволені толерантностями RuntimeClass.'
