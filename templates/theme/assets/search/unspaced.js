// Splits a Chinese or Japanese query into words. Texts are never split: a word is found anywhere inside them.
"use strict";

globalThis.Unspaced = (() => {
  const split = (text) => text.trim().split(/\s+/);
  /** Words that say how somebody asks, not what for. In Japanese, so does every word that is all hiragana. */
  const FILLERS = new Set(split(`
    的 地 得 了 吗 嗎 呢 吧 把 被 将 將 给 給 让 讓 在 到 从 從 对 對 为 為 和 与 與 或 及 是 有 要 想 能 会 會 用 中 里 上 我 请 請 个 個 这 這 那
    如何 怎么 怎麼 怎样 怎樣 什么 什麼 为什么 為什麼 哪 哪个 哪個 哪些 哪里 哪裡 是否 可以 需要 一个 一個 某个 某個 我的 多少 多久
    使用 设置 指定 方法 字段 設定 何 方 使う 使い方 フィールド
  `));
  /** The verbs of operations, for a site whose glossary has none. */
  const VERBS = {
    create: split("创建 新建 添加 新增 建立 創建 作成 追加 登録 作る"),
    list: split("列出 列举 列表 一覧"),
    read: split("获取 查看 读取 查询 獲取 讀取 查詢 取得 参照 表示 見る"),
    update: split("更新 修改 更改 编辑 編輯 変更 編集 変える"),
    delete: split("删除 移除 删掉 刪除 削除 消去 消す"),
  };
  const HIRAGANA = /^[\p{Script=Hiragana}ー]+$/u;
  const KATAKANA = /^[\p{Script=Katakana}ー]+$/u;
  const HAN_CHARACTER = /^\p{Script=Han}$/u;
  const segmenter = Intl.Segmenter && new Intl.Segmenter("zh", { granularity: "word" });
  const KNOWN_WORDS = [...FILLERS, ...Object.values(VERBS).flat()].sort((one, other) => other.length - one.length);
  /** The pieces for a browser without a segmenter: a word from the lists above, a run of kana, or a character. */
  const PIECE = new RegExp(String.raw`${KNOWN_WORDS.join("|")}|[\p{Script=Katakana}ー]+|\p{Script=Hiragana}+|.`, "gu");

  function segment(run) {
    if (!segmenter) return run.match(PIECE);
    return Array.from(segmenter.segment(run), (each) => each.segment);
  }

  /** The browser's dictionary lacks many technical terms, and cuts them into characters (镜|像) or halves (アップ|ロード). */
  function mayBeOneWord(first, second = "") {
    return [HAN_CHARACTER, KATAKANA].some((script) => script.test(first) && script.test(second));
  }

  function joinFragments(pieces, countTexts) {
    const countPair = (at) => (mayBeOneWord(pieces[at], pieces[at + 1]) ? countTexts(pieces[at] + pieces[at + 1]) : 0);
    const words = [];
    for (let at = 0; at < pieces.length; at += 1) {
      const count = countPair(at);
      // The middle one of three fragments goes with the neighbor that it has more often, unless that one has another.
      const isWord = count > 0 && (count >= countPair(at + 1) || countPair(at + 2) > 0);
      words.push(isWord ? pieces[at] + pieces[(at += 1)] : pieces[at]);
    }
    return words;
  }

  return {
    /**
     * Return the words of a run of Han and kana, without filler words.
     * @param countTexts tells how many texts of the site contain a string.
     * @param isTerm tells whether the glossary has a string, which then stays whole.
     */
    split(run, countTexts, isTerm) {
      const pieces = segment(run);
      for (let from = 0; from < pieces.length; from += 1) {
        const last = pieces.findLastIndex((_, at) => at > from && isTerm(pieces.slice(from, at + 1).join("")));
        if (last > 0) pieces.splice(from, last + 1 - from, pieces.slice(from, last + 1).join(""));
      }
      return joinFragments(pieces, countTexts).filter((word) => isTerm(word) || !(FILLERS.has(word) || HIRAGANA.test(word)));
    },

    /** Drop the ending of a Japanese verb (送る, 送ります) and an optional long vowel (サーバー, サーバ). */
    stem: (word) => word.replace(/(?<=\p{Script=Han})\p{Script=Hiragana}+$|(?<=...)ー$/u, ""),

    /** Return the English meanings of a verb, each as a list of words. */
    translateVerb: (word) => Object.keys(VERBS).filter((verb) => VERBS[verb].includes(word)).map((verb) => [verb]),
  };
})();
