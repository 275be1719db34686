/** A synthetic study for each kind of figure beside a conclusion. */
import type { Study, SweptValue } from "../../src/study/study.ts";
import { type MadeArm, studyOf } from "../study/conclusion/made-study.ts";

const verdict = { by: "energy", require: ["nrmse <= 0.05"] };
const axis = (path: string, values: readonly SweptValue[]) => ({
  paths: [path],
  steps: values.map((value) => [value]),
  isChoice: path.startsWith("protocols."),
});
const arm = (protocol: string, energyJ: number, nrmse = 0.04) => ({
  protocol,
  kind: protocol.startsWith("resonance") ? "resonance" : protocol,
  energyJ,
  world: () => ({ nrmse }),
});
const RIVALS = [
  arm("mqtt", 90, 0.003),
  arm("mqtt-deadband", 32),
  arm("resonance", 20, 0.2),
  arm("resonance-tree", 30),
  arm("resonance-full", 50),
];

function withFactor(path: string, values: readonly SweptValue[], rivals = RIVALS): Study {
  const arms = values.flatMap((value, i) =>
    rivals.map((one) => ({ ...one, energyJ: one.energyJ * (i + 1), circumstances: { [path]: value } })),
  );
  return { ...studyOf(arms, 5), axes: [axis(path, values)] };
}

const STEPS = [1, 2, 4];
const [DELTA, THRESHOLD] = ["protocols.mqtt-deadband.delta", "protocols.resonance.threshold"];
const curve = (protocol: string, path: string, energyJ: number): MadeArm[] =>
  STEPS.map((step) => ({ ...arm(protocol, energyJ / step, 0.02 * step), choices: { [path]: step } }));
const matched = {
  ...studyOf([RIVALS[0], ...curve("mqtt-deadband", DELTA, 70), ...curve("resonance", THRESHOLD, 45)], 5),
  axes: [axis(DELTA, STEPS), axis(THRESHOLD, STEPS)],
};

export const STUDIES = {
  run: { ...studyOf(RIVALS, 1), verdict },
  bars: { ...studyOf(RIVALS, 5), verdict },
  groups: { ...withFactor("topology.kind", ["line", "grid"]), verdict },
  factor: { ...withFactor("nodes.count", [10, 20, 40]), verdict },
  single: withFactor("nodes.count", [10, 20, 40], RIVALS.slice(0, 1)),
  matched,
  limited: { ...matched, verdict },
} satisfies { readonly [name: string]: Study };
