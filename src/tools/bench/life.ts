/**
 * Compares followed lives with direct simulation of the same seed.
 * Usage: npm run bench -- life [--only NAME] [--set KEY=VALUE]
 * Prints one line of JSON per network. All of them take about 20 minutes of CPU.
 */
import { followNetwork, LIFE_NETWORKS, type LifeNetwork, markErrors } from "./life-comparison.ts";
import { choiceOf, optionsOf, orRefused } from "./options.ts";

const NAMES = Object.keys(LIFE_NETWORKS) as (keyof typeof LIFE_NETWORKS)[];
const values = optionsOf({
  only: { type: "string", multiple: true, default: NAMES },
  set: { type: "string", multiple: true, default: [] },
});
const round = (value: number): number => Number(value.toFixed(1));

for (const name of values.only.map((text) => choiceOf("only", text, NAMES))) {
  const { file, set = [] }: LifeNetwork = LIFE_NETWORKS[name];
  const network = { file, set: [...set, ...values.set] };
  const followed = orRefused(() => followNetwork(network, true));
  const direct = orRefused(() => followNetwork(network, false));
  console.log(
    JSON.stringify({
      name,
      directDays: direct.days.map(round),
      errorsPercent: markErrors(followed, direct).map((error) => round(100 * error)),
      skippedPercent: round(100 * followed.skippedShare),
      directS: round(direct.cpuS),
      followedS: round(followed.cpuS),
    }),
  );
}
