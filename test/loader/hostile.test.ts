// Malformed scenario files must give located problems, never an exception. In the tables, "3:1" is line:column, and the details are
// substrings of a problem's `found`, `expected` and `hint`.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { parseScenario } from "../../src/loader/load.ts";
import { formatProblem, type ScenarioProblem } from "../../src/scenario/problem.ts";
import { scenarios } from "../scenario/arbitrary.ts";
import { type ProblemDetails, problemAt } from "../scenario/support.ts";

function problemsOf(text: string | Uint8Array, set: readonly string[] = []): readonly ScenarioProblem[] {
  const result = parseScenario(text, { file: "x.yaml", set });
  return result.ok ? [] : result.problems;
}

const firstOf = (text: string | Uint8Array) => problemsOf(text)[0];

/** Asserts that every problem has a location and a one-line message apart from lines to paste, and that they are sorted. */
function expectWellFormed(problems: readonly ScenarioProblem[]): void {
  expect(problems.length).toBeGreaterThan(0);
  expect(problems.length).toBeLessThanOrEqual(100);
  let last = 0;
  for (const problem of problems) {
    expect(problem.found).not.toBe("");
    expect(problem.expected).not.toBe("");
    expect(formatProblem(problem).replaceAll(/\n {2}\w+: .* # .*(\n {2}rpl: .*)?/gu, "")).not.toMatch(
      /undefined|\[object|\n/,
    );
    const place = problem.line === undefined ? Number.POSITIVE_INFINITY : problem.line * 1e7 + problem.column!;
    expect(place).toBeGreaterThanOrEqual(last);
    last = place;
    if (problem.line === undefined) expect(problem.file).toMatch(/^--set /);
    else expect(Math.min(problem.line, problem.column!)).toBeGreaterThanOrEqual(1);
  }
}

describe("input that is not a scenario", () => {
  it.each<[string, string | Uint8Array, string, ProblemDetails]>([
    ["an empty file", "", "1:1", { found: "nothing", expected: "a scenario" }],
    ["a comment", "# later\n", "1:1", { found: "nothing", expected: "a scenario" }],
    ["a list", "- a\n- b\n", "1:1", { found: "list of 2", expected: "a scenario" }],
    ["a word", "hello", "1:1", { found: '"hello"', expected: "a scenario" }],
    ["NUL bytes", "title: a\0b", "1:1", { found: "control characters", expected: "UTF-8" }],
    ["an image", Uint8Array.of(0x89, 0x50, 0x4e, 0x47), "1:1", { found: "invalid UTF-8" }],
    [
      "Latin-1 text",
      Buffer.from("title: a\nduration: 10 \u00B5s\n", "latin1"),
      "2:14",
      { found: "invalid UTF-8", hint: "as UTF-8" },
    ],
    ["a large file", "#".repeat(5 * 2 ** 20), "1:1", { found: "5 MiB", expected: "4 MiB" }],
    ["two documents", "title: a\n---\ntitle: b\n", "2:1", { found: "second document" }],
    ["an unclosed bracket", "a: [1, 2\nb: 3\n", "1:4", { found: 'unclosed "["', hint: '"]"' }],
    [
      "an unclosed outer brace",
      "title: a\nb: { c: { d: 1 } # e\n\nf: 3\n",
      "2:4",
      { found: 'unclosed "{"', hint: '"}"' },
    ],
    ["a duplicate key", "title: a\nseed: b\ntitle: c\n", "3:1", { found: "key title", expected: "each key" }],
    ["a list as key", "? [a]\n: b\n", "1:3", { found: "invalid YAML", hint: "stringKeys" }],
    ["an empty key", '"": 1\n', "1:1", { found: "setting name" }],
    ["__proto__", "__proto__: { title: a }\n", "1:1", { found: "setting name" }],
    ["a tag", "title: !!js/function x\n", "1:8", { found: "a tag" }],
    ["a binary tag", "title: !!binary aaaa\n", "1:8", { found: "a tag" }],
    ["an undefined alias", "title: *nowhere\n", "1:8", { found: "*nowhere", expected: "&nowhere" }],
    ["a recursive alias", "title: &a [*a]\n", "1:12", { found: "*a", expected: "&a" }],
  ])("is rejected with its location: %s", (_, text, location, details) => {
    expect(firstOf(text)).toEqual(problemAt(location, "", details));
    expectWellFormed(problemsOf(text));
  });

  it.each([
    [
      "a Markdown fence",
      "Here it is:\n\n```yaml\ntitle: a\nnodes: { count: 3 }\n```\n",
      "3:1",
      { found: "Markdown fence" },
    ],
    ["tabs", "sensor:\n\tkind: csv\n\tfile: a.csv\nprotocols:\n\tmqtt:\n", undefined, { hint: "with spaces" }],
    ["keys without a space", "title:a\nseed:1\nnodes:\n  count:3\n  x:{a: b}\n", undefined, { found: "invalid YAML" }],
  ])("gives one problem for a repeated mistake: %s", (_, text, location, details) => {
    expect(problemsOf(text)).toEqual([problemAt(location, "", details)]);
  });

  it("reports the real error if a Markdown fence is inside a string", () => {
    expect(firstOf("description: |\n  ```\n  a\n  ```\ntitle: [a\n").found).toBe('an unclosed "["');
  });

  it.each([
    ["brackets", "[".repeat(2 ** 20)],
    ["mappings", "{a: ".repeat(100_000)],
    ["indentation", Array.from({ length: 1000 }, (_, i) => `${" ".repeat(i)}a:`).join("\n")],
    ["lists in lists", `${"- ".repeat(50_000)}a`],
    ["a closed nest", `title: ${"[".repeat(500)}${"]".repeat(500)}`],
  ])("stops at deep nesting: %s", (_, text) => {
    expect(firstOf(text).expected).toContain("64 levels");
  });

  it("stops at aliases that multiply (“billion laughs”)", () => {
    const lines = ["a0: &a0 [lol, lol, lol, lol, lol, lol, lol, lol, lol, lol]"];
    for (let i = 1; i < 10; i++)
      lines.push(
        `a${i}: &a${i} [${Array(10)
          .fill(`*a${i - 1}`)
          .join(", ")}]`,
      );
    expect(problemsOf(lines.join("\n")).map(({ found }) => found)).toEqual([
      expect.stringContaining("too many values"),
    ]);
  });

  it("is parsed as YAML 1.2 despite a 1.1 directive, so that no is a string", () => {
    const paths = problemsOf("%YAML 1.1\n---\ntitle: no\nbatery: 1\n").map(({ path }) => path);
    expect(paths).toContain("batery"); // the settings were checked
    expect(paths).not.toContain("title");
  });

  it("reports at most 100 problems", () => {
    const text = Array.from({ length: 5000 }, (_, i) => `key${i}: 1`).join("\n");
    expect(problemsOf(text)).toHaveLength(100);
  });
});

describe("arbitrary input never throws", () => {
  it("random bytes give well-formed problems", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        expectWellFormed(problemsOf(bytes));
      }),
      { numRuns: 200 },
    );
  });

  it("YAML-like text gives well-formed problems", async () => {
    const pieces = fc.constantFrom(
      ..."title:|nodes: {|}|[|]|- |\n|  |count: |&a |*a|!!str |'|\"|---|...|? |: |# |,|1e9|~|>|%".split("|"),
    );
    await fc.assert(
      fc.property(
        fc.array(fc.oneof(pieces, fc.constant("\n"), fc.string({ maxLength: 3 })), { maxLength: 40 }),
        (parts) => {
          expectWellFormed(problemsOf(parts.join("")));
        },
      ),
      { numRuns: 300 },
    );
  });

  it("any YAML value gives well-formed problems", async () => {
    const keys = fc.constantFrom(
      "title",
      "nodes",
      "topology",
      "sensor",
      "protocols",
      "audience",
      "kind",
      "link",
      "resonance",
    );
    const { value } = fc.letrec((tie) => ({
      value: fc.oneof({ maxDepth: 4 }, fc.jsonValue({ maxDepth: 1 }), fc.double(), tie("list"), tie("map")),
      list: fc.array(tie("value"), { maxLength: 3 }),
      map: fc.dictionary(fc.oneof(keys, fc.string()), tie("value"), { maxKeys: 5 }),
    }));
    await fc.assert(
      fc.property(value, (any) => {
        expectWellFormed(problemsOf(stringify(any)));
      }),
      { numRuns: 200 },
    );
  });

  it("a valid scenario with one random value loads or gives well-formed problems", async () => {
    await fc.assert(
      fc.property(scenarios(), fc.nat(), fc.jsonValue({ maxDepth: 2 }), (scenario, where, value) => {
        const paths = pathsOf(scenario);
        const text = stringify(scenario);
        const result = parseScenario(text, {
          file: "x.yaml",
          set: [`${paths[where % paths.length]}=${JSON.stringify(value)}`],
        });
        if (!result.ok) expectWellFormed(result.problems);
      }),
      { numRuns: 150 },
    );
  });
});

/** The paths of all values in mappings. */
function pathsOf(value: object, prefix = ""): string[] {
  return Object.entries(value).flatMap(([key, inner]) => {
    const path = `${prefix}${key}`;
    const isMap = typeof inner === "object" && inner !== null && !Array.isArray(inner);
    return [path, ...(isMap ? pathsOf(inner, `${path}.`) : [])];
  });
}

it.each(["protocols.p", "sensor", "encoder", "radio", "battery", "topology"])(
  "reports a kind of %s that cannot be converted to text",
  (path) => {
    const text = "title: t\nduration: 1 min\nnodes: { count: 2 }\ntopology: line\nprotocols: { p: send-all }\n";
    expect(parseScenario(text, { file: "t.yaml", set: [`${path}={ kind: { toString: 0 } }`] }).ok).toBe(false);
  },
);
