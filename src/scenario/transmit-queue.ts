/** The length of the IEEE 802.15.4 queue that a row needs, whose packets may have many fragments. */

import { US_PER_S } from "../../models/base/units.ts";
import { MINI_LM } from "../../models/encoder/sentence/transformer-cost.ts";
import { countDatagramFrames, QUEUED_PACKETS } from "../../sim/net/fragment-count.ts";
import { MTU_BYTES } from "../../sim/net/sixlowpan/fragmentation.ts";
import { IPV6_HEADER_BYTES, UDP_HEADER_BYTES } from "../../sim/net/sixlowpan/iphc.ts";
import type { MessageSite } from "../../sim/protocol/framework/protocol-profile.ts";
import { findRadio } from "../../sim/radio/medium-factory.ts";
import type { FreeSettings } from "./description.ts";
import { findProtocol } from "./protocol-profile.ts";
import type { Settings } from "./resolved.ts";
import { sectionOf } from "./shape.ts";

type QueueSettings = { readonly queue: number; readonly mtu?: number };

type QueueSite = Pick<Settings, "radio" | "security" | "epochMs" | "nodes"> & Partial<Pick<Settings, "encoder">>;

/** The queue that a row's longest packets need; `undefined` if the scenario's common one holds them. */
export function neededQueueFrames(
  settings: QueueSite,
  entry: FreeSettings & { readonly kind: string },
): number | undefined {
  const model = findRadio(settings.radio.kind);
  if (model?.hasShortQueue !== true) return undefined;
  const [common, radio] = [settings.radio, entry.radio ?? settings.radio] as QueueSettings[];
  const site = describeMessageSite(settings, entry);
  const ownBytes = findProtocol(entry.kind)?.longestMessageBytes?.(entry as never, site) ?? 0;
  // A longer datagram is never queued, and TCP splits its messages.
  const limitBytes = (radio.mtu ?? MTU_BYTES) - IPV6_HEADER_BYTES - UDP_HEADER_BYTES;
  const bytes = Math.min(Math.max(ownBytes, ...trafficSizesBytes(settings)), limitBytes);
  const [payloadBytes] = model.payloadSizesBytes!(radio as never);
  const frames = QUEUED_PACKETS * countDatagramFrames(bytes, { payloadBytes }, settings.security);
  return frames > common.queue ? frames : undefined;
}

function sourcesOf(settings: QueueSite): readonly FreeSettings[] {
  return [settings, ...(settings.nodes.groups ?? [])] as readonly object[] as readonly FreeSettings[];
}

function trafficSizesBytes(settings: QueueSite): readonly number[] {
  return sourcesOf(settings).map(({ traffic }) => Number(sectionOf(traffic).size ?? 0));
}

function describeMessageSite(settings: QueueSite, entry: FreeSettings): MessageSite {
  const sensors = sourcesOf(settings)
    .map(({ sensor }) => sectionOf(sensor))
    .filter(({ kind = "none" }) => kind !== "none");
  return {
    epochMs: settings.epochMs,
    gateways: settings.nodes.gateways,
    // A log's times are not among the settings.
    samplePeriodUs: Math.min(...sensors.map(({ period, every }) => Number(period ?? every ?? 0))),
    windowSamples: Math.max(0, ...sensors.map(countWindowSamples)),
    dimensions: countDimensions(entry.encoder ?? settings.encoder),
  };
}

function countWindowSamples({ window, rate, channels }: FreeSettings): number {
  if (typeof window !== "number" || typeof rate !== "number") return 0;
  return Math.round((window / US_PER_S) * rate) * (Array.isArray(channels) ? channels.length : 1);
}

/** The most dimensions that an encoder's settings state, also in a list; 0 if only its file has them. */
function countDimensions(encoder: unknown): number {
  if (typeof encoder !== "object" || encoder === null) return 0;
  const { kind, dimensions } = encoder as FreeSettings;
  if (typeof dimensions === "number") return dimensions;
  return kind === "minilm" ? MINI_LM.width : Math.max(0, ...Object.values(encoder).map(countDimensions));
}
