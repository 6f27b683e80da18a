// The field tree of a kind. The page has the first rows; `fields.json` beside each page has those of its types, and is
// loaded on demand. The tree is one flat list, in which `aria-level` gives the nesting.
//
// The state is in the URL: #path=spec.containers[].image&filter=image&only=required.
// Optional attributes of the root: `data-tree` names one of several trees (&tree=NAME), and `data-fields` has the rows
// of each type by its URL, in place of fields.json. Selecting a row sends the event `apiglot:select`.
{
  const HALF_A_ROW = 24;
  const MOST_FOUND = 200;
  const MOST_ROWS = 20000;
  const TYPING_PAUSE = 700;
  const COPIED_FOR = 1500;
  const ONLY = new Map([["required", "strong"], ["deprecated", ".deprecated"], ["new", ".since"]]);

  const element = (name, className, ...children) => {
    const made = document.createElement(name);
    if (className) made.className = className;
    made.append(...children);
    return made;
  };
  // Both `containers[].image` and `containers.image`, as kubectl explain takes it, name a field.
  const plain = (path) => path.replace(/\[\d*\]|\{\}/g, "");
  const anchorOf = (url) => decodeURIComponent(new URL(url).hash.slice(1));
  const pageOf = (url) => url.split(/[?#]/)[0];
  const breakAtDots = (path) => path.split(/(?<=\.)/).flatMap((name) => [name, element("wbr")]);

  // Loading

  const downloads = new Map();
  const download = async (url, parse) => {
    if (!downloads.has(url)) {
      const read = (response) => (response.ok ? response.text() : Promise.reject(new Error(`${response.status}: ${url}`)));
      downloads.set(url, fetch(url).then(read).then(parse));
    }
    try {
      return await downloads.get(url);
    } catch (error) {
      downloads.delete(url);
      throw error;
    }
  };
  // The full description, with values, constraints and rules, is a copy of the field's entry on the page of its type.
  const loadDescription = async (url) => {
    const isHere = pageOf(url) === pageOf(location.href);
    const page = isHere ? document : await download(pageOf(url), (text) => new DOMParser().parseFromString(text, "text/html"));
    const entry = page.getElementById(anchorOf(url))?.nextElementSibling?.cloneNode(true);
    if (!entry?.textContent.trim()) return "";
    for (const extra of entry.querySelectorAll(".notice, .md-code__nav")) extra.remove();
    for (const named of entry.querySelectorAll("[id]")) named.removeAttribute("id");
    for (const link of entry.querySelectorAll("a")) link.href = new URL(link.getAttribute("href"), url);
    const description = element(entry.querySelector("p, details") ? "div" : "p", "", ...entry.childNodes);
    if (entry.lang) description.lang = entry.lang;
    return description;
  };

  // Splits `map[string](Port array)` into its containers, outermost first, and the type inside them.
  const parseType = (type, shapes = []) => {
    const isUnion = type.replace(/\((?:[^()]|\([^()]*\))*\)/g, "").includes(" | ");
    const inside = (inner, shape) => parseType(inner.replace(/^\((.*)\)$/, "$1"), [...shapes, shape]);
    if (!isUnion && type.endsWith(" array")) return inside(type.replace(/ array$/, ""), "[]");
    if (!isUnion && type.startsWith("map[string]")) return inside(type.replace("map[string]", ""), "{}");
    return { shapes, itemType: type };
  };
  // `IntOrString (integer or string)` links to a type, but is a scalar.
  const canExpand = (part) => part.href && part.host === location.host && !/ \((integer or string|any JSON)\)/.test(part.textContent);
  // A field is the same at every path. Its term has a link to its entry, then the parts of its type, then its badges.
  const parseField = ([, html, summary, lang], base) => {
    const term = Object.assign(element("span"), { innerHTML: html });
    for (const link of term.querySelectorAll("a")) link.href = new URL(link.getAttribute("href"), base);
    const [name, ...typeParts] = term.querySelectorAll(":scope > :is(a, code)");
    const type = typeParts.map((part) => part.textContent).join("");
    return {
      name: name.textContent,
      url: name.href,
      summary,
      hasMore: "more" in name.dataset,
      lang,
      type,
      typeParts,
      ...parseType(type),
      typeUrls: typeParts.filter(canExpand).map((part) => part.href),
      badges: [...term.querySelectorAll(":scope > :is(strong, em)")],
    };
  };

  // Returns the top-level nodes. A node is a field at one path, and loads its children on demand.
  const readNodes = (box, items) => {
    const entries = (json) => Object.entries(JSON.parse(json ?? "{}"));
    const pathBadges = new Map(entries(box.dataset.pathBadges));
    const pathNotes = new Map(entries(box.dataset.pathNotes));
    const inline = new Map(entries(box.dataset.fields).map(([url, rows]) => [new URL(url, location.href).href, rows]));
    const types = new Map();
    const fieldsOf = async (url) => {
      const isInline = "fields" in box.dataset;
      const rows = isInline ? inline.get(url) : (await download(new URL("fields.json", url).href, (json) => new Map(entries(json)))).get(anchorOf(url));
      if (!types.has(url)) types.set(url, (rows ?? []).map((row) => parseField(row, isInline ? location.href : url)));
      return types.get(url);
    };
    const createNode = (field, parent, path = `${parent.path}${parent.shapes.join("")}.${field.name}`) => {
      const node = { ...field, parent, path, note: pathNotes.get(plain(path)), ancestors: parent ? [...parent.ancestors, parent] : [] };
      if (pathBadges.has(plain(path))) {
        const { children } = Object.assign(element("span"), { innerHTML: pathBadges.get(plain(path)) });
        node.badges = [...field.badges.filter((badge) => badge.matches("strong, .draft")), ...children];
      }
      node.loadChildren = async () => {
        const fields = node.children ? [] : await Promise.all(node.typeUrls.map(fieldsOf));
        return (node.children ??= fields.flat().map((each) => createNode(each, node)));
      };
      return node;
    };
    const roots = [];
    for (const item of items) {
      const [term, says] = item.querySelectorAll(".term, .says");
      const parent = item.ariaLevel === "1" ? null : roots.at(-1);
      const field = parseField(["", term.innerHTML, says.textContent, says.lang], location.href);
      (parent ? (parent.children ??= []) : roots).push(createNode(field, parent, item.dataset.path));
    }
    return roots;
  };

  // Returns the deepest node on a path. A path from a manifest also has the keys of maps, which are skipped.
  const findNode = async (nodes, path, parent = null) => {
    const nameOf = (node) => (parent ? node.name : plain(node.path));
    const [node] = nodes.filter((each) => `${path}.`.startsWith(`${nameOf(each)}.`)).sort((a, b) => b.name.length - a.name.length);
    if (!node) return parent?.shapes.includes("{}") && path.includes(".") ? findNode(nodes, path.replace(/^.*?\./s, ""), parent) : parent;
    const rest = path.slice(nameOf(node).length + 1);
    return rest ? findNode(await node.loadChildren().catch(() => []), rest, node) : node;
  };

  // Filtering

  // Every field at any depth, the nearest first; a type within itself is not opened again.
  const listNodes = async (roots) => {
    const isRecursive = (node) => node.ancestors.some((above) => `${above.typeUrls}` === `${node.typeUrls}`);
    let [nodes, layer, isComplete] = [[], roots, true];
    while (layer.length && nodes.length < MOST_ROWS) {
      nodes = nodes.concat(layer);
      const loaded = await Promise.allSettled(layer.filter((node) => node.typeUrls.length && !isRecursive(node)).map((node) => node.loadChildren()));
      isComplete &&= loaded.every((each) => each.value);
      layer = loaded.flatMap((each) => each.value ?? []);
    }
    return { nodes, isComplete: isComplete && !layer.length };
  };
  const badgesOf = (node, selector) => node.badges.filter((badge) => badge.matches(selector));
  const cautionsOf = (node) => badgesOf(node, ".alpha, .deprecated");
  // All words must be in the path, and one in the name. Paths through alpha or deprecated fields come last.
  const matchNodes = (nodes, query, selector) => {
    const words = plain(query).toLowerCase().split(/\s+/).map((word) => word.replace(/^\./, "")).filter(Boolean);
    const matches = ({ name, path }) =>
      words.every((word) => plain(path).toLowerCase().includes(word)) && words.some((word) => word.includes(".") || name.toLowerCase().includes(word));
    const rank = (node) => [
      [...node.ancestors, node].some((each) => cautionsOf(each).length),
      !words.some((word) => `.${plain(node.path).toLowerCase()}`.endsWith(`.${word}`)),
      node.path.startsWith("status."),
    ].map(Number).join("");
    return nodes
      .filter((node) => (!words.length || matches(node)) && (!selector || badgesOf(node, selector).length))
      .map((node) => [rank(node), node])
      .sort(([a], [b]) => a - b)
      .map(([, node]) => node);
  };

  const copyText = async (text, button, confirmation) => {
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      // The clipboard API needs HTTPS.
      const write = (event) => {
        event.clipboardData.setData("text/plain", text);
        event.preventDefault();
      };
      document.addEventListener("copy", write);
      const isCopied = document.execCommand("copy");
      document.removeEventListener("copy", write);
      if (!isCopied) return;
    }
    const note = Object.assign(element("span", "copied", confirmation ?? "✓"), { role: "status" });
    button.append(note);
    setTimeout(() => note.remove(), COPIED_FOR);
  };

  const setUp = (box) => {
    const tree = box.querySelector("[role=tree]");
    const blank = box.querySelector("template").content.querySelector("li");
    const [letters, sort, found] = box.querySelector("form").elements;
    const [shownPath, copyPath, copyLink] = box.querySelector(".fields-path").children;
    const rows = () => [...tree.children];
    const rowOf = (node) => rows().find((item) => item.node === node);
    const level = (item) => Number(item.ariaLevel);
    const roots = readNodes(box, rows());
    let chosen = null;
    let unfiltered = null;
    let shown = null;

    const formatHash = (state) => {
      const encode = (value) => encodeURIComponent(value).replace(/%[57][BD]/g, decodeURIComponent);
      const pairs = Object.entries({ ...state, tree: box.dataset.tree }).filter(([, value]) => value);
      return pairs.map(([name, value], at) => `${at ? "&" : "#"}${name}=${encode(value)}`).join("");
    };
    const saveState = () => {
      const only = [...ONLY.keys()].find((name) => ONLY.get(name) === sort.value);
      const hash = formatHash({ path: chosen?.isConnected && chosen.node.path, filter: letters.value.trim(), only });
      history.replaceState(history.state, "", location.pathname + location.search + hash);
    };

    // Rows

    const createRow = (node, depth, isResult = false) => {
      const item = Object.assign(blank.cloneNode(true), { node, ariaLevel: depth });
      const [term, says] = item.querySelectorAll(".term, .says");
      const above = isResult ? element("span", "above", ...breakAtDots(node.path.slice(0, -node.name.length))) : "";
      const name = Object.assign(element("a", "", element("code", "", above, node.name)), { href: formatHash({ path: node.path }), tabIndex: -1 });
      const inherited = node.ancestors.flatMap((each) => cautionsOf(each).map((badge) => element("em", "warn", `${each.name}: ${badge.textContent}`)));
      const parts = [name, element("code", "", node.type), ...node.badges.map((badge) => badge.cloneNode(true)), ...(isResult ? inherited : [])];
      term.replaceChildren(...parts.flatMap((part) => [part, " "]));
      says.textContent = node.summary;
      says.classList.toggle("has-more", node.hasMore);
      if (node.lang) says.lang = node.lang;
      item.dataset.path = node.path;
      item.style.setProperty("--level", depth);
      item.ariaLabel = term.textContent + node.summary;
      if ((node.children ?? node.typeUrls).length) item.ariaExpanded = "false";
      return item;
    };
    const textOf = (item) => item.querySelector(":scope > .text");
    const showFailure = (item, href) => {
      const link = Object.assign(element("a", "", anchorOf(href)), { href });
      textOf(item)?.append(element("p", "facts", box.dataset.failed ?? "", " ", link));
    };
    const explain = async (item) => {
      if (textOf(item)) return;
      const { url, summary, note, typeParts } = item.node;
      const preview = element("p", "", summary);
      const text = item.appendChild(element("div", "text", preview));
      if (note) text.append(element("p", "path-note", note));
      if (typeParts.some((part) => part.href)) {
        text.append(element("p", "facts", box.dataset.typeLabel ?? "", " ", ...typeParts.map((part) => part.cloneNode(true))));
      }
      await loadDescription(url).then((description) => preview.replaceWith(description || summary), () => showFailure(item, url));
    };
    const showChildren = (item) => {
      if (item.ariaExpanded !== "false") return;
      // A type may turn out to have no fields.
      item.ariaExpanded = item.node.children.length ? "true" : null;
      item.after(...item.node.children.map((node) => createRow(node, level(item) + 1)));
    };
    const open = async (item) => {
      item.wantsChildren = true;
      try {
        await item.node.loadChildren();
        if (item.wantsChildren && item.isConnected) showChildren(item);
      } catch {
        await explain(item);
        showFailure(item, item.node.typeUrls[0]);
      }
    };
    const close = (item) => {
      item.wantsChildren = false;
      while (item.nextElementSibling && level(item.nextElementSibling) > level(item)) item.nextElementSibling.remove();
      if (item.ariaExpanded) item.ariaExpanded = "false";
      textOf(item)?.remove();
    };
    const toggle = (item) => (textOf(item) ? close(item) : Promise.all([explain(item), open(item)]));

    // Selection

    const showPath = (node) => {
      if (shown === node) return;
      shown = node;
      const links = [...node.ancestors, node].map((each) => {
        const label = (each.parent ? each.name : each.path) + (each === node ? "" : `${each.shapes.join("")}.`);
        return Object.assign(element("a", "", label), { href: formatHash({ path: each.path }) });
      });
      shownPath.replaceChildren(...links);
    };
    const setTabStop = (item) => {
      for (const each of tree.querySelectorAll(":scope > [tabindex='0']")) each.tabIndex = -1;
      item.tabIndex = 0;
      shownPath.parentElement.style.marginBottom = "";
      showPath(item.node);
    };
    const choose = (item) => {
      const top = item?.getBoundingClientRect().top;
      chosen?.removeAttribute("aria-selected");
      chosen = item;
      box.dispatchEvent(new CustomEvent("apiglot:select", { bubbles: true, detail: { item } }));
      if (!item) return;
      item.ariaSelected = "true";
      setTabStop(item);
      // The path and the previous row can change their height. Keep this row under the pointer.
      scrollBy({ top: item.getBoundingClientRect().top - top, behavior: "instant" });
    };
    // Opens the rows above a node. Returns its row, unless the filter hides it.
    const reveal = (node) => {
      const above = !rowOf(node) && node.parent && reveal(node.parent);
      if (above) showChildren(above);
      return rowOf(node);
    };
    // The path names the row that was chosen or, when that is out of sight, the first one in sight.
    const follow = () => {
      const bar = shownPath.parentElement;
      const edge = bar.getBoundingClientRect().bottom;
      const isInSight = (item) => {
        const { top, bottom } = item.getBoundingClientRect();
        return bottom > edge + HALF_A_ROW && top < innerHeight;
      };
      const tabStop = tree.querySelector(":scope > [tabindex='0']");
      const isStuck = letters.form.getBoundingClientRect().bottom < bar.getBoundingClientRect().top - 1;
      const first = tabStop && (!isStuck || isInSight(tabStop)) ? tabStop : rows().find(isInSight);
      if (!first) return;
      // A longer path covers the rows instead of moving them while the reader scrolls.
      const space = bar.offsetHeight + parseFloat(bar.style.marginBottom || 0);
      showPath(first.node);
      bar.style.marginBottom = `${space - bar.offsetHeight}px`;
    };

    // Returns false if the reader has changed the filter while its fields were loading.
    const filter = async () => {
      const [query, selector] = [letters.value.trim(), sort.value];
      if (query || selector) {
        const { nodes, isComplete } = await listNodes(roots);
        if (query !== letters.value.trim() || selector !== sort.value) return false;
        const matching = matchNodes(nodes, query, selector);
        unfiltered ??= rows();
        tree.replaceChildren(...matching.slice(0, MOST_FOUND).map((node) => createRow(node, 1, true)));
        found.value = `${matching.length > MOST_FOUND ? `${MOST_FOUND} / ` : ""}${matching.length}${isComplete ? "" : "+"}`;
      } else if (unfiltered) {
        tree.replaceChildren(...unfiltered);
        unfiltered = null;
        found.value = "";
      }
      tree.classList.toggle("found", Boolean(unfiltered));
      tree.hidden = shownPath.parentElement.hidden = !tree.firstElementChild;
      box.querySelector(".fields-empty")?.toggleAttribute("hidden", !tree.hidden);
      if (!tree.hidden) setTabStop(tree.firstElementChild);
      return true;
    };
    const onFilter = async () => {
      const node = chosen?.node;
      if (!(await filter())) return;
      choose(node && (unfiltered ? rowOf(node) : reveal(node)));
      letters.scrollIntoView({ block: "nearest" });
      saveState();
    };
    const arrive = async () => {
      const { hash } = location;
      const state = new URLSearchParams(hash.slice(1));
      const isOurs = /^#(path|filter|only|tree)=/.test(hash) && (state.get("tree") ?? "") === (box.dataset.tree ?? "");
      if (!box.isConnected || (hash && !isOurs)) return;
      letters.value = state.get("filter") ?? "";
      sort.value = ONLY.get(state.get("only")) ?? "";
      const [node] = await Promise.all([findNode(roots, plain(state.get("path") ?? "").replace(/^\./, "")), filter()]);
      if (hash !== location.hash) return;
      const item = node && reveal(node);
      if (item) await Promise.all([explain(item), open(item)]);
      if (hash !== location.hash) return;
      choose(item);
      if (hash) (item?.firstElementChild ?? letters).scrollIntoView();
      item?.focus({ preventScroll: true });
    };

    // Events

    const KEYS = {
      ArrowDown: (item) => item.nextElementSibling,
      ArrowUp: (item) => item.previousElementSibling,
      Home: () => tree.firstElementChild,
      End: () => tree.lastElementChild,
      ArrowRight: (item) => (item.ariaExpanded === "true" ? item.nextElementSibling : void open(item)),
      ArrowLeft: (item) =>
        item.ariaExpanded === "true" ? close(item) : rows().slice(0, rows().indexOf(item)).findLast((each) => level(each) < level(item)),
      Enter: (item) => void toggle(item),
    };
    KEYS[" "] = KEYS.Enter;
    if (getComputedStyle(tree).direction === "rtl") [KEYS.ArrowLeft, KEYS.ArrowRight] = [KEYS.ArrowRight, KEYS.ArrowLeft];
    let typed = { text: "", time: 0 };
    const typeAhead = (item, { key, timeStamp: time }) => {
      const letter = key.toLowerCase();
      const continues = time - typed.time < TYPING_PAUSE && typed.text !== letter;
      typed = { text: continues ? typed.text + letter : letter, time };
      const from = rows().indexOf(item) + (continues ? 0 : 1);
      return [...rows().slice(from), ...rows().slice(0, from)].find((each) => each.node.name.toLowerCase().startsWith(typed.text));
    };
    const moveTo = (item) => {
      choose(item);
      item.focus();
      saveState();
    };
    tree.addEventListener("keydown", (event) => {
      const item = event.target;
      const action = KEYS[event.key] ?? (/^[\p{L}\p{N}_$-]$/u.test(event.key) && typeAhead);
      if (!item.node || !action || event.ctrlKey || event.altKey || event.metaKey) return;
      // The theme has keys of its own for the whole page.
      event.stopPropagation();
      event.preventDefault();
      moveTo(action(item, event) ?? item);
    });
    tree.addEventListener("click", (event) => {
      const item = event.target.closest("[role=treeitem]");
      if (!item || event.target.closest(".text") || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.stopPropagation();
      event.preventDefault();
      const isOnChevron = event.target === item.firstElementChild;
      if (isOnChevron && item.ariaExpanded === "true") close(item);
      else toggle(item);
      choose(item);
      item.focus({ preventScroll: true });
      saveState();
    });
    letters.addEventListener("input", onFilter);
    letters.addEventListener("keydown", (event) => {
      if (!["ArrowDown", "Enter"].includes(event.key) || event.isComposing || tree.hidden) return;
      event.preventDefault();
      if (event.key === "Enter") explain(tree.firstElementChild);
      moveTo(tree.firstElementChild);
    });
    letters.form.addEventListener("submit", (event) => event.preventDefault());
    sort.addEventListener("change", onFilter);
    sort.addEventListener("focus", async () => {
      const { nodes, isComplete } = await listNodes(roots);
      for (const option of [...sort.options].slice(1)) option.disabled = isComplete && !nodes.some((node) => badgesOf(node, option.value).length);
    });
    const onCopy = (button, getText) => {
      // In an override of the template, this attribute would make the theme copy too.
      button?.removeAttribute("data-clipboard-text");
      button?.addEventListener("click", () => copyText(getText(), button, box.dataset.copied));
    };
    onCopy(copyPath, () => shown.path);
    onCopy(copyLink, () => new URL(formatHash({ path: shown.path }), location.href).href);
    for (const panel of box.querySelectorAll(".fields-yaml")) {
      onCopy(panel.querySelector("button"), () => `${panel.querySelector("pre").textContent.trimEnd()}\n`);
    }

    // Paths elsewhere on the page lead into the tree; without it they lead to the entries of their fields.
    const scope = box.closest(".apiglot") ?? box.parentElement;
    for (const link of scope.querySelectorAll(".paths a")) link.href = formatHash({ path: link.textContent });
    for (const link of box.querySelectorAll(".fields-example a")) link.href = formatHash({ path: anchorOf(link.href).replace("path=", "") });
    // There is no hashchange for a link to the current URL, nor with a theme's instant navigation.
    scope.addEventListener("click", (event) => {
      const link = event.target.closest("a[href^='#path=']");
      if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.stopPropagation();
      event.preventDefault();
      if (link.href !== location.href) history.pushState(history.state, "", link.href);
      arrive();
    });
    addEventListener("scroll", follow, { passive: true });
    addEventListener("hashchange", arrive);

    tree.replaceChildren(...roots.map((node) => createRow(node, 1)));
    for (const item of rows().filter(({ node }) => node.children)) showChildren(item);
    setTabStop(tree.querySelector("[aria-expanded=true]") ?? tree.firstElementChild);
    if (location.hash) arrive();
  };

  const setUpAll = () => {
    for (const box of document.querySelectorAll(".fields:has(.fields-path):not([data-ready])")) {
      box.dataset.ready = "";
      setUp(box);
    }
  };
  if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", setUpAll);
  else setUpAll();
  window.document$?.subscribe(setUpAll);
}
