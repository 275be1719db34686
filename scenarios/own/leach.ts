/**
 * LEACH on a LoRa transceiver. Nodes take turns as cluster heads. Members send their readings to the nearest head, fast and at low power;
 * it sends their mean over the costly link to the gateway. With `heads: 0 %`, every node sends directly.
 *
 *   round:   beacon, adverts, then `periods` periods
 *   period:  a short slot per node for its reading, then a long slot per node for its aggregate
 *
 * Slots follow from the nodes' numbers, which replaces LEACH's join messages, schedules and CDMA codes.
 */
import { AT_ONCE, defineProtocol, NEVER } from "resonance-sim/protocol";

const [BEACON, ADVERT, READING, AGGREGATE] = [1, 2, 3, 4];
/** An aggregate is its type, a bit for each source, and their mean as a float32. */
const NODES_MAX = 24;
const FRAME_BYTES = 8;
// Own choices. Members aim for a signal about 10 dB above the sensitivity at SF7.
const CLUSTER = { spreadingFactor: 7, advertDbm: 0, targetDbm: -113, leastDbm: -9 };
const RELATIVE_DRIFT = 40e-6;
const GAP_US = 2000;

function encode(type: number, field: number, value = 0): Uint8Array {
  const view = new DataView(new ArrayBuffer(FRAME_BYTES));
  view.setUint32(0, (type << 24) | (field & 0xffffff));
  view.setFloat32(4, value);
  return new Uint8Array(view.buffer);
}

function decode(bytes: Uint8Array): { type: number; field: number; value: number } {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  return { type: bytes[0]!, field: view.getUint32(0) & 0xffffff, value: view.getFloat32(4) };
}

export default defineProtocol({
  summary: "Rotating cluster heads send the mean of their members' readings.",
  source: "after Heinzelman, Chandrakasan and Balakrishnan, HICSS 2000 (unverified: from textbook accounts)",
  parameters: {
    heads: { type: "quantity", dimension: "fraction", doc: "The share of cluster heads.", default: "10 %" },
    period: { type: "quantity", dimension: "time", doc: "The sensor's sampling period.", default: "5 min" },
    periods: { type: "integer", doc: "Periods in a round.", default: 4, minimum: 1 },
    spreadingFactor: { type: "integer", doc: "To the gateway.", default: 8, minimum: 7, maximum: 12 },
    powerDbm: { type: "integer", doc: "To the gateway.", default: 21, minimum: -9, maximum: 22 },
  },
  traits: ({ period, periods }) => ({
    usesPhy: true,
    longestWaitUs: period * periods,
    frameName: (bytes) => ["", "beacon", "advert", "reading", "aggregate"][bytes[0]!],
  }),

  node(host, { heads, period, periods, spreadingFactor, powerDbm }, context) {
    const { phy } = host;
    const nodes = context.nodes! - 1;
    const own = host.isGateway ? 0 : Number(/^node-(\d+)$/.exec(host.name)?.[1]) - 1;
    if (!(own < nodes && nodes <= NODES_MAX)) throw new Error(`use one gateway, and node-1 to node-${NODES_MAX}`);
    const tuneNear = (dbm: number) => phy.configure({ spreadingFactor: CLUSTER.spreadingFactor, powerDbm: dbm });
    const tuneFar = () => phy.configure({ spreadingFactor, powerDbm });
    tuneNear(CLUSTER.advertDbm);
    const nearUs = phy.turnaroundUs + phy.airtimeUs(FRAME_BYTES);
    tuneFar();
    const farUs = phy.turnaroundUs + phy.airtimeUs(FRAME_BYTES);

    // Times from the start of a period. Clocks drift apart by up to `guardUs` in a round.
    const roundUs = periods * period;
    const guardUs = Math.ceil(RELATIVE_DRIFT * roundUs) + GAP_US;
    const advertAt = (slot: number) => farUs + GAP_US + slot * (nearUs + GAP_US);
    const readingAt = (slot: number) => advertAt(nodes) + guardUs + slot * (nearUs + guardUs);
    const aggregateAt = (slot: number) => readingAt(nodes) + slot * (farUs + guardUs);
    if (aggregateAt(nodes) > period / 2) throw new Error("the slots take over half a period: lengthen `period`");

    // All nodes keep the gateway's time. Each has one next step.
    let offsetUs = 0;
    let step = () => {};
    const nowUs = () => host.clockUs() + offsetUs;
    const at = (timeUs: number, next: () => void) => {
      step = next;
      host.setTimer(0, Math.max(0, timeUs - nowUs()));
    };
    const nextRound = () => Math.floor(nowUs() / roundUs) + 1;
    /** A message is named after the period of its sample, which the gateway can work out. So no frame needs a timestamp. */
    const stampMs = (index: number) => Math.floor((index * period) / 1000);

    if (host.isGateway) {
      const beacon = (round: number) =>
        at(round * roundUs, () => {
          phy.transmit(encode(BEACON, round), AT_ONCE);
          beacon(round + 1);
        });
      return {
        start() {
          phy.listen(AT_ONCE, NEVER);
          beacon(nextRound());
        },
        onTimer: () => step(),
        onRxEnd(frame) {
          if (frame?.bytes[0] !== AGGREGATE) return;
          const { field: sources, value: mean } = decode(frame.bytes);
          const sampledMs = stampMs(Math.floor(nowUs() / period) - 1);
          // One delivery for each source: fusion then counts as an error of the value, and not as a loss.
          for (let source = 0; source < nodes; source++)
            if (sources & (1 << source)) host.deliver(`node-${source + 1}`, sampledMs, mean, 0);
        },
      };
    }

    /** By the index of their period. */
    const samples = new Map<number, number>();
    /** The readings for the next aggregate, by source. */
    const collected = new Map<number, number>();
    let head: { slot: number; rssiDbm: number } | undefined;
    let [isHead, wasHead, round, missedBeacons, timestampMs] = [false, false, 0, 0, 0];

    function awaitBeacon(next: number): void {
      const earlyUs = Math.min(++missedBeacons * guardUs, period / 4);
      at(next * roundUs - earlyUs, () => {
        round = next;
        tuneFar();
        phy.listen(AT_ONCE, phy.micros() + 2 * earlyUs + GAP_US);
        at(round * roundUs + earlyUs + advertAt(0), elect);
      });
    }

    /** Each node is a head once in 1 / `heads` rounds. */
    function elect(): void {
      const startUs = round * roundUs;
      if (heads === 0) {
        runPeriod(round * periods);
        return;
      }
      const rounds = Math.round(1 / heads);
      wasHead &&= round % rounds > 0;
      isHead = !wasHead && host.random() < 1 / (rounds - (round % rounds));
      wasHead ||= isHead;
      head = undefined;
      tuneNear(CLUSTER.advertDbm);
      if (!isHead) phy.listen(AT_ONCE, phy.micros() + Math.max(0, startUs + advertAt(nodes) - nowUs()));
      at(startUs + advertAt(own), () => {
        if (isHead) phy.transmit(encode(ADVERT, own), AT_ONCE);
        at(startUs + advertAt(nodes), () => runPeriod(round * periods));
      });
    }

    /** Sends the sample of the period before. A node without a head sends it as an aggregate of one. */
    function runPeriod(index: number): void {
      const startUs = index * period;
      const goOn = () => ((index + 1) % periods === 0 ? awaitBeacon(round + 1) : runPeriod(index + 1));
      at(startUs + (head ? readingAt(own) : readingAt(0) - guardUs), () => {
        const value = samples.get(index - 1);
        for (const old of samples.keys()) if (old < index) samples.delete(old);
        if (head) {
          tuneNear(Math.max(CLUSTER.leastDbm, Math.ceil(CLUSTER.advertDbm + CLUSTER.targetDbm - head.rssiDbm)));
          if (value !== undefined) phy.transmit(encode(READING, (head.slot << 8) | own, value), AT_ONCE);
          return goOn();
        }
        collected.clear();
        if (value !== undefined) collected.set(own, value);
        if (isHead) {
          tuneNear(CLUSTER.advertDbm);
          phy.listen(AT_ONCE, phy.micros() + readingAt(nodes) - readingAt(0) + guardUs);
        }
        at(startUs + aggregateAt(own), () => {
          let [sources, sum] = [0, 0];
          for (const [source, reading] of collected) [sources, sum] = [sources | (1 << source), sum + reading];
          tuneFar();
          if (sources > 0) phy.transmit(encode(AGGREGATE, sources, sum / collected.size), AT_ONCE);
          goOn();
        });
      });
    }

    return {
      start: () => awaitBeacon(nextRound()),
      onTimer: () => step(),
      onSample(block, index) {
        const sampled = Math.floor(nowUs() / period);
        // A second sample in one period gets a timestamp that nobody delivers, and so counts as lost.
        timestampMs = Math.max(stampMs(sampled), timestampMs + 1);
        host.published(block.firstOrdinal + index, timestampMs);
        if (!samples.has(sampled)) samples.set(sampled, block.values[index]!);
      },
      onRxEnd(frame) {
        if (frame === undefined) return;
        const { type, field, value } = decode(frame.bytes);
        if (type === BEACON && field === round % (1 << 24)) {
          offsetUs = round * roundUs + farUs - host.clockUs();
          missedBeacons = 0;
          phy.listen(NEVER, NEVER);
          elect();
        } else if (type === ADVERT && !isHead && frame.rssiDbm > (head?.rssiDbm ?? -Infinity))
          head = { slot: field, rssiDbm: frame.rssiDbm };
        else if (type === READING && field >> 8 === own) collected.set(field & 0xff, value);
      },
    };
  },
});
