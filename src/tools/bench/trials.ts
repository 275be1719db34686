/**
 * Throughput of small runs, as `resonance hunt` makes them: each protocol of the scenarios in scenarios/hunt on five nodes for ten
 * minutes, with one reboot, loaded from an object and checked.
 * Usage: npm run bench -- trials [--scenario links] [--runs 500]
 * One line of JSON per scenario, after as many runs of warm-up: runs per second of processor time, without and with a control run.
 */
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { parse } from "yaml";
import { judgeTrial } from "../../features/hunt/judge.ts";
import { root } from "../project.ts";
import { cpuSeconds } from "./measure.ts";
import { choiceOf, numberOf, optionsOf } from "./options.ts";

const FOLDER = resolve(root, "scenarios/hunt");
const REBOOT = { kind: "down", who: "node-2", at: "2 min", for: "30 s" };

const values = optionsOf({ scenario: { type: "string" }, runs: { type: "string", default: "500" } });
const runs = numberOf("runs", values.runs, { least: 1, isWhole: true });
// Skip the inference scenario: running a language model is not a small run.
const names = readdirSync(FOLDER).flatMap((file) => (file === "inference.yaml" ? [] : [file.replace(".yaml", "")]));

// A scenario given as an object names its modules relative to the working directory.
process.chdir(FOLDER);
for (const name of values.scenario === undefined ? names : [choiceOf("scenario", values.scenario, names)]) {
  const { protocols, sweep: _, ...base } = parse(readFileSync(resolve(FOLDER, `${name}.yaml`), "utf8"));
  const entries = Object.entries(protocols);
  const rate = (seed: string, check?: object) => {
    const startS = cpuSeconds();
    for (let run = 0; run < runs; run++) {
      const protocols = Object.fromEntries([entries[run % entries.length]]);
      const trial = { ...base, seed: `${seed}-${run}`, duration: "10 min", faults: [REBOOT], protocols, check };
      const { refused } = judgeTrial(trial);
      if (refused !== undefined) throw new Error(refused);
    }
    return Math.round(runs / (cpuSeconds() - startS));
  };
  rate("warm-up");
  const rates = { perSecond: rate("plain"), withControlPerSecond: rate("control", { recovery: "5 min" }) };
  console.log(JSON.stringify({ scenario: name, ...rates }));
}
