/** A gateway's queue holds a fan-out to all subscribers; other nodes have the scenario's queue size. */
import { afterEach, expect, it, vi } from "vitest";
import { FrameQueue } from "../../../../sim/radio/ieee802154/frame-queue.ts";
import { runText } from "../../../support/scenarios.ts";

const SCENE = `
title: Everyone listens
duration: 20 min
nodes: { count: 16, gateways: 1, placement: { kind: grid, spacing: 10 m } }
radio: { listening: always-on }
sensor: { kind: vibration, every: 2 min }
audience: all
protocols: { mqtt-sn: }
`;

const delivered = (set: readonly string[] = []) => runText(SCENE, set).protocols["mqtt-sn"].metrics.deliveryRatio;

afterEach(() => {
  vi.restoreAllMocks();
});

it("a gateway forwards a message to more subscribers than a node's queue could hold", () => {
  expect(delivered()).toBeGreaterThan(0.95);
  expect(delivered(["radio.queue=2"])).toBeGreaterThan(0.95);
});

it("a gateway with a node's queue size loses many of these messages (negative control)", () => {
  const { push } = FrameQueue.prototype;
  vi.spyOn(FrameQueue.prototype, "push").mockImplementation(function (this: FrameQueue, node, to, frame, token) {
    // Limits every queue to 8 frames.
    return this.size(node) < 8 && push.call(this, node, to, frame, token);
  });
  expect(delivered()).toBeLessThan(0.7);
});
