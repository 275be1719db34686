/** When a comparison states the scanning that ends a lead of TSCH, and whether that much scanning does end it. */
import { describe, expect, it } from "vitest";
import { resultText, runAnswer } from "../../../src/features/answer/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { withComparison } from "../../../src/study/versus/versus.ts";
import { ArmNames } from "../../../src/views/protocols/arm-names.ts";
import { scanningLines } from "../../../src/views/versus/scanning-text.ts";
import { runText } from "../../support/scenarios.ts";
import { arm, compare } from "./made-arms.ts";

const SCAN_A = 8.64e-3;
/** With this receiver, each µA of a lead lasts for 10 s of scanning a day. */
const row = (protocol, mode, currentUa, figures = {}, more = {}) =>
  arm(
    protocol,
    {
      days: 10_000 / currentUa,
      meanCurrentA: currentUa / 1e6,
      footing: { link: { ieee802154: 1 }, listening: { [mode]: 1 }, ...(mode === "tsch" && { scanA: SCAN_A }) },
      ...figures,
    },
    more,
  );

function scanningOf(...rows) {
  const scanning = compare(rows)?.scanning;
  return scanning && [...scanning.sides.map(({ protocol }) => protocol), Math.round(scanning.perDayS)];
}

describe("the scanning that ends a lead", () => {
  it("is the difference of the currents over the receiver's, whichever side has TSCH", () => {
    expect(scanningOf(row("mqtt", "tsch", 11), row("resonance", "lpl", 20))).toEqual(["mqtt", "resonance", 90]);
    expect(scanningOf(row("mqtt", "csl", 30), row("resonance", "tsch", 10))).toEqual(["resonance", "mqtt", 200]);
  });

  it("concerns the best row on TSCH, and the best other one that it outlasts", () => {
    const rows = [row("mqtt", "tsch", 15), row("mqtt-sn", "tsch", 11), row("coap", "lpl", 40)];
    expect(scanningOf(...rows, row("resonance", "lpl", 20))).toEqual(["mqtt-sn", "resonance", 90]);
    expect(scanningOf(...rows, row("resonance", "lpl", 8))).toEqual(["mqtt-sn", "coap", 290]);
  });

  it("needs neither MQTT nor Resonance", () => {
    const versus = compare([row("coap", "tsch", 11), row("send-all", "lpl", 20)]);
    expect(versus).toMatchObject({ pairs: [], scanning: { perDayS: expect.closeTo(90) } });
  });

  it("compares rows of the same factors, and takes the least", () => {
    const at = (count, protocol, mode, currentUa) =>
      row(protocol, mode, currentUa, {}, { circumstances: { "nodes.count": count } });
    const rows = [at(5, "mqtt", "tsch", 10), at(5, "resonance", "lpl", 19)];
    const { scanning } = compare([...rows, at(50, "mqtt", "tsch", 30), at(50, "resonance", "lpl", 35)]);
    expect(scanning).toMatchObject({ factors: { "nodes.count": 50 }, perDayS: expect.closeTo(50) });
  });

  it.each([
    ["both rows have TSCH", row("resonance", "tsch", 20)],
    ["the other mode lasts longer", row("resonance", "lpl", 9)],
    ["the rows tie", row("resonance", "lpl", 11.2)],
    ["the other row does not do the job", row("resonance", "lpl", 20, { pdr: 0.2 })],
    ["the lead is not one of current", row("resonance", "lpl", 10, { days: 100 })],
    ["scanning all day would not end it", row("resonance", "always-on", 9000)],
  ])("is left out if %s", (_, rival) => {
    expect(scanningOf(row("mqtt", "tsch", 11), rival)).toBeUndefined();
  });
});

describe("in a run", () => {
  const SITE = `title: Two modes
duration: 2 h
warmup: 0 s
nodes: { count: 1, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, listening: lpl }
routing: known
battery: cr2032
sensor: { kind: vibration, every: 10 min }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz], dimensions: 96 }
protocols:
  slotted: { kind: mqtt-sn, radio: { listening: { kind: tsch, schedule: { kind: minimal, slotframe: 101 } } } }
  sampled: { kind: send-all, route: tree }`;

  it("that much scanning makes the two currents equal", () => {
    const quiet = withComparison(runText(SITE, []));
    // After a cold start, the node scans until it has joined.
    const { slotted, sampled } = runText(SITE, ["protocols.slotted.radio.listening.start=cold"]).protocols;
    const scannedPerDayS = 12 * slotted.metrics.tschJoinS!.max;
    const currentA = quiet.protocols.slotted.metrics.meanCurrentA!;
    const usedShare = (slotted.metrics.meanCurrentA! - currentA) / (sampled.metrics.meanCurrentA! - currentA);
    expect(usedShare / (scannedPerDayS / quiet.versus!.scanning!.perDayS)).toBeCloseTo(1, 1);
  });

  it.each(["send-all", "resonance"])("is a note, and not on the first screen, beside %s", (kind) => {
    const result = runText(SITE, [`protocols.sampled.kind=${kind}`]);
    const [line] = scanningLines(withComparison(result).versus!.scanning, new ArmNames(runAsStudy(result)));
    const { versus, tables } = runAnswer(result);
    // Without a pair of MQTT and Resonance, the table has the note.
    expect(versus?.notes ?? tables.flatMap(({ notes }) => notes)).toContain(line);
    expect(resultText(result).replaceAll("\n", " ")).not.toContain(line);
  });
});
