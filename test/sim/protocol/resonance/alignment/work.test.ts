/** The processor work of alignment in a line of gateway, relay and sensor. Anchors are reference vectors that both sides encode. */
import { expect, it } from "vitest";
import { rotationWork, solvingWork } from "../../../../../sim/protocol/resonance/alignment/alignment-network.ts";
import { Exchange, encoder, GATEWAY, SENSOR, settings } from "./exchange.ts";

const { anchors } = settings.alignment;
const DIMENSIONS = 16;
const each = (work: object) => JSON.stringify(work);
const { work } = encoder;
const encodingWork = (count) => ({ ...work, operations: count * work.operations, bytes: count * work.bytes });

it("charges both sides for encoding anchors, and the gateway for each solution, event and probe", () => {
  const exchange = new Exchange({ frame: 96 });
  exchange.settle(60_000_000);
  expect(exchange.isAligned).toBe(true);
  const worked = (node: number) => exchange.hosts[node].worked.map(({ work }) => each(work));
  expect(encoder.work.operations).toBeGreaterThan(0);
  // A frame holds one anchor.
  expect(worked(SENSOR)).toEqual(new Array(anchors).fill(each(encodingWork(1))));
  const aligning = [encodingWork(anchors), solvingWork(anchors, DIMENSIONS)].map(each);
  // The relay is a sensor too.
  expect(worked(GATEWAY)).toEqual([...aligning, aligning[1]]);
  exchange.sample(20);
  exchange.settle(30_000_000);
  const reading = each(rotationWork(DIMENSIONS));
  expect(worked(GATEWAY).slice(3)).toEqual([reading]);
  // Just over an hour: the sensor and the relay each send one probe.
  exchange.settle(3_700_000_000, 60_000_000);
  const probing = [each(encodingWork(1)), reading];
  expect(worked(GATEWAY).slice(4)).toEqual([...probing, ...probing]);
  expect(worked(SENSOR).length).toBe(anchors + 1);
});

it("encodes an anchor twice if it spans two frames", () => {
  // The default frames of 64 bytes hold half an anchor.
  const exchange = new Exchange();
  exchange.settle(60_000_000);
  expect(exchange.hosts[SENSOR].worked.length).toBe(2 * anchors);
});
