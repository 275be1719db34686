/** Repeats a link test in the simulator: one node after the other broadcasts, and the others count what they hear. */
import type { Position } from "../../../models/placement/placement.ts";
import type { Address, Host } from "../../../sim/host.ts";
import { BaseNode } from "../../../sim/protocol/framework/base-node.ts";
import { createMedium, findRadio } from "../../../sim/radio/medium-factory.ts";
import { World } from "../../../sim/world.ts";
import { parseScenario, withoutFiles } from "../../loader/load.ts";
import { SetupError } from "../../run/base/setup-error.ts";
import { InputError } from "../../run/input-error.ts";
import { buildWorld } from "../../run/setup/world.ts";
import { formatProblem } from "../../scenario/problem.ts";
import { channelSections, type FittedChannel, linkTable } from "./fragment.ts";

export interface RadioSetup {
  readonly settings: { readonly radio: object; readonly board: string };
  readonly set: readonly string[];
  readonly frameBytes: number;
}

/** A silent gateway with a strong link to every node, since a scenario is refused if most nodes reach none. */
const HUB = "gateway";
const HUB_LOSS_DB = 40;
/** Own choice: longer than any back-off before a frame. */
const PAUSE_US = 10e6;

/**
 * Builds the scenario that a user would get from this channel's fragment. Node `i` is `names[i]`, renamed `n<i>`.
 * @param positions if omitted, the channel's links are the topology
 * @throws InputError for invalid overrides
 */
export function buildTestWorld(
  { settings: { radio, board }, set }: RadioSetup,
  channel: FittedChannel,
  names: readonly string[],
  positions?: ReadonlyMap<string, Position>,
) {
  const alias = new Map(names.map((name, i) => [name, `n${i}`]));
  const links = [
    ...Array.from(alias.values(), (to) => ({ from: HUB, to, pathLossDb: HUB_LOSS_DB, deviationDb: 0 })),
    ...channel.links
      .filter(({ from, to }) => alias.has(from) && alias.has(to))
      .map((link) => ({ ...link, from: alias.get(link.from)!, to: alias.get(link.to)! })),
  ];
  const positionRows = names.map((name, i) => {
    const { x, y, z = 0 } = positions?.get(name) ?? { x: 0, y: 0 };
    return `n${i},${x},${y},${z}\n`;
  });
  const placement = positions && { kind: "file", path: "places.csv" };
  const scenario = {
    title: "Link test",
    resolved: true,
    outOfRange: "refuse",
    duration: "1 s",
    nodes: { board, placement, bootSpread: "0 s", clockDrift: "0 ppm" },
    radio,
    ...channelSections({ ...channel, pathLoss: positions && channel.pathLoss }, "links.csv", positions !== undefined),
    sensor: { kind: "vibration", every: "1 h" },
    protocols: { mqtt: null },
  };
  const loaded = parseScenario(JSON.stringify(scenario), { file: "calibration", set, read: withoutFiles });
  if (!loaded.ok) throw new InputError(...loaded.problems.map(formatProblem));
  const table = linkTable(links);
  const text = (path: string) =>
    path.endsWith("links.csv") ? table : `name,x,y,z\n${positionRows.join("")}${HUB},0,0,0\n`;
  try {
    return { world: buildWorld(loaded.scenario, text).world, settings: loaded.scenario.settings };
  } catch (error) {
    throw error instanceof SetupError
      ? new InputError(`${error.path.join(".")}: ${error.cause}.`, "Change it, or nodes.board.")
      : error;
  }
}

class TestNode extends BaseNode {
  /** Frames heard, by sender. */
  readonly heard = new Map<Address, number>();
  override onFrame(_frame: Uint8Array, from: Address): void {
    this.heard.set(from, (this.heard.get(from) ?? 0) + 1);
  }
  snapshot(): null {
    return null;
  }
}

/** Simulates `frames` broadcasts from each sender of `links`, and returns each link's delivery ratio. */
export function simulateLinkTest(
  radio: RadioSetup,
  channel: FittedChannel,
  links: readonly { readonly from: string; readonly to: string }[],
  frames: number,
  positions?: ReadonlyMap<string, Position>,
): number[] {
  const names = [...new Set(links.flatMap(({ from, to }) => [from, to]))];
  const { world: spec, settings } = buildTestWorld(radio, channel, names, positions);
  const layer = findRadio(settings.radio.kind)!.build(settings.radio);
  const headerBytes = layer.longestFrameBytes - createMedium(spec.medium).payloadBytes;
  const frame = new Uint8Array(Math.max(1, radio.frameBytes - headerBytes));
  const slotUs = Math.ceil(layer.airtimeUs(layer.longestFrameBytes)) + PAUSE_US;
  const senders = new Set(links.map(({ from }) => from));
  const durationUs = (senders.size * frames + 1) * slotUs;
  const byName = new Map<string, { host: Host; node: TestNode }>();
  const create = (host: Host) => {
    const node = new TestNode();
    byName.set(names[Number(host.name.slice(1))], { host, node });
    return node;
  };
  const nodes = spec.nodes.map((node) => ({ ...node, battery: undefined, sensor: undefined }));
  const protocol = { sampleWork: { operations: 0, bytes: 0 }, create, restore: create };
  const world = new World({ ...spec, nodes, durationUs, digestWindowUs: durationUs }, protocol);
  let nowUs = slotUs;
  world.runUntil(nowUs);
  for (const sender of senders)
    for (let i = 0; i < frames; i++) {
      byName.get(sender)!.host.broadcast(frame, 0);
      nowUs += slotUs;
      world.runUntil(nowUs);
    }
  const addresses = new Map(nodes.map(({ name }, address) => [names[Number(name.slice(1))], address]));
  return links.map(({ from, to }) => (byName.get(to)!.node.heard.get(addresses.get(from)!) ?? 0) / frames);
}
