# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.rbac.v1.AggregationRule:
- 68f5725120c8fc77: AggregationRule описує, як знайти обʼєкти ClusterRole, які потрібно агрегувати в цей ClusterRole
io.k8s.api.rbac.v1.AggregationRule/clusterRoleSelectors:
- 797f30a9d72f8888: ClusterRoleSelectors містить список селекторів, за якими буде знайдено обʼєкти ClusterRole і створено правила.
  5894c0b3db4b4318: Якщо ClusterRole відповідає будь-якому із селекторів, його дозволи буде додано
io.k8s.api.rbac.v1.ClusterRole:
- f4a9e04e2f5c2627: ClusterRole — це логічна група правил PolicyRule рівня кластера, на яку RoleBinding або ClusterRoleBinding може посилатися як на єдине ціле.
io.k8s.api.rbac.v1.ClusterRole/aggregationRule:
- 5eb14b729f7b8927: AggregationRule — це необовʼязкове поле, яке описує, як формувати Rules для цього обʼєкта ClusterRole.
  016df02eb6da51db: Якщо AggregationRule задано, то полем Rules керує контролер, і він перезапише зміни, внесені безпосередньо до Rules.
io.k8s.api.rbac.v1.ClusterRole/rules:
- ddf54f911dfeb2f3: Rules містить усі правила PolicyRule цього обʼєкта ClusterRole
io.k8s.api.rbac.v1.ClusterRoleBinding:
- 00a4224aba968511: ClusterRoleBinding посилається на обʼєкт ClusterRole, але не містить його.
  cc3227296c618fba: Він може посилатися на ClusterRole у глобальному просторі імен і через Subject додає відомості про те, кого це стосується.
io.k8s.api.rbac.v1.ClusterRoleBinding/roleRef:
- e08659c5e993dafa: RoleRef може посилатися лише на ClusterRole у глобальному просторі імен.
  59fd388b61859f0c: Якщо RoleRef не вдається розвʼязати, авторизатор повинен повернути помилку.
  9c9e4865c0e40318: Це поле незмінне.
io.k8s.api.rbac.v1.ClusterRoleBinding/subjects:
- 71cc24c2c19e61fe: Subjects містить посилання на обʼєкти, до яких застосовується роль.
io.k8s.api.rbac.v1.ClusterRoleBindingList/items:
- 79bdda9b7816706c: Items — це список обʼєктів ClusterRoleBinding
io.k8s.api.rbac.v1.ClusterRoleList/items:
- 1565eff1af204c74: Items — це список обʼєктів ClusterRole
io.k8s.api.rbac.v1.PolicyRule:
- c7b77b88ca7074fe: PolicyRule містить відомості, що описують правило політики, але не містить відомостей про те, до кого або до якого простору імен це правило застосовується.
io.k8s.api.rbac.v1.PolicyRule/apiGroups:
- 6245d84c3d30c4ee: APIGroups — це імʼя APIGroup, що містить ресурси.
  8bda67f6d7a51b5a: Якщо вказано кілька груп API, буде дозволено будь-яку дію, запитану щодо одного з перелічених ресурсів у будь-якій групі API.
  fc856d17bdcb29a2: '"" позначає основну групу API, а "*" — усі групи API.'
io.k8s.api.rbac.v1.PolicyRule/nonResourceURLs:
- bb2bbd0e4479b2b3: NonResourceURLs — це набір часткових URL-адрес, до яких користувач має мати доступ. Символи * дозволено, але лише як повний останній сегмент шляху. Оскільки нересурсні URL не належать до просторів імен, це поле застосовне лише до обʼєктів ClusterRole, на які посилається ClusterRoleBinding. Правила можуть застосовуватися або до ресурсів API (як-от "pods" чи "secrets"), або до нересурсних шляхів URL (як-от "/api"), але не до тих та інших одночасно.
io.k8s.api.rbac.v1.PolicyRule/resourceNames:
- 5beca82223b612c7: ResourceNames — це необовʼязковий список дозволених імен, до яких застосовується правило.
  fd76e2e265b88c75: Порожній набір означає, що дозволено все.
io.k8s.api.rbac.v1.PolicyRule/resources:
- 36356d770f1dcb13: Resources — це список ресурсів, до яких застосовується це правило.
  e4d7dcc70970bec3: '''*'' позначає всі ресурси.'
io.k8s.api.rbac.v1.PolicyRule/verbs:
- fcc686e88f597f3c: Verbs — це список дієслів, що застосовуються до ВСІХ ResourceKinds, які містить це правило.
  172c3ce0f07ae628: '''*'' позначає всі дієслова.'
io.k8s.api.rbac.v1.Role:
- 6c4ec104799639dc: Role — це логічна група правил PolicyRule у просторі імен, на яку RoleBinding може посилатися як на єдине ціле.
io.k8s.api.rbac.v1.Role/rules:
- c781121cc343e33e: Rules містить усі правила PolicyRule цього обʼєкта Role
io.k8s.api.rbac.v1.RoleBinding:
- e15928de6335cac7: RoleBinding посилається на роль, але не містить її.
  c8e11d4ee0670490: Він може посилатися на Role у тому самому просторі імен або на ClusterRole у глобальному просторі імен.
  bd04cf9785c2e984: Відомості про те, кого це стосується, він додає через Subjects, а відомості про простір імен визначаються тим, у якому просторі імен він існує.
  316a567c3117f44d: Обʼєкти RoleBinding у певному просторі імен діють лише в цьому просторі імен.
io.k8s.api.rbac.v1.RoleBinding/roleRef:
- 4930b720e8b9909b: RoleRef може посилатися на Role у поточному просторі імен або на ClusterRole у глобальному просторі імен.
  b9a0cd890aefd72f: Якщо RoleRef не вдається розвʼязати, авторизатор повинен повернути помилку.
  812ba6deb960d155: Це поле незмінне.
io.k8s.api.rbac.v1.RoleBindingList/items:
- 2cb38a5a4a50b697: Items — це список обʼєктів RoleBinding
io.k8s.api.rbac.v1.RoleList/items:
- c0ee77d652cda643: Items — це список обʼєктів Role
io.k8s.api.rbac.v1.RoleRef:
- 64d7997877ac8e98: RoleRef містить відомості, що вказують на використовувану роль
io.k8s.api.rbac.v1.RoleRef/apiGroup:
- 63c837f52aaa2eb2: APIGroup — це група ресурсу, на який указує посилання
io.k8s.api.rbac.v1.Subject:
- 12b6642d49491189: Subject містить посилання на обʼєкт або ідентичності користувачів, до яких застосовується привʼязка ролі.
  3876e1b05d3f409d: Він може містити або пряме посилання на обʼєкт API, або значення для того, що не є обʼєктом, як-от імена користувачів і груп.
io.k8s.api.rbac.v1.Subject/apiGroup:
- b69b456278ec2d0e: APIGroup містить групу API субʼєкта, на який указує посилання.
  c49613f587de9479: Для субʼєктів ServiceAccount стандартно — "".
  284a73fc47b99d98: Для субʼєктів User і Group стандартно — "rbac.authorization.k8s.io".
io.k8s.api.rbac.v1.Subject/kind:
- 8c7876264a9155f3: Вид обʼєкта, на який указує посилання.
  2320e56cc9097f90: Ця група API визначає значення "User", "Group" і "ServiceAccount".
  781ec17f857c0198: Якщо авторизатор не розпізнає значення виду, він має повідомити про помилку.
io.k8s.api.rbac.v1.Subject/name:
- 79cc24e68e817494: Імʼя обʼєкта, на який указує посилання.
io.k8s.api.rbac.v1.Subject/namespace:
- 2842dbcdb6cca1cb: Простір імен обʼєкта, на який указує посилання.
  5b7a31addd3b6ef5: Якщо вид обʼєкта не належить до простору імен, як-от "User" або "Group", а це значення не порожнє, авторизатор має повідомити про помилку.
