# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition:
- e975fe509a2854c3 A5A7A5A46: CustomResourceColumnDefinition задає стовпець для виводу, що формується на боці сервера.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/description:
- 272cdaeae67285ed 50: description — це зрозумілий людині опис цього стовпця.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/format:
- d4d4f8fbb1b43efc 18A3AAA27: format — це необовʼязкове визначення типу OpenAPI для цього стовпця.
  14af016bb412e74f a69864c4723818ba A100: Формат 'name' застосовується до стовпця основного ідентифікатора, щоб допомогти клієнтам визначити, що цей стовпець містить імʼя ресурсу.
  e938db91f521eef8 0bcfd63495efea2b A16AAAA3AAAA51: Див. https://github.com/OAI/OpenAPI-Specification/blob/master/versions/2.0.md#data-types — там наведено подробиці.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/jsonPath:
- 9a66c54086fe2eb3 4A12AAAA94: jsonPath — це простий шлях JSON (тобто з нотацією масивів), який обчислюється для кожного власного ресурсу, щоб отримати значення цього стовпця.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/name:
- b7c9cfbb16df4682 36: name — це зрозуміле людині імʼя стовпця.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/priority:
- df04f8c7dbcf6b61 76: priority — це ціле число, що визначає відносну важливість цього стовпця порівняно з іншими.
  04b8be7b55728dc9 5b0fa2e6cdcec146 A38: Менші числа означають вищий пріоритет.
  c3201e59447963e8 2a5b7c36042fb5f9 A78: Стовпцям, які можна пропустити за браку місця, слід задавати значення пріоритету, більше за 0.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/type:
- b0d4271fc1586ffb 8A3AAA27: type — це визначення типу OpenAPI для цього стовпця.
  fcfa021aaca80111 0bcfd63495efea2b A16AAAA3AAAA51: Див. https://github.com/OAI/OpenAPI-Specification/blob/master/versions/2.0.md#data-types — там наведено подробиці.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion:
- 91dd4aeba4a369f8 A5A7A50AA: CustomResourceConversion описує, як перетворювати різні версії власного ресурсу (CR).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion/strategy:
- 93e4d9588f8bdd51 62: strategy визначає, як власні ресурси перетворюються з однієї версії на іншу.
  bd0841925370f6dd 89bf8485249bf900 A15: 'Дозволені значення:'
- eb968ab3f5a10440 A3A27A54: '`"None"`: перетворювач змінює лише apiVersion і не зачіпає жодного іншого поля власного ресурсу.'
- fbe222f232e82118 A6AAAA49: '`"Webhook"`: для перетворення сервер API викликатиме зовнішній вебхук.'
  a1e321c2ded7e067 45a03024507a706a A41: Для цього варіанта потрібна додаткова інформація.
  33cdac11e908558d d9931ad9058cce2e A23A6A45: Він вимагає, щоб spec.preserveUnknownFields мало значення false, а spec.conversion.webhook було задано.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion/webhook:
- 8db41a79535198d0 45: webhook описує, як викликати вебхук перетворення.
  bc3bff3421540d12 dd1c8aad58220df8 A26A6: Обовʼязкове, коли `strategy` має значення `"Webhook"`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition:
- ce930f0138b99195 A5A7A52AAA6: CustomResourceDefinition представляє ресурс, який має надаватися на сервері API.
  00a2ee02fcc30656 3c14d64f57a9c538 A6AAAA30: Його імʼя МАЄ бути у форматі <.spec.name>.<.spec.group>.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition/spec:
- 3226e70400952a59 48: spec описує, який вигляд, за задумом користувача, повинні мати ресурси
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition/status:
- bb215b19eaf6a5ba 34A5A7A9: status вказує фактичний стан CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition:
- 93ea85e04d16f835 A5A7A9A54: CustomResourceDefinitionCondition містить докладні відомості про поточний стан цього пода.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/lastTransitionTime:
- d74744b402ee1116 4A9A57: lastTransitionTime — час, коли стан востаннє перейшов від одного значення до іншого.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/message:
- da60ce763f74ce3b 66: message — це зрозуміле людині повідомлення з подробицями про останній перехід.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/reason:
- 99f313d7924c21d1 22A4A39: reason — це унікальна причина останнього переходу стану, записана одним словом у форматі CamelCase.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/status:
- ab91e7c4ec505e4f 31: status — це значення стану.
  e9191d130e3304ce 7d4832ee497b6327 A4A3A4A6: Може бути True, False, Unknown.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/type:
- 76455aad9d2e61c3 27: type — це тип стану.
  58107dc20437ce54 adf32315c3b24cb6 A11A10A4A10A10: Серед типів — Established, NamesAccepted і Terminating.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList/items:
- fa243165c153a9c5 19A5A7A16: items перелічує окремі обʼєкти CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames:
- e1e2e692efe7ae88 A5A7A9A32A5A7A9: CustomResourceDefinitionNames вказує імена, під якими надається цей CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/categories:
- 896c8456633401bf 67: categories — це список груп ресурсів, до яких належить цей власний ресурс (наприклад, 'all').
  6baab7d91955736e 1558c5c4590c6a87 A16AAA71: Він публікується в документах виявлення API, і клієнти використовують його для підтримки викликів на кшталт `kubectl get all`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/kind:
- c15e1ed59499224b 36: kind — це серіалізований вид ресурсу.
  e149933a83d5c68f 02619b1fd8852333 A11A4A14: Зазвичай його записують у форматі CamelCase в однині.
  68170434f3202c22 11701b79c078b9c2 A58AAA5: Екземпляри власного ресурсу використовуватимуть це значення як атрибут `kind` у викликах API.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/listKind:
- 1ec523646b52a140 4A46: listKind — це серіалізований вид списку для цього ресурсу.
  52298d742b5d4df5 7d1d15728fc4a6db A13A3: Стандартно — "`kind`List".
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/plural:
- 95e27a8c94c79055 41: plural — це імʼя в множині для ресурсу, що надається.
  e77a05ac27c3a7bf 2f138deb8e06b450 A53: Власні ресурси надаються за шляхом `/apis/<group>/<version>/.../<plural>`.
  6254e0ce29cee0f5 193cb7ce1328d7f0 A20A5A7A34: Має відповідати імені CustomResourceDefinition (у формі `<names.plural>.<group>`).
  1ef569ea8f91b6df 2f2022bcb6040fdc A17: Має бути повністю в нижньому регістрі.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/shortNames:
- b5ceec10e9e6596c 5A40AAA77: shortNames — це короткі імена ресурсу, які публікуються в документах виявлення API і які клієнти використовують для підтримки викликів на кшталт `kubectl get <shortname>`.
  5916c46929fa1ae5 345bc5a53bdc2a83 A19: Мають бути повністю в нижньому регістрі.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/singular:
- 5587436d7f237aba 38: singular — це імʼя ресурсу в однині.
  38461652907e45dc 345bc5a53bdc2a83 A19: Має бути повністю в нижньому регістрі.
  37ca652462f81368 526b530189ab54ca A23: Стандартно — `kind` у нижньому регістрі.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec:
- fa5aae513ec1d228 A5A7A9A46: CustomResourceDefinitionSpec описує, який вигляд, за задумом користувача, повинен мати його ресурс
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/conversion:
- bffcacd4fff86e6a 41AAA: conversion визначає налаштування перетворення для CRD.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/group:
- d13604fcc55641e9 10AAA31: group — це група API визначеного власного ресурсу.
  8cccae16e97b3391 25de0322adfb1281 A40: Власні ресурси надаються за шляхом `/apis/<group>/...`.
  68d095f530c48e06 193cb7ce1328d7f0 A20A5A7A34: Має відповідати імені CustomResourceDefinition (у формі `<names.plural>.<group>`).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/names:
- 575979c3ba138222 55: names задає імена ресурсу та виду для власного ресурсу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/preserveUnknownFields:
- dbaa32494a56143d 8A6A55A3AAA46: preserveUnknownFields вказує, що поля обʼєкта, не зазначені в схемі OpenAPI, слід залишати під час збереження у сховищі.
  53f111f779010f5b ee1d363e279f482e 3A64: apiVersion, kind, metadata і відомі поля всередині metadata зберігаються завжди.
  72c40991d2d23d39 2ff8e435b26ac291 A88AAAAA5: Це поле застаріле; замість нього слід задавати для `x-preserve-unknown-fields` значення true у `spec.versions[*].schema.openAPIV3Schema`.
  812ad9ce1df4eb28 f293c0e9340cb541 A106: Див. https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#field-pruning — там наведено подробиці.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/scope:
- 49f89921757d46a4 71: scope вказує, чи є визначений власний ресурс ресурсом рівня кластера, чи рівня простору імен.
  0ea19e99e337aa2d 963725f8f2d0138e A15A9A9: 'Дозволені значення: `Cluster` і `Namespaced`.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/versions:
- cf31700b4e2ec923 22AAA34: versions — це список усіх версій API визначеного власного ресурсу.
  8f972cd9ef03c232 32956f7a48465cae A67AAA9: За іменами версій обчислюється порядок, у якому версії, що надаються, перелічено у виявленні API.
  4065a1a9448d8736 a618172e1f7eae68 A99: Якщо рядок версії має стиль Kubernetes ("kube-like"), під час сортування він стоятиме вище за рядки версій не в стилі "kube-like", які впорядковуються лексикографічно.
  999236b7abf66ad7 a8a87d2b289c153b A130: Версії в стилі "Kube-like" починаються з "v", далі йде число (основна версія), а потім, необовʼязково, рядок "alpha" або "beta" і ще одне число (додаткова версія).
  06055754f99c47bd 67aea9b95c730c4b A20AA14AA85: Вони сортуються спочатку за правилом GA > beta > alpha (де GA — це версія без суфікса на кшталт beta чи alpha), а потім порівнянням основної версії й далі — додаткової.
  0df4773bda101461 037250b9ef2d81f9 A64: 'Приклад відсортованого списку версій: v10, v2, v1, v11beta2, v10beta3, v3beta1, v12alpha1, v11alpha2, foo1, foo10.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus:
- 86b9b6ffa46e6a18 A5A7A9A27A5A7A9: CustomResourceDefinitionStatus вказує стан CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/acceptedNames:
- cbe547d77e6f00d1 8A55: acceptedNames — це імена, які фактично використовуються для виявлення.
  ab872d5d12d292b0 ed76be470367f9b0 A35: Вони можуть відрізнятися від імен у spec.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/conditions:
- 7aa26e3af3d85822 46A5A7A9: conditions вказує стан окремих аспектів CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/observedGeneration:
- 8f972a414d611c10 A25AAA10: Покоління, яке зафіксував контролер CRD.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/storedVersions:
- 4a4e28584fc3ac25 6A25A5A29: storedVersions перелічує всі версії обʼєктів CustomResource, які будь-коли було збережено.
  b61ea8e9516fe06b 13f2a1c71da2a607 A63: Відстеження цих версій уможливлює міграцію версій, збережених в etcd.
  38fad3168bc869de 4e0b3042b08938b0 A154: Це поле змінне, щоб контролер міграції міг завершити міграцію на іншу версію (переконавшись, що у сховищі не залишилося старих обʼєктів), а потім вилучити решту версій із цього списку.
  82aac02f6ededeb0 130132ced2b185a4 A62: Версії не можна вилучати зі `spec.versions`, доки вони є в цьому списку.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion:
- 13a8282b7720e160 A5A7A9A26AAA: CustomResourceDefinitionVersion описує версію для CRD.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/additionalPrinterColumns:
- daee0637933e309f 10A6A42A10: additionalPrinterColumns задає додаткові стовпці, що повертаються у виводі Table.
  8bca54349717d73e 3e3483b48636214c A87: Див. https://kubernetes.io/docs/reference/using-api/api-concepts/#receiving-resources-as-tables — там наведено подробиці.
  5e8231ace700e53a c35670706698b03f A76: Якщо стовпців не вказано, використовується один стовпець, що показує вік власного ресурсу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/deprecated:
- 8316420bc3bd1c39 49AAA12: deprecated вказує, що ця версія API власного ресурсу застаріла.
  6d4cc8ade294f704 00c9bc05b07d5129 A12AAA61: Якщо задано true, запити API до цієї версії отримують у відповіді сервера заголовок із попередженням.
  2593af90ed2448a5 091922e67c5d0453 A14: Стандартно — false.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/deprecationWarning:
- 410c21ec9401cd47 11A42AAA7: deprecationWarning перевизначає стандартне попередження, що повертається клієнтам API.
  5ee2ad1305292726 608e0de91b76f369 A31: Можна задавати лише тоді, коли `deprecated` має значення true.
  33ac7d23972d485d 28968d19c803c254 A124: Стандартне попередження повідомляє, що ця версія застаріла, і рекомендує використовувати найновішу з версій, що надаються, з такою самою або вищою стабільністю, якщо така є.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/name:
- 7fa6cb50b2640dcd 31: name — це імʼя версії, наприклад “v1”, “v2beta1” тощо.
  b27cfffe2cfbb24d b89a09172d224722 A74: Власні ресурси надаються в цій версії за шляхом `/apis/<group>/<version>/...`, якщо `served` має значення true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/schema:
- 9281b7e204f20d9f 93: schema описує схему, яка використовується для перевірки, відкидання полів і встановлення стандартних значень у цій версії власного ресурсу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/selectableFields:
- e56c54167482e98f 10A56: selectableFields задає шляхи до полів, які можна використовувати як селектори полів.
  0e650a606b246255 a972666a1fe4fc37 A35: Дозволено щонайбільше 8 полів, доступних для вибору.
  8d891c2df7337255 e1c179bd32887dcc A71: Див. https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/served:
- d028d29b875ab42c 59AAAAAAA1: served — це прапорець, що вмикає або вимикає надання цієї версії через REST API
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/storage:
- ca2fbd3171b96175 77: storage вказує, що цю версію слід використовувати під час збереження власних ресурсів у сховищі.
  8e3c684420a06699 54cafed43bbace37 A42: Має бути рівно одна версія зі storage=true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/subresources:
- e11eed82ae30a656 76: subresources визначає, які підресурси має ця версія визначеного власного ресурсу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale:
- c6bb51d38cc1a9d8 A5A7A10A43A5A8: CustomResourceSubresourceScale визначає, як надавати підресурс scale для обʼєктів CustomResource.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/labelSelectorPath:
- beddd4c476261fa4 5A7A13AAAA44A18: labelSelectorPath визначає всередині власного ресурсу шлях JSON, що відповідає `status.selector` обʼєкта Scale.
  476599c19ca3d0e7 6daa87f04ee88132 A3AAAA38: Дозволено лише шляхи JSON без нотації масивів.
  5bd516ba6b69e373 1c7fd97c970b558a A6AAAAA20: Має бути шляхом JSON у межах `.status` або `.spec`.
  e5d714e165b3df6f 33138d4db64a1296 A18A9A2A9: Для роботи з HorizontalPodAutoscaler його потрібно задати.
  54c194064eca03d7 479aff948200dbdd A20AAAA96: Поле, на яке вказує цей шлях JSON, має бути рядковим полем (а не складною структурою селектора), що містить серіалізований селектор міток у вигляді рядка.
  e2682a3a83f73857 dd6da0e3191545d3 A108A121: 'Докладніше: https://kubernetes.io/docs/tasks/access-kubernetes-api/custom-resources/custom-resource-definitions#scale-subresource Якщо у власному ресурсі за вказаним шляхом немає значення, значенням `status.selector` у підресурсі `/scale` стандартно буде порожній рядок.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/specReplicasPath:
- 8a32cbda44bad7ac 4A7A13AAAA44A16: specReplicasPath визначає всередині власного ресурсу шлях JSON, що відповідає `spec.replicas` обʼєкта Scale.
  bdeabaf4f6a419f1 6daa87f04ee88132 A3AAAA38: Дозволено лише шляхи JSON без нотації масивів.
  38d65effa7d1d9c2 2b7182f09f8a7c77 A6AAAAA12: Має бути шляхом JSON у межах `.spec`.
  d03a35e138ed441b 378914490d4d814d A89AAA: Якщо у власному ресурсі за вказаним шляхом немає значення, підресурс `/scale` повертатиме помилку на запит GET.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/statusReplicasPath:
- 1e547997fb585ed0 6A7A13AAAA44A18: statusReplicasPath визначає всередині власного ресурсу шлях JSON, що відповідає `status.replicas` обʼєкта Scale.
  15358954a3054c69 6daa87f04ee88132 A3AAAA38: Дозволено лише шляхи JSON без нотації масивів.
  689f1d45d9309c2c a4b41bee1931419f A6AAAAA14: Має бути шляхом JSON у межах `.status`.
  cd89bc387e9b1640 91efa704116fcc74 A107: Якщо у власному ресурсі за вказаним шляхом немає значення, значенням `status.replicas` у підресурсі `/scale` стандартно буде 0.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceStatus:
- 7a5deb80a33ab57e A5A7A10A45A5A8: CustomResourceSubresourceStatus визначає, як надавати підресурс status для обʼєктів CustomResource.
  ef012cb938b54499 2398c472b8ab6a0b A29AAAA13A5A7: Статус представлено шляхом JSON `.status` усередині CustomResource.
  054088e35283c94e 71fc5ec57ff346cd A51AAA102AAAAAAAAAAAA57: 'Якщо задано: * для власного ресурсу надається підресурс /status * запити PUT до підресурсу /status приймають обʼєкт власного ресурсу та ігнорують зміни в усьому, крім розділу status * запити PUT/POST/PATCH до власного ресурсу ігнорують зміни в розділі status'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources:
- 8b1e8fb25f8676df A5A7A50A5A8: CustomResourceSubresources визначає підресурси status і scale для обʼєктів CustomResource.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources/scale:
- 6c842e3b4e4406a6 84A10: scale вказує, що власний ресурс має надавати підресурс `/scale`, який повертає обʼєкт Scale з `autoscaling/v1`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources/status:
- 20a0abe8d11eb55d 61: status вказує, що власний ресурс має надавати підресурс `/status`.
  fb292b81efe2be3b 87534d1e6109fa03 A10: 'Якщо ввімкнено:'
- 5817933253ea320c 83: запити до основної точки доступу власного ресурсу ігнорують зміни в розділі `status` обʼєкта.
- 905a84787c7157ae 102: запити до підресурсу `/status` власного ресурсу ігнорують зміни в усьому, крім розділу `status` обʼєкта.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation:
- 98ea3ca17c5ea128 A5A7A38A5A8: CustomResourceValidation — це список методів перевірки для обʼєктів CustomResource.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation/openAPIV3Schema:
- d1dbb22ad5e22e5c 4AAAAA10A3AAA35: openAPIV3Schema — це схема OpenAPI v3, яка використовується для перевірки й відкидання полів.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ExternalDocumentation:
- 6afadc53903d334f A7A71: ExternalDocumentation дає змогу послатися на зовнішній ресурс із розширеною документацією.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON:
- 65841815518eac52 AAAA18AAAA5: JSON представляє будь-яке допустиме значення JSON.
  1226eaaef86a1c9b 81454e90f2e52100 A72: 'Підтримуються такі типи: bool, int64, float64, string, []interface{}, map[string]interface{} і nil.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps:
- 9eb4fdcadd4e05a2 AAAAA5A7AAAAA14A12A21: JSONSchemaProps — це схема JSON-Schema, що відповідає специфікації Draft 4 (http://json-schema.org/).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/default:
- 37a7717ffcd289a3 46: default — це стандартне значення для невизначених полів обʼєкта.
  f062c0834ee6919e cba5ff9ae7dea8d7 A31A5A7A20: Установлення стандартних значень — це функція рівня бета, якою керує функціональна можливість CustomResourceDefaulting.
  75942dced2243dbd b1dc3f10e1e87bf2 A29A6A14: Для встановлення стандартних значень потрібно, щоб spec.preserveUnknownFields мало значення false.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/format:
- 8d0734cd2eabe79b 10A3AAA13: format — це рядок формату OpenAPI v3.
  83a123a4341d28f8 bd60001f29ee702e A23: Невідомі формати ігноруються.
  1328a48043a25e7a 7f61ccc0a1bced31 A30: 'Перевіряються такі формати:'
- 4369a49971ba6e4f 23AA22: 'bsonobjectid: ідентифікатор обʼєкта bson, тобто шістнадцятковий рядок із 24 символів'
- 3a926f8603f0a790 5AAA10A11A4A6AAA: 'uri: URI, як його розбирає net/url.ParseRequestURI у Golang'
- 83f64e2b47e8358c 29A12A4A6: 'email: адреса електронної пошти, як її розбирає net/mail.ParseAddress у Golang'
- 9b9892afbc13b6fa 33A26AAA7AAA: 'hostname: допустиме подання імені хоста в інтернеті, як визначено в RFC 1034, розділ 3.1 [RFC1034].'
- c5f252463830e411 5AA1AA10A8A4AA: 'ipv4: IP-адреса IPv4, як її розбирає net.ParseIP у Golang'
- f114095a0e1678e2 5AA1AA10A8A4AA: 'ipv6: IP-адреса IPv6, як її розбирає net.ParseIP у Golang'
- 88fa992690f17e64 5AAAA10A8A4AAAA: 'cidr: CIDR, як його розбирає net.ParseCIDR у Golang'
- 54d9bae1faff19eb 4AAA17A8A4AAA: 'mac: MAC-адреса, як її розбирає net.ParseMAC у Golang'
- a02f340232ea9bfa 6AAAA47: 'uuid: UUID, у якому дозволено великі літери, визначений регулярним виразом (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$'
- 0e735f2cedcd4337 6AAAA47: 'uuid3: UUID3, у якому дозволено великі літери, визначений регулярним виразом (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?3[0-9a-f]{3}-?[0-9a-f]{4}-?[0-9a-f]{12}$'
- f084f935f39faf45 6AAAA49: 'uuid4: UUID4, у якому дозволено великі літери, визначений регулярним виразом (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?4[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$'
- 8f2f11545089fa05 6AAAA49: 'uuid5: UUID5, у якому дозволено великі літери, визначений регулярним виразом (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?5[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$'
- 37cae2d1e100ae38 6AAAA2AAAA18: 'isbn: рядок із номером ISBN10 або ISBN13, як-от "0321751043" або "978-0321751041"'
- 2c88c10891d592e1 6AAAA16: 'isbn10: рядок із номером ISBN10, як-от "0321751043"'
- b62c489a06dd5894 6AAAA16: 'isbn13: рядок із номером ISBN13, як-от "978-0321751041"'
- f2b31fdc7d8184d4 78: 'creditcard: номер кредитної картки, визначений регулярним виразом ^(?:4[0-9]{12}(?:[0-9]{3})?|5[1-5][0-9]{14}|6(?:011|5[0-9][0-9])[0-9]{12}|3[47][0-9]{13}|3(?:0[0-5]|[68][0-9])[0-9]{11}|(?:2131|1800|35\\d{3})\\d{11})$ упереміш із будь-якими нецифровими символами'
- 53e74fb3d7d3bd36 4AA40: 'ssn: номер соціального страхування США, що відповідає регулярному виразу ^\\d{3}[- ]?\\d{2}[- ]?\\d{4}$'
- 299a3e9271010991 34AAAAAA19AA2AA: 'hexcolor: шістнадцятковий код кольору, як-от "#FFFFFF: відповідає регулярному виразу ^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$'
- a6bba3c8fdb9a559 10AAA23: 'rgbcolor: код кольору RGB у вигляді rgb, як-от "rgb(255,255,2559"'
- e133f5e084627a0c 25: 'byte: двійкові дані в кодуванні base64'
- 8dce2c93ce26978f 23: 'password: будь-який рядок'
- c14051db69168b2f 40AAA: 'date: рядок дати, як-от "2006-01-02", згідно з визначенням full-date у RFC3339'
- 0ca03bbd3f6f773c 39A9A4A23A18: 'duration: рядок тривалості, як-от "22 ns", який розбирає time.ParseDuration у Golang або який сумісний із форматом тривалості Scala'
- 3b6964b5c78bda37 27AA21AAA: 'datetime: рядок дати й часу, як-от "2014-12-15T19:30:20.000Z", згідно з визначенням date-time у RFC3339.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-embedded-resource:
- 9113ebcb55c65236 58A16A9A3A6A5A3: x-kubernetes-embedded-resource визначає, що значення є вбудованим обʼєктом Kubernetes runtime.Object з TypeMeta і ObjectMeta.
  5fb504deaa5693ee 0b4a9038ec071716 A18: Тип має бути object.
  af1812bf923bc226 17da9871f2f249b4 A44: Дозволено додатково обмежувати вбудований обʼєкт.
  0a253c481cde6578 559f8b45d154f5e8 7A42: kind, apiVersion і metadata перевіряються автоматично.
  2ff52cf7fc48b5cb e3faf442e153bf89 105A14: x-kubernetes-preserve-unknown-fields може мати значення true, але це не обовʼязково, якщо обʼєкт описано повністю (з точністю до kind, apiVersion, metadata).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-int-or-string:
- e3bfbd8b87a533c0 70: x-kubernetes-int-or-string вказує, що це значення є або цілим числом, або рядком.
  45d00b6f534af439 f4d22f305dfa1326 A50A48: 'Якщо задано true, дозволено порожній type, а type як дочірній елемент anyOf допускається за умови дотримання одного з таких шаблонів:'
- f63f548b5146b8c8 3A1: 'anyOf:'
- 3d6f29492f10eef2 11: 'type: integer'
- fa248ef0e70c38aa 10: 'type: string'
- 0deafe970f3ef84c 3A1: 'allOf:'
- 8c2412daed2c6e3c 10: '... нуль або більше'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-list-map-keys:
- 216f5ecdb5274a8d 108: x-kubernetes-list-map-keys анотує масив, у якого x-kubernetes-list-type має значення `map`, задаючи ключі, що використовуються як індекс мапи.
- 5c7c381755494b16 A6AAAA64: Цей тег МАЄ використовуватися лише для списків, у яких розширення "x-kubernetes-list-type" має значення "map".
  9e075c0aa534615c 26972649c57bd45e A99: Крім того, значення, вказані для цього атрибута, мають бути полями скалярного типу в дочірній структурі (вкладеність не підтримується).
- dac3d2863c0494a5 A108: Указані властивості повинні або бути обовʼязковими, або мати стандартне значення, щоб ці властивості гарантовано були в усіх елементах списку.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-list-type:
- b82f6a5a4fa11568 63: x-kubernetes-list-type анотує масив, щоб докладніше описати його топологію.
  fee152cf2e7de482 bf7a731c46b08fe3 A57: 'Це розширення дозволено використовувати лише для списків, і воно може мати одне з 3 значень:'
- 160b9a61d63a623b 48: '`atomic`: список розглядається як єдина сутність, подібно до скаляра.'
  327d885cfaf23800 8e9b21fa331bf244 A43: Під час оновлення атомарні списки замінюються повністю.
  dc72cd23e46218b4 7e79d88108ab266b A48: Це розширення можна використовувати для списків будь-якого типу (структур, скалярів, ...).
- f48e2950578caa91 3A55: '`set`: множини — це списки, які не повинні містити кількох елементів з однаковим значенням.'
  78a520b8dac32fad eb4c4868b81ba83e A95: Кожне значення має бути скаляром, обʼєктом, у якого x-kubernetes-map-type має значення `atomic`, або масивом, у якого x-kubernetes-list-type має значення `atomic`.
- 9c0dfab63570d73b 3A73: '`map`: ці списки схожі на мапи тим, що їхні елементи мають відмінний від індексу ключ, за яким їх ідентифікують.'
  8e0f7c44db5a1c02 a9c1c70f94477ec0 A24: Під час злиття порядок зберігається.
  74e7bb597ea86c9a c9babc4e9abc90cd A53: Тег map дозволено використовувати лише для списку з елементами типу object.
- c3e32e6ce6ac0f90 A24: Стандартно для масивів — atomic.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-map-type:
- c38ba4f4aeca3aff 63: x-kubernetes-map-type анотує обʼєкт, щоб докладніше описати його топологію.
  edb76448d4d7a4d1 b946b2b541ed916e A66: 'Це розширення дозволено використовувати лише тоді, коли тип — object, і воно може мати одне з 2 значень:'
- eb0813d787cc6b7f 8A114: '`granular`: ці мапи є справжніми мапами (парами ключ-значення), і всі поля незалежні одне від одного (кожне з них може змінювати окремий виконавець).'
  3cb7a0c4da170288 3f3f4256620c493d A34: Це стандартна поведінка для всіх мап.
- 160b9a61d63a623b 48: '`atomic`: список розглядається як єдина сутність, подібно до скаляра.'
  f42d431ccada9205 3b91853a903fb1a9 A42: Під час оновлення атомарні мапи замінюються повністю.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-preserve-unknown-fields:
- 13c2233203002976 40AAA76: x-kubernetes-preserve-unknown-fields не дає серверу API на етапі декодування відкидати поля, не зазначені в схемі перевірки.
  23fc2c526aea60c5 370b6ee13f55ff87 A96A32: Це діє на поля рекурсивно, але якщо в схемі вказано вкладені properties або additionalProperties, відновлюється звичайне відкидання.
  7b6d8901a440be22 8b704bbdc9fc2da0 A29: Значення може бути або true, або невизначеним.
  bb3bf84966e2f551 37c9f4960a9268f1 A15: False заборонено.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-validations:
- 0c82f55aa8e9c497 65AAA18: x-kubernetes-validations описує список правил перевірки, написаних мовою виразів CEL.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray:
- a30cecd104281da1 AAAAA5A4A1A36AAAAA5A15AAAAA5A4: JSONSchemaPropsOrArray представляє значення, яке може бути або JSONSchemaProps, або масивом JSONSchemaProps.
  999ff109902af50f 010415597c3f56a0 A33: Існує головно для потреб серіалізації.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool:
- 2cce5916d43cf621 AAAAA5A4A1A13AAAAA5A19: JSONSchemaPropsOrBool представляє JSONSchemaProps або булеве значення.
  8c717aea6be27c21 13546b88e9f4dd85 A34: Для булевої властивості стандартно — true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray:
- eebbcb96c9d5d251 AAAAA5A4A1A5A15AAAAA5A18: JSONSchemaPropsOrStringArray представляє JSONSchemaProps або масив рядків.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.SelectableField:
- b2a4062bc6d5fb63 A9A16AAAA43: SelectableField задає шлях JSON до поля, яке можна використовувати із селекторами полів.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.SelectableField/jsonPath:
- b00ccb20b5c2fd74 4A12AAAA73: jsonPath — це простий шлях JSON, який обчислюється для кожного власного ресурсу, щоб отримати значення для селектора полів.
  8ac15b636f8beb67 6daa87f04ee88132 A3AAAA38: Дозволено лише шляхи JSON без нотації масивів.
  8fe68e861a8fda09 2221db5a13069586 A44: Має вказувати на поле типу string, boolean або integer.
  63c020736f18dc39 bff852e49f28c10f A49: Дозволено типи зі значеннями enum і рядки з форматами.
  9206ddacc8e589c7 82855c430df2e693 A5A40A27: Якщо jsonPath посилається на поле, якого немає в ресурсі, результатом обчислення jsonPath є порожній рядок.
  4ed89c872ac5cb35 8953fa4cbd74da13 A26: Не повинен указувати на поля метаданих.
  23155879b1c87bb5 d0a3630555bbec7f A7: Обовʼязкове.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/path:
- 602c9bace0608f6f 16AAA36: path — це необовʼязковий шлях URL, за яким відбуватиметься звернення до вебхука.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/port:
- 42235ad1d2731b10 59: port — це необовʼязковий порт сервісу, через який відбуватиметься звернення до вебхука.
  adab6d387cf130c4 aaf2e0f89173d9d6 37: '`port` має бути допустимим номером порту (1-65535 включно).'
  cca9076c4270f742 7426bf73fdcbf423 A33: Стандартно — 443 задля зворотної сумісності.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule:
- 64a98f8f7a639960 A9A39AAA18: ValidationRule описує правило перевірки, написане мовою виразів CEL.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/fieldPath:
- 67f73da32e638987 5A55A16AAAA173A10A19A5A60A36A3A31A56A6AAAAA12A65A32A51A57A11A19A6: fieldPath представляє шлях до поля, який повертається, коли перевірку не пройдено. Це має бути відносний шлях JSON (тобто з нотацією масивів), що відлічується від розташування цього розширення x-kubernetes-validations у схемі й посилається на наявне поле. Наприклад, коли перевірка стосується певного атрибута `foo` у мапі `testMap`, для fieldPath можна задати `.testMap.foo`. Якщо перевірка вимагає, щоб два списки мали унікальні атрибути, у fieldPath можна вказати будь-який із цих списків, наприклад `.testList`. Числові індекси списків не підтримуються. Наразі підтримується операція доступу до дочірнього елемента для посилання на наявне поле. Докладніше див. у розділі [Підтримка JSONPath у Kubernetes](https://kubernetes.io/docs/reference/kubectl/jsonpath/). Числові індекси масивів не підтримуються. Щоб послатися на поле, імʼя якого містить спеціальні символи, використовуйте `['specialName']`. Наприклад, для атрибута `foo.34$` у списку `testList` у fieldPath можна вказати `.testList['foo.34$']`
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/message:
- 221eae524ce23957 A54: Message представляє повідомлення, яке показується, коли перевірку не пройдено.
  8083e0ca146f7146 1c8c3f05cd595d82 A24A21: Повідомлення обовʼязкове, якщо Rule містить розриви рядків.
  70d1cae23bef4b3d 42d65804c14147f3 A33: Повідомлення не повинно містити розривів рядків.
  9faa5ff4ec366e16 ea73f8e2466190ed A28A3: 'Якщо не задано, повідомлення має вигляд "failed rule: {Rule}".'
  c311913ae140c1e4 05efd7a5aa63bbba 9AAA27: Наприклад, "must be a URL with the host matching spec.host"
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/messageExpression:
- 5410f520fbccaf1d A6A18AAA83: MessageExpression оголошує вираз CEL, результатом якого є повідомлення про невдалу перевірку, що повертається, коли це правило не виконано.
  84a9d92db016d554 9e8a7fd0b01ed176 A11A55: Оскільки messageExpression використовується як повідомлення про невдачу, результатом його обчислення має бути рядок.
  4d6f12603c2242a1 4c0c312adba30761 A22A37A36: Якщо в правилі є і message, і messageExpression, то в разі невдалої перевірки буде використано messageExpression.
  92be595bc6cc19d6 22ae0646e339a9c0 A8A108A23: Якщо messageExpression спричиняє помилку часу виконання, ця помилка записується в журнал, а повідомлення про невдалу перевірку формується так, ніби поле messageExpression не задано.
  7c5d1780d54e319e 2a6569283260c268 A8A148A44A82: Якщо результатом messageExpression є порожній рядок, рядок лише з пробілів або рядок із розривами рядків, повідомлення про невдалу перевірку також буде сформовано так, ніби поле messageExpression не задано, а в журнал буде записано, що результатом messageExpression став порожній рядок, рядок лише з пробілів або рядок із розривами рядків.
  76b0dcfaa4d24bdf eb46b6c1c7c2db41 7A80: messageExpression має доступ до всіх тих самих змінних, що й правило; єдина відмінність — тип результату.
  f4c08695941dda16 aa22eed48012c7f6 A37: 'Приклад: "x must be less than max ("+string(self.max)+")"'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/optionalOldSelf:
- 0e0b0500e2eb3e08 8A2A107: optionalOldSelf використовується, щоб правило переходу обчислювалося навіть тоді, коли обʼєкт створюється вперше або в старому обʼєкті немає значення.
- f81d09ee071904ba A13A10AAA24A55: Якщо ввімкнено, `oldSelf` буде необовʼязковим значенням CEL (optional), яке дорівнюватиме `None`, якщо старого значення немає або коли обʼєкт створюється вперше.
- 9202add97564e5d4 A26A11A6A36A8: Перевірити наявність oldSelf можна за допомогою `oldSelf.hasValue()`, а після перевірки видобути значення — за допомогою `oldSelf.value()`.
  36f4e59dfc5abbff 66d3069ee611d246 A7AAA16A66A7A4: 'Докладніше див. у документації CEL про типи Optional: https://pkg.go.dev/github.com/google/cel-go/cel#OptionalTypes'
- f8b7445facabfdb7 A19A15: Не можна задавати, якщо `oldSelf` не використовується в `rule`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/reason:
- 0ba4eeda266e2f78 113: reason надає машиночитну причину невдалої перевірки, яка повертається клієнту, коли запит не проходить це правило перевірки.
  b823511f13fbaab6 4400e3b6a1de2853 A2AAAA88: Код статусу HTTP, що повертається клієнту, відповідатиме причині першого невиконаного правила перевірки.
  06026734bcdf31ae 3c12f8374df92e92 A30A4A4A6A4A4A8A4A4A7A4A4A8: 'Наразі підтримуються такі причини: "FieldValueInvalid", "FieldValueForbidden", "FieldValueRequired", "FieldValueDuplicate".'
  553df4327d7fae69 913e36fc0d5cab6d A19A4A4A6: Якщо не задано, стандартно використовується "FieldValueInvalid".
  d36149135476606f 8ff20cf27897bc94 A97A4A4A6: Читаючи це значення, клієнти повинні приймати всі причини, додані в майбутньому, а невідомі причини слід трактувати як FieldValueInvalid.
- c00a86ec9c5bdd40 56AA1: використовується, щоб повідомити про збіг значень, які мають бути унікальними (наприклад, унікальних ідентифікаторів).
- 5ffd1991c416e124 149: використовується, щоб повідомити про допустимі (за правилами форматування) значення, які було б прийнято за певних умов, але які не дозволені за поточних умов (як-от політика безпеки).
- bca884627b9e849f 65: використовується, щоб повідомити про неправильно сформовані значення (наприклад, невідповідність регулярному виразу, завелика довжина, вихід за межі).
- f7e1810f08b505a0 83: використовується, щоб повідомити про обовʼязкові значення, яких не надано (наприклад, порожні рядки, значення null або порожні масиви).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/rule:
- cdb2f18ec614fdb7 A48AAA: Rule представляє вираз, який буде обчислено засобами CEL.
  d623450c97ac32db 0b85d5b8eac5d136 30A2A71: 'Див.: https://github.com/google/cel-spec Область дії Rule визначається розташуванням розширення x-kubernetes-validations у схемі.'
  95a5648e29eb39e9 47db39f95a054077 A19AAA33: Змінну `self` у виразі CEL привʼязано до значення в цій області дії.
  8dac18f52500d26f 50d858e0985ecc7f A6: 'Приклад:'
- 00ab567806945f6e A82A6: 'Правило, область дії якого — корінь ресурсу з підресурсом status: {"rule": "self.status.actual <= self.spec.maxDesired"}'
- e11049ff45b5c6b2 A4A142: Якщо область дії Rule — обʼєкт із властивостями, доступні властивості обʼєкта можна вибирати як поля через `self.field`, а наявність поля можна перевірити через `has(self.field)`.
  d338bd23188918ec a1039eb31cd12d53 A41AAA11: Поля зі значенням null у виразах CEL вважаються відсутніми.
  dc896c76cd282d97 003d7537a8414c40 A4A35A54A34A45AAA31: Якщо область дії Rule — обʼєкт з additionalProperties (тобто мапа), значення мапи доступні через `self[mapKey]`, наявність ключа в мапі можна перевірити через `mapKey in self`, а всі записи мапи доступні через макроси й функції CEL, як-от `self.all(...)`.
  7678cdd4bba0589d 502f38e574db9ebd A4A89: Якщо область дії Rule — масив, елементи масиву доступні через `self[i]`, а також через макроси й функції.
  2e59319952df48b9 7a38708cc6a055c4 A4A47: Якщо область дії Rule — скаляр, `self` привʼязано до скалярного значення.
  694230178739a5d4 c590b3c924c35c2f A7: 'Приклади:'
- 8d423fe3aeef810e A42A13: 'Правило, область дії якого — мапа обʼєктів: {"rule": "self.components[''Widget''].priority < 10"}'
- b6598191b7bd5045 A58: 'Правило, область дії якого — список цілих чисел: {"rule": "self.values.all(value, value >= 0 && value < 100)"}'
- 2afa73003a3f4442 A37A7: 'Правило, область дії якого — рядкове значення: {"rule": "self.startsWith(''kube'')"}'
- 2f93c3836ae8d3da A5A41A97: '`apiVersion`, `kind`, `metadata.name` і `metadata.generateName` завжди доступні з кореня обʼєкта та з будь-яких обʼєктів, анотованих x-kubernetes-embedded-resource.'
  ee0758325e8e5984 e8f16daf75a74d0d A37: Жодні інші властивості метаданих не доступні.
- 61db5dd872c70a08 A88AAA11: Невідомі дані, збережені у власних ресурсах завдяки x-kubernetes-preserve-unknown-fields, недоступні у виразах CEL.
  1770df48efa0d0fb 169dd42cf272d330 A11: 'До них належать:'
- 19cc8b2b3b70f484 A84: Значення невідомих полів, збережені схемами обʼєктів з x-kubernetes-preserve-unknown-fields.
- ac9844a31eddc099 A54: Властивості обʼєкта, схема яких має «невідомий тип».
  04497821aad87d1f 7426bca8a21ab29c A34: '«Невідомий тип» рекурсивно визначається так:'
- 8e9493f54df799d3 A60: Схема без типу, у якій x-kubernetes-preserve-unknown-fields має значення true
- 890bcedc13ce9ce3 A42: Масив, у якого схема items має «невідомий тип»
- 9f2786b20ab1671e A25A32: Обʼєкт, у якого схема additionalProperties має «невідомий тип»
- 1bdc5a91f88e57c5 A52: 'Правило, що звертається до властивості з іменем "namespace": {"rule": "self.__namespace__ > 0"}'
- 6da5c0a8240b8d15 A48: 'Правило, що звертається до властивості з іменем "x-prop": {"rule": "self.x__dash__prop > 0"}'
- 8278f1a692daf15a A59: 'Правило, що звертається до властивості з іменем "redact__d": {"rule": "self.redact__underscores__d > 0"}'
- 7c9d82c9ac362f22 A69: Під час перевірки рівності масивів, у яких x-kubernetes-list-type має значення 'set' або 'map', порядок елементів ігнорується, тобто [1, 2] == [2, 1].
  c624a99b650af335 2485811c4016b5b5 A71: 'Конкатенація масивів з x-kubernetes-list-type використовує семантику типу списку:'
- e0a4372bc347002e A21A40: Якщо `rule` використовує змінну `oldSelf`, воно неявно є правилом переходу (`transition rule`).
- 5431f3e386075ec6 A14A30: Стандартно змінна `oldSelf` має той самий тип, що й `self`.
  932dba8572f72f82 9d708ea4314a7374 A11A2A15A14AAA45: Коли `optionalOldSelf` має значення true, змінна `oldSelf` є необовʼязковою змінною CEL (optional), у якої value() має той самий тип, що й `self`.
  7690b7e5dfec2899 6e9b6fccba8ed305 A32A2A18: Подробиці див. у документації до поля `optionalOldSelf`.
- b1b6cfe345892e9d A39AAAAAA48: Стандартно правила переходу застосовуються лише до запитів UPDATE і пропускаються, якщо старого значення не вдалося знайти.
  01a662592887e4a2 ada8a7ef9de29669 A67A2A9: Щоб правило переходу обчислювалося безумовно, можна задати для `optionalOldSelf` значення true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig:
- 7ba6702c01f72af0 A6A5A34AAA24: WebhookClientConfig містить інформацію для встановлення зʼєднання TLS із вебхуком
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/service:
- b9ac3533a0514993 45: service — це посилання на сервіс цього вебхука.
  4cd6776305d84528 e25e3939d906ab95 A32: Потрібно вказати або service, або url.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion:
- 1b17bf8fd714537f A6A45: WebhookConversion описує, як викликати вебхук перетворення
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion/clientConfig:
- 7deeecf3ab2c3d5c 6A56A6: clientConfig — це вказівки щодо того, як викликати вебхук, якщо стратегія — `Webhook`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion/conversionReviewVersions:
- 5e1d4cd237556997 10A5A33A9A16A13: conversionReviewVersions — це впорядкований список бажаних версій `ConversionReview`, на які очікує вебхук.
  35b5808b014664df 73d3cfa1fe19e357 A2AAA52: Сервер API використає першу версію зі списку, яку він підтримує.
  9b130a4efc8454d5 c9876b037cbd4c0a A51AAA44: Якщо сервер API не підтримує жодної з указаних у цьому списку версій, перетворення власного ресурсу завершиться помилкою.
  c7c03c24fb23ec7d 9de17504df475870 A11A81AAAA30: Якщо збережена конфігурація вебхука вказує дозволені версії й не містить жодної версії, відомої серверу API, виклики вебхука завершуватимуться помилкою.
