/** Studies of every shape that the report page must handle. */

import { uncodedDiagnostics } from "../../../models/base/diagnostics/diagnostic.ts";
import { buildExplorer } from "../../../src/features/explorer/index.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../../src/study/study.ts";
import { buildStudyView, type StudyView } from "../../../src/views/study/view.ts";
import { circumstancesOf, madeUp } from "../../support/made-studies.ts";

/** A name that is unsafe as HTML, as a spreadsheet formula and in a Vega expression. */
export const ODD_NAME = `=1+1<img src=x onerror="alert(1)">'"; datum`;

const KINDS = ["mqtt", "resonance", "deadband", "mqtt-deadband", "send-all"];
const THRESHOLDS = [0.1, 0.2, 0.3];

export const CASES: { readonly [name: string]: Study } = {
  "several settings": madeUp({ thresholds: THRESHOLDS, worlds: 10 }),
  "one arm": madeUp({ protocols: [["mqtt", "mqtt"]], worlds: 1 }),
  "one seed": madeUp({ thresholds: THRESHOLDS, worlds: 1 }),
  "nothing missed": madeUp(),
  "no events": madeUp({
    thresholds: THRESHOLDS,
    change: (world) => ({
      ...world,
      events: null,
      trueEvents: null,
      missedEvents: null,
      anomalousWindows: null,
      missedAnomalousWindows: null,
    }),
  }),
  "links instead of a radio": madeUp({
    thresholds: THRESHOLDS,
    change: (world) => ({ ...world, energyJ: 0, airtimeS: 0, lifeDays: null }),
  }),
  "infinite lifetimes, from JSON": JSON.parse(
    JSON.stringify(
      madeUp({
        thresholds: THRESHOLDS,
        change: (world, { protocol }) =>
          protocol === "mqtt"
            ? world
            : { ...world, lifeDays: { ...world.lifeDays!, firstDead: Number.POSITIVE_INFINITY } },
      }),
    ),
  ),
  "a protocol that failed": {
    ...madeUp({ change: (world, { protocol }) => (protocol === "deadband" ? undefined : world) }),
    failures: ["deadband with seed 1: out of memory."],
  },
  "nothing run": madeUp({ change: () => undefined }),
  "30 protocols": madeUp({
    protocols: Array.from({ length: 30 }, (_, i) => [`variant-${i}`, KINDS[i % KINDS.length]!]),
    thresholds: THRESHOLDS,
  }),
  "odd names": {
    ...madeUp({
      protocols: [
        [ODD_NAME, "mqtt"],
        ["resonance", "resonance"],
      ],
      thresholds: THRESHOLDS,
      circumstances: [{ paths: [ODD_NAME], steps: [[ODD_NAME], ["-5 dBm"]], isChoice: false }],
    }),
    title: ODD_NAME,
    description: ODD_NAME,
    command: ODD_NAME,
    diagnostics: uncodedDiagnostics([ODD_NAME]),
  },
  "one circumstance": madeUp({ circumstances: circumstancesOf({ "nodes.count": 4 }), worlds: 10 }),
  "two circumstances": madeUp({ circumstances: circumstancesOf({ "nodes.count": 4, "radio.txPower": 3 }), worlds: 14 }),
  "three circumstances": madeUp({
    circumstances: circumstancesOf({ "nodes.count": 3, "radio.txPower": 2, "channel.pathLoss.exponent": 2 }),
  }),
};

/** The largest number of arms that a page must handle. */
export const LARGE: Study = madeUp({
  thresholds: Array.from({ length: 26 }, (_, i) => i / 50),
  circumstances: circumstancesOf({ "nodes.count": 5, "radio.txPower": 5 }),
  worlds: 4,
});

/** A view with the explorer of a results folder; each arm's cell number is its index. */
export function exploredView(study: Study): StudyView {
  const cells = new Map(study.arms.map(({ id }, i) => [id, i]));
  return {
    ...buildStudyView(study, concludeStudy(study)),
    explorer: buildExplorer(study, { folder: "out", cells }),
  };
}
