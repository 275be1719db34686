/** The user's planned deployment, and how it modifies a drafted scenario. */

import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import type { RadioOption } from "./radio-options.ts";

/** Omitted fields stay as drafted, except the battery. Quantities use scenario notation. */
export interface Deployment {
  /** Alarm rule: `{ above: "62 °C" }`. */
  readonly alarm?: FreeSettings | undefined;
  /** Sensing nodes. */
  readonly nodes?: number | undefined;
  /** Width and height of the field, m. */
  readonly areaM?: readonly [number, number] | undefined;
  readonly board?: string | undefined;
  /** Of each node: a capacity such as "2000 mAh" or "6 Wh", or a cell by its name in scenarios, such as "cr2032". */
  readonly battery?: string | undefined;
  /** Gateways on mains power. */
  readonly gateways?: number | undefined;
  /** Whether relays have mains power; if omitted, both cases are tried. */
  readonly sockets?: boolean | undefined;
  /** For a log of messages: the encoder in YAML, with paths relative to the working directory. */
  readonly encoder?: string | undefined;
  /** Link technologies to try, all on one radio. */
  readonly technologies?: readonly [RadioOption, ...RadioOption[]] | undefined;
}

/** About what two AA cells hold. */
const USUAL_BATTERY = "2000 mAh";

/** Applies a deployment to a drafted scenario with `count` nodes. */
export function applyDeployment(drafted: FreeSettings, deployment: Deployment, count: number): FreeSettings {
  const { nodes, areaM, battery = USUAL_BATTERY, gateways, alarm, technologies } = deployment;
  const board = deployment.board ?? technologies?.[0].board;
  const radio = technologies?.[0].radio;
  const rule = alarm ?? ((drafted.audience as FreeSettings | undefined)?.alarm as FreeSettings | undefined);
  const hasLimit = rule !== undefined && rule.rate === undefined;
  return {
    ...drafted,
    // Settings drafted for another radio do not apply.
    ...(radio !== undefined &&
      (drafted.radio as FreeSettings | undefined)?.kind !== radio && { radio: { kind: radio } }),
    nodes: {
      ...(drafted.nodes as FreeSettings),
      ...(nodes !== undefined && { count: nodes }),
      ...(board !== undefined && { board }),
      ...(gateways !== undefined && { gateways }),
      ...(areaM && { placement: gridPlacement(areaM, count) }),
    },
    battery: Object.hasOwn(builtInCatalogues.batteries, battery)
      ? { kind: battery }
      : { kind: "linear", capacity: battery },
    ...(alarm && { audience: { ...(drafted.audience as FreeSettings), alarm } }),
    // The search finds thresholds that miss no alarms by themselves, so the firmware need not know the limit.
    ...(hasLimit && { reporting: { crossings: "filtered", ...(drafted.reporting as FreeSettings) } }),
  };
}

/** A square grid that spreads the nodes evenly over a rectangle. */
export function gridPlacement([widthM, heightM]: readonly [number, number], count: number): FreeSettings {
  const spacingM = Math.sqrt((widthM * heightM) / count);
  const columns = Math.min(count, Math.max(1, Math.round(widthM / spacingM)));
  return { kind: "grid", spacing: `${Number(spacingM.toPrecision(3))} m`, columns };
}

/**
 * Settings that rank protocols by battery life.
 * @param mayMiss share of the alarms that may be missed
 */
export function rankingSettings(mayMiss: number): FreeSettings {
  return { by: "battery-life", mayMiss: `${Number((100 * mayMiss).toPrecision(12))} %` };
}
