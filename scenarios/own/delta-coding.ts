/**
 * Rules for a tree: on each hop, a vector travels as the bytes that differ from the sender's latest key frame.
 * A lost key frame also loses the deltas that refer to it, so key frames recur.
 */
import { defineRules } from "resonance-sim/models";

interface Key {
  /** A byte that tells this key frame from earlier ones. */
  id: number;
  vector: Uint8Array;
}

interface State {
  sent?: Key & { to: number | undefined; uses: number };
  /** By the sender's address. */
  received: { [from: number]: Key };
}

const NOTHING = new Uint8Array();

export default defineRules({
  summary: "A vector is sent as its difference from a key frame.",
  parameters: { keyEvery: { type: "integer", doc: "The most frames per key frame.", minimum: 1, default: 8 } },
  state: (): State => ({ received: {} }),

  // A key frame has its vector, and its id as data. A delta has no vector, and pairs of index and byte after the id.
  outgoing(frame, { state, send, random }, { keyEvery }) {
    const { vector, to } = frame;
    const key = state.sent;
    const pairs = [...vector].flatMap((byte, index) => (byte === key?.vector[index] ? [] : [index, byte]));
    const fits = vector.length <= 256 && vector.length === key?.vector.length && pairs.length < vector.length;
    if (key && fits && key.to === to && key.uses++ < keyEvery)
      return send({ ...frame, vector: NOTHING, data: Uint8Array.of(key.id, ...pairs) });
    // After a reboot, a random id is unlikely to be the one that the receiver still has.
    const id = key ? (key.id + 1) % 256 : Math.floor(256 * random());
    state.sent = { id, vector, to, uses: 1 };
    send({ ...frame, data: Uint8Array.of(id) });
  },

  incoming(frame, { state, accept }) {
    const [id = 0, ...pairs] = frame.data;
    if (frame.vector.length > 0) state.received[frame.from!] = { id, vector: frame.vector };
    const key = state.received[frame.from!];
    if (key?.id !== id) return;
    const vector = key.vector.slice();
    for (let at = 0; at < pairs.length; at += 2) vector[pairs[at]!] = pairs[at + 1]!;
    accept({ ...frame, vector, data: NOTHING });
  },
});
