/** Settings of Proof-of-Resonance phase locking, with their checks, notes, warnings and counters. */

import { type Diagnostic, diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import type { InactiveRules } from "../../../../models/base/inactive-rule.ts";
import { choice, describe, quantity, real, type Values } from "../../../../models/base/parameters.ts";
import type { Protocol } from "../../../host.ts";
import type { Facts } from "../../framework/counters.ts";
import { type ProtocolContext, ProtocolSettingError } from "../../framework/protocol-model.ts";
import { BeaconCodecs, isIntactBeacon } from "./beacon.ts";
import { withPhaseLock } from "./phase-locked-node.ts";
import type { PhaseNetwork } from "./phase-locking.ts";

/**
 * The check intervals to which the defaults of `search` and `beacon` grow, and those below which a written value cannot work. A beacon of an
 * unlocked node is strobed for a whole interval. Our choices: with checks every minute, eight nodes lasted a tenth as long at three
 * intervals between beacons as at ten.
 */
export const ROUND_INTERVALS = { search: { usual: 2.5, least: 1 }, beacon: { usual: 10, least: 5 } } as const;

export const phaseParameters = describe({
  coupling: choice(["mean", "kuramoto", "pulse", "root"], {
    doc: "Oscillator coupling rule: towards their mean, by the sine of each difference (Kuramoto), with each pulse (Mirollo and Strogatz), or to one gateway's clock alone, which is flooded (FTSP). The first three act only within the guard time: beyond it, a node adopts the oldest node's phase at once, so they hardly change the time to lock.",
    default: "mean",
    source: "SemeAIPletinnya/proof-of-resonance-online, por_core/phase_lock.py: towards the local mean",
  }),
  strength: real({
    doc: "Coupling strength: the fraction of the distance to the mean, Kuramoto's K per round, or a pulse's ε. It acts only within the guard time, so it changes the residual jitter and the settling time, and hardly the time to lock.",
    exclusiveMinimum: 0,
    maximum: 2,
    default: 0.5,
    source: "own choice: halfway; the published chain takes 0.15 of the way, in steps that cost nothing",
  }),
  beacon: quantity("time", {
    // The measured time must hold several beacons, to show their cost and whether the lock holds.
    tuning: {
      values: [1 / 64, 1 / 16, 1 / 4],
      times: "measured",
      to: "15 min",
      start: 1 / 4,
      source:
        "own choice: real crystals follow the temperature, and only the model's constant drift lets rarer beacons hold the lock",
    },
    doc: "Beacon interval when phase-locked; a beacon is suppressed after three consistent ones from neighbours. Left out, it is at least 10 check intervals.",
    minimum: 1_000,
    default: "2 min",
    source:
      "own choice: clocks of ±20 ppm then diverge by less than the guard, even before a node has estimated its drift",
  }),
  search: quantity("time", {
    doc: "Beacon interval when not phase-locked; it backs off to `beacon` while the search makes no progress. Left out, it is at least 2.5 check intervals.",
    minimum: 1_000,
    default: "5 s",
    source: "own choice: a strobe of 125 ms then takes a fortieth of a node's time",
  }),
  guard: quantity("time", {
    // Clocks whose rate wanders need more, and every strobe then costs more.
    tuning: { values: ["2 ms", "5 ms", "10 ms", "20 ms"], start: "2 ms", source: "own choice" },
    doc: "Guard time: the largest neighbour offset that counts as phase-locked; frames are strobed for this long around a wake-up.",
    exclusiveMinimum: 0,
    default: "5 ms",
    source: "own choice: twice what clocks of ±20 ppm diverge by in a beacon interval, plus margin",
  }),
  period: quantity("time", {
    doc: "Oscillator period; a radio that follows the node's phase uses its channel check interval instead.",
    minimum: 1_000,
    default: "125 ms",
    source: "A. Dunkels, SICS T2011:13: 8 channel checks per second",
  }),
});

export type PhaseSettings = Values<typeof phaseParameters>;

export function inactivePhaseSettings({ coupling }: PhaseSettings): InactiveRules<PhaseSettings> {
  return [[coupling === "root", ["strength", "search"], "with coupling: root, nodes follow one gateway's clock"]];
}

const PHASE_GROUP = {
  type: "group",
  doc: "Proof-of-Resonance (PoR) phase locking, which shortens strobes where `radio.listening.phase` is `steered`. Sleepy nodes take no part.",
  members: phaseParameters,
  // It pays where broadcasts would otherwise be strobed for a whole interval.
  tuning: {
    presets: [{}, { search: "30 s", "radio.listening.phase": "steered" }],
    start: 1,
    site: { floods: true, bareRadio: false },
    when: { "radio.listening.kind": "lpl" },
  },
} as const;

/** Any protocol's `phase`, without its default. */
export const PHASE_SETTING = {
  type: "one-of",
  doc: PHASE_GROUP.doc,
  tuning: PHASE_GROUP.tuning,
  options: [choice(["off"], { doc: "No beacons. If it is written, `tune` leaves it off." }), PHASE_GROUP],
} as const;

export const PHASE_COUNTERS = {
  beacon: "a node broadcast its phase",
  "in-step": "its neighbours' phases came within its guard time",
  "out-of-step": "a node lost its lock: its neighbours' phases left its guard time, or it no longer heard them",
} as const satisfies Facts;

/** Builds the configuration shared by all nodes. */
export function buildPhaseNetwork(settings: PhaseSettings): PhaseNetwork {
  const { coupling, strength, beacon, search, guard, period } = settings;
  const times = { beaconUs: beacon, searchUs: search, guardUs: guard, periodUs: period };
  return { rule: coupling, strength, ...times, codecs: new BeaconCodecs() };
}

/** Describes the phase locking for the user. @param name what to call the coupling */
export function phaseNotes({ coupling, beacon, guard }: PhaseSettings, name: string = coupling): string[] {
  const every = `every ${beacon / 1e6} s`;
  const within = `with neighbours within ${guard / 1000} ms`;
  if (coupling === "root")
    return [
      `Phase locking to one gateway's clock: a beacon ${every}, ${within} once locked; before that, whole intervals are strobed.`,
    ];
  return [
    `Phase locking by ${name} coupling: at most a beacon ${every} once locked, ${within}; before that, whole intervals are strobed.`,
  ];
}

/** Warns if clocks can leave the guard time between two beacons. */
function driftWarnings({ beacon, guard }: PhaseSettings, { clockDriftPpm = 0 }: ProtocolContext): Diagnostic[] {
  const divergenceUs = 2e-6 * clockDriftPpm * beacon;
  if (divergenceUs <= guard) return [];
  const [divergenceMs, limitS] = [divergenceUs / 1e3, guard / (2 * clockDriftPpm)].map((figure) =>
    Number(figure.toPrecision(3)),
  );
  const text = `clocks of ±${clockDriftPpm} ppm can diverge by ${divergenceMs} ms between two beacons, more than the guard time of ${guard / 1e3} ms. Phase locking then relies on learnt clock rates.`;
  return [
    diagnose("drift-beyond-guard", text, {
      path: "nodes.clockDrift",
      values: { clockDriftPpm, divergenceUs, guardUs: guard, beaconMaxS: limitS },
    }),
  ];
}

/** Warns of rounds that are too short for the strobes of their beacons. */
function roundWarnings(settings: PhaseSettings, { strobeUs = 0 }: ProtocolContext, prefix: string): Diagnostic[] {
  return (["search", "beacon"] as const).flatMap((key) => {
    const { usual, least } = ROUND_INTERVALS[key];
    if (settings[key] >= least * strobeUs) return [];
    const suggestedS = (usual * strobeUs) / 1e6;
    const text = `${prefix}${key} makes a beacon due every ${settings[key] / 1e6} s, but an unlocked node strobes each for a check interval of ${strobeUs / 1e6} s, so beacons crowd the channel. The default here is at least ${suggestedS} s.`;
    return diagnose("beacons-too-often", text, { path: `protocols.*.${prefix}${key}`, values: { suggestedS } });
  });
}

/** Warns where the clocks cannot be held together, whether or not the radio follows them. */
function clockWarnings(settings: PhaseSettings, context: ProtocolContext, prefix: string): Diagnostic[] {
  if (settings.coupling !== "root" || context.gateways !== 0)
    return [...roundWarnings(settings, context, prefix), ...driftWarnings(settings, context)];
  const text = "`coupling: root` follows a gateway's clock, and there is no gateway, so no node can lock.";
  return [diagnose("no-time-root", text, { path: "nodes.gateways" })];
}

/**
 * Warns where phase locking cannot work or pay.
 * @param prefix the path of the settings within the protocol
 */
export function phaseWarnings(settings: PhaseSettings, context: ProtocolContext, prefix = "phase."): Diagnostic[] {
  const { hasUnsteeredChecks, missesDatagrams } = context;
  const messages = clockWarnings(settings, context, prefix);
  if (hasUnsteeredChecks !== false)
    messages.push(
      diagnose(
        "phase-not-followed",
        "phase locking costs beacons and shortens no strobe, because the radios' channel checks do not follow it. Only those of `{ kind: lpl, phase: steered }` on IEEE 802.15.4 do (radio.listening, radio.leaves).",
        { path: prefix === "" ? "radio.listening" : "protocols.*.phase" },
      ),
    );
  if (missesDatagrams === true)
    messages.push(
      diagnose("beacons-missed", "sleeping nodes miss beacons, so they take no part in phase locking (radio.sleep).", {
        path: "radio.sleep",
      }),
    );
  return messages;
}

/**
 * Adds phase locking to a protocol that has none of its own.
 * @throws ProtocolSettingError if it bypasses low-power listening
 */
export function addPhaseLock(protocol: Protocol, settings: PhaseSettings, context: ProtocolContext): Protocol {
  if (protocol.drivesRadio || protocol.usesPhy || protocol.usesLorawan || context.hasUnsteeredChecks === undefined)
    throw new ProtocolSettingError(
      "Phase locking steers the channel checks of low-power listening, which this protocol does not use here.",
      ["phase"],
      "leave it out, or write radio: { kind: ieee802154, listening: { kind: lpl, phase: steered } }",
    );
  return withPhaseLock(protocol, buildPhaseNetwork(settings), isIntactBeacon);
}
