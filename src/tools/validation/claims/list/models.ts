/** Claims about models that work together. */

import { type Capabilities, negotiate } from "../../../../../sim/protocol/resonance/handshake/capabilities.ts";
import { spaceHash32 } from "../../../../../sim/protocol/resonance/v-frames/space-hash.ts";
import type { Metrics } from "../../../../run/result/result.ts";
import type { Chapter, Claim } from "../claim.ts";
import { arithmetic, type Setting, simulation } from "../trials.ts";
import { SOURCES } from "./published-sources.ts";
import { anyoneRunsAPart } from "./split-models.ts";
import { namedPercent } from "./two-encoders.ts";

const SPECIALISTS = "specialists: { kind: asking, specialists: [node-1, node-5, node-16, node-20] }";

/** Natural-language questions as sentence vectors. @param right what must be correct: the responding specialist, or the answer too */
const asking = (right: "topic" | "answer", protocols: string): Setting => ({
  file: "studies/router.yaml",
  set: [
    "nodes.placement.spacing=25 m",
    "encoder.kind=use-lite",
    `sensor={ kind: text, questions: { every: 15 min, right: ${right} } }`,
    `protocols={ ${protocols} }`,
  ],
});
const ROUTER = asking("topic", SPECIALISTS);
const RIVALS = asking(
  "answer",
  `${SPECIALISTS}, as-large: { kind: asking, who: gateway }, four-times: { kind: asking, who: gateway, weights: 8192 }`,
);

/** The shipped study, which uses letter n-gram vectors, and its variant with sentence vectors. */
const BY_LETTERS: Setting = { file: "studies/critique.yaml" };
const BY_SENTENCES: Setting = { ...BY_LETTERS, set: ["encoder.kind=use-lite"] };
const LEARNING = [
  ["vectors tell letters", BY_LETTERS],
  ["vectors tell sentences", BY_SENTENCES],
] as const;

const rightPercent = ({ missedEvents, trueEvents }: Metrics): number => 100 * (1 - missedEvents! / trueEvents!);

/** A node of the published handshake's example. @param arch identifies its embedding space */
function nodeOf(arch: string): Capabilities {
  const space = { spaceId: "latent", arch, dataSig: "" };
  return {
    protocols: [1],
    dModel: 2048,
    spaceId: space.spaceId,
    spaceHash32: spaceHash32(space),
    compress: [],
    crypto: [],
    critique: false,
    dtypes: ["f16"],
    align: false,
  };
}

/** 1 if both nodes agree to exchange states, 0 if the handshake is refused. */
const agreed = (space: string, other: string): number =>
  "code" in negotiate(nodeOf(space), nodeOf(other), false) ? 0 : 1;

const claims: readonly Claim[] = [
  {
    number: 39,
    says: "States carry what is lost when models exchange tokens.",
    source: SOURCES.pitch,
    conditions: "none",
    untried: { because: "not known", reason: "No study here compares answers from states with answers from text." },
  },
  {
    number: 40,
    says: "Specialists are better than one general model, and a router picks the best of them.",
    source: SOURCES.pitch,
    conditions: "none",
    trials: [
      {
        what: "answers that four specialists behind a router give rightly, beyond those of one general model, in percentage points",
        unit: "",
        claimed: { is: "at least", printed: "1", isReading: true },
        cases: (
          [
            ["the general model is as large as one specialist", "as-large"],
            ["the general model is as large as all four together", "four-times"],
          ] as const
        ).map(([when, rival]) =>
          simulation(when, [RIVALS], (found) => rightPercent(found.specialists) - rightPercent(found[rival])),
        ),
      },
      {
        what: "questions for which the router picks the right specialist",
        unit: "%",
        cases: [
          simulation("it goes by 64 bytes of a sentence vector", [ROUTER], (found) => rightPercent(found.specialists)),
        ],
      },
    ],
    remark:
      "Small linear models answer made-up questions to four trades. Intervals are about which of these questions are asked, and not about other questions or models.",
  },
  {
    number: 41,
    says: "A model learns by another's critique, in minutes and without retraining.",
    source: SOURCES.pitch,
    conditions: "none",
    trials: [
      {
        what: "right answers of models that learn from thirty critiques, beyond those that learn from as many labels, in percentage points",
        unit: "",
        claimed: { is: "at least", printed: "1", isReading: true },
        cases: LEARNING.map(([when, setting]) =>
          simulation(when, [setting], (found) => rightPercent(found.critiques) - rightPercent(found.labels)),
        ),
      },
      {
        what: "time until thirty critiques have come",
        unit: "min",
        claimed: { is: "at most", printed: "60", isReading: true },
        cases: [1, 10].map((everyMin) =>
          arithmetic(
            everyMin === 1 ? "a model asks every minute" : `a model asks every ${everyMin} minutes`,
            () => 30 * everyMin,
          ),
        ),
      },
      {
        what: "bytes on the air, as a multiple of those with labels",
        unit: "×",
        cases: (
          [
            ["critiques are sent", "critiques"],
            ["the teacher's whole model is sent instead", "model"],
          ] as const
        ).map(([when, name]) =>
          simulation(when, [BY_SENTENCES], (found) => found[name].bytesOnAir / found.labels.bytesOnAir),
        ),
      },
      {
        what: "right answers with the teacher's whole model, beyond those with critiques, in percentage points",
        unit: "",
        cases: LEARNING.map(([when, setting]) =>
          simulation(when, [setting], (found) => rightPercent(found.model) - rightPercent(found.critiques)),
        ),
      },
    ],
    remark:
      "Small linear models answer made-up questions, and each asks every ten minutes. Right answers are counted over all 72 questions of a model, of which the teacher answers the first thirty, or sixteen where its whole model is sent. A critique tells how far a question's vector is from the middle of its class in the teacher's model, and so carries a piece of that model. That all sixteen pieces take fewer bytes than thirty critiques, and answer at least as well, follows from this. “Minutes” are read as an hour at most.",
  },
  {
    number: 42,
    says: "The cloud sees encrypted states only, which gives full privacy.",
    source: SOURCES.pitch,
    conditions: "XChaCha20 on the way; the cloud computes layers 13 to 24",
    trials: [
      {
        what: "other texts that an observer in the cloud names",
        unit: "%",
        claimed: { is: "at most", printed: "1", isReading: true },
        cases: (
          [
            [3, "the whole vector"],
            [30, "the whole vector"],
            [3, "its signs"],
            [30, "its signs"],
          ] as const
        ).map(([known, travels]) => ({
          when: `he knows ${known} texts with their states, and ${travels === "its signs" ? "only signs travel" : "whole states travel"}`,
          by: "simulation",
          command: "npx resonance encoders --observer",
          find: () => namedPercent(known, travels),
        })),
      },
    ],
    remark:
      "Who computes on a state has to decrypt it. Here states are sentence vectors, and not those between two layers. A secret rotation disguises them and lets the cloud compute; the observer chooses from a list of all texts.",
  },
  {
    number: 43,
    says: "Incompatible models are rejected.",
    source: SOURCES.frames,
    conditions: "`space_hash32` tells embedding spaces apart",
    trials: [
      {
        what: "share of handshakes after which states are exchanged",
        unit: "",
        claimed: { is: "at most", printed: "0", isReading: true },
        cases: [arithmetic("the spaces of two models differ", () => agreed("one", "other"))],
      },
      {
        what: "the same, to compare",
        unit: "",
        cases: [arithmetic("both have the same space", () => agreed("one", "one"))],
      },
    ],
    remark: "Tried with our own implementation of the handshake.",
  },
  anyoneRunsAPart,
];

export const models: Chapter = { title: "Models that work together", claims };
