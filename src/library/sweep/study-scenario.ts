/** The scenario embedded in a study's page: the first seed with the best settings. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { PageScenario } from "../../../reports/page/simulator.ts";
import type { Summary } from "../../../reports/protocols/summary.ts";
import type { StudyView } from "../../../reports/study/view.ts";
import type { FileReference } from "../../scenario/files.ts";
import { isWriter } from "../../verdict/contest.ts";
import { hasOwnCode, pageScenario } from "../page-scenario.ts";
import { NO_FILM_OF_OWN_CODE } from "../page-simulator.ts";
import { readNamed } from "../scenario-file.ts";
import { unlessFailing } from "../unless-failing.ts";
import { bestSettings } from "./best-settings.ts";
import { SCENARIO_FILE } from "./study-files.ts";

/** Larger logs are not embedded, to keep the page fast. Our choice, as for the copies in a run's folder. */
const LOG_BYTES_MAX = 5_000_000;

/**
 * Builds the page's scenario; `undefined` if the folder has none that this version can read.
 * @param logsOf the scenario file whose logs are embedded, if any
 */
export function studyScenario(
  folder: string,
  { study, sites }: Pick<StudyView, "study" | "sites">,
  logsOf?: string,
): PageScenario | string | undefined {
  const file = logsOf ?? join(folder, SCENARIO_FILE);
  const set = [...(study.set ?? []), ...bestSettings(sites[0]?.best ?? [])];
  const text = unlessFailing(() => readFileSync(join(folder, SCENARIO_FILE), "utf8"));
  if (text === undefined) return undefined;
  if (hasOwnCode(text, set)) return NO_FILM_OF_OWN_CODE;
  const request = { file, set, seed: study.seeds[0] };
  const scenario = pageScenario(text, request, logsOf === undefined ? () => undefined : logIn);
  const protocols = sharingFirst(sites[0]?.best ?? []);
  return scenario && { ...scenario, ...(protocols.length > 0 && { protocols }) };
}

/** For language models: picks the best distributed protocol and, for comparison, the best single machine or else the runner-up. */
export function sharingFirst(best: readonly Summary[]): readonly string[] {
  const isShared = ({ arm }: Summary) => isWriter(arm) && arm.worlds.some((world) => (world?.bytesOnAir ?? 0) > 0);
  const shared = best.find(isShared);
  const other = best.find((one) => !isShared(one)) ?? best.find((one) => one !== shared);
  return shared === undefined ? [] : [shared, ...(other === undefined ? [] : [other])].map(({ arm }) => arm.protocol);
}

function logIn({ absolute }: FileReference): string | undefined {
  const read = readNamed(absolute);
  return "text" in read && typeof read.text === "string" && read.text.length <= LOG_BYTES_MAX ? read.text : undefined;
}
