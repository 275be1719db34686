/** Whether texts are understood. Node b's table gives the vectors to other texts than the gateway's. All texts are model-written. */
import { expect, it } from "vitest";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SCENARIO = `nodes: { count: 2, bootSpread: 0 s, clockDrift: 0 ppm, samplingPhase: aligned }
topology: complete
sensor: { kind: text, file: log.csv, node: node, event: level }
encoder:
  - { kind: table, file: a.csv, operations: 1000 }
  - { kind: table, file: b.csv, operations: 1000 }
audience: { who: sink, grace: 10 s }
protocols: { mqtt: {}, resonance: { threshold: 0.35 } }
`;

/** @param axes those of b's vectors; by default, the two alarms are swapped. The gateway has no text on axis 3. */
function simulate({ alarms = ["Fire", "Filter clogged"], level = "error", axes = [0, 2, 1], set = [] as string[] }) {
  const texts = ["Idle", ...alarms];
  const table = (own: number[]) => [
    "text,e0,e1,e2,e3",
    ...texts.map((text, i) => `${text},${[0, 1, 2, 3].map((axis) => +(axis === own[i]))}`),
  ];
  const rows = [0, 1, 0, 2, 0, 2].flatMap((text, minute) =>
    ["a", "b"].map((node) => `2026-01-01T00:0${minute}:00Z,${node},${texts[text]},${text ? level : "info"}`),
  );
  const files = { "a.csv": table([0, 1, 2]), "b.csv": table(axes), "log.csv": ["timestamp,node,text,level", ...rows] };
  const { result } = run(scenarioOf(SCENARIO, set), (name) => files[name].join("\n"));
  const diagnostic = result.diagnostics!.find(({ code }) => code === "misread-texts");
  return { result, metrics: result.protocols.resonance.metrics, diagnostic };
}

const columnsOf = ({ result }) =>
  runAnswer(result)
    .tables.find(({ isSummary }) => isSummary)!
    .columns.map(({ id }) => id);

it.each(["error", "FATAL"])("takes a misread alarm of the severity %s for no detection", (level) => {
  const { result, metrics, diagnostic } = simulate({ level });
  expect(metrics).toMatchObject({ understoodShare: 0.75, siteTexts: 3, events: 6, missedEvents: 3, falseAlarms: 3 });
  expect(result.protocols.mqtt.metrics).toMatchObject({ understoodShare: 1, missedEvents: 0 });
  expect(diagnostic).toMatchObject({ level: "warning", protocol: "resonance", values: { misread: 3, delivered: 12 } });
});

it.each([{ level: "INC-1" }, { alarms: ["Heat at 91.5", "HEAT at 92!"] }])(
  "still detects an alarm that keeps its topic or its words: %j",
  (site) => {
    const { metrics, diagnostic } = simulate(site);
    expect(metrics).toMatchObject({ understoodShare: 0.75, missedEvents: 0, falseAlarms: 0 });
    expect(diagnostic!.level).toBe("note");
  },
);

it("tells error codes apart", () => {
  expect(simulate({ alarms: ["Error E218", "Error E219"] }).metrics.missedEvents).toBe(3);
});

it("counts a vector that matches no text as misread", () => {
  const { metrics, diagnostic } = simulate({ axes: [0, 3, 2] });
  expect(metrics).toMatchObject({ understoodShare: 11 / 12, missedEvents: 1, falseAlarms: 0 });
  expect(diagnostic!.values).toMatchObject({ sent: ["Fire"], readAs: [""] });
});

it("leaves out the warm-up", () => {
  const { diagnostic } = simulate({ set: ["duration=6 min", "warmup=90 s"] });
  expect(diagnostic!.values).toMatchObject({ misread: 2, delivered: 8 });
});

it("counts the heartbeats that repeat a text of the warm-up", () => {
  const { diagnostic } = simulate({ set: ["reporting.silence=20 s", "duration=350 s", "warmup=310 s"] });
  expect(diagnostic!.values).toMatchObject({ misread: 2, delivered: 4 });
});

it("gives the worst encoder's share, which senders with the receiver's encoder do not raise", () => {
  const [mixed, single] = [simulate({}), simulate({ set: ["encoder=letter-grams"] })];
  expect(mixed.metrics).toMatchObject({ understoodShare: 0.75, worstUnderstoodShare: 0.5 });
  expect(mixed.diagnostic!.values.worstEncoder).toBe(2);
  expect(single.metrics.worstUnderstoodShare).toBeNull();
  expect([mixed, single].map((one) => columnsOf(one).includes("worstUnderstoodShare"))).toEqual([true, false]);
});

it("finds no misreading in protocols that send the text, even from a stuck sensor", () => {
  const protocols = [
    "mqtt: { payload: code }",
    "mqtt-deadband: { delta: 0, numbers: false }",
    "mqtt-sn: { delta: 0 }",
    "coap: {}",
    "resonance: { payload: text }",
  ];
  const fault = "faults=[{ kind: sensor-stuck, at: 90 s, who: [a] }]";
  const { result } = simulate({ set: [`protocols={ ${protocols.join(", ")} }`, fault, "reporting.silence=20 s"] });
  expect(Object.values(result.protocols).map(({ metrics }) => metrics.understoodShare)).toEqual([1, 1, 1, 1, 1]);
});

it("lists the confusions, and states the share in each sentence of the comparison", () => {
  const { sections, versus } = runAnswer(simulate({}).result);
  expect(sections.find(({ id }) => id === "misread")!.lines.map((line) => line.match(/(?<=“).*?(?=”)/gu))).toEqual([
    ["Filter clogged", "Fire"],
    ["Fire", "Filter clogged"],
  ]);
  expect(versus!.lines.map((line) => line.includes("25 %"))).toEqual([true, true]);
});

it("has a column where encoders differ, even if they agree, and none for one encoder", () => {
  const agreeing = simulate({ axes: [0, 1, 2] });
  expect(agreeing.diagnostic).toBeUndefined();
  expect(columnsOf(agreeing)).toContain("understoodShare");
  expect(columnsOf(simulate({ set: ["encoder=letter-grams"] }))).not.toContain("understoodShare");
});

it.each([
  [["1 kB", "3 MB"], ["2 (b.csv)"]],
  [
    ["3 MB", "3 MB"],
    ["1 (a.csv)", "2 (b.csv)"],
  ],
])("names the encoders that a warning concerns, with sizes of %j", (sizes, encoders) => {
  const list = sizes.map((size, i) => `{ kind: table, file: ${"ab"[i]}.csv, operations: 6000000, size: ${size} }`);
  const { diagnostics } = simulate({ set: [`encoder=[${list}]`] }).result;
  expect(diagnostics!.filter(({ code }) => code === "weights-reloaded")).toMatchObject([{ values: { encoders } }]);
});
