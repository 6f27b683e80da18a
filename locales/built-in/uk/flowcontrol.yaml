# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration:
- ccf8a9aafb337f0f: ExemptPriorityLevelConfiguration містить параметри, що визначають обробку запитів, звільнених від обмежень.
  2c5ce8ac5a1df990: Уповноважені користувачі можуть змінювати значення цих полів в обовʼязковому обʼєкті конфігурації `exempt`, але не решту його `spec`.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/lendablePercent:
- 8855752a93b97649: 'Відсоток NominalConcurrencyLimit (NominalCL) цього рівня, який можуть позичити інші рівні пріоритету. Значення повинне бути в межах від 0 до 100 включно. Стандартно — `0`. LendableConcurrencyLimit (LendableCL) цього рівня — це кількість місць, які інші рівні можуть у нього позичити. Вона обчислюється так:'
- f2df3e05fc8bc8ca: '`LendableCL(i) = round( NominalCL(i) * lendablePercent(i)/100.0 )`'
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/nominalConcurrencyShares:
- 12b9cdea22943a81: 'Частки (NCS), за якими обчислюється NominalConcurrencyLimit (NominalCL) цього рівня. NominalCL — це кількість місць виконання, номінально зарезервованих за цим рівнем пріоритету. Він НЕ обмежує запитів, що надходять на виконання з цього рівня, але впливає на інші рівні пріоритету через позичання. Усі рівні пріоритету ділять між собою ліміт паралелізму сервера (ServerCL). Кожен рівень отримує частину, пропорційну його NCS:'
- acfa89100485851d: '`NominalCL(i) = ceil( ServerCL * NCS(i) / sum_ncs )`, де `sum_ncs = sum[priority level k] NCS(k)`'
- 9d78ae18a878ac9f: Більше значення дає цьому рівню більший номінальний ліміт паралелізму за рахунок усіх інших рівнів пріоритету.
  2bf2053531b0fc53: Стандартно — `0`.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod:
- 42c2d32d834ab122: FlowDistinguisherMethod — це метод, яким обчислюється розрізнювач потоку.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod/type:
- a19416004c8a97fc: Тип методу розрізнювача потоку. Підтримуються типи `ByUser` і `ByNamespace`. Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.FlowSchema:
- 1ee901e71bc14bd5: 'FlowSchema визначає схему для групи потоків. Потік — це набір вхідних запитів API з подібними атрибутами. Потік визначається парою рядків: розрізнювачем потоку та імʼям FlowSchema.'
io.k8s.api.flowcontrol.v1.FlowSchema/spec:
- 7e51e14aed12a564: Специфікація бажаної поведінки FlowSchema.
  0f0ed6fd94c69fc3: 'Докладніше: [Угоди API: специфікація та статус](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
io.k8s.api.flowcontrol.v1.FlowSchema/status:
- 7680445c0698ab24: Поточний статус FlowSchema.
  363ca5ee3017437f: 'Докладніше: [Угоди API: специфікація та статус](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition:
- 0ba5c5c8c5f7ce5e: FlowSchemaCondition описує стани обʼєкта FlowSchema.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/lastTransitionTime:
- fc4fcc4599ab3c35: Час, коли цей стан (condition) востаннє змінив статус.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/message:
- 814185c7b0d5e386: Зрозуміле людині повідомлення з подробицями останньої зміни.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/reason:
- fba3ea8d420fcb72: Причина останньої зміни стану (condition), записана одним унікальним словом у CamelCase.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/status:
- 3f2a0934959a06bd: 'Статус цього стану (condition): `True`, `False` або `Unknown`. Обовʼязкове поле.'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/type:
- 74c2e53c343c9c2b: Тип стану (condition).
  31409f6654cd8e35: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.FlowSchemaList/items:
- c2ab9b228553c5d1: Список обʼєктів FlowSchema.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec:
- 91d02aa31da3ec0e: FlowSchemaSpec описує специфікацію FlowSchema.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/distinguisherMethod:
- 4e6cad36d2d1be18: Визначає, як обчислюється розрізнювач потоку для запитів, що відповідають цьому FlowSchema.
  48d0e722b0fec50e: Якщо поле не задано, розрізнювач вимкнено, тож він завжди є порожнім рядком.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/matchingPrecedence:
- 43f5190fc97cfe5d: Пріоритет зіставлення цього FlowSchema, коли запиту відповідають кілька обʼєктів FlowSchema. Обраний FlowSchema — один із тих, що мають найменше числове значення `matchingPrecedence`; логічно це вважається найвищим пріоритетом. Значення повинне бути в межах від 1 до 10000 включно. Якщо не вказано, стандартне значення — `1000`.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/priorityLevelConfiguration:
- 48c16f77916f613c: Посилання на PriorityLevelConfiguration, який має існувати в кластері.
  c4ad1845a8e79d3f: Якщо обʼєкт за посиланням не знайдено, FlowSchema ігнорується, а в його статусі зазначається, що він недійсний.
  8cbd3390bd189322: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/rules:
- ee53a74bc93c2e30: Правила, що визначають, які запити відповідають цьому FlowSchema. Запит відповідає FlowSchema тоді й лише тоді, коли він відповідає щонайменше одному з правил. Якщо список порожній, не підходить жоден запит.
io.k8s.api.flowcontrol.v1.FlowSchemaStatus/conditions:
- b713448455de66a2: Список поточних станів FlowSchema.
io.k8s.api.flowcontrol.v1.GroupSubject:
- e57107d77d972c9a: GroupSubject містить подробиці про субʼєкт виду `Group`.
io.k8s.api.flowcontrol.v1.GroupSubject/name:
- 29f28fbb86ea0152: Група користувачів, на яку поширюється правило; `*` охоплює будь-яку групу користувачів.
  fc8adc817e1a2704: Деякі загальновідомі імена груп наведено за адресою https://github.com/kubernetes/apiserver/blob/master/pkg/authentication/user/user.go.
  32c1c6708bc622b5: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.LimitResponse:
- 0b6f3151e2200bd9: LimitResponse визначає, що робити із запитами, які неможливо виконати негайно.
io.k8s.api.flowcontrol.v1.LimitResponse/queuing:
- c6f63199809d597a: Параметри конфігурації черг.
  6d4dfd4c715e84ac: Якщо `type` не має значення `Queue`, це поле повинне бути порожнім.
io.k8s.api.flowcontrol.v1.LimitResponse/type:
- 14b18e936344a3f7: 'Визначає, що відбувається із запитами, які неможливо виконати в момент надходження. `Queue`: запити перебувають у черзі, доки їх не стане можливо виконати або доки не буде досягнуто ліміту черги. `Reject`: запити відхиляються. Обовʼязкове поле.'
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration:
- 93028215fed670cc: LimitedPriorityLevelConfiguration визначає, як обробляються запити, на які поширюються ліміти.
  b86d7d1f653e6536: 'LimitedPriorityLevelConfiguration відповідає на два запитання:'
- 85e1ffb427858106: Як обмежуються запити цього рівня пріоритету?
- d166a8e0264095b4: Що відбувається із запитами, які перевищують ліміт?
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/borrowingLimitPercent:
- ff3ab3d271ce5b19: 'Ліміт місць, які цей рівень може позичити в інших рівнів пріоритету, у відсотках від його номінального ліміту паралелізму (NominalCL). Якщо значення є, воно задає BorrowingConcurrencyLimit (BorrowingCL) цього рівня. BorrowingCL обмежує загальну кількість місць, які рівень може позичити в будь-який момент часу. Якщо значення задано, воно повинне бути невідʼємним цілим числом. У такому разі BorrowingCL обчислюється так:'
- 9c823c97fbe008c8: '`BorrowingCL(i) = round( NominalCL(i) * borrowingLimitPercent(i)/100.0 )`'
- c40c2b38276487d6: Значення може бути більшим за 100. Тоді цей рівень пріоритету може позичити більше місць, ніж становить його власний NominalCL. Якщо поле не задано, ліміт фактично нескінченний.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/lendablePercent:
- 45a50273257c7910: 'Відсоток NominalConcurrencyLimit (NominalCL) цього рівня, який можуть позичити інші рівні пріоритету. Значення повинне бути в межах від 0 до 100 включно. Стандартно — `0`. LendableConcurrencyLimit (LendableCL) цього рівня — це кількість місць, які інші рівні можуть у нього позичити. Вона обчислюється так:'
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/limitResponse:
- 6de71378075675fd: Визначає, що робити із запитами, які неможливо виконати негайно.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/nominalConcurrencyShares:
- 77e6316578e169f4: Частки (NCS), за якими обчислюється NominalConcurrencyLimit (NominalCL) цього рівня.
  fe310f41bf5028b8: NominalCL — це кількість місць виконання, доступних на цьому рівні пріоритету.
  2a21c114c804b6f4: Місця обслуговують запити, що надходять на виконання з цього рівня, а також запити з інших рівнів пріоритету, які позичають у нього місця.
  32c6e6d926e75afe: 'Ліміт паралелізму сервера (ServerCL) ділиться між рівнями пріоритету Limited пропорційно їхнім значенням NCS:'
- 9d78ae18a878ac9f: Більше значення дає цьому рівню більший номінальний ліміт паралелізму за рахунок усіх інших рівнів пріоритету.
- 598b710230726b8b: Якщо не вказано, стандартне значення — `30`.
- 7a35b2a424383163: Зі значенням 0 цей рівень пріоритету може слугувати «вʼязницею», що утримує деякі запити.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule:
- c3ab1e38c5fefceb: 'NonResourcePolicyRule — це перевірка, яка відбирає нересурсні запити за їхнім дієсловом і цільовим нересурсним URL. Запит відповідає правилу тоді й лише тоді, коли істинні обидва наведені нижче твердження: (a) Щонайменше один елемент `verbs` відповідає запиту. (b) Щонайменше один елемент `nonResourceURLs` відповідає запиту.'
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/nonResourceURLs:
- fe5486f6de64bb76: 'Набір префіксів URL, до яких користувач має отримати доступ. Він не може бути порожнім. Наприклад:'
- e7a0e58fde96ee13: '`/healthz` — допустиме значення.'
- 04fe987e379dc20e: '`/hea*` — недопустиме значення.'
- 50a59e63dcb81f03: '`/hea` — допустиме значення, але не охоплює жодного URL.'
- fe8f33338c7e9d10: '`/hea/*` теж не охоплює жодного.'
- bfc714c621ae2ead: '`/healthz/*` охоплює перевірки справності всіх компонентів.'
- 2bdf0a35ee07c786: '`*` охоплює будь-який нересурсний URL; якщо цей символ є, він повинен бути єдиним елементом. Обовʼязкове поле.'
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/verbs:
- b720a0ce3795804a: Дієслова, на які поширюється правило.
  f48fc4135e1091e7: Список не повинен бути порожнім.
  8c4ac6cc96ac0457: '`*` охоплює будь-яке дієслово; якщо цей символ є, він повинен бути єдиним елементом.'
  a905839b01ca3246: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects:
- 4d2d5d6b28c76fcf: 'PolicyRulesWithSubjects — це перевірка запитів до сервера API. PolicyRulesWithSubjects враховує субʼєкт, що робить запит, запитане дієслово та ресурс, над яким потрібно виконати дію. Запит відповідає правилу тоді й лише тоді, коли істинні обидва наведені нижче твердження: (a) Щонайменше один елемент `subjects` відповідає запиту. (b) Щонайменше один елемент `resourceRules` або `nonResourceRules` відповідає запиту.'
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/nonResourceRules:
- 94e0cccbb6e003cf: Правила, що відбирають запити за їхнім дієсловом і цільовим нересурсним URL.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/resourceRules:
- 12b8565786d1a7d2: Правила, що відбирають запити за їхнім дієсловом і цільовим ресурсом. Щонайменше один зі списків `resourceRules` і `nonResourceRules` повинен бути непорожнім.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/subjects:
- 2101136965697c45: Звичайні користувачі, службові облікові записи та групи, яких стосується це правило.
  3c0513b3acae117d: Список повинен містити щонайменше один елемент.
  7cba987c0fd7fe97: Список, що містить обидві групи користувачів `system:authenticated` і `system:unauthenticated`, відповідає кожному запиту.
  91220063df09e14b: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration:
- b75dab9f53e5ad9e: PriorityLevelConfiguration — це конфігурація рівня пріоритету.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/spec:
- 107092ae24ef059e: Специфікація бажаної поведінки рівня пріоритету запитів.
  1eeffad9995055bd: 'Докладніше: [Угоди API: специфікація та статус](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/status:
- c0607923a499c535: Поточний статус рівня пріоритету запитів.
  f6a984dedce71e44: 'Докладніше: [Угоди API: специфікація та статус](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition:
- a77f5903f82efae2: PriorityLevelConfigurationCondition визначає стан рівня пріоритету.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationList/items:
- 5886f32f4b7acd0f: Список рівнів пріоритету запитів.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference:
- 4e7530be270d0283: PriorityLevelConfigurationReference указує на PriorityLevelConfiguration, який використовується.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference/name:
- 5a0333f523a36a09: Імʼя PriorityLevelConfiguration, на який указує цей обʼєкт. Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec:
- 713285a592c545ee: PriorityLevelConfigurationSpec задає конфігурацію рівня пріоритету.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/exempt:
- 3c6fe24f488274c9: Визначає, як обробляються запити на рівні пріоритету, звільненому від обмежень. Для типу `Limited` це поле ПОВИННЕ бути порожнім. Для типу `Exempt` воно МОЖЕ бути непорожнім; якщо воно порожнє, застосовуються стандартні значення ExemptPriorityLevelConfiguration.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/limited:
- 0d8e4e64841cdc1a: Визначає, як обробляються запити на рівні пріоритету Limited. Для типу `Limited` це поле повинне бути непорожнім. Для будь-якого іншого типу воно повинне бути порожнім.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/type:
- ce22413876adbd02: 'Вказує, чи діють ліміти для виконання запитів цього рівня пріоритету. `Exempt`: запити цього рівня не мають ліміту, тому їх ніколи не ставлять у чергу. Вони не зменшують пропускної здатності, доступної іншим рівням пріоритету. `Limited`: для запитів цього рівня діють ліміти. Частина обмеженої пропускної здатності сервера доступна лише цьому рівню пріоритету. Обовʼязкове поле.'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus:
- 7b67e65a204d4b00: Поточний стан обʼєкта PriorityLevelConfiguration.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus/conditions:
- 22bf64d6e626bc03: Поточний стан рівня пріоритету запитів.
io.k8s.api.flowcontrol.v1.QueuingConfiguration:
- a6ce12158f6cefc8: QueuingConfiguration містить параметри конфігурації черг.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/handSize:
- 26c0b3cc0fd0713b: Невелике додатне число, що задає, як запити розподіляються між чергами методом shuffle sharding (розподіл із перемішуванням). Коли запит ставиться в чергу на цьому рівні пріоритету, ідентифікатор його потоку (пара рядків) хешується. За значенням хешу список черг перемішується, і з нього вибирається набір черг («рука») такого розміру. Запит потрапляє в одну з найкоротших черг цього набору. Значення не повинне бути більшим за `queues`. Воно має бути значно меншим, аби невелика кількість інтенсивних потоків не переповнювала більшість черг. Докладніші поради щодо налаштування цього поля наведено в документації користувача. Стандартно — `8`.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queueLengthLimit:
- ae0b7fd73c37c448: Максимальна кількість запитів, які можуть одночасно очікувати в одній черзі цього рівня пріоритету. Запити понад цей ліміт відхиляються. Значення повинне бути додатним. Якщо не вказано, стандартне значення — `50`.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queues:
- 1bad31a3a7c490f5: Кількість черг цього рівня пріоритету.
  6500ae6097bece79: Кожен сервер API має власні, незалежні черги.
  8e67d61b676a2785: Значення повинне бути додатним.
  e5dba6dff407bdf8: Значення 1 фактично вимикає shuffle sharding; метод розрізнювача повʼязаних обʼєктів FlowSchema тоді неістотний.
  f88a8600217ba2d9: Стандартно — `64`.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule:
- 44221ce586939c12: 'ResourcePolicyRule — це перевірка, яка відбирає ресурсні запити за їхнім дієсловом і цільовим ресурсом. Ресурсний запит відповідає правилу тоді й лише тоді, коли істинні всі наведені нижче твердження: (a) Щонайменше один елемент `verbs` відповідає запиту. (b) Щонайменше один елемент `apiGroups` відповідає запиту. (c) Щонайменше один елемент `resources` відповідає запиту. (d) Запит не вказує простору імен (`Namespace==""`), а `clusterScope` має значення `true`, або ж запит указує простір імен, якому відповідає щонайменше один елемент `namespaces`.'
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/apiGroups:
- fc86b4d1595599f4: Групи API, на які поширюється правило. Список не повинен бути порожнім. `*` охоплює будь-яку групу API; якщо цей символ є, він повинен бути єдиним елементом. Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/clusterScope:
- bcaa91c379168141: Вказує, чи поширюється правило на запити, що не вказують простору імен. Запит не вказує простору імен, якщо він спрямований на всі простори імен або якщо ресурс не належить до простору імен. Якщо це поле пропущено або воно має значення `false`, `namespaces` повинне містити непорожній список.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/namespaces:
- 76a90ca2ae2dff9e: Цільові простори імен, якими обмежено правило.
  591d7b082f14ffa4: Якщо запит указує цільовий простір імен, він відповідає правилу, лише якщо список містить цей простір імен або `*`.
  5665eb11bc8dfc08: '`*` охоплює будь-який указаний простір імен, але не запити, що не вказують простору імен; для таких запитів див. `clusterScope`.'
  4749e06f9f0e7468: Список може бути порожнім, лише якщо `clusterScope` має значення `true`.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/resources:
- 80660b84a482bf6e: Ресурси, на які поширюється правило, малими літерами й у множині, за бажання з підресурсом.
  c324fd9698f54727: 'Наприклад: `[ "services", "nodes/status" ]`.'
  28e14e26ba09c203: Список не повинен бути порожнім.
  73ee23ea8f08941f: '`*` охоплює будь-який ресурс; якщо цей символ є, він повинен бути єдиним елементом.'
  b3c98832d6beae03: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/verbs:
- 2e8552cc3a56a878: Дієслова, на які поширюється правило. Список не повинен бути порожнім. `*` охоплює будь-яке дієслово; якщо цей символ є, він повинен бути єдиним елементом. Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject:
- 229c6bf269cc26ad: ServiceAccountSubject містить подробиці про субʼєкт виду `ServiceAccount`.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/name:
- bb289625e754f37a: Імʼя обʼєктів ServiceAccount, на які поширюється правило; `*` охоплює будь-яке імʼя.
  9b5e9b2cae878f5f: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/namespace:
- 5e3624f115340119: Простір імен обʼєктів ServiceAccount, на які поширюється правило.
  bfa88fade9d8493f: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.Subject:
- ea77199415761547: Subject відбирає запити за їхнім ініціатором, якого ідентифікує система автентифікації запитів.
  09a3909f8cfcc0da: 'Ініціатора можна задати трьома способами: як користувача, як групу або як службовий обліковий запис.'
io.k8s.api.flowcontrol.v1.Subject/group:
- 68ef1415c963e506: Відбирає запити за імʼям групи користувачів.
io.k8s.api.flowcontrol.v1.Subject/kind:
- 7873a110aa2401eb: Вказує, яке з інших полів непорожнє.
  a14978d412078234: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.Subject/serviceAccount:
- 4c8996f017197658: Відбирає запити за обʼєктами ServiceAccount.
io.k8s.api.flowcontrol.v1.Subject/user:
- de8a116aae19a8c8: Відбирає запити за імʼям користувача.
io.k8s.api.flowcontrol.v1.UserSubject:
- 15c3b8f88c0a61d7: UserSubject містить подробиці про субʼєкт виду `User`.
io.k8s.api.flowcontrol.v1.UserSubject/name:
- 57075659b747f4d0: Імʼя користувача, на якого поширюється правило; `*` охоплює будь-яке імʼя користувача.
  ca2cea44b156f1cd: Обовʼязкове поле.
