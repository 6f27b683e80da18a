// The score of a result for a sentence or a task. sentences.js and operations.js describe their candidates; this weighs them.
//
// A candidate has:
// - `own`: its strings by place, such as {name: [4], summary: [17]}. One of them must have a term of the query;
// - `around`: the same for what it belongs to, which can only supply the other terms;
// - `names`: what it is called, each name as a list of roots;
// - `traits`: evidence that does not depend on the query, by the names in WEIGHT.
/* global UNSPACED, keyOf, plain, wordsOf */
"use strict";

globalThis.Scorer = (() => {
  /** What a term is worth in each place. */
  const PLACE = { name: 1, owner: 0.9, alias: 0.8, summary: 0.6, text: 0.4, context: 0.3 };
  /** What each piece of evidence adds to the worth of the terms. Check a change with tools/score_search.mjs. */
  const WEIGHT = {
    complete: 0.15, // It has all the terms.
    summary: 0.15, // Its summary has them.
    phrase: 0.25, // They stand together, as in the query.
    named: 0.27, // The query has the whole of its name.
    onlyName: 0.22, // The query has little else.
    subject: 0.2, // It belongs to the kind, or acts on the object, that the query names.
    intent: 0.35, // It does what the query asks for.
    common: 0.03, // Many readers need it.
    depth: -0.04, // For each level of nesting.
    secondary: -0.18, // Readers seldom look for this sort of entry.
    unstable: -0.45, // It is alpha, beta, deprecated or superseded.
  };
  /** A result is shown if it has this share of the best score. */
  const LEAST_SHARE = 0.4;
  /** What a word with other accents is worth. Readers leave accents out, so a word typed without any only breaks a tie. */
  const OTHER_ACCENTS = { typed: 0.25, omitted: 0.99 };

  const hasAccents = (text) => /[\u00C0-\u024F\u1E00-\u1EFF]/.test(text);
  // Turkish pairs İ with i, and I with ı.
  const listLatinWords = (text) => text.normalize("NFC").replace(/[İı]/g, "i").toLowerCase().match(/\p{Script=Latin}+/gu) ?? [];

  /** Lower a term's worth in the texts that have it with other accents, if some text has it as typed: lỗi (error), not lời (word). */
  function preferSpelling({ words, found }, query, texts) {
    const typed = listLatinWords(query).filter((word) => plain(word) === words.join(" "));
    if (!typed.length || !texts.some((text, string) => found[string] && hasAccents(text))) return;
    const others = [];
    let isInTexts = false;
    for (const [string, text] of texts.entries()) {
      // An API name has no accents in any case: `version` for versión.
      const written = found[string] && !/^[a-z_]\w*$/.test(text) ? listLatinWords(text) : [];
      if (written.some((word) => typed.includes(word))) isInTexts = true;
      else if (written.some((word) => (hasAccents(word) ? plain(word) : word) === words[0])) others.push(string);
    }
    const worth = typed.some(hasAccents) ? OTHER_ACCENTS.typed : OTHER_ACCENTS.omitted;
    if (isInTexts) for (const string of others) found[string] *= worth;
  }

  const sumShares = (terms) => terms.reduce((sum, { share }) => sum + share, 0);

  function findBest(found, strings = []) {
    let best = 0;
    for (const string of strings) if (found[string] > best) best = found[string];
    return best;
  }

  function weighPlaces(found, places) {
    let best = 0;
    for (const place in places) best = Math.max(best, PLACE[place] * findBest(found, places[place]));
    return best;
  }

  /** Return a term's worth at its best place. The words of one meaning may be in different places. */
  function weighTerm({ found, spread }, { own, around }) {
    const weigh = (each) => Math.max(weighPlaces(each, own), weighPlaces(each, around));
    let best = weigh(found);
    for (const words of spread) {
      if (!words.some((each) => weighPlaces(each, own))) continue;
      const worths = words.map(weigh);
      if (!worths.includes(0)) best = Math.max(best, worths.reduce((sum, worth) => sum + worth) / worths.length);
    }
    return best;
  }

  /** Move the sorted hits that have the whole phrase before the first one that has only scattered words. */
  function putPhrasesFirst(hits) {
    const at = hits.findIndex(({ isScattered }) => isScattered);
    if (at < 0) return hits;
    const rest = hits.slice(at);
    // Results are shown by score, and equal scores keep their order.
    const phrases = rest.filter(({ hasPhrase }) => hasPhrase).map((hit) => ({ ...hit, score: hits[at].score }));
    return [...hits.slice(0, at), ...phrases, ...rest.filter(({ hasPhrase }) => !hasPhrase)];
  }

  /** Scores the candidates of one query. */
  return class {
    /**
     * @param finder the `TermFinder` that found the terms.
     * @param text the query as it was typed.
     * @param candidates those among which the rarity of a term is counted: a rare term has a larger share of the query.
     */
    constructor(finder, text, terms, candidates) {
      this.finder = finder;
      /** Splitting a Chinese or Japanese query is a guess, so the whole of it is tried first. */
      this.phrase = terms.length > 1 && wordsOf(text).some(({ word }) => UNSPACED.test(word)) ? keyOf(text) : "";
      this.terms = terms;
      this.matching = new Set();
      // A guide whose canonical URL is elsewhere is usually untranslated. It would make every word of the reader's language rarer.
      const omitCopies = (several) => several.filter(({ entry }) => !(entry?.page.guide && entry.page.older));
      const count = omitCopies(candidates).length;
      for (const term of terms) {
        preferSpelling(term, text, finder.texts);
        const having = candidates.filter((candidate) => this.hasTerm(term, candidate));
        for (const candidate of having) this.matching.add(candidate);
        term.share = having.length ? Math.log(2 + count / ((omitCopies(having).length || having.length) + 8)) : 1;
      }
      const total = sumShares(terms);
      for (const term of terms) term.share /= total;
      this.roots = new Map(terms.flatMap(({ roots }) => [...roots]).sort(([, one], [, other]) => one - other));
      this.pairs = terms.slice(1).map((term, at) => this.#joinPair(terms[at], term));
    }

    /** Whether a candidate has a term in one of its own places. */
    hasTerm({ found, spread }, candidate) {
      if (weighPlaces(found, candidate.own)) return true;
      return spread.length > 0 && weighTerm({ found: [], spread }, candidate) > 0;
    }

    /** Return two neighbors with a pattern for them. An ending or a particle may come between. */
    #joinPair(first, second) {
      const [start, end] = [first.words.at(-1), second.words[0]].map((word) => this.finder.vocabulary.findRoot(word).replaceAll("$", "\\$"));
      return { first, second, pattern: new RegExp(`${start}(?:[a-zа-яєії]{0,4}|\\p{L})[\\s_-]*${end}`, "iu") };
    }

    /**
     * Return a hit as {entry, score, missing}. For an unspaced query, it also has `hasPhrase` or `isScattered`.
     * @param fit the caller's evidence for this query: `subject` and `intent`, each from -1 to 1.
     */
    score(candidate, fit) {
      const { terms } = this;
      const worths = terms.map((term) => weighTerm(term, candidate));
      const covered = sumShares(terms.filter((_, at) => worths[at]));
      const evidence = {
        ...candidate.traits,
        ...this.#weighNames(candidate, covered),
        complete: covered ** 2,
        summary: terms.reduce((sum, { share, found }) => sum + share * findBest(found, candidate.own.summary), 0),
        phrase: this.#weighPhrase(candidate),
        // The right action does not make up for the wrong words.
        subject: fit.subject * Math.sqrt(covered),
        intent: fit.intent * Math.sqrt(covered),
      };
      let score = terms.reduce((sum, { share }, at) => sum + share * worths[at], 0);
      for (const name in evidence) score += WEIGHT[name] * evidence[name];
      const missing = terms.filter((_, at) => !worths[at]).map(({ text }) => text);
      const hit = { entry: candidate.entry, score, missing };
      if (!this.phrase) return hit;
      if (this.#hasPhrase(candidate)) return { ...hit, hasPhrase: true };
      return { ...hit, isScattered: missing.length > 0 || !this.#isNamed(candidate) };
    }

    /** Whether the query has the whole of a candidate's name, or only words of its names and of those around it. */
    #isNamed({ names, own, around }) {
      if (names.some((roots) => roots.length > 1 && roots.every((root) => this.roots.has(root)))) return true;
      const [ownNames, namesAround] = [own, around].map(({ name, owner, alias }) => ({ name, owner, alias }));
      return this.terms.every((term) => weighTerm(term, { own: ownNames, around: namesAround }) > 0);
    }

    /** Whether one of a candidate's own strings has the whole query as it was typed, apart from spaces and punctuation. */
    #hasPhrase({ own }) {
      const isWhole = (string) => this.terms.every(({ found }) => found[string]) && keyOf(this.finder.texts[string]).includes(this.phrase);
      return Object.values(own).some((strings) => strings.some(isWhole));
    }

    #weighNames({ names }, covered) {
      let best = 0;
      const naming = new Map();
      for (const roots of names) {
        const part = (roots.reduce((sum, root) => sum + (this.roots.get(root) ?? 0), 0) / roots.length) ** 2;
        if (!part) continue;
        best = Math.max(best, part);
        for (const term of this.terms) {
          if (roots.some((root) => term.roots.has(root))) naming.set(term, Math.max(part, naming.get(term) ?? 0));
        }
      }
      let share = 0;
      for (const [term, part] of naming) share += term.share * part;
      return { named: best * covered, onlyName: share ** 2 };
    }

    #weighPhrase({ own }) {
      let worth = 0;
      for (const { first, second, pattern } of this.pairs) {
        const hasPair = (string) => first.found[string] && second.found[string] && pattern.test(plain(this.finder.texts[string]));
        if (Object.values(own).some((strings) => strings.some(hasPair))) worth += 1 / this.pairs.length;
      }
      return worth;
    }

    /** Return the hits that are worth showing, the best first. */
    static keepBest(hits, most) {
      hits.sort((one, other) => other.score - one.score);
      return putPhrasesFirst(hits).filter(({ score }, at) => at === 0 || score >= hits[0].score * LEAST_SHARE).slice(0, most);
    }
  };
})();
