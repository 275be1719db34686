/** Recorded states: the file, what arrives, and the recording as an input of folders and pages. */
import { readFileSync, renameSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import type { DeliveredTensor } from "../../../../../sim/host.ts";
import { encodeFloat16 } from "../../../../../sim/protocol/resonance/v-frames/float16-array.ts";
import { relativeError } from "../../../../../src/addons/language-models/protocol/latent/quantisation.ts";
import { RECORDING_LIMIT, readRecording } from "../../../../../src/addons/language-models/protocol/latent/recording.ts";
import { run } from "../../../../../src/features/run/run.ts";
import { loadScenario } from "../../../../../src/platform/node/load-scenario.ts";
import { checkScenario, openScenario, readInputFile } from "../../../../../src/platform/node/scenario-file.ts";
import { contentKey } from "../../../../../src/study/store/cache-keys.ts";
import { root } from "../../../../../src/tools/project.ts";
import { called } from "../../../../cli/call.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const at = (name: string) => join(temporary.folder, name);

/** Written by NumPy itself, with a header of 128 bytes. */
const GPT2 = readFileSync(join(root, "scenarios/data/gpt2-layer6.npy"));
const GPT2_VALUES = GPT2.subarray(128);
const ROW_BYTES = 768 * 2;

function npy(shape: string, data: Uint8Array, { type = "<f2", fortran = "False", version = 1 } = {}): Buffer {
  const header = `{'descr': '${type}', 'fortran_order': ${fortran}, 'shape': (${shape}), }\n`;
  const preamble = String.fromCharCode(version, 0, header.length, 0) + (version > 1 ? "\0\0" : "");
  return Buffer.concat([Buffer.from(`\x93NUMPY${preamble}${header}`, "latin1"), data]);
}
const float32 = (values: number[]) => new Uint8Array(Float32Array.from(values).buffer);
const VALUES = Array.from({ length: 16 }, (_, i) => i / 3 - 2);
const HALVES = encodeFloat16(VALUES);

/** Writes a scenario, and its recording if it has one. */
function site(recording: Uint8Array | undefined, settings = ""): string {
  if (recording) writeFileSync(at("states.npy"), recording);
  return temporary.write(
    "site.yaml",
    `title: States
duration: 12 s
nodes: { count: 1, gateways: 1, bootSpread: 0 s }
topology: { kind: line, gateway: first, link: { kind: lossy, retries: 0, loss: { kind: gilbert-elliott, rate: 5 %, burst: 50 ms } } }
sensor: { kind: vibration, every: 2 s }
protocols:
  p: { kind: latent-stream, ${recording ? "recording: states.npy," : ""} ${settings} }
`,
  );
}

function observe(file: string, set: string[] = []) {
  const tensors: (DeliveredTensor & { hops: number })[] = [];
  const { result } = run(loadScenario(file, { set }), {
    observers: () => ({ delivery: ({ tensor, hops }) => tensors.push({ ...tensor!, hops }) }),
  });
  return { tensors, metrics: result.protocols.p.metrics };
}
const sent = ({ firstRow, shape }: DeliveredTensor) =>
  GPT2_VALUES.subarray(firstRow! * ROW_BYTES, (firstRow! + shape[0]) * ROW_BYTES);

describe("a .npy file", () => {
  it.each([
    ["float16", npy("8, 2", HALVES)],
    ["float32 with a batch axis", npy("1, 8, 2", float32(VALUES), { type: "<f4" })],
    ["version 2", npy("8, 2", HALVES, { version: 2 })],
  ])("is read in %s", (_, file) => {
    expect(readRecording(file.toString("latin1"))).toEqual({ rows: 8, dimensions: 2, f16Bytes: HALVES });
  });

  it.each([
    ["text", Buffer.from("1,2\n3,4\n")],
    ["a truncated header", GPT2.subarray(0, 9)],
    ["truncated values", GPT2.subarray(0, -2)],
    ["a huge shape", npy("99999999999, 99999999999", HALVES)],
    ["integers", npy("8, 2", HALVES, { type: "<i2" })],
    ["big-endian values", npy("8, 2", HALVES, { type: ">f2" })],
    ["Fortran order", npy("8, 2", HALVES, { fortran: "True" })],
    ["a batch of two", npy("2, 4, 2", HALVES)],
    ["one axis", npy("16,", HALVES)],
    ["one column", npy("16, 1", HALVES)],
    ["no rows", npy("0, 2", new Uint8Array())],
    ["NaN", npy("8, 2", Buffer.alloc(32, 0xff))],
    ["an overflow", npy("8, 2", float32(VALUES.with(5, 1e5)), { type: "<f4" })],
    ["other dimensions", GPT2, "dimensions: 2048", "dimensions"],
    ["too few rows", GPT2, "tokens: 129", "tokens"],
  ])("is refused with %s", (_, content, settings = "", key = "recording") => {
    expect(checkScenario({ file: site(content, settings), set: [], seed: undefined })).toMatchObject({
      problems: [{ path: `protocols.p.${key}`, hint: expect.any(String) }],
    });
  });

  it("is not opened if it is too large", () => {
    const file = site(GPT2);
    truncateSync(at("states.npy"), RECORDING_LIMIT.bytes + 1);
    expect(openScenario({ file, set: [], seed: undefined })).toMatchObject({
      problems: [{ path: "protocols.p.recording" }],
    });
  });

  it("is not taken for UTF-16, although every other byte is zero", () => {
    const ones = encodeFloat16(new Array(800).fill(1));
    expect(observe(site(npy("8, 100", ones))).tensors[0].f16Bytes).toEqual(ones);
  });

  it("has no line ends for a cache key to ignore", () => {
    const keys = ["\r\n\n0", "\n\r\n0"].map((data) => {
      site(npy("1, 2", Buffer.from(data)));
      return contentKey(readInputFile(at("states.npy")) as { sha256: string });
    });
    expect(keys[0]).not.toBe(keys[1]);
  });
});

describe("observers", () => {
  it.each(["", "state: cache, compress: true, seal: true"])(
    "get every row exactly, over lossy hops {%s}",
    (settings) => {
      const file = site(npy("19, 768", GPT2_VALUES.subarray(0, 19 * ROW_BYTES)), settings);
      const { tensors, metrics } = observe(file, ["nodes.count=2", "duration=20 s"]);
      expect(metrics.facts["sent-again"]).toBeGreaterThan(0);
      const relayed = tensors.filter(({ hops }) => hops === 2).map(({ firstRow, shape }) => `${firstRow}: ${shape}`);
      expect(relayed.length).toBeGreaterThan(3);
      expect(new Set(relayed)).toEqual(new Set(["0: 8,768", "8: 8,768", "16: 3,768"]));
      for (const tensor of tensors) expect(sent(tensor).equals(tensor.f16Bytes)).toBe(true);
    },
  );

  it("get gpt2's states at all three precisions from an adaptive sender that falls behind", () => {
    const { tensors } = observe(site(GPT2, "precision: adaptive"), ["sensor.every=200 ms"]);
    const errors = tensors.map((tensor) => relativeError(tensor.f16Bytes, sent(tensor), 768));
    const levelOf = (error: number) => [0, 0.02, 0.25].findIndex((limit) => error <= limit);
    expect(new Set(errors.map(levelOf))).toEqual(new Set([0, 1, 2]));
  });

  it("see the error that the metric reports", () => {
    const { tensors, metrics } = observe(site(GPT2, "precision: i8"));
    const sum = tensors.reduce((total, tensor) => total + relativeError(tensor.f16Bytes, sent(tensor), 768), 0);
    expect(metrics.roundingError!.mean).toBeCloseTo(sum / tensors.length, 4);
  });

  it("get synthetic states too, without a row", () => {
    const [{ shape, firstRow }] = observe(site(undefined, "tokens: 1")).tensors;
    expect([shape, firstRow]).toEqual([[1, 2048], undefined]);
  });
});

it.each(["f16", "i8", "q4"])("synthetic states hardly compress in long frames of %s", (precision) => {
  const [plain, packed] = [false, true].map((compress) => {
    const file = site(undefined, `tokens: 60, frame: 64000 B, precision: ${precision}, compress: ${compress}`);
    return observe(file, ["topology.link={ kind: switched }", "duration=3 s"]).metrics.bytesOnAir;
  });
  expect(plain).toBeGreaterThan(64_000);
  expect(plain / packed).toBeLessThan(1.2);
});

it("a moved folder has the recording for its page and its checkpoint", async () => {
  const succeeds = async (...args: string[]) => expect(await called(...args)).toMatchObject({ code: 0 });
  await succeeds("run", site(GPT2, "precision: i8"), "--save-at", "5 s", "--out", at("first"), "--with-log");
  rmSync(at("states.npy"));
  renameSync(at("first"), at("moved"));
  expect(readFileSync(at("moved/inputs/states.npy")).equals(GPT2)).toBe(true);
  const [, json] = /id="live-data">([^<]*)/.exec(readFileSync(at("moved/report.html"), "utf8"))!;
  expect(JSON.parse(json).files["states.npy"] === GPT2.toString("latin1")).toBe(true);
  await succeeds("resume", at("moved"));
});
