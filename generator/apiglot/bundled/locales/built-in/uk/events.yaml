# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.events.v1.Event:
- 7fad34821c256a52 A43: Звіт про подію в кластері.
  b0242b68d465dc89 762b598ef088e7c7 A43: Зазвичай він свідчить про певну зміну стану системи.
  dba3e4c1edfdfff6 a33aa2c963c6ecd2 A69: Події зберігаються обмежений час, а їхні тригери й повідомлення можуть із часом змінюватися.
  3fa2e5ada125ff14 2e07b6044c6f2d35 A56A82A5: Споживачам не слід розраховувати, що поява події з певним значенням Reason щоразу означатиме спрацювання того самого тригера або що події з таким Reason існуватимуть і надалі.
  4fab2ca458998a86 faad5dea342e56c6 A59: Події слід розглядати як допоміжні дані, що надаються для довідки й без гарантій.
io.k8s.api.events.v1.Event/action:
- 85dc7f4842613eae 61: Дія, яку вдалося або не вдалося виконати щодо обʼєкта regarding.
  2ace913714a35e01 7cfb9cfb7bf667d5 A18: Значення призначене для машинної обробки.
  7519556721061b00 f95cd05a6919c3e6 A27A33: Для нових подій це поле не може бути порожнім; максимальна довжина — 128 символів.
io.k8s.api.events.v1.Event/deprecatedCount:
- dec3177ff84b0f92 10A62A8: Застаріле поле, що забезпечує зворотну сумісність із типом Event із core.v1.
io.k8s.api.events.v1.Event/deprecatedFirstTimestamp:
- 53f53116ca805d62 10A4A66A8: Застаріле поле, що забезпечує зворотну сумісність із типом Event із core.v1.
io.k8s.api.events.v1.Event/deprecatedLastTimestamp:
- 3dd3df035a15e0f3 10A3A66A8: Застаріле поле, що забезпечує зворотну сумісність із типом Event із core.v1.
io.k8s.api.events.v1.Event/deprecatedSource:
- d55c88a82fbb072a 10A63A8: Застаріле поле, що забезпечує зворотну сумісність із типом Event із core.v1.
io.k8s.api.events.v1.Event/eventTime:
- c999989783eed94a 5A20A20: Час, коли цю подію було вперше зафіксовано.
  38f9b77e90ee00b1 70eebe1fc1d5944d A11: Обовʼязкове поле.
io.k8s.api.events.v1.Event/note:
- fe5a117f0d37f89a 57: Зрозумілий людині опис статусу цієї операції.
  bdcf0d997151df60 aa766519654e11eb A24A47A: Максимальна довжина примітки — 1kB, але бібліотеки мають бути готові обробляти значення розміром до 64kB.
io.k8s.api.events.v1.Event/reason:
- d111609b8618cb40 28: Причина виконання дії.
  f3526085d18c93be a09e13a0b0fb1ee5 A16: Значення призначене для читання людиною.
  0c4bf7de0c1a832b f95cd05a6919c3e6 A27A33: Для нових подій це поле не може бути порожнім; максимальна довжина — 128 символів.
io.k8s.api.events.v1.Event/regarding:
- 3750a9874e157db4 30A11: Обʼєкт, якого стосується ця подія.
  a2e664aebf1b8be3 e66b722ba021aa12 A15A36A6A2A19A6A53A6A8: 'Здебільшого за цей обʼєкт відповідає контролер, який повідомив про подію: наприклад, ReplicaSetController відповідає за обʼєкти ReplicaSet і генерує подію, реагуючи на зміни в одному з них.'
io.k8s.api.events.v1.Event/related:
- 395418ffadcb566c 56: Необовʼязковий додатковий обʼєкт для складніших дій.
  39b2f7485eb367d0 81d1a5a978ba4dd3 A62: Наприклад, коли обʼєкт regarding спричиняє створення або видалення обʼєкта related.
io.k8s.api.events.v1.Event/reportingController:
- 47ad5e5d1f38370d 9A48A25: Імʼя контролера, який згенерував цю подію, наприклад `kubernetes.io/kubelet`.
  acbebd4b41a0acb7 f6f6db7bee5552b9 A27A5: Для нових подій це поле не може бути порожнім.
io.k8s.api.events.v1.Event/reportingInstance:
- 8818bc26fcd55d4e 9A12AA36: Ідентифікатор екземпляра контролера, наприклад `kubelet-xyzf`.
  d2bc2a5fff268a4d f95cd05a6919c3e6 A27A33: Для нових подій це поле не може бути порожнім; максимальна довжина — 128 символів.
io.k8s.api.events.v1.Event/series:
- 39277dea9d6648bf 20A49A4: Дані про серію подій, яку описує цей обʼєкт, або nil, якщо це одинична подія.
io.k8s.api.events.v1.Event/type:
- 5cb3c7ca39899bec 24A5A37: Тип цієї події (Normal, Warning); у майбутньому можуть зʼявитися нові типи.
  054211bae19091ee 7cfb9cfb7bf667d5 A18: Значення призначене для машинної обробки.
  443ac3be7b56e020 f6f6db7bee5552b9 A27A5: Для нових подій це поле не може бути порожнім.
io.k8s.api.events.v1.EventSeries:
- 8ceebe558bfd06f5 A4A87: Відомості про серію подій, тобто про те, що безперервно відбувалося або відбувається протягом певного часу.
  a990911176b91fb2 061f4e192d6cd772 A18A4A28: Як часто оновлювати EventSeries, вирішують компоненти, що звітують про події.
  99ae6f1d427b5664 f4b2c201b9f11ef6 A148: Стандартна реалізація такого компонента в "k8s.io/client-go/tools/events/event_broadcaster.go" показує, як ця структура оновлюється з кожним сигналом активності, і може бути зразком для власних реалізацій.
io.k8s.api.events.v1.EventSeries/count:
- 5876e91a28690523 65: Кількість подій у цій серії на час останнього сигналу активності.
io.k8s.api.events.v1.EventSeries/lastObservedTime:
- 4ea0b0c32f628318 4A7A20A43: Час фіксації останньої події серії, що передувала останньому сигналу активності.
