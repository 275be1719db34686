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

/** What is asked about a log of these texts. @param event the column that marks what matters */
function asked(event: string | undefined, mayMiss: number, more = {}, texts = TEXTS) {
  const rows = texts.map((text, i) => `${1_767_225_600 + 600 * i},${text},${["", "coolant", "", "smoke", ""][i % 5]}`);
  writeFileSync(join(temporary.folder, "log.csv"), ["timestamp,text,event", ...rows].join("\n"));
  const drafted = {
    title: "texts",
    topology: "line",
    sensor: { kind: "text", file: "log.csv", ...(event !== undefined && { event }), ...more },
    audience: "sink",
  };
  return buildQuestion(drafted, {}, join(temporary.folder, "scenario.yaml"), mayMiss);
}

it("a log of texts is tried at the thresholds that miss no more of its events than allowed", () => {
  const strict = asked("event", 0);
  const { values, trials } = thresholdParameter(strict, "resonance")!;
  expect(values.length).toBeLessThan(thresholdParameter(asked("event", 0.5), "resonance")!.values.length);
  for (const { delta, detected } of trials!) if (values.includes(delta)) expect(detected).toEqual([true, true]);
  expect(strict.world.encoder).toEqual({ kind: "letter-grams" });
});

it("tries no suppression if no events are defined", () => {
  const { protocols, choices, isWithoutEvents } = asked(undefined, 0.01);
  expect(isWithoutEvents).toBe(true);
  expect(Object.values(protocols)).toEqual(Object.keys(protocols).map(() => ({ payload: "compact" })));
  expect(choices.filter(({ deltas }) => deltas !== undefined)).toEqual([]);
});

it("has rivals that engineers build by hand: by priority, and a code for each text", () => {
  const byHand = asked("event", 0, { eventValues: ["coolant", "smoke"] });
  expect(byHand.protocols["mqtt-urgent"]).toMatchObject({ kind: "mqtt", only: "urgent" });
  expect(byHand.traffic![0]).toContain("2 by priority (37 bytes)");
  // What an incident is called afterwards is known to no node.
  expect(asked("event", 0).protocols["mqtt-urgent"]).toBeUndefined();
  expect(asked("event", 0).protocols.coap).toEqual({ delta: 0, payload: "compact" });
  expect(asked("event", 0, {}, [...TEXTS, ...TEXTS]).protocols.coap).toEqual({ delta: 0, payload: "code" });
});

it("lets MQTT-SN and CoAP send every message, too", () => {
  const question = asked("event", 0);
  const toValue = (delta: 0 | null) =>
    parse(
      renderScenario(question, {
        ...{ protocols: ["coap"], varied: [], parts: undefined, seed: "1" },
        fixed: { "protocols.coap.delta": delta },
      }),
    ).protocols.coap;
  expect(thresholdParameter(question, "coap")!.values).toEqual([null, 0]);
  expect([toValue(0), toValue(null)]).toEqual([{ delta: 0, payload: "compact" }, { payload: "compact" }]);
});
