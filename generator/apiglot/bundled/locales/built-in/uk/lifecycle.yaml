# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.lifecycle.v1alpha1.Eviction:
- 10535dfe6d6ec15b A108: Запускає процес, який в ідеалі має закінчитися належним виселенням цілі, вказаної в .spec.target (наприклад, завершенням роботи пода).
- 39760adb32cf05f9 A47A7A28A8: Контролер evictionrequest-controller відстежує наміри в усіх обʼєктах EvictionRequest і перетворює їх на обʼєкти Eviction.
  35e6ef0941551db6 90453f813a980941 A11A16: Він керує життєвим циклом обʼєкта Eviction.
  0771bd39c3b9240a bcfb1c77ce22047d A77: Ініціатори залишаються в .status.requesters навіть після того, як відкликали свій запит.
  36f3a8e3c2945dec 4bbb6bdc272f0bc3 A82: Якщо всі ініціатори відкличуть намір виселити спільну для них ціль, виселення буде скасовано.
  2d2c03311a4a22d9 2c4b5c3d8725fd8c A6A7A25A36A45: Коли буде вилучено всі обʼєкти EvictionRequest, що відповідають .spec.target цього Eviction, збирач сміття згодом видалить і сам обʼєкт Eviction.
- c771a6155215fe3c A31A24A15A9: Якщо ціль — под, .status.targetResponders заповнюється з поля .spec.evictionResponders цього пода.
- a4013b38730167df A144A7AAA27: 'Якщо інших обробників немає, а ціль — под, спрацює останній, стандартний обробник imperative-eviction.k8s.io/evictor із пріоритетом 100: він виселить под через імперативний API Eviction (підресурс pods/<name>/eviction).'
- cded4b53afd71491 A105A19A9: Коли обробники бачать, що в .status.targetResponders для них вказано state == Active, їм слід стежити за .status і обмінюватися через нього даними, щоб допомогти виселити ціль.
  13a0b10c9f539cad 5947675607f4d436 A8A128: Далі кожному обробнику слід періодично оновлювати структуру ResponderStatus у .status.responders, повідомляючи про перебіг або завершення виселення.
  5c6b4fd229a752f5 3b6e2cc8c00f7620 A26A53A7AAA75: Якщо .status.responders[].heartbeatTime не оновлено протягом строку, який API Eviction відводить на сигнал активності (наразі 20 хвилин), виселення передається наступному обробнику з нижчим пріоритетом.
io.k8s.api.lifecycle.v1alpha1.Eviction/metadata:
- 44a42951bac614d4 82: Значення .metadata.name, яке задає evictionrequest-controller, суто інформаційне й може змінитися.
  13c1b492736b5c62 b36889bb31b97858 56: Щоб точно визначити ціль, слід використовувати поле .spec.target.
- 6f36f64b72fb0f0b 18: 'acme.io/foo: "requester"'
- 679c366c6bf86af8 27: 'acme.io/foo: "requester-responder"'
- 16f424dd0355ba24 18: 'acme.io/foo: "responder"'
- 676a0a7cc02fcb07 A107: 'Імена ініціаторів і обробників стануть ключами міток, які буде додано до обʼєкта виселення в одному з таких форматів:'
- a4a810183064cc76 A8A7A10A30: Ролі, які можуть бути значеннями цих міток, наведено в EvictionParticipantRole.
io.k8s.api.lifecycle.v1alpha1.Eviction/spec:
- 164370d87aa53b89 35: Специфікація виселення.
  23e7f498b3778a64 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.lifecycle.v1alpha1.Eviction/status:
- 9d67be14982b7d07 58: Останній зафіксований статус виселення.
  9604fbafb14e6382 9bd314fba2d1c1ac A48: Це поле заповнюють обробники виселення та evictionrequest-controller.
  bc923b22c23a40c3 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.lifecycle.v1alpha1.EvictionList/items:
- 024c802c9e5d96fe 16A8: Список обʼєктів Eviction.
io.k8s.api.lifecycle.v1alpha1.EvictionPodReference:
- 854eead0a79d8cea A7A2A79: Відомості, достатні для пошуку вказаного пода в тому самому просторі імен.
io.k8s.api.lifecycle.v1alpha1.EvictionPodReference/name:
- f96ddf6305fa0286 15: Імʼя цілі.
  671251d6770e14d0 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.lifecycle.v1alpha1.EvictionPodReference/uid:
- ec41ed57cf4c166b 14: UID цілі.
  2f279b8283507352 b3de576b343404c2 A50AAAA8: Міститься в її полі .metadata.uid; це UUID у нижньому регістрі у форматі 8-4-4-4-12.
  66e5d95085c81685 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.lifecycle.v1alpha1.EvictionRequest:
- 5babb8cf19df1432 A7A95: Запит, результатом якого в ідеалі має стати належне виселення цілі .spec.target (наприклад, завершення роботи пода).
- 4bbb6bdc272f0bc3 A82: Якщо всі ініціатори відкличуть намір виселити спільну для них ціль, виселення буде скасовано.
  43d0729e12941e80 cca30ee358a347bc A9A7A29: Видалення EvictionRequest теж вважається відкликанням.
  536ee40987833e2d 26681a65f335c64f A6A7A41A37: Коли буде вилучено всі обʼєкти EvictionRequest для цілі, збирач сміття згодом видалить відповідні обʼєкти Eviction.
- 13038cc6e1803bcc 31A22: Значення .spec.requester додається до Eviction як мітка, щоб спростити пошук.
- 39760adb32cf05f9 A47A7A28A8: Контролер evictionrequest-controller відстежує наміри в усіх обʼєктах EvictionRequest і перетворює їх на обʼєкти Eviction.
- 7ab64b49ecdf1ab7 A35A7A10A17: У загальному випадку між обʼєктами EvictionRequest і Eviction існує звʼязок «багато до багатьох».
  7ac54ddf974ae2d4 40afa1fb62f14826 A28: Якщо ціль — под, це звʼязок «багато до одного».
- 2833cdeb898be6f3 A44: Кожній цілі можна призначити набір обробників виселення.
  8b890d42f9ead394 79f94d82c37646ba A82A26: Вони стежать за обʼєктами Eviction, реалізують логіку виселення й записують його перебіг у статус Eviction.
io.k8s.api.lifecycle.v1alpha1.EvictionRequest/spec:
- b395748bb15ad29a 42: Специфікація запиту на виселення.
  cc7e627935eaf53c 832d4b5326edb487 82: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status
io.k8s.api.lifecycle.v1alpha1.EvictionRequest/status:
- aaf1c007c5506459 65: Останній зафіксований статус запиту на виселення.
  e3a6c68423eb1ebc 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status'
io.k8s.api.lifecycle.v1alpha1.EvictionRequestList:
- 4caf20c597e5d7cf A7A6A18A7A16: Список ресурсів EvictionRequest.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestList/items:
- 418fcaa1e6321266 16A7A7: Список обʼєктів EvictionRequest.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestPodReference:
- 0a8a661ed13a86b1 A7A6A2A79: Відомості, достатні для пошуку вказаного пода в тому самому просторі імен.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestSpec:
- 524a5a316701f9d1 A7A6A23A7A6: Специфікація обʼєкта EvictionRequest.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestSpec/intent:
- 9d4e9ece5c08529e A73: Withdrawn означає, що ініціатор більше не хоче виселяти ціль.
  25dc0a6723ff461c 882e42c71d9b2aab A74: Якщо всі ініціатори відкличуть свої наміри щодо тієї самої цілі, виселення буде скасовано.
  021d3dc8c2b6a5ae 4beacc9e4faefb20 A23: 'Наслідки скасування:'
- f5743accb64716aa 65: означає, що ініціатор більше не хоче виселяти ціль.
  92c7a1123103cc9f 882e42c71d9b2aab A74: Якщо всі ініціатори відкличуть свої наміри щодо тієї самої цілі, виселення буде скасовано.
  9b2c130dbd8e2a88 1f6c086ed5c71f5e A23A29: 'Наслідки скасування: - Обробники виселення в стані Inactive ніколи не буде запущено.'
  c1dfeee73c091dc6 52dcbcb929a24b60 A45: '- Обробники в стані Active мають скасувати виселення.'
  2ce5df061b67f8a9 80a1d3a6bb762643 A10A42: '- Обробникам у стані Completed або Interrupted не слід виконувати жодних дій.'
io.k8s.api.lifecycle.v1alpha1.EvictionRequestSpec/requester:
- 8e086771809ebc59 A45: Має бути допустимим ключем із доменним префіксом (наприклад, "acme.io/foo").
  4a70b241a51559d2 f5a61e99133d8a5f A40: Доменні імена *.k8s.io і *.kubernetes.io зарезервовано.
  b529fe28ed314c82 b78807a726f89d51 A30: Це поле обовʼязкове й незмінне.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestStatus:
- 7d4bc7e44adf4a30 A7A6A56: Останній зафіксований статус запиту на виселення.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestStatus/conditions:
- e57b78b948d35ef2 A59A29: Ці умови можуть скидатися, якщо виселення не вдалося й надійшов новий намір Eviction.
- 21cba835391f1c36 A7A27A5A8A39: 'Умови, специфічні для EvictionRequest: TargetEvicted або Failed (ними керує evictionrequest-controller).'
io.k8s.api.lifecycle.v1alpha1.EvictionRequestStatus/observedGeneration:
- 9dac74db868b994f 8A11A7A63: Значення .metadata.generation обʼєкта EvictionRequest, яке зафіксував evictionrequest-controller.
  407b0fbf2abe5121 96c1e6e670bc1fff A64: Воно не може бути відʼємним і може лише зростати.
  bd0a989a86e98715 824d263ed913edc6 A16: Мінімальне значення — 1.
  a7f748cc1aaa8978 68d558b018802f93 A44: Цим полем керує evictionrequest-controller.
io.k8s.api.lifecycle.v1alpha1.EvictionRequestTarget:
- ef7797323ceba5dd A7A6A52: Посилання на обʼєкт, який слід виселити.
io.k8s.api.lifecycle.v1alpha1.EvictionSpec:
- 88c1dbdb221576a9 A7A23A7: Специфікація обʼєкта Eviction.
io.k8s.api.lifecycle.v1alpha1.EvictionSpec/target:
- b7c4589cd16a818d 59: Посилання на обʼєкт (наприклад, под), який слід виселити.
  71b50830c0ed4aaf b78807a726f89d51 A30: Це поле обовʼязкове й незмінне.
io.k8s.api.lifecycle.v1alpha1.EvictionStatus:
- 11979a05759147ad A7A56: Останній зафіксований статус запиту на виселення.
io.k8s.api.lifecycle.v1alpha1.EvictionStatus/conditions:
- 2b9500d9d5078f34 51: Умови з відомостями про запит на виселення.
- 7e4a2e5f960becaf A36: Максимальна довжина списку умов — 100.
- 13860136cf088483 A78: Failed означає, що запит на виселення більше не опрацьовує жоден обробник.
  d8a31420b9545d3f 018e7a7c6230343e A95: Так може статися, якщо запит скасовано або жодному обробнику не вдалося виселити ціль (наприклад, завершити роботу пода чи видалити його).
- b23334c1880a9e42 A28A5A8A39: 'Умови, специфічні для Eviction: TargetEvicted або Failed (ними керує evictionrequest-controller).'
- 84e728d9b01150b8 A5A70: TargetEvicted означає, що ціль виселено (наприклад, под завершив роботу або його видалено).
io.k8s.api.lifecycle.v1alpha1.EvictionStatus/observedGeneration:
- 01f90a16c6aaf2aa 8A11A64: Значення .metadata.generation обʼєкта Eviction, яке зафіксував evictionrequest-controller.
  7dbf9f6326397549 96c1e6e670bc1fff A64: Воно не може бути відʼємним і може лише зростати.
  cdb685de77c7f31f 824d263ed913edc6 A16: Мінімальне значення — 1.
  f3964968cba7df4a 68d558b018802f93 A44: Цим полем керує evictionrequest-controller.
io.k8s.api.lifecycle.v1alpha1.EvictionStatus/requesters:
- 68a2e600deb023c1 74: Дає змогу визначити, хто ініціював виселення цілі.
  7ce149801803fb82 f50f42f7bd10a32e A69: Якщо всі ініціатори відкличуть свій намір, виселення буде скасовано.
- 98d8c2f1282d9811 A36: Максимальна довжина списку ініціаторів — 100.
  ffe57e401469a470 aff196a8638dcd00 A34A34: Якщо цей ліміт перевищено, першими слід вилучати ініціаторів із наміром Withdrawn.
io.k8s.api.lifecycle.v1alpha1.EvictionStatus/responders:
- d160e742343100e2 67: Статус виселення для кожного оголошеного обробника.
- 0c54064757b86e65 A3A8A83: Контролер evictionrequest-controller ініціалізує кожен ResponderStatus, а далі цим статусом керує призначений обробник.
- a6f8bf96403691eb A74A9: Список обробників має збігатися з .status.targetResponders за довжиною та значеннями полів .name.
  4f4e9feab6795071 9478157e11981cc9 A29A18A44: Оновлювати слід лише записи тих обробників (за полем .name), які в .targetResponders[].state мають стан Active; змінювати інші не можна.
  9183e0f00ae1b063 1d5c1f2e12d0c18e A36: Першу ініціалізацію списку дозволено.
io.k8s.api.lifecycle.v1alpha1.EvictionStatus/targetResponders:
- 8f7bd20ebe902ce5 6A107: Посилання на обробники, які мають згодом відреагувати на це виселення й допомогти виселити ціль належним чином.
  8fb0c4a0f3f4f5b8 ccdcc2811edc37fa A82A15A5A18: 'Обробники вибираються по черзі за вказаним пріоритетом: у полі .state відповідного TargetResponder задається стан Active.'
  3c409e0391e0c8ae c2e57c932750a119 A42: Активним може бути щонайбільше 1 обробник.
  659770efdff67caa ad3a1205225786d9 A34A10A9A13: Зрештою кожен обробник може перейти в стан Interrupted, Canceled або Completed.
  db7931707a183c71 f9ec32e9396113e9 A64: Обробникам слід стежити за цими станами, щоб керувати своїм життєвим циклом.
- f752726e9f117a92 A39A15A9: Якщо ціль — под, це поле заповнюється з поля .spec.evictionResponders цього пода.
  470d5970aa427ce8 1a3ad3ff6499972f A55: Залежно від цілі до списку можуть додаватися стандартні обробники.
- 584f0b17606eb5d8 A36: Максимальна довжина списку обробників — 11.
  604b649e8493cdfd 2f5034b64c606d4c A43: Після заповнення списку його довжину й ключі змінювати не можна.
  9d49a8453cbcb96c 68d558b018802f93 A44: Цим полем керує evictionrequest-controller.
- 23af0649abb045b1 86: Якщо ціль — под, до списку додається обробник imperative-eviction.k8s.io/evictor із пріоритетом 100.
  6776ad2394dda360 199c08d8a2887544 A22A7AAA27: Він викликає імперативний API Eviction (підресурс pods/<name>/eviction).
  0e622ed0538af870 8aeff38989d3eddc A25A2A9A36: Цей виклик може не вдатися через обʼєкти PodDisruptionBudget, які можуть блокувати завершення роботи пода.
  ed4a014325816e27 5c357969aef5f4c2 A53: Тоді обробник оновить своє повідомлення й повторюватиме спроби з дедалі більшою затримкою.
- e9e3554ce6324c24 A16: 'Стандартні обробники:'
io.k8s.api.lifecycle.v1alpha1.EvictionTarget:
- c4b491879afea6ba A7A52: Посилання на обʼєкт, який слід виселити.
io.k8s.api.lifecycle.v1alpha1.EvictionTarget/pod:
- fdd7a6daa80844e1 51: Посилання на под, який потрібно виселити або роботу якого потрібно завершити.
  66e11f36bf5a6e0b 542ceb229ff12f50 A17A2A18A24: Поди, що входять до PodGroup (задано .spec.schedulingGroup), не підтримуються.
io.k8s.api.lifecycle.v1alpha1.Requester:
- c9689d013b45f024 A71: Дає змогу визначити, хто ініціював виселення цілі.
io.k8s.api.lifecycle.v1alpha1.Requester/intent:
- f8e614bc409bbfbd 62: Дія, яку слід виконати щодо вказаної цілі.
- 3bdcdc8abf9d53f2 A64: Eviction означає, що ініціатор хоче виселити ціль.
- 9d4e9ece5c08529e A73: Withdrawn означає, що ініціатор більше не хоче виселяти ціль.
  d83fc2a93247f343 6472d0f5c8b547d3 A58: Якщо всі ініціатори відкличуть свої наміри, виселення буде скасовано.
  830a530b7683c28f 4beacc9e4faefb20 A23: 'Наслідки скасування:'
- bfbbd0c4c3d87726 A29: Обробники в стані Inactive ніколи не буде запущено.
- 59a472b69141d76a A10A42: Обробникам у стані Completed або Interrupted не слід виконувати жодних дій.
- a72d6ecc5490650a A45: Обробники в стані Active мають скасувати виселення.
- d3db0f85376451d6 57: означає, що ініціатор хоче виселити ціль.
- f5743accb64716aa 65: означає, що ініціатор більше не хоче виселяти ціль.
  5494fff5f5f06d61 6472d0f5c8b547d3 A58: Якщо всі ініціатори відкличуть свої наміри, виселення буде скасовано.
  fc455ce1b7bf6607 1f6c086ed5c71f5e A23A29: 'Наслідки скасування: - Обробники виселення в стані Inactive ніколи не буде запущено.'
  dd2b531f1ca0fb8f 52dcbcb929a24b60 A45: '- Обробники в стані Active мають скасувати виселення.'
  38a0203d438c1d9c 80a1d3a6bb762643 A10A42: '- Обробникам у стані Completed або Interrupted не слід виконувати жодних дій.'
io.k8s.api.lifecycle.v1alpha1.Requester/name:
- 9056892f6dff90e2 67: Дає змогу визначити, хто ініціював виселення цілі.
- 8e086771809ebc59 A45: Має бути допустимим ключем із доменним префіксом (наприклад, "acme.io/foo").
  90901983ecee46b2 dfa865d2a1542001 A36: Значення має бути унікальним для кожного ініціатора.
  25e6e4dbc385b369 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus:
- a467bb08423c500b A8A70: Останній зафіксований статус процесу виселення, який виконує обробник.
  8117f1a98e7f7e32 962d805e893bd9a4 A64: Оновлювати цей статус має лише призначений обробник, імʼя якого вказано в полі .name.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/completionTime:
- d02786635d902e98 10A26A43: Час, коли обробник припинив опрацьовувати запит на виселення.
  7d6887a1553addc5 6dcaaf449bdd9de8 A135: Завершення означає, що обробник повністю або частково виконав процес виселення, і це могло призвести до виселення цілі (наприклад, до завершення роботи пода).
  2086a920031a5ba2 a62a0fcaefadaabf A35: Задаючи це поле, слід вказувати поточний час.
  1993427f4b8c63d7 f124a21d22808965 A31: Після заповнення це поле незмінне.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/expectedCompletionTime:
- bbac6d0f3b49bbd9 8A9A71: Очікуваний час, коли обробник завершить свій етап виселення.
  14aa6429f44249c7 23b0efe81da369f9 A26: Не можна задавати час у минулому.
  fe15e896f57474af 5f8e27bd31be80a1 A32: Можна пропустити, якщо оцінити цей час неможливо.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/heartbeatTime:
- 865aae93a8ef784a 9A80: Час, коли обробник востаннє повідомив, що процес виселення триває.
  8213ebfcce6d246b a62a0fcaefadaabf A35: Задаючи це поле, слід вказувати поточний час.
  b9bb425deac98c3d 9ef2c0b96d9be51b A86: Щоб не перевантажувати площину управління, обробникам не слід надсилати сигнали активності частіше ніж раз на 20 секунд.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/message:
- 2c2c91c59594fec4 83: Докладні відомості про стан обробника й процесу виселення у формі, зрозумілій людині.
  39d48343fbd8ca1c 6ede358448d4afb7 A24: Максимальна довжина — 4000 символів.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/name:
- 37b4c5e053f998e8 48A7: Ідентифікує обробник виселення, який реагує на Eviction.
- 8e086771809ebc59 A45: Має бути допустимим ключем із доменним префіксом (наприклад, "acme.io/foo").
  88dab1a7bee4c694 289ff1e96a5495eb A23A40: Kubernetes ініціалізує це поле; значення має бути унікальним для кожного обробника.
  b1b11ba16cd3bce8 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.lifecycle.v1alpha1.ResponderStatus/startTime:
- f67a772c3cb5c095 5A99: Час, коли цей обробник було призначено активним і з якого він має почати опрацьовувати запит на виселення.
  e92748833088f8f9 a62a0fcaefadaabf A35: Задаючи це поле, слід вказувати поточний час.
  57c53b1c340f39f8 9baa51b90e6d703f A23A39: Kubernetes ініціалізує це поле, коли обробник стає активним.
  fb822e448c5f468e f124a21d22808965 A31: Після заповнення це поле незмінне.
io.k8s.api.lifecycle.v1alpha1.TargetResponder:
- 64f44c0ad9e610ab A5A51A7: Дає змогу вказати обробник виселення, який реагує на Eviction.
  b59d2aea16746713 73fc740c3237130e A46A7AAA65: Обробникам слід стежити за станом і обмінюватися даними через API Eviction (див. .state), щоб допомогти виселити ціль належним чином (наприклад, завершити роботу пода).
io.k8s.api.lifecycle.v1alpha1.TargetResponder/name:
- 8e086771809ebc59 A45: Має бути допустимим ключем із доменним префіксом (наприклад, "acme.io/foo").
  a11c15a1ff3d3b13 2c94503fe168faf6 A36: Значення має бути унікальним для кожного обробника.
  c70b1c92c8bbfd49 7d4dd646b1f8e531 A18: Обовʼязкове поле.
io.k8s.api.lifecycle.v1alpha1.TargetResponder/priority:
- fbb58e46cbde1e5a A36: Мінімальне значення — 0, максимальне — 100000.
  8cd87ad7dcf9e63c 8c42a3cf05a1d7c7 A47: Діапазон 0-999 зарезервовано для обробників із суфіксом *.k8s.io.
  5e47c7fa26580a2f b78807a726f89d51 A30: Це поле обовʼязкове й незмінне.
io.k8s.api.lifecycle.v1alpha1.TargetResponder/state:
- 1e89c2d0f0375082 64: Стан, який призначає evictionrequest-controller.
  7c368c2f25fcb78b 4912ff86aab2e738 A62: Обробникам слід стежити за цим станом, щоб керувати своїм життєвим циклом.
- 20315e60556008b1 A62: Active означає, що обробник уже працює або має невдовзі запуститися.
  3181361bb2052acf 91b6a052e9667dd7 A8A18A8A35: Крім того, evictionrequest-controller уже задав startTime у ResponderStatus.
- a321c5079f7e43a3 A69A5A8A5: Completed означає, що обробник успішно завершив роботу й задав completionTime у ResponderStatus.
- 5ccac02a3cbad80f A43: Canceled означає, що роботу обробника скасовано.
  4f40eaf4fd6f334a d9abca24cf416bd1 A20A7A26A25: Інакше кажучи, немає жодного EvictionRequest із тією самою ціллю та наміром Eviction у .spec.intent.
- 357058919b5baada A72A5A8A20: Interrupted означає, що обробник не запустився або не оновив вчасно heartbeatTime у ResponderStatus.
- f7e4a049c2850aee A15A8A52: Докладніше про кожен обробник див. у ResponderStatus у .status.responders.
- 093a338719bf3175 A120: Активному обробнику в цей час слід брати участь у процесі виселення, оновлюючи запис у .status.responders, де .name — імʼя цього обробника.
  739602ebcc0e465d 6adb550158a40dd9 A8A91: Поля ResponderStatus слід періодично оновлювати, повідомляючи про перебіг або завершення виселення.
  2f38a6a166a37117 7a67034662b21d3e A26A58A7AAA75: Якщо .status.responders[].heartbeatTime не оновлено протягом строку, який API Eviction відводить на сигнал активності (наразі 20 хвилин), виселення передається наступному обробнику з нижчим пріоритетом.
  16740dd4cf0ac72f 77a984c0cb5eaa5e A33: Одночасно активним може бути лише один обробник.
- cfd781b34e8dbb73 A66: Inactive означає, що обробнику ще не слід опрацьовувати цей запит на виселення.
- c16f4219e8ecda73 57: означає, що обробник виселення вже працює або має невдовзі запуститися.
  ad4e923cf728ffd0 91b6a052e9667dd7 A8A18A8A35: Крім того, evictionrequest-controller уже задав startTime у ResponderStatus.
  c61d7f7ae06946ea 093a338719bf3175 A120: Активному обробнику в цей час слід брати участь у процесі виселення, оновлюючи запис у .status.responders, де .name — імʼя цього обробника.
  7df276b8f13f0983 6adb550158a40dd9 A8A91: Поля ResponderStatus слід періодично оновлювати, повідомляючи про перебіг або завершення виселення.
  13a7cdfee1ffbab4 7a67034662b21d3e A26A58A7AAA75: Якщо поле .status.responders[].heartbeatTime не оновлено протягом строку, який API Eviction відводить на сигнал активності (наразі 20 хвилин), виселення передається наступному обробнику з нижчим пріоритетом.
  7485d39f348b6014 77a984c0cb5eaa5e A33: Одночасно активним може бути лише один обробник.
- 291630dd6ad80916 36: означає, що роботу обробника виселення скасовано.
  c4486cefdedab747 d9abca24cf416bd1 A20A7A26A25: Інакше кажучи, немає жодного EvictionRequest із тією самою ціллю та наміром Eviction у .spec.intent.
- aa465d62eba193c5 61A5A8A5: означає, що обробник виселення успішно завершив роботу й задав completionTime у ResponderStatus.
- bd029941cb6be41b 59: означає, що обробнику виселення ще не слід опрацьовувати цей запит на виселення.
- 3254fcd56d568d04 62A5A8A20: означає, що обробник виселення не запустився або не оновив вчасно heartbeatTime у ResponderStatus.
