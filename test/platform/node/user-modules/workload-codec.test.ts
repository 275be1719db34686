/** The same deadband as a module, a program, firmware and raw UDP, against MQTT-SN's, on each workload. */
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { train } from "../../../../src/features/train/index.ts";
import { loadScenario } from "../../../../src/platform/node/load-scenario.ts";
import { runProtocol } from "../../../../src/run/phases/protocol-run.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { build as buildFirmware } from "../../../../src/tools/build-firmware.ts";
import { read } from "../../../../src/tools/project.ts";
import { hasClang } from "../guests/firmware/toolchain.ts";
import { CODEC_FILTER, projects } from "./project.ts";

const PROGRAM = `import { createSocket } from "node:dgram";
import { codec, deliver, gateway, name, onSample, published } from "resonance-sim/node";
const socket = createSocket("udp4").bind(5000);
let sent;
onSample((sample) => {
  if (sent !== undefined && codec.change(sample.value, sent) <= Number(process.env.DELTA)) return;
  sent = sample.value;
  published(sample);
  socket.send(JSON.stringify([name, sample.timestampMs, sent, [...codec.encode(sent)]]), 5000, gateway);
});
socket.on("message", (message) => {
  const [origin, timestampMs, code, bytes] = JSON.parse(String(message));
  deliver(origin, timestampMs, process.env.BYPASS ? code : codec.decode(Uint8Array.from(bytes)));
});`;

const FIRMWARE = `#include "resonance.h"
static struct { uint64_t time_ms; uint8_t bytes[512]; } message;
static double sent = -1;
void on_sample(void) {
  sample_t sample;
  sensor_read(&sample);
  if (sent >= 0 && codec_change(sample.value, sent) <= setting("DELTA", 0)) return;
  sent = setting("VALUE", sample.value);
  report_published(sample.ordinal, message.time_ms = sample.time_ms);
  radio_send(next_hop(), &message, 8 + codec_encode(sent, message.bytes, sizeof message.bytes));
}
void on_frame(void) {
  int from, length = radio_receive(&message, sizeof message, &from);
  report_delivered(from, message.time_ms, codec_decode(message.bytes, length - 8));
}`;

const scenarioWith = (workload: string) => `title: Workloads
duration: 10 min
warmup: 0 s
nodes: { count: 1, bootSpread: 0 s }
topology: line
reporting: { silence: off }
protocols: { p: send-all }
${workload}`;
const MACHINE = "machine: { every: 10 s, fault: { every: 2 min, lasts: 30 s } }";
const CODES = CODEC_FILTER.replaceAll(", host.codec)", ")");
const folder = projects()({
  "readings.yaml": scenarioWith("sensor: { kind: vibration, every: 10 s }"),
  "traffic.yaml": scenarioWith("traffic: { kind: periodic, every: 10 s, size: 60 B }"),
  "texts.yaml": scenarioWith(`sensor: { kind: text, ${MACHINE} }`),
  "quantities.yaml": scenarioWith(
    `sensor: { kind: quantities, quantities: [{ name: a, range: [0, 50] }, { name: b, range: [0, 9] }], ${MACHINE} }`,
  ),
  "windows.yaml": scenarioWith(`sensor: { kind: bearing, machines: 6, recorded: 10 min, lasts: 1 min, window: 32 ms }
encoder: { kind: trained, model: ./encoder.json, input: features, steps: 60 }`),
  "relay.ts": /^```ts\n([\s\S]*?)^```/m.exec(read("docs/guides/custom-protocols.md"))![1]!,
  "filter.ts": CODEC_FILTER,
  "codes.ts": CODES,
  "expands.ts": CODES.replace("reading.value", "host.codec.decode(host.codec.encode(reading.value))"),
  "carries.ts": CODES.replace("needs:", "carriesTexts: true, needs:"),
  "own-of.ts": CODEC_FILTER.replace("parameters: {", 'parameters: { of: { type: "integer", doc: "Any.", default: 3 },'),
  "holds.ts": CODEC_FILTER.replace("let sent", "let held = null, sent")
    .replace(
      "onFrame(",
      "snapshot: () => ({ held }), restore(state) { held = state.held; }, start: () => held && host.deliver(...held), onFrame(",
    )
    .replace(/host.deliver\((reading.*)\)/, "held = [$1]"),
  "program.ts": PROGRAM,
});

beforeAll(async () => {
  await train(join(folder, "windows.yaml"));
  if (hasClang) buildFirmware(join(folder, "filter"), () => FIRMWARE);
}, 120_000);

function simulate(workload: string, entry: object, ...more: string[]) {
  const set = [`protocols.p=${JSON.stringify(entry)}`, ...more];
  const { scenario, text } = loadScenario(join(folder, `${workload}.yaml`), { set });
  const built = build(scenario, text);
  const values: number[] = [];
  const observers = [{ delivered: (_node, _origin, _timestampMs, value) => void values.push(value) }];
  const steps = runProtocol(built, built.protocols[0], { observers, isChecked: true });
  let step = steps.next();
  while (!step.done) step = steps.next();
  const { result, diagnostics } = step.value;
  const bypasses = result.metrics.facts["codec-bypassed"];
  return { ...result, diagnostics, values, bypasses, work: built.protocols[0].protocol.sampleWork };
}
const from = (name: string) => ({ from: join(folder, `${name}.ts`) });
const program = join(folder, "program.ts");
const firmware = join(folder, "filter/filter.wasm");

describe.each([
  ["texts", 0, undefined],
  ["quantities", 0.05, undefined],
  ["windows", 0.5, "features"],
  ["windows", 0.1, "label"],
])("%s with delta %d, of %s", (workload, delta, of) => {
  const env = { DELTA: delta };

  it.each([
    ["raw UDP", { kind: "deadband", delta }],
    ["a module", { ...from("filter"), delta }],
    ["a program", { program, env }],
    ...(hasClang ? [["firmware", { firmware, env }]] : []),
  ])("%s delivers what MQTT-SN does, for the same work", (_, entry) => {
    const { values, work } = simulate(workload, { kind: "mqtt-sn", payload: "binary", delta, of });
    expect(values.length).toBeGreaterThan(2);
    expect(simulate(workload, { ...entry, of })).toMatchObject({ values, work, violations: [], bypasses: undefined });
  });

  it.each([
    ["a module", from("codes")],
    ["a module whose gateway expands them", from("expands")],
    ["a program", { program, env: { ...env, BYPASS: 1 } }],
  ])("counts the bare codes of %s", (_, entry) => {
    const { bypasses, diagnostics } = simulate(workload, { ...entry, of });
    expect(bypasses).toBeGreaterThan(0);
    expect(diagnostics).toContainEqual(expect.objectContaining({ code: "codec-bypassed" }));
  });
});

it.each(["texts", "quantities"])("batches %s over raw UDP", (workload) => {
  const { values } = simulate(workload, { kind: "send-all", batch: "3 min" });
  expect(values.length).toBeGreaterThan(30);
  expect(values).toEqual(simulate(workload, { kind: "send-all" }).values.slice(0, values.length));
});

it.each(["readings", "traffic"])("gives the manual's relay the bytes and work of send-all for %s", (workload) => {
  const { values, work, metrics } = simulate(workload, { kind: "send-all" });
  const bytesByLayer = { application: metrics.bytesByLayer.application };
  expect(simulate(workload, from("relay"))).toMatchObject({ values, work, metrics: { bytesByLayer } });
});

it("adds no work with carriesTexts, but counts its bare codes", () => {
  const { work, bypasses, values } = simulate("texts", from("carries"));
  expect([work.operations, bypasses]).toEqual([0, values.length]);
});

it("accepts a value that was decoded before an outage", () => {
  const outage = "faults=[{ kind: down, who: [gateway], at: 5 min, for: 10 s, memory: kept }]";
  const { values, bypasses } = simulate("texts", from("holds"), outage);
  expect([values.length, bypasses]).toEqual([1, undefined]);
});

it("refuses an `of` without effect, and leaves a module its own", () => {
  const refusal = expect.objectContaining({ path: ["protocols", "p", "of"] });
  for (const workload of ["readings", "traffic", "texts"])
    expect(() => simulate(workload, { ...from("filter"), of: "label" })).toThrow(refusal);
  expect(simulate("readings", from("own-of")).of).toBeUndefined();
  expect(() => simulate("windows", from("own-of"))).toThrow(refusal);
});

it.runIf(hasClang)("crashes firmware that encodes what is no sample", () => {
  expect(simulate("texts", { firmware, env: { VALUE: 0.5 } }).crashes).toHaveLength(1);
});
