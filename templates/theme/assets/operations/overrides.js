// Connects languages/ to a project's own copies of the scripts of 0.7.0, which knew three fixed languages.
"use strict";
{
  const operations = window.apiglotOperations;
  const { sampleLanguages } = operations;
  const RELEASED_PRINTERS = { python: "printPython", javascript: "printJavaScript" };

  // A copy of python.js or javascript.js has set one of these names, and a copy of requests.js reads both.
  for (const [key, name] of Object.entries(RELEASED_PRINTERS)) {
    const language = sampleLanguages.get(key);
    operations[name] ??= language.print;
    language.print = operations[name];
  }

  /** Returns whether a language gets a tab. A copy of requests.js or highlight.js would fail on a later language. */
  operations.isOffered = (key) => {
    const isReleased = key === "curl" || key in RELEASED_PRINTERS;
    return isReleased || Boolean(operations.printsAnyLanguage && operations.highlightsAnyLanguage);
  };
}
