# Model-written translations of Kubernetes 1.35 and 1.36 descriptions; no native speaker has reviewed them.
# descriptions: path (wildcards allowed) -> digest of the English -> the translation of each paragraph or list item.
# The digest is apiglot.i18n.built_in.digest_description(). Add one only after comparing the text with that English.
descriptions:
  '*':
    2bf8d1b3fe94c245:
    - '{kind} — це список обʼєктів {item}.'
    4ae5461eca8fb292:
    - Список обʼєктів {kind}.
    64e3599cabbbf6e7:
    - Condition містить подробиці про один аспект поточного стану цього ресурсу API.
    8347219c22a797db:
    - Селектор міток — це запит за мітками набору ресурсів. Результати `matchLabels` і `matchExpressions` поєднуються логічним І. Порожній селектор відповідає всім обʼєктам. Селектор зі значенням null не відповідає жодному обʼєкту.
    9600a4a3902d40f6:
    - '{kind} — це колекція обʼєктів {item}.'
    c20405efaf99964e:
    - Список обʼєктів {kind}.
    ca593df5a4e939ed:
    - '{kind} — це специфікація обʼєкта {item}.'
    dc730224205f4593:
    - Вимога селектора міток складається з ключа, значень і оператора, що повʼязує ключ зі значеннями.
    e9f21a3c53deba8b:
    - '{kind} описує поточний стан обʼєкта {item}.'
  '*/key':
    d4a09c472dc0e6d4:
    - Ключ мітки, до якого застосовується селектор.
  '*/lastTransitionTime':
    3b1f691232273da9:
    - Час, коли цей стан (condition) востаннє змінив статус. Це має бути момент, коли змінився сам стан. Якщо він невідомий, можна використати час зміни поля API.
  '*/matchExpressions':
    9fa943acbe260bc2:
    - Вимоги селектора міток. Вони поєднуються логічним І.
  '*/matchLabels':
    af5cce14959ed68a:
    - Мапа пар `{key,value}`. Кожна пара рівнозначна елементу `matchExpressions` з `key` як ключовим полем, оператором `In` і масивом значень, що містить лише `value`. Вимоги поєднуються логічним І.
  '*/message':
    3aff192b10b3c357:
    - Зрозуміле людині повідомлення з подробицями зміни. Може бути порожнім рядком.
  '*/observedGeneration':
    d5b7f6d4f51c2368:
    - Значення `.metadata.generation`, на основі якого встановлено цей стан. Наприклад, якщо `.metadata.generation` зараз дорівнює 12, а `.status.conditions[x].observedGeneration` — 9, цей стан застарів щодо поточного стану екземпляра.
  '*/operator':
    b459ac8fe62f6795:
    - Визначає, як ключ співвідноситься з набором значень. Допустимі оператори — `In`, `NotIn`, `Exists` і `DoesNotExist`.
  '*/reason':
    dceecffd03168296:
    - Програмний ідентифікатор причини останньої зміни стану. Автори окремих типів станів можуть визначати очікувані значення цього поля, їхній зміст і те, чи є вони гарантованою частиною API. Значення має бути рядком у CamelCase. Це поле не може бути порожнім.
  '*/status':
    631cfd851d3b8833:
    - 'Статус цього стану (condition): `True`, `False` або `Unknown`.'
  '*/type':
    e45566dda7c1b689:
    - Тип стану у форматі CamelCase або foo.example.com/CamelCase.
  '*/values':
    d92bd15339ed313e:
    - Масив рядкових значень. З операторами `In` і `NotIn` масив повинен бути непорожнім. З операторами `Exists` і `DoesNotExist` він повинен бути порожнім. Патч стратегічного злиття замінює цей масив.
  io.k8s.api.core.v1.TopologySelectorLabelRequirement:
    4684972db19e4a92:
    - Вимога селектора топології — це селектор для заданої мітки. Це альфа-функція, яка може змінитися в майбутньому.
  io.k8s.api.core.v1.TopologySelectorLabelRequirement/key:
    a69d5e47dfe9c45a:
    - Ключ мітки, до якого застосовується селектор.
  io.k8s.api.core.v1.TopologySelectorLabelRequirement/values:
    9d7c0833c83619ba:
    - Масив рядків. Один із них повинен відповідати мітці, яку потрібно вибрати. Елементи масиву поєднуються логічним АБО.
  io.k8s.api.core.v1.TopologySelectorTerm:
    e9250d7523aa3548:
    - Умова селектора топології позначає результат запитів за мітками. Якщо умова має значення null або порожня, їй не відповідає жоден обʼєкт. Вимоги в межах однієї умови поєднуються логічним І. Умова надає частину можливостей NodeSelectorTerm. Це альфа-функція, яка може змінитися в майбутньому.
  io.k8s.api.core.v1.TopologySelectorTerm/matchLabelExpressions:
    bca2b18a39f21e62:
    - Вимоги селектора топології, кожна — для однієї мітки.
  io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration:
    dbb9ab3bd093ea43:
    - ExemptPriorityLevelConfiguration містить параметри, що визначають обробку запитів, звільнених від обмежень. Уповноважені користувачі можуть змінювати значення цих полів в обовʼязковому обʼєкті конфігурації `exempt`, але не решту його `spec`.
  io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/lendablePercent:
    f8f8a0bffdb753a9:
    - 'Відсоток NominalConcurrencyLimit (NominalCL) цього рівня, який можуть позичити інші рівні пріоритету. Значення повинне бути в межах від 0 до 100 включно. Стандартно — `0`. LendableConcurrencyLimit (LendableCL) цього рівня — це кількість місць, які інші рівні можуть у нього позичити. Вона обчислюється так:'
    - '`LendableCL(i) = round( NominalCL(i) * lendablePercent(i)/100.0 )`'
  io.k8s.api.flowcontrol.v1.ExemptPriorityLevelConfiguration/nominalConcurrencyShares:
    c2ed2e2a7d136720:
    - 'Частки (NCS), за якими обчислюється NominalConcurrencyLimit (NominalCL) цього рівня. NominalCL — це кількість місць виконання, номінально зарезервованих за цим рівнем пріоритету. Він НЕ обмежує запитів, що надходять на виконання з цього рівня, але впливає на інші рівні пріоритету через позичання. Усі рівні пріоритету ділять між собою ліміт паралелізму сервера (ServerCL). Кожен рівень отримує частину, пропорційну його NCS:'
    - '`NominalCL(i) = ceil( ServerCL * NCS(i) / sum_ncs )`, де `sum_ncs = sum[priority level k] NCS(k)`'
    - Більше значення дає цьому рівню більший номінальний ліміт паралелізму за рахунок усіх інших рівнів пріоритету. Стандартно — `0`.
  io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod:
    9679833e3965f349:
    - FlowDistinguisherMethod — це метод, яким обчислюється розрізнювач потоку.
  io.k8s.api.flowcontrol.v1.FlowDistinguisherMethod/type:
    8e49c36dc637a780:
    - Тип методу розрізнювача потоку. Підтримуються типи `ByUser` і `ByNamespace`. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.FlowSchema:
    1a719e6498d6076a:
    - 'FlowSchema визначає схему для групи потоків. Потік — це набір вхідних запитів API з подібними атрибутами. Потік визначається парою рядків: розрізнювачем потоку та імʼям FlowSchema.'
  io.k8s.api.flowcontrol.v1.FlowSchema/spec:
    0f0ed6fd94c69fc3:
    - 'Специфікація бажаної поведінки FlowSchema. Докладніше: [Угоди API: специфікація та статус](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
  io.k8s.api.flowcontrol.v1.FlowSchema/status:
    363ca5ee3017437f:
    - 'Поточний статус FlowSchema. Докладніше: [Угоди API: специфікація та статус](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition:
    4d1443af9e77fe98:
    - FlowSchemaCondition описує стани обʼєкта FlowSchema.
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition/lastTransitionTime:
    9c95de339fa4a057:
    - Час, коли цей стан (condition) востаннє змінив статус.
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition/message:
    51dee749dc90c89b:
    - Зрозуміле людині повідомлення з подробицями останньої зміни.
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition/reason:
    5f98d853a163423c:
    - Причина останньої зміни стану (condition), записана одним унікальним словом у CamelCase.
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition/status:
    e1c19d9bc0fc8d11:
    - 'Статус цього стану (condition): `True`, `False` або `Unknown`. Обовʼязкове поле.'
  io.k8s.api.flowcontrol.v1.FlowSchemaCondition/type:
    e2e833bca93255d1:
    - Тип стану (condition). Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.FlowSchemaList/items:
    87a7c522c6c8444e:
    - Список обʼєктів FlowSchema.
  io.k8s.api.flowcontrol.v1.FlowSchemaSpec:
    8c1ec6cf16ddb800:
    - FlowSchemaSpec описує специфікацію FlowSchema.
  io.k8s.api.flowcontrol.v1.FlowSchemaSpec/distinguisherMethod:
    a2fe831dbf794185:
    - Визначає, як обчислюється розрізнювач потоку для запитів, що відповідають цьому FlowSchema. Якщо поле не задано, розрізнювач вимкнено, тож він завжди є порожнім рядком.
  io.k8s.api.flowcontrol.v1.FlowSchemaSpec/matchingPrecedence:
    ef7cf3bfdc8a5b1d:
    - Пріоритет зіставлення цього FlowSchema, коли запиту відповідають кілька обʼєктів FlowSchema. Обраний FlowSchema — один із тих, що мають найменше числове значення `matchingPrecedence`; логічно це вважається найвищим пріоритетом. Значення повинне бути в межах від 1 до 10000 включно. Якщо не вказано, стандартне значення — `1000`.
  io.k8s.api.flowcontrol.v1.FlowSchemaSpec/priorityLevelConfiguration:
    af5ea8c2a817aab8:
    - Посилання на PriorityLevelConfiguration, який має існувати в кластері. Якщо обʼєкт за посиланням не знайдено, FlowSchema ігнорується, а в його статусі зазначається, що він недійсний. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.FlowSchemaSpec/rules:
    114a7fc5ff405719:
    - Правила, що визначають, які запити відповідають цьому FlowSchema. Запит відповідає FlowSchema тоді й лише тоді, коли він відповідає щонайменше одному з правил. Якщо список порожній, не підходить жоден запит.
  io.k8s.api.flowcontrol.v1.FlowSchemaStatus/conditions:
    9e6d5eab2ade0aa1:
    - Список поточних станів FlowSchema.
  io.k8s.api.flowcontrol.v1.GroupSubject:
    6ceef602522c9d79:
    - GroupSubject містить подробиці про субʼєкт виду `Group`.
  io.k8s.api.flowcontrol.v1.GroupSubject/name:
    199b1a2739540d76:
    - Група користувачів, на яку поширюється правило; `*` охоплює будь-яку групу користувачів. Деякі загальновідомі імена груп наведено за адресою https://github.com/kubernetes/apiserver/blob/master/pkg/authentication/user/user.go. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.LimitResponse:
    280ff3e170a29c8e:
    - LimitResponse визначає, що робити із запитами, які неможливо виконати негайно.
  io.k8s.api.flowcontrol.v1.LimitResponse/queuing:
    6bcf3525e71eba92:
    - Параметри конфігурації черг. Якщо `type` не має значення `Queue`, це поле повинне бути порожнім.
  io.k8s.api.flowcontrol.v1.LimitResponse/type:
    48747b1a2959b59d:
    - 'Визначає, що відбувається із запитами, які неможливо виконати в момент надходження. `Queue`: запити перебувають у черзі, доки їх не стане можливо виконати або доки не буде досягнуто ліміту черги. `Reject`: запити відхиляються. Обовʼязкове поле.'
  io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration:
    5e5eca5dac1c50bd:
    - 'LimitedPriorityLevelConfiguration визначає, як обробляються запити, на які поширюються ліміти. LimitedPriorityLevelConfiguration відповідає на два запитання:'
    - Як обмежуються запити цього рівня пріоритету?
    - Що відбувається із запитами, які перевищують ліміт?
  io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/borrowingLimitPercent:
    41fa2cfda81a9499:
    - 'Ліміт місць, які цей рівень може позичити в інших рівнів пріоритету, у відсотках від його номінального ліміту паралелізму (NominalCL). Якщо значення є, воно задає BorrowingConcurrencyLimit (BorrowingCL) цього рівня. BorrowingCL обмежує загальну кількість місць, які рівень може позичити в будь-який момент часу. Якщо значення задано, воно повинне бути невідʼємним цілим числом. У такому разі BorrowingCL обчислюється так:'
    - '`BorrowingCL(i) = round( NominalCL(i) * borrowingLimitPercent(i)/100.0 )`'
    - Значення може бути більшим за 100. Тоді цей рівень пріоритету може позичити більше місць, ніж становить його власний NominalCL. Якщо поле не задано, ліміт фактично нескінченний.
  io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/lendablePercent:
    ec216467c9b15f32:
    - 'Відсоток NominalConcurrencyLimit (NominalCL) цього рівня, який можуть позичити інші рівні пріоритету. Значення повинне бути в межах від 0 до 100 включно. Стандартно — `0`. LendableConcurrencyLimit (LendableCL) цього рівня — це кількість місць, які інші рівні можуть у нього позичити. Вона обчислюється так:'
    - '`LendableCL(i) = round( NominalCL(i) * lendablePercent(i)/100.0 )`'
  io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/limitResponse:
    6de71378075675fd:
    - Визначає, що робити із запитами, які неможливо виконати негайно.
  io.k8s.api.flowcontrol.v1.LimitedPriorityLevelConfiguration/nominalConcurrencyShares:
    af176fa7c57e640a:
    - 'Частки (NCS), за якими обчислюється NominalConcurrencyLimit (NominalCL) цього рівня. NominalCL — це кількість місць виконання, доступних на цьому рівні пріоритету. Місця обслуговують запити, що надходять на виконання з цього рівня, а також запити з інших рівнів пріоритету, які позичають у нього місця. Ліміт паралелізму сервера (ServerCL) ділиться між рівнями пріоритету Limited пропорційно їхнім значенням NCS:'
    - '`NominalCL(i) = ceil( ServerCL * NCS(i) / sum_ncs )`, де `sum_ncs = sum[priority level k] NCS(k)`'
    - Більше значення дає цьому рівню більший номінальний ліміт паралелізму за рахунок усіх інших рівнів пріоритету.
    - Якщо не вказано, стандартне значення — `30`.
    - Зі значенням 0 цей рівень пріоритету може слугувати «вʼязницею», що утримує деякі запити.
  io.k8s.api.flowcontrol.v1.NonResourcePolicyRule:
    b216d6dd0b6f3b0d:
    - 'NonResourcePolicyRule — це перевірка, яка відбирає нересурсні запити за їхнім дієсловом і цільовим нересурсним URL. Запит відповідає правилу тоді й лише тоді, коли істинні обидва наведені нижче твердження: (a) Щонайменше один елемент `verbs` відповідає запиту. (b) Щонайменше один елемент `nonResourceURLs` відповідає запиту.'
  io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/nonResourceURLs:
    34f8550de71248c6:
    - 'Набір префіксів URL, до яких користувач має отримати доступ. Він не може бути порожнім. Наприклад:'
    - '`/healthz` — допустиме значення.'
    - '`/hea*` — недопустиме значення.'
    - '`/hea` — допустиме значення, але не охоплює жодного URL.'
    - '`/hea/*` теж не охоплює жодного.'
    - '`/healthz/*` охоплює перевірки справності всіх компонентів.'
    - '`*` охоплює будь-який нересурсний URL; якщо цей символ є, він повинен бути єдиним елементом. Обовʼязкове поле.'
  io.k8s.api.flowcontrol.v1.NonResourcePolicyRule/verbs:
    5379945b16c7f0e2:
    - Дієслова, на які поширюється правило. Список не повинен бути порожнім. `*` охоплює будь-яке дієслово; якщо цей символ є, він повинен бути єдиним елементом. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects:
    65d287153411423d:
    - 'PolicyRulesWithSubjects — це перевірка запитів до сервера API. PolicyRulesWithSubjects враховує субʼєкт, що робить запит, запитане дієслово та ресурс, над яким потрібно виконати дію. Запит відповідає правилу тоді й лише тоді, коли істинні обидва наведені нижче твердження: (a) Щонайменше один елемент `subjects` відповідає запиту. (b) Щонайменше один елемент `resourceRules` або `nonResourceRules` відповідає запиту.'
  io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/nonResourceRules:
    d9e6f27770af823c:
    - Правила, що відбирають запити за їхнім дієсловом і цільовим нересурсним URL.
  io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/resourceRules:
    5073049f6dc82fc0:
    - Правила, що відбирають запити за їхнім дієсловом і цільовим ресурсом. Щонайменше один зі списків `resourceRules` і `nonResourceRules` повинен бути непорожнім.
  io.k8s.api.flowcontrol.v1.PolicyRulesWithSubjects/subjects:
    b9fc10af03605c70:
    - Звичайні користувачі, службові облікові записи та групи, яких стосується це правило. Список повинен містити щонайменше один елемент. Список, що містить обидві групи користувачів `system:authenticated` і `system:unauthenticated`, відповідає кожному запиту. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration:
    c1be3e9f24dabe64:
    - PriorityLevelConfiguration — це конфігурація рівня пріоритету.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/spec:
    1eeffad9995055bd:
    - 'Специфікація бажаної поведінки рівня пріоритету запитів. Докладніше: [Угоди API: специфікація та статус](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
  io.k8s.api.flowcontrol.v1.PriorityLevelConfiguration/status:
    f6a984dedce71e44:
    - 'Поточний статус рівня пріоритету запитів. Докладніше: [Угоди API: специфікація та статус](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition:
    8a0e0ffeab375f56:
    - PriorityLevelConfigurationCondition визначає стан рівня пріоритету.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition/lastTransitionTime:
    9c95de339fa4a057:
    - Час, коли цей стан (condition) востаннє змінив статус.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition/message:
    51dee749dc90c89b:
    - Зрозуміле людині повідомлення з подробицями останньої зміни.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition/reason:
    5f98d853a163423c:
    - Причина останньої зміни стану (condition), записана одним унікальним словом у CamelCase.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition/status:
    e1c19d9bc0fc8d11:
    - 'Статус цього стану (condition): `True`, `False` або `Unknown`. Обовʼязкове поле.'
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationCondition/type:
    e2e833bca93255d1:
    - Тип стану (condition). Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationList/items:
    8b9cea7fa23b00fb:
    - Список рівнів пріоритету запитів.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference:
    7b090902b6c059d0:
    - PriorityLevelConfigurationReference указує на PriorityLevelConfiguration, який використовується.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationReference/name:
    98468f7ab3951550:
    - Імʼя PriorityLevelConfiguration, на який указує цей обʼєкт. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec:
    4dfe3bd4e8fbe419:
    - PriorityLevelConfigurationSpec задає конфігурацію рівня пріоритету.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/exempt:
    ea20ffcfb213b94f:
    - Визначає, як обробляються запити на рівні пріоритету, звільненому від обмежень. Для типу `Limited` це поле ПОВИННЕ бути порожнім. Для типу `Exempt` воно МОЖЕ бути непорожнім; якщо воно порожнє, застосовуються стандартні значення ExemptPriorityLevelConfiguration.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/limited:
    93eb59a24d97bb60:
    - Визначає, як обробляються запити на рівні пріоритету Limited. Для типу `Limited` це поле повинне бути непорожнім. Для будь-якого іншого типу воно повинне бути порожнім.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationSpec/type:
    4735811373ff79e4:
    - 'Вказує, чи діють ліміти для виконання запитів цього рівня пріоритету. `Exempt`: запити цього рівня не мають ліміту, тому їх ніколи не ставлять у чергу. Вони не зменшують пропускної здатності, доступної іншим рівням пріоритету. `Limited`: для запитів цього рівня діють ліміти. Частина обмеженої пропускної здатності сервера доступна лише цьому рівню пріоритету. Обовʼязкове поле.'
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus:
    c765b3c4de17209d:
    - Поточний стан обʼєкта PriorityLevelConfiguration.
  io.k8s.api.flowcontrol.v1.PriorityLevelConfigurationStatus/conditions:
    a00dc4523ed0a27d:
    - Поточний стан рівня пріоритету запитів.
  io.k8s.api.flowcontrol.v1.QueuingConfiguration:
    a6ce12158f6cefc8:
    - QueuingConfiguration містить параметри конфігурації черг.
  io.k8s.api.flowcontrol.v1.QueuingConfiguration/handSize:
    e70a85be205f5c1b:
    - Невелике додатне число, що задає, як запити розподіляються між чергами методом shuffle sharding (розподіл із перемішуванням). Коли запит ставиться в чергу на цьому рівні пріоритету, ідентифікатор його потоку (пара рядків) хешується. За значенням хешу список черг перемішується, і з нього вибирається набір черг («рука») такого розміру. Запит потрапляє в одну з найкоротших черг цього набору. Значення не повинне бути більшим за `queues`. Воно має бути значно меншим, аби невелика кількість інтенсивних потоків не переповнювала більшість черг. Докладніші поради щодо налаштування цього поля наведено в документації користувача. Стандартно — `8`.
  io.k8s.api.flowcontrol.v1.QueuingConfiguration/queueLengthLimit:
    7921ad7a0eba827b:
    - Максимальна кількість запитів, які можуть одночасно очікувати в одній черзі цього рівня пріоритету. Запити понад цей ліміт відхиляються. Значення повинне бути додатним. Якщо не вказано, стандартне значення — `50`.
  io.k8s.api.flowcontrol.v1.QueuingConfiguration/queues:
    e4bc82e79b7a111a:
    - Кількість черг цього рівня пріоритету. Кожен сервер API має власні, незалежні черги. Значення повинне бути додатним. Значення 1 фактично вимикає shuffle sharding; метод розрізнювача повʼязаних обʼєктів FlowSchema тоді неістотний. Стандартно — `64`.
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule:
    f2a8f565ee9d0b7b:
    - 'ResourcePolicyRule — це перевірка, яка відбирає ресурсні запити за їхнім дієсловом і цільовим ресурсом. Ресурсний запит відповідає правилу тоді й лише тоді, коли істинні всі наведені нижче твердження: (a) Щонайменше один елемент `verbs` відповідає запиту. (b) Щонайменше один елемент `apiGroups` відповідає запиту. (c) Щонайменше один елемент `resources` відповідає запиту. (d) Запит не вказує простору імен (`Namespace==""`), а `clusterScope` має значення `true`, або ж запит указує простір імен, якому відповідає щонайменше один елемент `namespaces`.'
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule/apiGroups:
    9e59cae29dac755e:
    - Групи API, на які поширюється правило. Список не повинен бути порожнім. `*` охоплює будь-яку групу API; якщо цей символ є, він повинен бути єдиним елементом. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule/clusterScope:
    d634ce419a0f1ecc:
    - Вказує, чи поширюється правило на запити, що не вказують простору імен. Запит не вказує простору імен, якщо він спрямований на всі простори імен або якщо ресурс не належить до простору імен. Якщо це поле пропущено або воно має значення `false`, `namespaces` повинне містити непорожній список.
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule/namespaces:
    dd7cd34e0775b9e5:
    - Цільові простори імен, якими обмежено правило. Якщо запит указує цільовий простір імен, він відповідає правилу, лише якщо список містить цей простір імен або `*`. `*` охоплює будь-який указаний простір імен, але не запити, що не вказують простору імен; для таких запитів див. `clusterScope`. Список може бути порожнім, лише якщо `clusterScope` має значення `true`.
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule/resources:
    eed93d2a26410798:
    - 'Ресурси, на які поширюється правило, малими літерами й у множині, за бажання з підресурсом. Наприклад: `[ "services", "nodes/status" ]`. Список не повинен бути порожнім. `*` охоплює будь-який ресурс; якщо цей символ є, він повинен бути єдиним елементом. Обовʼязкове поле.'
  io.k8s.api.flowcontrol.v1.ResourcePolicyRule/verbs:
    2a5354bb556dce9c:
    - Дієслова, на які поширюється правило. Список не повинен бути порожнім. `*` охоплює будь-яке дієслово; якщо цей символ є, він повинен бути єдиним елементом. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.ServiceAccountSubject:
    18fa8541c50df1f8:
    - ServiceAccountSubject містить подробиці про субʼєкт виду `ServiceAccount`.
  io.k8s.api.flowcontrol.v1.ServiceAccountSubject/name:
    8499ca4243fe4edd:
    - Імʼя обʼєктів ServiceAccount, на які поширюється правило; `*` охоплює будь-яке імʼя. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.ServiceAccountSubject/namespace:
    fe39044e14bfa0e3:
    - Простір імен обʼєктів ServiceAccount, на які поширюється правило. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.Subject:
    d51c7b6f00bf8070:
    - 'Subject відбирає запити за їхнім ініціатором, якого ідентифікує система автентифікації запитів. Ініціатора можна задати трьома способами: як користувача, як групу або як службовий обліковий запис.'
  io.k8s.api.flowcontrol.v1.Subject/group:
    b16da92d18ef75b4:
    - Відбирає запити за імʼям групи користувачів.
  io.k8s.api.flowcontrol.v1.Subject/kind:
    a14978d412078234:
    - Вказує, яке з інших полів непорожнє. Обовʼязкове поле.
  io.k8s.api.flowcontrol.v1.Subject/serviceAccount:
    91234796a12ec137:
    - Відбирає запити за обʼєктами ServiceAccount.
  io.k8s.api.flowcontrol.v1.Subject/user:
    c2e405e49dd24806:
    - Відбирає запити за імʼям користувача.
  io.k8s.api.flowcontrol.v1.UserSubject:
    6cc2c5dbd3f7557d:
    - UserSubject містить подробиці про субʼєкт виду `User`.
  io.k8s.api.flowcontrol.v1.UserSubject/name:
    4b9ff6755c28ba07:
    - Імʼя користувача, на якого поширюється правило; `*` охоплює будь-яке імʼя користувача. Обовʼязкове поле.
  io.k8s.api.storage.v1.CSIDriver:
    bee2095c009d63ff:
    - CSIDriver описує драйвер томів Container Storage Interface (CSI), розгорнутий у кластері. Контролер Kubernetes для приєднання та відʼєднання читає цей обʼєкт, щоб зʼясувати, чи потрібна операція приєднання. Компонент kubelet читає його, щоб зʼясувати, чи потрібно передавати інформацію про под під час монтування. Обʼєкти CSIDriver не належать до простору імен.
  io.k8s.api.storage.v1.CSIDriver/metadata:
    32aec74c1f235b7d:
    - '`metadata.name` — це імʼя драйвера CSI, на який указує цей обʼєкт. Воно ПОВИННЕ бути тим імʼям, яке драйвер повертає у відповідь на виклик CSI `GetPluginName()`. Імʼя повинне мати щонайбільше 63 символи. Воно повинне починатися і закінчуватися літерою або цифрою (`[a-z0-9A-Z]`). Між ними дозволено дефіси (`-`), крапки (`.`), літери та цифри.'
  io.k8s.api.storage.v1.CSIDriver/spec:
    053ad4781a8546f3:
    - Специфікація драйвера CSI.
  io.k8s.api.storage.v1.CSIDriverSpec/attachRequired:
    51b853f98ff3fe95:
    - Вказує, чи потребує цей драйвер томів CSI операції приєднання (бо реалізує метод CSI `ControllerPublishVolume()`). Якщо операція приєднання потрібна, контролеру Kubernetes для приєднання та відʼєднання слід викликати інтерфейс приєднання тому. Цей інтерфейс перевіряє статус VolumeAttachment і чекає, доки том буде приєднано; лише після цього відбувається монтування. Компонент CSI external-attacher узгоджує свої дії з драйвером томів CSI. Коли операцію приєднання завершено, цей компонент оновлює статус VolumeAttachment. Якщо значення — `false`, операція приєднання пропускається. Інакше вона виконується.
    - Це поле незмінне.
  io.k8s.api.storage.v1.CSIDriverSpec/fsGroupPolicy:
    27cdc410c0cdabd6:
    - Вказує, чи можна змінити власника базового тому та права доступу до нього перед монтуванням. Подробиці наведено в описах окремих значень FSGroupPolicy.
    - У версіях Kubernetes до 1.29 це поле було незмінним. Тепер воно змінне.
    - 'Стандартно — `ReadWriteOnceWithFSType`: кожен том перевіряється, щоб визначити, чи слід Kubernetes змінювати його власника та права доступу. За стандартної політики `fsGroup` застосовується, лише якщо визначено fstype, а серед режимів доступу до тому є `ReadWriteOnce`.'
  io.k8s.api.storage.v1.CSIDriverSpec/nodeAllocatableUpdatePeriodSeconds:
    4d5b69fa00ea479c:
    - Інтервал у секундах між періодичними оновленнями доступної для виділення ємності цього драйвера в обʼєкті CSINode. Якщо поле задано, увімкнено як періодичні оновлення, так і оновлення, спричинені збоями, повʼязаними з ємністю. Якщо його не задано, оновлення не відбуваються — ні періодично, ні в разі виявлення збоїв, повʼязаних з ємністю, — і `allocatable.count` залишається сталим. Мінімальне значення цього поля — 10 секунд.
    - Потребує ввімкненої функціональної можливості `MutableCSINodeAllocatableCount`.
    - Це поле змінне.
    8963151a2ef1d929:
    - Інтервал у секундах між періодичними оновленнями доступної для виділення ємності цього драйвера в обʼєкті CSINode. Якщо поле задано, увімкнено як періодичні оновлення, так і оновлення, спричинені збоями, повʼязаними з ємністю. Якщо його не задано, оновлення не відбуваються — ні періодично, ні в разі виявлення збоїв, повʼязаних з ємністю, — і `allocatable.count` залишається сталим. Мінімальне значення цього поля — 10 секунд.
    - Це бета-функція. Потребує ввімкненої функціональної можливості `MutableCSINodeAllocatableCount`.
    - Це поле змінне.
  io.k8s.api.storage.v1.CSIDriverSpec/podInfoOnMount:
    bb5da0361c49dcb5:
    - Якщо `true`, цей драйвер томів CSI під час операцій монтування потребує додаткової інформації про под (наприклад, podName і podUID). Якщо `false`, під час монтування інформація про под не передається. Стандартно — `false`.
    - Драйвер CSI задає це значення під час свого розгортання. Якщо значення — `true`, kubelet передає інформацію про под як VolumeContext у викликах CSI `NodePublishVolume`. Розбір і перевірка інформації, отриманої у VolumeContext, — обовʼязок драйвера CSI.
    - 'Якщо `podInfoOnMount` має значення `true`, передається наведений нижче VolumeContext. Цей список може розширитися, але його ключі зберігатимуть свій префікс. `csi.storage.k8s.io/pod.name`: імʼя пода, `pod.Name`; `csi.storage.k8s.io/pod.namespace`: простір імен пода, `pod.Namespace`; `csi.storage.k8s.io/pod.uid`: UID пода, `string(pod.UID)`; `csi.storage.k8s.io/ephemeral`: значення `"true"`, якщо том визначено за допомогою CSIVolumeSource як ефемерний вбудований том, інакше `"false"`.'
    - '`csi.storage.k8s.io/ephemeral` зʼявилося в Kubernetes 1.16. Воно потрібне лише драйверам, що підтримують обидва значення VolumeLifecycleMode — `Persistent` і `Ephemeral`. Інші драйвери можуть залишити передавання інформації про под вимкненим, ігнорувати це поле або зробити і те, і те. Kubernetes 1.15 не підтримує цього поля. Тому в такому кластері драйвер може підтримувати лише один режим. Який саме, визначають під час розгортання драйвера, наприклад параметром його командного рядка.'
    - У версіях Kubernetes до 1.29 це поле було незмінним. Тепер воно змінне.
  io.k8s.api.storage.v1.CSIDriverSpec/preventPodSchedulingIfMissing:
    f03ba060f600bc58:
    - Якщо `true`, драйвер CSI просить не розміщувати подів на вузлі, на якому цього драйвера немає.
    - Якщо цей параметр увімкнено, планувальник не розміщує подів на вузлах, на яких не встановлено драйвер CSI. Те саме стосується будь-якого іншого компонента, що вбудовує типовий планувальник, наприклад cluster-autoscaler.
    - Деякі компоненти (наприклад, cluster-autoscaler) вбудовують планувальник і моделюють розміщення подів за допомогою втулків планувальника. Вони ПОВИННІ враховувати, які драйвери CSI зареєстровано згідно з обʼєктом CSINode. Під час моделювання планування вони повинні створювати не лише обʼєкти Node, а й змодельовані обʼєкти CSINode. Інакше, якщо `preventPodSchedulingIfMissing` увімкнено для обʼєкта CSIDriver глобально, планувальник може відхилити будь-який новостворений вузол, бо інформації про драйвер CSI для цього вузла немає.
    - Потребує ввімкненої функціональної можливості `VolumeLimitScaling` (альфа). Стандартно — `false`.
  io.k8s.api.storage.v1.CSIDriverSpec/requiresRepublish:
    277c34335a181922:
    - Якщо `true`, драйверу CSI потрібно, щоб `NodePublishVolume` викликався періодично, аби змонтований том відображав будь-яку можливу зміну. Стандартно — `false`.
    - 'Примітка: після успішного першого виклику `NodePublishVolume` під час подальших викликів `NodePublishVolume` слід оновлювати лише вміст тому. Запущений контейнер не бачить нових точок монтування.'
  io.k8s.api.storage.v1.CSIDriverSpec/seLinuxMount:
    4f8c580ca346a0d0:
    - Вказує, чи підтримує драйвер CSI параметр монтування `-o context`.
    - Якщо `true`, драйвер повинен забезпечити, щоб усі його томи можна було монтувати окремо, кожен із власним параметром `-o context`. Це характерно для бекендів сховищ, томи яких є файловими системами на блокових пристроях або незалежними спільними томами. Kubernetes викликає `NodeStage` і `NodePublish` із параметром монтування `-o context=xyz`, коли монтує том `ReadWriteOncePod` для пода, контекст SELinux якого задано явно. У майбутньому це може бути поширено на інші режими доступу до томів. У будь-якому разі Kubernetes забезпечує, що том монтується лише з одним контекстом SELinux.
    - Якщо `false`, драйвер не отримує від Kubernetes жодних спеціальних параметрів монтування SELinux. Це характерно для томів, які є підкаталогами більшої спільної файлової системи.
    - Стандартно — `false`.
  io.k8s.api.storage.v1.CSIDriverSpec/serviceAccountTokenInSecrets:
    07b7c4742747d1e4:
    - За допомогою цього поля драйвер CSI може явно обрати отримання токенів службових облікових записів у полі Secrets запиту NodePublishVolumeRequest замість поля VolumeContext. Специфікація CSI має окреме поле Secrets для конфіденційної інформації, зокрема токенів. Це поле — належний механізм для роботи з обліковими даними. Такий вибір усуває проблему безпеки, через яку конфіденційні токени записувалися в журнал як частина контексту тому.
    - 'Якщо `true`, kubelet передає токени лише в полі Secrets, за ключем `csi.storage.k8s.io/serviceAccount.tokens`. Це потребує оновлення драйвера CSI: він повинен читати токени з поля Secrets, а не з VolumeContext.'
    - Якщо `false` або значення не задано, kubelet передає токени у VolumeContext, за ключем `csi.storage.k8s.io/serviceAccount.tokens`. Саме так було досі, і це зберігає зворотну сумісність із наявними драйверами CSI.
    - Це поле можна задати, лише якщо налаштовано `tokenRequests`. Якщо специфікація CSIDriver задає це поле без `tokenRequests`, сервер API її відхиляє.
    - Стандартно, якщо поле не задано, токени передаються в полі VolumeContext.
  io.k8s.api.storage.v1.CSIDriverSpec/storageCapacity:
    c14e85dfcaf7e4ca:
    - 'Якщо `true`, драйверу томів CSI потрібно, щоб планування подів ураховувало ємність сховища. Про цю ємність повідомляють компоненти розгорнутого драйвера: вони створюють обʼєкти CSIStorageCapacity з інформацією про ємність.'
    - Перевірку можна ввімкнути одразу під час розгортання драйвера. У такому разі виділення нових томів із пізнім привʼязуванням призупиняється, доки компоненти драйвера не опублікують придатний обʼєкт CSIStorageCapacity.
    - 'Інший варіант: під час розгортання драйвера поле може бути незаданим або мати значення `false`. Потім його можна змінити, коли інформацію про ємність сховища вже опубліковано.'
    - У версіях Kubernetes до 1.22 включно це поле було незмінним. Тепер воно змінне.
  io.k8s.api.storage.v1.CSIDriverSpec/tokenRequests:
    cb6074141d6e6463:
    - 'Токени службових облікових записів, потрібні драйверу CSI для автентифікації. Це токени подів, для яких драйвер монтує том. У викликах CSI `NodePublishVolume` kubelet передає токени у VolumeContext. Драйверу слід розібрати й перевірити такий VolumeContext:'
    - 'Примітка: кожен TokenRequest повинен мати власну аудиторію, відмінну від інших; щонайбільше один токен є порожнім рядком. Щоб отримувати новий токен після завершення строку дії старого, можна скористатися `requiresRepublish`: це поле періодично запускає `NodePublishVolume`.'
  io.k8s.api.storage.v1.CSIDriverSpec/volumeLifecycleModes:
    73072293f733ecfb:
    - Види томів, які підтримує цей драйвер томів CSI. Якщо список порожній, стандартне значення — `Persistent`. Таке використання визначає специфікація CSI, а Kubernetes реалізує його за допомогою звичайних PV і PVC.
    - Інший режим — `Ephemeral`. У цьому режимі специфікація пода задає вбудовані томи за допомогою CSIVolumeSource, а життєвий цикл кожного тому повʼязано з життєвим циклом пода. Драйверу потрібно враховувати цей режим, бо для такого тому він отримує лише виклик `NodePublishVolume`.
    - 'Драйвер може підтримувати один режим або кілька режимів. У майбутньому може бути додано й інші режими. Докладніше про реалізацію цього режиму: [Ефемерні локальні томи](https://kubernetes-csi.github.io/docs/ephemeral-local-volumes.html)'
    - Це поле має статус бета. Це поле незмінне.
  io.k8s.api.storage.v1.CSINode:
    a17a716375ffeea7:
    - 'CSINode містить інформацію про всі драйвери CSI, встановлені на вузлі. Драйверам CSI не обовʼязково створювати обʼєкт CSINode безпосередньо. Якщо драйвер використовує допоміжний контейнер (sidecar) node-driver-registrar, kubelet автоматично заповнює обʼєкт CSINode для драйвера CSI. Це частина реєстрації втулків kubelet. CSINode має таке саме імʼя, як і його вузол. Відсутність обʼєкта означає одне з двох: на вузлі немає доступних драйверів CSI або kubelet має старішу версію, яка не створює цього обʼєкта. CSINode має OwnerReference на відповідний обʼєкт Node.'
  io.k8s.api.storage.v1.CSINode/metadata:
    db190f9b80441911:
    - '`metadata.name` повинне бути імʼям вузла Kubernetes.'
  io.k8s.api.storage.v1.CSINode/spec:
    e191156f2e6da3eb:
    - Специфікація CSINode.
  io.k8s.api.storage.v1.CSINodeDriver:
    0f9899c1e6896e31:
    - Інформація про специфікацію одного драйвера CSI, встановленого на вузлі.
  io.k8s.api.storage.v1.CSINodeDriver/allocatable:
    f7da6fb0e3199912:
    - Ресурси томів, доступні на вузлі для планування. Це поле має статус бета.
  io.k8s.api.storage.v1.CSINodeDriver/name:
    8af5c8f242c87ad6:
    - Імʼя драйвера CSI, на який указує цей обʼєкт. Воно ПОВИННЕ бути тим імʼям, яке драйвер повертає у відповідь на виклик CSI `GetPluginName()`.
  io.k8s.api.storage.v1.CSINodeDriver/nodeID:
    2f9a934b5cf7fdd0:
    - 'Ідентифікатор вузла з погляду драйвера. За допомогою цього поля Kubernetes може взаємодіяти із системами сховищ, у яких вузли мають інші назви. Наприклад, Kubernetes може називати вузол `node1`, тоді як система сховища називає той самий вузол `nodeA`. Коли Kubernetes наказує системі сховища приєднати том до певного вузла, він може скористатися ідентифікатором із цього поля, зрозумілим системі сховища: у цьому прикладі — `nodeA` замість `node1`. Обовʼязкове поле.'
  io.k8s.api.storage.v1.CSINodeDriver/topologyKeys:
    38b55cd3fc8d329c:
    - 'Ключі топології, які підтримує драйвер. Під час ініціалізації в кластері драйвер надає зрозумілі йому ключі топології (наприклад, `company.com/zone` і `company.com/region`). Під час ініціалізації на вузлі драйвер надає ті самі ключі топології разом зі значеннями. Компонент kubelet публікує ці ключі як мітки власного обʼєкта Node. Kubernetes може використовувати цей список, щоб виділяти томи з урахуванням топології: він показує, які мітки слід отримати з обʼєкта Node і передати назад драйверу. Різні вузли можуть використовувати різні ключі топології. Список може бути порожнім, якщо драйвер не підтримує топологію.'
  io.k8s.api.storage.v1.CSINodeSpec:
    456c7944330350f8:
    - Інформація про специфікацію кожного драйвера CSI, встановленого на вузлі.
  io.k8s.api.storage.v1.CSINodeSpec/drivers:
    531f7e2e96a35a07:
    - Інформація про всі драйвери CSI, що є на вузлі. Список може стати порожнім, якщо всі драйвери з нього буде видалено.
  io.k8s.api.storage.v1.CSIStorageCapacity:
    efefab0cbe26dd23:
    - CSIStorageCapacity зберігає результат одного виклику CSI `GetCapacity`. CSIStorageCapacity описує для заданого StorageClass ємність, доступну в певному сегменті топології. Цю інформацію можна використовувати, щоб вирішити, де створювати нові обʼєкти PersistentVolume.
    - 'Наприклад, ці обʼєкти можуть виражати таке:'
    - У `topology.kubernetes.io/zone=us-east1` StorageClass `standard` має `1234 GiB` доступної ємності.
    - На `kubernetes.io/hostname=knode-abc123` StorageClass `localssd` має `10 GiB` доступної ємності.
    - 'Кожен із цих трьох випадків означає, що для певного поєднання немає доступної ємності:'
    - Немає жодного обʼєкта з відповідними топологією та імʼям класу сховища.
    - Такий обʼєкт існує, але його ємність не задано.
    - Такий обʼєкт існує, але його ємність дорівнює нулю.
    - Який підхід доречніший, вирішує той, хто створює ці обʼєкти.
    - Планувальник kube-scheduler використовує ці обʼєкти, якщо драйвер CSI явно вмикає планування з урахуванням ємності за допомогою `CSIDriverSpec.storageCapacity`. Щоб відсіяти непридатні вузли, планувальник порівнює `maximumVolumeSize` із запитаним розміром томів, що перебувають в очікуванні. Якщо `maximumVolumeSize` не задано, планувальник натомість порівнює з `capacity`, що менш точно. Якщо не задано й `capacity`, планувальник припускає, що ємності недостатньо, і пробує інший вузол.
  io.k8s.api.storage.v1.CSIStorageCapacity/capacity:
    33446ac2845a3ce0:
    - Значення, про яке драйвер CSI повідомив у своєму GetCapacityResponse у відповідь на GetCapacityRequest. Топологія та параметри цього запиту відповідають попереднім полям.
    - 'Поточне тлумачення (специфікація CSI 1.2) таке: ємність у байтах, доступна у сховищі, з якого можна виділяти томи. Якщо поле не задано, ця інформація наразі недоступна.'
  io.k8s.api.storage.v1.CSIStorageCapacity/maximumVolumeSize:
    b4f1936112685acb:
    - Значення, про яке драйвер CSI повідомив у своєму GetCapacityResponse у відповідь на GetCapacityRequest. Топологія та параметри цього запиту відповідають попереднім полям.
    - 'Починаючи зі специфікації CSI 1.4.0, тлумачення таке: найбільший розмір, який можна вказати в полі `CreateVolumeRequest.capacity_range.required_bytes`, коли том створюється з тими самими параметрами, що й у GetCapacityRequest. В API Kubernetes йому відповідає значення `ResourceRequirements.Requests` у запиті на том.'
  io.k8s.api.storage.v1.CSIStorageCapacity/metadata:
    3833e9b05e77dfd5:
    - 'Імʼя не має особливого змісту, але воно повинне бути піддоменом DNS (крапки дозволено, до 253 символів). Щоб запобігти конфліктам з іншими драйверами CSI у кластері, рекомендовано одне з таких імен: `csisc-<uuid>`, згенероване імʼя або імʼя у зворотному доменному записі, що закінчується унікальним імʼям драйвера CSI.'
    - Обʼєкти належать до простору імен.
  io.k8s.api.storage.v1.CSIStorageCapacity/nodeTopology:
    1a6504cb32f5e47a:
    - Визначає вузли, що мають доступ до сховища, про ємність якого повідомлено. Якщо поле не задано, жоден вузол кластера не має доступу до сховища. Якщо воно порожнє, доступ до сховища мають усі вузли. Це поле незмінне.
  io.k8s.api.storage.v1.CSIStorageCapacity/storageClassName:
    e87df38b99225a03:
    - 'Імʼя StorageClass, для якого діє повідомлене значення ємності. Вимоги такі самі, як до імені обʼєкта StorageClass: воно повинне бути піддоменом DNS і не повинне бути порожнім. Коли цього обʼєкта StorageClass більше не існує, обʼєкт CSIStorageCapacity стає неактуальним, і вилучити його слід тому, хто його створив. Це поле незмінне.'
  io.k8s.api.storage.v1.StorageClass:
    c049948c8fcaa78f:
    - StorageClass описує параметри класу сховища, з якого можна динамічно виділяти обʼєкти PersistentVolume.
    - Обʼєкти StorageClass не належать до простору імен. Імʼя, під яким etcd зберігає клас сховища, міститься в `metadata.name`.
  io.k8s.api.storage.v1.StorageClass/allowVolumeExpansion:
    b40f4cbdbf781542:
    - Вказує, чи дозволяє клас сховища розширювати томи.
  io.k8s.api.storage.v1.StorageClass/allowedTopologies:
    e2c0410a8e87bea7:
    - Обмежує топології вузлів, у яких можна динамічно виділяти томи. Кожен втулок томів визначає, які специфікації топології він підтримує. Якщо список TopologySelectorTerm порожній, топологію не обмежено. Це поле враховують лише сервери, на яких увімкнено функцію `VolumeScheduling`.
  io.k8s.api.storage.v1.StorageClass/mountOptions:
    8440bd946c9f6c56:
    - 'Значення `mountOptions` обʼєктів PersistentVolume, динамічно виділених для цього класу сховища, наприклад `["ro", "soft"]`. Параметри не перевіряються: якщо один із них недопустимий, монтування PV завершується помилкою.'
  io.k8s.api.storage.v1.StorageClass/parameters:
    bea29c5685474155:
    - Параметри для постачальника, який створює томи цього класу сховища.
  io.k8s.api.storage.v1.StorageClass/provisioner:
    b0806647c2ef12fb:
    - Тип постачальника.
  io.k8s.api.storage.v1.StorageClass/reclaimPolicy:
    8caa04a00671281b:
    - Значення `reclaimPolicy` обʼєктів PersistentVolume, динамічно виділених для цього класу сховища. Стандартно — `Delete`.
    - Коли привʼязку до запиту на том (claim) знято, том видаляється з Kubernetes. Втулок томів повинен підтримувати видалення.
    - Коли привʼязку до запиту на том (claim) знято, том очищується й повертається до пулу непривʼязаних обʼєктів PersistentVolume. Втулок томів повинен підтримувати таке повторне використання.
    - Том залишається в поточній фазі (`Released`), щоб адміністратор міг вручну підготувати його до повторного використання. Стандартна політика — `Retain`.
  io.k8s.api.storage.v1.StorageClass/volumeBindingMode:
    f1716aa2739c14f2:
    - Визначає, як слід виділяти та привʼязувати обʼєкти PersistentVolumeClaim. Якщо поле не задано, використовується `Immediate`. Це поле враховують лише сервери, на яких увімкнено функцію `VolumeScheduling`.
    - Обʼєкти PersistentVolumeClaim слід виділяти та привʼязувати негайно. Це типовий режим.
    - Обʼєкти PersistentVolumeClaim слід виділяти та привʼязувати лише після створення першого пода, який посилається на PersistentVolumeClaim. Том виділяють і привʼязують під час планування пода.
  io.k8s.api.storage.v1.StorageClassList:
    9017babd8264c064:
    - StorageClassList — це колекція класів сховища.
  io.k8s.api.storage.v1.TokenRequest:
    e4043d11ac2b4148:
    - Параметри токена службового облікового запису.
  io.k8s.api.storage.v1.TokenRequest/audience:
    1857ecf636665426:
    - Аудиторія, для якої призначено токен у TokenRequestSpec. Стандартно — аудиторії kube-apiserver.
  io.k8s.api.storage.v1.TokenRequest/expirationSeconds:
    5fd586e0cff86a93:
    - Строк дії токена в TokenRequestSpec, у секундах. Стандартне значення таке саме, як в `expirationSeconds` у TokenRequestSpec.
  io.k8s.api.storage.v1.VolumeAttachment:
    c1fd28cc7acae679:
    - VolumeAttachment фіксує намір приєднати вказаний том до вказаного вузла або відʼєднати його від цього вузла.
    - Обʼєкти VolumeAttachment не належать до простору імен.
  io.k8s.api.storage.v1.VolumeAttachment/spec:
    dfd2e0916a14c0e0:
    - Специфікація бажаної поведінки під час приєднання або відʼєднання тому. Значення задає система Kubernetes.
  io.k8s.api.storage.v1.VolumeAttachment/status:
    e1e2cbecdae48684:
    - Статус запиту VolumeAttachment. Значення задає компонент, який завершує операцію приєднання або відʼєднання, тобто external-attacher.
  io.k8s.api.storage.v1.VolumeAttachmentSource:
    9d0662af9eba43fe:
    - Том, який слід приєднати. Наразі за допомогою компонента external-attacher можна приєднувати лише обʼєкти PersistentVolume. У майбутньому може бути дозволено й вбудовані томи в подах. Можна задати рівно одне з полів.
  io.k8s.api.storage.v1.VolumeAttachmentSource/inlineVolumeSpec:
    9348fb8876b625c9:
    - Уся інформація, потрібна для приєднання PersistentVolume, визначеного вбудованим VolumeSource пода. Вона складається з полів цього VolumeSource, перетворених на PersistentVolumeSpec. Поле заповнюється лише для функції `CSIMigration`. Це поле має статус бета. Це поле враховують лише сервери, на яких увімкнено функцію `CSIMigration`.
  io.k8s.api.storage.v1.VolumeAttachmentSource/persistentVolumeName:
    78079255beee2ef6:
    - Імʼя PersistentVolume, який потрібно приєднати.
  io.k8s.api.storage.v1.VolumeAttachmentSpec:
    aa988f5b5c10f3ec:
    - Специфікація запиту VolumeAttachment.
  io.k8s.api.storage.v1.VolumeAttachmentSpec/attacher:
    4846a8dae1ec495f:
    - Імʼя драйвера томів, який ПОВИНЕН обробити цей запит, у тому вигляді, у якому його повертає `GetPluginName()`.
  io.k8s.api.storage.v1.VolumeAttachmentSpec/nodeName:
    edcb32e61cbcda88:
    - Вузол, до якого слід приєднати том.
  io.k8s.api.storage.v1.VolumeAttachmentSpec/source:
    a5c070a3221ecc77:
    - Том, який слід приєднати.
  io.k8s.api.storage.v1.VolumeAttachmentStatus:
    b7e2af069ea839fa:
    - Статус запиту VolumeAttachment.
  io.k8s.api.storage.v1.VolumeAttachmentStatus/attachError:
    364a06ade450a6ae:
    - Остання помилка, що сталася під час операції приєднання, якщо така була. Це поле повинен задавати лише компонент, який завершує операцію приєднання, тобто external-attacher.
  io.k8s.api.storage.v1.VolumeAttachmentStatus/attached:
    cc8c0671c85486ec:
    - Вказує, чи том успішно приєднано. Це поле повинен задавати лише компонент, який завершує операцію приєднання, тобто external-attacher.
  io.k8s.api.storage.v1.VolumeAttachmentStatus/attachmentMetadata:
    b0162f28f347ab12:
    - Інформація, яку операція приєднання повернула в разі успіху, якщо така є. Її потрібно передавати в подальші виклики `WaitForAttach` або `Mount`. Це поле повинен задавати лише компонент, який завершує операцію приєднання, тобто external-attacher.
  io.k8s.api.storage.v1.VolumeAttachmentStatus/detachError:
    ae1c779555e62fc7:
    - Остання помилка, що сталася під час операції відʼєднання, якщо така була. Це поле повинен задавати лише компонент, який завершує операцію відʼєднання, тобто external-attacher.
  io.k8s.api.storage.v1.VolumeAttributesClass:
    5ce0f8c87d667d36:
    - VolumeAttributesClass задає змінні атрибути тому, які визначає драйвер CSI. Клас можна вказати під час динамічного виділення обʼєктів PersistentVolumeClaim. Після виділення його можна змінити в специфікації PersistentVolumeClaim.
  io.k8s.api.storage.v1.VolumeAttributesClass/driverName:
    54cc09f3394d0493:
    - Імʼя драйвера CSI. Це поле незмінне.
  io.k8s.api.storage.v1.VolumeAttributesClass/parameters:
    4f229fcd40a0ea28:
    - Атрибути тому, які визначає драйвер CSI. Їхні значення непрозорі для Kubernetes, який передає їх безпосередньо драйверу CSI. Провайдер сховища, з яким працює драйвер, підтримує зміну цих атрибутів для вже наявного тому. Однак саме поле `parameters` змінити не можна. Щоб розпочати оновлення тому, слід створити новий VolumeAttributesClass із новими параметрами. Після цього слід оновити PersistentVolumeClaim так, щоб він посилався на новий VolumeAttributesClass.
    - Поле обовʼязкове й повинне містити щонайменше одну пару ключ/значення. Ключі не можуть бути порожніми. Параметрів може бути щонайбільше 512, із сукупним розміром щонайбільше 256K. Якщо драйвер CSI відхиляє недопустимі параметри, цільовий PersistentVolumeClaim переводиться у стан `Infeasible` у полі `modifyVolumeStatus`.
  io.k8s.api.storage.v1.VolumeError:
    c7abd866cb216ab8:
    - Помилка, що сталася під час операції з томом.
  io.k8s.api.storage.v1.VolumeError/errorCode:
    a1e76e63ed3ed08b:
    - Числовий код gRPC, що позначає помилку, яка сталася під час операції приєднання або відʼєднання.
    - 'Це поле потребує функціональної можливості `MutableCSINodeAllocatableCount`: його можна задати, лише якщо її ввімкнено.'
    fe2bf5a334b2628b:
    - Числовий код gRPC, що позначає помилку, яка сталася під час операції приєднання або відʼєднання.
    - 'Це поле необовʼязкове. Це поле має статус бета. Це поле потребує функціональної можливості `MutableCSINodeAllocatableCount`: його можна задати, лише якщо її ввімкнено.'
  io.k8s.api.storage.v1.VolumeError/message:
    c91c120517acd470:
    - Помилка, що сталася під час операції приєднання або відʼєднання. Рядок може бути записано в журнал. Тому до нього не слід включати конфіденційну інформацію.
  io.k8s.api.storage.v1.VolumeError/time:
    38ff356cc395a548:
    - Час, коли сталася помилка.
  io.k8s.api.storage.v1.VolumeNodeResources:
    29df4385d353ae70:
    - Набір лімітів ресурсів, що застосовуються до планування томів.
  io.k8s.api.storage.v1.VolumeNodeResources/count:
    d53255ca3848dae7:
    - Максимальна кількість унікальних томів драйвера CSI, які можна використовувати на вузлі. Якщо том і приєднано до вузла, і змонтовано на ньому, це вважається одним використанням, а не двома. Те саме правило діє, якщо кілька подів на одному вузлі спільно використовують унікальний том. Якщо поле не вказано, кількість томів, що підтримуються на цьому вузлі, не обмежено.
  io.k8s.api.storage.v1beta1.VolumeAttributesClass:
    5ce0f8c87d667d36:
    - VolumeAttributesClass задає змінні атрибути тому, які визначає драйвер CSI. Клас можна вказати під час динамічного виділення обʼєктів PersistentVolumeClaim. Після виділення його можна змінити в специфікації PersistentVolumeClaim.
  io.k8s.api.storage.v1beta1.VolumeAttributesClass/driverName:
    54cc09f3394d0493:
    - Імʼя драйвера CSI. Це поле незмінне.
  io.k8s.api.storage.v1beta1.VolumeAttributesClass/parameters:
    4f229fcd40a0ea28:
    - Атрибути тому, які визначає драйвер CSI. Їхні значення непрозорі для Kubernetes, який передає їх безпосередньо драйверу CSI. Провайдер сховища, з яким працює драйвер, підтримує зміну цих атрибутів для вже наявного тому. Однак саме поле `parameters` змінити не можна. Щоб розпочати оновлення тому, слід створити новий VolumeAttributesClass із новими параметрами. Після цього слід оновити PersistentVolumeClaim так, щоб він посилався на новий VolumeAttributesClass.
    - Поле обовʼязкове й повинне містити щонайменше одну пару ключ/значення. Ключі не можуть бути порожніми. Параметрів може бути щонайбільше 512, із сукупним розміром щонайбільше 256K. Якщо драйвер CSI відхиляє недопустимі параметри, цільовий PersistentVolumeClaim переводиться у стан `Infeasible` у полі `modifyVolumeStatus`.
  io.k8s.apimachinery.pkg.api.resource.Quantity:
    bd31f84f3c084fac:
    - Quantity — це число, подане з фіксованою комою. Quantity підтримує зручний маршалінг і демаршалінг у JSON та YAML і має методи доступу `String()` і `AsInt64()`.
    - 'Воно серіалізується в такому форматі:'
    - За будь-якої з трьох форм показника степеня модуль величини може становити щонайбільше 2^63-1, а величина може мати щонайбільше 3 десяткові знаки. Більші числа зводяться до цієї межі, а точніші округлюються вгору. Наприклад, `0.1m` округлюється вгору до `1m`. Ці обмеження можуть бути розширені в майбутньому, якщо будуть потрібні більші або менші величини.
    - Quantity, розібране з рядка, зберігає тип свого суфікса й знову використовує цей тип під час серіалізації.
    - 'Перед серіалізацією Quantity зводиться до канонічної форми. Показник степеня або суфікс збільшується чи зменшується, а мантиса відповідно зменшується чи збільшується. Результат має такі властивості:'
    - Точність не втрачається.
    - Дробової частини немає.
    - Показник степеня або суфікс має найбільше можливе значення.
    - Знак записується лише для відʼємних чисел.
    - 'Приклади:'
    - '`1.5` серіалізується як `1500m`.'
    - '`1.5Gi` серіалізується як `1536Mi`.'
    - У внутрішньому поданні число НІКОЛИ не є числом із рухомою комою. У цьому й полягає призначення типу.
    - Значення в неканонічній формі також розбираються, якщо вони правильно сформовані, але записуються назад у канонічній формі. Тому слід завжди використовувати канонічну форму або не порівнювати значення як текст (diff).
    - Формат навмисно утруднює використання цих чисел без спеціального коду для їхньої обробки. Розрахунок на те, що тоді й автори інших реалізацій скористаються арифметикою з фіксованою комою.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup:
    438c62981b12e3d6:
    - APIGroup містить імʼя групи, її підтримувані версії та бажану версію.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/name:
    5ecf521ee8da38ea:
    - Імʼя групи.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/preferredVersion:
    6987ac49121a8085:
    - Версія, якій віддає перевагу сервер API. Імовірно, це версія зберігання.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/serverAddressByClientCIDRs:
    b39f15d5b4270ee5:
    - Мапа, що зіставляє CIDR клієнтів з адресами сервера, який обслуговує цю групу. Вона допомагає клієнтам дістатися серверів найефективнішим мережевим шляхом. Клієнт може використати адресу сервера для того CIDR, якому він відповідає. Якщо збігів кілька, слід обрати CIDR із найдовшим збігом. Сервер повертає лише ті CIDR, яким, на його думку, клієнт може відповідати. Наприклад, головний вузол повертає CIDR внутрішніх IP-адрес, лише якщо клієнт звертається до сервера з внутрішньої IP-адреси. IP-адресу клієнта сервер бере із заголовка X-Forwarded-For, заголовка X-Real-Ip або з `request.RemoteAddr` (у такому порядку).
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup/versions:
    c20dc5127c8de306:
    - Версії, які підтримує ця група.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList:
    8187fdf70c7d3652:
    - APIGroupList — це список обʼєктів APIGroup, за яким клієнти можуть виявити API за шляхом /apis.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList/groups:
    3bf34712dc7d204a:
    - Список обʼєктів APIGroup.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource:
    4d46d86436ed5679:
    - APIResource вказує імʼя ресурсу та чи належить він до простору імен.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/categories:
    e04b7253215967b0:
    - Список категорій ресурсів, до яких належить цей ресурс (наприклад, `all`).
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/group:
    199418fd3dd4de50:
    - Бажана група ресурсу. Порожнє значення означає групу списку, що містить ресурс. Для підресурсів значення може бути іншим, наприклад для Scale.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/kind:
    96fbec7c58b28a5f:
    - Вид ресурсу (наприклад, `Foo` — вид ресурсу `foo`).
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/name:
    6cf62be1890524c9:
    - Імʼя ресурсу в множині.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/namespaced:
    f26a1715aeff4237:
    - Вказує, чи належить ресурс до простору імен.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/shortNames:
    878812a2c75f8f90:
    - Список пропонованих коротких імен ресурсу.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/singularName:
    53ef70b8eb5d2c98:
    - Імʼя ресурсу в однині. Завдяки йому клієнти можуть працювати з множиною та одниною як із непрозорими значеннями. `singularName` доречніше в повідомленнях про статус одного елемента, а kubectl CLI приймає і однину, і множину.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/storageVersionHash:
    7466fcde4f40aa6e:
    - Хеш версії зберігання, тобто версії, на яку цей ресурс перетворюється під час запису до сховища даних. Клієнти повинні вважати значення непрозорим. Його можна перевіряти лише на рівність. Це альфа-функція, яку в майбутньому може бути змінено або вилучено. Сервер API заповнює поле, лише якщо ввімкнено функціональну можливість `StorageVersionHash`. Поле залишиться необовʼязковим, навіть коли функція стане стабільною.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/verbs:
    7345e38f907791c9:
    - Список підтримуваних дієслів Kubernetes (зокрема `get`, `list`, `watch`, `create`, `update`, `patch`, `delete`, `deletecollection` і `proxy`).
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResource/version:
    47924f5525880434:
    - Бажана версія ресурсу. Порожнє значення означає версію списку, що містить ресурс. Для підресурсів значення може бути іншим, наприклад v1 у версії v1beta1 групи основного ресурсу.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList:
    f0a4181a47799a85:
    - APIResourceList — це список обʼєктів APIResource. Він повідомляє імена ресурсів, які підтримуються в певній групі та версії, і чи належать вони до простору імен.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/groupVersion:
    075bc9d114b54bf5:
    - Група та версія, яких стосується цей APIResourceList.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList/resources:
    c7b2d4aa5d940e26:
    - Імена ресурсів і відомості про те, чи належать вони до простору імен.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions:
    1ca3074ac7147278:
    - APIVersions перелічує доступні версії, щоб клієнти могли виявити API за шляхом /api — кореневим шляхом API v1, збереженого задля сумісності.
  io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions/serverAddressByClientCIDRs:
    b39f15d5b4270ee5:
    - Мапа, що зіставляє CIDR клієнтів з адресами сервера, який обслуговує цю групу. Вона допомагає клієнтам дістатися серверів найефективнішим мережевим шляхом. Клієнт може використати адресу сервера для того CIDR, якому він відповідає. Якщо збігів кілька, слід обрати CIDR із найдовшим збігом. Сервер повертає лише ті CIDR, яким, на його думку, клієнт може відповідати. Наприклад, головний вузол повертає CIDR внутрішніх IP-адрес, лише якщо клієнт звертається до сервера з внутрішньої IP-адреси. IP-адресу клієнта сервер бере із заголовка X-Forwarded-For, заголовка X-Real-Ip або з `request.RemoteAddr` (у такому порядку).
  io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions/versions:
    1958c65613dd1046:
    - Доступні версії API.
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions:
    24c14eca7b26734e:
    - DeleteOptions — це параметри, які можна надати під час видалення обʼєкта API.
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/apiVersion:
    df9bcd99f9730736:
    - 'Версія схеми, якій відповідає це подання обʼєкта. Серверам слід перетворювати схеми, які вони розпізнають, на найновішу внутрішню форму, і вони можуть відхиляти значення, яких не розпізнають. Докладніше: [Угоди API: ресурси](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources)'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/dryRun:
    6296d2c880077a1c:
    - 'Якщо вказано, зміни не зберігаються. Недопустиме або нерозпізнане значення призводить до відповіді з помилкою, і запит далі не обробляється. Допустимі значення:'
    - '`All`: обробляються всі етапи пробного запуску.'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/gracePeriodSeconds:
    1e3867249043f08d:
    - 'Кількість секунд, через яку обʼєкт слід видалити. Значення повинне бути невідʼємним цілим числом. Значення 0 означає, що обʼєкт видаляється негайно. Якщо значення не вказано, діє стандартний пільговий період (grace period): період самого обʼєкта, якщо його задано, інакше — період його типу.'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/ignoreStoreReadErrorWithClusterBreakingPotential:
    da954f0d17ee95c8:
    - 'Якщо `true`, ресурс видаляється небезпечним способом, коли звичайне видалення завершується помилкою через пошкоджений обʼєкт. Ресурс є пошкодженим, якщо його не вдається успішно отримати з базового сховища з однієї з таких причин: (a) Його дані не вдається перетворити, наприклад через помилку розшифрування. (b) Його не вдається декодувати в обʼєкт. Примітка: небезпечне видалення ігнорує обмеження завершувачів, не перевіряє передумов і вилучає обʼєкт зі сховища. ПОПЕРЕДЖЕННЯ: кластер може вийти з ладу, якщо робоче навантаження, повʼязане з небезпечно видаленим ресурсом, покладається на звичайний процес видалення. Цього параметра не можна використовувати без СПРАВДІ повного розуміння наслідків. Стандартно — `false`; користувач повинен увімкнути цей параметр явно.'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/kind:
    8d40f71b6f06064f:
    - 'Вид ресурсу REST, що його представляє цей обʼєкт, у записі CamelCase. Сервери можуть визначити його за точкою доступу, на яку клієнт надсилає запити. Не можна оновити. Докладніше: [Угоди API: типи й види](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/orphanDependents:
    96126d4c218017ab:
    - 'Застаріло: натомість слід використовувати `propagationPolicy`, це поле стане застарілим у версії 1.7. Вказує, чи залишаються залежні обʼєкти без власника. Якщо `true`, завершувач `orphan` додається до списку завершувачів обʼєкта. Якщо `false`, він вилучається з цього списку. Можна задати лише щось одне: `orphanDependents` або `propagationPolicy`.'
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/preconditions:
    a3645c9c924208f9:
    - Умови, яких потрібно дотримати, перш ніж виконати видалення. Якщо дотримати їх неможливо, сервер повертає статус 409 Conflict.
  io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions/propagationPolicy:
    c762b2e755acc840:
    - 'Визначає, чи виконується збирання сміття і як саме. Типова політика залежить від завершувачів, уже заданих у `metadata.finalizers`, і від типової політики для ресурсу. Можна задати лише щось одне: `orphanDependents` або `propagationPolicy`. Допустимі значення: `Orphan`: залежні обʼєкти залишаються без власника. `Background`: збирач сміття видаляє залежні обʼєкти у фоні. `Foreground`: видалення каскадне; усі залежні обʼєкти видаляються на передньому плані.'
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement:
    a43eabc58c79f418:
    - FieldSelectorRequirement — це селектор, що складається з ключа, значень і оператора, який повʼязує ключ зі значеннями.
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/key:
    a09d678f7dd15803:
    - Ключ селектора полів, до якого застосовується вимога.
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/operator:
    9eeaf0105605196d:
    - Визначає, як ключ співвідноситься з набором значень. Допустимі оператори — `In`, `NotIn`, `Exists` і `DoesNotExist`. У майбутньому список операторів може розширитися.
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldSelectorRequirement/values:
    ac32a4058932ddd8:
    - Масив рядкових значень. З операторами `In` і `NotIn` масив повинен бути непорожнім. З операторами `Exists` і `DoesNotExist` він повинен бути порожнім.
  io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1:
    1fc697b1b8e44ab9:
    - FieldsV1 зберігає набір полів у форматі JSON, у структурі даних, подібній до префіксного дерева (trie).
    - 'Кожен ключ — це або `.`, або рядок. Ключ `.` позначає саме поле, і йому завжди відповідає порожній набір. Рядок позначає підполе або елемент і має один із чотирьох форматів: `f:<name>`: поле структури або ключ мапи; `<name>` — його імʼя. `v:<value>`: елемент списку; `<value>` — його точне значення у форматі JSON. `i:<index>`: елемент списку; `<index>` — його позиція. `k:<keys>`: елемент списку; `<keys>` — мапа, що зіставляє його ключові поля з їхніми унікальними значеннями. Якщо значенням ключа є порожнє значення Fields, поле, яке позначає цей ключ, входить до набору.'
    - Точний формат визначає `sigs.k8s.io/structured-merge-diff`.
  io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource:
    84c2eb01c2fc4c71:
    - GroupResource вказує групу та ресурс, але не вимагає версії. Це дає змогу ідентифікувати поняття на етапах пошуку без частково дійсних типів.
  io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery:
    7daf2f830dd3c219:
    - GroupVersion містить рядки `group/version` і `version` певної версії. Це структура, щоб її можна було розширювати.
  io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/groupVersion:
    41e2c178d026cd09:
    - Група та версія API у форматі `group/version`.
  io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersionForDiscovery/version:
    44ef695bd3a99383:
    - Версія у форматі `version`. Вона позбавляє клієнтів потреби розділяти GroupVersion.
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta:
    50391cd9731323f7:
    - ListMeta — це метадані, обовʼязкові для синтетичних ресурсів, як-от списки та різні обʼєкти статусу. Ресурс може мати або ObjectMeta, або ListMeta, але не обидва.
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/continue:
    2fc3fbba62ebceb9:
    - Токен, за допомогою якого клієнт може запитати більше елементів цього списку. Цей токен може бути задано, якщо користувач обмежив кількість елементів, що повертаються; тоді він показує, що на сервері є ще дані. Значення непрозоре. Новий запит до точки доступу, з якої надійшов цей список, може використати його, щоб отримати наступний набір доступних обʼєктів. Продовжити узгоджений список може бути неможливо після зміни конфігурації сервера або коли минуло більш ніж кілька хвилин. У відповіді на запит із цим токеном `resourceVersion` має те саме значення, що й у першій відповіді, крім випадку, коли токен узято з повідомлення про помилку.
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/remainingItemCount:
    6d2c8f865cb8c339:
    - 'Кількість подальших елементів, не включених до цієї відповіді зі списком. Поле залишається незаданим і пропускається в серіалізованому списку у двох випадках: (a) Запит на список містив селектори міток або полів. Тоді кількість решти елементів невідома. (b) Список повний, бо його не розділено на частини або це остання частина. Тоді елементів більше не залишається. Сервери, старіші за v1.15, залишають це поле незаданим. Поле призначено лише для оцінювання розміру колекції. Клієнтам не слід очікувати, що його задано або що воно точне.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/resourceVersion:
    e19adbcba7c11483:
    - 'Рядок, що ідентифікує внутрішню версію цього обʼєкта на сервері. Клієнти можуть використовувати його, щоб визначити, коли обʼєкти змінилися. Клієнти повинні вважати значення непрозорим і передавати його назад серверу без змін. Значення задає система. Лише для читання. Докладніше: [Угоди API: керування паралелізмом і узгодженість](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/selfLink:
    f5f5090c1910dfdb:
    - 'Застаріло: система більше не задає цього поля. Поле, збережене лише задля сумісності; лише для читання.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta/shardInfo:
    7ec86106fe34d21e:
    - Селектор шарда, застосований до цього списку. Поле задано, якщо список є підмножиною повної колекції, відфільтрованою селектором шарда із запиту. Селектор надсилається назад, щоб клієнти могли перевірити, який шард вони отримали, і обʼєднати відповіді для кількох шардів. Клієнтам не слід кешувати відповідь для шарда як повне подання колекції.
    - Потребує ввімкненої функціональної можливості `ShardedListAndWatch` (альфа).
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry:
    c9a11b4fe55a7956:
    - ManagedFieldsEntry складається з ідентифікатора робочого процесу, набору полів і версії групи ресурсу, до якого застосовується цей набір.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/apiVersion:
    c9fe71e30d6619ee:
    - Версія цього ресурсу, до якої застосовується набір полів. Формат — `group/version`, як і для поля верхнього рівня `apiVersion`. Версію набору полів потрібно відстежувати, бо цей набір неможливо перетворити автоматично.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsType:
    ac1b542a8aa629e4:
    - Дискримінатор різних форматів і версій полів. Наразі єдине можливе значення — `FieldsV1`.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/fieldsV1:
    c5a73dd9b62bbfc4:
    - Поля в першій версії формату JSON, який описує тип FieldsV1.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/manager:
    71df03ded391c07d:
    - Ідентифікатор робочого процесу, який керує цими полями.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/operation:
    772cfa9e7ca4a2c6:
    - Тип операції, унаслідок якої створено цей ManagedFieldsEntry. Допустимі значення — лише `Apply` і `Update`.
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/subresource:
    3bb861c4b0f656f6:
    - 'Імʼя підресурсу, через який обʼєкт було оновлено, або порожній рядок, якщо використано основний ресурс. Це значення відрізняє менеджерів одного від одного, навіть якщо вони мають однакове імʼя. Наприклад, оновлення статусу відрізняється від звичайного оновлення з тим самим імʼям менеджера. Примітка: значення `apiVersion` не повʼязано з `subresource` і завжди є версією основного ресурсу.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ManagedFieldsEntry/time:
    453eeb2666ce639a:
    - Час, коли було додано ManagedFieldsEntry. Час також оновлюється, якщо поле додається, якщо менеджер змінює значення поля, яким володіє, або якщо менеджер вилучає поле. Він не оновлюється, якщо запис втрачає поле через те, що його перебрав на себе інший менеджер.
  io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime:
    4fa0a3d3112bb95e:
    - MicroTime — це варіант Time з точністю до мікросекунд.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta:
    bf32f5d1795c11f9:
    - ObjectMeta — це метадані, обовʼязкові для всіх ресурсів, що зберігаються. До таких ресурсів належать і всі обʼєкти, що їх повинні створювати користувачі.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/annotations:
    ce45d0d964c72f5e:
    - 'Неструктурована мапа ключів і значень, що зберігається разом із ресурсом. Зовнішні інструменти можуть задавати її, щоб зберігати й отримувати довільні метадані. Запити за анотаціями неможливі. Під час зміни обʼєктів анотації слід залишати недоторканими. Докладніше: [Анотації](https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/creationTimestamp:
    fb5281ff39c1f51c:
    - Час створення цього обʼєкта за годинником сервера, у форматі RFC 3339 і в UTC. Не гарантовано, що позначки часу різних операцій ідуть у порядку «відбулося раніше». Клієнтам не дозволено задавати це значення.
    - 'Значення задає система. Лише для читання. Для списків воно дорівнює null. Докладніше: [Угоди API: метадані](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionGracePeriodSeconds:
    5f5b6a2261372386:
    - Кількість секунд, протягом яких цей обʼєкт може належним чином завершити роботу, перш ніж його буде вилучено із системи. Задається лише тоді, коли задано й `deletionTimestamp`. Значення можна лише зменшувати. Лише для читання.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/deletionTimestamp:
    02efe79b192eee0d:
    - 'Дата й час, коли цей ресурс буде видалено, у форматі RFC 3339. Сервер задає це поле, коли користувач надсилає запит на належне видалення; клієнт не може задати його безпосередньо. Якщо поле не задано, належного видалення обʼєкта не запитували. Очікується, що після цього часу й після того, як список `finalizers` стане порожнім, ресурс буде видалено: списки ресурсів його більше не показують, і до нього не можна звернутися за імʼям. Поки `finalizers` містить елементи, видалення заблоковано. Після того як значення задано, його не можна скасувати або перенести далі в майбутнє. Однак його можна перенести на раніший час, і ресурс може бути видалено раніше за вказаний час. Наприклад, користувач може надіслати запит на видалення пода, яке відбудеться через 30 секунд. Тоді kubelet надсилає контейнерам пода сигнал належного завершення. Після цих 30 секунд kubelet надсилає контейнерам сигнал примусового завершення (SIGKILL). Після очищення він вилучає под з API. Якщо мережу розділено, цей обʼєкт може існувати й після вказаного часу, доки адміністратор або автоматизований процес не зможе визначити, що роботу ресурсу повністю завершено.'
    - 'Значення задає система в разі запиту на належне видалення. Лише для читання. Докладніше: [Угоди API: метадані](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/finalizers:
    305e32936dee3405:
    - 'Завершувачі цього обʼєкта. Список повинен стати порожнім, перш ніж обʼєкт буде видалено з реєстру. Кожен елемент визначає компонент, відповідальний за вилучення цього елемента. Якщо `deletionTimestamp` задано, елементи не можна додавати до списку; їх можна лише вилучати. Завершувачі можуть оброблятися й вилучатися в будь-якому порядку. Дотримання порядку НЕ забезпечується, бо це створило б значний ризик того, що завершувачі зависнуть. Поле є спільним: змінити порядок може будь-який виконавець, що має дозвіл. Якби список оброблявся за порядком, компонент першого завершувача міг би чекати на сигнал (значення поля, зовнішню систему або інший сигнал), який створює компонент пізнішого завершувача. Це призвело б до взаємного блокування. Якщо дотримання порядку не забезпечується, завершувачі можуть узгодити порядок між собою, і зміни порядку в списку їм не шкодять.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generateName:
    b3d7aa2805c458b0:
    - Необовʼязковий префікс, який сервер використовує для генерування унікального імені, ЛИШЕ ЯКЩО `name` не надано. Якщо цей префікс використано, клієнт отримує назад імʼя, яке відрізняється від того, яке він передав. Сервер також поєднує значення з унікальним суфіксом. Правила перевірки такі самі, як і для `name`. Значення може бути скорочено на довжину суфікса, потрібного, щоб зробити його унікальним на сервері.
    - Якщо це поле вказано, а згенероване імʼя вже існує, сервер повертає помилку 409.
    - 'Це поле не застосовується, якщо вказано `name`. Докладніше: [Угоди API: ідемпотентність](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#idempotency)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/generation:
    689b6a2a08b2096f:
    - Порядковий номер, що позначає певне покоління бажаного стану. Значення задає система. Лише для читання.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/labels:
    8de5259e521363b0:
    - 'Мапа рядкових ключів і значень, за якими можна впорядковувати обʼєкти й розподіляти їх за категоріями (визначати область дії та вибирати). Селектори контролерів реплікації та сервісів можуть відбирати обʼєкти за цими мітками. Докладніше: [Мітки](https://kubernetes.io/docs/concepts/overview/working-with-objects/labels)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/managedFields:
    5e8fdd3edf16c2bc:
    - 'Набори полів, якими керують робочі процеси: по одному елементу для кожної пари з ідентифікатора робочого процесу та версії. Список потрібен здебільшого для внутрішніх цілей; користувачам зазвичай не потрібно задавати чи розуміти його. Робочий процес може позначатися імʼям користувача, імʼям контролера або імʼям певного шляху застосування, наприклад `ci-cd`. Набір полів завжди має ту версію, яку робочий процес використовував, коли змінював обʼєкт.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/name:
    8f61304c3b4a4972:
    - 'Імʼя обʼєкта, яке повинне бути унікальним у межах простору імен. Воно обовʼязкове під час створення ресурсу. Однак деякі ресурси можуть дозволити клієнту запитати відповідне імʼя, яке буде згенеровано автоматично. Основні призначення імені — ідемпотентне створення та визначення конфігурації. Не можна оновити. Докладніше: [Імена обʼєктів](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/namespace:
    2328ae1267936a1a:
    - Простір, у якому кожне імʼя повинне бути унікальним. Порожнє значення рівнозначне простору імен `default`; канонічна форма — `default`. Не всі обʼєкти повинні належати до простору імен; для обʼєктів, які до нього не належать, це поле порожнє.
    - 'Значення повинне бути DNS_LABEL. Не можна оновити. Докладніше: [Простори імен](https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/ownerReferences:
    39a901d61138b806:
    - Обʼєкти, від яких залежить цей обʼєкт. Якщо ВСІ ці обʼєкти видалено, цей обʼєкт видаляється під час збирання сміття. Якщо цим обʼєктом керує контролер, один елемент списку вказує на цей контролер, і в цьому елементі поле `controller` має значення `true`. Обʼєкт не може мати більше ніж один контролер, що ним керує.
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/resourceVersion:
    27ca33125cbb9ddb:
    - Непрозоре значення, що позначає внутрішню версію цього обʼєкта. Клієнти можуть використовувати його, щоб визначити, коли обʼєкти змінилися. Його можна використовувати для оптимістичного керування паралелізмом, для виявлення змін і для операції спостереження за одним або кількома ресурсами. Значення може бути дійсним лише для певного ресурсу або певного набору ресурсів. Клієнти повинні вважати значення непрозорим і передавати його назад серверу без змін.
    - 'Значення задає система. Лише для читання. Клієнти повинні вважати значення непрозорим. Докладніше: [Угоди API: керування паралелізмом і узгодженість](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency)'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/selfLink:
    f5f5090c1910dfdb:
    - 'Застаріло: система більше не задає цього поля. Поле, збережене лише задля сумісності; лише для читання.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/uid:
    f3a8aa35e6b12d0d:
    - Значення, що однозначно ідентифікує цей обʼєкт у часі й просторі. Зазвичай його генерує сервер, коли ресурс успішно створено. Операціям PUT не дозволено його змінювати.
    - 'Значення задає система. Лише для читання. Докладніше: [UID обʼєктів](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference:
    8f76c065ad0c7e50:
    - OwnerReference містить достатньо інформації, щоб ідентифікувати обʼєкт-власник. Обʼєкт-власник повинен мати область дії на рівні кластера або перебувати в просторі імен залежного обʼєкта; тому поля простору імен немає.
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/apiVersion:
    b88a8f89cc0ccf6b:
    - Версія API обʼєкта, на який указує посилання.
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/blockOwnerDeletion:
    231d342e1e4ff8d7:
    - Якщо це поле має значення `true` ТА обʼєкт-власник має завершувач `foregroundDeletion`, спершу потрібно вилучити це посилання, і лише тоді обʼєкт-власник можна буде видалити зі сховища ключів і значень. Стандартно — `false`. Щоб задати це поле, користувачу потрібен дозвіл `delete` на обʼєкт-власник. Без цього дозволу сервер повертає 422 (Unprocessable Entity). Про те, як збирач сміття використовує це поле й забезпечує видалення на передньому плані, див. [Збирання сміття](https://kubernetes.io/docs/concepts/architecture/garbage-collection/#foreground-deletion).
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/controller:
    c373e70c70d90e32:
    - Якщо `true`, це посилання веде до контролера, що керує обʼєктом.
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/kind:
    bfbc7de06b9c20ed:
    - 'Вид обʼєкта, на який указує посилання. Докладніше: [Угоди API: типи й види](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/name:
    0e1a265544b5e80f:
    - 'Імʼя обʼєкта, на який указує посилання. Докладніше: [Імена обʼєктів](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names)'
  io.k8s.apimachinery.pkg.apis.meta.v1.OwnerReference/uid:
    fd0feb57fb50f728:
    - 'UID обʼєкта, на який указує посилання. Докладніше: [UID обʼєктів](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
  io.k8s.apimachinery.pkg.apis.meta.v1.Patch:
    a6e2a5d986406cae:
    - Patch надає тілу запиту PATCH до Kubernetes конкретні імʼя й тип.
  io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions:
    a793a5d0cf081f8a:
    - Preconditions — це умови, яких потрібно дотримати, перш ніж виконати операцію (наприклад, оновлення чи видалення).
  io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/resourceVersion:
    5f08f4ae3b34e5ce:
    - Значення `resourceVersion`, яке повинна мати ціль.
  io.k8s.apimachinery.pkg.apis.meta.v1.Preconditions/uid:
    76e64ee4b827e840:
    - UID, який повинна мати ціль.
  io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR:
    bcbe47355406586c:
    - ServerAddressByClientCIDR допомагає клієнту визначити, яку адресу сервера слід використовувати, залежно від того, якому `clientCIDR` він відповідає.
  io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/clientCIDR:
    acb8bc0363bb15d4:
    - CIDR, з яким клієнти можуть зіставити свою IP-адресу, щоб визначити, яку адресу сервера слід використовувати.
  io.k8s.apimachinery.pkg.apis.meta.v1.ServerAddressByClientCIDR/serverAddress:
    5e0f225f95207def:
    - 'Адреса цього сервера для клієнта, що відповідає наведеному вище CIDR. Можливі форми: `hostname`, `hostname:port`, `IP` або `IP:port`.'
  io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo:
    5a4f223956f76da3:
    - ShardInfo описує селектор шарда, з яким було сформовано відповідь зі списком. Якщо ShardInfo є у відповіді зі списком, цей список — відфільтрована підмножина.
  io.k8s.apimachinery.pkg.apis.meta.v1.ShardInfo/selector:
    7fe153fb6d643b9d:
    - Рядок селектора шарда із запиту. Він надсилається назад, щоб клієнти могли перевірити, який шард вони отримали, і обʼєднати відповіді для кількох шардів.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status:
    314f3a6e61b21eae:
    - Status — це значення, яке повертають виклики, що не повертають інших обʼєктів.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status/code:
    d804a3530176ee25:
    - Пропонований код повернення HTTP для цього статусу або 0, якщо його не задано.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status/details:
    4eaa8f8daaf1b395:
    - Додаткові дані про причину. Кожна причина може визначати власні подробиці. Це поле необовʼязкове. Для повернених даних гарантовано лише схему, яку визначає тип причини.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status/message:
    7ed1b161ba974236:
    - Зрозумілий людині текст, що описує статус цієї операції.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status/reason:
    ea4bfc8191e72958:
    - Машиночитаний текст, що вказує, чому ця операція має статус `Failure`. Якщо значення порожнє, інформації немає. Причина уточнює код статусу HTTP, не заміняючи його.
  io.k8s.apimachinery.pkg.apis.meta.v1.Status/status:
    c66b651f32700d79:
    - 'Статус операції: `Success` або `Failure`. Докладніше: [Угоди API: специфікація та статус](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status)'
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause:
    4329528e492b8f1a:
    - StatusCause надає більше інформації про збій, про який повідомляє Status, зокрема й за кількох помилок.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/field:
    0fb322fc0abfb0f3:
    - Поле ресурсу, яке спричинило цю помилку; імʼя подано так, як у серіалізації JSON. Імʼя може містити крапковий і постфіксний запис для вкладених атрибутів. Масиви індексуються з нуля. Масив причин може містити поле кілька разів, бо поле може мати кілька помилок. Це поле необовʼязкове.
    - 'Приклади:'
    - '`name`: поле `name` поточного ресурсу.'
    - '`items[0].name`: поле `name` першого елемента масиву `items`.'
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/message:
    59d5924631ce9875:
    - Зрозумілий людині текст, що описує причину помилки. Його можна показувати читачеві без змін.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusCause/reason:
    e398478af7867a80:
    - Машиночитаний текст, що описує причину помилки. Якщо значення порожнє, інформації немає.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails:
    890fb1304813de3c:
    - StatusDetails містить додаткові властивості, які сервер МОЖЕ задати, щоб описати відповідь докладніше. Поле `reason` обʼєкта Status визначає, які атрибути задано. Якщо поле не відповідає типу, визначеному для його атрибута, клієнти повинні його ігнорувати. Щодо кожного атрибута клієнтам слід припускати, що він може бути порожнім, недопустимим або недостатньо визначеним.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/causes:
    4239d3a5b53608c1:
    - Докладніші відомості про збій, на який указує `reason` обʼєкта Status. Не кожне значення `reason` надає докладні причини.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/group:
    d84608a1559cd488:
    - Група ресурсу, якого стосується `reason` обʼєкта Status.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/kind:
    02f0cfac914c37c6:
    - 'Вид ресурсу, якого стосується `reason` обʼєкта Status. Для деяких операцій він може відрізнятися від виду запитаного ресурсу. Докладніше: [Угоди API: типи й види](https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds)'
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/name:
    37c7e096760cf336:
    - Імʼя ресурсу, якого стосується `reason` обʼєкта Status, якщо є одне імʼя, яке можна описати.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/retryAfterSeconds:
    e8388f295a20bce1:
    - Якщо вказано, це кількість секунд, яку слід зачекати, перш ніж повторити операцію. Деякі помилки можуть означати, що клієнт повинен виконати іншу дію. Для таких помилок це поле може вказувати, скільки чекати перед цією дією.
  io.k8s.apimachinery.pkg.apis.meta.v1.StatusDetails/uid:
    af3ce1f4f67615b1:
    - 'UID ресурсу, якщо є один ресурс, який можна описати. Докладніше: [UID обʼєктів](https://kubernetes.io/docs/concepts/overview/working-with-objects/names#uids)'
  io.k8s.apimachinery.pkg.apis.meta.v1.Time:
    441a1a29d1f4942e:
    - Time — це обгортка навколо `time.Time`, для якої маршалінг у YAML і JSON виконується правильно. Обгортки є для багатьох фабричних методів пакета `time`.
  io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent:
    ed1ff2bb41db7bb5:
    - WatchEvent — це одна подія ресурсу, за яким ведеться спостереження.
  io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent/object:
    e1c53f95a9a00326:
    - 'Обʼєкт залежить від типу події:'
    - '`ADDED` або `MODIFIED`: новий стан обʼєкта.'
    - '`DELETED`: стан, який обʼєкт мав безпосередньо перед видаленням.'
    - '`ERROR`: рекомендовано Status. Залежно від контексту можуть підійти й інші типи.'
  io.k8s.apimachinery.pkg.runtime.RawExtension:
    90d46342251db2a9:
    - RawExtension містить розширення в зовнішніх версіях.
    - Щоб використати RawExtension, потрібно оголосити поле типу RawExtension у зовнішній, версіонованій структурі та поле типу Object у внутрішній структурі. Також потрібно зареєструвати типи своїх втулків.
    - 'Внутрішній пакет:'
    - 'Зовнішній пакет:'
    - 'JSON, що передається, має такий вигляд:'
    - 'Під час декодування обʼєкта спершу виконується демаршалінг серіалізованих даних із JSON або YAML у зовнішню структуру. У такий спосіб необроблений JSON зберігається без розпакування. Далі зовнішня структура копіюється у внутрішню за допомогою `pkg/conversion`. Функції перетворення, встановлені в `DefaultScheme` пакета runtime, розпаковують JSON з RawExtension, перетворюють його на правильний тип обʼєкта й зберігають в Object. (TODO: Якщо тип обʼєкта невідомий, створюється й зберігається обʼєкт `runtime.Unknown`.)'
  io.k8s.apimachinery.pkg.util.intstr.IntOrString:
    3773b477c10e9752:
    - IntOrString — це тип, що може містити int32 або рядок. Під час маршалінгу та демаршалінгу JSON чи YAML він видає або приймає внутрішній тип. Завдяки цьому поле JSON може, наприклад, приймати імʼя або число.
  io.k8s.apimachinery.pkg.version.Info:
    7666c939e861253b:
    - Info містить відомості про версію в тому вигляді, у якому їх поширюють.
  io.k8s.apimachinery.pkg.version.Info/emulationMajor:
    e8fb51728574c153:
    - Старший номер емульованої версії.
  io.k8s.apimachinery.pkg.version.Info/emulationMinor:
    6d784d68de4d3ab7:
    - Молодший номер емульованої версії.
  io.k8s.apimachinery.pkg.version.Info/major:
    1175e2dcc4f40722:
    - Старший номер версії виконуваного файлу.
  io.k8s.apimachinery.pkg.version.Info/minCompatibilityMajor:
    618b0a5f215da555:
    - Старший номер мінімальної сумісної версії.
  io.k8s.apimachinery.pkg.version.Info/minCompatibilityMinor:
    64b249b9747aaf13:
    - Молодший номер мінімальної сумісної версії.
  io.k8s.apimachinery.pkg.version.Info/minor:
    3d5c47df62f4b98c:
    - Молодший номер версії виконуваного файлу.
  operations/*:
    0105ae6efa2ac4ea:
    - Отримання конфігурації OpenID видавця службових облікових записів, відомої також як документ виявлення OIDC.
    0a3f6d8e4fcdd3da:
    - 'Застаріло: натомість слід використовувати параметр `watch` з операцією отримання списку, звуженого до одного елемента параметром `fieldSelector`.'
    11026bfae964c909:
    - Отримання відомостей про версію цього сервера.
    16c720781c3ac512:
    - Отримання OpenID JSON Web Key Set видавця службових облікових записів (містить відкриті ключі для перевірки токенів).
    26bb889de3fb4876:
    - 'Застаріло: натомість слід використовувати параметр `watch` з операцією отримання списку.'
    2ec2c6ba17dcf08f:
    - Отримання відомостей про групу.
    5e00f5205e2acd25:
    - Отримання доступних версій API.
    755d237d30af6e83:
    - Отримання доступних ресурсів.
  parameters/allowWatchBookmarks*:
    8040d202ee11a4f9:
    - Запитує події спостереження типу `BOOKMARK`. Сервер, який не реалізує закладок, може ігнорувати цей прапорець. Закладки надсилаються на розсуд сервера. Клієнтам не слід припускати, що закладки повертаються з певним інтервалом, і не дозволено припускати, що сервер надсилає хоча б одну подію `BOOKMARK` протягом сеансу. Якщо запит не є спостереженням, цей параметр ігнорується.
  parameters/command*:
    2ef9a4d7576035f2:
    - Віддалена команда для виконання, у вигляді масиву argv. Виконується не в командній оболонці.
  parameters/container*:
    5214dbdd46e01117:
    - Контейнер, у якому потрібно виконати команду. Якщо под має лише один контейнер, стандартно використовується він.
    baf987fa15894c9a:
    - Контейнер, журнал якого потрібно передавати потоком. Якщо под має лише один контейнер, стандартно використовується він.
    ea54569aabe429e7:
    - Контейнер, у якому потрібно виконати команду. Якщо под має лише один контейнер, стандартно використовується він.
  parameters/continue*:
    ae2b1dd52d42b54e:
    - 'Цей токен слід задати, щоб отримати від сервера більше результатів списку. Його значення визначає сервер. Тому клієнти можуть використовувати лише значення з результату попереднього запиту, а всі параметри рядка запиту, крім `continue`, повинні бути ідентичні параметрам того запиту. Сервер може відхилити значення, якого не розпізнає. Значення може стати недійсним через завершення строку дії (зазвичай через пʼять–пʼятнадцять хвилин) або через зміну конфігурації сервера. Тоді сервер відповідає помилкою 410 ResourceExpired і токеном `continue`. Клієнт, якому потрібен узгоджений список, повинен почати список заново без `continue`. Будь-який інший клієнт може надіслати запит на список із токеном із помилки 410. Тоді сервер відповідає списком, який починається з наступного ключа, але взятий з найновішого знімка. Цей список не узгоджений із попередніми результатами списку: до нього включено обʼєкти, створені, змінені або видалені після першого запиту на список, якщо їхні ключі йдуть після «наступного ключа».'
    - Якщо `watch` має значення `true`, цей параметр не підтримується. Клієнти можуть розпочати спостереження від останнього значення `resourceVersion`, яке повернув сервер, і не пропустити жодних змін.
  parameters/dryRun*:
    6296d2c880077a1c:
    - 'Якщо вказано, зміни не зберігаються. Недопустиме або нерозпізнане значення призводить до відповіді з помилкою, і запит далі не обробляється. Допустимі значення:'
    - '`All`: обробляються всі етапи пробного запуску.'
  parameters/fieldManager*:
    d86f7879744216d8:
    - Імʼя виконавця або компонента, що вносить ці зміни. Значення повинне мати щонайбільше 128 символів і містити лише друковані символи, як їх визначено за адресою https://golang.org/pkg/unicode/#IsPrint. Запити застосування (`application/apply-patch`) вимагають цього параметра. Для патчів інших типів (`JsonPatch`, `MergePatch`, `StrategicMergePatch`) він необовʼязковий.
    df829c44041c7c8f:
    - Імʼя виконавця або компонента, що вносить ці зміни. Значення повинне мати щонайбільше 128 символів і містити лише друковані символи, як їх визначено за адресою https://golang.org/pkg/unicode/#IsPrint.
  parameters/fieldSelector*:
    e5be13053e0cc999:
    - Обмежує список обʼєктами, поля яких відповідають цьому селектору. Стандартно повертаються всі обʼєкти.
  parameters/fieldValidation*:
    cf9d21715a7fb877:
    - 'Визначає, як сервер обробляє обʼєкти в запиті (POST, PUT або PATCH), що містять невідомі або дубльовані поля. Допустимі значення:'
    - '`Ignore`: невідомі поля ігноруються й без попередження відкидаються з обʼєкта. З дубльованих полів ігноруються всі, крім останнього, на яке натрапить декодер. Це стандартне значення у версіях до v1.23.'
    - '`Warn`: у стандартному заголовку відповіді для попереджень сервер надсилає попередження для кожного невідомого поля, яке він відкидає з обʼєкта, а також для кожного дубльованого поля. Запит усе одно завершується успішно, якщо немає інших помилок. З дубльованих полів зберігається лише останнє. Це стандартне значення у v1.23 і новіших версіях.'
    - '`Strict`: якщо будь-які невідомі поля було б відкинуто або якщо є дубльовані поля, запит завершується помилкою BadRequest. Помилка містить усі невідомі та дубльовані поля, які виявив сервер.'
  parameters/follow*:
    262ee0115c17215f:
    - Стежити за потоком журналу пода. Стандартно — `false`.
  parameters/force*:
    3998ba78b114bb7c:
    - 'Примушує виконати запит застосування: користувач повертає собі конфліктні поля, якими володіють інші люди. Для запитів патчу, які не є запитами застосування, цей прапорець не повинен бути заданим.'
  parameters/gracePeriodSeconds*:
    1e3867249043f08d:
    - 'Кількість секунд, через яку обʼєкт слід видалити. Значення повинне бути невідʼємним цілим числом. Значення 0 означає, що обʼєкт видаляється негайно. Якщо значення не вказано, діє стандартний пільговий період (grace period): період самого обʼєкта, якщо його задано, інакше — період його типу.'
  parameters/ignoreStoreReadErrorWithClusterBreakingPotential*:
    da954f0d17ee95c8:
    - 'Якщо `true`, ресурс видаляється небезпечним способом, коли звичайне видалення завершується помилкою через пошкоджений обʼєкт. Ресурс є пошкодженим, якщо його не вдається успішно отримати з базового сховища з однієї з таких причин: (a) Його дані не вдається перетворити, наприклад через помилку розшифрування. (b) Його не вдається декодувати в обʼєкт. Примітка: небезпечне видалення ігнорує обмеження завершувачів, не перевіряє передумов і вилучає обʼєкт зі сховища. ПОПЕРЕДЖЕННЯ: кластер може вийти з ладу, якщо робоче навантаження, повʼязане з небезпечно видаленим ресурсом, покладається на звичайний процес видалення. Цього параметра не можна використовувати без СПРАВДІ повного розуміння наслідків. Стандартно — `false`; користувач повинен увімкнути цей параметр явно.'
  parameters/insecureSkipTLSVerifyBackend*:
    03fecd87d8eb90cd:
    - 'Вказує, що сервер API не має перевіряти дійсність сертифіката бекенда, до якого він підключається. Через це HTTPS-зʼєднання між сервером API та бекендом стає незахищеним: сервер API не може перевірити, що отримані дані журналу надійшли від справжнього kubelet. Якщо kubelet налаштовано перевіряти облікові дані TLS сервера API, це не означає, що зʼєднання зі справжнім kubelet вразливе до атаки «людина посередині» (наприклад, зловмисник не зможе перехопити дані журналу, що надходять від справжнього kubelet).'
  parameters/labelSelector*:
    96d7e6e6ee4343d1:
    - Обмежує список обʼєктами, мітки яких відповідають цьому селектору. Стандартно повертаються всі обʼєкти.
  parameters/limit*:
    fac85d630b75e03e:
    - Максимальна кількість елементів, яку повертає виклик отримання списку. Якщо елементів більше, сервер задає `continue` у метаданих списку. За цим значенням і тим самим початковим запитом можна отримати наступний набір результатів. Якщо всі запитані обʼєкти відфільтровано, список може містити менше елементів, ніж ліміт, або й не містити жодного. Щоб визначити, чи доступні ще результати, клієнтам слід використовувати лише наявність `continue`. Якщо `limit` задано, а `continue` порожнє, клієнти можуть вважати, що результатів більше немає. Сервери можуть вирішити не підтримувати `limit`; тоді вони повертають усі доступні результати. Якщо `watch` має значення `true`, цей параметр не підтримується.
    - Сервер гарантує, що обʼєкти, які повертаються з `continue`, ідентичні тим, які повертає один виклик отримання списку без ліміту. Пізніші запити з продовженням не включають обʼєктів, створених, змінених або видалених після надсилання першого запиту. Іноді це називають узгодженим знімком. Тому клієнт, який використовує `limit`, щоб отримати дуже великий результат меншими частинами, може бути певен, що побачить кожен обʼєкт. Якщо обʼєкти оновлюються під час отримання списку частинами, сервер повертає версію, яка була на момент обчислення першого результату списку.
  parameters/limitBytes*:
    3edfe8f8b2bd9017:
    - Якщо задано, це кількість байтів, які буде прочитано із сервера до завершення виведення журналу. Останній рядок журналу може бути неповним, а даних може бути трохи більше або менше за вказаний ліміт.
  parameters/logpath*:
    82b18f4f5003bce1:
    - Шлях до журналу.
  parameters/name*:
    f53232d2bdcb05f2:
    - Імʼя обʼєкта {kind}.
  parameters/namespace*:
    a28501bd2b90e34d:
    - Область дії імен обʼєктів і авторизації, наприклад для команд і проєктів.
  parameters/orphanDependents*:
    96126d4c218017ab:
    - 'Застаріло: натомість слід використовувати `propagationPolicy`, це поле стане застарілим у версії 1.7. Вказує, чи залишаються залежні обʼєкти без власника. Якщо `true`, завершувач `orphan` додається до списку завершувачів обʼєкта. Якщо `false`, він вилучається з цього списку. Можна задати лише щось одне: `orphanDependents` або `propagationPolicy`.'
  parameters/path*:
    3c56514799c75001:
    - Шлях до ресурсу.
    5d9ffaaba3ebb6f6:
    - Частина URL із точками доступу сервісу, суфіксами та параметрами для поточного проксі-запиту до сервісу. Наприклад, якщо повний URL запиту — `http://localhost/api/v1/namespaces/kube-system/services/elasticsearch-logging/_search?q=user:kimchy`, то шлях — `_search?q=user:kimchy`.
    5ee1a3f2eaf9a736:
    - Шлях URL для поточного проксі-запиту до вузла.
    7764255ea54ce19f:
    - Шлях URL для поточного проксі-запиту до пода.
  parameters/ports*:
    07d4671a5a22eb5c:
    - Список портів для переспрямування. Обовʼязковий у разі використання WebSockets.
  parameters/pretty*:
    971f26154606f8cf:
    - Якщо `true`, вивід форматується для зручного читання. Стандартно — `false`, крім випадку, коли агент користувача вказує на браузер або HTTP-інструмент командного рядка (curl і wget).
  parameters/previous*:
    84f0754a7ca35391:
    - Повернути журнал попереднього, завершеного контейнера. Стандартно — `false`.
  parameters/propagationPolicy*:
    c762b2e755acc840:
    - 'Визначає, чи виконується збирання сміття і як саме. Типова політика залежить від завершувачів, уже заданих у `metadata.finalizers`, і від типової політики для ресурсу. Можна задати лише щось одне: `orphanDependents` або `propagationPolicy`. Допустимі значення: `Orphan`: залежні обʼєкти залишаються без власника. `Background`: збирач сміття видаляє залежні обʼєкти у фоні. `Foreground`: видалення каскадне; усі залежні обʼєкти видаляються на передньому плані.'
  parameters/resourceVersion*:
    39d9c7e1f32902f4:
    - 'Обмежує версії ресурсу, з яких може обслуговуватися запит. Докладніше: [Версії ресурсів](https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions)'
    - Стандартно не задано.
  parameters/resourceVersionMatch*:
    0b59ff0ee1410292:
    - 'Визначає, як `resourceVersion` застосовується до викликів отримання списку. Задавати цей параметр наполегливо рекомендовано для викликів отримання списку, у яких задано `resourceVersion`. Докладніше: [Версії ресурсів](https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions)'
    - Стандартно не задано.
  parameters/sendInitialEvents*:
    ad1c824daa612f13:
    - '`sendInitialEvents=true` можна поєднувати з `watch=true`. У такому разі потік спостереження починається із синтетичних подій, що відтворюють поточний стан обʼєктів колекції. Після надсилання всіх синтетичних подій для обʼєктів колекції надсилається синтетична подія `BOOKMARK`. Вона повідомляє про ResourceVersion (RV), що відповідає набору обʼєктів, і має анотацію `"k8s.io/initial-events-end": "true"`. Після цього потік спостереження триває як звичайно й надсилає події спостереження про зміни (після RV) обʼєктів, за якими ведеться спостереження.'
    - 'Якщо задано `sendInitialEvents`, потрібно задати й `resourceVersionMatch`. Тоді запит спостереження має такий зміст:'
    - '`resourceVersionMatch` має значення `NotOlderThan`: дані повинні бути щонайменше такими ж новими, як `resourceVersion`, указаний у запиті. Подія-закладка надсилається, щойно стан синхронізовано до `resourceVersion`, щонайменше такого ж свіжого, як указаний у запиті. Якщо `resourceVersion` не задано, це означає «узгоджене читання», і подія-закладка надсилається, щойно стан синхронізовано до моменту, не ранішого за початок обробки запиту.'
    - '`resourceVersionMatch` має будь-яке інше значення або не задано: повертається помилка Invalid.'
    - Стандартно — `true` для `resourceVersion=""` і для `resourceVersion="0"` (для зворотної сумісності), а в інших випадках — `false`.
  parameters/shardSelector*:
    eae61a0eb6cb0425:
    - 'Обмежує список обʼєктами, які вибирає вираз селектора шарда на основі CEL. Вираз використовує функцію `shardRange()`, поєднану за допомогою `||` (логічне АБО), щоб указати один або кілька діапазонів хешів:'
    - 'Шляхи полів використовують синтаксис CEL і починаються від кореня обʼєкта (наприклад, `object.metadata.uid`). Вони НЕ використовують формат `fieldSelector` (`metadata.uid`). Наразі підтримуються такі шляхи:'
    - '`object.metadata.uid`'
    - '`object.metadata.namespace`'
    - Дві межі діапазону хешів, hexStart і hexEnd, — це рядкові літерали CEL в одинарних лапках, із префіксом `0x`. hexStart — це нижня межа (включно), а hexEnd — верхня межа (не включно) у просторі хешів (64-бітний FNV-1a). Повний діапазон хешів — `[0x0, 0x10000000000000000)`; його верхня межа, яка не включається, дорівнює 2^64.
    - 'Приклади:'
    - Потребує ввімкненої функціональної можливості `ShardedListAndWatch` (альфа).
  parameters/sinceSeconds*:
    a3c2c25bb2715667:
    - 'За скільки секунд до поточного часу починати показ журналу. Якщо цей момент передує запуску пода, повертаються лише записи від запуску пода. Якщо він у майбутньому, записи не повертаються. Можна вказати лише щось одне: `sinceSeconds` або `sinceTime`.'
  parameters/stderr*:
    25a361f30bc2101a:
    - Якщо `true`, stderr переспрямовується для виклику attach. Стандартно — `true`.
    aca5d16cb7b712f6:
    - Переспрямувати стандартний потік помилок пода для цього виклику.
  parameters/stdin*:
    310099a6f3611ffa:
    - Переспрямувати стандартний потік введення пода для цього виклику. Стандартно — `false`.
    cd0f75de083feca5:
    - Якщо `true`, стандартний потік введення пода переспрямовується для цього виклику. Стандартно — `false`.
  parameters/stdout*:
    0650af3f47862e06:
    - Якщо `true`, stdout переспрямовується для виклику attach. Стандартно — `true`.
    b4bf8cf6561a1331:
    - Переспрямувати стандартний потік виведення пода для цього виклику.
  parameters/stream*:
    454ec440899c6aa0:
    - Визначає, який потік журналу контейнера повернути клієнту. Допустимі значення — `All`, `Stdout` і `Stderr`. Якщо значення не вказано, використовується `All`, і stdout та stderr повертаються впереміш. Якщо вказано `tailLines`, `stream` може мати лише значення nil або `All`.
  parameters/tailLines*:
    55c01f90a783fa44:
    - Якщо задано, це кількість рядків із кінця журналу, які потрібно показати. Якщо не вказано, журнал показується від створення контейнера або від `sinceSeconds` чи `sinceTime`. Якщо вказано `tailLines`, `stream` може мати лише значення nil або `All`.
  parameters/timeoutSeconds*:
    c2eee8b8f9cccd54:
    - Час очікування для виклику отримання списку або спостереження, у секундах. Він обмежує тривалість виклику незалежно від того, чи є активність.
  parameters/timestamps*:
    cd79803bae9f2b90:
    - Якщо `true`, на початку кожного рядка журналу додається позначка часу у форматі RFC3339 або RFC3339Nano. Стандартно — `false`.
  parameters/tty*:
    623bc400d9c0a279:
    - Якщо `true`, для виклику attach виділяється TTY. Значення передається середовищу виконання контейнерів, яке й виділяє TTY на робочому вузлі. Стандартно — `false`.
    fd668b60b04fc319:
    - Якщо `true`, для виклику exec виділяється TTY. Стандартно — `false`.
  parameters/watch*:
    1ed1757234f67c76:
    - Спостерігає за описаними ресурсами й повертає їхні зміни як потік сповіщень. Сповіщення повідомляють про додавання, оновлення та вилучення. Слід також указати `resourceVersion`.
titles:
  API extensions: Розширення API
  API registration: Реєстрація API
  API server internals: Внутрішні ресурси сервера API
  Admission registration: Реєстрація контролю допуску
  Apps: Застосунки
  Authentication: Автентифікація
  Authorization: Авторизація
  Autoscaling: Автомасштабування
  Batch: Пакетні завдання
  Certificates: Сертифікати
  Coordination: Координація
  Core: Основна група
  Dynamic resource allocation: Динамічне виділення ресурсів
  Events: Події
  Flow control: Керування потоками
  Networking: Мережа
  Node: Вузол
  Policy: Політики
  RBAC: RBAC
  Scheduling: Планування
  Service discovery: Виявлення сервісів
  Storage: Сховище
  Storage migration: Міграція сховища
