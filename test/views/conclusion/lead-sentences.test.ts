/** The sentences below the answer of a page's simulator. */
import { expect, it } from "vitest";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { leadSentences } from "../../../src/views/conclusion/result-text.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";

it.each([
  [5, ["coap", "mqtt"]],
  [50, ["mqtt", "resonance"]],
])("compares the winner with the runner-up (CoAP at %d J)", (coap, expected) => {
  const arms = Object.entries({ mqtt: 10, resonance: 20, coap }).map(([protocol, energyJ]) => ({ protocol, energyJ }));
  const study = studyOf(arms, 12);
  const [group] = concludeStudy(study, { isSequential: true }).groups;
  const [lead] = leadSentences(group, ({ protocol }) => protocol, study);
  expect(lead.match(/coap|mqtt|resonance/g)).toEqual(expected);
});
