// Turns the type and the badges of a field into elements.
"use strict";
{
  const { element, link } = window.apiglotTree;
  const STYLED_BADGES = ["since", "deprecated", "alpha"];

  const badgeText = (badge) => badge.label.join("");

  function createBadge(badge) {
    const parts = badge.label.map((part, index) => (index % 2 ? element("code", "", part) : part));
    const created = element("em", "", ...parts);
    if (badge.warning) created.classList.add("warn");
    if (STYLED_BADGES.includes(badge.id)) created.classList.add(badge.id);
    if (badge.note) created.title = badge.note;
    return created;
  }

  /** Returns the labels after a field's type: whether it is required, its badges, and whether its text is a draft. */
  function createLabels({ required, badges, summary }) {
    const labels = badges.map(createBadge);
    if (required) labels.unshift(element("strong", "", required));
    if (summary.label) labels.push(element("em", "draft", summary.label));
    return labels;
  }

  /** Returns the parts of a type, linked where they have a section. */
  function createTypeLinks({ type }) {
    return type.map(({ text, url }) => (url ? link(url, element("code", "", text)) : element("code", "", text)));
  }

  Object.assign(window.apiglotTree, { badgeText, createLabels, createTypeLinks });
}
