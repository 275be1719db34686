/** Reruns a study's best protocols on a few seeds with common faults injected. */
import { join } from "node:path";
import type { Summary } from "../../../reports/protocols/summary.ts";
import type { StudyView } from "../../../reports/study/view.ts";
import { buildWorld } from "../../experiment/build/world.ts";
import { commonFaults } from "../../experiment/common-faults/faults.ts";
import { gatewaysIn, relayLoss } from "../../experiment/common-faults/relay-loss.ts";
import type { FaultsTold, HarmedProtocol } from "../../experiment/common-faults/told.ts";
import type { Written } from "../../experiment/sweep/study.ts";
import { singleValued } from "../../scenario/sweep/assignments.ts";
import { withFaults } from "../broken-run.ts";
import { bestSettings } from "./best-settings.ts";
import { harmsTo } from "./harms.ts";
import { FAULTS_FOLDER } from "./kept-faults.ts";
import type { SweepOptions } from "./outcome.ts";
import { planOf, type StudyRequest } from "./plan.ts";
import { sweep } from "./sweep.ts";

/** Per fault. Our choice: a fault strikes many times in each run. */
const WORLDS_MAX = 3;

export interface BrokenStudyOptions extends Pick<SweepOptions, "workers" | "onProgress" | "onFailure" | "signal"> {
  /** The study's folder; fault results go into a subfolder. */
  readonly folder: string;
  /** Hash of the simulator's code. */
  readonly code: string;
}

/**
 * Runs the fault study for the first factor combination; `undefined` if it has no results.
 * @throws {ScenarioError | SweepStoreError}
 */
export async function brokenStudy(
  { study, sites }: Pick<StudyView, "study" | "sites">,
  request: StudyRequest,
  { folder, code, ...options }: BrokenStudyOptions,
): Promise<FaultsTold | undefined> {
  const best = sites[0]?.best ?? [];
  if (best.length === 0) return undefined;
  const calmWith = (first: readonly Summary[]) => {
    const all = [...first, ...best.filter((one) => !first.includes(one))];
    return { ...request, flip: false, set: [...singleValued(request.set), ...bestSettings(all)] };
  };
  const seeds = Math.min(WORLDS_MAX, study.seeds.length);
  // Seeds listed in the scenario are all run, since a count would replace them.
  const isNumbered = planOf({ ...calmWith(best), seeds }).seeds.every((seed) => study.seeds.includes(seed));
  const { opened } = planOf(calmWith(best));
  const { world } = buildWorld(opened.scenario, opened.text);
  const loss = relayLoss(world);
  const gateways = gatewaysIn(world);
  const faults = commonFaults(study.durationS, { gateways, hasRelays: loss.relays > 0 }, study.warmupS);
  const told = { relayLoss: loss, nodes: study.nodes, gateways };
  if (faults.length === 0) return { ...told, protocols: [] };
  const values = faults.map((fault) => withFaults(opened, fault.faults).slice("faults=".length));
  const harms = new Map<Summary, HarmedProtocol["harms"]>();
  for (const alike of alikeIn(best)) {
    const calm = calmWith(alike);
    const struck = await sweep(
      { ...calm, seeds: isNumbered ? seeds : undefined, set: [...calm.set, `faults=${values.join(",")}`] },
      join(folder, FAULTS_FOLDER),
      code,
      options,
    );
    for (const one of alike) harms.set(one, harmsTo(one, faults, study, struck.study));
  }
  return { ...told, protocols: best.map((one) => ({ id: one.arm.id, label: one.label, harms: harms.get(one)! })) };
}

/** Groups protocols whose tuned parameters do not conflict, so that they can share a run. */
function alikeIn(protocols: readonly Summary[]): readonly (readonly Summary[])[] {
  if (protocols.length === 0) return [];
  const shared: { [path: string]: Written } = {};
  const [alike, others]: [Summary[], Summary[]] = [[], []];
  for (const one of protocols) {
    const { choices } = one.arm;
    const isAlike = Object.entries(choices).every(([path, value]) => (shared[path] ?? value) === value);
    (isAlike ? alike : others).push(one);
    if (isAlike) Object.assign(shared, choices);
  }
  return [alike, ...alikeIn(others)];
}
