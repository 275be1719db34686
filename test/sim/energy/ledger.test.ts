/** The ledger holds each node's time and charge per power state; the meter sums them. Node 0 is an nRF52840, node 1 a TelosB. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { AwakeOverhead } from "../../../sim/energy/awake-overhead.ts";
import { ChargeMeter } from "../../../sim/energy/charge-meter.ts";
import {
  type ChargeReading,
  EnergyLedger,
  POWER_STATE,
  POWER_STATE_COUNT,
  type PowerState,
  transmitCurrentA,
} from "../../../sim/energy/ledger.ts";

const BOARDS = [boardCatalogue.nrf52840, boardCatalogue.telosb].map(({ sleepA, radios }) => ({
  ...radios.ieee802154,
  sleepA,
}));
const TRANSMIT_POWER_DBM = 0;
const PROCESSOR = { wakeUs: 0, operationsPerS: 1e6, bytesPerS: 1e6, sleepA: 1e-6, activeA: 3e-3 };

/** Charge for one radio wake-up of the second node. */
const WAKE_C = 5e-6;

type Inspector = (ledger: EnergyLedger, node: number, atUs: number) => void;

interface Step {
  readonly node: number;
  readonly afterUs: number;
  readonly action: "up" | "down" | "radio" | "power" | "book" | "wake";
  readonly state: PowerState;
}

/** A power state change and the delay before it. */
const step: fc.Arbitrary<Step> = fc.record({
  node: fc.nat(1),
  afterUs: fc.integer({ min: 0, max: 1e9 }),
  action: fc.constantFrom<Step["action"]>("up", "down", "radio", "power", "book", "wake"),
  state: fc.constantFrom<PowerState>(POWER_STATE.listen, POWER_STATE.sample, POWER_STATE.transmit, POWER_STATE.off),
});
const anySteps = fc.array(step, { maxLength: 40 });

/** Applies the steps to two nodes and inspects both after each step. */
function replay(steps: readonly Step[], inspect: Inspector): void {
  const channelChecksA = (node: number) => node / 1000;
  const wakeUpC = (node: number) => node * WAKE_C;
  const ledger = new EnergyLedger(BOARDS, [PROCESSOR, PROCESSOR], () => TRANSMIT_POWER_DBM, channelChecksA, wakeUpC);
  let nowUs = 0;
  for (const { node, afterUs, action, state } of steps) {
    nowUs += afterUs;
    if (action === "up" && !ledger.isUp(node)) ledger.powerUp(node, nowUs);
    else if (action === "down" && ledger.isUp(node)) ledger.powerDown(node, nowUs);
    else if (action === "radio" && ledger.isUp(node)) ledger.setRadio(node, state, nowUs);
    else if (action === "power" && ledger.radio(node) !== POWER_STATE.transmit)
      ledger.setPowerBelowFull(node, 5 * state);
    else if (action === "book") ledger.book(node, POWER_STATE.cpu, afterUs);
    else if (action === "wake") ledger.bookWakeUp(node);
    // Slightly later, so that the present state has already drawn some charge.
    for (const inspected of [0, 1]) inspect(ledger, inspected, nowUs + 17);
  }
}

/** Total charge according to the meter, given the CPU's busy time. */
const meteredC = (ledger: EnergyLedger, node: number, atUs: number, { busyUs }: { busyUs: number }) => {
  const computing = {
    readBusy: (_node: number, reading: ChargeReading) => {
      Object.assign(reading, { busyUs, ownUs: 0, ownC: 0 });
    },
  };
  return new ChargeMeter(ledger, computing).drawnC(node, atUs);
};

const sumOfStatesC = (ledger: EnergyLedger, node: number, atUs: number, { busyUs }: { busyUs: number }) => {
  let sumC = 0;
  for (let state = 0; state < POWER_STATE_COUNT; state++) {
    let stateC = ledger.stateChargeC(node, state as PowerState, atUs);
    if (state === POWER_STATE.cpu) stateC += ledger.chargeOfC(node, POWER_STATE.cpu, busyUs);
    sumC += stateC;
  }
  return sumC;
};

test("total charge equals the sum over power states exactly", async () => {
  await fc.assert(
    fc.property(anySteps, fc.nat(1e9), (steps, busyUs) => {
      replay(steps, (ledger, node, atUs) => {
        expect(meteredC(ledger, node, atUs, { busyUs })).toBe(sumOfStatesC(ledger, node, atUs, { busyUs }));
      });
    }),
  );
});

test("the comparison detects omitted CPU charge, and a node that is powered up draws more", () => {
  replay([{ node: 1, afterUs: 1e6, action: "up", state: POWER_STATE.off }], (ledger, node, atUs) => {
    expect(meteredC(ledger, node, atUs, { busyUs: 0 })).not.toBe(sumOfStatesC(ledger, node, atUs, { busyUs: 1e6 }));
    if (node === 1)
      expect(meteredC(ledger, 1, atUs, { busyUs: 0 })).toBeGreaterThan(meteredC(ledger, 0, atUs, { busyUs: 0 }));
  });
});

test("a wake-up adds its charge to the listen state and takes no time", () => {
  const wake: Step = { node: 1, afterUs: 0, action: "wake", state: POWER_STATE.off };
  const listeningOfNode1 = (steps: readonly Step[]) => {
    let [listenC, listenUs] = [0, 0];
    replay(steps, (ledger, node, atUs) => {
      if (node === 0) return;
      listenC = ledger.stateChargeC(1, POWER_STATE.listen, atUs);
      listenUs = ledger.residency(1, POWER_STATE.listen, atUs);
    });
    return { listenC, listenUs };
  };
  expect(listeningOfNode1([wake, wake, wake])).toEqual({ listenC: 3 * WAKE_C, listenUs: 0 });
  expect(listeningOfNode1([{ ...wake, node: 0 }])).toEqual({ listenC: 0, listenUs: 0 });
});

test("a ramp-up counts as it passes, and ends when the node goes down", () => {
  const zero = () => 0;
  const ledger = new EnergyLedger(BOARDS, [PROCESSOR, PROCESSOR], zero, zero);
  ledger.powerUp(1, 0);
  ledger.setRadio(1, POWER_STATE.listen, 100);
  ledger.attributeRampUp(1, 100, 50);
  expect(ledger.transmitterStartC(1, 120)).toBe(ledger.chargeOfC(1, POWER_STATE.listen, 20));
  ledger.powerDown(1, 130);
  expect(ledger.transmitterStartC(1, 200)).toBe(ledger.chargeOfC(1, POWER_STATE.listen, 30));
});

test("transmit current follows the transmit power setting", () => {
  const ledger = new EnergyLedger(
    BOARDS,
    [PROCESSOR, PROCESSOR],
    () => TRANSMIT_POWER_DBM,
    () => 0,
  );
  ledger.powerUp(1, 0);
  // One second each at full power, 20 dB below it, and full power again.
  const currentsA = [0, 20, 0].map((lessDb, second) => {
    ledger.setRadio(1, POWER_STATE.off, second * 1e6);
    ledger.setPowerBelowFull(1, lessDb);
    ledger.setRadio(1, POWER_STATE.transmit, second * 1e6);
    return ledger.currentA(1);
  });
  const [full, weaker, again] = currentsA;
  expect(weaker).toBeLessThan(0.9 * full!);
  expect(again).toBe(full);
  expect(meteredC(ledger, 1, 3e6, { busyUs: 0 })).toBeCloseTo(full! + weaker! + again!, 12);
});

describe("a ledger with round currents", () => {
  const S = 1_000_000;
  const { sleep, cpu, listen, sample, transmit, off } = POWER_STATE;
  const currents = {
    sleepA: 1,
    receiveA: 11,
    transmitA: [
      [-10, 9],
      [0, 21],
      [10, 41],
    ],
  } as const;
  const NODES = [0, 1, 2];

  /** The floor is 1.5 A. The processor adds 4 A, listening 10 A, channel checks 2 A, and sending 20 A; a wake-up takes 7 C. */
  function roundLedger({ powerDbm = 0, checksA = 2 } = {}): EnergyLedger {
    const processors = NODES.map(() => ({ ...PROCESSOR, sleepA: 0.5, activeA: 4 }));
    // Node 0 has other hardware, which must not affect the rest.
    return new EnergyLedger(
      [BOARDS[0], currents, currents],
      processors,
      () => powerDbm,
      () => checksA,
      () => 7,
    );
  }

  test.each([1, 2])("books the times and charges of node %d across a reboot", (node) => {
    const ledger = roundLedger();
    const statesAt = (atS: number) =>
      [sleep, cpu, listen, sample, transmit].map((state) => ({
        timeS: ledger.residency(node, state, atS * S) / S,
        chargeC: ledger.stateChargeC(node, state, atS * S),
      }));
    expect(ledger.radio(node)).toBe(off);
    ledger.powerUp(node, 10 * S);
    expect(ledger.radioSince(node)).toBe(10 * S);
    ledger.setRadio(node, listen, 11 * S);
    ledger.bookWakeUp(node);
    ledger.setRadio(node, sample, 13 * S);
    ledger.book(node, cpu, 5 * S);
    ledger.setRadio(node, transmit, 16 * S);
    const expected = [
      { timeS: 10, chargeC: 15 },
      { timeS: 5, chargeC: 20 },
      { timeS: 2, chargeC: 27 },
      { timeS: 3, chargeC: 6 },
      { timeS: 4, chargeC: 80 },
    ];
    expect(statesAt(20)).toEqual(expected);
    expect(NODES.filter((other) => ledger.isUp(other))).toEqual([node]);
    ledger.powerDown(node, 20 * S);
    expect(ledger.isUp(node)).toBe(false);
    expect(statesAt(30)).toEqual(expected);
    ledger.powerUp(node, 30 * S);
    expect(statesAt(32)).toEqual(expected.with(sleep, { timeS: 12, chargeC: 18 }));
    for (const other of NODES.filter((other) => other !== node))
      expect(meteredC(ledger, other, 32 * S, { busyUs: 0 })).toBe(0);
  });

  test.each([
    { state: "off", currentA: 1.5 },
    { state: "listen", currentA: 11.5 },
    { state: "sample", currentA: 3.5 },
    { state: "transmit", currentA: 21.5 },
  ] as const)("draws $currentA A in the radio state $state", ({ state, currentA }) => {
    const ledger = roundLedger();
    ledger.powerUp(2, 0);
    ledger.setRadio(2, POWER_STATE[state], 0);
    expect(ledger.currentA(2)).toBe(currentA);
  });

  test.each([
    { costliest: "sending", settings: {}, largestA: 25.5 },
    { costliest: "listening", settings: { powerDbm: -10 }, largestA: 15.5 },
    { costliest: "checking the channel", settings: { checksA: 30 }, largestA: 35.5 },
  ])(
    "draws at most the floor, the processor's current and that of $costliest, if that costs most",
    ({ settings, largestA }) => {
      expect(roundLedger(settings).largestCurrentA(2)).toBe(largestA);
    },
  );

  test("saves charge at reduced power only while that node sends", () => {
    const ledger = roundLedger({ powerDbm: 10 });
    ledger.powerUp(2, 0);
    expect(ledger.lessToSendA(2)).toBe(0);
    ledger.setPowerBelowFull(2, 10);
    ledger.setPowerBelowFull(1, 20);
    expect(NODES.map((node) => ledger.lessToSendA(node))).toEqual([0, 32, 20]);
    ledger.setRadio(2, transmit, S);
    expect(ledger.stateChargeC(2, transmit, 3 * S)).toBe(40);
    ledger.setRadio(2, listen, 4 * S);
    expect(ledger.currentA(2)).toBe(11.5);
    expect(ledger.stateChargeC(2, transmit, 9 * S)).toBe(60);
    expect(ledger.stateChargeC(2, listen, 9 * S)).toBe(50);
  });

  test("attributes each node's wake-ups and ramp-ups to the start of its transmitter", () => {
    const ledger = roundLedger();
    ledger.attributeWakeUp(2);
    ledger.attributeWakeUp(2);
    ledger.attributeRampUp(2, S, 2 * S);
    ledger.attributeRampUp(2, 5 * S, 3 * S);
    expect(NODES.map((node) => ledger.transmitterStartC(node, 6 * S))).toEqual([0, 0, 44]);
    expect(ledger.transmitterStartC(2, 20 * S)).toBe(64);
  });

  test("charges nothing for a wake-up unless a charge is given", () => {
    expect(
      new EnergyLedger(
        [currents],
        [PROCESSOR],
        () => 0,
        () => 0,
      ).wakeUpC(0),
    ).toBe(0);
  });

  test.each([
    { powerDbm: -20, currentA: 9 },
    { powerDbm: 0, currentA: 21 },
    { powerDbm: 1, currentA: 41 },
    { powerDbm: 20, currentA: 41 },
  ])("takes $currentA A from the listed powers to send at $powerDbm dBm", ({ powerDbm, currentA }) => {
    expect(transmitCurrentA(currents, powerDbm)).toBe(currentA);
  });

  test("is metered with computation, an accelerator's charge and the awake overhead in the processor's state", () => {
    const ledger = roundLedger();
    ledger.powerUp(2, 0);
    ledger.book(2, cpu, S);
    const computing = {
      readBusy: (_node: number, reading: ChargeReading) =>
        Object.assign(reading, { busyUs: 5 * S, ownUs: 2 * S, ownC: 100 }),
    };
    const awake = new AwakeOverhead([{}, {}, { awake: { currentA: 3, lastsUs: S } }]);
    awake.extend(2, 0);
    // 1 s booked and 3 s of computation at 4 A, 100 C on the accelerator, and 3 C awake.
    const meter = new ChargeMeter(ledger, computing, undefined, awake);
    expect(meter.stateC(2, cpu, 10 * S)).toBe(119);
    expect(meter.stateC(2, sleep, 10 * S)).toBe(15);
    expect(meter.drawnC(2, 10 * S)).toBe(134);
    expect(new ChargeMeter(ledger, computing).stateC(2, cpu, 10 * S)).toBe(116);
  });
});
