# The titles that `!!! note` and the like imply. Model-written; no native speaker has reviewed them.
Abstract: {de: Zusammenfassung, es: Resumen, fr: Résumé, ja: 概要, ko: 요약, pt_BR: Resumo, uk: Стислий виклад, zh_Hans: 摘要}
Attention: {de: Achtung, es: Atención, fr: Attention, ja: 注意, ko: 주의, pt_BR: Atenção, uk: Увага, zh_Hans: 注意}
Bug: {de: Programmfehler, es: Defecto, fr: Bogue, ja: バグ, ko: 버그, pt_BR: Defeito, uk: Вада, zh_Hans: 缺陷}
Caution: {de: Vorsicht, es: Precaución, fr: Prudence, ja: 注意, ko: 주의, pt_BR: Cuidado, uk: Обережно, zh_Hans: 小心}
Danger: {de: Gefahr, es: Peligro, fr: Danger, ja: 危険, ko: 위험, pt_BR: Perigo, uk: Небезпека, zh_Hans: 危险}
Error: {de: Fehler, es: Error, fr: Erreur, ja: エラー, ko: 오류, pt_BR: Erro, uk: Помилка, zh_Hans: 错误}
Example: {de: Beispiel, es: Ejemplo, fr: Exemple, ja: 例, ko: 예시, pt_BR: Exemplo, uk: Приклад, zh_Hans: 示例}
Failure: {de: Fehlschlag, es: Fallo, fr: Échec, ja: 失敗, ko: 실패, pt_BR: Falha, uk: Невдача, zh_Hans: 失败}
Hint: {de: Tipp, es: Sugerencia, fr: Indication, ja: ヒント, ko: 힌트, pt_BR: Sugestão, uk: Підказка, zh_Hans: 提示}
Important: {de: Wichtig, es: Importante, fr: Important, ja: 重要, ko: 중요, pt_BR: Importante, uk: Важливо, zh_Hans: 重要}
Info: {de: Information, es: Información, fr: Information, ja: 情報, ko: 정보, pt_BR: Informação, uk: Інформація, zh_Hans: 信息}
Note: {de: Hinweis, es: Nota, fr: Remarque, ja: 備考, ko: 참고, pt_BR: Observação, uk: Примітка, zh_Hans: 备注}
Question: {de: Frage, es: Pregunta, fr: Question, ja: 質問, ko: 질문, pt_BR: Pergunta, uk: Запитання, zh_Hans: 问题}
Quote: {de: Zitat, es: Cita, fr: Citation, ja: 引用, ko: 인용, pt_BR: Citação, uk: Цитата, zh_Hans: 引用}
Success: {de: Erfolg, es: Éxito, fr: Succès, ja: 成功, ko: 성공, pt_BR: Sucesso, uk: Успіх, zh_Hans: 成功}
Tip: {de: Tipp, es: Consejo, fr: Astuce, ja: ヒント, ko: 팁, pt_BR: Dica, uk: Порада, zh_Hans: 提示}
Warning: {de: Warnung, es: Advertencia, fr: Avertissement, ja: 警告, ko: 경고, pt_BR: Aviso, uk: Попередження, zh_Hans: 警告}
