"""Recognize a model that apologizes, declines or asks for the text, instead of translating it."""

import re

_REFUSALS = {
    "ar": "آسف|أعتذر|عذر[اً]|لا أستطيع|لا يمكنني|تقديم النص",
    "bg": "съжалявам|не мога|предоставете текста",
    "cs": "omlouvám|je mi líto|nemohu|nemůžu|poskytněte .{0,12}text",
    "da": "beklager|jeg kan (?:desværre )?ikke|angiv .{0,12}teksten",
    "de": r"entschuldigung|kann ich|(?:geben|senden|schicken|stellen|nennen) sie .{0,16}\btext\b",
    "el": "λυπάμαι|συγγνώμη|δεν μπορώ",
    "es": r"\bdisculp[ae]|(?:proporcion|env[ií]|facilit)\w+ el texto",
    "fa": "مت[أا]سفم|نمی.?توانم",
    "fi": r"anteeksi|pahoillani|\ben voi\b",
    "fr": r"je ne suis pas en mesure|(?:fourni|envoy|donne)[\w-]+ le texte",
    "he": "מצטער|איני יכול|אני לא יכול",
    "hi": "क्षमा कर|माफ़? (?:कर|कीज)|मुझे खेद|मैं .{0,40}नहीं",
    "hu": "sajnálom|elnézést|nem tudok",
    "id": r"\bmaaf\b|saya tidak (?:bisa|dapat)|berikan teks",
    "it": r"non sono in grado|(?:forni|invia)\w* il testo",
    "ja": "すみません|ごめんなさい|お手伝いでき|お応えでき|テキストを(?:提供|教え|送っ)",
    "ko": "텍스트를 (?:제공해|보내|알려) ?주",
    "nb": "beklager|jeg kan (?:dessverre )?ikke",
    "nl": r"\bsorry\b|het spijt me|\bik kan\b|\bkan ik\b|(?:geef|stuur) .{0,12}de tekst",
    "pl": r"przykro mi|(?:podaj|podać|prześlij) tekst",
    "pt": r"sinto muito|\blamento\b|(?:forneça|envie) o texto",
    "ro": "îmi pare rău|nu (?:te|vă) pot",
    "ru": "к сожалению|простите|(?:предоставьте|пришлите) текст",
    "sv": "ledsen|tyvärr|jag kan inte",
    "th": "ขออภัย|ขอโทษ|ฉันไม่สามารถ",
    "tr": r"üzgünüm|özür dilerim|yard\w+ olamam|çeviremem",
    "uk": "(?:надайте|надішліть) текст",
    "vi": "xin lỗi|tôi không thể|cung cấp văn bản",
    "zh": "对不起|對不起|我不能|我無法|[请請]提供.{0,12}(?:文本|文字|内容|內容)",
}
"""By language. These add to the words that the check `commentary-added` knows."""
_SIMILAR_ENGLISH = re.compile(
    r"sorry|apolog|unfortunately|\b(?:I|we)\b|\b(?:provide|send|give|supply|enter|specify|pass)\b.*\b(?:text|content)",
    re.IGNORECASE,
)
"""A source text whose right translation may sound like a refusal: `Provide the text of the note.`"""


def is_refusal(answer: str, msgid: str, language: str) -> bool:
    """Return whether an answer has the words of a refusal, although its source text has nothing like them."""
    pattern = _REFUSALS.get(language)
    return bool(pattern and re.search(pattern, answer.lower()) and not _SIMILAR_ENGLISH.search(msgid))
