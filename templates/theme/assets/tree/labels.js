// Turns the type and the badges of a field into elements.
"use strict";
{
  const { element, link } = window.apiglotTree;
  const STYLED_BADGES = ["since", "deprecated", "alpha"];
  const RIGHT_TO_LEFT_LETTER = /[\u0590-\u08ff]/;
  const FAMILIES = new Map(
    Object.entries({ string: "string", integer: "number", number: "number", boolean: "boolean", object: "object" }),
  );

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

  /** A type is code, but words such as "array of" have the direction of their language. */
  function createTypeCode(text) {
    const created = element("code", "", text);
    if (RIGHT_TO_LEFT_LETTER.test(text)) created.dir = "rtl";
    return created;
  }

  /** Returns a type as text. The style sheet gives each family of types a colour. */
  function createType({ type, itemType, field }) {
    const created = createTypeCode(type);
    created.dataset.family = field.value ? "string" : (FAMILIES.get(itemType) ?? (field.targets.length ? "object" : "other"));
    return created;
  }

  /** Returns the parts of a type, linked where they have a section. */
  function createTypeLinks({ type }) {
    return type.map(({ text, url }) => (url ? link(url, createTypeCode(text)) : createTypeCode(text)));
  }

  Object.assign(window.apiglotTree, { badgeText, createLabels, createType, createTypeLinks });
}
