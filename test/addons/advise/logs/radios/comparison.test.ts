/** `advise --radio any` simulates a log over each link technology and ranks them by lifetime; `take` lists the recommended ones. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { boardCatalogue } from "../../../../../models/board/catalogue.ts";
import { answerText } from "../../../../../reports/answer/terminal.ts";
import { parseRadio } from "../../../../../src/addons/advise/logs/advice-options.ts";
import { rankRadios } from "../../../../../src/addons/advise/logs/index.ts";
import { buildQuestion } from "../../../../../src/addons/advise/logs/question.ts";
import { RADIO_OPTIONS } from "../../../../../src/addons/advise/logs/radio-options.ts";
import { reachM } from "../../../../../src/addons/advise/logs/radios/comparison.ts";
import { comparisonAnswer, comparisonJson } from "../../../../../src/addons/advise/logs/radios/comparison-text.ts";
import { ScenarioError } from "../../../../../src/platform/node/load-scenario.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { sweepHere } from "../../../../support/threads-here.ts";
import { messages } from "../../wording.ts";
import { inFolder } from "../in-folder.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** A scenario for half an hour of readings with one alarm. @param everyS sampling period */
function drafted(everyS: number) {
  const rows = Array.from({ length: 1800 / everyS }, (_, i) => {
    const time = new Date(Date.UTC(2026, 2, 1, 10) + i * everyS * 1000).toISOString().slice(0, 19).replace("T", " ");
    return `${time},${(i % 2 === 0 ? 40 : 50) + (i * everyS > 1200 ? 20 : 0)}`;
  });
  const file = join(temporary.folder, `every-${everyS}.csv`);
  writeFileSync(file, ["timestamp,value", ...rows].join("\n"));
  return {
    title: "half an hour",
    nodes: { count: 2, board: "nrf52840", gateways: 1, placement: { kind: "grid", spacing: "25 m" } },
    radio: { kind: "ieee802154", txPower: "0 dBm" },
    channel: { pathLoss: { kind: "log-distance", exponent: 3, shadowing: "4 dB" } },
    battery: { kind: "linear", capacity: "300 mAh" },
    sensor: { kind: "csv", file },
    audience: { who: "sink", alarm: { above: 60 }, grace: "1 min" },
    encoder: { kind: "level-hdc" },
  };
}
const REQUEST = { file: join(temporary.folder, "synthetic.yaml"), seed: "1", set: [] };

it.each(RADIO_OPTIONS)(
  "$name has a matching board, at least one protocol, and a range that follows the path loss",
  (technology) => {
    expect(Object.keys(boardCatalogue[technology.board as keyof typeof boardCatalogue].radios)).toContain(
      technology.radio,
    );
    const { protocols, power, world } = buildQuestion(drafted(60), { technologies: [technology] }, REQUEST.file, 0.01);
    expect(Object.keys(protocols)).not.toEqual([]);
    expect(power.radio.labels!.every((words) => words !== "")).toBe(true);
    const far = reachM(world, REQUEST);
    expect(far).toBeGreaterThan(25);
    const behindWalls = { ...world, channel: { pathLoss: { kind: "log-distance", exponent: 4 } } };
    // The same loss: 30 times the logarithm of one distance, and 40 times that of the other.
    expect(Math.log(reachM(behindWalls, REQUEST)) / Math.log(far)).toBeCloseTo(0.75, 1);
  },
);

it("parses the names of radios and link technologies", () => {
  expect(parseRadio("Wi-Fi")?.map(({ name }) => name)).toEqual(["Wi-Fi", "ESP-NOW"]);
  expect(parseRadio("espnow")?.map(({ name }) => name)).toEqual(["ESP-NOW"]);
  expect(parseRadio("lora")).toEqual(parseRadio("LoRaWAN"));
  expect(parseRadio("pigeons")).toBeUndefined();
});

it("detects infeasible loads before simulating", () => {
  const lora = parseRadio("lora")!;
  const questionWith = (everyS: number, spacing: string) => () => {
    const { nodes, ...others } = drafted(everyS);
    const far = { ...nodes, placement: { kind: "grid", spacing } };
    return buildQuestion({ ...others, nodes: far }, { technologies: lora }, REQUEST.file, 0.01);
  };
  expect(questionWith(60, "25 m")().choices.find(({ path }) => path === "protocols.mqtt.batch")?.values).toHaveLength(
    2,
  );
  // One message per second exceeds the duty-cycle limit, so readings have to be batched.
  expect(questionWith(1, "25 m")().choices.find(({ path }) => path === "protocols.mqtt.batch")?.values).toEqual([
    "1 h",
  ]);
  expect(questionWith(60, "100 km")).toThrow(ScenarioError);
});

it("compares all radios, and excludes those that the board lacks", async () => {
  const options = { deployment: {}, mayMiss: 0.01, code: "1", timeS: 1000 };
  const excluded: string[] = [];
  const compare = async (folder: string, board?: string) => {
    const found = await inFolder(rankRadios, drafted(60), {
      ...{ ...options, folder: join(temporary.folder, folder), deployment: { board } },
      onLeftOut: (leftOut) => excluded.push(...leftOut.map(({ technology }) => technology.name)),
    });
    const { radios, ...document } = comparisonJson(found);
    const text = answerText(comparisonAnswer(found, "resonance"));
    return { document: { ...document, radios: radios.map(({ scenario: _, ...one }) => one) }, text };
  };
  const { document, text } = await compare("any");
  expect(document.radios.map(({ name }) => name).toSorted()).toEqual(RADIO_OPTIONS.map(({ name }) => name).toSorted());
  expect(document.take[0]).toBe(document.radios[0]!.name);
  expect(document.radios.map(({ lifeYears }) => lifeYears.typical)).toEqual(
    document.radios.map(({ lifeYears }) => lifeYears.typical).toSorted((a, b) => b - a),
  );
  expect(text.replace(/\s+/g, " ")).toContain(`: take ${document.take.join(" or ")}`);
  expect(text).toMatch(/^ESP-NOW +Espressif ESP32 +11 EUR +another such board +11 EUR$/m);
  expect(text).toMatch(/^Wi-Fi +Espressif ESP32 +11 EUR +a Wi-Fi router +not known$/m);
  const flat = text.replace(/\s+/g, " ");
  for (const { prices } of document.radios) expect(flat).toContain(`(${prices.board!.source}, ${prices.board!.year})`);
  expect(document.caveats).toEqual(["Li-ion", "DevKitC", "boots"].map((word) => expect.stringContaining(word)));
  for (const caveat of document.caveats) expect(flat).toContain(caveat);
  expect(
    Math.max(
      ...text
        .split("\n")
        // Commands are not wrapped.
        .filter((line) => !line.includes(temporary.folder))
        .map((line) => line.length),
    ),
  ).toBeLessThanOrEqual(100);
  expect(messages.codes(text).includes("radiosTied")).toBe(document.take.length > 1);
  expect(text).toContain(`: resonance report ${join(temporary.folder, "any")}`);
  expect(excluded).toEqual([]);
  // In the same folder, which holds the results of this board already.
  const own = await compare("any", "esp32");
  expect(own.document.radios.every(({ board }) => board === "esp32")).toBe(true);
  expect(own.document.leftOut.map(({ name }) => name)).toEqual(excluded);
  expect(excluded).toContain("LoRaWAN");
}, 240_000);

it("does not reject a radio because a threshold tuned on the first half fails on the second", async () => {
  // Twenty alarms: ten large steps that any threshold detects, then ten that barely cross the limit.
  const rows = Array.from({ length: 400 }, (_, i) => {
    const value = (i < 200 ? [80, 80, 80] : [59, 61])[(i % 20) - 10] ?? [40, 41, 44][i % 3];
    return `${new Date(Date.UTC(2026, 2, 1) + i * 30_000).toISOString()},${value}`;
  });
  const file = temporary.write("creeping.csv", ["timestamp,value", ...rows].join("\n"));
  const log = { ...drafted(60), sensor: { kind: "csv", file } };
  const options = { deployment: { board: "esp32" }, mayMiss: 0.01, code: "1", timeS: 1000 };
  const found = await inFolder(rankRadios, log, { ...options, folder: join(temporary.folder, "creeping") });
  const { radios, headline } = comparisonJson(found);
  expect(radios.map(({ name, doesWork }) => [name, doesWork])).toEqual([
    ["ESP-NOW", true],
    ["Wi-Fi", true],
  ]);
  expect(radios[0]!.changesAbove).toBe(1);
  expect(headline).not.toContain("missed");
  const text = answerText(comparisonAnswer(found, "resonance"));
  expect(messages.find(text, "someAlarmsSimulated")).toEqual({ count: "20" });
  expect(text).toMatch(/^ +The choice of radio also holds/m);
  expect(text).toMatch(new RegExp(`^ +${found.trials[0]!.summary.named.name}: [A-Z]`, "m"));
}, 240_000);
