// Starts Scalar on the downloads of a locale. `?operation=GET /plots` opens that operation.
"use strict";
{
  const METHODS = ["get", "put", "post", "delete", "options", "head", "patch", "trace", "query"];
  const container = document.getElementById("console");

  // Scalar's own slugs are not unique, and it gives a meaning to some signs of a path.
  const escapeSign = (sign) => `~${sign.codePointAt(0).toString(16)}`;
  const generateTagSlug = ({ name }) => String(name).replace(/[^\p{L}\p{N}_-]/gu, escapeSign);
  const generateOperationSlug = ({ method, path }) => `${method}${path}`.replace(/[^\w/{}-]|\/(?=\/|$)/gu, escapeSign);

  const OPTIONS = {
    // Nothing but the reader's own requests may leave the site.
    proxyUrl: "",
    withDefaultFonts: false,
    telemetry: false,
    agent: { disabled: true },
    mcp: { disabled: true },
    showDeveloperTools: "never",
    hideClientButton: true,
    persistAuth: false,
    // The reference has these.
    hideModels: true,
    documentDownloadType: "none",
    localization: { locale: document.documentElement.lang.replace(/^zh-(Hant|HK).*/, "zh-TW") },
    generateTagSlug,
    generateOperationSlug,
  };

  /** Moves the server that the reader chose on the pages to the front. operations/preferences.js stores the choices. */
  function orderServers(servers) {
    try {
      const keys = JSON.parse(localStorage.getItem("apiglot.connection.1")).servers;
      const chosen = keys.flatMap((key) => servers.filter(({ url }) => url.replace(/\/+$/, "") === key));
      return [...new Set([...chosen, ...servers])];
    } catch {
      return servers; // Nothing is stored, or storage is blocked.
    }
  }

  /** Scalar overlooks the servers of a path, and starts with none for an operation that has its own. */
  function selectOwnServers(item) {
    const operations = [...METHODS.map((method) => item[method]), ...Object.values(item.additionalOperations ?? {})];
    for (const operation of operations.filter(Boolean)) {
      const servers = [operation.servers, item.servers].find((each) => each?.length);
      if (servers) Object.assign(operation, { servers, "x-scalar-selected-server": orderServers(servers)[0].url });
      else delete operation.servers;
    }
  }

  async function loadConfiguration({ path, servers }) {
    const response = await fetch(`../${path}`);
    if (!response.ok) throw new Error(`${response.status}: ${path}`);
    const content = await response.json();
    // Scalar leaves out a tag that is in no group, or that is of another kind than navigation.
    delete content["x-tagGroups"];
    for (const tag of content.tags ?? []) delete tag.kind;
    Object.values({ ...content.paths, ...content.components?.pathItems }).filter(Boolean).forEach(selectOwnServers);
    const slug = path.replace(/\.json$/, "");
    const configuration = { ...OPTIONS, content, slug, title: content.info?.title };
    // Scalar's option would also replace an operation's own servers, but Swagger has no other place for a list.
    if (servers.length) (content.swagger ? configuration : content).servers = orderServers(servers);
    return configuration;
  }

  function findOperation(content, method, path) {
    const own = content.paths?.[path];
    const item = { ...content.components?.pathItems?.[own?.$ref?.split("/").at(-1)], ...own };
    return item[method.toLowerCase()] ?? item.additionalOperations?.[method];
  }

  /** Returns the fragment under which Scalar shows a request such as `GET /plots`, or "". */
  function findFragment(configurations, request) {
    const [method] = request.split(" ");
    const path = request.slice(method.length + 1);
    for (const { content, slug } of configurations) {
      const operation = findOperation(content, method, path);
      if (!operation) continue;
      const parts = configurations.length > 1 ? [slug] : [];
      if (operation.tags?.length) parts.push("tag", generateTagSlug({ name: operation.tags[0] }));
      return `#${[...parts, generateOperationSlug({ method, path })].join("/")}`;
    }
    return "";
  }

  const start = async () => {
    const configurations = await Promise.all(JSON.parse(container.dataset.documents).map(loadConfiguration));
    const request = new URLSearchParams(location.search).get("operation");
    if (request) history.replaceState(null, "", location.pathname + findFragment(configurations, request));
    window.Scalar.createApiReference(container, configurations);
  };

  start().catch((error) => {
    document.querySelector(".failure[hidden]").hidden = false;
    throw error;
  });
}
