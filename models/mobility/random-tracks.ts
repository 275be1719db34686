/** Mobility models that draw tracks within a rectangle. */
import { diagnose } from "../base/diagnostics/diagnostic.ts";
import { cos, ln, pow, sin, TWO_PI } from "../base/maths.ts";
import { defineModel, describe, quantity, real, type Values } from "../base/parameters.ts";
import { deriveKey, normal, type RngKey, uniform } from "../base/random.ts";
import { SettingError } from "../base/setting-error.ts";
import { US_PER_S } from "../base/units.ts";
import { type Area, distanceM } from "../placement/placement.ts";
import { ROUNDING_M } from "./listed-track.ts";
import {
  type Mobility,
  type MobilityContext,
  type MobilityNode,
  SHARE_PARAMETER,
  SPEED_MAX_MPS,
  type Waypoint,
} from "./track.ts";

const speedParameter = quantity("speed", { doc: "A speed.", maximum: SPEED_MAX_MPS });
const commonParameters = describe({
  share: SHARE_PARAMETER,
  width: quantity("length", {
    doc: "Width of the area, about the placement's centre. Left out: the placement's.",
    optional: true,
  }),
  height: quantity("length", { doc: "Height of the area, likewise.", optional: true }),
});

/** Own choice: bounds the number of waypoints per simulated second. */
const LEG_MIN_US = 100_000;

const diagonalM = ({ left, right, bottom, top }: Area): number =>
  distanceM({ x: left, y: bottom }, { x: right, y: top });

/** @throws SettingError if the area leaves no room to move */
function resolveArea(values: Values<typeof commonParameters>, placed: Area, speedMps: number): Area {
  const { width = placed.right - placed.left, height = placed.top - placed.bottom } = values;
  const x = (placed.left + placed.right) / 2;
  const y = (placed.bottom + placed.top) / 2;
  const area = { left: x - width / 2, right: x + width / 2, bottom: y - height / 2, top: y + height / 2 };
  if (diagonalM(area) > (speedMps * LEG_MIN_US) / US_PER_S) return area;
  throw new SettingError({
    path: "width",
    found: `an area of ${width} m × ${height} m`,
    expected: `one that takes more than ${LEG_MIN_US / US_PER_S} s to cross`,
    hint: "Set width and height, or lower the speed.",
  });
}

const waypointParameters = describe({
  speed: {
    type: "one-of",
    doc: "The speed, or the range from which each leg's is drawn uniformly. Above zero.",
    options: [{ type: "interval", of: speedParameter, doc: "Lowest and highest speed." }, speedParameter],
  },
  pause: quantity("time", {
    isTimeScale: true,
    doc: "Time at each waypoint.",
    default: "0 s",
    source: "own definition",
  }),
  ...commonParameters,
});

export const randomWaypoint = defineModel({
  summary:
    "Straight legs between uniformly drawn points. Nodes start in the stationary distribution, not where they were placed.",
  source: "W. Navidi and T. Camp, IEEE Transactions on Mobile Computing 3(1), 2004",
  parameters: waypointParameters,
  build(values, context: MobilityContext): Mobility {
    const speedsMps = typeof values.speed === "number" ? ([values.speed, values.speed] as const) : values.speed;
    if (speedsMps[0] === 0)
      throw new SettingError({
        path: "speed",
        found: "a minimum speed of 0 m/s",
        expected: "one above zero",
        hint: "Nodes would get stuck on ever slower legs, so the mean speed decays to zero and there is no steady state (Yoon, Liu and Noble, 2003). For nodes that stand, use pause or share.",
      });
    const area = resolveArea(values, context.area, speedsMps[1]);
    return ({ key }) => ({
      speedMaxMps: speedsMps[1],
      waypoints: () => randomWaypoints(key, area, speedsMps, values.pause),
    });
  },
});

function* randomWaypoints(
  key: RngKey,
  area: Area,
  [lowMps, highMps]: readonly [number, number],
  pauseUs: number,
): Generator<Waypoint> {
  let ordinal = 0;
  const draw = () => uniform(key, ordinal++);
  const drawPoint = () => ({
    x: area.left + draw() * (area.right - area.left),
    y: area.bottom + draw() * (area.top - area.bottom),
  });
  const meanUsPerM = US_PER_S * (lowMps === highMps ? 1 / lowMps : ln(highMps / lowMps) / (highMps - lowMps));
  // An instant falls into a pause or a leg in proportion to its duration; rejection sampling applies that weight.
  let from = drawPoint();
  let to = drawPoint();
  let intoUs = 0;
  for (; ; [from, to] = [drawPoint(), drawPoint()]) {
    intoUs = draw() * (pauseUs + diagonalM(area) * meanUsPerM);
    if (intoUs < pauseUs + distanceM(from, to) * meanUsPerM) break;
  }
  // For the same reason, the first speed has a density proportional to 1 / v.
  let legUs = (US_PER_S * distanceM(from, to)) / (lowMps * pow(highMps / lowMps, draw()));
  let atUs = intoUs < pauseUs ? -legUs - intoUs : -legUs * draw();
  for (;;) {
    yield { atUs, x: from.x, y: from.y };
    if (pauseUs > 0) yield { atUs: atUs + legUs, x: to.x, y: to.y };
    atUs += legUs + pauseUs;
    [from, to] = [to, drawPoint()];
    legUs = (US_PER_S * distanceM(from, to)) / (lowMps + draw() * (highMps - lowMps));
  }
}

/** Speeds are cut this many standard deviations above the mean, and at zero. Own choice: the upper cut affects 3 in 100,000 draws. */
const SPEED_DEVIATIONS_MAX = 4;

const markovParameters = describe({
  speed: { ...speedParameter, doc: "Mean speed.", exclusiveMinimum: 0 },
  speedDeviation: {
    ...speedParameter,
    doc: "Standard deviation of the speed. Left out: a quarter of the mean.",
    optional: true,
  },
  directionDeviation: real({
    doc: "Standard deviation of the direction about its mean, in radians.",
    minimum: 0,
    maximum: 10,
    default: 0.5,
    source: "own choice: mostly forwards",
  }),
  alpha: real({
    doc: "Correlation of speed and direction from one step to the next: 0 has no memory, 1 is a straight line.",
    minimum: 0,
    maximum: 1,
    default: 0.75,
    source: "own choice: a memory of a few steps",
  }),
  every: quantity("time", {
    isTimeScale: true,
    doc: "Duration of a step.",
    minimum: LEG_MIN_US,
    default: "1 s",
    source: "own choice",
  }),
  ...commonParameters,
});

export const gaussMarkov = defineModel({
  summary:
    "Speed and direction are autoregressive processes. Nodes start where they were placed, and the area's borders reflect them.",
  source: "B. Liang and Z. Haas, INFOCOM 1999, in the polar form of T. Camp, J. Boleng and V. Davies, 2002",
  parameters: markovParameters,
  build(values, context: MobilityContext): Mobility {
    const { speed, speedDeviation = speed / SPEED_DEVIATIONS_MAX } = values;
    const speedMaxMps = speed + SPEED_DEVIATIONS_MAX * speedDeviation;
    const area = resolveArea(values, context.area, speed);
    let hasWarned = false;
    return (node) => {
      const waypoints = () => markovWaypoints(node, area, { ...values, speedDeviation });
      if (!hasWarned && distanceM(waypoints().next().value, { ...node.position, z: 0 }) > ROUNDING_M) {
        hasWarned = true;
        const text = `Nodes such as ${node.name} are placed outside the mobility's area, and start folded into it, possibly onto each other. Omit or enlarge its width and height.`;
        context.warn(diagnose("placement-folded", text, { values: { node: node.name } }));
      }
      return { speedMaxMps, waypoints };
    };
  },
});

function* markovWaypoints(
  { key, position }: MobilityNode,
  { left, right, bottom, top }: Area,
  {
    speed,
    speedDeviation,
    directionDeviation,
    alpha,
    every,
  }: Values<typeof markovParameters> & { speedDeviation: number },
): Generator<Waypoint> {
  const meanDirection = TWO_PI * uniform(deriveKey(key, "direction"), 0);
  const innovation = Math.sqrt(1 - alpha * alpha);
  let speedScore = normal(key, 0);
  let directionScore = normal(key, 1);
  let { x, y } = position;
  for (let step = 0; ; step++) {
    // The walk is unbounded; folding it into the area reflects it.
    yield { atUs: step * every, x: fold(x, left, right), y: fold(y, bottom, top) };
    const speedMps = Math.max(0, speed + speedDeviation * Math.min(SPEED_DEVIATIONS_MAX, speedScore));
    const direction = meanDirection + directionDeviation * directionScore;
    x += (speedMps * cos(direction) * every) / US_PER_S;
    y += (speedMps * sin(direction) * every) / US_PER_S;
    speedScore = alpha * speedScore + innovation * normal(key, 2 * step + 2);
    directionScore = alpha * directionScore + innovation * normal(key, 2 * step + 3);
  }
}

function fold(value: number, low: number, high: number): number {
  const width = high - low;
  return width === 0 ? low : high - Math.abs((Math.abs(value - low) % (2 * width)) - width);
}
