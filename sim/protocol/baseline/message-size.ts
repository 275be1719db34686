/** Estimates the baselines' longest messages from their settings, before any file is read. Headers of a few bytes are left out. */

import type { MessageSite } from "../framework/protocol-profile.ts";
import type { Batch } from "./batch.ts";
import { BATCH_BYTES_MAX, encodeReadings, type PayloadChoice, toPayloadForm, typicalReading } from "./payload.ts";
import type { DeadbandSettings } from "./window-codec.ts";

/** A sample of a window in a text form has a sign, two digits and a comma. */
const TEXT_SAMPLE_BYTES = 4;

type ReportSettings = Pick<DeadbandSettings, "of"> & { readonly batch: Batch; readonly payload?: PayloadChoice };

/** One report, or a batch of all the samples that fall into its delay. */
export function longestReportBytes({ batch, payload = "binary", of }: ReportSettings, site: MessageSite): number {
  const form = toPayloadForm(payload);
  const samples = (of ?? "channels") === "channels" ? site.windowSamples : 0;
  const readingBytes = encodeReadings([typicalReading(site)], { form, unit: "" }).length;
  const reportBytes = readingBytes + samples * (form === "binary" || form === "float" ? 1 : TEXT_SAMPLE_BYTES);
  if (batch === "off") return reportBytes;
  const reports = 1 + Math.floor(batch / site.samplePeriodUs);
  return reportBytes * Math.min(reports, Math.ceil(BATCH_BYTES_MAX / reportBytes));
}
