// A sweep of layouts names them, describes their sites, and says what they change.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { afterAll, describe, expect, it } from "vitest";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = `duration: 30 min
nodes: { count: 6, gateways: 1, placement: { kind: line, spacing: 50 m, gateway: end } }
channel: { pathLoss: { shadowing: 0 dB } }
battery: cr2032
routing: known
traffic: { kind: periodic, every: 1 min, size: 20 B }
radio: { listening: lpl }
protocols: [send-all]
repeat: { seeds: 3 }
`;
const VARIANTS = `sweep:
  variants:
    layout:
      line: {}
      dense: { nodes.placement: { kind: grid, spacing: 2 m } }
`;

async function swept(name, text, ...flags) {
  const out = join(temporary.folder, name);
  const { stdout, stderr, code } = await called(
    "sweep",
    temporary.write(`${name}.yaml`, text),
    "--out",
    out,
    "--json",
    ...flags,
  );
  expect(code, stderr).toBe(0);
  const { report, diagnostics } = JSON.parse(stdout);
  const rowsOf = (id) => report.tables.find((table) => table.id === id).groups.flatMap(({ rows }) => rows);
  return { out, report, rowsOf, codes: diagnostics.map(({ code }) => code) };
}

it("a protocol that two variants share does not compete in a third", { timeout: 120_000 }, async () => {
  const variants = `sweep:
  variants:
    case:
      plain: {}
      other-protocol: { protocols.mqtt-sn.qos: 1 }
      lossy: { channel.loss: 95 % }
`;
  const { out } = await swept("shared", SITE.replace("[send-all]", "[mqtt-sn, send-all]") + variants);
  const rows = parse(readFileSync(join(out, "data/settings.csv"), "utf8"), { columns: true, bom: true });
  const own = rows.filter(({ protocol }) => protocol === "send-all");
  expect(own.map((row) => row["variants.case"])).toEqual(["plain", "other-protocol", "lossy"]);
});

describe("a sweep of named layouts", { timeout: 120_000 }, () => {
  it("gives each its neighbours and hops, a sentence, and a cell that repeats it", async () => {
    const { out, report, rowsOf } = await swept("named", SITE + VARIANTS);
    const [line, dense] = rowsOf("sites");
    expect([line.keys, dense.keys]).toEqual([["line"], ["dense"]]);
    expect(dense.cells).toEqual(["6.0", "1.0"]);
    expect(Number(line.cells[1])).toBeGreaterThan(2);
    expect(report.effects).toHaveLength(1);
    expect(readFileSync(join(out, "report.html"), "utf8")).toContain(report.effects[0].slice(0, 26));
    const repeated = await called("run", out, "--cell", rowsOf("best")[1].cells.at(-1), "--seed", "1", "--json");
    expect(JSON.parse(repeated.stdout).protocols["send-all"].metrics).toMatchObject({
      siteNeighbours: 6,
      siteHops: 1,
      cutOffShare: 0,
    });
  });

  it("is tuned for each layout, and tuned.yaml keeps the names", async () => {
    const question = "verdict: { by: lifetime, require: [pdr >= 90 %] }\ntune: { seeds: 2, budget: 6 }\n";
    const { out, rowsOf } = await swept("tuned", SITE + question + VARIANTS);
    const again = await swept("again", readFileSync(join(out, "tuned.yaml"), "utf8"));
    const figures = (rows) => rows.map(({ keys, cells }) => [keys[0], cells[0].value]).sort();
    expect(figures(again.rowsOf("best"))).toEqual(figures(rowsOf("best")));
    expect(figures(rowsOf("best")).map(([name]) => name)).toEqual(["dense", "line"]);
  });

  it("under together has one column of names, and warns of abstract links beside a radio", async () => {
    const together =
      "channel: { environment: ideal }\nsweep:\n  together: { nodes.placement: [line, null], topology: [null, ring] }\n";
    const { report, rowsOf, codes } = await swept(
      "mixed",
      SITE.replace(/^(channel|radio).*\n/gmu, "").replace("count: 6", "count: 6, mains: relays") + together,
    );
    expect(rowsOf("best").map(({ keys }) => keys)).toEqual([["line"], ["ring"]]);
    expect(codes).toContain("mixed-links");
    expect(report.effects).toBeUndefined();
  });
});

it("a sweep with one cell needs no --cell", { timeout: 60_000 }, async () => {
  const { out } = await swept("single", SITE);
  expect(await called("run", out, "--seed", "1")).toMatchObject({
    code: 0,
    stderr: expect.stringContaining("Verified"),
  });
});
