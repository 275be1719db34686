/** Empties the descriptions that only `list`, schemas, exports and the reference show. Required settings keep theirs, which errors quote. */
import type { Plugin } from "rolldown";
import type { ESTree } from "rolldown/utils";

/** The keys that identify a kind of description, and its texts that no page shows. */
const UNUSED: readonly { readonly markers: readonly string[]; readonly texts: readonly string[] }[] = [
  // Metrics, and settings that may be left out.
  ...["compute", "default", "optional"].map((marker) => ({ markers: [marker], texts: ["doc"] })),
  // Models and protocols.
  { markers: ["summary", "parameters"], texts: ["summary", "source"] },
  { markers: ["summary", "source"], texts: ["summary"] },
  // Codes of diagnostics.
  { markers: ["level", "cause", "remedy"], texts: ["cause", "remedy"] },
];

export const omitDocsPlugin: Plugin = {
  name: "omit-docs",
  transform: {
    filter: { id: /\.ts$/, code: /doc:|summary:|CodeTable/ },
    handler(code) {
      // Padding keeps the other offsets valid.
      return findUnusedDocs(this.parse(code, { lang: "ts" })).reduce(
        (text, { start, end }) => text.slice(0, start) + '""'.padEnd(end - start) + text.slice(end),
        code,
      );
    },
  },
};

function findUnusedDocs(node: ESTree.Node | null): readonly ESTree.Node[] {
  if (typeof node !== "object" || node === null) return [];
  const inner = Object.values(node).flatMap(findUnusedDocs);
  if (node.type !== "ObjectExpression") return inner;
  const properties = node.properties.filter((one) => one.type === "Property");
  const find = (name: string) => properties.find(({ key }) => key.type === "Identifier" && key.name === name)?.value;
  const keys = UNUSED.flatMap(({ markers, texts }) => (markers.every(find) ? texts : []));
  const texts = keys.map(find).filter((value) => value?.type === "Literal" || value?.type === "TemplateLiteral");
  return [...inner, ...texts];
}
