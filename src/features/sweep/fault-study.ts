/** Reruns a study's best protocols on a few seeds with common faults injected. */
import { join } from "node:path";
import { commonFaults } from "../../run/common-faults/common-faults.ts";
import type { FaultImpactReport, ProtocolFaultImpact } from "../../run/common-faults/fault-impact.ts";
import { countGateways, relayLoss } from "../../run/common-faults/relay-loss.ts";
import { buildWorld } from "../../run/setup/world.ts";
import { singleValueOverrides } from "../../scenario/sweep/set-options.ts";
import type { SweptValue } from "../../study/study.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";
import type { StudyView } from "../../views/study/view.ts";
import { faultsOverride } from "../run/fault-runs.ts";
import { bestSettingOverrides } from "./best-settings.ts";
import { computeFaultImpacts } from "./fault-impact.ts";
import { FAULTS_FOLDER } from "./fault-summary-file.ts";
import { sweep } from "./run-sweep.ts";
import { planStudy, type StudyRequest } from "./study-plan.ts";
import type { SweepOptions } from "./sweep-options.ts";

/** Per fault. Our choice: a fault strikes many times in each run. */
const MAX_SEEDS = 3;

export interface FaultStudyOptions extends Pick<SweepOptions, "workers" | "onProgress" | "onFailure" | "signal"> {
  /** The study's folder; fault results go into a subfolder. */
  readonly folder: string;
  /** Hash of the simulator's code. */
  readonly code: string;
}

/**
 * Runs the fault study for the first factor combination; `undefined` if it has no results.
 * @throws {ScenarioError | SweepStoreError}
 */
export async function runFaultStudy(
  { study, sites }: Pick<StudyView, "study" | "sites">,
  request: StudyRequest,
  { folder, code, ...options }: FaultStudyOptions,
): Promise<FaultImpactReport | undefined> {
  const best = sites[0]?.best ?? [];
  if (best.length === 0) return undefined;
  const faultFreeRequest = (first: readonly ArmSummary[]) => {
    const all = [...first, ...best.filter((one) => !first.includes(one))];
    return { ...request, flip: false, set: [...singleValueOverrides(request.set), ...bestSettingOverrides(all)] };
  };
  const seeds = Math.min(MAX_SEEDS, study.seeds.length);
  // Seeds listed in the scenario are all run, since a count would replace them.
  const isNumbered = planStudy({ ...faultFreeRequest(best), seeds }).seeds.every((seed) => study.seeds.includes(seed));
  const { opened } = planStudy(faultFreeRequest(best));
  const { world } = buildWorld(opened.scenario, opened.text);
  const loss = relayLoss(world);
  const gateways = countGateways(world);
  const faults = commonFaults(study.durationS, { gateways, hasRelays: loss.relays > 0 }, study.warmupS);
  const context = { relayLoss: loss, nodes: study.nodes, gateways };
  if (faults.length === 0) return { ...context, protocols: [] };
  const values = faults.map((fault) => faultsOverride(opened, fault.faults).slice("faults=".length));
  const harms = new Map<ArmSummary, ProtocolFaultImpact["harms"]>();
  for (const alike of groupCompatible(best)) {
    const faultFree = faultFreeRequest(alike);
    const faulted = await sweep(
      { ...faultFree, seeds: isNumbered ? seeds : undefined, set: [...faultFree.set, `faults=${values.join(",")}`] },
      join(folder, FAULTS_FOLDER),
      code,
      options,
    );
    for (const one of alike) harms.set(one, computeFaultImpacts(one, faults, study, faulted.study));
  }
  return { ...context, protocols: best.map((one) => ({ id: one.arm.id, label: one.label, harms: harms.get(one)! })) };
}

/** Groups protocols whose tuned parameters do not conflict, so that they can share a run. */
function groupCompatible(protocols: readonly ArmSummary[]): readonly (readonly ArmSummary[])[] {
  if (protocols.length === 0) return [];
  const shared: { [path: string]: SweptValue } = {};
  const [alike, others]: [ArmSummary[], ArmSummary[]] = [[], []];
  for (const one of protocols) {
    const { choices } = one.arm;
    const isAlike = Object.entries(choices).every(([path, value]) => (shared[path] ?? value) === value);
    (isAlike ? alike : others).push(one);
    if (isAlike) Object.assign(shared, choices);
  }
  return [alike, ...groupCompatible(others)];
}
