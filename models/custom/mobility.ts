/** User-defined mobility models. */
import type { Parameters, Values } from "../base/parameters.ts";
import { deriveKey, normal, uniform } from "../base/random.ts";
import { ListedTrack, type Refuse, WAYPOINTS_MAX } from "../mobility/listed-track.ts";
import { type Mobility, type MobilityContext, SHARE_PARAMETER, type Waypoint } from "../mobility/track.ts";
import type { Area, Position } from "../placement/placement.ts";
import * as is from "./validation.ts";

/** The node to move. Its draws depend only on the seed and its name. */
export interface MovingNode {
  readonly name: string;
  /** From the placement. */
  readonly position: Position;
  /** The rectangle around the placement. */
  readonly area: Area;
  /** Uniform in [0, 1). */
  random(): number;
  /** Standard normal. */
  normal(): number;
}

export interface MobilityDefinition<G extends Parameters> extends is.WithSettings<G> {
  /** Gives positions in m in time order, with straight lines between them. They need not end. A node without any stands. */
  waypoints(node: MovingNode, settings: Values<G>): Iterable<Waypoint>;
}

const WAYPOINT = is.group({ atUs: is.NUMBER, x: is.NUMBER, y: is.NUMBER });
const ITERABLE = is.rule("a list or generator of { atUs, x, y }", (value) => Symbol.iterator in Object(value));

/**
 * Defines a custom mobility model, to be a file's default export. It also gets the setting `share`.
 * @throws Error if a member is invalid
 */
export function defineMobility<const G extends Parameters = Record<never, never>>(
  definition: MobilityDefinition<G>,
): is.OwnPart<"mobility"> {
  const fixed = { waypoints: is.callback("*waypoints({ position, random }, settings) { yield { atUs, x, y }; }") };
  const { part, check } = is.validateDefinition("mobility", definition, { fixed, shared: { share: SHARE_PARAMETER } });
  const build = (settings: Values<G>, { area, durationUs }: MobilityContext): Mobility => {
    let count = 0;
    return ({ name, position, key }) => {
      const track = new ListedTrack();
      const member = () => `waypoints(${name})[${track.points.length}]`;
      const refuse: Refuse = (found, expected) =>
        check(() => `${member()} has ${found}; give ${expected}`, undefined as never, "");
      const normalKey = deriveKey(key, "normal");
      let ordinal = 0;
      const draws = { random: () => uniform(key, ordinal++), normal: () => normal(normalKey, ordinal++) };
      const points = definition.waypoints({ name, position: { ...position }, area: { ...area }, ...draws }, settings);
      // Read ahead, since the channel's time step depends on the highest speed.
      for (const point of check(ITERABLE, points, `waypoints(${name})`)) {
        const { atUs, x, y } = check(WAYPOINT, point, member());
        if (++count > WAYPOINTS_MAX)
          refuse(`only reached ${atUs} µs`, `larger steps: all nodes together may have ${WAYPOINTS_MAX} waypoints`);
        track.add({ atUs, x, y }, refuse);
        if (atUs >= durationUs) break;
      }
      return track.points.length > 0 ? track : undefined;
    };
  };
  return Object.assign(part, { build });
}
