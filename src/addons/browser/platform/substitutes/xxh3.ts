/**
 * XXH3-64 with seed 0, without WebAssembly (https://github.com/Cyan4973/xxHash/blob/dev/doc/xxhash_spec.md). Short inputs use BigInt, as in
 * the specification; long ones use much faster 32-bit arithmetic.
 */

/** The specification's default secret. */
const SECRET_HEX =
  "b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671fcb79e64eccc0e578825ad07dccff7221" +
  "b8084674f743248ee03590e6813a264c3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8" +
  "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364eac5ac8334d3ebc3c581a0fffa1363eb" +
  "170ddd51b7f0da49d316552629d4689e2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e";
const secret = Uint8Array.from({ length: SECRET_HEX.length / 2 }, (_, i) =>
  Number(`0x${SECRET_HEX.slice(2 * i, 2 * i + 2)}`),
);
const secretView = new DataView(secret.buffer);

const P32_1 = 0x9e3779b1n;
const P32_2 = 0x85ebca77n;
const P32_3 = 0xc2b2ae3dn;
const P64_1 = 0x9e3779b185ebca87n;
const P64_2 = 0xc2b2ae3d27d4eb4fn;
const P64_3 = 0x165667b19e3779f9n;
const P64_4 = 0x85ebca77c2b2ae63n;
const P64_5 = 0x27d4eb2f165667c5n;
const MIX_1 = 0x165667919e3779f9n;
const MIX_2 = 0x9fb21c651e98df25n;

/** Maximum input length of each variant, in bytes. */
const TINY = 3;
const SMALL = 8;
const SHORT = 16;
const MEDIUM = 240;
const STRIPE = 64;
const STRIPES_PER_BLOCK = (secret.length - STRIPE) / 8;

const wrap64 = (value: bigint) => BigInt.asUintN(64, value);
const read = (view: DataView, at: number) => view.getBigUint64(at, true);
const secretAt = (at: number) => read(secretView, at);

/** XOR of the two halves of the 128-bit product. */
function mulFold64(a: bigint, b: bigint): bigint {
  const product = a * b;
  return wrap64(product) ^ (product >> 64n);
}

function avalanche(value: bigint): bigint {
  const mixed = wrap64((value ^ (value >> 37n)) * MIX_1);
  return mixed ^ (mixed >> 32n);
}

function avalancheXxh64(value: bigint): bigint {
  const first = wrap64((value ^ (value >> 33n)) * P64_2);
  const second = wrap64((first ^ (first >> 29n)) * P64_3);
  return second ^ (second >> 32n);
}

/** Returns the XXH3-64 hash. */
export function xxh3(bytes: Uint8Array): bigint {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const { length } = bytes;
  if (length === 0) return avalancheXxh64(secretAt(56) ^ secretAt(64));
  if (length <= TINY) return hash1To3(bytes);
  if (length <= SMALL) return hash4To8(view);
  if (length <= SHORT) return hash9To16(view);
  return length <= MEDIUM ? hash17To240(view) : hashLong(view);
}

function hash1To3(bytes: Uint8Array): bigint {
  const { length } = bytes;
  const combined = (bytes[length - 1] | (length << 8) | (bytes[0] << 16) | (bytes[length >> 1] << 24)) >>> 0;
  const key = secretView.getUint32(0, true) ^ secretView.getUint32(4, true);
  return avalancheXxh64(BigInt((combined ^ key) >>> 0));
}

function hash4To8(view: DataView): bigint {
  const length = view.byteLength;
  const first = BigInt(view.getUint32(0, true));
  const last = BigInt(view.getUint32(length - 4, true));
  const value = secretAt(8) ^ secretAt(16) ^ (last | (first << 32n));
  const rotated = value ^ wrap64((value << 49n) | (value >> 15n)) ^ wrap64((value << 24n) | (value >> 40n));
  const mixed = wrap64(rotated * MIX_2);
  const again = wrap64((mixed ^ ((mixed >> 35n) + BigInt(length))) * MIX_2);
  return again ^ (again >> 28n);
}

function hash9To16(view: DataView): bigint {
  const length = view.byteLength;
  const low = secretAt(24) ^ secretAt(32) ^ read(view, 0);
  const high = secretAt(40) ^ secretAt(48) ^ read(view, length - 8);
  return avalanche(wrap64(BigInt(length) + byteSwap64(low) + high + mulFold64(low, high)));
}

function byteSwap64(value: bigint): bigint {
  const view = new DataView(new ArrayBuffer(8));
  view.setBigUint64(0, value);
  return read(view, 0);
}

/** Mixes 16 input bytes with 16 bytes of the secret. */
function mixed(view: DataView, at: number, key: number): bigint {
  return mulFold64(read(view, at) ^ secretAt(key), read(view, at + 8) ^ secretAt(key + 8));
}

function hash17To240(view: DataView): bigint {
  const length = view.byteLength;
  let sum = wrap64(BigInt(length) * P64_1);
  if (length <= 128) {
    for (let i = Math.floor((length - 1) / 32); i >= 0; i--) {
      sum += mixed(view, 16 * i, 32 * i) + mixed(view, length - 16 * (i + 1), 32 * i + 16);
    }
    return avalanche(wrap64(sum));
  }
  for (let i = 0; i < 8; i++) sum += mixed(view, 16 * i, 16 * i);
  sum = avalanche(wrap64(sum));
  for (let i = 8; i < Math.floor(length / 16); i++) sum += mixed(view, 16 * i, 16 * (i - 8) + 3);
  return avalanche(wrap64(sum + mixed(view, length - 16, 136 - 17)));
}

/** Eight 64-bit accumulators, as low and high words. */
const sums = new Uint32Array(16);
const START = [P32_3, P64_1, P64_2, P64_3, P64_4, P32_2, P64_5, P32_1];

function hashLong(view: DataView): bigint {
  const length = view.byteLength;
  new BigUint64Array(sums.buffer).set(START);
  const stripes = Math.floor((length - 1) / STRIPE);
  for (let stripe = 0; stripe < stripes; stripe++) {
    const place = stripe % STRIPES_PER_BLOCK;
    accumulate(view, stripe * STRIPE, 8 * place);
    if (place === STRIPES_PER_BLOCK - 1) scramble();
  }
  accumulate(view, length - STRIPE, secret.length - STRIPE - 7);
  const all = new BigUint64Array(sums.buffer);
  let sum = wrap64(BigInt(length) * P64_1);
  for (let i = 0; i < 4; i++) {
    sum += mulFold64(all[2 * i] ^ secretAt(11 + 16 * i), all[2 * i + 1] ^ secretAt(19 + 16 * i));
  }
  return avalanche(wrap64(sum));
}

/** Accumulates a stripe: each lane's input goes to its neighbour, and the product of its two keyed words to the lane itself. */
function accumulate(view: DataView, at: number, key: number): void {
  for (let lane = 0; lane < 16; lane += 2) {
    const low = view.getInt32(at + 4 * lane, true);
    const high = view.getInt32(at + 4 * lane + 4, true);
    add(lane ^ 2, low >>> 0, high);
    const a = (low ^ secretView.getInt32(key + 4 * lane, true)) >>> 0;
    const b = (high ^ secretView.getInt32(key + 4 * lane + 4, true)) >>> 0;
    add(lane, Math.imul(a, b) >>> 0, mulHigh32(a, b));
  }
}

function add(lane: number, low: number, high: number): void {
  const sum = sums[lane] + low;
  sums[lane] = sum;
  sums[lane + 1] = sums[lane + 1] + high + (sum > 0xffff_ffff ? 1 : 0);
}

/** The high word of a 32 × 32-bit product; every step is exact in a double. */
function mulHigh32(a: number, b: number): number {
  const low = Math.floor(((a & 0xffff) * b) / 0x1_0000);
  return Math.floor(((a >>> 16) * b + low) / 0x1_0000);
}

function scramble(): void {
  const all = new BigUint64Array(sums.buffer);
  for (let lane = 0; lane < 8; lane++) {
    const value = all[lane];
    all[lane] = (value ^ (value >> 47n) ^ secretAt(secret.length - STRIPE + 8 * lane)) * P32_1;
  }
}
