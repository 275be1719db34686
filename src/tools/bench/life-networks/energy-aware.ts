/** A tree whose nodes advertise their hop count and battery level. A node takes the nearest parent and, with `aware`, of those the fullest. */
import { decodeReading, defineProtocol, encodeReading } from "resonance-sim/protocol";

export default defineProtocol({
  summary: "Least hops; among equals, the parent with the most charge.",
  parameters: { aware: { type: "boolean", doc: "Whether the parents' charge counts.", default: true } },
  needs: { broadcast: true },
  node(host, { aware }) {
    const heard = new Map<number, { hops: number; level: number }>();
    let parent = -1;
    let hops = host.isGateway ? 0 : 255;
    let advertised = "";
    const level = () => Math.ceil((host.batteryLeft() ?? 1) * 20); // a fuel gauge with steps of 5 %
    const cost = (neighbour: number) =>
      heard.get(neighbour)!.hops * 100 - (aware ? heard.get(neighbour)!.level : 0) + neighbour / 1000;
    return {
      start: () => host.setTimer(0, 12e6 + host.random() * 5e6),
      onTimer() {
        host.setTimer(0, 20e6 + host.random() * 5e6);
        const state = `${hops} ${level()}`;
        if (hops < 255 && state !== advertised) host.broadcast(Uint8Array.of(0, hops, level()), 0);
        advertised = state;
      },
      onSample(block, index, takenAtUs) {
        if (parent < 0) return;
        const timestampMs = Math.floor(takenAtUs / 1000);
        host.published(block.firstOrdinal + index, timestampMs);
        host.send(
          parent,
          Uint8Array.of(
            1,
            ...encodeReading({ node: host.name, timestampMs, value: block.values[index], hopsLeft: 0 }, host.codec),
          ),
          0,
        );
      },
      onFrame(frame, from) {
        if (frame[0] === 0) {
          if (host.isGateway) return;
          heard.set(from, { hops: frame[1], level: frame[2] });
          parent = [...heard.keys()].sort((a, b) => cost(a) - cost(b))[0];
          hops = heard.get(parent)!.hops + 1;
        } else if (!host.isGateway) host.send(parent, frame, 0);
        else {
          const reading = decodeReading(frame.subarray(1), host.codec);
          if (reading) host.deliver(reading.node, reading.timestampMs, reading.value, 0);
        }
      },
    };
  },
});
