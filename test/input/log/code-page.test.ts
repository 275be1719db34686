import { describe, expect, it } from "vitest";
import { decodeText } from "../../../src/platform/node/file-text.ts";
import { lines, understood } from "./support.ts";

/** A log with these bytes for its column's name. */
const log = (...name: number[]) =>
  understood(
    decodeText(
      Buffer.concat([Buffer.from("time,"), Buffer.from(name), Buffer.from(`\n${lines((r) => `${r.iso},${r.value}`)}`)]),
    ),
  );

describe("the name of a column", () => {
  it.each([
    ["Температура in Windows-1251", [0xd2, 0xe5, 0xec, 0xef, 0xe5, 0xf0, 0xe0, 0xf2, 0xf3, 0xf0, 0xe0]],
    ["気温 in Shift JIS", [0x8b, 0x43, 0x89, 0xb7]],
    ["温度 in GBK", [0xce, 0xc2, 0xb6, 0xc8]],
  ])("%s is garbled, which a note says with the cure", (_, bytes) => {
    const { max, warnings } = log(...bytes);
    expect([max, warnings]).toEqual([23.1, [expect.stringContaining("save it as UTF-8")]]);
  });

  it.each(["Température élevée (°C)", "Außen", "Größe – Höhe", "Temperatur µ°"])("%s is none of these", (name) => {
    expect(log(...Buffer.from(name, "latin1")).warnings).toEqual([]);
    expect(log(...Buffer.from(name)).warnings).toEqual([]);
  });

  it("in UTF-8 is right in any language", () => {
    expect(log(...Buffer.from("Температура"))).toMatchObject({ value: "Температура", warnings: [] });
  });
});
