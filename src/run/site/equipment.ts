/** Builds each node's hardware from the common and per-group settings. */

import { acceleratorCatalogue } from "../../../models/accelerator/catalogue.ts";
import type { Value } from "../../../models/base/parameters.ts";
import { streamKey } from "../../../models/base/random.ts";
import type { BatteryModel } from "../../../models/battery/battery.ts";
import { batteryCatalogue } from "../../../models/battery/catalogue.ts";
import { partCatalogue } from "../../../models/part/catalogue.ts";
import type { PeripheralDraw } from "../../../models/part/peripheral.ts";
import { createPanel } from "../../../models/solar/panel.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { drawsSetting } from "../../scenario/describe-nodes.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import { createBoardLookup } from "./board.ts";
import type { NodeSources } from "./node-sources.ts";

/** A sensing node's hardware. Mains-powered nodes have it too, but do not use the battery. */
export interface Equipment extends Pick<NodeSpec, "board" | "accelerator" | "parts" | "boot" | "awake" | "panel"> {
  readonly battery: BatteryModel;
}

/**
 * Returns a cached lookup from a node's groups to its hardware; later groups take precedence.
 * @throws SetupError if the settings cannot be satisfied
 */
export function createEquipmentLookup(
  settings: Settings,
  sourceOf: NodeSources["of"],
): (groups: readonly number[]) => Equipment {
  const { seed, epochMs, nodes, radio } = settings;
  const boardOf = createBoardLookup({ ...nodes, radio });
  const common = {
    battery: { choice: settings.battery, path: ["battery"] as readonly (string | number)[] },
    accelerator: nodes.accelerator,
    parts: nodes.draws && buildParts(nodes.draws, ["nodes"]),
    awakeUs: nodes.awake,
  };
  const overrides = (nodes.groups ?? []).map(({ battery, accelerator, draws, awake }, group) => ({
    ...(battery && { battery: { choice: battery, path: ["nodes", "groups", group, "battery"] } }),
    ...(accelerator && { accelerator }),
    ...(draws && { parts: buildParts(draws, ["nodes", "groups", group]) }),
    ...(awake !== undefined && { awakeUs: awake }),
  }));
  const ofOtherSensors = (settings.otherSensors ?? []).flatMap(({ draws = [] }, index) =>
    buildParts(draws, ["otherSensors", index]),
  );
  const cache = new Map<string, Equipment>();
  return (groups) => {
    const key = groups.join();
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    let merged = common;
    for (const group of groups) merged = { ...merged, ...overrides[group] };
    const { battery, accelerator, awakeUs } = merged;
    const board = boardOf(groups);
    const { sensor, others } = sourceOf(groups);
    const { periodUs } = sensor;
    const addsParts = ofOtherSensors.length > 0 && others !== undefined;
    const parts = addsParts ? [...(merged.parts ?? []), ...ofOtherSensors] : merged.parts;
    const solar = "solar" in battery.choice ? battery.choice.solar : undefined;
    const charging = { epochMs, key: streamKey(seed, "clouds") };
    const boot = withSetupErrors(["radio"], () => findRadio(radio.kind)?.bootBeforeSample?.(radio, board));
    const equipment = {
      board,
      // The settings were decoded with this kind's description.
      accelerator: acceleratorCatalogue[accelerator.kind].build(accelerator as never, { board }),
      parts: parts?.map((part) => withinPeriod(part, periodUs)),
      boot: boot && { ...boot, lastsUs: Math.min(boot.lastsUs, periodUs) },
      awake: awakeUs === undefined ? undefined : { currentA: board.cpuA - board.sleepA, lastsUs: awakeUs },
      battery: withSetupErrors(battery.path, () =>
        batteryCatalogue[battery.choice.kind].build(battery.choice as never, board),
      ),
      panel: solar && createPanel(solar, charging),
    };
    cache.set(key, equipment);
    return equipment;
  };
}

type DrawSettings = NonNullable<Value<typeof drawsSetting>>;

/**
 * The loads of a sensing node's parts.
 * @param path of the enclosing settings, from the scenario root
 * @throws SetupError if a per-sample current has no duration
 */
function buildParts(draws: DrawSettings, path: readonly (string | number)[]): readonly PeripheralDraw[] {
  return draws.map((draw, index) => buildPart(draw, [...path, "draws", index]));
}

/** A per-sample load longer than the period is always on. */
function withinPeriod({ steadyA, sample }: PeripheralDraw, periodUs: number): PeripheralDraw {
  if (sample === undefined) return { steadyA };
  return { steadyA, sample: { ...sample, lastsUs: Math.min(sample.lastsUs, periodUs) } };
}

function buildPart(draw: DrawSettings[number], path: readonly (string | number)[]): PeripheralDraw {
  if (typeof draw === "string") return partCatalogue[draw];
  if (typeof draw === "number") return { steadyA: draw };
  const { steady: steadyA, sample: currentA, for: lastsUs } = draw;
  if (currentA === undefined && lastsUs === undefined) return { steadyA };
  if (currentA !== undefined && lastsUs !== undefined) return { steadyA, sample: { currentA, lastsUs } };
  const [missing, expected] = lastsUs === undefined ? ["for", "a time"] : ["sample", "a current"];
  const hint = "a part that draws current per sample needs both: { sample: 5 mA, for: 300 ms }";
  throw new SetupError([...path, missing], "nothing", expected, hint);
}
