/** A packet radio draws its back-offs from the ranges in its definition. */
import { join } from "node:path";
import { it } from "vitest";
import { loadScenario } from "../../../../src/platform/node/load-scenario.ts";
import { run } from "../../../../src/run/run.ts";
import { expectUniform } from "../../../support/uniform.ts";
import { projects } from "./project.ts";

const project = projects();
const [AIRTIME_US, TURNAROUND_US, PERIOD_US] = [1000, 100, 50_000];

const SENDER = `import { defineProtocol } from "resonance-sim/protocol";
export default defineProtocol({ summary: "Sends.", node: (host) => ({
  start: () => host.isGateway || host.setTimer(0, ${PERIOD_US}),
  onTimer() { host.send(host.nextHopToGateway(), new Uint8Array(10), 0); host.setTimer(0, ${PERIOD_US}); },
}) });`;

/** When a mains-powered node starts its transmissions. It gets one frame per period. */
function startsUs(members: string, ...set: string[]): number[] {
  const folder = project({
    "radio.ts": `import { defineRadio } from "resonance-sim/models";
export default defineRadio({ summary: "A trial.", frequencyHz: 868e6, longestFrameBytes: 40, headerBytes: 4,
  airtimeUs: () => ${AIRTIME_US}, sensitivityDbm: -90, captureDb: 6, transmitA: [[0, 20e-3]], receiveA: 10e-3,
  sleepA: 1e-6, wakeUs: 0, wakeA: 1e-3, turnaroundUs: ${TURNAROUND_US}, ${members} });`,
    "sender.ts": SENDER,
    "s.yaml": `title: A trial
seed: any
duration: 30 s
nodes: { count: 1, mains: [node-1], bootSpread: 0 s, clockDrift: 0 ppm, placement: { kind: line, spacing: 3 m } }
channel: { environment: ideal }
radio: ./radio.ts
sensor: { kind: vibration, every: 1 h }
protocols: { mine: { from: ./sender.ts } }`,
  });
  const starts: number[] = [];
  const frameOnAir = (_node: number, startUs: number, _airtimeUs: number, bytes: number) => {
    // An ACK is only a header.
    if (bytes > 4) starts.push(startUs);
  };
  run(loadScenario(join(folder, "s.yaml"), { set }).scenario, () => "", { observers: () => [{ frameOnAir }] });
  return starts;
}

it("draws its listen-before-talk back-off uniformly", () => {
  const starts = startsUs("listenBeforeTalk: { backoffUs: [2000, 9000], listenUs: 50, attempts: 1 }");
  const backoffsUs = starts.map((us) => (us % PERIOD_US) - 50 - TURNAROUND_US);
  expectUniform(backoffsUs, 2000, 9000);
});

it("retransmits after a uniform back-off from the ACK timeout", () => {
  const starts = startsUs("acknowledgements: { retries: 2, backoffUs: [3000, 8000] }", "channel.loss=40 %");
  // The frame, the receiver's turnaround, its ACK, 1 µs until the timeout, and the sender's turnaround.
  const fixedUs = 2 * (AIRTIME_US + TURNAROUND_US) + 1;
  const gapsUs = starts.slice(1).map((us, i) => us - starts[i] - fixedUs);
  // Longer gaps lead to the next period's frame, not to a retransmission.
  const backoffsUs = gapsUs.filter((us) => us < PERIOD_US / 3);
  expectUniform(backoffsUs, 3000, 8000);
});
