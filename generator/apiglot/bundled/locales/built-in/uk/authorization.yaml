# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.authorization.v1.AuthorizationOptions:
- 69e7f5ea0ba0e277 A12A66: Параметри, які описують можливості клієнта щодо авторизації.
io.k8s.api.authorization.v1.AuthorizationOptions/handledDecisionTypes:
- 7bf585eacdbcc77b 7A7A66: Типи рішень, які клієнт може обробити у своєму контексті.
  8d6039651e83eead 893b3b067ab93732 A22: 'Наразі допустимі значення:'
- a78d3c28a2d35a42 A4A3A1A35: '[Allow, Deny, NoOpinion] (для клієнтів, які не підтримують умов) або'
- e49de632a9b067b5 A4A3A1A6A9A2A29A137A8A33A1A6: '[Allow, Deny, NoOpinion, ConditionsMap, Union, ...] (для клієнтів, які підтримують умови). Якщо авторизатор хоче повернути умови, але клієнт не вказав тут, що готовий їх обробляти, авторизатор має натомість повернути безпечне безумовне рішення, яке не надає доступу (fail closed): Deny, якщо була хоча б одна умова Deny, інакше — NoOpinion.'
- 6e25369e14aaa998 A52: Порядок у цьому списку не має значення; його слід розглядати як множину.
  a9b9db42f8c84f18 7b49d21332dec8c0 A104: Сервер не відхиляє нерозпізнаних типів рішень, а зважає на те, чи підтримує клієнт режим, який підтримує й сервер.
  a02d02f1aa71077d 7631e9b015379189 A57: Усі клієнти мають підтримувати «класичну» авторизацію без умов.
io.k8s.api.authorization.v1.Condition:
- 14e2e14d358c5bf6 A131: Окрема умова авторизації, яку потрібно обчислити за даними, доступними далі в ланцюжку обробки запиту, наприклад за обʼєктами, доступними на етапі допуску.
io.k8s.api.authorization.v1.Condition/condition:
- cdc5eee5b1462713 58: Повертає умову, яку потрібно обчислити, закодовану в рядок.
  41c4d19a4c6f80c6 ed08a257bdab8708 A33A9A20: Це чиста детермінована функція, яка за ConditionsData повертає булеве значення (або помилку).
  b92831ae75fbc00d 1f671482b140a233 A29: Цей рядок не обовʼязково зрозумілий людині.
  07b6dbc959739c07 3acb0a6b40fc9343 A12AA60: Поле необовʼязкове, якщо авторизатору досить самого ідентифікатора, щоб знати, як обчислити умову.
io.k8s.api.authorization.v1.Condition/description:
- 021500c8c6060d20 91: Необовʼязковий зрозумілий людині опис, який можна показувати як повідомлення про помилку або для налагодження.
  9163ed67ef6be714 ec91fdd9256cb75a A7: Необовʼязкове поле.
io.k8s.api.authorization.v1.Condition/id:
- 0b2939e02022123c 79A9A12: Однозначно ідентифікує цю умову в межах авторизатора, який її створив, і ConditionsMap, до якої вона входить.
  aeb31926836a170f 14e0286a3fc1558f A11A17: Перевіряється як ключ мітки Kubernetes.
  f50efede01dff94f 321e5ce957ea0e5e A45A12: Усі домени вигляду *.k8s.io або *.kubernetes.io зарезервовано для Kubernetes.
io.k8s.api.authorization.v1.Condition/type:
- 57df6f46c74798c2 65: Тип умови, якщо можливих варіантів кілька.
  a4da2710276ba6b0 5a304aa955bd3280 A19A17: Значення слід задавати у форматі ключа мітки Kubernetes.
  e49b92cda5b2d3e4 321e5ce957ea0e5e A45A12: Усі домени вигляду *.k8s.io або *.kubernetes.io зарезервовано для Kubernetes.
  5baa8b92161cfdc2 c2ca0471deeaf99b 45AAA22: authorizer.kubernetes.io/cel — це тип умов для CEL; такі умови обробляє kube-apiserver.
  1b28ae0b47a182dc ec91fdd9256cb75a A7: Необовʼязкове поле.
  7f0b7755bdf474fd f7842347977e9a7e A63: Його можна пропустити, якщо авторизатор уже знає, як обчислити умову.
io.k8s.api.authorization.v1.ConditionsAwareDecision:
- f022fd3df71a4157 A9A4A39: Рішення одного авторизатора.
  fe430bf0e761be42 33b16d46a041194a A36A9A4A7A22: Це тип-перелік, варіанти якого описано в ConditionsAwareDecisionType, доповнений причиною та помилкою.
io.k8s.api.authorization.v1.ConditionsAwareDecision/allow:
- 3f4b6a1764134dac 30A12: Безумовне рішення Allow.
  95737081a415c85f 95c43d1d8a436228 A20A33: Не повинно дорівнювати null, коли type == "Allow"; інакше це поле не можна задавати.
io.k8s.api.authorization.v1.ConditionsAwareDecision/conditionsMap:
- daf13ed43d074f8d 10A58: Умовне рішення у вигляді мапи умов.
  fefa04941f0a39a5 90e7fdb672fa9ee4 A20A9A31: Не повинно дорівнювати null, коли type == "ConditionsMap"; інакше це поле не можна задавати.
io.k8s.api.authorization.v1.ConditionsAwareDecision/deny:
- 6a67f29e8ca3e5dd 29A11: Безумовне рішення Deny.
  e03e903bc6ac4073 226c19f5039af970 A20A32: Не повинно дорівнювати null, коли type == "Deny"; інакше це поле не можна задавати.
io.k8s.api.authorization.v1.ConditionsAwareDecision/noOpinion:
- c4744fd6e9051d94 2A31A1A14: Безумовне рішення NoOpinion.
  2a7b8ec5a9216510 9cff64ba0a012b14 A20A1A35: Не повинно дорівнювати null, коли type == "NoOpinion"; інакше це поле не можна задавати.
io.k8s.api.authorization.v1.ConditionsAwareDecision/type:
- 3a5fa74aa93c327b 61: Тип рішення; слугує дискримінатором переліку.
- 527d8214470ef171 25A22: означає безумовне рішення Allow, яке ухвалив авторизатор.
- 956f2265ac1b9c57 118: означає рішення авторизатора, яке залежить від даних запиту, доступних далі в ланцюжку його обробки, а отже, на цьому етапі є умовним.
- 357c270e4465dc3d 25A21: означає безумовне рішення Deny, яке ухвалив авторизатор.
- d923c9ed9f2cf887 25A1A173: 'означає безумовне рішення NoOpinion, яке ухвалив авторизатор: він не має певної думки щодо того, дозволити запит чи заборонити, тож висловитися можуть наступні авторизатори в обʼєднанні.'
- 236e04da5262b6bd 102: означає тип рішення, за якого остаточне рішення обчислюється за впорядкованим списком підлеглих авторизаторів та їхніми окремими рішеннями.
  87d295ec62d253eb e20b7df314623280 A39A34A3A4A1A6A9A57: Отже, рішення можна подати як дерево, у якому рішення Union є внутрішніми вузлами, а рішення Deny/Allow/NoOpinion/ConditionsMap — листками, які відвідуються в порядку обходу в глибину.
io.k8s.api.authorization.v1.ConditionsAwareDecision/union:
- 7a8b31724a2743c8 120: Утворює впорядковане дерево рішень, у якому рішення-обʼєднання є внутрішнім вузлом, а рішення всіх інших типів — листками.
  a640aa1ce3802a23 819f46c581f24e73 A67A6A18: Рішення-листки обчислюються в порядку обходу в глибину, доки не буде знайдено рішення Allow або Deny.
  8877e84f44535d2e 8fddfb7191a59ea9 A111A14: Щоб рішення було легше тлумачити, їхній порядок має збігатися з порядком авторизаторів в обʼєднаному авторизаторі, але ключем мапи є authorizerName.
  77ce4ae665b0e77b 4476e47a92836e10 A32A9A57A4A3A1A6: Хоча б один листок повинен мати тип ConditionsMap, бо інакше обʼєднання можна було б тривіально звести до одного рішення Allow/Deny/NoOpinion.
- 4b975115396d69ab A32A33: Має містити хоча б один елемент, коли type == "Union"; інакше це поле не можна задавати.
io.k8s.api.authorization.v1.ConditionsMap:
- acb57f5131495e37 A9A35AA35: Мапа умов, у якій ключем для всіх умов з усіма ефектами є ідентифікатор.
  5c9970b090f54bc5 b6df18af42e13a9a A2A9A20A25A12: ConditionsMap має містити хоча б одну умову Allow або хоча б одну умову Deny.
  93f50b5dd6179859 5300d4a0cecbcebe A39: Загалом вона не може містити більше ніж 128 умов.
  6603b3abb08cdd27 8482531a89c9c321 A129: Умови обчислюються за даними, які стають доступними пізніше, щоб визначити, чи авторизатор, який створив ці умови, дозволяє запит, чи забороняє його.
  66699b11c166606d 8f5ff05302884ff5 A59A1A6: Якщо результат обчислення всіх умов у мапі — false, остаточним рішенням має бути NoOpinion.
io.k8s.api.authorization.v1.ConditionsMap/allowConditions:
- f1c41cece4625bd5 5A34A10: Умови з ефектом Allow.
  066a22646034a591 5757401c1df093e9 A35A9A24A4: Якщо результат обчислення хоча б однієї такої умови — true, результатом усієї ConditionsMap має бути Allow.
io.k8s.api.authorization.v1.ConditionsMap/denyConditions:
- ec5b674fce3eafe8 4A34A9: Умови з ефектом Deny.
  6274775d765b1bf7 27a10b36aa2d9f5b A42A9A24A3: Якщо результат обчислення хоча б однієї такої умови — true або помилка, результатом усієї ConditionsMap має бути Deny.
io.k8s.api.authorization.v1.ConditionsMap/noOpinionConditions:
- 65f05ab44f668a1a 2A6A34A1A12: Умови з ефектом NoOpinion.
  ce8c1b645a897ca3 b2a1de6f81d022dd A42A9A24A1A6: Якщо результат обчислення хоча б однієї такої умови — true або помилка, результатом усієї ConditionsMap має бути NoOpinion.
io.k8s.api.authorization.v1.FieldSelectorAttributes:
- ac90f006eeb5243a A4A7A37: Описує доступ, обмежений за полями.
  434cd8dbab5e0545 89476bdd6d8023c5 A28: 'Авторам вебхуків рекомендовано:'
- 81304624a93e7779 9A35: стежити, щоб rawSelector і requirements не було задано одночасно
- 817dd4043e52f016 33: враховувати поле requirements, якщо його задано
- 04f1ad85480e80b2 29A17: не намагатися розбирати чи враховувати поле rawSelector, якщо його задано.
- d7e934acdd765b2a A19AAA148: 'Це потрібно, щоб не допустити нової вразливості на зразок CVE-2022-2880 (тобто небажано покладатися на те, що різні системи розбиратимуть запит однаково); докладніше: https://www.oxeye.io/resources/golang-parameter-smuggling-attack.'
  bc0227a963e9663b e2f27bc11ed5c62c A5A6A5A32: 'Для точок доступу *SubjectAccessReview у kube-apiserver:'
- 30dee20fac75a64b A4A59: Якщо поля rawSelector і requirements порожні, запит не обмежується.
- 833a2d7b3db907d5 A4A45A49: Якщо rawSelector задано, а поле requirements порожнє, rawSelector буде розібрано, і в разі успіху запит буде обмежено.
- 37358e60028f08f0 A4A69: Якщо поле rawSelector порожнє, а requirements задано, слід враховувати requirements.
- f1999eb247bccc95 A4A60: Якщо задано і rawSelector, і requirements, запит недопустимий.
io.k8s.api.authorization.v1.FieldSelectorAttributes/rawSelector:
- 4e3ebada610e8543 3A77: Селектор полів, серіалізований так, як його передають у параметрі запиту.
  2f78d0e22f8ad320 0d59ea91f5a88264 A45A7: Реалізаціям вебхуків рекомендовано ігнорувати rawSelector.
  f1980e0814c6d15d 305e06d2a42df8e4 A16A6A5A20A43: '*SubjectAccessReview у kube-apiserver розбиратиме rawSelector, якщо requirements не задано.'
io.k8s.api.authorization.v1.FieldSelectorAttributes/requirements:
- af8cbf5256720568 53: Результат розбору селектора полів.
  9ba1e673b53d5310 47c412775d56e67b A61: Щоб екземпляр ресурсу відповідав селектору, мають виконуватися всі вимоги.
  dfe9957416c8bf91 a05d5f1f8512b9de A79: Вебхук має обробляти вимоги, але спосіб обробки вибирає сам.
  c148b9a8b25f0c2a b2e659af69fb9361 A108: Вимоги можуть лише обмежувати запит, тож, якщо їх не розпізнано, його можна безпечно авторизувати як необмежений.
io.k8s.api.authorization.v1.LabelSelectorAttributes:
- f2a8ed6984f60205 A4A7A37: Описує доступ, обмежений за мітками.
  818bdefc5974f180 89476bdd6d8023c5 A28: 'Авторам вебхуків рекомендовано:'
io.k8s.api.authorization.v1.LabelSelectorAttributes/requirements:
- 7b1108c21e5dd5c3 53: Результат розбору селектора міток.
  2f89b90788f5f4e0 47c412775d56e67b A61: Щоб екземпляр ресурсу відповідав селектору, мають виконуватися всі вимоги.
  66ec70e9c6e417c1 a05d5f1f8512b9de A79: Вебхук має обробляти вимоги, але спосіб обробки вибирає сам.
  435be2488917baed b2e659af69fb9361 A108: Вимоги можуть лише обмежувати запит, тож, якщо їх не розпізнано, його можна безпечно авторизувати як необмежений.
io.k8s.api.authorization.v1.LocalSubjectAccessReview:
- 70bef06c55a5d1e4 A4A6A5A70: Перевіряє, чи може користувач або група виконати дію в заданому просторі імен.
  946b1fe018ca153c 9a281eea31b1d1c2 A105: Оскільки цей ресурс належить до простору імен, на рівні простору імен значно простіше задати політику, яка дає право перевіряти дозволи.
io.k8s.api.authorization.v1.LocalSubjectAccessReview/spec:
- b253a2aa2b2d9b64 49: Відомості про запит, що перевіряється.
  2cc510978255dda8 95fb29b4b965fa6b 62: spec.namespace має збігатися з простором імен, до якого надіслано запит.
  a399e317610d07e3 37521ef1bb877440 A19: Якщо поле порожнє, воно отримує стандартне значення.
io.k8s.api.authorization.v1.LocalSubjectAccessReview/status:
- 5aa30e46d7df4b52 70: Сервер вказує в цьому полі, чи дозволено запит
io.k8s.api.authorization.v1.NamedConditionsAwareDecision:
- c05ee64f9eebf469 A4A9A4A15A9A4A35: Іменоване рішення ConditionsAwareDecision, яке повернув авторизатор, що входить до обʼєднання.
io.k8s.api.authorization.v1.NamedConditionsAwareDecision/authorizerName:
- 36669d4cbad2e800 10A72A77AAA14: Імʼя авторизатора, який створив умову; завдяки йому під час обчислення умов можна зіставити потрібне рішення з потрібним авторизатором, навіть на різних репліках сервера API.
  421822025106cf02 f9f0056d64cb740a A26: Імʼя має залишатися сталим у часі.
  b47006b23bf8dfbd 16c73086a64c9888 A68: Воно має бути унікальним у межах певного обʼєднаного авторизатора, але не обовʼязково глобально.
io.k8s.api.authorization.v1.NamedConditionsAwareDecision/decision:
- 4acc2dbcbb58be03 56: Внутрішнє рішення, яке повернув авторизатор.
io.k8s.api.authorization.v1.NonResourceAttributes:
- 04b8ef2e857a1deb A2A7A79A18: Доступні інтерфейсу Authorizer атрибути авторизації для нересурсних запитів.
io.k8s.api.authorization.v1.NonResourceAttributes/path:
- e3587bb700256f44 9AAA16: Шлях URL запиту.
io.k8s.api.authorization.v1.NonResourceAttributes/verb:
- b6ea7770d26fab2f 17AAAA4: Стандартне дієслово HTTP.
io.k8s.api.authorization.v1.NonResourceRule:
- 7e6171b400d3f11b A2A7A54: Відомості про правило, що не стосується ресурсів
io.k8s.api.authorization.v1.NonResourceRule/nonResourceURLs:
- 3b3d155afeafb7b2 3A7AAA47: Набір часткових URL-адрес, до яких користувач повинен мати доступ.
  d11e6bdb2b645a9f c6c541d6b34a1b3b 45: Символ * дозволено, але лише замість усього останнього сегмента шляху.
  c0dd6ebc8bdbe807 84cb772f0a80f497 8: '"*" означає всі.'
io.k8s.api.authorization.v1.NonResourceRule/verbs:
- 4ea8510da442db60 35AAA41: Список дієслів API Kubernetes для нересурсних запитів, як-от get, post, put, delete, patch, head, options.
  70ea6c20ef88d1bd 84cb772f0a80f497 8: '"*" означає всі.'
- f12a4b188a4ecf02 A33AAA41: Список дієслів API Kubernetes для нересурсних запитів, як-от get, post, put, delete, patch, head, options.
  ea14db1d366671e1 84cb772f0a80f497 8: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceAttributes:
- 41d1dd9d73bbcc78 A7A76A18: Доступні інтерфейсу Authorizer атрибути авторизації для ресурсних запитів.
io.k8s.api.authorization.v1.ResourceAttributes/fieldSelector:
- 2d9112f215d002da 5A49: Обмеження доступу за полями.
  5400594d56d8a141 cd64341c96f75c47 A31: Може лише звужувати доступ, а не розширювати його.
- bab77c45e78b0248 A20: Це альфа-поле.
  93c0a3f3bbc0fcc5 213e4b479e8d3b9d A29A8A3A36: Щоб використовувати його, потрібно ввімкнути функціональну можливість `AuthorizeWithSelectors` (стандартно її вимкнено).
io.k8s.api.authorization.v1.ResourceAttributes/group:
- 38160d1014e1da59 10AAAA9A7: Група API ресурсу.
  0bf6769b16441e88 84cb772f0a80f497 8: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceAttributes/labelSelector:
- 6417c5961469b02c 5A50: Обмеження доступу за мітками.
  32339829742ec0b6 cd64341c96f75c47 A31: Може лише звужувати доступ, а не розширювати його.
io.k8s.api.authorization.v1.ResourceAttributes/name:
- c69c261530d4dfe5 66: Імʼя ресурсу, який запитують операцією "get" або видаляють операцією "delete".
  cc07ed27372f85ee 9f60ccaa48ff9d39 13: '"" (порожнє значення) означає всі.'
io.k8s.api.authorization.v1.ResourceAttributes/namespace:
- ccf02e376e6a3a17 48A81A4A6A5A88A6A5A7A3A6A5A5: Простір імен запитуваної дії. Наразі немає різниці між відсутністю простору імен і всіма просторами імен. Для обʼєктів LocalSubjectAccessReview "" (порожнє значення) замінюється стандартним; для ресурсів рівня кластера "" (порожнє значення) залишається порожнім; для ресурсів рівня простору імен у SubjectAccessReview або SelfSubjectAccessReview "" (порожнє значення) означає «усі».
io.k8s.api.authorization.v1.ResourceAttributes/resource:
- 55bf14fc74cbbcf8 39: Один із наявних типів ресурсів.
  bd3572d1f998d98b 84cb772f0a80f497 8: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceAttributes/subresource:
- 05d4f2a3400f63d7 42: Один із наявних типів ресурсів.
  8c8be009a69cc7f8 4d807d3e0d9f87ba 9: '"" означає «жодного».'
io.k8s.api.authorization.v1.ResourceAttributes/verb:
- 46498aa6bd8b3a27 25AAA43: Дієслово ресурсного API Kubernetes, як-от get, list, watch, create, update, delete, proxy.
  76826ae4ad0f6998 84cb772f0a80f497 8: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceAttributes/version:
- 6c9b4b4ca75ca436 12AAAA11A7: Версія API ресурсу.
  72f2df7bb906324b 84cb772f0a80f497 8: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceRule:
- f8fee020712808bf A7A60: Список дій, які субʼєкту дозволено виконувати з ресурсами.
  e7077c172a2aa5df 8f64bfba23c9d627 A72: Порядок у списку не має значення; список може містити дублікати й бути неповним.
io.k8s.api.authorization.v1.ResourceRule/apiGroups:
- 371680ad0fc5faa5 3A19AAAA28: Імʼя групи API (APIGroup), що містить ресурси.
  9334a50bce5ac3bc c4815815718e3a2e A9AAA75AAA18: Якщо вказано кілька груп API, буде дозволено будь-яку запитану дію з переліченими ресурсами в будь-якій із цих груп.
  59f3539cccf0aed3 84cb772f0a80f497 8: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceRule/resourceNames:
- 794ba0109a4a7855 8A52: Необовʼязковий список дозволених імен, до яких застосовується правило.
  b1d027cfb52d9494 3b241353bf10bbc2 A37: Порожній набір означає, що дозволено все.
  e928bae399d9ce90 84cb772f0a80f497 8: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceRule/resources:
- dd786214def30e84 44: Список ресурсів, до яких застосовується це правило.
  9647e5337af79155 3763cb2892a0575c 25A5: '"*" означає всі ресурси у вказаних apiGroups.'
  2ecc1bfcf0021a10 dda0ecc5daf57709 62A5: '"*/foo" означає підресурс ''foo'' для всіх ресурсів у вказаних apiGroups.'
io.k8s.api.authorization.v1.ResourceRule/verbs:
- 0fbfbe3f477e9daa 32AAA44: Список дієслів API Kubernetes для ресурсів, як-от get, list, watch, create, update, delete, proxy.
  0a80bb8e9e18305e 84cb772f0a80f497 8: '"*" означає всі.'
- 59089b1f748b844e A30AAA44: Список дієслів API Kubernetes для ресурсів, як-от get, list, watch, create, update, delete, proxy.
  8e342d4883b9150a 84cb772f0a80f497 8: '"*" означає всі.'
io.k8s.api.authorization.v1.SelfSubjectAccessReview:
- d9176d157bd62c76 A3A6A5A52: Перевіряє, чи може поточний користувач виконати дію.
  a7b7ba6f5315ecaf 7032564795a54884 A45: Якщо spec.namespace не заповнено, це означає «у всіх просторах імен».
  31fb0390be916827 56bcef7fe48997b5 A83: Перевірка власних дозволів (Self) — особливий випадок, оскільки користувачі завжди повинні мати змогу перевірити, чи можуть вони виконати дію
io.k8s.api.authorization.v1.SelfSubjectAccessReview/spec:
- b253a2aa2b2d9b64 49: Відомості про запит, що перевіряється.
  5f71c97b25e4a7a8 0de0e8ac3f9b0924 24: Поля user і groups мають бути порожніми
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec:
- 5c460114b2acf391 A3A6A5A5A35: Опис запиту на доступ.
  f69e5811373874a1 6829566daabfc29f A19A15A7A18: Потрібно задати рівно одне з полів resourceAttributes і nonResourceAttributes
- 5c460114b2acf391 A3A6A5A5A35: Опис запиту на доступ.
  060a3e507dd4cbf7 2e9a7e8e301db25b A11A7A12A12A2A7A12A18: Потрібно задати рівно одне з полів ResourceAuthorizationAttributes і NonResourceAuthorizationAttributes
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/authorizationOptions:
- 69e7f5ea0ba0e277 13A66: Параметри, які описують можливості клієнта щодо авторизації.
  4c9235df1752c967 b117751a4317f4f5 A72: Якщо не задано, задля зворотної сумісності підтримується лише безумовна авторизація.
  0ce1a0bcd0b8501a bdba43ed22942e9c A10A10A30: Потребує ввімкненої функції ConditionalAuthorization.
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/nonResourceAttributes:
- 9700b35d9ce94456 3A7A57: Відомості про запит на доступ, що не стосується ресурсів
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/resourceAttributes:
- b1e9e4bb48c31652 8A54: Відомості про запит на доступ до ресурсу
- 4da33930197383ef A7A12A54: Відомості про запит на доступ до ресурсу
io.k8s.api.authorization.v1.SelfSubjectRulesReview:
- 6c26840fd95a0915 A3A6A4A70: Перелічує дії, які поточний користувач може виконувати в просторі імен.
  933ca143fb1499b5 bc0ebf5061a2cfd2 A118: Повернутий список може бути неповним залежно від режиму авторизації сервера та помилок, що виникли під час обчислення.
  a566a4c64e9f9491 a8c367c44de4a41c A3A6A4A19AA68: SelfSubjectRulesReview слід використовувати в інтерфейсах користувача, щоб показувати чи приховувати дії або давати кінцевому користувачеві змогу швидко зорієнтуватися у своїх дозволах.
  5fd01a41b3b425f7 c44e5f2d1a377d2f A7AAAA122: 'Зовнішні системи НЕ повинні ухвалювати на його основі рішення про авторизацію: це загрожує проблемою «заплутаного заступника» (confused deputy), труднощами зі строком дії кешу й відкликанням дозволів, а також хибними рішеннями.'
  5d2bdd1c9c34ec42 b85979dd6dc21339 A6A5A8A4A5A55AAA6: Щоб делегувати рішення про авторизацію серверу API, слід використовувати SubjectAccessReview і LocalAccessReview.
io.k8s.api.authorization.v1.SelfSubjectRulesReview/status:
- 267c42bebd1ca4ca 69: Сервер вказує в цьому полі набір дій, які може виконувати користувач.
io.k8s.api.authorization.v1.SelfSubjectRulesReviewSpec:
- 344e3d27b32f7ff4 A3A6A4A5A29A3A6A4A5: Специфікація обʼєкта SelfSubjectRulesReview.
io.k8s.api.authorization.v1.SelfSubjectRulesReviewSpec/namespace:
- 5b3cae1268c9e3cf 27: Простір імен, для якого обчислюються правила.
  81b9872fbd5de487 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.authorization.v1.SubjectAccessReview:
- 22a95d1f8919bb63 A6A5A53: Перевіряє, чи може користувач або група виконати дію.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec:
- c5956a569bba6ac1 A6A5A5A35: Опис запиту на доступ.
  6658b7b5359fe094 6829566daabfc29f A19A15A7A18: Потрібно задати рівно одне з полів resourceAttributes і nonResourceAttributes
- c5956a569bba6ac1 A6A5A5A35: Опис запиту на доступ.
  64b98f744efbb0e0 2e9a7e8e301db25b A11A7A12A12A2A7A12A18: Потрібно задати рівно одне з полів ResourceAuthorizationAttributes і NonResourceAuthorizationAttributes
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/extra:
- d271f68b3869f553 25A3A2A30: Відповідає методу user.Info.GetExtra() автентифікатора.
  28e870feb7b67cbb 34af17b602abdaaa A52: Оскільки це вхідні дані для авторизатора, вони мають бути й тут.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/groups:
- 235cd8d81db2ab85 32: Групи, для яких виконується перевірка.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/uid:
- 5681cc10a2fd2b5c 36: Відомості про uid користувача, що надсилає запит.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/user:
- fa9a82116720edae 28: Користувач, для якого виконується перевірка.
  a2ec0cfaec265b97 8f8a94a34162f372 A11A9A26A5A28: Якщо вказати "User", але не "Groups", перевірка виконується так, ніби User не належить до жодної групи
io.k8s.api.authorization.v1.SubjectAccessReviewStatus:
- 7a8d10ffc505f34b A6A5A5A5: SubjectAccessReviewStatus
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/allowed:
- 0c44f8a85e622b23 17: Обовʼязкове поле.
  e33be7cb314fa010 5da18d9e627937a7 A42: True, якщо дію було б дозволено, інакше — false.
- e5720c7241796481 52: Має значення true, якщо дію було б дозволено, інакше — false.
  d50bfbb101d7453b 45667625da50e941 58A10: Значення allowed=true несумісне ні з denied=true, ні з conditionalDecision != nil.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/conditionalDecision:
- 2a92a3969009da54 11A60: Умовне рішення, яке повернув авторизатор.
  bf0fa44f774cac51 f23d03ce855b8249 A14A44A27: Якщо задано conditionalDecision, поля allowed, denied, reason і evaluationError повинні мати нульові значення.
  20d195504e3dad31 52a2d4ab2b37c4b6 A30A9A4A7A3A9A4A9A4A7A3A6A4A3A1A35A6A5A5A5A9A6A5A5A5A10: Типом рішення верхнього рівня має бути ConditionsAwareDecisionTypeConditionsMap або ConditionsAwareDecisionTypeUnion, оскільки рішення Allow/Deny/NoOpinion можна виразити самими лише полями SubjectAccessReviewStatus.Allowed і SubjectAccessReviewStatus.Denied.
  d60d7fa407d80f6b 8bee2ea6ce51084b A30A13A7A12A9A5A4: Можна задавати, лише якщо spec.authorizationOptions.handledDecisionTypes містить `ConditionsMap` і `Union`.
  78d0e2df6b073c96 bdba43ed22942e9c A10A10A30: Потребує ввімкненої функції ConditionalAuthorization.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/denied:
- 29d9b804e8bcc673 16: Необовʼязкове поле.
  a6e8c3cdecb8fe72 7675411da5c7174f A41: True, якщо дію було б заборонено, інакше — false.
  c30bbdef3ea384a6 3261640c8c08a48b A93: Якщо і allowed, і denied мають значення false, авторизатор не ухвалив рішення, чи дозволяти дію.
  7fc92b7e9f7aebc1 5c64a9f3075a72d7 A19A12: Поле denied не може мати значення true, якщо allowed має значення true.
- af1a2fb94c48d465 16A41A42A130A10: Необовʼязкове поле. True, якщо дію було б заборонено, інакше — false. Якщо allowed дорівнює false, denied дорівнює false, а conditionalDecision не задано, авторизатор не ухвалив рішення, чи дозволяти дію. Значення denied=true несумісне ні з allowed=true, ні з conditionalDecision != nil.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/evaluationError:
- 832def818a8e30b7 10A66: Вказує, що під час перевірки авторизації сталася помилка.
  765cb7c7e903097a 86f49a58e6c91723 A89: Цілком можливо, що попри помилку статус авторизації вдасться визначити.
  a7a36bd2c819651d eb229c8e2c62e214 A10AAAA77: Наприклад, у RBAC може бракувати ролі, але наявних і привʼязаних ролей усе одно достатньо, щоб зробити висновок щодо запиту.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/reason:
- 1e89ffb1eb1a8102 16: Необовʼязкове поле.
  1bd07722bbc4ac98 b52a1220ccb16407 A39: Вказує, чому запит було дозволено або заборонено.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus:
- aa3005a85a3f02b8 A6A4A5A35: Результат перевірки правил.
  5a9fcc0336ef4973 d1d97aa6000af97b A117: Перевірка може бути неповною залежно від набору авторизаторів, налаштованих на сервері, та помилок, що виникли під час обчислення.
  95aa7feb38668f7f c214d175cf418c3a A124: Правила авторизації лише додають дозволи, тому, якщо правило є в списку, можна впевнено вважати, що субʼєкт має цей дозвіл, навіть якщо список неповний.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/evaluationError:
- 9a4ec7c9ba93a102 10A30A4: Це поле може бути заповнене одночасно з Rules.
  8a925f6aeb3964ba 991d1c6a0bdd42ee A101A7A9A2A7A19: Воно вказує, що під час обчислення правил сталася помилка (наприклад, авторизатор не підтримує обчислення правил) і що ResourceRules та/або NonResourceRules можуть бути неповними.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/incomplete:
- 8080410e1fc58236 59: Має значення true, якщо цей виклик повернув неповний список правил.
  2749511031da7908 098e26c05e86c7ce A98: Найчастіше це трапляється, коли авторизатор, наприклад зовнішній, не підтримує обчислення правил.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/nonResourceRules:
- 750a4ba300c5eac5 3A7A64: Список дозволених субʼєкту дій, що не стосуються ресурсів.
  5aaae3c6c8062498 8f64bfba23c9d627 A72: Порядок у списку не має значення; список може містити дублікати й бути неповним.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/resourceRules:
- 4c8a70f918540ac2 8A61: Список дій, які субʼєкту дозволено виконувати з ресурсами.
  314186815aea78d8 8f64bfba23c9d627 A72: Порядок у списку не має значення; список може містити дублікати й бути неповним.
io.k8s.api.authorization.v1.UnconditionalDecision:
- f24a56e6302f0d86 A12A61: Дані, повʼязані з безумовним рішенням.
