/**
 * `advise` for a log of text messages. A question holds the scenario (`world`), protocols and settings (`choices`) to try.
 * The log has two events, labelled in its column "event". `mayMiss` is the allowed share of missed events.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import { buildQuestion } from "../../../../src/addons/advise/logs/question.ts";
import { renderScenario } from "../../../../src/addons/advise/logs/scenario.ts";
import { thresholdParameter } from "../../../../src/addons/advise/logs/search-space.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const TEXTS = [
  "Coolant level normal",
  "Coolant level low",
  "Coolant level normal",
  "Smoke in the cabinet",
  "Coolant level normal",
];

const LABELLED = { event: "event" };

/** Builds the question for a log of these texts. `sensor` has further keys of the scenario's sensor. */
function textQuestion({ sensor = LABELLED as object, mayMiss = 0, texts = TEXTS, deployment = {} } = {}) {
  const rows = texts.map((text, i) => `${1_767_225_600 + 600 * i},${text},${["", "coolant", "", "smoke", ""][i % 5]}`);
  writeFileSync(join(temporary.folder, "log.csv"), ["timestamp,text,event", ...rows].join("\n"));
  const drafted = {
    title: "texts",
    topology: "line",
    sensor: { kind: "text", file: "log.csv", ...sensor },
    audience: "sink",
  };
  return buildQuestion(drafted, deployment, join(temporary.folder, "scenario.yaml"), mayMiss);
}

it("tries only thresholds that miss no more events of a text log than allowed", () => {
  const strict = textQuestion({ mayMiss: 0 });
  const lenient = textQuestion({ mayMiss: 0.5 });
  const { values, trials } = thresholdParameter(strict, "resonance")!;
  expect(values.length).toBeLessThan(thresholdParameter(lenient, "resonance")!.values.length);
  for (const { delta, detected } of trials!) if (values.includes(delta)) expect(detected).toEqual([true, true]);
  expect(strict.world.encoder).toEqual({ kind: "letter-grams" });
});

it("scales the thresholds with the encoder's distances, and chooses a packing for its form", () => {
  // The normal text is 0.015 from the first event and 0.04 from the second.
  const file = temporary.write(
    "near.csv",
    `text,e0,e1\n${TEXTS[0]},1,0\n${TEXTS[1]},0.985,0.1726\n${TEXTS[3]},0.96,0.28`,
  );
  const encoder = JSON.stringify({ kind: "table", file, time: "1 ms", form: "float" });
  const question = textQuestion({ deployment: { encoder }, texts: [...TEXTS, ...TEXTS] });
  const safe = thresholdParameter(question, "resonance")!.trials!.filter(({ detected }) => detected.every(Boolean));
  expect(safe.map(({ delta }) => delta)).toEqual([0.004, 0.008, 0.012]);
  expect(question.protocols.resonance).toMatchObject({ vector: "i8" });
  expect(question.world.encoder).toMatchObject({ kind: "table", file: "near.csv" });
});

it("tries no suppression if no events are defined", () => {
  const { protocols, choices, isWithoutEvents } = textQuestion({ sensor: {}, mayMiss: 0.01 });
  expect(isWithoutEvents).toBe(true);
  expect(Object.values(protocols)).toEqual(Object.keys(protocols).map(() => ({})));
  expect(choices.filter(({ deltas }) => deltas !== undefined)).toEqual([]);
});

it("includes hand-made baselines: a priority filter and a code per text", () => {
  const byHand = textQuestion({ sensor: { ...LABELLED, eventValues: ["coolant", "smoke"] } });
  expect(byHand.protocols["mqtt-urgent"]).toMatchObject({ kind: "mqtt", only: "urgent" });
  // "Coolant level low" and "Smoke in the cabinet" have 17 + 20 bytes.
  expect(byHand.traffic![0]).toContain("2 by priority (37 bytes)");
  // Event labels are assigned afterwards, so a node cannot filter by them.
  expect(textQuestion().protocols["mqtt-urgent"]).toBeUndefined();
  expect(textQuestion().protocols.coap).toEqual({ delta: 0 });
  expect(textQuestion().protocols.resonance).toMatchObject({ payload: "text" });
  // A code per text is used only if the log's second half has no new text.
  expect(textQuestion({ texts: [...TEXTS, ...TEXTS] }).protocols.coap).toEqual({ delta: 0, payload: "code" });
});

it("also tries MQTT-SN and CoAP without suppression", () => {
  const question = textQuestion();
  const coapSettingsFor = (delta: 0 | null) =>
    parse(
      renderScenario(question, {
        ...{ protocols: ["coap"], varied: [], parts: undefined, seed: "1" },
        fixed: { "protocols.coap.delta": delta },
      }),
    ).protocols.coap;
  // `null` sends every message; 0 suppresses repetitions.
  expect(thresholdParameter(question, "coap")!.values).toEqual([null, 0]);
  expect(coapSettingsFor(0)).toEqual({ delta: 0 });
  expect(coapSettingsFor(null)).toEqual({});
});
