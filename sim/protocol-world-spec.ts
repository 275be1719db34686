/** Adapts a world specification to one protocol's accelerator, firmware and radio mode. */
import type { Processor } from "../models/accelerator/processor.ts";
import type { Board } from "../models/board/board.ts";
import { type ProcessorSleep, withFirmwareCurrents } from "../models/board/mesh-firmware.ts";
import type { GuestRecord } from "./guest/guest-record.ts";
import type { Protocol } from "./host.ts";
import { BATTERY_SETTINGS } from "./net/rpl/settings.ts";
import { findRadio, type MediumSpec } from "./radio/medium-factory.ts";
import type { NodeSpec, WorldSpec } from "./world-spec.ts";

/** What each way of providing routes changes in a world. */
const ROUTE_SERVICES = {
  /** Computed once, at no cost. Moving leaves find new parents with RPL's messages. */
  precomputed: { routing: "known" },
  /** The same, but RPL's messages repair those that break. */
  repaired: { routing: "repaired" },
  rpl: { routing: "rpl" },
  /** For relays that move, where the scenario does not ask for RPL. */
  "battery-rpl": { routing: "rpl", rpl: BATTERY_SETTINGS },
  /** One hop to a gateway, which the link layer finds. */
  star: { routing: "known", hasDirectRoutes: true },
  none: { routing: "known", hasDirectRoutes: true, isUnrouted: true },
} as const satisfies { readonly [service: string]: Partial<WorldSpec> };

export type RouteService = keyof typeof ROUTE_SERVICES;

/** A protocol with the hardware that the scenario assigns only to it. */
export interface EquippedProtocol extends Protocol {
  /** Returns the accelerator for sensing nodes with this board, replacing the world's. */
  readonly acceleratorOn?: ((board: Board) => Processor | undefined) | undefined;
  /** How it gets its routes. Default: as the world's `routing` says. */
  readonly routes?: RouteService;
  /** Its state cannot be copied, so its settings cannot change mid-run. */
  readonly hasNoSnapshots?: true;
  /** For guests: called with each new `World`. */
  guestsIn?(world: object): GuestRecord;
}

/** Returns the nodes with a protocol's own accelerator, if it has one. Gateways get none. */
export function withAccelerator(
  nodes: readonly NodeSpec[],
  acceleratorOn: EquippedProtocol["acceleratorOn"],
): readonly NodeSpec[] {
  if (acceleratorOn === undefined) return nodes;
  const cache = new Map<Board, Processor | undefined>();
  return nodes.map((node) => {
    if (node.isGateway) return node;
    if (!cache.has(node.board)) cache.set(node.board, acceleratorOn(node.board));
    return { ...node, accelerator: cache.get(node.board) };
  });
}

/**
 * Returns the world as a protocol runs in it. LoRaWAN protocols get devices and gateways instead of a mesh, protocols that drive the radio
 * do their own encryption, and boards draw the currents of the protocol's (or the radio's default) firmware.
 * @throws RadioError if the region does not allow such radios
 */
export function adaptWorldToProtocol(
  baseSpec: WorldSpec,
  {
    usesLorawan,
    usesPhy,
    drivesRadio,
    firmware,
    acceleratorOn,
    routes,
    streamPort,
    usesDatagrams,
    needs,
  }: Pick<
    EquippedProtocol,
    | "usesLorawan"
    | "usesPhy"
    | "drivesRadio"
    | "firmware"
    | "acceleratorOn"
    | "routes"
    | "streamPort"
    | "usesDatagrams"
    | "needs"
  >,
): WorldSpec {
  const equipped =
    acceleratorOn === undefined ? baseSpec : { ...baseSpec, nodes: withAccelerator(baseSpec.nodes, acceleratorOn) };
  const spec: WorldSpec = routes === undefined ? equipped : { ...equipped, ...ROUTE_SERVICES[routes] };
  const radio = findRadio(spec.medium.kind);
  if (usesPhy === true) {
    if (radio?.withoutMac === undefined) throw new RangeError(`${spec.medium.kind} has no transceiver for usesPhy`);
    return { ...spec, medium: radio.withoutMac(spec.medium) as MediumSpec, security: "none", routing: "known" };
  }
  const needsIp = streamPort !== undefined || usesDatagrams === true;
  const canUseIp = needs?.routes && !needs.broadcast;
  if (radio?.needsAccessPoint && (needsIp || (canUseIp && radio.prefersAccessPoint?.(spec.medium))))
    return { ...spec, usesAccessPoints: true };
  if (drivesRadio !== true || radio?.isDrivable !== true) {
    const ownMedium = radio?.withoutFirmware?.(spec.medium) as MediumSpec | undefined;
    if (ownMedium !== undefined) return { ...spec, medium: ownMedium };
    const defaultFirmware = radio?.defaultFirmware?.(spec.medium);
    return defaultFirmware === undefined ? spec : { ...spec, nodes: withFirmware(spec.nodes, defaultFirmware) };
  }
  const isSecured = spec.security !== undefined && spec.security !== "none";
  const server = usesLorawan === true ? radio.server : undefined;
  // A radio's server always returns one of that radio's media.
  const serverMedium = server?.mediumOf(spec.medium) ?? spec.medium;
  const medium = ((firmware && radio.withFirmware?.(serverMedium, firmware)) ?? serverMedium) as MediumSpec;
  const nodes = firmware === undefined ? spec.nodes : withFirmware(spec.nodes, firmware);
  if (!isSecured && medium === spec.medium && nodes === spec.nodes) return spec;
  return { ...spec, security: "none", medium, nodes };
}

/** Without light sleep, the per-message awake charge is dropped: the receive current already includes it. */
function withFirmware(nodes: readonly NodeSpec[], firmware: NonNullable<Protocol["firmware"]>): readonly NodeSpec[] {
  const cache = new Map<ProcessorSleep, Map<Board, Board>>();
  return nodes.map((node) => {
    const sleep = firmware.sleepOf(node.name);
    const boards = cache.get(sleep) ?? new Map<Board, Board>();
    cache.set(sleep, boards);
    const board = boards.get(node.board) ?? withFirmwareCurrents(node.board, firmware.name, sleep);
    boards.set(node.board, board);
    if (board === node.board) return node;
    return sleep === "light" ? { ...node, board } : { ...node, board, awake: undefined };
  });
}
