// The filter of a tree, which replaces its rows with the matching fields at any depth.
"use strict";
{
  const { plainPath, listNodes } = window.apiglotTree;
  const MAX_RESULTS = 200;
  /** The value of each option in partials/fields.html, by its name in the URL. */
  const OPTIONS = new Map([["required", "strong"], ["deprecated", ".deprecated"], ["new", ".since"]]);

  /** Returns whether a field meets an option: `strong` if it is required, or a dot and the id of a badge. */
  function meetsOption({ field }, option) {
    if (!option) return true;
    if (option === OPTIONS.get("required")) return Boolean(field.required);
    return field.badges.some((badge) => option === `.${badge.id}` || (option === ".warn" && badge.warning));
  }

  /** All words must be in the path, and one of them in the name. */
  function hasWords(node, words) {
    const path = plainPath(node.path).toLowerCase();
    const isInName = (word) => word.includes(".") || node.name.toLowerCase().includes(word);
    return !words.length || (words.every((word) => path.includes(word)) && words.some(isInName));
  }

  /** Lower is better. Paths through alpha or deprecated fields come last, and exact names first. */
  function rank(node, words) {
    const path = `.${plainPath(node.path).toLowerCase()}`;
    const isDiscouraged = [...node.ancestors, node].some((each) => each.cautions.length);
    const isPartial = !words.some((word) => path.endsWith(`.${word}`));
    return 4 * isDiscouraged + 2 * isPartial + node.path.startsWith("status.");
  }

  function matchNodes(nodes, query, option) {
    const typed = plainPath(query).toLowerCase().split(/\s+/);
    const words = typed.map((word) => word.replace(/^\./, "")).filter(Boolean);
    return nodes
      .filter((node) => hasWords(node, words) && meetsOption(node, option))
      .map((node) => ({ node, rank: rank(node, words) }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ node }) => node);
  }

  class Filter {
    #roots;
    #rows;
    #count;
    #unfiltered = null;

    constructor(form, roots, rows) {
      [this.input, this.select, this.#count] = form.elements;
      this.#roots = roots;
      this.#rows = rows;
      form.addEventListener("submit", (event) => event.preventDefault());
      this.select.addEventListener("focus", () => this.#disableEmptyOptions());
    }

    get isActive() {
      return Boolean(this.#unfiltered);
    }

    /** The controls, as the URL has them. */
    get state() {
      const only = [...OPTIONS.keys()].find((name) => OPTIONS.get(name) === this.select.value);
      return { filter: this.input.value.trim(), only };
    }

    set state({ filter, only }) {
      this.input.value = filter;
      this.select.value = OPTIONS.get(only) ?? "";
    }

    /** Updates the rows. Returns false if the reader changed the filter while its fields were loading. */
    async apply() {
      const { list } = this.#rows;
      const [query, option] = [this.input.value.trim(), this.select.value];
      if (query || option) {
        const { nodes, isComplete } = await listNodes(this.#roots);
        if (query !== this.input.value.trim() || option !== this.select.value) return false;
        this.#showResults(matchNodes(nodes, query, option), isComplete);
      } else if (this.#unfiltered) {
        list.replaceChildren(...this.#unfiltered);
        this.#unfiltered = null;
        this.#count.value = "";
      }
      list.classList.toggle("found", this.isActive);
      list.hidden = !list.firstElementChild;
      return true;
    }

    #showResults(nodes, isComplete) {
      const results = nodes.slice(0, MAX_RESULTS).map((node) => this.#rows.create(node, 1, { isResult: true }));
      const total = isComplete ? `${nodes.length}` : `${nodes.length}+`;
      this.#unfiltered ??= this.#rows.all;
      this.#rows.list.replaceChildren(...results);
      this.#count.value = nodes.length > MAX_RESULTS ? `${MAX_RESULTS} / ${total}` : total;
    }

    async #disableEmptyOptions() {
      const { nodes, isComplete } = await listNodes(this.#roots);
      for (const option of this.select.options) {
        option.disabled = isComplete && !nodes.some((node) => meetsOption(node, option.value));
      }
    }
  }

  Object.assign(window.apiglotTree, { Filter });
}
