// The filter of a tree, which replaces its rows with the matching fields at any depth.
"use strict";
{
  const { listNodes, matchNodes, meetsOption } = window.apiglotTree;
  const MAX_RESULTS = 200;
  /** The value of each option in partials/fields.html, by its name in the URL. */
  const OPTIONS = new Map([["required", "strong"], ["deprecated", ".deprecated"], ["new", ".since"]]);

  class Filter {
    #roots;
    #rows;
    #count;
    #headings;
    #unfiltered = null;

    constructor(form, roots, rows, absentBadges = []) {
      [this.input, this.select, this.#count] = form.elements;
      this.#roots = roots;
      this.#rows = rows;
      this.#headings = form.closest(".fields").dataset;
      this.#hideOptions((option) => absentBadges.includes(option.slice(1)));
      form.addEventListener("submit", (event) => event.preventDefault());
      for (const type of ["pointerenter", "focus"]) this.select.addEventListener(type, () => this.#hideEmptyOptions());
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
        const groups = await matchNodes(nodes, query, option);
        if (query !== this.input.value.trim() || option !== this.select.value) return false;
        this.#showResults(groups, isComplete);
      } else if (this.#unfiltered) {
        list.replaceChildren(...this.#unfiltered);
        this.#unfiltered = null;
        this.#count.value = "";
      }
      list.classList.toggle("found", this.isActive);
      list.hidden = !list.firstElementChild;
      return true;
    }

    #showResults(groups, isComplete) {
      const nodes = groups.flatMap((group) => group.nodes);
      const results = nodes.slice(0, MAX_RESULTS).map((node) => this.#rows.create(node, 1, { isResult: true }));
      for (const group of groups) {
        const [first, heading] = [results[nodes.indexOf(group.nodes[0])], this.#headings[group.heading]];
        if (first && heading) first.ariaDescription = heading;
      }
      const total = isComplete ? `${nodes.length}` : `${nodes.length}+`;
      this.#unfiltered ??= this.#rows.all;
      this.#rows.list.replaceChildren(...results);
      this.#count.value = nodes.length > MAX_RESULTS ? `${MAX_RESULTS} / ${total}` : total;
    }

    async #hideEmptyOptions() {
      const { nodes, isComplete } = await listNodes(this.#roots);
      if (isComplete) this.#hideOptions((option) => !nodes.some((node) => meetsOption(node, option)));
    }

    /** Safari shows hidden options, so they are disabled too. */
    #hideOptions(isEmpty) {
      for (const option of this.select.options) option.hidden = option.disabled = isEmpty(option.value);
    }
  }

  Object.assign(window.apiglotTree, { Filter });
}
