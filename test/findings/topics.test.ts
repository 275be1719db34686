import { describe, expect, it } from "vitest";
import type { Stale } from "../../src/tools/findings/staleness.ts";
import { STUDIES } from "../../src/tools/findings/studies.ts";
import { partsUsedBy } from "../../src/tools/findings/study-parts.ts";
import { type Results, readResults } from "../../src/tools/findings/summary.ts";
import { TOPICS, topicOf } from "../../src/tools/findings/topics/index.ts";
import { renderTopic } from "../../src/tools/findings/topics/topic.ts";
import { projectFiles } from "../../src/tools/project.ts";

const results = readResults();

describe("the short pages", () => {
  it("are all that docs/findings holds", () => {
    expect(projectFiles().filter((path) => path.startsWith("docs/findings/"))).toEqual(
      TOPICS.map(({ name }) => `docs/findings/${name}.md`).sort(),
    );
  });

  const { accelerator, anchors, claims, coupling, "bank-queries": bank } = results;
  const [third] = results["hapt-3"].groups;
  const tooLarge = { ...accelerator.points.at(-1)!, processor: "tcn-cutie", modelBytes: 170_000 };
  const CONTRADICTIONS: { readonly [study: string]: object } = {
    accelerator: { ...accelerator, points: [...accelerator.points, { ...tooLarge, operations: 1 }] },
    "hapt-3": { ...results["hapt-3"], groups: [{ ...third, leaders: ["resonance"] }] },
    "bank-queries": { ...bank, logs: bank.logs.map((log) => ({ ...log, ieee802154: log.lora })) },
    anchors: { ...anchors, vectors: anchors.recordings },
    coupling: { ...coupling, points: coupling.points.map((point) => ({ ...point, jitterUs: 50 })) },
    claims: claims.map((claim) => ({ ...claim, verdict: "holds" })),
  };

  it.each(Object.keys(CONTRADICTIONS))("are refused if %s contradicts a sentence", (study) => {
    const topic = topicOf(study)!;
    expect(() => renderTopic(topic, results, [])).not.toThrow();
    const changed: Results = { ...results, [study]: CONTRADICTIONS[study] };
    expect(() => renderTopic(topic, changed, [])).toThrow(/The results contradict/);
  });

  it("link to the later corrections only if one can affect their own studies", () => {
    const stale: Stale[] = [{ name: "no-server", cause: "resultChanges", changes: [] }];
    const lagging = TOPICS.filter((topic) => renderTopic(topic, results, stale).includes("#later-corrections"));
    expect(lagging.map(({ name }) => name)).toEqual(["alignment"]);
  });
});

it("a study uses the parts of the models that its overrides select", () => {
  expect(partsUsedBy(STUDIES["bearings-lora-1"])).toContain("lora");
  expect(partsUsedBy(STUDIES["bearings-1"])).not.toContain("lora");
});
