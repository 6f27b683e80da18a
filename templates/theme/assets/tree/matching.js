// Finds the nodes for a filter, as groups of `{ heading, nodes }`. A heading is the name of a string in the root's dataset.
"use strict";
{
  const { loadText, plainPath, searchFields } = window.apiglotTree;
  const REQUIRED = "strong";
  const WITHOUT_SPACES = /[\p{sc=Hangul}\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u;
  const CYRILLIC_ENDING = /(?<=[\p{sc=Cyrillic}']{3})(?:ами|ями|ого|ому|ів|ах|ях|ам|ям|ою|ею|ом|ем|их|ий|ій|ої|[аеиіїоуюяь])$/u;

  /** Returns whether a field meets an option: `strong` if it is required, or a dot and the id of a badge. */
  function meetsOption(node, option) {
    const { field } = node;
    if (!option) return true;
    if (option === REQUIRED) return Boolean(field.required) || isMinimal(node);
    return field.badges.some((badge) => option === `.${badge.id}` || (option === ".warn" && badge.warning));
  }

  const isInManifest = (node) => (node.ancestors[0] ?? node).siblings.some(({ name, field }) => name === "kind" && field.value);

  /** Returns whether the smallest valid manifest or body has a field. Of several alternatives, it has the first. */
  function isMinimal(node) {
    const { field, parent, path } = node;
    if (isInManifest(node) && ["apiVersion", "kind", "metadata", "metadata.name", "spec"].includes(path)) return true;
    const isUnconditional = ({ conditions, trigger, within }) => conditions && !trigger && !within && !conditions.some((each) => each.negated);
    const isNeeded = Boolean(field.required) || (field.requirements?.clauses ?? []).some(isUnconditional);
    return isNeeded && (!parent || isMinimal(parent));
  }

  /** All words must be in the path, and one of them in the name. */
  function hasWords(node, words) {
    const titles = [...node.ancestors, node].flatMap(({ field }) => field.title ?? []);
    const path = plainPath(`${node.valuePath} ${node.path} ${titles.join(" ")}`).toLowerCase();
    const isInName = (word) => word.includes(".") || `${node.name} ${node.field.title ?? ""}`.toLowerCase().includes(word);
    return !words.length || (words.every((word) => path.includes(word)) && words.some(isInName));
  }

  /** Lower is better. Paths through alpha or deprecated fields come last, and exact names first. */
  function rank(node, words) {
    const path = `.${plainPath(node.field.isChoice ? node.path : node.valuePath).toLowerCase()}`;
    const isDiscouraged = [...node.ancestors, node].some((each) => each.cautions.length);
    const isPartial = !words.some((word) => path.endsWith(`.${word}`));
    const isBookkeeping = /^\.status\.|\.metadata\.(ownerreferences|managedfields)\./.test(path);
    return 4 * isDiscouraged + 2 * isPartial + isBookkeeping;
  }

  function sortByRank(nodes, words = []) {
    const ranks = new Map(nodes.map((node) => [node, rank(node, words)]));
    return [...nodes].sort((a, b) => ranks.get(a) - ranks.get(b));
  }

  /** Sorts nodes as a manifest has them: each field before its children. */
  function sortAsManifest(nodes) {
    const visit = (level) => level.flatMap((node) => (isMinimal(node) ? [node, ...visit(node.children ?? [])] : []));
    return nodes.length ? visit((nodes[0].ancestors[0] ?? nodes[0]).siblings).filter((node) => nodes.includes(node)) : [];
  }

  function groupRequired(nodes) {
    const minimal = sortAsManifest(nodes.filter(isMinimal));
    return [
      { heading: minimal.some(isInManifest) ? "minimal" : "", nodes: minimal },
      { heading: "conditional", nodes: nodes.filter((node) => !minimal.includes(node)) },
    ];
  }

  const normalize = (text) => text.toLowerCase().replace(/[ʼ’]/g, "'");

  /** Returns a test for texts in which each word starts a word. Cyrillic endings and Korean spaces do not matter. */
  function createTextTest(words) {
    const escape = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
    const patterns = words.map(normalize).map((word) => {
      if (WITHOUT_SPACES.test(word)) return new RegExp([...word].map(escape).join("\\s*"), "u");
      return new RegExp(`(?<![\\p{L}\\p{N}])${escape(word.replace(CYRILLIC_ENDING, ""))}`, "u");
    });
    return (text) => patterns.every((pattern) => pattern.test(normalize(text)));
  }

  /** Returns the nodes whose first sentence, values or usual key have the words, and then those that have them later. */
  async function matchDescriptions(nodes, words) {
    const test = createTextTest(words);
    const briefOf = ({ summary, requirements = {} }) => [summary.text, requirements.key, ...(requirements.values ?? [])].join(" ");
    // The shorter a text is, the more it is about the words.
    const weigh = ({ field }) => (test(field.requirements?.key ?? "") ? 0 : field.summary.text.length);
    const urls = [...new Set(nodes.map((node) => node.field.url))].filter(Boolean);
    const texts = await Promise.all(urls.map((url) => loadText(url).catch(() => "")));
    const mentioning = new Set(urls.filter((url, index) => test(texts[index])));
    const first = nodes.filter((node) => test(briefOf(node.field))).sort((a, b) => weigh(a) - weigh(b));
    return [...new Set([...first, ...nodes.filter((node) => mentioning.has(node.field.url))])];
  }

  /** Moves a field's other paths, such as those through `initContainers`, behind the first path of every field. */
  function putRepeatsLast(nodes) {
    const seen = new Set();
    const first = nodes.filter(({ field }) => !seen.has(field.url) && seen.add(field.url));
    return [...new Set([...first, ...nodes])];
  }

  /** Returns the groups of nodes that match a query and an option. Terms and descriptions count if no name matches. */
  async function matchNodes(all, query, option) {
    const typed = plainPath(query).toLowerCase().split(/\s+/);
    const words = typed.map((word) => word.replace(/^\./, "")).filter(Boolean);
    const nodes = all.filter((node) => meetsOption(node, option));
    const named = sortByRank(nodes.filter((node) => hasWords(node, words)), words);
    if (named.length || !words.length) return option === REQUIRED ? groupRequired(named) : [{ heading: "", nodes: named }];
    const ranked = sortByRank(nodes);
    const [urls, described] = await Promise.all([searchFields(query), matchDescriptions(ranked, words)]);
    const searched = urls.flatMap((url) => ranked.filter((node) => node.field.url === url));
    return [{ heading: "described", nodes: putRepeatsLast([...searched, ...described]) }];
  }

  Object.assign(window.apiglotTree, { matchNodes, meetsOption });
}
