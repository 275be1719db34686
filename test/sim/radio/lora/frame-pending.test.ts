/** FPending: a class A device fetches queued downlinks with empty uplinks. */
import { expect, it } from "vitest";
import { defineProtocol } from "../../../../sim/protocol/custom/define-protocol.ts";
import { type FrameEvent, observing } from "../../../../src/run/phases/observers.ts";
import { registerCustomKind } from "../../../../src/scenario/custom-kinds.ts";
import { runText } from "../../../support/scenarios.ts";

it.each([1, 3])("one uplink gets a device all of %i answers", (answers) => {
  const model = defineProtocol({
    summary: "The device asks once, and the gateway answers several times.",
    needsNoSensor: true,
    facts: { asked: "the gateway got a datagram", answered: "the device got one" },
    traits: () => ({ usesDatagrams: true }),
    node: (host) => ({
      start() {
        if (!host.isGateway) host.setTimer(0, 10e6);
      },
      onTimer: () => host.sendDatagram!(new Uint8Array(4)),
      onDatagram(_, from) {
        host.note(host.isGateway ? "asked" : "answered");
        for (let i = 0; host.isGateway && i < answers; i++) host.sendDatagram!(new Uint8Array(4), from);
      },
    }),
  });
  const frames: FrameEvent[] = [];
  const { protocols } = runText(
    `
title: Answers
duration: 1 min
nodes: { count: 1, gateways: 1, bootSpread: 0 s, placement: { kind: line, spacing: 5 m } }
radio: { kind: lora, preset: DR5 }
sensor: none
protocols: { p: { kind: ${registerCustomKind({ name: "asker", model })} } }`,
    [],
    { isChecked: true, observe: observing(() => ({ frame: (frame) => void frames.push(frame) })) },
  );
  expect(protocols.p.metrics.facts).toEqual({ asked: 1, answered: answers });
  const [downlinks, uplinks] = [true, false].map((is) => frames.filter(({ lora }) => lora!.isDownlink === is));
  expect(downlinks.map((one) => one.isFramePending === true)).toEqual([...Array(answers - 1).fill(true), false]);
  // MHDR, FHDR and MIC, without FPort.
  expect(uplinks.slice(1)).toMatchObject(Array(answers - 1).fill({ type: "poll", onAirBytes: 12 }));
  expect(protocols.p.violations).toEqual([]);
});

it("a surplus answer does not make an MQTT-SN client repeat all later messages", () => {
  const { metrics } = runText(`
title: MQTT-SN with QoS 1 on LoRaWAN
seed: 2
duration: 6 h
warmup: 1 h
nodes: { count: 20, gateways: 1, clockDrift: 0 ppm, placement: { kind: grid, spacing: 10 m } }
radio: { kind: lora, preset: DR5 }
sensor: { kind: episodes, every: 5 min, baseline: 50 Hz, noise: 2 Hz, episode: { every: 2 h, lasts: 1 h, magnitude: [15 Hz, 30 Hz] } }
protocols: { p: { kind: mqtt-sn, qos: 1, payload: binary } }`).protocols.p;
  expect(metrics.duplicates).toBe(0);
  expect(metrics.lifeDays.firstDead).toBeGreaterThan(2500);
});
