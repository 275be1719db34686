/** What is derived for the folders of earlier releases when they are opened, and which corrections `replay` lists for them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadStudy } from "../../src/features/plot/index.ts";
import { openResults } from "../../src/index.ts";
import { changesSince, precedes } from "../../src/run/result/result-changes.ts";
import { SweepStore } from "../../src/study/store/sweep-store.ts";
import { readWorldInfo } from "../../src/study/store/world-facts.ts";
import { called } from "../cli/call.ts";
import { textsOf } from "../support/diagnostics.ts";
import { RUNS, readJson, SWEEPS } from "./fixtures.ts";

const olderThan =
  (release: string) =>
  ({ version }) =>
    precedes(version, release);

describe("a stored run", () => {
  it.each(RUNS.filter(olderThan("0.14.0")))(
    "$name of $version gets parents one hop nearer to the gateway, for its first protocol",
    async ({ unpack }) => {
      const { protocol, node, parent, hopsToGateway } = (await openResults(unpack())).tables.nodes;
      const first = [...node.keys()].filter((row) => protocol[row] === protocol[0]);
      const hopsOf = (name: string) => hopsToGateway[first.find((row) => node[row] === name)];
      const routed = first.filter((row) => hopsToGateway[row] > 0);
      expect(routed.length).toBeGreaterThan(0);
      expect([...node.keys()].filter((row) => parent[row] !== "")).toEqual(routed);
      expect(routed.map((row) => hopsOf(parent[row]) + 1)).toEqual(routed.map((row) => hopsToGateway[row]));
    },
  );

  it("gets a diagnostic for each warning that was stored as text", async () => {
    let count = 0;
    for (const { unpack } of RUNS.filter(olderThan("0.7.0"))) {
      const folder = unpack();
      const { warnings } = readJson(folder, "result.json");
      const { diagnostics } = (await openResults(folder)).result;
      expect(diagnostics).toMatchObject(warnings.map((text) => ({ code: "uncoded", level: "warning", text })));
      count += warnings.length;
    }
    expect(count).toBeGreaterThan(5);
  });
});

describe("a stored study", () => {
  it("gets a diagnostic for each warning that was stored as text", async () => {
    let count = 0;
    for (const { unpack } of SWEEPS.filter(olderThan("0.7.0"))) {
      const folder = unpack();
      const store = await SweepStore.open(join(folder, "results.sqlite"));
      const { warnings } = readWorldInfo(store);
      store.close();
      const study = await loadStudy(folder);
      expect(study.diagnostics.flatMap(({ code, text }) => (code === "uncoded" ? text : []))).toEqual(
        expect.arrayContaining(warnings),
      );
      expect(textsOf(study)).toEqual(expect.arrayContaining(warnings));
      count += warnings.length;
    }
    expect(count).toBeGreaterThan(2);
  });

  it("of 0.11.0 gets the step of each filter that has a deadband", async () => {
    const steps = [];
    for (const { unpack } of SWEEPS.filter(({ version }) => version === "0.11.0")) {
      const runs = (await loadStudy(unpack())).arms.flatMap(({ worlds }) => worlds);
      steps.push(...runs.flatMap((run) => (run?.filterDeadband ? [run.filterStep] : [])));
    }
    expect(steps).not.toContain(undefined);
    expect(steps.some((step) => step > 0)).toBe(true);
  });
});

it.each(RUNS.filter(({ name, version }) => name === "runs/readings" && ["0.1.0", "0.6.0"].includes(version)))(
  "`replay` lists no correction of another radio for the IEEE 802.15.4 run of $version",
  async ({ version, unpack }) => {
    const folder = unpack();
    expect(readFileSync(join(folder, "resolved.yaml"), "utf8")).toContain("kind: ieee802154");
    const { changes } = JSON.parse((await called("replay", folder, "--json")).stdout);
    const isOfOtherRadio = (text: string) => /^(A |On |In )?(Wi-Fi|LoRa|ESP-NOW)/.test(text);
    expect(changesSince(version).some(isOfOtherRadio)).toBe(true);
    expect(changes.filter(isOfOtherRadio)).toEqual([]);
    expect(changes.some((text) => text.startsWith("Gateways boot at the start"))).toBe(true);
  },
);
