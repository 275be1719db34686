/**
 * Bluetooth LE and Wi-Fi visit only the receivers that listen (`beginAmong`), which must give the same results as visiting all in
 * range (`begin`). The scenarios are those of test/bench, scaled down. A digest is a hash of a run's events.
 */
import { readFileSync } from "node:fs";
import { afterEach, describe, expect, it, vi } from "vitest";
import { WirelessChannel } from "../../../sim/net/air/wireless-channel.ts";
import { runText } from "../../support/scenarios.ts";

const OUTAGE = "faults=[{ who: gateways, at: 8 s, for: 3 s }]";
const { begin, beginAmong } = WirelessChannel.prototype;

function runBench(name: string, overrides: readonly string[]) {
  return runText(readFileSync(new URL(`../../bench/${name}.yaml`, import.meta.url), "utf8"), overrides).protocols;
}

afterEach(() => {
  vi.restoreAllMocks();
});

describe("Wi-Fi", () => {
  const overrides = ["nodes.count=100", "duration=20s", "sensor.every=2s", "radio.sleep=light", OUTAGE];

  it("gives the same result as a channel that visits the sleeping devices too", () => {
    const spy = vi.spyOn(WirelessChannel.prototype, "beginAmong");
    const { mqtt } = runBench("wifi", overrides);
    expect(spy.mock.calls.length).toBeGreaterThan(mqtt.metrics.framesOnAir / 2);
    spy.mockImplementation(begin);
    expect(runBench("wifi", overrides).mqtt).toEqual(mqtt);
    // Negative control: one listener is left out.
    spy.mockImplementation(function (this: WirelessChannel, from, bytes, to, links, count) {
      beginAmong.call(this, from, bytes, to, links, Math.max(0, count - 1));
    });
    expect(runBench("wifi", overrides).mqtt.digest).not.toBe(mqtt.digest);
  });
});

// The digests cover each frame's outcome at each receiver. They are those of 5683bf68, which matched a channel that visits every scanner.
// Its gateways booted late, so all nodes boot at once here.
describe("Bluetooth LE", () => {
  const smallMemory = ["protocols.bluetooth-mesh.seenCache=10", "protocols.bluetooth-mesh.buffers=6"];
  const small = ["nodes.count=40", "nodes.placement.columns=8", "duration=20s", "nodes.bootSpread=0s", ...smallMemory];

  it.each([
    ["an outage", ["sensor.every=5s", "nodes.clockDrift=0 ppm", OUTAGE], "ece53f76ea5b96fe"],
    [
      "scan gaps and link loss",
      ["nodes.placement.spacing=8m", "radio.scanWindow=20ms", "channel.loss=0.1"],
      "13c5087329db021b",
    ],
  ])("keeps the digest of a mesh with %s", (_, overrides, digest) => {
    expect(runBench("bluetooth-mesh", [...small, ...overrides])["bluetooth-mesh"].digest).toBe(digest);
  });
});
