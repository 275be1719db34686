/** Fading on LoRa links at SF7. Link levels are SNRs in dB above a noise floor of −117 dBm, and node 0 is the gateway. */
import { describe, expect, it } from "vitest";
import { deriveKey, RngKeyArray, streamKey } from "../../../../models/base/random.ts";
import { createFading } from "../../../../models/channel/fading.ts";
import { withWeakLinks } from "../../../../sim/net/reachability.ts";
import { DownlinkScheduler } from "../../../../sim/radio/lora/downlink-scheduler.ts";
import { loraReachability } from "../../../../sim/radio/lora/reachability.ts";
import { World } from "../../../../sim/world.ts";
import { loraWorld } from "../../../support/lora-worlds.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";

const FIRST_US = 1_000_000;
const EVERY_US = 100_000;

function faded(spec, fading) {
  return { ...spec, medium: { ...spec.medium, rows: { ...spec.medium.rows, fading } } };
}

/** Fades in dB, by link and time. */
const scripted = (levelDb) => ({
  gain: (from, to, startUs) => 10 ** (levelDb(from, to, startUs) / 10),
  average: (curve) => (_from, _to, snrDb) => curve(snrDb),
  marginDb: 0,
});

const rayleigh = (nodes) =>
  createFading({
    nodeKeys: new RngKeyArray(nodes, (node) => deriveKey(streamKey("1", "fading"), `node-${node}`)),
    frame: { kFactor: 0, deviationDb: 0 },
  });

/** The given nodes broadcast simultaneously. Returns outcomes, each reception's [SNR, RSSI], and whether each other node senses a frame. */
function broadcasts(spec, senders, frames = 1) {
  const [outcomes, signals, busy] = [[], [], []];
  const protocol = toyProtocol((host) => {
    const isSender = senders.includes(Number(host.name.slice(5)));
    let left = frames;
    return {
      start: () => host.setTimer(0, FIRST_US + (isSender ? 0 : 20_000)),
      onTimer: () => {
        if (!isSender) return void busy.push(host.isChannelBusy());
        host.broadcast(new Uint8Array(16), 0);
        if (--left > 0) host.setTimer(0, EVERY_US);
      },
      onFrame: (_frame, from) => signals.push([host.signalToNoiseDb(from), host.signalStrengthDbm(from)]),
    };
  });
  const observer = { frameOutcome: (to, from, _, outcome) => outcomes.push(`${to}←${from} ${outcome}`) };
  new World(spec, { ...protocol, drivesRadio: true }, [observer]).run();
  return { outcomes, signals, busy };
}

describe("a fading LoRa link", () => {
  it.each([0, -9, -12])(
    "at %d dB has the delivery ratio of Rayleigh's closed form, as does its routing estimate",
    (meanDb) => {
      // Success is linear in dB from −10.5 to −7.5 dB: the mean, over these thresholds, of 1 − outage.
      const thresholds = Array.from({ length: 300 }, (_, i) => -10.5 + (i + 0.5) / 100);
      const expected = thresholds.reduce((sum, db) => sum + Math.exp(-(10 ** ((db - meanDb) / 10))), 0) / 300;
      const frames = 3000;
      const steady = loraWorld(2, () => meanDb, {}, FIRST_US + frames * EVERY_US);
      const spec = faded(steady, rayleigh(2));
      const errorOf = (one) => Math.abs(broadcasts(one, [1], frames).signals.length / frames - expected);
      const bound = 3.5 * Math.sqrt((expected * (1 - expected)) / frames);
      expect(errorOf(spec)).toBeLessThan(bound);
      expect(errorOf(steady)).toBeGreaterThan(bound);
      expect(1 - loraReachability(spec.medium).meanLoss(1, 0)).toBeCloseTo(expected, 2);
    },
  );

  it("fades for each receiver separately, and a frame that fades away counts as lost", () => {
    const fading = scripted((_, to) => (to === 0 ? -20 : 0));
    const { outcomes, busy } = broadcasts(
      faded(
        loraWorld(3, () => 0),
        fading,
      ),
      [1],
    );
    expect(outcomes).toEqual(["0←1 below-sensitivity", "2←1 received"]);
    expect(busy).toEqual([false, true]);
  });

  it("decides capture by the fades of both frames", () => {
    const star = loraWorld(3, (_, to) => (to === 0 ? 20 : undefined));
    const outcome = (levels) =>
      broadcasts(
        faded(
          star,
          scripted((from) => levels[from]),
        ),
        [1, 2],
      ).outcomes.at(-1);
    // Fades in dB by transmitter. Node 1's frame needs a lead of 6 dB over node 2's.
    expect(outcome([0, 0, 0])).toBe("0←1 collision");
    expect(outcome([0, 4, 0])).toBe("0←1 collision");
    expect(outcome([0, 0, -4])).toBe("0←1 collision");
    expect(outcome([0, 4, -4])).toBe("0←1 received");
  });

  it("reports the SNR and RSSI of each frame", () => {
    const fading = scripted((_from, _to, startUs) => (startUs < FIRST_US + EVERY_US ? 3 : -5));
    expect(
      broadcasts(
        faded(
          loraWorld(2, () => 10),
          fading,
        ),
        [1],
        2,
      ).signals,
    ).toEqual([
      [13, -104],
      [5, -112],
    ]);
  });
});

it("the gateway that received an uplink best answers it", () => {
  const [due, answered] = [[], []];
  const handlers = [];
  const kernel = {
    nowUs: 0,
    register: (_, handler) => handlers.push(handler),
    after: (afterUs, gateway, _kind, device, window) => due.push([kernel.nowUs + afterUs, gateway, device, window]),
  };
  let qualities = [];
  const scheduler = new DownlinkScheduler({
    ...{ kernel, queueFrames: 4, windows: { laterUs: () => 0 }, dropsIfMissed: () => true, drop: () => {} },
    quality: (gateway) => qualities[gateway],
    answer: (gateway) => answered.push(gateway) > 0,
  });
  for (qualities of [
    [2, 1],
    [1, 2],
  ]) {
    kernel.nowUs += 10_000_000;
    for (const gateway of [0, 1]) {
      scheduler.onUplink(gateway, { transmitter: 2, endUs: kernel.nowUs, spreadingFactor: 7, channel: 0 });
      scheduler.enqueue(gateway, 2, 0);
    }
    // Reversed after the uplink: the quality at the time of reception must decide.
    qualities.reverse();
    for (const [atUs, ...event] of due.splice(0)) {
      kernel.nowUs = atUs;
      handlers[0](...event);
    }
  }
  expect(answered).toEqual([0, 1]);
});

describe("links that lose most frames", () => {
  // The usable neighbours of the gateway in a star, given the SNRs of nodes 1, 2, …; reception fails below −10.5 dB.
  const neighboursOfGateway = (levels, fading) => {
    const star = loraWorld(levels.length + 1, (from, to) => (from * to === 0 ? levels[from + to - 1] : undefined));
    return withWeakLinks(faded(star, fading).medium, { vertices: star.nodes }, loraReachability)[1].graph.neighbours[0];
  };

  it("are used if half the nodes would otherwise be unreachable, unless they deliver nothing", () => {
    expect(neighboursOfGateway([9, -11, -6, -9.5])).toEqual([1, 3, 4]);
    expect(neighboursOfGateway([9, 9, -6, -9.5])).toEqual([1, 2, 3]);
  });

  it("are used with fading by every node that has no better link", () => {
    expect(neighboursOfGateway([9, 9, 9, -11, -20], rayleigh(6))).toEqual([1, 2, 3, 4]);
    const line = loraWorld(3, (from, to) => (Math.abs(from - to) === 1 ? 9 : -11));
    const [spec] = withWeakLinks(faded(line, rayleigh(3)).medium, { vertices: line.nodes }, loraReachability);
    expect(loraReachability(spec).graph.neighbours[0]).toEqual([1]);
  });
});
