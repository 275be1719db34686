/** Metrics of set-up: network joins, and alignment between different encoders. */
import type { MetricDeclarations } from "../declaration.ts";
import type { SetUpRecord } from "../set-up.ts";

const US_PER_S = 1e6;

export const SET_UP_METRICS = {
  setUp: {
    type: "onAir",
    doc: "traffic of joins, handshakes, anchors and probes, with acknowledgements, copies and retries: `frames`, `bytes` (B), `airtimeS` (s); connections of MQTT and registrations of CoAP are not counted here",
    of: ({ frames, bytes, airtimeUs }) => ({ frames, bytes, airtimeS: airtimeUs / US_PER_S }),
    rows: [
      { at: "frames", label: "frames on air", as: "count" },
      { at: "bytes", label: "bytes on air", as: "count" },
      { at: "bytes", label: "share of all bytes", as: "percent", per: "bytesOnAir" },
      { at: "airtimeS", label: "airtime", as: "time" },
    ],
  },
  alignmentS: {
    type: "quantiles",
    unit: "s",
    isOptional: true,
    doc: "where encoders differ: from a node's first step towards alignment until it learns that it is aligned; `null` elsewhere, as the next",
    of: ({ alignmentS }) => alignmentS.quantiles(),
    rows: [
      { at: "p50", label: "alignment time median", as: "number" },
      { at: "max", label: "alignment time max", as: "number" },
    ],
  },
  alignmentResidual: {
    type: "quantiles",
    isOptional: true,
    doc: "misfit of the aligned spaces at the anchors: 0 is perfect, about 1.4 is random",
    of: ({ residuals }) => residuals.quantiles(),
    rows: [
      { at: "p50", label: "residual median", as: "number" },
      { at: "max", label: "residual max", as: "number" },
    ],
  },
  joinS: {
    type: "quantiles",
    unit: "s",
    isOptional: true,
    doc: "in LoRaWAN: from a device's boot until it has joined the network; `null` where none had to, as the next",
    of: ({ joinS }) => joinS.quantiles(),
    rows: [
      { at: "p50", label: "joined after median", as: "time" },
      { at: "max", label: "joined after max", as: "time" },
    ],
  },
  unjoined: {
    type: "number",
    isOptional: true,
    doc: "devices that were still asking to join at the end of the run",
    of: ({ unjoined }) => unjoined ?? null,
    rows: [{ label: "not joined at the end", as: "events" }],
  },
} as const satisfies MetricDeclarations<SetUpRecord>;
