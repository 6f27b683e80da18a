# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler:
- 99ba74a3870fd74b 39: Конфігурація горизонтального автомасштабувальника подів.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler/spec:
- 015d88e09dc831b7 35: Поведінка автомасштабувальника.
  9b78741d49033c25 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerList:
- b7b147dfbeca4f71 36: Список горизонтальних автомасштабувальників подів.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec:
- ba568f4252c5a66b 39: Специфікація горизонтального автомасштабувальника подів.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/maxReplicas:
- 1450744a900e6da3 3A86A2A7: Верхній ліміт кількості подів, яку може задати автомасштабувальник; не може бути меншим за MinReplicas.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/scaleTargetRef:
- 22e52133a6d14bbe 128A15: Посилання на ресурс, що масштабується; через його підресурс Scale горизонтальний автомасштабувальник подів дізнаватиметься про поточне споживання ресурсів і задаватиме бажану кількість подів.
- a462f4a6e554851d 5A5A135A15: Посилання на ресурс, що масштабується; через його підресурс Scale горизонтальний автомасштабувальник подів дізнаватиметься про поточне споживання ресурсів і задаватиме бажану кількість подів.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec/targetCPUUtilizationPercentage:
- 7984e2cae3485657 6AAAA10A27AAA46AAA65: Цільовий середній рівень використання CPU для всіх подів (у відсотках від запитаного обсягу CPU); якщо не вказано, використовується стандартна політика автомасштабування.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus:
- 8112b58ed1c1bfb5 39: Поточний статус горизонтального автомасштабувальника подів
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/currentCPUUtilizationPercentage:
- 74d8685389fd8a87 7AAAA10A28AAA57AAA47AAA: Поточний середній рівень використання CPU для всіх подів у відсотках від запитаного обсягу CPU; наприклад, 70 означає, що зараз под у середньому використовує 70% запитаного обсягу CPU.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/currentReplicas:
- 27f2c8a7a05f4c9d 7A64: Поточна кількість реплік подів, якими керує цей автомасштабувальник.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/desiredReplicas:
- feaa2f0752b0674d 7A64: Бажана кількість реплік подів, якими керує цей автомасштабувальник.
io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus/lastScaleTime:
- 99aa7223f67ae9bc 4A4A19A9A2A90: Час, коли HorizontalPodAutoscaler востаннє змінював кількість подів; за ним автомасштабувальник регулює частоту таких змін.
io.k8s.api.autoscaling.v1.Scale:
- f27ba1a67f5558bc A41: Запит на масштабування ресурсу.
io.k8s.api.autoscaling.v1.Scale/spec:
- 4fec0fcbf6cc8e28 32: Визначає поведінку масштабування.
  74428f8691ff8179 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v1.Scale/status:
- c516ec7306b16029 34: Поточний статус масштабування.
  ef39d32b82ff045f 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
  0dc58835a0666ac8 4fed3970dcc0d31d A7: Лише для читання.
io.k8s.api.autoscaling.v1.ScaleSpec:
- c5b77fca45285bc8 A4A44: Атрибути підресурсу scale.
io.k8s.api.autoscaling.v1.ScaleSpec/replicas:
- 5f9bdc6027fff46e 55: Бажана кількість екземплярів обʼєкта, що масштабується.
io.k8s.api.autoscaling.v1.ScaleStatus:
- 65b1e3b4609c7ee7 A4A50: Поточний статус підресурсу scale.
io.k8s.api.autoscaling.v1.ScaleStatus/replicas:
- 47df5db3c2e2d6f0 61: Фактична кількість виявлених екземплярів обʼєкта, що масштабується.
io.k8s.api.autoscaling.v1.ScaleStatus/selector:
- b1e34b5e29e518d0 62: Запит за мітками для вибору подів, кількість яких має відповідати кількості реплік.
  73c3711a43504933 0cc5f49244f44a42 A76: Це те саме, що й селектор міток, але у форматі рядка, щоб клієнтам не доводилося аналізувати його структуру.
  af74b5e22874e56b d6f79fffa24b928b A50: Рядок матиме той самий синтаксис, що й параметр запиту.
  f64cb5b651f4f5d0 01aa2c5916eb45f4 A87: 'Докладніше про селектори міток: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/'
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource:
- a11fc574ae75a67a A8A7A5A48A81AAA8: Вказує, як масштабувати за метрикою ресурсу, яку розпізнає Kubernetes і яка описує кожен под поточного масштабованого обʼєкта (ідеться про ресурси, які вказують у запитах і лімітах, як-от CPU чи памʼять).
  928c248eab2de368 ee09641cf0548fad A60: Значення буде усереднено перед порівнянням із цільовим.
  e2bb43234fc06227 ef79f034c094acd3 A22A97: Такі метрики вбудовано в Kubernetes; вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик подів із джерела "pods".
  cb3d7ac9afa25f9a b08914fdd367cdf2 A27: Слід задавати лише один тип "target".
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/container:
- 77d7c9f0ae5d8774 59: Імʼя контейнера в подах масштабованого обʼєкта
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/name:
- 971db53e8bb9c845 36: Імʼя відповідного ресурсу.
io.k8s.api.autoscaling.v2.ContainerResourceMetricSource/target:
- 679d3a45ec65e216 46: Цільове значення цієї метрики
io.k8s.api.autoscaling.v2.ContainerResourceMetricStatus:
- c028a78e1b42a9db A8A7A5A53A99AAA8: Поточне значення метрики ресурсу, яку розпізнає Kubernetes і яка описує один контейнер у кожному поді поточного масштабованого обʼєкта (ідеться про ресурси, які вказують у запитах і лімітах, як-от CPU чи памʼять).
  973daa3e05b1790e ef79f034c094acd3 A22A97: Такі метрики вбудовано в Kubernetes; вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик подів із джерела "pods".
io.k8s.api.autoscaling.v2.ContainerResourceMetricStatus/current:
- ab5a3aa666bd3265 47: Поточне значення цієї метрики
io.k8s.api.autoscaling.v2.CrossVersionObjectReference:
- 412defd54caf945d A4A6A5A68: Містить достатньо відомостей, щоб ідентифікувати ресурс, на який вказує посилання.
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/apiVersion:
- 837d458ab00c7380 3A11AAA20: Версія API обʼєкта, на який вказує посилання
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/kind:
- 0d4059146ce570aa 26A86: 'Вид обʼєкта, на який вказує посилання. Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
io.k8s.api.autoscaling.v2.CrossVersionObjectReference/name:
- a45f30f6b540471a 26A72: 'Імʼя обʼєкта, на який вказує посилання. Докладніше: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
io.k8s.api.autoscaling.v2.ExternalMetricSource:
- 12dff571cf7d84e4 A7A5A53A63AAA39: Вказує, як масштабувати за метрикою, не повʼязаною з жодним обʼєктом Kubernetes (наприклад, за довжиною черги в хмарному сервісі обміну повідомленнями або за QPS балансувальника навантаження, що працює поза кластером).
io.k8s.api.autoscaling.v2.ExternalMetricSource/metric:
- 5b4bbe698a777036 48: Визначає цільову метрику за імʼям і селектором
io.k8s.api.autoscaling.v2.ExternalMetricStatus:
- 7c25a0abad431204 A7A5A64A15: Поточне значення глобальної метрики, не повʼязаної з жодним обʼєктом Kubernetes.
io.k8s.api.autoscaling.v2.HPAScalingPolicy:
- fb5eeefab9d2d84f AAAA6A62: Окрема політика, якої потрібно дотримуватися протягом заданого проміжку часу до поточного моменту.
io.k8s.api.autoscaling.v2.HPAScalingPolicy/periodSeconds:
- 6c6f1f76b293d182 6A61: Проміжок часу, протягом якого слід дотримуватися політики.
  44d5f6b79fd5620f 0a63c19f54b8009a A5A50: Значення PeriodSeconds має бути більшим за нуль і не більшим за 1800 (30 хв).
io.k8s.api.autoscaling.v2.HPAScalingPolicy/type:
- 17bed5b46f3da84a 35: Задає політику масштабування.
io.k8s.api.autoscaling.v2.HPAScalingPolicy/value:
- 0ae572433eb7c99b 57: Величина зміни, яку дозволяє політика.
  f80e284f27ce592b a87e64efb6e84e1a A22: Вона має бути більшою за нуль
io.k8s.api.autoscaling.v2.HPAScalingRules:
- e85327c8f6e96fa8 AAAA6A57A5A35: Налаштовує масштабування в одному напрямку за допомогою правил політики масштабування й допустимого відхилення метрик, яке можна змінювати.
- 87400b7f588b736a A6A5A30A6A24AAA: Правила політики масштабування застосовуються після того, як за метриками HPA обчислено DesiredReplicas.
  a4b956b9ebbfb6d7 ca0124219f883ebe A56: Задавши в них політики масштабування, можна обмежити його швидкість.
  3cf48dfdba045664 656b0a13496b502f A152: 'Задавши вікно стабілізації, можна запобігти частим коливанням: тоді кількість реплік не змінюється миттєво — натомість вибирається найбезпечніше значення в межах цього вікна.'
- b6b7c671569c33a7 AAAA6A47: Налаштовує масштабування в одному напрямку.
  9ffa841a1a1ab3ea a0411e352444ae41 A4A30A6A24AAA: Ці правила застосовуються після того, як за метриками HPA обчислено DesiredReplicas.
  bb635caf3cc64226 ca0124219f883ebe A56: Задавши в них політики масштабування, можна обмежити його швидкість.
  1d3ac9c209021375 656b0a13496b502f A152: 'Задавши вікно стабілізації, можна запобігти частим коливанням: тоді кількість реплік не змінюється миттєво — натомість вибирається найбезпечніше значення в межах цього вікна.'
- 88897c686f282603 A89: Допустиме відхилення застосовується до значень метрик і запобігає надто поспішному масштабуванню через їхні незначні коливання.
  492a75d57467006d 025cc8da63516d76 A39AAAA11A30: '(Зауважте: щоб задати допустиме відхилення, потрібно ввімкнути функціональну можливість HPAConfigurableTolerance, яка перебуває на стадії бета-версії.)'
- 88897c686f282603 A89: Допустиме відхилення застосовується до значень метрик і запобігає надто поспішному масштабуванню через їхні незначні коливання.
  1415dd30697c88c6 ee4342751bf75e3f A48AAAA11A19: '(Зауважте: щоб задати допустиме відхилення, потрібно ввімкнути функціональну можливість HPAConfigurableTolerance, яка перебуває на стадії альфа-версії.)'
- 88897c686f282603 A89: Допустиме відхилення застосовується до значень метрик і запобігає надто поспішному масштабуванню через їхні незначні коливання.
io.k8s.api.autoscaling.v2.HPAScalingRules/policies:
- 5ffff5af8c9bbe64 67: Список політик, які можна застосовувати під час масштабування.
  7bbd2703760e4604 3091db9f1da2bc08 A26: 'Якщо не задано, використовуються стандартні значення:'
- 5ffff5af8c9bbe64 67: Список політик, які можна застосовувати під час масштабування.
  4423026354f91fb8 095846fbf2ae6de7 A42AAAA6A28: Потрібно вказати принаймні одну політику, інакше правила HPAScalingRules буде відкинуто як недопустимі
- 5d3af91acacbf345 A71: 'Для збільшення кількості реплік: за 15 с дозволено подвоїти кількість подів або додати 4 поди.'
- 1bab614f8feaa1bb A44: 'Для зменшення кількості реплік: за 15 с дозволено вилучити всі поди.'
io.k8s.api.autoscaling.v2.HPAScalingRules/selectPolicy:
- 22a9e655f586e566 6A43: Визначає, яку політику слід використовувати.
  d69e03c78b6285c3 017cde434a37b8e9 A22A8: Якщо не задано, використовується стандартне значення Max.
io.k8s.api.autoscaling.v2.HPAScalingRules/stabilizationWindowSeconds:
- f8f8b5bb784f314d 13A5A98: Період у секундах, за який слід враховувати попередні рекомендації під час збільшення або зменшення кількості реплік.
  d3617fcae080da1c a6c95fddd8118b5c A12A5A63: Значення StabilizationWindowSeconds має бути не меншим за нуль і не більшим за 3600 (одна година).
  f14fc72862da0418 3091db9f1da2bc08 A26: 'Якщо не задано, використовуються стандартні значення:'
- d37b1639bf6a8dd1 A32: 'Для збільшення кількості реплік: 0 (тобто стабілізація не виконується).'
- 9a360544cdd945d0 A48: 'Для зменшення кількості реплік: 300 (тобто вікно стабілізації триває 300 секунд).'
io.k8s.api.autoscaling.v2.HPAScalingRules/tolerance:
- 434b6ab7a83f2173 130: Допустиме відносне відхилення поточного значення метрики від бажаного, у межах якого бажана кількість реплік не оновлюється (наприклад, 0.01 для 1%).
  57184a5cf2f28a2e 76707583836bed48 A29: Має бути не меншим за нуль.
  5151aa087055f6a0 a06b27af213d0731 A55: Якщо не задано, застосовується допустиме відхилення для всього кластера (стандартно 10%).
- fa4b43daea29b9b4 A64A106A10A1: Наприклад, якщо цільове споживання памʼяті становить 100Mi, а допустиме відхилення — 5% для зменшення кількості реплік і 1% для збільшення, масштабування спрацює, коли фактичне споживання впаде нижче за 95Mi або перевищить 101Mi.
- 98f01f4218d5dcc0 A30AAAA11A30: Це бета-поле, яке потребує ввімкненої функціональної можливості HPAConfigurableTolerance.
- 58f1bb9bdf86ab91 A39AAAA11A19: Це альфа-поле, яке потребує ввімкненої функціональної можливості HPAConfigurableTolerance.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler:
- b18c1b9dc8250b25 A9A2A164: Конфігурація горизонтального автомасштабувальника подів, який на основі вказаних метрик автоматично керує кількістю реплік будь-якого ресурсу, що реалізує підресурс scale.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler/spec:
- 84a9768a3b0b2e36 52: Специфікація поведінки автомасштабувальника.
  d17bee13ef6161bb 3f352d57887df2f4 A89: 'Докладніше: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec-and-status.'
io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler/status:
- 986f4da391dc8ae7 47: Поточні відомості про автомасштабувальник.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior:
- 221404445c5c8cea A9A2A9A52A4A18A9A21: Визначає, як збільшувати та зменшувати кількість реплік цільового ресурсу (поля scaleUp і scaleDown відповідно).
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior/scaleDown:
- ec73a687862bc24d 5A28A3: Політика зменшення кількості реплік.
  ba90ac5ab784294b ec89776ba3ef58d5 A47A86: Якщо не задано, стандартно дозволено зменшувати кількість подів до minReplicas із вікном стабілізації 300 секунд (тобто використовується найбільше рекомендоване значення за останні 300 с).
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior/scaleUp:
- 4f0f5899c9f46b41 5A26A1: Політика збільшення кількості реплік.
  2945b34e1746ea54 d937a908f3c987d0 A35: 'Якщо не задано, стандартно діє більше з двох значень:'
- 7563563e4f08b3e4 32: збільшення не більше ніж на 4 поди за 60 секунд
- 6f7580747ad2c18b 31: подвоєння кількості подів за 60 секунд
- 6bd58de86d9e528e A20: Стабілізація не використовується.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/lastTransitionTime:
- 124313fe684c2ace 4A9A62: Час останньої зміни статусу умови.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/message:
- f17863af5d47a676 69: Зрозуміле людині пояснення з подробицями про зміну статусу
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/reason:
- 831e1b9fbc3881f4 47: Причина останньої зміни статусу умови.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/status:
- 2a70e2b2ce46fea0 31A3A4A6: Статус умови (True, False, Unknown)
- e288fb68eb42654d 44A3A4A6: 'Статус умови; має бути одним зі значень: True, False, Unknown'
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerCondition/type:
- 872749f023886a26 32: Описує поточну умову
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerList:
- 1a9f80e1abffaf3c A9A2A9A42: Список горизонтальних автомасштабувальників подів.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerList/items:
- ebd8771e249e918d 46: Список горизонтальних автомасштабувальників подів.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec:
- 004967a199f94423 A9A2A9A40A9A2A9: Бажана поведінка обʼєкта HorizontalPodAutoscaler.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/behavior:
- 0956524963c26d70 53A4A18A9A21: Визначає, як збільшувати та зменшувати кількість реплік цільового ресурсу (поля scaleUp і scaleDown відповідно).
  ed69001b2746a4c3 dc0ad64cadd918e9 A17AAAA6A33: Якщо не задано, в обох випадках використовуються стандартні правила HPAScalingRules.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/maxReplicas:
- 5b7275f0a7913724 3A74: Верхня межа, до якої автомасштабувальник може збільшувати кількість реплік.
  97e938a8d2ddeb2e e932ecc5ea485fc4 A20A7: Вона не може бути меншою за minReplicas.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/metrics:
- f1975f8201cb820d 126: Специфікації, за якими обчислюється бажана кількість реплік (береться найбільший результат серед усіх метрик).
  d6ff7d2207fe10ba 9964e7fe62dce847 A115: Бажана кількість реплік дорівнює відношенню цільового значення до поточного, помноженому на поточну кількість подів.
  6e6952334c342f7e e139ebd84dc4cf3b A62: Отже, значення метрик повинні зменшуватися зі збільшенням кількості подів, і навпаки.
  2a5282d1acb937d3 641e4fb778c3b160 A85: Докладніше про те, як мають змінюватися метрики кожного типу, — в описах окремих типів джерел метрик.
  f093549db9a69f26 e730ba4c6534496d A41AAA11: Якщо не задано, стандартною метрикою буде середній рівень використання CPU, що дорівнює 80%.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/minReplicas:
- 546e149c3fce3869 3A76: Нижня межа, до якої автомасштабувальник може зменшувати кількість реплік.
  38d21f5f0b789fda 2f6ffdfd321fc7a6 A14: Стандартно — 1 под.
  f84045803893926f 842af72ae9bc69e6 3A41AAAA4A1A25A7A25: minReplicas може дорівнювати 0, якщо ввімкнено функціональну можливість HPAScaleToZero (альфа-версія) і налаштовано принаймні одну метрику Object або External.
  752e42166da652ca f1611237bc5fc788 A54: Масштабування активне, доки доступне значення принаймні однієї метрики.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec/scaleTargetRef:
- 9aa2b7d56416dbcb 5A5A123: Вказує на цільовий ресурс масштабування; за ним визначаються поди, для яких слід збирати метрики, і саме в ньому змінюється кількість реплік.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus:
- b143d7d5ed47b523 A9A2A9A56: Поточний статус горизонтального автомасштабувальника подів.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/conditions:
- c1c000f14b34f4b5 116: Умови, за яких цей автомасштабувальник може масштабувати цільовий ресурс, і відомості про те, чи їх виконано.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/currentMetrics:
- f68463b3aff46e21 7A56: Останній зчитаний стан метрик, які використовує цей автомасштабувальник.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/currentReplicas:
- 7329d8bc6c18eb73 7A86: Поточна кількість реплік подів під керуванням цього автомасштабувальника, яку він зафіксував востаннє.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/desiredReplicas:
- f099e85c7f787b2a 7A95: Бажана кількість реплік подів під керуванням цього автомасштабувальника, яку він обчислив востаннє.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/lastScaleTime:
- d33074a62b055cf8 4A4A19A9A2A90: Час, коли HorizontalPodAutoscaler востаннє змінював кількість подів; за ним автомасштабувальник регулює частоту таких змін.
io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerStatus/observedGeneration:
- 9069d1a6a541afbc 8A58: Останнє покоління, яке зафіксував цей автомасштабувальник.
io.k8s.api.autoscaling.v2.MetricIdentifier:
- 649e8913dfe8291d A5A54: Імʼя метрики та, за потреби, її селектор
io.k8s.api.autoscaling.v2.MetricIdentifier/name:
- 89f1ada0064a3ca5 29: Імʼя цієї метрики
io.k8s.api.autoscaling.v2.MetricIdentifier/selector:
- e8416ee48459e7d2 81A86A21A28: Стандартний селектор міток Kubernetes для цієї метрики, записаний рядком. Якщо його задано, він передається серверу метрик як додатковий параметр, щоб точніше окреслити набір метрик. Якщо не задано, для збирання метрик використовуватиметься лише metricName.
io.k8s.api.autoscaling.v2.MetricSpec:
- 09291940e0d6b4ae A5A91: Визначає, як масштабувати за однією метрикою (одночасно слід задавати лише `type` і ще одне відповідне йому поле).
io.k8s.api.autoscaling.v2.MetricSpec/containerResource:
- d3b8ad524088474b 9A76A69AAA8: Метрика ресурсу, яку розпізнає Kubernetes і яка описує один контейнер у кожному поді поточного масштабованого обʼєкта (ідеться про ресурси, які вказують у запитах і лімітах, як-от CPU чи памʼять).
  74fdf292788fbd09 ef79f034c094acd3 A22A97: Такі метрики вбудовано в Kubernetes; вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик подів із джерела "pods".
io.k8s.api.autoscaling.v2.MetricSpec/external:
- 22b13b925534aed7 55A15: Глобальна метрика, не повʼязана з жодним обʼєктом Kubernetes.
  cfb82cb0b7a91604 2311980c22fabedb A127AAA39: Уможливлює автомасштабування за даними від компонентів, що працюють поза кластером (наприклад, за довжиною черги в хмарному сервісі обміну повідомленнями або за QPS балансувальника навантаження, що працює поза кластером).
io.k8s.api.autoscaling.v2.MetricSpec/object:
- 6ee4e66d30e199dd 81A12: Метрика, що описує один обʼєкт Kubernetes (наприклад, кількість звернень за секунду до обʼєкта Ingress).
io.k8s.api.autoscaling.v2.MetricSpec/pods:
- cc4bfad194353573 99: Метрика, що описує кожен под поточного масштабованого обʼєкта (наприклад, кількість оброблених транзакцій за секунду).
  6b597a42faf2971c ef82ae3ff75cf186 A65: Значення буде усереднено перед порівнянням із цільовим.
io.k8s.api.autoscaling.v2.MetricSpec/resource:
- 3c05758981beadc6 77A51AAA8: Метрика ресурсу, яку розпізнає Kubernetes і яка описує кожен под поточного масштабованого обʼєкта (ідеться про ресурси, які вказують у запитах і лімітах, як-от CPU чи памʼять).
  518766fcf4cff2cc ef79f034c094acd3 A22A97: Такі метрики вбудовано в Kubernetes; вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик подів із джерела "pods".
io.k8s.api.autoscaling.v2.MetricSpec/type:
- 278b4230b3938960 27: Тип джерела метрики.
  40efed14695e379d 4977ac728aa49e73 A14A8A7A7A5A5A45: Має бути одним зі значень "ContainerResource", "External", "Object", "Pods" або "Resource", кожному з яких відповідає своє поле в обʼєкті.
io.k8s.api.autoscaling.v2.MetricStatus:
- af92efadc60ee129 A5A45: Останній зчитаний стан окремої метрики.
io.k8s.api.autoscaling.v2.MetricStatus/containerResource:
- 9b66c48cbe898987 86A69AAA8: Метрика ресурсу, яку розпізнає Kubernetes і яка описує один контейнер у кожному поді поточного масштабованого обʼєкта (ідеться про ресурси, які вказують у запитах і лімітах, як-от CPU чи памʼять).
  fe19037a4e82f2b4 ef79f034c094acd3 A22A97: Такі метрики вбудовано в Kubernetes; вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик подів із джерела "pods".
- 00e8ecea3b7628bf 9A76A69AAA8: Метрика ресурсу, яку розпізнає Kubernetes і яка описує один контейнер у кожному поді поточного масштабованого обʼєкта (ідеться про ресурси, які вказують у запитах і лімітах, як-от CPU чи памʼять).
  43c177369ab6f1bf ef79f034c094acd3 A22A97: Такі метрики вбудовано в Kubernetes; вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик подів із джерела "pods".
io.k8s.api.autoscaling.v2.MetricStatus/type:
- 278b4230b3938960 27: Тип джерела метрики.
  8b025e7a48c9baf2 d0dbc1c1179e95dd A12A8A7A7A5A5A49: Матиме одне зі значень "ContainerResource", "External", "Object", "Pods" або "Resource", кожному з яких відповідає своє поле в обʼєкті.
io.k8s.api.autoscaling.v2.MetricTarget:
- 8a9dea491c9d8084 A5A75: Цільове значення, середнє значення або середній рівень використання для певної метрики
io.k8s.api.autoscaling.v2.MetricTarget/averageUtilization:
- e6c38288668a0798 7A144: Цільове середнє значення метрики ресурсу для всіх відповідних подів, подане у відсотках від обсягу ресурсу, який запитують поди.
  ad5df343d4d959d1 e824de9381c80790 A20A23: Наразі допустиме лише для джерела метрик типу Resource
io.k8s.api.autoscaling.v2.MetricTarget/averageValue:
- 8e553c54f07af717 7A75: Цільове середнє значення метрики для всіх відповідних подів (у форматі Quantity)
io.k8s.api.autoscaling.v2.MetricTarget/type:
- 80d0952edc525e12 36A10A6A6A4: 'Тип метрики: Utilization, Value або AverageValue'
io.k8s.api.autoscaling.v2.MetricTarget/value:
- ae04793bebc2cf5f 43: Цільове значення метрики (у форматі Quantity).
io.k8s.api.autoscaling.v2.MetricValueStatus:
- 28bca9be91c7f006 A5A4A35: Поточне значення метрики
io.k8s.api.autoscaling.v2.MetricValueStatus/averageUtilization:
- 0b6efd437522307c 7A6A145: Поточне середнє значення метрики ресурсу для всіх відповідних подів, подане у відсотках від обсягу ресурсу, який запитують поди.
- 6225c01f8293a4f3 7A145: Поточне середнє значення метрики ресурсу для всіх відповідних подів, подане у відсотках від обсягу ресурсу, який запитують поди.
io.k8s.api.autoscaling.v2.MetricValueStatus/averageValue:
- a392efbbc1fb1990 7A76: Поточне середнє значення метрики для всіх відповідних подів (у форматі Quantity)
io.k8s.api.autoscaling.v2.MetricValueStatus/value:
- 2ce62af3db8b9f76 44: Поточне значення метрики (у форматі Quantity).
io.k8s.api.autoscaling.v2.ObjectMetricSource:
- 92ba5ec0562ec7b7 A5A5A87A12: Вказує, як масштабувати за метрикою, що описує обʼєкт Kubernetes (наприклад, за кількістю звернень за секунду до обʼєкта Ingress).
io.k8s.api.autoscaling.v2.ObjectMetricSource/describedObject:
- a0d533df47fb69c1 9A55A6: Відомості про обʼєкт, як-от kind, name, apiVersion
io.k8s.api.autoscaling.v2.ObjectMetricStatus:
- dadf76056627ece9 A5A5A92A12: Поточне значення метрики, що описує обʼєкт Kubernetes (наприклад, кількість звернень за секунду до обʼєкта Ingress).
io.k8s.api.autoscaling.v2.PodsMetricSource:
- 30bb6ca92bf2285a A3A5A113: Вказує, як масштабувати за метрикою, що описує кожен под поточного масштабованого обʼєкта (наприклад, за кількістю оброблених транзакцій за секунду).
  5e05e30d5e696e99 ef82ae3ff75cf186 A65: Значення буде усереднено перед порівнянням із цільовим.
io.k8s.api.autoscaling.v2.PodsMetricStatus:
- ecc32d34f567b661 A3A5A118: Поточне значення метрики, що описує кожен под поточного масштабованого обʼєкта (наприклад, кількість оброблених транзакцій за секунду).
io.k8s.api.autoscaling.v2.ResourceMetricSource:
- 7e9c023c6331d101 A7A5A48A81AAA8: Вказує, як масштабувати за метрикою ресурсу, яку розпізнає Kubernetes і яка описує кожен под поточного масштабованого обʼєкта (ідеться про ресурси, які вказують у запитах і лімітах, як-от CPU чи памʼять).
  37b6a1d633c4a222 ee09641cf0548fad A60: Значення буде усереднено перед порівнянням із цільовим.
  9b82e25bd62351d7 ef79f034c094acd3 A22A97: Такі метрики вбудовано в Kubernetes; вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик подів із джерела "pods".
  86899ac68dd2f9b1 b08914fdd367cdf2 A27: Слід задавати лише один тип "target".
io.k8s.api.autoscaling.v2.ResourceMetricStatus:
- 948c6350e249e28e A7A5A53A81AAA8: Поточне значення метрики ресурсу, яку розпізнає Kubernetes і яка описує кожен под поточного масштабованого обʼєкта (ідеться про ресурси, які вказують у запитах і лімітах, як-от CPU чи памʼять).
  4cc49775ac7e4cef ef79f034c094acd3 A22A97: Такі метрики вбудовано в Kubernetes; вони мають спеціальні параметри масштабування на додачу до тих, що доступні для звичайних метрик подів із джерела "pods".
