/** Builds the network and the protocols of a validated scenario. */

import {
  aboutProtocol,
  type Diagnostic,
  diagnose,
  distinctDiagnostics,
} from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { C_PER_MAH } from "../../../models/base/units.ts";
import { capacityChargeC } from "../../../models/battery/battery.ts";
import { withEncodingRemedy } from "../../../models/data/table/invalid-bytes.ts";
import { lazily } from "../../../models/sensor/alarm-windows.ts";
import { rplProbingDutyCycle } from "../../../sim/net/rpl/rpl.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { isWithin, overriddenPaths, splitByNetwork } from "../../scenario/network-overrides.ts";
import { quantityText } from "../../scenario/quantity.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { valueAt } from "../../scenario/shape.ts";
import { placeholdersIn } from "../../scenario/tune/tune-defaults.ts";
import { SetupError } from "../base/setup-error.ts";
import { burstOverflowWarnings } from "../checks/burst-overflow.ts";
import { mixedNetworkWarnings } from "../checks/lorawan-checks.ts";
import { ownMacWarnings } from "../checks/own-mac.ts";
import { oversizedMessageWarnings } from "../checks/packet-fit.ts";
import { pulseCurrentWarnings, sagWarnings } from "../checks/pulse-current.ts";
import { unusedSettingWarnings } from "../checks/unused-settings.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import { withAdrFallback } from "../plan/lorawan-fallback.ts";
import { needsSurvey, surveyRoutes } from "../plan/surveyed-routes.ts";
import { referenceCurves, referenceValues } from "../result/reference-values.ts";
import type { FileTexts } from "../site/file-texts.ts";
import { buildProtocol } from "./protocol.ts";
import { buildWorld } from "./world.ts";

/** A scenario's network and protocols; `diagnostics` covers both. */
export interface BuiltScenario extends BuiltWorld {
  readonly protocols: readonly BuiltProtocol[];
  /** The scenario at the start of the run. */
  readonly scenario: Scenario;
  /** The scenario at its end, if the run is forked. */
  readonly lastFork?: Scenario;
  /** One for each network, if protocols override `radio`, `routing` or `rpl`. A protocol must run in its own: see {@link partOf}. */
  readonly parts?: readonly BuiltScenario[];
  /** Present if its test alarms follow RPL's routes: a protocol's own world, which takes a simulation to find. */
  readonly surveyedWorld?: ((protocol: string) => BuiltWorld) | undefined;
}

/**
 * Builds everything that a run needs.
 * @param dataSeed the seed of the sensor data, if not the scenario's
 * @throws SetupError for inconsistent settings
 */
export function build(scenario: Scenario, text: FileTexts, dataSeed?: string): BuiltScenario {
  // Only reports use them, but an error should come before the simulation.
  for (const check of [referenceValues, referenceCurves]) check(scenario.settings);
  const { encodingWarnings = [] } = text;
  const parts = withEncodingRemedy(encodingWarnings, () =>
    splitByNetwork(scenario).flatMap((part) =>
      withOverrideErrors(scenario, part, () =>
        withAdrFallback(part, (candidate) => buildExactly(candidate, text, dataSeed)),
      ),
    ),
  );
  const built = parts[0].scenario === scenario ? parts[0] : joinParts(scenario, parts);
  return { ...built, diagnostics: [...encodingWarnings, ...unusedSettingWarnings([scenario]), ...built.diagnostics] };
}

function buildExactly(scenario: Scenario, text: FileTexts, dataSeed: string | undefined): BuiltScenario {
  const { settings } = scenario;
  const world = buildWorld(scenario, text, dataSeed);
  const protocols = Object.keys(settings.protocols).map((name) => {
    const protocol = buildProtocol(world, name, settings);
    const ofProtocol = [
      ...oversizedMessageWarnings(world, protocol, settings),
      ...burstOverflowWarnings(world, protocol, settings),
    ];
    return { ...protocol, diagnostics: [...protocol.diagnostics, ...ofProtocol] };
  });
  // The network's own warning counts on relays, and names fewer nodes.
  const isReachDiagnosed = protocols.every((built) =>
    built.diagnoses.some(({ code }) => code === "beyond-access-point"),
  );
  const diagnostics = distinctDiagnostics([
    ...world.diagnostics.filter((diagnostic) => !(isReachDiagnosed && diagnostic.code === "unreachable-nodes")),
    ...mixedNetworkWarnings(world, protocols),
    ...routingLoadWarnings(world, protocols, scenario),
    ...ownMacWarnings(scenario, protocols),
    ...placeholderWarnings(scenario),
    ...capacityNotes(scenario.settings, world.world.nodes),
    ...sagWarnings(world.world, protocols),
    ...pulseCurrentWarnings(
      world.world,
      protocols.map(({ protocol }) => protocol),
    ),
    ...protocols.flatMap((protocol) => protocol.diagnostics),
  ]);
  const surveys = new Map(
    protocols.map(({ name, protocol }) => [
      name,
      lazily(() => {
        const parents = surveyRoutes(world, protocol);
        return parents === undefined ? world : buildWorld(scenario, text, dataSeed, parents);
      }),
    ]),
  );
  const survey = needsSurvey(settings) && { surveyedWorld: (name: string) => surveys.get(name)!() };
  return { ...world, protocols, diagnostics, scenario, ...survey };
}

type Divisible = BuiltWorld & Pick<BuiltScenario, "parts" | "surveyedWorld">;

/** The part of a built scenario in which a protocol runs. */
export function partOf<Built extends Divisible>(built: Built, protocol: string): Built | BuiltScenario {
  const part = networkOf(built, protocol);
  if (part.surveyedWorld === undefined) return part;
  return { ...part, ...part.surveyedWorld(protocol), diagnostics: part.diagnostics, surveyedWorld: undefined };
}

/** Like {@link partOf}, but never simulates: its faults strike the planned routes. */
export function networkOf<Built extends Divisible>(built: Built, protocol: string): Built | BuiltScenario {
  return built.parts?.find(({ protocols }) => protocols.some(({ name }) => name === protocol)) ?? built;
}

/** Joins the parts of a scenario. The first provides what they have in common, such as positions and samples. */
export function joinParts(scenario: Scenario, parts: readonly BuiltScenario[]): BuiltScenario {
  const byName = new Map(parts.flatMap(({ protocols }) => protocols.map((protocol) => [protocol.name, protocol])));
  const protocols = Object.keys(scenario.settings.protocols).map((name) => byName.get(name)!);
  const roles = ({ world, faults }: BuiltScenario) =>
    JSON.stringify([world.nodes.map((node) => !node.battery), faults]);
  const unequal = diagnose(
    "unequal-roles",
    "its radio settings change which nodes are mains-powered or fail, compared with the first protocol. Name those nodes (nodes.mains, faults) to keep them equal.",
    { path: "nodes.mains" },
  );
  const subscriptions = ({ audience }: BuiltScenario) => audience.rules.nearby?.subscribersOf.join(";");
  const unequalAudience = diagnose(
    "unequal-roles",
    "its radio settings change which nodes lie within audience.hops, compared with the first protocol. Give all protocols the same power and CCA threshold.",
    { path: "audience.hops" },
  );
  const meshes = parts.flatMap((part) =>
    part.context.hearsAfterSending ? [] : part.protocols.filter(({ protocol }) => !protocol.usesLorawan),
  );
  // The common routing has an effect if any protocol uses it.
  const inheritsRouting = ({ name }: BuiltProtocol) => !overriddenPaths(scenario, name).includes("routing");
  const isRplUsed = protocols.some((protocol) => protocol.protocol.routes === "rpl" && inheritsRouting(protocol));
  const diagnostics = attributeDiagnostics(parts, (part) => [
    ...part.diagnostics.filter(
      ({ code }) => !(code === "rpl-unused" && isRplUsed && part.protocols.every(inheritsRouting)),
    ),
    ...mixedNetworkWarnings(part, [...part.protocols, ...meshes]),
    ...(roles(part) === roles(parts[0]) ? [] : [unequal]),
    ...(subscriptions(part) === subscriptions(parts[0]) ? [] : [unequalAudience]),
  ]);
  return { ...parts[0], scenario, parts, protocols, diagnostics };
}

/** Lists the parts' diagnostics once each. One that holds only in some networks is attributed to each of their protocols. */
function attributeDiagnostics(
  parts: readonly BuiltScenario[],
  diagnosticsOf: (part: BuiltScenario) => readonly Diagnostic[],
): Diagnostic[] {
  const found = parts.flatMap((part) =>
    distinctDiagnostics(diagnosticsOf(part)).map((diagnostic) => ({ part, diagnostic })),
  );
  return [...Map.groupBy(found, ({ diagnostic }) => JSON.stringify(diagnostic)).values()].flatMap((holders) => {
    const [{ diagnostic }] = holders;
    if (diagnostic.protocol !== null || holders.length === parts.length) return [diagnostic];
    return holders.flatMap(({ part }) => part.protocols.flatMap(({ name }) => aboutProtocol(name, [diagnostic])));
  });
}

/** Lists the parts' assumptions once each. Those that hold only for some protocols start with their names. */
export function attributeAssumptions(
  parts: readonly BuiltScenario[],
  textsOf: (part: BuiltScenario) => readonly string[],
  labelOf = (protocol: string) => protocol,
): readonly string[] {
  const lists = parts.map(textsOf);
  if (parts.length === 1) return lists[0];
  return [...new Set(lists.flat())].map((text) => {
    const holders = parts.filter((_, i) => lists[i].includes(text));
    const names = holders.flatMap(({ protocols }) => protocols.map(({ name }) => labelOf(name)));
    return holders.length === parts.length ? text : `${[...new Set(names)].join(", ")}: ${text}`;
  });
}

/** Builds a part of a scenario. An error points to the override at fault, or else names the overrides in effect. */
function withOverrideErrors<T>(scenario: Scenario, part: Scenario, build: () => T): T {
  try {
    return build();
  } catch (error) {
    const [name] = Object.keys(part.settings.protocols);
    const paths = part === scenario ? [] : overriddenPaths(scenario, name);
    if (!(error instanceof SetupError) || paths.length === 0 || error.path[0] === "protocols") throw error;
    const { path, found, expected, hint, cause } = error;
    if (paths.some((given) => isWithin(path.join("."), given) || isWithin(given, path.join("."))))
      throw new SetupError(["protocols", name, ...path], found, expected, hint, cause);
    const own = `with ${name}'s own ${paths.join(", ")}`;
    throw new SetupError(path, `${found}, ${own}`, expected, hint, `${own}, ${cause}`);
  }
}

/** Warns of the filters that `tune` has not chosen yet. */
function placeholderWarnings(scenario: Scenario): readonly Diagnostic[] {
  return placeholdersIn(scenario).flatMap((path) => {
    const value = String(valueAt(scenario.readable, path.split(".")));
    const text = `${path} is ${value}, which is a placeholder, not a tuned value. Run resonance sweep on this scenario, and then the tuned.yaml that it writes; or write a value.`;
    return aboutProtocol(path.split(".")[1], [diagnose("placeholder-filter", text, { path, values: { value } })]);
  });
}

/** Channel share that triggers a warning. Our choice: a tenth of the congestion level (`channel-load.ts`). */
const ROUTING_LOAD_LIMIT = 0.05;

/** A flood runs without RPL, and so lacks the precomputed routes along which its nodes would ask for anchors. */
function losesRoutesToAnchors({ protocol, traits }: BuiltProtocol): boolean {
  return protocol.routes === "none" && traits.sentAnchors !== undefined;
}

/** Warns if no protocol runs the scenario's RPL, or if its link probing loads the channel. */
function routingLoadWarnings(
  { world: { routing, rpl, nodes, movement }, medium, context }: BuiltWorld,
  protocols: readonly BuiltProtocol[],
  { written }: Scenario,
): readonly Diagnostic[] {
  if (routing !== "rpl" || context.gateways === 0) return [];
  // The list of inactive settings covers protocols with their own frames.
  if (protocols.every(({ protocol }) => protocol.drivesRadio ?? protocol.usesPhy)) return [];
  if (protocols.every(({ protocol }) => protocol.routes !== "rpl"))
    // Under `tune`, it may be the default.
    return written.routing === undefined || (movement === undefined && protocols.some(losesRoutesToAnchors))
      ? []
      : [
          diagnose("rpl-unused", "routing: rpl has no effect: no protocol needs multi-hop routes here. Remove it.", {
            path: "routing",
          }),
        ];
  if (medium.slow === undefined) return [];
  const probes = (node: number) => !nodes[node].isGateway && medium.hearsBroadcasts?.(node) !== false;
  const proberCounts = nodes.map((_, node) => {
    let count = probes(node) ? 1 : 0;
    medium.eachReceiver(node, (other) => {
      if (probes(other)) count++;
    });
    return count;
  });
  const maxProbers = proberCounts.reduce((a, b) => Math.max(a, b), 0);
  const share = maxProbers * rplProbingDutyCycle(medium.slow, rpl);
  if (share < ROUTING_LOAD_LIMIT) return [];
  const { name } = nodes[proberCounts.indexOf(maxProbers)];
  const text = `With routing: rpl, link probing alone uses ${formatShare(share)} of the channel around ${name}, regardless of the protocol (rpl.probeInterval).`;
  return [diagnose("probing-load", text, { path: "rpl.probeInterval", values: { share, node: name } })];
}

/** One note for each such capacity and each supply voltage at which nodes use it. */
function capacityNotes(settings: Settings, nodes: readonly NodeSpec[]): Diagnostic[] {
  return [settings, ...(settings.nodes.groups ?? [])].flatMap(({ battery }, place) => {
    const capacity = battery && "capacity" in battery ? battery.capacity : undefined;
    if (typeof capacity !== "object") return [];
    const path = `${place === 0 ? "" : `nodes.groups.${place - 1}.`}battery.capacity`;
    const users = nodes.filter((node) => node.battery?.capacityC === capacityChargeC(capacity, node.board));
    return [...new Set(users.map(({ board }) => board.supplyV))].map((supplyV) => {
      const capacityMah = capacityChargeC(capacity, { supplyV }) / C_PER_MAH;
      const text = `A capacity of ${quantityText("energy", capacity.energy)} is ${Number(capacityMah.toPrecision(3))} mAh at the board's supply voltage of ${supplyV} V.`;
      return diagnose("capacity-as-energy", text, { path, values: { energyJ: capacity.energy, supplyV, capacityMah } });
    });
  });
}
