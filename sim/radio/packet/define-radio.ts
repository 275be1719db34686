/** User-defined packet radios: builds the radio model, physical layer and medium from a definition. */

import { exp, fromDecibel, ln, toDecibel } from "../../../models/base/maths.ts";
import type { Parameters, Values } from "../../../models/base/parameters.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { Board } from "../../../models/board/board.ts";
import * as is from "../../../models/custom/validation.ts";
import type { SinrPhy } from "../../net/air/physical-layer.ts";
import { radioMediumBase } from "../../net/air/power-rows.ts";
import { SuccessTable } from "../../net/air/success-table.ts";
import type { Medium } from "../../net/medium.ts";
import { radioReachability, withWeakLinks } from "../../net/reachability.ts";
import { FEWER_FRAMES } from "../radio-advice.ts";
import type { RadioModel } from "../radio-model.ts";
import type { RadioSite } from "../radio-site.ts";
import {
  FIXED_FIGURE_RULES,
  MIN_PAYLOAD_BYTES,
  PACKET_RADIO_SETTINGS,
  type PacketFigures,
  type PacketSpec,
  type RadioDefinition,
  VARYING_FIGURE_RULES,
} from "./definition.ts";
import { PacketLinkLayer } from "./link-layer.ts";

function packetMedium(spec: PacketSpec): Medium {
  const { rows, layer, sleeps, wakeUs, wakeA, sleepA } = spec;
  const field = { layer, rows };
  const isAlwaysOn = (node: number) => sleeps?.[node] !== 1;
  return {
    payloadBytes: spec.longestFrameBytes - spec.headerBytes,
    queueFrames: spec.settings.queue,
    reachability: () => radioReachability(field, spec.loss),
    ...radioMediumBase(rows),
    isAlwaysOn,
    hearsBroadcasts: isAlwaysOn,
    sleepsUnasked: (node) => !isAlwaysOn(node),
    wakeC: (node) => (isAlwaysOn(node) ? 0 : (wakeUs * Math.max(0, wakeA - sleepA)) / US_PER_S),
    checksA: () => 0,
    assumptions: () => describeAssumptions(spec),
    carrier: (parts) => new PacketLinkLayer(spec, field, parts),
  };
}

function describeAssumptions(spec: PacketSpec): readonly string[] {
  const { kind, layer, longestFrameBytes, sensitivityDbm, captureDb, listenBeforeTalk, acknowledgements } = spec;
  const sleeping = spec.sleeps?.filter(Boolean).length ?? 0;
  return [
    `${kind} is a custom packet radio on one channel at ${layer.frequencyHz / 1e6} MHz and ${spec.transmitPowerDbm} dBm, with no duty-cycle limit. A frame has up to ${longestFrameBytes} bytes, including ${spec.headerBytes} of header, and lasts up to ${layer.airtimeUs(longestFrameBytes)} µs (${Math.round((8000 * longestFrameBytes) / layer.airtimeUs(longestFrameBytes))} kbit/s). Its currents add to the board's; frames take no CPU time.`,
    sensitivityDbm === undefined
      ? `A receiver locks onto a frame that starts ${captureDb} dB above noise (${layer.thermalNoiseDbm} dBm) and interference, and loses it on any bit error.`
      : `A frame arrives if it is stronger than ${sensitivityDbm} dBm, and stays ${captureDb} dB above noise and interference. Links have no partial loss unless channel.loss or topology.link.loss is set.`,
    `${listenBeforeTalk ? `Nodes use carrier sensing with back-off (listen before talk), for up to ${listenBeforeTalk.attempts} attempts` : "Nodes transmit without carrier sensing"}. ${acknowledgements ? `A unicast frame is acknowledged, or retried up to ${acknowledgements.retries} times` : "No frame is acknowledged or repeated"}.`,
    sleeping === 0
      ? "All nodes listen when not transmitting."
      : `${sleeping} leaves sleep unless they have just sent. Frames are not buffered for them: what arrives while they sleep is lost, which favours protocols that send in one direction.`,
  ];
}

type Settings = Values<typeof PACKET_RADIO_SETTINGS> & { readonly kind: string };
type Check = ReturnType<typeof is.validateDefinition>["check"];

/** The BER that is treated as zero. Our choice. */
const NO_ERRORS = 1e-10;
/** The BER must be zero this far above the capture ratio. Our choice, as is the size of the table, `STEPS`. */
const CURVE_DB = 25;
const STEPS = 8192;
/** Log success probability per µs that no frame survives. */
const CERTAIN_LOSS_LOG = -1e6;

/**
 * Defines a custom radio, to be the default export of its file.
 * @throws Error for an invalid figure
 */
export function defineRadio<const G extends Parameters = Record<never, never>>(
  definition: RadioDefinition<G>,
): is.OwnPart<"radio"> {
  const { part, check, figuresAt } = is.validateDefinition("radio", definition, {
    fixed: FIXED_FIGURE_RULES,
    varying: VARYING_FIGURE_RULES,
    shared: PACKET_RADIO_SETTINGS,
  });
  const { frequencyHz, transmitA } = definition;
  const build = (settings: Settings) => {
    const airtimeUs = (bytes: number) => definition.airtimeUs(bytes, settings as unknown as Values<G>);
    return createPhy(figuresAt(settings), settings.frequency ?? frequencyHz, airtimeUs, check);
  };
  const model: RadioModel<Settings, PacketSpec> = {
    ...part,
    build,
    displayName: ({ kind }) => kind,
    defaultFrequencyHz: () => frequencyHz,
    addToBoard(board, settings): Board {
      const { sleepA, receiveA } = figuresAt<PacketFigures>(settings);
      const awakeRule = is.rule(`more than sleepA, ${sleepA}`, (currentA) => currentA > sleepA);
      const totalA = (currentA: number, member: string) => board.sleepA + check(awakeRule, currentA, member);
      const currents = {
        receiveA: totalA(receiveA, "receiveA"),
        transmitA: transmitA.map(([powerDbm, currentA]) => [powerDbm, totalA(currentA, "a current in transmitA")]),
      };
      return {
        ...board,
        sleepA: board.sleepA + sleepA,
        cpuA: board.cpuA + sleepA,
        radios: { [settings.kind]: currents },
      };
    },
    plan(settings, site) {
      const transmitPowerDbm = settings.txPower ?? transmitA[transmitA.length - 1][0];
      const radio = { ...figuresAt<PacketFigures>(settings), transmitPowerDbm, layer: build(settings) };
      return buildSpec(radio, settings, site);
    },
    medium: packetMedium,
    carriesStreams: true,
    payloadSizesBytes(settings) {
      const { longestFrameBytes, headerBytes } = figuresAt<PacketFigures>(settings);
      return [longestFrameBytes - headerBytes];
    },
    advice: {
      influentialSettings: [
        { path: "radio.linger", change: "a longer one makes each leaf message cost more", favours: FEWER_FRAMES },
        {
          path: "radio.answerWait",
          change: "a longer one makes lost replies cost more",
          favours: "protocols that await none",
        },
      ],
    },
  };
  return { ...part, ...model };
}

function createPhy(figures: PacketFigures, frequencyHz: number, timeOf: (bytes: number) => number, check: Check) {
  const { headerBytes, longestFrameBytes, sensitivityDbm, bitErrors, captureDb } = figures;
  const minBytes = headerBytes + MIN_PAYLOAD_BYTES;
  const expected = `at least ${minBytes}: packet fragments need ${MIN_PAYLOAD_BYTES} bytes on top of headerBytes`;
  const lengthRule = is.rule(expected, (bytes) => bytes >= minBytes);
  check(lengthRule, longestFrameBytes, "longestFrameBytes");
  const isExactlyOne = () => (sensitivityDbm === undefined) !== (bitErrors === undefined);
  check(is.rule("either that or bitErrors", isExactlyOne), sensitivityDbm, "sensitivityDbm");
  const airtimeRule = is.between(1, 6e7, " µs");
  const times = Array.from({ length: longestFrameBytes - headerBytes + 1 }, (_, i) =>
    // Round up to whole µs, ignoring floating-point error.
    Math.ceil(check(airtimeRule, timeOf(headerBytes + i), `airtimeUs(${headerBytes + i})`) - 1e-6),
  );
  const airtimeUs = (bytes: number) => times[Math.min(times.length - 1, Math.max(0, bytes - headerBytes))];
  let certainDb = captureDb;
  let logPerUs = (_ratio: number) => CERTAIN_LOSS_LOG;
  if (bitErrors !== undefined) {
    const rateAt = (db: number) => check(is.between(0, 0.5), bitErrors.rateAt(db), `bitErrors.rateAt(${db})`);
    while (certainDb < captureDb + CURVE_DB && rateAt(certainDb) > NO_ERRORS) certainDb++;
    const errorFreeRule = is.between(0, NO_ERRORS, `, ${CURVE_DB} dB above captureDb`);
    check(errorFreeRule, rateAt(certainDb), `bitErrors.rateAt(${certainDb})`);
    const growthRule = is.rule("more than for the shortest frame: it determines the bit rate", (us) => us > times[0]);
    const longestUs = check(growthRule, airtimeUs(longestFrameBytes), `airtimeUs(${longestFrameBytes})`);
    const bitsPerUs = (8 * (times.length - 1)) / (longestUs - times[0]);
    logPerUs = (ratio) => bitsPerUs * ln(1 - (ratio > 0 ? rateAt(toDecibel(ratio)) : 0.5));
  }
  const certainRatio = fromDecibel(certainDb);
  const success = new SuccessTable({ logPerUs, certainRatio, stepsPerUnit: STEPS / certainRatio });
  const noiseDbm = bitErrors?.noiseDbm ?? sensitivityDbm! - captureDb;
  return {
    frequencyHz,
    longestFrameBytes,
    airtimeUs,
    chanceInNoise: (bytes, ratioDb) => exp(airtimeUs(bytes) * success.logPerUs(fromDecibel(ratioDb))),
    success,
    captureDb,
    thermalNoiseDbm: noiseDbm,
    idealSensitivityDbm: noiseDbm + captureDb,
  } satisfies SinrPhy;
}

function buildSpec(
  radio: PacketFigures & Pick<PacketSpec, "layer" | "transmitPowerDbm">,
  settings: Settings,
  site: RadioSite,
): PacketSpec {
  const { layer, transmitPowerDbm, captureDb } = radio;
  // Our choice, as for other radios: in large fields, links 10 dB below the noise floor count as noise.
  const pruning = { belowNoiseDb: Math.max(10, -captureDb), activity: 0.001 };
  const noiseDbm = () => layer.thermalNoiseDbm;
  const rows = site.rowsOf({ transmitPowerDbm, noiseDbm, lockThresholdDb: captureDb, faint: pruning });
  const draft = { ...radio, kind: settings.kind, settings, rows, loss: site.loss, sleeps: undefined };
  const [spec, reachability] = withWeakLinks(draft, site, (each) => packetMedium(each).reachability());
  site.checkReach(reachability);
  return settings.leaves === "sleep" ? { ...spec, sleeps: site.rolesIn(() => reachability)?.isLeaf } : spec;
}
