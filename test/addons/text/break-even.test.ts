import { describe, expect, it, onTestFinished } from "vitest";
import { computeBreakEven } from "../../../src/features/break-even/compute.ts";
import { findBreakEven } from "../../../src/features/break-even/index.ts";
import { pricedProtocols } from "../../../src/features/break-even/message-cost.ts";
import { run } from "../../../src/run/run.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { scenarioOf } from "../../support/scenarios.ts";

/** The same scenario with the protocols that measure the cost of its messages. */
function withPricingProtocols(text: string) {
  const { settings } = scenarioOf(`${text}protocols: { mqtt: }`);
  return scenarioOf(`${text}protocols: ${JSON.stringify(pricedProtocols(settings))}`);
}

function studyOf(text: string) {
  const scenario = withPricingProtocols(text);
  const { result } = run(scenario, () => "");
  return { result, study: computeBreakEven(result, scenario.settings) };
}

describe("the break-even study", () => {
  const text = `title: Two nodes
seed: any
duration: 20 min
nodes: { count: 2, accelerator: cortex-m33, placement: { kind: line, spacing: 20 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { pathLoss: { kind: log-distance } }
sensor: { kind: vibration, every: 10 s }
audience: sink
`;
  const { study } = studyOf(text);

  it("measures the cost of a text message by suppressing repeated texts", () => {
    const machine = "{ every: 10 s, reworded: 0, fault: { every: 1 h, lasts: 1 min } }";
    const written = studyOf(text.replace(/^sensor.*$/m, `sensor: { kind: text, machine: ${machine} }`)).study;
    const [own] = written.messages;
    expect(own).toMatchObject({ from: "scenario", source: "simulated in “Two nodes”: MQTT" });
    expect(own!.energyJ[0]).toBeGreaterThan(study.messages[0]!.energyJ[0]); // longer than a number
  });
});

it("prices the messages of a log that never repeats a text", () => {
  const { write, remove } = temporaryFolder();
  onTestFinished(remove);
  const rows = Array.from({ length: 40 }, (_, i) => `${1_767_225_600 + 60 * i},pump ${i} runs hot`);
  write("log.csv", ["timestamp,text", ...rows].join("\n"));
  const file = write(
    "site.yaml",
    "nodes: { count: 1 }\ntopology: line\nradio: { kind: ieee802154, listening: lpl }\nsensor: { kind: text, file: log.csv }\nprotocols: [mqtt]\n",
  );
  const { data } = findBreakEven({ request: { file, set: [], seed: undefined }, batch: 1 }, () => {});
  expect(data.messages[0].from).toBe("scenario");
});
