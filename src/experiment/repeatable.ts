/** Checks that user code is deterministic: it might read a clock or keep state between runs. */
import { type CustomKindUse, findCustomKindUses } from "../scenario/own-modules.ts";
import type { BuiltScenario } from "./build/build.ts";
import { SetupError } from "./build/setup-error.ts";
import { runProtocol } from "./protocol-run.ts";
import type { RunResult } from "./result.ts";

/**
 * Rebuilds the scenario and repeats every run that involves user code.
 * @param watches whether the second run checks invariants
 * @returns the result, with the second run's warnings
 * @throws SetupError if the runs differ
 */
export function* checkDeterminism(
  result: RunResult,
  first: BuiltScenario,
  build: () => BuiltScenario,
  watches: boolean,
): Generator<string, RunResult> {
  // Boards and batteries are only data.
  const uses = findCustomKindUses(first.scenario.settings).filter(({ model }) => !["board", "battery"].includes(model.ownKind));
  if (uses.length === 0) return result;
  const built = build();
  const warnings: string[] = [];
  for (const one of built.protocols) {
    const own = uses.filter(({ path }) => path[0] !== "protocols" || path[1] === one.name);
    if (own.length === 0) continue;
    const steps = runProtocol(built, one, { isChecked: watches });
    let step = steps.next();
    for (; !step.done; step = steps.next()) yield one.name;
    const { digest, metrics, violations = [] } = step.value.result;
    const before = result.protocols[one.name]!;
    if (digest !== before.digest) throw nondeterminismError(own, `two digests (${before.digest}, ${digest})`);
    // Digests do not cover energy.
    if (JSON.stringify(metrics) !== JSON.stringify(before.metrics)) throw nondeterminismError(own, "different metrics");
    if (before.violations === undefined)
      for (const { node, what } of violations) warnings.push(`${one.name}: ${node} ${what}. --check gives details.`);
  }
  return { ...result, warnings: [...result.warnings, ...warnings] };
}

/** Warns about possibly nondeterministic code, even if two runs matched, and about protocols that deliver nothing. */
export function userCodeWarnings({ scenario }: BuiltScenario, protocols: RunResult["protocols"]): readonly string[] {
  const uses = findCustomKindUses(scenario.settings);
  const places = new Set(uses.flatMap(({ unsteady }) => unsteady ?? []));
  const unheard = uses.flatMap(({ model, path: [, name] }) => {
    const metrics = model.ownKind === "protocol" ? protocols[name]?.metrics : undefined;
    return metrics !== undefined && metrics.transmissions > 0 && metrics.deliveries === 0 ? [name] : [];
  });
  return [
    ...Array.from(
      places,
      (place) => `${place}: if this affects the simulation, the run is not reproducible from its seed.`,
    ),
    ...unheard.map(
      (name) =>
        `${name}: no reading was delivered. Where frames arrive, receivers have to call host.deliver with the sender's time stamp.`,
    ),
  ];
}

function nondeterminismError(uses: readonly CustomKindUse[], found: string): SetupError {
  const { path, model, unsteady } = uses.find((use) => use.unsteady !== undefined) ?? uses.at(-1)!;
  const cure =
    model.ownKind === "protocol"
      ? "take randomness from host.random() and the time from host.clockUs(), and keep all state inside node()"
      : "use the RNG stream that the simulator provides, read no clock, and keep nothing from one build to the next";
  const others = uses.length > 1 && unsteady === undefined ? `${uses.map(({ name }) => name).join(" or ")}: ` : "";
  return new SetupError(
    path,
    `${found} in two runs with one seed${unsteady === undefined ? "" : `, and ${unsteady}`}`,
    "deterministic code",
    `${others}${cure}`,
  );
}
