# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.coordination.v1.Lease:
- a1b83f2b83c7770d: Lease визначає поняття оренди.
io.k8s.api.coordination.v1.Lease/spec:
- dcd1d399f83e8d29: spec містить специфікацію обʼєкта Lease.
  bb30df2f3ff58c06: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.coordination.v1.LeaseSpec:
- 59321a929089db1e: LeaseSpec — це специфікація обʼєкта Lease.
io.k8s.api.coordination.v1.LeaseSpec/acquireTime:
- 1cc5d33cbb2fc274: acquireTime — це час, коли було отримано поточну оренду.
io.k8s.api.coordination.v1.LeaseSpec/holderIdentity:
- 98ad7190714dc091: holderIdentity містить ідентифікатор утримувача поточної оренди.
  47e0acf088357f99: Якщо використовуються координовані вибори лідера, ідентифікатор утримувача має дорівнювати полю LeaseCandidate.metadata.name обраного кандидата.
io.k8s.api.coordination.v1.LeaseSpec/leaseDurationSeconds:
- 867f3824c8c91eee: leaseDurationSeconds — це час, який кандидати на оренду мають зачекати, щоб отримати її примусово.
  8a08e85d555d7bbb: Він відлічується від часу останнього спостереженого renewTime.
io.k8s.api.coordination.v1.LeaseSpec/leaseTransitions:
- 78f337e4e731083f: leaseTransitions — це кількість переходів оренди між утримувачами.
io.k8s.api.coordination.v1.LeaseSpec/preferredHolder:
- 18cf273eba3ffe42: PreferredHolder сигналізує утримувачу оренди, що для неї є придатніший утримувач і від неї слід відмовитися.
  500da911c7463d28: Це поле можна задати, лише якщо задано також Strategy.
io.k8s.api.coordination.v1.LeaseSpec/renewTime:
- 338b9f39956e2da1: renewTime — це час, коли поточний утримувач оренди востаннє її оновив.
io.k8s.api.coordination.v1.LeaseSpec/strategy:
- 93f0d9d7d9e19b0f: Strategy вказує стратегію вибору лідера для координованих виборів лідера.
  553d579a456f4083: Якщо поле не вказано, активної координації для цієї оренди немає.
  689d7f9489323ea4: (Альфа) Використання цього поля потребує ввімкненої функціональної можливості CoordinatedLeaderElection.
io.k8s.api.coordination.v1alpha2.LeaseCandidateSpec/leaseName:
- b7a85b2af6cb4f18: LeaseName — це імʼя оренди, на яку претендує цей кандидат.
  bbf23e7cc09e052a: Це поле незмінне.
io.k8s.api.coordination.v1beta1.LeaseCandidate:
- e688a280cf79d940: LeaseCandidate визначає кандидата для обʼєкта Lease.
  e135eabf56103048: Кандидатів створюють для того, щоб координовані вибори лідера визначили найкращого лідера зі списку кандидатів.
io.k8s.api.coordination.v1beta1.LeaseCandidateList:
- efdbbc518327ad20: LeaseCandidateList — це список обʼєктів Lease.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec:
- 1d9907de6a80cab3: LeaseCandidateSpec — це специфікація обʼєкта Lease.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/binaryVersion:
- cdfc2ed5e34c64af: BinaryVersion — це версія двійкового файлу.
  1c3a97601c657b3e: Вона має бути у форматі semver без `v` на початку.
  264a17c93a7481ec: Це поле обовʼязкове.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/emulationVersion:
- ecb49555b19cc531: EmulationVersion — це версія емуляції.
  184c529db03f584c: Вона має бути у форматі semver без `v` на початку.
  1480e4b502dc4581: Значення EmulationVersion має бути не більшим за BinaryVersion.
  2e53aec5ef80fdc8: Це поле обовʼязкове, коли стратегія — "OldestEmulationVersion"
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/leaseName:
- b7a85b2af6cb4f18: LeaseName — це імʼя оренди, на яку претендує цей кандидат.
  7b588c63bc702b11: Для цього поля діють ті самі обмеження, що й для Lease.name.
  b86c3ceaf895eaf9: Кілька кандидатів на оренду можуть посилатися на те саме Lease.name.
  841bae638bc6ff98: Це поле незмінне.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/pingTime:
- ce02a85feb27ccad: PingTime — це час, коли сервер востаннє надсилав обʼєкту LeaseCandidate запит на поновлення.
  b52fc1e497785b0a: Це робиться лише під час виборів лідера, щоб перевірити, чи не стали якісь обʼєкти LeaseCandidate непридатними.
  a0cf3464fe363393: Коли PingTime оновлюється, LeaseCandidate у відповідь оновить RenewTime.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/renewTime:
- 6d263a57ac81d9b8: RenewTime — це час останнього оновлення LeaseCandidate.
  07320ca4adf21c1a: Щоразу, коли для Lease потрібно провести вибори лідера, поле PingTime оновлюється, щоб повідомити LeaseCandidate, що слід оновити RenewTime.
  5955052abd81a1c4: Крім того, старі обʼєкти LeaseCandidate видаляє збирач сміття, якщо від останнього поновлення минуло кілька годин.
  9f327739129ef8d8: Поле PingTime регулярно оновлюється, щоб збирання сміття не зачепило обʼєктів LeaseCandidate, які досі активні.
io.k8s.api.coordination.v1beta1.LeaseCandidateSpec/strategy:
- 77d9ffb6b323a404: Strategy — це стратегія, за якою координовані вибори лідера визначатимуть лідера.
  34744c85d72d5052: Якщо кілька кандидатів на той самий Lease повертають різні стратегії, буде використано стратегію, яку надав кандидат із найновішою BinaryVersion.
  a1592eece11fdb53: Якщо конфлікт усе одно залишається, це помилка користувача, і координовані вибори лідера не керуватимуть цим Lease, доки її не буде усунуто.
