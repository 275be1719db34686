/** The ledger holds each node's time and charge per power state; the meter sums them. Node 0 is an nRF52840, node 1 a TelosB. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { ChargeMeter } from "../../../sim/energy/charge-meter.ts";
import {
  type ChargeReading,
  EnergyLedger,
  POWER_STATE,
  POWER_STATE_COUNT,
  type PowerState,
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
  action: fc.constantFrom<Step["what"]>("up", "down", "radio", "power", "book", "wake"),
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

test("total charge equals the sum over power states exactly", () => {
  fc.assert(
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
