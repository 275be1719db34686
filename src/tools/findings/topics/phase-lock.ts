/** docs/findings/phase-lock.md */
import type { TopLevelSpec } from "vega-lite";
import { formatShare, formatTwoDigits } from "../../../../models/base/number-format.ts";
import { lineSpec } from "../charts.ts";
import { range, table, whole } from "../format.ts";
import type { Results } from "../summary.ts";
import { figure, scenarioLink, type Topic, type TopicContent } from "./topic.ts";

type Point = Results["coupling"]["points"][number];

const CLOCK_NAMES = {
  "steady-10": "±10 ppm",
  "steady-40": "±40 ppm",
  "steady-100": "±100 ppm",
  wandering: "±20 ppm, wandering",
} as const;
type Clocks = keyof typeof CLOCK_NAMES;
const CLOCKS = Object.keys(CLOCK_NAMES) as readonly Clocks[];
const STEADY = CLOCKS.filter((clocks) => clocks !== "wandering");

const STABLE_STRENGTHS = [0.05, 0.2, 0.5, 1];
const STRENGTHS = [...STABLE_STRENGTHS, 2];
const FTSP = null;
/** The RMS error of rounding to the ticks of a 32,768 Hz timer. */
const TICK_JITTER_US = 1e6 / 32_768 / Math.sqrt(12);
/** The default of `phase.guard`. */
const GUARD_US = 5000;

function jitterSpec(points: readonly Point[]): TopLevelSpec {
  return lineSpec({
    x: { title: "Coupling strength", values: STRENGTHS, format: "~g" },
    y: { title: "Jitter, µs (grey: a 32 kHz timer's)", values: [1, 10, 100, 1000], format: ",d" },
    yScale: "log",
    legend: "Clocks",
    baseline: TICK_JITTER_US,
    points: points.flatMap(({ clocks, strength, jitterUs }) =>
      strength === FTSP ? [] : { series: CLOCK_NAMES[clocks as Clocks], x: strength, y: jitterUs },
    ),
  });
}

function write({ coupling }: Results): TopicContent {
  const { points, nodes, seeds } = coupling;
  const at = (clocks: Clocks, strength: number | null) =>
    points.find((point) => point.clocks === clocks && point.strength === strength)!;
  const tabulate = (cell: (point: Point) => string) =>
    table(
      ["Lock", ...Object.values(CLOCK_NAMES)],
      [...STRENGTHS, FTSP].map((strength) => [
        strength === FTSP ? "FTSP" : `strength ${strength}`,
        ...CLOCKS.map((clocks) => cell(at(clocks, strength))),
      ]),
    );
  const coupled = points.filter(({ strength }) => strength !== FTSP);
  const stable = coupled.filter(({ strength }) => STABLE_STRENGTHS.includes(strength!));
  const rooted = CLOCKS.map((clocks) => at(clocks, FTSP));
  const lockTimes = (some: readonly Point[], unitS: number) =>
    range(
      some.map(({ lockS }) => lockS / unitS),
      0,
      " to ",
    );
  const widestOffsetUs = Math.max(...[...stable, ...rooted].map(({ offsetUs }) => offsetUs));
  const byteShare = at("wandering", 0.5).bytes / at("wandering", FTSP).bytes;
  const settlingS = (clocks: Clocks, strength: number | null) =>
    at(clocks, strength).settlingS ?? Number.POSITIVE_INFINITY;
  const wanderingLead = at("wandering", 1).jitterUs / at("wandering", FTSP).jitterUs;
  return {
    advice: `**Choose a \`strength\` of 0.5 to 1. Phase locking then locks sooner than FTSP and needs no root, but is not more precise.** FTSP, in which all nodes follow one gateway's clock, has less jitter while the clocks' drift is constant. With clocks that wander, it is level with a strength of 1. The two [tie in lifetime](../findings-data.md#phase-locking-against-ftsp).`,
    evidence: `In ${scenarioLink(coupling)}, ${nodes} nodes within two hops of a gateway send only their beacons, every 2 min. Each clock has a constant drift within the stated bounds, or also [wanders](../findings-data.md#method). The figures are medians over ${seeds} seeds.

## Jitter

The *jitter* is the RMS deviation of the nodes' phases from their mean, here in µs and after 8 h. A stronger coupling lowers it, but at a strength of 2, each correction overshoots by as much as it removes.

${figure("phase-jitter", "Jitter against the coupling strength, for four kinds of clock")}

${tabulate(({ jitterUs }) => formatTwoDigits(jitterUs))}

Up to a strength of 1, the RMS offset between neighbours is at most ${whole(widestOffsetUs)} µs, against a guard time of ${GUARD_US / 1000} ms.

## Settling time

The *settling time*, here in minutes, ends when the jitter first stays below 50 µs for half an hour. A dash means that at least half of the seeds did not settle within 12 h.

${tabulate(({ settlingS }) => (settlingS === null ? "–" : formatTwoDigits(settlingS / 60)))}

Nodes can use the lock much earlier, once they are within the guard time. That takes ${lockTimes(coupled, 1)} s at any strength, because a searching node adopts an older node's phase at once. FTSP takes ${lockTimes(rooted, 60)} min, since it has no faster beacons at the start. At the default strength of 0.5, phase locking sends ${formatShare(byteShare)} of FTSP's bytes.`,
    limits: [
      `Time stamps are exact here, so figures below ${whole(TICK_JITTER_US)} µs are ideal. A real 32 kHz timer adds that much jitter to both locks.`,
      "More hops and rarer beacons slow both locks down, as [the tunnel](../findings-data.md#phase-locking-against-ftsp) shows. At the lowest strength, the jitter can still be falling after 8 h.",
      "With wandering clocks, the jitter is close to 50 µs, so their settling times differ widely between seeds.",
      "The rule by which coupled nodes agree on a clock rate is [ours](../models/resonance.md#gaining-and-keeping-the-lock), and so is the model of wandering clocks.",
    ],
    statements: {
      "the jitter is less at 0.5 and 1 than at lower strengths": CLOCKS.every((clocks) =>
        [0.5, 1].every(
          (strength) =>
            at(clocks, strength).jitterUs < at(clocks, 0.2).jitterUs &&
            at(clocks, 0.2).jitterUs < at(clocks, 0.05).jitterUs,
        ),
      ),
      "a higher strength settles sooner, and 2 never": CLOCKS.every(
        (clocks) => settlingS(clocks, 0.5) < settlingS(clocks, 0.2) && at(clocks, 2).settlingS === null,
      ),
      "with a constant drift, FTSP has the least jitter": STEADY.every((clocks) =>
        STRENGTHS.every((strength) => at(clocks, FTSP).jitterUs < at(clocks, strength).jitterUs),
      ),
      "with wandering clocks, a strength of 1 is level with FTSP": wanderingLead > 0.8 && wanderingLead < 1.25,
      "their jitter is close to 50 µs": [0.5, 1, FTSP].every(
        (strength) => Math.abs(at("wandering", strength).jitterUs - 50) < 25,
      ),
      "the offsets are far below the guard time": widestOffsetUs < GUARD_US / 10,
      "phase locking locks sooner": coupled.every(({ lockS }) => rooted.every((other) => lockS < other.lockS)),
    },
    figures: { "phase-jitter": jitterSpec(points) },
  };
}

export const PHASE_LOCK: Topic = { name: "phase-lock", title: "The phase lock", studies: ["coupling"], write };
