# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key is a digest of the English up to the end of that sentence. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.events.v1.Event:
- b60a594891fcbaa8: Event — це звіт про подію десь у кластері.
  2f66b27c973a7efb: Зазвичай він позначає певну зміну стану в системі.
  2a4a6f5bba110b72: Події зберігаються обмежений час, а їхні тригери й повідомлення можуть із часом змінюватися.
  3d1111f441a1f8dd: Споживачам подій не слід покладатися на те, що час появи події з певним значенням Reason відображає щоразу той самий тригер, або на те, що події з цим значенням Reason існуватимуть і надалі.
  9148f60c0e63ed87: Події слід розглядати як довідкові допоміжні дані, що надаються без гарантій.
io.k8s.api.events.v1.Event/action:
- 85dc7f4842613eae: action — це дія, яку було виконано або не вдалося виконати щодо обʼєкта regarding.
  f2fba7a43058ba0f: Значення призначене для машинної обробки.
  7594ee80b80468c6: Для нових подій це поле не може бути порожнім, і воно може містити щонайбільше 128 символів.
io.k8s.api.events.v1.Event/deprecatedCount:
- 76ea69e8e1e8c966: deprecatedCount — це застаріле поле, що забезпечує зворотну сумісність із типом Event із core.v1.
io.k8s.api.events.v1.Event/deprecatedFirstTimestamp:
- 3ad82c67387b97e4: deprecatedFirstTimestamp — це застаріле поле, що забезпечує зворотну сумісність із типом Event із core.v1.
io.k8s.api.events.v1.Event/deprecatedLastTimestamp:
- 7bb19d7445cef8f1: deprecatedLastTimestamp — це застаріле поле, що забезпечує зворотну сумісність із типом Event із core.v1.
io.k8s.api.events.v1.Event/deprecatedSource:
- bfbd6427ff1949e4: deprecatedSource — це застаріле поле, що забезпечує зворотну сумісність із типом Event із core.v1.
io.k8s.api.events.v1.Event/eventTime:
- 4d874f649afc9975: eventTime — це час, коли цю подію було вперше зафіксовано.
  ac91b91358d41fc3: Це поле обовʼязкове.
io.k8s.api.events.v1.Event/note:
- fe5a117f0d37f89a: note — це зрозумілий людині опис статусу цієї операції.
  efc16aa61894695a: Максимальна довжина примітки — 1kB, але бібліотеки мають бути готові обробляти значення розміром до 64kB.
io.k8s.api.events.v1.Event/reason:
- d111609b8618cb40: reason — це причина, з якої було виконано дію.
  20ad7b06aa1adbca: Значення зрозуміле людині.
  b768b41702aa3de9: Для нових подій це поле не може бути порожнім, і воно може містити щонайбільше 128 символів.
io.k8s.api.events.v1.Event/regarding:
- bac3564ca7d0587b: regarding містить обʼєкт, якого стосується ця подія.
  815dd40cde875f01: Здебільшого це обʼєкт, реалізований контролером, що звітує; наприклад, ReplicaSetController реалізує обʼєкти ReplicaSet, і ця подія генерується через те, що він реагує на певні зміни в обʼєкті ReplicaSet.
io.k8s.api.events.v1.Event/related:
- 395418ffadcb566c: related — це необовʼязковий другорядний обʼєкт для складніших дій.
  b41513d4a64234e6: Наприклад, коли обʼєкт regarding спричиняє створення або видалення обʼєкта related.
io.k8s.api.events.v1.Event/reportingController:
- fb7777d60fa7d301: reportingController — це імʼя контролера, який згенерував цю подію, наприклад `kubernetes.io/kubelet`.
  877a15dbb83422f2: Для нових подій це поле не може бути порожнім.
io.k8s.api.events.v1.Event/reportingInstance:
- 5f65f5f7c400c275: reportingInstance — це ідентифікатор екземпляра контролера, наприклад `kubelet-xyzf`.
  41ceaaa6e00d6064: Для нових подій це поле не може бути порожнім, і воно може містити щонайбільше 128 символів.
io.k8s.api.events.v1.Event/series:
- 7c1087bc567b09a0: series — це дані про серію подій, яку представляє ця подія, або nil, якщо це одинична подія.
io.k8s.api.events.v1.Event/type:
- f2a7146be8df63fe: type — це тип цієї події (Normal, Warning); у майбутньому можуть бути додані нові типи.
  af362750976f23ac: Значення призначене для машинної обробки.
  43741f306b9fe34f: Для нових подій це поле не може бути порожнім.
io.k8s.api.events.v1.EventSeries:
- 06aabcb07077f8a2: EventSeries містить відомості про серію подій, тобто про те, що відбувалося або відбувається безперервно протягом певного часу.
  c92a1db731c0054b: Як часто оновлювати EventSeries, вирішують компоненти, що звітують про події.
  4ce6287d7f9fde8b: Типовий компонент звітування про події в "k8s.io/client-go/tools/events/event_broadcaster.go" показує, як ця структура оновлюється під час сигналів активності (heartbeat), і може слугувати орієнтиром для власних реалізацій таких компонентів.
io.k8s.api.events.v1.EventSeries/count:
- 5876e91a28690523: count — це кількість випадків у цій серії на час останнього сигналу активності (heartbeat).
io.k8s.api.events.v1.EventSeries/lastObservedTime:
- 87f7c14b917d21ea: lastObservedTime — це час, коли було зафіксовано останню подію серії перед останнім сигналом активності (heartbeat).
