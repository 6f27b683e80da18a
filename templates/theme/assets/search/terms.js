// Finds the terms of a query in the site's texts: as typed, in another form, or through the glossary.
// Needs index.js and vocabulary.js.
/* global JOINED, UNSPACED, Vocabulary, wordsOf */
"use strict";

globalThis.TermFinder = (() => {
  /** What a word is worth that is not the one typed: one with the same meaning, or one that is only like it. */
  const CLOSENESS = { synonym: 0.85, similar: 0.7 };
  const SHORTEST_INSIDE = 4;
  const SHORTEST_FAMILY = 5;
  /** Matches API names and values (`archived_at`, `draft archived`) and English prose (`Archive the file`). */
  const ENGLISH_TEXT = /^\s*[a-z_][\w ]*$|^[A-Z]\w*[A-Z]\w*$|(?:^|\s)(?:[Tt]he|[Tt]his|[Ww]hether|and|from|when|with)\s/;

  const isEnglish = (word) => /^[a-z]/.test(word);

  function append(map, key, values) {
    if (!map.has(key)) map.set(key, []);
    for (const value of values) map.get(key).push(value);
  }

  function raise(found, strings, worth) {
    for (const string of strings) if (worth > found[string]) found[string] = worth;
  }

  return class {
    /** @param rows everyday words, as `Vocabulary` takes them. */
    constructor(index, rows) {
      this.index = index;
      this.vocabulary = new Vocabulary(index.language, rows, (word) => this.#isIndexed(word), (word) => this.#listInside(word).length, (word) => this.#isUsedInEnglish(word));
      this.shortNames = new Map();
      /** The strings of the index and then those of `add`. Everything else refers to a string by its number here. */
      this.texts = index.strings.map(({ text }) => text);
      this.numbers = new Map(index.numbers);
      this.stringsByRoot = new Map();
      this.stringsByToken = new Map();
      for (const [token, number] of index.tokens) this.#addToken(token, index.holding[number]);
    }

    /** Make a text searchable, and return its number. */
    add(text) {
      if (!this.numbers.has(text)) {
        const number = this.texts.push(text) - 1;
        this.numbers.set(text, number);
        const tokens = new Set(wordsOf(text).flatMap(({ word, parts }) => [word, ...parts]));
        for (const token of tokens) this.#addToken(token, [number]);
      }
      return this.numbers.get(text);
    }

    #addToken(token, strings) {
      if (!this.stringsByToken.has(token[0])) this.stringsByToken.set(token[0], new Map());
      append(this.stringsByToken.get(token[0]), token, strings);
      append(this.stringsByRoot, UNSPACED.test(token) ? token : this.vocabulary.findRoot(token), strings);
    }

    #isIndexed(root) {
      return this.stringsByRoot.has(root);
    }

    #isUsedInEnglish(word) {
      return isEnglish(word) && this.#listStrings(word).some((string) => ENGLISH_TEXT.test(this.texts[string]));
    }

    /**
     * Return the terms of a query. Besides `text`, `words` and `meanings`, each has:
     * - `roots`: the roots of every word that stands for it;
     * - `found`: how well each string has it, from 0 to 1;
     * - `spread`: for each meaning of several words, how well each string has each word.
     * @param listSynonyms returns more English words for an English word.
     */
    find(text, listSynonyms = () => []) {
      const words = wordsOf(text).map(({ word }) => word);
      return this.vocabulary.read(text).map((term) => {
        const spelled = this.#correct(term);
        const synonyms = [spelled.words, ...spelled.meanings].flatMap((each) => listSynonyms(each.join(" ")));
        return this.#match(spelled, synonyms, this.#listCompounds(words, term.text));
      });
    }

    #correct(term) {
      const root = this.vocabulary.findRoot(term.text);
      const isInside = () => !isEnglish(root) && root.length >= SHORTEST_INSIDE && this.#listInside(root).length > 0;
      if (term.meanings.length || term.words.length > 1 || this.#isIndexed(root) || isInside()) return term;
      const word = this.index.corrected(term.text);
      return { text: term.text, words: [word], meanings: this.vocabulary.read(word)[0]?.meanings ?? [] };
    }

    /** Return what a word forms with its neighbors in the query, if the texts have it: `user group`, `log in`. */
    #listCompounds(words, word) {
      const at = words.indexOf(word);
      if (at < 0 || !isEnglish(word)) return [];
      const pairs = [words.slice(Math.max(0, at - 1), at + 1), words.slice(at, at + 2)].filter((pair) => pair.length > 1);
      return pairs.map((pair) => pair.join("")).filter((compound) => this.#isIndexed(this.vocabulary.findRoot(compound)));
    }

    #match({ text, words, meanings: direct }, synonyms, compounds) {
      const meanings = [...direct, ...direct.flatMap((meaning) => this.shortNames.get(meaning.join("")) ?? [])];
      const translated = isEnglish(text) ? [] : meanings.flatMap((meaning) => this.index.language.translations(meaning).slice(0, 1));
      const related = isEnglish(text) ? [] : this.#listRelated(direct);
      const readings = [
        ...[words.join(" "), ...compounds].map((phrase) => [phrase, 1]),
        ...[...meanings, ...translated].flatMap((meaning) => [meaning.join(" "), meaning.join("")]).map((phrase) => [phrase, isEnglish(text) ? CLOSENESS.synonym : 1]),
        ...synonyms.map((phrase) => [phrase, CLOSENESS.similar]),
      ];
      const term = { text, words, meanings, roots: new Map(), found: this.#findOtherWords(text, meanings, related), spread: [] };
      const isKnown = meanings.length > 0 || words.some((word) => this.#isIndexed(this.vocabulary.findRoot(word)));
      for (const [phrase, closeness] of new Map(readings.reverse())) this.#addReading(term, this.vocabulary.listRoots(phrase), closeness, isKnown);
      // A phrase may also mean what its words mean one by one.
      const parts = words.length > 1 && !isEnglish(text) ? words.flatMap((word) => this.vocabulary.read(word)) : [];
      for (const root of this.vocabulary.listRoots([related, parts.map((part) => part.meanings)].flat(3).join(" "))) {
        if (!term.roots.has(root)) term.roots.set(root, CLOSENESS.synonym);
      }
      return term;
    }

    #addReading(term, roots, closeness, isKnown) {
      const found = roots.map((root) => this.#findRoot(root, closeness, isKnown));
      for (const root of roots) term.roots.set(root, Math.max(closeness, term.roots.get(root) ?? 0));
      found[0]?.forEach((worth, string) => {
        if (worth) term.found[string] = Math.max(term.found[string], Math.min(...found.map((each) => each[string])));
      });
      if (found.length > 1) term.spread.push(found);
    }

    /** How well each string has a root. Where words are spaced, only an unknown one can be part of a longer one. */
    #findRoot(root, closeness, isKnown) {
      const found = new Float32Array(this.texts.length);
      if (UNSPACED.test(root)) raise(found, this.#listInside(root), closeness);
      else if (JOINED.test(root) && root.length > 1) raise(found, this.#listInside(root), closeness * CLOSENESS.similar);
      else if (!isKnown) {
        const canBeInside = !isEnglish(root) && root.length >= SHORTEST_INSIDE;
        raise(found, canBeInside ? this.#listInside(root) : this.#listStrings(`${root}*`), closeness * CLOSENESS.similar);
      }
      raise(found, this.stringsByRoot.get(root) ?? [], closeness);
      return found;
    }

    #listInside(root) {
      const found = [];
      for (const [other, strings] of this.stringsByRoot) if (other.includes(root)) found.push(strings);
      return found.flat();
    }

    /** Return what the API may say for some English meanings, as `max` for `maximum`. */
    #listRelated(meanings) {
      const terms = meanings.map((meaning) => this.vocabulary.read(meaning.join(" "))).filter((each) => each.length === 1);
      return terms.flatMap(([term]) => term.meanings);
    }

    /** How well each string has a term in other words: a translation may use any word of the same meaning. */
    #findOtherWords(text, meanings, related) {
      const found = new Float32Array(this.texts.length);
      raise(found, this.#listStrings(this.#findFamily(text)), CLOSENESS.similar);
      if (isEnglish(text)) return found;
      for (const [word, ...others] of meanings) {
        if (!others.length) raise(found, this.#listStrings(this.#findFamily(word)), CLOSENESS.similar);
      }
      for (const [some, closeness] of [[related, CLOSENESS.similar], [meanings, CLOSENESS.synonym]]) {
        const terms = some.flatMap((meaning) => [meaning, ...this.index.language.translations(meaning)]).map((words) => words.join(" "));
        const everyday = some.flatMap((meaning) => this.vocabulary.listWords(meaning));
        for (const phrase of new Set([...terms, ...everyday])) raise(found, this.#listStrings(phrase), closeness);
      }
      return found;
    }

    /** Return a pattern for the words that derive from the same root, which stemming alone does not join. */
    #findFamily(word) {
      const root = this.vocabulary.findRoot(word);
      if (isEnglish(root)) return root.length < SHORTEST_FAMILY ? `${root}er` : `${root}*`;
      return root.length < SHORTEST_FAMILY ? word : `${root.slice(0, Math.max(SHORTEST_FAMILY + 1, root.length - 2))}*`;
    }

    /** Return the strings that have every word of a glossary phrase. A word that ends with `*` is the start of one. */
    #listStrings(phrase) {
      const [first, ...others] = phrase.split(" ").map((pattern) => {
        const start = pattern.replace("*", "");
        if (UNSPACED.test(start)) return this.#listInside(start);
        const isStart = pattern.endsWith("*") || (JOINED.test(pattern) && pattern.length > 1);
        if (!isStart) return this.stringsByRoot.get(this.vocabulary.findRoot(pattern)) ?? [];
        const found = [];
        for (const [token, strings] of this.stringsByToken.get(start[0]) ?? []) if (token.startsWith(start)) found.push(strings);
        return found.flat();
      });
      const sets = others.map((strings) => new Set(strings));
      return first.filter((string) => sets.every((set) => set.has(string)));
    }
  };
})();
