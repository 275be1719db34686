// `understood` detects a log's format and returns its summary; `lines` writes one row for each of 12 readings, the largest being 23.1.

import { describe, expect, it } from "vitest";
import { decodeText } from "../../../../src/platform/node/file-text.ts";
import { lines, understood } from "./support.ts";

/** A log whose value column is named with these bytes. */
const log = (...name: number[]) =>
  understood(
    decodeText(
      Buffer.concat([Buffer.from("time,"), Buffer.from(name), Buffer.from(`\n${lines((r) => `${r.iso},${r.value}`)}`)]),
    ),
  );

describe("a column name", () => {
  it.each([
    ["Температура in Windows-1251", [0xd2, 0xe5, 0xec, 0xef, 0xe5, 0xf0, 0xe0, 0xf2, 0xf3, 0xf0, 0xe0]],
    ["気温 in Shift JIS", [0x8b, 0x43, 0x89, 0xb7]],
    ["温度 in GBK", [0xce, 0xc2, 0xb6, 0xc8]],
  ])("%s produces an encoding warning that recommends UTF-8", (_, bytes) => {
    const { max, diagnostics } = log(...bytes);
    expect(max).toBe(23.1);
    expect(diagnostics).toMatchObject([{ code: "log-reading", text: expect.stringContaining("UTF-8") }]);
  });

  it.each(["Température élevée (°C)", "Außen", "Größe – Höhe", "Temperatur µ°"])(
    "%s produces no warning in Latin-1 or UTF-8",
    (name) => {
      expect(log(...Buffer.from(name, "latin1")).warnings).toEqual([]);
      expect(log(...Buffer.from(name)).warnings).toEqual([]);
    },
  );

  it("in UTF-8 is decoded correctly in a non-Latin script", () => {
    expect(log(...Buffer.from("Температура"))).toMatchObject({ value: "Температура", warnings: [] });
  });
});
