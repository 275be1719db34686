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
  channel: { environment: "ideal" },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "1 s" } },
  protocols: { mqtt: {} },
});

const planFor = ({ hasMains, relays }: { hasMains?: boolean; relays: number }) => choosePowerPlan(hasMains, relays);

it("counts the nodes that have to relay, or returns undefined if the gateway is out of reach", () => {
  const relaysInGrid = ({ nodes, spacing }) => countRelays(scenarioWith(spacing), nodes, REQUEST);
  expect(relaysInGrid({ nodes: 9, spacing: "10 m" })).toBe(0);
  expect(relaysInGrid({ nodes: 40, spacing: "50 m" })).toBeGreaterThan(0);
  expect(relaysInGrid({ nodes: 9, spacing: "9 km" })).toBeUndefined();
});

it("plans mains power if it is offered, or if relays are needed and it is not ruled out", () => {
  expect(planFor({ relays: 0 }).kind).toBe("direct");
  expect(planFor({ relays: 0, hasMains: false }).kind).toBe("direct");
  expect(planFor({ relays: 0, hasMains: true }).kind).toBe("mains");
  expect(planFor({ relays: 3 }).kind).toBe("mains");
  expect(planFor({ relays: 3, hasMains: false }).kind).toBe("batteries");
});

it("gives a valid scenario for each power plan and MAC setting", () => {
  const folder = temporaryFolder();
  try {
    for (const power of [planFor({ relays: 3, hasMains: true }), BATTERIES, planFor({ relays: 0 })]) {
      const file = folder.write("power.yaml", JSON.stringify(applyPowerPlan(power, scenarioWith("25 m"))));
      for (const value of power.radio.values) {
        const checked = checkScenario({ file, seed: "1", set: [`${power.radio.path}=${value}`] });
        expect(checked.ok ? [] : checked.problems, `${power.radio.path}=${value}`).toEqual([]);
      }
    }
  } finally {
    folder.remove();
  }
});
