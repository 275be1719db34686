/** Random delays against MeshCore: `getRetransmitDelay` (simple_repeater/MyMesh.cpp) and `getCADFailRetryDelay` (Mesh.cpp). */
import { expect, it } from "vitest";
import { meshcore } from "../../../../../src/addons/lora-mesh/protocol/meshcore/meshcore.ts";
import { SendQueue } from "../../../../../src/addons/lora-mesh/protocol/meshcore/send-queue.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { FakeHost } from "../../../../support/fake-host.ts";
import { FakeNetwork, lineOf } from "../../../../support/fake-network.ts";
import { evenDraws, expectUniform } from "../../../../support/uniform.ts";

const AIRTIME_US = 100_000;
/** A line of three nodes. */
const [SENSOR, REPEATER, GATEWAY] = [0, 1, 2];

/** The repeater's delay, given its random draw, for a first reading (flooded) and a second one (sent on the known path). */
function relayDelaysUs(draw: number) {
  const report = { kind: "change", delta: 1, heartbeat: "off" };
  const settings = defaultsOf(meshcore.parameters, { advert: "off", report, repeaters: ["node-1"] });
  const protocol = meshcore.build(settings, { encoder: undefined, epochMs: 0, audience: "sink", gateways: 1 });
  const hostOptions = (node: number) => ({ isGateway: node === GATEWAY, draws: [node === REPEATER ? draw : 0.5] });
  const network = new FakeNetwork(protocol, lineOf(3), hostOptions);
  Object.assign(network.hosts[REPEATER], { airtimeUs: () => AIRTIME_US });
  const delayForReading = (value: number) => {
    const sentBefore = network.sentUs[REPEATER].length;
    const receivedUs: number[] = [];
    network.carries = (_from, to) => {
      if (to === REPEATER) receivedUs.push(network.nowUs);
      return true;
    };
    network.sample(SENSOR, value);
    network.settle();
    return network.sentUs[REPEATER][sentBefore] - receivedUs[0];
  };
  return { flooded: delayForReading(20), onPath: delayForReading(30) };
}

it.each([0, 0.25, 0.75])(
  "with a random draw of %d, a repeater waits that share of 2.5 airtimes for a flood, or of 1.5 on a path",
  (draw) => {
    expect(relayDelaysUs(draw)).toEqual({ flooded: draw * 2.5 * AIRTIME_US, onPath: draw * 1.5 * AIRTIME_US });
  },
);

it("a busy channel defers a packet by one to three slots of 120 ms", () => {
  const host = Object.assign(new FakeHost({ draws: evenDraws(300) }), { isChannelBusy: () => true });
  const queue = new SendQueue(host);
  const [priority, delayUs, isRelayed] = [0, 0, false];
  queue.add(Uint8Array.of(1), priority, delayUs, isRelayed);
  const slots = Array.from({ length: 300 }, () => {
    queue.onTimer();
    return (host.earliestTimer()!.dueUs - host.nowUs) / 120_000;
  });
  expectUniform(slots, 1, 3);
});
