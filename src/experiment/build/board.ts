/** From settings to the boards of the nodes. */
import type { Board } from "../../../models/board/board.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { type OwnCurrents, withCurrents } from "../../../models/board/own-currents.ts";
import { computerLike, type OwnMachine, withMachine } from "../../../models/board/own-machine.ts";
import { radioNamed } from "../../../sim/radio/media.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError } from "./setup-error.ts";

/** What of `nodes` decides over the board. */
export interface BoardSettings {
  /** A name of the boards' catalogue. */
  readonly board: string;
  /** Left out: as in the catalogue. */
  readonly currents?: OwnCurrents | undefined;
  /** Of a computer; left out: as in the catalogue. */
  readonly machine?: OwnMachine | undefined;
  /** A radio of the user's own is added to the board. */
  readonly radio?: { readonly kind: string } | undefined;
}

/**
 * @param path of the settings, from the scenario's root
 * @throws SetupError where the board would draw no more awake than asleep, or is no computer and gets the memory of one
 */
export function boardOf(
  { board: name, currents, machine, radio }: BoardSettings,
  path: readonly (string | number)[] = ["nodes"],
): Board {
  const known: Board = boardCatalogue[name as keyof typeof boardCatalogue];
  if (machine !== undefined && known.radios.wired === undefined)
    throw new SetupError([...path, "machine"], `${name}, a board that is not a computer`, "the board of a computer");
  const bare = machine === undefined ? known : withMachine(known, machine);
  const board = radioNamed(radio?.kind)?.fitted?.(bare, radio!) ?? bare;
  if (currents === undefined) return board;
  try {
    return withCurrents(board, currents);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new SetupError([...path, "currents"], error.message, "less asleep than in any other state");
  }
}

/**
 * Tells the board of a node by its groups: that of the last one which has a board, currents or a machine. A group's currents are those
 * of its own board, or of the board of all; another board has none of the currents that are given for all. A machine without a board is
 * like {@link boardLike} says.
 * @throws SetupError as {@link boardOf}
 */
export function boardsOf(
  nodes: BoardSettings & { readonly groups?: Settings["nodes"]["groups"] },
): (groups: readonly number[]) => Board {
  const { radio } = nodes;
  const common = boardOf(nodes);
  const own = (nodes.groups ?? []).map(({ board, currents, machine }, group) =>
    board === undefined && currents === undefined && machine === undefined
      ? undefined
      : boardOf({ board: board ?? boardLike(machine) ?? nodes.board, currents, machine, radio }, [
          "nodes",
          "groups",
          group,
        ]),
  );
  return (groups) => groups.reduce((board, group) => own[group] ?? board, common);
}

/**
 * Who says how large and how fast a machine's memory is describes another computer than the board of all: it is like the one in the
 * catalogue whose memory is about as fast. With one of both it is the board of all, changed.
 */
export function boardLike(machine: OwnMachine | undefined): string | undefined {
  const { memory, bandwidth } = machine ?? {};
  return memory === undefined || bandwidth === undefined ? undefined : computerLike(bandwidth);
}
