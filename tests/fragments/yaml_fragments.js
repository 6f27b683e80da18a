// Builds YAML fragments with the site's own scripts. tests/fragments/yaml_fragments.py writes the input.
"use strict";
const { readFileSync } = require("node:fs");
const { runInThisContext } = require("node:vm");

const { scripts, types, trees } = JSON.parse(readFileSync(0, "utf8"));
Object.assign(globalThis, { window: globalThis, location: { href: "http://127.0.0.1/" } });
for (const path of scripts) runInThisContext(readFileSync(path, "utf8"), { filename: path });
const { Schema, createRoots, findNode, listNodes, plainPath } = window.apiglotTree;

async function describeTree({ schema, samples, paths }) {
  const roots = createRoots(new Schema({ ...schema, types }));
  if (!paths) return (await listNodes(roots)).nodes.map((node) => plainPath(node.path));
  const tokens = new Map(Object.entries(samples).map(([path, text]) => [path, { text }]));
  const fragments = paths.map(async (path) => {
    const { lines, isComplete, conflicts } = await window.apiglotExample.buildFragment(await findNode(roots, path), tokens);
    return [lines.map((line) => `${line.map((token) => token.text).join("")}\n`).join(""), isComplete, conflicts];
  });
  return Promise.all(fragments);
}

Promise.all(trees.map(describeTree)).then((answers) => process.stdout.write(JSON.stringify(answers)));
