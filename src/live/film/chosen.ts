import type { SiteLayout } from "../messages.ts";

/** The viewer's choices, carried over to the next animation. Missing fields get defaults. */
export interface PlayerState {
  readonly protocols: readonly string[];
  readonly speed?: number | undefined;
  readonly isPlaying?: boolean;
  readonly node?: number | undefined;
  /** Whether the fault menu is open. */
  readonly isBreaking?: boolean | undefined;
  /** Playhead position. */
  readonly atUs?: number;
}

/** The chosen protocols that still exist; by default the first and last, or the first two for language models. */
export function initialProtocols({ protocols, writes }: SiteLayout, chosen: PlayerState | undefined): readonly string[] {
  const names = protocols.map(({ name }) => name);
  const still = chosen?.protocols.filter((name) => names.includes(name)) ?? [];
  return still.length > 0 ? still : [...new Set([names[0]!, names.at(writes ? 1 : -1) ?? names[0]!])];
}
