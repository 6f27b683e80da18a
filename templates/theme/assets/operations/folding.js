// Lets a reader fold the objects and lists of a JSON sample. A long sample starts with its deep parts folded.
"use strict";
{
  const { element } = window.apiglotOperations;
  /** A sample with no more lines than this starts unfolded. */
  const FEW_LINES = 24;
  const DEEP = 2;

  /** Returns the nodes of each line of highlighted code. A line ends with its line break. */
  function splitLines(code) {
    const lines = [[]];
    for (const node of [...code.childNodes]) {
      const parts = node.nodeType === Node.TEXT_NODE ? node.data.split(/(?<=\n)/) : [node];
      for (const part of parts) {
        lines.at(-1).push(part);
        if ((part.textContent ?? part).endsWith("\n")) lines.push([]);
      }
    }
    return lines.map((nodes) => element("span", "", ...nodes));
  }

  /** Returns the first and last line of each nested object and list, the inner ones first. */
  function findBlocks(texts) {
    const blocks = [];
    const starts = [];
    texts.forEach((text, end) => {
      if (/^[\]}],?$/.test(text)) blocks.push({ start: starts.pop(), end, depth: starts.length });
      else if (/[[{]$/.test(text)) starts.push(end);
    });
    return blocks.filter(({ depth }) => depth > 0);
  }

  /** Replaces the lines of a block with one element that has a button. */
  function wrapBlock(lines, { start, end }, isFolded) {
    const [first, last] = [lines[start], lines[end]];
    const text = first.textContent;
    // A `button` element cannot be part of a line of text.
    const button = Object.assign(element("span", "toggle"), { role: "button", tabIndex: 0, ariaLabel: text.trim() });
    const inside = element("span", "inside", "\n");
    const block = element("span", "fold");
    block.style.setProperty("--indent", text.search(/\S/));
    first.before(block);
    while (first.nextSibling !== last) inside.append(first.nextSibling);
    // The brackets meet on one line if the white space between them folds too.
    trimText(first, /\n$/);
    inside.append(trimText(last, /^ +/));
    block.append(button, first, inside, element("span", "gap"), last);

    const setFolded = (value) => (button.ariaExpanded = String(!value));
    setFolded(isFolded);
    button.addEventListener("click", () => setFolded(button.ariaExpanded === "true"));
    button.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      button.click();
    });
    last.previousSibling.addEventListener("click", () => setFolded(false));
  }

  /** Removes the first match of a pattern in the text nodes of a line, and returns it. */
  function trimText(line, pattern) {
    const walker = document.createTreeWalker(line, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const [found] = walker.currentNode.data.match(pattern) ?? [];
      if (!found) continue;
      walker.currentNode.data = walker.currentNode.data.replace(pattern, "");
      return found;
    }
    return "";
  }

  function addFolds(code) {
    const texts = code.textContent.split("\n").map((line) => line.trim());
    const blocks = /^[[{]$/.test(texts[0]) ? findBlocks(texts) : [];
    if (!blocks.length) return;
    const lines = splitLines(code);
    code.replaceChildren(...lines);
    // A host site may highlight code in a way that hides the ends of lines.
    if (lines.length !== texts.length) return;
    for (const block of blocks) {
      // The largest part is the payload, wherever it is. The item of a list opens with its list.
      const isDetail = block.depth >= DEEP && texts[block.start].length > 1 && block.end - block.start < texts.length / 2;
      wrapBlock(lines, block, isDetail && texts.length > FEW_LINES);
    }
  }

  // A page has many samples, and a reader sees few of them.
  const observer = new IntersectionObserver((entries) => {
    for (const { target } of entries.filter(({ isIntersecting }) => isIntersecting)) {
      observer.unobserve(target);
      addFolds(target);
    }
  });
  const watched = new WeakSet();

  /** Makes the body in a sample's box foldable, once it is on the screen. */
  function offerFolds(box) {
    const code = box.querySelector(".payload pre > code");
    if (!code || watched.has(code)) return;
    watched.add(code);
    observer.observe(code);
  }

  Object.assign(window.apiglotOperations, { offerFolds });
}
