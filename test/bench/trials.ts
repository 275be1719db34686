/**
 * Throughput of small runs, as `resonance hunt` makes them: each protocol of the scenarios in scenarios/hunt on five nodes for ten
 * minutes, with one reboot, loaded from an object and checked.
 * Usage: node test/bench/start.ts trials [--scenario links] [--rounds 10]
 * One line of JSON per scenario, with processor time after as many rounds of warm-up; `digest` sums the digests of all its runs.
 */
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { parse } from "yaml";
import { loadScenario } from "../../src/platform/node/load-scenario.ts";
import { run } from "../../src/run/run.ts";
import { cpuSeconds } from "./measure.ts";
import { choiceOf, numberOf, optionsOf } from "./options.ts";

const FOLDER = resolve(import.meta.dirname, "../../scenarios/hunt");
const REBOOT = { kind: "down", who: "node-2", at: "2 min", for: "30 s" };

const values = optionsOf({ scenario: { type: "string" }, rounds: { type: "string", default: "10" } });
const rounds = numberOf("rounds", values.rounds, { least: 1, isWhole: true });
// Sensing nodes only: computers that run a language model are no small run.
const names = readdirSync(FOLDER).flatMap((file) => (file === "inference.yaml" ? [] : [file.replace(".yaml", "")]));

for (const name of values.scenario === undefined ? names : [choiceOf("scenario", values.scenario, names)]) {
  const { protocols, sweep: _, ...base } = parse(readFileSync(resolve(FOLDER, `${name}.yaml`), "utf8"));
  let digest = 0n;
  const runRounds = (first: number) => {
    const startS = cpuSeconds();
    for (let seed = first; seed < first + rounds; seed++) {
      for (const [protocol, settings] of Object.entries(protocols)) {
        const trial = { ...base, seed, duration: "10 min", faults: [REBOOT], protocols: { [protocol]: settings } };
        const { scenario, text } = loadScenario(trial);
        const { result } = run(scenario, text, { isChecked: true });
        digest += BigInt(`0x${result.protocols[protocol].digest}`);
      }
    }
    return cpuSeconds() - startS;
  };
  runRounds(0);
  const perSecond = Math.round((rounds * Object.keys(protocols).length) / runRounds(rounds));
  console.log(JSON.stringify({ scenario: name, perSecond, digest: BigInt.asUintN(64, digest).toString(16) }));
}
