/** A network of two words and two dimensions, in TensorFlow.js' format: the mean of the vectors of a text's words. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";

const constant = (name: string, dtype: string, dims: readonly number[]) => ({
  name,
  op: "Const",
  attr: {
    dtype: { type: dtype },
    value: { tensor: { dtype, tensorShape: { dim: dims.map((size) => ({ size: String(size) })) } } },
  },
});

const words = {
  name: "words",
  op: "Placeholder",
  attr: { dtype: { type: "DT_INT32" }, shape: { shape: { dim: [{ size: "-1" }, { size: "-1" }] } } },
};
const gather = {
  name: "gather",
  op: "GatherV2",
  input: ["table", "words", "axis0"],
  attr: { Taxis: { type: "DT_INT32" }, Tindices: { type: "DT_INT32" }, Tparams: { type: "DT_FLOAT" } },
};
const mean = {
  name: "mean",
  op: "Mean",
  input: ["gather", "axis1"],
  attr: { T: { type: "DT_FLOAT" }, Tidx: { type: "DT_INT32" }, keep_dims: { b: false } },
};

/** Nodes of the graph. */
export const GRAPH = [
  constant("table", "DT_FLOAT", [4, 2]),
  constant("axis0", "DT_INT32", []),
  constant("axis1", "DT_INT32", []),
  words,
  gather,
  mean,
];

/** The embeddings of padding, an unknown word, "hot" and "cold". */
const TABLE = [0, 0, 0.5, 0.5, 1, 0, 0, 1];

/** Writes the model into a folder. @returns the path of its model.json */
export function writeNetwork(folder: string, node: readonly object[] = GRAPH): string {
  const weights = Buffer.alloc(4 * TABLE.length + 8);
  for (const [at, number] of TABLE.entries()) weights.writeFloatLE(number, 4 * at);
  weights.writeInt32LE(1, 4 * TABLE.length + 4);
  const specs = [
    { name: "table", shape: [4, 2], dtype: "float32" },
    { name: "axis0", shape: [], dtype: "int32" },
    { name: "axis1", shape: [], dtype: "int32" },
  ];
  const file = join(folder, "model.json");
  const document = {
    format: "graph-model",
    modelTopology: { node, versions: {} },
    weightsManifest: [{ paths: ["weights.bin"], weights: specs }],
  };
  writeFileSync(file, JSON.stringify(document));
  writeFileSync(join(folder, "weights.bin"), weights);
  writeFileSync(join(folder, "vocab.json"), JSON.stringify(["", "[UNK]", "hot", "cold"]));
  return file;
}

/** Writes the network, a log of texts and a scenario that encodes them with it. @returns the path of the scenario */
export function writeScenario(folder: string): string {
  writeNetwork(folder);
  const texts = ["hot", "Hot!", "cold", "COLD cold", "hot", "hot cold"];
  const rows = texts.map((text, i) => `${1_767_225_600 + 60 * i},${text}`);
  writeFileSync(join(folder, "log.csv"), ["timestamp,text", ...rows].join("\n"));
  const scenario = join(folder, "texts.yaml");
  writeFileSync(
    scenario,
    `title: texts
topology: line
sensor: { kind: text, file: log.csv }
encoder: { kind: network, model: model.json, form: steps }
protocols: { resonance: { vector: i8, route: tree } }
`,
  );
  return scenario;
}
