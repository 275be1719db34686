/** A figure stands once in an output, and holds for all that it is said of. */
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const { folder, write, remove } = temporaryFolder();
afterAll(remove);

const SITE = `duration: 20 min
nodes: { count: 6, placement: { kind: line, spacing: 40 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration, every: 30 s }
`;

async function sweep(name: string, more: string) {
  const out = join(folder, name);
  const { code, stdout, stderr } = await called(
    "sweep",
    write(`${name}.yaml`, SITE + more),
    "--seeds",
    "2",
    "--out",
    out,
    "--json",
  );
  expect(code, stderr).toBe(0);
  return { out, ...JSON.parse(stdout) };
}

it("the heading has the hops of the rows with the fewest and the most", async () => {
  const protocols = "protocols: { near: { kind: send-all, radio: { txPower: 8 dBm } }, send-all: {} }";
  const { study, report } = await sweep("hops", protocols);
  const hops = study.arms.map(({ worlds }) => Math.max(...worlds.map(({ routeHops }) => routeHops.max)));
  expect(hops[0]).toBeLessThan(hops[1]);
  expect(
    report.facts
      .find((fact) => /hops/.test(fact))
      .match(/\d+/g)
      .map(Number),
  ).toEqual(hops);
});

it("the table of parts leaves out what `show` has put into the summary", async () => {
  const { report } = await sweep(
    "parts",
    "protocols: { resonance: { threshold: 5 Hz, phase: {} } }\nshow: [lockTimeS]",
  );
  const idsOf = (id: string) => report.tables.find((table) => table.id === id).columns.map((column) => column.id);
  expect([idsOf("best").includes("lockTimeS"), idsOf("parts").includes("lockTimeS")]).toEqual([true, false]);
  expect(idsOf("parts")).toContain("lockedShare");
});

it("an exported figure does not repeat the study's warnings", async () => {
  const narrow = "encoder: { kind: level-hdc, range: [49 Hz, 51 Hz] }\nprotocols: { resonance: { threshold: 0.3 } }";
  const { out, report } = await sweep("warned", narrow);
  expect(report.warnings.length).toBeGreaterThan(0);
  for (const flags of [
    ["--chart", "example-map"],
    ["--metric", "pdr", "--format", "svg"],
  ]) {
    const { code, stderr } = await called("report", out, ...flags);
    expect([code, stderr.match(/^Warning/gm), stderr.includes("--full")]).toEqual([0, null, true]);
  }
});

it("a run's sentences give idle listening one least share", async () => {
  for (const seed of ["1", "2", "3"]) {
    const file = write("idle.yaml", `${SITE}protocols: { mqtt: {}, resonance: { threshold: 5 Hz } }`);
    const { stdout } = await called("run", file, "--seed", seed, "--full");
    const shares = [...stdout.matchAll(/Idle\slistening\stakes\s(?:at\sleast\s)?(\d+)/g)].map(([, share]) => share);
    expect(shares).toEqual([shares[0], shares[0]]);
  }
});
