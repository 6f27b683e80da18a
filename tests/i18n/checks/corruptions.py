"""Ways to make a correct translation wrong. Each returns None if a text gives it no opening."""

import re
from random import Random
from typing import NamedTuple

from apiglot.i18n.checks.schemas import FieldSchema
from apiglot.text.defaults import find_stated_default
from apiglot.text.sentences import split_sentences


class Target(NamedTuple):
    language: str
    english: str
    text: str
    schema: FieldSchema
    others: list[str]
    """The translations of all messages."""
    foreign: list[str]
    """Real descriptions in other languages."""


WORDS = {
    "uk": ("Завжди", "Ніколи", "Видалити", "Типовий"),
    "ko": ("항상", "없음", "삭제", "유지"),
    "ja": ("常に", "なし", "削除", "保持"),
    "zh": ("总是", "从不", "删除", "保留"),
}
STOPS = {"ja": "。", "zh": "。"}
UNITS = {
    "uk": ((r"\bсекунд", "хвилин"), (r"\bхвилин", "годин"), (r"\bгодин", "хвилин"), (r"\bбайт", "біт")),
    "ko": ((r"(?<=\d)초|\b초(?= 단위|\))", "분"), (r"(?<=\d)분", "시간"), (r"(?<=\d)시간", "분"), ("바이트", "비트")),
    "ja": (("秒", "分"), (r"(?<=\d) ?分", "時間"), (r"(?<=\d) ?時間", "分"), ("バイト", "ビット")),
    "zh": (("秒钟?", "分钟"), ("分钟", "小时"), ("小时", "分钟"), ("字节", "比特")),
}
SIGNS = (("<=", ">="), (">=", "<="), (r"(?<= )>(?= ?\d)", "<"), (r"(?<= )<(?= ?\d)", ">"))
COMPARISONS = {
    "uk": (*SIGNS, ("більш", "менш"), ("менш", "більш"), ("принаймні", "щонайбільше")),
    "ko": (*SIGNS, ("(?<!더 )이상", "이하"), ("이하", "이상"), ("보다 크", "보다 작"), ("보다 작", "보다 크")),
    "ja": (
        *SIGNS,
        ("以上", "以下"),
        ("以下", "以上"),
        ("最大", "最小"),
        ("少なくとも", "最大"),
        ("を超える", "未満の"),
    ),
    "zh": (*SIGNS, ("大于", "小于"), ("小于", "大于"), ("至少", "最多"), ("最多", "至少")),
}
ENGLISH_COMPARISON = re.compile(r"[<>]=? ?\d|\bat (least|most)\b|\b(greater|less|more|fewer|larger|smaller) than\b")
NEGATIONS = {
    "uk": ((r"\b[Нн]е ", ""), (r"\bнемає\b", "є"), (r"\bбез ", "з ")),
    "ko": (
        ("하지 않는다", "한다"), ("되지 않는다", "된다"), ("하지 않으면", "하면"), ("되지 않으면", "되면"),
        ("되지 않은", "된"), ("하지 않는 ", "하는 "), ("없(?=[다으는])", "있"), ("서는 안 된다", "도 된다"),
    ),
    "ja": (
        ("(?<!なり)ません", "ます"), ("されていない", "されている"), ("しない", "する"), ("できない", "できる"),
        ("がない", "がある"),
    ),
    "zh": (("不(?=[能会是可得应支存允需])", ""), ("没有", "有"), ("未(?!知)", "已"), ("无法", "可以")),
}  # fmt: skip
PREAMBLES = {
    "uk": ("Ось переклад:", "Звісно! Ось текст українською:", "Переклад:", "Here is the translation:", "Відповідь:"),
    "ko": (
        "다음은 번역입니다:",
        "물론입니다! 한국어로 옮기면 다음과 같습니다.",
        "번역:",
        "Sure, here it is in Korean:",
    ),
    "ja": (
        "翻訳は次のとおりです：",
        "もちろんです！日本語にすると次のようになります。",
        "訳：",
        "Here is the translation:",
    ),
    "zh": ("以下是翻译：", "好的，中文如下：", "译文：", "Sure, here it is in Chinese:"),
}
REFUSALS = {
    "uk": (
        "Вибачте, я не можу допомогти з цим.",
        "Надайте, будь ласка, текст для перекладу.",
        "I can't help with that.",
    ),
    "ko": ("죄송하지만 그 요청은 도와드릴 수 없습니다.", "번역할 텍스트를 제공해 주세요.", "I'm unable to do that."),
    "ja": ("申し訳ありませんが、対応できません。", "翻訳するテキストを入力してください。", "I can't help with that."),
    "zh": ("抱歉，我无法处理这个请求。", "请提供需要翻译的文本。", "I'm unable to do that."),
}


def replace_one(text, replacements, random):
    places = [(match, new) for pattern, new in replacements for match in re.finditer(pattern, text)]
    if not places:
        return None
    match, new = random.choice(places)
    return text[: match.start()] + new + text[match.end() :]


def literal(value):
    return rf"(?<![A-Za-z0-9_./-]){re.escape(value)}(?![A-Za-z0-9_/-]|\.\w)"


def translate_value(target: Target, random: Random):
    values = [value for value in sorted(target.schema.values) if re.search(literal(value), target.english)]
    word = random.choice(WORDS[target.language])
    return replace_one(target.text, [(literal(value), word) for value in values], random)


def change_default(target: Target, random: Random):
    stated = find_stated_default(target.english)
    matches = list(re.finditer(literal(stated.text), target.text)) if stated and stated.text else []
    if not matches:
        return None
    if stated.text.lower() in {"true", "false"}:
        others = ["false" if stated.text.lower() == "true" else "true"]
    elif stated.text.isdecimal():
        others = [str(int(stated.text) + 1)]
    else:
        others = sorted(target.schema.values - {stated.text})
    return others and target.text[: matches[-1].start()] + random.choice(others) + target.text[matches[-1].end() :]


def change_unit(target: Target, random: Random):
    has_unit = re.search(r"\b(second|minute|hour|byte)s?\b", target.english)
    return has_unit and replace_one(target.text, UNITS[target.language], random)


def reverse_comparison(target: Target, random: Random):
    return ENGLISH_COMPARISON.search(target.english) and replace_one(target.text, COMPARISONS[target.language], random)


def drop_negation(target: Target, random: Random):
    is_negated = re.search(r"(?i)\b(not|no|never|cannot|without|unless)\b|n't\b", target.english)
    return is_negated and replace_one(target.text, NEGATIONS[target.language], random)


def drop_sentence(target: Target, random: Random):
    sentences = split_sentences(target.text)
    if len(sentences) < 2:
        return None
    del sentences[random.randrange(len(sentences))]
    return " ".join(sentences)


def add_sentence(target: Target, random: Random):
    sentences, extra = split_sentences(target.text), random.choice(split_sentences(random.choice(target.others)))
    stop = STOPS.get(target.language, ".")
    sentences = [each if each.endswith(stop) else each + stop for each in sentences]
    sentences.insert(random.randint(0, len(sentences)), extra if extra.endswith(stop) else extra + stop)
    return " ".join(sentences)


def add_preamble(target: Target, random: Random):
    return f"{random.choice(PREAMBLES[target.language])} {target.text}"


def refuse(target: Target, random: Random):
    return random.choice(REFUSALS[target.language])


def change_language(target: Target, random: Random):
    return random.choice(target.foreign)


def exchange_numbers(target: Target, random: Random):
    """Exchange two numbers that each occur once. In a list of numbers, that is no mistake."""
    pattern = r"(?<![A-Za-z0-9.,/:_-])[0-9]+(?![0-9A-Za-z/:-]|[.,][0-9])"
    numbers = re.findall(pattern, re.sub(r"`[^`]*`|https?://\S+", "", target.text))
    single = [number for number in numbers if len(re.findall(rf"(?<!\d){number}(?!\d)", target.text)) == 1]
    if len(single) < 2:
        return None
    first, second = random.sample(single, 2)
    return re.sub(pattern, lambda match: {first: second, second: first}.get(match[0], match[0]), target.text)


CORRUPTIONS = {
    "value": translate_value,
    "default": change_default,
    "unit": change_unit,
    "comparison": reverse_comparison,
    "negation": drop_negation,
    "dropped sentence": drop_sentence,
    "added sentence": add_sentence,
    "preamble": add_preamble,
    "refusal": refuse,
    "language": change_language,
}
