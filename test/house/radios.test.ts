import { expect, it } from "vitest";
import { radioCatalogue } from "../../sim/radio/catalogue.ts";
import { isCode, projectFiles, read } from "../../src/tools/project.ts";
import { tokenise } from "./tokens.ts";

const radios = Object.keys(radioCatalogue);
const EQUALS = ["===", "!==", "==", "!="];

/** Places at which code compares something with a radio's name. */
function comparisons(path: string, source: string): readonly string[] {
  const tokens = tokenise(source);
  return tokens.flatMap(({ kind, text, line }, i) => {
    if (kind !== "string" || !radios.includes(text) || path.startsWith(`sim/radio/${text}/`)) return [];
    const [before, beforeThat] = [tokens[i - 1]?.text ?? "", tokens[i - 2]?.text ?? ""];
    const isComparison =
      [before, tokens[i + 1]?.text ?? ""].some((mark) => EQUALS.includes(mark)) ||
      before === "case" ||
      (before === "(" && ["includes", "has", "startsWith"].includes(beforeThat));
    return isComparison ? [`${path}:${line} asks for the radio ${text}: let sim/radio/${text}/radio.ts answer`] : [];
  });
}

it("no code outside a radio's folder branches on the kind of radio", () => {
  // Validation code is exempt, because it compares specific radios with published values.
  const code = projectFiles().filter((path) => isCode(path) && /^(sim|models|src(?!\/tools)|reports)\//.test(path));
  expect(code.flatMap((path) => comparisons(path, read(path)))).toEqual([]);
});

it.each([
  `if (radio.kind === "lora") slow();`,
  `const isSlow = "lora" !== medium.kind;`,
  `switch (kind) { case "ieee802154": break; }`,
  `if (kinds.includes("lora")) slow();`,
])("the check detects a branch on the kind of radio: %s", (source) => {
  expect(comparisons("sim/protocol-world-spec.ts", source)).toHaveLength(1);
  expect(comparisons("sim/protocol-world-spec.ts", source.replace(/"\w+"/, '"links"'))).toEqual([]);
});

it("a radio's own code may name its kind", () => {
  expect(comparisons("sim/radio/lora/radio.ts", `kind === "lora"`)).toEqual([]);
  expect(comparisons("sim/radio/lora/radio.ts", `kind === "ieee802154"`)).toHaveLength(1);
});
