// Reads the content of a response: whether it is text, how it is shown, and the name of its download.
// site/locale/console.py writes media-types.js from the table that the samples use.
import mediaTypes from "./media-types.js";

const { highlight, literals } = window.apiglotOperations;
/** Matches `"a"`, `[]`, `1.5` and `,`. */
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[[{]\s*[\]}]|[^\s"[\]{},:]+|\S/g;
/** Matches `\u043c\u0435`, `\/`, and `\\`, after which a "u" starts no escape. */
const JSON_ESCAPES = /(?:\\u[\dA-Fa-f]{4})+|\\[\\/]/g;
/** Matches `filename*=UTF-8''Q1%20report.pdf`. */
const ENCODED_NAME = /filename\*\s*=\s*"?utf-8'[^']*'([^";]+)/i;
/** Matches `filename="a; b.pdf"` and `filename=a.pdf`. */
const PLAIN_NAME = /filename\s*=\s*(?:"((?:\\.|[^"\\])*)"|([^;]*[^; ]))/i;
const MAX_INDENT = 40;
/** In characters. Dense JSON needs an element for every few of them. */
const MAX_COLOURED = 20_000;

/** Returns a response's media type without its parameters, or "" if it has none. */
export const readType = (headers) => (headers.get("Content-Type") ?? "").split(";")[0].trim().toLowerCase();
export const isText = (type) => RegExp(mediaTypes.text).test(type);

export function createDecoder(headers) {
  try {
    return new TextDecoder(/charset="?([\w-]+)/i.exec(headers.get("Content-Type"))?.[1]);
  } catch {
    return new TextDecoder(); // The browser does not know that charset.
  }
}

/** Returns JSON, or a part of it, with letters in place of its escapes. Invisible characters stay escapes. */
export function showLetters(text) {
  return text.replace(JSON_ESCAPES, (escapes) => literals.quote(JSON.parse(`"${escapes}"`)).slice(1, -1));
}

/** Indents JSON. Parsing it would round large numbers, and drop repeated names. */
function indentJson(text) {
  let depth = 0;
  let indented = "";
  const breakLine = () => `\n${"  ".repeat(Math.min(depth, MAX_INDENT))}`;
  for (const token of text.match(JSON_TOKEN)) {
    if (token === "}" || token === "]") {
      depth -= 1;
      indented += breakLine();
    }
    indented += token === ":" ? ": " : token;
    if (token === "{" || token === "[") depth += 1;
    if (token === "{" || token === "[" || token === ",") indented += breakLine();
  }
  return indented;
}

/** Returns JSON as it is shown, or null for any other text. */
export function formatJson(text) {
  try {
    JSON.parse(text);
  } catch {
    return null;
  }
  const indented = indentJson(showLetters(text));
  return text.length > MAX_COLOURED ? indented : highlight(indented, "javascript");
}

/** Returns the server's name for a download, or "". Servers also put UTF-8 or its escapes into a plain `filename`. */
function readFileName(disposition) {
  const [, quoted, bare = ""] = PLAIN_NAME.exec(disposition) ?? [];
  const name = ENCODED_NAME.exec(disposition)?.[1] ?? quoted?.replace(/\\(.)/g, "$1") ?? bare;
  // `fetch` takes each byte of a header for one character.
  const escape = (byte) => `%${byte.charCodeAt(0).toString(16)}`;
  try {
    return decodeURIComponent(name.replace(/[\x80-\xff]|%(?![\dA-Fa-f]{2})/g, escape));
  } catch {
    return name; // It is in Latin-1.
  }
}

/** Returns the name of a download: the server's, or else one such as `response.json`. */
export function nameFile(headers, hasText) {
  const type = readType(headers);
  // `application/problem+json` is saved as `application/json` is.
  const subtype = RegExp(`^${mediaTypes.shortSubtype}$`).exec(type.replace(/[^/]*\+/, ""))?.[1];
  const extension = new Map(mediaTypes.extensions).get(type) ?? subtype ?? (hasText ? "txt" : "bin");
  return readFileName(headers.get("Content-Disposition") ?? "") || `response.${extension}`;
}
