/** What the draft for a log of messages compares, and what its results say about the log. The texts are model-written. */
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

let drafts = 0;
const json = async (...words: string[]) => JSON.parse((await called(...words, "--json")).stdout);

/** Drafts a burst of these rows, ten times over and 1 ms apart, which gets the site without a radio. */
async function draft(rows: readonly string[], head: readonly string[] = [], answers: readonly string[] = []) {
  const lines = Array(10)
    .fill(rows)
    .flat()
    .map((row, at) => `2026-03-02 08:00:00.${100 + at}${row}`);
  const log = temporary.write(`${drafts++}.log`, [...head, ...lines].join("\n"));
  const { scenario } = await json("init", log, "--event", "severity=error", "--out", `${log}.yaml`, ...answers);
  return { file: `${log}.yaml`, scenario: parse(scenario) };
}

const LINES = [
  " INFO Job a17 is done",
  " INFO Job x942b is done",
  " ERROR The belt of the dryer is torn",
  " INFO Door shut",
];
const readingsOf = async (file: string) =>
  (await json("run", file)).diagnostics.filter(({ code }) => code === "log-reading");

it.each([
  [" [ERRO] Motor parado", [{ values: { count: 10, total: 50 } }]],
  [" INFO Motor has stopped", []],
])("warns of messages without a level, given%s", async (line, warnings) => {
  const readings = await readingsOf((await draft([...LINES, line])).file);
  expect(readings.filter(({ level }) => level === "warning")).toMatchObject(warnings);
});

it("names the other values and the unread columns on the first screen", async () => {
  const rows = [
    ",info,Pump has started,no",
    ",error,Belt is torn,no",
    ",grave,Hall is on fire,yes",
    ",info,Door is shut,no",
  ];
  const { file } = await draft(rows, ["time,severity,wording,paged"], ["--value", "wording", "--node", "none"]);
  expect(await readingsOf(file)).toMatchObject([{ values: { alarmRows: 10, rows: 40, unreadColumns: ["paged"] } }]);
  expect((await called("run", file, "--out", `${file}.out`)).stdout).toMatch(/"wording".*"grave"\s\(10\).*"paged"/s);
});

it("gives Resonance the mask of MQTT, and measures the encoder's energy", async () => {
  const { protocols } = await json("run", (await draft(LINES)).file, "--set", "protocols.resonance.threshold=0.001");
  const updates = ["mqtt-deadband", "mqtt-masked", "resonance"].map((name) => protocols[name].metrics.updates);
  expect(updates).toEqual([40, 30, 30]);
  expect(protocols.resonance.metrics.energyByStateJ.cpu).toBeGreaterThan(0);
});

it("also sweeps without the mask only if that hides alarms", async () => {
  const coded = await draft([...LINES, " ERROR Fault E218", " ERROR Fault X975"]);
  expect(coded.scenario.sweep["encoder.codes"]).toEqual([false, true]);
  expect((await draft(LINES)).scenario.sweep["encoder.codes"]).toBeUndefined();
});

it("has no late alarms within the grace, however dense the log is", async () => {
  const { file } = await draft([...LINES, ...Array(20).fill(LINES[2])]);
  const countLate = async (grace: string) => {
    const { stdout } = await called(
      "explain",
      file,
      "--protocol",
      "resonance",
      "--set",
      `audience.grace=${grace}`,
      "--json",
    );
    return Number(/"late": ?(\d+)/.exec(stdout)[1]);
  };
  expect(await countLate("1 min")).toBe(0);
  expect(await countLate("1 ms")).toBeGreaterThan(0);
});

it("drafts a threshold that tells long alarms apart by one word", async () => {
  const alarm = " ERROR The supervisor of the packaging line could not reach the frequency converter behind the";
  const { file } = await draft([...LINES, `${alarm} oven`, `${alarm} mill`]);
  const countMissed = async (...flags: string[]) =>
    (await json("run", file, "--only", "resonance", ...flags)).protocols.resonance.metrics.missedEvents;
  expect(await countMissed()).toBe(0);
  expect(await countMissed("--set", "protocols.resonance.threshold=0.1")).toBe(10);
});

it("offers the alarms' names beside a reading, and then their state", async () => {
  const rows = Array.from(
    { length: 9 },
    (_, at) => `2026-03-02 08:0${at}:00,NIVEL_${at < 6 ? "ALTO" : "BAJO"},${at % 3 ? "SUBE" : "BAJA"},1${at}.5`,
  );
  const log = temporary.write("tank.csv", ["time,TipoAlarma,Fase,Valor", ...rows].join("\n"));
  const offered = async (flag: string, ...flags: string[]) =>
    (await json("inspect", log, ...flags)).undecided.find((one) => one.flag === flag).choices.map(({ name }) => name);
  expect(await offered("--value")).toContain("TipoAlarma");
  expect(await offered("--event", "--value", "TipoAlarma")).toContain("Fase");
});
