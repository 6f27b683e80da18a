// Helpers for the other modules of the field tree.
//
// Browsers do not load ES modules from disk. So each file here is a block that takes what it needs from
// `window.apiglotTree` and adds its own exports, and the build joins the files into assets/fields.js.
"use strict";
{
  const CONFIRMATION_TIME = 1500;

  function element(name, className, ...children) {
    const created = document.createElement(name);
    if (className) created.className = className;
    created.append(...children);
    return created;
  }

  function link(href, ...children) {
    return Object.assign(element("a", "", ...children), { href });
  }

  /** Returns whether a click should be left to the browser, which opens a new tab or window. */
  function hasModifier(event) {
    return event.ctrlKey || event.metaKey || event.shiftKey;
  }

  /** Keeps an event from the browser, and from the theme's own keys and instant navigation. */
  function consume(event) {
    event.stopPropagation();
    event.preventDefault();
  }

  /** Returns whether the text was copied. */
  async function writeClipboard(text) {
    try {
      await navigator.clipboard.writeText(text);
      return true;
    } catch {
      // The clipboard API needs HTTPS.
      const write = (event) => {
        event.clipboardData.setData("text/plain", text);
        event.preventDefault();
      };
      document.addEventListener("copy", write);
      const isCopied = document.execCommand("copy");
      document.removeEventListener("copy", write);
      return isCopied;
    }
  }

  /** Makes a button copy the result of `getText`, and then show a confirmation. */
  function copyOnClick(button, getText, confirmation = "✓") {
    // In an override of the template, this attribute would make the theme copy too.
    button?.removeAttribute("data-clipboard-text");
    button?.addEventListener("click", async () => {
      if (!(await writeClipboard(getText()))) return;
      const note = Object.assign(element("span", "copied", confirmation), { role: "status" });
      button.append(note);
      setTimeout(() => note.remove(), CONFIRMATION_TIME);
    });
  }

  window.apiglotTree = { element, link, hasModifier, consume, copyOnClick };
}
