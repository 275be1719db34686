/**
 * `advise --radio any` simulates a log over each link technology and ranks them by lifetime; `take` lists the recommended ones.
 * A question holds the scenario (`world`), protocols and settings (`choices`) to try. `inFolder` runs a ranking with stored results.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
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
import { inFolder } from "../in-folder.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** The allowed share of missed alarms. */
const MAY_MISS = 0.01;

/** A two-node scenario for half an hour of readings with one alarm. */
function drafted({ everyS }: { everyS: number }) {
  const rows = Array.from({ length: 1800 / everyS }, (_, i) => {
    const time = new Date(Date.UTC(2026, 2, 1, 10) + i * everyS * 1000).toISOString().slice(0, 19).replace("T", " ");
    return `${time},${(i % 2 === 0 ? 40 : 50) + (i * everyS > 1200 ? 20 : 0)}`;
  });
  const file = join(temporary.folder, `every-${everyS}.csv`);
  writeFileSync(file, ["timestamp,value", ...rows].join("\n"));
  return {
    title: "half an hour",
    nodes: { count: 2, board: "nrf52840", mains: "relays", placement: { kind: "grid", spacing: "25 m" } },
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
    const board = boardCatalogue[technology.board as keyof typeof boardCatalogue];
    expect(Object.keys(board.radios)).toContain(technology.radio);
    const { protocols, power, world } = buildQuestion(
      drafted({ everyS: 60 }),
      { technologies: [technology] },
      REQUEST.file,
      MAY_MISS,
    );
    expect(Object.keys(protocols)).not.toEqual([]);
    expect(power.radio.labels).not.toContain("");
    const rangeM = reachM(world, REQUEST);
    expect(rangeM).toBeGreaterThan(25);
    const behindWalls = { ...world, channel: { pathLoss: { kind: "log-distance", exponent: 4 } } };
    // For the same link budget, the logarithm of the range is inversely proportional to the path-loss exponent.
    expect(Math.log(reachM(behindWalls, REQUEST)) / Math.log(rangeM)).toBeCloseTo(3 / 4, 1);
  },
);

it("parses the names of radios and link technologies", () => {
  expect(parseRadio("Wi-Fi")?.map(({ name }) => name)).toEqual(["Wi-Fi", "ESP-NOW"]);
  expect(parseRadio("espnow")?.map(({ name }) => name)).toEqual(["ESP-NOW"]);
  expect(parseRadio("lora")).toEqual(parseRadio("LoRaWAN"));
  expect(parseRadio("pigeons")).toBeUndefined();
});

it("detects infeasible loads before simulating", () => {
  const loraQuestion = ({ everyS, spacing = "25 m" }) => {
    const scenario = drafted({ everyS });
    const nodes = { ...scenario.nodes, placement: { kind: "grid", spacing } };
    return buildQuestion({ ...scenario, nodes }, { technologies: parseRadio("lora")! }, REQUEST.file, MAY_MISS);
  };
  const batchOptions = ({ choices }) => choices.find(({ path }) => path === "protocols.mqtt.batch")?.values;
  expect(batchOptions(loraQuestion({ everyS: 60 }))).toHaveLength(2);
  // One message per second exceeds the duty-cycle limit, so readings have to be batched.
  expect(batchOptions(loraQuestion({ everyS: 1 }))).toEqual(["1 h"]);
  expect(() => loraQuestion({ everyS: 60, spacing: "100 km" })).toThrow(ScenarioError);
});

describe("a comparison of all radios", () => {
  const folder = join(temporary.folder, "any");
  const namesOf = (radios) => radios.map(({ name }) => name);

  /** Returns the JSON output, the terminal output, and the radios that were reported as excluded. */
  async function compare(deployment: { board?: string }) {
    const excluded: string[] = [];
    const onLeftOut = (leftOut) => excluded.push(...leftOut.map(({ technology }) => technology.name));
    const options = { deployment, mayMiss: MAY_MISS, code: "1", timeS: 1000, folder, onLeftOut };
    const ranking = await inFolder(rankRadios, drafted({ everyS: 60 }), options);
    const text = answerText(comparisonAnswer(ranking, "resonance"));
    return { json: comparisonJson(ranking), text, unwrapped: text.replace(/\s+/g, " "), excluded };
  }

  let all: Awaited<ReturnType<typeof compare>>;
  beforeAll(async () => {
    all = await compare({});
  }, 240_000);

  it("excludes none if no board is given", () => {
    expect(namesOf(all.json.radios).toSorted()).toEqual(namesOf(RADIO_OPTIONS).toSorted());
    expect(all.excluded).toEqual([]);
  });

  it("sorts by lifetime, recommends the first, and reports a tie", () => {
    const { radios, take } = all.json;
    const lifetimes = radios.map(({ lifeYears }) => lifeYears.typical);
    expect(lifetimes).toEqual(lifetimes.toSorted((a, b) => b - a));
    expect(take[0]).toBe(radios[0]!.name);
    expect(all.unwrapped).toContain(`: take ${take.join(" or ")}`);
    expect(all.unwrapped.includes("the noise")).toBe(take.length > 1);
  });

  it("lists the prices of node and gateway, with their sources", () => {
    expect(all.text).toMatch(/^ESP-NOW +Espressif ESP32 +11 EUR +another such board +11 EUR$/m);
    expect(all.text).toMatch(/^Wi-Fi +Espressif ESP32 +11 EUR +a Wi-Fi router +not known$/m);
    for (const { prices } of all.json.radios)
      expect(all.unwrapped).toContain(`(${prices.board!.source}, ${prices.board!.year})`);
  });

  it("prints its caveats and the command for the report", () => {
    expect(all.json.caveats).toEqual(["Li-ion", "DevKitC", "boots"].map((word) => expect.stringContaining(word)));
    for (const caveat of all.json.caveats) expect(all.unwrapped).toContain(caveat);
    expect(all.text).toContain(`: resonance report ${folder}`);
  });

  it("wraps all lines but commands at 100 characters", () => {
    const prose = all.text.split("\n").filter((line) => !line.includes(temporary.folder));
    expect(prose.filter((line) => line.length > 100)).toEqual([]);
  });

  it("excludes the radios that a given board lacks", async () => {
    const { json, excluded } = await compare({ board: "esp32" });
    for (const { board } of json.radios) expect(board).toBe("esp32");
    expect(namesOf(json.leftOut)).toEqual(excluded);
    expect(excluded).toContain("LoRaWAN");
  }, 240_000);
});

it("does not reject a radio because a threshold tuned on the first half fails on the second", async () => {
  // Twenty alarms: ten large steps that any threshold detects, then ten that barely cross the limit.
  const rows = Array.from({ length: 400 }, (_, i) => {
    const value = (i < 200 ? [80, 80, 80] : [59, 61])[(i % 20) - 10] ?? [40, 41, 44][i % 3];
    return `${new Date(Date.UTC(2026, 2, 1) + i * 30_000).toISOString()},${value}`;
  });
  const file = temporary.write("creeping.csv", ["timestamp,value", ...rows].join("\n"));
  const log = { ...drafted({ everyS: 60 }), sensor: { kind: "csv", file } };
  const options = { deployment: { board: "esp32" }, mayMiss: MAY_MISS, code: "1", timeS: 1000 };
  const found = await inFolder(rankRadios, log, { ...options, folder: join(temporary.folder, "creeping") });
  const { radios, headline } = comparisonJson(found);
  // `doesWork`: the radio meets the reliability target.
  expect(radios).toMatchObject([
    { name: "ESP-NOW", doesWork: true },
    { name: "Wi-Fi", doesWork: true },
  ]);
  expect(radios[0]!.changesAbove).toBe(1);
  expect(headline).not.toContain("missed");
  const text = answerText(comparisonAnswer(found, "resonance"));
  expect(text).toMatch(/\b20\s+alarms/);
  expect(text).toMatch(/^ +.*radio.* holds/m);
  expect(text).toContain(`\n  ${found.trials[0]!.summary.named.name}: A reading`);
}, 240_000);
