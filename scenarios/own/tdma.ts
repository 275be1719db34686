/** The gateway sends a beacon every period. Each node wakes for it, sends one reading in its own slot, and otherwise sleeps. */
import { AT_ONCE, decodeReading, defineProtocol, encodeReading, NEVER } from "resonance-sim/protocol";

const [BEACON, DATA] = [0x07, 0x0f];
const SLOT_US = 5000;
const SYNC_US = 160; // preamble and start-of-frame delimiter

export default defineProtocol({
  summary: "TDMA in a star.",
  parameters: {
    period: {
      type: "quantity",
      dimension: "time",
      doc: "Beacon interval; it must hold a slot per node.",
      default: "1 s",
    },
    guard: { type: "quantity", dimension: "time", doc: "Allowance for clock drift.", default: "100 us" },
  },
  traits: () => ({ usesPhy: true, frameName: (bytes) => (bytes[0] === BEACON ? "beacon" : "reading") }),
  node(host, { period, guard }) {
    const { phy } = host;
    const search = () => void phy.listen(AT_ONCE, NEVER);
    if (host.isGateway) {
      let beacons = 0;
      const scheduleBeacon = () => void phy.transmit(Uint8Array.of(BEACON), ++beacons * period);
      return {
        start() {
          search();
          scheduleBeacon();
        },
        onTxEnd: scheduleBeacon,
        onRxEnd(frame) {
          const reading = frame && decodeReading(frame.bytes.subarray(1));
          if (reading) host.deliver(reading.node, reading.timestampMs, reading.value, 1);
        },
      };
    }
    let next: Uint8Array | undefined;
    let timestampMs = 0;
    return {
      start: search,
      onTimer: search, // a beacon was missed
      onSample(block, index, takenAtUs) {
        timestampMs = Math.max(Math.floor(takenAtUs / 1000), timestampMs + 1);
        host.published(block.firstOrdinal + index, timestampMs);
        next = Uint8Array.of(
          DATA,
          ...encodeReading({ node: host.name, timestampMs, value: block.values[index]!, hopsLeft: 0 }),
        );
      },
      onRxEnd(frame) {
        if (frame?.bytes[0] !== BEACON) return;
        const beaconUs = frame.syncUs - SYNC_US;
        phy.listen(beaconUs + period - guard, beaconUs + period + guard);
        host.setTimer(0, period + SLOT_US);
        if (next) phy.transmit(next, beaconUs + (host.address + 1) * SLOT_US);
        next = undefined;
      },
    };
  },
});
