/** What a sweep leaves in a folder that an earlier one used. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import { sweep } from "../../../src/features/sweep/index.ts";
import { writeManaged } from "../../../src/platform/node/output/managed-files.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = `title: "off"
duration: 30 min
nodes: { count: 2 }
topology: { kind: line, link: { loss: 1e-7 } }
radio: ieee802154
routing: known
battery: cr2032
traffic: { kind: periodic, every: 2 min, size: 20 B }
protocols: [send-all]
verdict: { by: lifetime, require: [pdr >= 95 %] }
repeat: { seeds: 2 }
`;
const plain = temporary.write(
  "plain.yaml",
  SITE.replace("radio: ieee802154", "radio: { listening: lpl, kind: ieee802154 }"),
);
const tuned = temporary.write("site.yaml", `${SITE}tune: { seeds: 2, budget: 8 }\n`);
const out = join(temporary.folder, "out");
const FILES = ["report.html", "figures/answer.svg", "charts/search.svg", "tuned.yaml"];
const present = () => FILES.filter((path) => existsSync(join(out, path)));
const exportFigure = () => writeManaged(out, { "figures/answer.svg": "<svg/>" });

it("keeps outputs only while they are current", async () => {
  await sweep(tuned, { out, workers: 1 });
  const text = readFileSync(join(out, "tuned.yaml"), "utf8");
  expect(parse(text, { version: "1.1" })).toEqual(parse(text));
  expect(text).toContain("1.0e-7");
  exportFigure();
  await sweep(tuned, { out, workers: 1 });
  expect(present()).toEqual(FILES);

  await sweep(plain, { out, workers: 1 });
  expect(present()).toEqual(["report.html"]);
  exportFigure();
  await sweep(plain, { out, workers: 1, seeds: 1 });
  expect(present()).toEqual(["report.html"]);
});

it.each([
  ["sweep", plain],
  ["search", tuned],
])("an interrupted %s of another scenario leaves none", async (_, file) => {
  writeManaged(out, Object.fromEntries(FILES.map((path) => [path, "earlier"])));
  const stop = new AbortController();
  const options = { out, workers: 1, set: ["nodes.count=3"], signal: stop.signal, onProgress: () => stop.abort() };
  await expect(sweep(file, options)).rejects.toThrow();
  expect(present()).toEqual([]);
});
