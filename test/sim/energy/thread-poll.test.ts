/** The board nrf52840 against Nordic's measurements of Thread on it (nRF Connect SDK, "OpenThread power consumption"). */
import { expect, test } from "vitest";
import { nrf52840 } from "../../../models/board/nrf52-boards.ts";
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { BYTE_US } from "../../../sim/radio/ieee802154/standard.ts";
import { frameWakeC } from "../../../sim/radio/ieee802154/wake-up-charge.ts";
import { World } from "../../../sim/world.ts";
import { radioWorldOf } from "../../support/radio-worlds.ts";
import { silent } from "../../support/toy-protocols.ts";

const UC_PER_C = 1e6;
const RADIO = nrf52840.radios.ieee802154;
const POLLS = 60;
const MINUTE_US = POLLS * 1_000_000;
/** Charge per minute and per poll, at one poll per second, 0 dBm and 3 V. Second row: same board, later software. */
const MEASURED = [
  { minuteUc: 1263, pollUc: 18.02 },
  { minuteUc: 1110, pollUc: 15.3 },
] as const;
/**
 * By how many bytes Thread's data request is longer than ours: security header 6, integrity code 4. (An attached child
 * uses short addresses: OpenThread, `DataPollSender::GetPollDestinationAddress`.)
 */
const THREAD_BYTES = 6 + 4;
const TRANSMIT_A = new Map(RADIO.transmitA).get(0)!;

/** Charge of a leaf that polls once a second for a minute with no pending data, corrected to Thread's request size. */
function minuteOfPollsUc(frameWorkUs = RADIO.frameWorkUs): { minuteUc: number; pollUc: number } {
  const spec = radioWorldOf({
    seed: "thread",
    positions: [{ x: 5, y: 0 }],
    shadowingDb: 0,
    listening: "lpl-independent",
    sleepyLeaves: true,
    samples: 0,
    periodUs: 1_000_000,
    capacityC: 7200,
    bootSpreadUs: 0,
    clockDriftPpm: 0,
    queueFrames: 8,
  });
  const nodes = spec.nodes.map((node) => ({
    ...node,
    board: { ...nrf52840, radios: { ieee802154: { ...RADIO, frameWorkUs } } },
  }));
  // The sixtieth poll ends shortly after the minute.
  const world = new World({ ...spec, nodes, durationUs: MINUTE_US + 100_000 }, silent(0));
  world.run();
  const longerUc = POLLS * THREAD_BYTES * BYTE_US * (TRANSMIT_A - nrf52840.sleepA);
  const sleepUc = world.stateChargeC(1, POWER_STATE.sleep, world.kernel.nowUs) * UC_PER_C;
  const pollsUc = world.chargeC(1, world.kernel.nowUs) * UC_PER_C - sleepUc + longerUc;
  return { minuteUc: pollsUc + nrf52840.sleepA * MINUTE_US, pollUc: pollsUc / POLLS };
}

test("an idle CSL window costs the 14.2 µC from which the CPU time was derived", () => {
  // OpenThread, `CslReceiver::DetermineWindow`, with the SDK's settings: 20 ppm each side, synchronised up to 19 s ago.

  const guardUs = 40e-6 * 10e6 + 2 * 120;
  const windowUs = 2 * guardUs + 104;
  const receptionUc = frameWakeC(nrf52840, 0) * UC_PER_C + windowUs * (RADIO.receiveA - nrf52840.sleepA);
  expect(receptionUc).toBeCloseTo(14.2, 1);
});

test("a leaf that polls once a second is within 15 % of the measured charge", () => {
  const ours = minuteOfPollsUc();
  for (const { minuteUc, pollUc } of MEASURED) {
    expect(Math.abs(ours.pollUc / pollUc - 1)).toBeLessThan(0.15);
    expect(Math.abs(ours.minuteUc / minuteUc - 1)).toBeLessThan(0.15);
  }
});

test("each poll includes the CPU charge of one wake-up, without which it is over 25 % too low", () => {
  const workUc = RADIO.frameWorkUs * (nrf52840.cpuA - nrf52840.sleepA);
  const withoutUc = minuteOfPollsUc(0).pollUc;
  expect(minuteOfPollsUc().pollUc - withoutUc).toBeCloseTo(workUc, 6);
  expect(withoutUc / MEASURED[0].pollUc).toBeLessThan(0.75);
});
