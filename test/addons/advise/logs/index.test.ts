/** `advise()`, the library form of `resonance advise`: it recommends a protocol for a sensor log. `called` runs the command line. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { advise, QuestionError } from "../../../../src/index.ts";
import { called } from "../../../cli/call.ts";
import { type Temporary, temporaryFolder } from "../../../cli/temporary.ts";
import { sweepHere } from "../../../support/threads-here.ts";

sweepHere();
let temporary: Temporary;
let log: string;
beforeAll(() => {
  temporary = temporaryFolder();
  log = temporary.write("readings.csv", LOG);
});
afterAll(() => temporary.remove());

const pathOf = (name: string) => join(temporary.folder, name);

/** An hour of readings, one a minute, with two failures. */
const LOG = [
  "time,temperature",
  ...Array.from({ length: 60 }, (_, i) => {
    const value = 50 + ((i * 7) % 10) / 10 + (i % 30 > 24 ? 15 : 0);
    return `2026-03-01 10:${String(i).padStart(2, "0")},${value.toFixed(1)}`;
  }),
].join("\n");
/** `sockets` states whether relays have mains power. */
const OPTIONS = { alarm: ">60 °C", nodes: 3, sockets: "yes" } as const;

describe("the advise() API", () => {
  it("resumes after an abort, and returns the same JSON as the command", async () => {
    const controller = new AbortController();
    const out = pathOf("advice");
    const notes = [];
    const stages = new Set();
    const aborted = advise(log, { ...OPTIONS, out, signal: controller.signal, onProgress: () => controller.abort() });
    await expect(aborted).rejects.toThrow("aborted");
    expect(existsSync(join(out, "advice.json"))).toBe(false);
    const advice = await advise(log, {
      ...{ ...OPTIONS, out },
      onNote: (sentence) => notes.push(sentence),
      onProgress: ({ stage }) => stages.add(stage),
    });
    expect(advice.conclusion?.groups[0].protocols.length).toBeGreaterThan(0);
    expect(notes.join("\n")).toMatch(/readings\.csv[\s\S]*Preliminary: /);
    // The stages of the preliminary result and of the final comparison.
    expect([...stages]).toEqual(expect.arrayContaining(["look", "judge"]));
    expect(readFileSync(join(out, "report.html"), "utf8")).toContain("MQTT");
    const args = ["--alarm", OPTIONS.alarm, "--nodes", "3", "--sockets", "yes", "--out", out, "--json"];
    const { stdout } = await called("advise", log, ...args);
    expect(JSON.parse(JSON.stringify(advice))).toEqual(JSON.parse(stdout));
  }, 240_000);

  it("compares all radios that a board has", async () => {
    const { radios, take: recommended, leftOut } = await advise(log, { ...OPTIONS, radio: "any", board: "esp32" });
    expect(radios.map(({ name }) => name)).toEqual(expect.arrayContaining(["ESP-NOW", "Wi-Fi", ...recommended]));
    expect(leftOut.map(({ name }) => name)).toContain("LoRaWAN");
    expect(radios.every(({ scenario }) => scenario === null)).toBe(true);
  }, 240_000);

  it.each([
    [{ alarm: "hot" }, '`alarm` "hot": expected a limit such as'],
    [{ mayMiss: "some" }, '`mayMiss` "some": expected a share'],
    [{ alarm: ">60 °C", area: "9 km x 9 km" }, "`area`: found "],
    [{ alarm: ">60 °F", unit: "°C" }, "°F"],
    [{ timestamp: "when" }, "when"],
  ])("throws a QuestionError for %j", async (options, expected) => {
    const error = await advise(log, { ...options, out: pathOf("none") }).catch((error) => error);
    expect(error).toBeInstanceOf(QuestionError);
    expect(error.message).toContain(expected);
  });

  it.each([
    ["places.csv", "name,latitude,longitude\na,52.5,13.4\nb,52.6,13.4\n", "it is a list of positions"],
    ["notes.csv", "no,table\nat,all\n", "notes.csv"],
  ])("throws a QuestionError for %s, which is not a log", async (name, text, expected) => {
    const error = await advise(temporary.write(name, text)).catch((error) => error);
    expect(error).toBeInstanceOf(QuestionError);
    expect(error.message).toContain(expected);
  });
});
