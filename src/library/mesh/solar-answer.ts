/** Sizes the solar panel that powers each board of a mesh through the darkest month. */
import { short } from "../../../reports/protocols/gauge.ts";
import { type BuiltWorld, buildWorld } from "../../experiment/build/world.ts";
import { counted } from "../../experiment/explain/words.ts";
import { daysWithPanel } from "../../experiment/panel-size.ts";
import { knownCatalogues } from "../../scenario/known-catalogues.ts";
import { required } from "../load-scenario.ts";
import { openScenarioText } from "../scenario-file.ts";
import { boardNameOf } from "./draft-mesh.ts";
import type { MeshAnswer } from "./mesh-answers.ts";
import type { MeshPlan } from "./mesh-plan.ts";

/** Panel ratings sold for such nodes. Our collection. */
const PANELS_W = [0.5, 1, 2, 3, 5, 6, 10, 20, 50];
/** Independent cloud sequences. Our choice. */
const SKIES = 24;
/** Includes the preceding month, when the sun is similarly low. */
const DAYS = 61;
/** From this latitude on, use London's December clearness (see battery.solar.clearness). */
const DARK = { latitude: 45, clearness: "25 %" };
const S_PER_DAY = 86_400;

/** Power saving is mentioned if it cuts the current below this fraction. Our choice. */
const SAVING = 0.9;

/**
 * Answers whether solar power lasts; empty without geographic positions or rechargeable nodes.
 * @param lives battery lifetime without solar power in days, by node name
 */
export function solarAnswers(plan: MeshPlan, lives: ReadonlyMap<string, number>): readonly MeshAnswer[] {
  const { nodes, gateways, battery, system } = plan;
  const own = nodes.filter(({ name }) => lives.has(name) && !gateways.includes(name));
  const latitudes = own.flatMap(({ place }) => (place?.isGeographic ? [place.y] : []));
  const canCharge =
    "solar" in knownCatalogues.batteries[battery.kind as keyof typeof knownCatalogues.batteries].parameters;
  if (system === "thread" || latitudes.length === 0 || !canCharge) return [];
  const latitude = latitudes.reduce((sum, one) => sum + one, 0) / latitudes.length;
  const isSouth = latitude < 0;
  const isDark = Math.abs(latitude) >= DARK.latitude;
  const skies = skiesOver(latitude, battery, isDark);
  const where = `At ${short(Math.abs(latitude))}° ${isSouth ? "south" : "north"}${isDark ? " with clouds as over London" : ""}`;
  const charge = battery.capacity ?? `the kind ${battery.kind}`;
  const answerWith = (flag: string) =>
    `${where}, with a battery of ${charge}${flag} that is full on 1 ${isSouth ? "May" : "November"}, it does in each of ${SKIES} winters with these flat panels:`;
  const boards = Map.groupBy(own, (node) => boardNameOf(system, node));
  return [
    {
      question: `Does solar power last through ${isSouth ? "June" : "December"}?`,
      answer: answerWith(" (--battery names another)"),
      pageAnswer: answerWith(""),
      lines: [...boards].map(([board, nodes]) => {
        const lifeDays = Math.min(...nodes.map(({ name }) => lives.get(name)!));
        return lineOf(board, nodes.length, { skies, lifeDays, savingA: savingOf(board, system) });
      }),
    },
  ];
}

interface Dark {
  readonly skies: readonly BuiltWorld[];
  /** Without solar power. */
  readonly lifeDays: number;
  /** Current with the firmware's power saving, if known. */
  readonly savingA: number | undefined;
}

function savingOf(board: string, system: MeshPlan["system"]): number | undefined {
  const { radios } = knownCatalogues.boards[board as keyof typeof knownCatalogues.boards];
  const firmwares: { readonly [name: string]: { readonly savingA: number } } | undefined =
    "lora" in radios ? radios.lora?.firmwares : undefined;
  return firmwares?.[system]?.savingA;
}

function lineOf(board: string, nodes: number, dark: Dark): string {
  const { name } = knownCatalogues.boards[board as keyof typeof knownCatalogues.boards];
  const { capacityC } = dark.skies[0]!.world.nodes.find(({ battery }) => battery !== undefined)!.battery!;
  const { lifeDays, savingA } = dark;
  const drawnA = capacityC / (lifeDays * S_PER_DAY);
  const saved =
    savingA === undefined || savingA > SAVING * drawnA
      ? ""
      : ` If it saves power, it draws ${current(savingA)}: ${panelWords({ ...dark, lifeDays: capacityC / savingA / S_PER_DAY })}.`;
  return `${name}, ${counted(nodes, "node")}: ${panelWords(dark)}. It draws ${current(drawnA)}: without the sun, the battery lasts ${short(lifeDays)} days.${saved}`;
}

/** "3 W or more". */
function panelWords({ skies, lifeDays }: Dark): string {
  const isEnough = (panelW: number) =>
    skies.every((sky) => daysWithPanel(sky, panelW, { lifeDays, days: DAYS }) === Number.POSITIVE_INFINITY);
  const enough = PANELS_W.find(isEnough);
  return enough === undefined ? `not even ${PANELS_W.at(-1)} W are enough with this battery` : `${enough} W or more`;
}

function current(amperes: number): string {
  return `${short(amperes * 1000)} mA`;
}

/** Builds single-node worlds with a 1 W panel, starting a month before the darkest. */
function skiesOver(latitude: number, battery: MeshPlan["battery"], isDark: boolean): readonly BuiltWorld[] {
  const solar = { panel: "1 W", latitude, ...(isDark && { clearness: DARK.clearness }) };
  const text = JSON.stringify({
    ...{ title: "A node in the sun", epoch: latitude < 0 ? "2026-05-01" : "2026-11-01", duration: "1 h" },
    ...{ nodes: { count: 1, board: "rak4631" }, topology: { kind: "line" }, battery: { ...battery, solar } },
    ...{ sensor: { kind: "vibration", every: "1 min" }, protocols: { "send-all": {} } },
  });
  const opened = required(openScenarioText(text, { file: "sun.yaml", seed: undefined, set: [] }));
  const { scenario } = opened;
  return Array.from({ length: SKIES }, (_, sky) =>
    buildWorld({ ...scenario, settings: { ...scenario.settings, seed: `sky ${sky + 1}` } }, opened.text),
  );
}
