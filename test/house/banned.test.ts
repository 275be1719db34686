/** Simulated code must be deterministic. `offences` scans source text for clocks, randomness, asynchrony and platform-dependent maths. */
import { describe, expect, it } from "vitest";
import { isCode, projectFiles, read } from "../../src/tools/project.ts";
import { offences } from "./banned.ts";
import { isDeterministic } from "./imports.ts";

/** Awaits the compilation of a library once, at import time and so before any run. */
const AWAITS_ON_IMPORT = "models/base/hashes.ts";

/** Contains `crypto`, the name of a field of the capability document on the wire. */
const HAS_CRYPTO_FIELD = "sim/protocol/resonance/handshake/";

/** These encode all texts before a run begins, and may wait for files meanwhile. */
const BEFORE_A_RUN = ["models/encoder/letter-grams.ts", "models/encoder/text-encoder.ts"];

/** Whether an offence is one of those that are allowed. */
function isAllowed(path: string, sentence: string): boolean {
  if (path.startsWith(HAS_CRYPTO_FIELD)) return sentence.startsWith("crypto: ");
  if (BEFORE_A_RUN.some((part) => path.startsWith(part))) return sentence.endsWith(": use synchronous code");
  return path === AWAITS_ON_IMPORT && sentence === "await: use synchronous code";
}

describe("simulated code", () => {
  it("uses nothing that differs between machines or runs", () => {
    const found = projectFiles()
      .filter((path) => isCode(path) && isDeterministic(path))
      .flatMap((path) =>
        offences(read(path))
          .filter(({ sentence }) => !isAllowed(path, sentence))
          .map(({ line, sentence }) => `${path}:${line} ${sentence}`),
      );
    expect(found).toEqual([]);
    expect(isAllowed("models/base/maths.ts", "await: use synchronous code")).toBe(false);
  });

  it.each([
    "const y = x ** 2;",
    "y **= 2;",
    "Math.pow(2, 3)",
    "Math . sin(x)",
    "Math['sin'](x)",
    "const { exp } = Math;",
    "Math.random()",
    "Date.now()",
    "new Date(0)",
    "Temporal.Now.instant()",
    "performance.now()",
    "setTimeout(f, 1)",
    "queueMicrotask(f)",
    "async () => 1",
    "x = await y",
    "new Promise(f)",
    "names.sort((a, b) => a.localeCompare(b))",
    "new Intl.Collator()",
    "n.toLocaleString()",
    "process.env.X",
    "globalThis.process",
    "for (const k in o) f(k);",
    "for (k in (a, o)) f(k);",
    "const m = import('./x.ts')",
    "import.meta.url",
    "const t = x ? process : y;",
    `const s = \`\${Math.cos(1)}\`;`,
  ])("is reported if it contains %s", (source) => {
    expect(offences(source).length).toBeGreaterThan(0);
  });

  it.each([
    "Math.sqrt(2) + Math.round(x) + Math.PI",
    "/* 2 ** 3, Math.sin, Date */ const s = 'Date.now() process **';",
    "for (const [k, v] of map) if (k in o) f(v);",
    "for (let i = ('a' in o) ? 1 : 0; i < n; i++) f(i);",
    "interface A { readonly process: number; performance?: string }",
    "state.process + this.crypto",
    "const re = /Math.sin(x) ** 2/;",
  ])("may contain %s", (source) => {
    expect(offences(source)).toEqual([]);
  });
});
