/** Presents a hunt: each finding with its command and diagram, or else what was covered. */

import { count, formatCountOf as counted, duration } from "../../../models/base/number-format.ts";
import { type Answer, createAnswer, diagramSection, listing, simpleTable } from "../../../reports/answer/answer.ts";
import { VERDICTS } from "../../run/invariants/violation.ts";
import type { HuntFinding, HuntResult } from "./findings.ts";

const STOP_TEXTS: { readonly [reason in HuntResult["stoppedBy"]]?: string } = {
  signal: "The hunt was interrupted.",
  crash: "The hunt stopped at the crash.",
  findings: "The hunt stopped at its limit of findings.",
};

const COVERED = {
  protocols: "Runs of each protocol",
  faults: "Runs in which a fault had an effect",
  checked: "Runs in which an invariant was judged",
  sometimes: "Runs in which a `sometimes` was true",
} as const;

/** The report of a hunt. */
export function huntAnswer(result: HuntResult): Answer {
  const { runs, findings, coverage } = result;
  const rows = findings.map(({ protocol, kind, run, count, nodes, faults, durationS }, i) => {
    const numbers = [run, count, nodes, faults].map((value) => ({ value }));
    return [`${i + 1}. ${protocol}: ${kind}`, ...numbers, duration(durationS)] as const;
  });
  const covered = Object.entries(COVERED).flatMap(([key, title]) => {
    const counts = Object.entries(coverage[key as keyof typeof COVERED]).sort();
    return counts.length === 0 ? [] : [`${title}: ${counts.map(([name, n]) => `${name} ${count(n)}`).join(", ")}.`];
  });
  const totals = `${duration(coverage.simulatedS)} simulated, ${count(coverage.events)} events, ${count(coverage.deliveries)} deliveries.`;
  const verdicts = Object.entries(coverage.properties).map(
    ([name, counts]) => [name, ...VERDICTS.map((verdict) => ({ value: counts[verdict] }))] as const,
  );
  const doubt = result.neverDecided.length > 0 ? ", but not every property was decided" : "";
  const isClean = findings.length === 0;
  return createAnswer({
    title: result.scenario,
    facts: [`${counted(runs, "run")} in ${duration(Number(result.tookS.toFixed(1)))}`, `seed ${result.seed}`],
    tables: [
      ...(isClean
        ? []
        : [simpleTable("findings", ["", "first run", "failed runs", "nodes", "faults", "duration"], rows)]),
      ...(verdicts.length === 0 ? [] : [simpleTable("properties", ["", ...VERDICTS], verdicts)]),
    ],
    headline: [
      isClean ? `No run failed${doubt}.` : `${counted(findings.length, "finding")}.`,
      STOP_TEXTS[result.stoppedBy] ?? [],
    ].flat(),
    sections: isClean
      ? [{ id: "coverage", title: "Covered", lines: [totals, ...covered] }]
      : findings.flatMap(findingSections),
    warnings: result.warnings,
  });
}

function findingSections(finding: HuntFinding, i: number): Answer["sections"] {
  const { protocol, property, detail, happened = [], isShrunk, isRepeatable, command, text, diagram } = finding;
  const lines = [
    detail,
    ...happened,
    ...(isShrunk ? [] : ["The scenario is not shrunk."]),
    ...(isRepeatable === false ? ["The scenario did not fail again: the code is not deterministic."] : []),
  ];
  const id = `finding-${i + 1}`;
  return [
    { id, title: `${i + 1}. ${protocol}: ${property}`, lines },
    listing(`${id}-scenario`, "To reproduce it", command === undefined ? text.trimEnd().split("\n") : [command]),
    ...(diagram === undefined ? [] : [diagramSection(`${id}-sequence`, diagram)]),
  ];
}
