/** Sites on which the laws of fair radios catch their planted bugs. */
import { afterAll, expect, it } from "vitest";
import { RADIO_LAWS } from "./radio-laws.ts";
import { PLAIN } from "./radio-sites.ts";
import { removeFiles } from "./scenarios.ts";

afterAll(removeFiles);

const CHECKING_LEAVES = { protocol: "mqtt0", leaves: "lpl", lossPercent: 20 };

it.each([
  ["bystander", CHECKING_LEAVES],
  ["bystander", { ...CHECKING_LEAVES, moving: "outermost" }],
  ["bystander", { ...CHECKING_LEAVES, protocol: "flood", workload: "readings", moving: "all" }],
  ["conservation", { protocol: "sn0", fault: "gateway" }],
  ["reversedList", { protocol: "udp", listening: "tsch", layout: "line", count: 6 }],
  ["reversedList", { protocol: "flood", workload: "readings", listening: "minimal", layout: "line", count: 6 }],
  ["reversedList", { protocol: "udp", leaves: "sleepy-leaf", layout: "line", count: 6, lossPercent: 10 }],
  ["sessions", { ...CHECKING_LEAVES, intervalMs: 1000, layout: "grid", count: 12, everyS: 20 }],
])("the law %s holds for %j", (law, levels) => {
  expect(RADIO_LAWS[law]({ ...PLAIN, ...levels })).toEqual([]);
});
