// Each case is refused. The lines that its error shows then replace the refused ones, and must deliver messages.
import { expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { parseScenario } from "../../src/loader/load.ts";
import { loadSweep } from "../../src/loader/sweep/load-sweep.ts";
import { run } from "../../src/run/run.ts";
import { runText } from "../support/scenarios.ts";
import { withAnswers } from "./support.ts";

const SITE = parse(`title: A first file
duration: 30 min
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { listening: lpl }
traffic: { kind: periodic, every: 5 min, size: 10 B }
protocols: [send-all]
`);
const FILE = { file: "first.yaml" };

/** The settings in backticks, merged for each sentence that has any. */
function alternativesIn(remedy: string) {
  return remedy
    .split(". ")
    .map((sentence) => parse([...sentence.matchAll(/`([^`]+)`/gu)].map(([, line]) => line).join("\n")))
    .filter((lines) => lines !== null);
}

function expectRemedyToRun(site, refused = {}) {
  const { problems } = parseScenario(stringify({ ...site, ...refused }), FILE);
  expect(problems).toHaveLength(1);
  const alternatives = alternativesIn(problems[0].remedy);
  expect(alternatives).not.toEqual([]);
  for (const lines of alternatives) {
    const sweep = loadSweep(
      stringify(withAnswers({ ...site, ...lines, nodes: { ...site.nodes, ...lines.nodes } })),
      FILE,
    );
    expect(sweep.problems).toBeUndefined();
    const [{ metrics }] = Object.values(run(sweep.scenario({}).scenario, () => "").result.protocols);
    expect(metrics.deliveryRatio).toBeGreaterThan(0.8);
  }
}

it.each([
  ...["thread", "Zigbee", "{ kind: lorawan }", "6LoWPAN", "tsch", "esp-now", "bluetooth", "meshtastic"].map(
    (kind) => `radio: ${kind}`,
  ),
  ...["[udp]", "{ udp: }", "{ plain: { kind: udp } }", "[thread]"].map((kinds) => `protocols: ${kinds}`),
  ...["min nodes.gateways", "max nodes.count", "min radio.txPower"].map((by) => `verdict: { by: ${by} }`),
  "channel: { walls: 3 }",
  "interference: wifi",
  "battery: mains",
  "battery: { kind: cr2032, temperature: -20 °C }",
])("shows lines that run in place of %s", (line) => {
  expectRemedyToRun(SITE, parse(line));
});

it.each(["temperature", "humidity", "pressure", "CO2", "soil-moisture", "door", "bme280", "periodic", "sine"])(
  "shows lines that run in place of the sensor %s",
  (kind) => {
    expectRemedyToRun({ ...SITE, traffic: undefined }, { sensor: { kind, every: "1 min" } });
  },
);

it.each(["thread", "lorawan"])("shows lines that run on a topology in place of the radio %s", (radio) => {
  expectRemedyToRun({ ...SITE, nodes: { count: 2 }, topology: "line" }, { radio });
});

it.each(["star", { kind: "star" }])("shows lines that run in place of the topology %j", (topology) => {
  expectRemedyToRun({ ...SITE, radio: undefined, nodes: { count: 2 } }, { topology });
});

it("shows protocols that run in place of compare on a radio without MQTT", () => {
  const site = { ...SITE, radio: "ble", traffic: undefined, protocols: undefined, sensor: "vibration" };
  const { problems } = parseScenario(stringify({ ...site, compare: { deadband: "5 Hz" } }), FILE);
  const [line] = problems.flatMap(({ hint }) => hint?.match(/protocols: .*/u) ?? []);
  expect(() => runText(stringify(withAnswers({ ...site, ...parse(line) })))).not.toThrow();
});

it("shows the names that a pattern stands for", () => {
  const withGroup = (who: string) => () => runText(stringify(SITE), [`nodes.groups=[{ name: floor, who: ${who} }]`]);
  const names = '["node-1","node-2"]';
  expect(withGroup("[node-*]")).toThrow(names);
  expect(withGroup(names)).not.toThrow();
});

it("names the largest traffic.size that fits an advertisement", () => {
  const withSize = (bytes: number) => () => runText(stringify(SITE), ["radio=ble", `traffic.size=${bytes} B`]);
  for (const bytes of [13, 20]) expect(withSize(bytes)).toThrow("12 B");
  expect(withSize(12)).not.toThrow();
});
