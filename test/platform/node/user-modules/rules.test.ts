/** A module as Resonance's `rules`. A digest is a hash of a run's events; `calledIn` runs the command line in a folder. */
import { cpSync, existsSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { describe, expect, it } from "vitest";
import { EXAMPLE_FILE } from "../../../../src/features/sweep/example-file.ts";
import { explain, loadScenario, run } from "../../../../src/index.ts";
import { runStepwise } from "../../../../src/run/run.ts";
import { searchSpace } from "../../../../src/study/search/space/search-space.ts";
import { read } from "../../../../src/tools/project.ts";
import { calledIn } from "../../../cli/call.ts";
import { sweepHere } from "../../../support/threads-here.ts";
import { GOSSIP, projects, SCENARIO } from "./project.ts";

sweepHere();
const project = projects();
const EXAMPLE = read("scenarios/own/my-rules.ts");
const SITE = `title: Rules
seed: any
duration: 5 min
warmup: 0 s
routing: known
nodes: { count: 4, clockDrift: 20 ppm }
topology: line
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, dimensions: 16, range: [40 Hz, 60 Hz] }
`;
const LPL = "radio={ kind: ieee802154, listening: lpl }";
const STOCK = `shouldSend: ({ distance, threshold }) => distance > threshold, shouldForward: () => true,
  phaseShift: ({ leads, strength }) => leads.length && (strength * leads.reduce((a, b) => a + b)) / leads.length`;
/** Records how many samples a node has judged since its state was new. */
const COUNTING = `state: () => SHARED, parameters: { step: { type: "number", doc: "Any.", default: 1 } },
  shouldSend(_, node, { step }) { node.record("n", (node.state.n += step)); return node.random() < 0.5; }`;

const moduleWith = (members: string) => `import { defineRules } from "resonance-sim/models"; const SHARED = { n: 0 };
export default defineRules({ summary: "Any.",
  ${members} });`;
const folderWith = (module: string, settings = "") =>
  project({
    "s.yaml": `${SITE}protocols: { a: { kind: resonance, threshold: 0.1, rules: ./mine.ts, ${settings} } }\n`,
    "mine.ts": module.includes("import") ? module : moduleWith(module),
  });
const load = (folder: string, ...set: string[]) => loadScenario(join(folder, "s.yaml"), { set });
const wholeIn = (folder: string, ...set: string[]) => run(load(folder, ...set), { isChecked: true }).result;
const resultIn = (folder: string, ...set: string[]) => wholeIn(folder, ...set).protocols.a;
const stockIn = (folder: string, ...set: string[]) => resultIn(folder, "protocols.a.rules=stock", ...set);
const reboot = (memory: string) => `faults=[{ kind: down, who: all, at: 150 s, for: 1 s, memory: ${memory} }]`;

describe("the built-in rules as a module", () => {
  it("have stock's digest although they draw random numbers, which differ between nodes and seeds", () => {
    const drawing = "shouldForward: (_, node) => node.record('u', node.random()) ?? true";
    const folder = folderWith(drawing, "route: flood, forward: { kind: counter }");
    const { digest, metrics } = resultIn(folder, LPL);
    expect(digest).toBe(stockIn(folder, LPL).digest);
    expect(metrics.recorded.u.max - metrics.recorded.u.min).toBeGreaterThan(0.5);
    expect(resultIn(folder, LPL, "seed=other").metrics.recorded.u.max).not.toBe(metrics.recorded.u.max);
  });

  it.each([
    ["route: tree"],
    ...["flood", "probabilistic", "counter", "fanout", "plumtree"].map((kind) => [`route: flood, forward: ${kind}`]),
    ["route: flood, filter: { scope: mesh }, semanticDedup: 2"],
    ["filter: { smoothing: 0.5 }, heartbeat: 30 s", "reporting.apart=25 s"],
    ["vector: i8, alignment: { with: gateway, anchors: 24 }", reboot("lost")],
    ["route: flood, framing: v-frame, alignment: { anchors: 24 }", reboot("kept"), LPL],
  ])("give stock Resonance's run with %s", (settings, ...set) => {
    const folder = folderWith(STOCK, `phase: {}, ${settings}`);
    const [own, stock] = [resultIn(folder, ...set), stockIn(folder, ...set)];
    expect(own.digest).toBe(stock.digest);
    expect(own.metrics).toEqual(stock.metrics);
  });

  it.each([
    ["> threshold", "> 2 * threshold"],
    ["() => true", "({ hops }) => hops !== 1"],
    ["(strength *", "(0.1 *"],
  ])("give another with %s as %s (negative control)", (passage, instead) => {
    const folder = folderWith(STOCK.replace(passage, instead), "phase: {}");
    expect(resultIn(folder).digest).not.toBe(stockIn(folder).digest);
  });

  it("include probabilistic forwarding, with draws of their own", () => {
    const folder = folderWith("shouldForward: (_, { random }) => random() < 0.6", "route: flood");
    for (const result of [
      resultIn(folder, "duration=3 h"),
      stockIn(folder, "duration=3 h", "protocols.a.forward=probabilistic"),
    ]) {
      const { forwarded, withheld } = result.metrics.facts;
      expect(forwarded + withheld).toBeGreaterThan(1000);
      expect(forwarded / (forwarded + withheld)).toBeCloseTo(0.6, 1);
    }
  });
});

describe("a rule's state", () => {
  it.each([
    "",
    "route: flood, filter: { scope: mesh, smoothing: 0.5 }",
    "phase: {}, alignment: { anchors: 24 }",
    "vector: i8, alignment: { with: gateway, anchors: 24 }",
  ])("counts each sample once on each node, and lasts as long as the memory: %s", (settings) => {
    const folder = folderWith(COUNTING, settings);
    const [kept, lost] = ["kept", "lost"].map((memory) => resultIn(folder, reboot(memory)).metrics);
    expect(kept.recorded!.n).toMatchObject({ count: kept.samples, max: 30 });
    expect(lost.recorded!.n).toMatchObject({ count: lost.samples, max: 15 });
  });

  it("is lost if any fault of an outage loses the memory", () => {
    const down = (at, memory) => `{ kind: down, who: all, at: ${at}, for: 1 s, memory: ${memory} }`;
    const mostWith = (...all) => resultIn(folderWith(COUNTING), `faults=[${all}]`).metrics.recorded!.n.max;
    expect(mostWith(down("150 s", "lost"), down("150.1 s", "kept"))).toBe(15);
    expect(mostWith(down("50 s", "lost"), down("150 s", "kept"))).toBeGreaterThan(20);
  });

  it.each(["", "phase: {}, alignment: { anchors: 24 }, filter: { smoothing: 0.5 }"])(
    "is what explain shows at a violation: %s",
    (settings) => {
      const module = `state: () => 0, shouldSend(_, node) { node.always("few", ++node.state < 3); return true; }`;
      const [{ stories }] = explain(load(folderWith(module, settings)));
      expect(stories[0].states).toMatchObject([{ state: { state: 3 } }]);
    },
  );

  it("is shared by a node's rules, each of which runs at its time", () => {
    const module = `state: () => 0, phaseShift(_, node) { node.sometimes("shared", node.state > 0); return 0; },
      shouldSend(_, node) { if (node.state) node.record("gapS", (node.clockUs() - node.state) / 1e6); node.state = node.clockUs(); return false; }`;
    const { metrics, sometimes } = resultIn(folderWith(module, "phase: {}, heartbeat: off"));
    expect(metrics.recorded!.gapS.min).toBeCloseTo(10);
    expect(metrics.recorded!.gapS.max).toBeCloseTo(10);
    expect(sometimes!.shared).toBeGreaterThan(0);
    // The first sample of each node.
    expect(metrics.transmissions).toBe(4);
  });

  it("survives a checkpoint in a moved folder, and a fork of the module's parameters", async () => {
    const [folder, elsewhere] = [folderWith(COUNTING), project({ "other.ts": moduleWith(COUNTING) })];
    const first = await calledIn(folder, "run", "./s.yaml", "--out", "./out", "--json", "--save-at", "150 s");
    const { digest } = JSON.parse(first.stdout).protocols.a;
    cpSync(join(folder, "out"), join(elsewhere, "out"), { recursive: true });
    rmSync(folder, { recursive: true });
    expect((await calledIn(elsewhere, "replay", "./out", "--trust-code")).stdout).toContain(digest);
    const fork = (change: string) =>
      calledIn(elsewhere, "resume", "./out", "--trust-code", "--json", "--set", `protocols.a.${change}`);
    expect(JSON.parse((await fork("rules.step=100")).stdout).protocols.a.metrics.recorded.n.max).toBe(1515);
    for (const other of ["stock", join(elsewhere, "other.ts")]) expect((await fork(`rules=${other}`)).code).toBe(2);
  });
});

describe("a rule", () => {
  it("sees which samples the rate limit held back", () => {
    const folder = folderWith('shouldSend({ skipped }, node) { node.record("skipped", skipped); return true; }');
    const most = (apart: string) => resultIn(folder, `reporting.apart=${apart}`).metrics.recorded!.skipped.max;
    expect([most("0 s"), most("25 s")]).toEqual([0, 2]);
  });

  it("sees the battery empty in a followed life", () => {
    const life = [LPL, "nodes.count=1", "battery={ capacity: 1 mAh }", "lifetime=followed"];
    const daysAbove = (share: number) =>
      resultIn(folderWith(`shouldSend: (_, node) => node.batteryLeft() > ${share}`), ...life).metrics.lifeDays!
        .firstDead;
    expect(daysAbove(0.5)).toBeGreaterThan(daysAbove(0));
  });

  it.each([
    ["tokens >= 1", []],
    ["tokens > 0", ["the bucket is never overdrawn"]],
  ])("has its properties checked: the example with %s", (test, broken) => {
    const { violations } = resultIn(folderWith(EXAMPLE.replace("tokens >= 1", test)));
    expect([...new Set(violations!.map(({ property }) => property))]).toEqual(broken);
  });

  it("from the manual equals stock Resonance, and shows its planted bug, as the manual says", () => {
    const manual = /```ts\n(.*?)```/s.exec(read("docs/guides/custom-rules.md"))![1];
    const folder = folderWith(manual);
    expect(resultIn(folder, "protocols.a.rules.wait=1").digest).toBe(stockIn(folder).digest);
    expect(resultIn(folder).violations).toEqual([]);
    expect(resultIn(folderWith(manual.replace(/if \(skipped.*/, ""))).violations![0].invariant).toBe("always");
  });

  it.each([
    ["shouldSend: () => 1", 2],
    ["shouldForward() {}", 2],
    ["phaseShift: () => Number.NaN", 2],
    ["phaseShift: () => 180", 2],
    ['shouldSend() { throw "no"; }', 2],
    ["shouldSend: (_, node) => node.state.n > 0", 3],
    ["shouldSend: (_, node) => (node.n = true)", 3],
    ['shouldSend: (_, node) => node.record("x", Number.NaN)', 3],
    ["state: () => ({ seen: new Map() }), shouldSend: () => true", 2],
  ])("%s fails with its line, the node and the time", (members, line) => {
    const place = new RegExp(`mine.ts:${line}.* of (node-\\d|gateway\\S*), at [\\d.]+ `, "s");
    expect(() => run(load(folderWith(members, "phase: {}")))).toThrow(place);
  });

  it.each([
    ["phaseShift: () => 0", "", "protocols.a.phase"],
    ...["root", "pulse", "kuramoto"].map((one) => [
      "phaseShift: () => 0",
      `phase: { coupling: ${one} }`,
      "a.phase.coupling",
    ]),
    ["shouldForward: () => true", "route: flood, ttl: 1", "protocols.a.ttl"],
    ["", "", "mine.ts:2"],
    ["shouldsend: () => true", "", "mine.ts:2"],
    ["shouldSend: async () => true", "", "mine.ts:2"],
    ["shouldSend: () => SHARED.n++ < 50", "", "node.state"],
  ])("{ %s } is refused with { %s }", (members, settings, place) => {
    expect(() => resultIn(folderWith(members, settings))).toThrow(place);
  });

  it("for forwarding gets a warning where no node relays", () => {
    const isWarned = (count: number) =>
      wholeIn(folderWith("shouldForward: () => false"), `nodes.count=${count}`).diagnostics.some(
        ({ code }) => code === "rule-not-called",
      );
    expect([isWarned(1), isWarned(4)]).toEqual([true, false]);
  });

  it("is code that --no-code refuses", async () => {
    const { code, stderr } = await calledIn(folderWith(EXAMPLE), "run", "./s.yaml", "--no-code");
    expect([code, stderr.includes("mine.ts")]).toEqual([2, true]);
  });

  it("runs twice, with progress for the repeat", () => {
    const repeats = (...set: string[]) =>
      [...runStepwise(load(folderWith(EXAMPLE), ...set).scenario, () => "")].flatMap(({ repeated }) => repeated ?? []);
    expect(repeats()).toEqual(expect.arrayContaining([0, 0.5, 1]));
    expect(repeats("protocols.a.rules=stock")).toEqual([]);
  });
});

describe("the settings", () => {
  it("state a deadband only for the built-in filter", () => {
    const filterWith = (members: string) => resultIn(folderWith(members)).filter;
    const filter = { path: "threshold", value: 0.1, rules: expect.stringContaining("mine") };
    expect(filterWith("shouldForward: () => true")).toEqual({ ...filter, deadband: 2, step: expect.any(Number) });
    expect(filterWith(COUNTING)).toEqual(filter);
    const declared = COUNTING.replace("default: 1", 'default: 1, tuning: { values: [1, 2], spends: "error" }');
    expect(filterWith(declared)).toMatchObject({ path: "rules.step", value: 1 });
  });

  it("of a module are validated, and tuned unless written", () => {
    const folder = folderWith(EXAMPLE);
    const burstsWith = (...set: string[]) => {
      const { scenario } = load(folder, "tune=auto", "verdict.require=[pdr >= 90 %]", ...set);
      const { parameters } = searchSpace(scenario, () => "", "a", { latencyLimitUs: undefined, narrowed: {} });
      return parameters.flatMap(({ patches }) => patches.flatMap((patch) => patch["protocols.a.rules.burst"] ?? []));
    };
    expect(burstsWith()).toEqual([1, 2, 4, 8]);
    expect(burstsWith("protocols.a.rules.burst=3")).toEqual([]);
    expect(() => load(folder, "protocols.a.rules.burst=0")).toThrow("rules.burst");
  });

  it("of a user's protocol may have their own `rules`", () => {
    const folder = project({
      "gossip.ts": GOSSIP.replace("parameters: {", '$& rules: { type: "text", doc: "Any." },'),
      "s.yaml": SCENARIO.replace("mine: {", "resonance: { rules: none.ts,"),
    });
    expect(load(folder).scenario.settings.protocols.resonance).toMatchObject({ rules: "none.ts" });
  });

  it("that tune tries leave a forwarding rule a hop to decide on", () => {
    const leastTtl = (members: string) => {
      const { scenario } = load(folderWith(members, "route: flood"), "nodes.count=1");
      const { parameters } = searchSpace(scenario, () => "", "a", { latencyLimitUs: undefined, narrowed: {} });
      return parameters.flatMap(({ patches }) => patches[0]["protocols.a.ttl"] ?? [])[0];
    };
    expect([leastTtl(COUNTING), leastTtl("shouldForward: () => true")]).toEqual([1, 2]);
  });

  it.each(["file", "--set"])("sweep whole modules from another directory, listed in the %s", async (place) => {
    const scenario = `${SITE}protocols: { resonance: { threshold: 0.35 } }\nsweep: { protocols.resonance.rules: [./a.ts, ./b.ts] }`;
    const folder = project({ "s.yaml": scenario, "a.ts": EXAMPLE, "b.ts": moduleWith(COUNTING) });
    const paths = ["a.ts", "b.ts"].map((file) => relative(".", join(folder, file)));
    const set = place === "file" ? [] : ["--set", `protocols.resonance.rules=${paths}`];
    const { stderr } = await calledIn(
      folder,
      "sweep",
      "./s.yaml",
      ...set,
      "--seeds",
      "1",
      "--workers",
      "1",
      "--out",
      "./out",
    );
    expect(existsSync(join(folder, "out", EXAMPLE_FILE)), stderr).toBe(true);
  });

  it("sweep with an absolute path to the module, and keep the page's example run", async () => {
    const module = join(folderWith(EXAMPLE), "mine.ts");
    const folder = project({
      "s.yaml": `${SITE}protocols: { mqtt: , a: { kind: resonance, threshold: 0.1, rules: { from: ${module} } } }
sweep: { protocols.a.rules.burst: [1, 8] }`,
    });
    const flags = ["--only", "a", "--seeds", "1", "--workers", "1", "--out", "./out", "--json"];
    const { stdout, stderr } = await calledIn(folder, "sweep", "./s.yaml", ...flags);
    const [few, many] = JSON.parse(stdout).study.arms.map(({ worlds }) => worlds[0].transmissions);
    expect(few).toBeLessThan(many);
    expect(existsSync(join(folder, "out", EXAMPLE_FILE)), stderr).toBe(true);
  });
});

const PASSING =
  "outgoing: (frame, { send }) => send(frame), incoming: (frame, { accept }) => accept(frame), onTimer() {}";
/** Holds all frames, and sends them together. */
const batching = (holdS: number) => `state: () => [],
  outgoing(frame, node) { if (node.state.push(frame) === 1) node.setTimer(${holdS}e6); },
  onTimer: (_, node) => node.send(node.state.splice(0))`;
const ALIGNED = [
  "framing: v-frame, alignment: { anchors: 24 }",
  "vector: i8, alignment: { with: gateway, anchors: 24 }",
];

describe("rules for frames", () => {
  it.each([
    ["route: tree"],
    ...["flood", "probabilistic", "counter"].map((kind) => [`route: flood, forward: ${kind}`]),
    ["route: flood, forward: fanout", "topology=ring"],
    ["route: flood", "faults=[{ kind: corrupted, who: all, at: 1 s, for: 4 min }]"],
    ...ALIGNED.flatMap((parts) => ["kept", "lost"].map((memory) => [`route: flood, ${parts}`, reboot(memory), LPL])),
  ])("give stock Resonance's run if they pass everything on: %s, %s", (settings, ...set) => {
    const folder = folderWith(`${STOCK}, ${PASSING}`, `phase: {}, ${settings}`);
    const [own, stock] = [resultIn(folder, ...set), stockIn(folder, ...set)];
    expect(own.digest).toBe(stock.digest);
    expect(own.metrics).toEqual(stock.metrics);
  });

  it("carry their own bytes to the gateway, and pay for them on each hop", () => {
    const folder = folderWith(`incoming(frame, node) { node.record("last", frame.data[2]); node.accept(frame); },
      outgoing: (frame, { send, name }) => send(frame.origin === name ? { ...frame, data: Uint8Array.of(1, 2, 255) } : frame)`);
    const [own, stock] = [resultIn(folder), stockIn(folder)];
    const hops = own.metrics.recorded!.last;
    expect(hops).toMatchObject({ min: 255, max: 255 });
    expect(own.metrics.bytesOnAir - stock.metrics.bytesOnAir).toBe((3 + 2) * hops.count);
    expect(own.digest).not.toBe(stock.digest);
  });

  it.each(["", ...ALIGNED])("send a list as one frame, which the receiver splits: %s", (parts) => {
    const folder = folderWith(batching(12), `phase: {}, ${parts}`);
    const [own, stock] = [resultIn(folder, "duration=20 min"), stockIn(folder, "duration=20 min")];
    expect(own.violations).toEqual([]);
    expect(own.metrics.framesOnAir).toBeLessThan(stock.metrics.framesOnAir);
    expect(own.metrics.deliveries / stock.metrics.deliveries).toBeGreaterThan(0.9);
  });

  const ONE_HOP = ["nodes.count=1", "protocols.a.heartbeat=off", "protocols.a.threshold=2"];

  it("keep held frames and their timer as long as the memory", () => {
    const folder = folderWith(batching(200));
    const [kept, lost] = ["kept", "lost"].map((memory) => resultIn(folder, ...ONE_HOP, reboot(memory)).metrics);
    expect([kept.deliveries, lost.deliveries]).toEqual([1, 0]);
    expect(kept.latencyS!.max).toBeCloseTo(200, 0);
  });

  it("keep them through a checkpoint and a fork", async () => {
    const folder = folderWith(batching(200));
    await calledIn(
      folder,
      "run",
      "./s.yaml",
      "--out",
      "./out",
      "--save-at",
      "150 s",
      ...ONE_HOP.flatMap((one) => ["--set", one]),
    );
    const { stdout } = await calledIn(
      folder,
      "resume",
      "./out",
      "--trust-code",
      "--json",
      "--set",
      "protocols.a.threshold=1.9",
    );
    expect(JSON.parse(stdout).protocols.a.metrics.latencyS.max).toBeCloseTo(200, 0);
  });

  it("can let subscribers extrapolate", () => {
    const errorWith = (slope) =>
      resultIn(folderWith(`incoming: (frame, node) => node.accept(frame, ${slope})`)).metrics.nrmse;
    expect(errorWith(50)).toBeGreaterThan(errorWith(0));
  });

  it.each([
    ["outgoing", "outgoing(frame, node) { if (frame.origin === node.name) node.send(frame); }"],
    ["incoming", "incoming(frame, node) { if (node.isGateway) node.accept(frame); }"],
    ["outgoing", batching(12).replace("splice(0)", "splice(0).filter(({ origin }) => origin === node.name)")],
  ])("do not forward what %s drops, and explain names that rule", (name, module) => {
    for (const route of ["route: tree", "route: flood"]) {
      const folder = folderWith(module, route);
      if (name === "outgoing") expect(resultIn(folder).metrics.forwards).toBe(0);
      expect(JSON.stringify(explain(load(folder), { node: "node-4" }))).toContain(`its rule ${name}`);
    }
  });

  it("have their wait told apart from the hops of each message in a batch", () => {
    const folder = folderWith(
      batching(25).replace("{ if (", "{ if (frame.origin === node.name) node.send(frame); else if ("),
    );
    const [{ stories }] = explain(load(folder), { message: "node-4:1767225615491" });
    expect(stories[0].stages!.map(({ durationUs }) => Math.round(durationUs / 1000)).slice(0, 2)).toEqual([15_000, 10]);
  });

  it("are not blamed for a batch that a link loses", () => {
    const lossy = "topology={ kind: line, link: { kind: lossy, loss: 50 %, retries: 0 } }";
    const [{ stories }] = explain(load(folderWith(batching(25)), lossy), { node: "node-4" });
    expect(JSON.stringify(stories.at(-1))).toContain("on the way from");
    expect(JSON.stringify(stories.at(-1))).not.toMatch(/its rule|not known/u);
  });

  it.each([
    ["outgoing: (frame, { send }) => send(frame, 5e6)", "setTimer"],
    ["outgoing: (frame) => frame", "node.send(frame)"],
    ["outgoing: (frame, { send }) => send({ ...frame, data: [1] })", "frame.data"],
    ["outgoing: (frame, { send }) => send({ ...frame, to: 99 })", "frame.to"],
    ["outgoing: (frame, { send }) => send({ ...frame, extra: 1 })", "frame.extra"],
    ["outgoing: (frame, { accept }) => accept(frame)", "frame.from"],
    ["incoming: (frame, { accept }) => accept(frame, NaN)", "perSample"],
    ["outgoing: (_, { setTimer }) => setTimer(1)", "onTimer"],
    ["onTimer: (_, { setTimer }) => setTimer(NaN)", "delayUs"],
    ["onTimer: (_, { setTimer }) => setTimer(0)", "loop"],
  ])("are stopped at %s", (module, cause) => {
    expect(() => resultIn(folderWith(module), "nodes.count=1")).toThrow(cause);
  });

  it("are refused with Plumtree", () => {
    expect(() => resultIn(folderWith(PASSING, "route: flood, forward: plumtree"))).toThrow("Plumtree");
  });
});

it("rules see no command, which travels and counts as without them", () => {
  const module = `outgoing(frame, node) { node.always("no command", frame.origin !== "gateway"); node.send(frame); }`;
  const folder = folderWith(module, "route: flood");
  const set = ["traffic={ kind: periodic, every: 20 s, size: 9 B, from: gateways, to: random }"];
  const figures = ({ metrics }) => [metrics.commandDeliveryRatio, metrics.forwards, metrics.bytesOnAir];
  const own = resultIn(folder, ...set);
  expect([own.violations, own.metrics.commandDeliveryRatio]).toEqual([[], 1]);
  expect(figures(own)).toEqual(figures(stockIn(folder, ...set)));
});
