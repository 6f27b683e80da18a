# Model-written translations of Kubernetes descriptions; no native speaker has reviewed them. See NOTICE.
# Each key identifies an English sentence by digests and letter case. See "Built-in translations" in CONTRIBUTING.md.
io.k8s.api.authentication.v1.BoundObjectReference:
- 0fd929bf11b5e158 A4A5A49: Посилання на обʼєкт, до якого привʼязано токен.
io.k8s.api.authentication.v1.BoundObjectReference/apiVersion:
- 77c00d0ff5fdd017 3A8AAA20: Версія API обʼєкта, на який вказує посилання.
io.k8s.api.authentication.v1.BoundObjectReference/kind:
- d16e8649ebd1550a 17: Вид обʼєкта, на який вказує посилання.
  10eba7ba205da6d7 f41499c81a500733 A12A5A5: 'Допустимі види: ''Pod'' і ''Secret''.'
- d16e8649ebd1550a 17: Вид обʼєкта, на який вказує посилання.
  5cf36f3d5cfd109d 0797d1a805446be0 A12A2A5A3A9A6A15A7A6A12: 'Допустимі види: ''Pod'', ''Secret'', ''Node'', ''ValidatingWebhookConfiguration'' і ''MutatingWebhookConfiguration''.'
io.k8s.api.authentication.v1.BoundObjectReference/name:
- a22bd279cbfa3500 17: Імʼя обʼєкта, на який вказує посилання.
io.k8s.api.authentication.v1.BoundObjectReference/uid:
- 190e73541192c7e4 16: UID обʼєкта, на який вказує посилання.
io.k8s.api.authentication.v1.SelfSubjectReview:
- 34357ea46b95204b A3A6A83: Відомості, які kube-apiserver має про користувача, що надсилає цей запит.
  5ce47d930497a54c 8b14c92b48fafd16 A74: Якщо користувач діє від імені іншого (impersonation), він отримає відомості про того, від чийого імені діє.
  6a44df4bb56df376 39c1f8d951ebf845 A107: У такому разі, як і під час автентифікації за заголовками запиту, усі додаткові ключі повертаються малими літерами незалежно від початкового регістру.
io.k8s.api.authentication.v1.SelfSubjectReview/status:
- 4fbbf5deb4e15975 48: Сервер записує в це поле атрибути користувача.
io.k8s.api.authentication.v1.SelfSubjectReviewStatus:
- d8a7dd0f9cf39b24 A3A6A5A49: Статус, який kube-apiserver заповнює та повертає користувачеві.
io.k8s.api.authentication.v1.SelfSubjectReviewStatus/userInfo:
- 9492d7d82b08afd9 4A56: Набір атрибутів користувача, що надсилає цей запит.
- d66f82365c132ba3 A39: Атрибути користувача, що надсилає цей запит.
io.k8s.api.authentication.v1.TokenRequest:
- 82d2b71ac6adc2ec A4A43: Запитує токен для заданого службового облікового запису.
io.k8s.api.authentication.v1.TokenRequest/status:
- 757d62a81cb61298 72: Вказує, чи можна автентифікувати токен; це поле заповнює сервер.
io.k8s.api.authentication.v1.TokenRequestSpec:
- 6dc6523a75050087 A4A6A50: Параметри запиту токена, які надає клієнт.
io.k8s.api.authentication.v1.TokenRequestSpec/attestations:
- 8cf9e3324318a95e 52: Мапа, що зіставляє загальновідомі ключі зі списками рядків.
  41144ea7e773e389 12055dd18af5d6f2 A81: Значення кожного ключа мають особливий зміст, описаний у визначенні цього ключа.
  5c9cef502cf9fc9a 0c0bac93c04be462 A26A9AAAA28: Запитуючи токен, можна попросити сервер API Kubernetes засвідчити певні твердження.
  1f4e815d417504f5 c74cea0109159323 A2AAAA60: Залежно від ключа в цій мапі сервер API може виконувати перевірки авторизації.
io.k8s.api.authentication.v1.TokenRequestSpec/audiences:
- 869080389e2b9c97 43: Аудиторії, для яких призначено токен.
  4f79aa6a2982cee9 0a902e243b39e5fb A115: Одержувач токена повинен мати ідентифікатор зі списку аудиторій токена, інакше йому слід відхилити токен.
  5e6fad0b608f29d8 0d2f3eeb29a83192 A137: З токеном, виданим для кількох аудиторій, можна автентифікуватися в будь-якій із них, але це передбачає високий рівень довіри між цільовими аудиторіями.
io.k8s.api.authentication.v1.TokenRequestSpec/boundObjectRef:
- e0eddb7712f28a8a 5A5A49: Посилання на обʼєкт, до якого буде привʼязано токен.
  2f2c3c07723978f7 269cd2c35c1c9150 A53: Токен буде дійсним лише доти, доки існує привʼязаний обʼєкт.
  71b48aea73f18fda c940819d6c73ea06 AAAAA2AAA7A4A28A4A5A25: 'ПРИМІТКА: точка доступу TokenReview сервера API перевірятиме BoundObjectRef, але інші аудиторії можуть цього не робити.'
  fcaa0005d5ab0832 8ee05c25a6f02df7 A3A9A36: Якщо потрібне швидке відкликання, задавайте невелике значення ExpirationSeconds.
io.k8s.api.authentication.v1.TokenRequestSpec/expirationSeconds:
- efba1d84a69878d7 10A50: Бажаний строк дії запиту.
  f9df77505cfe0c6a 76a9f58a1d526cd9 A108: Видавець токена може повернути токен з іншим строком дії, тож клієнту потрібно перевіряти поле 'expiration' у відповіді.
io.k8s.api.authentication.v1.TokenRequestStatus:
- 6c40a5048352d727 A4A6A31: Результат запиту токена.
io.k8s.api.authentication.v1.TokenRequestStatus/expirationTimestamp:
- 2bab9c3508e56fd8 10A47: Час закінчення строку дії повернутого токена.
io.k8s.api.authentication.v1.TokenReview:
- ed43360801f81e08 A4A45: Намагається автентифікувати токен, тобто встановити, якому відомому користувачеві він належить.
  e209853154b61fac a9f984d5b67557c1 A3A4A78: 'Примітка: втулок kube-apiserver, що автентифікує токени через вебхук, може кешувати запити TokenReview.'
io.k8s.api.authentication.v1.TokenReview/status:
- 21dbf2bf2c535a84 74: Сервер вказує в цьому полі, чи можна автентифікувати запит.
io.k8s.api.authentication.v1.TokenReviewSpec:
- 652f2925554ffdf2 A4A5A48: Опис запиту на автентифікацію токена.
io.k8s.api.authentication.v1.TokenReviewSpec/audiences:
- efd391a6448efc05 86: Список ідентифікаторів сервера ресурсів, якому предʼявлено токен.
  810a122493f8cc70 e1b2d7214e7def19 A101: Автентифікатори токенів, що враховують аудиторію, перевірятимуть, чи призначено токен принаймні для однієї з аудиторій у цьому списку.
  e564ae0cade38f52 1e8f072e99795207 A63A18: Якщо аудиторій не вказано, стандартно використовуватиметься аудиторія сервера API Kubernetes.
io.k8s.api.authentication.v1.TokenReviewSpec/token:
- 1cb53140ece9abd7 27: Непрозорий токен предʼявника (bearer token).
io.k8s.api.authentication.v1.TokenReviewStatus:
- f72386a68bef40f3 A4A5A47: Результат запиту на автентифікацію токена.
io.k8s.api.authentication.v1.TokenReviewStatus/audiences:
- e832dd1168167622 83A4A13: Ідентифікатори аудиторій, сумісні як із TokenReview, так і з токеном; їх вибирає автентифікатор.
  83452e2bb021867e 96255a44ef150b54 A48A4A5A33: Це можуть бути будь-які ідентифікатори з перетину аудиторій TokenReviewSpec та аудиторій токена.
  b2a784466f1c141b 62ee57fe24a20cac A11A4A5AAA126A4A26: 'Клієнту API TokenReview, який задає поле spec.audiences, слід перевіряти, чи повернуто в полі status.audiences сумісний ідентифікатор: так він переконається, що сервер TokenReview враховує аудиторію.'
  6f14852a1215140b c484c542cb44af75 A2A4A106A9AAA6: Якщо TokenReview повертає порожнє поле status.audience, а status.authenticated має значення "true", токен дійсний для аудиторії сервера API Kubernetes.
io.k8s.api.authentication.v1.TokenReviewStatus/authenticated:
- ed06b3e4a8e6c6b5 61: Вказує, що токен повʼязано з відомим користувачем.
io.k8s.api.authentication.v1.TokenReviewStatus/error:
- b27fea84d07ed543 42: Вказує, що токен не вдалося перевірити
io.k8s.api.authentication.v1.TokenReviewStatus/user:
- baed6e9fefe22595 9A3A33: Відомості UserInfo, повʼязані з наданим токеном.
io.k8s.api.authentication.v1.UserInfo:
- ae738fa3878d6268 A3A58A12: Інформація про користувача, потрібна для реалізації інтерфейсу user.Info.
io.k8s.api.authentication.v1.UserInfo/extra:
- d4e0ad4309e9fc10 57: Будь-яка додаткова інформація від автентифікатора.
- 46a98811c4b41e29 A49: Будь-яка додаткова інформація від автентифікатора.
io.k8s.api.authentication.v1.UserInfo/groups:
- c9c6512e91be3d4c 41: Імена груп, до яких належить цей користувач.
- 6d132219f129ee81 A32: Імена груп, до яких належить цей користувач.
io.k8s.api.authentication.v1.UserInfo/uid:
- e404403b5a8f068d 49: Унікальне значення, що ідентифікує цього користувача й не змінюється з часом.
  f1eb1f17fcd84c79 fb029ce630a47d11 A73AAA1: Якщо цього користувача видалити й додати іншого з тим самим імʼям, вони матимуть різні UID.
- 89b9cffde54a3db9 A43: Унікальне значення, що ідентифікує цього користувача й не змінюється з часом.
  6802ba1491a162a0 fb029ce630a47d11 A73AAA1: Якщо цього користувача видалити й додати іншого з тим самим імʼям, вони матимуть різні UID.
io.k8s.api.authentication.v1.UserInfo/username:
- 6cc1bf07ef9b2051 66: Імʼя, що однозначно ідентифікує цього користувача серед усіх активних користувачів.
- fed6287e234cdae5 A55: Імʼя, що однозначно ідентифікує цього користувача серед усіх активних користувачів.
