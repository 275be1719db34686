/** Finds the routes that RPL has when a run's first fault is tested. They can differ from the planned ones, and between protocols. */

import { NO_PARENT } from "../../../sim/net/etx-tree.ts";
import type { EquippedProtocol } from "../../../sim/protocol-world-spec.ts";
import { World } from "../../../sim/world.ts";
import { testAlarmsOf } from "../../scenario/alarms.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { BuiltWorld } from "./built-world.ts";
import { testsOf } from "./test-alarms.ts";

/** Whether the relay that fails, or the node with the lone alarm, depends on those routes. */
export function needsSurvey({ routing, audience, faults = [] }: Settings): boolean {
  const testAlarms = testAlarmsOf(audience);
  if (routing !== "rpl" || testAlarms === undefined) return false;
  return testAlarms.who === "farthest" || faults.some(({ who }) => who === "main-relay");
}

/** Simulates until then, and returns each node's next hop; `undefined` without RPL or a test. */
export function surveyRoutes(
  { world: spec, testedNodes }: BuiltWorld,
  protocol: EquippedProtocol,
): Int32Array | undefined {
  const tests = (testedNodes?.flat() ?? spec.nodes).flatMap(testsOf);
  const ofFaults = tests.filter(({ fault }) => fault !== undefined);
  const atUs = (ofFaults.length > 0 ? ofFaults : tests).reduce((us, { fromUs }) => Math.min(us, fromUs), Infinity);
  if (protocol.routes !== "rpl" || atUs === Infinity) return undefined;
  const world = new World(spec, protocol, []);
  world.runUntil(atUs - 1);
  return Int32Array.from(spec.nodes, (_, node) => world.network.nextHopToGateway(node) ?? NO_PARENT);
}
