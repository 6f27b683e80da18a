// The keys of a tree, as in the WAI-ARIA tree view pattern.
"use strict";
{
  const { consume } = window.apiglotTree;
  const TYPING_PAUSE = 700;
  const NAME_CHARACTER = /^[\p{L}\p{N}_$-]$/u;

  /** Returns the action of each key. An action returns the row to move to, if that is another one. */
  function createActions(rows) {
    const isRightToLeft = getComputedStyle(rows.list).direction === "rtl";
    const [inward, outward] = isRightToLeft ? ["ArrowLeft", "ArrowRight"] : ["ArrowRight", "ArrowLeft"];
    const isExpanded = (row) => row.ariaExpanded === "true";
    const toggle = (row) => rows.toggle(row);
    return {
      ArrowDown: (row) => row.nextElementSibling,
      ArrowUp: (row) => row.previousElementSibling,
      Home: () => rows.list.firstElementChild,
      End: () => rows.list.lastElementChild,
      [inward]: (row) => (isExpanded(row) ? row.nextElementSibling : void rows.expand(row)),
      [outward]: (row) => (isExpanded(row) ? rows.close(row) : rows.parentOf(row)),
      Enter: toggle,
      " ": toggle,
    };
  }

  /** Returns an action that finds the next row whose name starts with the letters typed in quick succession. */
  function createTypeAhead(rows) {
    let typed = { text: "", time: 0 };
    return (row, { key, timeStamp: time }) => {
      const letter = key.toLowerCase();
      const continues = time - typed.time < TYPING_PAUSE && typed.text !== letter;
      typed = { text: continues ? typed.text + letter : letter, time };
      const { all } = rows;
      const start = all.indexOf(row) + (continues ? 0 : 1);
      const wrapped = [...all.slice(start), ...all.slice(0, start)];
      return wrapped.find(({ node }) => node.name.toLowerCase().startsWith(typed.text));
    };
  }

  /** The theme moves the focus to its search on "/", and drops it on Escape. This returns it to the row. */
  function refocusAfterSearch(row) {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    const onKey = ({ key }) => {
      if (["Escape", "Enter", "Tab"].includes(key)) listening.abort();
      if (key === "Escape") setTimeout(() => document.activeElement === document.body && row.focus());
    };
    addEventListener("keydown", onKey, options);
    addEventListener("pointerdown", () => listening.abort(), options);
  }

  function listenToKeys(rows, moveTo) {
    const typeAhead = createTypeAhead(rows);
    rows.list.addEventListener("keydown", (event) => {
      const row = event.target;
      if (event.key === "/") refocusAfterSearch(row);
      const action = NAME_CHARACTER.test(event.key) ? typeAhead : createActions(rows)[event.key];
      if (!row.node || !action || event.ctrlKey || event.altKey || event.metaKey) return;
      consume(event);
      moveTo(action(row, event) ?? row);
    });
  }

  Object.assign(window.apiglotTree, { listenToKeys });
}
