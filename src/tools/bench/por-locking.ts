import { run } from "../../run/run.ts";
import { read } from "../project.ts";
import { scenarioOf } from "../scenarios.ts";
import { choiceOf, numberOf, optionsOf } from "./options.ts";

const values = optionsOf({
  nodes: { type: "string", default: "24,100,400,2000" },
  coupling: { type: "string", default: "mean" },
  seeds: { type: "string", default: "hall-1,hall-2" },
});
const coupling = choiceOf("coupling", values.coupling, ["mean", "kuramoto", "pulse", "root"]);
const counts = values.nodes.split(",").map((count) => numberOf("nodes", count, { least: 2, isWhole: true }));
const text = read("scenarios/por-locking.yaml");
const runWith = (set: readonly string[]) => run(scenarioOf(text, set), () => "").result;
const seeds = values.seeds.split(",");
const NODES = 24;
const EPISODES = ["4 h", "1 h", "20 min", "5 min"];
const DRIFTS_PPM = [5, 20, 50, 100];

function scaled(count: number, rule: string): string {
  const runs = seeds.map((seed) => {
    const { protocols } = runWith([
      `seed=${JSON.stringify(seed)}`,
      `nodes.count=${count}`,
      "nodes.placement.columns=null",
      "duration=1 h",
      `protocols={ por: { coupling: ${rule} } }`,
    ]);
    const { lockTimeS, residualJitterUs, energyByStateJ } = protocols.por.metrics;
    const radioJ = energyByStateJ.transmit + energyByStateJ.receive;
    return [lockTimeS ?? Number.NaN, (residualJitterUs ?? Number.NaN) / 1000, (radioJ / count) * 1000];
  });
  const [lockS, errorMs, radioMj] = [0, 1, 2].map((i) => runs.reduce((sum, run) => sum + run[i], 0) / runs.length);
  return `${lockS.toFixed(0)}; ${errorMs.toFixed(2)}; ${radioMj.toFixed(0)}`;
}

function cell(driftPpm: number, every: string): string {
  const sum = { messages: 0, without: 0, with: 0, reachedWithout: 0, reachedWith: 0 };
  for (const seed of seeds) {
    const { protocols, durationS } = runWith([
      `seed=${JSON.stringify(seed)}`,
      `nodes.clockDrift=${driftPpm} ppm`,
      `sensor.episode.every=${every}`,
      `protocols.resonance-por.phase.coupling=${coupling}`,
    ]);
    const plain = protocols.resonance.metrics;
    const locked = protocols["resonance-por"].metrics;
    sum.messages += (plain.transmissions / NODES / durationS) * 3600;
    sum.without += plain.energyJ;
    sum.with += locked.energyJ;
    sum.reachedWithout += plain.deliveryRatio!;
    sum.reachedWith += locked.deliveryRatio!;
  }
  const ratio = (reached: number) => (reached / seeds.length).toFixed(3);
  const messages = (sum.messages / seeds.length).toFixed(1);
  return `${messages}: ${(sum.with / sum.without).toFixed(2)} (${ratio(sum.reachedWithout)}, ${ratio(sum.reachedWith)})`;
}

const RULES = [...new Set([coupling, "root"])];
console.log(`| nodes |${RULES.map((rule) => ` ${rule} |`).join("")}`);
console.log(`|---:|${RULES.map(() => "---|").join("")}`);
for (const count of counts) console.log(`| ${count} |${RULES.map((rule) => ` ${scaled(count, rule)} |`).join("")}`);

console.log(`\n| clocks off by, ppm |${EPISODES.map((every) => ` episodes every ${every} |`).join("")}`);
console.log(`|---:|${EPISODES.map(() => "---|").join("")}`);
for (const driftPpm of DRIFTS_PPM) {
  const cells = EPISODES.map((every) => ` ${cell(driftPpm, every)} |`).join("");
  console.log(`| ${driftPpm} |${cells}`);
}
