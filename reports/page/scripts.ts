/** Scripts embedded in a page: Vega, its expression interpreter and the client code. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { escapeInlineScript } from "./content-security-policy.ts";

const require = createRequire(import.meta.url);

/**
 * Converts the interpreter from an ES module to a classic script that attaches to the global `vega`.
 * @throws Error if the module's format has changed, rather than produce pages without charts
 */
function interpreterAsClassicScript(source: string): string {
  const imports = /^import (\{[^}]*\}) from 'vega-util';$/m;
  const exports = /^export \{ expression as expressionInterpreter \};$/m;
  if (!imports.test(source) || !exports.test(source)) throw new Error("vega-interpreter has changed unexpectedly");
  const body = source.replace(imports, "const $1 = vega;").replace(exports, "vega.expressionInterpreter = expression;");
  return `(() => {\n${body}\n})();`;
}

/**
 * The scripts in execution order, with third-party licences. They are read at module load, so that a long run can still write its page if
 * the files disappear meanwhile.
 */
export const PAGE_SCRIPTS: readonly string[] = readScripts().map(escapeInlineScript);

function readScripts(): readonly string[] {
  const vega = dirname(require.resolve("vega"));
  const interpreter = readFileSync(require.resolve("vega-interpreter"), "utf8");
  const licence = readFileSync(join(vega, "..", "LICENSE"), "utf8");
  return [
    `/*! Vega, and D3 in it (ISC licence, copyright Mike Bostock).\n${licence}*/\n${readFileSync(join(vega, "vega.min.js"), "utf8")}`,
    interpreterAsClassicScript(interpreter),
    readFileSync(fileURLToPath(new URL("./client/commands.mjs", import.meta.url)), "utf8"),
    readFileSync(fileURLToPath(new URL("./client/explorer.mjs", import.meta.url)), "utf8"),
    readFileSync(fileURLToPath(new URL("./client/client.mjs", import.meta.url)), "utf8"),
  ];
}
