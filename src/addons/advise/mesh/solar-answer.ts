/** Sizes the solar panel that powers each board of a mesh through the darkest month. */

import { formatCountOf } from "../../../../models/base/number-format.ts";
import { sumOf } from "../../../../models/base/sums.ts";
import { S_PER_DAY, US_PER_S } from "../../../../models/base/units.ts";
import { createFullState } from "../../../../models/battery/battery.ts";
import { requireOpened } from "../../../platform/node/load-scenario.ts";
import { openScenarioText } from "../../../platform/node/scenario-file.ts";
import type { BuiltWorld } from "../../../run/plan/built-world.ts";
import { buildWorld } from "../../../run/setup/world.ts";
import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import { short } from "../../../views/protocols/primary-metric.ts";
import type { QuestionAndAnswer } from "../../../views/study/advice.ts";
import type { MeshPlan } from "./mesh-plan.ts";
import { meshNodeBoard } from "./mesh-scenario.ts";

/** Panel ratings sold for such nodes. Our collection. */
const PANELS_W = [0.5, 1, 2, 3, 5, 6, 10, 20, 50];
/** Independent cloud sequences. Our choice. */
const WEATHER_SEEDS = 24;
/** Includes the preceding month, when the sun is similarly low. */
const DAYS = 61;
/** From this latitude on, use London's December clearness (see battery.solar.clearness). */
const DARK_WINTER = { latitude: 45, clearness: "25 %" };
/** Elsewhere, halfway between that and June in Phoenix. Our choice. */
const USUAL_CLEARNESS = "50 %";

/** Power saving is mentioned if it cuts the current below this fraction. Our choice. */
const SAVING_RATIO = 0.9;

/**
 * Answers whether solar power lasts; empty without geographic positions or rechargeable nodes.
 * Lifetimes are without solar power, in days, by node name.
 */
export function solarAnswers(plan: MeshPlan, lifetimes: ReadonlyMap<string, number>): readonly QuestionAndAnswer[] {
  const { nodes, gateways, battery, system } = plan;
  const batteryNodes = nodes.filter(({ name }) => lifetimes.has(name) && !gateways.includes(name));
  const latitudes = batteryNodes.flatMap(({ place }) => (place?.isGeographic ? [place.y] : []));
  const canCharge =
    "solar" in builtInCatalogues.batteries[battery.kind as keyof typeof builtInCatalogues.batteries].parameters;
  if (system === "thread" || latitudes.length === 0 || !canCharge) return [];
  const latitude = sumOf(latitudes) / latitudes.length;
  const isSouth = latitude < 0;
  const isDark = Math.abs(latitude) >= DARK_WINTER.latitude;
  const winters = buildWeatherWorlds(latitude, battery, isDark);
  const where = `At ${short(Math.abs(latitude))}° ${isSouth ? "south" : "north"}${isDark ? " with London's cloud cover" : ` with a clearness of ${USUAL_CLEARNESS}`}`;
  const charge = battery.capacity ?? `the kind ${battery.kind}`;
  const boards = Map.groupBy(batteryNodes, (node) => meshNodeBoard(system, node));
  return [
    {
      question: `Does solar power last through ${isSouth ? "June" : "December"}?`,
      answer: `${where}, with a battery of ${charge} that is full on 1 ${isSouth ? "May" : "November"}, it does in each of ${WEATHER_SEEDS} winters with these flat panels:`,
      lines: [...boards].map(([board, nodes]) => {
        const lives = nodes.map(({ name }) => lifetimes.get(name)!);
        return formatBoardLine(board, system, lives, winters);
      }),
    },
  ];
}

/** @param livesDays battery life of each node with this board, without solar power */
function formatBoardLine(board: string, system: string, livesDays: number[], winters: readonly BuiltWorld[]): string {
  const { name, radios } = builtInCatalogues.boards[board as keyof typeof builtInCatalogues.boards];
  const firmwares: { readonly [name: string]: { readonly savingA: number } } | undefined =
    "lora" in radios ? radios.lora?.firmwares : undefined;
  const savingA = firmwares?.[system]?.savingA;
  const { capacityC } = winters[0].world.nodes.find(({ battery }) => battery !== undefined)!.battery!;
  const lifeDays = Math.min(...livesDays);
  const currentA = capacityC / (lifeDays * S_PER_DAY);
  const savingText =
    savingA === undefined || savingA > SAVING_RATIO * currentA
      ? ""
      : ` With power saving it draws ${short(savingA * 1000)} mA: ${describeSmallestPanel(winters, capacityC / savingA / S_PER_DAY)}.`;
  return `${name}, ${formatCountOf(livesDays.length, "node")}: ${describeSmallestPanel(winters, lifeDays)}. It draws ${short(currentA * 1000)} mA: without a panel, the battery lasts ${short(lifeDays)} days.${savingText}`;
}

/** "3 W or more". */
function describeSmallestPanel(winters: readonly BuiltWorld[], lifeDays: number): string {
  const isEnough = (panelW: number) =>
    winters.every((winter) => daysWithPanel(winter, panelW, { lifeDays, days: DAYS }) === Number.POSITIVE_INFINITY);
  const panelW = PANELS_W.find(isEnough);
  return panelW === undefined ? `not even ${PANELS_W.at(-1)} W are enough with this battery` : `${panelW} W or more`;
}

/** Builds single-node worlds with a 1 W panel, starting a month before the darkest. */
function buildWeatherWorlds(latitude: number, battery: MeshPlan["battery"], isDark: boolean): readonly BuiltWorld[] {
  const solar = { panel: "1 W", latitude, clearness: isDark ? DARK_WINTER.clearness : USUAL_CLEARNESS };
  const text = JSON.stringify({
    ...{ title: "A node in the sun", epoch: latitude < 0 ? "2026-05-01" : "2026-11-01", duration: "1 h" },
    ...{ nodes: { count: 1, board: "rak4631" }, topology: { kind: "line" }, battery: { ...battery, solar } },
    ...{ sensor: { kind: "vibration", every: "1 min" }, protocols: { "send-all": {} } },
  });
  const opened = requireOpened(openScenarioText(text, { file: "sun.yaml", seed: undefined, set: [] }));
  const { scenario } = opened;
  return Array.from({ length: WEATHER_SEEDS }, (_, winter) =>
    buildWorld({ ...scenario, settings: { ...scenario.settings, seed: `sky ${winter + 1}` } }, opened.text),
  );
}

export interface PanelLifetimeOptions {
  /** Lifetime of a full battery without a panel. */
  readonly lifeDays: number;
  /** Time horizon. */
  readonly days: number;
}

/**
 * Lifetime of the first sensing node with a scaled panel.
 * @param share panel size relative to its own
 * @returns days until its initially full battery is empty; `Infinity` if it outlasts the horizon
 */
function daysWithPanel(
  { world }: Pick<BuiltWorld, "world">,
  share: number,
  { lifeDays, days }: PanelLifetimeOptions,
): number {
  const { battery, panel } = world.nodes.find(({ isGateway }) => !isGateway)!;
  if (battery === undefined || panel === undefined)
    throw new Error("Solar data was requested for a node without a panel.");
  const state = createFullState(battery);
  const drawnA = battery.capacityC / (lifeDays * S_PER_DAY);
  const durationS = panel.stepUs / US_PER_S;
  for (let step = 0; step * durationS < days * S_PER_DAY; step++) {
    const gainA = panel.currentA(step) * share - drawnA;
    if (gainA > 0) battery.charge(state, 0, { currentA: gainA, durationS });
    else if (battery.secondsToEmpty(state, 0, -gainA) <= durationS) return (step * durationS) / S_PER_DAY;
    else battery.draw(state, 0, { currentA: -gainA, durationS });
  }
  return Number.POSITIVE_INFINITY;
}
