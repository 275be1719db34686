/** The functions that firmware may import: those of the two headers, and what the C library needs for `printf` and `assert`. */
import { US_PER_MS } from "../../../../../models/base/units.ts";
import { NO_SAMPLE, recordProblem } from "../../../../../sim/host.ts";
import { fail } from "./core.ts";
import type { BoardCall } from "./firmware-node.ts";
import { RADIO_BOARD } from "./radio-board.ts";

const BROADCAST = -1;
const NOBODY = -2;
const FOREVER = -1;
const WASI_CHARACTER_DEVICE = 2;
const WASI_EBADF = 8;

/** Timer 0 belongs to `loop()`. */
const hostTimer = (timer: number) => (timer >= 0 && timer < 256 ? timer + 1 : fail("a timer outside 0 to 255"));
const toUs = (ms: number) => (ms >>> 0) * US_PER_MS;
/** Any 64 bits, as from a corrupted frame, become a safe integer. */
const toTimestampMs = (bits: number | bigint) => Number(BigInt.asUintN(53, BigInt(bits)));

export const BOARD: { readonly [name: string]: BoardCall } = {
  ...RADIO_BOARD,
  node_address: ({ host }) => host.address,
  is_gateway: ({ host }) => host.isGateway,
  is_leaf: ({ host }) => host.isLeaf,
  next_hop: ({ host }) => host.nextHopToGateway() ?? NOBODY,
  neighbour: ({ host }, index) => host.neighbours()[index] ?? NOBODY,
  node_position({ core, host }, at) {
    const view = core.words(at, 24);
    const position = host.position();
    if (position === undefined) return false;
    for (const [i, metres] of [position.x, position.y, position.z].entries()) view.setFloat64(at + 8 * i, metres, true);
    return true;
  },
  battery_left: ({ host }) => host.batteryLeft() ?? -1,
  setting: ({ core }, name, fallback) => core.settings.env.get(core.text(name)) ?? fallback,
  random_below: ({ host }, limit) => Math.floor(host.random() * (limit >>> 0)),

  millis: ({ host }) => host.uptimeMs(),
  timer_start: ({ host }, timer, ms) => host.setTimer(hostTimer(timer), toUs(ms)),
  timer_stop: ({ host }, timer) => host.cancelTimer(hostTimer(timer)),
  sleep_after_loop({ state }, ms) {
    state.sleepUs = ms === FOREVER ? FOREVER : toUs(ms);
    state.idle = null;
  },
  blocking_delay: (node, ms, buffer, length) => node.block("delay", toUs(ms), 0, buffer, length),

  radio_send(node, to, at, length) {
    const frame = length === 0 ? fail("an empty frame") : node.core.bytes(at, length).slice();
    if (to === BROADCAST) node.host.broadcast(frame, 0);
    else if (to >= 0 && to < node.host.nodeCount) node.host.send(to, frame, to + 1);
    else node.onSendOutcome(to + 1, "dropped");
  },
  radio_receive({ core, state }, at, room, from) {
    const next = state.inbox.shift();
    if (next === undefined) return 0;
    if (from !== 0) core.words(from, 4).setInt32(from, next.from, true);
    return core.copy(next.frame, at, room);
  },
  radio_rssi: ({ host }, from) => (host.neighbours().includes(from) && host.signalStrengthDbm?.(from)) || 0,
  radio_sleep: ({ host }, isAsleep) => host.restRadio?.(isAsleep !== 0),

  sensor_read({ core, state }, at) {
    if (state.sample === null) return false;
    const view = core.words(at, 20);
    view.setBigUint64(at, BigInt(state.sample.timeMs), true);
    view.setFloat64(at + 8, state.sample.value, true);
    view.setUint32(at + 16, state.sample.ordinal, true);
    state.sample = null;
    return true;
  },
  codec_encode: ({ core, host }, value, at, room) => core.copy(host.codec.encode(value), at, room),
  codec_decode: ({ core, host }, at, length) => host.codec.decode(core.bytes(at, length)) ?? Number.NaN,
  codec_change: ({ host }, value, sent) => host.codec.change(value, sent),
  report_published({ core, host }, ordinal, timeMs) {
    const isOwn = ordinal === NO_SAMPLE || !host.takesSamples;
    if (!isOwn && !(ordinal >>> 0 <= core.lastOrdinals[host.address]))
      fail("report_published() of a sample not yet taken; pass NO_SAMPLE for a message without one");
    host.published(isOwn ? NO_SAMPLE : ordinal >>> 0, toTimestampMs(timeMs));
  },
  report_delivered: ({ host }, origin, timeMs, value) =>
    host.deliver(host.nameOf(origin) ?? `address ${origin}`, toTimestampMs(timeMs), value, 0),
  record_value({ core, host }, at, value) {
    const name = core.text(at);
    const problem = recordProblem(name, value);
    if (problem !== undefined) fail(`record_value() ${problem}`);
    host.record(name, value);
  },

  flash_read: ({ core, host }, key, at, room) => core.copy(host.load(core.text(key)) ?? new Uint8Array(), at, room),
  flash_write: ({ core, host }, key, at, length) =>
    host.store(core.text(key), length ? core.bytes(at, length) : undefined),
  log_line: ({ core, host }, text) => host.log(core.text(text)),
  always: ({ core, host }, name, holds) => host.always(core.text(name), holds !== 0),
  sometimes: ({ core, host }, name, holds) => host.sometimes(core.text(name), holds !== 0),

  fd_write({ core, host }, _file, vectors, count, written) {
    const word = (index: number) => core.words(vectors, 8 * count).getUint32(vectors + 4 * index, true);
    const parts: Uint8Array[] = [];
    for (let i = 0; i < count; i++) parts.push(core.bytes(word(2 * i), word(2 * i + 1)));
    const bytes = Buffer.concat(parts);
    if (bytes.length > 0) host.log(bytes.toString().replace(/\n$/, ""));
    core.words(written, 4).setUint32(written, bytes.length, true);
  },
  // A terminal, so that each line is written at once.
  fd_fdstat_get: ({ core }, _file, at) => void core.bytes(at, 24).fill(0).fill(WASI_CHARACTER_DEVICE, 0, 1),
  fd_seek: () => WASI_EBADF,
  fd_close: () => WASI_EBADF,
  proc_exit: (_, code) => fail(`exit(${code})`),
};
