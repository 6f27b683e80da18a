"""Chinese and Japanese queries are found as people type them: without spaces."""

import json
import re
import shutil
import subprocess
from pathlib import Path

import polib
import pytest
from apiglot import Project
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.search_worker import ask_worker
from tests.i18n.projects import edit_entry
from tests.rest.pages import OK, describe_api, json_body
from tests.support.data_folder import require_data

LOCALES = ("zh", "ja")
VAULT, PETS = "reference/safe/vault-v1/", "reference/operations/pets/"
LEAST_RATE = 75
FIELDS = {
    "bucket": ("The name of the bucket.", "存储桶的名称。", "バケットの名前です。"),
    "rotate": ("Whether to rotate the key.", "是否自动轮换密钥？", "鍵を自動でローテーションするかどうかです。"),
    "alarm": ("The time of the upload alarm.", "速度过低时上传告警。", "速度が低いとアップロードを止めます。"),
    "bandwidth": ("The upload speed.", "每个节点的上传速度。", "ノードごとのアップロード速度です。"),
    "host": ("The address of the server.", "服务器的地址。", "サーバのアドレスです。"),
    "notify": ("Sends a letter.", "发送一封信。", "手紙を送ります。"),
    "notes": ("Some long notes.", f"{'很长的说明，' * 40}不含水印。", f"{'長い説明、' * 40}透かしなし。"),
    "readPort": ("The port to read from.", "用于读的端口。", "読むためのポートです。"),
    "writePort": ("The port to write to.", "用于写的端口。", "書くためのポートです。"),
    "adminPort": ("The port for staff.", "供管理员连接。", "管理者が接続します。"),
    "adminName": ("The login of the staff.", "供管理员登录。", "管理者がログインします。"),
}
TEXTS = (
    *FIELDS.values(),
    ("List pets", "获取宠物列表", "ペットの一覧を取得"),
    ("Create a pet", "创建宠物", "ペットを作成"),
    ("Delete a pet", "删除宠物", "ペットを削除"),
    ("Get the history of feeding", "获取喂食历史", "給餌の履歴を取得"),
    ("Each visit has one.", "每次访问都有一条。", "訪問ごとに1件あります。"),
    ("Its visit history is lost.", "其访问历史会丢失。", "訪問履歴は失われます。"),
    ("What its friends call it.", "朋友使用的昵称。", "友達が使う愛称です。"),
)
SPEC = {"type": "object", "properties": {name: {"type": "string", "description": FIELDS[name][0]} for name in FIELDS}}
SCHEMA = {"openAPIV3Schema": {"type": "object", "properties": {"spec": SPEC}}}
CRD = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "vaults.safe.example.com"},
    "spec": {
        "group": "safe.example.com",
        "scope": "Namespaced",
        "names": {"kind": "Vault", "plural": "vaults"},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": SCHEMA}],
    },
}
PET = {"properties": {"nickname": {"type": "string", "description": "What its friends call it."}}}
PATHS = {
    "/pets": {
        "get": {"summary": "List pets", "responses": OK},
        "post": {"summary": "Create a pet", "requestBody": json_body(PET), "responses": OK},
    },
    "/pets/{id}": {"delete": {"summary": "Delete a pet", "description": "Its visit history is lost.", "responses": OK}},
    "/feeds": {"get": {"summary": "Get the history of feeding", "description": "Each visit has one.", "responses": OK}},
}
needs_node = pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")


@pytest.fixture(scope="module")
def address(apiglot, tmp_path_factory):
    """A site with a CRD and a REST API, in the compact layout and without a glossary."""
    folder = tmp_path_factory.mktemp("unspaced")
    assert apiglot("init", folder, "--locales", "en,zh,ja,fr").exit_code == 0
    (folder / "vault.json").write_text(json.dumps(CRD))
    (folder / "pets.json").write_text(json.dumps(describe_api(PATHS, {})))
    project = Project.load(folder)
    project.import_sources(folder / "vault.json", folder / "pets.json")
    project.update_catalogs()
    for column, locale in enumerate(LOCALES, start=1):
        translations = {row[0]: row[column] for row in TEXTS}
        for path in (folder / "locales" / locale).rglob("*.po"):
            catalog = polib.pofile(str(path))
            for entry in catalog:
                entry.msgstr = translations.get(entry.msgid, entry.msgstr)
            catalog.save()
    edit_entry(folder, "fr", "Sends a letter.", "safe", msgstr="Déclenche l’envoi d'une lettre.")
    edit_entry(folder, "fr", "Some long notes.", "safe", msgstr="Notes sur chaque envoi.")
    result = apiglot("--project", folder, "build")
    assert result.exit_code == 0, result.output
    with serving(folder / "site") as served:
        yield served


@pytest.fixture(scope="module")
def search(browser, address):
    with browser.new_page() as page:

        def ask(locale, query):
            if page.url != f"{address}{locale}/":
                page.goto(f"{address}{locale}/")
            return ask_worker(page, [query])[0]

        yield ask


FIELD_QUERIES = [
    ("zh", "存储桶名称", "bucket"),
    ("zh", "密钥轮换", "rotate"),
    ("zh", "如何设置服务器地址", "host"),
    ("zh", "Ｖａｕｌｔ的密钥", "rotate"),
    ("ja", "バケット名", "bucket"),
    ("ja", "ﾊﾞｹｯﾄ", "bucket"),
    ("ja", "鍵をローテーションしたい", "rotate"),
    ("ja", "サーバーアドレス", "host"),
    ("ja", "手紙を送る", "notify"),
]


@pytest.mark.parametrize(("locale", "query", "field"), FIELD_QUERIES)
def test_every_word_of_an_unspaced_query_is_found(search, locale, query, field):
    best = max(search(locale, query).rows, key=lambda row: row.score)

    assert (best.title, best.missing) == (f"Vault.spec.{field}", [])


@pytest.mark.parametrize("locale", LOCALES)
def test_browser_without_a_segmenter_finds_the_same_fields(browser, address, locale):
    fields = {query: field for each, query, field in FIELD_QUERIES if each == locale}
    # Only a segmenter can split a compound of two katakana words.
    fields.pop("サーバーアドレス", None)
    changed = []

    def remove_segmenter(route):
        changed.append(route.request.url)
        route.fulfill(body=f"delete Intl.Segmenter;\n{route.fetch().text()}", content_type="text/javascript")

    with browser.new_page() as page:
        page.route("**/unspaced.js", remove_segmenter)
        page.goto(f"{address}{locale}/")
        best = [max(answer.rows, key=lambda row: row.score) for answer in ask_worker(page, list(fields))]

    assert changed
    assert [(row.title, row.missing) for row in best] == [(f"Vault.spec.{field}", []) for field in fields.values()]


@pytest.mark.parametrize(("locale", "query"), [("zh", "访问历史"), ("ja", "訪問履歴")])
def test_whole_phrase_in_a_description_comes_before_one_of_its_words_in_a_title(search, locale, query):
    assert search(locale, query).url == f"{PETS}#delete-pets-id"


@pytest.mark.parametrize(("locale", "query"), [("zh", "上传速度"), ("ja", "アップロード速度")])
def test_whole_phrase_comes_before_its_scattered_words(search, locale, query):
    assert search(locale, query).titles(1)[:2] == ["Vault.spec.bandwidth", "Vault.spec.alarm"]


@pytest.mark.parametrize(("locale", "query"), [("zh", "管理员端口"), ("ja", "管理者ポート")])
def test_word_finds_the_english_name_that_other_fields_translate_with_it(search, locale, query):
    best = max(search(locale, query).rows, key=lambda row: row.score)

    assert (best.title, best.missing) == ("Vault.spec.adminPort", [])


@pytest.mark.parametrize(
    ("locale", "query", "url"),
    [
        ("en", "delete vault", f"{VAULT}#delete"),
        ("zh", "删除Vault", f"{VAULT}#delete"),
        ("zh", "怎么添加宠物", f"{PETS}#post-pets"),
        ("zh", "移除宠物", f"{PETS}#delete-pets-id"),
        ("zh", "宠物昵称", f"{PETS}#post-pets-body-fields-nickname"),
        ("ja", "Vaultを削除", f"{VAULT}#delete"),
        ("ja", "ペットを追加する方法", f"{PETS}#post-pets"),
        ("ja", "ペット一覧", f"{PETS}#get-pets"),
    ],
)
def test_task_leads_to_its_operation(search, locale, query, url):
    assert search(locale, query).url == url


@pytest.mark.parametrize("query", ["envoi lettre", "L'envoi d’une lettre"])
def test_french_word_is_found_after_an_elided_article(search, query):
    best = max(search("fr", query).rows, key=lambda row: row.score)

    assert (best.title, best.missing) == ("Vault.spec.notify", [])


def test_long_text_is_shown_around_the_word(search):
    assert "不含水印" in search("zh", "水印").rows[0].text


def test_search_box_marks_the_words_and_not_their_clause(opened, address):
    tab = opened()
    tab.page.goto(f"{address}zh/")

    tab.page.locator(".md-search__input").fill("密钥轮换")

    expect(tab.page.locator(".md-search-result__list mark")).to_have_text(["轮换", "密钥"])
    assert tab.troubles == []


def assert_queries_are_found(site: Path, name: str) -> None:
    table = Path(__file__).with_name("unspaced_queries") / name
    command = ["node", table.parents[3] / "tools/score_search.mjs", site, table]

    report = subprocess.run(command, capture_output=True, encoding="utf-8", check=True).stdout

    assert "found nothing" not in report
    assert min(map(int, re.findall(r"first \((\d+)%\)", report))) >= LEAST_RATE, report


@needs_node
@pytest.mark.repeats("test_every_word_of_an_unspaced_query_is_found")
def test_kubernetes_in_the_chinese_of_kubernetes_io(apiglot, data, tmp_path):
    assert apiglot("init", tmp_path, "--locales", "en,zh-CN").exit_code == 0
    for command in (
        ("import", data / "openapi/kubernetes-1.35-swagger.json", "--update"),
        ("harvest", "--locale", "zh-CN", require_data("website/zh-cn"), "--accept"),
        ("build", "--locale", "zh-CN"),
    ):
        assert apiglot("--project", tmp_path, *command).exit_code == 0

    assert_queries_are_found(tmp_path / "site", "kubernetes.tsv")


@needs_node
@pytest.mark.repeats("test_task_leads_to_its_operation")
def test_dify_in_its_own_chinese_and_japanese(apiglot, data, tmp_path):
    documents = data / "translated/dify/current"
    options = ("--source-pages", documents / "en.json", "--accept")
    assert apiglot("init", tmp_path, "--locales", "en,zh,ja").exit_code == 0
    for command in (
        ("import", documents / "en.json", "--update"),
        *(("harvest", "--locale", locale, documents / f"{locale}.json", *options) for locale in LOCALES),
        ("build",),
    ):
        assert apiglot("--project", tmp_path, *command).exit_code == 0

    assert_queries_are_found(tmp_path / "site", "dify.tsv")
