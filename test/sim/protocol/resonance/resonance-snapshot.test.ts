// A Resonance node on a fake host takes samples, receives events and waits. Restoring it from its snapshot must change nothing.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { PlainData, ProtocolNode } from "../../../../sim/host.ts";
import { encodeEvent } from "../../../../sim/protocol/resonance/semantic-event.ts";
import { packings } from "../../../../sim/protocol/resonance/vector/packings.ts";
import { EPOCH_US, FakeHost } from "../../../support/fake-host.ts";
import { assertProperty, reach } from "../../../support/properties.ts";
import { blockOf, encoder, protocolOf, type Settings } from "./support.ts";

type Step =
  | { readonly kind: "sample"; readonly value: number }
  | { readonly kind: "frame"; readonly value: number; readonly origin: number; readonly ttl: number }
  | { readonly kind: "wait"; readonly us: number };

const value = fc.integer({ min: 20, max: 80 });
const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ kind: fc.constant("sample" as const), value }),
  fc.record({ kind: fc.constant("frame" as const), value, origin: fc.nat(3), ttl: fc.nat(2) }),
  fc.record({ kind: fc.constant("wait" as const), us: fc.integer({ min: 0, max: 40_000 }) }),
);
const settings: fc.Arbitrary<Partial<Settings>> = fc.record({
  filter: fc.record({ scope: fc.constantFrom("own" as const, "mesh" as const) }),
  semanticDedup: fc.nat(2),
  seenCache: fc.constantFrom(2, 4096),
  heartbeat: fc.constantFrom("off" as const, 30_000),
  route: fc.constantFrom("flood" as const, "tree" as const),
});

function act(host: FakeHost, node: ProtocolNode, one: Step): void {
  if (one.kind === "wait") host.advance(one.us, node);
  else if (one.kind === "sample") {
    const block = blockOf([one.value]);
    if (node.scanSamples(block, 0, 1) === 0) node.onSample(block, 0, host.nowUs);
  } else {
    const vector = packings.trit5.encode(encoder.encode(one.value).components);
    const timestampMs = EPOCH_US / 1000 + one.value;
    node.onFrame(
      encodeEvent({ nodeId: `n${one.origin}`, timestampMs, vector, dimensions: 384, ttl: one.ttl }),
      one.origin,
    );
  }
}

/** All that can be observed of a host. */
const observed = ({ sent, deliveries, publications, notes, timers, rescans }: FakeHost) => ({
  sent,
  deliveries,
  publications,
  notes,
  timers: [...timers].sort(([a], [b]) => a - b),
  rescans,
});

interface RunOptions {
  readonly restoreAt?: number;
  readonly through?: (state: PlainData) => PlainData;
  readonly beforeStep?: (node: ProtocolNode) => void;
}

/** Runs the steps. Before step `restoreAt`, if given, the node is restored from its snapshot, which `through` copies or damages. */
function run(
  changes: Partial<Settings>,
  steps: readonly Step[],
  { restoreAt, through = structuredClone, beforeStep }: RunOptions = {},
) {
  const protocol = protocolOf(changes);
  const host = new FakeHost({ nextHopToGateway: 1, draws: [0.3, 0.9, 0.1] });
  let node = protocol.create(host);
  node.start();
  steps.forEach((one, i) => {
    if (i === restoreAt) {
      reach("the node is restored after it has published", host.publications.length > 0);
      reach("the node is restored while a timer runs", host.timers.size > 0);
      node = protocol.restore(host, through(node.snapshot()));
    }
    beforeStep?.(node);
    act(host, node, one);
  });
  return { observed: observed(host), state: node.snapshot() };
}

const steps = fc.array(step, { minLength: 1, maxLength: 25 });

test("a node restored from a snapshot behaves identically", async () => {
  await assertProperty(
    ["the node is restored after it has published", "the node is restored while a timer runs"],
    fc.property(settings, steps, fc.nat(24), (changes, schedule, at) => {
      expect(run(changes, schedule, { restoreAt: at % schedule.length })).toEqual(run(changes, schedule));
    }),
    { numRuns: 200 },
  );
});

test("the comparison detects a snapshot that omits the last state", () => {
  const schedule: Step[] = [
    { kind: "sample", value: 50 },
    { kind: "sample", value: 50 },
  ];
  const withoutLastState = (state: PlainData) => ({ ...(state as { [key: string]: PlainData }), last: null });
  expect(run({}, schedule, { restoreAt: 1, through: withoutLastState })).not.toEqual(run({}, schedule));
});

test("taking a snapshot changes nothing", async () => {
  await assertProperty(
    ["the node both publishes and delivers"],
    fc.property(settings, steps, (changes, schedule) => {
      const reference = run(changes, schedule);
      const { publications, deliveries } = reference.observed;
      reach("the node both publishes and delivers", publications.length > 0 && deliveries.length > 0);
      expect(run(changes, schedule, { beforeStep: (node) => node.snapshot() })).toEqual(reference);
    }),
  );
});
