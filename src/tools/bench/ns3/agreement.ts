/** Runs the sites on which the manual compares our results with ns-3's, in both simulators. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { meanOf } from "../../../../models/base/sums.ts";
import { root } from "../../project.ts";
import { measuredSecondsOf, SEEDS, SITES, simulateSite, WARMUP_S } from "../../validation/models/ns3.ts";
import { simulated } from "../../validation/simulated.ts";
import type { Ns3Programs } from "./programs.ts";

/** Means over the seeds. */
interface Figure {
  readonly ours: number;
  readonly theirs: number;
  readonly ratio: number;
}

export interface AgreementRow {
  readonly name: string;
  readonly compare: (programs: Ns3Programs) => { readonly [metric: string]: Figure };
}

/** What MQTT-SN and MQTT add to a message. ns-3 sends it as payload. */
const HEADER_BYTES = { UDP: 7, TCP: 10 };
const SATURATION_SEEDS = [1, 2, 3, 4, 5];

function figureOf(ours: number, theirs: number): Figure {
  const rounded = (value: number): number => Number(value.toPrecision(4));
  return { ours: rounded(ours), theirs: rounded(theirs), ratio: rounded(ours / theirs) };
}

function saturationRow(senders: number): AgreementRow {
  return {
    name: `saturation ${senders}`,
    compare: (programs) => {
      const scenario = readFileSync(join(root, "scenarios/classics/ieee802154-saturation.yaml"), "utf8");
      const ours = SATURATION_SEEDS.map(
        (seed) =>
          simulated(scenario, [`nodes.count=${senders}`, `seed=${seed}`]).protocols["send-all"].metrics.throughputBps!,
      );
      const theirs = SATURATION_SEEDS.map(
        (seed) => programs.run<"throughputBps">("saturation", senders, seed).throughputBps,
      );
      return { throughputBps: figureOf(meanOf(ours), meanOf(theirs)) };
    },
  };
}

function stackRows(site: (typeof SITES)[number]): AgreementRow[] {
  const ourFigures = simulateSite(site);
  return (["UDP", "TCP"] as const).map((transport) => ({
    name: `stack ${site.name}: ${transport}`,
    compare: (programs) => {
      const load = [site.sizeBytes + HEADER_BYTES[transport], site.gapS, site.lossPercent / 100];
      const words = [transport, ...load, WARMUP_S, measuredSecondsOf(site)];
      const runs = SEEDS.map((_, index) =>
        programs.run<"pdrPercent" | "medianMs">("stack", ...words, index + 1, ...site.points.flat()),
      );
      const ours = ourFigures(transport);
      return {
        pdrPercent: figureOf(ours.pdrPercent, meanOf(runs.map((run) => run.pdrPercent))),
        medianMs: figureOf(ours.medianMs, meanOf(runs.map((run) => run.medianMs))),
      };
    },
  }));
}

export function listAgreementRows(): AgreementRow[] {
  return [...[1, 2, 5, 10, 20, 50].map(saturationRow), ...SITES.flatMap(stackRows)];
}
