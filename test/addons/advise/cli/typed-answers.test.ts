/** What a user types about a log means what it says. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import { openLogQuestion, parseAdviceInput, readLog } from "../../../../src/addons/advise/page-api.ts";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { logOf, wave } from "../../../support/reading-logs.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const levels = wave(200, 60).map(Math.round).with(40, 80).with(90, 80).with(140, 85).with(170, 45);

it.each([
  [">=80", 3],
  ["≥80", 3],
  [">80", 1],
  [">=79", 3],
  ["<=45", 1],
  ["<=45 or >80", 2],
  ["<45 or >=80", 3],
])("counts --alarm %s as %d alarms, in init and advise alike", async (alarm, alarms) => {
  const log = temporary.write("levels.csv", logOf(levels));
  const file = join(temporary.folder, "levels.yaml");
  await called("init", log, "--alarm", alarm, "--out", file);
  const { stdout } = await called("run", file, "--set", "nodes.count=1", "--only", "mqtt,resonance-tree", "--json");
  for (const { metrics } of Object.values(JSON.parse(stdout).protocols))
    expect([metrics.events, metrics.missedEvents]).toEqual([alarms, 0]);
  const draft = readLog({ path: log, text: logOf(levels), hints: {}, folder: "/" }, () => {});
  const { deployment } = openLogQuestion(draft, parseAdviceInput({ alarm }), () => {});
  expect(deployment.alarm).toEqual(parse(readFileSync(file, "utf8")).audience.alarm);
});

it("prints answers and commands that work with a leading dash in a value", async () => {
  const log = temporary.write(
    "dash.csv",
    logOf(
      wave(40, 5).map((value, i) => `${value},${value + 1},${"ab"[i % 2]}`),
      "time,-dT,T,room",
    ),
  );
  const [answer] = /--value\S*dT/.exec((await called("init", log)).stderr);
  const { stderr } = await called("init", log, answer);
  const words = /init \S+ (.*)$/m.exec(stderr)[1].replace("COLUMN", "room").split(" ");
  expect((await called("init", log, ...words)).code).toBe(0);
});

it("asks a written scenario for the unit of bare times", async () => {
  temporary.write(
    "bare.csv",
    `t;value\n${wave(31, 5)
      .map((value, i) => `${i * 60_000};${value}\n`)
      .join("")}`,
  );
  const validate = (line) =>
    called(
      "validate",
      temporary.write(
        "bare.yaml",
        `nodes: { count: 1 }\ntopology: complete\nprotocols: [mqtt]\nsensor:\n  kind: csv\n  file: bare.csv\n  ${line}\n`,
      ),
    );
  const { code, stderr } = await validate("timestamp: t");
  expect([code, stderr]).toEqual([2, expect.stringContaining("t (ms)")]);
  expect((await validate('timestamp: "t (ms)"')).stdout).toContain("over 30 min");
});
