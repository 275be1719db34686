/**
 * Counter-based random number streams.
 * `seedrandom` expands the seed into one key per purpose. Every draw in a run is then a pure function `f(key, entity, index or time)`,
 * computed with Threefry-2x32. This gives common random numbers: runs that differ in protocol, threshold or node count see the same sensor
 * data, losses and boot times.
 */
import seedrandom from "seedrandom";
import { BoundedCache } from "./bounded-cache.ts";
import { utf8Bytes } from "./bytes.ts";
import { normalFromUniforms } from "./maths.ts";
import { lanes, threefry, threefryEach } from "./threefry.ts";
import { TWO_POW_32 } from "./units.ts";

/** The RNG streams. Each has its own key, so no two share a random number. */
export type RngPurpose =
  | "topology"
  | "placement"
  | "mobility"
  | "shadowing"
  | "fading"
  | "boot"
  | "clock"
  | "sensor"
  | "sensor-phase"
  | "link-latency"
  | "link-loss"
  | "frame-error"
  | "mac-backoff"
  | "listening-phase"
  | "heartbeat-phase"
  | "node"
  | "encoder"
  | "audience"
  | "destination"
  | "faults"
  | "routing"
  | "site"
  | "clouds"
  | "ties";

/** A 64-bit Threefry key, as two signed 32-bit words. */
export interface RngKey {
  readonly k0: number;
  readonly k1: number;
}

const TWO_POW_53 = 9007199254740992;
/** Exceeds the high word of any time below 2^53, so the counters of repeats and first draws never collide. */
const REPEAT_COUNTER_TAG = 0x72707400;

/** `seedrandom` keeps only the low byte of each character, so it gets one character per UTF-8 byte. */
function seededGenerator(text: string): seedrandom.PRNG {
  return seedrandom(Array.from(utf8Bytes(text), (byte) => String.fromCharCode(byte)).join(""));
}

/** Seeding is slow, and a run asks for the same keys repeatedly. Own choice: the keys of a few seeds. */
const streamKeys = new BoundedCache<RngKey>(64);

/** Derives a stream's key from the scenario's seed. */
export function streamKey(seed: string, purpose: RngPurpose): RngKey {
  const text = `resonance-sim/${seed}/${purpose}`;
  return streamKeys.get(text, () => {
    const generator = seededGenerator(text);
    return { k0: generator.int32(), k1: generator.int32() };
  });
}

/** Creates a sequential generator, only for set-up work (placement, topology). */
export function setupStream(seed: string, purpose: RngPurpose): () => number {
  const generator = seededGenerator(`resonance-sim/${seed}/${purpose}/stream`);
  return () => generator.double();
}

/** Caches the last encoded name, which sensors request repeatedly. */
let encoded = { name: "", bytes: utf8Bytes("") };

/** Derives the subkey for `name` (a node, a link …) by absorbing its UTF-8 bytes eight at a time, then its length. */
export function deriveKey(key: RngKey, name: string): RngKey {
  if (name !== encoded.name) encoded = { name, bytes: utf8Bytes(name) };
  const { bytes } = encoded;
  let { k0, k1 } = key;
  for (let offset = 0; offset < bytes.length; offset += 8) {
    threefry(k0, k1, readWordLe(bytes, offset), readWordLe(bytes, offset + 4));
    k0 = lanes[0];
    k1 = lanes[1];
  }
  threefry(k0, k1, bytes.length, 0x6e616d65);
  return keyFromLanes();
}

/** Derives the key of an ordered pair: (a, b) and (b, a) differ. */
export function deriveKeyFrom(key: RngKey, inner: RngKey): RngKey {
  threefry(key.k0, key.k1, inner.k0, inner.k1);
  return keyFromLanes();
}

/** Orders keys by their unsigned words. */
export function keyPrecedes(key: RngKey, other: RngKey): boolean {
  const high = key.k0 >>> 0;
  const otherHigh = other.k0 >>> 0;
  return high < otherHigh || (high === otherHigh && key.k1 >>> 0 < other.k1 >>> 0);
}

/** V8 stores signed words inline but would box unsigned ones, and each node has several keys. */
function keyFromLanes(): RngKey {
  return { k0: lanes[0] | 0, k1: lanes[1] | 0 };
}

/**
 * A uniform draw in [0, 1) with 53 random bits.
 * @param ordinal a non-negative integer below 2^53 (a counter or a time in µs)
 */
export function uniform(key: RngKey, ordinal: number): number {
  threefry(key.k0, key.k1, ordinal | 0, (ordinal / TWO_POW_32) | 0); // integer arguments avoid boxing a double
  return wordsToUniform(lanes[0], lanes[1]);
}

/** Converts 53 of 64 random bits to a number in [0, 1). */
export function wordsToUniform(x0: number, x1: number): number {
  return ((x0 >>> 5) * 67108864 + (x1 >>> 6)) / TWO_POW_53;
}

/** A uniform draw for the `repeat`-th event of one kind at one instant. For `repeat` 0 it equals {@link uniform}. */
export function uniformAt(key: RngKey, timeUs: number, repeat: number): number {
  if (repeat === 0) return uniform(key, timeUs);
  threefry(key.k0, key.k1, repeat, REPEAT_COUNTER_TAG);
  return uniform({ k0: lanes[0], k1: lanes[1] }, timeUs);
}

/** Normal draws whose random words are generated in one call. Our choice. */
const NORMAL_BATCH = 256;

/** Scratch space of {@link uniformsAt} and {@link normals}, four words per draw. */
let quadruples = new Int32Array(8 * NORMAL_BATCH);

/**
 * Computes {@link uniformAt} for `count` consecutive keys into `draws`.
 * @param keys two words per key
 * @param first index of the first key
 * @param timeLow the time in µs modulo 2^32, with the rest in `timeHigh`; split to avoid boxing a double
 */
export function uniformsAt(
  keys: Int32Array,
  first: number,
  count: number,
  timeLow: number,
  timeHigh: number,
  repeat: number,
  draws: Float64Array,
): void {
  if (quadruples.length < count * 4) quadruples = new Int32Array(count * 8);
  const quads = quadruples;
  const isRepeat = repeat > 0;
  const c0 = isRepeat ? repeat : timeLow;
  const c1 = isRepeat ? REPEAT_COUNTER_TAG : timeHigh;
  for (let index = 0; index < count; index++) {
    const at = index << 2;
    const key = (first + index) << 1;
    quads[at] = keys[key];
    quads[at | 1] = keys[key | 1];
    quads[at | 2] = c0;
    quads[at | 3] = c1;
  }
  threefryEach(quads, count);
  if (isRepeat) {
    for (let at = 0; at < count << 2; at += 4) {
      quads[at | 2] = timeLow;
      quads[at | 3] = timeHigh;
    }
    threefryEach(quads, count);
  }
  for (let index = 0; index < count; index++) draws[index] = wordsToUniform(quads[index << 2], quads[(index << 2) | 1]);
}

/** 32 random bits as an unsigned integer. */
export function bits32(key: RngKey, ordinal: number): number {
  threefry(key.k0, key.k1, ordinal, (ordinal / TWO_POW_32) | 0);
  return lanes[0];
}

/** A uniform integer in [0, bound), without modulo bias beyond 2^-53. */
export function uniformBelow(key: RngKey, ordinal: number, bound: number): number {
  return Math.floor(uniform(key, ordinal) * bound);
}

function readWordLe(bytes: Uint8Array, offset: number): number {
  let value = 0;
  for (let i = 0; i < 4; i++) value |= (bytes[offset + i] ?? 0) << (8 * i);
  return value;
}

/** A key's `ordinal`-th standard normal draw, which uses two uniform draws. */
export function normal(key: RngKey, ordinal: number): number {
  return normalFromUniforms(uniform(key, 2 * ordinal), uniform(key, 2 * ordinal + 1));
}

/** `count` consecutive standard normal draws, starting at index `first`, written to the start of `draws`. */
export function normals(
  key: RngKey,
  first: number,
  count: number,
  draws: Float64Array = new Float64Array(count),
): Float64Array {
  const quads = quadruples;
  const { k0, k1 } = key;
  for (let done = 0; done < count; done += NORMAL_BATCH) {
    const batch = Math.min(NORMAL_BATCH, count - done);
    for (let at = 0, ordinal = 2 * (first + done); at < batch << 3; at += 4, ordinal++) {
      quads[at] = k0;
      quads[at | 1] = k1;
      quads[at | 2] = ordinal;
      quads[at | 3] = ordinal / TWO_POW_32;
    }
    threefryEach(quads, 2 * batch);
    for (let i = 0, at = 0; i < batch; i++, at += 8)
      draws[done + i] = normalFromUniforms(
        wordsToUniform(quads[at], quads[at | 1]),
        wordsToUniform(quads[at | 4], quads[at | 5]),
      );
  }
  return draws;
}

// A packed array of RNG keys; separate objects would take five times the memory.

export class RngKeyArray {
  readonly length: number;
  /** Key i is `words[2 i]` and `words[2 i + 1]`, signed. */
  readonly words: Int32Array;

  constructor(length: number, keyAt: (index: number) => RngKey) {
    this.length = length;
    this.words = new Int32Array(length * 2);
    for (let index = 0; index < length; index++) {
      const { k0, k1 } = keyAt(index);
      this.words[index * 2] = k0;
      this.words[index * 2 + 1] = k1;
    }
  }

  /** Returns a key as a new object. */
  at(index: number): RngKey {
    return { k0: this.words[index * 2], k1: this.words[index * 2 + 1] };
  }
}

/** MurmurHash3's finaliser (A. Appleby, public domain): each bit of the result depends on all bits of the word. */
export function avalanche(word: number): number {
  const once = Math.imul(word ^ (word >>> 16), 0x85ebca6b | 0);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35 | 0);
  return twice ^ (twice >>> 16);
}
