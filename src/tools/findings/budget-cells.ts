/** The budget's inputs for each site, and its lifetime beside each simulated one that it covers. */
import { US_PER_S } from "../../../models/base/units.ts";
import { parseTimeUs } from "../../scenario/quantity.ts";
import type { Parameters } from "../../study/study.ts";
import { read } from "../project.ts";
import { budgetDays, type Load, type Mac, USABLE_SHARE } from "./budget.ts";
import { CURVE_SITES, USUAL_UC } from "./definitions/curves.ts";
import { NEW_SITES, type NewSiteName } from "./definitions/predictions.ts";
import { SITES, type SiteName, siteFile } from "./definitions/sites.ts";
import { parseContent } from "./scenario-content.ts";
import { entryOf, groupOf } from "./standings.ts";
import type { Results } from "./summary.ts";

type Spreading = "routes" | "flood" | "unicast";

const load = (framesPerHour: number, peers: number, sleepingHops: number): Load => ({
  framesPerHour,
  peers,
  sleepingHops,
});
const DIRECT = { routes: load(2.5, 0, 0), flood: load(2.5, 0, 0) };

/** These are estimates from each site's geometry, which the data page explains. */
export const LOADS: { readonly [site in SiteName]: { readonly [spreading in Spreading]?: Load } } = {
  near: DIRECT,
  campus: DIRECT,
  deep: { routes: load(31, 1, 12), flood: load(31, 0, 12) },
  moving: { routes: load(8, 1, 2), flood: load(40, 0, 2) },
  neighbours: { routes: load(65, 2, 12), flood: load(12, 0, 3), unicast: load(18, 2, 4) },
  "two-brokers": { routes: load(33, 2, 6), flood: load(12, 0, 3) },
  machines: { routes: load(330, 2, 6), flood: load(100, 0, 3) },
};

/** The settings of a protocol that the budget reads. */
interface WrittenProtocol {
  readonly kind?: string;
  readonly route?: string;
  readonly from?: string;
  readonly phase?: { readonly guard: string; readonly beacon: string; readonly coupling?: string };
  readonly radio: {
    readonly listening: { readonly kind?: string; readonly interval?: string; readonly guard?: string };
  };
}

const toSeconds = (time: unknown = "0 s"): number => parseTimeUs(String(time)) / US_PER_S;

/**
 * The budget's lifetime of a protocol at a site; `undefined` for TCP, TSCH and FTSP.
 * @param swept the settings that replace those of the site's scenario
 */
function estimateDays(site: SiteName, protocol: string, priceUc: number, swept: Parameters = {}): number | undefined {
  const { kind, route, from, phase, radio } = parseContent(read(siteFile(site))).protocols[protocol] as WrittenProtocol;
  if (kind === "mqtt-deadband" || radio.listening.kind === "tsch" || phase?.coupling === "root") return undefined;
  const spreading = route === "flood" ? "flood" : from === undefined ? "routes" : "unicast";
  const mac: Mac = {
    kind: spreading !== "flood" ? "unicast" : phase === undefined ? "unlocked" : "locked",
    intervalS: toSeconds(swept[`protocols.${protocol}.radio.listening.interval`] ?? radio.listening.interval),
    guardS: toSeconds(swept[`protocols.${protocol}.phase.guard`] ?? phase?.guard ?? radio.listening.guard),
    beaconS: phase && toSeconds(phase.beacon),
  };
  return budgetDays(LOADS[site][spreading]!, mac, priceUc * 1e-6);
}

export interface BudgetCell {
  readonly source: "site" | "curve" | "prediction";
  readonly site: SiteName | NewSiteName;
  readonly protocol: string;
  readonly budgetDays: number;
  readonly simulatedDays: number;
}

/** The budget hits a lifetime if it is within this share of it. Our choice. */
export const HIT_SHARE = 0.2;

/** The share by which the budget exceeds the simulated lifetime. */
export const errorOf = ({ budgetDays, simulatedDays }: BudgetCell): number => budgetDays / simulatedDays - 1;
export const isHit = (cell: BudgetCell): boolean => Math.abs(errorOf(cell)) <= HIT_SHARE;

/** Every covered setting of the sites, of the latency curves at the usual price, and of the new sites, whether or not it meets the limits. */
export function listBudgetCells(results: Results): readonly BudgetCell[] {
  const daysOf = (site: BudgetCell["site"], protocol: string) => entryOf(results[site], protocol).objective!.mean;
  const sites = SITES.flatMap((site) =>
    Object.keys(groupOf(results[site]).protocols).map((protocol) => ({
      ...{ source: "site", site, protocol },
      budgetDays: estimateDays(site, protocol, USUAL_UC),
      simulatedDays: daysOf(site, protocol),
    })),
  );
  const curves = CURVE_SITES.flatMap((site) =>
    results[`${site}-latency`].points
      .filter(({ priceUc }) => priceUc === USUAL_UC)
      .map(({ protocol, settings, days }) => ({
        ...{ source: "curve", site, protocol },
        budgetDays: estimateDays(site, protocol, USUAL_UC, settings),
        simulatedDays: days,
      })),
  );
  const predictions = Object.entries(NEW_SITES).flatMap(([site, { protocols }]) =>
    Object.entries(protocols).map(([protocol, { days }]) => ({
      ...{ source: "prediction", site, protocol },
      budgetDays: USABLE_SHARE * days,
      simulatedDays: daysOf(site as NewSiteName, protocol),
    })),
  );
  return [...sites, ...curves, ...predictions].filter((cell) => cell.budgetDays !== undefined) as BudgetCell[];
}
