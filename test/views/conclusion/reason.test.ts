/** The reason for an answer, and the notes that could change it. */
import { describe, expect, it } from "vitest";
import { sumOf } from "../../../models/base/sums.ts";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { freeRouteNotes } from "../../../src/views/conclusion/explanation.ts";
import { findReason } from "../../../src/views/conclusion/reason.ts";
import { describeArm, networkServerNotes } from "../../../src/views/versus/footing-text.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";
import { runText } from "../../support/scenarios.ts";
import { axisOf } from "../../support/studies.ts";
import { measuredRows, summaryOf } from "../../support/summary.ts";

const LINE = `
title: A line
duration: 20 min
warmup: 5 min
nodes: { count: 3 }
topology: line
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s } }
battery: cr2032
sensor: { kind: vibration, every: 10 s }
protocols: { mqtt: }
verdict: { by: lifetime, mayMiss: 100 % }
`;
const simulate = (...set: string[]) => runText(LINE, set);
const decide = (result) => concludeStudy(runAsStudy(result));

function reasonOf(result) {
  const decision = decide(result);
  return findReason(decision, { group: decision.groups[0], result });
}

describe("the reason for a lifetime", () => {
  it("is no load if the cell fails when fresh", () => {
    expect(reasonOf(simulate("battery={ kind: cr2032, cutOff: 2.85 V }", "radio.txPower=8 dBm")).drain).toBeUndefined();
  });

  it("is the ledger of the leader, wherever the scenario lists it", () => {
    const result = simulate("protocols={ awake: { kind: mqtt, radio: { listening: always-on } }, mqtt: {} }");
    expect(reasonOf(result).drain.drainJ).toEqual(result.protocols.mqtt.firstBattery.drainJ);
  });

  it("is the ledger of the node whose current is quoted", () => {
    const result = simulate();
    const { isRelay, isAtShelfLife, drainJ, load, share } = reasonOf(result).drain;
    const { selfDischarge, ...ledger } = drainJ;
    expect([isRelay, isAtShelfLife]).toEqual([true, false]);
    const [supplyV, measuredS] = [3, 900];
    const currentA = sumOf(Object.values(ledger)) / supplyV / measuredS;
    expect(currentA / result.protocols.mqtt.metrics.meanCurrentA).toBeCloseTo(1, 6);
    expect(drainJ[load]).toBe(Math.max(...Object.values(drainJ)));
    expect(share).toBeCloseTo(drainJ[load] / sumOf(Object.values(drainJ)), 9);
  });

  const smallLeaf = "nodes.groups=[{ who: [node-3], battery: { capacity: 1 mAh } }]";
  it.each([
    [[smallLeaf], { node: "node-3", isRelay: false }],
    [[smallLeaf, "lifetime=followed", "battery={ capacity: 0.2 mAh }"], { isRelay: true }],
    [["nodes.mains=relays", "radio={ kind: ieee802154, leaves: sleepy-leaf }"], { node: "node-3", isRelay: false }],
    [["nodes.count=1"], { node: "node-1", isRelay: false }],
    [["battery={ capacity: 100 Ah }"], { isAtShelfLife: true, isRelay: true }],
    [["battery={ capacity: 3 Ah, solar: { panel: 5 W, latitude: 0, clearness: 50 % } }"], { isAtShelfLife: true }],
    [["battery={ capacity: 100 Ah, selfDischarge: 50 % }"], { isAtShelfLife: false, load: "selfDischarge" }],
  ])("follows the site: %j", (set, death) => {
    expect(reasonOf(simulate(...set)).drain).toMatchObject(death);
  });

  it.each(["energy", "median lifetime"])("is the whole network's ledger if the objective is the %s", (by) => {
    const result = simulate("nodes.groups=[{ who: [node-3], draws: [0.15 mA] }]", `verdict.by=${by}`);
    const { node, load, share } = reasonOf(result).drain;
    const { energyByStateJ, energyJ } = result.protocols.mqtt.metrics;
    expect(node).toBeUndefined();
    expect(share).toBeCloseTo(energyByStateJ[load] / energyJ, 6);
  });

  it("describes the leader, wherever the scenario lists it", () => {
    const result = simulate("protocols={ awake: { kind: mqtt, radio: { listening: always-on } }, mqtt: {} }");
    expect(reasonOf(result).drain.drainJ).toEqual(result.protocols.mqtt.firstBattery.drainJ);
  });

  it("is not known for an older result", () => {
    const result = simulate();
    for (const firstBattery of [undefined, { node: "node-1", among: "relays" }])
      expect(runAnswer({ ...result, protocols: { mqtt: { ...result.protocols.mqtt, firstBattery } } }).reason).toEqual(
        [],
      );
  });

  it("gives way to the missed limit if no protocol is eligible", () => {
    const result = simulate("verdict.require=[pdr >= 1 %, p90 latency <= 1 ms]");
    expect(reasonOf(result)).toEqual({ limits: [expect.objectContaining({ metric: "latencyS.p90" })] });
  });
});

it("a limit binds only if it bars a protocol that would win", () => {
  const bindingWith = (bytesOnAir: number) => {
    const arms = [
      { protocol: "mqtt", energyJ: 1, world: () => ({ bytesOnAir: 100, nrmse: 0.01 }) },
      { protocol: "resonance", energyJ: 1, world: () => ({ bytesOnAir, nrmse: 0.5 }) },
    ];
    const verdict = { by: "min bytesOnAir", require: ["pdr >= 50 %", "nrmse <= 0.1"] };
    return findReason(concludeStudy({ ...studyOf(arms, 3), verdict }), undefined).limits?.map(({ metric }) => metric);
  };
  expect([50, 200].map(bindingWith)).toEqual([["nrmse"], undefined]);
});

it("all limits that fail beside a boundary are its reason, and not only the largest miss", () => {
  const bindingWith = (deliveryRatio: number) => {
    const arms = [
      { nrmse: 0.01, deliveryRatio: 1 },
      { nrmse: 0.5, deliveryRatio },
    ].map((own, i) => ({
      protocol: "mqtt",
      circumstances: { "nodes.count": i + 1 },
      energyJ: 1,
      world: () => ({ ...own, settledDeliveryRatio: own.deliveryRatio }),
    }));
    const verdict = { by: "min bytesOnAir", require: ["pdr >= 50 %", "nrmse <= 0.1"] };
    const study = { ...studyOf(arms, 3), axes: [axisOf("nodes.count", [1, 2], false)], verdict };
    return findReason(concludeStudy(study), undefined).limits.map(({ metric }) => metric);
  };
  expect([1, 0.4].map(bindingWith)).toEqual([["nrmse"], ["deliveryRatio", "nrmse"]]);
});

it.each([
  ["light", false],
  ["off", true],
])("with Wi-Fi's sleep: %s, the reason blames listening: %s", (sleep, isBlamed) => {
  const result = simulate(`radio={ kind: wifi, sleep: ${sleep} }`, "nodes={ count: 1 }", "battery=li-ion-18650");
  expect(reasonOf(result).drain.load).toBe("idleListening");
  expect(runAnswer(result).reason[0].includes("listening")).toBe(isBlamed);
});

it("a protocol that fails by its PDR also has its missed alarms marked", () => {
  const result = simulate("protocols={ mqtt: , coap: }", "verdict={ by: lifetime }");
  const { mqtt, coap } = result.protocols;
  const alarms = { events: 20, trueEvents: 20, settledEvents: 20, missedEvents: 10, settledMissedEvents: 10 };
  Object.assign(mqtt.metrics, alarms);
  Object.assign(coap.metrics, alarms, { deliveryRatio: 0.6, settledDeliveryRatio: 0.6 });
  const marked = measuredRows(summaryOf(runAnswer(result))).map(({ cells }) =>
    cells.flatMap((cell) => (cell?.mark === "†" ? cell.value : [])),
  );
  expect(marked).toEqual([[50], [60, 50]]);
});

describe("the notes of a summary", () => {
  it("mention free routes only against a flood", () => {
    const notesWith = (route: string, ...set: string[]) => {
      const result = simulate(`protocols.send-all={ route: ${route} }`, ...set);
      return freeRouteNotes(runAsStudy(result), result).length;
    };
    expect([notesWith("flood"), notesWith("tree"), notesWith("flood", "routing=rpl")]).toEqual([1, 0, 0]);
  });

  it.each([
    ["mqtt", "lora", 1, false],
    ["mqtt-sn", "lora", 0, false],
    ["mqtt", "ieee802154", 0, true],
  ])("tell what %s sends on %s", (kind, radio, notes, usesIp) => {
    const board = radio === "lora" ? "rak4631" : "nrf52840";
    const set = [`radio={ kind: ${radio} }`, `nodes={ count: 1, board: ${board} }`, "battery=2-aa-alkaline"];
    const study = runAsStudy(simulate(...set, `protocols={ ${kind}: }`));
    expect(networkServerNotes(study)).toHaveLength(notes);
    expect(/TCP|UDP/.test(describeArm(study, study.arms[0]))).toBe(usesIp);
  });

  it("give the projected time and the error of real nodes, and leave nodes.draws to the details on bare boards", () => {
    const [bare, loaded] = [[], ["nodes.draws=[sht4x]"]].map((set) => runAnswer(simulate(...set)));
    expect(bare.basis).toMatch(/projected from \d.* 1 to 2\.9 times/u);
    expect([bare.basis, bare.validation, loaded.validation].map((text) => text.includes("nodes.draws"))).toEqual([
      false,
      true,
      false,
    ]);
  });
});

it("a summary distinguishes filters from periodic reports", () => {
  const summary = summaryOf(runAnswer(simulate("protocols.mqtt-sn={ delta: 5 Hz }", "protocols.send-all={}")));
  const filters = Object.fromEntries(measuredRows(summary).map(({ id, keys }) => [id, keys.at(-1)]));
  expect(filters).toEqual({ mqtt: "none", "mqtt-sn": "5 Hz", "send-all": "none" });
});
