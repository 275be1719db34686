// The CPU work of alignment in an `Exchange`: a line of gateway, relay and sensor, which `settle(forUs, stepUs)` runs without loss.
// Anchors are reference vectors that both sides encode; from them the gateway solves for a rotation, which it applies to each reading.
// A probe is one further anchor per hour, to detect drift.
import { expect, it } from "vitest";
import { rotationWork, solvingWork } from "../../../../../sim/protocol/resonance/alignment/alignment-network.ts";
import { Exchange, encoder, GATEWAY, SENSOR, settings } from "./exchange.ts";

const SECOND_US = 1_000_000;

const { anchors } = settings.alignment;
const DIMENSIONS = 16;
const asText = (work: object) => JSON.stringify(work);
const { work } = encoder;
const encodingWork = (count) => ({ ...work, operations: count * work.operations, bytes: count * work.bytes });

it("charges both sides for encoding anchors, and the gateway for each solution, event and probe", () => {
  const exchange = new Exchange({ frame: 96 });
  exchange.settle(60 * SECOND_US);
  expect(exchange.isAligned).toBe(true);
  const workOf = (node: number) => exchange.hosts[node].worked.map(({ work }) => asText(work));
  expect(encoder.work.operations).toBeGreaterThan(0);
  // A frame holds one anchor.
  expect(workOf(SENSOR)).toEqual(new Array(anchors).fill(asText(encodingWork(1))));
  const solving = asText(solvingWork(anchors, DIMENSIONS));
  // The gateway encodes its anchors once, and solves twice: the relay is a sensor too.
  expect(workOf(GATEWAY)).toEqual([asText(encodingWork(anchors)), solving, solving]);
  exchange.sample(20);
  exchange.settle(30 * SECOND_US);
  const reading = asText(rotationWork(DIMENSIONS));
  expect(workOf(GATEWAY).slice(3)).toEqual([reading]);
  // Just over an hour: the sensor and the relay each send one probe.
  exchange.settle(3_700 * SECOND_US, 60 * SECOND_US);
  const probing = [asText(encodingWork(1)), reading];
  expect(workOf(GATEWAY).slice(4)).toEqual([...probing, ...probing]);
  expect(workOf(SENSOR).length).toBe(anchors + 1);
});

it("encodes an anchor twice if it spans two frames", () => {
  // The default frames of 64 bytes hold half an anchor.
  const exchange = new Exchange();
  exchange.settle(60 * SECOND_US);
  expect(exchange.hosts[SENSOR].worked.length).toBe(2 * anchors);
});
