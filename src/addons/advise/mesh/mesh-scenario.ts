/** Drafts a scenario for an existing mesh. Its comments mark the assumptions that mesh files cannot supply. */
import type { MeshNode } from "../../../../models/data/site/mesh.ts";
import { toMatchKey } from "../../../features/parse-amounts.ts";
import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { toSweptValue } from "../../../scenario/sweep/format-value.ts";
import type { MeshPlan, MeshSystem } from "./mesh-plan.ts";

/**
 * 3GPP's suburban macro cell with both antennas 1 m above the ground, as Meshtastic's own simulator has it (meshtastic/Meshtasticator,
 * lib/phy.py, model 5), at 868 MHz.
 */
const TOWN_PATH_LOSS = { kind: "log-distance", exponent: 4.49, referenceLoss: "147.2 dB", referenceDistance: "1000 m" };

const RADIOS: { readonly [system in MeshSystem]: object } = {
  meshtastic: { kind: "lora", preset: "LongFast", region: "eu868" },
  meshcore: { kind: "lora", preset: "MeshCore", region: "eu868" },
  thread: { kind: "ieee802154", listening: "always-on", leaves: "sleepy-leaf" },
};
const DEFAULT_BOARDS: { readonly [system in MeshSystem]: string } = {
  meshtastic: "rak4631",
  meshcore: "rak4631",
  thread: "nrf52840",
};

/** Protocol names in the drafted scenario. */
export const ARMS = {
  baseline: "by-the-clock",
  frequent: "often",
  hourly: "hourly",
  onChange: "changes",
  fewRelays: "few-relays",
  router: "one-router",
} as const;
/** Eight seeds all agree by chance with probability 1/128. Our choice. */
export const SEEDS = 8;
/**
 * All Meshtastic presets that fit the European band of 869.4 to 869.65 MHz. The first is the factory default; the last are dropped when
 * time is short.
 */
const PRESETS = ["LongFast", "MediumFast", "MediumSlow", "ShortFast", "ShortSlow", "LongModerate", "LongSlow"] as const;

export interface MeshScenarioOptions {
  /** The main file, with the links if any, and a separate file of positions, as the scenario names them. */
  readonly paths: { readonly mesh: string; readonly places?: string | undefined };
  readonly title: string;
  /** Line of sight instead of a town; used only without measured links. */
  readonly isOpen: boolean;
  /** Adds an arm in which only these nodes forward. */
  readonly relays?: readonly string[];
  /** Adds an arm with this node in Meshtastic's ROUTER role. */
  readonly router?: string | undefined;
  /** Keeps the receivers of IEEE 802.15.4 leaves on. */
  readonly leavesListen?: boolean;
}

/** For a mesh without measured links. Shadowing is off, since it would give the real, named nodes random links. */
function channelLines(system: MeshSystem, isOpen: boolean): readonly string[] {
  const shadowing = "0 dB";
  // Thread meshes are indoors. Elsewhere, open means that the town's path loss left most nodes out of reach.
  const environment = system === "thread" ? "office" : "open-field";
  if (isOpen) return [`channel: ${toSweptValue({ environment, pathLoss: { shadowing } })}`];
  return [
    "# No links were measured: this is a flat town, with antennas 1 m above the ground (Meshtasticator, model 5).",
    `channel: ${toSweptValue({ environment: "urban", pathLoss: { ...TOWN_PATH_LOSS, shadowing } })}`,
  ];
}

/** Renders a scenario that can be run and swept. */
export function renderMeshScenario(plan: MeshPlan, options: MeshScenarioOptions): string {
  const { paths, title, isOpen, relays = [], router, leavesListen } = options;
  const { system, hasLinks, gateways, nodes } = plan;
  const isPlaced = nodes.every(({ place }) => place !== undefined);
  const placement = { kind: "file", path: paths.places ?? paths.mesh };
  const gatewayNodes = { gatewayNodes: gateways };
  const lines = [
    `# Drafted by "resonance advise" from ${JSON.stringify(paths.mesh)}. Adjust the values to your deployment; "resonance list" shows all settings.`,
    `title: ${toSweptValue(title)}`,
    "duration: 6 h",
    "",
    `nodes: ${toSweptValue({
      ...equipmentSettings(plan),
      ...(isPlaced && { placement: hasLinks ? placement : { ...placement, ...gatewayNodes } }),
    })}`,
    `battery: ${toSweptValue(plan.battery)}`,
    ...(hasLinks ? [`topology: ${toSweptValue({ kind: "file", path: paths.mesh, ...gatewayNodes })}`] : []),
    `radio: ${toSweptValue({ ...RADIOS[system], ...(leavesListen && system === "thread" && { leaves: "always-on" }) })}`,
    ...(hasLinks ? [] : channelLines(system, isOpen)),
    "",
    "# The file has no sensor data. As an example: outdoor temperature, with spells of heat and frost.",
    `sensor: { kind: episodes, every: 5 min, baseline: 15 °C, noise: 0.3 °C, episode: { every: 12 h, lasts: 1 h, magnitude: [5 °C, 10 °C] } }`,
    "audience: { tolerance: 2 °C }",
    "",
    "protocols:",
    ...protocolLines(plan, relays, router),
    "",
    ...(system === "meshtastic" ? [`sweep: { radio.preset: [${PRESETS.join(", ")}] }`] : []),
    `repeat: { seeds: ${SEEDS} }`,
  ];
  return `${lines.join("\n")}\n`;
}

/** The boards of the mesh file. The file itself supplies its mains-powered nodes; a Thread mesh without routers gets those that it needs. */
function equipmentSettings({ system, gateways, nodes }: MeshPlan): object {
  const sensing = nodes.filter(({ name }) => !gateways.includes(name));
  const groups = Map.groupBy(sensing, (node) => meshNodeBoard(system, node));
  const [mostCommon, ...others] = [...groups].toSorted(([, a], [, b]) => b.length - a.length);
  return {
    board: mostCommon?.[0] ?? DEFAULT_BOARDS[system],
    ...(others.length > 0 && { groups: others.map(([board, own]) => ({ who: namesOf(own), board })) }),
    ...(system === "thread" && !sensing.some(({ role }) => role === "relay") && { mains: "relays" }),
  };
}

/** Returns the node's board if the catalogue has it, otherwise the system's default. */
export function meshNodeBoard(system: MeshSystem, { hardware = "" }: MeshNode): string {
  // Mesh files spell hardware like "HELTEC_V3".
  const board = Object.keys(builtInCatalogues.boards).find((name) => toMatchKey(name) === toMatchKey(hardware));
  return board ?? DEFAULT_BOARDS[system];
}

function protocolLines(plan: MeshPlan, chosenRelays: readonly string[], router?: string): readonly string[] {
  const { system, nodes, gateways } = plan;
  if (system === "thread")
    return [`  ${ARMS.baseline}: { kind: send-all }`, `  ${ARMS.onChange}: { kind: deadband, delta: 2 °C }`];
  const sensing = nodes.filter(({ name }) => !gateways.includes(name));
  const relays = namesOf(nodes.filter(({ role }) => role === "relay"));
  const leaves = namesOf(sensing.filter(({ role }) => role === "leaf"));
  const muted = namesOf(sensing).filter((name) => !chosenRelays.includes(name));
  const rolesOf = (router: readonly string[], clientMute: readonly string[]): FreeSettings => {
    if (system === "meshcore") return { repeaters: [...new Set([...gateways, ...router])] };
    const roles = Object.entries({ router, clientMute }).filter(([, names]) => names.length > 0);
    return roles.length === 0 ? {} : { roles: Object.fromEntries(roles) };
  };
  const baseRoles = rolesOf(relays.length > 0 || system === "meshtastic" ? relays : chosenRelays, leaves);
  // On its public channel, Meshtastic sends readings every 30 min at most, and those of routers every 12 h.
  const privateChannel = system === "meshtastic" ? { publicChannel: false } : {};
  const line = (name: string, settings: FreeSettings) => `  ${name}: ${toSweptValue({ kind: system, ...settings })}`;
  const isAlreadyMinimal =
    system === "meshcore" && relays.every((name) => [...gateways, ...chosenRelays].includes(name));
  const periodic = (name: string, interval: string, roles = baseRoles) =>
    line(name, { report: { interval }, ...privateChannel, ...roles });
  const fewRelays = rolesOf(system === "meshcore" ? chosenRelays : [], muted);
  return [
    periodic(ARMS.baseline, "15 min"),
    periodic(ARMS.frequent, "5 min"),
    periodic(ARMS.hourly, "1 h"),
    line(ARMS.onChange, { report: { kind: "change", delta: "2 °C" }, ...baseRoles }),
    ...(router === undefined ? [] : [periodic(ARMS.router, "15 min", rolesOf([...relays, router], leaves))]),
    ...(chosenRelays.length === 0 || isAlreadyMinimal ? [] : [periodic(ARMS.fewRelays, "15 min", fewRelays)]),
  ];
}

function namesOf(nodes: readonly MeshNode[]): readonly string[] {
  return nodes.map(({ name }) => name);
}
