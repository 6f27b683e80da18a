# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition:
- 431e335dccfedbc8: CustomResourceColumnDefinition задає стовпець для виводу, що формується на боці сервера.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/description:
- 272cdaeae67285ed: description — це зрозумілий людині опис цього стовпця.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/format:
- bb1ffda45fabfea8: format — це необовʼязкове визначення типу OpenAPI для цього стовпця.
  2bdd62ea47b4c9c3: Формат 'name' застосовується до стовпця основного ідентифікатора, щоб допомогти клієнтам визначити, що цей стовпець містить імʼя ресурсу.
  491f245e5124892e: Див. https://github.com/OAI/OpenAPI-Specification/blob/master/versions/2.0.md#data-types — там наведено подробиці.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/jsonPath:
- d874e4a7c6e005e6: jsonPath — це простий шлях JSON (тобто з нотацією масивів), який обчислюється для кожного власного ресурсу, щоб отримати значення цього стовпця.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/name:
- b7c9cfbb16df4682: name — це зрозуміле людині імʼя стовпця.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/priority:
- df04f8c7dbcf6b61: priority — це ціле число, що визначає відносну важливість цього стовпця порівняно з іншими.
  f86a069d05ae75f6: Менші числа означають вищий пріоритет.
  c91c43dd0aa2b427: Стовпцям, які можна пропустити за браку місця, слід задавати значення пріоритету, більше за 0.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceColumnDefinition/type:
- 7b3d26c1e7a330c8: type — це визначення типу OpenAPI для цього стовпця.
  2739ae8b4077037d: Див. https://github.com/OAI/OpenAPI-Specification/blob/master/versions/2.0.md#data-types — там наведено подробиці.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion:
- 406f047f4689b1a2: CustomResourceConversion описує, як перетворювати різні версії власного ресурсу (CR).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion/strategy:
- 93e4d9588f8bdd51: strategy визначає, як власні ресурси перетворюються з однієї версії на іншу.
  0180f884dcf53ced: 'Дозволені значення:'
- ac4a1e608f1cb6df: '`"None"`: перетворювач змінює лише apiVersion і не зачіпає жодного іншого поля власного ресурсу.'
- 4d8cfc4e2e00eedf: '`"Webhook"`: для перетворення сервер API викликатиме зовнішній вебхук.'
  e20ee59abe6f303f: Для цього варіанта потрібна додаткова інформація.
  0936d1a3fec06ebb: Він вимагає, щоб spec.preserveUnknownFields мало значення false, а spec.conversion.webhook було задано.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceConversion/webhook:
- 8db41a79535198d0: webhook описує, як викликати вебхук перетворення.
  47a908eaa818efcb: Обовʼязкове, коли `strategy` має значення `"Webhook"`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition:
- ffe96f4adcd724a3: CustomResourceDefinition представляє ресурс, який має надаватися на сервері API.
  b3cbff8a5510d347: Його імʼя МАЄ бути у форматі <.spec.name>.<.spec.group>.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition/spec:
- 3226e70400952a59: spec описує, який вигляд, за задумом користувача, повинні мати ресурси
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition/status:
- a2be770375fb00dd: status вказує фактичний стан CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition:
- 5020d4afde439a9f: CustomResourceDefinitionCondition містить докладні відомості про поточний стан цього пода.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/lastTransitionTime:
- f4d77ee95e34e3ac: lastTransitionTime — час, коли стан востаннє перейшов від одного значення до іншого.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/message:
- da60ce763f74ce3b: message — це зрозуміле людині повідомлення з подробицями про останній перехід.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/reason:
- 334cdd1032dab84c: reason — це унікальна причина останнього переходу стану, записана одним словом у форматі CamelCase.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/status:
- ab91e7c4ec505e4f: status — це значення стану.
  55b65165f253fa3b: Може бути True, False, Unknown.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionCondition/type:
- 76455aad9d2e61c3: type — це тип стану.
  4cdbd1d37f1f0c7c: Серед типів — Established, NamesAccepted і Terminating.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionList/items:
- 5d69dc9dd10d5f76: items перелічує окремі обʼєкти CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames:
- adee19322176ff41: CustomResourceDefinitionNames вказує імена, під якими надається цей CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/categories:
- 896c8456633401bf: categories — це список груп ресурсів, до яких належить цей власний ресурс (наприклад, 'all').
  6e7b84f0a003af9a: Він публікується в документах виявлення API, і клієнти використовують його для підтримки викликів на кшталт `kubectl get all`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/kind:
- c15e1ed59499224b: kind — це серіалізований вид ресурсу.
  c53dff49f8b0efe2: Зазвичай його записують у форматі CamelCase в однині.
  d86d0a4effb2c3e4: Екземпляри власного ресурсу використовуватимуть це значення як атрибут `kind` у викликах API.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/listKind:
- de902375ce1e9f04: listKind — це серіалізований вид списку для цього ресурсу.
  b673a68605938ef8: Стандартно — "`kind`List".
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/plural:
- 95e27a8c94c79055: plural — це імʼя в множині для ресурсу, що надається.
  e5e515bd689ac912: Власні ресурси надаються за шляхом `/apis/<group>/<version>/.../<plural>`.
  27714652663e5c31: Має відповідати імені CustomResourceDefinition (у формі `<names.plural>.<group>`).
  da4230c781eb808b: Має бути повністю в нижньому регістрі.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/shortNames:
- 5f060ef6762d3636: shortNames — це короткі імена ресурсу, які публікуються в документах виявлення API і які клієнти використовують для підтримки викликів на кшталт `kubectl get <shortname>`.
  515562354392eac2: Мають бути повністю в нижньому регістрі.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionNames/singular:
- 5587436d7f237aba: singular — це імʼя ресурсу в однині.
  d04b3ad5e50e2f6e: Має бути повністю в нижньому регістрі.
  5894306c14593de2: Стандартно — `kind` у нижньому регістрі.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec:
- b8f48d2903f6c9a8: CustomResourceDefinitionSpec описує, який вигляд, за задумом користувача, повинен мати його ресурс
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/conversion:
- 1815e80395f14395: conversion визначає налаштування перетворення для CRD.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/group:
- ef9df787bcd909f5: group — це група API визначеного власного ресурсу.
  11f1d9e45a7de1cf: Власні ресурси надаються за шляхом `/apis/<group>/...`.
  d29ddcd38d333cb2: Має відповідати імені CustomResourceDefinition (у формі `<names.plural>.<group>`).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/names:
- 575979c3ba138222: names задає імена ресурсу та виду для власного ресурсу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/preserveUnknownFields:
- 306120ad005e214c: preserveUnknownFields вказує, що поля обʼєкта, не зазначені в схемі OpenAPI, слід залишати під час збереження у сховищі.
  c2fdf54434a661a3: apiVersion, kind, metadata і відомі поля всередині metadata зберігаються завжди.
  f7ca36d426805134: Це поле застаріле; замість нього слід задавати для `x-preserve-unknown-fields` значення true у `spec.versions[*].schema.openAPIV3Schema`.
  4a3c2c50e758525f: Див. https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#field-pruning — там наведено подробиці.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/scope:
- 49f89921757d46a4: scope вказує, чи є визначений власний ресурс ресурсом рівня кластера, чи рівня простору імен.
  09c56c59c2642dfe: 'Дозволені значення: `Cluster` і `Namespaced`.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec/versions:
- f5915faca422e704: versions — це список усіх версій API визначеного власного ресурсу.
  afb0ba63e81110e9: За іменами версій обчислюється порядок, у якому версії, що надаються, перелічено у виявленні API.
  115bc6188fcc61ee: Якщо рядок версії має стиль Kubernetes ("kube-like"), під час сортування він стоятиме вище за рядки версій не в стилі "kube-like", які впорядковуються лексикографічно.
  dd1a22a83bdc1175: Версії в стилі "Kube-like" починаються з "v", далі йде число (основна версія), а потім, необовʼязково, рядок "alpha" або "beta" і ще одне число (додаткова версія).
  93f1eaf007e2fbce: Вони сортуються спочатку за правилом GA > beta > alpha (де GA — це версія без суфікса на кшталт beta чи alpha), а потім порівнянням основної версії й далі — додаткової.
  96905013734e9804: 'Приклад відсортованого списку версій: v10, v2, v1, v11beta2, v10beta3, v3beta1, v12alpha1, v11alpha2, foo1, foo10.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus:
- c6121479b0b1037c: CustomResourceDefinitionStatus вказує стан CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/acceptedNames:
- a81f04227054d965: acceptedNames — це імена, які фактично використовуються для виявлення.
  f7d37e96d230d579: Вони можуть відрізнятися від імен у spec.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/conditions:
- daa77051c39f5ebf: conditions вказує стан окремих аспектів CustomResourceDefinition
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/observedGeneration:
- 3374fb1a3b8c51c6: Покоління, яке зафіксував контролер CRD.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionStatus/storedVersions:
- 8e45bf25b9998f89: storedVersions перелічує всі версії обʼєктів CustomResource, які будь-коли було збережено.
  be08926b253fd33f: Відстеження цих версій уможливлює міграцію версій, збережених в etcd.
  b1b14e81d0caabf6: Це поле змінне, щоб контролер міграції міг завершити міграцію на іншу версію (переконавшись, що у сховищі не залишилося старих обʼєктів), а потім вилучити решту версій із цього списку.
  55f44a9a9a4147cf: Версії не можна вилучати зі `spec.versions`, доки вони є в цьому списку.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion:
- bf1d2247a9c782a1: CustomResourceDefinitionVersion описує версію для CRD.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/additionalPrinterColumns:
- ed8dca7c546f2ae3: additionalPrinterColumns задає додаткові стовпці, що повертаються у виводі Table.
  a58a76a7d8970a0e: Див. https://kubernetes.io/docs/reference/using-api/api-concepts/#receiving-resources-as-tables — там наведено подробиці.
  abb833d9011db020: Якщо стовпців не вказано, використовується один стовпець, що показує вік власного ресурсу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/deprecated:
- 6bf4512876a2742b: deprecated вказує, що ця версія API власного ресурсу застаріла.
  8a8bc90f3dacf535: Якщо задано true, запити API до цієї версії отримують у відповіді сервера заголовок із попередженням.
  b7fb60a7b7491ee6: Стандартно — false.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/deprecationWarning:
- 9d456c12547ad400: deprecationWarning перевизначає стандартне попередження, що повертається клієнтам API.
  1a93a05088767dcb: Можна задавати лише тоді, коли `deprecated` має значення true.
  80ec274123d0e354: Стандартне попередження повідомляє, що ця версія застаріла, і рекомендує використовувати найновішу з версій, що надаються, з такою самою або вищою стабільністю, якщо така є.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/name:
- 7fa6cb50b2640dcd: name — це імʼя версії, наприклад “v1”, “v2beta1” тощо.
  c9530be411965b90: Власні ресурси надаються в цій версії за шляхом `/apis/<group>/<version>/...`, якщо `served` має значення true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/schema:
- 9281b7e204f20d9f: schema описує схему, яка використовується для перевірки, відкидання полів і встановлення стандартних значень у цій версії власного ресурсу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/selectableFields:
- bbf8aac7cc358564: selectableFields задає шляхи до полів, які можна використовувати як селектори полів.
  8d16de3e6f784c7e: Дозволено щонайбільше 8 полів, доступних для вибору.
  849897ceef7d7b33: Див. https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/served:
- f87d2dd953b38200: served — це прапорець, що вмикає або вимикає надання цієї версії через REST API
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/storage:
- ca2fbd3171b96175: storage вказує, що цю версію слід використовувати під час збереження власних ресурсів у сховищі.
  6414d90b30314ff1: Має бути рівно одна версія зі storage=true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionVersion/subresources:
- e11eed82ae30a656: subresources визначає, які підресурси має ця версія визначеного власного ресурсу.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale:
- 278e0e27dc34a37e: CustomResourceSubresourceScale визначає, як надавати підресурс scale для обʼєктів CustomResource.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/labelSelectorPath:
- 7447cc309d52418f: labelSelectorPath визначає всередині власного ресурсу шлях JSON, що відповідає `status.selector` обʼєкта Scale.
  817243182410ca92: Дозволено лише шляхи JSON без нотації масивів.
  cc0eb1846d86f067: Має бути шляхом JSON у межах `.status` або `.spec`.
  f7517483defbe498: Для роботи з HorizontalPodAutoscaler його потрібно задати.
  837f556c78798175: Поле, на яке вказує цей шлях JSON, має бути рядковим полем (а не складною структурою селектора), що містить серіалізований селектор міток у вигляді рядка.
  e1af3ad561f4557b: 'Докладніше: https://kubernetes.io/docs/tasks/access-kubernetes-api/custom-resources/custom-resource-definitions#scale-subresource Якщо у власному ресурсі за вказаним шляхом немає значення, значенням `status.selector` у підресурсі `/scale` стандартно буде порожній рядок.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/specReplicasPath:
- 077db553add29bf6: specReplicasPath визначає всередині власного ресурсу шлях JSON, що відповідає `spec.replicas` обʼєкта Scale.
  27881b3e161855b1: Дозволено лише шляхи JSON без нотації масивів.
  0749a7ef4393c35b: Має бути шляхом JSON у межах `.spec`.
  99262bb7d8f6d4e7: Якщо у власному ресурсі за вказаним шляхом немає значення, підресурс `/scale` повертатиме помилку на запит GET.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceScale/statusReplicasPath:
- 2ea57594e98cdc6d: statusReplicasPath визначає всередині власного ресурсу шлях JSON, що відповідає `status.replicas` обʼєкта Scale.
  666e0031926564bc: Дозволено лише шляхи JSON без нотації масивів.
  0b4efa23ddbe8339: Має бути шляхом JSON у межах `.status`.
  dabab52e22882583: Якщо у власному ресурсі за вказаним шляхом немає значення, значенням `status.replicas` у підресурсі `/scale` стандартно буде 0.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceStatus:
- 74c3eca3f7e1e6ca: CustomResourceSubresourceStatus визначає, як надавати підресурс status для обʼєктів CustomResource.
  15337a28fe2618c8: Статус представлено шляхом JSON `.status` усередині CustomResource.
  f8fa07f13b47628a: 'Якщо задано: * для власного ресурсу надається підресурс /status * запити PUT до підресурсу /status приймають обʼєкт власного ресурсу та ігнорують зміни в усьому, крім розділу status * запити PUT/POST/PATCH до власного ресурсу ігнорують зміни в розділі status'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources:
- f433e56f9a83beab: CustomResourceSubresources визначає підресурси status і scale для обʼєктів CustomResource.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources/scale:
- 96563fdae49a441b: scale вказує, що власний ресурс має надавати підресурс `/scale`, який повертає обʼєкт Scale з `autoscaling/v1`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresources/status:
- 20a0abe8d11eb55d: status вказує, що власний ресурс має надавати підресурс `/status`.
  cf8f498288761781: 'Якщо ввімкнено:'
- 5817933253ea320c: запити до основної точки доступу власного ресурсу ігнорують зміни в розділі `status` обʼєкта.
- 905a84787c7157ae: запити до підресурсу `/status` власного ресурсу ігнорують зміни в усьому, крім розділу `status` обʼєкта.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation:
- dcd2d48bff2ba18e: CustomResourceValidation — це список методів перевірки для обʼєктів CustomResource.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceValidation/openAPIV3Schema:
- 86709a72bd50b932: openAPIV3Schema — це схема OpenAPI v3, яка використовується для перевірки й відкидання полів.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ExternalDocumentation:
- 5dae7054b77202e5: ExternalDocumentation дає змогу послатися на зовнішній ресурс із розширеною документацією.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON:
- 2820802d50c26e15: JSON представляє будь-яке допустиме значення JSON.
  b6b4378109621392: 'Підтримуються такі типи: bool, int64, float64, string, []interface{}, map[string]interface{} і nil.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps:
- e801dfa45762c448: JSONSchemaProps — це схема JSON-Schema, що відповідає специфікації Draft 4 (http://json-schema.org/).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/default:
- 37a7717ffcd289a3: default — це стандартне значення для невизначених полів обʼєкта.
  6289d90ddb859d8d: Установлення стандартних значень — це функція рівня бета, якою керує функціональна можливість CustomResourceDefaulting.
  a96e806f0cd42386: Для встановлення стандартних значень потрібно, щоб spec.preserveUnknownFields мало значення false.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/format:
- 1bbe489cad1cd2fc: format — це рядок формату OpenAPI v3.
  f182886833ca28df: Невідомі формати ігноруються.
  f46ef82fc2e708bf: 'Перевіряються такі формати:'
- a4f19ce066e59bc1: 'bsonobjectid: ідентифікатор обʼєкта bson, тобто шістнадцятковий рядок із 24 символів'
- 90248101960d27f1: 'uri: URI, як його розбирає net/url.ParseRequestURI у Golang'
- 1e8967ce053463ba: 'email: адреса електронної пошти, як її розбирає net/mail.ParseAddress у Golang'
- e256349a1e424f7a: 'hostname: допустиме подання імені хоста в інтернеті, як визначено в RFC 1034, розділ 3.1 [RFC1034].'
- 300193d25d6d1412: 'ipv4: IP-адреса IPv4, як її розбирає net.ParseIP у Golang'
- ec41cb19de6cbdcf: 'ipv6: IP-адреса IPv6, як її розбирає net.ParseIP у Golang'
- 14cf2193bf7769df: 'cidr: CIDR, як його розбирає net.ParseCIDR у Golang'
- ad03010cd8abb050: 'mac: MAC-адреса, як її розбирає net.ParseMAC у Golang'
- 9878a057d1658196: 'uuid: UUID, у якому дозволено великі літери, визначений регулярним виразом (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$'
- b38dbca8cd78714c: 'uuid3: UUID3, у якому дозволено великі літери, визначений регулярним виразом (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?3[0-9a-f]{3}-?[0-9a-f]{4}-?[0-9a-f]{12}$'
- c1a3b6f50c1fd186: 'uuid4: UUID4, у якому дозволено великі літери, визначений регулярним виразом (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?4[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$'
- 9e979439cc525da9: 'uuid5: UUID5, у якому дозволено великі літери, визначений регулярним виразом (?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?5[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}$'
- d241457157513d59: 'isbn: рядок із номером ISBN10 або ISBN13, як-от "0321751043" або "978-0321751041"'
- cb8278ffb3cc85a8: 'isbn10: рядок із номером ISBN10, як-от "0321751043"'
- 426858e1739a139d: 'isbn13: рядок із номером ISBN13, як-от "978-0321751041"'
- f2b31fdc7d8184d4: 'creditcard: номер кредитної картки, визначений регулярним виразом ^(?:4[0-9]{12}(?:[0-9]{3})?|5[1-5][0-9]{14}|6(?:011|5[0-9][0-9])[0-9]{12}|3[47][0-9]{13}|3(?:0[0-5]|[68][0-9])[0-9]{11}|(?:2131|1800|35\\d{3})\\d{11})$ упереміш із будь-якими нецифровими символами'
- 88676ece698f5f12: 'ssn: номер соціального страхування США, що відповідає регулярному виразу ^\\d{3}[- ]?\\d{2}[- ]?\\d{4}$'
- 70c6b6a4ebc5a01f: 'hexcolor: шістнадцятковий код кольору, як-от "#FFFFFF: відповідає регулярному виразу ^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$'
- 0c64772dfdf9f44e: 'rgbcolor: код кольору RGB у вигляді rgb, як-от "rgb(255,255,2559"'
- e133f5e084627a0c: 'byte: двійкові дані в кодуванні base64'
- 8dce2c93ce26978f: 'password: будь-який рядок'
- 67a397106688c549: 'date: рядок дати, як-от "2006-01-02", згідно з визначенням full-date у RFC3339'
- 4ff668741ac2f095: 'duration: рядок тривалості, як-от "22 ns", який розбирає time.ParseDuration у Golang або який сумісний із форматом тривалості Scala'
- 4307aaf13b794539: 'datetime: рядок дати й часу, як-от "2014-12-15T19:30:20.000Z", згідно з визначенням date-time у RFC3339.'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-embedded-resource:
- 326f69bd65e3c3e1: x-kubernetes-embedded-resource визначає, що значення є вбудованим обʼєктом Kubernetes runtime.Object з TypeMeta і ObjectMeta.
  81613fa0e8f8d6bf: Тип має бути object.
  8d99839d2c7ec0ff: Дозволено додатково обмежувати вбудований обʼєкт.
  c87ea2378dd3cc14: kind, apiVersion і metadata перевіряються автоматично.
  7c1e178fc68cd7c9: x-kubernetes-preserve-unknown-fields може мати значення true, але це не обовʼязково, якщо обʼєкт описано повністю (з точністю до kind, apiVersion, metadata).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-int-or-string:
- e3bfbd8b87a533c0: x-kubernetes-int-or-string вказує, що це значення є або цілим числом, або рядком.
  8d72fa92de1c9a47: 'Якщо задано true, дозволено порожній type, а type як дочірній елемент anyOf допускається за умови дотримання одного з таких шаблонів:'
- 6a7ab0ff9f10ec04: 'anyOf:'
- 3d6f29492f10eef2: 'type: integer'
- fa248ef0e70c38aa: 'type: string'
- e4c1c2f907f1e61c: 'allOf:'
- 8c2412daed2c6e3c: '... нуль або більше'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-list-map-keys:
- 216f5ecdb5274a8d: x-kubernetes-list-map-keys анотує масив, у якого x-kubernetes-list-type має значення `map`, задаючи ключі, що використовуються як індекс мапи.
- 924b7bf2072113a0: Цей тег МАЄ використовуватися лише для списків, у яких розширення "x-kubernetes-list-type" має значення "map".
  05dd4474e70b7f12: Крім того, значення, вказані для цього атрибута, мають бути полями скалярного типу в дочірній структурі (вкладеність не підтримується).
- b2d33e0ec406e4d6: Указані властивості повинні або бути обовʼязковими, або мати стандартне значення, щоб ці властивості гарантовано були в усіх елементах списку.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-list-type:
- b82f6a5a4fa11568: x-kubernetes-list-type анотує масив, щоб докладніше описати його топологію.
  17f3ca0760301a03: 'Це розширення дозволено використовувати лише для списків, і воно може мати одне з 3 значень:'
- 160b9a61d63a623b: '`atomic`: список розглядається як єдина сутність, подібно до скаляра.'
  b1cc322eebe67fdc: Під час оновлення атомарні списки замінюються повністю.
  f655e3091033a8f8: Це розширення можна використовувати для списків будь-якого типу (структур, скалярів, ...).
- 7cdcdf058a1b0394: '`set`: множини — це списки, які не повинні містити кількох елементів з однаковим значенням.'
  d5dc6fb56eec13b5: Кожне значення має бути скаляром, обʼєктом, у якого x-kubernetes-map-type має значення `atomic`, або масивом, у якого x-kubernetes-list-type має значення `atomic`.
- f0e543c4271bf25a: '`map`: ці списки схожі на мапи тим, що їхні елементи мають відмінний від індексу ключ, за яким їх ідентифікують.'
  0d8f993cc0ed95c6: Під час злиття порядок зберігається.
  cb410812c92a4518: Тег map дозволено використовувати лише для списку з елементами типу object.
- 25003e08b7bc1220: Стандартно для масивів — atomic.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-map-type:
- c38ba4f4aeca3aff: x-kubernetes-map-type анотує обʼєкт, щоб докладніше описати його топологію.
  457126db04dcbbe0: 'Це розширення дозволено використовувати лише тоді, коли тип — object, і воно може мати одне з 2 значень:'
- ed13a7499e4c90fd: '`granular`: ці мапи є справжніми мапами (парами ключ-значення), і всі поля незалежні одне від одного (кожне з них може змінювати окремий виконавець).'
  6fa487939edbb5fb: Це стандартна поведінка для всіх мап.
- 160b9a61d63a623b: '`atomic`: список розглядається як єдина сутність, подібно до скаляра.'
  899c09843f225914: Під час оновлення атомарні мапи замінюються повністю.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-preserve-unknown-fields:
- 4885dcd75797e24d: x-kubernetes-preserve-unknown-fields не дає серверу API на етапі декодування відкидати поля, не зазначені в схемі перевірки.
  5ebc76e4eeb6b33a: Це діє на поля рекурсивно, але якщо в схемі вказано вкладені properties або additionalProperties, відновлюється звичайне відкидання.
  49b1eadf4b3f2390: Значення може бути або true, або невизначеним.
  23427efc2d485a4e: False заборонено.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps/x-kubernetes-validations:
- b727b2d83707f315: x-kubernetes-validations описує список правил перевірки, написаних мовою виразів CEL.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray:
- 17792851930c09ab: JSONSchemaPropsOrArray представляє значення, яке може бути або JSONSchemaProps, або масивом JSONSchemaProps.
  71a26059ef871161: Існує головно для потреб серіалізації.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool:
- 473609018036f1bd: JSONSchemaPropsOrBool представляє JSONSchemaProps або булеве значення.
  916d8b6b182f8d68: Для булевої властивості стандартно — true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray:
- 4f79030e29799205: JSONSchemaPropsOrStringArray представляє JSONSchemaProps або масив рядків.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.SelectableField:
- f905fa2aa056e516: SelectableField задає шлях JSON до поля, яке можна використовувати із селекторами полів.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.SelectableField/jsonPath:
- f0ede82e33896707: jsonPath — це простий шлях JSON, який обчислюється для кожного власного ресурсу, щоб отримати значення для селектора полів.
  6a4f05478883d7f6: Дозволено лише шляхи JSON без нотації масивів.
  41ef0a5e8750f5bb: Має вказувати на поле типу string, boolean або integer.
  9f164947bbc7ab42: Дозволено типи зі значеннями enum і рядки з форматами.
  122e3dfda03f9a9a: Якщо jsonPath посилається на поле, якого немає в ресурсі, результатом обчислення jsonPath є порожній рядок.
  148a4d227994061c: Не повинен указувати на поля метаданих.
  58ef5701f95d09cf: Обовʼязкове.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/path:
- 6dce7676d053bf02: path — це необовʼязковий шлях URL, за яким відбуватиметься звернення до вебхука.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ServiceReference/port:
- 42235ad1d2731b10: port — це необовʼязковий порт сервісу, через який відбуватиметься звернення до вебхука.
  adab6d387cf130c4: '`port` має бути допустимим номером порту (1-65535 включно).'
  5e7633208c59534f: Стандартно — 443 задля зворотної сумісності.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule:
- 1c9b5e2cfc9d8760: ValidationRule описує правило перевірки, написане мовою виразів CEL.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/fieldPath:
- 92c7b68825041a97: fieldPath представляє шлях до поля, який повертається, коли перевірку не пройдено. Це має бути відносний шлях JSON (тобто з нотацією масивів), що відлічується від розташування цього розширення x-kubernetes-validations у схемі й посилається на наявне поле. Наприклад, коли перевірка стосується певного атрибута `foo` у мапі `testMap`, для fieldPath можна задати `.testMap.foo`. Якщо перевірка вимагає, щоб два списки мали унікальні атрибути, у fieldPath можна вказати будь-який із цих списків, наприклад `.testList`. Числові індекси списків не підтримуються. Наразі підтримується операція доступу до дочірнього елемента для посилання на наявне поле. Докладніше див. у розділі [Підтримка JSONPath у Kubernetes](https://kubernetes.io/docs/reference/kubectl/jsonpath/). Числові індекси масивів не підтримуються. Щоб послатися на поле, імʼя якого містить спеціальні символи, використовуйте `['specialName']`. Наприклад, для атрибута `foo.34$` у списку `testList` у fieldPath можна вказати `.testList['foo.34$']`
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/message:
- faa145c6955d0102: Message представляє повідомлення, яке показується, коли перевірку не пройдено.
  d8cd2ceb51c31e98: Повідомлення обовʼязкове, якщо Rule містить розриви рядків.
  fd10f581f9f122b6: Повідомлення не повинно містити розривів рядків.
  57cb029648a10f04: 'Якщо не задано, повідомлення має вигляд "failed rule: {Rule}".'
  d1556c8373a63023: Наприклад, "must be a URL with the host matching spec.host"
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/messageExpression:
- f05b057f2d7c504b: MessageExpression оголошує вираз CEL, результатом якого є повідомлення про невдалу перевірку, що повертається, коли це правило не виконано.
  653db01972aac70e: Оскільки messageExpression використовується як повідомлення про невдачу, результатом його обчислення має бути рядок.
  e42d158cf703050f: Якщо в правилі є і message, і messageExpression, то в разі невдалої перевірки буде використано messageExpression.
  e14ecbad2b3a427f: Якщо messageExpression спричиняє помилку часу виконання, ця помилка записується в журнал, а повідомлення про невдалу перевірку формується так, ніби поле messageExpression не задано.
  d7557d67c6398491: Якщо результатом messageExpression є порожній рядок, рядок лише з пробілів або рядок із розривами рядків, повідомлення про невдалу перевірку також буде сформовано так, ніби поле messageExpression не задано, а в журнал буде записано, що результатом messageExpression став порожній рядок, рядок лише з пробілів або рядок із розривами рядків.
  d68ed27f0a5f19b1: messageExpression має доступ до всіх тих самих змінних, що й правило; єдина відмінність — тип результату.
  6b302442e4a81ad0: 'Приклад: "x must be less than max ("+string(self.max)+")"'
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/optionalOldSelf:
- 5001382e18073478: optionalOldSelf використовується, щоб правило переходу обчислювалося навіть тоді, коли обʼєкт створюється вперше або в старому обʼєкті немає значення.
- dfe70ced52c6c15e: Якщо ввімкнено, `oldSelf` буде необовʼязковим значенням CEL (optional), яке дорівнюватиме `None`, якщо старого значення немає або коли обʼєкт створюється вперше.
- 2be84adc14d937b7: Перевірити наявність oldSelf можна за допомогою `oldSelf.hasValue()`, а після перевірки видобути значення — за допомогою `oldSelf.value()`.
  6feb28b29866e20f: 'Докладніше див. у документації CEL про типи Optional: https://pkg.go.dev/github.com/google/cel-go/cel#OptionalTypes'
- 4bb06b5f27249ec1: Не можна задавати, якщо `oldSelf` не використовується в `rule`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/reason:
- 0ba4eeda266e2f78: reason надає машиночитну причину невдалої перевірки, яка повертається клієнту, коли запит не проходить це правило перевірки.
  681aea1f75bf1a5e: Код статусу HTTP, що повертається клієнту, відповідатиме причині першого невиконаного правила перевірки.
  bc8be5c8c74d6563: 'Наразі підтримуються такі причини: "FieldValueInvalid", "FieldValueForbidden", "FieldValueRequired", "FieldValueDuplicate".'
  194582c02bf6a84f: Якщо не задано, стандартно використовується "FieldValueInvalid".
  de94fe1b465202be: Читаючи це значення, клієнти повинні приймати всі причини, додані в майбутньому, а невідомі причини слід трактувати як FieldValueInvalid.
- 4ca8444d0580668e: використовується, щоб повідомити про збіг значень, які мають бути унікальними (наприклад, унікальних ідентифікаторів).
- 5ffd1991c416e124: використовується, щоб повідомити про допустимі (за правилами форматування) значення, які було б прийнято за певних умов, але які не дозволені за поточних умов (як-от політика безпеки).
- bca884627b9e849f: використовується, щоб повідомити про неправильно сформовані значення (наприклад, невідповідність регулярному виразу, завелика довжина, вихід за межі).
- f7e1810f08b505a0: використовується, щоб повідомити про обовʼязкові значення, яких не надано (наприклад, порожні рядки, значення null або порожні масиви).
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule/rule:
- db381ec8979eee1b: Rule представляє вираз, який буде обчислено засобами CEL.
  3519cd2075f61ae3: 'Див.: https://github.com/google/cel-spec Область дії Rule визначається розташуванням розширення x-kubernetes-validations у схемі.'
  4b23a0fc669ef5d3: Змінну `self` у виразі CEL привʼязано до значення в цій області дії.
  1fe1e26bb2b4a168: 'Приклад:'
- 57a643e653508289: 'Правило, область дії якого — корінь ресурсу з підресурсом status: {"rule": "self.status.actual <= self.spec.maxDesired"}'
- 9b7f05a149226950: Якщо область дії Rule — обʼєкт із властивостями, доступні властивості обʼєкта можна вибирати як поля через `self.field`, а наявність поля можна перевірити через `has(self.field)`.
  5073a8aa0e39614e: Поля зі значенням null у виразах CEL вважаються відсутніми.
  9bf97a06c1995323: Якщо область дії Rule — обʼєкт з additionalProperties (тобто мапа), значення мапи доступні через `self[mapKey]`, наявність ключа в мапі можна перевірити через `mapKey in self`, а всі записи мапи доступні через макроси й функції CEL, як-от `self.all(...)`.
  17a5a2061d09a225: Якщо область дії Rule — масив, елементи масиву доступні через `self[i]`, а також через макроси й функції.
  8331442bef381f2e: Якщо область дії Rule — скаляр, `self` привʼязано до скалярного значення.
  f5e7fe8cb29eaeda: 'Приклади:'
- a374eef4904e1f78: 'Правило, область дії якого — мапа обʼєктів: {"rule": "self.components[''Widget''].priority < 10"}'
- 8cda376afe08fcad: 'Правило, область дії якого — список цілих чисел: {"rule": "self.values.all(value, value >= 0 && value < 100)"}'
- 955e68466ef41597: 'Правило, область дії якого — рядкове значення: {"rule": "self.startsWith(''kube'')"}'
- 0776024f3d67c2d0: '`apiVersion`, `kind`, `metadata.name` і `metadata.generateName` завжди доступні з кореня обʼєкта та з будь-яких обʼєктів, анотованих x-kubernetes-embedded-resource.'
  ee05116cb352dfd6: Жодні інші властивості метаданих не доступні.
- cac19a08189477a3: Невідомі дані, збережені у власних ресурсах завдяки x-kubernetes-preserve-unknown-fields, недоступні у виразах CEL.
  e37555ce3468da10: 'До них належать:'
- b1284a60fcedb938: Значення невідомих полів, збережені схемами обʼєктів з x-kubernetes-preserve-unknown-fields.
- 100347f3b2200a61: Властивості обʼєкта, схема яких має «невідомий тип».
  777d9fd6f829be0b: '«Невідомий тип» рекурсивно визначається так:'
- e03c811a2ea2b1da: Схема без типу, у якій x-kubernetes-preserve-unknown-fields має значення true
- f2a97ba3e8072c51: Масив, у якого схема items має «невідомий тип»
- 52a73d8ad098ed86: Обʼєкт, у якого схема additionalProperties має «невідомий тип»
- fa78712d3d33e8ca: 'Правило, що звертається до властивості з іменем "namespace": {"rule": "self.__namespace__ > 0"}'
- 6ec96195a88ac11a: 'Правило, що звертається до властивості з іменем "x-prop": {"rule": "self.x__dash__prop > 0"}'
- 7688c3ca3394cd62: 'Правило, що звертається до властивості з іменем "redact__d": {"rule": "self.redact__underscores__d > 0"}'
- c5a9a04683aeabca: Під час перевірки рівності масивів, у яких x-kubernetes-list-type має значення 'set' або 'map', порядок елементів ігнорується, тобто [1, 2] == [2, 1].
  8209e3ee2df2ac14: 'Конкатенація масивів з x-kubernetes-list-type використовує семантику типу списку:'
- 2f2ef6123bb0421b: Якщо `rule` використовує змінну `oldSelf`, воно неявно є правилом переходу (`transition rule`).
- e4676c976d762132: Стандартно змінна `oldSelf` має той самий тип, що й `self`.
  c9ca823cb4b1d365: Коли `optionalOldSelf` має значення true, змінна `oldSelf` є необовʼязковою змінною CEL (optional), у якої value() має той самий тип, що й `self`.
  6bb7ba44120a2a73: Подробиці див. у документації до поля `optionalOldSelf`.
- 1c41f97b1222781b: Стандартно правила переходу застосовуються лише до запитів UPDATE і пропускаються, якщо старого значення не вдалося знайти.
  733b0ce45d017db9: Щоб правило переходу обчислювалося безумовно, можна задати для `optionalOldSelf` значення true.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig:
- 369cfc33cd10726c: WebhookClientConfig містить інформацію для встановлення зʼєднання TLS із вебхуком
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookClientConfig/service:
- b9ac3533a0514993: service — це посилання на сервіс цього вебхука.
  6ac8098881dd2ba4: Потрібно вказати або service, або url.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion:
- e93d191d2764b063: WebhookConversion описує, як викликати вебхук перетворення
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion/clientConfig:
- d0417bd8e690fc06: clientConfig — це вказівки щодо того, як викликати вебхук, якщо стратегія — `Webhook`.
io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.WebhookConversion/conversionReviewVersions:
- d14ba5b32b03ed4e: conversionReviewVersions — це впорядкований список бажаних версій `ConversionReview`, на які очікує вебхук.
  dd08d760f2b3c720: Сервер API використає першу версію зі списку, яку він підтримує.
  1878322d6e1c110c: Якщо сервер API не підтримує жодної з указаних у цьому списку версій, перетворення власного ресурсу завершиться помилкою.
  1692cb43fbcd851f: Якщо збережена конфігурація вебхука вказує дозволені версії й не містить жодної версії, відомої серверу API, виклики вебхука завершуватимуться помилкою.
