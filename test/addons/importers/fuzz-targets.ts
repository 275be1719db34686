/** This add-on's parsers for the fuzzer (`test/fuzz`). */

import assert from "node:assert/strict";
import { zipSync } from "fflate";
import { SettingError } from "../../../models/base/setting-error.ts";
import { toLogText } from "../../../models/data/table/sample.ts";
import { TIME_FORMS, timeReader } from "../../../models/data/table/time-format.ts";
import { detectAnyLog } from "../../../src/addons/importers/log/detect-log.ts";
import { summarizeLog } from "../../../src/addons/importers/log/log-summary.ts";
import { parseMesh } from "../../../src/addons/importers/mesh/parse-mesh.ts";
import { packedKind } from "../../../src/input/packed-signatures.ts";
import type { Targets } from "../../../src/tools/fuzz/mutate.ts";
import { sample, textTarget } from "../../fuzz/text-target.ts";
import { lines, questionsOf, READINGS } from "./log/support.ts";
import { EXAMPLES } from "./mesh/examples.ts";
import { archive, gzip, textIn, workbookFiles } from "./packed/support.ts";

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
const ROWS = READINGS.slice(0, 3).map((r) => [r.date, r.value]);
const BOOK = workbookFiles({ Notes: [["Logger 7"]], Log: [["time", "temp"], ...ROWS] });
const SHARED = {
  "xl/sharedStrings.xml": "<sst><si><r><t>a</t></r><rPh><t>b</t></rPh></si></sst>",
  "xl/worksheets/sheet0.xml": '<worksheet><row><c t="s"><v>0</v></c><c t="b"><v>1</v></c></row></worksheet>',
};

const meshes = Object.values(EXAMPLES).map(({ text }) => text);
const isXml = (text: string) => text.startsWith("<");

export const TARGETS: Targets = {
  logs: textTarget(LOGS, (text) => {
    // A log that asks is read with the first choice for each of its columns.
    const roles = questionsOf(text).filter(({ flag }) => flag === "value" || flag === "node");
    const answers = Object.fromEntries(roles.map(({ flag, choices }) => [flag, choices[0].name]));
    const log = detectAnyLog(toLogText(text), "my.csv", { ...answers, metric: null, event: null });
    return "texts" in log ? log : summarizeLog(log);
  }),
  dates: textTarget(DATES, (text) => {
    for (const time of TIME_FORMS) {
      const us = timeReader({ time, decimal: "point", order: "oldest-first" })(text);
      assert(Number.isNaN(us) || Number.isFinite(us), `${time} gives ${us}`);
    }
  }),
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
};
