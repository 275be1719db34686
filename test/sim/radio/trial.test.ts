/** A worker thread registers a fictional radio (trial/radio.ts), runs scenarios with it, and posts the results that are checked here. */

import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { describe, expect, it } from "vitest";

const [results] = await once(new Worker(new URL("./trial/worker.ts", import.meta.url)), "message");

describe("a new radio, added by one folder and one catalogue entry", () => {
  it("supplies the default board and reference loss", () => {
    // Free space at 5.8 GHz: 20 log10(4 π f / c).
    expect(results.readable).toMatchObject({
      nodes: { board: "trial-board" },
      channel: { pathLoss: { referenceLoss: "47.72 dB" } },
    });
  });

  it("carries datagrams and streams", () => {
    const { mqtt, "send-all": plain } = results.small.protocols;
    // Three nodes sample every 10 s for 10 minutes.
    expect(mqtt.metrics).toMatchObject({ samples: 180, deliveries: 180 });
    expect(plain.metrics.deliveries).toBe(180);
  });

  it("carries messages of a thousand bytes in a frame each", () => {
    const { transmissions, framesOnAir, bytesOnAir, deliveries } = results.large.protocols.resonance.metrics;
    expect(framesOnAir).toBe(transmissions);
    expect(bytesOnAir / framesOnAir).toBeGreaterThan(1024);
    expect(deliveries).toBe(transmissions);
  });

  it("appears by name in the break-even analysis, with the message forms that it supports", () => {
    expect(results.messages[0]).toMatchObject({ name: "Trial 5.8 GHz", from: "scenario" });
    expect(results.messages.map(({ name }) => name)).toContain("Trial alone");
    expect(results.forms).toEqual(["number", "number-kept", "mqtt", "mqtt-kept"]);
  });

  it("contributes its assumptions, and its hint for nodes that are out of range", () => {
    const { assumptions } = results.small;
    expect(assumptions).toContain("The trial radio sends at once.");
    const decisive = assumptions.find((one) => one.startsWith("radio.txPower"));
    for (const fact of ["0 dBm (own choice)", "more reaches farther", "protocols with few hops"])
      expect(decisive).toContain(fact);
    expect(assumptions.filter((one) => one.startsWith("nodes.clockDrift") || one.includes("LoRa"))).toEqual([]);
    expect(results.outOfReach).toEqual({
      path: ["nodes", "placement"],
      found: expect.stringContaining("node-1"),
      expected: expect.any(String),
      hint: expect.stringMatching(/^take the trial radio outside, ./),
    });
  });

  it("rejects protocols that need another radio", () => {
    expect(results.lorawan).toMatchObject({
      path: ["radio"],
      found: "trial",
      expected: expect.stringMatching(/^lora/),
    });
  });
});
