import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createAnswer, diagramSection } from "../../../reports/answer/answer.ts";
import { answerDetailsHtml } from "../../../reports/answer/html.ts";
import { answerMarkdown } from "../../../reports/answer/markdown.ts";
import { answerText } from "../../../reports/answer/terminal.ts";
import { sequenceHtml } from "../../../reports/sequence/html.ts";
import { sequenceMermaid } from "../../../reports/sequence/mermaid.ts";
import { sequenceText } from "../../../reports/sequence/text.ts";

const diagramOf = (a, b, text = "DATA") => ({
  title: text,
  participants: [a, b],
  steps: [
    { atUs: 9e6, from: a, label: text },
    { atUs: 9e6, from: a, to: b, label: text, outcome: "collision" },
    { atUs: 9.5e6, label: "gap" },
    { atUs: 10e6, from: a, to: b, label: text, outcome: "received", isRetry: true },
    { atUs: 11e6, from: b, to: a, label: "ACK" },
  ],
  notes: [text],
});
const DIAGRAM = diagramOf("a", "b");

describe("a sequence diagram", () => {
  it("is drawn as text", () => {
    expect(sequenceText(DIAGRAM)).toEqual([
      "             a   b",
      " 9.000000 s  *   │  DATA",
      " 9.000000 s  │──x│  lost (collision): DATA",
      " 9.500000 s  :   :  gap",
      "10.000000 s  │══>│  DATA",
      "11.000000 s  │?──│  ACK (outcome not recorded)",
      "DATA",
    ]);
  });

  it("has each name above its lifeline, however long", () => {
    const participants = Array.from({ length: 12 }, (_, i) => `${"n".repeat(3 * i)}-${i}.`);
    const lines = sequenceText({ ...DIAGRAM, participants, steps: [{ atUs: 0, label: "" }], notes: [] });
    const lanes = [...lines.at(-1).matchAll(/:/g)].map(({ index }) => index);
    participants.forEach((name, i) => {
      expect(lines.some((line) => line.startsWith(name, lanes[i]))).toBe(true);
    });
  });

  it("is written as Mermaid", () => {
    expect(sequenceMermaid(DIAGRAM).map((line) => line.trim().split(":")[0])).toEqual([
      ...["sequenceDiagram", "title DATA", "participant p0 as a", "participant p1 as b"],
      ...["Note over p0", "p0-xp1", "Note over p0,p1", "p0-->>p1", "p1-)p0", "Note over p0,p1"],
    ]);
  });

  it("is part of an answer in each format", () => {
    const answer = createAnswer({ sections: [diagramSection("sequence", DIAGRAM)] });
    expect(answerText(answer)).toContain(sequenceText(DIAGRAM)[2]);
    expect(answerMarkdown(answer)).toContain(`\`\`\`mermaid\n${sequenceMermaid(DIAGRAM).join("\n")}\n\`\`\``);
    expect(answerDetailsHtml(answer).markup).toContain(sequenceHtml(DIAGRAM).markup);
  });

  it("escapes markup and control characters in names and labels", async () => {
    const parts = fc.constantFrom("<b>", '"', ";", "#", "%%", "\n", "\u001b", "```", "wrap:", "$$", "&", "style");
    const tags = (diagram) =>
      sequenceHtml(diagram)
        .markup.replace(/"[^"]*"/g, "")
        .match(/<[^>]*>/g);
    const property = fc.property(fc.string({ unit: parts }), (text) => {
      const diagram = diagramOf(text, `${text}2`, text);
      expect(tags(diagram)).toEqual(tags(DIAGRAM));
      expect(sequenceText(diagram).slice(0, -1).join("")).not.toMatch(/\p{Cc}/u);
      const source = sequenceMermaid(diagram).join("").replace(/#\d+;/g, ".");
      expect(source).not.toMatch(/[<";#%`$&\p{Cc}]|wrap:|style/u);
    });
    await fc.assert(property, { numRuns: 50, seed: 1 });
  });
});
