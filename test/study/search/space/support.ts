import { run } from "../../../../src/run/run.ts";
import type { Parameters } from "../../../../src/scenario/sweep/axis.ts";
import { type SearchParameter, searchSpace } from "../../../../src/study/search/space/search-space.ts";
import { scenarioOf } from "../../../support/scenarios.ts";

/** Two hops deep at full power. Its one protocol is `p`. */
export const SITE = `
title: A corridor
duration: 3 h
warmup: 1 h
nodes: { count: 10, placement: { kind: line, spacing: 32 m } }
channel: { pathLoss: { shadowing: 0 dB } }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 1 h, lasts: 3 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: { tolerance: 5 Hz }
verdict: { require: [pdr >= 95 %] }
protocols: { p: mqtt-sn }
tune: auto
`;

const noFiles = () => "";

export const assignments = (settings: Parameters) => Object.entries(settings).map(([path, one]) => `${path}=${one}`);

export function spaceOf(set: readonly string[] = [], narrowed = {}, latencyLimitUs = 2e6) {
  return searchSpace(scenarioOf(SITE, set), noFiles, "p", { latencyLimitUs, narrowed });
}

/** The parameters by name, with paths within the protocol. */
export function parametersOf(...args: globalThis.Parameters<typeof spaceOf>) {
  const within = (patch: Parameters) =>
    Object.fromEntries(Object.entries(patch).map(([path, value]) => [path.replace("protocols.p.", ""), value]));
  return Object.fromEntries(
    spaceOf(...args).parameters.map((parameter) => {
      const values = parameter.patches.map((patch) => Object.values(patch)[0]);
      return [
        parameter.name,
        { ...parameter, patches: parameter.patches.map(within), values, first: values[parameter.start] },
      ];
    }),
  );
}

/** The settings with these values, and the other parameters at their starts. */
export function settingsAt(
  parameters: readonly SearchParameter[],
  patches: ReadonlyMap<SearchParameter, number> = new Map(),
): Parameters {
  const settings = {};
  for (const parameter of parameters)
    if (parameter.when?.(settings) ?? true)
      Object.assign(settings, parameter.patches[patches.get(parameter) ?? parameter.start]);
  return settings;
}

export function runAt(set: readonly string[], settings: Parameters) {
  return run(scenarioOf(SITE, [...set, ...assignments(settings)]), noFiles).result.protocols.p.metrics;
}
