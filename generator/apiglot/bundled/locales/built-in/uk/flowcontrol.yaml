# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration:
- 0adf37c81ce8c077 A5A7A4A72: Налаштування обробки запитів, звільнених від обмежень.
  8c604ec7b7f00843 bbac3d833539e747 A114: В обовʼязковому обʼєкті конфігурації exempt авторизовані користувачі можуть змінювати значення цих полів, але не решту `spec`.
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/lendablePercent:
- f5ee85b353d0f8aa 8A38A6AA38: Частка NominalCL цього рівня, яку можуть позичити в нього інші рівні пріоритету.
  6a5128125bb5c9f3 25991c4a00931102 A59: Значення має бути в межах від 0 до 100 включно; стандартно — 0.
  3653d6f225a04795 7a29842c444a3079 A69A7A10A4A7AA18: Кількість місць, які інші рівні можуть позичити в цього рівня, називається його LendableConcurrencyLimit (LendableCL) і визначається так.
- d45e0b3dd6b94b7c A7AA6A6AA9A7: '`LendableCL(i) = round( NominalCL(i) * lendablePercent(i)/100.0 )`'
io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/nominalConcurrencyShares:
- 0489dde39753ce64 7A10A5AAA32A6A10A4A6AA11: '`nominalConcurrencyShares` (NCS) враховується під час обчислення NominalConcurrencyLimit (NominalCL) цього рівня.'
  e671fc4166d0e780 88d73be1679f3b20 A67: Це кількість номінально зарезервованих для цього рівня пріоритету місць для виконання запитів.
  6f8c3244d8045dd8 08f4b20a08d07650 A3AAAAAAA100: Це значення НЕ обмежує запуск запитів цього рівня, але впливає на інші рівні пріоритету через механізм позичання.
  0e2ef5735f4a5e70 37b791e017e3ee7c A25A5AA53AAA6: 'Ліміт паралелізму сервера (ServerCL) ділиться між усіма рівнями пріоритету пропорційно їхнім значенням NCS:'
- 5c051c7ab0c72d88 A6AA5A5AAAAA30AAA1: '`NominalCL(i) = ceil( ServerCL * NCS(i) / sum_ncs )` `sum_ncs = sum[priority level k] NCS(k)`'
- 737f62a33f7155b1 A83: Що більше число, то більший номінальний ліміт паралелізму — коштом усіх інших рівнів пріоритету.
  afbbfb3781336560 f2473a7901dd40b1 A30: Стандартно — нуль.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod:
- 82703949a0dfe8b0 A3A12A43: Метод обчислення розрізнювача потоку.
io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod/type:
- 734c6b8c1f0fe503 38A19A1A6A1A8A7: Тип методу, за яким обчислюють розрізнювач потоку. Підтримуються типи "ByUser" і "ByNamespace". Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.FlowSchema:
- af0155172d534405 A3A36: Схема групи потоків.
  c1a57e3e5f4fb300 abe8ddd440312d49 A35AAA72A3A26: 'Зауважте, що потік складається з вхідних запитів API з подібними атрибутами й ідентифікується парою рядків: імʼям FlowSchema та «розрізнювачем потоку».'
io.k8s.api.flowcontrol.v1.FlowSchema/spec:
- 1f3dc5505421a608 45A3A5: Специфікація бажаної поведінки обʼєкта FlowSchema.
  a821646d0c1203a3 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.FlowSchema/status:
- 4359db13beae4628 27A3A5: Поточний статус обʼєкта FlowSchema.
  1ae488a49f0dbe60 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition:
- 7bc970c4552d1a7f A3A5A31A3A5: Описує умови обʼєкта FlowSchema.
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/status:
- ab91e7c4ec505e4f 31: Статус умови.
  e9191d130e3304ce 7d4832ee497b6327 A4A3A4A6: 'Можливі значення: True, False, Unknown.'
  4da33496cd1de140 d0a3630555bbec7f A7: Обовʼязкове поле.
- ab91e7c4ec505e4f 31: Статус умови.
  7f2306a4c34471cb 0d93a6f47f7dcd85 A29A3A4A6: 'Слід вказати одне зі значень: True, False або Unknown.'
io.k8s.api.flowcontrol.v1.FlowSchemaCondition/type:
- 76455aad9d2e61c3 27: Тип умови.
  b2d2baac7653f13d d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.FlowSchemaList/items:
- 14cdad7bd9f9c002 14A3A6: Список обʼєктів FlowSchema.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec:
- ce8383261f809910 A3A5A18A3A28: Специфікація обʼєкта FlowSchema.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/distinguisherMethod:
- 6176b6f8c9370664 13A74: Визначає, як обчислювати розрізнювач потоку для запитів, що відповідають цій схемі.
  2cd3127236f34a9f 7f427994cbc5c671 75: '`nil` означає, що розрізнювач вимкнено, тож він завжди буде порожнім рядком.'
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/matchingPrecedence:
- b87284b783f93d8c 8A31A3A28: Визначає, який обʼєкт FlowSchema вибрати, якщо запиту відповідає кілька.
  174b47f1f4a815d1 cc7e77accb493e78 A8A3A72A7A9: Вибирається один з обʼєктів FlowSchema з найменшим числовим значенням MatchingPrecedence (воно означає найвищий пріоритет).
  5c63d484d24d1841 1e9800698b1ca74a A3A7A28: Кожне значення MatchingPrecedence має бути в діапазоні [1,10000].
  899068afae19fcbb 0c4fa48012f3d7d9 A58: 'Зауважте: якщо значення не вказано, використовується 1000.'
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/priorityLevelConfiguration:
- 7dabec22d3fb21e1 8A4A28A7A4A24: Має посилатися на PriorityLevelConfiguration у кластері.
  30a25c77a46f04a8 53099675d388f6b6 A32A3A47: Якщо такого обʼєкта не вдасться знайти, FlowSchema ігноруватиметься, а в його статусі буде зазначено, що він недійсний.
  5eda96735b7565ed d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.FlowSchemaSpec/rules:
- 168378f260e57d3f 50: Описує, які запити відповідатимуть цій схемі потоків.
  4f27bb945e42b9f3 036b6cbdae089d01 A3A3A71: Запит відповідає цьому FlowSchema тоді й лише тоді, коли він відповідає принаймні одному елементу rules.
  a7603f6f6edf3dd9 c3e3ce97c0e4d6a0 50A3A5: Якщо список порожній, жоден запит не відповідатиме FlowSchema.
io.k8s.api.flowcontrol.v1.FlowSchemaStatus/conditions:
- d9c25ec79c361cc6 37A3A5: Список поточних станів FlowSchema.
io.k8s.api.flowcontrol.v1.GroupSubject:
- 3c4c41b9c8624347 A4A49: Докладні відомості про субʼєкта виду «група».
io.k8s.api.flowcontrol.v1.GroupSubject/name:
- 29f28fbb86ea0152 51: Група користувачів для зіставлення або "*", щоб охопити всі групи користувачів.
  a41b9fbbfad9773b 9be4b336efcc3269 A98: Деякі загальновідомі імена груп наведено в https://github.com/kubernetes/apiserver/blob/master/pkg/authentication/user/user.go.
  bfbc7eadb32f7a29 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.LimitResponse:
- 6ad98a6c81971d50 A4A61: Визначає, як обробляти запити, які неможливо виконати негайно.
io.k8s.api.flowcontrol.v1.LimitResponse/queuing:
- f0dbfadb3b9ce3b3 48: Параметри конфігурації черг.
  85c813a1109d5b9a 29409a8d43e94ab7 A33A4: Це поле може бути непорожнім, лише якщо `type` має значення `"Queue"`.
io.k8s.api.flowcontrol.v1.LimitResponse/type:
- 6ca5e46cbe34c260 6A6A5: Має значення "Queue" або "Reject".
  9c3aad84446ac4f3 a5299febfe214df0 A113: '"Queue" означає, що запити, які неможливо виконати в момент надходження, утримуються в черзі, доки не зʼявиться змога їх виконати або не буде досягнуто ліміту черги.'
  6ee1fcbe4a829f56 918f94770ddf5393 A64: '"Reject" означає, що запити, які неможливо виконати в момент надходження, відхиляються.'
  9a8f11fd67447548 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration:
- a1866ceb10a101a4 A6A7A4A62: Визначає, як обробляти запити, на які поширюються ліміти.
  d8d6df7091342e66 88e184120f9f0756 A19: 'Ця конфігурація відповідає на два запитання:'
- a477c6eccd82fc3e A40: Як обмежуються запити цього рівня пріоритету?
- 972d71024346659c A45: Що слід робити із запитами, які перевищують ліміт?
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/borrowingLimitPercent:
- c870dce8da607f21 9A4A94: Якщо вказано, обмежує кількість місць, які цей рівень пріоритету може позичити в інших рівнів.
  1e7ada3c4bee5fd4 af48f53e169697c1 A26A8A10A4A8AA68: Такий ліміт називається BorrowingConcurrencyLimit (BorrowingCL) рівня й стосується загальної кількості одночасно позичених місць.
  34691f445c5eb38d 67d5bd19528ff09d A66: Поле містить відношення цього ліміту до номінального ліміту паралелізму рівня.
  142b3bc986c9b2b6 cd0b15df1dd1072d A81: Якщо поле не дорівнює nil, воно має містити невідʼємне ціле число, а ліміт обчислюється так.
- 2732c6e9a5a295cb A8AA6A6AA10A4A7: '`BorrowingCL(i) = round( NominalCL(i) * borrowingLimitPercent(i)/100.0 )`'
- 74696abfa1a4eccf A129A6AA: Значення цього поля може бути більшим за 100, тобто цей рівень пріоритету може позичити в інших рівнів більше місць, ніж передбачає його власний номінальний ліміт паралелізму (NominalCL).
  e56fc496cc03321c 35d2d104f0f64479 A50: Якщо залишити `nil`, ліміту фактично немає.
- 4cceb0ebca6b89e0 9A4A94: Якщо вказано, обмежує кількість місць, які цей рівень пріоритету може позичити в інших рівнів.
  6b5d72809f739dc6 af48f53e169697c1 A26A8A10A4A8AA68: Такий ліміт називається BorrowingConcurrencyLimit (BorrowingCL) рівня й стосується загальної кількості одночасно позичених місць.
  e42c607293f6b87a 67d5bd19528ff09d A66: Поле містить відношення цього ліміту до номінального ліміту паралелізму рівня.
  c9ac63cd45f9c696 cd0b15df1dd1072d A81: Якщо поле не дорівнює nil, воно має містити невідʼємне ціле число, а ліміт обчислюється так.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/lendablePercent:
- f5ee85b353d0f8aa 8A38A6AA38: Частка NominalCL цього рівня, яку можуть позичити в нього інші рівні пріоритету.
  67f90530be03a8e7 889989b9e636b563 A58: Значення має бути в межах від 0 до 100 включно; стандартно — 0.
  157b6139ebef4aab 7a29842c444a3079 A69A7A10A4A7AA18: Кількість місць, які інші рівні можуть позичити в цього рівня, називається його LendableConcurrencyLimit (LendableCL) і визначається так.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/limitResponse:
- c2443193719f6e12 5A64: Вказує, що робити із запитами, які неможливо виконати негайно.
io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/nominalConcurrencyShares:
- 0489dde39753ce64 7A10A5AAA32A6A10A4A6AA11: '`nominalConcurrencyShares` (NCS) враховується під час обчислення NominalConcurrencyLimit (NominalCL) цього рівня.'
  4c1d7323d7d06532 41e811e4142e8701 A58: Це кількість доступних на цьому рівні пріоритету місць для виконання запитів.
  47086be5b5de71d1 14f006b7494080cc A131: Ці місця займають як запити цього рівня, так і запити інших рівнів, які їх позичають.
  fd5dc841be8acbc4 a885eb6c70dadbff A25A5AA17A39AAA6: 'Ліміт паралелізму сервера (ServerCL) ділиться між рівнями пріоритету Limited пропорційно їхнім значенням NCS:'
- 737f62a33f7155b1 A83: Що більше число, то більший номінальний ліміт паралелізму — коштом усіх інших рівнів пріоритету.
- 5684367dc0eb775f A40: Якщо не вказано, використовується значення 30.
- 4752a57730df4b91 A99: Нульове значення цього поля дає змогу створити для цього рівня пріоритету «вʼязницю», у якій утримуються деякі запити.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule:
- a448790815817e38 A2A7A5A88AAA: Предикат, який відбирає нересурсні запити за дієсловом і цільовим нересурсним URL.
  1a2a86e9b0334a90 d1079e7e9d7f7fcd AA2A7A5A99A7AAA18: Запит відповідає NonResourcePolicyRule тоді й лише тоді, коли він відповідає водночас (a) принаймні одному елементу verbs і (b) принаймні одному елементу nonResourceURLs.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/nonResourceURLs:
- d1a3c5c65a0b4dfe 3A7AAA63: Набір префіксів URL, до яких користувач повинен мати доступ; не може бути порожнім.
  f932b6e3234c245d e67a8d131efbc2ae A9: 'Наприклад:'
- e7a0e58fde96ee13 14: '"/healthz" — допустиме значення'
- 04fe987e379dc20e 12: '"/hea*" — недопустиме значення'
- 50a59e63dcb81f03 27: '"/hea" — допустиме значення, але воно нічого не охоплює'
- fe8f33338c7e9d10 21: '"/hea/*" теж нічого не охоплює'
- bfc714c621ae2ead 41: '"/healthz/*" охоплює всі перевірки справності окремих компонентів.'
- 1d6e7fdd488fe2f9 25: '"*" охоплює всі нересурсні URL.'
  134b3b10a2589a65 85540a86f00f7dfa 33: Якщо це значення вказано, воно має бути єдиним елементом.
  67b63f557a63a148 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/verbs:
- f8f7c0c91c50cb41 43: Список дієслів, на які поширюється правило; не може бути порожнім.
  56b62fe6975981cb 1e2ec9683771bf86 15: '"*" охоплює всі дієслова.'
  8349f74b3730d310 85540a86f00f7dfa A32: Якщо це значення вказано, воно має бути єдиним елементом.
  8c591452a0aa0e47 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects:
- c13d29359b8033ed A5A4A3A56: Перевірка, яка застосовується до запитів, надісланих серверу API.
  13cb2012e6c964c4 f154a114bac336f2 A89: Вона враховує, який субʼєкт надсилає запит, яке дієслово в ньому вказано й над яким ресурсом потрібно виконати дію.
  98199e7db9457534 55d139efef2c43b3 A3A5A4A3A111A9A7A21: Запит відповідає цьому PolicyRulesWithSubjects тоді й лише тоді, коли він відповідає водночас (a) принаймні одному елементу subjects і (b) принаймні одному елементу resourceRules або nonResourceRules.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/nonResourceRules:
- 20fb675f73a6ccb3 3A7A13A2A7A5A75AAA: Список правил NonResourcePolicyRule, які відбирають запити за дієсловом і цільовим нересурсним URL.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/resourceRules:
- 9740c8676584ce6e 8A14A7A5A72: Список правил ResourcePolicyRule, які відбирають запити за дієсловом і цільовим ресурсом.
  2155d9c49b23d216 d21a44b482644a3a A19A10A7A19: Принаймні один зі списків `resourceRules` і `nonResourceRules` має бути непорожнім.
io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/subjects:
- 2101136965697c45 72: Список звичайних користувачів, службових облікових записів або груп, яких стосується це правило.
  09013b68a1f86fd2 dc328ea5ce6018aa A37: У цьому списку має бути принаймні один елемент.
  8657fbaf6ef21570 4c997b569ebfc047 A96: Список, що містить обидві групи користувачів, system:authenticated і system:unauthenticated, охоплює кожен запит.
  495e1ad1a6544887 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration:
- 6e26dda765edb066 A7A4A54: Конфігурація рівня пріоритету.
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/spec:
- 1e242b50f6abff63 60: Специфікація бажаної поведінки «пріоритету запитів».
  66ef817aeb93e389 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/status:
- 5e8365652e4197fb 42: Поточний статус «пріоритету запитів».
  c6408a19b4f799e5 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition:
- 880aecb1bfb69f9a A7A4A12A42: Умова рівня пріоритету.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationList/items:
- 2cc67cc0c06ab5e9 31: Список пріоритетів запитів.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference:
- 49b7dc4d102f6427 A7A4A12A66: Посилання на «пріоритет запитів», який використовується.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference/name:
- 627ab3aca6e279fb 59A7: Імʼя конфігурації рівня пріоритету, на яку вказує посилання. Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec:
- 670283102f5d27f1 A7A4A12A44: Конфігурація рівня пріоритету.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/exempt:
- f8be11a84a13a96b 60: Визначає, як обробляються запити на рівні пріоритету, звільненому від обмежень.
  44d3e70980dc8c47 cb9644ed325512d8 A8AAAA15A6: Це поле МАЄ бути порожнім, якщо `type` має значення `"Limited"`.
  ade75582679c37e9 df9d0f9da4544276 A8AAA18A5: Це поле МОЖЕ бути непорожнім, якщо `type` має значення `"Exempt"`.
  d4719c6b28087f8b 48a43535b7a30670 A15A28A5A7A4A17: Якщо воно порожнє, а `type` має значення `"Exempt"`, застосовуються стандартні значення для `ExemptPriorityLevelConfiguration`.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/limited:
- 86aa4b87509861e3 41A19: Визначає, як обробляються запити на рівні пріоритету Limited.
  82c67734f2291966 dc4145d260bd97f7 A39A6: Це поле має бути непорожнім тоді й лише тоді, коли `type` має значення `"Limited"`.
- 86aa4b87509861e3 41A19: Визначає, як обробляються запити на рівні пріоритету Limited.
  68df4622ec919f1b 4608ee69653348c1 A39A6: Це поле має бути непорожнім тоді й лише тоді, коли type має значення `"Limited"`.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/type:
- bb81fab8a021f1a9 76: Вказує, чи діють для цього рівня пріоритету обмеження на виконання запитів.
  9b4e9883decc41af 6b9f7597fbc15278 A7A147: Значення `"Exempt"` означає, що для запитів цього рівня пріоритету не діє ліміт (а отже, їх ніколи не ставлять у чергу) і вони не зменшують пропускної здатності, доступної іншим рівням пріоритету.
  2868a7a6048efdae c077935519326c08 A7A141: Значення `"Limited"` означає, що (a) для запитів цього рівня пріоритету ліміти _діють_ і (b) сервер відводить частину своєї обмеженої пропускної здатності лише цьому рівню пріоритету.
  38ce629d4151f494 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus:
- 52f1c090fe65f15c A7A4A12A48: Поточний стан «пріоритету запитів».
io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus/conditions:
- 6808f317c353f539 44: Поточний стан «пріоритету запитів».
io.k8s.api.flowcontrol.v1.QueuingConfiguration:
- edd42131d0502f31 A6A53: Параметри конфігурації черг.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/handSize:
- 363c2970883ffdb5 4A77: Невелике додатне число, від якого залежить розподіл запитів між чергами методом shuffle sharding.
  3000210ed1e8a3a0 7a978ffdc408aadd A162: Коли запит ставиться в чергу на цьому рівні пріоритету, ідентифікатор його потоку (пара рядків) хешується, а потім за значенням хешу список черг перемішується і з нього вибирається набір вказаного тут розміру.
  dc336a6fab40f6a9 d4c00edf68b92e5e A50: Запит потрапляє в одну з найкоротших черг цього набору.
  78040ed1bc8ed04f ee398bd63c9d034d 4A106: Значення `handSize` не повинно перевищувати `queues`, а бажано, щоб воно було значно меншим (щоб кілька інтенсивних потоків не заповнили більшість черг).
  892518822ab5f8dc aa0336271f7bb2f9 A70: Докладніші поради щодо налаштування цього поля див. у документації для користувачів.
  f09ea857e80f57b2 01bf92f61b3050f5 A26: Стандартно — 8.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queueLengthLimit:
- 024ccda105ea7cff 5A5A114: Максимальна кількість запитів, яким дозволено одночасно очікувати в одній черзі цього рівня пріоритету; надлишкові запити відхиляються.
  8b6eed638fa72a60 a039b6ac622487f4 A22: Це значення має бути додатним.
  5e1f9738bdbb5182 6ac19b9966428707 A32: Якщо не вказано, використовується значення 50.
io.k8s.api.flowcontrol.v1.QueuingConfiguration/queues:
- b4854c80b6ff6d7a 45: Кількість черг для цього рівня пріоритету.
  f75b43c01bab1716 5e031faec5e77c23 A41: Кожен сервер API має власні, незалежні черги.
  a6476640b0f7b01f 0d9c4b4543fd99e3 A21: Значення має бути додатним.
  be4ca14d7c9781ff 8e33b11be603ac07 A112: Значення 1 фактично унеможливлює shuffle sharding, а отже, заданий у повʼязаних схемах метод розрізнення потоків ні на що не впливає.
  5a6c8e9d83b621d0 dfaa6a59e09133c9 A26: Стандартно — 64.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule:
- 4a147486b6f3226e A7A5A88: Предикат, який відбирає ресурсні запити за дієсловом і цільовим ресурсом.
  3d749d99eb286cd3 e8bd9a85ed5b8c9f AA7A5A100A114A18A98: 'Ресурсний запит відповідає ResourcePolicyRule тоді й лише тоді, коли: (a) принаймні один елемент verbs відповідає запиту, (b) принаймні один елемент apiGroups відповідає запиту, (c) принаймні один елемент resources відповідає запиту і (d) або (d1) у запиті не вказано простору імен (тобто `Namespace==""`) і clusterScope має значення true, або (d2) у запиті вказано простір імен і принаймні один елемент namespaces відповідає простору імен запиту.'
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/apiGroups:
- 511d772fa78d3f09 3A22AAA22: Список груп API, на які поширюється правило; не може бути порожнім.
  7e6071a75fc2d16b 2b5f1792d5a54fbf 10AAA36: '"*" охоплює всі групи API; якщо це значення вказано, воно має бути єдиним елементом.'
  e66dbcb25eaedd01 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/clusterScope:
- ffa37f4dfc8a9e39 7A144: Вказує, чи поширюється правило на запити, у яких не вказано простору імен (так буває, коли ресурс не належить до простору імен або запит стосується всіх просторів імен).
  7ffbbd468510e38f ece22967a98a0ec6 A72: Якщо це поле пропущено або воно має значення false, поле `namespaces` має містити непорожній список.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/namespaces:
- 99acf704a1497c5a 55: Список цільових просторів імен, якими обмежено дію правила.
  c1c3a5c0ace1c7f7 5e8846b69e866b70 A110: Запит, у якому вказано цільовий простір імен, відповідає правилу, лише якщо список містить (a) цей простір імен або (b) "*".
  699193a22a1f9af9 ee31174a12375b3e A99A16: Зауважте, що "*" охоплює будь-який вказаний простір імен, але не охоплює запиту, у якому простору імен _не вказано_ (щодо таких запитів див. поле `clusterScope`).
  7249be361d14eb21 653fc518057d16af A33A10: Цей список може бути порожнім, але лише якщо `clusterScope` має значення true.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/resources:
- 78847ad8ceee970d 79: Список ресурсів, на які поширюється правило (імена в нижньому регістрі й у множині), за потреби з підресурсом.
  1dc133e7bc387a6f 5e7c6cbcc447695a A28: Наприклад, [ "services", "nodes/status" ].
  4730c606f8f87708 3a50b55a94d6cfdf A20: Цей список не може бути порожнім.
  9b23f839bddc6fe9 d874040016b35054 49: '"*" охоплює всі ресурси; якщо це значення вказано, воно має бути єдиним елементом.'
  5feb594277befd43 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.ResourcePolicyRule/verbs:
- f8f7c0c91c50cb41 43: Список дієслів, на які поширюється правило; не може бути порожнім.
  447281e11e61972f 88e4c844b085908a 45: '"*" охоплює всі дієслова; якщо це значення вказано, воно має бути єдиним елементом.'
  faed8fe0ca55fb63 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject:
- fb04115af382db28 A6A6A58: Докладні відомості про субʼєкта виду «службовий обліковий запис».
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/name:
- 4b4b4de785de6c60 23A6A38: Імʼя обʼєктів ServiceAccount, на які поширюється правило, або "*", щоб охопити їх незалежно від імені.
  6d75a671d8233bd8 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.ServiceAccountSubject/namespace:
- ff4170b52236c901 33A6A13: Простір імен обʼєктів ServiceAccount, на які поширюється правило.
  5628d8a72b79c609 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.Subject:
- 725568f55484578e A80: Визначає, яким має бути ініціатор запиту за даними системи автентифікації.
  286d03c63bea4546 ae6da3582fa65260 A65: 'Ініціатора можна зіставляти трьома способами: за користувачем, групою або службовим обліковим записом.'
io.k8s.api.flowcontrol.v1.Subject/group:
- c63764d7fb7a51a9 32: Зіставлення за імʼям групи користувачів.
io.k8s.api.flowcontrol.v1.Subject/kind:
- 34345fe1a3158acd 47: Вказує, яке з інших полів непорожнє.
  184edb841ffee375 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.flowcontrol.v1.Subject/serviceAccount:
- 937e437b87307665 7A13A6A7: Зіставлення з обʼєктами ServiceAccount.
io.k8s.api.flowcontrol.v1.Subject/user:
- 3adf29d495079ea5 26: Зіставлення за імʼям користувача.
io.k8s.api.flowcontrol.v1.UserSubject:
- 0838f60258fa75d7 A3A48: Докладні відомості про субʼєкта виду «користувач».
io.k8s.api.flowcontrol.v1.UserSubject/name:
- 3003ed27b7b550d0 49: Імʼя користувача для зіставлення або "*", щоб охопити всі імена користувачів.
  d85b08390f758b55 d0a3630555bbec7f A7: Обовʼязкове поле.
