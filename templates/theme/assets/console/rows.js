// Creates the rows and sections of the form for the fields of fields.js.
import { KEY } from "./fields.js";

const { element } = window.apiglotOperations;
const SECTIONS = ["server", "credential", "path", "query", "header", "body"];
/** More optional fields than this are folded, so that the button stays near. */
const MAX_UNFOLDED = 8;
const MAX_LINES = 16;
let lastId = 0;

export const createId = () => `console-${(lastId += 1)}`;

function createMenu({ choices, initial, required }) {
  const values = new Set([...choices, initial]);
  const options = [...values].filter(Boolean).map((value) => new Option(value, value));
  if (!required || !initial) options.unshift(new Option(""));
  return element("select", "", ...options);
}

function createTextControl(field) {
  const { initial, place } = field;
  const isMasked = field.isCredential ? field.variable !== "API_USER" : field.hint === "password" && !field.is_list;
  // Chromium ignores "off" on a password, and would fill in the login that the reader has saved for this site.
  if (isMasked) return Object.assign(element("input"), { type: "password", autocomplete: "new-password" });
  // An input would drop the line breaks of a value.
  const isLong = place === "body" || field.is_list || field.content_type || /[\r\n]/.test(initial);
  if (!isLong) return Object.assign(element("input"), { type: "text", autocomplete: "off" });
  const rows = Math.max(initial.split("\n").length, place === "body" ? 3 : 1);
  return Object.assign(element("textarea"), { rows: Math.min(rows, MAX_LINES), autocomplete: "off" });
}

function createControl(field, example) {
  if (field.is_file) return Object.assign(element("input"), { type: "file", multiple: Boolean(field.is_list) });
  const isChoice = field.choices && !field.is_list && !field.isCredential && !field.is_secret;
  if (isChoice) return Object.assign(createMenu(field), { value: field.initial });
  const control = createTextControl(field);
  Object.assign(control, { value: field.initial, dir: "ltr", spellcheck: false, autocapitalize: "off" });
  if (control.type !== "password") control.placeholder = example ?? field.hint ?? "";
  return control;
}

function describeList({ name, choices }, labels) {
  const rule = name.includes(KEY) ? labels.pairs : labels.lines;
  return choices ? `${rule}: ${choices.join(", ")}` : rule;
}

/** Returns a field with its `control` and its `row`. `example` is the document's value for its variable. */
export function addRow(field, labels, example) {
  const isHost = field.variable === "APISERVER";
  const control = createControl(field, isHost ? "https://api.example.com" : example);
  Object.assign(control, { id: createId(), ariaRequired: String(Boolean(field.required)) });
  if (field.variable) control.dataset.variable = field.variable;

  // A token, user name or password has a translated name. All other names are the API's.
  let word = field.isCredential && labels[field.variable];
  if (isHost) word = "URL";
  const label = Object.assign(element("label", "", word || element("code", "", field.label)), { htmlFor: control.id });
  const name = element("div", "", label);
  if (field.required) name.append(" ", Object.assign(element("span", "mark", labels.required), { ariaHidden: "true" }));

  const row = element("div", "row", name, control);
  row.classList.toggle("whole", field.place === "body" && !field.is_file);
  if (field.is_list && !field.is_file) {
    const hint = Object.assign(element("p", "hint", describeList(field, labels)), { id: createId() });
    control.setAttribute("aria-describedby", hint.id);
    row.append(hint);
  }
  return { ...field, label: word || field.label, row, control };
}

function findSection({ place, isCredential }) {
  if (isCredential) return "credential";
  return SECTIONS.includes(place) ? place : "body";
}

function listRows(fields, labels) {
  const listOwn = (some) => some.map(({ row }) => row);
  const extra = fields.filter((field) => field.isExtra);
  if (extra.length <= MAX_UNFOLDED) return listOwn(fields);
  const summary = element("summary", "", `${labels.optional} (${extra.length})`);
  const fold = element("details", "more", summary, ...listOwn(extra));
  fold.open = extra.some(({ control }) => control.value);
  return [...listOwn(fields.filter((field) => !field.isExtra)), fold];
}

/** Returns a fieldset for each kind of field. `schemeLinks` lead to the descriptions of the credentials. */
export function createSections(fields, labels, schemeLinks) {
  const isMasked = ({ control }) => control.type === "password";
  const secret = fields.find((field) => field.isCredential) ?? fields.find(isMasked);
  return SECTIONS.flatMap((name) => {
    const own = fields.filter((field) => findSection(field) === name);
    if (!own.length) return [];
    const legend = element("legend", "", labels[name]);
    const section = element("fieldset", "", legend, ...listRows(own, labels));
    if (name === "credential") legend.append(...schemeLinks.flatMap((link) => [" ", link]));
    if (own.includes(secret)) section.append(element("p", "hint", labels.unsaved));
    return section;
  });
}
