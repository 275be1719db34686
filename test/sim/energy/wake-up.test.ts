// One chip pays the same processor time for every kind of wake-up.
import { expect, it } from "vitest";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { checkC, emptyCellC, emptyWindowC, frameWakeC } from "../../../sim/radio/ieee802154/wake-up-charge.ts";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const { nrf52840, telosb } = boardCatalogue;
const BEACON = `
title: A beacon
duration: 1 s
nodes: { count: 1, placement: { kind: line, spacing: 3 m } }
radio: ble
sensor: vibration
protocols: [send-all]
`;
const { world, medium } = buildWorld(scenarioOf(BEACON), () => "");
const beacon = world.nodes.findIndex(({ isGateway }) => !isGateway);

/** The part of a wake-up's charge that the processor takes, µC. */
const processorUc = (board, chargeC) => 1e6 * (chargeC(board) - chargeC({ ...board, cpuA: board.sleepA }));

it.each([
  ["a channel check", (board) => checkC(board, 500)],
  ["a TSCH cell", (board) => emptyCellC(board, 2200)],
  ["a CSL window", (board) => emptyWindowC(board, 1384)],
  ["a poll", (board) => frameWakeC(board, 0)],
  ["a Bluetooth event", (board) => medium.wakeC(beacon, board)],
])("%s costs an nRF52840's processor 4.7 µC", (_, chargeC) => {
  expect(processorUc(nrf52840, chargeC)).toBeCloseTo(4.7, 1);
});

it("a board's own time per CCA sets the price of its channel checks", () => {
  const ieee802154 = { ...nrf52840.radios.ieee802154, assessmentWorkUs: 288 };
  expect(processorUc({ ...nrf52840, radios: { ieee802154 } }, (board) => checkC(board, 500))).toBeCloseTo(1.9, 1);
  expect(processorUc(telosb, (board) => checkC(board, 500))).toBeCloseTo(640 * (telosb.cpuA - telosb.sleepA));
});
