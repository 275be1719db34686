/** Finds whether idle listening takes most of every row's energy, and the settings on which it depends. */

import { idleListeningWarnings, minIdleShare } from "../../run/diagnoses/idle-listening-warning.ts";
import { completedRuns, type Study } from "../study.ts";
import { type ArmFooting, footingOf } from "./footing.ts";

export interface IdleListening {
  /** Its smallest share of the energy in any run. */
  readonly share: number;
  /** The paths of the settings that govern it; empty where no setting does. */
  readonly settings: readonly string[];
  /** Whether `tune` can choose all of them. */
  readonly isTunable: boolean;
  /** Whether the warning `idle-listening` states the share already. */
  readonly hasWarning: boolean;
}

/** The setting that `tune` searches in each duty-cycled mode. */
const TUNED_SETTINGS: { readonly [listening: string]: string | undefined } = {
  lpl: "radio.listening.interval",
  csl: "radio.leaves.period",
  "sleepy-leaf": "radio.leaves.pollInterval",
  tsch: "radio.listening.schedule",
  "light-sleep": "radio.sleep",
};
/** On each link, the setting that keeps a receiver on. */
const MODE_SETTINGS: { readonly [link: string]: string | undefined } = {
  ieee802154: "radio.listening",
  "access-point": "radio.sleep",
  "esp-now": "radio.sleep",
  ble: "radio.scan",
};
const MOST = 0.5;

function settingOf({ listening = "", link = "" }: ArmFooting): string | undefined {
  return TUNED_SETTINGS[listening] ?? (listening === "" ? undefined : MODE_SETTINGS[link]);
}

/** `undefined` unless it takes most of the energy in every run, and after a search, which has chosen those settings. */
export function findIdleListening(study: Study): IdleListening | undefined {
  const arms = study.arms.filter((arm) => completedRuns(arm).length > 0);
  const runs = arms.flatMap(completedRuns);
  const share = minIdleShare(runs);
  if (study.search !== undefined || !(share > MOST)) return undefined;
  const settings = [...new Set(arms.flatMap((arm) => settingOf(footingOf(study, arm)) ?? []))];
  return {
    share,
    settings,
    isTunable: settings.length > 0 && settings.every((path) => Object.values(TUNED_SETTINGS).includes(path)),
    hasWarning: idleListeningWarnings(runs).length > 0,
  };
}
