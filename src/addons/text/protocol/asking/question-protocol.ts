/** The `asking` protocol definition: nodes send free-text questions, which the gateway answers or routes to specialists. */

import { formatCountOf } from "../../../../../models/base/number-format.ts";
import { choice, describe, integer, quantity, type Values } from "../../../../../models/base/parameters.ts";
import { sumBy } from "../../../../../models/base/sums.ts";
import type { TrainingExample } from "../../../../../models/base/text-table.ts";
import type { Address, Host, PlainData, Protocol, ProtocolNode, SampleBlock } from "../../../../../sim/host.ts";
import { BaseNode } from "../../../../../sim/protocol/framework/base-node.ts";
import { type Facts, FORWARDING_COUNTERS } from "../../../../../sim/protocol/framework/counters.ts";
import {
  defineProtocol,
  type ProtocolContext,
  ProtocolSettingError,
} from "../../../../../sim/protocol/framework/protocol-model.ts";
import { TimestampGenerator } from "../../../../../sim/protocol/framework/timestamp-generator.ts";
import { messageIdentity } from "../../../../../sim/protocol/gossip/relay.ts";
import { vFrameName } from "../../../../../sim/protocol/resonance/v-frames/frame-name.ts";
import { sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { VectorError } from "../../../../../sim/protocol/resonance/vector/packing.ts";
import { PACKING_NAMES, packings } from "../../../../../sim/protocol/resonance/vector/packings.ts";
import { requireEncoder } from "../../../../../sim/protocol/semantic-filter/settings.ts";
import { type LearnerState, type LearningSettings, OnlineLearner } from "./online-learner.ts";
import { encodeDatagram, questionFrames, type ReceivedQuestion, readAnswer, readDatagram } from "./question-frames.ts";
import { answeringWork, type QuestionNetwork, QuestionQueue } from "./question-network.ts";
import { QuestionNode, type QuestionNodeState } from "./question-node.ts";
import { RouterNode, type RouterState } from "./router-node.ts";
import { NO_WORK, type TrainingSetup, trainNetwork } from "./train-network.ts";

// A node that asks the gateway until it is trained, and then answers its own questions.

const ANSWER_WORK = 2;
/** Sender address of locally answered questions. */
const LOCAL_ADDRESS = -1;

type LearningState = {
  readonly asking: QuestionNodeState;
  readonly learner: LearnerState;
  readonly lastStampMs: number;
  readonly asked: Uint8Array;
  readonly waiting: readonly ReceivedQuestion[];
};

class LearningNode extends BaseNode {
  readonly #host: Host;
  readonly #network: QuestionNetwork;
  readonly #client: QuestionNode;
  readonly #learner: OnlineLearner;
  readonly #timestamps: TimestampGenerator;
  readonly #queue: QuestionQueue;
  /** The last query sent to the gateway. */
  #lastQuery: Uint8Array;

  constructor(host: Host, network: QuestionNetwork, learning: LearningSettings, state?: LearningState) {
    super();
    this.#host = host;
    this.#network = network;
    this.#client = new QuestionNode(host, network, state?.asking);
    this.#learner = new OnlineLearner(learning, state?.learner);
    this.#timestamps = new TimestampGenerator(host, state?.lastStampMs);
    this.#queue = new QuestionQueue(host, answeringWork(network), ANSWER_WORK, state?.waiting);
    this.#lastQuery = state?.asked ?? new Uint8Array();
  }

  override start(): void {
    this.#client.start();
    this.#queue.start();
  }

  /** Every sample is a question. */
  override scanSamples(_block: SampleBlock, from: number): number {
    return from;
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    const query = this.#network.queryOf(block.values[index]);
    if (!this.#learner.isReady) {
      this.#lastQuery = query;
      this.#client.onSample(block, index, takenAtUs);
      return;
    }
    const timestampMs = this.#timestamps.next(takenAtUs);
    this.#host.published(block.firstOrdinal + index, timestampMs);
    this.#queue.add({ from: LOCAL_ADDRESS, stream: 0, id: messageIdentity(this.#host.name, timestampMs), query });
  }

  onDatagram(datagram: Uint8Array, from: Address): void {
    const decoded = readDatagram(datagram);
    const vector = this.#network.vectorOf(this.#lastQuery);
    if (vector !== undefined && decoded?.message.kind === "critique") {
      this.#learner.onCritique(vector, decoded.message);
      return;
    }
    if (vector !== undefined && decoded?.message.kind === "think")
      this.#learner.onAnswer(vector, readAnswer(decoded.frame));
    this.#client.onDatagram(datagram, from);
  }

  override onTimer(): void {
    this.#client.onTimer();
  }

  /** Reports the answer to the gateway, without the question. */
  override onWorkDone(): void {
    const question = this.#queue.next();
    const vector = question && this.#network.vectorOf(question.query);
    if (vector === undefined) return;
    this.#host.note("answered-here");
    this.#host.sendDatagram?.(encodeDatagram(sync({ answer: this.#learner.classify(vector), about: question!.id })));
  }

  snapshot(): LearningState & PlainData {
    return {
      asking: this.#client.snapshot(),
      learner: this.#learner.snapshot(),
      lastStampMs: this.#timestamps.lastMs,
      asked: this.#lastQuery,
      waiting: this.#queue.snapshot(),
    };
  }
}

const parameters = describe({
  who: choice(["most-alike", "keywords", "all", "gateway"], {
    default: "most-alike",
    doc: "Which model answers a question: the specialist whose training examples are nearest to its vector; the best keyword match (text is sent instead of vectors); a sequential majority vote of all specialists, each trained on all topics; or one gateway model trained on all topics.",
    source:
      "ryssroad/resonant.layer-chan.tun: an ensemble of specialists behind a semantic router; the baselines are our own",
  }),
  specialists: {
    type: "list",
    of: { type: "text", names: "node", doc: "The name of a node." },
    optional: true,
    doc: "Specialist nodes, one per topic, in topic order. Omit with `gateway`.",
  },
  vector: choice(PACKING_NAMES, {
    tuning: { values: ["binary", "i8", "f16"], when: { who: ["most-alike", "all", "gateway"] } },
    doc: "How a question's vector is packed. The encoder's form must fit: `steps` and `float` go with binary, i8, f16 and float32.",
    default: "binary",
    source: "own choice: the shortest",
  }),
  weights: integer({
    minimum: 1,
    default: 2048,
    doc: "Weights per model: one per answer class and vector component. With fewer, it uses a subset of components. With `most-alike`, the gateway's topic classifier is additional and uses all components.",
    source: "own choice: 512 components for each of a specialist's four answers",
  }),
  learns: {
    type: "one-of",
    doc: "Whether nodes learn from the gateway's answers until they answer by themselves, with `who: gateway`.",
    options: [
      choice(["off"], { doc: "Nodes always query the gateway." }),
      {
        type: "group",
        doc: "Online learning.",
        members: {
          from: choice(["labels", "critiques", "model"], {
            doc: "Training signal: answer labels only; labels plus each question's offset from its class centroid, which reveals that centroid; or the gateway's whole model, one centroid per answer.",
          }),
          answers: integer({
            minimum: 1,
            default: 30,
            doc: "Answers needed to finish training. A whole model needs one per answer class.",
            source: "own choice: about two per answer class",
          }),
        },
      },
    ],
    default: "off",
    source: "own choice; critiques: ryssroad/resonant.layer-chan.tun, continual learning by Critique frames",
  },
  answer: quantity("size", {
    minimum: 2,
    maximum: 1024,
    default: "100 B",
    doc: "Answer size.",
    source: "own choice: a sentence or two",
  }),
});

type Settings = Values<typeof parameters>;

function resolveTrainingSetup(settings: Settings, context: ProtocolContext): TrainingSetup {
  const { texts, audience, gateways } = context;
  if (audience !== "sink" || gateways !== 1)
    throw new ProtocolSettingError(
      "Questions go through one gateway, which is the sink.",
      [],
      "write audience: sink, and nodes: { gateways: 1 }",
    );
  if (texts?.lessons === undefined)
    throw new ProtocolSettingError(
      "Models learn from questions with known answers, but this sensor provides none.",
      [],
      "write sensor: { kind: text, questions: { every: 10 min } }",
    );
  const encoder = requireEncoder("Asking", context);
  const { lessons } = texts;
  const { who, weights, vector, answer } = settings;
  return {
    ...{ who, weights, encoder, texts, trainingSet: lessons, answerBytes: answer },
    packing: packings[vector],
    specialists: requireSpecialists(settings, lessons),
    learning: resolveLearning(settings, lessons),
  };
}

function requireSpecialists(settings: Settings, lessons: readonly TrainingExample[]): readonly string[] {
  const { who, specialists = [] } = settings;
  const topics = new Set(lessons.map(({ topic }) => topic)).size;
  const required = who === "gateway" ? 0 : topics;
  if (new Set(specialists).size === required && specialists.length === required) return specialists;
  throw new ProtocolSettingError(
    `${specialists.length} nodes are listed, but ${required} distinct nodes are needed.`,
    ["specialists"],
    required === 0
      ? "leave them out: the gateway answers"
      : `name a node for each of the ${topics} topics, such as [${Array.from({ length: topics }, (_, i) => `node-${i + 1}`).join(", ")}]`,
  );
}

/** @throws ProtocolSettingError if nodes learn but the gateway does not answer */
function resolveLearning(settings: Settings, lessons: readonly TrainingExample[]): LearningSettings | undefined {
  const { who, learns, weights } = settings;
  if (learns === "off") return undefined;
  if (who !== "gateway")
    throw new ProtocolSettingError(
      "Nodes learn from the gateway, but other nodes answer here.",
      ["learns"],
      "write who: gateway",
    );
  const classes = new Set(lessons.map(({ answer }) => answer)).size;
  return { from: learns.from, answers: learns.from === "model" ? classes : learns.answers, weights };
}

/** @throws ProtocolSettingError also if the packing cannot carry the encoder's output */
function buildCheckedNetwork(settings: Settings, context: ProtocolContext): QuestionNetwork {
  const setup = resolveTrainingSetup(settings, context);
  try {
    return trainNetwork(setup);
  } catch (error) {
    if (error instanceof VectorError)
      throw new ProtocolSettingError(error.message, ["vector"], "write encoder: { form: steps }, or vector: binary");
    if (error instanceof RangeError) throw new ProtocolSettingError(error.message, ["weights"], "increase weights");
    throw error;
  }
}

function build(settings: Settings, context: ProtocolContext): Protocol {
  const network = buildCheckedNetwork(settings, context);
  const learning = resolveLearning(settings, context.texts?.lessons ?? []);
  const make = (host: Host, state?: PlainData): ProtocolNode => {
    if (host.isGateway) return new RouterNode(host, network, state as unknown as RouterState);
    return learning === undefined
      ? new QuestionNode(host, network, state as unknown as QuestionNodeState)
      : new LearningNode(host, network, learning, state as unknown as LearningState);
  };
  return {
    sampleWork: settings.who === "keywords" ? NO_WORK : requireEncoder("Asking", context).work,
    needs: { routes: true },
    usesDatagrams: true,
    frameName: vFrameName,
    create: make,
    restore: make,
    // Keep all state: specialists do not re-announce after a gateway restart.
    storedOf: (state) => state,
  };
}

function notes(settings: Settings, context: ProtocolContext): string[] {
  const network = buildCheckedNetwork(settings, context);
  const datagrams = questionFrames({ stream: 0, id: `${context.epochMs}/node-10`, query: network.queryOf(0) });
  const bytes = sumBy(datagrams, ({ length }) => length);
  const frames = datagrams.map(({ length }) => context.datagramFrames?.(length) ?? 1).reduce((a, b) => a + b);
  return [
    `A question of ${network.queryOf(0).length} bytes is sent in V-Frames of ${bytes} and takes ${formatCountOf(frames, "frame")} per hop.`,
    "An answer counts once it reaches the gateway, which forwards it to the asking node.",
  ];
}

const { duplicate, malformed } = FORWARDING_COUNTERS;
const QUESTION_COUNTERS = {
  duplicate,
  malformed,
  answered: "an answer reached the asking node",
  "answered-here": "a node answered its own question, since it had learnt enough",
  "no-specialist": "no node that could answer was known yet",
} as const satisfies Facts;

export const asking = defineProtocol({
  summary: "Nodes send questions in free text, and the gateway routes each to a specialist.",
  source: "ryssroad/resonant.layer-chan.tun: Ask and Think frames, and specialists behind a semantic router",
  parameters,
  profile: { events: "questions", dissector: "resonance" },
  route: () => "tree",
  usage: () => ({ encodes: true }),
  build,
  notes,
  heartbeats: () => [{ everyUs: "sample", carriedBy: "messages" }],
  carriesTexts: true,
  facts: QUESTION_COUNTERS,
});
