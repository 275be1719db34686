import { expect, it } from "vitest";
import {
  applyPowerPlan,
  BATTERIES,
  choosePowerPlan,
  countRelays,
} from "../../../../src/addons/advise/logs/power-plan.ts";
import { checkScenario } from "../../../../src/platform/node/scenario-file.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const REQUEST = { file: "made-up.yaml", seed: undefined, set: [] };
const world = (spacing: string) => ({
  title: "a hall",
  duration: "1 min",
  sensor: { kind: "vibration", every: "1 min" },
  nodes: { count: 9, board: "nrf52840", gateways: 1, placement: { kind: "grid", spacing } },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "1 s" } },
  protocols: { mqtt: {} },
});

it("knows whether nodes have to relay for others", () => {
  expect(countRelays(world("10 m"), 9, REQUEST)).toBe(0);
  expect(countRelays(world("50 m"), 40, REQUEST)).toBeGreaterThan(0);
  expect(countRelays(world("9 km"), 9, REQUEST)).toBeUndefined();
});

it("needs no socket where nobody relays, and asks for none where there are none", () => {
  expect(choosePowerPlan(undefined, 0).kind).toBe("direct");
  expect(choosePowerPlan(false, 0).kind).toBe("direct");
  expect(choosePowerPlan(undefined, 3).kind).toBe("mains");
  expect(choosePowerPlan(false, 3).kind).toBe("batteries");
  expect(choosePowerPlan(true, 0).kind).toBe("mains");
});

it("powers nodes in ways that can be simulated with each way to listen", () => {
  const folder = temporaryFolder();
  try {
    for (const power of [choosePowerPlan(true, 3), BATTERIES, choosePowerPlan(undefined, 0)]) {
      const file = folder.write("power.yaml", JSON.stringify(applyPowerPlan(power, world("25 m"))));
      for (const value of power.radio.values) {
        const checked = checkScenario({ file, seed: "1", set: [`${power.radio.path}=${value}`] });
        expect([value, checked.ok ? [] : checked.problems]).toEqual([value, []]);
      }
    }
  } finally {
    folder.remove();
  }
});
