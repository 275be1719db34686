/** The rules for left-out settings, and the one pass that applies them. */

import { SettingError } from "../../../models/base/setting-error.ts";
import { withEncodingRemedy } from "../../../models/data/table/invalid-bytes.ts";
import { applyTuneDefaults } from "../../scenario/tune/tune-defaults.ts";
import { addComparedRows } from "../compare.ts";
import { fitThresholds } from "../deadband-threshold.ts";
import { toInvalidSetting } from "../input-files.ts";
import type { Rule, Site } from "../site.ts";
import { deriveAlignedTexts } from "./aligned-texts.ts";
import { askBetweenRows } from "./between-rows.ts";
import { deriveCommandMetrics } from "./commands.ts";
import { askCrossings } from "./crossings.ts";
import { anchorLevels, moveBetweenSteps } from "./deadband-steps.ts";
import { askDuration } from "./duration.ts";
import { deriveEncoderRanges, settleEncoder } from "./encoder.ts";
import { askEnvironment } from "./environment.ts";
import { deriveEpisodeDirection } from "./episode-direction.ts";
import { askFarReadings } from "./far-readings.ts";
import { deriveFullStacks } from "./full-stack.ts";
import { deriveGrace } from "./grace.ts";
import { settleHopLimits } from "./hop-limit.ts";
import { deriveHystereses } from "./hysteresis.ts";
import { askListening } from "./listening.ts";
import { settleLogColumns } from "./log-columns.ts";
import { deriveLink, deriveNetworkMode } from "./network.ts";
import { derivePhaseRounds, deriveSteering } from "./phase-lock.ts";
import { deriveQueues } from "./queue.ts";
import { takeRoles } from "./roles.ts";
import { deriveSessions } from "./session.ts";
import { askSignals } from "./signals.ts";
import { askSky } from "./sky.ts";
import { deriveTestAlarms, deriveTestTime } from "./test-alarms.ts";
import { askThresholds } from "./threshold.ts";
import { deriveVectors } from "./vectors.ts";
import { deriveWarmup } from "./warmup.ts";

/** A rule sees what the earlier ones have derived. A refusal answers the questions in this order too. */
const RULES: readonly Rule[] = [
  // The site: what its sensors give, and which nodes relay.
  settleLogColumns,
  takeRoles,
  deriveEpisodeDirection,
  deriveTestAlarms,
  deriveCommandMetrics,
  // The rows, and the parts of each.
  addComparedRows,
  deriveFullStacks,
  derivePhaseRounds,
  // Facts of the site, and trades that hold for all rows.
  askDuration,
  askEnvironment,
  askListening,
  askSky,
  askFarReadings,
  askBetweenRows,
  askSignals,
  // The encoder's range must cover the test alarms and the deadbands. A threshold's meaning depends on that range.
  moveBetweenSteps,
  settleEncoder,
  deriveEncoderRanges,
  anchorLevels,
  askCrossings,
  askThresholds,
  deriveGrace,
  deriveHystereses,
  deriveSessions,
  deriveLink,
  deriveSteering,
  settleHopLimits,
  // A vector's size depends on its row's headers and frames. A threshold is then converted for that size.
  deriveAlignedTexts,
  deriveVectors,
  (site) => site.rewrite((root) => site.refuse(...fitThresholds(root, site.draft.deadbands, false))),
  // The length of the start-up depends on the radio's mode.
  deriveNetworkMode,
  deriveWarmup,
  deriveTestTime,
  (site) => site.rewrite((root) => (site.draft.placeholders = applyTuneDefaults(root))),
  // Rules and `tune` may have given a row a radio of its own.
  deriveQueues,
];

/** Applies the rules until one refuses the site, or finds a log unreadable. */
export function applyRules(site: Site): void {
  try {
    withEncodingRemedy(site.inputs.encodingWarnings, () => {
      for (const rule of RULES) if (site.errors.length === 0) rule(site);
    });
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
    site.refuse(toInvalidSetting(error));
  }
}
