// Answers as the theme's list of results wants them: HTML of titles and texts, scores by which it folds and Enter chooses.
// Needs words.js, index.js and query.js.
"use strict";

// Of a page among the first ones, of a later one, of one that hardly anybody scrolls to.
const MOST_PLACES = [20, 5, 1];
const [FIRST_PAGES, LATER_PAGES] = [10, 50];
const MOST_UNFOLDED = 5;
const MOST_LETTERS = 160;
const PIECE = /((?:['’‘ʼ`´]|[\p{L}\p{N}$_])+)/gu;

class Results {
  constructor(index, query) {
    this.index = index;
    this.query = new Query(index, query);
    const { groups, certain, known } = this.query.answer();
    // Whether more texts could change the answer, and whether it is worth to be shown until they are here.
    this.certain = certain;
    this.useful = known && groups.length > 0;
    this.terms = this.query.words.filter(({ word }) => !OPTIONAL.has(word) || this.query.words.length === 1);
    this.items = groups.map((group, at) => {
      const most = MOST_PLACES[at < FIRST_PAGES ? 0 : at < LATER_PAGES ? 1 : 2];
      return group.head && !group.titled ? this.#address(group, most) : this.#page(group, most);
    });
  }

  // A page over its places.
  #page({ page, best, hits, head, ways }, most) {
    const way = ways?.find((each) => each.page === page);
    const rows = head ? [[head, best]] : [...hits].sort(([, one], [, other]) => other - one);
    // The type that a page is named after is the page.
    const places = rows.filter(([{ kind, name }]) => kind !== TYPE || name !== page.entry.name);
    const chosen = places.slice(0, most);
    const items = chosen.map(([entry, score], at) => {
      const shown = entry.kind === PAGE ? this.#head(page) : this.#place(entry, page, way?.fields);
      return { ...shown, score: at < MOST_UNFOLDED && score > best / 2 ? best : Math.min(score, best - 1) };
    });
    // The theme shows the page over its places, and folds what scores less than the first; Enter opens the best one.
    const self = chosen.findIndex(([{ kind }]) => kind === PAGE);
    if (self < 0) items.push({ ...this.#head(page), text: "", score: 0 });
    else if (self > 0) items[self].score = 0;
    return items;
  }

  // What an address leads to over the kinds in which it lies: without a page among them, the theme shows the last one first.
  #address({ head, ways }, most) {
    const kinds = ways.slice(0, most).map(({ page, fields }, at) => ({
      ...this.#head(page),
      location: `${page.url}#path=${pathOf(this.index, fields)}`,
      text: `<code>${broken(pathOf(this.index, fields))}</code>`,
      score: at < MOST_UNFOLDED ? 1 : 0,
    }));
    if (!kinds.length) kinds.push({ ...this.#head(head.page), location: `${head.page.url}#${head.page.sections[0]?.anchor ?? ""}`, score: 1 });
    return [...kinds, { ...this.#place(head, head.page), score: 2 }];
  }

  #head(page) {
    const title = this.#marked(this.index.textOf(page.entry)) + (page.version ? ` ${escaped(page.version)}` : "");
    return this.#item(page.url, title, this.#text(page.entry));
  }

  #place(entry, page, way) {
    const { kind, section, anchor } = entry;
    const owner = section && kind === FIELD ? `${broken(this.index.textOf(section))}.<wbr>` : "";
    const fields = kind === FIELD ? (way ?? this.index.wayTo(page, entry)) : [];
    // The types of custom resources are named by their paths.
    const said = section && this.index.textOf(section).includes(".");
    const where = fields.length && !said ? `<code>${broken(pathOf(this.index, fields))}</code>` : section && kind === PARAMETER ? escaped(this.index.textOf(section)) : "";
    const text = [where, this.#text(entry)].filter(Boolean).join(" · ");
    return this.#item(`${entry.page.url}#${anchor}`, owner + this.#marked(this.index.textOf(entry)), text);
  }

  #item(location, title, text) {
    return { location, title, text, terms: Object.fromEntries(this.terms.map(({ word }) => [word, true])) };
  }

  // The first sentence, or the words of the rest that answer the query.
  #text({ text, rest, draft }) {
    const { strings } = this.index;
    const later = rest !== undefined && !this.#holds(strings[text].text) && this.#holds(strings[rest].text);
    return this.#marked(this.#excerpt(strings[later ? rest : text].text)) + (draft ? ` <em class="draft">${escaped(draft)}</em>` : "");
  }

  #holds(text) {
    return (text.match(PIECE) ?? []).some((piece) => this.#isAnswer(piece));
  }

  // What a row says of a long text: from a little before the first word that answers the query, in whole words.
  #excerpt(text) {
    if (text.length <= MOST_LETTERS) return text;
    const found = [...text.matchAll(PIECE)].find(([word]) => this.#isAnswer(word))?.index ?? 0;
    const from = found < MOST_LETTERS / 2 ? 0 : text.lastIndexOf(" ", found - MOST_LETTERS / 4) + 1;
    const rest = text.slice(from);
    if (rest.length <= MOST_LETTERS) return `… ${rest}`;
    const end = rest.lastIndexOf(" ", MOST_LETTERS);
    return `${from ? "… " : ""}${rest.slice(0, end > 0 ? end : MOST_LETTERS)} …`;
  }

  // The text as HTML, with the words that answer the query marked.
  #marked(text) {
    return text
      .split(PIECE)
      .map((piece, at) => (at % 2 && this.#isAnswer(piece) ? `<mark data-md-highlight>${escaped(piece)}</mark>` : escaped(piece)))
      .join("");
  }

  #isAnswer(piece) {
    const known = (this.pieces ??= new Map()).get(piece);
    if (known !== undefined) return known;
    const { language } = this.index;
    const tokens = wordsOf(piece).flatMap(({ word, parts }) => [word, ...parts]);
    const stems = tokens.map((token) => language.stem(token));
    const answers = this.terms.some(({ word }) => {
      const stem = language.stem(word);
      return stems.includes(stem) || tokens.some((token) => token.startsWith(word) || (JOINED.test(word) && token.includes(stem)));
    });
    this.pieces.set(piece, answers);
    return answers;
  }

  // How the best answer goes on after what was typed, for the theme to show in the box.
  suggestion(query) {
    const last = query.split(/[\s.-]+/).at(-1);
    const { title = "" } = this.items[0]?.find(({ score }, _, items) => score === Math.max(...items.map((item) => item.score))) ?? {};
    const name = title.replace(/<[^>]*>/g, "").split(/[. ·]/).find((each) => each.toLowerCase().startsWith(last.toLowerCase()));
    return last && name ? last + name.slice(last.length) : "";
  }
}

// `spec.template.spec.containers[].image`
const pathOf = (index, fields) =>
  fields.map((field, at) => index.textOf(field) + (at < fields.length - 1 ? field.shape : "")).join(".");

const escaped = (text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
const broken = (text) => escaped(text).replaceAll(".", ".<wbr>");
