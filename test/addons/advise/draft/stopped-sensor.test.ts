import { describe, expect, it } from "vitest";
import { textsOf } from "../../../support/diagnostics.ts";
import { understood } from "../../importers/log/support.ts";

/** Ten days of readings from two rooms; the second stops after `days`. */
function rooms(days) {
  const rows = Array.from({ length: 10 }, (_, day) => {
    const date = String(day + 1).padStart(2, "0");
    return `${date}.05.2026 00:00;4,${day};${day < days ? `5,${day}` : ""}`;
  });
  return `Zeit;Milch;Fleisch\n${rows.join("\n")}\n`;
}

describe("a sensor that stopped before the end of its log", () => {
  it("is reported with the length of the gap", () => {
    const warnings = textsOf(understood(rooms(6), { value: "all" }));
    expect(warnings).toContainEqual(expect.stringContaining(": Fleisch (4 d);"));
  });

  it("is not reported if all sensors last to the end", () => {
    expect(textsOf(understood(rooms(10), { value: "all" }))).toEqual([]);
  });
});
