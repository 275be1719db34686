import { decodeReading, defineProtocol, encodeReading } from "resonance-sim/protocol";

export default defineProtocol({
  summary: "Sends every sample to the gateway, hop by hop. It declares no needs.",
  node(host) {
    let timestampMs = 0;
    const newestMs = new Map();
    const forward = (frame) => {
      const next = host.nextHopToGateway();
      if (next !== undefined) host.send(next, frame, 0);
    };
    return {
      onSample(block, index, takenAtUs) {
        timestampMs = Math.max(Math.floor(takenAtUs / 1000), timestampMs + 1);
        host.published(block.firstOrdinal + index, timestampMs);
        forward(encodeReading({ node: host.name, timestampMs, value: block.values[index], hopsLeft: 0 }, host.codec));
      },
      onFrame(frame) {
        const reading = decodeReading(frame, host.codec);
        if (reading === undefined || reading.timestampMs <= (newestMs.get(reading.node) ?? 0)) return;
        newestMs.set(reading.node, reading.timestampMs);
        if (host.isGateway) host.deliver(reading.node, reading.timestampMs, reading.value, 0);
        else forward(frame);
      },
    };
  },
});
