// Finds a query word for word in the descriptions, and the sentence that a result should quote. Needs words.js and index.js.
/* global PAGE, PARAMETER, TYPE, wordsOf */
"use strict";

globalThis.Quotes = (() => {
  // Matches between the sentences of "It fails. Try again." and "失败。请重试。", but not after "e.g." or "i.e.".
  const SENTENCE_BREAK = /(?<=[.!?])(?<!\b\w\.\w\.)\s+|(?<=。)/;

  /** `Multi-Attach error:` gives ` multi attach error `, so that only whole words match. */
  const spell = (text) => ` ${wordsOf(text).map(({ word }) => word).join(" ")} `;

  return class {
    constructor(index, query) {
      this.index = index;
      this.words = wordsOf(query).map(({ word }) => word);
      this.phrase = spell(query);
    }

    /** Whether a text has the words of the query in their order. One word is not a phrase. */
    hasPhrase(text) {
      return this.words.length > 1 && spell(text).includes(this.phrase);
    }

    /** Whether one of the strings with these numbers has the query word for word, even if that is one word. */
    isIn(...numbers) {
      return numbers.some((number) => spell(this.index.strings[number].text).includes(this.phrase));
    }

    /** Return the entries whose description has the phrase. The copies of a parameter count once. */
    findEntries() {
      const { entries, holding, strings, tokens } = this.index;
      if (this.words.length < 2) return [];
      const [rarest] = this.words.map((word) => holding[tokens.get(word)] ?? []).sort((one, other) => one.length - other.length);
      const texts = new Set(rarest.filter((number) => this.hasPhrase(strings[number].text)));
      const found = entries.filter(({ text, rest }) => texts.has(text) || texts.has(rest));
      const distinct = found.filter(({ kind }) => kind !== PARAMETER);
      for (const copy of found.filter(({ kind }) => kind === PARAMETER)) {
        if (!distinct.some(({ name }) => name === copy.name)) distinct.push(copy);
      }
      return distinct;
    }

    /** Return the sentences of an entry's description. That of a page is stored with the type that it is named after. */
    listSentences(entry) {
      const type = entry.kind === PAGE && entry.page.sections.find(({ kind, name }) => kind === TYPE && name === entry.name);
      const { text, rest } = type || entry;
      const [summary, others] = [text, rest].map((number) => this.index.strings[number].text);
      // A summary that was cut short is repeated in full.
      return [summary.endsWith("…") ? "" : summary, ...others.split(SENTENCE_BREAK)].filter(Boolean);
    }
  };
})();
