// The form on an operation that sends the request of its samples. form.js puts it on the page.
//
// When the reader changes the server, the credentials, headers and masked fields are cleared, and all else stays.
// To edit a variable of the server is to change the server of that form.
import { listFields } from "./fields.js";
import { Refusal, checkRecord, createRequest, formatServer, formatUrl } from "./request.js";
import { Outcome } from "./response.js";
import { addRow, createId, createSections } from "./rows.js";

const { element } = window.apiglotOperations;
const MASK = "••••";
/** Enter in a field sends only these. It would send a DELETE after the token, before the filter is typed. */
const READING_METHODS = ["GET", "HEAD"];
const BODY_PLACES = ["body", "field", "part"];
/** In milliseconds. Two clicks or keys within this time are one press. */
const DOUBLE_PRESS = 700;
/** All forms, also those of the pages that instant navigation has left. */
const forms = new Set();
/** By server, the credentials that the forms share. They exist only here and in their inputs. */
const credentials = new Map();

/** Returns a button that ignores the second click of a double click. */
function createButton(className, label, onClick) {
  const button = Object.assign(element("button", className, label), { type: "button" });
  button.addEventListener("click", ({ detail }) => detail > 1 || onClick());
  return button;
}

/** Returns whether a change of server clears a field. Many documents declare a key as an ordinary header. */
function isSecret({ place, control, is_secret: hasPassword }) {
  const isMaskedInUrl = hasPassword && (place === "path" || place === "query");
  return place === "header" || control.type === "password" || isMaskedInUrl;
}

/** Shows a text in a field, or else its initial one. That is sent from the record: a control changes line breaks. */
function setText(field, text) {
  if (field.text === text) return;
  field.text = text;
  field.control.value = text ?? field.initial;
}

/** Returns the request to send and its fields, given the request of the samples. */
function prepareRequest(sampled, inputs) {
  // The samples have the defaults of the server's variables in their URL. A template has the variables instead.
  const isChosen = ({ sampled: server }) => JSON.stringify(server) === JSON.stringify(sampled.server);
  const { pieces = sampled.server, variables = [] } = inputs.servers?.find(isChosen) ?? {};
  const request = { ...sampled, server: pieces };
  const fields = listFields(request, inputs);
  for (const { name, default: text = "", required = false, ...input } of variables) {
    const field = fields.find(({ variable }) => variable === input.variable);
    Object.assign(field, input, { label: name, initial: text, text, required });
  }
  return [request, fields];
}

export class Form {
  box = Object.assign(element("form", "console"), { id: createId(), noValidate: true, tabIndex: -1, hidden: true });
  #connection;
  #inputs;
  #labels;
  /** The record that the samples are printed from, and the names of its security schemes, as JSON. */
  #followed;
  /** The request to send, the names of its security schemes, and the start of its URL. */
  #request;
  #schemes;
  #server;
  /** The blank variable of the server into which the reader is typing. `#server` waits until that is finished. */
  #fillingIn = null;
  #fields = [];
  /** The fields of every choice so far, so that a change of the example or server keeps what the reader has typed. */
  #knownFields = new Map();
  #editedBodies = [];
  #sections = element("div");
  #line = Object.assign(element("output", "line"), { ariaLabel: "URL", ariaLive: "off", dir: "ltr" });
  #send;
  #cancel;
  #outcome;
  /** Aborts the request that is under way. */
  #pending = null;
  /** When a key last pressed a button, and whether that key is to be ignored. */
  #press = {};

  constructor(inputs, labels) {
    this.#inputs = inputs;
    this.#labels = labels;
    this.#outcome = new Outcome(labels);
    this.#send = createButton("send", labels.send, () => this.#submit());
    this.#cancel = createButton("", labels.cancel, () => this.#pending?.abort());
    this.#cancel.hidden = true;
    this.box.ariaLabel = labels.title;
    const actions = element("div", "actions", this.#line, this.#cancel, this.#send);
    for (const type of ["keydown", "keyup"]) actions.addEventListener(type, (event) => this.#onButtonKey(event));
    this.box.append(this.#sections, actions, this.#outcome.box);
    this.box.addEventListener("input", ({ target }) => this.#onInput(target));
    this.box.addEventListener("keydown", (event) => this.#onKey(event));
    this.box.addEventListener("submit", (event) => event.preventDefault());
    this.box.addEventListener("focusout", () => this.#finishFillingIn());
    forms.add(this);
  }

  get hasValues() {
    const isTyped = ({ place, text, initial }) => (place === "server" ? (text ?? "") !== initial : text);
    return [...this.#knownFields.values()].some((field) => isTyped(field) || field.files?.length);
  }

  /** Shows the fields of the request that the page's samples have, now and after each change. */
  follow(connection) {
    this.#connection = connection;
    connection.onChange = () => this.#update();
    connection.editedBodies = this.#editedBodies;
    this.#update();
  }

  #update() {
    const { request: sampled, schemes } = this.#connection;
    const followed = JSON.stringify([sampled, schemes]);
    if (followed === this.#followed) return;
    this.#finishFillingIn();
    const [request, fields] = sampled ? prepareRequest(sampled, this.#inputs) : [null, []];
    this.#followed = followed;
    this.#request = request;
    this.#schemes = schemes;
    this.#fields = this.#reuseFields(fields);
    this.#sections.replaceChildren(...createSections(this.#fields, this.#labels, this.#copySchemeLinks()));
    this.#refresh();
    if (this.#pending) return;
    this.#outcome.clear();
    if (request) this.#attempt(() => checkRecord(request));
  }

  #reuseFields(fields) {
    const usedKeys = new Set();
    return fields.map((field) => {
      let key = JSON.stringify(field);
      // A sample can have two equal parts.
      while (usedKeys.has(key)) key += "+";
      usedKeys.add(key);
      const example = this.#connection.examples.get(field.variable);
      if (!this.#knownFields.has(key)) this.#knownFields.set(key, addRow(field, this.#labels, example));
      return this.#knownFields.get(key);
    });
  }

  /** Returns the operation's links to the chosen schemes, whose descriptions say where a reader gets a token. */
  #copySchemeLinks() {
    const links = [...this.box.parentElement.querySelectorAll(":scope > .facts a")];
    return this.#schemes.flatMap((name) => links.find((link) => link.textContent === name)?.cloneNode(true) ?? []);
  }

  #identify({ place, name }) {
    return JSON.stringify([this.#schemes, place, name]);
  }

  #onInput(control) {
    const field = this.#fields.find((candidate) => candidate.control === control);
    control.ariaInvalid = null;
    this.#press = {};
    if (field !== this.#fillingIn) this.#finishFillingIn();
    // With an optional variable left empty, the URL already names a server.
    if (field.place === "server" && field.required && !field.text?.trim()) this.#fillingIn = field;
    if (BODY_PLACES.includes(field.place)) this.#recordEditedBody();
    if (field.is_file) field.files = [...control.files];
    else field.text = control.value;
    if (field.isCredential) {
      if (!credentials.has(this.#server)) credentials.set(this.#server, new Map());
      credentials.get(this.#server).set(this.#identify(field), field.text);
    }
    // A variable changes only this form's server. Another form may still need the credentials of the former one.
    const isShared = [...forms].some((form) => form !== this && form.#server === this.#server);
    this.#refresh(isShared);
    if (field.isCredential || field.place === "server") forms.forEach((form) => form.#refresh());
  }

  #recordEditedBody() {
    const body = JSON.stringify(this.#request.body);
    if (this.#editedBodies[0] !== body) this.#editedBodies.unshift(body);
  }

  /** Gives what was typed while a variable was blank to the server that the variable now names, and to no other. */
  #finishFillingIn() {
    if (!this.#fillingIn) return;
    this.#fillingIn = null;
    const typed = [...(credentials.get(this.#server) ?? [])].filter(([, text]) => text);
    credentials.delete(this.#server);
    this.#server = formatServer(this.#request, this.#fields);
    credentials.set(this.#server, new Map([...(credentials.get(this.#server) ?? []), ...typed]));
    forms.forEach((form) => form.#refresh());
  }

  /** Ignores a key that is held, and one that reaches Send just after it has pressed a button. */
  #onButtonKey(event) {
    const { type, key, repeat, target, timeStamp } = event;
    if (key !== "Enter" && key !== " ") return;
    if (type === "keydown" && !repeat) {
      const isSecond = target === this.#send && timeStamp - this.#press.timeStamp < DOUBLE_PRESS;
      this.#press = { timeStamp, isSecond };
    }
    // The space bar presses a button when it is released.
    if (this.#press.isSecond || (repeat && key === "Enter")) event.preventDefault();
  }

  #onKey(event) {
    // On a button or a link, the theme's shortcuts would act: "." opens the next page. Escape closes a link's preview.
    if (event.key !== "Escape") event.stopPropagation();
    // In Korean and Japanese, Enter also ends the composition of a word.
    const isEnter = event.key === "Enter" && !event.repeat && !event.isComposing;
    const isInField = event.target.matches("input:not([type=file])");
    if (isEnter && isInField && READING_METHODS.includes(this.#request.method)) this.#submit();
  }

  /** Empties the secrets that the reader has typed. The sample's value would pass for theirs, behind the dots. */
  #clearSecrets(isShared) {
    if (!isShared) credentials.delete(this.#server);
    for (const field of this.#knownFields.values()) {
      if (field.isCredential) setText(field, undefined);
      else if (field.text && isSecret(field)) setText(field, "");
    }
  }

  /** Shows the URL, and the credentials for its server. The secrets for a server are forgotten when it is left. */
  #refresh(isShared) {
    const request = this.#request;
    const server = request && formatServer(request, this.#fields);
    if (server !== this.#server && !this.#fillingIn) {
      this.#clearSecrets(isShared);
      this.#server = server;
    }
    for (const field of this.#fields.filter(({ isCredential }) => isCredential)) {
      const key = this.#identify(field);
      setText(field, credentials.get(this.#server)?.get(key) ?? credentials.get(server)?.get(key));
    }
    const [file, text] = this.#fields.filter(({ group }) => group === "body");
    if (file) text.control.disabled = file.files?.length > 0;
    this.#line.replaceChildren();
    if (!request) return;
    this.#line.append(element("b", "", request.method), " ", formatUrl(request, this.#inputs, this.#fields, MASK));
  }

  /** Returns the result of a step, or shows why it was refused. */
  #attempt(step) {
    try {
      return step();
    } catch (error) {
      // `Request` throws for what else a browser does not allow, such as the name of a header.
      const refusal = error instanceof Refusal ? error : new Refusal("forbidden", [error.message]);
      this.#outcome.refuse(refusal);
      for (const { control } of refusal.fields) {
        control.ariaInvalid = "true";
        control.closest("details.more")?.setAttribute("open", "");
      }
      return null;
    }
  }

  async #submit() {
    if (this.#pending) return;
    this.#finishFillingIn();
    for (const { control } of this.#fields) control.ariaInvalid = null;
    const request = this.#attempt(() => {
      if (!this.#request) throw new Refusal("invalid", [this.#labels.server]);
      return createRequest(this.#request, this.#inputs, this.#fields);
    });
    // The page is about to move, and the second click of a double click could land on a link.
    const untilLater = { capture: true, signal: AbortSignal.timeout(DOUBLE_PRESS) };
    addEventListener("click", (event) => event.detail > 1 && event.preventDefault(), untilLater);
    if (!request) {
      this.box.querySelector(".message").scrollIntoView({ block: "nearest" });
      this.box.querySelector("[aria-invalid=true]")?.focus();
      return;
    }
    this.#setPending(new AbortController());
    await this.#outcome.send(request, this.#line.textContent, this.#pending.signal);
    this.#setPending(null);
  }

  #setPending(controller) {
    this.#pending = controller;
    if (document.activeElement === this.#cancel) this.#send.focus({ preventScroll: true });
    this.#cancel.hidden = !controller;
    this.#send.ariaDisabled = String(Boolean(controller));
  }

  /** Stops the request and forgets the secrets, when the browser leaves the page. */
  leave() {
    this.#pending?.abort("left");
    this.#finishFillingIn();
    this.#clearSecrets();
    this.#refresh();
  }
}
