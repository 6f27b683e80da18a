// Ranks entries for a query that names nothing exactly. A rare word counts more than a common one, a name or an everyday
// word more than a description, and what people write in manifests more than the rest. Needs index.js and vocabulary.js.
/* global FIELD, JOINED, OPERATION, PAGE, PARAMETER, TYPE, Vocabulary */
"use strict";

globalThis.SentenceSearch = (() => {
  // What a word is worth in each place. These figures were tuned on tests/browser/sentences.tsv.
  const PLACE = { name: 1, pageName: 0.89, synonym: 0.73, inPhrase: 0.58, owner: 0.95, kind: 0.91, kindAbove: 0.5, above: 0.14, text: 0.51, rest: 0.44 };
  // What each piece of evidence adds to the score. `#weighWords`, `#weighWholes` and `#describeUse` say what they are.
  // The pieces overlap and were fitted together, so a negative weight may only offset another piece.
  const WEIGHT = {
    matched: 1.22, missing: -0.48, complete: 0.22, inSentence: 0.06, inRest: -0.18, inParentText: 0.31, inPhrases: 0.23, inKind: 0.17,
    wholeName: 0.1, name: 0.32, longName: -0.13, synonym: 0.2, synonymShare: 0.53, phrase: 0.3, wholePhrase: 0.35, explained: -0.25,
    ownKind: 0.19, belowKind: -0.13, everyday: -0.04, usage: 0.01, usualKind: -0.01, status: -0.08, askedStatus: 0.18, askedSwitch: 0.16,
    unstable: -0.52, depth: -0.03, type: -0.42, page: -0.01, parameter: -0.48, operation: -0.18,
  };
  // How a word that is not the one typed counts, and how much more a rare word counts than a common one.
  const WORD = { prefix: 0.7, paraphrase: 0.86, sameMeaning: 0.85, related: 0.75, contrast: 0.85 };
  // Words that ask what has happened, which the status of an object tells.
  const ASKS_FOR_STATUS = new Set(["last", "current", "time", "status", "state", "reason", "observed", "view", "who"]);
  // A field that turns something on or off is described once, but asked for both ways.
  const ASKS_FOR_SWITCH = new Set(["not", "without", "disable", "enable", "skip", "ignore", "support"]);
  const DESCRIBES_SWITCH = /whether|\btrue|(?:^Ч|, ч)и |여부|[는할될을인]지/;
  const SHORTEST_INSIDE = 4;
  const SHORTEST_FAMILY = 5;
  const [REST_OPERATION, OTHER_PAGE, SUPERSEDED] = [0.25, 0.1, 0.3];
  // Longer ones, such as `limits`, are ordinary words.
  const LONGEST_SHORT_NAME = 4;
  const MOST_DEPTH = 5;
  const MOST_PARENTS = 3;
  const MOST_FIELDS = 200;
  const MOST_RESULTS = 60;
  // Of the best score.
  const LEAST_SHARE = 0.3;

  const sumShares = (terms) => terms.reduce((sum, { share }) => sum + share, 0);

  function findBest(found, strings) {
    let best = 0;
    for (const string of strings) if (found[string] > best) best = found[string];
    return best;
  }

  return class {
    /** @param words the glossary's everyday words: `synonyms` by entry number, and `translations` into English. */
    constructor(index, { synonyms = [], translations = [] } = {}) {
      this.index = index;
      this.vocabulary = new Vocabulary(index.language, [...translations, ...this.#listKindNames()], (word) => this.strings.has(word));
      this.shortNames = new Map(index.kinds.map((page) => [index.keyOf(page.entry), this.#listShortNames(page).map((name) => [name])]));
      this.strings = new Map();
      this.tokensByLetter = new Map();
      for (const [token, number] of index.tokens) {
        if (!this.tokensByLetter.has(token[0])) this.tokensByLetter.set(token[0], []);
        this.tokensByLetter.get(token[0]).push([token, number]);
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
      this.#listUsers();
    }

    /** Note which candidates have each string and each root of a phrase, so that a word is weighed only for those. */
    #listUsers() {
      this.users = new Map();
      this.candidates.forEach(({ entry, names, phrases, owners, kinds, kindsAbove, above }, at) => {
        for (const key of new Set([entry.sentence, entry.rest, entry.marks, names, owners, kinds, kindsAbove, above, phrases].flat(2))) {
          if (!this.users.has(key)) this.users.set(key, []);
          this.users.get(key).push(at);
        }
      });
    }

    #findUsers(found, root) {
      const users = new Set(this.users.get(root));
      found.forEach((worth, string) => {
        if (worth) for (const at of this.users.get(string) ?? []) users.add(at);
      });
      return users;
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
        parentTexts: [...new Set([...(section ? [section.sentence] : []), ...parents.map(({ sentence }) => sentence)])].slice(0, MOST_PARENTS),
        isStatus,
        isSwitch: kind === FIELD && !entry.type && DESCRIBES_SWITCH.test(index.strings[entry.sentence].text),
        depth: Math.min(MOST_DEPTH, ...ways.map(({ fields }) => fields.length), kind === FIELD || kind === TYPE ? Infinity : 0),
        isUsual: [page, ...ways.map((way) => way.page)].some((each) => each.usual || this.phrases.has(each.entry)),
        isList: index.textOf(section ?? entry) === `${index.textOf(page.entry)}List`,
        usage: Math.min(2, Math.log2(1 + ((section ?? page.root)?.near ?? 0))),
      };
    }

    /** Evidence of how likely it is that somebody looks for an entry at all, given the kinds that the query names. */
    #describeUse({ entry, phrases, isStatus, isSwitch, isUsual, depth, usage }, { terms, kinds, asksForStatus, asksForSwitch }) {
      const { kind, section, page } = entry;
      const isOnlyKind = terms.every(({ found }) => found[page.entry.name]);
      return {
        usage,
        depth,
        everyday: phrases.length > 0,
        usualKind: isUsual,
        status: isStatus,
        askedStatus: isStatus && asksForStatus,
        unstable: Boolean(entry.loud || section?.loud || page.loud),
        type: kind === TYPE,
        page: kind === PAGE,
        parameter: kind === PARAMETER,
        operation: kind === OPERATION && !page.rest,
        askedSwitch: isSwitch && asksForSwitch,
        // A query that only names a kind asks for its page, and a longer one for something on that page.
        ownKind: kinds.includes(page) && (kind === PAGE) === isOnlyKind,
        belowKind: kind === FIELD && kinds.some(({ ways }) => ways.has(section)),
      };
    }

    #weighPage({ entry: { kind, page }, isList }) {
      let worth = kind === OPERATION && page.rest ? REST_OPERATION : 0;
      if (page.older || isList) worth -= SUPERSEDED;
      if (!page.kind && kind !== FIELD && kind !== OPERATION) worth -= OTHER_PAGE;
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
      const said = terms.flatMap(({ words, meanings }) => [words, ...meanings]).map((words) => words.join(" "));
      const asksFor = (words) => said.some((word) => words.has(word));
      const query = { terms, kinds, roots, asksForStatus: asksFor(ASKS_FOR_STATUS), asksForSwitch: asksFor(ASKS_FOR_SWITCH) };
      return this.candidates.flatMap((candidate, at) => {
        if (!terms.some(({ isOwn }) => isOwn[at])) return [];
        const missing = terms.filter(({ worths }) => !worths[at]).map((term) => term.text);
        const covered = sumShares(terms.filter(({ worths }) => worths[at]));
        const evidence = [this.#weighWords(candidate, at, terms), this.#weighWholes(candidate, query, covered), this.#describeUse(candidate, query)];
        let score = 1 + this.#weighPage(candidate);
        for (const group of evidence) for (const name in group) score += WEIGHT[name] * group[name];
        return [{ entry: candidate.entry, missing, score }];
      });
    }

    /** Evidence of how much of the query an entry has: each word at its best place, and then place by place. */
    #weighWords({ entry, names, phrases, owners, kinds, parentTexts }, at, terms) {
      const evidence = { matched: 0, missing: 0, inSentence: 0, inRest: 0, inParentText: 0, inPhrases: 0, inKind: 0 };
      let sharedFacts = 0;
      for (const { share, worths, found, roots } of terms) {
        const [inSentence, inKind] = [found[entry.sentence], findBest(found, kinds)];
        const inFacts = Math.max(findBest(found, names), inSentence, findBest(found, owners), inKind);
        evidence.matched += share * worths[at];
        evidence.missing += worths[at] ? 0 : share;
        evidence.inSentence += share * inSentence;
        sharedFacts += share * inFacts;
        evidence.inPhrases += phrases.some((phrase) => phrase.some((root) => roots.has(root))) ? share : 0;
        evidence.inKind += share * inKind;
        evidence.inRest += inFacts ? 0 : share * found[entry.rest];
        evidence.inParentText += inFacts ? 0 : share * findBest(found, parentTexts);
      }
      // The name, the first sentence and the owner together say what a field is. Having the whole query there is rarely chance.
      evidence.complete = terms.length > 1 ? sharedFacts ** 3 : 0;
      return evidence;
    }

    /** Each term gets its `readings`, which are lists of roots: those of its own words, and those of each meaning. */
    #readTerms(text) {
      return this.vocabulary.read(text).map((term) => {
        const isKnown = term.meanings.length || this.everydayRoots.has(this.vocabulary.findRoot(term.text)) || term.words.length > 1 || this.#isPartOfWord(term.text);
        const words = isKnown ? term.words : [this.index.corrected(term.text)];
        const direct = isKnown ? term.meanings : (this.vocabulary.read(words[0])[0]?.meanings ?? []);
        const meanings = [...direct, ...direct.flatMap((meaning) => this.shortNames.get(meaning.join("")) ?? [])];
        const translated = /^[a-z]/.test(term.text) ? [] : meanings.flatMap((meaning) => this.index.language.translations(meaning).slice(0, 1));
        const spellings = [words, ...meanings, ...meanings.map((meaning) => [meaning.join("")]), ...translated];
        const readings = spellings.map((each) => this.vocabulary.listRoots(each.join(" "))).filter((each) => each.length);
        // A phrase may also mean what its words mean one by one.
        const parts = words.length > 1 && !/^[a-z]/.test(term.text) ? words.flatMap((word) => this.vocabulary.read(word)) : [];
        const literal = this.vocabulary.listRoots(parts.flatMap((part) => part.meanings.flat()).join(" "));
        const related = /^[a-z]/.test(term.text) ? [] : this.#listRelated(direct);
        const relatedRoots = new Set(this.vocabulary.listRoots(related.flat().join(" ")));
        return { text: term.text, words, meanings, readings, related, relatedRoots, roots: new Set([...readings.flat(), ...literal]) };
      });
    }

    /** Whether the texts have a word inside a longer one. Then it is no typo. */
    #isPartOfWord(word) {
      const root = this.vocabulary.findRoot(word);
      if (this.strings.has(root) || /^[a-z]/.test(root) || root.length < SHORTEST_INSIDE) return false;
      return [...this.strings.keys()].some((other) => other.includes(root));
    }

    /** Return what the API may say for some English meanings, as `max` for `maximum`. */
    #listRelated(meanings) {
      const terms = meanings.map((meaning) => this.vocabulary.read(meaning.join(" "))).filter((each) => each.length === 1);
      return terms.flatMap(([term]) => term.meanings);
    }

    /** How well each string has a term in other words: a translation may use any word of the same meaning. */
    #findOtherWords({ text, meanings, related }) {
      const found = new Float32Array(this.index.strings.length);
      if (/^[a-z]/.test(text)) return found;
      for (const word of [text, ...meanings.filter((meaning) => meaning.length === 1).flat()]) {
        for (const string of this.#listStrings(this.#findFamily(word))) found[string] = WORD.related;
      }
      for (const [some, closeness] of [[related, WORD.related], [meanings, WORD.sameMeaning]]) {
        const terms = some.flatMap((meaning) => [meaning, ...this.index.language.translations(meaning)]).map((words) => words.join(" "));
        for (const phrase of new Set([...terms, ...some.flatMap((meaning) => this.vocabulary.listWords(meaning))])) {
          for (const string of this.#listStrings(phrase)) found[string] = closeness;
        }
      }
      return found;
    }

    /** Return a pattern for the words that derive from the same root, which stemming alone does not join. */
    #findFamily(word) {
      const root = this.vocabulary.findRoot(word);
      if (/^[a-z]/.test(root)) return root.length < SHORTEST_FAMILY ? `${root}er` : `${root}*`;
      return root.length < SHORTEST_FAMILY ? word : `${root.slice(0, Math.max(SHORTEST_FAMILY + 1, root.length - 2))}*`;
    }

    /** Return the strings that have every word of a glossary phrase. */
    #listStrings(phrase) {
      const [first, ...others] = phrase.split(" ").map((pattern) => {
        const isStart = pattern.endsWith("*") || (JOINED.test(pattern) && pattern.length > 1);
        if (!isStart) return this.strings.get(this.vocabulary.findRoot(pattern)) ?? [];
        const start = pattern.replace("*", "");
        return (this.tokensByLetter.get(start[0]) ?? []).flatMap(([token, number]) => (token.startsWith(start) ? this.index.holding[number] : []));
      });
      const sets = others.map((strings) => new Set(strings));
      return first.filter((string) => sets.every((set) => set.has(string)));
    }

    /** How well each string has a root. Only a word that nothing knows can be the start of a longer one. */
    #findRoot(root, isKnown) {
      const found = new Float32Array(this.index.strings.length);
      const isJoined = JOINED.test(root) && root.length > 1;
      const canBeInside = isJoined || (!/^[a-z]/.test(root) && root.length >= SHORTEST_INSIDE);
      if (isJoined || !isKnown) {
        for (const [other, strings] of this.strings) {
          if (canBeInside ? other.includes(root) : other.startsWith(root)) for (const string of strings) found[string] = WORD.prefix;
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
      const otherWords = this.#findOtherWords(term);
      term.found = otherWords.slice();
      for (const roots of new Map(term.readings.map((each) => [each.join(), each])).values()) {
        const closeness = /^[a-z]/.test(term.text) && roots.join() !== term.readings[0].join() ? WORD.paraphrase : 1;
        const found = roots.map((root) => this.#findRoot(root, isKnown));
        found[0].forEach((worth, string) => {
          if (worth) term.found[string] = Math.max(term.found[string], closeness * Math.min(...found.map((each) => each[string])));
        });
        this.#findUsers(found[0], roots[0]).forEach((at) => {
          const candidate = this.candidates[at];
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
      const countOwn = () => term.isOwn.reduce((sum, each) => sum + each, 0);
      const direct = countOwn();
      this.#findUsers(otherWords).forEach((at) => {
        const candidate = this.candidates[at];
        const own = this.#weighOwn(candidate, "", otherWords);
        term.worths[at] = Math.max(term.worths[at], own, this.#weighAround(candidate, otherWords));
        term.isOwn[at] ||= own > 0;
      });
      const count = (direct + countOwn()) / 2;
      term.rarity = Math.log(2 + this.candidates.length / (count + 8)) * (count ? 1 : 0.3);
    }

    #weighOwn({ entry, names, phrases }, root, found) {
      let worth = Math.max(found[entry.sentence] * PLACE.text, found[entry.rest] * PLACE.rest);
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

    /** Evidence that the name of an entry, or one of its everyday phrases, is in the query as a whole. */
    #weighWholes({ entry, nameRoots, phrases, owners, kinds }, { roots, terms }, covered) {
      const findTerms = (some) => terms.filter((term) => some.some((root) => term.roots.has(root)));
      const wholes = phrases.filter((some) => some.every((root) => roots.has(root)));
      const longWholes = wholes.filter((some) => some.length > 1 && findTerms(some).length > 1);
      const named = nameRoots.filter((root) => roots.has(root) || terms.some(({ relatedRoots }) => relatedRoots.has(root)));
      const naming = terms.filter((term) => named.some((root) => term.roots.has(root) || term.relatedRoots.has(root)));
      const partNamed = named.length / Math.max(1, nameRoots.length);
      const placing = terms.filter((term) => naming.includes(term) || findBest(term.found, owners) || findBest(term.found, kinds));
      const inPhrases = sumShares(findTerms(longWholes.flat()));
      const inWholes = sumShares(findTerms(wholes.flat()));
      return {
        // Beside other words, the name of a kind only says where to look.
        name: wholes.length ? 0 : covered * partNamed ** 2 * (entry.kind === PAGE ? sumShares(naming) : 1),
        wholeName: naming.length > 1 && named.length > 1 ? partNamed ** 2 * sumShares(placing) ** 2 : 0,
        longName: named.length > 1 && naming.length > 1 ? covered * Math.max(0, sumShares(naming) - inPhrases) : 0,
        synonym: wholes.length ? covered : 0,
        synonymShare: inWholes,
        phrase: covered * inPhrases,
        wholePhrase: inWholes ** 3,
        explained: wholes.length ? covered ** 4 : 0,
      };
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
