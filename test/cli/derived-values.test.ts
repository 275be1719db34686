/** What the commands show and store of the derived values, and the folder of a sweep without --out. */
import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { resonance } from "./launch.ts";
import { SCENARIO, temporaryFolder } from "./temporary.ts";

sweepHere();

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const call = (...words: readonly string[]) => calledIn(temporary.folder, ...words);
const jsonOf = async (...words: readonly string[]) => JSON.parse((await call(...words, "--json")).stdout);
const read = (path: string) => readFileSync(join(temporary.folder, path), "utf8");

temporary.write(
  "site.yaml",
  `duration: 1 h
nodes: { count: 4 }
topology: { kind: line, gateway: first }
sensor: { kind: vibration, every: 1 min, baseline: 50 Hz }
protocols: { mqtt-deadband: { delta: 6 Hz }, resonance: { threshold: 6 Hz, route: flood } }
`,
);

describe("the derived values", () => {
  it("are the same in validate, in a run, and written out in its resolved.yaml", async () => {
    const { derived } = await jsonOf("run", "./site.yaml", "--out", "./plain");
    expect((await jsonOf("validate", "./site.yaml")).derived).toEqual(derived);
    expect(Object.fromEntries(derived.map(({ path, values }) => [path, values[0]]))).toMatchObject({
      warmup: "30 min",
      "protocols.resonance.ttl": 5,
    });
    expect(parse(read("plain/resolved.yaml"))).toMatchObject({
      resolved: true,
      warmup: "30 min",
      audience: { grace: "1 min" },
      protocols: { resonance: { ttl: 5, vector: "binary" } },
    });
    const texts = [(await call("validate", "./site.yaml")).stdout, (await call("run", "./site.yaml", "--full")).stdout];
    for (const text of [...texts, read("plain/report.html")])
      for (const { path } of derived) expect(text).toContain(`${path}: `);
  });

  it("stay in a fork whose changes would derive others", async () => {
    expect((await call("run", "./site.yaml", "--save-at", "40 min", "--out", "./saved")).code).toBe(0);
    const change = ["--set", "sensor.spike=[50 Hz, 90 Hz]"];
    const derivedWith = async (...words) => (await jsonOf("validate", "./site.yaml", ...words)).derived;
    expect(await derivedWith(...change)).not.toEqual(await derivedWith());
    expect((await call("resume", "./saved", ...change, "--out", "./fork")).code).toBe(0);
    const [before, after] = JSON.parse(read("fork/checkpoint.json")).history.map(({ scenario }) => parse(scenario));
    expect({ ...after, sensor: undefined }).toEqual({ ...before, sensor: undefined });
    expect(after.sensor).not.toEqual(before.sensor);
    expect((await call("replay", "./fork", "--verify")).code).toBe(0);
  });
});

it("run --json has the warnings of the text, also those of the comparison", async () => {
  const coarse = [
    "encoder={ kind: level-hdc, range: [20 Hz, 80 Hz], dimensions: 16 }",
    "protocols.resonance.threshold=0.1",
  ];
  const words = ["run", "./site.yaml", ...coarse.flatMap((change) => ["--set", change])];
  const { diagnostics } = await jsonOf(...words);
  const ofLevel = diagnostics.filter(({ level }) => level === "warning");
  expect(ofLevel.map(({ code }) => code)).toContain("unequal-filters");
  const { stdout, stderr } = await call(...words, "--full");
  expect(`${stdout}${stderr}`.match(/^Warning: /gmu)).toHaveLength(ofLevel.length);
});

it("two scenarios of one name get a default folder each, and return to their own", () => {
  for (const name of ["a", "b"]) {
    mkdirSync(join(temporary.folder, name));
    temporary.write(`${name}/three.yaml`, SCENARIO.replace("Three nodes in a line", `Site ${name}`));
  }
  for (const file of ["a/three.yaml", "b/three.yaml", "./b/three.yaml", "a/three.yaml"])
    expect(resonance(["sweep", file, "--workers", "1"], { cwd: temporary.folder }).code).toBe(0);
  const folders = readdirSync(join(temporary.folder, "out"));
  expect(folders).toEqual(["sweep-three", "sweep-three-2"]);
  expect(folders.map((folder) => parse(read(`out/${folder}/scenario.yaml`)).title)).toEqual(["Site a", "Site b"]);
});
