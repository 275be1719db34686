import { describe, expect, it } from "vitest";
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { mergeByCause } from "../../../src/features/answer/merged-warnings.ts";
import { DiagnosticTally } from "../../../src/study/diagnostic-tally.ts";
import { withDiagnostics } from "../../../src/study/diagnostics.ts";
import type { Study } from "../../../src/study/study.ts";

const TOPOLOGIES = { line: "{kind: line}", ring: "{kind: ring}" };
const SEEDS = ["1", "2"];

/** Merges the warnings of a sweep of two protocols and two topologies, given those of each run. */
function merge(
  warn: (protocol: string, topology: string, seed: string) => Diagnostic | false,
  isSummarised = (_: Diagnostic) => true,
) {
  const tally = new DiagnosticTally();
  const arms = Object.entries(TOPOLOGIES).flatMap(([place, topology], cell) =>
    ["alpha", "beta"].map((protocol) => {
      const id = `${protocol} ${place}`;
      for (const [at, seed] of SEEDS.entries())
        tally.add(id, at, { cell, seed }, [warn(protocol, place, seed) || []].flat());
      return { id, protocol, kind: "module", circumstances: { topology }, choices: {}, worlds: [{}, {}] };
    }),
  );
  const axes = [{ paths: ["topology"], steps: Object.values(TOPOLOGIES).map((one) => [one]) }];
  const header = { arms, axes, seeds: SEEDS, protocolTitles: { alpha: "Alpha", beta: "Beta" } };
  const study = withDiagnostics(header as unknown as Study, tally);
  const { merged, leftOut } = mergeByCause(study, study.arms, study.diagnostics!.filter(isSummarised));
  return { lines: merged.map(({ text }) => text), details: leftOut.map(({ text }) => text).join(" ") };
}

const loss = (protocol: string, code: Diagnostic["code"], missing: number, cause = "suppressed") => ({
  ...diagnose(code, `${missing} are missing.`, { values: { cause, causes: [cause], nodes: [] } }),
  protocol,
});

describe("a merged warning", () => {
  it("names all rows of its cause, whatever their codes, and leaves the figures to the details", () => {
    const { lines, details } = merge((protocol, place) =>
      place === "ring" ? loss(protocol, "lost", 770) : protocol === "alpha" && loss(protocol, "low-pdr", 550),
    );
    expect(lines).toEqual([expect.stringMatching(/^Alpha; Beta with ring: \D+$/)]);
    expect(details.match(/\d{3}/g)?.sort()).toEqual(["550", "770", "770"]);
  });

  it("names the fault during which queues overflowed, if all rows share it", () => {
    const lineFor = (faultOf: (protocol: string) => string) =>
      merge((protocol, place) => {
        const one = loss(protocol, "low-pdr", place === "ring" ? 770 : 550, "fault-overflow");
        return { ...one, values: { ...one.values, during: faultOf(protocol) } };
      }).lines[0];
    expect(lineFor(() => "jammed")).toContain("jamming");
    expect(lineFor((protocol) => (protocol === "alpha" ? "jammed" : "partition"))).not.toContain("jamming");
  });

  it("names the node of an outage, although its runs lose different numbers", () => {
    const { lines } = merge((protocol, place, seed) => {
      const one = loss(protocol, "low-pdr", Number(seed) + place.length + protocol.length, "receiver-down");
      return { ...one, values: { ...one.values, nodes: ["gateway"] } };
    });
    expect(lines).toEqual([expect.stringContaining("gateway")]);
  });

  it("stands once for nodes that are out of range, and its reason", () => {
    const codes = { line: "relays-asleep", ring: "unreachable-nodes" } as const;
    const { lines } = merge((_, place) => diagnose(codes[place], `${place}.`, { values: { nodes: ["node-3"] } }));
    expect(lines).toHaveLength(1);
  });

  it("stands once for a cause whose seeds warn of it in two forms", () => {
    const { lines, details } = merge((protocol, _, seed) => ({
      ...diagnose("no-route", `${protocol} lost ${seed}00.`, { values: seed === "1" ? { cause: "not-routed" } : {} }),
      protocol,
    }));
    expect(lines).toHaveLength(1);
    expect(new Set(details.match(/\d{3}/g))).toEqual(new Set(["100", "200"]));
  });

  it("does not confine a cause to the summarised rows if the others have it too", () => {
    const linesWith = (onLine: boolean) =>
      merge(
        (_, place, seed) =>
          place === "ring"
            ? diagnose("unreachable-nodes", `${seed} nodes are cut off.`, { values: { cause: "ring" } })
            : onLine && diagnose("unreachable-nodes", "9 nodes are cut off.", { values: { cause: "line" } }),
        ({ values }) => values.cause === "ring",
      ).lines;
    expect(linesWith(false)).toEqual([expect.stringContaining("ring")]);
    expect(linesWith(true)).toEqual([expect.not.stringContaining("ring")]);
  });

  it("keeps different causes apart", () => {
    const { lines } = merge((protocol) => loss(protocol, "low-pdr", 550, protocol === "alpha" ? "jammed" : "withheld"));
    expect(lines).toHaveLength(2);
  });

  it("keeps the figures that all its rows share, and quotes no YAML", () => {
    const { lines, details } = merge((protocol, place) => place === "line" && loss(protocol, "low-pdr", 550));
    expect([lines, details]).toEqual([["Alpha and Beta with line: 550 are missing."], ""]);
  });

  it("quotes a seed's figures only for a single row", () => {
    const linesFor = (...places: string[]) =>
      merge(
        (protocol, place, seed) =>
          protocol === "beta" && places.includes(place) && loss(protocol, "low-pdr", 550 + Number(seed)),
      ).lines;
    expect(linesFor("ring")).toEqual([expect.stringMatching(/^Beta with ring: 551 /)]);
    expect(linesFor("ring", "line")).toEqual([expect.stringMatching(/^Beta: \D+$/)]);
  });

  it("names only the places of a warning about the site, and a run that repeats it", () => {
    const { lines } = merge((_, place, seed) => place === "ring" && seed === "2" && diagnose("weak-links", "Weak."));
    expect(lines).toEqual(["Weak. This occurs with ring, in 2 of 4 runs (such as --cell 1 --seed 2)."]);
  });

  it("keeps the longest computed warm-up", () => {
    const { lines } = merge((protocol, place) => {
      const suggestedWarmupS = protocol === "beta" && place === "ring" ? 1800 : 600;
      return {
        ...diagnose("not-settled", `${suggestedWarmupS}.`, { path: "warmup", values: { suggestedWarmupS } }),
        protocol,
      };
    });
    expect(lines).toEqual([expect.stringMatching(/^Alpha and Beta: \D+30 min\.$/)]);
  });

  it("never replaces a module's own text", () => {
    const { lines } = merge((protocol) => ({ ...diagnose("module-warning", `From ${protocol}.`), protocol }));
    expect(lines).toEqual(["From alpha.", "From beta."]);
  });
});
