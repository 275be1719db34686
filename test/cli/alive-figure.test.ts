/** The figure of living and served nodes, from the folders of a run and a sweep with a followed life. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
temporary.write(
  "line.yaml",
  `title: Line
duration: 30 min
lifetime: followed
nodes: { count: 4, placement: { kind: line, spacing: 43 m, gateway: end } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s } }
channel: { pathLoss: { kind: log-distance, exponent: 3, shadowing: 0 dB } }
battery: { capacity: 5 mAh }
traffic: { kind: periodic, every: 60 s, size: 50 B }
protocols: { send-all: }
`,
);
afterAll(() => temporary.remove());
const called = (...words: readonly string[]) => calledIn(temporary.folder, ...words);

it.each([
  ["run", []],
  ["sweep", ["--seeds", "2"]],
])("the page of a %s draws it, and report exports it", async (command, flags) => {
  const folder = `./${command}`;
  expect(await called(command, "./line.yaml", "--workers", "1", "--out", folder, ...flags)).toMatchObject({ code: 0 });
  const path = (file: string) => join(temporary.folder, command, file);
  expect(readFileSync(path("report.html"), "utf8")).toContain('id="paper-alive"');
  const report = (format: string) =>
    called("report", folder, "--metric", "alive nodes", "--by", "time", "--format", format);
  await report("pdf");
  expect(["charts/alive.svg", "figures/alive-by-time.pdf"].filter((file) => !existsSync(path(file)))).toEqual([]);
  const rows = (await report("csv")).stdout.split("\n").map((row) => row.split(","));
  const shares = rows.filter(([, , metric]) => metric === "alive").map((row) => Number(row[3]));
  expect([shares[0], shares[1], shares.at(-1)]).toEqual([1, command === "run" ? 0.75 : 0.875, 0]);
});
