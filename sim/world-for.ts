/** A world as a protocol finds it: the same for all, but where it drives a radio that lets it, and brings rules of its own. */
import type { Processor } from "../models/accelerator/processor.ts";
import type { Board } from "../models/board/board.ts";
import { type ProcessorSleep, underFirmware } from "../models/board/under-firmware.ts";
import type { Protocol } from "./host.ts";
import { type MediumSpec, radioNamed } from "./radio/media.ts";
import type { NodeSpec, WorldSpec } from "./world-spec.ts";

/** A protocol, and the hardware that its scenario gives it alone. */
export interface EquippedProtocol extends Protocol {
  /** The accelerator of sensing nodes with this board, in place of the world's; left out: they keep theirs. */
  readonly acceleratorOn?: ((board: Board) => Processor | undefined) | undefined;
}

/** The same nodes with a protocol's own accelerator, where it has one. Gateways never have any. */
export function withAccelerator(
  nodes: readonly NodeSpec[],
  acceleratorOn: EquippedProtocol["acceleratorOn"],
): readonly NodeSpec[] {
  if (acceleratorOn === undefined) return nodes;
  const known = new Map<Board, Processor | undefined>();
  return nodes.map((node) => {
    if (node.isGateway) return node;
    if (!known.has(node.board)) known.set(node.board, acceleratorOn(node.board));
    return { ...node, accelerator: known.get(node.board) };
  });
}

/**
 * Protocols for LoRaWAN find its devices and gateways where others make up a mesh; those that drive the radio encrypt their
 * frames themselves, and boards draw what they do under the protocol's firmware, or the radio's usual one.
 * @throws RadioError where the region does not allow such radios
 */
export function worldFor(
  given: WorldSpec,
  {
    usesLorawan,
    drivesRadio,
    firmware,
    acceleratorOn,
  }: Pick<EquippedProtocol, "usesLorawan" | "drivesRadio" | "firmware" | "acceleratorOn">,
): WorldSpec {
  const spec = acceleratorOn === undefined ? given : { ...given, nodes: withAccelerator(given.nodes, acceleratorOn) };
  const radio = radioNamed(spec.medium.kind);
  if (drivesRadio !== true || radio?.isDrivable !== true) {
    const usual = radio?.usualFirmware?.(spec.medium);
    return usual === undefined ? spec : { ...spec, nodes: withFirmware(spec.nodes, usual) };
  }
  const isSecured = spec.security !== undefined && spec.security !== "none";
  const server = usesLorawan === true ? radio.server : undefined;
  // A radio's server has the radio's own media.
  const served = server?.mediumOf(spec.medium) ?? spec.medium;
  const medium = ((firmware && radio.underFirmware?.(served, firmware)) ?? served) as MediumSpec;
  const nodes = firmware === undefined ? spec.nodes : withFirmware(spec.nodes, firmware);
  if (!isSecured && medium === spec.medium && nodes === spec.nodes) return spec;
  return { ...spec, security: "none", medium, nodes };
}

/** A processor that never sleeps does not stay awake for a message: that is in the current while it listens. */
function withFirmware(nodes: readonly NodeSpec[], firmware: NonNullable<Protocol["firmware"]>): readonly NodeSpec[] {
  const known = new Map<ProcessorSleep, Map<Board, Board>>();
  return nodes.map((node) => {
    const sleep = firmware.sleepOf(node.name);
    const boards = known.get(sleep) ?? new Map<Board, Board>();
    known.set(sleep, boards);
    const board = boards.get(node.board) ?? underFirmware(node.board, firmware.name, sleep);
    boards.set(node.board, board);
    if (board === node.board) return node;
    return sleep === "light" ? { ...node, board } : { ...node, board, awake: undefined };
  });
}
