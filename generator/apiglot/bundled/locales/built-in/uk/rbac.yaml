# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.rbac.v1.AggregationRule:
- c98689b84b17fc06 A10A23A6A22A6A3: Описує, як знайти обʼєкти ClusterRole, які потрібно агрегувати в цей ClusterRole.
io.k8s.api.rbac.v1.AggregationRule/clusterRoleSelectors:
- 0cf964dbda293c12 A6A3A50A6A21: Список селекторів, за якими буде знайдено обʼєкти ClusterRole і створено правила.
  0c4c3ad18412d96a 463b865c8cf57171 A30A6A26: Якщо ClusterRole відповідає хоча б одному із селекторів, його дозволи буде додано.
io.k8s.api.rbac.v1.ClusterRole:
- f87923ef83e7b195 A6A35A5A33A3A8A6A3A6: Логічна група правил PolicyRule, яка діє на рівні кластера й на яку RoleBinding або ClusterRoleBinding може посилатися як на єдине ціле.
io.k8s.api.rbac.v1.ClusterRole/aggregationRule:
- e056dc47d8fe9655 A10A46A11A6A3: 'Необовʼязкове поле: описує, як формувати Rules для цього обʼєкта ClusterRole.'
  a47cd1caf3f5f891 eadee0a6009cc144 A1A10A15A42A32: Якщо AggregationRule задано, полем Rules керує контролер, і він перезапише зміни, внесені безпосередньо до Rules.
io.k8s.api.rbac.v1.ClusterRole/rules:
- 52086c088d8bea06 A15A5A11A6A3: Усі правила PolicyRule цього обʼєкта ClusterRole.
io.k8s.api.rbac.v1.ClusterRoleBinding:
- 26b6f57f9257775e A6A3A17A6A18: Посилається на обʼєкт ClusterRole, але не містить його.
  2380b0cc5898f5ca ba69e5cd8658d69a A14A6A47A6: Може посилатися на ClusterRole у глобальному просторі імен і через Subject визначає, кому надано роль.
io.k8s.api.rbac.v1.ClusterRoleBinding/roleRef:
- 18755562c5755f99 A3A19A6A23: Може посилатися лише на ClusterRole у глобальному просторі імен.
  f1d83709b1061def 85d4e9b3f56a6cf5 A4A3A21A26: Якщо обʼєкт за посиланням RoleRef знайти не вдається, авторизатор повинен повернути помилку.
  0ab5e1ab98d85e28 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.rbac.v1.ClusterRoleBinding/subjects:
- 75a86a2093f222e6 A50: Посилання на обʼєкти, до яких застосовується роль.
io.k8s.api.rbac.v1.ClusterRoleBindingList/items:
- 3e1b64ce1e828b6c A13A6A3A7: Список обʼєктів ClusterRoleBinding.
io.k8s.api.rbac.v1.ClusterRoleList/items:
- 0cf053d98273d0d2 A13A6A4: Список обʼєктів ClusterRole.
io.k8s.api.rbac.v1.PolicyRule:
- 78dae84155704370 A5A127: Описує правило політики, але не вказує, до кого чи до якого простору імен воно застосовується.
io.k8s.api.rbac.v1.PolicyRule/apiGroups:
- 371680ad0fc5faa5 AAAA19AAAA28: Імʼя групи API (APIGroup), що містить ресурси.
  9334a50bce5ac3bc c4815815718e3a2e A9AAA75AAA18: Якщо вказано кілька груп API, буде дозволено будь-яку запитану дію з переліченими ресурсами в будь-якій із цих груп.
  225dc31cb636f368 d80fcc0563609e84 17AAA21AAA6: '"" позначає основну групу API, а "*" — усі групи API.'
io.k8s.api.rbac.v1.PolicyRule/nonResourceURLs:
- 9cce744765bfc129 A2A7AAA92A15AAA45A6A19A6A3A6A20AAA41AAA24: Набір часткових URL-адрес, до яких користувачу слід надати доступ. Символи * дозволено, але лише як повний останній сегмент шляху. Оскільки нересурсні URL не належать до просторів імен, це поле застосовне лише до обʼєктів ClusterRole, на які посилається ClusterRoleBinding. Правила можуть застосовуватися або до ресурсів API (як-от "pods" чи "secrets"), або до нересурсних шляхів URL (як-от "/api"), але не до тих і тих одночасно.
io.k8s.api.rbac.v1.PolicyRule/resources:
- dd786214def30e84 A43: Список ресурсів, до яких застосовується це правило.
  16a423bca7fb4585 930b5c339180ffae 22: '''*'' позначає всі ресурси.'
io.k8s.api.rbac.v1.PolicyRule/verbs:
- 1566c80943c56481 A13A15AAA3A7A23: Список дієслів, що застосовуються до ВСІХ ResourceKinds, які містить це правило.
  7d9f08f168f6d31e 2435e18a93fcf28e 18: '''*'' позначає всі дієслова.'
io.k8s.api.rbac.v1.Role:
- 1411371bdb115b3d A33A5A33A3A6: Логічна група правил PolicyRule, яка діє на рівні простору імен і на яку RoleBinding може посилатися як на єдине ціле.
io.k8s.api.rbac.v1.Role/rules:
- 2cf1aaba1dcd1d23 A15A5A11A3: Усі правила PolicyRule цього обʼєкта Role.
io.k8s.api.rbac.v1.RoleBinding:
- 56f85f3f5238ed12 A3A40: Посилається на роль, але не містить її.
  3aebf5773296c03d 512c12390b0fa004 A14A24A6A23: Може посилатися на Role у тому самому просторі імен або на ClusterRole у глобальному просторі імен.
  f4f53c842ff6359a 922f4443eb877636 A22A56: Поле Subjects визначає, кому надано роль, а простір імен обʼєкта — де саме.
  cb5ba70192d2d704 ae872c5f54b86e83 A3A53: Обʼєкти RoleBinding діють лише у своєму просторі імен.
io.k8s.api.rbac.v1.RoleBinding/roleRef:
- 1465e37fa2aa2da8 A3A15A27A6A23: Може посилатися на Role у поточному просторі імен або на ClusterRole у глобальному просторі імен.
  803d1d26b4bd1c29 85d4e9b3f56a6cf5 A4A3A21A26: Якщо обʼєкт за посиланням RoleRef знайти не вдається, авторизатор повинен повернути помилку.
  39b8de8446cd29a5 b42f8eab4ad6d16b A19: Це поле незмінне.
io.k8s.api.rbac.v1.RoleBindingList/items:
- 44f3a55996a428ec A13A3A7: Список обʼєктів RoleBinding.
io.k8s.api.rbac.v1.RoleList/items:
- e2bb7960f7e6693e A13A4: Список обʼєктів Role.
io.k8s.api.rbac.v1.RoleRef:
- 4daf04f63df290cb A3A49: Відомості про те, яка роль використовується.
io.k8s.api.rbac.v1.RoleRef/apiGroup:
- d9f2a21e04d5efe4 AAAA43: Група ресурсу, на який вказує посилання.
io.k8s.api.rbac.v1.Subject:
- e3e83035b2ea3025 A72: Посилання на обʼєкт або на користувачів, яких стосується привʼязка ролі.
  d5e6e0cb07c2c80b c9961d8ed663aa02 A23AAA59: Може містити або пряме посилання на обʼєкт API, або значення для сутностей, що не є обʼєктами, як-от імена користувачів і груп.
io.k8s.api.rbac.v1.Subject/apiGroup:
- abc3847ba0f00502 AAAA12AAA27: Група API субʼєкта, на який вказує посилання.
  37b8ac8a9799b35c dce35049613d92fb A12A6A14: Для субʼєктів ServiceAccount стандартно — "".
  c1a070fd77c6335c 3082bc0d359ee8be A33A6A12: Для субʼєктів User і Group стандартно — "rbac.authorization.k8s.io".
io.k8s.api.rbac.v1.Subject/kind:
- 96892c7e6aed1d63 A26: Вид обʼєкта, на який вказує посилання.
  93aabc4e7a7cb9a6 580609db78f3181f A18AAA8A3A7A6A6: Ця група API визначає значення "User", "Group" і "ServiceAccount".
  17ee08e5ad336120 9391cb412804f099 A4A41A28: Якщо авторизатор не розпізнає значення виду, він має повідомити про помилку.
io.k8s.api.rbac.v1.Subject/name:
- 3a7ac4924a68e797 A29: Імʼя обʼєкта, на який вказує посилання.
io.k8s.api.rbac.v1.Subject/namespace:
- aeab9f732891e4b1 A29: Простір імен обʼєкта, на який вказує посилання.
  ffb9225bb473f017 6d1919d422af9ddf A34A5A29A28: Якщо обʼєкти цього виду (як-от "User" або "Group") не належать до жодного простору імен, а це значення не порожнє, авторизатор має повідомити про помилку.
