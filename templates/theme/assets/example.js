// Shows the field that is selected in the tree as a YAML fragment, and highlights it in the example.
// example/fragment.js builds the fragment, and tree/main.js sends `apiglot:select`.
"use strict";
{
  const { buildFragment, plainPath } = window.apiglotExample;

  function createToken({ text, style }) {
    return style ? Object.assign(document.createElement("span"), { className: style, textContent: text }) : text;
  }

  /** Puts each line of YAML into an element that knows its indentation. The text stays the same. */
  function markLines(pre) {
    const lines = [[]];
    for (const node of pre.childNodes) {
      const [first, ...others] = node.nodeType === Node.TEXT_NODE ? node.data.split("\n") : [node];
      lines.at(-1).push(first);
      lines.push(...others.map((text) => [text]));
    }
    const marked = lines.map((parts) => {
      const line = Object.assign(document.createElement("span"), { className: "line" });
      line.append(...parts);
      line.style.setProperty("--spaces", line.textContent.match(/^[ -]*/)[0].length);
      return line.textContent ? line : "";
    });
    pre.replaceChildren(...marked.flatMap((line) => ["\n", line]).slice(1));
  }

  const markExamples = () => document.querySelectorAll(".apiglot .fields-example pre:not(:has(.line))").forEach(markLines);
  if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", markExamples);
  else markExamples();
  window.document$?.subscribe(markExamples);

  /** Returns the values of the example, by path. */
  function readSamples(box) {
    const values = [...box.querySelectorAll("[data-manifest] [data-value]")];
    return new Map(values.map((each) => [each.dataset.value, { text: each.textContent, style: each.className }]));
  }

  /** Shows or removes the caution. An override of the template may lack its element and its text. */
  function labelFragment(fragment, isComplete) {
    let label = fragment.querySelector(".incomplete");
    label ??= fragment.appendChild(Object.assign(document.createElement("p"), { className: "incomplete" }));
    label.textContent ||= "May be incomplete: the server can require more than the schema says.";
    label.hidden = isComplete;
  }

  function listConflicts(fragment, paths) {
    const note = fragment.querySelector(".conflicts");
    if (!note) return;
    const list = note.lastElementChild;
    list.textContent = paths.join(list.dataset.comma ?? ", ");
    note.hidden = !paths.length;
  }

  /** Names the feature gates that the YAML needs, one on each line. */
  function listGates(fragment, gates) {
    fragment.querySelector(".gates")?.remove();
    if (!gates.length) return;
    const note = Object.assign(document.createElement("p"), { className: "gates", textContent: gates.join("\n") });
    fragment.querySelector("pre").after(note);
  }

  const fragments = new WeakMap();

  /** Puts the fragment below the example if that is beside the tree, and otherwise into the opened row. */
  function placeFragment(box) {
    const fragment = fragments.get(box);
    const side = box.querySelector(".fields-side");
    const item = box.querySelector("[aria-selected]");
    const parent = side && getComputedStyle(side).position === "sticky" ? side : item?.querySelector(":scope > .text");
    if (!item || !parent) fragment?.remove();
    else if (fragment && fragment.parentElement !== parent) parent.append(fragment);
  }

  document.addEventListener("apiglot:select", async ({ target: box, detail: { item } }) => {
    if (!fragments.has(box)) fragments.set(box, box.querySelector(".fields-fragment"));
    const fragment = fragments.get(box);
    if (!fragment) return;
    // The tree compensates for a row that shrinks, but only during the event.
    if (!item || fragment.closest(".text")) fragment.remove();
    const path = item && plainPath(item.node.path);
    for (const key of box.querySelectorAll(".fields-example a")) {
      key.classList.toggle("current", new URLSearchParams(key.hash.slice(1)).get("path") === path);
    }
    if (!item) return;
    const { lines, isComplete, conflicts, gates } = await buildFragment(item.node, readSamples(box));
    if (!item.ariaSelected) return;
    fragment.querySelector("pre").replaceChildren(...lines.flatMap((line) => [...line.map(createToken), "\n"]));
    markLines(fragment.querySelector("pre"));
    labelFragment(fragment, isComplete);
    listConflicts(fragment, conflicts);
    listGates(fragment, gates);
    fragment.hidden = false;
    placeFragment(box);
  });

  addEventListener("resize", () => document.querySelectorAll(".apiglot .fields").forEach(placeFragment));

  // Without JavaScript, the shortcut leads to the plain example near the end of the page.
  document.addEventListener("click", (event) => {
    const example = event.target.closest?.("a[data-example]")?.closest(".apiglot")?.querySelector(".fields-example");
    if (!example) return;
    event.preventDefault();
    example.scrollIntoView();
    example.querySelector("pre").focus({ preventScroll: true });
  });
}
