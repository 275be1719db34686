import { describe, expect, it } from "vitest";
import { parseTime } from "../../../src/run/text/time-parser.ts";
import { explained } from "./explain-scenario.ts";

describe("explaining a run at a date", () => {
  const explainAt = (text: string, set: readonly string[] = []) =>
    explained(set, "deadband", { node: "node-1", atUs: parseTime(text) }).stories[0]!.sentences[0];

  it("finds the alarm that is listed with that date", () => {
    const [finding] = explained(["protocols.deadband.delta=30 °C"], "deadband", {}).survey!.findings;
    expect(finding!.event).toBe("2026-01-01 00:05 UTC");
    expect(explainAt(finding!.event)).toMatch(/node-1 .*2026-01-01 00:05 UTC.* 2 min.*detected.* 7 ms/);
  });

  it("is rejected if the date is outside the run", () => {
    expect(() => explainAt("2026-01-02 00:05")).toThrow(/2026-01-02 00:05.*2026-01-01 00:00 UTC.*2026-01-01 00:19 UTC/);
  });
});
