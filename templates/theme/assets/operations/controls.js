// Tabs, menus and helpers for the other modules here. The build joins these files into assets/operations.js.
"use strict";
{
  let lastId = 0;

  function element(name, className, ...children) {
    const created = document.createElement(name);
    if (className) created.className = className;
    created.append(...children);
    return created;
  }

  const identify = (node) => (node.id ||= `choice-${(lastId += 1)}`);
  const listChildren = (parent, selector) => [...(parent?.querySelectorAll(`:scope > ${selector}`) ?? [])];
  const readName = (details) => details.querySelector(":scope > summary > strong")?.textContent ?? "";

  /** Returns the numbers in the classes of a box, such as 1 and 3 for `status-1 status-3`. */
  function readNumbers(box, kind) {
    return [...box.classList].filter((name) => name.startsWith(`${kind}-`)).map((name) => Number(name.slice(kind.length + 1)));
  }

  /** Returns the box of the request that some responses answer, if the operation has one. */
  function findRequest(responses) {
    let box = responses.previousElementSibling;
    while (box && !box.matches(".request, .operation")) box = box.previousElementSibling;
    return box?.matches(".request") ? box : null;
  }

  /** Returns a status code with the dot of its class. */
  function createStatusLabel(code) {
    const label = element("span", "", code);
    label.dataset.statusClass = code[0];
    return label;
  }

  /** Hides a box in such a way that the browser's own search still finds its text. */
  function setShown(box, isShown) {
    if (isShown) box.removeAttribute("hidden");
    else box.setAttribute("hidden", "until-found");
  }

  /** Runs a change without moving a control on the screen, although things above it may change their height. */
  function keepInPlace(control, change) {
    const { top } = control.getBoundingClientRect();
    change();
    scrollBy({ top: control.getBoundingClientRect().top - top, behavior: "instant" });
  }

  /** Tabs that share one panel, whose content the owner changes. */
  class Tabs {
    #tabs;
    #panel;

    constructor(className, name, labels, panel, onSelect) {
      this.#tabs = labels.map((label) => Object.assign(element("button", "", label), { type: "button", role: "tab" }));
      this.#panel = Object.assign(panel, { role: "tabpanel" });
      // Material names a code block after the nearest ID. With the panel's, every button would copy the first block.
      panel.querySelectorAll("pre").forEach(identify);
      this.list = Object.assign(element("div", `choice-tabs ${className}`, ...this.#tabs), { role: "tablist", ariaLabel: name });
      this.#tabs.forEach((tab, index) => {
        tab.setAttribute("aria-controls", identify(panel));
        tab.addEventListener("click", () => keepInPlace(tab, () => onSelect(index)));
        tab.addEventListener("keydown", (event) => this.#onKey(event, index));
      });
    }

    show(selected) {
      this.#tabs.forEach((tab, index) => {
        tab.ariaSelected = String(index === selected);
        tab.tabIndex = index === selected ? 0 : -1;
      });
      this.#panel.setAttribute("aria-labelledby", identify(this.#tabs[selected]));
    }

    #onKey(event, index) {
      const step = getComputedStyle(this.list).direction === "rtl" ? -1 : 1;
      const next = { ArrowRight: index + step, ArrowLeft: index - step, Home: 0, End: -1 }[event.key];
      if (next === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      event.stopPropagation();
      const tab = this.#tabs.at(next % this.#tabs.length);
      tab.focus();
      tab.click();
    }
  }

  /** A labelled menu, which is shown only while it offers a choice. */
  class Menu {
    #select = element("select");
    #values = [];

    constructor(name, onSelect) {
      this.label = element("label", "", element("span", "", name), this.#select);
      this.#select.addEventListener("change", () => {
        keepInPlace(this.#select, () => onSelect(this.#values[this.#select.selectedIndex]));
      });
    }

    show(values, selected, describe = String) {
      if (values.length !== this.#values.length || values.some((value, index) => value !== this.#values[index])) {
        this.#select.replaceChildren(...values.map((value) => new Option(describe(value))));
      }
      this.#values = values;
      this.#select.selectedIndex = values.indexOf(selected);
      this.label.hidden = values.every((value) => value === selected);
    }
  }

  window.apiglotOperations = { Menu, Tabs, createStatusLabel, element, findRequest, listChildren, readName, readNumbers, setShown };
}
