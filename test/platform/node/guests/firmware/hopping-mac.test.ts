/** A slotted, channel-hopping MAC in C (hopping-mac.c) on the bare IEEE 802.15.4 radio, with clocks that drift by up to ±40 ppm. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { POWER_STATE } from "../../../../../sim/energy/ledger.ts";
import { World } from "../../../../../sim/world.ts";
import { run } from "../../../../../src/features/run/index.ts";
import { loadScenario } from "../../../../../src/platform/node/load-scenario.ts";
import { run as runForked } from "../../../../../src/run/run.ts";
import { buildProtocol } from "../../../../../src/run/setup/protocol.ts";
import { buildWorld } from "../../../../../src/run/setup/world.ts";
import { build } from "../../../../../src/tools/build-firmware.ts";
import { calledIn } from "../../../../cli/call.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { hasClang, titled } from "./toolchain.ts";

const { folder, write, remove } = temporaryFolder();
afterAll(remove);

const NODES = ["node-1", "node-2", "node-3", "node-4"];
const scenarioWith = (more = {}, settings = {}) => ({
  title: "Hopping",
  seed: "hopping",
  duration: "1 h",
  nodes: { count: NODES.length, clockDrift: "40 ppm", placement: { kind: "grid", spacing: "5 m" } },
  channel: { environment: "office" },
  sensor: "none",
  protocols: { mac: { firmware: "./mac/mac.wasm", ...settings } },
  ...more,
});
const load = (more, settings) => loadScenario(scenarioWith(more, settings), { directory: folder });

function simulate(more, settings) {
  const { result, tables } = run(load(more, settings), { isChecked: true });
  const log = (node) => tables.logs.text.filter((_, row) => tables.logs.node[row] === node);
  return { ...result.protocols.mac, log };
}

describe.skipIf(!hasClang)(titled("a slotted, hopping MAC in C"), () => {
  beforeAll(
    () => void build(join(folder, "mac"), () => readFileSync(join(import.meta.dirname, "hopping-mac.c"), "utf8")),
  );

  it("stays synchronised for an hour", () => {
    const { log, metrics, violations } = simulate();
    expect(NODES.map(log)).toEqual(NODES.map(() => ["joined"]));
    expect(violations).toEqual([]);
    expect(metrics.transmissions).toBeGreaterThan(1400);
    expect(metrics.deliveryRatio).toBeGreaterThan(0.99);
    // Two clocks part by up to 81 µs in a slotframe of 1.01 s.
    const { min, max } = metrics.recorded.error_us;
    expect(Math.max(max, -min)).toBeGreaterThan(20);
    expect(Math.max(max, -min)).toBeLessThan(2 * 82);
  });

  it("loses synchronisation without its correction", () => {
    const { log, metrics } = simulate({}, { env: { CORRECT: 0 } });
    for (const node of NODES) expect(log(node)).toContain("lost");
    const { min, max } = metrics.recorded.error_us;
    expect(Math.max(max, -min)).toBeGreaterThan(1000);
  });

  it.each([1, 0])("counts the simulator's radio-on time within a hundredth, with CORRECT=%i", (CORRECT) => {
    const { scenario, text } = load({}, { env: { CORRECT } });
    const built = buildWorld(scenario, text);
    const ratios = [];
    const observer = {
      recorded(node, name, ownUs) {
        const inState = (state) => world.ledger.residency(node, state, world.kernel.nowUs);
        if (name === "on_us") ratios[node] = ownUs / (inState(POWER_STATE.listen) + inState(POWER_STATE.transmit));
      },
    };
    const world = new World(built.world, buildProtocol(built, "mac", scenario.settings).protocol, [observer]);
    world.run();
    expect(ratios.map((ratio) => Math.abs(ratio - 1) < 0.01)).toEqual(Array(NODES.length + 1).fill(true));
  });

  it.each(["lost", "kept"])("joins again after a reboot with memory %s", (memory) => {
    const down = (who, at) => ({ kind: "down", who: [who], at, for: "10 s", memory });
    const { log, crashes } = simulate({
      duration: "4 min",
      faults: [down("node-1", "1 min"), down("gateway", "2 min")],
    });
    expect(log("node-1")).toEqual(["joined", "joined", "lost", "joined"]);
    expect(log("node-2")).toEqual(["joined", "lost", "joined"]);
    expect(crashes).toBeUndefined();
  });

  it("has one digest in two runs, in a replay and from a checkpoint", async () => {
    write("short.yaml", JSON.stringify(scenarioWith({ duration: "3 min" })));
    const digestOf = async (...words) =>
      JSON.parse((await calledIn(folder, ...words, "--json")).stdout).protocols.mac.digest;
    const digest = await digestOf("run", "./short.yaml");
    expect(await digestOf("run", "./short.yaml", "--out", "./out", "--save-at", "1 min", "--trace")).toBe(digest);
    expect(await digestOf("resume", "./out", "--trust-code")).toBe(digest);
    expect((await calledIn(folder, "replay", "./out", "--verify", "--trust-code")).code).toBe(0);
    expect(await digestOf("run", "./short.yaml", "--set", "protocols.mac.env.CORRECT=0")).not.toBe(digest);
  });

  it("keeps its slots across a fork, which can switch the correction off", () => {
    const { scenario, text } = load({ duration: "5 min" });
    const forked = (settings) => {
      const forks = [{ atUs: 60e6, scenario: load({ duration: "5 min" }, settings).scenario }];
      return runForked(scenario, text, { tables: true, forks });
    };
    const digestOf = ({ result }) => result.protocols.mac.digest;
    expect(digestOf(forked({ budget: 999_999 }))).toBe(digestOf(runForked(scenario, text, { tables: true })));
    const { logs } = forked({ env: { CORRECT: 0 } }).tables;
    expect(logs.atS[logs.text.indexOf("lost")]).toBeGreaterThan(60);
  });
});
