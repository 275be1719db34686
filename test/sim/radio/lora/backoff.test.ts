/** LoRa's contention window against Meshtastic (RadioInterface.cpp), and its ACK timeout against RadioHead (RHReliableDatagram.cpp). */
import { describe, it } from "vitest";
import type { Host } from "../../../../sim/host.ts";
import type { LoraSpec } from "../../../../sim/radio/lora/spec.ts";
import { World } from "../../../../sim/world.ts";
import { loraWorld } from "../../../support/lora-worlds.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";
import { expectUniform } from "../../../support/uniform.ts";

/** At SF7: 2.5 symbols, and 7.6 ms more for a slot. */
const [CAD_US, SLOT_US] = [2560, 10_160];
const S = 1_000_000;

interface Frame {
  readonly startUs: number;
  readonly airtimeUs: number;
}

/** The frames of node 0, which calls `send` again `pauseUs` after each outcome. */
function framesOf(spec: ReturnType<typeof loraWorld>, pauseUs: number, send: (host: Host) => void): Frame[] {
  const frames: Frame[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => host.isGateway && host.setTimer(0, pauseUs),
    onTimer: () => send(host),
    onSendOutcome: () => host.setTimer(0, pauseUs),
  }));
  new World({ ...spec, digestWindowUs: spec.durationUs }, protocol, [
    { frameOnAir: (node, startUs, airtimeUs) => node === 0 && frames.push({ startUs, airtimeUs }) },
  ]).run();
  return frames;
}

describe("with channel activity detection", () => {
  const cad: Partial<LoraSpec> = { access: "cad" };
  const slotsOf = (frames: readonly Frame[], pauseUs: number) =>
    frames.slice(1).map(({ startUs }, i) => {
      const readyUs = frames[i].startUs + frames[i].airtimeUs + pauseUs;
      return (startUs - readyUs - CAD_US) / SLOT_US;
    });

  it.each([
    ["a unicast", 20, 8, (host: Host) => host.send(1, new Uint8Array(10), 0)],
    ["a broadcast", 2, 8, (host: Host) => host.broadcast(new Uint8Array(10), 0)],
    ["a broadcast", 20, 32, (host: Host) => host.broadcast(new Uint8Array(10), 0)],
  ])("%s among %i neighbours draws from %i slots on an idle channel", (_, neighbours, window, send) => {
    const spec = loraWorld(1 + neighbours, () => 20, cad, 400 * S);
    expectUniform(slotsOf(framesOf(spec, S, send), S), 0, window - 1);
  });

  it.each([
    [16, 20, 600_000],
    [32, 40, 150_000],
  ])("the window is %i slots at a channel utilisation in the 20-point band from %i %%", (window, percent, pauseUs) => {
    const percents: number[] = [];
    const spec = loraWorld(2, () => 20, cad, 400 * S);
    const frames = framesOf(spec, pauseUs, (host) => {
      percents.push(100 * host.channelUtilisation!());
      host.send(1, new Uint8Array(200), 0);
    });
    const slots = slotsOf(frames, pauseUs).filter(
      (_, i) => percents[i + 1] >= percent && percents[i + 1] < percent + 20,
    );
    expectUniform(slots, 0, window - 1);
  });
});

it("an unacknowledged frame is repeated after one to two timeouts of three airtimes", () => {
  const spec = loraWorld(2, (from) => (from === 0 ? 20 : undefined), { retries: 1 }, 200 * S);
  const frames = framesOf(spec, 1, (host) => host.send(1, new Uint8Array(10), 0));
  const { airtimeUs } = frames[0];
  const waitsUs = frames.flatMap(({ startUs }, i) =>
    i % 2 === 1 ? [startUs - frames[i - 1].startUs - airtimeUs] : [],
  );
  expectUniform(waitsUs, 3 * airtimeUs, 6 * airtimeUs - 1);
});
