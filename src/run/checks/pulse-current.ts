/** Warns of nodes whose peak current is too high for their cells. */

import { isAccelerated } from "../../../models/accelerator/processor.ts";
import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { peakCurrents, radioPeakA } from "../../../sim/energy/peak-load.ts";
import { sampleWorkOn, workAt } from "../../../sim/node/processor.ts";
import { adaptWorldToProtocol, type EquippedProtocol, withAccelerator } from "../../../sim/protocol-world-spec.ts";
import type { NodeSpec, WorldSpec } from "../../../sim/world-spec.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";

/** Our choice. Ratings are cautious: twice its own costs a CR2032 only 9 % of its capacity (TI, SWRA349). */
const TOLERATED_MULTIPLE = 3;
/** Our choice. Below this share of its charge, a coin cell's sag explains more of a lifetime than its rating does. */
const NOTED_SHARE = 0.5;

/** Warns of coin cells that fail at the first peak, or else notes those that lose most of their charge. */
export function sagWarnings(world: WorldSpec, protocols: readonly BuiltProtocol[]): Diagnostic[] {
  if (!world.nodes.some(({ battery }) => battery?.atPeak)) return [];
  return protocols.flatMap(({ name, protocol }) => {
    const peakA = peakCurrents(adaptWorldToProtocol(world, protocol), protocol);
    const weak = world.nodes.flatMap(({ name: node, battery }, index) => {
      if (battery?.atPeak === undefined) return [];
      const currentA = peakA(index);
      const { failsFresh, capacityC } = battery.atPeak(currentA);
      const share = failsFresh ? 0 : capacityC / battery.capacityC;
      return share < NOTED_SHARE ? [{ node, currentA, share }] : [];
    });
    if (weak.length === 0) return [];
    const worst = weak.reduce((a, b) => (b.share < a.share ? b : a));
    const fails = worst.share === 0;
    const count = weak.filter(({ share }) => !fails || share === 0).length;
    const effect = fails
      ? "sags below the cut-off even when fresh, so its lifetime is 0"
      : `yields only ${formatShare(worst.share)} of its charge`;
    const text = `At a peak of ${toMilli(worst.currentA)} mA, the coin cell of ${worst.node} ${effect}${count === 1 ? "" : ` (${count} nodes are overloaded)`}. This assumes that no capacitor supplies the peak (battery.buffered).`;
    const level = fails ? "warning" : "note";
    return aboutProtocol(name, [diagnose("cell-sags", text, { level, path: "battery", values: { count, ...worst } })]);
  });
}

/** For cells of unknown resistance: warns once of radios and once of accelerators that draw far more than the rated pulse current. */
export function pulseCurrentWarnings(world: WorldSpec, protocols: readonly EquippedProtocol[]): Diagnostic[] {
  const { nodes } = world;
  if (nodes.every(({ battery }) => battery?.pulseA === undefined)) return [];
  const users = protocols.map((protocol) => ({
    equipped: withAccelerator(nodes, protocol.acceleratorOn),
    sampleWork: sampleWorkOn(nodes, protocol),
  }));
  const acceleratorA = (node: number) =>
    users.reduce((most, { equipped, sampleWork }) => {
      const { activeA = 0, sleepA = 0 } = equipped[node].accelerator ?? {};
      return Math.max(most, sleepA + (isAccelerated(workAt(sampleWork, node), equipped[node]) ? activeA : 0));
    }, 0);
  return [
    ...overloadWarnings("radio", nodes, (node) => radioPeakA(world, node)),
    ...overloadWarnings("accelerator", nodes, acceleratorA),
  ];
}

/** The worst of the nodes that draw far more than their cell's pulse current, and their number. */
function findOverload(nodes: readonly NodeSpec[], currentOf: (node: number) => number) {
  const overloaded = nodes.flatMap(({ name, battery }, node) => {
    if (battery?.pulseA === undefined) return [];
    const currentA = currentOf(node);
    return currentA > TOLERATED_MULTIPLE * battery.pulseA ? [{ node: name, currentA, pulseA: battery.pulseA }] : [];
  });
  if (overloaded.length === 0) return undefined;
  const worst = overloaded.reduce((a, b) => (b.currentA / b.pulseA > a.currentA / a.pulseA ? b : a));
  return { count: overloaded.length, ...worst };
}

const toMilli = (value: number) => Number((1000 * value).toPrecision(3));

function overloadWarnings(load: string, nodes: readonly NodeSpec[], currentOf: (node: number) => number): Diagnostic[] {
  const worst = findOverload(nodes, currentOf);
  if (worst === undefined) return [];
  const [drawnMa, pulseMa] = [worst.currentA, worst.pulseA].map(toMilli);
  const others = worst.count === 1 ? "" : ` (${worst.count} nodes are overloaded)`;
  const text = `The ${load} of ${worst.node} draws ${drawnMa} mA, but its cell supplies pulses of only ${pulseMa} mA${others}. The lifetime holds only with a buffer capacitor that supplies each pulse.`;
  return [diagnose("pulse-current", text, { path: "battery", values: { load, ...worst } })];
}
