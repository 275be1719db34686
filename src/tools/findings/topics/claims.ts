/** docs/findings/claims.md */
import { count, formatShare, formatTwoDigits } from "../../../../models/base/number-format.ts";
import { meanOf } from "../../../../models/base/sums.ts";
import { systemChapters } from "../../validation/claims/systems.ts";
import { claimTable, verdictText } from "../claim-table.ts";
import { TIE_FACTOR } from "../contest.ts";
import { table, whole } from "../format.ts";
import type { Results } from "../summary.ts";
import type { Topic, TopicContent } from "./topic.ts";

type Values = readonly (readonly number[])[];

/** What the published demo counts with MiniLM. Its texts are not ours to ship; the page gives the method. */
const DEMO_PERCENT = 33;

const claimOf = ({ claims }: Results, number: number) => claims.find((claim) => claim.number === number)!;
/** The values found for a claim, by trial and case. */
const valuesIn = (results: Results, number: number): Values =>
  claimOf(results, number).trials.map(({ cases }) => cases.map(({ value }) => value));

/** The shares of E5's and MPNet's messages that MiniLM understands, by the kind of anchors. */
function describeUnderstood({ "word-anchors": words, "vector-anchors": vectors }: Results) {
  const both = (shareOf: (model: "e5" | "mpnet") => number) =>
    `${whole(100 * shareOf("e5"))} and ${formatShare(shareOf("mpnet"))}`;
  return {
    none: both((model) => words[model].unaligned),
    vectors: both((model) => vectors[model]),
    words: both((model) => meanOf(words[model].curve.at(-1)!.shares)),
  };
}

/** What we found for each headline claim, from its values by trial and case. */
const EVIDENCE: { readonly [claim: number]: (values: Values, results: Results) => string } = {
  1: ([[most]]) =>
    `Three of its six texts are events, which leaves at most ${whole(most)} %. With MiniLM, it saves ${DEMO_PERCENT} %.†`,
  6: ([[oracle, levels, , , tuned, deadband], [, , , , tunedMissed]]) =>
    `The benchmark saves ${whole(oracle)} %, but it has only two sentences, one for normal readings and one for known anomalies. Dropping exact repeats saves the same. Given the readings as sentences ("Vibration 50.2 Hz"), MiniLM misses every anomaly at the published threshold. With a threshold tuned on half the readings, it saves ${whole(tuned)} % on the other half, and misses ${formatTwoDigits(tunedMissed)} % of the anomalies. A deadband saves ${whole(deadband)} %, and misses none. Resonance saves ${whole(levels)} % with our encoder for numbers, tuned on all samples.`,
  7: ([[anomalies, packets]]) =>
    `The published benchmark has ${count(anomalies)} separate anomalies to report, and sends ${count(packets)} packets.`,
  8: ([[published, , trits]]) =>
    `In the published result file, Resonance sends ${formatTwoDigits(-published)} % more bytes than MQTT. With ternary vectors and real headers, it sends ${formatTwoDigits(trits)} % less.`,
  10: ([[formula, alwaysOn, dutyCycled, sleepy]]) =>
    `By the published energy formula, the battery lasts only ${formatTwoDigits(formula)} times as long. Without tuning, our simulation gives ${alwaysOn.toFixed(1)} times if the radio always listens, ${dutyCycled.toFixed(1)} times if it checks the channel every 125 ms, and ${sleepy.toFixed(1)} times if it sleeps between its messages. [A tuned filter gains more](../findings.md#the-published-benchmark), and so does MQTT-SN with a deadband.`,
  14: ([[threeHops], [, alwaysOn, dutyCycled]]) =>
    `Ten nodes take ${whole(alwaysOn)} ms if their radios always listen, and ${whole(dutyCycled)} ms if they check the channel every 125 ms. On the published mesh, the published limit of three hops reaches only about ${whole(threeHops)} % of the nodes.`,
  15: ([[flood, sleepingFlood], [broker, sleepingBroker]]) =>
    `If radios always listen, a flood among ten nodes that mostly hear each other takes ${whole(flood)} ms, and MQTT-SN through a local broker ${whole(broker)} ms. With checks every 125 ms, they take ${whole(sleepingFlood)} and ${whole(sleepingBroker)} ms. The 500 ms are a cloud's round trip, which a local broker avoids too.`,
  17: () => "It does so between rotated copies of one encoder, which is all that the published program tests.",
  18: (_, results) => {
    const { none, vectors, words } = describeUnderstood(results);
    return `MiniLM understands ${none} of the messages of E5 and MPNet without alignment, and ${vectors} with random vectors. With [random words](alignment.md#sentence-models) instead, it understands ${words}.`;
  },
  22: ([[fpga, chip], [floatMissed, roundedMissed]]) =>
    `By our energy models, a MiniLM with ternary weights would need ${whole(chip)} times less energy on the Slim-Llama chip than one with 8-bit weights on an nRF52840, but ${whole(1 / fpga)} times more on the TeLLMe FPGA. These energies are not at equal quality. At the published threshold, MiniLM misses ${whole(roundedMissed)} % of some model-labelled changes if we round its weights to ternary, and otherwise ${whole(floatMissed)} %. At its own threshold, the rounded model [suppresses fewer repeats](meaning.md#the-encoders-on-pairs-of-texts).`,
  28: ([[bytes]]) => `We count ${count(bytes)} bytes too.`,
  29: ([[, ternary, , , recorded]]) =>
    `[Recorded states of gpt2](../../src/addons/language-models/README.md#send-real-hidden-states) still take ${count(Math.round(recorded))} bytes. Synthetic values with only three levels take ${count(Math.round(ternary))} bytes.`,
  42: ([[, named]]) =>
    `The cloud must decrypt what it computes on, and can then recover 90 % of the tokens from gpt2's middle layer.† A secret rotation does not help: an observer that knows 30 texts with their vectors can pick ${whole(named)} % of the other messages from a list of candidates (Universal Sentence Encoder).`,
  48: ([, [same, unrelated, after]]) =>
    `The rule pulls any two vectors together. With MiniLM, model-written paraphrases start at a cosine of ${same.toFixed(2)}, unrelated sentences at ${unrelated.toFixed(2)}, and both end at ${after.toFixed(2)}. We did not test images.`,
  51: ([[mesh, chain], [broker]]) =>
    `After their gateway has failed, ten nodes still get ${whole(mesh)} % of each other's messages by a flood, and ${whole(broker)} % through its broker, if there is no second one. If it was the only link between two halves of a chain, the flood delivers ${whole(chain)} %.`,
};

/** The published features that no command demonstrates, by subject. */
const LEFT_OUT = systemChapters.flatMap(({ title, systems }) => {
  const names = systems.flatMap(({ name, command }) => (command === undefined ? name : []));
  return names.length === 0 ? [] : `- **${title}:** ${names.join(" · ")}`;
});

function write(results: Results): TopicContent {
  const { claims, "word-anchors": words, "vector-anchors": vectors } = results;
  const { pairs } = results["bank-queries"];
  const valuesOf = (number: number) => valuesIn(results, number);
  const endIn = (verdict: string, ...numbers: number[]) =>
    numbers.every((claimNumber) => claimOf(results, claimNumber).verdict === verdict);
  const headlines = claims.filter(({ number }) => number in EVIDENCE);
  const others = claims.filter((claim) => !headlines.includes(claim));
  const rows = headlines.map(({ number, says, verdict }) => [
    says,
    verdictText(verdict),
    EVIDENCE[number](valuesOf(number), results),
  ]);
  const [[, alwaysOn, dutyCycled, sleepy]] = valuesOf(10);
  const [[, ternary, , , recorded]] = valuesOf(29);
  const [[oracle, , repeats], [, , , sentencesMissed, , deadbandMissed]] = valuesOf(6);
  const [, [, , sameAfter, unrelatedAfter]] = valuesOf(48);
  return {
    advice: `**A filter does save most transmissions, but the published benchmark needs no model for that.**
A filter extends battery life only if the radio sleeps, and it can then gain more than was claimed. Random words align real models, whereas the published random vectors do not.`,
    evidence: `## The evidence

We judge ${claims.length} claims of the [projects behind the stack](../resonance.md). These are the ${headlines.length} headline claims, and [the others](#the-other-claims) follow. MiniLM is Resonance's published sentence model, and a *deadband* sends a number only if it has changed enough. A claim is *contradicted by arithmetic* if the published data and formulas alone rule it out. [Our commands](#where-the-figures-come-from) reproduce all our figures but the two marked †.

${table(["Claim", "Result", "We find"], rows)}

## The other claims

Each claim has the figure that its authors print. Where we had to interpret their words, "read as" gives the limit that we chose. A claim *holds conditionally* if it is met under only some of the conditions that its document leaves open, and *for a stand-in* if we could test only something in place of its subject.

${claimTable(others)}

- ° Later versions of the document drop or weaken this claim.
- ‡ We timed our TypeScript code, and the authors their Rust, so these figures depend on the machine and its load. Such a timing can meet a claim, but cannot contradict it. The result for REST rests on the simulated figure, which counts only the transfer.

## What we leave out

We do not model these published features:

${LEFT_OUT.join("\n")}

The handshake offers neither LZ4 nor AES-GCM. We also do not judge the experiments on distributed training that Resonance's repository reports as its "M3 series".
From the V-Frames' road map, [\`latent-stream\`](../reference/settings.md#latent-stream) does simulate the multiplexing of streams, Reed–Solomon parity and QUIC.

## Where the figures come from

- \`npm run claims\` tests all these claims, and gives their sources and intervals. Its page also has the command for each published feature, or the reason why there is none. It takes several minutes, and downloads MiniLM once.
- \`npm run findings -- vector-anchors word-anchors\` measures E5 and MPNet, on the [native back end](../../src/addons/text/README.md#the-native-back-end).
- † We ran the published \`quick_demo.py\` at commit \`08bc97c\`. It counts ${DEMO_PERCENT} %, and then prints 67 % as fixed text.
- † In PyTorch, we fitted a ridge regression from gpt2's states after layer 6 to its token embeddings, on 5,120 tokens. We tested it on 1,024 tokens of other sentences, from the STS Benchmark; guessing gives 5 %. Results for large models are not known.`,
    limits: [
      "The published benchmark compares with MQTT that sends every sample, and counts no listening. [The findings](../findings.md) let MQTT filter too.",
      "A model can save more than a plain filter [where texts are reworded](meaning.md).",
    ],
    statements: {
      "a filter saves most transmissions": endIn("holds if", 6),
      "exact repeats save the same": Math.abs(oracle - repeats) < 0.1,
      "MiniLM misses every anomaly, and a deadband none": sentencesMissed === 100 && deadbandMissed === 0,
      "only words align real models": (["e5", "mpnet"] as const).every(
        (model) => vectors[model] < words[model].unaligned + 0.01 && meanOf(words[model].curve.at(-1)!.shares) > 0.8,
      ),
      "alignment and privacy fail": endIn("contradicted by simulation", 18, 42),
      "packets, bytes and battery life contradict the benchmark": endIn("contradicted by arithmetic", 7, 8, 10),
      "its result file has more bytes": valuesOf(8)[0][0] < 0,
      "a filter needs a radio that sleeps": alwaysOn < TIE_FACTOR && dutyCycled > TIE_FACTOR,
      "a sleepy node gains more than the published 10.5": sleepy > 10.5,
      "compression needs few levels": endIn("contradicted by simulation", 29) && 2 * ternary < recorded,
      "latency and failures depend on the site": endIn("holds if", 14, 15, 51),
      "rounding suppresses fewer repeats": pairs.ternary.suppressed.high < pairs.minilm.suppressed.low,
      "rotated copies align": endIn("holds", 17),
      "the rule pulls unrelated vectors together":
        endIn("contradicted by simulation", 48) && sameAfter === unrelatedAfter,
    },
  };
}

export const CLAIMS: Topic = {
  name: "claims",
  title: "Published claims",
  studies: ["claims"],
  write,
};
