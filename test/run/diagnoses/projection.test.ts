import { describe, expect, it } from "vitest";
import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import { defineObjective } from "../../../sim/net/rpl/define-objective.ts";
import { defineProtocol } from "../../../sim/protocol/custom/define-protocol.ts";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { registerCustomKind } from "../../../src/scenario/custom-kinds.ts";
import { concludeStudy, findRemedy } from "../../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { codesOf, textsOf, valuesOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

const LINE = `title: Relays in a line, on tiny batteries
duration: 10 min
warmup: 1 min
nodes: { count: 5 }
topology: { kind: line }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms } }
battery: { kind: linear, capacity: 0.05 mAh }
sensor: { kind: vibration, every: 30 s }
protocols: { p: { kind: send-all } }`;
const TRICKLE = `title: A line whose Trickle timers are still slowing down
seed: 2
duration: 3 h
warmup: 1 h
nodes: { count: 4, placement: { kind: line, spacing: 47 m, gateway: end } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: lpl, interval: 4 s, guard: 2 ms } }
routing: rpl
rpl: { minInterval: 60 s, doublings: 12, probeInterval: off }
battery: cr2032
sensor: { kind: vibration, every: 30 min }
protocols: { p: { kind: mqtt-sn, qos: -1, payload: binary } }`;
const FOLLOWED = "lifetime=followed";
const TO_DEATH = "duration=8 h";
const BY_MEDIAN = "verdict.by=median lifetime";

const diagnosticsOf = (text: string, ...set: string[]) => runText(text, set).diagnostics!;
const levelOf = (code: Diagnostic["code"], text: string, ...set: string[]) =>
  diagnosticsOf(text, ...set).find((one) => one.code === code)?.level;

describe("projected later deaths", () => {
  it.each([
    ["warning", [BY_MEDIAN]],
    ["warning", ["verdict.require=[median lifetime >= 1 h]"]],
    ["warning", ["expect=[median lifetime >= 1 h]"]],
    [
      "warning",
      [
        BY_MEDIAN,
        "protocols.p={ kind: resonance, route: flood }",
        "encoder={ kind: level-hdc, range: [20 Hz, 80 Hz] }",
      ],
    ],
    ["note", []],
    ["note", ["verdict.by=lifetime"]],
    ["note", [BY_MEDIAN, "topology.kind=complete"]],
    [undefined, [BY_MEDIAN, TO_DEATH]],
    [undefined, [BY_MEDIAN, FOLLOWED]],
  ])("get the level %s with %j", (level, set) => {
    expect(levelOf("deaths-projected", LINE, ...set)).toBe(level);
  });

  it("are only a note if the relay is mains-powered", () => {
    const text = LINE.replace("topology: { kind: line }\n", "").replace(
      /listening: .*/,
      "listening: always-on, leaves: sleepy-leaf }",
    );
    const behindOne =
      "nodes.placement={ kind: points, gateways: [[0 m, 0 m]], nodes: [[60 m, 0 m], [118 m, 0 m], [116 m, 10 m], [116 m, -10 m], [120 m, 5 m]] }";
    expect(levelOf("deaths-projected", text, BY_MEDIAN, behindOne, "battery.capacity=10 mAh")).toBe("warning");
    expect(levelOf("deaths-projected", text, BY_MEDIAN, behindOne, "nodes.mains=[node-1]")).toBe("note");
  });

  it("are really too late behind a relay", () => {
    const [projected, observed] = ["duration=30 min", TO_DEATH].map(
      (set) => runText(LINE, ["nodes.count=8", "battery.capacity=0.15 mAh", set]).protocols.p.metrics.lifeDays!,
    );
    expect(projected.firstDead / observed.firstDead).toBeCloseTo(1, 1);
    expect(projected.median / observed.median).toBeGreaterThan(1.1);
  });

  it("are still in doubt once the relay is dead", () => {
    const weak = "nodes.groups=[{ who: [node-1], battery: { kind: linear, capacity: 0.005 mAh } }]";
    const set = [BY_MEDIAN, "routing=rpl", "duration=1 h", "battery.capacity=5 mAh", weak];
    const { diagnostics, protocols } = runText(LINE, set);
    expect(protocols.p.metrics.deaths).toBe(1);
    expect(valuesOf(diagnostics!, "deaths-projected")).toEqual({ unsound: ["lifeDays.median"] });
  });

  it("add nothing to the warnings unless they are asked for", () => {
    const result = runText(LINE);
    expect([textsOf(result), runAnswer(result).warnings]).toEqual([[], []]);
    expect(textsOf(runText(LINE, [BY_MEDIAN]))).toHaveLength(1);
  });
});

describe("a protocol that reads its charge", () => {
  const withModule = (reads: boolean) => {
    const model = defineProtocol({
      summary: "Reads the gauge, or not.",
      node: (host) => ({ onSample: () => void (reads && host.batteryLeft()) }),
    });
    return `protocols.p.kind=${registerCustomKind({ name: `gauge-${reads}`, model })}`;
  };

  it.each([
    ["warning", true, []],
    ["note", true, ["verdict.by=pdr"]],
    ["warning", true, ["verdict.by=pdr", "expect=[lifetime > 1 h]"]],
    [undefined, false, []],
    [undefined, true, [TO_DEATH]],
    ["warning", true, [FOLLOWED]],
    [undefined, false, [FOLLOWED]],
    [undefined, true, [FOLLOWED, TO_DEATH]],
  ])("gets the level %s if reading is %s, with %j", (level, reads, set) => {
    expect(levelOf("charge-read", LINE, withModule(reads), ...set)).toBe(level);
  });

  it("is found if it first reads after the ordinary run", () => {
    const model = defineProtocol({
      summary: "Reads the gauge after 11 minutes.",
      node: (host) => ({ start: () => host.setTimer(0, 660e6), onTimer: () => void host.batteryLeft() }),
    });
    expect(
      levelOf("charge-read", LINE, `protocols.p.kind=${registerCustomKind({ name: "late-gauge", model })}`, FOLLOWED),
    ).toBe("warning");
  });

  it("meets a limit only on the battery that the remedy names", () => {
    const model = defineObjective({
      summary: "Spares weak nodes.",
      cost: ({ etx, batteryLeft }) => etx + 1 - batteryLeft,
    });
    const objective = `rpl.objective=${registerCustomKind({ name: "sparing", model })}`;
    const set = ["routing=rpl", objective, "verdict.require=[pdr > 80 %]"];
    const conclude = (...more: string[]) => concludeStudy(runAsStudy(runText(LINE, [...set, ...more])));
    const full = conclude();
    const drained = conclude(`battery.capacity=${findRemedy(full.groups, full).capacityC / 3.6} mAh`);
    expect([full, drained].map(({ groups }) => groups[0].entries[0].limits[0].status)).toEqual(["borderline", "met"]);
  });
});

describe("Trickle timers that are still slowing down", () => {
  const lifeDays = (...set: string[]) => runText(TRICKLE, set).protocols.p.metrics.lifeDays!.firstDead;

  it("get the warm-up of their settings, which gives the steady lifetime", () => {
    const values = valuesOf(diagnosticsOf(TRICKLE), "not-settled")!;
    expect(values).toMatchObject({ reason: "trickle", maxIntervalS: 60 * 2 ** 12, suggestedWarmupS: 69 * 3600 });
    const remedy = [`warmup=${values.suggestedWarmupS} s`, `duration=${values.suggestedDurationS} s`];
    expect(levelOf("not-settled", TRICKLE, ...remedy)).toBeUndefined();
    const steadyDays = lifeDays("warmup=3 d", "duration=30 d");
    expect(lifeDays(...remedy) / steadyDays).toBeCloseTo(1, 1);
    expect(lifeDays() / steadyDays).toBeLessThan(0.6);
    expect((lifeDays() * (1 + Number(values.effect))) / steadyDays).toBeCloseTo(1, 0.3);
  });

  it.each([
    ["warning", ["warmup=5 h", "duration=7 h"]],
    ["note", ["verdict.by=pdr"]],
    [undefined, ["radio.listening=always-on"]],
    [undefined, ["rpl.doublings=5"]],
    [undefined, [FOLLOWED]],
  ])("get the level %s with %j", (level, set) => {
    expect(levelOf("not-settled", TRICKLE, ...set)).toBe(level);
  });
});

describe.each(["service lifetime", "lifeDays.lastDead"])("asking for the %s", (metric) => {
  it.each([`verdict.by=${metric}`, `verdict.require=[${metric} > 1 h]`, `expect=[${metric} > 1 h]`])(
    "gives a warning unless it is observed: %s",
    (asked) => {
      expect(levelOf("life-not-observed", LINE, asked)).toBe("warning");
      expect(levelOf("life-not-observed", LINE, asked, TO_DEATH)).toBeUndefined();
      expect(levelOf("life-not-observed", LINE, asked, FOLLOWED)).toBeUndefined();
    },
  );

  it("meets an expectation only if it is known", () => {
    const isMet = (...set: string[]) => runText(LINE, [`expect=[${metric} > 20 min]`, ...set]).expectations![0].isMet;
    expect([isMet(), isMet(FOLLOWED)]).toEqual([false, true]);
  });
});

it.each([
  ["faults-recur", "faults=[{ who: node-5, every: 9.5 min, for: 1 s }, { who: node-4, every: 9.5 min, for: 1 s }]"],
  ["brief-uptime", "faults=[{ who: all, every: 3 min, for: 2 min }]"],
  ["lifetime-not-known", "faults=[{ who: node-5, at: 70 s }]"],
])("a followed life has no %s", (code, set) => {
  expect(codesOf(diagnosticsOf(LINE, set))).toContain(code);
  expect(codesOf(diagnosticsOf(LINE, set, "lifetime={ kind: followed, horizon: 1 d }"))).not.toContain(code);
});
