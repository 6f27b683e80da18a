// Prints a request as a curl command. document/rest/curl.py has quoted its parts, so they only need joining.
"use strict";
{
  window.apiglotOperations.sampleLanguages.set("curl", {
    name: "curl",
    print: (_request, { program, url, options }) => [`${program}"${url}"`, ...options].join(" \\\n  "),
    tokens: /(?<s1>'[^']*'|"\$\(printf -- '[^']*'\)")|(?<s2>"(?:\\.|[^"\\])*")|(?<se>\\\n)/g,
    variables: /((?<!\\)\$(?:\w+|\{\w+(?::\?)?\}))/,
    run: "sh sample.sh",
  });
}
