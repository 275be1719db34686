import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { POWER_STATE } from "../../../../../sim/energy/ledger.ts";
import type { WorldFault } from "../../../../../sim/faults/fault.ts";
import { AT_ONCE, channelKhz, NEVER, type Phy } from "../../../../../sim/phy.ts";
import { parseMacHeader } from "../../../../../sim/radio/ieee802154/bare/mac-header.ts";
import { nodeEnergyByState } from "../../../../../src/run/energy/node-energy.ts";
import { damagedOrGarbage } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { runScripts, type Script } from "./harness.ts";

const on = [0, (phy: Phy) => phy.listen(AT_ONCE, NEVER)] as const;
const send = (atUs: number, ...bytes: number[]) =>
  [atUs - 500, (phy: Phy) => phy.transmit(Uint8Array.from(bytes), atUs)] as const;
const named = (address: number) =>
  [0, (phy: Phy) => phy.filter({ pan: Uint8Array.of(1, 0), shortAddress: Uint8Array.of(address, 0) })] as const;
const dataTo = (...address: number[]) => [0x61, 0x88, 7, 1, 0, ...address, 9, 0, 42];

describe("a bare transceiver", () => {
  it("refuses what it cannot do, and everything while it sends", () => {
    const frame = Uint8Array.of(0xff);
    const calls: Script[number][1][] = [
      (phy) => phy.configure({ frequencyKhz: channelKhz(27) }),
      (phy) => phy.configure({ powerDbm: 1 }),
      (phy) => phy.configure({ spreadingFactor: 7 }),
      (phy) => phy.transmit(frame, 99),
      (phy) => phy.transmit(new Uint8Array(126), AT_ONCE),
      (phy) => !phy.transmit(frame, 5000),
      (phy) => phy.transmit(frame, AT_ONCE),
      (phy) => phy.listen(AT_ONCE, NEVER),
      (phy) => phy.sense(128),
      (phy) => phy.configure({ powerDbm: -8 }),
    ];
    const { logs, onAir, world } = runScripts([calls.map((call) => [100, call])]);
    expect(logs[0].results).toEqual(calls.map(() => false));
    expect(onAir.map(({ startUs }) => startUs)).toEqual([5000]);
    expect(world.linkLayer.refusals!.map(({ call, reason }) => `${call} ${reason}`)).toEqual([
      ...["configure frequency", "configure power", "configure modulation", "transmit time", "transmit length"],
      ...["transmit busy", "listen busy", "sense busy", "configure busy"],
    ]);
  });

  it.each([NEVER, AT_ONCE])("needs the turnaround before a timed transmission, listening from %d", (fromUs) => {
    const timed = [1001, 1191, 1192].map((atUs) => [1000, (phy: Phy) => phy.transmit(Uint8Array.of(7), atUs)] as const);
    const { logs, onAir, world } = runScripts([[[0, (phy) => phy.listen(fromUs, NEVER)], ...timed]]);
    expect(logs[0].results).toEqual([true, false, false, true]);
    expect(onAir.map(({ startUs }) => startUs)).toEqual([1192]);
    expect(world.linkLayer.refusals).toMatchObject([
      { call: "transmit", reason: "time", count: 2, node: 0, atUs: 1000 },
    ]);
  });

  it("listens idly in empty windows, but not to transmit", () => {
    const energyOf = (script: Script) => nodeEnergyByState(runScripts([script]).world, 0);
    const window = [0, (phy: Phy) => phy.listen(1000, 2000)] as const;
    const frames = [send(5000, 0xff), send(9000, 0xff)];
    const [listening, sending, both] = [[window], frames, [window, ...frames]].map(energyOf);
    expect([listening.receive, sending.idleListening]).toEqual([0, 0]);
    expect(both.idleListening).toBeCloseTo(listening.idleListening, 12);
    expect([sending.receive, both.receive]).toEqual([0, 0]);
    expect(both.transmit).toBeCloseTo(sending.transmit, 12);
  });

  it("has woken to receive if a frame arrives before it sends one", () => {
    const [alone, answering] = [[], [send(1000, 0xff)]].map(
      (other) => runScripts([[on, send(5000, 0xff)], other]).world,
    );
    const wakeUpJ = alone.ledger.wakeUpC(0) * alone.spec.nodes[0].board.supplyV;
    expect(nodeEnergyByState(alone, 0).transmit - nodeEnergyByState(answering, 0).transmit).toBeCloseTo(wakeUpJ, 12);
  });

  it("draws a wake-up for each time that it comes on, and the transmit current of each frame's power", () => {
    const script: Script = [
      [0, (phy) => phy.listen(1000, 2000)],
      [2000, (phy) => phy.listen(AT_ONCE, 3000)],
      send(5000, 0xff),
      [6000, (phy) => phy.sense(128)],
      [7000, (phy) => phy.configure({ powerDbm: -20 }) && phy.transmit(Uint8Array.of(0xff), AT_ONCE)],
    ];
    const { world } = runScripts([script]);
    const { ledger, medium, spec, kernel } = world;
    const { listen, transmit } = POWER_STATE;
    const wakeC = medium.wakeC(0, spec.nodes[0].board);
    expect(wakeC).toBeGreaterThan(0);
    expect(ledger.stateChargeC(0, listen, kernel.nowUs)).toBeCloseTo(
      ledger.chargeOfC(0, listen, 2000 + 128 + 2 * 192) + 4 * wakeC,
      12,
    );
    const savedC = (288 * ledger.lessToSendA(0)) / 1e6;
    expect(savedC).toBeGreaterThan(0);
    expect(ledger.stateChargeC(0, transmit, kernel.nowUs)).toBeCloseTo(ledger.chargeOfC(0, transmit, 576) - savedC, 12);
  });

  it("senses a frame that ends within the measurement, and otherwise the noise", () => {
    const sensing: Script = [on, [5200, (phy) => phy.sense(500)], [7000, (phy) => phy.sense(500)]];
    const { sensed } = runScripts([sensing, [send(5000, 0xff)]]).logs[0];
    expect(sensed.map(([dbm, sawPreamble]) => [Math.round(dbm), sawPreamble])).toEqual([
      [-77, true],
      [-100, false],
    ]);
  });

  it("filters by address, and has an outcome only at a frame's destination", () => {
    const sender = [on, send(2000, ...dataTo(5, 0)), send(6000, ...dataTo(0xff, 0xff))];
    const { received, onAir, outcomes } = runScripts([
      sender,
      [on, named(5), send(4000, 2, 0, 7)],
      [on, named(6)],
      [on],
    ]);
    expect([0, 1, 2, 3].map((node) => received(node).length)).toEqual([1, 2, 2, 3]);
    expect(onAir.map(({ to, isAck }) => [to, isAck])).toEqual([
      [1, false],
      [0, true],
      [-1, false],
    ]);
    expect(outcomes).toEqual([1, 0, 1, 2, 3].map((node) => [node, "received"]));
  });

  it("loses its frame and its settings when the node goes down", () => {
    const faults: WorldFault[] = [{ kind: "down", node: 1, atUs: 2200 }];
    const { logs, outcomes, world } = runScripts([[on], [send(2000, 0xff)]], { spec: { faults } });
    expect([logs[0].rxEnds, logs[1].txEnds]).toEqual([[undefined], []]);
    expect(outcomes).toContainEqual([0, "sender-died"]);
    expect(world.linkLayer.phy!(1).status().isSending).toBe(false);
  });
});

describe("frame faults", () => {
  const during = { nodes: [0], atUs: 0, untilUs: 10_000 };
  const runWith = (fault: object, scripts: Script[] = [[on], [send(2000, 0xff, 0, 0, 0)]]) =>
    runScripts(scripts, { spec: { faults: [{ ...during, ...fault } as WorldFault] } });

  it("duplicate, delay and corrupt what the MAC receives", () => {
    expect(runWith({ kind: "arrivals", share: 1, delayUs: 0 }).received(0)).toHaveLength(2);
    expect(runWith({ kind: "arrivals", share: 1, delayUs: 900 }).logs[0].rxEnds).toMatchObject([
      undefined,
      { syncUs: 2160 },
    ]);
    const [corrupted] = runWith({ kind: "corrupt", share: 1 }).received(0);
    expect(corrupted).toHaveLength(4);
    expect(corrupted).not.toEqual([0xff, 0, 0, 0]);
  });

  it("make a MAC wait for a babbled frame, without its knowledge", () => {
    const { logs, received } = runWith({ kind: "babble", atUs: 100, intervalUs: 20_000 }, [[send(1000, 0xff)], [on]]);
    expect(received(1).map(({ length }) => length)).toEqual([64, 1]);
    expect([logs[0].results, logs[0].txEnds.length]).toEqual([[true], 1]);
  });

  it("send a waiting frame that is due within the turnaround", () => {
    const babble = { kind: "babble", atUs: 100, intervalUs: 20_000 };
    const endUs = 100 + 192 + (64 + 8) * 32;
    const { onAir } = runWith(babble, [[send(endUs + 100, 0xff)]]);
    expect(onAir.map(({ startUs }) => startUs)).toEqual([292, endUs + 192]);
  });

  it("replay a MAC's old frame", () => {
    const fault = { kind: "replay", atUs: 5000, intervalUs: 20_000, ageUs: 1000 };
    expect(runWith(fault, [[send(1000, 0xff, 3)], [on]]).received(1)).toEqual([
      [0xff, 3],
      [0xff, 3],
    ]);
  });
});

describe("parseMacHeader", () => {
  const HEADERS = [
    ["a 2006 data frame", dataTo(5, 0), { pan: 1, destination: 5, source: 9, sequence: 7, wantsAck: true, bytes: 9 }],
    ["an ACK", [0x12, 0, 7], { type: 2, isFramePending: true, destination: undefined, bytes: 3 }],
    ["a 2015 frame between extended addresses", [0x21, 0xec, 7, 1, 0, ...Array(16).fill(3)], { pan: 1, bytes: 21 }],
    ["the same without a PAN", [0x61, 0xec, 7, ...Array(16).fill(3)], { pan: undefined, bytes: 19 }],
    ["an enhanced beacon", [0x40, 0xeb, 1, 0, 255, 255, ...Array(8).fill(3)], { sequence: undefined, bytes: 14 }],
  ] as const;

  it.each(HEADERS)("reads %s", (_, bytes, header) => {
    expect(parseMacHeader(Uint8Array.from(bytes))).toMatchObject(header);
  });

  it("never reads beyond a damaged frame", async () => {
    const frames = fc.constantFrom(...HEADERS.map(([, bytes]) => Uint8Array.from(bytes)));
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(damagedOrGarbage(frames, 30), (bytes) => {
        const header = parseMacHeader(bytes);
        reach(header === undefined ? "the bytes are refused" : "the bytes decode");
        expect(header?.bytes ?? 0).toBeLessThanOrEqual(bytes.length);
      }),
    );
  });
});
