// The sticky bar above the rows, which shows the path of the current field and copies it.
"use strict";
{
  const { link, copyOnClick } = window.apiglotTree;
  const HALF_A_ROW = 24;

  class PathBar {
    #rows;
    #address;
    #form;
    #node = null;

    constructor(box, rows, address) {
      this.bar = box.querySelector(".fields-path");
      this.#form = box.querySelector("form");
      this.#rows = rows;
      this.#address = address;
      const [, copyPath, copyLink] = this.bar.children;
      const getUrl = () => new URL(address.format({ path: this.#node.path }), location.href).href;
      copyOnClick(copyPath, () => this.#node.path, box.dataset.copied);
      copyOnClick(copyLink, getUrl, box.dataset.copied);
      addEventListener("scroll", () => this.#follow(), { passive: true });
    }

    show(node) {
      this.bar.style.marginBottom = "";
      this.#writePath(node);
    }

    #writePath(node) {
      if (this.#node === node) return;
      this.#node = node;
      const steps = [...node.ancestors, node].map((each) => {
        const name = each.parent ? each.name : each.path;
        const ending = each === node ? "" : `${each.shapes.join("")}.`;
        return link(this.#address.format({ path: each.path }), name + ending);
      });
      this.bar.firstElementChild.replaceChildren(...steps);
    }

    /** Names the current row or, when that has scrolled out of sight, the first row in sight. */
    #follow() {
      const { bar } = this;
      if (!bar.offsetParent) return;
      const edges = bar.getBoundingClientRect();
      const isInSight = (row) => {
        const { top, bottom } = row.getBoundingClientRect();
        return bottom > edges.bottom + HALF_A_ROW && top < innerHeight;
      };
      const current = this.#rows.list.querySelector(":scope > [tabindex='0']");
      const isStuck = this.#form.getBoundingClientRect().bottom < edges.top - 1;
      const row = current && (!isStuck || isInSight(current)) ? current : this.#rows.all.find(isInSight);
      if (!row) return;
      // A longer path covers the rows instead of moving them while the reader scrolls.
      const space = bar.offsetHeight + parseFloat(bar.style.marginBottom || 0);
      this.#writePath(row.node);
      bar.style.marginBottom = `${space - bar.offsetHeight}px`;
    }
  }

  Object.assign(window.apiglotTree, { PathBar });
}
