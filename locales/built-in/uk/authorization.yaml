# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.authorization.v1.FieldSelectorAttributes:
- 271443de783a48f0: FieldSelectorAttributes позначає доступ, обмежений за полями.
  aebcd20795850c98: Авторам вебхуків рекомендовано
- 9b3eefbe305358d9: переконуватися, що rawSelector і requirements не задано одночасно
- 817dd4043e52f016: враховувати поле requirements, якщо його задано
- 49c45ca25c4e9562: не намагатися розбирати чи враховувати поле rawSelector, якщо його задано.
- f980cee7eeed7aea: Це потрібно, щоб уникнути ще однієї CVE-2022-2880 (тобто ми не хочемо домагатися від різних систем згоди щодо того, як саме розбирати рядок запиту); див. https://www.oxeye.io/resources/golang-parameter-smuggling-attack — там наведено подробиці.
  23260c7eada7a7cb: 'Для точок доступу *SubjectAccessReview у kube-apiserver:'
- e5c573bcef9bb78b: Якщо rawSelector порожнє і requirements порожнє, запит не обмежується.
- 5091cbfde0a0a11a: Якщо rawSelector задано, а requirements порожнє, rawSelector буде розібрано, і в разі успішного розбору буде застосовано обмеження.
- ebe6f485d0d191ac: Якщо rawSelector порожнє, а requirements задано, слід дотримуватися requirements
- b64c96d3af4b8ea7: Якщо задано і rawSelector, і requirements, запит недопустимий.
io.k8s.api.authorization.v1.FieldSelectorAttributes/rawSelector:
- d80ad5a4bb66fc5a: rawSelector — це серіалізований селектор полів, який було б передано в параметрі рядка запиту.
  a001baf5afa90377: Реалізаціям вебхуків рекомендовано ігнорувати rawSelector.
  4a7a8224c6ea298f: '*SubjectAccessReview у kube-apiserver розбиратиме rawSelector, якщо requirements не задано.'
io.k8s.api.authorization.v1.FieldSelectorAttributes/requirements:
- af8cbf5256720568: requirements — це розібране подання селектора полів.
  a0cc7c97241d9f56: Щоб екземпляр ресурсу відповідав селектору, мають виконуватися всі вимоги.
  7970fe28d485f14a: Реалізаціям вебхуків слід обробляти вимоги, але як саме їх обробляти, вирішує вебхук.
  e008763c34695624: Оскільки вимоги можуть лише обмежувати запит, його безпечно авторизувати як необмежений, якщо вимог не вдалося зрозуміти.
io.k8s.api.authorization.v1.LabelSelectorAttributes:
- a96e76ec4a7ba83a: LabelSelectorAttributes позначає доступ, обмежений за мітками.
  615d3488704ae8a5: Авторам вебхуків рекомендовано
io.k8s.api.authorization.v1.LabelSelectorAttributes/requirements:
- 7b1108c21e5dd5c3: requirements — це розібране подання селектора міток.
  3f923a537c3eb45e: Щоб екземпляр ресурсу відповідав селектору, мають виконуватися всі вимоги.
  20d833af82309900: Реалізаціям вебхуків слід обробляти вимоги, але як саме їх обробляти, вирішує вебхук.
  c071099f3f3fff94: Оскільки вимоги можуть лише обмежувати запит, його безпечно авторизувати як необмежений, якщо вимог не вдалося зрозуміти.
io.k8s.api.authorization.v1.LocalSubjectAccessReview:
- c1604a1203f6bfa4: LocalSubjectAccessReview перевіряє, чи може користувач або група виконати дію в заданому просторі імен.
  b427fb3fafc70cfd: Наявність ресурсу рівня простору імен значно спрощує надання політики рівня простору імен, що охоплює перевірку дозволів.
io.k8s.api.authorization.v1.LocalSubjectAccessReview/spec:
- b253a2aa2b2d9b64: spec містить інформацію про запит, що оцінюється.
  2cc510978255dda8: spec.namespace має збігатися з простором імен, до якого надіслано запит.
  7dcce0f0d6f22fd8: Якщо поле порожнє, воно отримує стандартне значення.
- e32a6cc64bef7fc7: Spec містить інформацію про запит, що оцінюється.
  6b3c18bd92eee051: spec.namespace має збігатися з простором імен, до якого надіслано запит.
  6611dc60da4ebadb: Якщо поле порожнє, воно отримує стандартне значення.
io.k8s.api.authorization.v1.LocalSubjectAccessReview/status:
- 5aa30e46d7df4b52: status заповнюється сервером і вказує, дозволено запит чи ні
- d34b291003c9d5ac: Status заповнюється сервером і вказує, дозволено запит чи ні
io.k8s.api.authorization.v1.NonResourceAttributes:
- 1f6728fd916c074e: NonResourceAttributes містить атрибути авторизації, доступні для нересурсних запитів до інтерфейсу Authorizer
io.k8s.api.authorization.v1.NonResourceAttributes/path:
- 710c1b45701481d8: path — це шлях URL запиту
- b4ec22e5e0ca8ab0: Path — це шлях URL запиту
io.k8s.api.authorization.v1.NonResourceAttributes/verb:
- b70d49b33b779b2f: verb — це стандартне дієслово HTTP
- dcba527225d95dad: Verb — це стандартне дієслово HTTP
io.k8s.api.authorization.v1.NonResourceRule:
- 6de4ace48c7d8aae: NonResourceRule містить інформацію, що описує правило для нересурсної цілі
io.k8s.api.authorization.v1.NonResourceRule/nonResourceURLs:
- f8aa3159f180fcd2: nonResourceURLs — це набір часткових URL-адрес, до яких користувач має мати доступ.
  781e23a4f0db4745: Символи * дозволено, але лише як повний останній сегмент шляху.
  9fb15d91d0680970: '"*" означає всі.'
- 77f594604eae45e6: NonResourceURLs — це набір часткових URL-адрес, до яких користувач має мати доступ.
  47945d86a522e01f: Символи * дозволено, але лише як повний останній сегмент шляху.
  313496fb0706b08d: '"*" означає всі.'
io.k8s.api.authorization.v1.NonResourceRule/verbs:
- b678c838defef717: 'verbs — це список дієслів нересурсного API Kubernetes, як-от: get, post, put, delete, patch, head, options.'
  d936f83d696694f5: '"*" означає всі.'
- 19b13b914666701a: 'Verb — це список дієслів нересурсного API Kubernetes, як-от: get, post, put, delete, patch, head, options.'
  741e1c40992427a2: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceAttributes:
- 78de22110242ccaa: ResourceAttributes містить атрибути авторизації, доступні для ресурсних запитів до інтерфейсу Authorizer
io.k8s.api.authorization.v1.ResourceAttributes/fieldSelector:
- 243760cf4ed931dd: fieldSelector описує обмеження доступу за полем.
  427bde0027d1216a: Він може лише обмежувати доступ, а не розширювати його.
io.k8s.api.authorization.v1.ResourceAttributes/group:
- 52a44c5fa12763bf: group — це група API ресурсу.
  4050e416017e0cd9: '"*" означає всі.'
- b2ec4d7dd5d744bc: Group — це група API ресурсу.
  ded32a91904c6d6b: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceAttributes/labelSelector:
- 632b471ee70e2c6f: labelSelector описує обмеження доступу за мітками.
  88b57127d3337f8a: Він може лише обмежувати доступ, а не розширювати його.
io.k8s.api.authorization.v1.ResourceAttributes/name:
- c69c261530d4dfe5: name — це імʼя ресурсу, який запитується для "get" або видаляється для "delete".
  cc07ed27372f85ee: '"" (порожнє значення) означає всі.'
- b287db2691d79010: Name — це імʼя ресурсу, який запитується для "get" або видаляється для "delete".
  48a240a8cb0610dc: '"" (порожнє значення) означає всі.'
io.k8s.api.authorization.v1.ResourceAttributes/namespace:
- 33ddd256debaf146: namespace — це простір імен запитуваної дії. Наразі відсутність простору імен і всі простори імен не розрізняються. Для обʼєктів LocalSubjectAccessReview "" (порожнє значення) замінюється стандартним; для ресурсів рівня кластера "" (порожнє значення) залишається порожнім; для ресурсів рівня простору імен у SubjectAccessReview або SelfSubjectAccessReview "" (порожнє значення) означає «усі»
- 29a116a69a1cf45a: Namespace — це простір імен запитуваної дії. Наразі відсутність простору імен і всі простори імен не розрізняються. Для обʼєктів LocalSubjectAccessReview "" (порожнє значення) замінюється стандартним; для ресурсів рівня кластера "" (порожнє значення) залишається порожнім; для ресурсів рівня простору імен у SubjectAccessReview або SelfSubjectAccessReview "" (порожнє значення) означає «усі»
io.k8s.api.authorization.v1.ResourceAttributes/resource:
- 55bf14fc74cbbcf8: resource — це один із наявних типів ресурсів.
  bd3572d1f998d98b: '"*" означає всі.'
- db9e1a0644291bdc: Resource — це один із наявних типів ресурсів.
  8e4477d91ca18df1: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceAttributes/subresource:
- 05d4f2a3400f63d7: subresource — це один із наявних типів ресурсів.
  8c8be009a69cc7f8: '"" означає «жодного».'
- 2e33d2769208da07: Subresource — це один із наявних типів ресурсів.
  42a23542b3d56a8f: '"" означає «жодного».'
io.k8s.api.authorization.v1.ResourceAttributes/verb:
- a65588760d5e77d5: 'verb — це дієслово ресурсного API Kubernetes, як-от: get, list, watch, create, update, delete, proxy.'
  26e688c63c727570: '"*" означає всі.'
- 61904409483266d5: 'Verb — це дієслово ресурсного API Kubernetes, як-от: get, list, watch, create, update, delete, proxy.'
  0870ce4c1df91e76: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceAttributes/version:
- 2b97063d9dfdea17: version — це версія API ресурсу.
  e1a55d2aee4d32ca: '"*" означає всі.'
- 30563d83bfb11a26: Version — це версія API ресурсу.
  a137fed54f699d48: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceRule:
- 8fc2f1780641713b: ResourceRule — це список дій, які субʼєкту дозволено виконувати над ресурсами.
  17272ac7e51066f3: Порядок у списку не має значення; список може містити дублікати й бути неповним.
io.k8s.api.authorization.v1.ResourceRule/apiGroups:
- 6f83582ba73c1d53: apiGroups — це імʼя APIGroup, що містить ресурси.
  238a8ed14a986f18: Якщо вказано кілька груп API, буде дозволено будь-яку дію, запитану щодо одного з перелічених ресурсів у будь-якій групі API.
  60cf0272888143a6: '"*" означає всі.'
- 6245d84c3d30c4ee: APIGroups — це імʼя APIGroup, що містить ресурси.
  8bda67f6d7a51b5a: Якщо вказано кілька груп API, буде дозволено будь-яку дію, запитану щодо одного з перелічених ресурсів у будь-якій групі API.
  403a9caf832aed0d: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceRule/resourceNames:
- 2ff5db4e71375061: resourceNames — це необовʼязковий список дозволених імен, до яких застосовується правило.
  467487b5b7062786: Порожній набір означає, що дозволено все.
  71141a61b79944f8: '"*" означає всі.'
- 5beca82223b612c7: ResourceNames — це необовʼязковий список дозволених імен, до яких застосовується правило.
  fd76e2e265b88c75: Порожній набір означає, що дозволено все.
  07ae98733a28127e: '"*" означає всі.'
io.k8s.api.authorization.v1.ResourceRule/resources:
- dd786214def30e84: resources — це список ресурсів, до яких застосовується це правило.
  c566cabc0db0e4f8: '"*" означає всі в указаних apiGroups.'
  fb17dddb7cd8bc0a: '"*/foo" представляє підресурс ''foo'' для всіх ресурсів в указаних apiGroups.'
- 36356d770f1dcb13: Resources — це список ресурсів, до яких застосовується це правило.
  81e96b6ee2968874: '"*" означає всі в указаних apiGroups.'
  b058d50616d9715e: '"*/foo" представляє підресурс ''foo'' для всіх ресурсів в указаних apiGroups.'
io.k8s.api.authorization.v1.ResourceRule/verbs:
- 10bcbfbb70a93dcc: 'verbs — це список дієслів ресурсного API Kubernetes, як-от: get, list, watch, create, update, delete, proxy.'
  a3ca4180c4ecdcb5: '"*" означає всі.'
- 691934233ce49f8e: 'Verb — це список дієслів ресурсного API Kubernetes, як-от: get, list, watch, create, update, delete, proxy.'
  51da9380eb7a7895: '"*" означає всі.'
io.k8s.api.authorization.v1.SelfSubjectAccessReview:
- 37cba185a3ca77e3: SelfSubjectAccessReview перевіряє, чи може поточний користувач виконати дію.
  58cc6f7b3b3d922c: Якщо spec.namespace не заповнено, це означає «у всіх просторах імен».
  80ec0c88b989e860: Перевірка щодо себе (Self) — особливий випадок, оскільки в користувачів завжди має бути змога перевірити, чи можуть вони виконати дію
io.k8s.api.authorization.v1.SelfSubjectAccessReview/spec:
- b253a2aa2b2d9b64: spec містить інформацію про запит, що оцінюється.
  5f71c97b25e4a7a8: user і groups мають бути порожніми
- e32a6cc64bef7fc7: Spec містить інформацію про запит, що оцінюється.
  86d25fe48d395f30: user і groups мають бути порожніми
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec:
- 50c74ad19552fb66: SelfSubjectAccessReviewSpec — це опис запиту на доступ.
  340269b27e5b466b: Потрібно задати рівно одне з полів resourceAttributes і nonResourceAttributes
- 50c74ad19552fb66: SelfSubjectAccessReviewSpec — це опис запиту на доступ.
  b78b74f3a4cb2c45: Потрібно задати рівно одне з полів ResourceAuthorizationAttributes і NonResourceAuthorizationAttributes
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/nonResourceAttributes:
- 06c6158ed3b437e6: nonResourceAttributes описує інформацію для нересурсного запиту на доступ
- a2de35f3744943d5: NonResourceAttributes описує інформацію для нересурсного запиту на доступ
io.k8s.api.authorization.v1.SelfSubjectAccessReviewSpec/resourceAttributes:
- fe9fc1dbbf3dddf9: resourceAttributes описує інформацію для запиту на доступ до ресурсу
- b8ebdf537b104e98: ResourceAuthorizationAttributes описує інформацію для запиту на доступ до ресурсу
io.k8s.api.authorization.v1.SelfSubjectRulesReview:
- fbef46e7c2651a28: SelfSubjectRulesReview перелічує набір дій, які поточний користувач може виконувати в просторі імен.
  6a5df8ac1efcabb2: Повернутий список дій може бути неповним залежно від режиму авторизації сервера та будь-яких помилок, що виникли під час оцінювання.
  1f66751e464e518b: SelfSubjectRulesReview слід використовувати в інтерфейсах користувача, щоб показувати або приховувати дії чи щоб кінцевий користувач міг швидко зорієнтуватися у своїх дозволах.
  0f5c3227351ac8e8: Його НЕ слід використовувати в зовнішніх системах для ухвалення рішень про авторизацію, оскільки це створює ризики, повʼязані з проблемою «заплутаного заступника» (confused deputy), часом життя кешу й відкликанням, а також коректністю.
  4f73546c91c3e454: Правильний спосіб передати рішення про авторизацію серверу API — це SubjectAccessReview і LocalAccessReview.
io.k8s.api.authorization.v1.SelfSubjectRulesReview/status:
- 267c42bebd1ca4ca: status заповнюється сервером і вказує набір дій, які може виконувати користувач.
- a3c907b90021062d: Status заповнюється сервером і вказує набір дій, які може виконувати користувач.
io.k8s.api.authorization.v1.SelfSubjectRulesReviewSpec:
- 044b941404b72cbc: SelfSubjectRulesReviewSpec визначає специфікацію для SelfSubjectRulesReview.
io.k8s.api.authorization.v1.SelfSubjectRulesReviewSpec/namespace:
- 5b3cae1268c9e3cf: Простір імен, для якого оцінюються правила.
  5b4b9b1e9f306683: Обовʼязкове.
- bfa17d9f583c22d3: Простір імен, для якого оцінюються правила.
  753182a50ce3e007: Обовʼязкове.
io.k8s.api.authorization.v1.SubjectAccessReview:
- df1e4f0c1612e2f6: SubjectAccessReview перевіряє, чи може користувач або група виконати дію.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec:
- b1106e5cbc6dd143: SubjectAccessReviewSpec — це опис запиту на доступ.
  41a39b4694c181b0: Потрібно задати рівно одне з полів resourceAttributes і nonResourceAttributes
- b1106e5cbc6dd143: SubjectAccessReviewSpec — це опис запиту на доступ.
  9d583db1a041db7a: Потрібно задати рівно одне з полів ResourceAuthorizationAttributes і NonResourceAuthorizationAttributes
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/extra:
- 7c478738ce389ece: extra відповідає методу user.Info.GetExtra() автентифікатора.
  c275a3dac5314e05: Оскільки це вхідні дані для авторизатора, їх потрібно відобразити тут.
- 07cb73e7182aa83a: Extra відповідає методу user.Info.GetExtra() автентифікатора.
  c02797b18dc54e33: Оскільки це вхідні дані для авторизатора, їх потрібно відобразити тут.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/groups:
- 235cd8d81db2ab85: groups — це групи, для яких виконується перевірка.
- b7078ef35b55af18: Groups — це групи, для яких виконується перевірка.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/uid:
- 5681cc10a2fd2b5c: Інформація про uid користувача, що надсилає запит.
- 2b1853c768202be8: Інформація про UID користувача, що надсилає запит.
io.k8s.api.authorization.v1.SubjectAccessReviewSpec/user:
- fa9a82116720edae: user — це користувач, для якого виконується перевірка.
  f28c4363b0f9d669: Якщо вказати "User", але не "Groups", це тлумачиться як «Що було б, якби User не належав до жодної групи»
- 7dbcd63aa912c152: User — це користувач, для якого виконується перевірка.
  0c0eb48f2b686a90: Якщо вказати "User", але не "Groups", це тлумачиться як «Що було б, якби User не належав до жодної групи»
io.k8s.api.authorization.v1.SubjectAccessReviewStatus:
- 69269a5c4c74c7a6: SubjectAccessReviewStatus
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/allowed:
- 0c44f8a85e622b23: allowed — обовʼязкове поле.
  6c281004103e4d54: True, якщо дію було б дозволено, інакше — false.
- d91ef86460891814: Allowed — обовʼязкове поле.
  fb20e5ca59b4a4a3: True, якщо дію було б дозволено, інакше — false.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/denied:
- 29d9b804e8bcc673: denied — необовʼязкове поле.
  22317e8acba8cfd8: True, якщо дію було б заборонено, інакше — false.
  a0dac735ea1c2459: Якщо і allowed має значення false, і denied має значення false, авторизатор не має позиції щодо того, чи авторизувати дію.
  685d5b3b1e713f3e: Denied не може мати значення true, якщо Allowed має значення true.
- 0776ddd3b0de68d5: Denied — необовʼязкове поле.
  c3e425c6029f961b: True, якщо дію було б заборонено, інакше — false.
  0cf8c06f457a3d97: Якщо і allowed має значення false, і denied має значення false, авторизатор не має позиції щодо того, чи авторизувати дію.
  d2a10703307b3608: Denied не може мати значення true, якщо Allowed має значення true.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/evaluationError:
- c40f54d41e6b2a0d: evaluationError вказує, що під час перевірки авторизації сталася якась помилка.
  90956b5e0deddf78: Цілком можливо отримати помилку й попри неї мати змогу далі визначати статус авторизації.
  66917f6218041b63: Наприклад, у RBAC може бракувати ролі, але наявних і привʼязаних ролей усе одно достатньо, щоб зробити висновок щодо запиту.
- bee6f699ce5baeb7: EvaluationError вказує, що під час перевірки авторизації сталася якась помилка.
  9c9c07dc302a04f6: Цілком можливо отримати помилку й попри неї мати змогу далі визначати статус авторизації.
  0af019c12df38172: Наприклад, у RBAC може бракувати ролі, але наявних і привʼязаних ролей усе одно достатньо, щоб зробити висновок щодо запиту.
io.k8s.api.authorization.v1.SubjectAccessReviewStatus/reason:
- 1e89ffb1eb1a8102: reason — необовʼязкове поле.
  555499ca7efbddbf: Воно вказує, чому запит було дозволено або заборонено.
- 88955d232c054c11: Reason — необовʼязкове поле.
  ede1bcb93d20168c: Воно вказує, чому запит було дозволено або заборонено.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus:
- 2779a7e5091b77d3: SubjectRulesReviewStatus містить результат перевірки правил.
  91320b5cf938b460: Ця перевірка може бути неповною залежно від набору авторизаторів, налаштованих на сервері, та будь-яких помилок, що виникли під час оцінювання.
  1069a49087bb6827: Оскільки правила авторизації адитивні, то якщо правило є в списку, можна впевнено вважати, що субʼєкт має цей дозвіл, навіть якщо список неповний.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/evaluationError:
- e38b016454be6651: evaluationError може зʼявлятися разом із Rules.
  d0e5a7611e7210b3: Це поле вказує, що під час оцінювання правил сталася помилка (наприклад, авторизатор не підтримує оцінювання правил) і що ResourceRules та/або NonResourceRules можуть бути неповними.
- 25477823e074be73: EvaluationError може зʼявлятися разом із Rules.
  fcd0bbdd4d948e6b: Це поле вказує, що під час оцінювання правил сталася помилка (наприклад, авторизатор не підтримує оцінювання правил) і що ResourceRules та/або NonResourceRules можуть бути неповними.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/incomplete:
- 8080410e1fc58236: incomplete має значення true, коли правила, повернуті цим викликом, неповні.
  4aa593d8ac32f8e9: Найчастіше це трапляється, коли авторизатор, наприклад зовнішній, не підтримує оцінювання правил.
- 2c794699574ece9e: Incomplete має значення true, коли правила, повернуті цим викликом, неповні.
  bddebb4cfee09933: Найчастіше це трапляється, коли авторизатор, наприклад зовнішній, не підтримує оцінювання правил.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/nonResourceRules:
- 1944eb4615b2aa59: nonResourceRules — це список дій, які субʼєкту дозволено виконувати над нересурсними цілями.
  4af5feee027fc2a8: Порядок у списку не має значення; список може містити дублікати й бути неповним.
- 4d3f5d765fee5c36: NonResourceRules — це список дій, які субʼєкту дозволено виконувати над нересурсними цілями.
  cf55965191479b6b: Порядок у списку не має значення; список може містити дублікати й бути неповним.
io.k8s.api.authorization.v1.SubjectRulesReviewStatus/resourceRules:
- c2384d72d735719c: resourceRules — це список дій, які субʼєкту дозволено виконувати над ресурсами.
  c65e0c1eb8835978: Порядок у списку не має значення; список може містити дублікати й бути неповним.
- 8ca702ad4dbea603: ResourceRules — це список дій, які субʼєкту дозволено виконувати над ресурсами.
  3c40feed9a0f6af6: Порядок у списку не має значення; список може містити дублікати й бути неповним.
