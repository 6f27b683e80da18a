# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.coordination.v1.Lease:
- 72e75ef32f04ef21 A24: Описує оренду.
io.k8s.api.coordination.v1.Lease/spec:
- cfdebd1b271b475a 33A4: Специфікація обʼєкта Lease.
  8ee2f149247a476a 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.coordination.v1.LeaseSpec:
- afa0e9eee0c9ec7f A4A22A4: Специфікація обʼєкта Lease.
io.k8s.api.coordination.v1.LeaseSpec/acquireTime:
- 3f3fdc571ad45175 7A40: Час отримання поточної оренди.
io.k8s.api.coordination.v1.LeaseSpec/holderIdentity:
- ab5d6f910204dde5 6A52: Ідентифікатор утримувача поточної оренди.
  26a35a032e50d280 982fe8b04acf699d A1A10A5A53A4A25: Якщо використовуються координовані вибори лідера, ідентифікатор утримувача має збігатися зі значенням LeaseCandidate.metadata.name обраного кандидата.
io.k8s.api.coordination.v1.LeaseSpec/leaseDurationSeconds:
- 98d9c3d58449fdc9 5A7A66: Час, який кандидати на оренду мають зачекати, щоб отримати її примусово.
  87d8866f74c8b2c8 e575b27293598b29 A46A3: Відлічується від останнього зафіксованого значення renewTime.
io.k8s.api.coordination.v1.LeaseSpec/leaseTransitions:
- 02a63e8e9ad6a571 5A56: Скільки разів оренда переходила від одного утримувача до іншого.
io.k8s.api.coordination.v1.LeaseSpec/preferredHolder:
- 42d8da55ecf9247e A8A77: Повідомляє утримувачу оренди, що на неї є кращий претендент і оренду слід звільнити.
  27c69eb764f3c4e4 021db4d9fd58aa19 A22A16: Це поле можна задати, лише якщо задано також Strategy.
io.k8s.api.coordination.v1.LeaseSpec/renewTime:
- 4de2b9a2c7b185d2 5A60: Час, коли поточний утримувач оренди востаннє її поновив.
io.k8s.api.coordination.v1.LeaseSpec/strategy:
- 4e906dc170a7a9b9 A74: Стратегія, за якою визначається лідер під час координованих виборів.
  98bd7edbf618a968 ba0f0fc74aa26da5 A62: Якщо не вказано, координація для цієї оренди не діє.
  a5317b8db9c01c4d ea1729a07792f0cf A4A24A10A5A29: (Альфа-версія) Потребує ввімкненої функціональної можливості CoordinatedLeaderElection.
io.k8s.api.coordination.v1alpha2.LeaseCandidateSpec/leaseName:
- af4d1be8aabf2249 A4A55: Імʼя оренди, на яку претендує цей кандидат.
  fff3d82d9eff0283 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.coordination.v1alpha2.LeaseCandidateSpec/strategy:
- 15e900a45beb25c1 A75: Стратегія, за якою визначається лідер під час координованих виборів.
  28c1a93226ef5a0d 0dce761119e4121a A29A75A5A16: Якщо кілька кандидатів на той самий Lease повертають різні стратегії, буде використано стратегію кандидата з найновішою версією BinaryVersion.
  4805b58dcebccf42 4361fa39d823e8e6 A82A17: Якщо конфлікт усе одно залишається, це помилка користувача, і доки її не усунуто, механізм координованих виборів лідера не керуватиме цим обʼєктом Lease.
  c06398e58e524177 ea1729a07792f0cf A4A24A10A5A29: (Альфа-версія) Потребує ввімкненої функціональної можливості CoordinatedLeaderElection.
io.k8s.api.coordination.v1beta1.LeaseCandidate:
- 01537bfe5035156b A4A29A10: Кандидат на оренду (обʼєкт Lease).
  072bb7a8d696b792 61533cf48708b834 A96: Кандидатів створюють, щоб під час координованих виборів обрати найкращого лідера зі списку кандидатів.
io.k8s.api.coordination.v1beta1.LeaseCandidateList:
- 75d7f126caa4f617 A4A8A12A11: Список обʼєктів Lease.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec:
- 1f8a3ecc7058bb06 A4A8A22A4: Специфікація обʼєкта Lease.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/binaryVersion:
- 2da7a007923c9ca6 A5A24: Версія двійкового файлу.
  4479b2921796a0bc 4655106ed91c55f9 A37: Має бути у форматі semver без `v` на початку.
  2be72b69a66fe40b 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/emulationVersion:
- 05c0b52c9708d1b5 A8A27: Версія емуляції.
  86c620098615c74a 4655106ed91c55f9 A37: Має бути у форматі semver без `v` на початку.
  a3de8fff02320f08 e2d888e3afa06f34 A8A29A5A6: Значення EmulationVersion не повинно перевищувати BinaryVersion.
  3650da14f916012f bcd2db7836fe2024 A32A5A8A6: Це поле обовʼязкове для стратегії "OldestEmulationVersion".
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/leaseName:
- af4d1be8aabf2249 A4A55: Імʼя оренди, на яку претендує цей кандидат.
  ca41966c46c764df 7a91aae16a924277 A33A8: Для цього поля діють ті самі обмеження, що й для Lease.name.
  9f8d7face3c79d2d cbcd4f394baf3e0e A41A8: Кілька кандидатів на оренду можуть посилатися на те саме Lease.name.
  0fe1cb8ce0a1d32e b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/pingTime:
- 6176b023db919819 A3A44A4A15: Час, коли сервер востаннє надсилав обʼєкту LeaseCandidate запит на поновлення.
  3fa424e445b5899e 843f8f0660942bdb A43A4A29: Це робиться лише під час виборів лідера, щоб перевірити, чи не втратив якийсь LeaseCandidate права на обрання.
  f4a63caa2c139e78 87f6cca8814d9655 A3A3A15A4A29A4A3: У відповідь на оновлення PingTime обʼєкт LeaseCandidate оновлює RenewTime.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/renewTime:
- f8c6c5592fb32101 A4A19A4A22: Час останнього оновлення LeaseCandidate.
  67a67a638ee8f6a0 939013bbb293b035 A7A30A3A30A4A31A4A3: Щоразу, коли для Lease потрібно провести вибори лідера, поле PingTime оновлюється, і це сигнал для LeaseCandidate оновити RenewTime.
  1a5d869590c35b8e 236e1f61475cd092 A2A4A71: Крім того, збирач сміття видаляє старі обʼєкти LeaseCandidate, якщо від останнього поновлення минуло кілька годин.
  987068daef15dc5c a004f434d0832a9f A2A3A66A4A9: Поле PingTime регулярно оновлюється, щоб збирач сміття не видалив обʼєктів LeaseCandidate, які досі активні.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/strategy:
- 15e900a45beb25c1 A75: Стратегія, за якою визначається лідер під час координованих виборів.
  28c1a93226ef5a0d 0dce761119e4121a A29A75A5A16: Якщо кілька кандидатів на той самий Lease повертають різні стратегії, буде використано стратегію кандидата з найновішою версією BinaryVersion.
  4805b58dcebccf42 4361fa39d823e8e6 A82A17: Якщо конфлікт усе одно залишається, це помилка користувача, і доки її не усунуто, механізм координованих виборів лідера не керуватиме цим обʼєктом Lease.
