# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition:
- e975fe509a2854c3 A5A7A5A46: Стовпець виводу, що формується на боці сервера.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/description:
- 272cdaeae67285ed 50: Зрозумілий людині опис цього стовпця.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/format:
- d4d4f8fbb1b43efc 18A3AAA27: Необовʼязкове визначення типу OpenAPI для цього стовпця.
  14af016bb412e74f a69864c4723818ba A100: Формат 'name' застосовується до стовпця з основним ідентифікатором, щоб клієнти знали, де міститься імʼя ресурсу.
  e938db91f521eef8 0bcfd63495efea2b A16AAAA3AAAA51: 'Докладніше: https://github.com/OAI/OpenAPI-Specification/blob/master/versions/2.0.md#data-types.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/jsonPath:
- 9a66c54086fe2eb3 4A12AAAA94: Простий шлях JSON (тобто з нотацією масивів), за яким із кожного власного ресурсу береться значення для цього стовпця.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/name:
- b7c9cfbb16df4682 36: Зрозуміле людині імʼя стовпця.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/priority:
- df04f8c7dbcf6b61 76: Ціле число, що визначає важливість цього стовпця порівняно з іншими.
  04b8be7b55728dc9 5b0fa2e6cdcec146 A38: Менші числа означають вищий пріоритет.
  c3201e59447963e8 2a5b7c36042fb5f9 A78: Стовпцям, які можна пропустити за браку місця, слід задавати значення пріоритету, більше за 0.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/type:
- b0d4271fc1586ffb 8A3AAA27: Визначення типу OpenAPI для цього стовпця.
  fcfa021aaca80111 0bcfd63495efea2b A16AAAA3AAAA51: 'Докладніше: https://github.com/OAI/OpenAPI-Specification/blob/master/versions/2.0.md#data-types.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion:
- 91dd4aeba4a369f8 A5A7A50AA: Описує, як перетворювати власний ресурс (CR) з однієї версії на іншу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion/strategy:
- 93e4d9588f8bdd51 62: Визначає, як власні ресурси перетворюються з однієї версії на іншу.
  bd0841925370f6dd 89bf8485249bf900 A15: 'Дозволені значення:'
- eb968ab3f5a10440 A3A27A54: '`"None"`: перетворювач змінює лише apiVersion і не зачіпає жодного іншого поля власного ресурсу.'
- fbe222f232e82118 A6AAAA49: '`"Webhook"`: для перетворення сервер API викликатиме зовнішній вебхук.'
  a1e321c2ded7e067 45a03024507a706a A41: Для цього варіанта потрібна додаткова інформація.
  33cdac11e908558d d9931ad9058cce2e A23A6A45: Потрібно встановити для spec.preserveUnknownFields значення false і задати spec.conversion.webhook.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion/webhook:
- 8db41a79535198d0 45: Описує, як викликати вебхук перетворення.
  bc3bff3421540d12 dd1c8aad58220df8 A26A6: Обовʼязкове поле, якщо `strategy` має значення `"Webhook"`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition:
- ce930f0138b99195 A5A7A52AAA6: Описує ресурс, який має бути доступним на сервері API.
  00a2ee02fcc30656 3c14d64f57a9c538 A6AAAA30: Імʼя цього обʼєкта МАЄ бути у форматі <.spec.name>.<.spec.group>.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition/spec:
- 3226e70400952a59 48: Описує, якими мають бути ресурси за задумом користувача
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition/status:
- bb215b19eaf6a5ba 34A5A7A9: Фактичний стан обʼєкта CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition:
- 93ea85e04d16f835 A5A7A9A54: Відомості про поточний стан цього пода.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/lastTransitionTime:
- d74744b402ee1116 4A9A57: Час останньої зміни статусу умови.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/message:
- da60ce763f74ce3b 66: Зрозуміле людині повідомлення з подробицями про останню зміну статусу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/reason:
- 99f313d7924c21d1 22A4A39: Унікальна причина останньої зміни статусу умови, записана одним словом у форматі CamelCase.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/status:
- ab91e7c4ec505e4f 31: Статус умови.
  e9191d130e3304ce 7d4832ee497b6327 A4A3A4A6: 'Можливі значення: True, False, Unknown.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/type:
- 76455aad9d2e61c3 27: Тип умови.
  58107dc20437ce54 adf32315c3b24cb6 A11A10A4A10A10: Серед типів — Established, NamesAccepted і Terminating.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList/items:
- fa243165c153a9c5 19A5A7A16: Список окремих обʼєктів CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames:
- e1e2e692efe7ae88 A5A7A9A32A5A7A9: Імена, під якими доступний цей CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/categories:
- 896c8456633401bf 67: Список груп ресурсів, до яких належить цей власний ресурс (наприклад, 'all').
  6baab7d91955736e 1558c5c4590c6a87 A16AAA71: Він публікується в документах виявлення API, і клієнти використовують його для викликів на кшталт `kubectl get all`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/kind:
- c15e1ed59499224b 36: Вид ресурсу, який вказується в серіалізованих даних.
  e149933a83d5c68f 02619b1fd8852333 A11A4A14: Зазвичай його записують у форматі CamelCase в однині.
  68170434f3202c22 11701b79c078b9c2 A58AAA5: Екземпляри власного ресурсу використовуватимуть це значення як атрибут `kind` у викликах API.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/listKind:
- 1ec523646b52a140 4A46: Вид, який вказується в серіалізованому списку таких ресурсів.
  52298d742b5d4df5 7d1d15728fc4a6db A13A3: Стандартно — "`kind`List".
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/plural:
- 95e27a8c94c79055 41: Імʼя в множині, під яким буде доступний ресурс.
  e77a05ac27c3a7bf 2f138deb8e06b450 A53: Власні ресурси доступні за шляхом `/apis/<group>/<version>/.../<plural>`.
  6254e0ce29cee0f5 193cb7ce1328d7f0 A20A5A7A34: Має відповідати імені CustomResourceDefinition (у форматі `<names.plural>.<group>`).
  1ef569ea8f91b6df 2f2022bcb6040fdc A17: Має бути повністю в нижньому регістрі.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/shortNames:
- b5ceec10e9e6596c 5A40AAA77: Короткі імена ресурсу, які публікуються в документах виявлення API і потрібні клієнтам для викликів на кшталт `kubectl get <shortname>`.
  5916c46929fa1ae5 345bc5a53bdc2a83 A19: Мають бути повністю в нижньому регістрі.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/singular:
- 5587436d7f237aba 38: Імʼя ресурсу в однині.
  38461652907e45dc 345bc5a53bdc2a83 A19: Має бути повністю в нижньому регістрі.
  37ca652462f81368 526b530189ab54ca A23: Стандартно — `kind` у нижньому регістрі.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec:
- fa5aae513ec1d228 A5A7A9A46: Описує, яким має бути ресурс за задумом користувача
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/conversion:
- bffcacd4fff86e6a 41AAA: Налаштування перетворення для CRD.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/group:
- d13604fcc55641e9 10AAA31: Група API цього власного ресурсу.
  8cccae16e97b3391 25de0322adfb1281 A40: Власні ресурси доступні за шляхом `/apis/<group>/...`.
  68d095f530c48e06 193cb7ce1328d7f0 A20A5A7A34: Має відповідати імені CustomResourceDefinition (у форматі `<names.plural>.<group>`).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/names:
- 575979c3ba138222 55: Імена власного ресурсу та його виду.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/preserveUnknownFields:
- dbaa32494a56143d 8A6A55A3AAA46: Вказує, що поля обʼєкта, не зазначені в схемі OpenAPI, не слід відкидати під час запису до сховища.
  53f111f779010f5b ee1d363e279f482e 3A64: apiVersion, kind, metadata і відомі поля всередині metadata зберігаються завжди.
  72c40991d2d23d39 2ff8e435b26ac291 A88AAAAA5: Це поле застаріло; натомість задавайте для `x-preserve-unknown-fields` значення true у `spec.versions[*].schema.openAPIV3Schema`.
  812ad9ce1df4eb28 f293c0e9340cb541 A106: 'Докладніше: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#field-pruning.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/scope:
- 49f89921757d46a4 71: 'Область дії власного ресурсу: кластер або простір імен.'
  0ea19e99e337aa2d 963725f8f2d0138e A15A9A9: 'Дозволені значення: `Cluster` і `Namespaced`.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/versions:
- cf31700b4e2ec923 22AAA34: Список усіх версій API цього власного ресурсу.
  8f972cd9ef03c232 32956f7a48465cae A67AAA9: Імена версій визначають, у якому порядку доступні версії перелічено в даних виявлення API.
  4065a1a9448d8736 a618172e1f7eae68 A99: Версії у стилі Kubernetes ("kube-like") стоять перед рештою версій, які впорядковуються лексикографічно.
  999236b7abf66ad7 a8a87d2b289c153b A130: Версія у стилі Kubernetes починається з "v" і числа (основна версія), після яких можуть іти рядок "alpha" або "beta" і ще одне число (додаткова версія).
  06055754f99c47bd 67aea9b95c730c4b A20AA14AA85: Такі версії сортуються спочатку за правилом GA > beta > alpha (де GA — це версія без суфікса на кшталт beta чи alpha), потім за основною версією і, нарешті, за додатковою.
  0df4773bda101461 037250b9ef2d81f9 A64: 'Приклад відсортованого списку версій: v10, v2, v1, v11beta2, v10beta3, v3beta1, v12alpha1, v11alpha2, foo1, foo10.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus:
- 86b9b6ffa46e6a18 A5A7A9A27A5A7A9: Стан обʼєкта CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/acceptedNames:
- cbe547d77e6f00d1 8A55: Імена, які фактично використовуються для виявлення API.
  ab872d5d12d292b0 ed76be470367f9b0 A35: Вони можуть відрізнятися від імен у spec.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/conditions:
- 7aa26e3af3d85822 46A5A7A9: Стан окремих аспектів обʼєкта CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/observedGeneration:
- 8f972a414d611c10 A25AAA10: Покоління, яке зафіксував контролер CRD.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/storedVersions:
- 4a4e28584fc3ac25 6A25A5A29: Усі версії, у яких будь-коли зберігалися обʼєкти CustomResource.
  b61ea8e9516fe06b 13f2a1c71da2a607 A63: Облік цих версій дає змогу переводити збережені в etcd дані на іншу версію.
  38fad3168bc869de 4e0b3042b08938b0 A154: Це поле можна змінювати, щоб контролер міграції міг завершити перехід на іншу версію (переконавшись, що у сховищі не залишилося старих обʼєктів), а потім вилучити решту версій із цього списку.
  82aac02f6ededeb0 130132ced2b185a4 A62: Версії не можна вилучати зі `spec.versions`, доки вони є в цьому списку.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion:
- 13a8282b7720e160 A5A7A9A26AAA: Версія CRD.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/additionalPrinterColumns:
- daee0637933e309f 10A6A42A10: Додаткові стовпці, що повертаються у виводі Table.
  8bca54349717d73e 3e3483b48636214c A87: 'Докладніше: https://kubernetes.io/docs/reference/using-api/api-concepts/#receiving-resources-as-tables.'
  5e8231ace700e53a c35670706698b03f A76: Якщо стовпців не вказано, використовується один стовпець, що показує вік власного ресурсу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/deprecated:
- 8316420bc3bd1c39 49AAA12: Вказує, що ця версія API власного ресурсу застаріла.
  6d4cc8ade294f704 00c9bc05b07d5129 A12AAA61: Якщо true, у відповідь на запити API до цієї версії сервер додає заголовок із попередженням.
  2593af90ed2448a5 091922e67c5d0453 A14: Стандартно — false.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/deprecationWarning:
- 410c21ec9401cd47 11A42AAA7: Перевизначає стандартне попередження, що повертається клієнтам API.
  5ee2ad1305292726 608e0de91b76f369 A31: Можна задавати лише тоді, коли `deprecated` має значення true.
  33ac7d23972d485d 28968d19c803c254 A124: Стандартне попередження повідомляє, що ця версія застаріла, і рекомендує найновішу доступну версію з таким самим або вищим рівнем стабільності, якщо вона є.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/name:
- 7fa6cb50b2640dcd 31: Імʼя версії, наприклад “v1”, “v2beta1” тощо.
  b27cfffe2cfbb24d b89a09172d224722 A74: Власні ресурси доступні в цій версії за шляхом `/apis/<group>/<version>/...`, якщо `served` має значення true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/schema:
- 9281b7e204f20d9f 93: Схема, за якою система перевіряє власний ресурс цієї версії, відкидає невідомі поля й підставляє стандартні значення.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/selectableFields:
- e56c54167482e98f 10A56: Шляхи до полів, які можна використовувати в селекторах полів.
  0e650a606b246255 a972666a1fe4fc37 A35: Дозволено щонайбільше 8 таких полів.
  8d891c2df7337255 e1c179bd32887dcc A71: Див. https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/served:
- d028d29b875ab42c 59AAAAAAA1: Прапорець, що вмикає або вимикає доступ до цієї версії через REST API
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/storage:
- ca2fbd3171b96175 77: Вказує, що власні ресурси слід зберігати у сховищі саме в цій версії.
  8e3c684420a06699 54cafed43bbace37 A42: Має бути рівно одна версія зі storage=true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/subresources:
- e11eed82ae30a656 76: Підресурси цієї версії власного ресурсу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale:
- c6bb51d38cc1a9d8 A5A7A10A43A5A8: Визначає, як надавати підресурс scale для обʼєктів CustomResource.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/labelSelectorPath:
- e2682a3a83f73857 5A7A13AAAA44A18A3AAAA38A6AAAAA20A18A9A2A9A20AAAA96A108A121: 'Шлях JSON у власному ресурсі, що відповідає полю `status.selector` обʼєкта Scale. Дозволено лише шляхи JSON без нотації масивів. Має бути шляхом JSON у межах `.status` або `.spec`. Цей шлях потрібно задати, щоб ресурс працював із HorizontalPodAutoscaler. Поле, на яке вказує цей шлях JSON, має бути рядком (а не складною структурою селектора) із серіалізованим селектором міток. Докладніше: https://kubernetes.io/docs/tasks/access-kubernetes-api/custom-resources/custom-resource-definitions#scale-subresource. Якщо у власному ресурсі за вказаним шляхом немає значення, значенням `status.selector` у підресурсі `/scale` стандартно буде порожній рядок.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/specReplicasPath:
- 8a32cbda44bad7ac 4A7A13AAAA44A16: Шлях JSON у власному ресурсі, що відповідає полю `spec.replicas` обʼєкта Scale.
  bdeabaf4f6a419f1 6daa87f04ee88132 A3AAAA38: Дозволено лише шляхи JSON без нотації масивів.
  38d65effa7d1d9c2 2b7182f09f8a7c77 A6AAAAA12: Має бути шляхом JSON у межах `.spec`.
  d03a35e138ed441b 378914490d4d814d A89AAA: Якщо у власному ресурсі за вказаним шляхом немає значення, підресурс `/scale` повертатиме помилку у відповідь на запит GET.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/statusReplicasPath:
- 1e547997fb585ed0 6A7A13AAAA44A18: Шлях JSON у власному ресурсі, що відповідає полю `status.replicas` обʼєкта Scale.
  15358954a3054c69 6daa87f04ee88132 A3AAAA38: Дозволено лише шляхи JSON без нотації масивів.
  689f1d45d9309c2c a4b41bee1931419f A6AAAAA14: Має бути шляхом JSON у межах `.status`.
  cd89bc387e9b1640 91efa704116fcc74 A107: Якщо у власному ресурсі за вказаним шляхом немає значення, значенням `status.replicas` у підресурсі `/scale` стандартно буде 0.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceStatus:
- 7a5deb80a33ab57e A5A7A10A45A5A8: Визначає, як надавати підресурс status для обʼєктів CustomResource.
  ef012cb938b54499 2398c472b8ab6a0b A29AAAA13A5A7: Статус міститься в CustomResource за шляхом JSON `.status`.
  054088e35283c94e 71fc5ec57ff346cd A51AAA102AAAAAAAAAAAA57: 'Якщо задано: * для власного ресурсу надається підресурс /status * запити PUT до підресурсу /status приймають обʼєкт власного ресурсу та ігнорують зміни в усьому, крім розділу status * запити PUT/POST/PATCH до власного ресурсу ігнорують зміни в розділі status'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources:
- 8b1e8fb25f8676df A5A7A50A5A8: Визначає підресурси status і scale для обʼєктів CustomResource.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources/scale:
- 6c842e3b4e4406a6 84A10: Вказує, що для власного ресурсу слід надавати підресурс `/scale`, який повертає обʼєкт Scale з `autoscaling/v1`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources/status:
- 20a0abe8d11eb55d 61: Вказує, що для власного ресурсу слід надавати підресурс `/status`.
  fb292b81efe2be3b 87534d1e6109fa03 A10: 'Якщо ввімкнено:'
- 5817933253ea320c 83: у запитах до основної точки доступу власного ресурсу зміни в розділі `status` обʼєкта ігноруються.
- 905a84787c7157ae 102: у запитах до підресурсу `/status` власного ресурсу ігноруються всі зміни поза розділом `status` обʼєкта.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation:
- 98ea3ca17c5ea128 A5A7A38A5A8: Список методів перевірки для обʼєктів CustomResource.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation/openAPIV3Schema:
- d1dbb22ad5e22e5c 4AAAAA10A3AAA35: Схема OpenAPI v3, за якою система перевіряє обʼєкти й відкидає невідомі поля.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ExternalDocumentation:
- 6afadc53903d334f A7A71: Дає змогу послатися на зовнішній ресурс із розширеною документацією.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON:
- 65841815518eac52 AAAA18AAAA5: Будь-яке допустиме значення JSON.
  1226eaaef86a1c9b 81454e90f2e52100 A72: 'Підтримуються такі типи: bool, int64, float64, string, []interface{}, map[string]interface{} і nil.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps:
- 9eb4fdcadd4e05a2 AAAAA5A7AAAAA14A12A21: Схема JSON, що відповідає специфікації Draft 4 (http://json-schema.org/).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/default:
- 37a7717ffcd289a3 46: Стандартне значення для незаданих полів обʼєкта.
  f062c0834ee6919e cba5ff9ae7dea8d7 A31A5A7A20: Встановлення стандартних значень — це бета-функція, яку вмикає функціональна можливість CustomResourceDefaulting.
  75942dced2243dbd b1dc3f10e1e87bf2 A29A6A14: Для неї потрібно, щоб поле spec.preserveUnknownFields мало значення false.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/format:
- 8d0734cd2eabe79b 10A3AAA13: Рядок формату OpenAPI v3.
  83a123a4341d28f8 bd60001f29ee702e A23: Невідомі формати ігноруються.
  1328a48043a25e7a 7f61ccc0a1bced31 A30: 'Перевіряються такі формати:'
- 4369a49971ba6e4f 23AA22: 'bsonobjectid: ідентифікатор обʼєкта bson, тобто шістнадцятковий рядок із 24 символів'
- 3a926f8603f0a790 5AAA10A11A4A6AAA: 'uri: URI у форматі, який приймає net/url.ParseRequestURI у Golang'
- 83f64e2b47e8358c 29A12A4A6: 'email: адреса електронної пошти у форматі, який приймає net/mail.ParseAddress у Golang'
- 9b9892afbc13b6fa 33A26AAA7AAA: 'hostname: допустиме імʼя хоста в інтернеті згідно з RFC 1034, розділ 3.1 [RFC1034].'
- c5f252463830e411 5AA1AA10A8A4AA: 'ipv4: адреса IPv4 у форматі, який приймає net.ParseIP у Golang'
- f114095a0e1678e2 5AA1AA10A8A4AA: 'ipv6: адреса IPv6 у форматі, який приймає net.ParseIP у Golang'
- 88fa992690f17e64 5AAAA10A8A4AAAA: 'cidr: CIDR у форматі, який приймає net.ParseCIDR у Golang'
- 54d9bae1faff19eb 4AAA17A8A4AAA: 'mac: MAC-адреса у форматі, який приймає net.ParseMAC у Golang'
- a02f340232ea9bfa 6AAAA47: 'uuid: UUID (дозволено великі літери), що відповідає регулярному виразу (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$'
- 0e735f2cedcd4337 6AAAA47: 'uuid3: UUID3 (дозволено великі літери), що відповідає регулярному виразу (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?3[0-9a-f]{3}-?[0-9a-f]{4}-?[0-9a-f]{12}$'
- f084f935f39faf45 6AAAA49: 'uuid4: UUID4 (дозволено великі літери), що відповідає регулярному виразу (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?4[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$'
- 8f2f11545089fa05 6AAAA49: 'uuid5: UUID5 (дозволено великі літери), що відповідає регулярному виразу (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?5[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$'
- 37cae2d1e100ae38 6AAAA2AAAA18: 'isbn: рядок із номером ISBN10 або ISBN13, як-от "0321751043" або "978-0321751041"'
- 2c88c10891d592e1 6AAAA16: 'isbn10: рядок із номером ISBN10, як-от "0321751043"'
- b62c489a06dd5894 6AAAA16: 'isbn13: рядок із номером ISBN13, як-от "978-0321751041"'
- f2b31fdc7d8184d4 78: 'creditcard: номер кредитної картки, що відповідає регулярному виразу ^(?:4[0-9]{12}(?:[0-9]{3})?|5[1-5][0-9]{14}|6(?:011|5[0-9][0-9])[0-9]{12}|3[47][0-9]{13}|3(?:0[0-5]|[68][0-9])[0-9]{11}|(?:2131|1800|35\\d{3})\\d{11})$ (між цифрами можуть бути будь-які нецифрові символи)'
- 53e74fb3d7d3bd36 4AA40: 'ssn: номер соціального страхування США, що відповідає регулярному виразу ^\\d{3}[- ]?\\d{2}[- ]?\\d{4}$'
- 299a3e9271010991 34AAAAAA19AA2AA: 'hexcolor: шістнадцятковий код кольору, як-от "#FFFFFF", що відповідає регулярному виразу ^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$'
- a6bba3c8fdb9a559 10AAA23: 'rgbcolor: код кольору RGB у вигляді rgb, як-от "rgb(255,255,2559"'
- e133f5e084627a0c 25: 'byte: двійкові дані в кодуванні base64'
- 8dce2c93ce26978f 23: 'password: будь-який рядок'
- c14051db69168b2f 40AAA: 'date: рядок дати, як-от "2006-01-02", згідно з визначенням full-date у RFC3339'
- 0ca03bbd3f6f773c 39A9A4A23A18: 'duration: рядок тривалості, як-от "22 ns", який приймає time.ParseDuration у Golang або який сумісний із форматом тривалості Scala'
- 3b6964b5c78bda37 27AA21AAA: 'datetime: рядок дати й часу, як-от "2014-12-15T19:30:20.000Z", згідно з визначенням date-time у RFC3339.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-embedded-resource:
- 9113ebcb55c65236 58A16A9A3A6A5A3: Вказує, що значення є вбудованим обʼєктом Kubernetes runtime.Object з TypeMeta і ObjectMeta.
  5fb504deaa5693ee 0b4a9038ec071716 A18: Тип має бути object.
  af1812bf923bc226 17da9871f2f249b4 A44: На вбудований обʼєкт можна накласти додаткові обмеження.
  0a253c481cde6578 559f8b45d154f5e8 7A42: kind, apiVersion і metadata перевіряються автоматично.
  2ff52cf7fc48b5cb e3faf442e153bf89 105A14: x-kubernetes-preserve-unknown-fields може мати значення true, але це не обовʼязково, якщо обʼєкт описано повністю (за винятком kind, apiVersion, metadata).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-int-or-string:
- e3bfbd8b87a533c0 70: Вказує, що це значення є або цілим числом, або рядком.
  45d00b6f534af439 f4d22f305dfa1326 A50A48: 'Якщо true, поле type може бути порожнім, а всередині anyOf його можна вказувати за одним із таких шаблонів:'
- f63f548b5146b8c8 3A1: 'anyOf:'
- 3d6f29492f10eef2 11: 'type: integer'
- fa248ef0e70c38aa 10: 'type: string'
- 0deafe970f3ef84c 3A1: 'allOf:'
- 8c2412daed2c6e3c 10: '... нуль або більше'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-list-map-keys:
- 216f5ecdb5274a8d 108: Для масиву, у якого x-kubernetes-list-type має значення `map`, задає ключі, що слугують індексом мапи.
- 5c7c381755494b16 A6AAAA64: Цей тег ДОЗВОЛЕНО використовувати лише для списків, у яких розширення "x-kubernetes-list-type" має значення "map".
  9e075c0aa534615c 26972649c57bd45e A99: Крім того, у цьому атрибуті потрібно вказувати поля дочірньої структури, що мають скалярний тип (вкладеність не підтримується).
- dac3d2863c0494a5 A108: Щоб вказані властивості гарантовано були в усіх елементах списку, вони повинні або бути обовʼязковими, або мати стандартне значення.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-list-type:
- b82f6a5a4fa11568 63: Уточнює топологію масиву.
  fee152cf2e7de482 bf7a731c46b08fe3 A57: 'Це розширення дозволено використовувати лише для списків, і воно може мати одне з 3 значень:'
- 160b9a61d63a623b 48: '`atomic`: список розглядається як єдине ціле, подібно до скаляра.'
  327d885cfaf23800 8e9b21fa331bf244 A43: Під час оновлення атомарні списки замінюються повністю.
  dc72cd23e46218b4 7e79d88108ab266b A48: Це розширення можна використовувати для списків будь-якого типу (структур, скалярів тощо).
- f48e2950578caa91 3A55: '`set`: множини — це списки, які не повинні містити кількох елементів з однаковим значенням.'
  78a520b8dac32fad eb4c4868b81ba83e A95: Кожне значення має бути скаляром, обʼєктом, у якого x-kubernetes-map-type має значення `atomic`, або масивом, у якого x-kubernetes-list-type має значення `atomic`.
- 9c0dfab63570d73b 3A73: '`map`: ці списки схожі на мапи тим, що їхні елементи ідентифікуються за ключем, а не за індексом.'
  8e0f7c44db5a1c02 a9c1c70f94477ec0 A24: Під час злиття порядок зберігається.
  74e7bb597ea86c9a c9babc4e9abc90cd A53: Тег map дозволено використовувати лише для списку з елементами типу object.
- c3e32e6ce6ac0f90 A24: Стандартно для масивів — atomic.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-map-type:
- c38ba4f4aeca3aff 63: Уточнює топологію обʼєкта.
  edb76448d4d7a4d1 b946b2b541ed916e A66: 'Це розширення дозволено використовувати лише тоді, коли тип — object, і воно може мати одне з 2 значень:'
- eb0813d787cc6b7f 8A114: '`granular`: це справжні мапи (пари «ключ — значення»), у яких усі поля незалежні одне від одного (кожне з них може змінювати окремий виконавець).'
  3cb7a0c4da170288 3f3f4256620c493d A34: Це стандартна поведінка для всіх мап.
- 160b9a61d63a623b 48: '`atomic`: список розглядається як єдине ціле, подібно до скаляра.'
  f42d431ccada9205 3b91853a903fb1a9 A42: Під час оновлення атомарні мапи замінюються повністю.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-preserve-unknown-fields:
- 13c2233203002976 40AAA76: Не дає серверу API на етапі декодування відкидати поля, не зазначені в схемі перевірки.
  23fc2c526aea60c5 370b6ee13f55ff87 A96A32: Діє рекурсивно, але якщо в схемі вказано вкладені properties або additionalProperties, поля знову відкидаються як зазвичай.
  7b6d8901a440be22 8b704bbdc9fc2da0 A29: Може або мати значення true, або бути незаданим.
  bb3bf84966e2f551 37c9f4960a9268f1 A15: Значення false заборонено.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-validations:
- 0c82f55aa8e9c497 65AAA18: Список правил перевірки, написаних мовою виразів CEL.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray:
- a30cecd104281da1 AAAAA5A4A1A36AAAAA5A15AAAAA5A4: Значення, яке може бути або JSONSchemaProps, або масивом JSONSchemaProps.
  999ff109902af50f 010415597c3f56a0 A33: Потрібне переважно для серіалізації.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool:
- 2cce5916d43cf621 AAAAA5A4A1A13AAAAA5A19: Містить JSONSchemaProps або логічне значення.
  8c717aea6be27c21 13546b88e9f4dd85 A34: Для логічної властивості стандартно — true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray:
- eebbcb96c9d5d251 AAAAA5A4A1A5A15AAAAA5A18: Містить JSONSchemaProps або масив рядків.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.SelectableField:
- b2a4062bc6d5fb63 A9A16AAAA43: Шлях JSON до поля, яке можна використовувати в селекторах полів.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.SelectableField/jsonPath:
- b00ccb20b5c2fd74 4A12AAAA73: Простий шлях JSON, за яким із кожного власного ресурсу береться значення для селектора полів.
  8ac15b636f8beb67 6daa87f04ee88132 A3AAAA38: Дозволено лише шляхи JSON без нотації масивів.
  8fe68e861a8fda09 2221db5a13069586 A44: Шлях має вказувати на поле типу string, boolean або integer.
  63c020736f18dc39 bff852e49f28c10f A49: Дозволено типи зі значеннями enum і рядки із заданим форматом.
  9206ddacc8e589c7 82855c430df2e693 A5A40A27: Якщо jsonPath посилається на поле, якого немає в ресурсі, результатом буде порожній рядок.
  4ed89c872ac5cb35 8953fa4cbd74da13 A26: Шлях не повинен вказувати на поля метаданих.
  23155879b1c87bb5 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/path:
- 602c9bace0608f6f 16AAA36: Необовʼязковий шлях URL, за яким викликатиметься вебхук.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/port:
- 42235ad1d2731b10 59: Необовʼязковий порт сервісу, через який викликатиметься вебхук.
  adab6d387cf130c4 aaf2e0f89173d9d6 37: '`port` має бути допустимим номером порту (1-65535 включно).'
  cca9076c4270f742 7426bf73fdcbf423 A33: Стандартно — 443 задля зворотної сумісності.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule:
- 64a98f8f7a639960 A9A39AAA18: Правило перевірки, написане мовою виразів CEL.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/fieldPath:
- 67f73da32e638987 5A55A16AAAA173A10A19A5A60A36A3A31A56A6AAAAA12A65A32A51A57A11A19A6: 'Шлях до поля, який повертається, якщо перевірку не пройдено. Це має бути шлях JSON (тобто з нотацією масивів) до наявного поля, заданий відносно того місця у схемі, де розташовано це розширення x-kubernetes-validations. Наприклад, коли перевірка стосується певного атрибута `foo` у мапі `testMap`, для fieldPath можна задати `.testMap.foo`. Якщо перевірка вимагає, щоб два списки мали унікальні атрибути, у fieldPath можна вказати будь-який із цих списків, наприклад `.testList`. Числові індекси списків не підтримуються. Наразі для посилання на наявне поле підтримується оператор доступу до дочірнього елемента. Докладніше: [Підтримка JSONPath у Kubernetes](https://kubernetes.io/docs/reference/kubectl/jsonpath/). Числові індекси масивів не підтримуються. Щоб послатися на поле, імʼя якого містить спеціальні символи, використовуйте `[''specialName'']`. Наприклад, для атрибута `foo.34$` у списку `testList` у fieldPath можна вказати `.testList[''foo.34$'']`'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/message:
- 221eae524ce23957 A54: Повідомлення, яке показується, якщо перевірку не пройдено.
  8083e0ca146f7146 1c8c3f05cd595d82 A24A21: Повідомлення обовʼязкове, якщо Rule містить розриви рядків.
  70d1cae23bef4b3d 42d65804c14147f3 A33: Повідомлення не повинно містити розривів рядків.
  9faa5ff4ec366e16 ea73f8e2466190ed A28A3: 'Якщо не задано, повідомлення має вигляд "failed rule: {Rule}".'
  c311913ae140c1e4 05efd7a5aa63bbba 9AAA27: Наприклад, "must be a URL with the host matching spec.host"
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/messageExpression:
- 5410f520fbccaf1d A6A18AAA83: Вираз CEL, результат якого повертається як повідомлення про невдалу перевірку, коли це правило порушено.
  84a9d92db016d554 9e8a7fd0b01ed176 A11A55: Оскільки messageExpression слугує повідомленням про помилку, його результатом має бути рядок.
  4d6f12603c2242a1 4c0c312adba30761 A22A37A36: Якщо в правилі є і message, і messageExpression, то в разі невдалої перевірки буде використано messageExpression.
  92be595bc6cc19d6 22ae0646e339a9c0 A8A108A23: Якщо під час виконання messageExpression виникає помилка, вона записується в журнал, а повідомлення про невдалу перевірку формується так, ніби поле messageExpression не задано.
  7c5d1780d54e319e 2a6569283260c268 A8A148A44A82: Якщо результат messageExpression порожній, складається лише з пробілів або містить розриви рядків, повідомлення також формується так, ніби поле messageExpression не задано, а в журнал записується, що вираз повернув такий результат.
  76b0dcfaa4d24bdf eb46b6c1c7c2db41 7A80: messageExpression має доступ до тих самих змінних, що й правило; єдина відмінність — тип результату.
  f4c08695941dda16 aa22eed48012c7f6 A37: 'Приклад: "x must be less than max ("+string(self.max)+")"'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/optionalOldSelf:
- 0e0b0500e2eb3e08 8A2A107: Вмикає обчислення правила переходу навіть тоді, коли обʼєкт тільки створюється або в старому обʼєкті немає значення.
- f81d09ee071904ba A13A10AAA24A55: Якщо ввімкнено, `oldSelf` матиме тип CEL optional і дорівнюватиме `None`, коли старого значення немає або обʼєкт тільки створюється.
- 9202add97564e5d4 A26A11A6A36A8: Перевірити наявність oldSelf можна за допомогою `oldSelf.hasValue()`, а після цього отримати значення через `oldSelf.value()`.
  36f4e59dfc5abbff 66d3069ee611d246 A7AAA16A66A7A4: 'Докладніше — у документації CEL про типи Optional: https://pkg.go.dev/github.com/google/cel-go/cel#OptionalTypes'
- f8b7445facabfdb7 A19A15: Не можна задавати, якщо `oldSelf` не використовується в `rule`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/reason:
- 0ba4eeda266e2f78 113: Машиночитана причина невдалої перевірки, яку отримує клієнт, якщо запит порушує це правило.
  b823511f13fbaab6 4400e3b6a1de2853 A2AAAA88: Код статусу HTTP, що повертається клієнту, відповідатиме причині першого порушеного правила перевірки.
  06026734bcdf31ae 3c12f8374df92e92 A30A4A4A6A4A4A8A4A4A7A4A4A8: 'Наразі підтримуються такі причини: "FieldValueInvalid", "FieldValueForbidden", "FieldValueRequired", "FieldValueDuplicate".'
  553df4327d7fae69 913e36fc0d5cab6d A19A4A4A6: Якщо не задано, стандартно використовується "FieldValueInvalid".
  d36149135476606f 8ff20cf27897bc94 A97A4A4A6: Читаючи це значення, клієнти повинні приймати всі причини, які буде додано в майбутньому, а невідомі причини слід трактувати як FieldValueInvalid.
- c00a86ec9c5bdd40 56AA1: повідомляє про збіг значень, які мають бути унікальними (наприклад, унікальних ідентифікаторів).
- 5ffd1991c416e124 149: повідомляє про правильно відформатовані значення, прийнятні за певних умов, але не дозволені за поточних (наприклад, через політику безпеки).
- bca884627b9e849f 65: повідомляє про некоректні значення (наприклад, значення не відповідає регулярному виразу, задовге або виходить за допустимі межі).
- f7e1810f08b505a0 83: повідомляє про відсутність обовʼязкових значень (наприклад, про порожні рядки, значення null або порожні масиви).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/rule:
- 8dac18f52500d26f A48AAA30A2A71A19AAA33A6: 'Вираз, що обчислюється засобами CEL. Див. https://github.com/google/cel-spec. Область дії правила — те місце у схемі, де розташовано розширення x-kubernetes-validations. Змінна `self` у виразі CEL містить значення з цієї області дії. Приклад:'
- 00ab567806945f6e A82A6: 'Правило, область дії якого — корінь ресурсу з підресурсом status: {"rule": "self.status.actual <= self.spec.maxDesired"}'
- e11049ff45b5c6b2 A4A142: Якщо область дії правила — обʼєкт із властивостями, до його доступних властивостей можна звертатися через `self.field`, а наявність поля можна перевірити через `has(self.field)`.
  d338bd23188918ec a1039eb31cd12d53 A41AAA11: Поля зі значенням null у виразах CEL вважаються відсутніми.
  dc896c76cd282d97 003d7537a8414c40 A4A35A54A34A45AAA31: Якщо область дії правила — обʼєкт з additionalProperties (тобто мапа), значення мапи доступні через `self[mapKey]`, наявність ключа в мапі можна перевірити через `mapKey in self`, а всі записи мапи доступні через макроси й функції CEL, як-от `self.all(...)`.
  7678cdd4bba0589d 502f38e574db9ebd A4A89: Якщо область дії правила — масив, елементи масиву доступні через `self[i]`, а також через макроси й функції.
  2e59319952df48b9 7a38708cc6a055c4 A4A47: Якщо область дії правила — скаляр, `self` містить скалярне значення.
  694230178739a5d4 c590b3c924c35c2f A7: 'Приклади:'
- 8d423fe3aeef810e A42A13: 'Правило, область дії якого — мапа обʼєктів: {"rule": "self.components[''Widget''].priority < 10"}'
- b6598191b7bd5045 A58: 'Правило, область дії якого — список цілих чисел: {"rule": "self.values.all(value, value >= 0 && value < 100)"}'
- 2afa73003a3f4442 A37A7: 'Правило, область дії якого — рядкове значення: {"rule": "self.startsWith(''kube'')"}'
- 2f93c3836ae8d3da A5A41A97: '`apiVersion`, `kind`, `metadata.name` і `metadata.generateName` завжди доступні з кореня обʼєкта та з будь-яких обʼєктів з анотацією x-kubernetes-embedded-resource.'
  ee0758325e8e5984 e8f16daf75a74d0d A37: Інші властивості метаданих недоступні.
- 61db5dd872c70a08 A88AAA11: Невідомі дані, збережені у власних ресурсах завдяки x-kubernetes-preserve-unknown-fields, недоступні у виразах CEL.
  1770df48efa0d0fb 169dd42cf272d330 A11: 'До них належать:'
- 19cc8b2b3b70f484 A84: Значення невідомих полів, збережені завдяки схемам обʼєктів з x-kubernetes-preserve-unknown-fields.
- ac9844a31eddc099 A54: Властивості обʼєкта, описані схемою, що має «невідомий тип».
  04497821aad87d1f 7426bca8a21ab29c A34: '«Невідомий тип» рекурсивно визначається так:'
- 8e9493f54df799d3 A60: Схема без типу, у якій x-kubernetes-preserve-unknown-fields має значення true
- 890bcedc13ce9ce3 A42: Масив, у якого схема items має «невідомий тип»
- 9f2786b20ab1671e A25A32: Обʼєкт, у якого схема additionalProperties має «невідомий тип»
- 1bdc5a91f88e57c5 A52: 'Правило, що звертається до властивості з імʼям "namespace": {"rule": "self.__namespace__ > 0"}'
- 6da5c0a8240b8d15 A48: 'Правило, що звертається до властивості з імʼям "x-prop": {"rule": "self.x__dash__prop > 0"}'
- 8278f1a692daf15a A59: 'Правило, що звертається до властивості з імʼям "redact__d": {"rule": "self.redact__underscores__d > 0"}'
- 7c9d82c9ac362f22 A69: Під час порівняння масивів, у яких x-kubernetes-list-type має значення 'set' або 'map', порядок елементів ігнорується, тобто [1, 2] == [2, 1].
  c624a99b650af335 2485811c4016b5b5 A71: 'Конкатенація масивів з x-kubernetes-list-type залежить від типу списку:'
- e0a4372bc347002e A21A40: Якщо `rule` використовує змінну `oldSelf`, воно автоматично вважається правилом переходу (`transition rule`).
- 5431f3e386075ec6 A14A30: Стандартно змінна `oldSelf` має той самий тип, що й `self`.
  932dba8572f72f82 9d708ea4314a7374 A11A2A15A14AAA45: Коли `optionalOldSelf` має значення true, змінна `oldSelf` має тип CEL optional, а її метод value() повертає значення того самого типу, що й `self`.
  7690b7e5dfec2899 6e9b6fccba8ed305 A32A2A18: Докладніше — в описі поля `optionalOldSelf`.
- b1b6cfe345892e9d A39AAAAAA48: Стандартно правила переходу застосовуються лише до запитів UPDATE і пропускаються, якщо старого значення не вдалося знайти.
  01a662592887e4a2 ada8a7ef9de29669 A67A2A9: Щоб правило переходу обчислювалося завжди, можна задати для `optionalOldSelf` значення true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig:
- 7ba6702c01f72af0 A6A5A34AAA24: Відомості, потрібні для встановлення зʼєднання TLS із вебхуком.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/service:
- b9ac3533a0514993 45: Посилання на сервіс цього вебхука.
  4cd6776305d84528 e25e3939d906ab95 A32: Потрібно вказати або service, або url.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion:
- 1b17bf8fd714537f A6A45: Описує, як викликати вебхук перетворення
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion/clientConfig:
- 7deeecf3ab2c3d5c 6A56A6: Описує, як викликати вебхук, якщо вибрано стратегію `Webhook`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion/conversionReviewVersions:
- 5e1d4cd237556997 10A5A33A9A16A13: Список версій `ConversionReview`, які очікує отримати вебхук, у порядку пріоритету.
  35b5808b014664df 73d3cfa1fe19e357 A2AAA52: Сервер API використає першу підтримувану версію зі списку.
  9b130a4efc8454d5 c9876b037cbd4c0a A51AAA44: Якщо сервер API не підтримує жодної версії з цього списку, перетворення власного ресурсу завершиться помилкою.
  c7c03c24fb23ec7d 9de17504df475870 A11A81AAAA30: Якщо у збереженій конфігурації вебхука вказано дозволені версії, але жодна з них не відома серверу API, виклики вебхука завершуватимуться помилкою.
