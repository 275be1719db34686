/** Builds the nodes' boards from the settings. */
import type { Board } from "../../../models/board/board.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { type CustomCurrents, withCurrents } from "../../../models/board/custom-board.ts";
import {
  type CustomComputer,
  nearestComputerByBandwidth,
  withComputerFigures,
} from "../../../models/board/custom-computer.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { SettingPath } from "../../scenario/value-error.ts";
import { SetupError } from "../base/setup-error.ts";

/** The `nodes` settings that determine a board. */
export interface BoardSettings {
  /** A name in the board catalogue. */
  readonly board: string;
  /** Overrides the catalogue. */
  readonly currents?: CustomCurrents | undefined;
  /** Overrides the catalogue, for a computer. */
  readonly machine?: CustomComputer | undefined;
  /** A user-defined radio is added to the board. */
  readonly radio?: { readonly kind: string } | undefined;
}

/**
 * Builds one board.
 * @param path of the settings, from the scenario root
 * @throws SetupError if it would draw no more awake than asleep, or a non-computer is given `machine`
 */
export function buildBoard(
  { board: name, currents, machine, radio }: BoardSettings,
  path: SettingPath = ["nodes"],
): Board {
  const catalogued: Board = boardCatalogue[name as keyof typeof boardCatalogue];
  if (machine !== undefined && catalogued.radios.wired === undefined)
    throw new SetupError([...path, "machine"], `${name}, a board that is not a computer`, "the board of a computer");
  const base = machine === undefined ? catalogued : withComputerFigures(catalogued, machine);
  const board = findRadio(radio?.kind)?.addToBoard?.(base, radio!) ?? base;
  if (currents === undefined) return board;
  try {
    return withCurrents(board, currents);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new SetupError([...path, "currents"], error.message, "less in sleep than in any other state");
  }
}

/**
 * Returns a lookup from a node's groups to its board: that of the last group with a board, currents or a machine. A group's currents apply
 * to its own board or else the common one; a different board does not inherit the common currents. For a machine without a board, see
 * {@link similarComputer}.
 * @throws SetupError as {@link buildBoard}
 */
export function createBoardLookup(
  nodes: BoardSettings & { readonly groups?: Settings["nodes"]["groups"] },
): (groups: readonly number[]) => Board {
  const { radio } = nodes;
  const common = buildBoard(nodes);
  const groupBoards = (nodes.groups ?? []).map(({ board, currents, machine }, group) => {
    if ((board ?? currents ?? machine) === undefined) return undefined;
    const name = board ?? similarComputer(machine) ?? nodes.board;
    return buildBoard({ board: name, currents, machine, radio }, ["nodes", "groups", group]);
  });
  return (groups) => groups.reduce((board, group) => groupBoards[group] ?? board, common);
}

/** The catalogue name of the board that {@link createBoardLookup} finds for these groups. */
export function groupBoardName(nodes: Settings["nodes"], own: readonly number[]): string {
  const last = own
    .map((group) => nodes.groups![group])
    .findLast((group) => group.board ?? group.currents ?? group.machine);
  return last?.board ?? similarComputer(last?.machine) ?? nodes.board;
}

/**
 * For a machine with both memory size and bandwidth: the catalogue computer with the closest bandwidth. With only one of them, the common
 * board is modified instead.
 */
export function similarComputer(machine: CustomComputer | undefined): string | undefined {
  const { memory, bandwidth } = machine ?? {};
  return memory === undefined || bandwidth === undefined ? undefined : nearestComputerByBandwidth(bandwidth);
}
