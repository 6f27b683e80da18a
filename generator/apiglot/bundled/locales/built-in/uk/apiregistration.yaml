# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService:
- 96eeb7f9f1730c2c AAAA37A4A6: Сервер для певної GroupVersion.
  a8321481dfbfa140 d217632c1c122327 A21: Імʼя повинно мати вигляд "version.group".
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService/spec:
- 57111c6ce818aeba A60: Відомості, потрібні для пошуку сервера та взаємодії з ним
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService/status:
- 52a29d92c80c9ae4 A38AAA6: Похідні відомості про сервер API
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition:
- 778f19c02d460e1f AAAA6A29AAAA24: Стан обʼєкта APIService у певний момент
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceCondition/type:
- 76455aad9d2e61c3 A26: Тип умови.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec:
- a709008a61ec836f AAAA6A60: Відомості, потрібні для пошуку сервера та взаємодії з ним.
  94c583290b36bf2b edd508b66f3bc425 A67: Підтримується лише https, хоча перевірку сертифіката можна вимкнути.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/caBundle:
- 9b708fd16d621097 AAA8AAA7AA33AAA25: Набір сертифікатів CA у кодуванні PEM, за яким перевірятиметься сертифікат сервера API.
  9eefe86cc17444d0 efba898a0fadb5a3 A49: Якщо не вказано, використовуються системні довірені кореневі сертифікати сервера API.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/group:
- 73a67df86b41548d A9AAA24: Імʼя групи API, яку обслуговує цей сервер
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/groupPriorityMinimum:
- 4781033c4e89352e A4A7A45: Мінімальний пріоритет, який повинна мати ця група.
  70c13a01968c952f 678c7acb458acdfb A71: Групі з вищим пріоритетом клієнти надають перевагу перед групами з нижчим.
  5208a9f1142e7b30 62ed99ca0655894e A53A4A7A52: Зауважте, що в інших версіях цієї групи може бути вказано ще вищі значення GroupPriorityMinimum, і тоді вся група отримає вищий пріоритет.
  7492aff3c2838b11 6ecce5ca1acc6429 A22A4A7A40: Спочатку групи сортуються за GroupPriorityMinimum, від найбільшого числа до найменшого (20 перед 10).
  3b5938b40cc9f459 1b065eaee2dd1a90 A69: Потім — за іменами обʼєктів в алфавітному порядку (v1.bar перед v1.foo).
  5e5306beb785f4d5 3eb874a8ac048774 14A49A2A2A3A4A27: 'Рекомендовано приблизно такі значення: 18000 для *.k8s.io (крім extensions) і порядку 2000 для платформ PaaS (OpenShift, Deis)'
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/insecureSkipTLSVerify:
- ed43b19cedc2eff2 A7A3AAAA13AAA54: Вимикає перевірку сертифіката TLS під час взаємодії з цим сервером.
  13708a7013ac8ff4 051014d47dff4fa6 A24: Робити це вкрай не рекомендовано.
  4a2e021658d08f74 c4e1bd652aaf3306 A14AAA12: Натомість слід використовувати CABundle.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/service:
- 6fa2259ef97c633d A37AAA6: Посилання на сервіс цього сервера API.
  ca842c53e5eac3ce 337866d9e6c7a091 A22: Сервіс повинен обмінюватися даними через порт 443.
  4b866985ca788d49 943b9cfc8962ac9f A4A37AAA40: Якщо Service дорівнює nil, ця версія групи API обробляється локально на цьому сервері.
  d040b942f2239047 6a0b2a16bb38da24 A60: Виклик буде просто передано на виконання звичайному ланцюжку обробників.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/version:
- 02212124c864c634 A11AAA22: Версія API, яку обслуговує цей сервер.
  788e7e34c81ca6ac 2f154d0c70d5a4c9 A10: Наприклад, "v1"
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec/versionPriority:
- cd1ba3672ec9d9bf A6A32AAA23: Визначає місце цієї версії API серед інших версій її групи.
  e922ba61014de3e6 8ef8b9f905f1d421 A20: Значення має бути більшим за нуль.
  8f04d7de5d1e57cd 5afdab09fe0ae911 A22A6A35: Спочатку версії сортуються за VersionPriority, від найбільшого до найменшого (20 перед 10).
  e5f26cd21c08bc0f 838ed962707cbcbe A54: Оскільки сортуються лише версії однієї групи, число може бути невеликим, імовірно, близько 10 чи кількох десятків.
  76b2b6b259005d39 0b800b471f4513bd A84: Якщо пріоритети версій однакові, порядок у групі визначається за рядком версії.
  1be882981ca1cf03 a618172e1f7eae68 A99: Версії у стилі Kubernetes ("kube-like") стоять перед рештою версій, які впорядковуються лексикографічно.
  82e61fd0ebd2b326 a8a87d2b289c153b A130: Версія у стилі Kubernetes починається з "v" і числа (основна версія), після яких можуть іти рядок "alpha" або "beta" і ще одне число (додаткова версія).
  07ebc108267332a3 67aea9b95c730c4b A20AA14AA85: Такі версії сортуються спочатку за правилом GA > beta > alpha (де GA — це версія без суфікса на кшталт beta чи alpha), потім за основною версією і, нарешті, за додатковою.
  d54ec9cdfdec1591 037250b9ef2d81f9 A64: 'Приклад відсортованого списку версій: v10, v2, v1, v11beta2, v10beta3, v3beta1, v12alpha1, v11alpha2, foo1, foo10.'
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceStatus:
- 08ba8278b7b41447 AAAA6A38AAA6: Похідні відомості про сервер API
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceStatus/conditions:
- dc6e4786935ae7a7 A23A6: Поточний стан сервісу apiService.
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/name:
- 616d847b42b441ec A24: Імʼя сервісу
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/namespace:
- 80786ed0324b86e0 A34: Простір імен сервісу
io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference/port:
- 708cde789d5399c4 A47: Якщо вказано, це порт сервісу, через який доступний вебхук.
  3584c3537b0c6a01 ac921cc1134bc0b4 A32: Стандартно — 443 задля зворотної сумісності.
  fcdb1bd7af9d2942 aaf2e0f89173d9d6 37: '`port` має бути допустимим номером порту (1-65535 включно).'
