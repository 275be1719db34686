/** The encoder of the rows of Resonance: derived for numbers, with a range that covers them, and asked for texts. */

import { coveringRange, type ReadingSummary } from "../../../models/sensor/reading-summary.ts";
import { testAlarmsOf } from "../../scenario/alarms.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import type { AudienceSettings } from "../../scenario/resolved.ts";
import { isSettings, sectionOf } from "../../scenario/shape.ts";
import { answer, type Site } from "../site.ts";

/** A derived range spans at least this many deadbands, so that one beyond all changes is valid, and sends none. */
export const DEADBANDS_MIN = 2;

export function settleEncoder(site: Site): void {
  const lacking = site.rows.filter((row) => row.comparesVectors && row.encoder?.kind === undefined);
  if (lacking.length === 0 || !isSettings(site.draft.root.encoder ?? {})) return;
  const kind: unknown = site.sensors[0]?.settings.kind;
  if (kind === "quantities") site.derive(["encoder", "kind"], "level-bundle", "samples have several numbers");
  else if (summariesOf(site).length > 0) site.derive(["encoder", "kind"], "level-hdc", "samples are single numbers");
  else if (kind === "text" && lacking.some((row) => row.encoder === undefined)) {
    const answers = [
      answer(["encoder"], "letter-grams", "compares letters, and fits a microcontroller"),
      answer(["encoder"], "minilm", "compares meanings, with a model that is downloaded once"),
    ];
    site.ask({ path: ["encoder"], text: "Which encoder turns the texts into Resonance's vectors?", answers });
  }
}

/** Gives each `level-hdc` without a range one that covers the readings. */
export function deriveEncoderRanges(site: Site): void {
  const owners = [
    { path: [], encoder: site.draft.root.encoder },
    ...site.rows.map((row) => ({ path: row.path(), encoder: row.entry.encoder })),
  ];
  const open = owners.filter(({ encoder }) => {
    const { kind, range = "auto" } = sectionOf(encoder);
    return kind === "level-hdc" && range === "auto";
  });
  const summaries = open.length === 0 ? [] : summariesOf(site);
  if (summaries.length === 0) return;
  const values = Array.from(site.draft.deadbands.values(), ({ value }) => parseQuantity("sensor", value));
  const widest = Math.max(0, ...values.map((parsed) => (parsed.ok ? parsed.value : 0)));
  const { audience } = site.settings;
  const alarms = [audience, ...(audience.perNode ?? [])].map(({ alarm }) => alarm);
  const ends = coveringRange([...summaries, ...testedLimits(site, alarms, widest)], DEADBANDS_MIN * widest);
  for (const { path } of open) {
    const at = [...path, "encoder", "range"];
    site.set(at, undefined);
    site.derive(
      at,
      ends.map((end) => site.reading(end)),
      "it covers the sensor's readings",
    );
  }
}

const summariesOf = ({ facts }: Site): readonly ReadingSummary[] =>
  facts.flatMap((sensor) => sensor.summarise?.() ?? []);

/** Test alarms must be able to cross their limits, even if no reading does. */
export function testedLimits(
  site: Site,
  alarms: readonly AudienceSettings["alarm"][],
  margin: number,
): readonly Pick<ReadingSummary, "low" | "high" | "noiseBand">[] {
  if (testAlarmsOf(site.settings.audience) === undefined) return [];
  const limits = alarms.flatMap((alarm) => alarm?.outside ?? alarm?.above ?? alarm?.below ?? []);
  return limits.map((limit) => ({ low: limit, high: limit, noiseBand: margin || Math.abs(limit) / 10 }));
}
