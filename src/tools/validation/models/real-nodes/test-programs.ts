/** The programs that the measured nodes ran, as protocols that record what their logs hold. */
import { US_PER_S } from "../../../../../models/base/units.ts";
import { defineProtocol } from "../../../../protocol.ts";

/** The network has settled by then. */
const START_US = 30 * US_PER_S;
/** The scenarios' warm-ups. A message counts by its number, so that none is received within the measured time but sent before it. */
export const WARMUPS_S = { star: 120, requests: 600 } as const;
const TIMER = { period: 0, send: 1 } as const;

function numbered(number: number, bytes: number): Uint8Array {
  const frame = new Uint8Array(bytes);
  new DataView(frame.buffer).setUint32(0, number);
  return frame;
}

const numberOf = (frame: Uint8Array): number => new DataView(frame.buffer, frame.byteOffset).getUint32(0);

/** Its hub is the gateway, or else the first node: with low-power listening, a gateway would never sleep. */
export const star = defineProtocol({
  summary: "Each leaf sends one frame to the hub in each period.",
  needsNoSensor: true,
  needs: {},
  parameters: {
    period: { type: "quantity", dimension: "time", doc: "One frame is sent in each.", default: "2 s" },
    bytes: { type: "integer", doc: "The MAC payload.", default: 82 },
    isRandom: { type: "boolean", doc: "Whether a frame is sent at a random time in its period.", default: true },
  },
  node(host, { period, bytes, isRandom }) {
    const sentUs = new Map<number, number>();
    const latestFrom = new Map<number, number>();
    const hub = () => host.gateways?.()[0] ?? Math.min(host.address, ...host.neighbours());
    const isCounted = (number: number) => (number - 1) * period >= WARMUPS_S.star * US_PER_S;
    let count = 0;
    return {
      start() {
        if (hub() !== host.address) host.setTimer(TIMER.period, START_US);
      },
      onTimer(timer) {
        if (timer === TIMER.period) {
          host.setTimer(TIMER.period, period);
          host.setTimer(TIMER.send, isRandom ? Math.floor(host.random() * (period - 1)) : 0);
          return;
        }
        sentUs.set(++count, host.clockUs());
        if (isCounted(count)) host.record("sent", 1);
        host.send(hub(), numbered(count, bytes), count);
      },
      onFrame(frame, from) {
        const number = numberOf(frame);
        if (isCounted(number) && latestFrom.get(from) !== number) host.record("received", 1);
        latestFrom.set(from, number);
      },
      onSendOutcome(token, outcome) {
        if (outcome === "acknowledged") host.record("latencyMs", (host.clockUs() - sentUs.get(token)!) / 1000);
        sentUs.delete(token);
      },
    };
  },
});

const REQUEST_BYTES = 4;
/** Datagrams with the number 0 give the gateway the nodes' addresses, before its first request. */
const GREETINGS = 5;
const FIRST_REQUEST_US = 240 * US_PER_S;

/** Contiki-NG's examples/benchmarks/rpl-req-resp. */
export const requests = defineProtocol({
  summary: "Once a second, the gateway sends a request over UDP to a random node, which answers.",
  needsNoSensor: true,
  node(host) {
    if (!host.isGateway) {
      let greetings = 0;
      return {
        start: () => host.setTimer(TIMER.send, US_PER_S + Math.floor(host.random() * 2 * START_US)),
        onTimer() {
          host.sendDatagram!(numbered(0, REQUEST_BYTES));
          if (++greetings < GREETINGS) host.setTimer(TIMER.send, START_US);
        },
        onDatagram: (datagram) => host.sendDatagram!(datagram),
      };
    }
    const nodes: number[] = [];
    const sentUs = new Map<number, number>();
    let count = 0;
    return {
      start: () => host.setTimer(TIMER.send, FIRST_REQUEST_US),
      onTimer() {
        if (++count > WARMUPS_S.requests) {
          sentUs.set(count, host.clockUs());
          host.record("sent", 1);
        }
        host.sendDatagram!(numbered(count, REQUEST_BYTES), nodes[Math.floor(host.random() * nodes.length)]);
        host.setTimer(TIMER.send, US_PER_S);
      },
      onDatagram(datagram, from) {
        if (!nodes.includes(from)) nodes.push(from);
        const askedUs = sentUs.get(numberOf(datagram));
        if (askedUs === undefined) return;
        sentUs.delete(numberOf(datagram));
        host.record("received", 1);
        host.record("latencyMs", (host.clockUs() - askedUs) / 1000);
      },
    };
  },
});
