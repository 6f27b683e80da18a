// Keeps the Accept header of an operation's commands in step with the response that the reader has chosen.
"use strict";
{
  const HEADER = /(["'])Accept: (.*?)\1/;

  /** Quotes a header for the shell, as document/rest/curl.py does. */
  const quote = (header) => (/[$`"\\!]/.test(header) ? `'${header.replaceAll("'", `'"'"'`)}'` : `"${header}"`);

  /** Returns the places in the commands of a request that ask for one of some media types. */
  function findHeaders(request, mediaTypes) {
    const found = [];
    for (const code of request.querySelectorAll(".samples :is(.cmd, .command) pre > code")) {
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
    let headers;
    return (mediaType) => {
      let request = responses.previousElementSibling;
      while (request && !request.matches(".request, .operation")) request = request.previousElementSibling;
      headers ??= request ? findHeaders(request, mediaTypes) : [];
      for (const { node, before, after } of headers) node.data = before + quote(`Accept: ${mediaType}`) + after;
    };
  }

  Object.assign(window.apiglotOperations, { linkAcceptHeader });
}
