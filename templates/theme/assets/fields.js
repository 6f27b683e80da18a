// The fields of a kind as a tree. A row opens to the fields of its type, whichever page has them, and to its own text. The page
// has the first rows; `fields.json` beside each page has those of its types, and is asked for when somebody wants them.
// A row is an <li> of one flat list: its level says what it belongs to, `data-path` where it is (spec.containers[].image).
{
  const box = document.querySelector(".fields");
  const tree = box.querySelector("[role=tree]");
  const blank = box.querySelector("template").content.querySelector("li");
  const [letters, sort, found] = box.querySelector("form").elements;
  const [shownPath, copyPath, copyLink] = box.querySelector(".fields-path").children;
  const pathBadges = new Map(Object.entries(JSON.parse(box.dataset.pathBadges ?? "{}")));
  const ADDRESS = "#path=";
  const HALF_A_ROW = 13;
  const MOST_FOUND = 200;
  const MOST_ROWS = 20000;

  const rows = () => [...tree.children];
  const level = (item) => Number(item.ariaLevel);
  const isBelow = (item) => (other) => level(other) > level(item);
  const parent = (item) => rows().slice(0, rows().indexOf(item)).findLast((each) => level(each) < level(item));
  const below = (item) => {
    const following = rows().slice(rows().indexOf(item) + 1);
    const end = following.findIndex((each) => !isBelow(item)(each));
    return end < 0 ? following : following.slice(0, end);
  };

  // A row's first link is the field's own entry; the others lead to its types, which `Container array` names as text.
  const links = (term) => [...term.querySelectorAll(":scope > a")];
  const into = (type) => {
    if (type.endsWith(" array")) return `[]${into(type.slice(0, -6))}`;
    return type.startsWith("map[string]") ? `{}${into(type.slice(11).replace(/^\((.*)\)$/, "$1"))}` : "";
  };
  // Both `containers[].image` and `containers.image`, as kubectl explain takes it, name a field.
  const plain = (path) => path.replace(/\[\]|\{\}/g, "");

  const files = new Map();
  const fieldsOf = async (address) => {
    const file = new URL("fields.json", address).href;
    if (!files.has(file)) files.set(file, fetch(file).then((answer) => (answer.ok ? answer.json() : {})));
    try {
      return (await files.get(file))[decodeURIComponent(new URL(address).hash.slice(1))] ?? [];
    } catch {
      files.delete(file);
      return [];
    }
  };

  const made = ([, term, says, lang], address, depth, above) => {
    const item = blank.cloneNode(true);
    const [name, text] = item.firstElementChild.children;
    name.innerHTML = term;
    for (const link of links(name)) link.href = new URL(link.getAttribute("href"), address);
    text.textContent = says;
    if (lang) text.lang = lang;
    item.ariaLevel = depth;
    item.dataset.path = above + name.querySelector("code").textContent;
    const badges = pathBadges.get(plain(item.dataset.path));
    if (badges !== undefined) {
      for (const general of name.querySelectorAll(":scope > em:not(.draft)")) general.remove();
      name.insertAdjacentHTML("beforeend", ` ${badges}`);
    }
    return ready(item);
  };
  const ready = (item) => {
    const term = item.querySelector(".term");
    const types = links(term).slice(1);
    item.style.setProperty("--level", item.ariaLevel);
    item.ariaLabel = [...term.children, term.nextElementSibling].map((each) => each.textContent).join(" ");
    item.types = types.map((link) => link.href);
    item.inner = `${item.dataset.path}${into(term.children[1]?.textContent ?? "")}.`;
    if (types.length && !item.ariaExpanded) item.ariaExpanded = "false";
    for (const link of links(term)) link.tabIndex = -1;
    return item;
  };

  const open = async (item) => {
    if (item.ariaExpanded !== "false") return;
    item.ariaExpanded = "true";
    const lists = await Promise.all(item.types.map(async (type) => (await fieldsOf(type)).map((row) => [row, type])));
    if (item.ariaExpanded !== "true") return;
    const inner = lists.flat().map(([row, type]) => made(row, type, level(item) + 1, item.inner));
    item.after(...inner);
    if (inner.length) return;
    // Quantity is a type without fields.
    item.removeAttribute("aria-expanded");
    explain(item);
  };
  const close = (item) => {
    for (const each of below(item)) each.remove();
    item.ariaExpanded = "false";
  };

  // The full text, with enumeration, default and rules, is the one of the field's entry.
  const pages = new Map([[location.pathname, document]]);
  const entryText = async (link) => {
    const { pathname, hash } = new URL(link.href);
    if (!pages.has(pathname)) {
      pages.set(pathname, new DOMParser().parseFromString(await (await fetch(pathname)).text(), "text/html"));
    }
    const entry = pages.get(pathname).getElementById(decodeURIComponent(hash.slice(1)))?.nextElementSibling.cloneNode(true);
    for (const extra of entry?.querySelectorAll(".notice, .md-code__nav") ?? []) extra.remove();
    for (const named of entry?.querySelectorAll("[id]") ?? []) named.removeAttribute("id");
    for (const inner of entry?.querySelectorAll("a") ?? []) inner.href = new URL(inner.getAttribute("href"), link.href);
    return entry?.childNodes ?? [];
  };
  const isExplained = (item) => item.lastElementChild.matches(".text");
  const explain = async (item) => {
    if (isExplained(item)) return;
    const text = document.createElement("div");
    text.className = "text";
    item.append(text);
    text.append(...(await entryText(links(item.querySelector(".term"))[0])));
    if (!text.textContent.trim()) text.remove();
  };
  const turn = (item) => {
    if (isExplained(item)) item.lastElementChild.remove();
    else explain(item);
  };

  // Where one is: the row that was chosen, or, when it is out of sight, the first one in sight.
  let chosen = null;
  const show = (path) => {
    const names = path.split(".");
    if (copyPath.dataset.clipboardText === path) return;
    shownPath.replaceChildren(
      ...names.flatMap((name, at) => {
        const link = document.createElement("a");
        link.href = ADDRESS + names.slice(0, at + 1).join(".");
        link.textContent = name;
        return at ? [".", link] : [link];
      }),
    );
    requestAnimationFrame(() => (shownPath.scrollLeft = shownPath.scrollWidth));
    copyPath.dataset.clipboardText = path;
    copyLink.dataset.clipboardText = new URL(ADDRESS + path, location.href).href;
  };
  const choose = (item) => {
    for (const each of tree.querySelectorAll("[tabindex='0']")) each.tabIndex = -1;
    tree.querySelector("[aria-selected]")?.removeAttribute("aria-selected");
    chosen = item;
    item.tabIndex = 0;
    item.ariaSelected = "true";
    show(item.dataset.path);
  };
  const stay = (item) => {
    choose(item);
    history.replaceState(history.state, "", ADDRESS + item.dataset.path);
  };
  let waiting = false;
  const follow = () => {
    waiting = false;
    const top = shownPath.parentElement.getBoundingClientRect().bottom;
    const isInSight = (item) => {
      const { top: from, bottom: to } = item.getBoundingClientRect();
      return to > top + HALF_A_ROW && from < innerHeight;
    };
    const first = chosen?.isConnected && isInSight(chosen) ? chosen : rows().find(isInSight);
    if (first) show(first.dataset.path);
  };
  addEventListener("scroll", () => (waiting ||= Boolean(requestAnimationFrame(follow))), { passive: true });

  // Opens the tree at a path, or as far as it goes.
  const reach = async (path) => {
    restore();
    let item = null;
    for (;;) {
      const here = item ? below(item).filter((each) => level(each) === level(item) + 1) : rows().filter((each) => level(each) === 1);
      const next = here.find(({ dataset }) => `${plain(path)}.`.startsWith(`${plain(dataset.path)}.`));
      if (!next) break;
      item = next;
      if (plain(item.dataset.path) === plain(path)) break;
      await open(item);
    }
    if (!item) return;
    choose(item);
    await explain(item);
    item.scrollIntoView({ block: "center" });
    item.focus({ preventScroll: true });
  };
  const arrive = () => {
    const path = new URLSearchParams(location.hash.slice(1)).get("path");
    if (path) reach(path);
  };

  // Every field at any depth, the nearest first; a type within itself is not opened again.
  let all = null;
  const everything = async () => {
    const fields = [];
    let layer = first.filter((item) => level(item) === 1).map((item) => ({ item, within: [] }));
    while (layer.length && fields.length < MOST_ROWS) {
      fields.push(...layer.map(({ item }) => item));
      const deeper = layer.flatMap(({ item, within }) => item.types.filter((type) => !within.includes(type)).map((type) => ({ item, type, within })));
      const lists = await Promise.all(
        deeper.map(async ({ item, type, within }) =>
          (await fieldsOf(type)).map((row) => ({ item: made(row, type, 1, item.inner), within: [...within, type] })),
        ),
      );
      layer = lists.flat();
    }
    return fields;
  };
  const first = rows();
  let kept = null;
  const restore = () => {
    if (kept) tree.replaceChildren(...kept);
    tree.classList.remove("found");
    kept = null;
    letters.value = sort.value = found.value = "";
  };
  const filter = async () => {
    const [wanted, mark] = [letters.value.trim().toLowerCase(), sort.value];
    if (!wanted && !mark) return restore();
    all ??= everything();
    const fields = await all;
    if (wanted !== letters.value.trim().toLowerCase() || mark !== sort.value) return;
    const isWanted = ({ dataset: { path } }) => {
      const within = /[.[{]/.test(wanted) ? plain(path) : path.slice(path.lastIndexOf(".") + 1);
      return within.toLowerCase().includes(plain(wanted));
    };
    const matching = fields.filter((item) => isWanted(item) && (!mark || item.querySelector(`.term > ${mark}`)));
    kept ??= rows();
    tree.replaceChildren(
      ...matching.slice(0, MOST_FOUND).map((field) => {
        const item = field.cloneNode(true);
        item.removeAttribute("aria-expanded");
        const names = item.dataset.path.split(/(?<=\.)/);
        item.querySelector("code").replaceChildren(...names.flatMap((name) => [document.createElement("wbr"), name]));
        return item;
      }),
    );
    found.value = matching.length > MOST_FOUND ? `${MOST_FOUND} / ${matching.length}` : matching.length;
    if (tree.firstElementChild) tree.firstElementChild.tabIndex = 0;
    tree.classList.add("found");
    letters.scrollIntoView({ block: "nearest" });
    follow();
  };
  letters.addEventListener("input", filter);
  sort.addEventListener("change", filter);
  letters.form.addEventListener("submit", (event) => event.preventDefault());

  const act = (item) => {
    if (kept) location.hash = ADDRESS + item.dataset.path;
    else if (item.ariaExpanded === null) turn(item);
    else if (item.ariaExpanded === "true") close(item);
    else open(item);
  };
  tree.addEventListener("click", (event) => {
    const item = event.target.closest("li");
    if (!item || event.target.closest("a, .text")) return;
    if (!kept) stay(item);
    if (!kept && event.target.closest(".says")) turn(item);
    else act(item);
  });

  const KEYS = {
    ArrowDown: (item) => item.nextElementSibling,
    ArrowUp: (item) => item.previousElementSibling,
    Home: () => tree.firstElementChild,
    End: () => tree.lastElementChild,
    ArrowRight: (item) => (item.ariaExpanded === "true" ? item.nextElementSibling : void open(item)),
    ArrowLeft: (item) => (item.ariaExpanded === "true" ? void close(item) : parent(item)),
    Enter: (item) => void (kept ? act(item) : (stay(item), turn(item))),
  };
  KEYS[" "] = KEYS.Enter;
  tree.addEventListener("keydown", (event) => {
    const item = event.target;
    if (!item.matches("li") || event.ctrlKey || event.altKey || event.metaKey) return;
    const begins = (each) => each.dataset.path.slice(each.dataset.path.lastIndexOf(".") + 1).toLowerCase().startsWith(event.key.toLowerCase());
    const at = rows().indexOf(item);
    const typed = event.key.length === 1 && event.key !== " ";
    if (!typed && !KEYS[event.key]) return;
    const next = typed ? [...rows().slice(at + 1), ...rows().slice(0, at)].find(begins) : KEYS[event.key](item);
    // The theme has keys of its own for the whole page.
    event.stopPropagation();
    event.preventDefault();
    if (!next) return;
    choose(next);
    next.focus();
  });

  // Paths elsewhere on the page lead into the tree; without it they lead to the entries of their fields.
  for (const link of document.querySelectorAll("article .paths a")) link.href = ADDRESS + link.textContent;
  for (const item of first) ready(item);
  choose(tree.querySelector("[aria-expanded=true]") ?? first[0]);
  addEventListener("hashchange", arrive);
  arrive();
}
