/** docs/findings/ablation.md */
import { ratio, table, times, whole } from "../format.ts";
import { isTie } from "../guards.ts";
import type { Results } from "../summary.ts";
import { scenarioLink, type Topic, type TopicContent } from "./topic.ts";

function write({ ablation }: Results): TopicContent {
  const { filter, ...others } = ablation.parts;
  const { gossip, alignment, accelerator, "phase locking": locking, "V-Frames": frames } = others;
  const rows = Object.entries(ablation.parts).map(([part, { lifetime, bytes }]) => [
    part,
    ratio(lifetime),
    ratio(bytes),
  ]);
  return {
    advice: `**Start with the filter, which gains by far the most:** here the batteries last ${times(filter.lifetime)} as long with it.
For reports to a gateway, a routing tree outlasts gossip; if you need gossip, add phase locking. V-Frames and alignment cost little, so add them if nodes run different encoders.`,
    evidence: `An ablation removes one part at a time from the [full Resonance stack](../resonance.md). In ${scenarioLink(ablation)}, ${ablation.nodes} nodes on coin cells report to one gateway.
The ratios are paired over ${ablation.seeds} seeds, with their 95 % confidence intervals.

${table(["Part", "Network lifetime, with ÷ without", "Bytes on air, with ÷ without"], rows)}

Phase-locked neighbours wake together, so a broadcast need not be repeated for a whole check interval. That repays part of gossip's cost.
V-Frames cost little more than Protobuf, and let a receiver reject vectors of an unknown encoder. The accelerator gains nothing, because the encoder is too small for it to [pay](accelerators.md).`,
    limits: [
      "Without the filter, a node sends every change of its vector. The filter's gain depends on the sampling rate, and comes at the price of a higher error.",
      "Without gossip, messages follow a tree whose routes cost nothing, and no node fails. Both favour the tree.",
      "The settings are not tuned, and no limit on error or latency applies. [The findings](../findings.md) compare tuned protocols within equal limits.",
      `The lifetimes charge start-up once, which [alignment](alignment.md) lengthens from ${whole(ablation.unalignedStartupS.mean)} to ${whole(ablation.startupS.mean)} seconds.`,
    ],
    statements: {
      "the filter gains by far the most": Object.values(others).every(
        ({ lifetime }) => 2 * lifetime.high < filter.lifetime.low,
      ),
      "gossip shortens the lifetime, even with phase locking": gossip.lifetime.high < 1,
      "phase locking repays part of that": locking.lifetime.low > 1,
      "V-Frames and alignment cost little": isTie(frames.lifetime) && isTie(alignment.lifetime),
      "alignment lengthens start-up": ablation.startupS.low > ablation.unalignedStartupS.high,
      "the accelerator gains nothing": isTie(accelerator.lifetime) && accelerator.lifetime.low <= 1,
    },
  };
}

export const ABLATION: Topic = {
  name: "ablation",
  title: "The parts of the stack",
  question: "what each part of Resonance costs and saves",
  studies: ["ablation"],
  write,
};
