/** Temporary projects with a user protocol. A thread loads a module only once, so each variant gets its own folder. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll } from "vitest";
import { read } from "../../../../src/tools/project.ts";

export const GOSSIP = read("scenarios/own/my-protocol.ts");

/** A filter that works with every sensor, through `host.codec`. */
export const CODEC_FILTER = `import { decodeReading, defineProtocol, encodeReading } from "resonance-sim/protocol";

export default defineProtocol({
  summary: "Broadcasts a sample over one hop when it has changed.",
  parameters: { delta: { type: "number", doc: "The change worth a message.", default: 0 } },
  needs: { broadcast: true },
  node(host, { delta }) {
    let sent: number | undefined;
    return {
      onSample(block, index, takenAtUs) {
        const value = block.values[index]!;
        if (sent !== undefined && host.codec.change(value, sent) <= delta) return;
        sent = value;
        const timestampMs = Math.floor(takenAtUs / 1000);
        host.published(block.firstOrdinal + index, timestampMs);
        host.broadcast(encodeReading({ node: host.name, timestampMs, value, hopsLeft: 0 }, host.codec), 0);
      },
      onFrame(frame) {
        const reading = host.isGateway && decodeReading(frame, host.codec);
        if (reading) host.deliver(reading.node, reading.timestampMs, reading.value, 1);
      },
    };
  },
});
`;

export const SCENARIO = `title: Four in a line
seed: four
duration: 5 min
warmup: 0 s
nodes: { count: 4 }
topology: { kind: line, link: { kind: ideal, latency: [1 ms, 5 ms] } }
sensor: { kind: vibration, every: 10 s }
protocols:
  mine: { from: ./gossip.ts, delta: 2 Hz, fanout: 1 }
  deadband: { delta: 2 Hz }
`;

/** The example with one passage replaced. */
export function gossipWith(passage: string, instead: string): string {
  if (!GOSSIP.includes(passage)) throw new Error(`the example has no ${passage}`);
  return GOSSIP.replace(passage, instead);
}

/** The number of the first line with a passage. */
export const lineOf = (text: string, passage: string) =>
  text.split("\n").findIndex((line) => line.includes(passage)) + 1;

/** Makes folders with `s.yaml`, `gossip.ts` and other files, and removes them after the tests of a file. */
export function projects() {
  const all = mkdtempSync(join(tmpdir(), "resonance-own-"));
  afterAll(() => rmSync(all, { recursive: true }));
  return (files: { readonly [path: string]: string } = {}) => {
    const folder = mkdtempSync(join(all, "p"));
    for (const [path, text] of Object.entries({ "s.yaml": SCENARIO, "gossip.ts": GOSSIP, ...files })) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    return folder;
  };
}
