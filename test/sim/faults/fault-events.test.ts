// Injected faults on the lossless line 0 (gateway) – 1 – 2, with one sample per second. A trace is a run's event log, in which each row
// names the row that caused it. The digest is a hash of the run's events.
import { expect, it } from "vitest";
import type { WorldFault } from "../../../sim/faults/fault.ts";
import { NO_ROW, Trace } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import { hasKind } from "../../support/kinds.ts";
import { PROTOCOLS } from "../../support/protocols.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const S = 1e6;
const span = { nodes: [1, 2], atUs: 2 * S, untilUs: 5 * S };
const faults: readonly WorldFault[] = [
  { kind: "down", atUs: S, node: 1, isForGood: false },
  { kind: "loss", ...span, others: "all", isInwards: true, isOutwards: false, share: 1 },
  {
    kind: "sensor",
    ...span,
    isStuck: true,
    gain: 1,
    offset: 0,
    withinUs: 0,
    noise: 0,
    untilUs: Number.POSITIVE_INFINITY,
  },
  { kind: "up", atUs: 4 * S, node: 1, keepsMemory: false },
];
const spec = { ...worldOf({ ...PLAIN, nodes: 3, samples: 10 }), faults };

it("the trace records the start and end of each fault per node, and the fault as the cause of an outage", () => {
  const trace = new Trace(100_000);
  const untraced = new World(spec, PROTOCOLS.deadband);
  const traced = new World({ ...spec, trace }, PROTOCOLS.deadband);
  untraced.run();
  traced.run();
  expect(traced.digest.total()).toEqual(untraced.digest.total());
  const rows = Array.from({ length: trace.length }, (_, row) => ({ ...trace.row(row), row }));
  const named = rows.map((row) => ({ ...row, name: trace.kinds[row.kind].name }));
  const ofFaults = named.filter(({ name }) => name.startsWith("fault "));
  expect(ofFaults.map(({ timeUs, node, name }) => `${timeUs / S} s, node ${node}, ${name}`)).toEqual([
    "1 s, node 1, fault begins: down",
    "2 s, node 1, fault begins: jammed",
    "2 s, node 2, fault begins: jammed",
    "2 s, node 1, fault begins: sensor-stuck",
    "2 s, node 2, fault begins: sensor-stuck",
    "4 s, node 1, fault ends: down",
    "5 s, node 1, fault ends: jammed",
    "5 s, node 2, fault ends: jammed",
  ]);
  const died = named.find(({ name }) => name === "died")!;
  expect(died.cause).toBe(ofFaults[0].row);
  expect(ofFaults.every(({ cause }) => cause === NO_ROW)).toBe(true);
});

it("a duplication fault has no effect on a protocol if the duplicate filter drops every copy", () => {
  const duplicateAtOnce: WorldFault = { kind: "arrivals", ...span, nodes: [0], delayUs: 0, share: 1 };
  const duplicateLater: WorldFault = { ...duplicateAtOnce, delayUs: 10_000 };
  const effectOn = (protocol: keyof typeof PROTOCOLS, fault: WorldFault) => {
    const world = new World({ ...spec, faults: [fault] }, PROTOCOLS[protocol]);
    world.run();
    return {
      madeCopies: world.effectiveFaults.has(fault),
      copiesPassedFilter: world.duplicateFaults!.effectiveFaults.has(fault),
    };
  };
  expect(effectOn("send-all", duplicateAtOnce)).toEqual({ madeCopies: true, copiesPassedFilter: false });
  if (hasKind("latent-stream"))
    expect(effectOn("latent-stream", duplicateAtOnce)).toEqual({ madeCopies: true, copiesPassedFilter: true });
  expect(effectOn("send-all", duplicateLater)).toEqual({ madeCopies: true, copiesPassedFilter: false });
});
