// Shows the field that is selected in the tree as a YAML fragment, and highlights it in the example.
// tree/nodes.js defines the nodes, and tree/main.js sends `apiglot:select`.
"use strict";
{
  const MAX_REQUIRED_DEPTH = 4;
  const SMALL_OBJECT = 6;

  const span = (className, textContent) => Object.assign(document.createElement("span"), { className, textContent });
  const plainPath = (node) => node.path.replace(/\[\]|\{\}/g, "");
  // With a user's copy of the fields.js of 0.2.0, a node has no `field`, and its badges are elements.
  const readReleasedNode = ({ badges, path, type }) => ({
    required: badges.some((badge) => badge.matches("strong")),
    badges: badges.map((badge) => ({ warning: badge.matches(".warn") })),
    value: ["apiVersion", "kind"].includes(path) && type !== "string" ? type : "",
  });
  const fieldOf = (node) => node.field ?? readReleasedNode(node);
  const isRequired = (node) => Boolean(fieldOf(node).required);
  const hasWarning = (node) => fieldOf(node).badges.some((badge) => badge.warning);
  const loadChildren = (node) => node.loadChildren().catch(() => []);

  /** Quotes a key that YAML 1.1 would not read as a string. */
  const formatKey = (name) =>
    /^[a-z_$][\w./$-]*$/i.test(name) && !/^(y|n|yes|no|on|off|true|false|null)$/i.test(name) ? name : JSON.stringify(name);

  // A line is a list of strings and elements. A value is either one element or a list of lines.
  const indent = (lines, first = "  ") => lines.map((line, index) => [index ? "  " : first, ...line]);
  const entry = (key, value) => (Array.isArray(value) ? [[key, ":"], ...indent(value)] : [[key, ": ", value]]);
  const contain = (value, shape) =>
    shape === "{}" ? entry(span("placeholder", "<key>"), value) : indent(Array.isArray(value) ? value : [[value]], "- ");
  const formatField = ({ name, shapes }, value, className = "key") =>
    entry(span(className, formatKey(name)), shapes.reduceRight(contain, value));

  /** Returns the example's value for a field, or else a placeholder that names its type. */
  function formatScalar(node, samples) {
    const sample = samples.get(plainPath(node));
    if (sample) return span(sample.className, sample.textContent);
    const { value } = fieldOf(node);
    if (value) return span("string", value);
    return node.itemType === "object" ? span("", "{}") : span("placeholder", `<${node.itemType}>`);
  }

  /** Returns the stable fields that have no fields of their own. */
  async function listSimpleFields(nodes) {
    const children = await Promise.all(nodes.map(loadChildren));
    return nodes.filter((node, index) => !children[index].length && !hasWarning(node));
  }

  /** Returns the value of a field. An object has the fields that are required or in the example, or else its simple ones. */
  async function formatValue(node, samples, depth = 0) {
    const children = await loadChildren(node);
    const prefix = `${plainPath(node)}.`;
    const below = [...samples.keys()].filter((path) => path.startsWith(prefix)).map((path) => `${path.slice(prefix.length)}.`);
    if (!children.length) return formatScalar(node, samples);
    const isShown = (child) => below.some((path) => path.startsWith(`${child.name}.`)) || (depth < MAX_REQUIRED_DEPTH && isRequired(child));
    const shown = children.filter(isShown);
    if (!shown.length && !depth && children.length <= SMALL_OBJECT) shown.push(...(await listSimpleFields(children)));
    const fields = shown.map(async (child) => formatField(child, await formatValue(child, samples, depth + 1)));
    return fields.length ? (await Promise.all(fields)).flat() : span("", "{}");
  }

  /** Returns the lines from the top of a manifest down to a field. */
  async function formatFragment(selected, samples) {
    let lines = formatField(selected, await formatValue(selected, samples), "key current");
    let node = selected;
    for (; node.parent; node = node.parent) {
      // A list item needs its required scalars, such as a container's name, to be identified.
      const siblings = node.parent.shapes.includes("[]") && node.parent.typeUrls.length === 1 ? node.parent.children : [];
      const keys = siblings.filter((each) => each !== node && isRequired(each) && !each.typeUrls.length);
      lines = formatField(node.parent, [...keys.flatMap((each) => formatField(each, formatScalar(each, samples))), ...lines]);
    }
    // An embedded tree can start below the top.
    for (const step of node.path.slice(0, -node.name.length).split(".").filter(Boolean).reverse()) {
      lines = formatField({ name: plainPath({ path: step }), shapes: step.match(/\[\]|\{\}/g) ?? [] }, lines);
    }
    return lines;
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
    const path = item && plainPath(item.node);
    for (const key of box.querySelectorAll(".fields-example a")) {
      key.classList.toggle("current", new URLSearchParams(key.hash.slice(1)).get("path") === path);
    }
    if (!item) return;
    const samples = new Map([...box.querySelectorAll("[data-manifest] [data-value]")].map((each) => [each.dataset.value, each]));
    const lines = await formatFragment(item.node, samples);
    if (!item.ariaSelected) return;
    fragment.querySelector("pre").replaceChildren(...lines.flatMap((line) => [...line, "\n"]));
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
