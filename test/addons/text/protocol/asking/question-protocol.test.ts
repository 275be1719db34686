import { describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/resonance/vframe/decode.ts";
import { CentroidClassifier } from "../../../../../src/addons/text/protocol/asking/centroid-classifier.ts";
import { QuestionReassembler, questionFrames } from "../../../../../src/addons/text/protocol/asking/question-frames.ts";
import { KeywordRouter } from "../../../../../src/addons/text/protocol/asking/train-network.ts";
import { run } from "../../../../../src/run/run.ts";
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

describe("asking", () => {
  const protocols = outcomeOf();
  const of = (name: string) => protocols[name]!.metrics;

  it("brings each question to somebody, and an answer back", () => {
    for (const name of Object.keys(protocols)) {
      expect(of(name).transmissions).toBe(of(name).events);
      expect(of(name).deliveries).toBeGreaterThan(0.98 * of(name).transmissions);
      expect(of(name).facts.answered).toBe(of(name).deliveries);
    }
  });

  it("finds the right one of four far more often than chance, and not always", () => {
    for (const name of Object.keys(protocols)) {
      const right = 1 - of(name).missedEvents! / of(name).events!;
      expect(right).toBeGreaterThan(0.5);
      expect(right).toBeLessThan(0.95);
      expect(of(name).falseAlarms).toBe(of(name).missedEvents! - (of(name).transmissions - of(name).deliveries));
    }
  });

  it("costs more the longer a vector is, and the more are asked", () => {
    const bytes = ["gateway", "signs", "all"].map((name) => of(name).bytesOnAir);
    expect(bytes).toEqual(bytes.toSorted((a, b) => a - b));
    expect(of("floats").bytesOnAir).toBeGreaterThan(2 * of("signs").bytesOnAir);
  });

  it("is right more often with a larger model, for the same bytes", () => {
    expect(of("large-gateway").missedEvents).toBeLessThan(of("gateway").missedEvents!);
    expect(of("large-gateway").bytesOnAir / of("gateway").bytesOnAir).toBeCloseTo(1, 2);
  });

  it("may teach nodes to answer by themselves: the more a correction says, the better", () => {
    const learnt = outcomeOf(
      "protocols={ gateway: { kind: asking, who: gateway, weights: 8192 } }",
      ...["labels", "critiques", "model"].map(
        (from) =>
          `protocols.${from}={ kind: asking, who: gateway, weights: 8192, learns: { from: ${from}, answers: 20 } }`,
      ),
    );
    const metrics = (name: string) => learnt[name]!.metrics;
    const missed = ["gateway", "critiques", "labels"].map((name) => metrics(name).missedEvents!);
    expect(missed).toEqual(missed.toSorted((a, b) => a - b));
    expect(missed[2]).toBeGreaterThan(missed[1]!);
    // The halves in which a model travels change hardly an answer.
    expect(Math.abs(metrics("model").missedEvents! - missed[0]!)).toBeLessThan(0.02 * metrics("model").events!);
    expect(metrics("labels").facts["answered-here"]).toBe(metrics("labels").transmissions - 6 * 20);
    expect(metrics("labels").bytesOnAir).toBeLessThan(metrics("critiques").bytesOnAir);
  });

  it("is harder where the answer itself has to be right", () => {
    const alone = "protocols={ signs: { kind: asking, specialists: [node-1, node-2, node-3, node-4] } }";
    const { signs } = outcomeOf("sensor.questions.right=answer", alone);
    expect(signs!.metrics.missedEvents).toBeGreaterThan(of("signs").missedEvents!);
  });

  it.each([
    [["protocols.signs.specialists=[node-1]"], "1 nodes are listed, but 4 distinct nodes"],
    [["protocols.gateway.specialists=[node-1]"], "0 distinct nodes are needed"],
    [["protocols.signs.learns={ from: labels }"], "Nodes learn from the gateway"],
    [["protocols.signs.vector=trit5"], "a trit is -1, 0 or 1"],
    [["protocols.signs.weights=3"], "3 weights are too few"],
    [
      ["sensor={ kind: text, machine: { every: 1 h, fault: { every: 7 d, lasts: 2 h } } }"],
      "Models learn from questions",
    ],
    [["audience=all"], "Questions go through one gateway"],
  ])("refuses %j", (set, sentence) => {
    expect(() => outcomeOf(...set)).toThrow(sentence);
  });
});

describe("a learnt model", () => {
  const examples = [
    { vector: [1, 0, 0, 0], class: 7 },
    { vector: [0, 1, 0, 1], class: 9 },
    { vector: [0, 1, 0, 0], class: 9 },
  ];

  it("takes a vector for one of the class that is most like it", () => {
    const model = new CentroidClassifier(examples, { weights: 8, subsetIndex: 0 });
    expect([model.classify([3, 1, 0, 0]), model.classify([1, 3, 0, 0])]).toEqual([7, 9]);
    expect(model.work).toEqual({ operations: 16, bytes: 32 });
  });

  it("sees a part only where it has little room", () => {
    const [first, second] = [0, 1].map((part) => new CentroidClassifier(examples, { weights: 4, subsetIndex: part }));
    expect([first!.classify([1, 0, 0, 5]), second!.classify([1, 0, 0, 5])]).toEqual([7, 9]);
  });
});

describe("keywords", () => {
  it("speak for the topic that has them more often", () => {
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
  const frames = questionFrames({ stream: 5, id: "12/node-1", query }).map((bytes) => decodeFrame(bytes));

  it("travels in frames, and is put together again", () => {
    const parts = new QuestionReassembler();
    expect(frames.map((frame) => parts.add(frame, 3))).toEqual([
      undefined,
      { from: 3, stream: 5, id: "12/node-1", query },
    ]);
    expect(parts.snapshot()).toEqual([]);
  });

  it("is not mixed with another node's, nor with one that lost its end", () => {
    const parts = new QuestionReassembler();
    const [other] = questionFrames({ stream: 6, id: "13/node-1", query: query.subarray(0, 9) });
    parts.add(frames[0]!, 3);
    expect(parts.add(frames[1]!, 4)!.query).toHaveLength(1024);
    expect(parts.add(decodeFrame(other!), 3)!.query).toEqual(query.subarray(0, 9));
  });
});
