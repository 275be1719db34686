import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadScenario, run } from "../../src/index.ts";
import { budgetCurrentA, budgetDays, cheapestIntervalS } from "../../src/tools/findings/budget.ts";
import { root } from "../../src/tools/project.ts";

const LOAD = { framesPerHour: 4 * 6, peers: 0, sleepingHops: 3 };
const unicast = (intervalS) => ({ kind: "unicast", intervalS, guardS: 0.002 }) as const;

/** Four nodes in a chain, each of which sends six messages an hour. */
function simulatedDays(board: string) {
  const scenario = {
    duration: "3 h",
    warmup: "1 h",
    nodes: { count: 4, board, placement: { kind: "line", spacing: "72 m", gateway: "end" } },
    channel: { environment: "ideal" },
    radio: { kind: "ieee802154", txPower: "8 dBm", listening: { interval: "250 ms", guard: "2 ms" } },
    battery: "cr2032",
    traffic: { kind: "periodic", every: "10 min", size: "20 B" },
    protocols: { tree: { kind: "send-all", route: "tree" } },
  };
  const directory = join(root, "src/tools/findings/scenarios");
  return run(loadScenario(scenario, { directory })).result.protocols.tree.metrics.lifeDays.firstDead;
}

describe("the energy budget", () => {
  it.each([
    ["./cheap-wake-up.ts", 1.9],
    ["nrf52840", 4.7],
    ["./costly-wake-up.ts", 7.3],
  ])("agrees with a simulated chain of %s only at %d µC per wake-up", (board, priceUc) => {
    const days = simulatedDays(board);
    const agrees = (price) => Math.abs(budgetDays(LOAD, unicast(0.25), price * 1e-6) / days - 1) < 0.05;
    expect([1.9, 4.7, 7.3].filter(agrees)).toEqual([priceUc]);
  });

  it("has its lowest current at the cheapest interval", () => {
    const [shorter, best, longer] = [0.9, 1, 1.1].map((factor) =>
      budgetCurrentA(LOAD, unicast(factor * cheapestIntervalS(4.7e-6)), 4.7e-6),
    );
    expect(best).toBeLessThan(Math.min(shorter, longer));
  });
});
