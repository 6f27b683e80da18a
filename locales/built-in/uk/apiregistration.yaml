# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService:
- 59bddbc80b63a43b: APIService представляє сервер для певної GroupVersion.
  0efe0403ec579276: Імʼя повинно мати вигляд "version.group".
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService/spec:
- 8d451b41184d67da: Spec містить інформацію, потрібну, щоб знайти сервер і взаємодіяти з ним
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService/status:
- 90f51cd97af64a15: Status містить похідну інформацію про сервер API
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition:
- 1fa11e058f902065: APIServiceCondition описує стан APIService у певний момент
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition/status:
- c1e5685e1784d865: Status — це значення стану.
  63832ea321911091: Може бути True, False, Unknown.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition/type:
- 64f56196db811698: Type — це тип стану.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec:
- 6890b661d13aae28: APIServiceSpec містить інформацію, потрібну, щоб знайти сервер і взаємодіяти з ним.
  8c195c3edd29bc17: Підтримується лише https, хоча перевірку сертифіката можна вимкнути.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/caBundle:
- 534334d21351788f: CABundle — це набір сертифікатів CA в кодуванні PEM, який використовуватиметься для перевірки серверного сертифіката сервера API.
  c2a1fa47cccf2fcf: Якщо не вказано, використовуються системні довірені кореневі сертифікати на сервері API.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/group:
- 3d350de45ff03b60: Group — це імʼя групи API, яку обслуговує цей сервер
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/groupPriorityMinimum:
- d1f77997f9ffa954: GroupPriorityMinimum — це мінімальний пріоритет, який має мати ця група.
  8fd48cf3b5516431: Вищий пріоритет означає, що клієнти віддають цій групі перевагу перед групами з нижчим пріоритетом.
  96bdeb99ac9e18a5: Зауважте, що інші версії цієї групи можуть указувати ще вищі значення GroupPriorityMinimum, і тоді вся група отримає вищий пріоритет.
  1434b875e733548b: Первинне сортування виконується за GroupPriorityMinimum, від найбільшого числа до найменшого (20 перед 10).
  b8ea476fda5ea72b: Вторинне сортування виконується за алфавітним порівнянням імен обʼєктів (v1.bar перед v1.foo).
  165963a6a57c738a: 'Рекомендуємо приблизно таке: для *.k8s.io (крім extensions) — 18000, а для платформ PaaS (OpenShift, Deis) рекомендовано значення в діапазоні 2000-х'
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/insecureSkipTLSVerify:
- 68db95bfc496c674: InsecureSkipTLSVerify вимикає перевірку сертифіката TLS під час взаємодії з цим сервером.
  320a683376ba210e: Робити це вкрай не рекомендовано.
  940f3ef26446ce19: Натомість слід використовувати CABundle.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/service:
- e3c1d928eafc86aa: Service — це посилання на сервіс цього сервера API.
  d64b5644d665d319: Він повинен обмінюватися даними через порт 443.
  0dbe281b25561ba9: Якщо Service дорівнює nil, це означає, що ця версія групи API обробляється локально на цьому сервері.
  2cc79570410b2bf0: Виклик буде просто передано на виконання звичайному ланцюжку обробників.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/version:
- cc7f5cb9128fe32e: Version — це версія API, яку обслуговує цей сервер.
  0cef8fdd6ece4863: Наприклад, "v1"
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/versionPriority:
- 337569318199fa09: VersionPriority визначає порядок цієї версії API в межах її групи.
  d4f22300a9f33103: Має бути більшим за нуль.
  8f4169eabf179ed0: Первинне сортування виконується за VersionPriority, від найбільшого до найменшого (20 перед 10).
  0a6a7cc9618aaea6: Оскільки воно відбувається в межах групи, число може бути невеликим, імовірно, порядку 10.
  061134e62cb8cf5f: Якщо пріоритети версій однакові, порядок у групі обчислюватиметься за рядком версії.
  50b0f1d53c571ac3: Якщо рядок версії має стиль Kubernetes ("kube-like"), під час сортування він стоятиме вище за рядки версій не в стилі "kube-like", які впорядковуються лексикографічно.
  5ec1f80e8d614e43: Версії в стилі "Kube-like" починаються з "v", далі йде число (основна версія), а потім, необовʼязково, рядок "alpha" або "beta" і ще одне число (додаткова версія).
  ffdf8532d14fead3: Вони сортуються спочатку за правилом GA > beta > alpha (де GA — це версія без суфікса на кшталт beta чи alpha), а потім порівнянням основної версії й далі — додаткової.
  d8f043b9a86367b2: 'Приклад відсортованого списку версій: v10, v2, v1, v11beta2, v10beta3, v3beta1, v12alpha1, v11alpha2, foo1, foo10.'
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceStatus:
- 05589ef6a6e70768: APIServiceStatus містить похідну інформацію про сервер API
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceStatus/conditions:
- 786b9f8641caa2a7: Поточний стан сервісу apiService.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/name:
- 775120fbd44bb697: Name — це імʼя сервісу
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/namespace:
- 487d7b5fb143049f: Namespace — це простір імен сервісу
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/port:
- 262e03a31d65637c: Якщо вказано — порт сервісу, на якому розміщено вебхук.
  114fce0d97a4d502: Стандартно — 443 задля зворотної сумісності.
  eb9cd7ecd22f0fbc: '`port` має бути допустимим номером порту (1-65535 включно).'
