/** Empties the descriptions that only `list`, schemas, exports and the reference show. Required settings keep theirs, which errors quote. */
import type { Plugin } from "rolldown";
import type { ESTree } from "rolldown/utils";

/** The keys that identify a kind of description, and its texts that no page shows. */
const UNUSED: readonly { readonly markers: readonly string[]; readonly texts: readonly string[] }[] = [
  // Metrics, and settings that may be left out, as all groups may.
  ...["compute", "default", "optional", "members"].map((marker) => ({ markers: [marker], texts: ["doc"] })),
  // Models and protocols.
  { markers: ["summary", "parameters"], texts: ["summary", "source"] },
  { markers: ["summary", "source"], texts: ["summary"] },
  // Codes of diagnostics.
  { markers: ["level", "cause", "remedy"], texts: ["cause", "remedy"] },
];

/** The keys that hold a setting's alternatives or entries. Those are never missing, so no error quotes their descriptions. */
const PART_KEYS = ["options", "of"];

/** A run's assumptions cite the sources of radios, channels and boards, but not those in these folders. */
const UNCITED = /\/(models\/(accelerator|battery|part|board\/computer)|(language-models|lora-mesh)\/protocol)\//;

/** Nor do they cite the sources of the settings in these places. */
const UNCITED_SETTINGS =
  /\/(models\/(encoder|mobility|placement|sensor|solar|topology)|sim\/protocol\/(mesh|resonance|baseline\/(bluetooth-mesh|coap|lorawan|prediction))|addons\/(language-models|recordings|text))\/|\/scenario\/describe-(faults|rpl|topology)\.ts$/;

/** These summaries name the batteries under "What if?", and LoRaWAN's device stacks in a run's notes. */
const QUOTED_SUMMARIES = /\/(battery\/cells|lorawan\/join-strategies)\.ts$/;

function unusedIn(path: string): typeof UNUSED {
  if (QUOTED_SUMMARIES.test(path)) return [{ markers: [], texts: ["source"] }];
  if (UNCITED.test(path)) return [...UNUSED, { markers: [], texts: ["source"] }];
  return UNCITED_SETTINGS.test(path) ? [...UNUSED, { markers: ["doc"], texts: ["source"] }] : UNUSED;
}

export const omitDocsPlugin: Plugin = {
  name: "omit-docs",
  transform: {
    filter: { id: /\.ts$/, code: /doc:|summary:|source:|CodeTable/ },
    handler(code, id) {
      const unused = unusedIn(id.replaceAll("\\", "/"));
      // Padding keeps the other offsets valid.
      return findUnusedDocs(this.parse(code, { lang: "ts" }), unused).reduce(
        (text, { start, end }) => text.slice(0, start) + '""'.padEnd(end - start) + text.slice(end),
        code,
      );
    },
  },
};

function findUnusedDocs(node: ESTree.Node | null, unused: typeof UNUSED): readonly ESTree.Node[] {
  if (typeof node !== "object" || node === null) return [];
  const inner = Object.values(node).flatMap((child) => findUnusedDocs(child, unused));
  if (node.type !== "ObjectExpression") return inner;
  const find = (name: string) => findProperty(node, name);
  const keys = unused.flatMap(({ markers, texts }) => (markers.every(find) ? texts : []));
  const partDocs = PART_KEYS.flatMap((key) => describedIn(find(key))).map((part) => findProperty(part, "doc"));
  // Only the reference cites the source of a ladder.
  const ladderSources = describedIn(find("tuning")).map((ladder) => findProperty(ladder, "source"));
  const texts = [...keys.map(find), ...partDocs, ...ladderSources].filter(
    (value) => value?.type === "Literal" || value?.type === "TemplateLiteral",
  );
  return [...inner, ...texts];
}

/** The descriptions that an expression writes out: as an object, as the last argument of a call, or as a list of those. */
export function describedIn(node: ESTree.Node | null | undefined): readonly ESTree.ObjectExpression[] {
  if (node?.type === "ArrayExpression") return node.elements.flatMap(describedIn);
  if (node?.type === "CallExpression") return describedIn(node.arguments.at(-1));
  return node?.type === "ObjectExpression" ? [node] : [];
}

export function findProperty({ properties }: ESTree.ObjectExpression, name: string): ESTree.Node | undefined {
  const plain = properties.filter((one) => one.type === "Property");
  return plain.find(({ key }) => key.type === "Identifier" && key.name === name)?.value;
}
