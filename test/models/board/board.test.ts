/** The board catalogue. Currents are in A; a radio's `transmitA` lists [transmit power in dBm, current] pairs. */
import { describe, expect, it } from "vitest";
import { type Board, boardRadio, radioFiguresForMedium } from "../../../models/board/board.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { withCurrents } from "../../../models/board/custom-board.ts";
import { withFirmwareCurrents } from "../../../models/board/mesh-firmware.ts";

/** @throws Error where a board's figures contradict each other */
function checkBoardLaws(board: Board): void {
  const { lora, wired } = board.radios;
  for (const { transmitA, receiveA } of Object.values(board.radios)) {
    for (let i = 1; i < transmitA.length; i++) {
      const [[lowerDbm, lowerA], [higherDbm, higherA]] = [transmitA[i - 1], transmitA[i]];
      if (higherDbm <= lowerDbm) throw new Error("powers do not ascend");
      if (higherA < lowerA) throw new Error("current falls as transmit power rises");
    }
    // An idle computer keeps receiving, so its idle current includes the network interface.
    const isLess = wired === undefined ? board.sleepA < receiveA : board.sleepA === receiveA;
    if (!(board.sleepA < board.cpuA && isLess)) throw new Error("nothing draws less than sleep");
  }
  if (lora !== undefined && !(board.sleepA < lora.standbyA && lora.standbyA < lora.detectA))
    throw new Error("sleep < standby < detection");
  if (lora !== undefined && lora.detectA > lora.receiveA) throw new Error("detection above reception");
  if (!(board.operationsPerS > 0 && board.memoryBytesPerS > 0 && board.supplyV > 0)) throw new Error("not above zero");
}

describe("the boards", () => {
  it.each(Object.entries(boardCatalogue))("%s is consistent", (_name, board) => checkBoardLaws(board));

  it("fail the consistency check if given reversed power levels or implausible currents", () => {
    const { nrf52840, "t-beam": tBeam } = boardCatalogue;
    const radio = nrf52840.radios.ieee802154;
    expect(() =>
      checkBoardLaws({ ...nrf52840, radios: { ieee802154: { ...radio, transmitA: [...radio.transmitA].reverse() } } }),
    ).toThrow("ascend");
    expect(() => checkBoardLaws({ ...nrf52840, sleepA: 1 })).toThrow("sleep");
    const lora = { ...tBeam.radios.lora, detectA: 1 };
    expect(() => checkBoardLaws({ ...tBeam, radios: { lora } })).toThrow("detection above");
  });

  it("have the currents in their data sheets", () => {
    const { nrf52840, telosb } = boardCatalogue;
    expect(nrf52840).toMatchObject({ sleepA: 3.16e-6, cpuA: 3.3e-3, radios: { ieee802154: { receiveA: 6.53e-3 } } });
    expect(nrf52840.radios.ieee802154.transmitA).toContainEqual([0, 6.4e-3]);
    expect(telosb).toMatchObject({ sleepA: 20e-6, cpuA: 1.8e-3, radios: { ieee802154: { receiveA: 18.8e-3 } } });
    expect(telosb.radios.ieee802154.transmitA).toContainEqual([0, 17.4e-3]);
  });

  it("use V · I · t to send a 127-byte IEEE 802.15.4 frame: 81.7 µJ and 222 µJ", () => {
    const airtimeUs = 4256;
    const energyUj = (board: Board) => {
      const currentAt0DbmA = new Map(boardRadio(board, "ieee802154").transmitA).get(0)!;
      return board.supplyV * currentAt0DbmA * airtimeUs;
    };
    expect(energyUj(boardCatalogue.nrf52840)).toBeCloseTo(81.7, 1);
    expect(energyUj(boardCatalogue.telosb)).toBeCloseTo(222.2, 1);
  });

  it("add the LoRa transceiver's data sheet current to the board's sleep current", () => {
    const { rak4631, "t-beam": tBeam, "heltec-v3": heltec } = boardCatalogue;
    expect(rak4631.radios.lora.receiveA).toBe(5.3e-3 + 3.16e-6);
    expect(rak4631.radios.lora.transmitA).toContainEqual([22, 117.9e-3 + 3.16e-6]);
    expect(tBeam.radios.lora.transmitA).toContainEqual([20, 0.1217]);
    // Measured at the battery of a repeater in idle.
    expect(heltec.radios.lora.receiveA).toBe(9.93e-3);
  });

  it("use the currents measured with a mesh firmware, including when transmitting", () => {
    const { rak4631, nrf52840 } = boardCatalogue;
    const meshcoreRadio = (sleep: "none" | "light") =>
      boardRadio(withFirmwareCurrents(rak4631, "meshcore", sleep), "lora");
    expect(meshcoreRadio("none").receiveA).toBe(12e-3);
    expect(meshcoreRadio("light").receiveA).toBe(7.5e-3);
    const addedA = 12e-3 - rak4631.radios.lora.receiveA;
    expect(new Map(meshcoreRadio("none").transmitA).get(22)).toBeCloseTo(117.9e-3 + 3.16e-6 + addedA, 12);
    expect(withFirmwareCurrents(rak4631, "another", "none")).toBe(rak4631);
    expect(withFirmwareCurrents(nrf52840, "meshcore", "none")).toBe(nrf52840);
  });

  it("apply user-measured currents, whatever the firmware", () => {
    const own = withCurrents(boardCatalogue.rak4631, { receive: 6e-3 });
    expect(boardRadio(withFirmwareCurrents(own, "meshcore", "none"), "lora").receiveA).toBe(6e-3);
    const oneMaMoreAsleep = withCurrents(boardCatalogue.rak4631, { sleep: boardCatalogue.rak4631.sleepA + 1e-3 });
    expect(boardRadio(withFirmwareCurrents(oneMaMoreAsleep, "meshcore", "none"), "lora").receiveA).toBeCloseTo(
      13e-3,
      12,
    );
  });

  it("use their first radio for abstract links, and throw for a radio that they lack", () => {
    const { rak4631, "t-beam": tBeam } = boardCatalogue;
    expect(radioFiguresForMedium(rak4631, "links")).toBe(boardCatalogue.nrf52840.radios.ieee802154);
    expect(radioFiguresForMedium(tBeam, "links")).toBe(tBeam.radios.lora);
    expect(() => boardRadio(tBeam, "ieee802154")).toThrow(
      expect.objectContaining({ name: "RangeError", message: expect.stringContaining("ieee802154") }),
    );
  });
});
