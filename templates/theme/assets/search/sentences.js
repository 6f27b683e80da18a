// Ranks entries for a query that names nothing exactly. A rare word counts more than a common one, a name or an everyday
// word more than a description, and what people write in manifests more than the rest. Needs index.js and vocabulary.js.
/* global FIELD, JOINED, OPERATION, PAGE, PARAMETER, TYPE, Vocabulary */
"use strict";

globalThis.SentenceSearch = (() => {
  // What a word is worth in each place. These figures were tuned on tests/browser/sentences.tsv.
  const PLACE = { name: 1, pageName: 0.89, synonym: 0.73, inPhrase: 0.58, owner: 0.95, kind: 0.91, kindAbove: 0.5, above: 0.14, text: 0.51, rest: 0.44 };
  // What is added to the weighted share of the query that an entry matches.
  const BONUS = { name: 0.1, synonym: 0.32, phrase: 0.51, longName: 0.19, ownKind: 0.08, everyday: 0.03, usage: 0.003, usualKind: 0.15 };
  const PENALTY = { partOfName: 0.06, missing: 0.1, status: 0.16, unstable: 0.3, type: 0.37, page: 0.01, parameter: 0.32, operation: 0.02, depth: 0.015 };
  // How a word that is not the one typed counts, and how much more a rare word counts than a common one.
  const WORD = { prefix: 0.7, paraphrase: 0.86, contrast: 0.85 };
  const [REST_OPERATION, OTHER_PAGE, SUPERSEDED] = [0.25, 0.1, 0.3];
  // Longer ones, such as `limits`, are ordinary words.
  const LONGEST_SHORT_NAME = 4;
  const MOST_DEPTH = 5;
  const MOST_FIELDS = 200;
  const MOST_RESULTS = 60;
  // Of the best score.
  const LEAST_SHARE = 0.3;

  return class {
    /** @param words the glossary's everyday words: `synonyms` by entry number, and `translations` into English. */
    constructor(index, { synonyms = [], translations = [] } = {}) {
      this.index = index;
      this.vocabulary = new Vocabulary(index.language, [...translations, ...this.#listKindNames()], (word) => this.strings.has(word));
      this.shortNames = new Map(index.kinds.map((page) => [index.keyOf(page.entry), this.#listShortNames(page).map((name) => [name])]));
      this.strings = new Map();
      for (const [token, number] of index.tokens) {
        const root = this.vocabulary.findRoot(token);
        this.strings.set(root, (this.strings.get(root) ?? []).concat(index.holding[number]));
      }
      this.phrases = new Map();
      for (const [numbers, ...phrases] of synonyms) {
        const roots = phrases.map((phrase) => this.vocabulary.listRoots(phrase)).filter((each) => each.length);
        for (const number of numbers) this.phrases.set(index.entries[number], roots);
      }
      this.everydayRoots = new Set([...this.phrases.values()].flat(2));
      this.kindsAbove = new Map();
      for (const page of index.kinds.filter(({ older }) => !older)) {
        for (const [type, { fields }] of page.ways) this.kindsAbove.set(type, [...(this.kindsAbove.get(type) ?? []), { page, fields }]);
      }
      this.candidates = index.entries.filter((entry) => !this.#repeatsPage(entry)).map((entry) => this.#describe(entry));
    }

    /** Return rows that make one term of `cron job`, `cronjob` and `cj`. */
    #listKindNames() {
      return this.index.kinds.map((page) => {
        const name = this.index.textOf(page.entry);
        return [name, name, name.replace(/(?<=[a-z])(?=[A-Z])/g, " "), ...this.#listShortNames(page)];
      });
    }

    #listShortNames({ entry }) {
      const names = entry.names.slice(2).map((each) => this.index.strings[each].text);
      return names.filter((name) => name.length <= LONGEST_SHORT_NAME && name === name.toLowerCase() && name !== "no");
    }

    #repeatsPage(entry) {
      return entry.kind === TYPE && entry.name === entry.page.entry.name;
    }

    /** Collect what the ranking needs to know about an entry, whatever the query. */
    #describe(entry) {
      const { index } = this;
      const { kind, section, page } = entry;
      const ways = this.kindsAbove.get(section ?? entry) ?? [];
      const parents = (section ?? entry).leading ?? [];
      const owners = [...(section ? [section.name] : []), ...parents.map(({ name }) => name)];
      const isStatus = ways.length > 0 && ways.every(({ fields }) => [...fields, entry].some((field) => index.textOf(field) === "status"));
      return {
        entry,
        nameRoots: this.vocabulary.listRoots(kind === OPERATION ? index.strings[entry.names[1] ?? entry.name].text : index.textOf(entry)),
        phrases: this.phrases.get(entry) ?? [],
        names: kind === PAGE ? [entry.name] : entry.names,
        owners: [...new Set(owners)],
        kinds: kind === PAGE ? [] : [page.entry.name],
        kindsAbove: ways.map((way) => way.page.entry.name),
        above: [...new Set(ways.flatMap((way) => way.fields.map(({ name }) => name)))],
        isStatus,
        depth: Math.min(MOST_DEPTH, ...ways.map(({ fields }) => fields.length), kind === FIELD || kind === TYPE ? Infinity : 0),
        isUsual: [page, ...ways.map((way) => way.page)].some((each) => each.usual || this.phrases.has(each.entry)),
        isList: index.textOf(section ?? entry) === `${index.textOf(page.entry)}List`,
        usage: Math.min(2, Math.log2(1 + ((section ?? page.root)?.near ?? 0))),
      };
    }

    /** How likely it is that somebody looks for an entry at all, given the kinds that the query names. */
    #estimateUse({ entry, phrases, isStatus, isUsual, isList, depth, usage }, kinds) {
      const { kind, section, page } = entry;
      let worth = BONUS.usage * usage - PENALTY.depth * depth;
      if (phrases.length) worth += BONUS.everyday;
      if (isUsual) worth += BONUS.usualKind;
      if (isStatus) worth -= PENALTY.status;
      if (entry.loud || section?.loud || page.loud) worth -= PENALTY.unstable;
      if (page.older || isList) worth -= SUPERSEDED;
      if (kind === TYPE) worth -= PENALTY.type;
      if (kind === PAGE) worth -= PENALTY.page;
      if (kind === PARAMETER) worth -= PENALTY.parameter;
      if (kind === OPERATION) worth += page.rest ? REST_OPERATION : -PENALTY.operation;
      if (!page.kind && kind !== FIELD && kind !== OPERATION) worth -= OTHER_PAGE;
      if (kind !== PAGE && kinds.includes(page)) worth += BONUS.ownKind;
      return worth;
    }

    /** Whether a query is nothing but a word or phrase that the glossary gives for some entry. */
    isEverydayWord(text) {
      const terms = this.#readTerms(text);
      return terms.length === 1 && [...this.phrases.values()].flat().some((roots) => roots.every((root) => terms[0].roots.has(root)));
    }

    /** Whether a query is one glossary term that has other meanings in everyday use, as `обмеження` is also a limit. */
    isAmbiguousTerm(text) {
      const [term, ...others] = this.vocabulary.read(text);
      if (!term || others.length) return false;
      const official = this.index.language.toEnglish(term.words).map(String);
      return official.length > 0 && term.meanings.some((meaning) => !official.includes(String(meaning)));
    }

    /** Return the URLs of the fields that match every word, the best first. */
    listFields(text) {
      const terms = this.#readTerms(text);
      for (const term of terms) this.#match(term);
      const hits = this.#score(terms, []).filter(({ entry, missing }) => entry.kind === FIELD && !missing.length);
      return hits.sort((one, other) => other.score - one.score).slice(0, MOST_FIELDS).map(({ entry }) => `${entry.page.url}#${entry.anchor}`);
    }

    /** Return groups of entries by page, the best first, in the form that `Results` shows. */
    search(text) {
      const terms = this.#readTerms(text);
      for (const term of terms) this.#match(term);
      const kinds = this.#findNamedKinds(terms);
      const hits = this.#score(terms, kinds);
      hits.sort((one, other) => other.score - one.score);
      const least = hits.length && 1 + (hits[0].score - 1) * LEAST_SHARE;
      const best = hits.filter(({ score }, at) => at === 0 || score >= least).slice(0, MOST_RESULTS);
      return { groups: this.#groupByPage(best, kinds), terms };
    }

    #score(terms, kinds) {
      const total = terms.reduce((sum, { rarity }) => sum + rarity ** WORD.contrast, 0);
      for (const term of terms) term.share = term.rarity ** WORD.contrast / total;
      const roots = new Set(terms.flatMap((term) => [...term.roots]));
      return this.candidates.flatMap((candidate, at) => {
        if (!terms.some(({ isOwn }) => isOwn[at])) return [];
        const matched = terms.reduce((sum, { share, worths }) => sum + share * (worths[at] || -PENALTY.missing), 0);
        const missing = terms.filter(({ worths }) => !worths[at]).map((term) => term.text);
        const covered = terms.reduce((sum, { share, worths }) => sum + (worths[at] ? share : 0), 0);
        const score = 1 + matched + covered * this.#rewardWholes(candidate, roots, terms) + this.#estimateUse(candidate, kinds);
        return [{ entry: candidate.entry, missing, score }];
      });
    }

    /** Each term gets its `readings`, which are lists of roots: those of its own words, and those of each meaning. */
    #readTerms(text) {
      return this.vocabulary.read(text).map((term) => {
        const isKnown = term.meanings.length || this.everydayRoots.has(this.vocabulary.findRoot(term.text)) || term.words.length > 1;
        const words = isKnown ? term.words : [this.index.corrected(term.text)];
        const direct = isKnown ? term.meanings : (this.vocabulary.read(words[0])[0]?.meanings ?? []);
        const meanings = [...direct, ...direct.flatMap((meaning) => this.shortNames.get(meaning.join("")) ?? [])];
        const translated = /^[a-z]/.test(term.text) ? [] : meanings.flatMap((meaning) => this.index.language.translations(meaning).slice(0, 1));
        const spellings = [words, ...meanings, ...meanings.map((meaning) => [meaning.join("")]), ...translated];
        const readings = spellings.map((each) => this.vocabulary.listRoots(each.join(" "))).filter((each) => each.length);
        // A phrase may also mean what its words mean one by one.
        const parts = words.length > 1 && !/^[a-z]/.test(term.text) ? words.flatMap((word) => this.vocabulary.read(word)) : [];
        const literal = this.vocabulary.listRoots(parts.flatMap((part) => part.meanings.flat()).join(" "));
        return { text: term.text, words, meanings, readings, roots: new Set([...readings.flat(), ...literal]) };
      });
    }

    /** How well each string has a root. Only a word that nothing knows can be the start of a longer one. */
    #findRoot(root, isKnown) {
      const found = new Float32Array(this.index.strings.length);
      const isJoined = JOINED.test(root) && root.length > 1;
      if (isJoined || !isKnown) {
        for (const [other, strings] of this.strings) {
          if (isJoined ? other.includes(root) : other.startsWith(root)) for (const string of strings) found[string] = WORD.prefix;
        }
      }
      for (const string of this.strings.get(root) ?? []) found[string] = 1;
      return found;
    }

    /** Give a term its worth for each candidate, and its rarity. */
    #match(term) {
      const isKnown = term.meanings.length > 0 || [...term.roots].some((root) => this.strings.has(root) || this.everydayRoots.has(root));
      term.worths = new Float32Array(this.candidates.length);
      term.isOwn = new Uint8Array(this.candidates.length);
      for (const roots of new Map(term.readings.map((each) => [each.join(), each])).values()) {
        const closeness = /^[a-z]/.test(term.text) && roots.join() !== term.readings[0].join() ? WORD.paraphrase : 1;
        const found = roots.map((root) => this.#findRoot(root, isKnown));
        this.candidates.forEach((candidate, at) => {
          let [sum, least, isOwn] = [0, 1, false];
          roots.forEach((root, each) => {
            const own = this.#weighOwn(candidate, root, found[each]);
            const worth = Math.max(own, this.#weighAround(candidate, found[each]));
            [sum, least, isOwn] = [sum + worth, Math.min(least, worth), isOwn || own > 0];
          });
          if (!least) return;
          term.worths[at] = Math.max(term.worths[at], (closeness * sum) / roots.length);
          term.isOwn[at] ||= isOwn;
        });
      }
      const count = term.isOwn.reduce((sum, each) => sum + each, 0);
      term.rarity = Math.log(2 + this.candidates.length / (count + 8)) * (count ? 1 : 0.3);
    }

    #weighOwn({ entry, names, phrases }, root, found) {
      let worth = Math.max(found[entry.text] * PLACE.text, found[entry.rest] * PLACE.rest);
      for (const mark of entry.marks) worth = Math.max(worth, found[mark] * PLACE.text);
      for (const name of names) worth = Math.max(worth, found[name] * (entry.kind === PAGE ? PLACE.pageName : PLACE.name));
      for (const roots of phrases) if (roots.includes(root)) worth = Math.max(worth, roots.length > 1 ? PLACE.inPhrase : PLACE.synonym);
      return worth;
    }

    #weighAround({ owners, kinds, kindsAbove, above }, found) {
      for (const name of owners) if (found[name]) return found[name] * PLACE.owner;
      for (const name of kinds) if (found[name]) return found[name] * PLACE.kind;
      for (const name of kindsAbove) if (found[name]) return found[name] * PLACE.kindAbove;
      for (const name of above) if (found[name]) return found[name] * PLACE.above;
      return 0;
    }

    /** Reward an entry whose name, or one of whose everyday phrases, is in the query as a whole. */
    #rewardWholes({ entry, nameRoots, phrases }, roots, terms) {
      const isWhole = (some) => some.length > 0 && some.every((root) => roots.has(root));
      const findTerms = (some) => terms.filter((term) => some.some((root) => term.roots.has(root)));
      const sumShares = (some) => findTerms(some).reduce((sum, { share }) => sum + share, 0);
      const isLong = (some) => some.length > 1 && findTerms(some).length > 1;
      const named = nameRoots.filter((root) => roots.has(root));
      const wholes = phrases.filter(isWhole);
      // Beside other words, the name of a kind only says where to look.
      const forName = BONUS.name * (named.length / Math.max(1, nameRoots.length)) ** 2 * (entry.kind === PAGE ? sumShares(named) : 1);
      const forLongName = isLong(named) ? BONUS.longName * sumShares(named) : 0;
      const forPhrases = wholes.length ? BONUS.phrase * sumShares(wholes.filter(isLong).flat()) : 0;
      const forUnnamed = named.length && !wholes.length ? PENALTY.partOfName * (1 - named.length / nameRoots.length) : 0;
      return Math.max(forName, wholes.length ? BONUS.synonym : 0) + Math.max(forLongName, forPhrases) - forUnnamed;
    }

    #findNamedKinds(terms) {
      const spellings = terms.flatMap(({ words, meanings }) => [words, ...meanings]).map((words) => words.join(""));
      const isNamed = ({ entry }) => entry.names.some((name) => spellings.includes(this.index.strings[name].key));
      return this.index.kinds.filter((page) => !page.older && isNamed(page));
    }

    /** A field goes under the kind that the query names, if it is below that kind. Guides follow the API. */
    #groupByPage(hits, kinds) {
      const groups = new Map();
      const seenParameters = new Set();
      for (const { entry, score, missing } of hits) {
        if (entry.kind === PARAMETER && seenParameters.has(entry.name)) continue;
        if (entry.kind === PARAMETER) seenParameters.add(entry.name);
        const below = kinds.filter(({ ways }) => entry.kind === FIELD && ways.has(entry.section));
        const page = below.find((each) => each !== entry.page) ?? entry.page;
        if (!groups.has(page)) groups.set(page, { page, hits: new Map(), missing: new Map(), scoped: below.length > 0 });
        groups.get(page).hits.set(entry, Math.max(score - 1, Number.EPSILON));
        groups.get(page).missing.set(entry, missing);
      }
      // A guide that has every word still comes before an API entry that has only some.
      const isAnswered = hits.some(({ entry, missing }) => !entry.page.guide && !missing.length);
      const follows = ({ page, missing }) => page.guide && (isAnswered || [...missing.values()][0].length > 0);
      return [...groups.values()].sort((one, other) => follows(one) - follows(other));
    }
  };
})();
