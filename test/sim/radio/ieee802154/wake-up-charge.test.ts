/** The charge of one channel check of low-power listening. */
import { expect, test } from "vitest";
import { boardCatalogue } from "../../../../models/board/catalogue.ts";
import { checkC, checkOnUs } from "../../../../sim/radio/ieee802154/wake-up-charge.ts";

const { nrf52840, telosb } = boardCatalogue;
/** ContikiMAC's pause between the two CCAs of a channel check. */
const PAUSE_US = 500;
const US_PER_S = 1e6;

test("a channel check keeps the receiver on for two CCAs of 8 symbols, each after a ramp-up", () => {
  // A CCA takes 128 µs; the ramp-up takes 40 µs on an nRF52840 and 192 µs on a TelosB.
  expect(checkOnUs(nrf52840)).toBe(2 * (40 + 128));
  expect(checkOnUs(telosb)).toBe(2 * (192 + 128));
});

test("a whole check costs an nRF52840 7.4 µC: receiver 2.2, crystal 0.5, processor 4.7", () => {
  // µs × A = µC.
  const [receiverUs, crystalUs, processorUs] = [336, 300 + PAUSE_US, 1430];
  const receiverUc = receiverUs * 6.53e-3;
  const crystalUc = crystalUs * 0.646e-3;
  const processorUc = processorUs * 3.3e-3;
  expect(receiverUc).toBeCloseTo(2.2, 1);
  expect(crystalUc).toBeCloseTo(0.5, 1);
  expect(processorUc).toBeCloseTo(4.7, 1);
  // `checkC` is the charge beyond that of sleeping for the same time.
  const asleepUc = (receiverUs + crystalUs + processorUs) * nrf52840.sleepA;
  expect(checkC(nrf52840, PAUSE_US) * US_PER_S).toBeCloseTo(receiverUc + crystalUc + processorUc - asleepUc, 9);
});

test("overriding the receiver's on-time leaves the rest of the wake-up charge unchanged", () => {
  const restC = checkC(nrf52840, PAUSE_US, 0);
  expect(restC).toBeGreaterThan(0);
  const receiverC = (1000 * (nrf52840.radios.ieee802154.receiveA - nrf52840.sleepA)) / US_PER_S;
  expect(checkC(nrf52840, PAUSE_US, 1000)).toBeCloseTo(restC + receiverC, 15);
});
