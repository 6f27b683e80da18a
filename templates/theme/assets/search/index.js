// The index of a locale in the browser: what can be found, what leads where, and how well a word answers. Needs words.js.
//
// Everything that can be found is an entry: a page, a type, an operation, a heading, a field, a parameter. Names and texts
// are strings, each kept once; the words of a query are compared with the words of strings, and entries look there.
"use strict";

const [PAGE, TYPE, OPERATION, HEADING, FIELD, PARAMETER] = [0, 1, 2, 3, 4, 5];
const LAST = /^reference\/(definitions|discovery)\//;
const REFERENCE = "reference/";
const NEAR = 0.7;
const WIDELY = 2;
const SHAPES = ["", "[]", "{}"];
const LONGEST_PHRASE = 4;
const LONGEST_NAME = 8;
const SHORTEST_MISTYPED = 4;
const MOST_ANSWERED = 50;

class SearchIndex {
  constructor({ pages, marks, drafts = {}, texts, says, glossary }) {
    this.language = new Language(glossary);
    this.tokens = new Map();
    this.stems = [];
    this.strings = [];
    this.numbers = new Map();
    this.holding = [];
    this.answered = new Map();
    this.entries = [];
    this.pages = pages.map((page) => this.#page(page));
    this.#say({ texts, says }, "text");
    for (const [mark, loud, ...entries] of marks) {
      for (const number of entries) {
        this.entries[number].marks.push(this.#string(mark));
        if (loud) this.entries[number].loud = true;
      }
    }
    for (const [label, entries] of Object.entries(drafts)) {
      for (const number of entries) this.entries[number].draft = label;
    }
    this.#connect();
  }

  // Takes the texts that did not come with the index.
  add(rest) {
    this.#say(rest, "rest");
    this.answered.clear();
    this.whole = true;
  }

  #say({ texts, says }, where) {
    const strings = texts.map((text) => this.#string(text));
    let next = 0;
    says.forEach((number, at) => {
      this.entries[at][where] = number < 0 ? this.#string("") : strings[number ? number - 1 : next++];
    });
  }

  #page([url, title, version, aliases, apis, older, sections]) {
    // `vac`: what people type for a kind of several words; a page without operations has no other names.
    const letters = aliases.length ? wordsOf(title).flatMap(({ parts }) => parts.map((part) => part[0])).join("") : "";
    const initials = letters.length > 1 && !aliases.includes(letters.toLowerCase()) ? [letters] : [];
    const page = { url, version, older, place: this.#string(url), kind: aliases.length > 0, usual: aliases.length > 1 };
    page.entry = this.#add(PAGE, page, title, "", null, [...aliases, ...initials]);
    page.guess = initials.length ? page.entry.names.at(-1) : -1;
    page.apis = apis.map((api) => this.#string(api));
    page.sections = sections.map(([kind, name, anchor, names = [], types = []]) => {
      const id = anchor || (kind === OPERATION ? name.toLowerCase().replaceAll(" ", "-") : name);
      const section = this.#add(kind, page, name, id, null);
      section.inner = names.map((each, at) => {
        const [inner, own] = Array.isArray(each) ? each : [each, `${id}${kind === OPERATION ? "-query-" : "-"}${each}`];
        const entry = this.#add(kind === OPERATION ? PARAMETER : own.startsWith(`${id}-`) ? FIELD : HEADING, page, inner, own, section);
        entry.type = types[at] ?? 0;
        return entry;
      });
      return section;
    });
    return page;
  }

  #add(kind, page, name, anchor, section, others = []) {
    // The anchor of an operation or a heading is its English title, whatever the language of the page.
    const english = [OPERATION, HEADING].includes(kind) ? [anchor.replaceAll("-", " ")] : others;
    const names = [...new Set([name, ...english].map((each) => this.#string(each)))];
    const entry = { number: this.entries.length, kind, page, anchor, name: names[0], names, section, marks: [], inner: [] };
    this.entries.push(entry);
    return entry;
  }

  // Which type a field leads to, which kinds a type belongs to, and the way there.
  #connect() {
    this.fields = this.entries.filter(({ kind }) => kind === FIELD);
    for (const field of this.fields) {
      field.shape = SHAPES[field.type % 3];
      field.type = field.type > 2 ? this.entries[Math.floor(field.type / 3)] : null;
      // What only lists a kind is no way to it.
      if (field.type && this.textOf(field.section) === `${this.textOf(field.type)}List`) field.type = null;
    }
    this.fieldNames = new Set(this.fields.map(({ name }) => name));
    this.leading = this.fields.filter(({ type }) => type);
    this.kinds = this.pages.filter((page) => page.kind && (page.root = page.sections.find(({ kind, name }) => kind === TYPE && name === page.entry.name)));
    for (const field of this.leading) (field.type.leading ??= []).push(field);
    for (const { type } of this.leading) type.loud ||= type.leading.every(({ loud }) => loud);
    for (const page of this.kinds) {
      page.ways = this.#ways(page.root);
      page.entry.marks = page.root.marks;
      page.loud = page.root.loud;
      if (!page.older) for (const [type, { depth }] of page.ways) type.near = (type.near ?? 0) + NEAR ** depth;
      const group = this.pages.find(({ url }) => url && url === page.url.replace(/[^/]+\/$/, ""));
      if (group) {
        group.ofKinds = true;
        group.apis = [...new Set([...group.apis, ...page.apis])];
      }
    }
    this.called = new Set(this.kinds.flatMap(({ entry }) => entry.names.map((name) => this.strings[name].key)));
    for (const page of this.pages) page.near = page.sections.reduce((sum, { near = 0 }) => sum + near, 0);
    for (const entry of this.entries) entry.rank = this.#rank(entry);
  }

  // What decides where two answer equally well: what is stable, and how many kinds lead there, how directly.
  #rank({ kind, page, section, loud }) {
    const users = kind === PARAMETER ? 0 : ((section ?? page.root)?.near ?? 0);
    const near = Math.max(1, users / WIDELY);
    // Of what many share, the bodies of requests are no kind's own.
    const last = LAST.test(page.url) ? (users ? 31 : 12) : 0;
    const unstable = loud || page.loud || section?.loud || /alpha|beta/.test(page.version);
    return 5 * Math.log2(near) - last - (page.older ? 30 : 0) - (unstable ? 25 : 0);
  }

  // Each type below one, with the field that leads to it on the shortest way, and its distance.
  #ways(root) {
    const ways = new Map([[root, { field: null, depth: 0 }]]);
    for (const [type, { depth }] of ways) {
      for (const field of type.inner) if (field.type && !ways.has(field.type)) ways.set(field.type, { field, depth: depth + 1 });
    }
    return ways;
  }

  // The fields that lead from a kind to one of its fields; none where it is not below the kind.
  wayTo(page, field) {
    const fields = [field];
    while (page.ways?.has(fields[0].section)) {
      const { field: before } = page.ways.get(fields[0].section);
      if (!before) return fields;
      fields.unshift(before);
    }
    return [];
  }

  textOf(entry) {
    return this.strings[entry.name].text;
  }

  keyOf(entry) {
    return this.strings[entry.name].key;
  }

  // The number of a string; its words and their parts become tokens, and a name of several words one more.
  #string(text) {
    const known = this.numbers.get(text);
    if (known !== undefined) return known;
    const words = wordsOf(text);
    const tokens = new Set(words.flatMap(({ word, parts }) => [word, ...parts]));
    const key = words.length > LONGEST_NAME ? "" : keyOf(text);
    const stem = words.length > LONGEST_NAME ? "" : this.stemOf(words);
    if (words.length > 1 && words.length <= LONGEST_PHRASE) tokens.add(key);
    const number = this.strings.length;
    this.strings.push({ text, key, stem, size: words.length, tokens: tokens.size });
    for (const token of tokens) this.holding[this.#token(token)].push(number);
    this.numbers.set(text, number);
    return number;
  }

  // The key of a name or a query without the endings of its words: `resources limit` is `resource limits`.
  stemOf(words) {
    return words.flatMap(({ word, parts }) => (parts.length ? parts : [word])).map((word) => this.language.stem(word)).join("");
  }

  #token(token) {
    const known = this.tokens.get(token);
    if (known !== undefined) return known;
    const number = this.tokens.size;
    this.tokens.set(token, number);
    this.holding.push([]);
    this.stems.push(this.language.stem(token));
    return number;
  }

  // How well each token answers a word of the query, from 0 to 1.
  #qualities(word) {
    const stem = this.language.stem(word);
    const joined = JOINED.test(word);
    const qualities = new Float32Array(this.tokens.size);
    let at = 0;
    for (const token of this.tokens.keys()) {
      if (token === word) qualities[at] = 1;
      else if (this.stems[at] === stem) qualities[at] = 0.9;
      else if (token.startsWith(word)) qualities[at] = 0.5 + (0.3 * word.length) / token.length;
      else if (joined && (token.includes(word) || (stem.length > 1 && token.includes(stem)))) qualities[at] = 0.45;
      else if (!joined && word.length > 3 && token.includes(word)) qualities[at] = 0.3;
      at += 1;
    }
    return qualities;
  }

  // How well each string answers a word: its best token; several words answer as well as the worst of them.
  answers(words) {
    const [answers, ...others] = words.map((word) => this.#answer(word));
    return others.length ? answers.map((answer, at) => Math.min(answer, ...others.map((other) => other[at]))) : answers.slice();
  }

  // Who types on keeps the words before the last one.
  #answer(word) {
    let answers = this.answered.get(word);
    if (!answers) {
      answers = new Float32Array(this.strings.length);
      this.#qualities(word).forEach((quality, token) => {
        if (quality) for (const string of this.holding[token]) if (quality > answers[string]) answers[string] = quality;
      });
      if (this.answered.size > MOST_ANSWERED) this.answered.clear();
      this.answered.set(word, answers);
    }
    return answers;
  }

  // The word that was meant, where nothing knows the one that was typed: a letter or two more, fewer, or others.
  corrected(word) {
    // `pvcs`: several of what has a short name.
    if (word.endsWith("s") && !this.called.has(word) && this.called.has(word.slice(0, -1))) return word.slice(0, -1);
    const known = this.tokens.has(word) || this.language.translations([word]).length || this.#answer(word).some((answer) => answer);
    if (known || lettersOf(word).length < SHORTEST_MISTYPED) return word;
    const letters = lettersOf(word);
    // A word that differs more may be one of the texts that are not here yet.
    let [best, least] = [word, this.whole && letters.length > 7 ? 3 : 2];
    const names = this.kinds.map(({ entry }) => this.keyOf(entry));
    for (const token of [...names, ...this.language.words, ...this.tokens.keys()]) {
      const far = distance(letters, lettersOf(token), least);
      if (far < least) [best, least] = [token, far];
    }
    return best;
  }
}
