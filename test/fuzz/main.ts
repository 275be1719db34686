/** Usage: npm run fuzz -- [CASES per parser] [SEED] [PARSER…]. Saves the input of each finding in out/fuzz/. */
import { randomInt } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { fuzz } from "../../src/tools/fuzz/fuzz.ts";
import { mutatedInput } from "../../src/tools/fuzz/mutate.ts";
import { TARGETS } from "./targets.ts";

const [casesText = "20000", seedText = String(randomInt(1e9)), ...names] = process.argv.slice(2);
const [cases, seed] = [Number(casesText), Number(seedText)];
if (!(cases >= 1 && Number.isInteger(seed) && names.every((name) => name in TARGETS))) {
  console.error(`Usage: npm run fuzz -- [CASES] [SEED] [${Object.keys(TARGETS).join("|")}]…`);
  process.exit(2);
}
console.log(`Seed ${seed}, ${cases} cases per parser`);
for (const name of names.length > 0 ? names : Object.keys(TARGETS)) {
  const { counts, findings } = await fuzz({ module: import.meta.resolve("./targets.ts"), only: [name], cases, seed });
  console.log(name, { ...counts[name], findings: findings.length });
  for (const { index, outcome, detail = "" } of findings) {
    const path = `out/fuzz/${name}-${seed}-${index}`;
    mkdirSync("out/fuzz", { recursive: true });
    writeFileSync(path, mutatedInput(TARGETS[name]!, seed, index));
    console.log(`${path}: ${outcome} ${detail}`);
    process.exitCode = 1;
  }
}
