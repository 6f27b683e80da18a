// Finds kinds, types and fields for a query that names nothing exactly. Needs index.js, terms.js and scorer.js.
/* global FIELD, OPERATION, PAGE, PARAMETER, TYPE, UNSPACED, Scorer, TermFinder */
"use strict";

globalThis.SentenceSearch = (() => {
  // Words that ask what has happened, which the status of an object tells.
  const ASKS_FOR_STATUS = new Set(["last", "current", "time", "status", "state", "reason", "observed", "view", "who"]);
  // A field that turns something on or off is described once, but asked for both ways.
  const ASKS_FOR_SWITCH = new Set(["not", "without", "disable", "enable", "skip", "ignore", "support"]);
  const DESCRIBES_SWITCH = /whether|\btrue|(?:^Ч|, ч)и |여부|[는할될을인]지|是否|かどうか/;
  // Longer ones, such as `limits`, are ordinary words.
  const LONGEST_SHORT_NAME = 4;
  const HAS_HAN_OR_KANA = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]/u;
  const LEAST_AGREEMENT = 0.25;
  const MOST_DEPTH = 5;
  const MOST_PARENTS = 3;
  const MOST_FIELDS = 200;
  const MOST_RESULTS = 60;

  const distinct = (strings) => [...new Set(strings)];

  return class {
    /** @param words the glossary's everyday words: `synonyms` by entry number, and `translations` into English. */
    constructor(index, { synonyms = [], translations = [] } = {}) {
      this.index = index;
      this.finder = new TermFinder(index, [...translations, ...this.#listKindNames()]);
      this.vocabulary = this.finder.vocabulary;
      for (const page of index.kinds) this.finder.shortNames.set(index.keyOf(page.entry), this.#listShortNames(page).map((name) => [name]));
      this.phrases = new Map();
      for (const [numbers, ...phrases] of synonyms) {
        for (const number of numbers) this.phrases.set(index.entries[number], phrases);
      }
      this.everydayNames = this.#listNames([...this.phrases.values()].flat());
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

    #listNames(texts) {
      return texts.map((text) => this.vocabulary.listRoots(text)).filter((roots) => roots.length);
    }

    /** Return an entry as a candidate for the scorer. */
    #describe(entry) {
      const { index } = this;
      const { kind, section, page } = entry;
      const ways = this.kindsAbove.get(section ?? entry) ?? [];
      const parents = [...(section ? [section] : []), ...((section ?? entry).leading ?? [])];
      const phrases = this.phrases.get(entry) ?? [];
      const englishName = kind === OPERATION && !page.rest ? index.strings[entry.names[1] ?? entry.name].text : index.textOf(entry);
      const isStatus = ways.length > 0 && ways.every(({ fields }) => [...fields, entry].some((field) => index.textOf(field) === "status"));
      return {
        entry,
        own: {
          name: kind === PAGE ? [entry.name] : entry.names,
          alias: phrases.map((phrase) => this.finder.add(phrase)),
          summary: [entry.sentence, ...entry.marks],
          // The page of a kind stands for its root type, which has the description.
          text: kind === PAGE && page.root ? [page.root.rest] : [entry.rest],
        },
        around: {
          owner: distinct([...parents, page.entry].map(({ name }) => name)),
          context: distinct([
            ...ways.flatMap((way) => [way.page.entry, ...way.fields]).map(({ name }) => name),
            ...parents.slice(0, MOST_PARENTS).map(({ sentence }) => sentence),
          ]),
        },
        names: this.#listNames([englishName, ...phrases]),
        traits: this.#listTraits(entry, ways),
        isStatus,
        isSwitch: kind === FIELD && !entry.type && DESCRIBES_SWITCH.test(index.strings[entry.sentence].text),
      };
    }

    #listTraits(entry, ways) {
      const { kind, section, page } = entry;
      const isList = this.index.textOf(section ?? entry) === `${this.index.textOf(page.entry)}List`;
      const isNested = kind === FIELD || kind === TYPE;
      return {
        common: [page, ...ways.map((way) => way.page)].some((each) => each.usual || this.phrases.has(each.entry)),
        depth: isNested ? Math.min(MOST_DEPTH, ...ways.map(({ fields }) => fields.length)) : 0,
        secondary: kind === OPERATION ? !page.rest : kind !== FIELD && !(kind === PAGE && page.kind),
        unstable: Boolean(entry.loud || section?.loud || page.loud || page.older || isList),
      };
    }

    /** Whether a query is nothing but a word or phrase that the glossary gives for some entry. */
    isEverydayWord(text) {
      const terms = this.finder.find(text);
      return terms.length === 1 && this.everydayNames.some((roots) => roots.every((root) => terms[0].roots.has(root)));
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
      const hits = this.#score(text, this.finder.find(text), []).filter(({ entry, missing }) => entry.kind === FIELD && !missing.length);
      return hits.sort((one, other) => other.score - one.score).slice(0, MOST_FIELDS).map(({ entry }) => `${entry.page.url}#${entry.anchor}`);
    }

    /** Return groups of entries by page, the best first, in the form that `Results` shows. */
    search(text) {
      const terms = this.finder.find(text, (word) => this.#inferEnglish(word));
      const kinds = this.#findNamedKinds(terms);
      const isAskedFor = ({ isCopy, isExample, page }) => (isExample ? terms.some(({ found }) => found[page.entry.name]) : !isCopy);
      const offered = this.#score(text, terms, kinds).filter(({ entry }) => isAskedFor(entry) || kinds.includes(entry.page));
      const hits = Scorer.keepBest(offered, MOST_RESULTS);
      return { groups: this.#groupByPage(hits, kinds), terms };
    }

    /**
     * Return the English word that the site's own translations suggest for a Chinese or Japanese one: `port` for 端口,
     * if the fields with 端口 in their summaries are mostly those with `port` in their names.
     */
    #inferEnglish(word) {
      if (!UNSPACED.test(word)) return [];
      const counts = new Map();
      let described = 0;
      for (const { entry, names: [roots = []] } of this.candidates) {
        const summary = this.index.strings[entry.sentence].text;
        if (entry.kind === OPERATION || entry.kind === PARAMETER || !HAS_HAN_OR_KANA.test(summary)) continue;
        const hasWord = summary.includes(word);
        described += hasWord;
        for (const root of roots) {
          if (!counts.has(root)) counts.set(root, { root, named: 0, both: 0 });
          counts.get(root).named += 1;
          counts.get(root).both += hasWord;
        }
      }
      const agreement = ({ named, both }) => (both > 1 ? (2 * both) / (named + described) : 0);
      const [best] = [...counts.values()].sort((one, other) => agreement(other) - agreement(one));
      return best && agreement(best) >= LEAST_AGREEMENT ? [best.root] : [];
    }

    #score(text, terms, kinds) {
      const scorer = new Scorer(this.finder, text, terms, this.candidates);
      const said = terms.flatMap(({ words, meanings }) => [words, ...meanings]).map((words) => words.join(" "));
      const [asksForStatus, asksForSwitch] = [ASKS_FOR_STATUS, ASKS_FOR_SWITCH].map((words) => said.some((word) => words.has(word)));
      return Array.from(scorer.matching, (candidate) => {
        const { entry, isStatus, isSwitch } = candidate;
        const subject = this.#weighSubject(entry, terms, kinds);
        const isAsked = (isStatus && asksForStatus) || (isSwitch && asksForSwitch);
        return scorer.score(candidate, { subject, intent: isAsked ? 0.5 : -0.25 * isStatus });
      });
    }

    /** A query that only names a kind asks for its page, and a longer one for something on that page or below it. */
    #weighSubject({ kind, section, page }, terms, kinds) {
      if (!kinds.includes(page)) return kinds.some(({ ways }) => ways.has(section)) ? 0.5 : 0;
      const isOnlyKind = terms.every(({ found }) => found[page.entry.name]);
      return (kind === PAGE) === isOnlyKind ? 1 : -0.5;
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
        groups.get(page).hits.set(entry, Math.max(score, Number.EPSILON));
        groups.get(page).missing.set(entry, missing);
      }
      // A guide that has every word still comes before an API entry that has only some.
      const isAnswered = hits.some(({ entry, missing }) => !entry.page.guide && !missing.length);
      const follows = ({ page, missing }) => page.guide && (isAnswered || [...missing.values()][0].length > 0);
      return [...groups.values()].sort((one, other) => follows(one) - follows(other));
    }
  };
})();
