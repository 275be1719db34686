/** The published benchmark's hour, in its own numbers and in shipped scenarios. */
import type { Metrics } from "../../../../src/run/result.ts";
import type { Setting } from "../trials.ts";

export const savedPercent = (part: number, whole: number): number => 100 * (1 - part / whole);

// As its program and its result file (results/comparison.json) state it.
export const SAMPLES = 12_000;
export const REPORTED_PACKETS = 1095;
export const TABLE_PACKETS = 120;
export const MQTT_BYTES = 128;
export const VECTOR_BYTES = 1536;
const MAH_PER_KB = 50;
const MAH_PER_SILENT_SAMPLE = 0.001;

export const mqttMah = (SAMPLES * MQTT_BYTES * MAH_PER_KB) / 1024;
export const resonanceMah = (packets: number): number =>
  (packets * VECTOR_BYTES * MAH_PER_KB) / 1024 + (SAMPLES - packets) * MAH_PER_SILENT_SAMPLE;

/** Resonance with a filter that is told which samples are anomalies, as in the published program. */
export const ORACLE =
  "resonance-oracle: { kind: resonance, threshold: 0.35, route: tree, encoder: { kind: oracle-label } }";

export const LINKS: Setting = {
  file: "published-benchmark.yaml",
  set: [`protocols={ mqtt: { decimals: 2 }, ${ORACLE}, resonance: { threshold: 0.35, route: tree } }`],
};
const byRadio = (listening: string): Setting => ({
  file: "studies/published-claims.yaml",
  set: [`radio.listening=${listening}`, `protocols={ mqtt: { decimals: 2 }, ${ORACLE} }`],
});
export const ALWAYS_ON = byRadio("always-on");
export const CHECKING = byRadio("{ kind: lpl, interval: 125 ms }");

export const firstDead = ({ lifeDays }: Metrics): number => lifeDays?.firstDead ?? Number.NaN;

/** How many times as long the first battery lasts with Resonance. */
export const lifeRatio = (found: { readonly [name: string]: Metrics }, rival: string): number =>
  firstDead(found["resonance-oracle"]!) / firstDead(found[rival]!);
