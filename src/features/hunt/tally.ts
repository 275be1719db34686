/** Adds up the outcomes of trials, and groups their failures. */
import type { HuntCoverage, HuntFailure, HuntResult } from "./findings.ts";
import type { Judgement } from "./judge.ts";

/** Assertions whose names vary would be shrunk without end. Our choice. */
const MAX_GROUPS = 20;
/** A scenario is given up if all these first trials are refused. Our choice. */
const MAX_REFUSALS = 200;

export type TrialOutcome = Judgement & { readonly protocol: string };

/** The failures of one protocol, kind and property: the first, its trial, and the number of trials. */
export interface FailureGroup {
  readonly index: number;
  readonly failure: HuntFailure;
  /** Whether the trial ended its thread. A guest's crash has the same kind, but ends only a node. */
  readonly isFatal: boolean;
  count: number;
}

type Summary = Pick<
  HuntResult,
  "runs" | "refused" | "coverage" | "neverTrue" | "neverDecided" | "untried" | "warnings"
>;

export class Tally {
  runs = 0;
  /** Set if no further trial is to be added. */
  stoppedBy: HuntResult["stoppedBy"] | undefined;
  readonly groups: FailureGroup[] = [];
  #refused = 0;
  #hasMessages = false;
  #firstRefusal: string | undefined;
  readonly #coverage: HuntCoverage = {
    ...{ events: 0, simulatedS: 0, deliveries: 0 },
    ...{ protocols: {}, faults: {}, checked: { recovery: 0, current: 0, traffic: 0 }, sometimes: {}, properties: {} },
  };

  /**
   * @param outcome an error if the trial ended its thread
   * @returns the new groups
   */
  add(index: number, outcome: TrialOutcome | Error): readonly FailureGroup[] {
    const known = this.groups.length;
    this.runs++;
    if (outcome instanceof Error) {
      this.stoppedBy = "crash";
      this.#group(index, { kind: "crash", protocol: "", property: "the run ends", detail: outcome.message }, true);
    } else if (outcome.refused !== undefined) {
      if (++this.#refused === this.runs && this.runs === MAX_REFUSALS) this.stoppedBy = "runs";
      this.#firstRefusal ??= outcome.refused;
    } else {
      this.#cover(outcome);
      for (const failure of outcome.failures) this.#group(index, failure);
    }
    return this.groups.slice(known);
  }

  /** @param hazards possible causes of nondeterminism in users' code */
  summarise(protocols: readonly string[], hazards: readonly string[]): Summary {
    const { runs } = this;
    const refused = this.#refused;
    const coverage = this.#coverage;
    const zeros = (counts: HuntCoverage["checked"]) => Object.keys(counts).filter((name) => counts[name] === 0);
    const neverTrue = zeros(coverage.sometimes);
    const unjudged = zeros(coverage.checked)
      .filter((name) => name !== "recovery" || this.#hasMessages)
      .join(", ");
    const properties = Object.entries(coverage.properties);
    const neverDecided = properties.flatMap(([name, { met, violated }]) => (met + violated === 0 ? [name] : []));
    const untried = protocols.filter((name) => !Object.hasOwn(coverage.protocols, name));
    const warnings = [
      refused > 0 && `${refused} of ${runs} drawn scenarios were invalid. The first: ${this.#firstRefusal}`,
      untried.length > 0 && `Not tested, since no valid run of this hunt or shard had them: ${untried.join(", ")}.`,
      this.#hasMessages && coverage.deliveries === 0 && "No run delivered a reading, so little was checked.",
      coverage.events > 0 && unjudged && `No run could be judged for: ${unjudged}.`,
      ...neverDecided.map(
        (name) => `${name}: no run decided this \`eventually\`. Lengthen the runs, or narrow its excusedBy.`,
      ),
      ...neverTrue.map((name) => `${name}: this \`sometimes\` was never true.`),
      ...hazards.map((hazard) => `${hazard}: if this affects the simulation, findings are not reproducible.`),
    ];
    return {
      runs,
      refused,
      neverTrue,
      neverDecided,
      untried,
      coverage,
      warnings: warnings.flatMap((warning) => warning || []),
    };
  }

  #group(index: number, failure: HuntFailure, isFatal = false): void {
    const isSame = (other: HuntFailure) =>
      other.protocol === failure.protocol && other.kind === failure.kind && other.property === failure.property;
    const group = this.groups.find((group) => isSame(group.failure));
    if (group !== undefined) group.count++;
    else if (this.groups.length < MAX_GROUPS) this.groups.push({ index, failure, isFatal, count: 1 });
    if (this.groups.length === MAX_GROUPS) this.stoppedBy ??= "findings";
  }

  #cover({ protocol, coverage }: TrialOutcome): void {
    const sum = this.#coverage;
    const count = (counts: HuntCoverage["checked"], name: string, by = 1) => {
      counts[name] = (Object.hasOwn(counts, name) ? counts[name] : 0) + by;
    };
    for (const key of ["events", "simulatedS", "deliveries"] as const) sum[key] += coverage[key];
    count(sum.protocols, protocol);
    for (const key of ["faults", "checked"] as const) for (const name of coverage[key]) count(sum[key], name);
    for (const [name, times] of Object.entries(coverage.sometimes))
      count(sum.sometimes, `${protocol}: ${name}`, Math.min(times, 1));
    for (const [name, verdict] of Object.entries(coverage.properties ?? {})) {
      const key = `${protocol}: ${name}`;
      sum.properties[key] ??= { met: 0, violated: 0, undecided: 0 };
      sum.properties[key][verdict]++;
    }
    this.#hasMessages ||= coverage.hasMessages === true;
  }
}
