// The rows of a tree. They form one flat list, in which `aria-level` gives the nesting. Each row has its `node`.
"use strict";
{
  const { element, link, anchorOf, loadDescription, badgeText, createLabels, createType, createTypeLinks } = window.apiglotTree;

  const levelOf = (row) => Number(row.ariaLevel);
  const detailsOf = (row) => row.querySelector(":scope > .text");

  /** Returns the path above a field, which may wrap after each dot. */
  function createPrefix(node) {
    const above = node.field.isChoice ? `${node.valuePath} ` : node.valuePath.slice(0, -node.name.length);
    const steps = above.split(/(?<=\.)/);
    return element("span", "above", ...steps.flatMap((step) => [step, element("wbr")]));
  }

  /** Gives an element the language of a field's summary, and the mark at which originals.js shows its English. */
  function markSummary(target, { summary, url }) {
    if (summary.lang) target.lang = summary.lang;
    if (!summary.original) return;
    target.dataset.original = summary.original;
    if (url) target.dataset.originals = new URL("originals.json", url).href;
  }

  function createInheritedCautions(node) {
    // A field below one that is off by default has that badge itself.
    const isNew = (badge) => badge.id !== "off-by-default";
    return node.ancestors.flatMap((above) =>
      above.cautions.filter(isNew).map((badge) => element("em", "warn", `${above.name}: ${badgeText(badge)}`)),
    );
  }

  /** Returns a label for each alternative that a field lies in. One that only leads to others needs none. */
  function createConditions(node) {
    const alternatives = node.ancestors.filter(({ field, children }) => field.isChoice && !children?.[0]?.field.isChoice);
    return alternatives.map((each) => element("em", "condition", each.condition));
  }

  class Rows {
    /** The Kubernetes release whose usable fields are shown, or "" for all fields. */
    release = "";
    #blank;
    #strings;
    #address;
    /** The nodes that were expanded when their row was last shown. */
    #expanded = new Set();

    constructor(box, address) {
      this.list = box.querySelector("[role=tree]");
      this.#blank = box.querySelector("template").content.querySelector("li");
      this.#strings = box.dataset;
      this.#address = address;
    }

    get all() {
      return [...this.list.children];
    }

    find(node) {
      return this.all.find((row) => row.node === node);
    }

    parentOf(row) {
      const { all } = this;
      return all.slice(0, all.indexOf(row)).findLast((each) => levelOf(each) < levelOf(row));
    }

    /** Creates a row. A result of the filter also shows its path, its alternatives and the cautions above it. */
    create(node, level, { isResult = false } = {}) {
      const row = Object.assign(this.#blank.cloneNode(true), { node, ariaLevel: level });
      const [term, says] = row.querySelectorAll(".term, .says");
      const { summary, hasMore } = node.field;
      const code = element("code", "", isResult ? createPrefix(node) : "", node.field.title ?? node.name);
      const name = Object.assign(link(this.#address.format({ path: node.path }), code), { tabIndex: -1 });
      const parts = [name, createType(node), ...createLabels(node.field)];
      if (isResult) parts.push(...createConditions(node), ...createInheritedCautions(node));
      term.replaceChildren(...parts.flatMap((part) => [part, " "]));
      says.textContent = summary.text;
      says.classList.toggle("has-more", Boolean(hasMore));
      markSummary(says, node.field);
      if (node.field.isChoice) row.classList.add("choice");
      row.dataset.path = node.path;
      row.style.setProperty("--level", level);
      row.ariaLabel = term.textContent + summary.text;
      if ((node.children ?? node.typeUrls).length) row.ariaExpanded = "false";
      return row;
    }

    /** Shows the top-level nodes, and the children of those that have them already. */
    showRoots(roots) {
      this.list.replaceChildren(...this.keepUsable(roots).map((node) => this.create(node, 1)));
      for (const row of this.all.filter(({ node }) => node.children)) this.#showChildren(row);
    }

    /** Returns the nodes that a Kubernetes release has on by default, together with all fields above them. */
    keepUsable(nodes, release = this.release) {
      const isUsable = ({ field }) => !field.unusableIn?.includes(release);
      return nodes.filter((node) => isUsable(node) && node.ancestors.every(isUsable));
    }

    /** Shows the rows for another release. Those that were expanded stay so. */
    showRelease(release, roots) {
      for (const row of this.all) {
        if (row.ariaExpanded === "true") this.#expanded.add(row.node);
        else this.#expanded.delete(row.node);
      }
      this.release = release;
      this.list.replaceChildren(...this.keepUsable(roots).map((node) => this.create(node, 1)));
      for (let row = this.list.firstElementChild; row; row = row.nextElementSibling) {
        if (this.#expanded.has(row.node)) this.#showChildren(row);
      }
    }

    /** Shows the whole description of a row's field. */
    async describe(row, { withType = true } = {}) {
      if (detailsOf(row)) return;
      const { field } = row.node;
      const preview = element("p", "", field.summary.text);
      markSummary(preview, field);
      const details = row.appendChild(element("div", "text", preview));
      // An open row is named by all of its text.
      row.closedLabel = row.ariaLabel ?? row.closedLabel;
      row.ariaLabel = null;
      if (field.note) details.append(element("p", "path-note", field.note));
      if (withType && field.type.some((part) => part.url)) {
        details.append(element("p", "facts", this.#strings.typeLabel ?? "", " ", ...createTypeLinks(field)));
      }
      if (!field.url) return;
      try {
        preview.replaceWith((await loadDescription(field.url)) ?? field.summary.text);
      } catch {
        this.#showFailure(row, field.url);
      }
    }

    async expand(row) {
      row.wantsChildren = true;
      try {
        await row.node.loadChildren();
        if (row.wantsChildren && row.isConnected) this.#showChildren(row);
      } catch {
        await this.describe(row);
        this.#showFailure(row, row.node.typeUrls[0]);
      }
    }

    open(row) {
      return Promise.all([this.describe(row), this.expand(row)]);
    }

    collapse(row) {
      row.wantsChildren = false;
      while (row.nextElementSibling && levelOf(row.nextElementSibling) > levelOf(row)) row.nextElementSibling.remove();
      if (row.ariaExpanded) row.ariaExpanded = "false";
    }

    close(row) {
      this.collapse(row);
      detailsOf(row)?.remove();
      row.ariaLabel ??= row.closedLabel ?? null;
    }

    toggle(row) {
      if (detailsOf(row)) this.close(row);
      else this.open(row);
    }

    /** Expands the rows above a node. Returns its row, unless the filter hides it. */
    reveal(node) {
      const above = !this.find(node) && node.parent && this.reveal(node.parent);
      if (above) this.#showChildren(above);
      return this.find(node);
    }

    #showChildren(row) {
      if (row.ariaExpanded !== "false") return;
      const children = this.keepUsable(row.node.children);
      // A type may turn out to have no fields.
      row.ariaExpanded = children.length ? "true" : null;
      row.after(...children.map((node) => this.create(node, levelOf(row) + 1)));
    }

    #showFailure(row, url) {
      detailsOf(row)?.append(element("p", "facts", this.#strings.failed ?? "", " ", link(url, anchorOf(url))));
    }
  }

  Object.assign(window.apiglotTree, { Rows });
}
