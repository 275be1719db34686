/** Each node's transmit queue is a linked list of indices into one shared pool of transmissions. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { NO_TRANSMISSION, TransmissionPool, TransmissionQueues } from "../../../sim/net/transmission-pool.ts";

const NODES = 3;
const FRAME = new Uint8Array(1);

/** Each step enqueues a transmission at `node`, or asks `node` to remove the one at `position` in the queue of `owner`. */
const step = fc.record({
  node: fc.nat(NODES - 1),
  isRemoval: fc.boolean(),
  owner: fc.nat(NODES - 1),
  position: fc.nat(9),
});

test("transmission queues match an array model, and remove only their own entries", async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 120 }), (steps) => {
      const pool = new TransmissionPool();
      const queues = new TransmissionQueues(NODES, pool);
      const models: number[][] = Array.from({ length: NODES }, () => []);
      for (const { node, isRemoval, owner, position } of steps) {
        if (!isRemoval) {
          const index = pool.allocate(node, 0, FRAME, 0, 0);
          queues.push(node, index);
          models[node].push(index);
        } else if (position < models[owner].length) {
          const index = models[owner][position];
          expect(queues.has(node, index)).toBe(node === owner);
          queues.remove(node, index);
          if (node === owner) {
            models[owner].splice(position, 1);
            pool.release(index);
          }
        }
        models.forEach((model, at) => {
          const found: number[] = [];
          for (let index = queues.first(at); index !== NO_TRANSMISSION; index = pool.at(index).next) found.push(index);
          expect(found).toEqual(model);
          expect(queues.length(at)).toBe(model.length);
        });
      }
    }),
  );
});
