/** The shipped example of the whole system at three sizes, with its parts added one at a time. */
import { parse } from "yaml";
import { sumOf } from "../../../../models/base/sums.ts";
import { valuesBySeed } from "../../../study/estimate.ts";
import type { Study } from "../../../study/study.ts";
import { read } from "../../project.ts";
import { findArm, meanOf, ratioOf } from "../contest.ts";
import type { Studies } from "../definition.ts";

const FILE = "scenarios/whole-system.yaml";

/** The protocols, each of which differs from the one before it in one part. */
export const STEPS = ["mqtt", "mqtt-masked", "letters", "minilm", "v-frames", "gossip", "phase-lock", "whole"] as const;

/** By the number of nodes: among several gateways, this chance of forwarding was the cheapest rule to deliver 99 % on another seed. */
export const FORWARDING_PROBABILITY = { 200: 0.2, 1000: 0.1 } as const;

/** The overrides that add the steps between the example's `letters` and its `whole`. */
function addSteps(probability?: number): readonly string[] {
  const { title, route, ttl, forward, framing, phase, alignment, ...filter } = parse(read(FILE)).protocols.whole;
  const gossip = {
    ...filter,
    framing,
    route,
    ttl,
    forward: probability === undefined ? forward : { kind: "probabilistic", probability },
  };
  const steps = {
    minilm: { ...filter, route: "tree" },
    "v-frames": { ...filter, route: "tree", framing },
    gossip,
    "phase-lock": { ...gossip, phase },
    "whole.forward": gossip.forward,
  };
  return Object.entries(steps).map(([path, value]) => `protocols.${path}=${JSON.stringify(value)}`);
}

function measure(study: Study) {
  const arms = STEPS.map((name) => findArm(study, name));
  const total = (step: number, metric: string): number => sumOf(valuesBySeed(arms[step], metric).map(Number));
  const whole = arms.at(-1)!;
  return {
    steps: arms.map((arm, step) => ({
      lifeDays: meanOf(arm),
      ratio: step === 0 ? undefined : ratioOf(arm, arms[step - 1]),
      pdr: meanOf(arm, "deliveryRatio").mean,
      missedAlarms: meanOf(arm, "missedAlarms").mean,
      messagesSaved: meanOf(arm, "messagesSaved").mean,
      forwardsEach: total(step, "forwards") / total(step, "transmissions"),
      idleShare: total(step, "energyByStateJ.idleListening") / total(step, "energyJ"),
    })),
    mqttLead: ratioOf(findArm(study, "mqtt-masked"), whole),
    alignedShare: meanOf(whole, "alignedShare").mean,
    alignTimeS: meanOf(whole, "alignTimeS").mean,
  };
}

export const WHOLE_SYSTEM_STUDIES = {
  "whole-30": { file: FILE, set: addSteps(), seeds: 4, measure },
  "whole-200": {
    file: FILE,
    set: [
      "nodes.count=200",
      "nodes.gateways=6",
      "warmup=40 min",
      "duration=60 min",
      ...addSteps(FORWARDING_PROBABILITY[200]),
    ],
    seeds: 3,
    measure,
  },
  "whole-1000": {
    file: FILE,
    set: [
      "nodes.count=1000",
      "nodes.gateways=30",
      "warmup=6 min",
      "duration=16 min",
      "protocols.whole.alignment.preloaded=true",
      ...addSteps(FORWARDING_PROBABILITY[1000]),
    ],
    seeds: 6,
    measure,
  },
} satisfies Studies;
