"""For each check of a single message: English sentences with a good and a bad translation in Ukrainian and Korean."""

from apiglot.diagnostics.finding import Finding
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_locale_catalogs
from apiglot.i18n.checks.pair import Names
from apiglot.i18n.extraction.messages import PLACEHOLDER_FLAG
from apiglot.i18n.glossary.terms import parse_glossary
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.record import Record

NAMES = Names(
    kinds=frozenset({"CSIDriver", "StorageClass", "DaemonSet", "Deployment", "Pod", "Node", "VolumeAttachment", "Job"}),
    fields=frozenset(
        {"attachRequired", "podInfoOnMount", "name", "spec", "nodeName", "fsGroupPolicy", "reclaimPolicy"}
    ),
    gates=frozenset({"VolumeAttributesClass"}),
)
GLOSSARIES = {
    "uk": parse_glossary(
        "en,pos,term,stems,forbidden,unless,forms,note\n"
        "condition,noun,стан,стан,,,,\n"
        "status,noun,статус,статус,стан,state,,\n"
        "flow,noun,потік,потік|поток|потоц,,,,\n"
        "stream,noun,потік сповіщень;потік спостереження,(?:потік|поток) (?:сповіщен|спостереж),,,,\n"
        "provisioner,noun,постачальник,постачальник,провайдер,,,\n"
        "provider,noun,провайдер,провайдер,,,,\n"
        "selector term,noun,умова селектора,умов селектор,термін селектор,,,\n"
        "selector,noun,селектор,селектор,,,,\n"
        "subject,noun,субʼєкт,субʼєкт,,,,\n"
        "subject to,phrase,,,,,,\n"
        "storage class,noun,клас сховища,клас сховищ,клас зберіган,,,\n"
        "storage,noun,сховище,сховищ,зберіган,,,\n"
        "required,adj,обовʼязкове;обовʼязковий,обовʼязков,,,,\n"
        "defaults to,phrase,стандартно,стандартн,зазвичай,usually;generally;typically,,\n"
        "node,noun,вузол,вузол|вузл,,,nom=вузол;gen=вузла;dat=вузлу;acc=вузол;ins=вузлом;loc=вузлі,\n"
        ",phrase,втулок томів,,[а-яі]+ тому повин|має,,,reads as therefore\n"
    ),
    "ko": parse_glossary(
        "en,pos,term,stems,forbidden,unless,reading,note\n"
        "condition,noun,컨디션,컨디션,,,,\n"
        "status,noun,상태,상태,,,,\n"
        "label,noun,레이블,레이블,라벨,,,\n"
        "selector,noun,셀렉터,셀렉터,선택자,,,\n"
        "deprecated,adj,사용 중단,사용 중단,폐기 예정,,,\n"
        "required,adj,필수,필수,,,,\n"
        "node,noun,노드,노드,,,,\n"
        "provisioner,noun,프로비저너,프로비저너,,,,\n"
        "provider,noun,제공자,제공자,,,,\n"
        "Pod,kind,파드,,,,파드,\n"
        "CSIDriver,kind,,,,,드라이버,\n"
        "limit,noun,한도,한도,,,리밋,\n"
        "warning,noun,경고,경고,,,,\n"
        "subject,noun,주체,주체,,,,\n"
        "subject to,phrase,,,,,,\n"
        ",phrase,,,이것은,,,Korean drops the subject\n"
    ),
}  # fmt: skip


def entry_findings(entry: PoEntry, context: CheckContext, *, ui: bool = False) -> list[Finding]:
    """What is found in a catalog of one message."""
    return list(
        check_locale_catalogs(
            [Catalog(domain="ui" if ui else "storage", locale=context.locale, entries=(entry,))], context
        )
    )


def context(locale: str) -> CheckContext:
    return CheckContext(locale=locale, house_style=True, names=NAMES, glossary=GLOSSARIES[locale])


class Example(Record, frozen=True, kw_only=True):
    """One English text, and what may and may not stand for it."""

    check: str
    locale: str
    english: str
    good: str
    bad: str
    ui: bool = False
    flags: tuple[str, ...] = ()
    msgctxt: str = ""

    def entry(self, msgstr: str) -> PoEntry:
        return PoEntry(msgctxt=self.msgctxt, msgid=self.english, msgstr=msgstr, flags=self.flags, lineno=7)


def both(check: str, english: str, uk: tuple[str, str], ko: tuple[str, str], **rest: object) -> tuple[Example, Example]:
    """(good, bad) in each language."""
    flags = (PLACEHOLDER_FLAG,) if rest.get("format") else ()
    ui = bool(rest.get("ui"))
    return (
        Example(check=check, locale="uk", english=english, good=uk[0], bad=uk[1], flags=flags, ui=ui),
        Example(check=check, locale="ko", english=english, good=ko[0], bad=ko[1], flags=flags, ui=ui),
    )


def uk(check: str, english: str, good: str, bad: str) -> tuple[Example]:
    return (Example(check=check, locale="uk", english=english, good=good, bad=bad),)


def ko(check: str, english: str, good: str, bad: str, *, flags: tuple[str, ...] = ()) -> tuple[Example]:
    return (Example(check=check, locale="ko", english=english, good=good, bad=bad, flags=flags),)


EXAMPLES: tuple[Example, ...] = (
    *both(
        "placeholder-missing", "The name of the {kind}.",
        ("Імʼя обʼєкта {kind}.", "Імʼя обʼєкта."),
        ("{kind} 오브젝트의 이름.", "오브젝트의 이름."),
        format=True,
    ),
    *both(
        "placeholder-unknown", "The status of a {kind}.",
        ("Статус обʼєкта {kind}.", "Статус обʼєкта {kind} типу {вид_1}.".replace("{вид_1}", "{type}")),
        ("{kind}의 상태.", "{kind}의 {name} 상태."),
        format=True,
    ),
    *both(
        "modifier-unknown", "Create a {kind}.",
        ("Створити {kind:acc}.", "Створити {kind:akk}."),
        ("{kind|을를} 생성한다.", "{kind|를을} 생성한다."),
        format=True,
    ),
    *ko(
        "modifier-missing", "Delete a {kind}.", "{kind|을를} 삭제한다.", "{kind}를 삭제한다.",
        flags=(PLACEHOLDER_FLAG,),
    ),
    *both(
        "code-different", "Must be one of `Always`, `Never`.",
        ("Має бути одним із `Always`, `Never`.", "Має бути одним із `Always`, `Ніколи`."),
        ("`Always`, `Never` 중 하나여야 한다.", "`Always` 중 하나여야 한다."),
    ),
    *both(
        "code-different", "The `spec` of the object.",
        ("Поле `spec` обʼєкта.", "Поле spec обʼєкта."),
        ("오브젝트의 `spec`.", "오브젝트의 spec."),
    ),
    *both(
        "code-different", "If `ready` is set, `ready` counts.",
        ("Якщо задано `ready`, враховується `ready`.", "Якщо задано ready, враховується `ready`."),
        ("`ready`가 설정되면 `ready`를 센다.", "ready가 설정되면 `ready`를 센다."),
    ),
    *both(
        "link-different", "See https://kubernetes.io/docs/concepts/ for details.",
        (
            "Докладно див. https://kubernetes.io/docs/concepts/.",
            "Докладно див. https://kubernetes.io/docs/concept/.",
        ),
        (
            "자세한 내용은 https://kubernetes.io/docs/concepts/ 를 참고한다.",
            "자세한 내용은 문서를 참고한다.",
        ),
    ),
    *both(
        "link-different", "Read [the guide](https://example.com/a_(b)).",
        ("Прочитайте [посібник](https://example.com/a_(b)).", "Прочитайте [посібник](https://example.com/a)."),
        ("[안내서](https://example.com/a_(b))를 읽는다.", "안내서를 읽는다."),
    ),
    *both(
        "tag-different", "Matches the triple <key,value,effect>.",
        ("Відповідає трійці <key,value,effect>.", "Відповідає трійці <ключ,значення,effect>."),
        ("세 값 <key,value,effect>와 일치한다.", "세 값과 일치한다."),
    ),
    *both(
        "tag-different", "Sets the group of the volume.",
        ("Задає групу тому.", 'Задає <x id="1"/>групу тому.'),
        ("볼륨의 그룹을 설정한다.", '볼륨의 <g id="1">그룹을</g> 설정한다.'),
    ),
    *both(
        "tag-left", "The list of volumes.",
        ("Список томів.", "[MT] Список томів."),
        ("볼륨 목록.", "볼륨 목록. (기계 번역)"),
    ),
    *both(
        "identifier-missing", "Each CSIDriver registers with a VolumeAttachment.",
        (
            "Кожен CSIDriver реєструється через VolumeAttachment.",
            "Кожен драйвер реєструється через VolumeAttachment.",
        ),
        ("각 CSIDriver는 VolumeAttachment로 등록된다.", "각 드라이버는 VolumeAttachment로 등록된다."),
    ),
    *both(
        "identifier-missing", "Set metadata.name before you create StorageClasses.",
        (
            "Задайте metadata.name, перш ніж створювати обʼєкти StorageClass.",
            "Задайте імʼя, перш ніж створювати обʼєкти StorageClass.",
        ),
        (
            "StorageClass 오브젝트를 만들기 전에 metadata.name을 설정한다.",
            "클래스를 만들기 전에 metadata.name을 설정한다.",
        ),
    ),
    *both(
        "identifier-added", "The pods that this controller creates.",
        ("Поди, які створює цей контролер.", "Поди, які створює цей DaemonSet."),
        ("이 컨트롤러가 생성하는 파드.", "이 DaemonSet이 생성하는 파드."),
    ),
    *both(
        "number-different", "Retries 3 times, after 30s at the latest.",
        ("Повторює 3 рази, щонайпізніше через 30s.", "Повторює 5 разів, щонайпізніше через 30s."),
        ("늦어도 30s 후에 3회 재시도한다.", "늦어도 30m 후에 3회 재시도한다."),
    ),
    *both(
        "number-different", "At most 25% of 10,000 requests take 0.5 seconds.",
        (
            "Щонайбільше 25 % із 10 000 запитів тривають 0,5 секунди.",
            "Щонайбільше 52 % із 10 000 запитів тривають 0,5 секунди.",
        ),
        ("10,000개 요청 중 최대 25%가 0.5초 걸린다.", "1,000개 요청 중 최대 25%가 0.5초 걸린다."),
    ),
    *both(
        "number-different", "Wait fifteen to sixty seconds.",
        ("Зачекайте від 15 до 60 секунд.", "Зачекайте від 16 до 60 секунд."),
        ("15초에서 60초까지 기다린다.", "15초에서 90초까지 기다린다."),
    ),
    *both(
        "number-different", "Arrays are zero-indexed, with twenty-four entries.",
        ("Відлік в масивах починається з 0, записів 24.", "Відлік в масивах починається з 1, записів 24."),
        ("배열의 인덱스는 0부터 시작하며 항목은 24개이다.", "배열의 인덱스는 0부터 시작하며 항목은 25개이다."),
    ),
    *both(
        "version-missing", "Served since v1beta1.",
        ("Доступне від v1beta1.", "Доступне від першої бета-версії."),
        ("v1beta1부터 제공된다.", "첫 베타 버전부터 제공된다."),
    ),
    *both(
        "negation-missing", "The volume is not attached.",
        ("Том не приєднано.", "Том приєднано."),
        ("볼륨이 연결되지 않는다.", "볼륨이 연결된다."),
    ),
    *both(
        "negation-missing", "The value is copied. It must never be changed.",
        ("Значення копіюється. Змінювати його ніколи не можна.", "Не треба копіювати значення. Його слід змінити."),
        ("값은 복사된다. 절대 변경해서는 안 된다.", "값은 복사되지 않는다. 반드시 변경해야 한다."),
    ),
    *both(
        "negation-added", "This driver supports snapshots.",
        ("Цей драйвер підтримує знімки.", "Цей драйвер не підтримує знімки."),
        ("이 드라이버는 스냅샷을 지원한다.", "이 드라이버는 스냅샷을 지원하지 않는다."),
    ),
    *both(
        "negation-added", "No node is chosen. The pod waits for a volume.",
        ("Жодного вузла не вибрано. Под чекає на том.", "Жодного вузла не вибрано. Под не чекає на том."),
        ("노드가 선택되지 않는다. 파드가 볼륨을 기다린다.", "노드가 선택되지 않는다. 파드가 볼륨을 기다리지 않는다."),
    ),
    *both(
        "default-missing", "Optional: defaults to false.",
        ("Необовʼязково: стандартно false.", "Необовʼязково: стандартно вимкнено."),
        ("선택 사항: 기본값은 false이다.", "선택 사항: false이다."),
    ),
    *both(
        "default-missing", 'The kind of the list defaults to "`kind`List".',
        ("Вид списку стандартно має значення «`kind`List».", "Вид списку має стандартну назву."),
        ("목록의 종류는 기본값이 `kind`List이다.", "목록의 종류에는 기본값이 있다."),
    ),
    *both(
        "default-different", "Must be Quiet or Boost, and defaults to Quiet.",
        ("Повинно бути Quiet або Boost, стандартно Quiet.", "Повинно бути Boost або Quiet, стандартно Boost."),
        ("Quiet 또는 Boost여야 하며 기본값은 Quiet이다.", "Quiet 또는 Boost여야 하며 기본값은 Boost이다."),
    ),
    *both(
        "value-different", "One of Always, Never.",
        ("Одне з Always, Never.", "Одне з Завжди, Never."),
        ("Always, Never 중 하나이다.", "always, Never 중 하나이다."),
    ),
    *both(
        "number-misplaced", "The minimum is 2 and the maximum is 8.",
        ("Максимум — 8, мінімум — 2.", "Мінімум — 8, максимум — 2."),
        ("최댓값은 8이고 최솟값은 2이다.", "최솟값은 8이고 최댓값은 2이다."),
    ),
    Example(
        check="markup-added", locale="uk", msgctxt="page: fees.md", english="Read the [terms](terms.md).",
        good="Прочитайте [умови](terms.md).", bad="Прочитайте [умови](umovy.md).",
    ),
    Example(
        check="markup-added", locale="ko", msgctxt="page: fees.md", english="Read the [terms](terms.md).",
        good="[약관](terms.md)을 읽는다.", bad="[약관](terms.md){ onclick=a }을 읽는다.",
    ),
    *both(
        "markup-raw", "Read the **guide** first.",
        ("Спершу прочитайте **посібник**.", "Спершу прочитайте **посібник."),
        ("먼저 **안내서**를 읽는다.", "먼저 **안내서 **를 읽는다."),
    ),
    *both(
        "unit-different", "The pause in seconds.",
        ("Пауза в секундах.", "Пауза у хвилинах."),
        ("대기 시간(초)이다.", "대기 시간(분)이다."),
    ),
    *both(
        "comparison-different", "It must not exceed 63.",
        ("Повинно бути не більше 63.", "Повинно бути не менше 63."),
        ("63보다 클 수 없다.", "63보다 작을 수 없다."),
    ),
    *both(
        "language-wrong", "The colour of the light.",
        ("Колір лампи.", "Цвет индикатора."),
        ("표시등의 색이다.", "指示灯的颜色。"),
    ),
    *both(
        "commentary-added", "The name of the room.",
        ("Назва кімнати.", "Відповідь: Назва кімнати."),
        ("방의 이름이다.", "죄송하지만 도와드릴 수 없습니다."),
    ),
    *both(
        "sentence-missing", "The fan turns slowly. A guard covers the blades.",
        ("Вентилятор обертається повільно, а лопаті закриває решітка.", "Вентилятор обертається повільно."),
        ("팬은 천천히 돌고 보호망이 날개를 덮는다.", "팬은 천천히 돈다."),
    ),
    *both(
        "sentence-added", "The fan turns slowly; a guard covers the blades.",
        (
            "Вентилятор обертається повільно. Лопаті закриває решітка.",
            "Вентилятор повільний; лопаті закриває решітка. Чистіть її щотижня мʼякою щіткою.",
        ),
        (
            "팬은 천천히 돈다. 보호망이 날개를 덮는다.",
            "팬은 천천히 돌고 보호망이 날개를 덮는다. 매주 부드러운 솔로 청소한다.",
        ),
    ),
    *both(
        "stage-different", "This is an alpha field.",
        ("Це поле рівня альфа.", "Це поле рівня бета."),
        ("알파 필드이다.", "베타 필드이다."),
    ),
    *both(
        "emphasis-missing", "Clients MUST ignore the value.",
        ("Клієнти МАЮТЬ ігнорувати це значення.", "Клієнти мають ігнорувати це значення."),
        ("클라이언트는 반드시 값을 무시해야 한다.", "클라이언트는 값을 무시한다."),
    ),
    *both(
        "term-missing", "A condition of the required kind.",
        ("Стан обовʼязкового виду.", "Умова обовʼязкового виду."),
        ("필수 종류의 컨디션.", "필수 종류의 조건."),
    ),
    *uk(
        "term-missing", "Sends the stream to the client.",
        "Надсилає клієнтові потік сповіщень.", "Надсилає клієнтові потік.",
    ),
    *both(
        "term-forbidden", "The status of the node.",
        ("Статус вузла.", "Стан вузла."),
        ("노드의 상태.", "노드의 상태."),
    )[:1],
    *ko("term-forbidden", "This label is deprecated.", "이 레이블은 사용 중단되었다.", "이 레이블은 폐기 예정이다."),
    *ko("term-forbidden", "The selector is deprecated.", "셀렉터는 사용 중단되었다.", "선택자는 사용 중단되었다."),
    *uk("term-forbidden", "Defaults to 5.", "Стандартно 5.", "Зазвичай 5."),
    *uk("term-forbidden", "The provisioner of the cloud.", "Постачальник у хмарі.", "Провайдер у хмарі."),
    *uk("term-forbidden", "A list of selector terms.", "Список умов селектора.", "Список термінів селектора."),
    *uk("term-forbidden", "The storage class in use.", "Клас сховища у вжитку.", "Клас зберігання у вжитку."),
    *both(
        "meaning-reversed", "The minimum size.",
        ("Мінімальний розмір.", "Максимальний розмір."),
        ("최소 크기.", "최대 크기."),
    ),
    *both(
        "strength-different", "The value must be positive.",
        ("Значення повинно бути додатним.", "Значенню слід бути додатним."),
        ("값은 양수여야 한다.", "값은 양수인 것이 좋다."),
    ),
    *both(
        "phrase-unclear", "The volume plugin supports deletion.",
        ("Втулок томів повинен підтримувати видалення.", "Втулок тому повинен підтримувати видалення."),
        ("볼륨 플러그인이 삭제를 지원한다.", "이것은 삭제를 지원한다."),
    ),
    *both(
        "english-left", "The volume is mounted by the kubelet, and the pod is started then.",
        (
            "Том монтує kubelet, і тоді под запускається.",
            "Том монтує kubelet, and the pod is started then.",
        ),
        (
            "kubelet이 볼륨을 마운트한 다음 파드가 시작된다.",
            "볼륨이 마운트되고, and the pod is started then.",
        ),
    ),
    *both(
        "english-left", "Appears in",
        ("Де вживається", "Appears in"),
        ("사용되는 곳", "Appears in"),
        ui=True,
    ),
    *both(
        "length-unusual",
        "The scheduler places the pod on a machine that has room, after a look at the zone and the taints.",
        (
            "Планувальник розміщує под на машині, де є місце, зваживши на зону й заплямованість.",
            "Планувальник розміщує под на машині.",
        ),
        (
            "스케줄러는 영역과 테인트를 확인한 뒤 공간이 있는 머신에 파드를 배치한다.",
            "스케줄러가 파드를 배치한다.",
        ),
    ),
    *both(
        "punctuation-different", "One of the following: a zone, a region, a host.",
        ("Одне з такого: зона, регіон, машина.", "Одне з такого:"),
        ("다음 중 하나: 영역, 리전, 호스트.", "다음 중 하나:"),
    ),
    *both(
        "space-stray", "Time of creation",
        ("Час створення", "Час  створення "),
        ("생성 시간", "생성\u200b 시간"),
    ),
    *both(
        "backslash-lost", "It writes to C:\\temp\\new first.",
        ("Спершу пише в C:\\temp\\new.", "Спершу пише в C:\temp\new."),
        ("먼저 C:\\temp\\new 경로에 쓴다.", "먼저 C:\\temp\new 경로에 쓴다."),
    ),
    *both(
        "newline-different", "Time of creation.",
        ("Час створення.", "Час створення.\n"),
        ("생성 시간.", "\n생성 시간."),
    ),
    *uk("apostrophe-wrong", "The name of the object.", "Імʼя обʼєкта.", "Ім'я об’єкта."),
    *uk("script-mixed", "The name of the client.", "Імʼя клієнта.", "Імʼя клiєнта."),
    *uk("script-mixed", "Pods and volumes.", "Поди і томи.", "Поди i томи."),
    *uk("script-mixed", "The plugin of kubectl.", "Втулок kubectl.", "Втулок kubесtl."),
    *uk("letter-russian", "The queue of events.", "Черга подій.", "Черга событий: ы."),
    *uk("stress-marked", "The image of the volume.", "Образ тому.", "О́браз тому."),
    *uk("quotes-mixed", "The word “or” joins “terms”.", "Слово «або» зʼєднує «умови».", 'Слово «або» зʼєднує "умови".'),
    *uk("word-russian", "If the zone is set.", "Якщо зону задано.", "Если зону задано."),
    *(
        Example(
            check="placeholder-unknown", locale=locale, english="The status of {kind}.", flags=(PLACEHOLDER_FLAG,),
            good=good, bad=good.replace("{kind}", "{{kind}}"),
        )
        for locale, good in (("uk", "Статус {kind}."), ("ko", "{kind} 상태."))
    ),
    Example(
        check="gender-guessed", locale="uk", english="{label} is deprecated now", flags=(PLACEHOLDER_FLAG,),
        good="{label}: додано позначку «застаріле»", bad="{label}: тепер вважається застарілим",
    ),
    *ko("particle-double", "Deletes the file.", "파일을 삭제한다.", "파일을(를) 삭제한다."),
    *ko("particle-detached", "Reads `spec` of the API.", "API의 `spec`을 읽는다.", "API 의 `spec` 을 읽는다."),
    *ko(
        "particle-detached", "Names the {kind}.", "{kind|을를} 지정한다.", "{kind} 를 지정한다.",
        flags=(PLACEHOLDER_FLAG,),
    ),
    *ko("particle-wrong", "Names the server.", "서버를 지정한다.", "서버을 지정한다."),
    *ko("particle-wrong", "Calls the API.", "API를 호출한다.", "API을 호출한다."),
    *ko("particle-wrong", "Sets `limit`.", "`limit`을 설정한다.", "`limit`를 설정한다."),
    *ko("particle-wrong", "A CSIDriver has one.", "CSIDriver는 하나를 가진다.", "CSIDriver은 하나를 가진다."),
)  # fmt: skip


GOOD: tuple[tuple[str, str, str], ...] = (
    ("uk", "PodInfoOnMount tells whether a driver learns of the pod.", "Чи дізнається драйвер про под."),
    # (locale, English, a translation that is right)
    ("uk", "The reference should exist in the cluster.", "Посилання повинно бути в кластері."),
    ("ko", "The reference should exist in the cluster.", "참조는 클러스터에 있어야 한다."),
    ("uk", "If true, the pod runs on a single node.", "Якщо true, под працює на одному вузлі."),
    ("uk", "Two values are allowed.", "Дозволено 2 значення."),
    ("uk", "It is usually a status; defaults to 0.", "Зазвичай це статус; стандартно 0."),
    ("uk", "The status reflects each condition.", "Статус показує кожен стан."),
    ("uk", "This field is optional.", "Це поле необовʼязкове."),
    ("uk", "No more than one value.", "Не більше одного значення."),
    ("uk", "Whether or not the node is ready.", "Чи готовий вузол."),
    ("uk", "The API-server cache of PVs, IPs and URLs.", "Кеш сервера API для PV, IP та URL."),
    ("uk", "For example, 2^63-1 or 1986-01-02.", "Наприклад, 2^63-1 або 1986-01-02."),
    ("uk", "The CSI driver runs as a plugin.", "CSI-драйвер працює як втулок."),
    ("uk", "Pods, e.g. of a Deployment.", "Поди, напр. із Deployment."),
    ("uk", "AttachRequired says that it must attach.", "attachRequired каже, що приєднання потрібне."),
    ("uk", "The name says “yes”.", "Імʼя каже «так „добре“ так»."),
    ("uk", "Unauthorized", "Unauthorized"),
    ("uk", "RBAC: {node}", "RBAC: {node}"),
    ("uk", "The volume is subject to a limit.", "Том підпадає під обмеження."),
    ("uk", "It is immutable.", "Змінювати його не можна."),
    ("uk", "Only the owner may read it.", "Ніхто, крім власника, не може його читати."),
    ("uk", 'NOT empty, `"a"` or "b".', 'НЕ порожнє, `"a"` або "b".'),
    ("ko", "If true, the pod runs on a single node.", "true이면 파드가 단일 노드에서 실행된다."),
    ("ko", "This field is more detailed.", "이 필드는 보다 자세하다."),
    ("ko", "The Deployment (an object) is read.", "디플로이먼트(Deployment)를 읽는다."),
    ("ko", "An evaluation and an increase.", "평가 및 증가."),
    ("ko", "In `spec`, this value decides.", "`spec`에서는 이 값이 결정한다."),
    ("ko", "Three items in 10 seconds.", "10초 동안 3개 항목."),
    ("ko", "It is unset.", "설정되지 않았다."),
    ("ko", "Through the path of the node.", "노드의 경로로."),
    ("ko", "The URL of the object.", "오브젝트의 URL을 말한다."),
    ("ko", "Value 0 is read.", "값 0을 읽는다."),
    ("ko", "Sends a `warning`.", "`warning`을 보낸다."),
    ("ko", "The volume is subject to a limit.", "볼륨에는 한도가 적용된다."),
)  # fmt: skip
