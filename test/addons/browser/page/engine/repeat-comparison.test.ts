/** The file and the command that a page offers for a comparison, against the comparison's own table. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parse } from "yaml";
import { createAnswer } from "../../../../../reports/answer/answer.ts";
import { answerMarkdown } from "../../../../../reports/answer/markdown.ts";
import { listAdjustableSettings } from "../../../../../src/addons/browser/page/engine/adjustable-settings.ts";
import { handleComparisonRequest } from "../../../../../src/addons/browser/page/engine/run-comparison.ts";
import { called } from "../../../../cli/call.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { sweepHere } from "../../../../support/threads-here.ts";
import { readMarkdownTable, runOfferedCommand, wordsOf } from "../offered-command.ts";

sweepHere();

const SITE = `# a comment
title: Three nodes
duration: 20 min
nodes: { count: 3 }
topology: { kind: line }
sensor: { kind: episodes, every: 20 s, episode: { every: 10 min, lasts: 1 min, magnitude: [15, 30] } }
audience: { alarm: { outside: [40, 60] } }
protocols: { send-all: {}, deadband: { delta: 2 } }
`;
const temporary = temporaryFolder();
afterAll(temporary.remove);

async function compare(scenario: string, set: readonly string[], seed?: string) {
  const answers = [];
  const baseline = { name: "my site.yaml", scenario, seed };
  const request = { id: 1, kind: "judge", asked: { ...baseline, set }, baseline, worlds: 2 } as const;
  await handleComparisonRequest(request, (answer) => answers.push(answer));
  expect(answers.at(-1)).toEqual({ id: 1, kind: "done" });
  return answers.findLast(({ kind }) => kind === "judged");
}

test.each([
  ["a change that adds the column of missed alarms", SITE, ["protocols.deadband.delta=22"]],
  ["a text that a shell would run, and another seed", SITE, ["title=a ';ls'", "nodes.count=2"], "it's 1"],
  [
    "a change of a swept setting",
    `${SITE}sweep: { protocols.deadband.delta: [1, 3], nodes.count: [2, 4] }`,
    ["protocols.deadband.delta=5"],
  ],
])("the saved file and its command repeat the table after %s", async (_, scenario, set, seed) => {
  const update = await compare(scenario, set, seed);
  expect(update.scenario).toContain("# a comment");
  expect(Object.keys(parse(update.scenario))).toEqual(expect.arrayContaining(Object.keys(parse(scenario))));
  temporary.write("my site.yaml", update.scenario);
  const table = await runOfferedCommand(update.command, temporary.folder);
  expect(readMarkdownTable(answerMarkdown(createAnswer({ tables: [update.table] })))).toEqual(table);
  // The scenario without the change does not.
  temporary.write("my site.yaml", scenario);
  expect(await runOfferedCommand(update.command, temporary.folder)).not.toEqual(table);
});

test("the command names the column that the page adds", async () => {
  expect((await compare(SITE, ["protocols.deadband.delta=22"])).command).toContain("show=");
  const shown = await compare(`${SITE}show: [missed alarms]`, ["protocols.deadband.delta=22"]);
  expect(shown.command.match(/missedAlarms/g)).toHaveLength(1);
  expect((await compare(SITE, [])).command).not.toContain("--set");
});

const COMPARED = `duration: 40 min
warmup: 10 min
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
battery: cr2032
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 1 min, magnitude: [15, 30] } }
audience: { alarm: { outside: [40, 60] } }
compare: { deadband: 6, only: [mqtt, mqtt-sn, resonance] }
protocols: { mqtt-sn: { radio: { listening: sleepy-leaf } } }
expect: [pdr > 1 %]
`;

test("a comparison has the terminal's sentences, its sampling interval, and a meaning for each column", async () => {
  const { sentences, meanings, site, table, scenario, command } = await compare(COMPARED, []);
  const [verb, name, ...flags] = wordsOf(command);
  const { stdout } = await called(
    verb,
    temporary.write(name, scenario),
    ...flags,
    "--out",
    join(temporary.folder, "out"),
  );
  const oneLine = (text: string) => text.replace(/\s+/g, " ").trim();
  expect(oneLine(sentences.join(" "))).toBe(oneLine(stdout.split("\n\n").at(-1).split("Report:")[0]));
  expect(sentences.join()).toContain("Resonance (filter)");
  expect(site).toContain("every 30 s");
  const explained = meanings.map((line) => line.split(":")[0]);
  expect(explained).toEqual(["filter", ...table.columns.map(({ title }) => title), "lpl", "sleepy-leaf"]);
});

test("a warning about some seeds quotes no option of the command line", async () => {
  const lossy = `${SITE.replace("count: 3", "count: 2")}faults: [{ kind: down, who: all, pick: 1, every: 30 min, for: 1 h }]\n`;
  const { warnings } = await compare(lossy, []);
  expect(warnings.join()).toMatch(/ runs \(such as seed /);
  expect(warnings.join()).not.toContain("--cell");
});

test("the panel learns which sections a page does not run", () => {
  expect(listAdjustableSettings({ scenario: SITE }).omitted).toEqual([]);
  expect(listAdjustableSettings({ scenario: `${SITE}sweep: { nodes.count: [2, 4] }` }).omitted).toEqual(["sweep"]);
});
