// A stand-in for a sentence model takes 0.1 s on an nRF52840 for each letter of a text.
import { expect, it } from "vitest";
import { countOwnEncoders } from "../../../src/features/break-even/compute.ts";
import { SetupError } from "../../../src/run/base/setup-error.ts";
import { buildForked } from "../../../src/run/checkpoint/fork.ts";
import { MEAN_TEXT_COST_NOTE } from "../../../src/run/plan/text-cost.ts";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const LETTER_OPERATIONS = 4.48e6;
const SITE = `duration: 230 s
nodes: { count: 1, board: nrf52840, bootSpread: 0 s, samplingPhase: aligned }
topology: line
sensor: { kind: text, file: log.csv }
encoder: { kind: sentence, model: test/small }
protocols: { resonance: { threshold: 0.3 } }
`;
const LARGE = "{ kind: sentence, model: test/large }";

/** Logs with a text of each of these lengths, a minute apart. The run reaches four. */
function filesOf(lengths: number[], otherLengths = lengths) {
  const logOf = (all: number[]) => all.map((length, i) => `${1767225600 + 60 * i},${"x".repeat(length)}`).join("\n");
  return Object.assign(
    (path: string) => `timestamp,text\n${logOf(path.endsWith("log.csv") ? lengths : otherLengths)}`,
    {
      encoded: ({ model }, texts: readonly string[]) =>
        texts.map(({ length }) => ({
          vector: Float32Array.of(1, length % 2 ? 1 : -1),
          operations: (model.endsWith("large") ? 10 : 1) * length * LETTER_OPERATIONS,
          weightCount: 100,
        })),
    },
  );
}
const simulate = (lengths: number[], ...set: string[]) =>
  run(scenarioOf(SITE, set), filesOf(lengths)).result.protocols.resonance;

/** The letters per text that each sensor pays for. */
function lettersOf({ world, protocol }) {
  const sensors = world.nodes.filter(({ sensor }) => sensor);
  return sensors.map(({ name }) => Math.round(protocol.sampleWorkOf(name).operations / LETTER_OPERATIONS));
}

it("latency and break-even use the mean of the sampled texts, with repeats", () => {
  const lengths = [2, 2, 2, 14, 99];
  expect(simulate(lengths).metrics.encodingComputeS).toBeCloseTo(0.5, 3);
  expect(countOwnEncoders(scenarioOf(SITE), filesOf(lengths))[0].work.operations / LETTER_OPERATIONS).toBeCloseTo(5);
});

it("a long line costs energy only if the run reaches it", () => {
  const cpuJ = (...lengths: number[]) => simulate(lengths).metrics.energyByStateJ.cpu;
  expect(cpuJ(2, 3, 2, 3, 99)).toBe(cpuJ(2, 3, 2, 3, 2));
  expect(cpuJ(2, 3, 99, 3, 2)).toBeGreaterThan(10 * cpuJ(2, 3, 2, 3, 2));
});

it("an encoder is too slow only for the texts that the run reaches", () => {
  expect(() => simulate([2, 2, 2, 2, 300], `encoder=${LARGE}`)).not.toThrow();
  expect(() => simulate([70, 70, 70, 70, 2], `encoder=${LARGE}`)).toThrow(SetupError);
});

it("each node pays for its own texts with its own encoder", () => {
  const rows = [0, 60, 120, 180].flatMap((s) => [`${1767225600 + s},a,xx`, `${1767225600 + s},b,xxxxxxx`]);
  const files = Object.assign(() => `timestamp,node,text\n${rows.join("\n")}`, { encoded: filesOf([]).encoded });
  const set = [
    "nodes.count=2",
    "sensor.node=node",
    `protocols.own={ kind: resonance, encoder: ${LARGE} }`,
    `protocols.list={ kind: resonance, encoder: [{ kind: sentence, model: test/small }, ${LARGE}] }`,
    "protocols.mqtt={}",
  ];
  const [shared, own, list, mqtt] = build(scenarioOf(SITE, set), files).protocols;
  expect([shared, own, list].flatMap(lettersOf)).toEqual([2, 7, 20, 70, 2, 70]);
  expect(shared.encoderOfNode).toBeUndefined();
  expect(mqtt.protocol.sampleWorkOf).toBeUndefined();
  expect([shared, mqtt].map(({ notes }) => notes.includes(MEAN_TEXT_COST_NOTE))).toEqual([true, false]);
});

it("a fork keeps the cost with which the run began", () => {
  const fork = { atUs: 100e6, scenario: scenarioOf(SITE, ["sensor.file=other.csv"]) };
  const { protocols } = buildForked(scenarioOf(SITE), filesOf([2, 2, 2, 14], [2, 14, 14, 14]), [fork]);
  expect(lettersOf(protocols[0])).toEqual([5]);
});

it("a followed life pays for the texts after the ordinary run", () => {
  const set = ["lifetime=followed", "battery={ kind: linear, capacity: 10 mAh }"];
  const days = (later: number) => simulate([2, 3, 2, 3, ...Array(200).fill(later)], ...set).metrics.lifeDays.firstDead;
  // The processor then adds 3.3 mA for half of the time to the receiver's 6.5 mA.
  expect(days(300) / days(2)).toBeCloseTo(0.8, 1);
});

it("the texts of the warm-up do not count in the mean", () => {
  const { protocols } = build(scenarioOf(SITE, ["warmup=100 s", "duration=230 s"]), filesOf([80, 80, 2, 4, 3, 3]));
  expect(lettersOf(protocols[0])).toEqual([3]);
});
