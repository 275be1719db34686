/** The parsers under fuzzing, with the project's own example files as the seed corpus. */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { zipSync } from "fflate";
import { SettingError } from "../../models/base/setting-error.ts";
import { neighbourTable } from "../../models/data/site/neighbour-table.ts";
import { parsePositions } from "../../models/data/site/position-table.ts";
import { toLogText } from "../../models/data/table/sample.ts";
import { TIME_FORMS, timeReader } from "../../models/data/table/time-format.ts";
import { detectTextLog } from "../../src/input/log/detect-text-log.ts";
import { parseMesh } from "../../src/input/mesh/parse-mesh.ts";
import { packedKind } from "../../src/input/packed/signatures.ts";
import { lines, READINGS, understood } from "../input/log/support.ts";
import { EXAMPLES } from "../input/mesh/examples.ts";
import { archive, gzip, textIn, workbookFiles } from "../input/packed/support.ts";
import type { Target, Targets } from "./mutate.ts";

const sample = (name: string) =>
  readFileSync(new URL(`../../scenarios/data/${name}.csv`, import.meta.url), "utf8")
    .split("\n", 30)
    .join("\n");

const LOG = `time,temp\n${lines((r) => `${r.iso}Z,${r.value}`)}`;
const LOGS = [
  LOG,
  sample("machine-temperature-sample"),
  sample("pump-vibration-sample"),
  `Datum;Uhrzeit;T [°C]\n${lines((r) => `14.03.2026;${r.clock};${r.comma}`)}`,
  `#,"Date Time, GMT-01:00",T\n${lines((r) => `${r.i + 1},"Mar 14, 2026 ${r.pm}",${r.value}℃`)}`,
  `Year Month Day Hour Minute Temp\n${lines((r) => `2026 3 14 ${r.date.getUTCHours()} ${r.date.getUTCMinutes()} ${r.value}`)}`,
  `Logger 7\n\nTime (s)\tnode\tvalue\n${lines((r) => `${r.i * 5}\tn${r.i % 2}\t${r.value}`)}`,
  `time (Europe/Berlin),temp\n${lines((r) => `${r.iso},${r.value}`)}`,
  lines((r) => JSON.stringify({ time: r.date.getTime(), device: { id: "a" }, data: { temperature: r.value } })),
  JSON.stringify({ rows: READINGS.map((r) => ({ time: r.iso, value: r.value })) }),
  lines((r) => `Mar 14 ${r.clock} pump${r.i % 2} kernel: valve ${r.other} is stuck`),
];
const DATES = [
  ...["2026-03-14T13:00:00.250+01:00", "14.03.2026 13:00", "3/14/2026, 1:00:00 PM", "Sat Mar 14 13:00:00 UTC 2026"],
  ...["14/Mar/2026:13:00:00 +0000", "20260314130000", "1773493200.5", "1773493200000000000", "1 day, 2:00:30", "74:05"],
];
const POSITIONS = [
  "node,lat,lon,height\na,52.1,13.2,4\nb,52.2,13.3,9\n",
  "name;x (m);y (m)\na;0;0\nb;10,5;3\n",
  '{"type":"FeatureCollection","features":[{"type":"Feature","properties":{"name":"a"},"geometry":{"type":"Point","coordinates":[13.2,52.1]}}]}',
];

const ROWS = READINGS.slice(0, 3).map((r) => [r.date, r.value]);
const BOOK = workbookFiles({ Notes: [["Logger 7"]], Log: [["time", "temp"], ...ROWS] });
const SHARED = {
  "xl/sharedStrings.xml": "<sst><si><r><t>a</t></r><rPh><t>b</t></rPh></si></sst>",
  "xl/worksheets/sheet0.xml": '<worksheet><row><c t="s"><v>0</v></c><c t="b"><v>1</v></c></row></worksheet>',
};

const textTarget = (examples: readonly string[], parse: (text: string) => unknown): Target => ({
  examples,
  parse: (bytes) => parse(bytes.toString()),
  typedError: SettingError,
});

const meshes = Object.values(EXAMPLES).map(({ text }) => text);
const isXml = (text: string) => text.startsWith("<");

const ADDON_TARGETS = new URL("../addons/language-models/fuzz-targets.ts", import.meta.url);
const addonTargets: Targets = existsSync(ADDON_TARGETS) ? (await import(ADDON_TARGETS.href)).TARGETS : {};

export const TARGETS: Targets = {
  logs: textTarget(LOGS, (text) => detectTextLog(toLogText(text), "my.csv") ?? understood(text)),
  dates: textTarget(DATES, (text) => {
    for (const time of TIME_FORMS) {
      const us = timeReader({ time, decimal: "point", order: "oldest-first" })(text);
      assert(Number.isNaN(us) || Number.isFinite(us), `${time} gives ${us}`);
    }
  }),
  positions: textTarget(POSITIONS, (text) => parsePositions(text, "my.csv")),
  links: textTarget([sample("town-links")], (text) => neighbourTable(text, "my.csv")),
  xml: textTarget(meshes.filter(isXml), parseMesh),
  meshes: textTarget(
    meshes.filter((text) => !isXml(text)),
    parseMesh,
  ),
  zip: {
    examples: [0, 6].map((level) =>
      zipSync({ "a.csv": Buffer.from(LOG) }, { level: level as 0 | 6, mtime: "2026-03-14T13:00" }),
    ),
    async parse(bytes) {
      if (packedKind(bytes) !== undefined) assert.equal(await textIn(bytes), LOG);
    },
    typedError: SettingError,
  },
  gzip: { examples: [gzip(Buffer.from(LOG), { mtime: 0 })], parse: (bytes) => textIn(bytes), typedError: SettingError },
  // The parts are mutated before they are packed, or the checksums would stop every case.
  workbooks: textTarget([Object.values({ ...BOOK, ...SHARED }).join("\f")], (text) => {
    const parts = text.split("\f");
    return textIn(
      archive(Object.fromEntries(Object.keys({ ...BOOK, ...SHARED }).map((path, at) => [path, parts[at] ?? ""]))),
    );
  }),
  ...addonTargets,
};
