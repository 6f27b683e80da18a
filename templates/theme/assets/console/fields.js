// Lists the fields of the form for the `Request` of a page's samples. It needs no page.
//
// A field is an `Input` of document/requests.py, which says where a typed text goes, with these properties:
//   label         its name for the reader
//   sampled       its entries in the record, which are sent as they are until the reader edits the field
//   initial       the text of those entries
//   isCredential  whether it authenticates the reader; `prefix` precedes its value, as "Bearer " does
//   isExtra       whether the samples leave it out
//   group         the name of some fields of which at least one needs a value

/** The record writes a variable as a list: `["TOKEN"]`. */
export const isVariable = Array.isArray;
export const ENCODED_PLACES = ["path", "query", "field"];
/** Stands for the key in the name of a map's entries. */
export const KEY = "\0";

const findVariable = (pieces) => pieces.find(isVariable)?.[0];
const listVariables = (pieces) => [...new Set(pieces.filter(isVariable).flat())];
const toEntries = (pairs = []) => pairs.map(([name, value]) => ({ name, value }));

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // With `allowReserved`, a percent sign need not start an escape.
  }
}

/** Returns the values of some entries, as a reader would type them. */
function listItems({ place, delimiter }, entries) {
  let items = entries.map(({ value }) => value.join(""));
  if (delimiter) items = items.flatMap((item) => item.split(delimiter));
  return ENCODED_PLACES.includes(place) ? items.map(decode) : items;
}

function createField(input, entries = []) {
  const { place, name } = input;
  const variable = findVariable(entries.flatMap(({ value }) => value));
  const sampled = variable ? [] : entries;
  const label = place === "part" ? name : decode(name);
  return { label: label.replace(KEY, "…"), variable, ...input, sampled, initial: listItems(input, sampled).join("\n") };
}

/** Returns the fields for the entries of the record that share a name. */
function listSampledFields(place, entries, input, credentials) {
  const [{ name, value, content_type: type, is_file: isFile }] = entries;
  const variable = findVariable(value);
  if (credentials.includes(variable)) {
    const prefix = value.slice(0, -1).join("");
    return [createField({ place, name, required: true, isCredential: true, prefix }, entries)];
  }
  const own = { place, ...input, name, content_type: type, is_file: isFile };
  // The sample of a body can have a variable for an optional field, such as the file of an upload.
  const mayBeOptional = input && (place === "field" || place === "part");
  if (variable && !mayBeOptional) own.required = true;
  // A list has an item on each line, so an item with several lines needs a field of its own.
  const fitsOneField = own.is_list && (own.delimiter || !listItems(own, entries).some((item) => item.includes("\n")));
  if (fitsOneField) return [createField(own, entries)];
  return entries.map((entry) => createField({ ...own, is_list: false }, [entry]));
}

/** Returns the fields for the entries of the record in one place, and then for the inputs that the record lacks. */
function listFieldsIn(place, entries, inputs, credentials = []) {
  const identify = ({ name }) => (place === "header" ? name.toLowerCase() : name);
  const offered = new Map(inputs.filter((input) => input.place === place).map((input) => [identify(input), input]));
  const sampled = new Set(entries.map(identify));
  const fields = [];
  for (const name of sampled) {
    const ownEntries = entries.filter((entry) => identify(entry) === name);
    fields.push(...listSampledFields(place, ownEntries, offered.get(name), credentials));
  }
  for (const [name, input] of offered) {
    if (!sampled.has(name)) fields.push(createField({ ...input, required: false, isExtra: true }));
  }
  return fields;
}

function listPathFields(path, parameters) {
  return listVariables(path).map((variable) => {
    // A document may leave a parameter of its path undeclared.
    const undeclared = { place: "path", name: variable, variable };
    const input = parameters.find((parameter) => parameter.variable === variable) ?? undeclared;
    const entries = input.literal ? [{ value: [input.literal] }] : [];
    return createField({ ...input, required: true, label: input.name }, entries);
  });
}

function listHeaderFields({ headers, login }, parameters, credentials) {
  const fields = [];
  for (const field of listFieldsIn("header", toEntries(headers), parameters, credentials)) {
    const name = field.name.toLowerCase();
    if (name === "content-length") continue; // The browser writes it.
    if (name !== "authorization") fields.push(field);
    // Many documents declare their token as an ordinary header. A login writes that header itself.
    else if (!login) fields.push({ ...field, isCredential: true });
  }
  return fields;
}

function listPartFields(parts, inputs) {
  const [{ name, value }] = parts;
  // If the document does not name the parts, the reader does.
  if (isVariable(name)) {
    return [
      createField({ place: "partName", name: name[0], variable: name[0], required: true }),
      createField({ place: "part", name: value[0], variable: value[0], required: true, is_file: true }),
    ];
  }
  return listFieldsIn("part", parts.map((part) => ({ ...part, value: [part.value] })), inputs);
}

function listBodyFields(body, forms, fileTypes) {
  if (!body) return [];
  const [, inputs = []] = forms.find(([known]) => JSON.stringify(known) === JSON.stringify(body)) ?? [];
  if (body.fields) return listFieldsIn("field", toEntries(body.fields), inputs);
  if (body.parts) return listPartFields(body.parts, inputs);
  const whole = { place: "body", name: body.content_type };
  if (!body.file) return [createField(whole, [{ value: [body.text ?? ""] }])];
  if (body.file === "body.bin") {
    // A sample sends this type in place of a range such as `image/*`.
    const label = (whole.name === "application/octet-stream" && fileTypes?.join(", ")) || whole.name;
    return [createField({ ...whole, label, required: true, is_file: true })];
  }
  // The page has no text that could be sent. The reader chooses a file, or else writes the text.
  const either = { ...whole, group: "body" };
  return [createField({ ...either, name: body.file, is_file: true }), createField(either)];
}

/** Returns the fields of a request, given the `ConsoleInputs` of its operation. */
export function listFields(request, inputs) {
  const { parameters = [], path = request.path, credentials = [], forms = [] } = inputs;
  const listNamed = (pieces, own) => listVariables(pieces).map((name) => createField({ name, variable: name, ...own }));
  return [
    ...listNamed(request.server, { place: "server", required: true }),
    // Many APIs take a key as the user, with no password.
    ...listNamed(request.login ?? [], { place: "login", isCredential: true, group: "login" }),
    ...listPathFields(path, parameters),
    ...listFieldsIn("query", toEntries(request.query), parameters, credentials),
    ...listHeaderFields(request, parameters, credentials),
    ...listBodyFields(request.body, forms, inputs.file_types),
  ];
}
