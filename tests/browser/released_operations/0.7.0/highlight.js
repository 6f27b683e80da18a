// Colours the samples that requests.js prints, with the classes of the site's highlighter.
"use strict";
{
  const { element } = window.apiglotOperations;
  /** The name of each group is a class. */
  const TOKENS = {
    curl: /(?<s1>'[^']*'|"\$\(printf -- '[^']*'\)")|(?<s2>"(?:\\.|[^"\\])*")|(?<se>\\\n)/g,
    python: /(?<s1>"""(?:\\.|[^\\])*?"""|"(?:\\.|[^"\\])*"(?!:))|(?<nt>"(?:\\.|[^"\\])*")|(?<s2>f"(?:\\.|[^"\\])*")|\b(?:(?<k>import|from)|(?<kc>True|False|None|\d[\d.]*)|(?<nv>[A-Z][A-Z\d_]*))\b/g,
    javascript: /(?<s1>"(?:\\.|[^"\\])*"(?!:))|(?<nt>"(?:\\.|[^"\\])*")|(?<s2>`(?:\\.|[^`\\])*`)|(?<c1>\/\/.*)|(?<!\.)\b(?:(?<k>import|from|const|await|new)|(?<kc>true|false|null|\d[\d.]*)|(?<nv>process\.env\.\w+))\b/g,
  };
  /** The variables inside a string of the class `s2`. */
  const VARIABLES = { curl: /((?<!\\)\$(?:\w+|\{\w+\}))/, python: /(\{\w+\})/, javascript: /((?<!\\)\$\{[^}]*\})/ };

  /** Returns a sample as a fragment of text and spans. */
  function highlight(text, language) {
    const fragment = new DocumentFragment();
    let end = 0;
    for (const { 0: token, index, groups } of text.matchAll(TOKENS[language])) {
      const name = Object.keys(groups).find((each) => groups[each]);
      const parts = name === "s2" ? token.split(VARIABLES[language]) : [token];
      fragment.append(text.slice(end, index), ...parts.map((part, at) => element("span", at % 2 ? "nv" : name, part)));
      end = index + token.length;
    }
    fragment.append(text.slice(end));
    return fragment;
  }

  Object.assign(window.apiglotOperations, { highlight });
}
