import { decodeReading, defineProtocol, encodeReading } from "resonance-sim/protocol";

export default defineProtocol({
  summary: "Sends every sample to the gateway, hop by hop, or in datagrams to its destinations. It declares no needs.",
  parameters: {
    copies: { type: "integer", doc: "Frames per sample.", default: 1, tuning: { values: [1, 2], start: 2 } },
  },
  node(host, { copies }) {
    let timestampMs = 0;
    const newestMs = new Map();
    const forward = (frame) => {
      const next = host.nextHopToGateway();
      if (next !== undefined) host.send(next, frame, 0);
    };
    const accept = (bytes) => {
      const reading = decodeReading(bytes, host.codec);
      if (reading === undefined || reading.timestampMs <= (newestMs.get(reading.node) ?? 0)) return undefined;
      newestMs.set(reading.node, reading.timestampMs);
      return reading;
    };
    return {
      onSample(block, index, takenAtUs) {
        timestampMs = Math.max(Math.floor(takenAtUs / 1000), timestampMs + 1);
        host.published(block.firstOrdinal + index, timestampMs);
        const frame = encodeReading(
          { node: host.name, timestampMs, value: block.values[index], hopsLeft: 0 },
          host.codec,
        );
        const to = host.destinationsOf(block.firstOrdinal + index);
        if (to === undefined) for (let copy = 0; copy < copies; copy++) forward(frame);
        else for (const one of to) host.sendDatagram(frame, one);
      },
      onDatagram(datagram) {
        const reading = accept(datagram);
        if (reading !== undefined) host.deliver(reading.node, reading.timestampMs, reading.value, 0);
      },
      onFrame(frame) {
        const reading = accept(frame);
        if (reading === undefined) return;
        if (host.isGateway) host.deliver(reading.node, reading.timestampMs, reading.value, 0);
        else forward(frame);
      },
    };
  },
});
