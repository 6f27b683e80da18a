# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.admissionregistration.v1.ApplyConfiguration:
- 5324bdd55418a156: ApplyConfiguration визначає бажані значення конфігурації обʼєкта.
io.k8s.api.admissionregistration.v1.ApplyConfiguration/expression:
- e624041414116e0c: expression обчислюється засобами CEL для створення конфігурації застосування.
  86fee7baedffeae7: 'Див.: https://github.com/google/cel-spec'
- daea51410b4b2d7a: Конфігурації застосування оголошуються в CEL за допомогою ініціалізації обʼєктів.
  0d400d392072c1d1: 'Наприклад, цей вираз CEL повертає конфігурацію застосування, яка задає одне поле:'
- 22bec3fd51e7bbca: Конфігурації застосування не можуть змінювати атомарні структури, мапи або масиви через ризик випадково видалити значення, не включені до конфігурації застосування.
- 56dcafba8a449f45: 'Вирази CEL мають доступ до типів обʼєктів, потрібних для створення конфігурацій застосування:'
- 8bdf430963d7dac9: '''Object'' — тип CEL обʼєкта ресурсу.'
- 97c7220f981f72b3: '''Object.<fieldName>'' — тип CEL поля обʼєкта (наприклад, ''Object.spec'')'
- f0bb712cdcc68575: '''Object.<fieldName1>.<fieldName2>...<fieldNameN>` — тип CEL вкладеного поля (наприклад, ''Object.spec.containers'')'
- 327c0f4aa30b08fb: 'Вирази CEL мають доступ до вмісту запиту API, розподіленого між змінними CEL, а також до деяких інших корисних змінних:'
- 8a32f6175d629e9b: '''object'' — обʼєкт із вхідного запиту.'
  c418ad78af9552c5: Для запитів DELETE значення дорівнює null.
- 07fef266f2b513dc: '''oldObject'' — наявний обʼєкт.'
  02ac832d6a62dcea: Для запитів CREATE значення дорівнює null.
- 700fa1b17e3e0e23: '''request'' — атрибути запиту API ([довідка](/pkg/apis/admission/types.go#AdmissionRequest)).'
- e5e97c8d536b4750: '''params'' — ресурс параметрів, на який посилається обчислювана привʼязка політики.'
  269f2ef03c611b2f: Заповнюється, лише якщо політика має ParamKind.
- a889a971eb4d4334: '''namespaceObject'' — обʼєкт простору імен, до якого належить вхідний обʼєкт.'
  a3906ce36f0f2a66: Для ресурсів рівня кластера значення дорівнює null.
- e25c0fd27f85769c: '''variables'' — мапа складених змінних, у якій імені змінної відповідає її значення, обчислюване ліниво.'
  17879ef6e474a455: Наприклад, до змінної з іменем 'foo' можна звернутися як до 'variables.foo'.
- 9a8199af98a07eba: '''authorizer'' — авторизатор CEL.'
  bccb5439fdabd029: Можна використовувати для перевірок авторизації субʼєкта запиту (користувача або службового облікового запису).
  89af6b3b9ba4b587: Див. https://pkg.go.dev/k8s.io/apiserver/pkg/cel/library#Authz
- 696feac504087bb8: '''authorizer.requestResource'' — обʼєкт CEL ResourceCheck, створений на основі ''authorizer'' і налаштований на ресурс запиту.'
- '9538439504929096': '`apiVersion`, `kind`, `metadata.name` і `metadata.generateName` завжди доступні з кореня обʼєкта.'
  c3e0350228d82b66: Жодні інші властивості метаданих не доступні.
- cd2d1d06cce1a18f: Доступні лише імена властивостей вигляду `[a-zA-Z_.-/][a-zA-Z0-9_.-/]*`.
  4f41f25d77fd8672: Обовʼязкове.
io.k8s.api.admissionregistration.v1.AuditAnnotation:
- e902be20a821645f: AuditAnnotation описує, як створити анотацію аудиту для запиту API.
io.k8s.api.admissionregistration.v1.AuditAnnotation/key:
- 00c58949f8d7d27d: key задає ключ анотації аудиту.
  a6055059259aacc2: Ключі анотацій аудиту в обʼєкті ValidatingAdmissionPolicy мають бути унікальними.
  eae250382357fc6c: Ключ має бути кваліфікованим іменем ([A-Za-z0-9][-A-Za-z0-9_.]*) завдовжки не більше ніж 63 байти.
- e5cf507e1fcf70f5: 'Ключ поєднується з іменем ресурсу ValidatingAdmissionPolicy, утворюючи ключ анотації аудиту: "{ValidatingAdmissionPolicy name}/{key}".'
- 536055e6d764fd5c: Якщо вебхук допуску використовує те саме імʼя ресурсу, що й цей обʼєкт ValidatingAdmissionPolicy, і той самий ключ анотації аудиту, ключі анотацій збігатимуться.
  9fa894f5737def48: У такому разі до події аудиту потрапить перша анотація, записана з цим ключем, а всі наступні анотації з тим самим ключем буде відкинуто.
io.k8s.api.admissionregistration.v1.AuditAnnotation/valueExpression:
- d0ad9151615fb669: valueExpression представляє вираз, який обчислюється засобами CEL, щоб отримати значення анотації аудиту.
  b445a7a87f5416e1: Результатом обчислення виразу має бути або рядок, або значення null.
  78df4d4e7ff273fc: Якщо результат виразу — рядок, анотація аудиту додається з цим рядковим значенням.
  ae3000a4da95ed6c: Якщо результат виразу — null або порожній рядок, анотацію аудиту буде пропущено.
  e6545850e53c22a5: Довжина valueExpression не може перевищувати 5 КБ.
  672f26b3455e2114: Якщо довжина результату valueExpression перевищує 10 КБ, його буде обрізано до 10 КБ.
- a478ed89149c3dd2: Якщо запиту API відповідають кілька ресурсів ValidatingAdmissionPolicyBinding, valueExpression обчислюватиметься для кожної привʼязки.
  4a669f01528c4042: Усі унікальні значення, отримані з виразів valueExpression, буде обʼєднано в список, розділений комами.
io.k8s.api.admissionregistration.v1.ExpressionWarning:
- c301bc5ae145c579: ExpressionWarning — це інформація про попередження, що стосується конкретного виразу.
io.k8s.api.admissionregistration.v1.ExpressionWarning/fieldRef:
- cfe998f404ba08be: fieldRef — це шлях до поля, яке посилається на вираз.
  1b136f1ec63cae4e: Наприклад, посилання на вираз першого елемента validations — це "spec.validations[0].expression"
- 80a1a2a549e78541: Шлях до поля, яке посилається на вираз.
  220d3223d5a92550: Наприклад, посилання на вираз першого елемента validations — це "spec.validations[0].expression"
io.k8s.api.admissionregistration.v1.ExpressionWarning/warning:
- 6e15dda19b3c7f6a: warning містить інформацію про перевірку типів у зрозумілій людині формі.
  f8dae657e5709e75: Кожен рядок попередження містить тип, щодо якого перевіряється вираз, а після нього — помилку перевірки типів від компілятора.
- d12c8544b243f413: Інформація про перевірку типів у зрозумілій людині формі.
  13ca81ced93cef6a: Кожен рядок попередження містить тип, щодо якого перевіряється вираз, а після нього — помилку перевірки типів від компілятора.
io.k8s.api.admissionregistration.v1.JSONPatch:
- 2de40572fd9cde06: JSONPatch визначає JSON Patch.
io.k8s.api.admissionregistration.v1.JSONPatch/expression:
- 8cce68bd7a2e7859: expression обчислюється засобами CEL для створення [патча JSON](https://jsonpatch.com/).
  e8a31f4c8e561e0e: 'Див.: https://github.com/google/cel-spec'
- 357d25893bfc05a7: expression має повертати масив значень JSONPatch.
- 729226ef51e9a2b6: 'Наприклад, цей вираз CEL повертає патч JSON, який змінює значення за певної умови:'
- 37dc21f87341acc9: Щоб визначити обʼєкт як значення патча, використовуйте типи Object.
  6c871ae3c3138285: 'Наприклад:'
- c72320889a343146: Щоб використовувати рядки, що містять '/' і '~', як ключі шляху JSONPatch, застосовуйте "jsonpatch.escapeKey".
  04804c79abeba2df: 'Наприклад:'
- 1f89d1be19ab3f9c: 'Вирази CEL мають доступ до типів, потрібних для створення патчів JSON та обʼєктів:'
- 95b45926971d1490: '''JSONPatch'' — тип CEL для операцій JSON Patch.'
  a299773f76cd21ff: JSONPatch має поля 'op', 'from', 'path' і 'value'.
  cccf86481360dc3e: Докладніше див. [патч JSON](https://jsonpatch.com/).
  b51b8d6beca48169: 'Поле ''value'' може мати будь-яке з таких значень: рядок, ціле число, масив, мапа або обʼєкт.'
  c02af2dce82d6b8e: Якщо поля 'path' і 'from' задано, вони мають містити рядок [вказівника JSON](https://datatracker.ietf.org/doc/html/rfc6901/), у якому для екранування ключів шляху, що містять '/' і '~', можна використовувати функцію CEL 'jsonpatch.escapeKey()'.
- 440e7a59e5b3aa17: 'Вирази CEL мають доступ до [бібліотек функцій CEL у Kubernetes](https://kubernetes.io/docs/reference/using-api/cel/#cel-options-language-features-and-libraries), а також до такого:'
- dba2cc06fe0d7791: '''jsonpatch.escapeKey'' — виконує екранування ключів JSONPatch.'
  35eae70527f8fbf4: '''~'' і ''/'' екрануються як ''~0'' і `~1'' відповідно.'
io.k8s.api.admissionregistration.v1.MatchCondition:
- 4b61532926bf9ac7: MatchCondition представляє умову, яка має виконуватися, щоб запит було надіслано вебхуку.
io.k8s.api.admissionregistration.v1.MatchResources:
- f8097e14f3143a69: MatchResources визначає, чи запускати політику контролю допуску для обʼєкта, залежно від того, чи задовольняє він критерії відповідності.
  318f22f205f8a053: Правила виключення мають перевагу над правилами включення (якщо ресурс відповідає і тим, і тим, він виключається)
io.k8s.api.admissionregistration.v1.MatchResources/excludeResourceRules:
- 83c17b6c0ccde962: excludeResourceRules описує, які операції над якими ресурсами й підресурсами ValidatingAdmissionPolicy не має розглядати.
  ea8b6a0179fd117b: Правила виключення мають перевагу над правилами включення (якщо ресурс відповідає і тим, і тим, він виключається)
- babde9624fa9ac46: ExcludeResourceRules описує, які операції над якими ресурсами й підресурсами ValidatingAdmissionPolicy не має розглядати.
  a287eced41e415fc: Правила виключення мають перевагу над правилами включення (якщо ресурс відповідає і тим, і тим, він виключається)
io.k8s.api.admissionregistration.v1.MatchResources/matchPolicy:
- 90a37e659bfe60fc: matchPolicy визначає, як список "MatchResources" використовується для добору вхідних запитів.
  922fc3863716143d: 'Дозволені значення: "Exact" або "Equivalent".'
- 327ad08b1813feda: 'Exact: запит вважається відповідним, лише якщо він точно відповідає вказаному правилу.'
  1dbdb809abdaf00a: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, але "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, запит до apps/v1beta1 або extensions/v1beta1 не буде надіслано до ValidatingAdmissionPolicy.'
- 41cd94a0aa39307c: 'Equivalent: запит вважається відповідним, якщо він змінює ресурс, зазначений у правилах, навіть через іншу групу або версію API.'
  badd6b76ee80ab3a: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, а "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, запит до apps/v1beta1 або extensions/v1beta1 буде перетворено на apps/v1 і надіслано до ValidatingAdmissionPolicy.'
io.k8s.api.admissionregistration.v1.MatchResources/namespaceSelector:
- ece9dda49cfb43fb: namespaceSelector визначає, чи запускати політику контролю допуску для обʼєкта, залежно від того, чи відповідає селектору простір імен цього обʼєкта.
  09fc5d0185560a5e: Якщо сам обʼєкт є простором імен, відповідність перевіряється за object.metadata.labels.
  896502b574d1f50c: Якщо обʼєкт є іншим ресурсом рівня кластера, політика для нього ніколи не пропускається.
- ed471a478a50c03e: 'Якщо ж потрібно запускати політику лише для обʼєктів, простір імен яких повʼязаний з "environment" зі значенням "prod" або "staging", задайте селектор так:'
- 8765acb4f5108b56: NamespaceSelector визначає, чи запускати політику контролю допуску для обʼєкта, залежно від того, чи відповідає селектору простір імен цього обʼєкта.
  9af4b9ec62a70e5b: Якщо сам обʼєкт є простором імен, відповідність перевіряється за object.metadata.labels.
  8f2b4563445e6223: Якщо обʼєкт є іншим ресурсом рівня кластера, політика для нього ніколи не пропускається.
io.k8s.api.admissionregistration.v1.MatchResources/objectSelector:
- 2d1d6a666fc798ad: objectSelector визначає, чи запускати перевірку, залежно від того, чи має обʼєкт відповідні мітки.
  6cb986b383c1918d: objectSelector обчислюється як для oldObject, так і для newObject, які було б надіслано на перевірку CEL, і відповідність вважається встановленою, якщо селектору відповідає хоча б один із цих обʼєктів.
  7eb0f74dd54b3948: Обʼєкт null (oldObject у разі створення або newObject у разі видалення) чи обʼєкт, який не може мати міток (як-от обʼєкт DeploymentRollback або PodProxyOptions), не вважається відповідним.
  bc3e5536f951e4ac: Використовуйте селектор обʼєктів, лише якщо вебхук застосовується за бажанням (opt-in), оскільки кінцеві користувачі можуть оминути вебхук допуску, задавши мітки.
  8d15359b7bedcfe0: Стандартно — порожній LabelSelector, якому відповідає все.
- 754d29a237568dae: ObjectSelector визначає, чи запускати перевірку, залежно від того, чи має обʼєкт відповідні мітки.
  2b4ca2d5cd5150fd: objectSelector обчислюється як для oldObject, так і для newObject, які було б надіслано на перевірку CEL, і відповідність вважається встановленою, якщо селектору відповідає хоча б один із цих обʼєктів.
  ed0395061172fdf3: Обʼєкт null (oldObject у разі створення або newObject у разі видалення) чи обʼєкт, який не може мати міток (як-от обʼєкт DeploymentRollback або PodProxyOptions), не вважається відповідним.
  ccf2f1040963ce0c: Використовуйте селектор обʼєктів, лише якщо вебхук застосовується за бажанням (opt-in), оскільки кінцеві користувачі можуть оминути вебхук допуску, задавши мітки.
  312ccd4036694244: Стандартно — порожній LabelSelector, якому відповідає все.
io.k8s.api.admissionregistration.v1.MatchResources/resourceRules:
- 04e6a919d78c68c6: resourceRules описує, на які операції над якими ресурсами й підресурсами поширюється ValidatingAdmissionPolicy.
  8cf8f4a69844c247: Політика розглядає операцію, якщо та відповідає _будь-якому_ правилу.
- d1406c847ee684b4: ResourceRules описує, на які операції над якими ресурсами й підресурсами поширюється ValidatingAdmissionPolicy.
  564560590b8a8fee: Політика розглядає операцію, якщо та відповідає _будь-якому_ правилу.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy:
- ab3614b66443dcb4: MutatingAdmissionPolicy описує визначення змінювальної політики допуску, яка змінює обʼєкт, що надходить у ланцюжок допуску.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy/spec:
- fbf02a749c75993d: spec визначає бажану поведінку обʼєкта {kind}.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBinding:
- a800145151792d47: MutatingAdmissionPolicyBinding привʼязує MutatingAdmissionPolicy до параметризованих ресурсів.
  a90a340a43b1fea9: MutatingAdmissionPolicyBinding і необовʼязковий ресурс параметрів разом визначають, як адміністратори кластерів налаштовують політики для кластерів.
- 0eaf38f41adbb4d5: Для певного запиту на допуск кожна привʼязка спричинить обчислення своєї політики N разів, де N дорівнює 1 для політик і привʼязок, що не використовують параметрів, а в інших випадках N — це кількість параметрів, вибраних привʼязкою.
  b06fd0f21e3be0ff: Кожне обчислення обмежене [бюджетом вартості виконання](https://kubernetes.io/docs/reference/using-api/cel/#runtime-cost-budget).
- 0768b8543d84ffaf: Додавання або вилучення політик, привʼязок чи параметрів не може вплинути на те, чи вкладається певна комбінація (політика, привʼязка, параметр) у власний бюджет CEL.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec:
- a3d1827e0a1af1bb: MutatingAdmissionPolicyBindingSpec визначає специфікацію MutatingAdmissionPolicyBinding.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/matchResources:
- 8fd3b4ff4d5e8a5a: matchResources обмежує, які ресурси відповідають цій привʼязці й можуть бути нею змінені.
  adfd835fc03988a1: 'Зауважте: якщо ресурс відповідає matchResources, він також має відповідати matchConstraints і matchConditions політики, перш ніж його можна буде змінити.'
  ae197dc232e060df: Якщо matchResources не задано, це поле не обмежує добору ресурсів, і щоб ресурс було змінено, він має відповідати лише matchConstraints і matchConditions політики.
  ca2cb16af44986fe: Крім того, правила matchResources.resourceRules необовʼязкові й не обмежують добору, якщо їх не задано.
  a2443c9629305f90: Зауважте, що це відрізняється від matchConstraints у MutatingAdmissionPolicy, де resourceRules обовʼязкові.
  d860e7d28cf76ef2: Дозволено операції CREATE, UPDATE і CONNECT.
  29d32aa484ba3ee0: Операцію DELETE охоплювати не можна.
  8d177da8a23965ee: '''*'' охоплює CREATE, UPDATE і CONNECT.'
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/paramRef:
- 0f191f8a421472eb: paramRef вказує ресурс параметрів, який використовується для налаштування політики контролю допуску.
  eb8546600db816a7: Це поле має вказувати на ресурс типу, зазначеного в spec.ParamKind привʼязаної політики MutatingAdmissionPolicy.
  2014a13e0a8703e0: Якщо в політиці вказано ParamKind, а ресурсу, на який посилається ParamRef, не існує, ця привʼязка вважається неправильно налаштованою, і застосовується FailurePolicy обʼєкта MutatingAdmissionPolicy.
  d00d90d1b3e6bb18: Якщо в політиці не вказано ParamKind, це поле ігнорується, а правила обчислюються без параметра.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBindingSpec/policyName:
- 4e21b18870def389: policyName посилається на імʼя політики MutatingAdmissionPolicy, до якої привʼязується MutatingAdmissionPolicyBinding. Якщо ресурсу, на який указує посилання, не існує, ця привʼязка вважається недопустимою та ігноруватиметься. Обовʼязкове.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyList/items:
- ea7c1cb785edd1e4: Список обʼєктів {kind}.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec:
- 7c6ec5ab504ff317: MutatingAdmissionPolicySpec визначає бажану поведінку політики допуску.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/failurePolicy:
- f185b954e4b44d05: failurePolicy визначає, як обробляти збої політики допуску.
  afea25f863bc659a: Збої можуть виникати через помилки розбору виразів CEL, помилки перевірки типів, помилки часу виконання, а також недопустимі або неправильно налаштовані визначення політик чи привʼязки.
- 547a78b10812e7cf: Політика недопустима, якщо paramKind посилається на вид, якого не існує.
  fde32e519d899b05: Привʼязка недопустима, якщо paramRef.name посилається на ресурс, якого не існує.
- c97ca033af841aa3: failurePolicy не визначає, як обробляються перевірки, результат обчислення яких — false.
- 7aeecf9e503bbdcb: 'Дозволені значення: Ignore або Fail.'
  76616ad00338edaa: Стандартно — Fail.
- a7c3e0621bca147f: означає, що помилка виклику вебхука призводить до відмови в допуску.
- 0afed9fc27811e94: означає, що помилка виклику вебхука ігнорується.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/matchConditions:
- a76e4665b6c05859: matchConditions — це список умов, які мають виконуватися, щоб запит перевірявся.
  b10f6e9ec71efa6b: Умови відповідності фільтрують запити, які вже відібрано за matchConstraints.
  e9894832ce49bd67: Порожньому списку matchConditions відповідають усі запити.
  cbcdb6acad179702: Дозволено щонайбільше 64 умови відповідності.
- c8cf178be0be4b30: Якщо надано обʼєкт параметрів, до нього можна звертатися через дескриптор `params` так само, як у виразах перевірки.
- d5610798a71fca78: 'Точна логіка визначення відповідності така (у зазначеному порядку):'
- 8ba182c085539a6a: Якщо БУДЬ-ЯКА умова matchCondition дає результат FALSE, політика пропускається.
- 1c5130fc820e3b97: Якщо ВСІ умови matchConditions дають результат TRUE, політика обчислюється.
- 26f45b51df35d3b1: 'Якщо обчислення будь-якої умови matchCondition завершується помилкою (але жодна не дає FALSE):'
- 6384fe36930f2985: Якщо failurePolicy=Fail, запит відхиляється
- 5b3154e94cf141b8: Якщо failurePolicy=Ignore, політика пропускається
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/matchConstraints:
- 33239a5a206d4658: matchConstraints визначає, для перевірки яких ресурсів призначено цю політику.
  2096722741877b1c: MutatingAdmissionPolicy розглядає запит, якщо він відповідає _всім_ обмеженням.
  5c94fed9bee7be3f: Однак, щоб кластери не потрапляли в нестабільний стан, з якого їх неможливо відновити через API, MutatingAdmissionPolicy не може поширюватися на MutatingAdmissionPolicy і MutatingAdmissionPolicyBinding.
  bd7cf816adc7c895: Дозволено операції CREATE, UPDATE і CONNECT.
  7f5bb0f27d861096: Операцію DELETE охоплювати не можна.
  22c30d9b468a07c3: '''*'' охоплює CREATE, UPDATE і CONNECT.'
  24dad4e0795579cc: Обовʼязкове.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/mutations:
- 46b7b6916bbcdb0a: mutations містить операції, які потрібно виконати над відповідними обʼєктами.
  a276badc7d43afcd: mutations не може бути порожнім; потрібна щонайменше одна зміна.
  06102f195ed96312: Зміни в mutations обчислюються по порядку й викликаються повторно відповідно до reinvocationPolicy.
  37477ca7b2c234bc: Зміни політики викликаються для кожної привʼязки цієї політики, а повторний виклик змін відбувається для кожної привʼязки окремо.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/paramKind:
- c34faa7a1529d2e3: paramKind визначає вид ресурсів, які використовуються для параметризації цієї політики.
  d3e5635feb075c40: Якщо його немає, ця політика не має параметрів, і змінна CEL param не надаватиметься виразам перевірки.
  15aebdce9c650cd4: Якщо paramKind посилається на вид, якого не існує, це визначення політики налаштовано неправильно, і застосовується FailurePolicy.
  75258372bde08c0d: Якщо paramKind указано, але paramRef у MutatingAdmissionPolicyBinding не задано, змінна params матиме значення null.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/reinvocationPolicy:
- 339e90f11c337e2e: reinvocationPolicy вказує, чи можуть зміни викликатися кілька разів для кожного MutatingAdmissionPolicyBinding у межах одного оцінювання допуску.
  cfe2fa97dcfc4750: 'Дозволені значення: "Never" і "IfNeeded".'
- 9e8cd9be828a382b: 'Never: ці зміни не викликатимуться більше ніж один раз для кожної привʼязки в межах одного оцінювання допуску.'
- e4eb5a01629ad5cd: 'IfNeeded: ці зміни можуть викликатися більше ніж один раз для кожної привʼязки в межах одного запиту на допуск, і порядок відносно інших втулків допуску, вебхуків допуску, привʼязок цієї політики та політик допуску не гарантується.'
  17503d35d4de5841: Зміни викликаються повторно лише тоді, коли зміни модифікують обʼєкт уже після виклику цієї зміни.
  7953587734bc1d4f: Обовʼязкове.
- b07c8130fbe24b49: вказує, що зміну може бути викликано ще щонайменше один раз у межах оцінювання допуску, якщо після першого виклику зміни обʼєкт, що проходить допуск, змінять інші втулки допуску.
- 8b93e427307cc525: вказує, що зміну не можна викликати більше ніж один раз у межах одного оцінювання допуску.
io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicySpec/variables:
- 6dbb459bdd124422: variables містить визначення змінних, які можна використовувати для побудови інших виразів.
  2a983ef918b71a69: Кожна змінна визначається як іменований вираз CEL.
  6ab189d64c4e0e8f: Визначені тут змінні будуть доступні через `variables` в інших виразах політики, крім matchConditions, оскільки matchConditions обчислюються раніше за решту політики.
- 4b31afea17ac6cef: Вираз змінної може посилатися на інші змінні, визначені в списку раніше, але не на визначені пізніше.
  788f63186c68f3bd: Отже, змінні потрібно впорядкувати за першою появою, і вони не повинні утворювати циклів.
io.k8s.api.admissionregistration.v1.MutatingWebhook:
- f33421b9e5e5b342: MutatingWebhook описує вебхук допуску, а також ресурси й операції, до яких він застосовується.
io.k8s.api.admissionregistration.v1.MutatingWebhook/admissionReviewVersions:
- f36449922415bc5c: admissionReviewVersions — це впорядкований список бажаних версій `AdmissionReview`, на які очікує вебхук.
  8a8610acd4cbd571: Сервер API спробує використати першу версію зі списку, яку він підтримує.
  eb81fd17dd957e1f: Якщо сервер API не підтримує жодної з указаних у цьому списку версій, цей обʼєкт не пройде перевірки.
  589abaff584735e9: Якщо збережена конфігурація вебхука вказує дозволені версії й не містить жодної версії, відомої серверу API, виклики вебхука завершуватимуться помилкою, і на них поширюватиметься політика обробки збоїв.
- 26146b420d98226b: AdmissionReviewVersions — це впорядкований список бажаних версій `AdmissionReview`, на які очікує вебхук.
  3d09270839fcd31a: Сервер API спробує використати першу версію зі списку, яку він підтримує.
  88ab1fc631367348: Якщо сервер API не підтримує жодної з указаних у цьому списку версій, цей обʼєкт не пройде перевірки.
  7d953a00e0d40149: Якщо збережена конфігурація вебхука вказує дозволені версії й не містить жодної версії, відомої серверу API, виклики вебхука завершуватимуться помилкою, і на них поширюватиметься політика обробки збоїв.
io.k8s.api.admissionregistration.v1.MutatingWebhook/clientConfig:
- 93fc91e0473d98a3: clientConfig визначає, як взаємодіяти з хуком.
  2cc7e7fce4bb3731: Обовʼязкове
- 952656eaac797cfa: ClientConfig визначає, як взаємодіяти з хуком.
  1e5c8644661d09a5: Обовʼязкове
io.k8s.api.admissionregistration.v1.MutatingWebhook/failurePolicy:
- e94068a26fe3b70d: 'failurePolicy визначає, як обробляються нерозпізнані помилки від точки доступу, що виконує допуск; дозволені значення: Ignore або Fail.'
  335bda5eb4853343: Стандартно — Fail.
- 5a13e857ea77b5af: 'FailurePolicy визначає, як обробляються нерозпізнані помилки від точки доступу, що виконує допуск; дозволені значення: Ignore або Fail.'
  385f5d7a8ad17d80: Стандартно — Fail.
io.k8s.api.admissionregistration.v1.MutatingWebhook/matchConditions:
- 58cdbf64ec882e79: matchConditions — це список умов, які мають виконуватися, щоб запит було надіслано цьому вебхуку.
  46e4678cd777ca1e: Умови відповідності фільтрують запити, які вже відібрано за rules, namespaceSelector і objectSelector.
  d3aa03eac9b46e81: Порожньому списку matchConditions відповідають усі запити.
  36a22b33eb722a8a: Дозволено щонайбільше 64 умови відповідності.
- e83e4e04bf6ad396: Якщо БУДЬ-ЯКА умова matchCondition дає результат FALSE, вебхук пропускається.
- 5e75668b3deec8a9: Якщо ВСІ умови matchConditions дають результат TRUE, вебхук викликається.
- 3d1e86b55bffc00f: Якщо failurePolicy=Ignore, помилка ігнорується, а вебхук пропускається
- 7eab49652adecc02: MatchConditions — це список умов, які мають виконуватися, щоб запит було надіслано цьому вебхуку.
  93df9e416eadf440: Умови відповідності фільтрують запити, які вже відібрано за rules, namespaceSelector і objectSelector.
  1771ab08b3f74dfd: Порожньому списку matchConditions відповідають усі запити.
  ede83950d7c3ba77: Дозволено щонайбільше 64 умови відповідності.
io.k8s.api.admissionregistration.v1.MutatingWebhook/matchPolicy:
- 28fbcea34b41320c: matchPolicy визначає, як список "rules" використовується для добору вхідних запитів.
  83f3baa78a00bf68: 'Дозволені значення: "Exact" або "Equivalent".'
- 327ad08b1813feda: 'Exact: запит вважається відповідним, лише якщо він точно відповідає вказаному правилу.'
  9cad807f12cdaead: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, але "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, запит до apps/v1beta1 або extensions/v1beta1 не буде надіслано вебхуку.'
- 41cd94a0aa39307c: 'Equivalent: запит вважається відповідним, якщо він змінює ресурс, зазначений у правилах, навіть через іншу групу або версію API.'
  cf1323570f332de3: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, а "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, запит до apps/v1beta1 або extensions/v1beta1 буде перетворено на apps/v1 і надіслано вебхуку.'
- 3b34d1b488dcda73: Стандартно — "Equivalent"
- 49bc783e319223f0: означає, що запити слід надсилати вебхуку, якщо вони змінюють зазначений у правилах ресурс через іншу групу або версію API.
- 31557becfa1826d2: означає, що запити слід надсилати вебхуку, лише якщо вони точно відповідають заданому правилу.
io.k8s.api.admissionregistration.v1.MutatingWebhook/name:
- 2ccd9201b4aacb82: name — це імʼя вебхука допуску.
  713358b27feb2c13: Імʼя має бути повністю кваліфікованим, наприклад imagepolicy.kubernetes.io, де "imagepolicy" — імʼя вебхука, а kubernetes.io — назва організації.
  68942eb9c7bd17a3: Обовʼязкове.
- 14791687cfbc136d: Імʼя вебхука допуску.
  e1e8b906ea7c4970: Імʼя має бути повністю кваліфікованим, наприклад imagepolicy.kubernetes.io, де "imagepolicy" — імʼя вебхука, а kubernetes.io — назва організації.
  67058dc9175cb37e: Обовʼязкове.
io.k8s.api.admissionregistration.v1.MutatingWebhook/namespaceSelector:
- a933a4831940f61e: namespaceSelector визначає, чи запускати вебхук для обʼєкта, залежно від того, чи відповідає селектору простір імен цього обʼєкта.
  400b470abdf244bc: Якщо сам обʼєкт є простором імен, відповідність перевіряється за object.metadata.labels.
  997fa20f58ec08a8: Якщо обʼєкт є іншим ресурсом рівня кластера, вебхук для нього ніколи не пропускається.
- b31e2b2b1ccfbabe: 'Наприклад, щоб запускати вебхук для будь-яких обʼєктів, простір імен яких не повʼязаний із "runlevel" зі значенням "0" або "1", задайте селектор так:'
- 2fd0ba6061ef7a6b: 'Якщо ж потрібно запускати вебхук лише для обʼєктів, простір імен яких повʼязаний з "environment" зі значенням "prod" або "staging", задайте селектор так:'
- 54d8de8423cfa95d: Див. https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/ — там наведено більше прикладів селекторів міток.
- 5d9d1b4209ea9ad2: Стандартно — порожній LabelSelector, якому відповідає все.
- b1da28d9175268b1: NamespaceSelector визначає, чи запускати вебхук для обʼєкта, залежно від того, чи відповідає селектору простір імен цього обʼєкта.
  c235001d5d7cb92f: Якщо сам обʼєкт є простором імен, відповідність перевіряється за object.metadata.labels.
  725939dbb53d8e5c: Якщо обʼєкт є іншим ресурсом рівня кластера, вебхук для нього ніколи не пропускається.
io.k8s.api.admissionregistration.v1.MutatingWebhook/objectSelector:
- 8decd95068b70462: objectSelector визначає, чи запускати вебхук, залежно від того, чи має обʼєкт відповідні мітки.
  ae5e2f90d17672be: objectSelector обчислюється як для oldObject, так і для newObject, які було б надіслано вебхуку, і відповідність вважається встановленою, якщо селектору відповідає хоча б один із цих обʼєктів.
  227e78fa43e8bce7: Обʼєкт null (oldObject у разі створення або newObject у разі видалення) чи обʼєкт, який не може мати міток (як-от обʼєкт DeploymentRollback або PodProxyOptions), не вважається відповідним.
  a28154bb28e83705: Використовуйте селектор обʼєктів, лише якщо вебхук застосовується за бажанням (opt-in), оскільки кінцеві користувачі можуть оминути вебхук допуску, задавши мітки.
  1028364846bbac63: Стандартно — порожній LabelSelector, якому відповідає все.
- bfe7294d3dcc754e: ObjectSelector визначає, чи запускати вебхук, залежно від того, чи має обʼєкт відповідні мітки.
  0188e3c207a05148: objectSelector обчислюється як для oldObject, так і для newObject, які було б надіслано вебхуку, і відповідність вважається встановленою, якщо селектору відповідає хоча б один із цих обʼєктів.
  47732a59ede0c041: Обʼєкт null (oldObject у разі створення або newObject у разі видалення) чи обʼєкт, який не може мати міток (як-от обʼєкт DeploymentRollback або PodProxyOptions), не вважається відповідним.
  4a2e4f75dd8ced85: Використовуйте селектор обʼєктів, лише якщо вебхук застосовується за бажанням (opt-in), оскільки кінцеві користувачі можуть оминути вебхук допуску, задавши мітки.
  32c4d757eebfc061: Стандартно — порожній LabelSelector, якому відповідає все.
io.k8s.api.admissionregistration.v1.MutatingWebhook/reinvocationPolicy:
- 8b33e4473152d032: reinvocationPolicy вказує, чи слід викликати цей вебхук кілька разів у межах одного оцінювання допуску.
  4d78337376ad7169: 'Дозволені значення: "Never" і "IfNeeded".'
- 6be2b3471f2f7981: 'Never: вебхук не викликатиметься більше ніж один раз у межах одного оцінювання допуску.'
- 9175bafc5b8a2992: 'IfNeeded: вебхук буде викликано ще щонайменше один раз у межах оцінювання допуску, якщо після першого виклику вебхука обʼєкт, що проходить допуск, змінять інші втулки допуску.'
  8275ba8a94b71a61: Вебхуки, для яких указано цей варіант, *повинні* бути ідемпотентними, тобто здатними обробляти обʼєкти, які вони вже допустили раніше.
  e6ec148e665df927: 'Примітка:'
- de604c8056bf50b4: не гарантується, що додатковий виклик буде рівно один.
- 79daecae660c4e88: якщо додаткові виклики призведуть до подальших змін обʼєкта, повторний виклик вебхуків не гарантується.
- 0c55a45ab106c3aa: порядок вебхуків, що використовують цей варіант, може бути змінено, щоб мінімізувати кількість додаткових викликів.
- 2b218b6ef7b8c591: щоб перевірити обʼєкт після гарантованого завершення всіх змін, використовуйте натомість перевіряльний вебхук допуску.
- 2d3136e8b7cf3aee: Стандартно — "Never".
io.k8s.api.admissionregistration.v1.MutatingWebhook/rules:
- 2d0864e14f2f1f7c: rules описує, які операції над якими ресурсами й підресурсами розглядає вебхук.
  e00adf2d32a4dcea: Вебхук розглядає операцію, якщо вона відповідає _будь-якому_ правилу.
  08817e1defec355a: Однак, щоб вебхуки ValidatingAdmissionWebhook і MutatingAdmissionWebhook не переводили кластер у стан, з якого його неможливо відновити без повного вимкнення втулка, вебхуки ValidatingAdmissionWebhook і MutatingAdmissionWebhook ніколи не викликаються для запитів на допуск обʼєктів ValidatingWebhookConfiguration і MutatingWebhookConfiguration.
- 12601a1498f63472: Rules описує, які операції над якими ресурсами й підресурсами розглядає вебхук.
  07f0075d55e638e9: Вебхук розглядає операцію, якщо вона відповідає _будь-якому_ правилу.
  312f9b63d990dd4c: Однак, щоб вебхуки ValidatingAdmissionWebhook і MutatingAdmissionWebhook не переводили кластер у стан, з якого його неможливо відновити без повного вимкнення втулка, вебхуки ValidatingAdmissionWebhook і MutatingAdmissionWebhook ніколи не викликаються для запитів на допуск обʼєктів ValidatingWebhookConfiguration і MutatingWebhookConfiguration.
io.k8s.api.admissionregistration.v1.MutatingWebhook/sideEffects:
- 7fe89da18e1a5bd2: sideEffects вказує, чи має цей вебхук побічні ефекти.
  53e84068bea025f6: 'Допустимі значення: None, NoneOnDryRun (для вебхуків, створених через v1beta1, можна також указати Some або Unknown).'
  34d2a6cec701bdd6: Вебхуки з побічними ефектами ПОВИННІ реалізувати систему узгодження, оскільки запит може бути відхилено на одному з наступних кроків ланцюжка допуску, і тоді побічні ефекти потрібно скасувати.
  f36fc73e0212a308: Запити з атрибутом dryRun буде автоматично відхилено, якщо вони відповідають вебхуку з sideEffects == Unknown або Some.
- e9441217d902d2f7: означає, що виклик вебхука не матиме побічних ефектів.
- 29e42556fe4e4281: означає, що виклик вебхука, можливо, матиме побічні ефекти, але якщо запит, що розглядається, має атрибут пробного запуску, побічні ефекти буде заблоковано.
- d9e2bb2c2c9d388e: означає, що виклик вебхука, можливо, матиме побічні ефекти.
  f697132123515405: Якщо запит з атрибутом пробного запуску мав би спричинити виклик цього вебхука, запит натомість завершиться помилкою.
- 0b2c6fb98a5c0460: означає, що про побічні ефекти виклику вебхука нічого не відомо.
  b3e8ef3af944d10a: Якщо запит з атрибутом пробного запуску мав би спричинити виклик цього вебхука, запит натомість завершиться помилкою.
- 320400a41352ce67: SideEffects вказує, чи має цей вебхук побічні ефекти.
  5180c55271961a79: 'Допустимі значення: None, NoneOnDryRun (для вебхуків, створених через v1beta1, можна також указати Some або Unknown).'
  9e5591befd47e265: Вебхуки з побічними ефектами ПОВИННІ реалізувати систему узгодження, оскільки запит може бути відхилено на одному з наступних кроків ланцюжка допуску, і тоді побічні ефекти потрібно скасувати.
  1ff90332c87a435f: Запити з атрибутом dryRun буде автоматично відхилено, якщо вони відповідають вебхуку з sideEffects == Unknown або Some.
io.k8s.api.admissionregistration.v1.MutatingWebhook/timeoutSeconds:
- 96d691ce8bbb6960: timeoutSeconds задає час очікування для цього вебхука.
  9cd0c9f69d002c01: Коли час очікування спливе, виклик вебхука буде проігноровано або виклик API завершиться помилкою — залежно від політики обробки збоїв.
  4a952bdfa7f29001: Значення часу очікування має бути від 1 до 30 секунд.
  a8e7b19aff6b0986: Стандартно — 10 секунд.
- 5bfe5ce6d3f58df7: TimeoutSeconds задає час очікування для цього вебхука.
  2094f91c6567327a: Коли час очікування спливе, виклик вебхука буде проігноровано або виклик API завершиться помилкою — залежно від політики обробки збоїв.
  71a44f84e6efd48f: Значення часу очікування має бути від 1 до 30 секунд.
  f0eef83e77943e82: Стандартно — 10 секунд.
io.k8s.api.admissionregistration.v1.MutatingWebhookConfiguration:
- 8161000748ee106a: MutatingWebhookConfiguration описує конфігурацію вебхука допуску, який приймає або відхиляє обʼєкт і може його змінювати.
io.k8s.api.admissionregistration.v1.MutatingWebhookConfiguration/webhooks:
- 0a89efb19d2f9918: webhooks — це список вебхуків, а також ресурсів і операцій, яких вони стосуються.
- 46f2c0121b4f36e6: Webhooks — це список вебхуків, а також ресурсів і операцій, яких вони стосуються.
io.k8s.api.admissionregistration.v1.Mutation:
- b648f81fd4bf57ef: Mutation задає вираз CEL, за допомогою якого застосовується зміна.
io.k8s.api.admissionregistration.v1.Mutation/applyConfiguration:
- 2488f239504b1898: applyConfiguration визначає бажані значення конфігурації обʼєкта.
  a5e00bd07e71428b: Конфігурація застосовується до обʼєкта, що проходить допуск, за допомогою [структурованого злиття відмінностей](https://github.com/kubernetes-sigs/structured-merge-diff).
  10886163fda22b6d: Для створення конфігурації застосування використовується вираз CEL.
io.k8s.api.admissionregistration.v1.Mutation/jsonPatch:
- 68a09564141a89ae: jsonPatch визначає операцію [патча JSON](https://jsonpatch.com/), яка виконує зміну обʼєкта.
  df39c0dfc35615cd: Для створення патча JSON використовується вираз CEL.
io.k8s.api.admissionregistration.v1.Mutation/patchType:
- 9c50370ebe19acdc: patchType вказує, яка стратегія патча використовується.
  55bb3b6b2d4e8304: 'Дозволені значення: "ApplyConfiguration" і "JSONPatch".'
  bb13daf8159d0c15: Обовʼязкове.
- a43a82fd8101a9a0: ApplyConfiguration вказує, що зміна модифікує обʼєкт за допомогою конфігурації застосування.
- 1f3a2e95391ac38b: JSONPatch вказує, що обʼєкт змінюється за допомогою JSON Patch.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations:
- 72bb6e73f9598e80: NamedRuleWithOperations — це кортеж з Operations і Resources разом із ResourceNames.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/apiGroups:
- 7b6d4fd73d22a32a: apiGroups — це групи API, до яких належать ресурси.
  896b69d690d2aa2f: '''*'' означає всі групи.'
  4b1148f64dce3ee3: Якщо вказано '*', довжина зрізу має дорівнювати одиниці.
  8be74ec3f591e782: Обовʼязкове.
- f5d5bde3a706f3aa: APIGroups — це групи API, до яких належать ресурси.
  9c05de11354cd363: '''*'' означає всі групи.'
  ce234f1280a132c1: Якщо вказано '*', довжина зрізу має дорівнювати одиниці.
  ba129a2e92e78f5e: Обовʼязкове.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/apiVersions:
- 5cd78f77921e3357: apiVersions — це версії API, до яких належать ресурси.
  306f32b90f0137a6: '''*'' означає всі версії.'
  3b857fc184e902af: Якщо вказано '*', довжина зрізу має дорівнювати одиниці.
  77c8d6d245836310: Обовʼязкове.
- 012d13fd3c19f177: APIVersions — це версії API, до яких належать ресурси.
  d24deec4792951b2: '''*'' означає всі версії.'
  15f258539281c8f7: Якщо вказано '*', довжина зрізу має дорівнювати одиниці.
  a0a48e2d8fc21d0a: Обовʼязкове.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/operations:
- b7cfa0bbad72e3a3: 'operations — це операції, які розглядає хук допуску: CREATE, UPDATE, DELETE, CONNECT або * для всіх цих операцій і будь-яких операцій допуску, які буде додано в майбутньому.'
  4f1eae225e9f5029: Якщо вказано '*', довжина зрізу має дорівнювати одиниці.
  e39bdc0aa035223e: Обовʼязкове.
- 9f10c542070726a7: 'Operations — це операції, які розглядає хук допуску: CREATE, UPDATE, DELETE, CONNECT або * для всіх цих операцій і будь-яких операцій допуску, які буде додано в майбутньому.'
  e7dc44eabc18b786: Якщо вказано '*', довжина зрізу має дорівнювати одиниці.
  173ae9b5267c3715: Обовʼязкове.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/resourceNames:
- 2ff5db4e71375061: resourceNames — це необовʼязковий список дозволених імен, до яких застосовується правило.
  467487b5b7062786: Порожній набір означає, що дозволено все.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/resources:
- dd786214def30e84: resources — це список ресурсів, до яких застосовується це правило.
- 607220617f53a770: 'Наприклад: ''pods'' означає поди.'
  0ad6c60dfd01b6b4: '''pods/log'' означає підресурс log подів.'
  bf55ee2a775ba6e3: '''*'' означає всі ресурси, але не підресурси.'
  a88f6dca9ce9e106: '''pods/*'' означає всі підресурси подів.'
  54012bd296ba0e39: '''*/scale'' означає всі підресурси scale.'
  5511220f4fda87f5: '''*/*'' означає всі ресурси та їхні підресурси.'
- 408c7e0f19aeefb8: Якщо є символ підстановки, правило перевірки забезпечить, щоб ресурси не перетиналися між собою.
- 7ebc4177c7993436: Залежно від обʼєкта, що містить це поле, підресурси можуть бути не дозволені.
  b7ad0666c0e989b2: Обовʼязкове.
- 36356d770f1dcb13: Resources — це список ресурсів, до яких застосовується це правило.
io.k8s.api.admissionregistration.v1.NamedRuleWithOperations/scope:
- 45f9a2111b38640b: 'scope задає область дії цього правила. Допустимі значення: "Cluster", "Namespaced" і "*". "Cluster" означає, що цьому правилу відповідатимуть лише ресурси рівня кластера. Обʼєкти API Namespace є обʼєктами рівня кластера. "Namespaced" означає, що цьому правилу відповідатимуть лише ресурси у просторі імен. "*" означає, що обмежень щодо області дії немає. Область дії підресурсів відповідає області дії їхнього батьківського ресурсу. Стандартно — "*".'
- 285c0ae066ee678b: означає, що включено всі області дії.
- 57d4740196dc58bf: означає, що область дії обмежено обʼєктами рівня кластера.
  3b6aa147cf1f1b09: Обʼєкти Namespace є обʼєктами рівня кластера.
- b9654c39f1be1c50: означає, що область дії обмежено обʼєктами у просторі імен.
io.k8s.api.admissionregistration.v1.RuleWithOperations:
- f715db33f97e8d3c: RuleWithOperations — це кортеж з Operations і Resources.
  28a93cdeab0dac72: Рекомендовано переконатися, що всі комбінації, у які розгортається кортеж, допустимі.
io.k8s.api.admissionregistration.v1.ServiceReference/name:
- 4748421e296d7cad: '`name` — це імʼя сервісу.'
  1d7e7c434b067791: Обовʼязкове
io.k8s.api.admissionregistration.v1.ServiceReference/namespace:
- 77c373b4ffd712d6: '`namespace` — це простір імен сервісу.'
  7bb67a59d8f721c3: Обовʼязкове
io.k8s.api.admissionregistration.v1.ServiceReference/path:
- d556a6c9d59a94c0: path — це необовʼязковий шлях URL, який надсилатиметься в будь-якому запиті до цього сервісу.
- 876620ec7aa31368: '`path` — це необовʼязковий шлях URL, який надсилатиметься в будь-якому запиті до цього сервісу.'
io.k8s.api.admissionregistration.v1.ServiceReference/port:
- a4a30bbd8fcf348f: port — це порт сервісу, на якому розміщено вебхук.
  b29b9a3a7579eefa: Стандартно — 443 задля зворотної сумісності.
  cc8104b736aa5728: '`port` має бути допустимим номером порту (1-65535 включно).'
io.k8s.api.admissionregistration.v1.TypeChecking:
- 826b1e7cb5c5b7fd: TypeChecking містить результати перевірки типів для виразів у ValidatingAdmissionPolicy
io.k8s.api.admissionregistration.v1.TypeChecking/expressionWarnings:
- 8040bb32659e63d9: expressionWarnings містить попередження перевірки типів для кожного виразу.
- 6506165add43f2e7: Попередження перевірки типів для кожного виразу.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy:
- 8594a93f747bea90: ValidatingAdmissionPolicy описує визначення перевіряльної політики допуску, яка приймає або відхиляє обʼєкт, не змінюючи його.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy/status:
- 83d8693cd71b299a: status представляє поточний статус ValidatingAdmissionPolicy, зокрема попередження, які допомагають визначити, чи політика поводиться очікуваним чином.
  50d4175afaf64232: Заповнюється системою.
  dda594a66cc179f9: Лише для читання.
- 4cf9710cb70877d9: Статус ValidatingAdmissionPolicy, зокрема попередження, які допомагають визначити, чи політика поводиться очікуваним чином.
  ec192839d1d7139d: Заповнюється системою.
  7ed7c9c2ba779a3b: Лише для читання.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBinding:
- 797f776c2796e8b9: ValidatingAdmissionPolicyBinding привʼязує ValidatingAdmissionPolicy до параметризованих ресурсів.
  c080cab3c99dbb5a: ValidatingAdmissionPolicyBinding і CRD параметрів разом визначають, як адміністратори кластерів налаштовують політики для кластерів.
- 0eaf38f41adbb4d5: Для певного запиту на допуск кожна привʼязка спричинить обчислення своєї політики N разів, де N дорівнює 1 для політик і привʼязок, що не використовують параметрів, а в інших випадках N — це кількість параметрів, вибраних привʼязкою.
- 6a8952d26f9aaad4: Розрахована вартість CEL для виразів CEL політики має бути нижчою за максимальний бюджет CEL.
  7250960aa22a53ae: Кожне обчислення політики отримує незалежний бюджет вартості CEL.
  689d1598ee77484c: Додавання або вилучення політик, привʼязок чи параметрів не може вплинути на те, чи вкладається певна комбінація (політика, привʼязка, параметр) у власний бюджет CEL.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec:
- 3ed2c591ba70f001: ValidatingAdmissionPolicyBindingSpec — це специфікація ValidatingAdmissionPolicyBinding.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/matchResources:
- e1886c205d4f03e2: matchResources оголошує, які ресурси відповідають цій привʼязці й перевірятимуться нею. Зауважте, що береться перетин цього поля з matchConstraints політики, тож ним можна вибрати лише ті запити, які відповідають політиці. Якщо це поле не задано, ця привʼязка перевіряє всі ресурси, що відповідають політиці. Якщо поле resourceRules не задано, воно не обмежує добору ресурсів. Якщо ресурс відповідає іншим полям цього обʼєкта, його буде перевірено. Зауважте, що це відрізняється від matchConstraints у ValidatingAdmissionPolicy, де resourceRules обовʼязкові.
- e9a3a5be5037a9b8: MatchResources оголошує, які ресурси відповідають цій привʼязці й перевірятимуться нею. Зауважте, що береться перетин цього поля з matchConstraints політики, тож ним можна вибрати лише ті запити, які відповідають політиці. Якщо це поле не задано, ця привʼязка перевіряє всі ресурси, що відповідають політиці. Якщо поле resourceRules не задано, воно не обмежує добору ресурсів. Якщо ресурс відповідає іншим полям цього обʼєкта, його буде перевірено. Зауважте, що це відрізняється від matchConstraints у ValidatingAdmissionPolicy, де resourceRules обовʼязкові.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/paramRef:
- 0f191f8a421472eb: paramRef вказує ресурс параметрів, який використовується для налаштування політики контролю допуску.
  f1ed1721b381007d: Це поле має вказувати на ресурс типу, зазначеного в ParamKind привʼязаної політики ValidatingAdmissionPolicy.
  725a97558d29aaff: Якщо в політиці вказано ParamKind, а ресурсу, на який посилається ParamRef, не існує, ця привʼязка вважається неправильно налаштованою, і застосовується FailurePolicy обʼєкта ValidatingAdmissionPolicy.
  d5d34aeee9d886dc: Якщо в політиці не вказано ParamKind, це поле ігнорується, а правила обчислюються без параметра.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/policyName:
- 03d7a867826ba846: policyName посилається на імʼя політики ValidatingAdmissionPolicy, до якої привʼязується ValidatingAdmissionPolicyBinding. Якщо ресурсу, на який указує посилання, не існує, ця привʼязка вважається недопустимою та ігноруватиметься. Обовʼязкове.
- 5258597761c28736: PolicyName посилається на імʼя політики ValidatingAdmissionPolicy, до якої привʼязується ValidatingAdmissionPolicyBinding. Якщо ресурсу, на який указує посилання, не існує, ця привʼязка вважається недопустимою та ігноруватиметься. Обовʼязкове.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec/validationActions:
- 12e33ec6bf74157f: validationActions оголошує, як забезпечується дотримання перевірок Validations обʼєкта ValidatingAdmissionPolicy, на який указує посилання.
  99e000955d2c1038: Якщо результат перевірки — false, заходів завжди вживають відповідно до цих дій.
- f6e3734af435f7fd: У разі збоїв, визначених у FailurePolicy обʼєкта ValidatingAdmissionPolicy, заходів відповідно до цих дій вживають, лише якщо FailurePolicy має значення Fail; інакше збої ігноруються.
  b60c68d0efd939d1: Це стосується, зокрема, помилок компіляції, помилок часу виконання та неправильних налаштувань політики.
- f1d8c62474117791: validationActions оголошується як множина значень дій.
  e5da1b7c551b4dfe: Порядок не має значення.
  4735497797dddc1a: validationActions не може містити дублікатів тієї самої дії.
- f00b68ac20423d10: 'Підтримуються такі значення дій:'
- a76beb2d61d45013: '"Deny" вказує, що невдала перевірка призводить до відхилення запиту.'
- 722663aa41b0068c: '"Warn" вказує, що про невдалу перевірку клієнту, який надіслав запит, повідомляється в заголовках HTTP Warning з кодом попередження 299.'
  c2da5bbdc7c8142d: Попередження можуть надсилатися у відповідях як із дозволом, так і з відмовою в допуску.
- da0214696eb1912e: '"Audit" вказує, що невдала перевірка додається до опублікованої події аудиту для запиту.'
  2f4f96e5427fe0f9: 'Подія аудиту міститиме анотацію аудиту `validation.policy.admission.k8s.io/validation_failure`, значення якої містить подробиці невдалих перевірок у вигляді списку JSON, кожен обʼєкт якого має такі поля:'
- c2c162f7924f5c06: 'message: рядок повідомлення про невдалу перевірку'
- 82838da5aff92d0d: 'policy: імʼя ресурсу ValidatingAdmissionPolicy'
- be6979baaa204e30: 'binding: імʼя ресурсу ValidatingAdmissionPolicyBinding'
- b6417a20d2d6570c: 'expressionIndex: індекс невдалих перевірок у ValidatingAdmissionPolicy'
- 2967a58ccd8ca2d2: 'validationActions: дії, виконані у відповідь на невдалу перевірку. Приклад анотації аудиту: `"validation.policy.admission.k8s.io/validation_failure": "[{\"message\": \"Invalid value\", {\"policy\": \"policy.example.com\", {\"binding\": \"policybinding.example.com\", {\"expressionIndex\": \"1\", {\"validationActions\": [\"Audit\"]}]"`'
- 3fe9d559fff86dab: Клієнтам слід бути готовими обробляти додаткові значення, ігноруючи будь-які нерозпізнані.
- 25f27e97d01aa8e5: '"Deny" і "Warn" не можна використовувати разом, оскільки ця комбінація без потреби дублює відомості про невдалу перевірку і в тілі відповіді API, і в заголовках попереджень HTTP.'
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec:
- 9fa018aa831c2e8e: ValidatingAdmissionPolicySpec — це специфікація бажаної поведінки AdmissionPolicy.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/auditAnnotations:
- 233934a2f6f9da30: auditAnnotations містить вирази CEL, за допомогою яких створюються анотації аудиту для події аудиту запиту API.
  e45c02fd731ccab8: validations і auditAnnotations не можуть бути порожніми одночасно; потрібне щонайменше одне з полів validations або auditAnnotations.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/failurePolicy:
- 0c6b49d0367876a5: Політика недопустима, якщо spec.paramKind посилається на вид, якого не існує.
  bacf9e6126db35de: Привʼязка недопустима, якщо spec.paramRef.name посилається на ресурс, якого не існує.
- c67494d90299393a: Коли failurePolicy має значення Fail, дії validationActions обʼєкта ValidatingAdmissionPolicyBinding визначають, яких заходів буде вжито в разі збоїв.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/matchConditions:
- a76e4665b6c05859: matchConditions — це список умов, які мають виконуватися, щоб запит перевірявся.
  a5e953690aad7753: Умови відповідності фільтрують запити, які вже відібрано за rules, namespaceSelector і objectSelector.
  20d74c6008e2cdff: Порожньому списку matchConditions відповідають усі запити.
  dad3503540743bb7: Дозволено щонайбільше 64 умови відповідності.
- 4619b7d869406d47: MatchConditions — це список умов, які мають виконуватися, щоб запит перевірявся.
  e0a7f962362ae3d3: Умови відповідності фільтрують запити, які вже відібрано за rules, namespaceSelector і objectSelector.
  b17fe03f4803863d: Порожньому списку matchConditions відповідають усі запити.
  f6aae3e2dfdccc9f: Дозволено щонайбільше 64 умови відповідності.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/matchConstraints:
- 33239a5a206d4658: matchConstraints визначає, для перевірки яких ресурсів призначено цю політику.
  44110c167fe23d2b: AdmissionPolicy розглядає запит, якщо він відповідає _всім_ обмеженням.
  37837d45e71997d2: Однак, щоб кластери не потрапляли в нестабільний стан, з якого їх неможливо відновити через API, ValidatingAdmissionPolicy не може поширюватися на ValidatingAdmissionPolicy і ValidatingAdmissionPolicyBinding.
  d9cf341e38e2527e: Обовʼязкове.
- 0eed8bafc41134b0: MatchConstraints визначає, для перевірки яких ресурсів призначено цю політику.
  442c14c4ab845c1a: AdmissionPolicy розглядає запит, якщо він відповідає _всім_ обмеженням.
  1ae1c500429dc394: Однак, щоб кластери не потрапляли в нестабільний стан, з якого їх неможливо відновити через API, ValidatingAdmissionPolicy не може поширюватися на ValidatingAdmissionPolicy і ValidatingAdmissionPolicyBinding.
  dbc261fb2bbdb8a7: Обовʼязкове.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/paramKind:
- c34faa7a1529d2e3: paramKind визначає вид ресурсів, які використовуються для параметризації цієї політики.
  d3e5635feb075c40: Якщо його немає, ця політика не має параметрів, і змінна CEL param не надаватиметься виразам перевірки.
  9037807c5223dd2a: Якщо ParamKind посилається на вид, якого не існує, це визначення політики налаштовано неправильно, і застосовується FailurePolicy.
  3561a41e213979a1: Якщо paramKind указано, але paramRef у ValidatingAdmissionPolicyBinding не задано, змінна params матиме значення null.
- b9deb28913ba202d: ParamKind визначає вид ресурсів, які використовуються для параметризації цієї політики.
  10a891b033f38a7a: Якщо його немає, ця політика не має параметрів, і змінна CEL param не надаватиметься виразам перевірки.
  20493d0bd9dcca54: Якщо ParamKind посилається на вид, якого не існує, це визначення політики налаштовано неправильно, і застосовується FailurePolicy.
  e2588aaea745d920: Якщо paramKind указано, але paramRef у ValidatingAdmissionPolicyBinding не задано, змінна params матиме значення null.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/validations:
- 7fc7d4779f79fa93: validations містить вирази CEL, за допомогою яких виконується перевірка.
  a70d5b538924af49: Validations і AuditAnnotations не можуть бути порожніми одночасно; потрібен щонайменше один елемент у Validations або AuditAnnotations.
- 0319a909b042babe: Validations містить вирази CEL, за допомогою яких виконується перевірка.
  413efde3d4071fd6: Validations і AuditAnnotations не можуть бути порожніми одночасно; потрібен щонайменше один елемент у Validations або AuditAnnotations.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicySpec/variables:
- 6dbb459bdd124422: variables містить визначення змінних, які можна використовувати для побудови інших виразів.
  2a983ef918b71a69: Кожна змінна визначається як іменований вираз CEL.
  5b4f6b290cd3e14a: Визначені тут змінні будуть доступні через `variables` в інших виразах політики, крім MatchConditions, оскільки MatchConditions обчислюються раніше за решту політики.
- 4b31afea17ac6cef: Вираз змінної може посилатися на інші змінні, визначені в списку раніше, але не на визначені пізніше.
  9521e958bfb5fbc5: Отже, змінні у Variables потрібно впорядкувати за першою появою, і вони не повинні утворювати циклів.
- 663f97b41bc7df13: Variables містить визначення змінних, які можна використовувати для побудови інших виразів.
  4db53cfbd0c8bda4: Кожна змінна визначається як іменований вираз CEL.
  762a19e168ed1111: Визначені тут змінні будуть доступні через `variables` в інших виразах політики, крім MatchConditions, оскільки MatchConditions обчислюються раніше за решту політики.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus:
- 5c9a6682567ace68: ValidatingAdmissionPolicyStatus представляє статус перевіряльної політики допуску.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/conditions:
- 1b0fe98a5dc18e8d: conditions представляє останні доступні спостереження за поточним станом політики.
- af3e26a9acbc9545: Стани (conditions) представляють останні доступні спостереження за поточним станом політики.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/observedGeneration:
- a7813759e6c15d27: observedGeneration — це покоління, яке зафіксував контролер.
- 18eefa37566031c4: Покоління, яке зафіксував контролер.
io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyStatus/typeChecking:
- 04778e8cb5240ed2: typeChecking містить результати перевірки типів для кожного виразу.
  d9dc81e495d657f2: Наявність цього поля означає, що перевірку типів завершено.
- f032189fa54cbcc7: Результати перевірки типів для кожного виразу.
  a9cbf1227a2eed4d: Наявність цього поля означає, що перевірку типів завершено.
io.k8s.api.admissionregistration.v1.ValidatingWebhook:
- 142309dac46a64df: ValidatingWebhook описує вебхук допуску, а також ресурси й операції, до яких він застосовується.
io.k8s.api.admissionregistration.v1.ValidatingWebhook/namespaceSelector:
- fd6cfb8035c2d8fd: Див. https://kubernetes.io/docs/concepts/overview/working-with-objects/labels — там наведено більше прикладів селекторів міток.
io.k8s.api.admissionregistration.v1.ValidatingWebhookConfiguration:
- 6d86ea3534f423c2: ValidatingWebhookConfiguration описує конфігурацію вебхука допуску, який приймає або відхиляє обʼєкт, не змінюючи його.
io.k8s.api.admissionregistration.v1.Validation:
- ac5b8d6350d9bc6d: Validation задає вираз CEL, за допомогою якого виконується перевірка.
io.k8s.api.admissionregistration.v1.Validation/expression:
- 4707e3fa25d3c5da: expression представляє вираз, який буде обчислено засобами CEL.
  679890709fe08f4b: 'Див.: https://github.com/google/cel-spec Вирази CEL мають доступ до вмісту запиту й відповіді API, розподіленого між змінними CEL, а також до деяких інших корисних змінних:'
- 1b76b7413d3c3411: 'Вираз, що звертається до властивості з іменем "namespace": {"Expression": "object.__namespace__ > 0"}'
- c4329f0dd1337816: 'Вираз, що звертається до властивості з іменем "x-prop": {"Expression": "object.x__dash__prop > 0"}'
- f6ee5a04105fb71f: 'Вираз, що звертається до властивості з іменем "redact__d": {"Expression": "object.redact__underscores__d > 0"}'
- ccabdd910f993831: Під час перевірки рівності масивів із типом списку 'set' або 'map' порядок елементів ігнорується, тобто [1, 2] == [2, 1].
  9bc40893a47af14a: 'Конкатенація масивів з x-kubernetes-list-type використовує семантику типу списку:'
- 6c8e5da5c942b7e7: Expression представляє вираз, який буде обчислено засобами CEL.
  fef051db3f11328a: 'Див.: https://github.com/google/cel-spec Вирази CEL мають доступ до вмісту запиту й відповіді API, розподіленого між змінними CEL, а також до деяких інших корисних змінних:'
io.k8s.api.admissionregistration.v1.Validation/message:
- 221eae524ce23957: message представляє повідомлення, яке показується, коли перевірку не пройдено.
  d710a5809e326a86: Повідомлення обовʼязкове, якщо Expression містить розриви рядків.
  79384d1066ba8598: Повідомлення не повинно містити розривів рядків.
  f735793ae60ca3a7: 'Якщо не задано, повідомлення має вигляд "failed rule: {Rule}".'
  13198ef25383fbdb: Наприклад, "must be a URL with the host matching spec.host".
  3e6af0e12aaf53ba: Якщо Expression містить розриви рядків, поле Message обовʼязкове.
  454751ca45e7031f: Повідомлення не повинно містити розривів рядків.
  3acabd743983f260: 'Якщо не задано, повідомлення має вигляд "failed Expression: {Expression}".'
- faa145c6955d0102: Message представляє повідомлення, яке показується, коли перевірку не пройдено.
  66c3a53c521d4208: Повідомлення обовʼязкове, якщо Expression містить розриви рядків.
  267b71ffc24ae1e1: Повідомлення не повинно містити розривів рядків.
  ca27c8e7b2ea1e78: 'Якщо не задано, повідомлення має вигляд "failed rule: {Rule}".'
  94f49fc6a0453111: Наприклад, "must be a URL with the host matching spec.host".
  3287d4ebd292bacd: Якщо Expression містить розриви рядків, поле Message обовʼязкове.
  30203aa8d107fc95: Повідомлення не повинно містити розривів рядків.
  7dc944c84eaa8f5a: 'Якщо не задано, повідомлення має вигляд "failed Expression: {Expression}".'
io.k8s.api.admissionregistration.v1.Validation/messageExpression:
- d088ed42e42f80ca: messageExpression оголошує вираз CEL, результатом якого є повідомлення про невдалу перевірку, що повертається, коли це правило не виконано.
  e8489f07e2bd2d0b: Оскільки messageExpression використовується як повідомлення про невдачу, результатом його обчислення має бути рядок.
  a2b601e559299926: Якщо в перевірці є і message, і messageExpression, то в разі невдалої перевірки буде використано messageExpression.
  92ff76c188854759: Якщо messageExpression спричиняє помилку часу виконання, ця помилка записується в журнал, а повідомлення про невдалу перевірку формується так, ніби поле messageExpression не задано.
  f20afcc8c17080c3: Якщо результатом messageExpression є порожній рядок, рядок лише з пробілів або рядок із розривами рядків, повідомлення про невдалу перевірку також буде сформовано так, ніби поле messageExpression не задано, а в журнал буде записано, що результатом messageExpression став порожній рядок, рядок лише з пробілів або рядок із розривами рядків.
  93f9884eb22d3c93: messageExpression має доступ до всіх тих самих змінних, що й `expression`, крім 'authorizer' і 'authorizer.requestResource'.
  a2ba88d6b5503465: 'Приклад: "object.x must be less than max ("+string(params.max)+")"'
io.k8s.api.admissionregistration.v1.Validation/reason:
- a0c4b73df13ad386: reason представляє машиночитний опис того, чому цю перевірку не пройдено.
  51735b7cbded1cec: Якщо це перша невдала перевірка в списку, ця причина, а також відповідний код відповіді HTTP використовуються у відповіді HTTP клієнту.
  6b24562c8b8ec742: 'Наразі підтримуються такі причини: "Unauthorized", "Forbidden", "Invalid", "RequestEntityTooLarge".'
  76da86650133b93f: Якщо не задано, у відповіді клієнту використовується StatusReasonInvalid.
- 4223c23fd40fce8f: Reason представляє машиночитний опис того, чому цю перевірку не пройдено.
  c3d8805e110dbb14: Якщо це перша невдала перевірка в списку, ця причина, а також відповідний код відповіді HTTP використовуються у відповіді HTTP клієнту.
  199e429b59189e40: 'Наразі підтримуються такі причини: "Unauthorized", "Forbidden", "Invalid", "RequestEntityTooLarge".'
  a8112957c69b487f: Якщо не задано, у відповіді клієнту використовується StatusReasonInvalid.
io.k8s.api.admissionregistration.v1.WebhookClientConfig/caBundle:
- 0907dd2b0d12f1b8: '`caBundle` — це набір сертифікатів CA у кодуванні PEM, який використовуватиметься для перевірки серверного сертифіката вебхука.'
  f7e3a1a86fef97a8: Якщо не вказано, використовуються системні довірені кореневі сертифікати на сервері API.
io.k8s.api.admissionregistration.v1.WebhookClientConfig/service:
- b9ac3533a0514993: service — це посилання на сервіс цього вебхука.
  00d2e9fb311357a6: Потрібно вказати або `service`, або `url`.
- 5bf5b7d80ab0e57c: '`service` — це посилання на сервіс цього вебхука.'
  69833d5363b84441: Потрібно вказати або `service`, або `url`.
io.k8s.api.admissionregistration.v1.WebhookClientConfig/url:
- bc7fd76d6580b355: '`url` указує розташування вебхука в стандартній формі URL (`scheme://host:port/path`).'
  97961d59ddbf9fc1: Потрібно вказати рівно одне з полів `url` або `service`.
io.k8s.api.admissionregistration.v1alpha1.MatchResources/excludeResourceRules:
- 639836b36af3b9a6: excludeResourceRules описує, які операції над якими ресурсами й підресурсами політика не має розглядати.
  78df3adc7763374e: Правила виключення мають перевагу над правилами включення (якщо ресурс відповідає і тим, і тим, він виключається)
- e22e452a263866ce: ExcludeResourceRules описує, які операції над якими ресурсами й підресурсами політика не має розглядати.
  6e5d958b81580c7f: Правила виключення мають перевагу над правилами включення (якщо ресурс відповідає і тим, і тим, він виключається)
io.k8s.api.admissionregistration.v1alpha1.MatchResources/matchPolicy:
- 327ad08b1813feda: 'Exact: запит вважається відповідним, лише якщо він точно відповідає вказаному правилу.'
  e055cc9f7ab0c0ff: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, але "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, політика допуску не розглядає запитів до груп API apps/v1beta1 або extensions/v1beta1.'
- 41cd94a0aa39307c: 'Equivalent: запит вважається відповідним, якщо він змінює ресурс, зазначений у правилах, навіть через іншу групу або версію API.'
  a61fb866a34509c6: 'Наприклад, якщо обʼєкти Deployment можна змінювати через apps/v1, apps/v1beta1 і extensions/v1beta1, а "rules" містить лише `apiGroups:["apps"], apiVersions:["v1"], resources: ["deployments"]`, політика допуску **розглядає** запити до груп API apps/v1beta1 або extensions/v1beta1.'
  69026d38e6aa71a4: За потреби сервер API перетворює запит на запит до API відповідного ресурсу.
- 7d84a176f6da34f7: означає, що запити слід надсилати вебхуку допуску або політиці допуску, якщо вони змінюють зазначений у правилах ресурс через еквівалентну групу або версію API.
  7f117f87a4afb0b8: 'Наприклад, обʼєкти HorizontalPodAutoscaler у `autoscaling/v1` і `autoscaling/v2` еквівалентні: через обидва API доступний той самий набір ресурсів.'
- 8df008616c7da401: означає, що запити слід надсилати вебхуку допуску або політиці допуску, лише якщо вони точно відповідають заданому правилу.
io.k8s.api.admissionregistration.v1alpha1.MatchResources/objectSelector:
- 12230544138c8f6f: objectSelector визначає, чи запускати політику, залежно від того, чи має обʼєкт відповідні мітки.
  2d4495af31b1b02c: objectSelector обчислюється як для oldObject, так і для newObject, які було б передано виразу політики (CEL), і відповідність вважається встановленою, якщо селектору відповідає хоча б один із цих обʼєктів.
  b24048771ccb0b8b: Обʼєкт null (oldObject у разі створення або newObject у разі видалення) чи обʼєкт, який не може мати міток (як-от обʼєкт DeploymentRollback або PodProxyOptions), не вважається відповідним.
  dab4e8343ce3eaa9: Використовуйте селектор обʼєктів, лише якщо вебхук застосовується за бажанням (opt-in), оскільки кінцеві користувачі можуть оминути вебхук допуску, задавши мітки.
  37d18a7d5ccd27ca: Стандартно — порожній LabelSelector, якому відповідає все.
- 97e1d185b87a71e7: ObjectSelector визначає, чи запускати політику, залежно від того, чи має обʼєкт відповідні мітки.
  07ca4c1161bbccdc: objectSelector обчислюється як для oldObject, так і для newObject, які було б передано виразу політики (CEL), і відповідність вважається встановленою, якщо селектору відповідає хоча б один із цих обʼєктів.
  edf11e486a8ccc8e: Обʼєкт null (oldObject у разі створення або newObject у разі видалення) чи обʼєкт, який не може мати міток (як-от обʼєкт DeploymentRollback або PodProxyOptions), не вважається відповідним.
  d7d09ad16db45631: Використовуйте селектор обʼєктів, лише якщо вебхук застосовується за бажанням (opt-in), оскільки кінцеві користувачі можуть оминути вебхук допуску, задавши мітки.
  c9f81acf8c746432: Стандартно — порожній LabelSelector, якому відповідає все.
io.k8s.api.admissionregistration.v1alpha1.MatchResources/resourceRules:
- 709cc537bae0e6c3: resourceRules описує, на які операції над якими ресурсами й підресурсами поширюється політика допуску.
  6df5c04b313a5c46: Політика розглядає операцію, якщо та відповідає _будь-якому_ правилу.
- e9f7ceee16ca8dbe: ResourceRules описує, на які операції над якими ресурсами й підресурсами поширюється політика допуску.
  10db2121a2e5612b: Політика розглядає операцію, якщо та відповідає _будь-якому_ правилу.
io.k8s.api.admissionregistration.v1alpha1.MutatingAdmissionPolicySpec/failurePolicy:
- 1286488cfa0445b7: означає, що помилка виклику вебхука допуску або політики допуску призводить до відмови в допуску ресурсу.
- cfeb83eb5949e1af: означає, що помилка виклику вебхука допуску або політики допуску ігнорується.
io.k8s.api.admissionregistration.v1alpha1.ParamRef/name:
- 79a31597b960892e: '`name` і `selector` — взаємовиключні властивості.'
  b713e8e8638bcf58: Якщо задано одну, іншу задавати не можна.
- b920a4864d3a4287: '`name` — це імʼя ресурсу, на який указує посилання.'
io.k8s.api.admissionregistration.v1alpha1.ParamRef/parameterNotFoundAction:
- efb1c6e546504434: 'Дозволені значення: `Allow` або `Deny`. Стандартно — `Deny`'
- 140d7c4ced52b172: Ignore означає, що помилка пошуку параметрів для привʼязки ігнорується
- 6634fafeac876ce3: Fail означає, що помилка пошуку параметрів для привʼязки ігнорується
io.k8s.api.admissionregistration.v1alpha1.Variable:
- d04e2aa937478023: Variable — це визначення змінної, яка використовується для побудови виразів.
io.k8s.api.admissionregistration.v1beta1.MatchCondition:
- 740ded1eb6a49ecf: MatchCondition представляє умову, яка має виконуватися, щоб запит було надіслано вебхуку.
io.k8s.api.admissionregistration.v1beta1.MatchCondition/expression:
- 4707e3fa25d3c5da: expression представляє вираз, який буде обчислено засобами CEL.
  794218a0abd247fb: Результат обчислення повинен мати тип bool.
  20a0f1ea994b5499: 'Вирази CEL мають доступ до вмісту AdmissionRequest і Authorizer, розподіленого між змінними CEL:'
- e9c9ecbd5582b8ae: '''request'' — атрибути запиту на допуск (/pkg/apis/admission/types.go#AdmissionRequest).'
- 5b8984e5fb2e78fc: 'Документація з CEL: https://kubernetes.io/docs/reference/using-api/cel/'
- 4850b174b713d88c: Обовʼязкове
- 6c8e5da5c942b7e7: Expression представляє вираз, який буде обчислено засобами CEL.
  eb3588bc29e28887: Результат обчислення повинен мати тип bool.
  c3085a548bde14cc: 'Вирази CEL мають доступ до вмісту AdmissionRequest і Authorizer, розподіленого між змінними CEL:'
io.k8s.api.admissionregistration.v1beta1.MatchCondition/name:
- 04e1d7c23e3e9caf: name — це ідентифікатор цієї умови відповідності, який використовується для стратегічного злиття MatchConditions, а також як ідентифікатор для запису в журнал.
  c0f95af95e5b1faf: Вдале імʼя має описувати повʼязаний вираз.
  064e3aff241092ee: Імʼя має бути кваліфікованим іменем, що складається з літер, цифр, символів '-', '_' або '.', і має починатися й закінчуватися літерою або цифрою (наприклад, 'MyName', 'my.name' або '123-abc'; для перевірки використовується регулярний вираз '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'), з необовʼязковим префіксом у вигляді піддомену DNS і '/' (наприклад, 'example.com/MyName')
- 94e84a2999cf9748: Name — це ідентифікатор цієї умови відповідності, який використовується для стратегічного злиття MatchConditions, а також як ідентифікатор для запису в журнал.
  a17704979dc422b4: Вдале імʼя має описувати повʼязаний вираз.
  a9fdb70bba0b7325: Імʼя має бути кваліфікованим іменем, що складається з літер, цифр, символів '-', '_' або '.', і має починатися й закінчуватися літерою або цифрою (наприклад, 'MyName', 'my.name' або '123-abc'; для перевірки використовується регулярний вираз '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'), з необовʼязковим префіксом у вигляді піддомену DNS і '/' (наприклад, 'example.com/MyName')
io.k8s.api.admissionregistration.v1beta1.MutatingAdmissionPolicyBindingSpec:
- 92e7be9d6577183e: MutatingAdmissionPolicyBindingSpec — це специфікація MutatingAdmissionPolicyBinding.
io.k8s.api.admissionregistration.v1beta1.MutatingAdmissionPolicySpec:
- 3799ee83796b537c: MutatingAdmissionPolicySpec — це специфікація бажаної поведінки політики допуску.
io.k8s.api.admissionregistration.v1beta1.ParamKind:
- 88920f633be0e998: ParamKind — це кортеж із групи, виду та версії.
io.k8s.api.admissionregistration.v1beta1.ParamKind/apiVersion:
- 7df33bbc94cf1425: apiVersion — це версія групи API, до якої належать ресурси.
  344b8abade42c790: У форматі "group/version".
  1237005ee1ac8847: Обовʼязкове.
- ae4d0bbcb6be5b0f: APIVersion — це версія групи API, до якої належать ресурси.
  62abd00de15c0eea: У форматі "group/version".
  5332edb6c552042f: Обовʼязкове.
io.k8s.api.admissionregistration.v1beta1.ParamKind/kind:
- a0198d1c2b52b643: kind — це вид API, до якого належать ресурси.
  ec87688bdae4b3af: Обовʼязкове.
- 488e1e8cf14aa11c: Kind — це вид API, до якого належать ресурси.
  20b4c84bd8f53a9f: Обовʼязкове.
io.k8s.api.admissionregistration.v1beta1.ParamRef:
- 88fdc34e8199f4f2: ParamRef описує, як знайти параметри, що використовуватимуться як вхідні дані для виразів правил, які застосовує привʼязка політики.
io.k8s.api.admissionregistration.v1beta1.ParamRef/name:
- 7e64182e1ad38574: name — це імʼя ресурсу, на який указує посилання.
- 5db0cd831fd20ee8: Потрібно задати одну з властивостей `name` або `selector`, але `name` і `selector` взаємовиключні.
  85186bfaae185755: Якщо задано одну, іншу задавати не можна.
- 06b8a77c5b150191: Щоб налаштувати єдиний параметр для всіх запитів на допуск, можна задати поле `name`, залишити `selector` порожнім і задати namespace, якщо `paramKind` є видом рівня простору імен.
io.k8s.api.admissionregistration.v1beta1.ParamRef/namespace:
- 0ec2f340bda14abc: namespace — це простір імен ресурсу, на який указує посилання.
  8214bbc4341e18f9: Дає змогу обмежити пошук параметрів певним простором імен.
  fb3482e1e7a7cb21: 'Застосовується до обох полів: `name` і `selector`.'
- 9b5a463ea7424cf4: Щоб використовувати окремий параметр для кожного простору імен, можна вказати в політиці `paramKind` рівня простору імен і залишити це поле порожнім.
- 07f2eec016359dcc: Якщо `paramKind` є видом рівня кластера, це поле МАЄ залишатися незаданим.
  e6cfe4d56269a274: Якщо задати це поле, виникне помилка конфігурації.
- cb155fe9241f0bcb: Якщо `paramKind` є видом рівня простору імен, а це поле не задано, використовуватиметься простір імен обʼєкта, який оцінюється для допуску.
  faf91ac884e944a9: 'Зважайте: якщо залишити це поле порожнім, привʼязка не повинна поширюватися на жодні ресурси рівня кластера, бо це призведе до помилки.'
io.k8s.api.admissionregistration.v1beta1.ParamRef/parameterNotFoundAction:
- d323a423e251563f: parameterNotFoundAction керує поведінкою привʼязки, коли ресурс існує, а значення name або selector допустиме, але немає параметрів, що відповідають привʼязці.
  42063f340c2fb4fc: Якщо задано значення `Allow`, привʼязка вважатиме відсутність відповідних параметрів успішною перевіркою.
  edc8124fb629fdb2: Якщо задано `Deny`, на відсутність відповідних параметрів поширюватиметься `failurePolicy` політики.
- ae3284409a593c52: 'Дозволені значення: `Allow` або `Deny`'
- 9cdd0f114ac6b5eb: '`parameterNotFoundAction` керує поведінкою привʼязки, коли ресурс існує, а значення name або selector допустиме, але немає параметрів, що відповідають привʼязці.'
  e4dc9af40835f932: Якщо задано значення `Allow`, привʼязка вважатиме відсутність відповідних параметрів успішною перевіркою.
  82acb65b87e8bcc4: Якщо задано `Deny`, на відсутність відповідних параметрів поширюватиметься `failurePolicy` політики.
io.k8s.api.admissionregistration.v1beta1.ParamRef/selector:
- ce60023131d5c5cc: За допомогою selector можна вибрати кілька обʼєктів параметрів за їхніми мітками.
  7d47b21efecfd062: 'Щоб охопити всі ресурси виду ParamKind, укажіть selector: {}.'
- 534910784bc248a7: Якщо знайдено кілька параметрів, вирази політики обчислюються з кожним із них, а результати поєднуються логічним І.
io.k8s.api.admissionregistration.v1beta1.Variable:
- d04e2aa937478023: Variable — це визначення змінної, яка використовується для побудови виразів.
  69886e6e81f93530: Змінна визначається як іменований вираз.
io.k8s.api.admissionregistration.v1beta1.Variable/expression:
- 2fecbfcafa73e968: expression — це вираз, результат обчислення якого стане значенням змінної.
  f318e6e69849e288: Цей вираз CEL має доступ до тих самих ідентифікаторів, що й вирази CEL у Validation.
- 3eecef5742724f75: Expression — це вираз, результат обчислення якого стане значенням змінної.
  6897a33370e8a267: Цей вираз CEL має доступ до тих самих ідентифікаторів, що й вирази CEL у Validation.
io.k8s.api.admissionregistration.v1beta1.Variable/name:
- 491a332b70561d90: name — це імʼя змінної. Імʼя має бути допустимим ідентифікатором CEL і бути унікальним серед усіх змінних. В інших виразах до змінної можна звертатися через `variables`. Наприклад, якщо імʼя — "foo", змінна буде доступна як `variables.foo`
- d6218bf0d13e75cb: Name — це імʼя змінної. Імʼя має бути допустимим ідентифікатором CEL і бути унікальним серед усіх змінних. В інших виразах до змінної можна звертатися через `variables`. Наприклад, якщо імʼя — "foo", змінна буде доступна як `variables.foo`
