# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration:
- ccf8a9aafb337f0f: ExemptPriorityLevelConfiguration описує доступні для налаштування аспекти обробки запитів, звільнених від обмежень.
  2c5ce8ac5a1df990: В обовʼязковому обʼєкті конфігурації exempt авторизовані користувачі можуть змінювати значення цих полів, на відміну від решти `spec`.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/lendablePercent:
- 3c7bd0d7c9ba4de7: '`lendablePercent` задає частку NominalCL цього рівня, яку можуть позичити в нього інші рівні пріоритету.'
  03d06647a48e790f: Значення цього поля повинне бути в межах від 0 до 100 включно, стандартно — 0.
  8855752a93b97649: Кількість місць, які інші рівні можуть позичити в цього рівня, називається LendableConcurrencyLimit (LendableCL) цього рівня й визначається так.
- f2df3e05fc8bc8ca: '`LendableCL(i) = round( NominalCL(i) * lendablePercent(i)/100.0 )`'
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/nominalConcurrencyShares:
- 77e6316578e169f4: '`nominalConcurrencyShares` (NCS) враховується в обчисленні NominalConcurrencyLimit (NominalCL) цього рівня.'
  1484d27046e956d0: Це кількість місць виконання, номінально зарезервованих для цього рівня пріоритету.
  195c208a050409de: Вона НЕ обмежує передавання запитів на виконання з цього рівня пріоритету, але впливає на інші рівні пріоритету через механізм позичання.
  12b9cdea22943a81: 'Ліміт паралелізму сервера (ServerCL) ділиться між усіма рівнями пріоритету пропорційно їхнім значенням NCS:'
- acfa89100485851d: '`NominalCL(i) = ceil( ServerCL * NCS(i) / sum_ncs )` `sum_ncs = sum[priority level k] NCS(k)`'
- 9d78ae18a878ac9f: Більші числа означають більший номінальний ліміт паралелізму за рахунок усіх інших рівнів пріоритету.
  2bf2053531b0fc53: Стандартне значення цього поля — нуль.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod:
- 42c2d32d834ab122: FlowDistinguisherMethod визначає метод розрізнювача потоку.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod/type:
- a19416004c8a97fc: '`type` — це тип методу розрізнювача потоку. Підтримуються типи "ByUser" і "ByNamespace". Обовʼязкове.'
io.k8s.api.flowcontrol.v1.FlowSchema:
- cd1ce7438fd95f6e: FlowSchema визначає схему групи потоків.
  1ee901e71bc14bd5: 'Зауважте, що потік складається з набору вхідних запитів API з подібними атрибутами й ідентифікується парою рядків: імʼям FlowSchema та «розрізнювачем потоку».'
io.k8s.api.flowcontrol.v1.FlowSchema/spec:
- 7e51e14aed12a564: '`spec` — це специфікація бажаної поведінки обʼєкта FlowSchema.'
  0f0ed6fd94c69fc3: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.FlowSchema/status:
- 7680445c0698ab24: '`status` — це поточний статус обʼєкта FlowSchema.'
  363ca5ee3017437f: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition:
- 0ba5c5c8c5f7ce5e: FlowSchemaCondition описує стани обʼєкта FlowSchema.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/lastTransitionTime:
- fc4fcc4599ab3c35: '`lastTransitionTime` — це час останнього переходу стану (condition) від одного значення до іншого.'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/message:
- 814185c7b0d5e386: '`message` — це зрозуміле людині повідомлення з подробицями про останній перехід.'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/reason:
- fba3ea8d420fcb72: '`reason` — це унікальна причина останнього переходу стану, записана одним словом у форматі CamelCase.'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/status:
- 087c7fefaf303a62: '`status` — це значення стану (condition).'
  f8f20ee1a2f365f5: Може бути True, False, Unknown.
  3f2a0934959a06bd: Обовʼязкове.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/type:
- 74c2e53c343c9c2b: '`type` — це тип стану.'
  31409f6654cd8e35: Обовʼязкове.
io.k8s.api.flowcontrol.v1.FlowSchemaList/items:
- c2ab9b228553c5d1: '`items` — це список обʼєктів FlowSchema.'
io.k8s.api.flowcontrol.v1.FlowSchemaSpec:
- 91d02aa31da3ec0e: FlowSchemaSpec описує, який вигляд має специфікація FlowSchema.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/distinguisherMethod:
- 4e6cad36d2d1be18: '`distinguisherMethod` визначає, як обчислювати розрізнювач потоку для запитів, що відповідають цій схемі.'
  48d0e722b0fec50e: '`nil` означає, що розрізнювач вимкнено, тож він завжди буде порожнім рядком.'
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/matchingPrecedence:
- f77738e34d149ecb: '`matchingPrecedence` використовується для вибору серед обʼєктів FlowSchema, яким відповідає певний запит.'
  6c8701b53438cad1: Вибирається один із тих обʼєктів FlowSchema, що мають найменше числове (яке ми вважаємо логічно найвищим) значення MatchingPrecedence.
  f1659e4e74770d56: Кожне значення MatchingPrecedence має бути в діапазоні [1,10000].
  43f5190fc97cfe5d: 'Зауважте: якщо пріоритет зіставлення не вказано, він стандартно отримає значення 1000.'
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/priorityLevelConfiguration:
- 48c16f77916f613c: '`priorityLevelConfiguration` має посилатися на PriorityLevelConfiguration у кластері.'
  c4ad1845a8e79d3f: Якщо обʼєкт за посиланням не вдасться знайти, FlowSchema ігноруватиметься, а в його статусі буде зазначено, що він недійсний.
  8cbd3390bd189322: Обовʼязкове.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/rules:
- c9557b690770e26d: '`rules` описує, які запити відповідатимуть цій схемі потоків.'
  bfde7739a64f73a2: Запит відповідає цьому FlowSchema тоді й лише тоді, коли він відповідає принаймні одному елементу rules.
  ee53a74bc93c2e30: Якщо це порожній список, жоден запит не відповідатиме FlowSchema.
io.k8s.api.flowcontrol.v1.FlowSchemaStatus/conditions:
- b713448455de66a2: '`conditions` — це список поточних станів FlowSchema.'
io.k8s.api.flowcontrol.v1.GroupSubject:
- e57107d77d972c9a: GroupSubject містить докладну інформацію про субʼєкта виду «група».
io.k8s.api.flowcontrol.v1.GroupSubject/name:
- 29f28fbb86ea0152: name — це група користувачів, з якою має бути збіг, або "*", щоб охопити всі групи користувачів.
  fc8adc817e1a2704: Деякі загальновідомі імена груп див. за адресою https://github.com/kubernetes/apiserver/blob/master/pkg/authentication/user/user.go.
  32c1c6708bc622b5: Обовʼязкове.
io.k8s.api.flowcontrol.v1.LimitResponse:
- 0b6f3151e2200bd9: LimitResponse визначає, як обробляти запити, які неможливо виконати негайно.
io.k8s.api.flowcontrol.v1.LimitResponse/queuing:
- c6f63199809d597a: '`queuing` містить параметри конфігурації черг.'
  6d4dfd4c715e84ac: Це поле може бути непорожнім, лише якщо `type` дорівнює `"Queue"`.
io.k8s.api.flowcontrol.v1.LimitResponse/type:
- 94f696f08bf25f43: '`type` дорівнює "Queue" або "Reject".'
  469f8bfee36a2a69: '"Queue" означає, що запити, які неможливо виконати в момент надходження, утримуються в черзі, доки їх не стане можливо виконати або доки не буде досягнуто ліміту черги.'
  b1af832e2a9e76db: '"Reject" означає, що запити, які неможливо виконати в момент надходження, відхиляються.'
  14b18e936344a3f7: Обовʼязкове.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration:
- 93028215fed670cc: LimitedPriorityLevelConfiguration визначає, як обробляти запити, на які поширюються ліміти.
  b86d7d1f653e6536: 'Ця конфігурація відповідає на два запитання:'
- 85e1ffb427858106: Як обмежуються запити цього рівня пріоритету?
- d166a8e0264095b4: Що слід робити із запитами, які перевищують ліміт?
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/borrowingLimitPercent:
- 594df0f394eb0020: '`borrowingLimitPercent`, якщо це поле є, задає ліміт кількості місць, які цей рівень пріоритету може позичити в інших рівнів пріоритету.'
  77072efeb8828647: Цей ліміт називається BorrowingConcurrencyLimit (BorrowingCL) цього рівня й обмежує загальну кількість місць, які цей рівень може позичати одночасно.
  7c4b05dac0461ee0: Це поле містить відношення цього ліміту до номінального ліміту паралелізму рівня.
  ff3ab3d271ce5b19: Коли це поле не дорівнює nil, воно повинне містити невідʼємне ціле число, а ліміт обчислюється так.
- 9c823c97fbe008c8: '`BorrowingCL(i) = round( NominalCL(i) * borrowingLimitPercent(i)/100.0 )`'
- 47defc336451f148: Значення цього поля може бути більшим за 100, тобто цей рівень пріоритету може позичити більше місць, ніж становить його власний номінальний ліміт паралелізму (NominalCL).
  c40c2b38276487d6: Коли в цьому полі залишено `nil`, ліміт фактично нескінченний.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/lendablePercent:
- 3c7bd0d7c9ba4de7: '`lendablePercent` задає частку NominalCL цього рівня, яку можуть позичити в нього інші рівні пріоритету.'
  c4ea856225fdb7f0: Значення цього поля повинне бути в межах від 0 до 100 включно, стандартно — 0.
  45a50273257c7910: Кількість місць, які інші рівні можуть позичити в цього рівня, називається LendableConcurrencyLimit (LendableCL) цього рівня й визначається так.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/limitResponse:
- 6de71378075675fd: '`limitResponse` указує, що робити із запитами, які неможливо виконати негайно'
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/nominalConcurrencyShares:
- 77e6316578e169f4: '`nominalConcurrencyShares` (NCS) враховується в обчисленні NominalConcurrencyLimit (NominalCL) цього рівня.'
  fe310f41bf5028b8: Це кількість місць виконання, доступних на цьому рівні пріоритету.
  2a21c114c804b6f4: Вони використовуються як для запитів, переданих на виконання з цього рівня пріоритету, так і для запитів, переданих на виконання з інших рівнів пріоритету, які позичають місця в цього рівня.
  32c6e6d926e75afe: 'Ліміт паралелізму сервера (ServerCL) ділиться між рівнями пріоритету Limited пропорційно їхнім значенням NCS:'
- 9d78ae18a878ac9f: Більші числа означають більший номінальний ліміт паралелізму за рахунок усіх інших рівнів пріоритету.
- 598b710230726b8b: Якщо не вказано, це поле стандартно дорівнює 30.
- 7a35b2a424383163: Нульове значення цього поля дає змогу створити для цього рівня пріоритету «вʼязницю», у якій утримуються деякі запити
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule:
- 414754b34abf7d1a: NonResourcePolicyRule — це предикат, який відбирає нересурсні запити за їхнім дієсловом і цільовим нересурсним URL.
  c3ab1e38c5fefceb: Запит відповідає NonResourcePolicyRule тоді й лише тоді, коли водночас (a) принаймні один елемент verbs відповідає запиту і (b) принаймні один елемент nonResourceURLs відповідає запиту.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/nonResourceURLs:
- fe26613d1200d35e: '`nonResourceURLs` — це набір префіксів URL, до яких користувач має мати доступ; він не може бути порожнім.'
  fe5486f6de64bb76: 'Наприклад:'
- e7a0e58fde96ee13: '"/healthz" — допустиме значення'
- 04fe987e379dc20e: '"/hea*" — недопустиме значення'
- 50a59e63dcb81f03: '"/hea" — допустиме значення, але воно нічого не охоплює'
- fe8f33338c7e9d10: '"/hea/*" теж нічого не охоплює'
- bfc714c621ae2ead: '"/healthz/*" охоплює всі перевірки справності окремих компонентів.'
- 1d6e7fdd488fe2f9: '"*" охоплює всі нересурсні URL.'
  134b3b10a2589a65: Якщо це значення є, воно повинне бути єдиним елементом.
  2bdf0a35ee07c786: Обовʼязкове.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/verbs:
- b720a0ce3795804a: '`verbs` — це список дієслів, на які поширюється правило; він не може бути порожнім.'
  f48fc4135e1091e7: '"*" охоплює всі дієслова.'
  8c4ac6cc96ac0457: Якщо це значення є, воно повинне бути єдиним елементом.
  a905839b01ca3246: Обовʼязкове.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects:
- 63057bfe9003a1d5: PolicyRulesWithSubjects задає перевірку, що застосовується до запиту до сервера API.
  cbcbf36d5789f9d4: Перевірка враховує субʼєкта, який робить запит, запитане дієслово та ресурс, над яким потрібно виконати дію.
  4d2d5d6b28c76fcf: Запит відповідає цьому PolicyRulesWithSubjects тоді й лише тоді, коли водночас (a) принаймні один елемент subjects відповідає запиту і (b) принаймні один елемент resourceRules або nonResourceRules відповідає запиту.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/nonResourceRules:
- 94e0cccbb6e003cf: '`nonResourceRules` — це список правил NonResourcePolicyRule, які визначають відповідні запити за їхнім дієсловом і цільовим нересурсним URL.'
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/resourceRules:
- 1cc0af8fa26e797a: '`resourceRules` — це список правил ResourcePolicyRule, які визначають відповідні запити за їхнім дієсловом і цільовим ресурсом.'
  12b8565786d1a7d2: Принаймні один зі списків `resourceRules` і `nonResourceRules` повинен бути непорожнім.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/subjects:
- 2101136965697c45: subjects — це список звичайних користувачів, службових облікових записів або груп, яких стосується це правило.
  3c0513b3acae117d: У цьому списку повинен бути принаймні один елемент.
  7cba987c0fd7fe97: Список, що містить обидві групи користувачів, system:authenticated і system:unauthenticated, охоплює кожен запит.
  91220063df09e14b: Обовʼязкове.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration:
- b75dab9f53e5ad9e: PriorityLevelConfiguration описує конфігурацію рівня пріоритету.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/spec:
- 107092ae24ef059e: '`spec` — це специфікація бажаної поведінки «пріоритету запитів».'
  1eeffad9995055bd: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/status:
- c0607923a499c535: '`status` — це поточний статус «пріоритету запитів».'
  f6a984dedce71e44: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition:
- a77f5903f82efae2: PriorityLevelConfigurationCondition визначає стан рівня пріоритету.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationList/items:
- 5886f32f4b7acd0f: '`items` — це список пріоритетів запитів.'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference:
- 4e7530be270d0283: PriorityLevelConfigurationReference містить інформацію, що вказує на «пріоритет запитів», який використовується.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference/name:
- 5a0333f523a36a09: '`name` — це імʼя конфігурації рівня пріоритету, на яку вказує посилання. Обовʼязкове.'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec:
- 713285a592c545ee: PriorityLevelConfigurationSpec задає конфігурацію рівня пріоритету.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/exempt:
- 3a31f31fbd1d8da9: '`exempt` визначає, як обробляються запити на рівні пріоритету, звільненому від обмежень.'
  e5beb215622adf9d: Це поле ПОВИННЕ бути порожнім, якщо `type` дорівнює `"Limited"`.
  e90025b103448082: Це поле МОЖЕ бути непорожнім, якщо `type` дорівнює `"Exempt"`.
  3c6fe24f488274c9: Якщо воно порожнє, а `type` дорівнює `"Exempt"`, застосовуються стандартні значення для `ExemptPriorityLevelConfiguration`.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/limited:
- 84746b5d9131010e: '`limited` визначає, як обробляються запити на рівні пріоритету Limited.'
  0d8e4e64841cdc1a: Це поле повинне бути непорожнім тоді й лише тоді, коли `type` дорівнює `"Limited"`.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/type:
- f9cc37716e3439a6: '`type` указує, чи діють для цього рівня пріоритету обмеження на виконання запитів.'
  5fecf60a920f45fd: Значення `"Exempt"` означає, що для запитів цього рівня пріоритету не діє ліміт (а отже, їх ніколи не ставлять у чергу) і вони не зменшують пропускної здатності, доступної іншим рівням пріоритету.
  398bb89dc90ddfaa: Значення `"Limited"` означає, що (a) для запитів цього рівня пріоритету ліміти _діють_ і (b) частина обмеженої пропускної здатності сервера доступна лише цьому рівню пріоритету.
  ce22413876adbd02: Обовʼязкове.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus:
- 7b67e65a204d4b00: PriorityLevelConfigurationStatus описує поточний стан «пріоритету запитів».
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus/conditions:
- 22bf64d6e626bc03: '`conditions` — це поточний стан «пріоритету запитів».'
io.k8s.api.flowcontrol.v1.QueuingConfiguration:
- a6ce12158f6cefc8: QueuingConfiguration містить параметри конфігурації черг.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/handSize:
- ce36a84eec9d00fb: '`handSize` — це невелике додатне число, що налаштовує розподіл запитів між чергами методом shuffle sharding.'
  127a2e13e54e5b01: Коли запит ставиться в чергу на цьому рівні пріоритету, ідентифікатор його потоку (пара рядків) хешується, а за значенням хешу список черг тасується і з нього роздається набір («рука») указаного тут розміру.
  7d086e6e5caa8d15: Запит потрапляє в одну з найкоротших черг цього набору.
  65ba1c8772cd1802: '`handSize` не повинен перевищувати `queues`, і його слід робити значно меншим (щоб кілька інтенсивних потоків не заповнили більшість черг).'
  e6db566491330225: Докладніші поради щодо налаштування цього поля див. у документації для користувачів.
  26c0b3cc0fd0713b: Стандартне значення цього поля — 8.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queueLengthLimit:
- '4837563672954422': '`queueLengthLimit` — це максимальна кількість запитів, яким дозволено одночасно очікувати в одній черзі цього рівня пріоритету; надлишкові запити відхиляються.'
  47c99cce4cc53ab8: Це значення повинне бути додатним.
  ae0b7fd73c37c448: Якщо не вказано, стандартно — 50.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queues:
- 1bad31a3a7c490f5: '`queues` — це кількість черг для цього рівня пріоритету.'
  6500ae6097bece79: Черги існують незалежно на кожному сервері API.
  8e67d61b676a2785: Значення повинне бути додатним.
  e5dba6dff407bdf8: Значення 1 фактично унеможливлює shuffle sharding, а отже, метод розрізнювача повʼязаних схем потоків стає неістотним.
  f88a8600217ba2d9: Стандартне значення цього поля — 64.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule:
- 3baee004b46a59cb: ResourcePolicyRule — це предикат, який відбирає деякі ресурсні запити, перевіряючи дієслово запиту та цільовий ресурс.
  44221ce586939c12: 'Ресурсний запит відповідає ResourcePolicyRule тоді й лише тоді, коли: (a) принаймні один елемент verbs відповідає запиту, (b) принаймні один елемент apiGroups відповідає запиту, (c) принаймні один елемент resources відповідає запиту і (d) або (d1) у запиті не вказано простору імен (тобто `Namespace==""`) і clusterScope дорівнює true, або (d2) у запиті вказано простір імен і принаймні один елемент namespaces відповідає простору імен запиту.'
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/apiGroups:
- a9b4cfcab6ac2a4b: '`apiGroups` — це список груп API, на які поширюється правило; він не може бути порожнім.'
  cb7b1d2e8b5ddfbb: '"*" охоплює всі групи API, і якщо це значення є, воно повинне бути єдиним елементом.'
  fc86b4d1595599f4: Обовʼязкове.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/clusterScope:
- 4650a7b0a38a15cd: '`clusterScope` указує, чи поширюється правило на запити, у яких не вказано простору імен (так буває, коли або ресурс не належить до простору імен, або запит спрямовано на всі простори імен).'
  bcaa91c379168141: Якщо це поле пропущено або воно дорівнює false, поле `namespaces` повинне містити непорожній список.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/namespaces:
- 76a90ca2ae2dff9e: '`namespaces` — це список цільових просторів імен, який обмежує збіги.'
  591d7b082f14ffa4: Запит, у якому вказано цільовий простір імен, відповідає правилу, лише якщо або (a) цей список містить цей цільовий простір імен, або (b) цей список містить "*".
  5665eb11bc8dfc08: Зауважте, що "*" охоплює будь-який указаний простір імен, але не охоплює запиту, у якому простору імен _не вказано_ (для цього див. поле `clusterScope`).
  4749e06f9f0e7468: Цей список може бути порожнім, але лише якщо `clusterScope` дорівнює true.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/resources:
- 80660b84a482bf6e: '`resources` — це список ресурсів (тобто в нижньому регістрі й у множині), на які поширюється правило, за бажанням із підресурсом.'
  c324fd9698f54727: Наприклад, [ "services", "nodes/status" ].
  28e14e26ba09c203: Цей список не може бути порожнім.
  73ee23ea8f08941f: '"*" охоплює всі ресурси, і якщо це значення є, воно повинне бути єдиним елементом.'
  b3c98832d6beae03: Обовʼязкове.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/verbs:
- b720a0ce3795804a: '`verbs` — це список дієслів, на які поширюється правило; він не може бути порожнім.'
  af3ff25b86f11786: '"*" охоплює всі дієслова, і якщо це значення є, воно повинне бути єдиним елементом.'
  2e8552cc3a56a878: Обовʼязкове.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject:
- 229c6bf269cc26ad: ServiceAccountSubject містить докладну інформацію про субʼєкта виду «службовий обліковий запис».
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/name:
- bb289625e754f37a: '`name` — це імʼя відповідних обʼєктів ServiceAccount або "*", щоб охопити їх незалежно від імені.'
  9b5e9b2cae878f5f: Обовʼязкове.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/namespace:
- 5e3624f115340119: '`namespace` — це простір імен відповідних обʼєктів ServiceAccount.'
  bfa88fade9d8493f: Обовʼязкове.
io.k8s.api.flowcontrol.v1.Subject:
- ea77199415761547: Subject зіставляється з ініціатором запиту, якого ідентифікувала система автентифікації запитів.
  09a3909f8cfcc0da: 'Є три способи зіставлення з ініціатором: за користувачем, групою або службовим обліковим записом.'
io.k8s.api.flowcontrol.v1.Subject/group:
- 68ef1415c963e506: '`group` задає зіставлення за імʼям групи користувачів.'
io.k8s.api.flowcontrol.v1.Subject/kind:
- 7873a110aa2401eb: '`kind` указує, яке з інших полів непорожнє.'
  a14978d412078234: Обовʼязкове
io.k8s.api.flowcontrol.v1.Subject/serviceAccount:
- 4c8996f017197658: '`serviceAccount` задає зіставлення з обʼєктами ServiceAccount.'
io.k8s.api.flowcontrol.v1.Subject/user:
- de8a116aae19a8c8: '`user` задає зіставлення за імʼям користувача.'
io.k8s.api.flowcontrol.v1.UserSubject:
- 15c3b8f88c0a61d7: UserSubject містить докладну інформацію про субʼєкта виду «користувач».
io.k8s.api.flowcontrol.v1.UserSubject/name:
- 57075659b747f4d0: '`name` — це імʼя користувача, з яким має бути збіг, або "*", щоб охопити всі імена користувачів.'
  ca2cea44b156f1cd: Обовʼязкове.
