/** `inspect`, `init` and `sweep` on labelled recordings. `called` runs the command line. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import seedrandom from "seedrandom";
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import { called } from "../../../cli/call.ts";

const root = mkdtempSync(join(tmpdir(), "resonance-recordings-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function write(name, lines) {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), lines.join("\n"));
  return join(root, name);
}
const random = seedrandom("recordings");
const row = (i, amplitude) => `${i / 20},${(amplitude * (random() - 0.5)).toFixed(4)}`;
const CHANNEL = "x: [g] #1";
for (const [state, amplitude] of Object.entries({ calm: 1, rough: 9 }))
  for (const trial of [1, 2, 3])
    write(`set/${state}/${trial}.csv`, [
      `time (s),${CHANNEL}`,
      ...Array.from({ length: 200 }, (_, i) => row(i, amplitude)),
    ]);
const set = join(root, "set");
const json = async (...words) => JSON.parse((await called(...words, "--json")).stdout);

it("lists recordings, groups and states", async () => {
  const { recordings, groups, states } = await json("inspect", set, "--group", "file");
  expect(recordings).toMatchObject(Array(6).fill({ rateHz: 20, durationS: 10 }));
  expect(groups).toHaveLength(6);
  expect(states).toEqual(["calm", "rough"].map((name) => ({ name, training: 18, heldOut: 9 })));
});

it("goes from a folder to a conclusion in two commands, and leaves another model alone", async () => {
  write("study-model.json", ["of other recordings"]);
  const study = join(root, "study.yaml");
  const { sensor, protocols } = parse((await json("init", set, "--group", "file", "--out", study)).scenario);
  expect(sensor.channels).toEqual([CHANNEL]);
  const { conclusion } = await json(
    "sweep",
    study,
    "--set",
    "encoder.steps=60",
    "--seeds",
    "2",
    "--out",
    join(root, "out"),
  );
  const [group] = conclusion.groups;
  expect(group.protocols.map(({ protocol }) => protocol).sort()).toEqual(Object.keys(protocols).sort());
  expect(conclusion.limits[0].value).toBeGreaterThan(0.9);
  expect(group.protocols[0].isEligible).toBe(true);
});

it.each([
  [500, true],
  [1000, false],
])("at %i Hz drafts the sending of samples only if they fit a packet", async (rateHz, fits) => {
  const rows = Array.from(
    { length: 40 * rateHz },
    (_, i) => `${i / rateHz},${random()},${i % 8000 < 4000 ? "on" : "off"}`,
  );
  const { protocols, radio } = parse(
    (await json("init", write(`${rateHz}.csv`, ["time (s),x,state", ...rows]))).scenario,
  );
  expect(["samples" in protocols, radio.queue > 8]).toEqual([fits, fits]);
});

it("still reads one column of a labelled table", async () => {
  const rows = Array.from({ length: 2000 }, (_, i) => `${row(i, 1)},${i % 400 < 200 ? "on" : "off"}`);
  const file = write("one.csv", ["time (s),x,state", ...rows]);
  const kindWith = async (...flags) => parse((await json("init", file, ...flags)).scenario).sensor.kind;
  expect([await kindWith(), await kindWith("--value", "x")]).toEqual(["windows", "csv"]);
  expect(await json("inspect", file, "--value", "x")).toMatchObject({ value: "x", rows: 2000 });
});

it.each([
  ["--alarm", ">3"],
  ["--rate", "fast"],
  ["--rate", "0"],
])("refuses %s %s for a folder", async (flag, value) => {
  expect(await called("init", set, flag, value)).toMatchObject({ code: 2, stderr: expect.stringContaining(flag) });
});
