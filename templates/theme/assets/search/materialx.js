// Adapts the items of results.js to MaterialX, which draws them differently from Material.
"use strict";
{
  // MaterialX escapes a title itself, and keeps only <mark> and <code> without attributes. reference.css styles the latter as a badge.
  const simplifyTitle = (title) =>
    title
      .replaceAll("<mark data-md-highlight>", "<mark>")
      .replaceAll("<wbr>", "")
      .replaceAll('<em class="warn">', "<code>")
      .replaceAll("</em>", "</code>")
      .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code));

  // The heading of a group is its page, or else its first item. MaterialX repeats that item as a row if it has terms.
  globalThis.adaptToMaterialX = (group) => {
    const items = group.map((item) => ({ ...item, title: simplifyTitle(item.title) }));
    const page = items.find(({ location }) => !location.includes("#"));
    if (page) return items.map((item) => (item === page && !item.score ? { ...item, terms: {} } : item));

    // Material takes the last item for the heading. Rows that score less than the first one are folded.
    const heading = items.pop();
    return [heading, ...items.map((item) => ({ ...item, score: item.score && heading.score }))];
  };
}
