// Keeps the Accept header of an operation's commands in step with the response that the reader has chosen.
"use strict";
{
  const { findRequest } = window.apiglotOperations;
  const HEADER = /(["'])Accept: (.*?)\1/;

  /** Quotes a header for the shell, as document/rest/curl.py does. */
  const quote = (header) => (/[$`"\\!]/.test(header) ? `'${header.replaceAll("'", `'"'"'`)}'` : `"${header}"`);

  /** Returns the places in the commands of a panel that ask for one of some media types. */
  function findHeaders(panel, mediaTypes) {
    const found = [];
    for (const code of panel.querySelectorAll(":is(.cmd, .command) pre > code")) {
      const walker = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        const node = walker.currentNode;
        const match = HEADER.exec(node.data);
        if (!match) continue;
        const [before, after] = [node.data.slice(0, match.index), node.data.slice(match.index + match[0].length)];
        if (mediaTypes.includes(match[2])) found.push({ node, before, after });
        break; // The body follows, and may have the same words.
      }
    }
    return found;
  }

  /** Returns a function that makes the commands before a box of responses ask for a media type. */
  function linkAcceptHeader(responses, mediaTypes) {
    const panel = findRequest(responses)?.querySelector(".samples");
    let chosen;
    const write = () => {
      const headers = panel && chosen ? findHeaders(panel, mediaTypes) : [];
      for (const { node, before, after } of headers) node.data = before + quote(`Accept: ${chosen}`) + after;
    };
    panel?.addEventListener("apiglot:commands", write);
    return (mediaType) => {
      chosen = mediaType;
      write();
    };
  }

  Object.assign(window.apiglotOperations, { linkAcceptHeader });
}
