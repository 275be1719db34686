/**
 * The terminal table of a run's metrics. `sample` is a synthetic result with fixed values, some of them undefined for Resonance.
 * A row's cells are Resonance, Resonance ÷ MQTT (for metrics that have a ratio) and MQTT. A digest is a hash of a run's events.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { columnTitle } from "../../../reports/answer/cell-text.ts";
import { displayWidth } from "../../../reports/terminal-text.ts";
import { runAnswer } from "../../../src/features/answer/answer.ts";
import { renderTable } from "../../../src/features/answer/index.ts";
import { metricsTable } from "../../../src/features/answer/metrics-table.ts";
import type { Metrics, RunResult } from "../../../src/run/result/result.ts";
import { mqttMetrics, resonanceMetrics, sample } from "../../reports/sample.ts";

const sampleTable = renderTable(sample, { width: 120, colour: false });

/** The cells of the row with this label. */
function cells(table: string, label: string): readonly string[] {
  const lines = table.split("\n").map((line) => line.split(/\s{2,}/));
  return lines.find(([first]) => first === label)?.slice(1) ?? [];
}

describe("the table", () => {
  it("starts with the scenario, its size and the seed", () => {
    expect(sampleTable.split("\n").slice(0, 2)).toEqual([
      "Vibration monitoring in a factory hall",
      "50 nodes, 6 h, seed hall-1",
    ]);
  });

  it("promises ratios in a caption only where there are two protocols", () => {
    const hasCaption = (result) => runAnswer(result).tables.some(({ caption }) => caption.includes("ratios"));
    const alone = { ...sample, protocols: Object.fromEntries(Object.entries(sample.protocols).slice(0, 1)) };
    expect([sample, alone].map(hasCaption)).toEqual([true, false]);
  });

  it("includes the answer to a question", () => {
    const asked = { ...sample, verdict: { by: "energy" } };
    expect(renderTable(asked).replaceAll("\n", " ")).toContain(runAnswer(asked).headline[0]);
  });

  it("puts protocols side by side, with ratios to MQTT", () => {
    expect(cells(sampleTable, "messages")).toEqual(["1,095", "12,000"]);
    expect(cells(sampleTable, "updates")).toEqual(["1,095", "0.0912×", "12,000"]);
    expect(cells(sampleTable, "bytes")).toEqual(["120,000", "0.0972×", "1,234,567"]);
    expect(cells(sampleTable, "airtime (s)")).toEqual(["39.50", "1.00×", "39.50"]);
    expect(cells(sampleTable, "energy (J)")).toEqual(["0.3250", "0.100×", "3.250"]);
    expect(cells(sampleTable, "anomalous samples not sent (%)")).toEqual(["2.941", "0"]);
    expect(cells(sampleTable, "windows without a message (%)")).toEqual(["25.00", "0"]);
  });

  it("shows what is undefined as n/a, never as zero", () => {
    expect(cells(sampleTable, "PDR (%)")).toEqual(["n/a", "100.0"]);
    expect(cells(sampleTable, "median latency (ms)")).toEqual(["n/a", "n/a", "11.00"]);
    expect(cells(sampleTable, "lifetime (days)")).toEqual(["n/a", "n/a", "100.5"]);
    expect(cells(sampleTable, "seen or projected")).toEqual(["n/a", "projected"]);
    expect(cells(sampleTable, "anomalous samples not sent")).toEqual(["17", "n/a", "0"]);
  });

  it("marks lifetimes capped by the battery's shelf life, if there are any", () => {
    const { mqtt } = sample.protocols;
    const withLives = (changes: Partial<Metrics>): string => {
      const metrics = { ...mqtt!.metrics, ...changes };
      const protocols = { ...sample.protocols, mqtt: { ...mqtt!, metrics } };
      return renderTable({ ...sample, protocols }, { width: 120, colour: false });
    };
    const capped = { firstDead: 100, tenthDead: 3650, median: 3650, projected: true, atShelfLife: true };
    expect(cells(withLives({ lifeDays: capped }), "at shelf life")).toEqual(["no", "yes"]);
    expect(cells(withLives({ lifeWithoutIdleListeningDays: capped }), "at shelf life")).toEqual([
      "no",
      "only non-idle",
    ]);
    expect(sampleTable).not.toContain("at shelf life");
  });

  it("has a row for every loss cause and counter of any protocol", () => {
    expect(cells(sampleTable, "lost: collision")).toEqual(["0", "n/a", "4"]);
    expect(cells(sampleTable, "counter: suppressed")).toEqual(["7", "n/a", "0"]);
  });

  it("breaks bytes down by the layers in use, and shows the channel load", () => {
    expect(cells(sampleTable, "application bytes")).toEqual(["80,000", "0.133×", "600,000"]);
    expect(cells(sampleTable, "transport bytes")).toEqual(["0", "0×", "240,000"]);
    expect(sampleTable).not.toContain("fragmentation bytes");
    expect(sampleTable.match(/repeated frames|repetition bytes/g)).toHaveLength(2);
    expect(cells(sampleTable, "max channel load (%)")).toEqual(["n/a", "0.2500"]);
  });

  it("has a set-up section only if a protocol has set-up traffic", () => {
    expect(sampleTable).not.toContain("Set-up");
    const setUp = { frames: 40, bytes: 30_000, airtimeS: 1 };
    const alignmentS = { count: 2, mean: 20, p50: 10, p90: 30, p99: 30, max: 30 };
    const metrics = { ...resonanceMetrics, setUp, alignmentS };
    const result = {
      ...sample,
      protocols: { ...sample.protocols, resonance: { ...sample.protocols.resonance!, metrics } },
    };
    const table = renderTable(result, { width: 120, colour: false });
    const section = table.slice(table.indexOf("Set-up: joins, handshakes, anchors and probes"));
    expect(cells(section, "set-up bytes")).toEqual(["30,000", "n/a", "0"]);
    expect(cells(section, "set-up bytes (%)")).toEqual(["25.00", "0"]);
    expect(cells(section, "max alignment time (s)")).toEqual(["30.00", "n/a", "n/a"]);
    expect(section).not.toContain("max alignment residual");
  });

  it("gives a metric the label and unit that it has in the other tables", () => {
    const lifeDays = { firstDead: 2521, tenthDead: 2522, median: 2526, projected: true };
    const mqtt = { ...sample.protocols.mqtt!, metrics: { ...mqttMetrics, lifeDays, energyJ: 0.44 } };
    const result = { ...sample, protocols: { mqtt } };
    const titles = runAnswer(result).tables.flatMap(({ columns }) => columns.map(columnTitle));
    const labels = metricsTable(result).groups.flatMap(({ rows }) => rows.map(({ label }) => label));
    const shared = ["PDR (%)", "energy (mJ)", "lifetime (years)", "median node lifetime (years)", "missed alarms (%)"];
    expect(titles).toEqual(expect.arrayContaining(shared));
    expect(labels.filter((label) => shared.includes(label))).toEqual(shared);
  });

  it("omits redundant rows", () => {
    const facts = { duplicate: 3, forwarded: 4, suppressed: 5 };
    const spreadS = mqttMetrics.latencyS;
    const table = ({ subscribers, nodes }: { subscribers: number; nodes: number }) => {
      const mqtt = {
        ...sample.protocols.mqtt!,
        metrics: { ...mqttMetrics, facts, spreadS, audienceMembers: subscribers },
      };
      return renderTable({ ...sample, nodes, protocols: { mqtt } }, { width: 100, colour: false });
    };
    expect(table({ subscribers: 1, nodes: 10 })).not.toMatch(/spread|p10 node lifetime|counter: (duplicate|forwarded)/);
    expect(table({ subscribers: 2, nodes: 11 })).toMatch(/median spread[\s\S]*p10 node lifetime/);
    expect(cells(table({ subscribers: 2, nodes: 11 }), "subscribers")).toEqual(["2"]);
    expect(table({ subscribers: 1, nodes: 10 })).toContain("counter: suppressed");
  });

  it("shows no ratio for counts below 100", () => {
    const ratioCell = ({ duplicates }: { duplicates: number }) => {
      const mqtt = { ...sample.protocols.mqtt!, metrics: { ...mqttMetrics, duplicates } };
      const other = { ...sample.protocols.mqtt!, metrics: { ...mqttMetrics, duplicates: 432_600 } };
      const table = renderTable({ ...sample, protocols: { mqtt, other } }, { width: 120, colour: false });
      return cells(table, "duplicates received").at(-1);
    };
    expect(ratioCell({ duplicates: 99 })).toBe("n/a");
    expect(ratioCell({ duplicates: 100 })).toBe("4,326×");
  });

  it("merges notes and warnings that several protocols share", () => {
    const protocol = (notes: string[]) => ({ ...sample.protocols.mqtt!, notes });
    const protocols = { a: protocol(["Same.", "Own."]), b: protocol(["Same."]) };
    const dropped = diagnose("too-long", "Dropped.");
    const diagnostics = [{ ...dropped, protocol: "a" }, diagnose("time-jumps", "Gaps."), { ...dropped, protocol: "b" }];
    const table = renderTable({ ...sample, protocols, diagnostics }, { width: 100, colour: false });
    expect(table).toContain("\n  a, b: Same.\n  a: Own.\n");
    expect(table.match(/Dropped/g)).toHaveLength(1);
    expect(table).toContain("Warning: a, b: Dropped.\nWarning: Gaps.");
  });

  it("ends with digests, warnings and assumptions", () => {
    const tail = sampleTable.slice(sampleTable.indexOf("Digest"));
    expect(tail).toMatch(/resonance: 0123456789abcdef\n\s+mqtt: fedcba9876543210/);
    expect(sampleTable).toContain("Warning: The series has 3 gaps.");
    expect(tail).toContain("Routing is a static tree");
    expect(tail.endsWith("\n")).toBe(true);
  });

  it("uses no evaluative words in its rows", () => {
    expect(JSON.stringify(metricsTable(sample))).not.toMatch(
      /\b(win|wins|winner|better|best|worse|beats|saves?|good|bad)\b/i,
    );
  });
});

/** A result with `count` protocols with long names. */
function withProtocols(count: number): RunResult {
  const names = Array.from({ length: count }, (_, i) => `protocol-with-a-long-name-${i}`);
  const metrics = [mqttMetrics, resonanceMetrics];
  const protocols = names.map((name, i) => [
    name,
    { kind: "mqtt", readsTruth: false, digest: "0".repeat(16), metrics: metrics[i % 2]!, notes: [] },
  ]);
  return { ...sample, protocols: Object.fromEntries(protocols) };
}

const longest = (text: string) => Math.max(...text.split("\n").map(displayWidth));

describe("the width limit", () => {
  it("is respected from 60 columns up, for any number of protocols", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 60, max: 200 }), fc.integer({ min: 1, max: 9 }), (width, count) => {
        const table = renderTable(withProtocols(count), { width, colour: false });
        expect(longest(table)).toBeLessThanOrEqual(width);
        const blocks = table.split("\n").filter((line) => line.startsWith("frames on air"));
        // Each protocol's count of frames appears once, in whichever block of columns it falls.
        const shown = blocks.flatMap((line) => line.match(/24,010|1,125/g) ?? []);
        expect(shown).toHaveLength(count);
      }),
      { numRuns: 50 },
    );
  });

  it("is needed: the table is wider than 60 columns if there is room", () => {
    expect(longest(sampleTable)).toBeGreaterThan(60);
  });
});

describe("colour", () => {
  const escapes = (text: string) => text.split("\u001b").length - 1;

  it("is used only on request, and does not change the text", () => {
    const coloured = renderTable(sample, { width: 120, colour: true });
    expect(escapes(sampleTable)).toBe(0);
    expect(escapes(coloured)).toBeGreaterThan(0);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape character is what is looked for
    expect(coloured.replace(/\u001b\[\d+m/g, "").replace(/ +$/gm, "")).toBe(sampleTable.replace(/ +$/gm, ""));
  });

  it("cannot be injected through a scenario's text", () => {
    const title = "\u001b]0;pwned\u0007\u001b[31mred";
    expect(escapes(renderTable({ ...sample, scenario: title, seed: title }, { width: 80, colour: false }))).toBe(0);
  });
});

describe("the reference protocol", () => {
  const reference = (kinds: { [name: string]: string }) => {
    const entries = Object.entries(kinds).map(([name, kind]) => [name, { ...sample.protocols.mqtt!, kind }]);
    const protocols = Object.fromEntries(entries);
    return metricsTable({ ...sample, protocols })
      .columns.find(({ title }) => title.includes("÷"))!
      .title.split("÷ ")[1];
  };

  it("is plain MQTT, else send-all, else the first, whatever the rows are called", () => {
    expect(reference({ a: "coap", b: "send-all", c: "mqtt" })).toBe("c");
    expect(reference({ mqtt: "coap", b: "send-all" })).toBe("b");
    expect(reference({ a: "coap", b: "deadband" })).toBe("a");
  });
});
