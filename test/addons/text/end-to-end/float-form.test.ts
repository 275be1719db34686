// The published filter compares the encoder's own floats. The texts and vectors are model-written.
import { afterAll, expect, it } from "vitest";
import { codewordBytes, restoreCodeword } from "../../../../models/base/encoder.ts";
import { TextCodebook } from "../../../../models/encoder/text-codebook.ts";
import { SharedSpaceCodec } from "../../../../sim/protocol/resonance/state-codec.ts";
import { packings } from "../../../../sim/protocol/resonance/vector/packings.ts";
import { World } from "../../../../sim/world.ts";
import { openScenario } from "../../../../src/platform/node/scenario-file.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const { write, remove } = temporaryFolder();
afterAll(remove);

/** Equal as trits and in 255 steps. As floats, they are about (0.002 / 0.9)² / 2 = 2.469e-6 apart. */
const VECTORS = [
  [0.9, 0, 0, 0],
  [0.9, 0.002, 0, 0],
];
const LINES = [0, 1, 0, 1, 1, 0];
const CHANGES = [0, 1, 0, 1, 0];
const vectors = write("a.csv", `text,e0,e1,e2,e3\nopen,${VECTORS[0]}\nshut,${VECTORS[1]}`);
const TABLE = `{ kind: table, file: ${JSON.stringify(vectors)}, operations: 1000, size: 1 kB, weights: int8 }`;
write(
  "log.csv",
  ["timestamp,text", ...LINES.map((one, at) => `${1_767_225_600 + 600 * at},${["open", "shut"][one]}`)].join("\n"),
);
const file = write(
  "s.yaml",
  `title: Floats
nodes: { count: 1, bootSpread: 0 s }
topology: line
audience: sink
reporting: { silence: off }
sensor: { kind: text, file: log.csv }
encoder: ${TABLE}
protocols: { p: { kind: resonance, threshold: 0.00000246, vector: float32 } }
`,
);

function protocolOf(...set: string[]) {
  const { scenario, text } = openScenario({ file, set, seed: undefined });
  return build(scenario, text).protocols[0];
}

/** The texts that the gateway decodes. */
function received(set: string[] = [], changes = []): number[] {
  const { world, protocol } = protocolOf(...set);
  const values: number[] = [];
  new World(world, protocol, [{ delivered: (_node, _origin, _ms, value) => values.push(value) }], changes).run();
  return values;
}

it("filters and decodes unrounded floats with vector: float32", () => {
  expect(received()).toEqual(CHANGES);
  expect(received(["protocols.p.threshold=0.00000248"])).toEqual([0]);
});

it.each(["ternary", "steps"])("keeps a written form: %s, and states it", (form) => {
  expect(received([`encoder.form=${form}`])).toEqual([0]);
  expect(protocolOf(`encoder.form=${form}`).notes.join()).toContain(form);
});

it("gives floats to each encoder without a form, and only with float32", () => {
  const encoderOf = (setting: string) => protocolOf(setting).encoder.encoder;
  expect(encoderOf("encoder={ kind: letter-grams }").form).toBe("float");
  expect(encoderOf("protocols.p.vector=i8").form).toBe("ternary");
  const { list } = encoderOf(`encoder=[${TABLE}, ${TABLE.replace("{", "{ form: binary,")}]`);
  expect(list.map(({ form }) => form)).toEqual(["float", "binary"]);
});

it.each(["gateway", "neighbour"])("keeps the floats when aligned with the %s", (partner) => {
  const alignment = `protocols.p.alignment={ with: ${partner}, anchors: 1000, noise: 0 }`;
  expect(received([alignment]).slice(-4)).toEqual(CHANGES.slice(-4));
});

it("keeps the filter's floats through a snapshot", () => {
  // Between the two equal lines, of which a rounded reference would send the second.
  expect(received([], [{ atUs: 2_100_000_000, protocol: protocolOf().protocol }])).toEqual(CHANGES);
  const [floats, trits] = ["float", "ternary"].map((form) => protocolOf(`encoder.form=${form}`).encoder.encoder);
  expect(restoreCodeword(trits, codewordBytes(floats.encode(1)))).toEqual(trits.encode(1));
});

it("puts the floats into the frame, and decodes other floats to the nearest text", () => {
  const codebook = new TextCodebook(VECTORS, "float", [{ operations: 1, bytes: 1 }]);
  const codec = new SharedSpaceCodec(codebook, packings.float32, 0);
  expect(packings.float32.decode(codec.pack(codebook.encode(1)), 4)).toEqual(Float32Array.from(VECTORS[1]));
  const decoded = (vector: number[]) => codec.unpack({ vector: packings.float32.encode(vector), dimensions: 4 }).value;
  expect(
    [
      [0.4, 0.001, 0, 0],
      [400, 0, 1, 0],
      [-1, 0, 0, 0],
    ].map(decoded),
  ).toEqual([1, 0, Number.NaN]);
});

it.each(["trit5", "f16"])("refuses floats that %s cannot carry", (vector) => {
  const large = write("large.csv", "text,e0,e1\nopen,70000,60000\nshut,60000,70000");
  expect(() => protocolOf(`encoder.file=${large}`, "encoder.form=float", `protocols.p.vector=${vector}`)).toThrow(
    expect.objectContaining({ path: ["protocols", "p", "vector"] }),
  );
});
