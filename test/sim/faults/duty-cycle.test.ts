/** Regulatory duty cycle: firmware keeps the airtime budget in RAM and resets it on reboot (LoRaMac-node, LoRaMac.c). */
import { expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import { withOutages } from "../../support/drawn-faults.ts";
import { loraWorld } from "../../support/lora-worlds.ts";
import { PROTOCOLS } from "../../support/protocols.ts";
import { nodeOf, PLAIN } from "../../support/worlds.ts";

const HOUR_US = 3_600_000_000;
/** The oldest of sixty minutes is forgotten up to a minute early: see sim/radio/lora/duty-cycle.ts. */
const WINDOW_US = HOUR_US - 60_000_000;
const DUTY_LIMIT = 0.001;
const NODES = 3;

/** The highest duty cycle of any node in any hour, when a gateway and two LoRa nodes that send every 10 s run for 2 h. */
function peakDutyCycle({ dutyRule, rebootsPerNode }: { dutyRule: "hour" | "none"; rebootsPerNode: number }): number {
  const snrDb = () => 10;
  const spec = loraWorld(NODES, snrDb, { dutyRule, shares: [DUTY_LIMIT] }, 2 * HOUR_US);
  const recipe = { ...PLAIN, nodes: NODES, periodUs: 10_000_000, samples: 700 };
  const nodes = spec.nodes.map((node, i) => ({ ...nodeOf(recipe, node.name, i === 0), board: node.board }));
  // Nodes 1 and 2 reboot in turn, all within the first hour; `from` and `lasts` are fractions of the run.
  const outages = [1, 2, 1, 2]
    .slice(0, 2 * rebootsPerNode)
    .map((node, i) => ({ node, from: 0.1 + 0.1 * i, lasts: 0.001, keepsMemory: i > 1 }));
  const sent: { node: number; atUs: number; airtimeUs: number }[] = [];
  const frameOnAir = (node: number, atUs: number, airtimeUs: number) => sent.push({ node, atUs, airtimeUs });
  new World(withOutages({ ...spec, nodes }, outages), PROTOCOLS["send-all"], [{ frameOnAir }]).run();
  expect(sent.length).toBeGreaterThan(0);
  const airtimeOfHourUpTo = (last: (typeof sent)[number]) =>
    sent
      .filter(({ node, atUs }) => node === last.node && atUs <= last.atUs && atUs > last.atUs - WINDOW_US)
      .reduce((sum, { airtimeUs }) => sum + airtimeUs, 0);
  return Math.max(...sent.map(airtimeOfHourUpTo)) / HOUR_US;
}

it("nodes obey the duty-cycle limit, but a reboot resets their budget", () => {
  expect(peakDutyCycle({ dutyRule: "hour", rebootsPerNode: 0 })).toBeLessThanOrEqual(DUTY_LIMIT);
  const withReboots = peakDutyCycle({ dutyRule: "hour", rebootsPerNode: 2 });
  expect(withReboots).toBeGreaterThan(DUTY_LIMIT);
  // Two reboots give a node three budgets.
  expect(withReboots).toBeLessThanOrEqual(3 * DUTY_LIMIT);
  expect(peakDutyCycle({ dutyRule: "none", rebootsPerNode: 0 })).toBeGreaterThan(3 * DUTY_LIMIT);
});
