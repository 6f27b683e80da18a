# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.admissionregistration.v1.ApplyConfiguration:
- 6a36239f312ccfd1 A4A58: Бажані значення конфігурації обʼєкта.
io.k8s.api.admissionregistration.v1.ApplyConfiguration/expression:
- 3709eb619e8828bc 27AAA28: Вираз CEL, результатом якого є конфігурація для операції apply.
  2ca36aac9a4b18d3 0d03147031a3cca4 30: Див. https://github.com/google/cel-spec
- b700540cf8190a57 A31AAA25: Конфігурації для операції apply оголошують у CEL через ініціалізацію обʼєктів.
  fafe31df22417880 ab5cd3679dc2787e A13AAA54: 'Наприклад, цей вираз CEL повертає конфігурацію, яка задає одне поле:'
- ed2bdc9aa31ae6e7 A129: Конфігурації для операції apply не можуть змінювати атомарні структури, мапи або масиви через ризик випадково видалити значення, яких немає в такій конфігурації.
- 77696db16d9f0ebe AAA70: 'У виразах CEL доступні типи обʼєктів, потрібні для створення конфігурацій операції apply:'
- c1ce9e65d1220d84 A5AAA23: '''Object'' — тип CEL для обʼєкта ресурсу.'
- 50244d00cca9a054 A10A3AAA23A9: '''Object.<fieldName>'' — тип CEL для поля обʼєкта (наприклад, ''Object.spec'')'
- 37ebf6b9bb80c028 A10A8A8A3AAAA23A19: '''Object.<fieldName1>.<fieldName2>...<fieldNameN>` — тип CEL для вкладеного поля (наприклад, ''Object.spec.containers'')'
- 9980c8cdf40a5781 AAA39AAA20AAA41: 'У виразах CEL доступні змінні CEL із вмістом запиту API, а також деякі інші корисні змінні:'
- f717e433db917871 6A30: '''object'' — обʼєкт із вхідного запиту.'
  4ff126619c1a0cf0 cbb6053d6ba615db A16AAAAAA8: Для запитів DELETE значення дорівнює null.
- 7d39b57f6f2761f5 3A5A16: '''oldObject'' — наявний обʼєкт.'
  6d617a886ef26ec7 df343e4224335944 A16AAAAAA8: Для запитів CREATE значення дорівнює null.
- 65cc109892393163 7A14AAA33A8A6: '''request'' — атрибути запиту API ([довідка](/pkg/apis/admission/types.go#AdmissionRequest)).'
- 74f50bec968d28f8 6A58: '''params'' — ресурс параметрів, на який посилається поточна привʼязка політики.'
  063c5e93d4795f59 be0cbda3eca35f8e A27A4A3: Заповнюється, лише якщо політика має ParamKind.
- c0a68e8cedf28534 9A5A47: '''namespaceObject'' — обʼєкт простору імен, до якого належить вхідний обʼєкт.'
  11bf2ccf637ec6b3 fc09f30eb9b95512 A38: Для ресурсів рівня кластера значення дорівнює null.
- 7b9cba180407b65f 9A59: '''variables'' — мапа змінних, що використовуються у складі виразів, у якій ключ — імʼя змінної, а значення обчислюється лише за потреби.'
  6644c39f664cd693 cbd55b5d22a3d8fe A53: Наприклад, до змінної з імʼям 'foo' можна звернутися як до 'variables.foo'.
- 20e7f199d01ae763 10AAAAA9: '''authorizer'' — авторизатор CEL.'
  a10f45e1e2f23ab2 260680ff3ab8766c A83: Дає змогу перевіряти, чи авторизовано субʼєкта запиту (користувача або службовий обліковий запис).
  f8596ce890e9fd53 339e33ca64510df5 A41A4: Див. https://pkg.go.dev/k8s.io/apiserver/pkg/cel/library#Authz
- 49186064a40916d4 17A7AAAAA7A67: '''authorizer.requestResource'' — обʼєкт CEL ResourceCheck, створений на основі ''authorizer'' і налаштований на ресурс запиту.'
- b6eea3fff19e56c7 A5A41A44: '`apiVersion`, `kind`, `metadata.name` і `metadata.generateName` завжди доступні на верхньому рівні обʼєкта.'
  303bbc5d516d7eea e8f16daf75a74d0d A37: Інші властивості метаданих недоступні.
- c695636f6d727f1e A27AA2AA13: Доступні лише властивості з іменами вигляду `[a-zA-Z_.-/][a-zA-Z0-9_.-/]*`.
  184d12921d7eef49 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.AuditAnnotation:
- 5b95956fe7662071 A4A52AAA7: Описує, як створити анотацію аудиту для запиту API.
io.k8s.api.admissionregistration.v1.AuditAnnotation/key:
- 00c58949f8d7d27d 33: Ключ анотації аудиту.
  bb2521994d864d7f 790c9f6f6a0999a8 A24A9A8A17: Ключі анотацій аудиту в обʼєкті ValidatingAdmissionPolicy мають бути унікальними.
  db11645b3b80bd53 704d3c0d0b74cf0c A25AA2AA25: Ключ має бути кваліфікованим імʼям ([A-Za-z0-9][-A-Za-z0-9_.]*) завдовжки не більше ніж 63 байти.
- 453db337f21c4d1e A39A9A8A36A9A8A12: 'З цього ключа та імені ресурсу ValidatingAdmissionPolicy утворюється повний ключ анотації аудиту: "{ValidatingAdmissionPolicy name}/{key}".'
- 3dc92a215d2ed8d8 A48A9A8A64: Якщо вебхук допуску має те саме імʼя ресурсу, що й цей обʼєкт ValidatingAdmissionPolicy, і той самий ключ анотації аудиту, повні ключі анотацій збігатимуться.
  4ece66d05338543e 282af0e1ca750739 A129: У такому разі до події аудиту потрапить перша анотація, записана з цим ключем, а всі наступні анотації з тим самим ключем буде відкинуто.
io.k8s.api.admissionregistration.v1.AuditAnnotation/valueExpression:
- 363cc38b478423fe 5A50AAA31: Вираз, що обчислюється засобами CEL і дає значення анотації аудиту.
  9e2a1f6f78530367 3ed4ed41abd08da3 A50: Результатом має бути рядок або null.
  7cf59bc4c3bd644e d473c4450dda0c95 A78: Якщо результатом виразу є рядок, додається анотація аудиту з цим рядковим значенням.
  0513392d37fac775 4d82c1323febc537 A73: Якщо результат — null або порожній рядок, анотацію аудиту буде пропущено.
  15645310954aca4f 155f197808b819f1 A7A36: Довжина valueExpression не може перевищувати 5 КБ.
  6a77ae21e5b3e3b9 e4b642b39358fd1a A20A50: Якщо довжина результату valueExpression перевищує 10 КБ, його буде обрізано до 10 КБ.
- 9f64220d158ee728 A9A9A8A5A22AAA19A38: Якщо запиту API відповідають кілька ресурсів ValidatingAdmissionPolicyBinding, valueExpression обчислюватиметься для кожної привʼязки.
  805378fcb624b11b 4cefc78b496fc1bd A32A51: Усі унікальні значення, отримані з виразів valueExpression, буде обʼєднано в список через кому.
io.k8s.api.admissionregistration.v1.ExpressionWarning:
- 6a680218ee9719c3 A9A57: Попередження, що стосується конкретного виразу.
io.k8s.api.admissionregistration.v1.ExpressionWarning/fieldRef:
- cd1e596d23a1498b 5A46: Шлях до поля, яке посилається на вираз.
  3f9cf29c1f04fb4a 90268150e0a7aebd A90: Наприклад, посилання на вираз першого елемента validations — це "spec.validations[0].expression"
- cfb15231686d047a A39: Шлях до поля, яке посилається на вираз.
  481f049a3269a015 90268150e0a7aebd A90: Наприклад, посилання на вираз першого елемента validations — це "spec.validations[0].expression"
io.k8s.api.admissionregistration.v1.ExpressionWarning/warning:
- 6e15dda19b3c7f6a 70: Відомості про перевірку типів у формі, зрозумілій людині.
  8aa12d375fba1caa 9a06bc3eac7f232a A109: У кожному рядку попередження вказано тип, для якого перевірявся вираз, а за ним — помилку перевірки типів, яку повернув компілятор.
- 62c1e8e53726fcf4 A54: Відомості про перевірку типів у формі, зрозумілій людині.
  1819899de9f74f66 9a06bc3eac7f232a A109: У кожному рядку попередження вказано тип, для якого перевірявся вираз, а за ним — помилку перевірки типів, яку повернув компілятор.
io.k8s.api.admissionregistration.v1.JSONPatch:
- c51f11059f3d95be AAAAA12AAAAA4: Визначає патч JSON.
io.k8s.api.admissionregistration.v1.JSONPatch/expression:
- 94b91db1442d3783 27AAA9AAAA22: Вираз CEL, результатом якого є [патч JSON](https://jsonpatch.com/).
  c9275e46cee19d6a 0d03147031a3cca4 30: Див. https://github.com/google/cel-spec
- 23fac39daf66b31e 29AAAAA10: Вираз має повертати масив значень JSONPatch.
- 27572ac4349f5c08 A13AAA18AAAA32: 'Наприклад, цей вираз CEL повертає патч JSON, який змінює значення за певної умови:'
- b7996d263cbdf788 A34A10: Якщо значенням у патчі має бути обʼєкт, використовуйте типи Object.
  60240398ca3fc49f e67a8d131efbc2ae A9: 'Наприклад:'
- 3c0cc76145bd9ece A26AAAAA30A2: Щоб використовувати рядки, що містять '/' і '~', як ключі шляху JSONPatch, застосовуйте "jsonpatch.escapeKey".
  0f4320d8565dc4bd e67a8d131efbc2ae A9: 'Наприклад:'
- 1fe39f762cd9e561 AAA45AAAA17: 'У виразах CEL доступні типи, потрібні для створення патчів JSON та обʼєктів:'
- cae675161a1cce45 AAAAA4AAA6AAAAA14: '''JSONPatch'' — тип CEL для операцій JSON Patch.'
  42210c9855a94b52 7b7ad6dd81bc031b AAAAA34: JSONPatch має поля 'op', 'from', 'path' і 'value'.
  3fbd365980c58937 69b3be5016b33600 A2AAAA36: 'Докладніше: [патч JSON](https://jsonpatch.com/).'
  bc35015755b70377 b5e7bfb4fb310daa A56: 'Поле ''value'' може мати будь-яке з таких значень: рядок, ціле число, масив, мапа або обʼєкт.'
  54fd758a8bbcf090 5bd62405896e8997 A36AAAA69A2AAA46: Якщо поля 'path' і 'from' задано, вони мають містити рядок — [вказівник JSON](https://datatracker.ietf.org/doc/html/rfc6901/); ключі шляху із символами '/' і '~' у ньому можна екранувати функцією CEL 'jsonpatch.escapeKey()'.
- a076b564129d9c5f AAA23A9AAA104: 'Вирази CEL мають доступ до [бібліотек функцій CEL у Kubernetes](https://kubernetes.io/docs/reference/using-api/cel/#cel-options-language-features-and-libraries), а також до таких функцій:'
- 5628ba280c3c2448 15A2A7AAAAA15: '''jsonpatch.escapeKey'' — екранує ключі JSONPatch.'
  eba4029986b4c760 ff871ef7fcded125 30: '''~'' і ''/'' екрануються як ''~0'' і `~1'' відповідно.'
io.k8s.api.admissionregistration.v1.MatchCondition:
- c4f67785f4d0be42 A4A77: Умова, яка має виконуватися, щоб запит було надіслано вебхуку.
io.k8s.api.admissionregistration.v1.MatchResources:
- 2a5dde1e6e0aa2a7 A4A99: Визначає за критеріями відповідності, чи запускати для обʼєкта політику контролю допуску.
  f1a95b21f63314ea 146beb0a9d93e307 A78: Правила виключення мають перевагу над правилами включення (якщо ресурс відповідає і тим, і тим, його буде виключено).
io.k8s.api.admissionregistration.v1.MatchResources/excludeResourceRules:
- 778a21c7e2392532 7A7A57A9A8A23: Описує, які операції з якими ресурсами й підресурсами ValidatingAdmissionPolicy не має розглядати.
  8f4481434221d66b 146beb0a9d93e307 A78: Правила виключення мають перевагу над правилами включення (якщо ресурс відповідає і тим, і тим, його буде виключено).
io.k8s.api.admissionregistration.v1.MatchResources/matchPolicy:
- d0cfb909801bd2f2 5A18A4A41: Визначає, як зіставляти вхідні запити зі списком "MatchResources".
  5dc7ffa8c398eaf6 3ee83f9dde42dee3 A15A6A9: 'Дозволені значення: "Exact" або "Equivalent".'
- 072bedd41d5d5312 A53: 'Exact: правило охоплює запит лише в разі точного збігу.'
  240644d9de0ac776 36c4555f77e2ca84 A93A12A83A9A8A5: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, але "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, запит до apps/v1beta1 або extensions/v1beta1 не буде надіслано до ValidatingAdmissionPolicy.'
- 44d8309889f54e31 A68AAA14: 'Equivalent: правила охоплюють запит, якщо він змінює зазначений у них ресурс, навіть через іншу групу або версію API.'
  29f8605528d74135 9066e6de2aecb535 A93A12A99A9A8A5: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, а "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, запит до apps/v1beta1 або extensions/v1beta1 буде перетворено на apps/v1 і надіслано до ValidatingAdmissionPolicy.'
io.k8s.api.admissionregistration.v1.MatchResources/namespaceSelector:
- 00c5b30125248f22 9A118: Визначає, чи запускати політику контролю допуску для обʼєкта, залежно від того, чи відповідає селектору простір імен цього обʼєкта.
  3703dcf44f86bdb2 e9555416eef28741 A72: Якщо сам обʼєкт є простором імен, відповідність перевіряється за object.metadata.labels.
  e1c39fe96914203f 30555a1dee588540 A61: Інші ресурси рівня кластера ніколи не оминають політику.
- 221d0bad1bbc0141 A134: 'Якщо ж потрібно запускати політику лише для обʼєктів, простір імен яких має мітку "environment" зі значенням "prod" або "staging", задайте селектор так:'
io.k8s.api.admissionregistration.v1.MatchResources/objectSelector:
- fa397fd7503b695a 6A74: Визначає, чи запускати перевірку, залежно від того, чи має обʼєкт відповідні мітки.
  516ba478be8a2bc4 8d7eda8738aaffdd 6A35A11A92: Селектор objectSelector перевіряється і для oldObject, і для newObject, які було б надіслано на перевірку CEL, і спрацьовує, якщо йому відповідає хоча б один із цих обʼєктів.
  1b433b9d59f81ec7 3e98a06505118676 A13A27A57A9A10A2A4A34: Обʼєкт null (oldObject у разі створення або newObject у разі видалення) чи обʼєкт, який не може мати міток (як-от DeploymentRollback або PodProxyOptions), селектору не відповідає.
  696f882b6e02cf98 b8cf4db630e2e21f A101: Використовуйте селектор обʼєктів, лише якщо вебхук застосовується за бажанням користувача, оскільки кінцеві користувачі можуть оминути вебхук допуску, задавши мітки.
  dee52f4844205cc2 45bdcbd47c1aa58b A16A4A29: Стандартно — порожній LabelSelector, який охоплює все.
io.k8s.api.admissionregistration.v1.MatchResources/resourceRules:
- e07c7b0938ec8ca9 8A57A9A8A12: Описує, на які операції з якими ресурсами й підресурсами поширюється ValidatingAdmissionPolicy.
  f7aaf89120e40b9d 172aa758336f1427 A43A3: Політика розглядає операцію, якщо та відповідає _хоча б одному_ правилу.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy:
- 154f20a391357ce4 A7A8A98: Визначення мутаційної політики допуску, яка змінює обʼєкт, що надходить у ланцюжок допуску.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy/spec:
- fbf02a749c75993d 38: Бажана поведінка обʼєкта {kind}.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBinding:
- 4a679a3bcd84f850 A7A8A5A14A7A8A30: Привʼязує MutatingAdmissionPolicy до параметризованих ресурсів.
  bcbddd88c7ced6b7 d8aa128b67828561 A7A8A5A103: MutatingAdmissionPolicyBinding і необовʼязковий ресурс параметрів разом визначають, як адміністратори налаштовують політики для своїх кластерів.
- 267b01c0debc1c0d A66A10A47A43: Під час обробки запиту на допуск політика виконується N разів для кожної привʼязки, де N дорівнює 1, якщо політика й привʼязка не використовують параметрів, а інакше — кількості параметрів, які вибирає привʼязка.
  8d65b4084734edd6 7bbce62d823c3096 A104: Кожне виконання обмежене [бюджетом обчислювальних витрат](https://kubernetes.io/docs/reference/using-api/cel/#runtime-cost-budget).
- d60e0ee3c3627671 A105AAA6: Додавання або вилучення політик, привʼязок чи параметрів не може вплинути на те, чи вкладається певна комбінація (політика, привʼязка, параметр) у власний бюджет CEL.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec:
- 130e408a8828fddb A7A8A5A6A31A7A8A5A6: Специфікація обʼєкта MutatingAdmissionPolicyBinding.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/matchResources:
- ? 4d966348ce5aa3b0 5A62A14A61A18A38A8A71A18A43A16A16A50A24A7A8A10A23A15A2AAAAAAAAAAAA3AAAAAAA20A2AAAAAA31AAAAAAAAAAAA3AAAAAAA
  : 'Обмежує коло ресурсів, які ця привʼязка охоплює й може змінювати. Зауважте, що ресурс, який відповідає matchResources, можна змінити, лише якщо він відповідає також matchConstraints і matchConditions політики. Якщо matchResources не задано, добір ресурсів додатково не обмежується: для мутації достатньо, щоб ресурс відповідав matchConstraints і matchConditions політики. Крім того, правила matchResources.resourceRules необовʼязкові й не обмежують добору, якщо їх не задано. Зауважте: цим matchResources відрізняється від matchConstraints у MutatingAdmissionPolicy, де правила resourceRules обовʼязкові. Дозволено операції CREATE, UPDATE і CONNECT. Вказувати операцію DELETE не можна. ''*'' охоплює CREATE, UPDATE і CONNECT.'
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/paramRef:
- f67bc7e124f6b32c 5A71: Ресурс параметрів, за допомогою якого налаштовують політику контролю допуску.
  4aa9b1bbdcae3489 e09300f5bf173f7a A47A4A13A7A8A5: Це поле має вказувати на ресурс типу, зазначеного в spec.ParamKind привʼязаної політики MutatingAdmissionPolicy.
  bafc35bc8c58b04d d88be7fc18a266dc A20A4A29A4A56A6A10A7A8A12: Якщо в політиці вказано ParamKind, а ресурсу, на який посилається ParamRef, не існує, ця привʼязка вважається неправильно налаштованою і застосовується FailurePolicy обʼєкта MutatingAdmissionPolicy.
  b381c10ce3b8ae4a 7fd7bbe5bf09dc55 A25A4A61: Якщо в політиці не вказано ParamKind, це поле ігнорується, а правила обчислюються без параметра.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/policyName:
- 5dade1195c78f3e6 6A14A7A8A17A7A8A5A13A80A7: Імʼя політики MutatingAdmissionPolicy, якої стосується привʼязка MutatingAdmissionPolicyBinding. Якщо такого ресурсу не існує, привʼязка вважається недопустимою та ігнорується. Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyList/items:
- f67f559f4f6682a3 A9: Список обʼєктів {kind}.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec:
- 47311688f6b46f13 A7A8A5A48: Бажана поведінка політики допуску.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/failurePolicy:
- 1548c6353962428a 7A52: Визначає, як обробляти збої політики допуску.
  d2f657b8f49c7c47 708d18f1c9049699 A19AAA101: Збої можуть виникати через помилки розбору виразів CEL, помилки перевірки типів, помилки під час виконання, а також через недопустимі або неправильно налаштовані політики чи привʼязки.
- 2554021866096760 A22A23A3: Політика недопустима, якщо paramKind посилається на вид, якого не існує.
  ce54415746fd226f a988edc4a7c9f343 A23A34: Привʼязка недопустима, якщо paramRef.name посилається на ресурс, якого не існує.
- cbbcdd54afacbf2d 7A61: failurePolicy не визначає, як обробляти перевірки з результатом false.
- 810f8fc87ffed291 A15A7A3: 'Дозволені значення: Ignore або Fail.'
  9dbccd99df538a70 e75119005826fc14 A9A3: Стандартно — Fail.
- a7c3e0621bca147f 57: означає, що помилка виклику вебхука призводить до відмови в допуску.
- 0afed9fc27811e94 42: означає, що помилка виклику вебхука ігнорується.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/matchConditions:
- a7dae35d7668d7f9 5A65: Список умов, які мають виконуватися, щоб запит було передано на перевірку.
  fd13e31b6b935363 cff46b1a188af892 A64A10: Умови відповідності фільтрують запити, які вже відібрано за matchConstraints.
  e03c1ebab4b108d5 f9ce258ae58f1fab A17A27: Порожній список matchConditions охоплює всі запити.
  6f9488bc42800efd ffa298ff65019cd9 A39: Дозволено щонайбільше 64 умови відповідності.
- 48c4c155ec10f0c2 A98: Якщо надано обʼєкт параметрів, до нього можна звертатися через змінну `params` так само, як у виразах перевірки.
- f0d6797be5ac006b A29: 'Відповідність визначається так (у зазначеному порядку):'
- 243198817619ddc4 A1AAA5A19AAAAA18: Якщо ХОЧА Б ОДНА умова matchCondition дає результат FALSE, політика пропускається.
- 49c2b148209cb763 A1AAA5A19AAAA20: Якщо ВСІ умови matchConditions дають результат TRUE, політика виконується.
- 3e184ef2841cf510 A9A36AAAAA: 'Якщо обчислення хоча б однієї умови matchCondition завершується помилкою (але жодна не дає FALSE):'
- 01e6a216b41e8bbd A8A5A19: Якщо failurePolicy=Fail, запит відхиляється
- 2c38f7dc15c6f4de A8A5A23: Якщо failurePolicy=Ignore, політика пропускається
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/matchConstraints:
- 494cdb71571d0ec8 5A62: Визначає, для перевірки яких ресурсів призначено цю політику.
  49fde39167ef54b8 7b2286f9543c9c97 A2A7A8A37A10: MutatingAdmissionPolicy обробляє запит, якщо той відповідає _всім_ обмеженням.
  aa18eb815ab6811f 4dd809f037ad28d7 A92AAAA7A8A16A7A8A8A7A8A5A6: Однак, щоб кластер не потрапив у нестабільний стан, з якого його неможливо вивести через API, MutatingAdmissionPolicy не може поширюватися на MutatingAdmissionPolicy і MutatingAdmissionPolicyBinding.
  ed25dcdfbd5e1e6a 5d4c888409216e62 A2AAAAAAAAAAAA3AAAAAAA20: Дозволено операції CREATE, UPDATE і CONNECT.
  13896a8fd61b0234 0199a98e13cb8d4d A2AAAAAA24: Вказувати операцію DELETE не можна.
  93ada603e3793e41 096f046f938c880c 7AAAAAAAAAAAA3AAAAAAA: '''*'' охоплює CREATE, UPDATE і CONNECT.'
  9eb68e82b21f204f d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/mutations:
- 46b7b6916bbcdb0a 52: Операції, які потрібно виконати над відповідними обʼєктами.
  a276badc7d43afcd 73bf69150a71a77d 53: 'Список не може бути порожнім: потрібна щонайменше одна мутація.'
  c89933f694f8fb07 fcaf5494f7ccdfe8 69A5: Мутації виконуються по черзі й викликаються повторно згідно з reinvocationPolicy.
  0f8dee807191e1bf e99939b2156aadd3 A106: Мутації політики викликаються для кожної її привʼязки, і повторні виклики також відбуваються окремо для кожної привʼязки.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/paramKind:
- bfcdc2af0bf59b8f 5A58: Вид ресурсів, що задають параметри цієї політики.
  b296e4c5ce95ab24 697dc55303f09ae8 A51AAA48: Якщо не вказано, політика не має параметрів, а змінна CEL param недоступна у виразах перевірки.
  db873244830f6ee2 7687f6fdddd64e92 A6A68A6A14: Якщо paramKind посилається на вид, якого не існує, політика вважається неправильно налаштованою, і застосовується FailurePolicy.
  6747c04f0caf1154 4662c05b23ff8033 A6A22A11A7A8A5A33: Якщо paramKind вказано, але paramRef у MutatingAdmissionPolicyBinding не задано, змінна params матиме значення null.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/reinvocationPolicy:
- b9ea0c8ac0bcac42 12A57A7A8A5A40: Вказує, чи можна викликати мутації кілька разів для кожної привʼязки MutatingAdmissionPolicyBinding у межах однієї процедури допуску.
  8b3c83c80f0a898f 5bfe4723cccfbb92 A15A7A1A5: 'Дозволені значення: "Never" і "IfNeeded".'
- 41980074bc280d97 A4A78: 'Never: ці мутації не викликатимуться більше ніж один раз для кожної привʼязки в межах однієї процедури допуску.'
- 4b56911bbf58cb43 A1A5A192: 'IfNeeded: у межах одного запиту на допуск ці мутації можуть викликатися кілька разів для кожної привʼязки, причому їхній порядок відносно інших втулків допуску, вебхуків допуску, привʼязок цієї політики та політик допуску не гарантується.'
  37f6b86a09565f6d d27e0752531a547e A78: Мутацію буде викликано повторно, лише якщо після її виклику обʼєкт зазнав подальших мутацій.
  a643aa8d75f14a0b d0a3630555bbec7f A7: Обовʼязкове поле.
- b07c8130fbe24b49 173: вказує, що в межах процедури допуску мутацію може бути викликано ще принаймні один раз, якщо після її першого виклику інші втулки допуску змінять обʼєкт.
- 8b93e427307cc525 79: вказує, що мутацію не можна викликати більше ніж один раз у межах однієї процедури допуску.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/variables:
- 6dbb459bdd124422 82: Визначення змінних, які можна використовувати у складі інших виразів.
  07637f1d5cf97ff6 5ee5b7ee219fe2b4 A28AAA10: Кожна змінна — це іменований вираз CEL.
  e30542d168d28ebd e4b7c0fb63021a9d A91A21A45: Визначені тут змінні будуть доступні через `variables` в інших виразах політики, крім matchConditions, оскільки matchConditions обчислюються раніше за решту політики.
- 2deb9d2cef7e9d2c A86: Вираз змінної може посилатися на інші змінні, визначені в списку раніше, але не на визначені пізніше.
  e0f240e50d35eab0 b0be2a54101f173e A61: Отже, змінні потрібно розташувати в порядку першої згадки, без циклічних посилань.
io.k8s.api.admissionregistration.v1.MutatingWebhook:
- 3135e26092fde2f1 A7A72: Описує вебхук допуску, а також ресурси й операції, до яких він застосовується.
io.k8s.api.admissionregistration.v1.MutatingWebhook/admissionReviewVersions:
- 7edb85dc2d142170 9A5A33A8A16A13: Список версій `AdmissionReview`, які очікує отримати вебхук, у порядку пріоритету.
  7963e5c2632c08a5 fd4fa3302930c100 AAA54: Сервер API спробує використати першу підтримувану версію зі списку.
  aa65c1a74803252c 0c09e27000015a7c A48AAA37: Якщо сервер API не підтримує жодної версії з цього списку, цей обʼєкт не пройде перевірки.
  b07290726e144c2f 1cc18f36d3167caa A93AAAA60: Якщо у збереженій конфігурації вебхука вказано дозволені версії, але жодна з них не відома серверу API, виклики вебхука завершуватимуться помилкою, і до них застосовуватиметься політика обробки збоїв.
io.k8s.api.admissionregistration.v1.MutatingWebhook/clientConfig:
- e94203bbb6eaae3b 6A39: Визначає, як взаємодіяти з хуком.
  d783e3653358002b d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.MutatingWebhook/failurePolicy:
- aee7de02fc0a4366 7A83A7A3: 'Визначає, як обробляти нерозпізнані помилки, отримані від точки доступу вебхука допуску; дозволені значення: Ignore або Fail.'
  2dd4209a5c4c60b8 e75119005826fc14 A9A3: Стандартно — Fail.
io.k8s.api.admissionregistration.v1.MutatingWebhook/matchConditions:
- 158251cf748288d4 5A73: Список умов, які мають виконуватися, щоб запит було надіслано цьому вебхуку.
  7a23cef5be206bbf 8e11b7bb4deebaea A73A16A7: Умови відповідності фільтрують запити, які вже відібрано за rules, namespaceSelector і objectSelector.
  a30a326732d12e71 f9ce258ae58f1fab A17A27: Порожній список matchConditions охоплює всі запити.
  5e6eaa68be759a56 ffa298ff65019cd9 A39: Дозволено щонайбільше 64 умови відповідності.
- e65cf53232e95909 A1AAA5A19AAAAA19: Якщо ХОЧА Б ОДНА умова matchCondition дає результат FALSE, вебхук пропускається.
- fd2d58b44deb1470 A1AAA5A19AAAA18: Якщо ВСІ умови matchConditions дають результат TRUE, вебхук викликається.
- 4383e2f861d91205 A8A5A44: Якщо failurePolicy=Ignore, помилка ігнорується, а вебхук пропускається
io.k8s.api.admissionregistration.v1.MutatingWebhook/matchPolicy:
- 2e1935c94f8c77b6 5A56: Визначає, як зіставляти вхідні запити зі списком "rules".
  00acf0cc41cb4d5e 3ee83f9dde42dee3 A15A6A9: 'Дозволені значення: "Exact" або "Equivalent".'
- 072bedd41d5d5312 A53: 'Exact: правило охоплює запит лише в разі точного збігу.'
  370f2594264e4c88 8866a8d2d412a205 A93A12A90: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, але "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, запит до apps/v1beta1 або extensions/v1beta1 не буде надіслано вебхуку.'
- 44d8309889f54e31 A68AAA14: 'Equivalent: правила охоплюють запит, якщо він змінює зазначений у них ресурс, навіть через іншу групу або версію API.'
  9688847a56d47411 89102f5ad61a0523 A93A12A106: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, а "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, запит до apps/v1beta1 або extensions/v1beta1 буде перетворено на запит до apps/v1 і надіслано вебхуку.'
- cee2bf989d593590 A9A9: Стандартно — "Equivalent"
- 26fc767cf9f77485 81AAA14: означає, що запити слід надсилати вебхуку, якщо вони змінюють зазначений у правилах ресурс через іншу групу або версію API.
- 31557becfa1826d2 69: означає, що запити слід надсилати вебхуку, лише якщо вони точно відповідають заданому правилу.
io.k8s.api.admissionregistration.v1.MutatingWebhook/name:
- 2ccd9201b4aacb82 34: Імʼя вебхука допуску.
  984756fd9fbb7e39 7edc27fd37d27016 A128: Імʼя має бути повним (fully qualified), наприклад imagepolicy.kubernetes.io, де "imagepolicy" — імʼя вебхука, а kubernetes.io — назва організації.
  bfc9e7ba6eeabebc d0a3630555bbec7f A7: Обовʼязкове поле.
- b89539cf6188bd49 A27: Імʼя вебхука допуску.
  7adade41e1f2ffcf 7edc27fd37d27016 A128: Імʼя має бути повним (fully qualified), наприклад imagepolicy.kubernetes.io, де "imagepolicy" — імʼя вебхука, а kubernetes.io — назва організації.
  6be81d3df9329b48 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.MutatingWebhook/namespaceSelector:
- 8aecc8f089f1b5a7 9A103: 'Визначає, чи запускати вебхук для обʼєкта: простір імен обʼєкта має відповідати цьому селектору.'
  f46412e4f5aea2cd e9555416eef28741 A72: Якщо сам обʼєкт є простором імен, відповідність перевіряється за object.metadata.labels.
  670391f143c5b2a7 041df5637969d203 A62: Для інших ресурсів рівня кластера вебхук ніколи не пропускається.
- 5b765b830d5e054e A111: 'Наприклад, щоб запускати вебхук для всіх обʼєктів, простір імен яких не має мітки "runlevel" зі значенням "0" або "1", задайте селектор так:'
- 56f5a9da6330ddb6 A135: 'Якщо ж потрібно запускати вебхук лише для обʼєктів, простір імен яких має мітку "environment" зі значенням "prod" або "staging", задайте селектор так:'
- 7ef2e3979892b5d1 A94: 'Інші приклади селекторів міток: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/.'
- 45bdcbd47c1aa58b A16A4A29: Стандартно — порожній LabelSelector, який охоплює все.
io.k8s.api.admissionregistration.v1.MutatingWebhook/objectSelector:
- f660a744aebd3ebf 6A71: Визначає за мітками обʼєкта, чи запускати вебхук.
  dbe9152ec888779b 2687cb408aa44c5f 6A35A11A86: Селектор objectSelector застосовується до обох обʼєктів, які отримав би вебхук (oldObject і newObject), і спрацьовує, якщо йому відповідає хоча б один із них.
  78615064029282de 3e98a06505118676 A13A27A57A9A10A2A4A34: Обʼєкт null (oldObject у разі створення або newObject у разі видалення) чи обʼєкт, який не може мати міток (як-от DeploymentRollback або PodProxyOptions), селектору не відповідає.
  49ef15c767f63405 b8cf4db630e2e21f A101: Використовуйте селектор обʼєктів, лише якщо вебхук застосовується за бажанням користувача, оскільки кінцеві користувачі можуть оминути вебхук допуску, задавши мітки.
  8f7a4ae3ffb75220 45bdcbd47c1aa58b A16A4A29: Стандартно — порожній LabelSelector, який охоплює все.
io.k8s.api.admissionregistration.v1.MutatingWebhook/reinvocationPolicy:
- 97c12e317aabb5d5 12A93: Вказує, чи слід викликати цей вебхук кілька разів у межах однієї процедури допуску.
  d83b498b24efe7e4 5bfe4723cccfbb92 A15A7A1A5: 'Дозволені значення: "Never" і "IfNeeded".'
- e89bd7ad25df396a A69: 'Never: вебхук не викликатиметься більше ніж один раз у межах однієї процедури допуску.'
- 6a71eea098061898 A1A164: 'IfNeeded: у межах процедури допуску вебхук буде викликано ще принаймні один раз, якщо після його першого виклику інші втулки допуску змінять обʼєкт.'
  9cbc477a9e613829 ea15462c3eb1576f A86: Вебхуки, для яких вказано цей варіант, *повинні* бути ідемпотентними, тобто здатними обробляти обʼєкти, які вони вже допустили раніше.
  fd4ac85c653156ad edb465624291e405 A3: 'Примітка:'
- de604c8056bf50b4 61: не гарантується, що додатковий виклик буде рівно один.
- 79daecae660c4e88 102: якщо додаткові виклики призведуть до подальших змін обʼєкта, повторний виклик вебхуків не гарантується.
- 0c55a45ab106c3aa 81: порядок вебхуків, для яких вибрано цей варіант, може бути змінено, щоб мінімізувати кількість додаткових викликів.
- 2b218b6ef7b8c591 93: щоб перевіряти обʼєкт, коли всі мутації гарантовано завершено, натомість використовуйте валідаційний вебхук допуску.
- 7094f8ea1e0e17b0 A9A4: Стандартно — "Never".
io.k8s.api.admissionregistration.v1.MutatingWebhook/rules:
- 2d0864e14f2f1f7c 75: Описує, які операції з якими ресурсами й підресурсами обробляє вебхук.
  f81c8c49468eaf1b 034e47190d6940fb A44A3: Вебхук обробляє операцію, якщо вона відповідає _хоча б одному_ правилу.
  cd419f28696609a7 800bf40c7db0a75f A22A9A8A10A7A8A97A9A8A10A7A8A43A9A6A15A7A6A19: Однак, щоб вебхуки ValidatingAdmissionWebhook і MutatingAdmissionWebhook не перевели кластер у стан, з якого його не вивести без повного вимкнення втулка, вони ніколи не викликаються для запитів на допуск обʼєктів ValidatingWebhookConfiguration і MutatingWebhookConfiguration.
io.k8s.api.admissionregistration.v1.MutatingWebhook/sideEffects:
- 76c04eaa599d608b 4A44: Вказує, чи має цей вебхук побічні ефекти.
  b853195da8885659 af860a9e9f4099da A18A3A3A1A2A39A5A6: 'Допустимі значення: None, NoneOnDryRun (для вебхуків, створених через v1beta1, можна також вказати Some або Unknown).'
  f82fd00303a2987c 26e2dd09ccfe4594 A22AAAA128: Вебхуки з побічними ефектами ПОВИННІ мати механізм узгодження, оскільки запит може бути відхилено на одному з наступних кроків ланцюжка допуску, і тоді побічні ефекти доведеться скасувати.
  29d69ee4871ee082 4e7b77e30e75311e A17A56A6A8A3: Запити з атрибутом dryRun буде автоматично відхилено, якщо на них поширюється вебхук із sideEffects == Unknown або Some.
- e9441217d902d2f7 47: означає, що виклик вебхука не матиме побічних ефектів.
- 29e42556fe4e4281 132: означає, що виклик вебхука може мати побічні ефекти, але для запитів з атрибутом пробного запуску їх буде заблоковано.
- d9e2bb2c2c9d388e 53: означає, що виклик вебхука може мати побічні ефекти.
  b1b8fd99a8629134 73b80989ab08e1a9 A86: Якщо запит з атрибутом пробного запуску мав би спричинити виклик цього вебхука, такий запит завершиться помилкою.
- 0b2c6fb98a5c0460 67: означає, що про побічні ефекти виклику вебхука нічого не відомо.
  9c744ec97a31b823 73b80989ab08e1a9 A86: Якщо запит з атрибутом пробного запуску мав би спричинити виклик цього вебхука, такий запит завершиться помилкою.
io.k8s.api.admissionregistration.v1.MutatingWebhook/timeoutSeconds:
- ce5b3730a7e8ff38 7A39: Час очікування для цього вебхука.
  1cede2dcfebacd54 a05584194b931aa2 A52AAA35: Коли він спливе, виклик вебхука буде проігноровано або виклик API завершиться помилкою — залежно від політики обробки збоїв.
  1f7ef7e79b59e289 5ac4798c7f5d9256 A37: Час очікування має становити від 1 до 30 секунд.
  0d01eb501ab0d739 4a875f55e8c1d148 A15: Стандартно — 10 секунд.
io.k8s.api.admissionregistration.v1.MutatingWebhookConfiguration:
- 4668dda5cf23c034 A7A6A97: Конфігурація вебхука допуску, який приймає або відхиляє обʼєкт і може його змінювати.
io.k8s.api.admissionregistration.v1.MutatingWebhookConfiguration/webhooks:
- 0a89efb19d2f9918 61: Список вебхуків, а також ресурсів та операцій, яких вони стосуються.
io.k8s.api.admissionregistration.v1.Mutation:
- c28f8ba2dfbe8c16 A19AAA31A7: Вираз CEL, за допомогою якого застосовується мутація.
io.k8s.api.admissionregistration.v1.Mutation/applyConfiguration:
- 6a36239f312ccfd1 5A58: Бажані значення конфігурації обʼєкта.
  a40a45ce3402f923 bbace230d0d279ee A115: Конфігурація застосовується до обʼєкта, що проходить допуск, за допомогою [структурованого злиття відмінностей](https://github.com/kubernetes-sigs/structured-merge-diff).
  7cb18e98047463f9 8a252634fc03754a AAAA42: Цю конфігурацію для операції apply задають виразом CEL.
io.k8s.api.admissionregistration.v1.Mutation/jsonPatch:
- 786f0a7c3d9fc0d4 4A12AAAA60: Операція [патчу JSON](https://jsonpatch.com/), що змінює обʼєкт.
  5110215fb2ded799 93572773dd8bf982 AAAA27AAAA5: Для створення патчу JSON використовується вираз CEL.
io.k8s.api.admissionregistration.v1.Mutation/patchType:
- 7310f7f79954f9bb 5A32: Стратегія застосування патчу.
  1a0226e945293eae b165df496b74008d A15A4A15AAAAA4: 'Дозволені значення: "ApplyConfiguration" і "JSONPatch".'
  4a9cf759a4dad693 d0a3630555bbec7f A7: Обовʼязкове поле.
- 9d6ae0f318a769ab A4A78: вказує, що мутація змінює обʼєкт за допомогою конфігурації для операції apply (ApplyConfiguration).
- 3b2422f8971a4be7 AAAAA42AAAAA4: вказує, що обʼєкт змінюється за допомогою патчу JSON (JSONPatch).
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations:
- fa34b07e1e9acfb4 A4A3A3A19A12A12A7A4: Кортеж з Operations і Resources разом із ResourceNames.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/apiGroups:
- 4dd45cfbc61a7edb 3A10AAA26: Групи API, до яких належать ресурси.
  eb3e23dbc75c914d 346107021383c944 11: '''*'' означає всі групи.'
  bc3e29ad26a15dff 617b2a42a6124577 A38: Якщо вказано '*', список має містити лише один елемент.
  cf31dfe0d4bea660 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/apiVersions:
- e8190f57c92b602a 3A12AAA28: Версії API, до яких належать ресурси.
  ddfcd7b43f41c6b8 f3cfb27b45ccf73a 13: '''*'' означає всі версії.'
  b390a8cbbe987c52 617b2a42a6124577 A38: Якщо вказано '*', список має містити лише один елемент.
  589786f77ed9cb95 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/operations:
- 09123e346b1d3b1f 51AAAAAAAAAAAAAAAAAAAAAAAAA68: 'Операції, на які реагує хук допуску: CREATE, UPDATE, DELETE, CONNECT або * (усі ці операції, а також будь-які операції допуску, що зʼявляться в майбутньому).'
  eb37c1185d6cb08b 617b2a42a6124577 A38: Якщо вказано '*', список має містити лише один елемент.
  ae9a6339689a7457 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/resourceNames:
- 794ba0109a4a7855 8A52: Необовʼязковий список дозволених імен, до яких застосовується правило.
  b1d027cfb52d9494 3b241353bf10bbc2 A37: Порожній набір означає, що дозволено все.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/resources:
- dd786214def30e84 44: Список ресурсів, до яких застосовується це правило.
- 7e771f81ba03bcca A22: 'Наприклад: ''pods'' означає поди.'
  ca2918cddba7f9d0 4a3be2c2d3ec3843 35: '''pods/log'' означає підресурс log подів.'
  4651a9b721248c85 328dad3377b8a7b7 35: '''*'' означає всі ресурси, але не підресурси.'
  b675f2e2d8959b10 bdef7735f301a07c 30: '''pods/*'' означає всі підресурси подів.'
  b027dc6de6adc024 7d2cc0b5f49f0429 30: '''*/scale'' означає всі підресурси scale.'
  91aed0acbb0ec033 177377de33a1dd26 37: '''*/*'' означає всі ресурси та їхні підресурси.'
- 7c27f9054e7f6164 A79: Якщо є символ підстановки, правило перевірки гарантує, що ресурси не перетинаються.
- df1fe9b00fc8b954 A57: У деяких обʼєктах, що містять це поле, підресурси можуть бути заборонені.
  73649c81fdb785cd d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/scope:
- 1170cb47c084968b 32A13A6A12A58A8AAA23A94A45A8: 'Область дії цього правила. Допустимі значення: "Cluster", "Namespaced" і "*". "Cluster" означає, що цьому правилу відповідатимуть лише ресурси рівня кластера. Обʼєкти API Namespace належать до рівня кластера. "Namespaced" означає, що цьому правилу відповідатимуть лише ресурси рівня простору імен. "*" означає, що обмежень щодо області дії немає. Підресурси мають ту саму область дії, що й батьківський ресурс. Стандартно — "*".'
- 285c0ae066ee678b 29: означає, що охоплено всі області дії.
- 57d4740196dc58bf 45: означає, що область дії обмежено обʼєктами рівня кластера.
  bfb742e3ad1fcef8 7ca5dd8fee810f70 A31: Обʼєкти Namespace належать до рівня кластера.
- b9654c39f1be1c50 42: означає, що область дії обмежено обʼєктами рівня простору імен.
io.k8s.api.admissionregistration.v1.RuleWithOperations:
- a054ceb4bec0db5d A3A3A19A12A8: Кортеж з Operations і Resources.
  d28fda93a683720f 5ed521c55f875f2f A57: Рекомендовано переконатися, що допустимі всі комбінації, які утворює цей кортеж.
io.k8s.api.admissionregistration.v1.ServiceReference/path:
- c8bf396c60d8dafa 16AAA44: Необовʼязковий шлях URL, який надсилатиметься в кожному запиті до цього сервісу.
io.k8s.api.admissionregistration.v1.ServiceReference/port:
- a4a30bbd8fcf348f 44: Порт сервісу, на якому розміщено вебхук.
  e731e9328be5fbed ac921cc1134bc0b4 A32: Стандартно — 443 задля зворотної сумісності.
  90f11f75f9620986 aaf2e0f89173d9d6 37: '`port` має бути допустимим номером порту (1-65535 включно).'
io.k8s.api.admissionregistration.v1.TypeChecking:
- 757ca952d03acc66 A3A55A9A8A5: Результати перевірки типів для виразів у ValidatingAdmissionPolicy
io.k8s.api.admissionregistration.v1.TypeChecking/expressionWarnings:
- b5ffe7c491c2fbb0 10A55: Попередження, отримані під час перевірки типів у кожному виразі.
- 01a90e81f2f3e310 A39: Попередження, отримані під час перевірки типів у кожному виразі.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy:
- f2ab10b76fefdaf9 A9A8A101: Визначення валідаційної політики допуску, яка приймає або відхиляє обʼєкт, не змінюючи його.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy/status:
- c2d05ad85c7e75c1 37A9A8A80: Поточний статус ValidatingAdmissionPolicy, зокрема попередження, які допомагають визначити, чи працює політика так, як очікується.
  3823db245fd1f994 f0fa8bd598cf121e A19: Заповнює система.
  580d8d2ce66f9769 4fed3970dcc0d31d A7: Лише для читання.
- 38e9822a58cc5836 A13A9A8A80: Статус ValidatingAdmissionPolicy, зокрема попередження, які допомагають визначити, чи працює політика так, як очікується.
  6daa12f04523aa38 f0fa8bd598cf121e A19: Заповнює система.
  200355ca5b3c1cf2 4fed3970dcc0d31d A7: Лише для читання.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBinding:
- e2de1e3aa7c78bc0 A9A8A5A14A9A8A29: Привʼязує ValidatingAdmissionPolicy до параметризованих ресурсів.
  9cf15a3dc1e91850 e190bf0686be0336 A9A8A5A18AAA67: ValidatingAdmissionPolicyBinding і CRD параметрів разом визначають, як адміністратори налаштовують політики для своїх кластерів.
- 267b01c0debc1c0d A66A10A47A43: Під час обробки запиту на допуск політика виконується N разів для кожної привʼязки, де N дорівнює 1, якщо політика й привʼязка не використовують параметрів, а інакше — кількості параметрів, які вибирає привʼязка.
- 4b313cf86ef5ea6b A2AAA37AAA19AAA6: Розраховані обчислювальні витрати на вирази CEL у політиці мають бути меншими за максимальний бюджет CEL.
  aced769ef141064b 90b0f46f44b0d82c A44AAA10: На кожне виконання політики виділяється окремий бюджет CEL.
  f4c68b0f78e6cb4e d60e0ee3c3627671 A105AAA6: Додавання або вилучення політик, привʼязок чи параметрів не може вплинути на те, чи вкладається певна комбінація (політика, привʼязка, параметр) у власний бюджет CEL.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec:
- d35c5bd1fc39e766 A9A8A5A6A26A9A8A5A6: Специфікація обʼєкта ValidatingAdmissionPolicyBinding.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/matchResources:
- 287c25961ea8f739 5A67A43A68A67A11A45A64A24A9A8A10A23A15: Визначає, які ресурси ця привʼязка охоплює й перевіряє. Зауважте, що це поле діє разом із matchConstraints політики, тож вибрати можна лише ті запити, які охоплює політика. Якщо не задано, привʼязка перевіряє всі ресурси, які охоплює політика. Якщо поле resourceRules не задано, воно не обмежує добору ресурсів. Якщо ресурс відповідає іншим полям цього обʼєкта, його буде перевірено. Зауважте, що в matchConstraints обʼєкта ValidatingAdmissionPolicy, на відміну від цього поля, правила resourceRules обовʼязкові.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/paramRef:
- f67bc7e124f6b32c 5A71: Ресурс параметрів, за допомогою якого налаштовують політику контролю допуску.
  d4a0637c13b72508 1e2201988c849d3f A43A4A13A9A8A5: Це поле має вказувати на ресурс типу, зазначеного в ParamKind привʼязаної політики ValidatingAdmissionPolicy.
  4a50ef00be1ec3ca 804822e2dd491514 A20A4A29A4A56A6A10A9A8A12: Якщо в політиці вказано ParamKind, а ресурсу, на який посилається ParamRef, не існує, ця привʼязка вважається неправильно налаштованою і застосовується FailurePolicy обʼєкта ValidatingAdmissionPolicy.
  a036737748eb0824 7fd7bbe5bf09dc55 A25A4A61: Якщо в політиці не вказано ParamKind, це поле ігнорується, а правила обчислюються без параметра.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/policyName:
- 87704c4855d29040 6A14A9A8A17A9A8A5A13A80A7: Імʼя політики ValidatingAdmissionPolicy, якої стосується привʼязка ValidatingAdmissionPolicyBinding. Якщо такого ресурсу не існує, привʼязка вважається недопустимою та ігнорується. Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/validationActions:
- 3f6f49dcdea8d935 10A17A25A9A8A16: Визначає, як реагувати на невдалі перевірки (Validations) вказаної політики ValidatingAdmissionPolicy.
  846bcbba2203db14 e8e36073c4ffeddc A69: Якщо результат перевірки — false, задані тут дії виконуються завжди.
- 3239d0ffdc8c9337 A19A9A8A6A6A48A6A12A33: У разі збоїв, визначених у FailurePolicy обʼєкта ValidatingAdmissionPolicy, ці дії виконуються, лише якщо FailurePolicy має значення Fail; інакше збої ігноруються.
  e74cf1140f5ef822 2d2cbe56c7e9e765 A72: Це стосується, зокрема, помилок компіляції, помилок під час виконання та помилок у налаштуваннях політики.
- 40314269d4b0b8e0 10A36: validationActions задається як множина дій.
  83fb6486b1567c13 ba75ab2f7845c667 A17: Порядок не має значення.
  6a742d80c7ff2b29 9c98e75ff4e3dd1f 10A44: Дії у validationActions не можуть повторюватися.
- 83f9e95a65aa1cb3 A27: 'Підтримувані дії:'
- d3798a634d069371 A57: '"Deny" вказує, що невдала перевірка призводить до відхилення запиту.'
- d80d5216072b7c02 A64AAAAA31: '"Warn" вказує, що клієнт, який надіслав запит, отримає повідомлення про невдалу перевірку в заголовках HTTP Warning з кодом попередження 299.'
  cac5d20831d9ed95 a0d07d1a7676ab12 A56: Попередження можуть надсилатися і тоді, коли запит допущено, і тоді, коли його відхилено.
- a8666628cd50439f A82: '"Audit" вказує, що відомості про невдалу перевірку додаються до події аудиту, яка публікується для запиту.'
  1068b4d5db749f5f 9ac150b184f9bcc5 A150AAAA39: 'Ця подія міститиме анотацію аудиту `validation.policy.admission.k8s.io/validation_failure` з подробицями невдалих перевірок у вигляді списку обʼєктів JSON із такими полями:'
- c733ff067651b42e 7A32: 'message: рядок повідомлення про невдалу перевірку'
- 1826085df97df898 6A19A9A8A5: 'policy: імʼя ресурсу ValidatingAdmissionPolicy'
- 7e53a491eb822e98 7A19A9A8A5A6: 'binding: імʼя ресурсу ValidatingAdmissionPolicyBinding'
- f53e662f60e87b46 10A4A34A9A8A5: 'expressionIndex: індекс невдалих перевірок у ValidatingAdmissionPolicy'
- 139d8e6747eb7c48 10A6A50A74A73A14A6A4: 'validationActions: дії, виконані у відповідь на невдалу перевірку. Приклад анотації аудиту: `"validation.policy.admission.k8s.io/validation_failure": "[{\"message\": \"Invalid value\", {\"policy\": \"policy.example.com\", {\"binding\": \"policybinding.example.com\", {\"expressionIndex\": \"1\", {\"validationActions\": [\"Audit\"]}]"`'
- a9cbc64b6670eee0 A74: Клієнтам слід бути готовими до появи інших значень та ігнорувати ті, яких вони не розпізнають.
- ec256121d9d9c213 A6A92AAA18AAAA14: '"Deny" і "Warn" не можна використовувати разом, оскільки відомості про невдалу перевірку без потреби дублюватимуться в тілі відповіді API та в заголовках попереджень HTTP.'
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec:
- 5d8c9d944b85ab33 A9A8A5A46A8A5: Специфікація бажаної поведінки AdmissionPolicy.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/auditAnnotations:
- d223ec719f3c6e11 5A18AAA69AAA7: Вирази CEL, що створюють анотації для події аудиту, повʼязаної із запитом до API.
  56e55bb72a08163e c2c88c5dd1a12cab 19A56A20: 'Поля validations і auditAnnotations не можуть бути порожніми одночасно: потрібно задати принаймні одне з них.'
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/failurePolicy:
- 298325e4cdf6dcc2 A26A23A3: Політика недопустима, якщо spec.paramKind посилається на вид, якого не існує.
  02a5f794cec9f976 85a81038e54bd2d3 A27A34: Привʼязка недопустима, якщо spec.paramRef.name посилається на ресурс, якого не існує.
- 452fa121dcca8546 A10A12A3A9A8A5A16A34: Якщо failurePolicy має значення Fail, реакцію на збої визначає поле validationActions обʼєкта ValidatingAdmissionPolicyBinding.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/matchConditions:
- a7dae35d7668d7f9 5A65: Список умов, які мають виконуватися, щоб запит було передано на перевірку.
  4c284f583d3606b8 8e11b7bb4deebaea A73A16A7: Умови відповідності фільтрують запити, які вже відібрано за rules, namespaceSelector і objectSelector.
  c3561b3bb1fd08a4 f9ce258ae58f1fab A17A27: Порожній список matchConditions охоплює всі запити.
  aacff79113e889f7 ffa298ff65019cd9 A39: Дозволено щонайбільше 64 умови відповідності.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/matchConstraints:
- 494cdb71571d0ec8 5A62: Визначає, для перевірки яких ресурсів призначено цю політику.
  011d4fae6917fe75 c07d4aaeeb2a17fe A2A8A37A10: AdmissionPolicy обробляє запит, якщо той відповідає _всім_ обмеженням.
  011b0a315e5c47ca 78fb46ca31befc62 A92AAAA9A8A16A9A8A8A9A8A5A6: Однак, щоб кластер не потрапив у нестабільний стан, з якого його неможливо вивести через API, ValidatingAdmissionPolicy не може поширюватися на ValidatingAdmissionPolicy і ValidatingAdmissionPolicyBinding.
  f02efb11aaa0c585 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/paramKind:
- bfcdc2af0bf59b8f 5A58: Вид ресурсів, що задають параметри цієї політики.
  b296e4c5ce95ab24 697dc55303f09ae8 A51AAA48: Якщо не вказано, політика не має параметрів, а змінна CEL param недоступна у виразах перевірки.
  db873244830f6ee2 7687f6fdddd64e92 A1A4A68A6A14: Якщо ParamKind посилається на вид, якого не існує, політика вважається неправильно налаштованою, і застосовується FailurePolicy.
  5cf2e2bf86409173 606801eac006cdb0 A6A22A11A9A8A5A33: Якщо paramKind вказано, але paramRef у ValidatingAdmissionPolicyBinding не задано, змінна params матиме значення null.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/validations:
- 8f8743cdd739b5a6 18AAA42: Вирази CEL, за допомогою яких виконується перевірка.
  8b0d380525ee6479 eb2ac1845f706c35 A13A4A40A12A4A20: 'Поля Validations і AuditAnnotations не можуть бути порожніми одночасно: принаймні в одному з них має бути хоча б один елемент.'
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus:
- 555c1c83bdaec7db A9A8A5A53: Статус валідаційної політики допуску.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/conditions:
- 1b0fe98a5dc18e8d 71: Останні доступні відомості про поточний стан політики.
- 5f7a7cf0be4f9c29 A73: Останні доступні відомості про поточний стан політики.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/observedGeneration:
- 5e62572bc8ad89c1 8A47: Покоління, яке зафіксував контролер.
- 97c8d9f669601e4e A35: Покоління, яке зафіксував контролер.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/typeChecking:
- 9530f8f78467b43f 4A56: Результати перевірки типів для кожного виразу.
  981a5ffe5c34322f 5e96f2bf8dbaec7f A57: Наявність цього поля означає, що перевірку типів завершено.
- ea733cab0fa4735b A40: Результати перевірки типів для кожного виразу.
  f60fe563d8de429e 5e96f2bf8dbaec7f A57: Наявність цього поля означає, що перевірку типів завершено.
io.k8s.api.admissionregistration.v1.ValidatingWebhook:
- 601e38c9799cd25e A9A72: Описує вебхук допуску, а також ресурси й операції, до яких він застосовується.
io.k8s.api.admissionregistration.v1.ValidatingWebhook/namespaceSelector:
- 9cbcdaeeab653608 A94: 'Інші приклади селекторів міток: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels.'
io.k8s.api.admissionregistration.v1.ValidatingWebhookConfiguration:
- 92d4660de0f976ed A9A6A102: Конфігурація вебхука допуску, який приймає або відхиляє обʼєкт, не змінюючи його.
io.k8s.api.admissionregistration.v1.Validation:
- c10e88415214b184 A21AAA41: Вираз CEL, за допомогою якого виконується перевірка.
io.k8s.api.admissionregistration.v1.Validation/expression:
- 416b6e0f9066f743 55AAA30AAA39AAA28AAA41: 'Вираз, що обчислюється засобами CEL. Див. https://github.com/google/cel-spec. У виразах CEL доступні змінні CEL із вмістом запиту й відповіді API, а також деякі інші корисні змінні:'
- ac85313b9a29d081 A41A24: 'Вираз, що звертається до властивості з імʼям "namespace": {"Expression": "object.__namespace__ > 0"}'
- b5b9a2378a90808f A37A24: 'Вираз, що звертається до властивості з імʼям "x-prop": {"Expression": "object.x__dash__prop > 0"}'
- 18824cf5d0e80efb A39A33: 'Вираз, що звертається до властивості з імʼям "redact__d": {"Expression": "object.redact__underscores__d > 0"}'
- 24475b9fde276df0 A58: Під час порівняння масивів із типом списку 'set' або 'map' порядок елементів ігнорується, тобто [1, 2] == [2, 1].
  94c5626d329aacab 2485811c4016b5b5 A71: 'Конкатенація масивів з x-kubernetes-list-type залежить від типу списку:'
io.k8s.api.admissionregistration.v1.Validation/message:
- 221eae524ce23957 55: Повідомлення, яке показується, якщо перевірку не пройдено.
  45a03c9b444f5306 e2fe0efb07e18a35 A24A27: Повідомлення обовʼязкове, якщо Expression містить розриви рядків.
  7abaade059f7cb9e 42d65804c14147f3 A33: Повідомлення не повинно містити розривів рядків.
  06dafddce7afa907 ea73f8e2466190ed A28A3: 'Якщо не задано, повідомлення має вигляд "failed rule: {Rule}".'
  b3bb22f959e120f1 dfc44f7a4e773078 9AAA27A4A27: Наприклад, "must be a URL with the host matching spec.host".
  e312672b6a64413e ce57722544493347 A16: Якщо Expression містить розриви рядків, поле Message обовʼязкове.
  f8d779846f29aec2 42d65804c14147f3 A33: Повідомлення не повинно містити розривів рядків.
  d8fb47d93aeb811d 08f5929475672a11 A24A9A9: 'Якщо не задано, повідомлення має вигляд "failed Expression: {Expression}".'
io.k8s.api.admissionregistration.v1.Validation/messageExpression:
- 5410f520fbccaf1d 7A18AAA83: Вираз CEL, результат якого повертається як повідомлення про невдалу перевірку, коли це правило порушено.
  84a9d92db016d554 9e8a7fd0b01ed176 A11A55: Оскільки messageExpression слугує повідомленням про помилку, його результатом має бути рядок.
  ce58e3b2c9cc3ec2 9425123f7784955e A22A43A36: Якщо в перевірці є і message, і messageExpression, то в разі невдалої перевірки буде використано messageExpression.
  6a33d9f6b3314099 22ae0646e339a9c0 A8A108A23: Якщо під час виконання messageExpression виникає помилка, вона записується в журнал, а повідомлення про невдалу перевірку формується так, ніби поле messageExpression не задано.
  338e252c6e7e720e 2a6569283260c268 A8A148A44A82: Якщо результат messageExpression порожній, складається лише з пробілів або містить розриви рядків, повідомлення також формується так, ніби поле messageExpression не задано, а в журнал записується, що вираз повернув такий результат.
  ed2408715a9c6a85 a8eb29752b571c8e 7A93A7: У messageExpression доступні ті самі змінні, що й в `expression`, крім 'authorizer' і 'authorizer.requestResource'.
  9fa2b66b5b586ca4 4250952c38ba4665 A45: 'Приклад: "object.x must be less than max ("+string(params.max)+")"'
io.k8s.api.admissionregistration.v1.Validation/reason:
- a0c4b73df13ad386 68: Машиночитаний опис причини, з якої цю перевірку не пройдено.
  fed6a3ff57e75523 82103dc2bba4867c A74AAAA24AAAA19: Якщо це перша невдала перевірка в списку, клієнт отримає у відповіді HTTP цю причину й відповідний код HTTP.
  50daa572034c4b1b 74b3bbccbd8e9b5b A30A11A8A6A6A5A2A4: 'Наразі підтримуються такі причини: "Unauthorized", "Forbidden", "Invalid", "RequestEntityTooLarge".'
  c9ddb76c757b201c d185e767c5a43cf1 A7A5A5A36: Якщо не задано, у відповіді клієнту використовується StatusReasonInvalid.
io.k8s.api.admissionregistration.v1.WebhookClientConfig/service:
- b9ac3533a0514993 45: Посилання на сервіс цього вебхука.
  e3d5adaabc89ddc2 a1d43b87a4b5d484 A32: Потрібно вказати або `service`, або `url`.
io.k8s.api.admissionregistration.v1alpha1.MatchResources/excludeResourceRules:
- 3dd20f85814a7aba 7A7A81: Описує, які операції з якими ресурсами й підресурсами політика не має розглядати.
  dd981bf835efe54a 146beb0a9d93e307 A78: Правила виключення мають перевагу над правилами включення (якщо ресурс відповідає і тим, і тим, його буде виключено).
io.k8s.api.admissionregistration.v1alpha1.MatchResources/matchPolicy:
- 072bedd41d5d5312 A53: 'Exact: правило охоплює запит лише в разі точного збігу.'
  2319652fcf2771f9 fe6d9ada6e531e2f A93A12A97AAA6: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, але "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, політика допуску не розглядає запитів до груп API apps/v1beta1 або extensions/v1beta1.'
- 44d8309889f54e31 A68AAA14: 'Equivalent: правила охоплюють запит, якщо він змінює зазначений у них ресурс, навіть через іншу групу або версію API.'
  827bc75c87bfb1e7 88864c90f088da51 A93A12A98AAA6: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, а "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, політика допуску **розглядає** запити до груп API apps/v1beta1 або extensions/v1beta1.'
  78785951c060774f 84fd9738d597de03 A2AAA44AAA11: За потреби сервер API перетворює запит відповідно до API ресурсу, зазначеного в правилі.
- 3a5c850a68689d16 112AAA14: означає, що запити слід надсилати вебхуку допуску або політиці допуску, якщо вони змінюють зазначений у правилах ресурс через еквівалентну групу або версію API.
  e2a355bb8d639c76 ad621c751e87ecfb A36A9A2A57AAA1: 'Наприклад, обʼєкти HorizontalPodAutoscaler у `autoscaling/v1` і `autoscaling/v2` еквівалентні: через обидва API доступний той самий набір ресурсів.'
- 8df008616c7da401 95: означає, що запити слід надсилати вебхуку допуску або політиці допуску, лише якщо вони точно відповідають заданому правилу.
io.k8s.api.admissionregistration.v1alpha1.MatchResources/objectSelector:
- ddbe9f34a3054837 6A70: Визначає, чи запускати політику, залежно від того, чи має обʼєкт відповідні мітки.
  0956f766815a631b 181622ba743f8bbb 6A35A11A42AAA54: Селектор objectSelector перевіряється і для oldObject, і для newObject, які було б передано виразу політики (CEL), і спрацьовує, якщо йому відповідає хоча б один із цих обʼєктів.
  1262546dd4773749 3e98a06505118676 A13A27A57A9A10A2A4A34: Обʼєкт null (oldObject у разі створення або newObject у разі видалення) чи обʼєкт, який не може мати міток (як-от DeploymentRollback або PodProxyOptions), селектору не відповідає.
  a54ec00b2a9043cf b8cf4db630e2e21f A101: Використовуйте селектор обʼєктів, лише якщо вебхук застосовується за бажанням користувача, оскільки кінцеві користувачі можуть оминути вебхук допуску, задавши мітки.
  4981cd2f3a87e33b 45bdcbd47c1aa58b A16A4A29: Стандартно — порожній LabelSelector, який охоплює все.
io.k8s.api.admissionregistration.v1alpha1.MatchResources/resourceRules:
- 5ca708203389041c 8A79: Описує, на які операції з якими ресурсами й підресурсами поширюється політика допуску.
  993a64c49c5c29c0 172aa758336f1427 A43A3: Політика розглядає операцію, якщо та відповідає _хоча б одному_ правилу.
io.k8s.api.admissionregistration.v1alpha1.MutatingAdmissionPolicySpec/failurePolicy:
- 1286488cfa0445b7 88: означає, що помилка виклику вебхука допуску або політики допуску призводить до відмови в допуску ресурсу.
- cfeb83eb5949e1af 68: означає, що помилка виклику вебхука допуску або політики допуску ігнорується.
io.k8s.api.admissionregistration.v1alpha1.ParamRef/name:
- a4774bc8e8b6ae00 45: '`name` і `selector` — взаємовиключні властивості.'
  cc4bd5f59243c0cd c6907eb325a81ea8 A28: Якщо задано одну, іншу задавати не можна.
io.k8s.api.admissionregistration.v1alpha1.ParamRef/parameterNotFoundAction:
- 02672976bcf152e3 A15A6A3A8A3: 'Дозволені значення: `Allow` або `Deny`. Стандартно — `Deny`'
- 2815584dd9e61283 A54: Ignore означає, що помилка пошуку параметрів для привʼязки ігнорується
- 3804d3e1e81b46c5 A52: Fail означає, що помилка пошуку параметрів для привʼязки ігнорується
io.k8s.api.admissionregistration.v1alpha1.Variable:
- 76fa734bc8372da5 A57: Визначення змінної, яку використовують у складі виразів.
io.k8s.api.admissionregistration.v1beta1.MatchCondition:
- 9b1816655c39f8a7 A4A77: Умова, яка має виконуватися, щоб запит було надіслано вебхуку.
io.k8s.api.admissionregistration.v1beta1.MatchCondition/expression:
- c77a1e57106ebd74 55AAA: Вираз, що обчислюється засобами CEL.
  edf69dcc51f88022 ed1da98d82909034 A17: Результат повинен мати тип bool.
  86cc6d4bddc55a5e a56745627e282b78 AAA39A8A9A22AAA9: 'У виразах CEL вміст AdmissionRequest і Authorizer доступний через такі змінні CEL:'
- bdff0f34fa10046b 7A53A8A6: '''request'' — атрибути запиту на допуск (/pkg/apis/admission/types.go#AdmissionRequest).'
- 00281788dd5436f1 A14AAA41: 'Документація з CEL: https://kubernetes.io/docs/reference/using-api/cel/'
- d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1beta1.MatchCondition/name:
- 03732ef42d828cad 64A4A56: Ідентифікатор цієї умови відповідності, який використовується для стратегічного злиття MatchConditions і в записах журналу.
  a8d577d3a9d5a59f cb1a544bbb44483b A52: Бажано, щоб імʼя передавало зміст виразу.
  2353cec1efeaaac7 c7dd0c98a0e26480 A106A1A40AA2AA2AA16AAA30A1A3: 'Імʼя має бути кваліфікованим: складатися з латинських літер, цифр і символів ''-'', ''_'' або ''.'', починатися й закінчуватися латинською літерою або цифрою (наприклад, ''MyName'', ''my.name'' або ''123-abc''; для перевірки використовується регулярний вираз ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''); перед ним може стояти префікс — піддомен DNS із символом ''/'' (наприклад, ''example.com/MyName'')'
io.k8s.api.admissionregistration.v1beta1.MutatingAdmissionPolicyBindingSpec:
- eeb05f7e4b64b479 A7A8A5A6A26A7A8A5A6: Специфікація обʼєкта MutatingAdmissionPolicyBinding.
io.k8s.api.admissionregistration.v1beta1.MutatingAdmissionPolicySpec:
- 583eb09802432d9b A7A8A5A61: Специфікація бажаної поведінки політики допуску.
io.k8s.api.admissionregistration.v1beta1.ParamKind:
- 89ffc531a13b6865 A4A13A4A6A6: Кортеж із групи, виду та версії.
io.k8s.api.admissionregistration.v1beta1.ParamKind/apiVersion:
- a097c346ba0bf83a 3A11AAA32: Версія групи API, до якої належать ресурси.
  c5ae0fb86f6a5690 181d5ab0f6983593 A21: 'Формат: "group/version".'
  2dc593a2292b93d0 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1beta1.ParamKind/kind:
- 0cf4fd2328d64a09 9AAA24: Вид API, до якого належать ресурси.
  c20042edf9d1f157 d0a3630555bbec7f A7: Обовʼязкове поле.
io.k8s.api.admissionregistration.v1beta1.ParamRef:
- 6bf3f0c4b84237d4 A4A89: Описує, як знайти параметри, що передаються у вирази правил, застосованих через привʼязку політики.
io.k8s.api.admissionregistration.v1beta1.ParamRef/name:
- 7e64182e1ad38574 41: Імʼя ресурсу, на який вказує посилання.
- 5ae726f408e166a6 A75: 'Потрібно задати `name` або `selector`, але не обидві властивості: `name` і `selector` взаємовиключні.'
  74ae1ba11b0c4d48 c6907eb325a81ea8 A28: Якщо задано одну, іншу задавати не можна.
- c2c4853bb8b042a6 A124A20: Щоб налаштувати єдиний параметр для всіх запитів на допуск, можна задати поле `name`, залишити `selector` порожнім і задати namespace, якщо `paramKind` є видом рівня простору імен.
io.k8s.api.admissionregistration.v1beta1.ParamRef/namespace:
- 0ec2f340bda14abc 46: Простір імен ресурсу, на який вказує посилання.
  632538abee1d230b 33be2f2149003e3e A51: Дає змогу обмежити пошук параметрів певним простором імен.
  f29b866f3ce81f23 0f2908461095e486 A33: 'Застосовується до обох полів: `name` і `selector`.'
- f12b33a691c4a204 A63A38: Щоб використовувати окремий параметр для кожного простору імен, можна вказати в політиці `paramKind` рівня простору імен і залишити це поле порожнім.
- ec702e21991102fb A6A27AAAA7: Якщо `paramKind` є видом рівня кластера, це поле МАЄ залишатися незаданим.
  54362a9842b7d3fb 424f172a832e73a6 A43: Якщо задати це поле, виникне помилка конфігурації.
- db20bdb5c4bb161c A6A103: Якщо `paramKind` є видом рівня простору імен, а це поле не задано, використовуватиметься простір імен обʼєкта, що проходить допуск.
  f957ef405e7a0dd1 c8769e2ace14f439 A99: 'Будьте уважні: якщо залишити це поле порожнім, привʼязка не повинна поширюватися на жодні ресурси рівня кластера, бо це призведе до помилки.'
io.k8s.api.admissionregistration.v1beta1.ParamRef/parameterNotFoundAction:
- eeb41f2899fccfc0 9A2A4A123: Визначає поведінку привʼязки, коли ресурс існує, а значення name або selector допустиме, але немає параметрів, що відповідають привʼязці.
  d937d56408e4d5ba fab11216b76e58d1 A16A74: Якщо задано значення `Allow`, за відсутності відповідних параметрів перевірка для цієї привʼязки вважатиметься успішною.
  b0121b959c420e2c 7bcb24f38a23e16e A6A51A16: Якщо задано `Deny`, за відсутності відповідних параметрів застосовуватиметься `failurePolicy` політики.
- 862dd771db36fa0a A15A6A3: 'Дозволені значення: `Allow` або `Deny`'
io.k8s.api.admissionregistration.v1beta1.ParamRef/selector:
- ce60023131d5c5cc 62: Дає змогу вибрати кілька обʼєктів параметрів за їхніми мітками.
  adbd3b54e7704052 4e93642168e878bf A37A4A3: 'Щоб охопити всі ресурси виду ParamKind, вкажіть selector: {}.'
- ddc4b44ca1359df1 A82AAA10: Якщо знайдено кілька параметрів, вирази політики обчислюються з кожним із них, а результати поєднуються логічним «І».
io.k8s.api.admissionregistration.v1beta1.Variable:
- 76fa734bc8372da5 A57: Визначення змінної, яку використовують у складі виразів.
  f712567be572f346 6333cff5178cf254 A35: Змінна — це іменований вираз.
io.k8s.api.admissionregistration.v1beta1.Variable/expression:
- 2fecbfcafa73e968 67: Вираз, результат обчислення якого стане значенням змінної.
  ab54581410b72ad1 62a924d8411a7613 A2AAA44AAA13A9: Цей вираз CEL має доступ до тих самих ідентифікаторів, що й вирази CEL у Validation.
io.k8s.api.admissionregistration.v1beta1.Variable/name:
- d10bf2c54b56a55a 26A18AAA36A57A60: Імʼя змінної. Імʼя має бути допустимим ідентифікатором CEL, унікальним серед усіх змінних. В інших виразах до змінної можна звертатися через `variables`. Наприклад, якщо імʼя — "foo", змінна буде доступна як `variables.foo`
