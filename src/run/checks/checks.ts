/** Consistency checks on a built network. */

import { selectProcessor, workDurationUs } from "../../../models/accelerator/processor.ts";
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatWholeDuration } from "../../../models/base/durations.ts";
import type { Quantity } from "../../../models/base/parameters.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { US_PER_MS, US_PER_S } from "../../../models/base/units.ts";
import { type Board, type BoardRadio, type RadioFigures, radioFiguresForMedium } from "../../../models/board/board.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import type { Protocol } from "../../../sim/host.ts";
import type { Medium } from "../../../sim/net/medium.ts";
import { buildRoutes, type RoutingRole } from "../../../sim/net/routes.ts";
import { ADDRESS_MAX } from "../../../sim/net/sixlowpan/address-and-checksum.ts";
import { sampleWorkOn } from "../../../sim/node/processor.ts";
import { sampleQueues } from "../../../sim/node/sample-queue.ts";
import { windowStrides } from "../../../sim/node/window-dropping.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { SettingPath } from "../../scenario/value-error.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import { buildBoard, groupBoardName } from "../site/board.ts";
import { hasPowerGroups } from "../site/node-groups.ts";
import type { NodeSource } from "../site/node-sources.ts";
import type { Vertex } from "../site/nodes.ts";
import type { SubscriberChoice } from "../site/subscribers.ts";

/**
 * @param gateways `undefined` if no message is for the subscribers
 * @throws SetupError if there are more subscribers than nodes, or the sink has no gateway or a distance
 */
export function checkAudience(
  audience: SubscriberChoice,
  nodes: number,
  gateways: number | undefined,
  hops?: number,
): void {
  if (audience === "sink" && hops !== undefined) {
    const hint = "the sink wants every node: write audience.who: all or a number, or remove hops";
    throw new SetupError(["audience", "hops"], String(hops), "no distance where the audience is the sink", hint);
  }
  if (audience === "sink" && gateways === 0) {
    throw new SetupError(["nodes", "gateways"], "0", "at least 1 where the audience is the sink");
  }
  if (typeof audience === "number" && audience > nodes) {
    throw new SetupError(["audience"], String(audience), `at most ${nodes}, the number of nodes including gateways`);
  }
}

/** @throws SetupError if a board lacks the radio, or a transmit power is beyond the limits of board, radio or region */
export function checkBoards({ radio, nodes }: Pick<Settings, "radio" | "nodes">): void {
  checkBoard(radio, nodes.board, ["nodes", "board"]);
  // With groups' powers, each node's board and power are known only once groups are assigned.
  const common = hasPowerGroups(nodes) ? { ...radio, txPower: Number.NEGATIVE_INFINITY } : radio;
  nodes.groups?.forEach(({ board, txPower }, group) => {
    if (board !== undefined) checkBoard(common, board, ["nodes", "groups", group, "board"]);
    if (txPower !== undefined) checkRadioPower(radio, txPower, ["nodes", "groups", group]);
  });
}

/** Applies the limits of `radio.txPower` to a group's. */
function checkRadioPower(radio: Settings["radio"], txPower: number, at: SettingPath): void {
  const model = findRadio(radio.kind);
  const { minimum = Number.NEGATIVE_INFINITY, maximum = Number.POSITIVE_INFINITY } = (model?.parameters.txPower ??
    {}) as Partial<Quantity>;
  if (txPower < minimum || txPower > maximum) {
    const expected = `${minimum} to ${maximum} dBm with the radio ${radio.kind}`;
    throw new SetupError([...at, "txPower"], `${txPower} dBm`, expected);
  }
  // The radio's own settings come first, so that only errors of the power get the group's path.
  withSetupErrors(["radio"], () => model?.build(radio as never));
  withSetupErrors(at, () => model?.build({ ...radio, txPower } as never));
}

/** @throws SetupError if a node's groups give it a transmit power that its board lacks */
export function checkGroupPowers(
  { radio, nodes }: Pick<Settings, "radio" | "nodes">,
  vertices: readonly Vertex[],
): void {
  if (!hasPowerGroups(nodes)) return;
  const groups = nodes.groups!;
  for (const own of new Map(vertices.map(({ groups: own = [] }) => [own.join(), own])).values()) {
    const powered = own.findLast((group) => groups[group].txPower !== undefined);
    const name = groupBoardName(nodes, own);
    if (powered === undefined) checkBoard(radio, name, ["nodes", "board"]);
    else
      checkBoard(
        { ...radio, txPower: groups[powered].txPower! },
        name,
        ["nodes", "board"],
        ["nodes", "groups", powered],
      );
  }
}

/** @param powerAt the section that sets the power */
function checkBoard(radio: Settings["radio"], name: string, path: SettingPath, powerAt: SettingPath = ["radio"]): void {
  const { kind, txPower } = radio;
  const board = buildBoard({ board: name, radio });
  const limitedBy = board === boardNamed(name) ? "board" : "radio";
  const { transmitA } = kind === "link" ? radioFiguresForMedium(board, "links") : figuresFor(board, name, kind, path);
  const [maxDbm] = transmitA[transmitA.length - 1];
  if (txPower === undefined || txPower <= maxDbm) return;
  throw new SetupError(
    [...powerAt, "txPower"],
    `${txPower} dBm`,
    `at most ${maxDbm} dBm, the highest transmit power of the ${limitedBy} ${limitedBy === "board" ? name : kind}`,
    `reduce the power, or use another ${limitedBy}`,
  );
}

function figuresFor(board: Board, name: string, kind: BoardRadio, path: SettingPath): RadioFigures {
  const figures = board.radios[kind];
  if (figures !== undefined) return figures;
  const suitableBoards = Object.keys(boardCatalogue).filter((other) => boardNamed(other).radios[kind] !== undefined);
  const radioKinds = Object.keys(board.radios).join(" or ");
  throw new SetupError(
    path,
    `${name}, a board for which no ${kind} radio is modelled`,
    `a board that has one: ${joinList(suitableBoards, "or")}`,
    `this board supports the radio ${radioKinds}`,
  );
}

function boardNamed(name: string): Board {
  return boardCatalogue[name as keyof typeof boardCatalogue];
}

/**
 * Checks that each node's processor keeps up with its sensor, unless it may drop windows. Texts wait, so only their mean rate over the run counts.
 * @throws SetupError for the first that does not
 */
export function checkProcessorKeepsUp(
  name: string,
  protocol: Protocol,
  nodes: readonly NodeSpec[],
  durationUs: number,
): void {
  for (const { name: node, sensor, board, accelerator } of nodes) {
    if (sensor === undefined || sensor.signal !== undefined || sensor.count < 2) continue;
    const gapUs = (sensor.timeUs(sensor.count - 1) - sensor.timeUs(0)) / (sensor.count - 1);
    const periodUs = sensor.texts === undefined ? gapUs : Math.max(gapUs, durationUs / sensor.count);
    const sampleWork = protocol.sampleWorkOf?.(node) ?? protocol.sampleWork;
    const processor = selectProcessor(sampleWork, { board, accelerator });
    const workUs = workDurationUs(sampleWork, processor);
    if (workUs <= periodUs) continue;
    const isMostlyWaking = processor.wakeUs > workUs / 2;
    throw new SetupError(
      ["protocols", name],
      `${workUs / US_PER_MS} ms of computation per sample on ${node}, which samples every ${Number((periodUs / US_PER_MS).toPrecision(4))} ms${isMostlyWaking ? `; ${processor.wakeUs / US_PER_MS} ms of it are to wake up` : ""}`,
      "a processor that keeps up with the sensor",
      isMostlyWaking
        ? "sample less often, use another nodes.accelerator, or keep it awake: wakeUp 0 s, and its idle current as sleepCurrent"
        : sensor.texts !== undefined
          ? "use a smaller encoder, another board or a nodes.accelerator; if the texts are one burst, lengthen duration"
          : "sample less often, or use fewer encoder.dimensions or encoder.operations, another board or a nodes.accelerator",
    );
  }
}

/** Warns if the run ends before the nodes have worked off a burst of texts. */
export function waitingTextWarnings(protocol: Protocol, nodes: readonly NodeSpec[], durationUs: number): Diagnostic[] {
  let count = 0;
  let neededUs = 0;
  for (const queue of sampleQueues(nodes, sampleWorkOn(nodes, protocol)).values()) {
    const last = queue.count - 1;
    if (!queue.waits(last)) continue;
    count += queue.count - queue.countBefore(durationUs - queue.sampleUs);
    neededUs = Math.max(neededUs, queue.timeUs(last) + queue.sampleUs - durationUs);
  }
  if (count === 0) return [];
  const text = `the run ends before the encoder has finished a burst, so its last texts (${count}) are never sent. Lengthen duration by more than ${Math.ceil(neededUs / US_PER_S)} s.`;
  return [diagnose("texts-waiting", text, { path: "duration", values: { count, neededUs } })];
}

/** Warns if nodes drop windows because their processors cannot keep up. */
export function droppedWindowWarnings({ sampleWork }: Protocol, nodes: readonly NodeSpec[]): Diagnostic[] {
  const strides = [...windowStrides(nodes, sampleWork)];
  if (strides.length === 0) return [];
  const [node, stride] = strides.reduce((a, b) => (b[1] > a[1] ? b : a));
  const { name: slowest, sensor } = nodes[node];
  const workMs = workDurationUs(sampleWork, selectProcessor(sampleWork, nodes[node])) / US_PER_MS;
  const periodMs = (sensor!.timeUs(1) - sensor!.timeUs(0)) / US_PER_MS;
  const count = `${strides.length} of ${nodes.filter((node) => node.sensor !== undefined).length} nodes`;
  const text = `${count} cannot keep up and drop windows (counter window-dropped). ${slowest} drops ${Number((100 - 100 / stride).toPrecision(3))} %: it needs ${Number(workMs.toPrecision(3))} ms for each, and gets one every ${periodMs} ms.`;
  return [
    diagnose("windows-dropped", text, {
      path: "sensor.every",
      values: { count: strides.length, slowest, droppedShare: 1 - 1 / stride, workMs, periodMs },
    }),
  ];
}

/** Warns if the run outlasts the sensor's series by more than a period. */
export function logEndWarnings(
  { sensor, path }: NodeSource,
  nodes: readonly NodeSpec[],
  durationUs: number,
): Diagnostic[] {
  if (sensor.durationUs === undefined || sensor.durationUs >= durationUs || nodes.length === 0) return [];
  let endUs = 0;
  for (const { sensor: series } of nodes) {
    if (series !== undefined && series.count > 0)
      endUs = Math.max(endUs, series.timeUs(series.count - 1) + sensor.periodUs);
  }
  // A log of changes may be silent until its end.
  if (sensor.holdsValues) endUs = Math.max(endUs, sensor.durationUs);
  if (durationUs - endUs <= sensor.periodUs) return [];
  const [log, where] = path.length > 1 ? [`The log of ${path.join(".")}`, " in that group"] : ["The log", ""];
  const text = `${log} ends after ${formatWholeDuration(sensor.durationUs, 2)}; nothing is sampled${where} for the last ${formatWholeDuration(durationUs - endUs, 2)}, and lifetimes are projected from the whole run. Shorten duration.`;
  return [
    diagnose("log-ends-early", text, {
      path: "duration",
      values: { source: path.join("."), logUs: sensor.durationUs, unsampledUs: durationUs - endUs },
    }),
  ];
}

/**
 * Rejects too many nodes for the address space before links are built, which is slow at that size. Unreachable nodes count too.
 * @param nodes excluding gateways
 * @param routing with rpl a node may move to any gateway, so all share one address space
 * @throws SetupError if even an even spread would exceed the addresses
 */
export function checkAddressCount(nodes: number, gateways: number, routing: Settings["routing"]): void {
  if (gateways > 0 && routing === "rpl" && nodes + gateways > ADDRESS_MAX) {
    const found = `rpl for ${nodes + gateways} nodes, which share ${ADDRESS_MAX} short addresses`;
    throw new SetupError(["routing"], found, "fewer nodes, or routing: repaired");
  }
  if (gateways === 0 || nodes + gateways <= gateways * ADDRESS_MAX) return;
  throw addressShortageError(
    `${nodes} nodes for ${gateways} of them; there are ${ADDRESS_MAX} short addresses around each`,
  );
}

function addressShortageError(found: string): SetupError {
  return new SetupError(["nodes", "gateways"], found, "networks small enough for 16-bit addresses", "add gateways");
}

/** @throws SetupError if one gateway's network has more nodes than short addresses */
export function checkAddresses(medium: Medium, vertices: readonly RoutingRole[]): void {
  if (vertices.length <= ADDRESS_MAX) return;
  const reachability = medium.reachability();
  try {
    buildRoutes(vertices, reachability);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw addressShortageError(error.message);
  }
}
