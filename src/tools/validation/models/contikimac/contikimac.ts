/** Low-power listening against ContikiMAC on emulated motes. */

import { meanOf } from "../../../../../models/base/sums.ts";
import { samplingFraction } from "../../../../../sim/radio/ieee802154/lpl-timing.ts";
import { cited, once, type PublishedModel, type PublishedRow } from "../../published.ts";
import { BUILDS, type Build, CASES, type Case, type Result } from "./reference.ts";
import { CHECK_ON_US, type Figures, INTERVAL_US, simulateSite } from "./simulate-site.ts";

const SEEDS = Array.from({ length: 100 }, (_, seed) => `s${seed}`);

/** The targets, which are our choice. The PDR may also differ by the reference's standard error. */
const PDR_POINTS = 3;
const TIME_SHARE = 0.25;

const SOURCE = "Own runs of ContikiMAC (Contiki 3.0 and 32b5b17) on Sky motes in Cooja";

/** Why ours differs, by a row's name; the first match counts. Differences without an entry are unexplained. */
const REASONS: readonly (readonly [row: RegExp, reason: string])[] = [
  [/awake node.*(latency|radio time)/, "ContikiMAC treats an awake receiver like a sleeping one"],
  [
    /(lead-2ms|120 B \(lead-4ms).*(PDR|radio time)/,
    "the lead is near one copy's period, where 0.3 ms decide, and the reference's lead is approximate",
  ],
  [/^bursts.*latency/, "the mote's processing takes time, which explains about a third of the gap"],
  [
    /^(broadcast|flood).*loss \(3\.0\): PDR/,
    "the mote probably tries another copy if one breaks before its PHY header ends",
  ],
  [/^(?!unicast, 40).*receiver's/, "the mote's copies are further apart, and it stays on after a frame"],
];

function rowsOf({ name, site }: Case, build: Build, result: Result): PublishedRow[] {
  const [pdrPercent, pdrError, latencyMs, senderMs, receiverMs] = result;
  const runs = once(() => SEEDS.map((seed) => simulateSite(site, BUILDS[build], seed)));
  const rowOf = (label: string, figure: keyof Figures, value: number, within = TIME_SHARE * value): PublishedRow => {
    const row = `${name} (${build}): ${label}`;
    // A run that delivers nothing has no latency.
    const ours = () =>
      meanOf(
        runs()
          .map((run) => run[figure])
          .filter(Number.isFinite),
      );
    const reason = REASONS.find(([pattern]) => pattern.test(row))?.[1];
    return {
      ...cited(SOURCE, figure === "pdrPercent" ? "%" : "ms")(row, `${value}`, "measured", ours, reason),
      within,
    };
  };
  const isForwarded = receiverMs === undefined && !site.nodes[0].isAwake;
  return [
    rowOf("PDR", "pdrPercent", pdrPercent, Math.max(PDR_POINTS, pdrError)),
    rowOf("mean latency", "latencyMs", latencyMs),
    rowOf(`${isForwarded ? "mean" : "sender's"} radio time`, "senderMs", senderMs),
    ...(receiverMs === undefined ? [] : [rowOf("receiver's radio time", "receiverMs", receiverMs)]),
  ];
}

export const contikiMac: PublishedModel = {
  name: "contikimac",
  title: "Low-power listening: emulated ContikiMAC",
  about:
    "Our MAC runs with the rules of the firmware's build, which each row names, and without a back-off before strobes. " +
    "Radio time is listening plus transmitting for each message, beyond idle checks. " +
    `Our values are means of ${SEEDS.length} seeds. A row is missed beyond ${PDR_POINTS} points of PDR or the reference's standard error, ` +
    `whichever is larger, or beyond ${100 * TIME_SHARE} % of a time. Only the duration of an idle check was taken from these runs.`,
  tags: { radio: "ieee802154" },
  rows: [
    cited(SOURCE, "%")("idle duty cycle", "0.685", "fitted", () => 100 * samplingFraction(INTERVAL_US, CHECK_ON_US)),
    ...CASES.flatMap((testCase) =>
      Object.entries(testCase.results).flatMap(([build, result]) => rowsOf(testCase, build as Build, result)),
    ),
  ],
};
