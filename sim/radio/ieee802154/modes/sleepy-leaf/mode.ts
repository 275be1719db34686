/** Thread's sleepy end devices. The built-in MAC runs them in `polling.ts`. */
import { quantity } from "../../../../../models/base/parameters.ts";
import type { BuiltInSpec } from "../../spec.ts";
import { frameWakeC } from "../../wake-up-charge.ts";
import { defineMacMode } from "../mac-mode.ts";

export const sleepyLeaf = defineMacMode({
  summary: "the node sleeps, sends at any time and polls its parent; it hears no broadcasts and relays nothing",
  parameters: {
    pollInterval: quantity("time", {
      // Polls delay only what is sent to a leaf, and how soon a moving one misses its parent.
      tuning: {
        values: ["5 s", "1 min", "10 min", "1 h"],
        start: "1 h",
        site: { sinkOnly: true, moving: false },
        otherwise: { from: "100 ms", to: "1 h", times: "latency", start: 0.5, spends: "latency" },
        source:
          "OpenThread's otLinkSetPollPeriod takes 10 ms to 18 h; long periods need longer child and supervision timeouts than the default 240 and 190 s",
      },
      doc: "data poll interval; while expecting a reply, the node fast-polls every 188 ms, up to 8 times. It must be written if messages are addressed to leaves",
      default: "236 s",
      exclusiveMinimum: 0,
      source: "OpenThread's default, the longest that its child timeout allows (data_poll_sender.cpp)",
    }),
  },
  plan: ({ pollInterval }): BuiltInSpec<"sleepy-leaf"> => ({ kind: "sleepy-leaf", pollIntervalUs: pollInterval }),
  leaf: { name: "sleepy leaves" },
  // A leaf wakes to send, so its crystal runs through the back-off.
  wakeC: (_, board, meanBackoffUs) => frameWakeC(board, meanBackoffUs),
  assumptions: () => [
    "Sleepy leaves receive no broadcasts; they poll their parent for pending frames, every 188 ms while awaiting a reply.",
  ],
});
