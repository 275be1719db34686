import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { withCurrents } from "../../../models/board/custom-board.ts";
import { buildBoard } from "../../../src/run/site/board.ts";
import { runText } from "../../support/scenarios.ts";

const { nrf52840, rak4631 } = boardCatalogue;
const TEXT = `title: A board of one's own
duration: 1 h
nodes: { count: 1, board: rak4631, bootSpread: 0 s, placement: { kind: line, spacing: 100 m, gateway: end } }
radio: { kind: lora, preset: DR5 }
sensor: { kind: episodes, every: 10 min, baseline: 20 °C, noise: 0.1 °C, episode: { every: 12 h, lasts: 1 h, magnitude: [5 °C, 10 °C] } }
protocols: { lorawan: }
`;

describe("a board with custom currents", () => {
  it("equals the catalogue board except for the given currents", () => {
    expect(buildBoard({ board: "nrf52840" })).toBe(nrf52840);
    expect(withCurrents(rak4631, {})).toEqual(rak4631);
    const own = withCurrents(rak4631, { sleep: 11e-6, transmit: 75e-3 });
    const moreA = 11e-6 - rak4631.sleepA;
    expect(own.cpuA).toBeCloseTo(rak4631.cpuA + moreA, 12);
    expect(own.radios.lora!.receiveA).toBeCloseTo(rak4631.radios.lora.receiveA + moreA, 12);
    expect(own.radios.lora!.transmitA.map(([, currentA]) => currentA)).toEqual(
      rak4631.radios.lora.transmitA.map(() => 75e-3),
    );
  });

  it("draws the given currents without changing the traffic", () => {
    const own = ["nodes.currents={ sleep: 0.011 mA, transmit: 75 mA }"];
    const [plain, changed] = [[], own].map((set) => runText(TEXT, set).protocols.lorawan);
    expect(changed.digest).toBe(plain.digest);
    const { energyByStateJ, airtimeS } = changed.metrics;
    // One hour at 3.3 V. The sleep current flows all the time, so transmission is charged only for the rest.
    expect(energyByStateJ.sleep).toBeCloseTo(11e-6 * 3600 * 3.3, 9);
    expect(energyByStateJ.transmit).toBeCloseTo((75e-3 - 11e-6) * airtimeS * 3.3, 9);
    expect(energyByStateJ.transmit).not.toBeCloseTo(plain.metrics.energyByStateJ.transmit, 3);
  });

  it("cannot draw more asleep than awake", () => {
    expect(() => runText(TEXT, ["nodes.currents={ sleep: 5 mA, receive: 4 mA }"])).toThrow(
      expect.objectContaining({ path: ["nodes", "currents"] }),
    );
  });
});
