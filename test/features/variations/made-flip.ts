/** Synthetic studies with a one-at-a-time sensitivity analysis. */
import type { Study, SweptValue } from "../../../src/study/study.ts";
import { type MadeArm, studyOf } from "../../study/conclusion/made-study.ts";

const mqtt: MadeArm = { protocol: "mqtt", energyJ: 100 };
const resonance: MadeArm = { protocol: "resonance", energyJ: 80 };

/** Resonance's energy, J, for each value of a setting, the scenario's own value first. MQTT always uses 100 J. */
export type Range = readonly [name: string, values: readonly (readonly [SweptValue, number])[]];

/** A study with these ranges. */
export function varied(ranges: readonly Range[], seeds = 12): Study {
  const study = studyOf([mqtt, resonance], seeds);
  const [one, own] = study.arms;
  const arms = ranges.flatMap(([name, values]) =>
    values.slice(1).map(([value, energyJ]) => ({ ...resonance, choices: { [name]: value }, energyJ })),
  );
  const others = studyOf(arms, seeds).arms.map((arm) => ({ ...arm, choices: {} }));
  let next = 0;
  return {
    ...study,
    flip: {
      arms: others,
      ranges: ranges.map(([name, values]) => ({
        name,
        source: "made up",
        isOrdered: true,
        own: 0,
        steps: values.map(([value], i) => ({ value, arms: [one!.id, i === 0 ? own!.id : others[next++]!.id] })),
      })),
    },
  };
}

/** Steps of 1 s, 2 s …; the first is the scenario's own. */
export const range = (name: string, ...energies: readonly number[]): Range => [
  name,
  [80, ...energies].map((energyJ, i) => [`${i + 1} s`, energyJ] as const),
];
