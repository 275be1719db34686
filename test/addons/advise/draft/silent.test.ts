import { describe, expect, it } from "vitest";
import { understood } from "../../../input/log/support.ts";

/** Ten days of two rooms; the second has readings on so many of them. */
function rooms(days) {
  const rows = Array.from({ length: 10 }, (_, day) => {
    const date = String(day + 1).padStart(2, "0");
    return `${date}.05.2026 00:00;4,${day};${day < days ? `5,${day}` : ""}`;
  });
  return `Zeit;Milch;Fleisch\n${rows.join("\n")}\n`;
}

describe("a sensor that stopped before the end of its log", () => {
  it("is named, with the time since", () => {
    expect(understood(rooms(6), { value: "all" }).warnings).toContain(
      "No readings at the end of the log: Fleisch (4 d); what happened there is not known.",
    );
  });

  it("is not made up where all go on to the end", () => {
    expect(understood(rooms(10), { value: "all" }).warnings).toEqual([]);
  });
});
