/** A power plan says how relays are powered: "direct" (no relays are needed), "mains" or "batteries". */
import { expect, it } from "vitest";
import {
  applyPowerPlan,
  BATTERIES,
  choosePowerPlan,
  countRelays,
} from "../../../../src/addons/advise/logs/power-plan.ts";
import { checkScenario } from "../../../../src/platform/node/scenario-file.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const REQUEST = { file: "synthetic.yaml", seed: undefined, set: [] };
const scenarioWith = (spacing: string) => ({
  title: "a hall",
  duration: "1 min",
  sensor: { kind: "vibration", every: "1 min" },
  nodes: { count: 9, board: "nrf52840", gateways: 1, placement: { kind: "grid", spacing } },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "1 s" } },
  protocols: { mqtt: {} },
});

it("counts the nodes that have to relay", () => {
  // The second argument is the node count. `undefined` means that the gateway is out of reach.
  expect(countRelays(scenarioWith("10 m"), 9, REQUEST)).toBe(0);
  expect(countRelays(scenarioWith("50 m"), 40, REQUEST)).toBeGreaterThan(0);
  expect(countRelays(scenarioWith("9 km"), 9, REQUEST)).toBeUndefined();
});

it("plans mains power if it is offered, or if relays are needed and it is not ruled out", () => {
  // Arguments: whether mains power is available (`undefined`: not specified), and the number of relays needed.
  expect(choosePowerPlan(undefined, 0).kind).toBe("direct");
  expect(choosePowerPlan(false, 0).kind).toBe("direct");
  expect(choosePowerPlan(undefined, 3).kind).toBe("mains");
  expect(choosePowerPlan(false, 3).kind).toBe("batteries");
  expect(choosePowerPlan(true, 0).kind).toBe("mains");
});

it("gives a valid scenario for each power plan and MAC setting", () => {
  const folder = temporaryFolder();
  try {
    for (const power of [choosePowerPlan(true, 3), BATTERIES, choosePowerPlan(undefined, 0)]) {
      const file = folder.write("power.yaml", JSON.stringify(applyPowerPlan(power, scenarioWith("25 m"))));
      for (const value of power.radio.values) {
        const checked = checkScenario({ file, seed: "1", set: [`${power.radio.path}=${value}`] });
        expect([value, checked.ok ? [] : checked.problems]).toEqual([value, []]);
      }
    }
  } finally {
    folder.remove();
  }
});
