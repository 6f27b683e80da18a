// Helpers for the printers in languages/. They work on the `Request` of document/requests.py, and need no page.
//
// A value is a list of pieces: a string is a literal, and `["TOKEN"]` is an environment variable.
"use strict";
{
  const INVISIBLE = /[\u007f-\u009f\u2028-\u202e\u2066-\u2069]/g;
  const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[\w.+-]+|\n */g;
  const MAX_ONE_LINE = 44;

  const isVariable = Array.isArray;

  /** Returns a string literal that has the same meaning in Python and in JavaScript. */
  function quote(text) {
    return JSON.stringify(text).replace(INVISIBLE, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`);
  }

  /** Returns the inside of a multi-line literal, in which line breaks and quotation marks need no escape. */
  function escapeLines(text) {
    return quote(text).slice(1, -1).replace(/\\./g, (escape) => ({ "\\n": "\n", '\\"': '"' })[escape] ?? escape);
  }

  /** Returns items between brackets: on one line if they are short, or else indented. */
  function enclose(open, items, close, indent) {
    const line = items.join(", ");
    if (line.length <= MAX_ONE_LINE && !line.includes("\n")) return open + line + close;
    const lines = items.map((item) => `${indent}${item.replaceAll("\n", `\n${indent}`)},`);
    return [open.trimEnd(), ...lines, close.trimStart()].join("\n");
  }

  const joinPairs = (pairs, separator) => pairs.flatMap(([name, value], index) => [`${index ? separator : ""}${name}=`, ...value]);
  const hasRepeatedName = (pairs) => new Set(pairs.map(([name]) => name)).size < pairs.length;
  const isAscii = (pieces) => pieces.every((piece) => isVariable(piece) || !/\P{ASCII}/u.test(piece));

  /** Returns percent-encoded pairs as plain text, or null if a library would also encode a delimiter that they have. */
  function decodePairs(pairs) {
    if (pairs.some(([, value]) => value.some((piece) => !isVariable(piece) && /[^\w.~%-]/.test(piece)))) return null;
    const decode = (piece) => (isVariable(piece) ? piece : decodeURIComponent(piece));
    try {
      return pairs.map(([name, value]) => [decode(name), value.map(decode)]);
    } catch {
      return null; // With `allowReserved`, a percent sign need not start an escape.
    }
  }

  /** Returns the rest of the URL after the server, and the query parameters that a library can add to it. */
  function splitTarget({ path, query = [] }) {
    const hasQuery = path.some((piece) => !isVariable(piece) && piece.includes("?"));
    const parameters = hasQuery && query.length ? null : decodePairs(query);
    if (parameters) return { target: path, parameters };
    return { target: [...path, hasQuery ? "&" : "?", ...joinPairs(query, "&")], parameters: [] };
  }

  /** Returns the headers of a request with its cookies. As in curl, an explicit Cookie header replaces those. */
  function listHeaders({ headers = [], cookies }) {
    const hasOwn = headers.some(([name]) => name.toLowerCase() === "cookie");
    return cookies && !hasOwn ? [...headers, ["Cookie", joinPairs(cookies, "; ")]] : [...headers];
  }

  /**
   * Returns a JSON object or list as source code, or null for any other body. `convert` gets each token, and returns null
   * if the language would change it. Numbers stay text throughout, so large integers keep their digits.
   */
  function convertJson({ is_json: isJson, text }, convert) {
    if (!isJson || !/^[[{]/.test(text)) return null;
    try {
      JSON.parse(text);
    } catch {
      return null;
    }
    let isExact = true;
    const code = text.trimEnd().replace(JSON_TOKEN, (token) => {
      const converted = convert(token.startsWith('"') ? quote(JSON.parse(token)) : token);
      isExact &&= converted !== null;
      return converted;
    });
    return isExact ? code : null;
  }

  const joinParagraphs = (...paragraphs) => paragraphs.map((lines) => lines.join("\n")).filter(Boolean).join("\n\n");

  window.apiglotOperations.literals = {
    convertJson, decodePairs, enclose, escapeLines, hasRepeatedName, isAscii, isVariable, joinPairs, joinParagraphs, listHeaders, quote, splitTarget,
  };
}
