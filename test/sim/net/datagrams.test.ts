/** Compares the sender's tracking of fragmented datagrams with a model that has no handles or pools. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { SendOutcome } from "../../../sim/host.ts";
import { DatagramTracker } from "../../../sim/net/ip-network.ts";
import { checkProperty } from "../../support/properties.ts";

/** From best to worst. */
const OUTCOMES: readonly SendOutcome[] = ["acknowledged", "sent", "lost", "dropped"];

/** The part of the tracker that the tests use, so that faulty variants can replace it. */
type Tracker = Pick<DatagramTracker, "begin" | "frameEnded" | "forget">;
type Ended = (node: number, token: number, outcome: SendOutcome) => void;

/** A node begins a datagram, one frame of some open datagram ends, or a node goes down. Only datagrams with a token are reported. */
type Step =
  | { readonly kind: "begin"; readonly node: number; readonly hasToken: boolean; readonly frames: number }
  | { readonly kind: "end"; readonly pick: number; readonly outcome: SendOutcome }
  | { readonly kind: "forget"; readonly node: number };

const steps: fc.Arbitrary<readonly Step[]> = fc.array(
  fc.oneof(
    {
      weight: 4,
      arbitrary: fc.record({
        kind: fc.constant("begin" as const),
        node: fc.nat(3),
        hasToken: fc.boolean(),
        frames: fc.integer({ min: 1, max: 4 }),
      }),
    },
    {
      weight: 8,
      arbitrary: fc.record({
        kind: fc.constant("end" as const),
        pick: fc.nat(1000),
        outcome: fc.constantFrom(...OUTCOMES),
      }),
    },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant("forget" as const), node: fc.nat(3) }) },
  ),
  { maxLength: 60 },
);

interface PendingDatagram {
  readonly handle: number;
  readonly node: number;
  readonly token: number | undefined;
  framesLeft: number;
  readonly outcomes: SendOutcome[];
  isForgotten: boolean;
}

/** Runs the steps on a tracker and on the model; returns the reported and the expected outcomes. */
function compare(make: (ended: Ended) => Tracker, script: readonly Step[]) {
  const reported: string[] = [];
  const expected: string[] = [];
  const datagrams: PendingDatagram[] = [];
  const tracker = make((node, token, outcome) => reported.push(`${node} ${token} ${outcome}`));
  script.forEach((step, ordinal) => {
    if (step.kind === "begin") {
      const token = step.hasToken ? ordinal : undefined;
      const handle = tracker.begin(step.node, token, step.frames);
      datagrams.push({ handle, node: step.node, token, framesLeft: step.frames, outcomes: [], isForgotten: false });
    } else if (step.kind === "forget") {
      tracker.forget(step.node);
      for (const datagram of datagrams) datagram.isForgotten ||= datagram.node === step.node;
    } else {
      const open = datagrams.filter(({ framesLeft }) => framesLeft > 0);
      if (open.length === 0) return;
      const datagram = open[step.pick % open.length];
      tracker.frameEnded(datagram.handle, step.outcome);
      datagram.framesLeft--;
      datagram.outcomes.push(step.outcome);
      if (datagram.framesLeft > 0 || datagram.isForgotten || datagram.token === undefined) return;
      const worst = [...OUTCOMES].reverse().find((outcome) => datagram.outcomes.includes(outcome));
      expected.push(`${datagram.node} ${datagram.token} ${worst}`);
    }
  });
  const isHandleShared = datagrams.some((a) =>
    datagrams.some((b) => a !== b && a.handle === b.handle && a.framesLeft > 0 && b.framesLeft > 0),
  );
  return { reported, expected, isHandleShared };
}

const real = (ended: Ended): Tracker => new DatagramTracker(ended);

describe("DatagramTracker", () => {
  it("reports each datagram once, with the worst outcome of its frames, unless its sender went down", async () => {
    await fc.assert(
      fc.property(steps, (script) => {
        const { reported, expected, isHandleShared } = compare(real, script);
        expect(reported).toEqual(expected);
        expect(isHandleShared).toBe(false);
      }),
      { numRuns: 300 },
    );
  });

  it("lets a sender start its next datagram from the outcome callback", () => {
    const reported: string[] = [];
    const [sender, frames] = [5, 1];
    const tracker: DatagramTracker = new DatagramTracker((node, token, outcome) => {
      reported.push(`node ${node} token ${token} ${outcome}`);
      if (token < 3) tracker.frameEnded(tracker.begin(node, token + 1, frames), "sent");
    });
    tracker.frameEnded(tracker.begin(sender, 0, frames), "acknowledged");
    expect(reported).toEqual([
      "node 5 token 0 acknowledged",
      "node 5 token 1 sent",
      "node 5 token 2 sent",
      "node 5 token 3 sent",
    ]);
  });
});

describe("the reference model", () => {
  const differs = async (make: (ended: Ended) => Tracker) =>
    (
      await checkProperty(
        fc.property(steps, (script) => {
          const { reported, expected, isHandleShared } = compare(make, script);
          return !isHandleShared && reported.join() === expected.join();
        }),
        { seed: 1, numRuns: 300 },
      )
    ).failed;

  it("detects the last outcome in place of the worst, reports to a dead node, and early reuse of a handle", async () => {
    /** Reports the last outcome, ignores `forget`, or frees handles too early. */
    const faultyTracker =
      (fault: "last" | "remembers" | "reuses") =>
      (ended: Ended): Tracker => {
        const inner = new DatagramTracker((node, token, outcome) =>
          ended(node, token, fault === "last" ? last : outcome),
        );
        let last: SendOutcome = "sent";
        return {
          begin: (node, token, frames) =>
            fault === "reuses" ? inner.begin(node, token, 1) : inner.begin(node, token, frames),
          frameEnded: (handle, outcome) => {
            last = outcome;
            inner.frameEnded(handle, outcome);
          },
          forget: (node) => {
            if (fault !== "remembers") inner.forget(node);
          },
        };
      };
    for (const fault of ["last", "remembers", "reuses"] as const)
      expect(await differs(faultyTracker(fault)), fault).toBe(true);
    expect(await differs(real)).toBe(false);
  });
});
