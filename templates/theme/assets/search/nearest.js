// A page that is not there proposes the nearest ones: those whose address ends most like its own.
"use strict";
{
  const MOST = 3;
  const MIN_SIMILARITY = 0.5;
  const { src } = document.currentScript;
  const locale = new URL("../../", src);
  const place = [...document.querySelectorAll("[data-nearest]")].find((each) => !each.parentElement.closest("[hidden]"));
  if (place.dataset.home) {
    const section = place.parentElement;
    section.querySelector("p > a").href = section.querySelector("form").action = locale + place.dataset.home;
  }

  /** Returns `csidriver` for /storage/csi-driver-v1beta1/. The version may be the very thing that is gone. */
  function readName(path) {
    const name = path.replace(/(\/index)?(\.html|\.md)?\/?$/, "").split("/").at(-1);
    // Unlike decodeURIComponent, this accepts a bare percent sign.
    const decoded = new URLSearchParams(`name=${name}`).get("name");
    return decoded.toLowerCase().replace(/-v\d+((alpha|beta)\d+)?(?=-|$)|[-_ ]/g, "");
  }

  /** Returns the share of pairs of adjacent letters that two texts have in common (Dice's coefficient). */
  function compare(...texts) {
    // The spaces give a short name enough pairs to survive a typo.
    const [one, other] = texts.map((text) => new Set([...` ${text} `.matchAll(/(?=(..))/g)].map(([, pair]) => pair)));
    return (2 * [...one].filter((pair) => other.has(pair)).length) / (one.size + other.size);
  }

  /** Returns the address and title of each page. indexes/search_files.py describes the index. */
  function listPages({ pages, subpages = {} }) {
    const listNames = ([, name, , children = []]) => [name, ...children];
    const entryNames = pages.flatMap(([, name, , , , , sections]) => [name, ...sections.flatMap(listNames)]);
    const operations = Object.entries(subpages).map(([number, address]) => [address, entryNames[number]]);
    return [...pages.map(([address, name, version]) => [address, `${name} ${version}`.trim()]), ...operations];
  }

  function showNearest(index) {
    const { pathname } = location;
    const pages = listPages(index).map(([address, text]) => {
      const url = new URL(address, locale);
      return { url, text, byName: compare(readName(pathname), readName(url.pathname)), byPath: compare(pathname, url.pathname) };
    });
    const nearest = pages.filter(({ byName }) => byName >= MIN_SIMILARITY).sort((a, b) => b.byName - a.byName || b.byPath - a.byPath);
    for (const { url, text } of nearest.slice(0, MOST)) {
      const row = place.querySelector("ul").appendChild(document.createElement("li"));
      row.append(Object.assign(document.createElement("a"), { href: url, text }));
    }
    place.hidden = !nearest.length;
  }

  // A cached index can be from before a redeploy, and list the very page that is gone.
  fetch(new URL("search/index.json", locale), { cache: "no-cache" }).then(async (response) => response.ok && showNearest(await response.json()));
}
