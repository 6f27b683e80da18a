// Short copies of what a status means, for the list of statuses and for the panel of the responses.
"use strict";
{
  const { element } = window.apiglotOperations;
  const BLOCKS = "ul, ol, table, details, div";

  /** Returns the text of an element without its blocks, and without the notes for translators. */
  function readOwnText(source) {
    const copy = source.cloneNode(true);
    const translateLink = `a[lang="${document.documentElement.lang}"]`;
    for (const extra of copy.querySelectorAll(`.original, .correction, .notice, .proposal, ${translateLink}, ${BLOCKS}`)) extra.remove();
    for (const lineBreak of copy.querySelectorAll("br")) lineBreak.replaceWith(" ");
    return copy.textContent.trim();
  }

  /** Returns a copy of the first paragraph of a description. The link to its status leads to the rest. */
  function summarize(description, draftLabel) {
    const paragraph = description.querySelector(":scope > p:first-child") ?? description;
    // The description of an error can be just a list or a table of its causes.
    const text = readOwnText(paragraph) || [...description.querySelectorAll("li, td, pre")].map(readOwnText).filter(Boolean).join(" · ");
    const summary = element("p", "", text);
    if (paragraph.dataset.original) summary.dataset.original = paragraph.dataset.original;
    if (paragraph.matches(".draft")) summary.prepend(element("em", "draft", draftLabel), " ");
    const lang = paragraph.lang || description.lang;
    if (lang) summary.lang = lang;
    return summary;
  }

  /**
   * Adds and returns the line that stands for a description while another status is chosen.
   *
   * The line follows the description, so that the browser's search finds the hidden text first, which chooses its status.
   */
  function addMeaningLine(description, draftLabel) {
    const summary = summarize(description, draftLabel);
    // One line has no room for the English original.
    delete summary.dataset.original;
    if (description.querySelector(`:scope > :is(p + *, ${BLOCKS})`)) description.classList.add("long");
    return description.insertAdjacentElement("afterend", element("dd", "meaning-line on-screen", summary));
  }

  Object.assign(window.apiglotOperations, { addMeaningLine, summarize });
}
