/**
 * Nodes send help-desk questions, which small classifiers answer: on the gateway, or on four specialist nodes, one per topic. `who` selects
 * how the specialist is found: by the question's vector (the default, sent as signs or as floats), by keywords, or by a vote of all.
 * Each question is an event; a wrong answer counts as a missed event and as a false alarm.
 */
import { describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { CentroidClassifier } from "../../../../../src/addons/text/protocol/asking/centroid-classifier.ts";
import { QuestionReassembler, questionFrames } from "../../../../../src/addons/text/protocol/asking/question-frames.ts";
import { KeywordRouter } from "../../../../../src/addons/text/protocol/asking/train-network.ts";
import { run } from "../../../../../src/run/run.ts";
import { thrownBy } from "../../../../input/support.ts";
import { scenarioOf } from "../../../../support/scenarios.ts";

const TEXT = `title: questions
duration: 2 d
nodes: { count: 6 }
topology: { kind: line, link: { kind: lossy, bitRate: 250 kbit/s, loss: 0 % } }
sensor: { kind: text, questions: { every: 30 min } }
encoder: { kind: letter-grams, form: steps }
audience: { who: sink, grace: 60 s }
protocols:
  signs: { kind: asking, specialists: [node-1, node-2, node-3, node-4] }
  floats: { kind: asking, specialists: [node-1, node-2, node-3, node-4], vector: float32 }
  keywords: { kind: asking, who: keywords, specialists: [node-1, node-2, node-3, node-4] }
  all: { kind: asking, who: all, specialists: [node-1, node-2, node-3, node-4] }
  gateway: { kind: asking, who: gateway }
  large-gateway: { kind: asking, who: gateway, weights: 8192 }
`;
const outcomeOf = (...set: string[]) => run(scenarioOf(TEXT, set), () => "").result.protocols;

describe("the question protocol (asking)", () => {
  const protocols = outcomeOf();
  const metricsOf = (name: string) => protocols[name]!.metrics;

  it("delivers each question and returns an answer", () => {
    for (const name of Object.keys(protocols)) {
      expect(metricsOf(name).transmissions).toBe(metricsOf(name).events);
      expect(metricsOf(name).deliveries).toBeGreaterThan(0.98 * metricsOf(name).transmissions);
      expect(metricsOf(name).facts.answered).toBe(metricsOf(name).deliveries);
    }
  });

  it("routes to the right one of four topics in 50 to 95 % of cases", () => {
    for (const name of Object.keys(protocols)) {
      const right = 1 - metricsOf(name).missedEvents! / metricsOf(name).events!;
      expect(right).toBeGreaterThan(0.5);
      expect(right).toBeLessThan(0.95);
      expect(metricsOf(name).falseAlarms).toBe(
        metricsOf(name).missedEvents! - (metricsOf(name).transmissions - metricsOf(name).deliveries),
      );
    }
  });

  it("sends more bytes with longer vectors and with more recipients", () => {
    const bytes = ["gateway", "signs", "all"].map((name) => metricsOf(name).bytesOnAir);
    expect(bytes).toEqual(bytes.toSorted((a, b) => a - b));
    expect(metricsOf("floats").bytesOnAir).toBeGreaterThan(2 * metricsOf("signs").bytesOnAir);
  });

  it("is more accurate with a larger model, for the same bytes", () => {
    expect(metricsOf("large-gateway").missedEvents).toBeLessThan(metricsOf("gateway").missedEvents!);
    expect(metricsOf("large-gateway").bytesOnAir / metricsOf("gateway").bytesOnAir).toBeCloseTo(1, 2);
  });

  it("can train nodes to answer locally, and critiques train them better than labels", () => {
    const largeGateway = "kind: asking, who: gateway, weights: 8192";
    const answersToLearn = 20;
    // Nodes learn from the gateway's labels, from critiques (a label and the offset from its centroid), or by receiving its model.
    const learners = ["labels", "critiques", "model"].map(
      (from) => `protocols.${from}={ ${largeGateway}, learns: { from: ${from}, answers: ${answersToLearn} } }`,
    );
    const results = outcomeOf(`protocols={ gateway: { ${largeGateway} } }`, ...learners);
    const [gateway, labels, critiques, model] = ["gateway", "labels", "critiques", "model"].map(
      (name) => results[name]!.metrics,
    );
    expect(gateway.missedEvents).toBeLessThanOrEqual(critiques.missedEvents!);
    expect(critiques.missedEvents).toBeLessThan(labels.missedEvents!);
    // Sending the model as float16 changes hardly any answer.
    expect(Math.abs(model.missedEvents! - gateway.missedEvents!)).toBeLessThan(0.02 * model.events!);
    const nodes = 6;
    expect(labels.facts["answered-here"]).toBe(labels.transmissions - nodes * answersToLearn);
    expect(labels.bytesOnAir).toBeLessThan(critiques.bytesOnAir);
  });

  it("misses more if the exact answer is required", () => {
    const alone = "protocols={ signs: { kind: asking, specialists: [node-1, node-2, node-3, node-4] } }";
    const { signs } = outcomeOf("sensor.questions.right=answer", alone);
    expect(signs!.metrics.missedEvents).toBeGreaterThan(metricsOf("signs").missedEvents!);
  });

  it.each([
    ["protocols.signs.specialists=[node-1]", /\.specialists\b.*\b1 node.* 4 /],
    ["protocols.gateway.specialists=[node-1]", /\.specialists\b.*\b1 node.* 0 /],
    ["protocols.signs.learns={ from: labels }", /signs\.learns.*who: gateway/s],
    ["sensor={ kind: text, machine: { every: 1 h, fault: { every: 7 d, lasts: 2 h } } }", /sensor: .*questions:/],
    ["audience=all", /audience: sink.*gateways: 1/],
  ])("rejects %j", (change, facts) => {
    const { message, hint } = thrownBy(() => outcomeOf(change));
    expect(`${message}. ${hint}`).toMatch(facts);
  });

  it("rejects a ternary format for non-ternary vectors, and too few weights", () => {
    expect(() => outcomeOf("protocols.signs.vector=trit5")).toThrow(/trit.*-1, 0 or 1/);
    expect(() => outcomeOf("protocols.signs.weights=3")).toThrow(/3 weights.*too few/);
  });
});

describe("the centroid classifier", () => {
  const examples = [
    { vector: [1, 0, 0, 0], class: 7 },
    { vector: [0, 1, 0, 1], class: 9 },
    { vector: [0, 1, 0, 0], class: 9 },
  ];

  it("assigns a vector to the class with the nearest centroid", () => {
    const model = new CentroidClassifier(examples, { weights: 8, subsetIndex: 0 });
    expect([model.classify([3, 1, 0, 0]), model.classify([1, 3, 0, 0])]).toEqual([7, 9]);
    expect(model.work).toEqual({ operations: 16, bytes: 32 });
  });

  it("uses a subset of the dimensions if it has too few weights", () => {
    const [first, second] = [0, 1].map((part) => new CentroidClassifier(examples, { weights: 4, subsetIndex: part }));
    expect([first!.classify([1, 0, 0, 5]), second!.classify([1, 0, 0, 5])]).toEqual([7, 9]);
  });
});

describe("the keyword router", () => {
  it("chooses the topic in which the words are most frequent", () => {
    const keywords = new KeywordRouter([
      { text: "The door is stuck", topic: 0 },
      { text: "The lamp is dark", topic: 1 },
      { text: "The lamp above the door", topic: 1 },
    ]);
    expect(["lamp!", "DOOR stuck", "above"].map((text) => keywords.classify(text))).toEqual([1, 0, 1]);
  });
});

describe("a long question", () => {
  const query = Uint8Array.from({ length: 2048 }, (_, i) => i % 251);
  /** Two fragments of 1024 bytes. */
  const frames = questionFrames({ stream: 5, id: "12/node-1", query }).map((bytes) => decodeFrame(bytes));
  const [SENDER, OTHER_SENDER] = [3, 4];

  it("is fragmented and reassembled", () => {
    const reassembler = new QuestionReassembler();
    const results = frames.map((frame) => reassembler.add(frame, SENDER));
    expect(results).toEqual([undefined, { from: SENDER, stream: 5, id: "12/node-1", query }]);
    expect(reassembler.snapshot()).toEqual([]);
  });

  it("is not merged with another node's fragments, or with an incomplete earlier question", () => {
    const reassembler = new QuestionReassembler();
    const [nextQuestion] = questionFrames({ stream: 6, id: "13/node-1", query: query.subarray(0, 9) });
    reassembler.add(frames[0]!, SENDER);
    expect(reassembler.add(frames[1]!, OTHER_SENDER)!.query).toHaveLength(1024);
    expect(reassembler.add(decodeFrame(nextQuestion!), SENDER)!.query).toEqual(query.subarray(0, 9));
  });
});
