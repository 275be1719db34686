/** One distance over a node's quantities against a deadband for each, on two choices of columns from a room's log. */
import { readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { valuesBySeed } from "../../../study/estimate.ts";
import type { Study } from "../../../study/study.ts";
import type { StudyDefinition } from "../definition.ts";

const ROOM = "windows/room.csv.gz";
/** The interval of the log's rows, which have no times. Its seven days are replayed without the gaps between them. */
const PERIOD_MS = 30_000;

async function writeRoomLog(scenarioFile: string, dataFolder: string): Promise<object> {
  const [head, ...rows] = String(gunzipSync(await readFile(join(dataFolder, ROOM))))
    .trimEnd()
    .split("\n");
  const timed = rows.map((row, i) => `${new Date(i * PERIOD_MS).toISOString()},${row}`);
  await writeFile(join(dirname(scenarioFile), "room.csv"), [`timestamp,${head}`, ...timed, ""].join("\n"));
  return {};
}

/** A protocol's updates and error at each value of its filter, in ascending order. */
function curveOf({ arms }: Study, protocol: string) {
  return arms
    .filter((arm) => arm.protocol === protocol)
    .map((arm) => {
      const [updates, nrmse] = ["updates", "nrmse"].map((metric) => Number(valuesBySeed(arm, metric)[0]));
      return { filter: Number(arm.filter!.value), updates, nrmse };
    })
    .toSorted((a, b) => a.filter - b.filter);
}

const defineStudy = (name: string, set?: readonly string[]) =>
  ({
    file: "src/tools/findings/scenarios/summed-changes.yaml",
    set,
    recording: { variable: "RESONANCE_DATA", file: ROOM },
    derivation: { folder: `out/findings/inputs/${name}`, design: { periodMs: PERIOD_MS }, write: writeRoomLog },
    measure: (study: Study) => ({ deadbands: curveOf(study, "mqtt-sn"), summed: curveOf(study, "resonance") }),
  }) satisfies StudyDefinition;

const MIXED =
  "[{ name: s1_temp, range: [24.94, 26.38] }, { name: s1_light, range: [0, 165] }, { name: s1_sound, range: [0.06, 3.88] }, { name: s5_co2, range: [345, 1270] }]";

export const SUMMED_STUDIES = {
  "summed-alike": defineStudy("summed-alike"),
  "summed-mixed": defineStudy("summed-mixed", [`sensor.quantities=${MIXED}`]),
};

export type SummedStudy = keyof typeof SUMMED_STUDIES;
