/** The functions of resonance-radio.h (fixture: bare-radio.c), a gateway's own image, the console, and the Makefile's options. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { run } from "../../../../../src/features/run/index.ts";
import { loadScenario } from "../../../../../src/platform/node/load-scenario.ts";
import { build } from "../../../../../src/tools/build-firmware.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { hasBinaryen, hasLibcxx, titled } from "./toolchain.ts";

const { folder, remove } = temporaryFolder();
afterAll(remove);

const CASES = {
  exchange: 0,
  powerDown: 1,
  console: 2,
  resetLoop: 3,
  smallBuffer: 4,
  compute: 5,
  busyWait: 6,
  lora: 7,
  acks: 8,
};
const HEAD = '#include "resonance-radio.h"\n';
const fileOf = (name) => `./${name}/${name}.wasm`;

function simulate(name, settings = {}, more = {}) {
  const scenario = {
    title: name,
    seed: "bare",
    duration: "10 s",
    nodes: { count: 1, bootSpread: "0 s", clockDrift: "0 ppm", placement: { kind: "line", spacing: "5 m" } },
    channel: { environment: "office" },
    sensor: "none",
    protocols: { fw: { firmware: fileOf(name), ...settings } },
    ...more,
  };
  const { result, tables } = run(loadScenario(scenario, { directory: folder }), { isChecked: true });
  const log = (node) => tables.logs.text.filter((_, row) => tables.logs.node[row] === node);
  const ofNode = (column) => tables.nodes[column][tables.nodes.node.indexOf("node-1")];
  return { ...result.protocols.fw, log, ofNode };
}
const withCase = (CASE, { env, ...settings } = {}, more = {}) =>
  simulate("bare", { env: { CASE, ...env }, ...settings }, more);

describe.skipIf(!hasBinaryen)(titled("firmware on a bare radio", hasBinaryen), () => {
  beforeAll(() => {
    const source = () => readFileSync(join(import.meta.dirname, "bare-radio.c"), "utf8");
    build(join(folder, "bare"), source);
    build(join(folder, "root"), () => `#define IMAGE "root"\n${source()}`);
    build(join(folder, "with-mac"), (example) => example);
  });

  it("transmits on time, senses, filters, and keeps two frames with their timestamps", () => {
    const { log, metrics, violations } = withCase(CASES.exchange);
    expect(log("node-1")).toEqual(["off band 0", "second 0", "sent 0"]);
    // Preamble and start-of-frame delimiter take 160 µs. Frame 0 is filtered, and frame 3 finds no room.
    expect(log("gateway")).toEqual([
      "off band 0",
      "sensed 128",
      "start 1000160 receiving 1 louder 1",
      "end has 0",
      "frame 1 length 20 sync 2000160",
      "frame 2 length 20 sync 3000160",
    ]);
    expect(metrics.facts).toMatchObject({ "inbox-full": 1, "unknown-message": 1 });
    expect(metrics.recorded.rssi.mean).toSatisfy((dbm) => dbm < -30 && dbm > -80);
    expect(metrics.recorded.noise.mean).toSatisfy((dbm) => dbm < -90 && dbm > -115);
    expect(violations).toEqual([]);
  });

  it.each([
    [1, ["2", "3"]],
    [0, ["1", "2", "3", "4"]],
  ])("with FILTER=%i, receives the ACKs %j", (FILTER, numbers) => {
    expect(withCase(CASES.acks, { env: { FILTER } }).log("node-1")).toEqual(numbers);
  });

  it("sends a whole LoRa frame with its own settings", () => {
    const withSf = (SF) => withCase(CASES.lora, { env: { SF } }, { radio: { kind: "lora" } });
    const { log, violations } = withSf(8);
    // Semtech's formula gives 12.25 + 333 symbols of 2,048 µs.
    expect(log("gateway")).toEqual(["length 255 after 707072 of 707072"]);
    expect(violations).toEqual([]);
    expect(withSf(9).log("gateway")).toEqual([]);
  });

  it("hears LoRa again after power_down()", () => {
    expect(withCase(CASES.powerDown, {}, { radio: { kind: "lora" } }).log("node-1")).toHaveLength(3);
  });

  it("loses RAM, time and the radio in power_down(), but keeps flash", () => {
    const { log, ofNode, crashes, violations } = withCase(CASES.powerDown);
    // The gateway sends at 0.5 s, 1.5 s and so on; a frame ends 256 µs after its timestamp.
    expect(log("node-1")).toEqual([
      "boot 1 ram 0 at 0 0 heard 500160",
      "boot 2 ram 0 at 0 0 heard 799744",
      "boot 3 ram 0 at 0 0 heard 999744",
    ]);
    expect([crashes, violations]).toEqual([undefined, []]);
    const firstSecond = withCase(CASES.powerDown, {}, { duration: "1 s" });
    const listeningJ = (read) => read("idleListeningJ") + read("receiveJ");
    expect(listeningJ(ofNode) / listeningJ(firstSecond.ofNode)).toBeCloseTo(2.3 / 0.5, 1);
    expect(ofNode("sleepJ") / firstSecond.ofNode("sleepJ")).toBeCloseTo(10);
  });

  it("types console lines in time order, and runs the gateway's own image", () => {
    const console = [
      { at: "4 s", who: ["node-1"], text: "while down" },
      { at: "1 s", text: "grüß all" },
      { at: "2 s", who: "gateways", text: "" },
      { at: "2 s", who: "nodes", text: "ping" },
    ];
    const faults = [{ kind: "down", who: ["node-1"], at: "3 s", for: "2 s" }];
    const { log } = withCase(CASES.console, { console, gatewayFirmware: fileOf("root") }, { faults });
    expect(log("gateway")).toEqual(["grüß all", "root at 1000000", "", "root at 2000000"]);
    expect(log("node-1")).toEqual([
      "grüß all",
      "node at 1000000",
      "ping",
      "node at 2000000",
      "while down",
      "node at 0",
    ]);
  });

  it.each([
    [CASES.resetLoop, /budget/],
    [CASES.smallBuffer, /wait\(\) needs a larger buffer/],
  ])("crashes in case %i", (CASE, reason) => {
    expect(withCase(CASE, { budget: 100_000 }).crashes[0].reason).toMatch(reason);
  });

  it("charges instructions and busy-waits to the processor, only on request", () => {
    const cpuJ = (CASE, instructionRate, PASSES = 0) =>
      withCase(CASE, { env: { PASSES }, ...(instructionRate && { instructionRate }) }).ofNode("cpuJ");
    expect([cpuJ(CASES.compute, undefined, 1e5), cpuJ(CASES.busyWait)]).toEqual([0, 0]);
    const activeW = cpuJ(CASES.busyWait, "64 MHz") / 3;
    // The nRF52840 draws a few mA at 3 V.
    expect(activeW).toSatisfy((watts) => watts > 0.005 && watts < 0.03);
    const slowJ = cpuJ(CASES.compute, "1 MHz", 1e5);
    expect(slowJ / cpuJ(CASES.compute, "4 MHz", 1e5)).toBeCloseTo(4, 2);
    // A pass loads, decrements, stores, loads, compares and branches.
    expect((slowJ / activeW) * 10).toSatisfy((perPass) => perPass >= 10 && perPass < 25);
    expect(withCase(CASES.compute, { instructionRate: "1 MHz" }).notes.join()).toContain("estimate");
  });

  it.each([
    ["a console that is never read", "with-mac", { console: [{ at: "1 s", text: "x" }] }, "protocols.fw.console"],
    ["a console of an unknown node", "bare", { console: [{ at: "1 s", who: ["nobody"], text: "x" }] }, "nobody"],
    ["an image that needs the simulator's MAC", "bare", { gatewayFirmware: fileOf("with-mac") }, "radio_"],
  ])("refuses %s", (_, name, settings, word) => expect(() => simulate(name, settings)).toThrow(word));

  it("is refused on another radio", () => {
    expect(() => simulate("bare", {}, { radio: { kind: "ble" } })).toThrow(/802\.15\.4/);
  });
});

describe.skipIf(!hasBinaryen)(titled("a cast function pointer", hasBinaryen), () => {
  const source = () => `${HEAD}static int forget(void *entry) { delay(1); log_line("called"); return 1; }
    static void (*volatile on_removal)(void *) = (void (*)(void *))forget;
    void setup(void) { on_removal(0); }`;

  it("crashes with a remedy that works", () => {
    build(join(folder, "trap"), source);
    expect(simulate("trap").crashes[0].reason).toContain("CASTS = yes");
    build(join(folder, "cast"), source, "CASTS=yes");
    expect(simulate("cast").log("node-1")).toEqual(["called"]);
  });
});

describe.skipIf(!hasLibcxx)(titled("C++ firmware", hasLibcxx), () => {
  it("uses the standard library", () => {
    build(join(folder, "cxx"), () => `${HEAD}void loop(void) { idle(NEVER, 0); }`);
    const source = `${HEAD}#include <map>\n#include <string>
      static std::map<int, std::string> names = {{1, "size "}};
      void setup() { log_line((names[1] + std::to_string(names.size())).c_str()); }`;
    writeFileSync(join(folder, "cxx", "names.cpp"), source);
    execFileSync("make", ["-C", join(folder, "cxx")]);
    expect(simulate("cxx").log("node-1")).toEqual(["size 1"]);
  });
});
