/** docs/findings/claims.md */
import { count, formatTwoDigits } from "../../../../reports/number-format.ts";
import { TIE_FACTOR } from "../contest.ts";
import { table, whole } from "../format.ts";
import { STUDIES } from "../studies.ts";
import { studyCommand } from "../study-command.ts";
import type { Results } from "../summary.ts";
import type { Topic, TopicContent } from "./topic.ts";

/** What we found for each quoted claim, from its values by trial and case. */
const EVIDENCE: { readonly [claim: number]: (values: readonly (readonly number[])[]) => string } = {
  6: ([[oracle, real], [, missed]]) =>
    `${formatTwoDigits(oracle)} % with the published encoder, which reads the ground truth. Ours sees only the readings. With a tuned threshold, it saves ${formatTwoDigits(real)} %, and misses ${missed === 0 ? "none" : `${formatTwoDigits(missed)} %`} of the anomalies.`,
  7: ([[anomalies, packets]]) =>
    `Its benchmark has ${count(anomalies)} separate anomalies to report, and sends ${count(packets)} packets.`,
  8: ([[published, , trits]]) =>
    `${formatTwoDigits(-published)} % more by its own result file; ${formatTwoDigits(trits)} % less with ternary vectors and real headers.`,
  10: ([[formula, alwaysOn, dutyCycled, sleepy]]) =>
    `Its own energy formula gives ${formatTwoDigits(formula)} times as long. Simulated: ${alwaysOn.toFixed(1)} times if the radio always listens, ${dutyCycled.toFixed(1)} times if it checks the channel every 125 ms, and ${sleepy.toFixed(1)} times if it sleeps between its messages. [The findings](../findings.md#the-published-benchmark) tune it, and split the gain between transport and filter.`,
  14: ([[threeHops], [, alwaysOn, dutyCycled]]) =>
    `Ten nodes take ${whole(alwaysOn)} ms if their radios always listen, and ${whole(dutyCycled)} ms if they check the channel every 125 ms. On the published mesh, the published limit of three hops reaches only about ${whole(threeHops)} % of the nodes.`,
  15: ([[flood, sleepingFlood], [broker, sleepingBroker]]) =>
    `If radios always listen, a flood among ten nodes that mostly hear each other takes ${whole(flood)} ms, and MQTT-SN through a local broker ${whole(broker)} ms. With checks every 125 ms, they take ${whole(sleepingFlood)} and ${whole(sleepingBroker)} ms. The 500 ms are a cloud's round trip, which a local broker avoids too.`,
  17: () => "It does so between rotated copies of one encoder; trained encoders need [other anchors](alignment.md).",
  28: ([[bytes]]) => `${count(bytes)} bytes.`,
  29: ([[, ternary, , , recorded]]) =>
    `${count(Math.round(recorded))} bytes for [recorded states of gpt2](../guides/language-models.md#send-real-hidden-states). Synthetic values with only three levels take ${count(Math.round(ternary))}.`,
  48: () => "Proof-of-Resonance's rule pulls unrelated vectors together too (tested on synthetic vectors).",
  51: ([[mesh, chain], [broker]]) =>
    `After their gateway has failed, ten nodes still get ${whole(mesh)} % of each other's messages by a flood, and ${whole(broker)} % through its broker, if there is no second one. If it was the only link between two halves of a chain, the flood delivers ${whole(chain)} %.`,
};

function write({ claims }: Results): TopicContent {
  const claim = (number: number) => claims.find((one) => one.number === number)!;
  const valuesOf = (number: number) => claim(number).found.map((cases) => cases.map(({ value }) => value));
  const endIn = (verdict: string, ...numbers: number[]) => numbers.every((one) => claim(one).verdict === verdict);
  const rows = claims.map(({ number, says, verdict }) => [
    says,
    verdict === "holds if" ? "holds conditionally" : verdict,
    EVIDENCE[number](valuesOf(number)),
  ]);
  const [[, alwaysOn, dutyCycled, sleepy]] = valuesOf(10);
  const [[, ternary, , , recorded]] = valuesOf(29);
  return {
    advice: `**Expect a filter to save most transmissions, but do not size a battery by the published figures.** Those for packets, bytes and battery life contradict their own benchmark.
A filter extends battery life only if the radio sleeps, and it can then gain more than was claimed. Compress vectors only if their values have few levels.`,
    evidence: `These are headline claims of the [projects behind the stack](../resonance.md). This command prints the published table beside a simulated one:

\`\`\`sh
${studyCommand(STUDIES.published)} --full
\`\`\`

${table(["Claim", "Result", "We find"], rows)}`,
    limits: [
      "The published benchmark compares with MQTT that sends every sample, and counts no listening. [The findings](../findings.md) let MQTT filter too.",
      "A claim is contradicted by arithmetic if the published data and formulas alone rule it out, whatever our models assume.",
      "`npm run claims` tests these claims and the others, and prints their sources and intervals.",
    ],
    statements: {
      "a filter saves most transmissions": endIn("holds", 6),
      "packets, bytes and battery life contradict the benchmark": endIn("contradicted by arithmetic", 7, 8, 10),
      "its result file has more bytes": valuesOf(8)[0][0] < 0,
      "a filter needs a radio that sleeps": alwaysOn < TIE_FACTOR && dutyCycled > TIE_FACTOR,
      "a sleepy node gains more than the published 10.5": sleepy > 10.5,
      "compression needs few levels": endIn("contradicted by simulation", 29) && 2 * ternary < recorded,
      "latency and failures depend on the site": endIn("holds if", 14, 15, 51),
      "rotated copies align": endIn("holds", 17),
      "the rule pulls unrelated vectors together": endIn("contradicted by simulation", 48),
    },
  };
}

export const CLAIMS: Topic = {
  name: "claims",
  title: "Published claims",
  question: "which of the published figures hold",
  studies: ["claims"],
  write,
};
