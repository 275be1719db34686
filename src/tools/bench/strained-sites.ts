/** Draws tiny sites that lose messages or only listen, for the benchmark of `run --try`. All ranges are our choice. */
import { hash } from "node:crypto";

type Pick = <Value>(...values: readonly Value[]) => Value;
type Sections = { readonly [section: string]: unknown };

/** Each node sends this many messages after the warm-up. */
const MESSAGES = 30;
const WARMUP_S = 20;
const LPL = { kind: "lpl", afterCorruptCopy: "listen" };

function load(pick: Pick, everyS: number, sizeB: number): Sections {
  return {
    warmup: `${WARMUP_S} s`,
    duration: `${WARMUP_S + MESSAGES * everyS} s`,
    traffic: { kind: pick("periodic", "poisson"), every: `${everyS} s`, size: `${sizeB} B` },
  };
}

function nodes(pick: Pick, spacingM: number, board?: string): Sections {
  const placement = { kind: pick("grid", "line"), spacing: `${spacingM} m` };
  return { nodes: { count: pick(5, 7, 10), placement, ...(board && { board }) }, channel: { environment: "ideal" } };
}

function ieee802154(pick: Pick, listening: unknown): Sections {
  return { radio: { kind: "ieee802154", listening }, channel: { environment: pick("office", "factory") } };
}

function flood(pick: Pick): Sections {
  const forward = pick<unknown>("flood", { kind: "probabilistic", probability: pick(0.4, 0.6) });
  return {
    protocols: { p: { kind: "send-all", route: "flood", forward, ttl: pick(2, 3, 6) } },
    audience: pick("all", "sink"),
  };
}

const routed = (kind: string): Sections => ({
  protocols: { p: { kind, ...(kind !== "send-all" && { payload: "json" }) } },
});

const FAMILIES: { readonly [name: string]: (pick: Pick) => Sections } = {
  "loaded LPL": (pick) => ({
    ...nodes(pick, pick(20, 30, 40)),
    ...ieee802154(pick, { ...LPL, interval: pick("250 ms", "500 ms", "1 s") }),
    ...load(pick, pick(1, 2, 4), pick(30, 120, 280)),
    ...routed(pick("send-all", "mqtt-sn", "coap")),
  }),
  TSCH: (pick) => ({
    ...nodes(pick, pick(15, 25, 35)),
    ...ieee802154(pick, "tsch"),
    ...load(pick, pick(1, 2, 10), pick(30, 90, 220)),
    ...pick(routed(pick("send-all", "mqtt-sn", "coap")), flood(pick)),
  }),
  "sparse flood": (pick) => ({
    ...nodes(pick, pick(25, 35, 45)),
    ...ieee802154(pick, pick<unknown>("always-on", LPL)),
    ...load(pick, pick(3, 10), pick(20, 50)),
    ...flood(pick),
  }),
  "Wi-Fi": (pick) => ({
    ...nodes(pick, pick(10, 30, 60), "esp32"),
    radio: { kind: "wifi", sleep: pick("off", "light") },
    ...load(pick, pick(5, 30), pick(40, 180)),
    ...pick(routed(pick("mqtt", "send-all")), flood(pick)),
  }),
  LoRaWAN: (pick) => ({
    nodes: { count: pick(10, 20, 30), placement: { kind: "disc", radius: pick("1 km", "2 km", "4 km") } },
    channel: { environment: "ideal" },
    radio: { kind: "lora", preset: pick("DR0", "DR1", "DR3") },
    ...load(pick, pick(45, 90, 180), pick(10, 25, 45)),
    protocols: { p: { kind: "lorawan", confirmed: pick(true, false) } },
  }),
  "Bluetooth LE": (pick) => ({
    ...nodes(pick, pick(5, 15, 30)),
    radio: { kind: "ble", events: pick(1, 3), scanInterval: "100 ms", scanWindow: pick("10 ms", "30 ms", "100 ms") },
    ...load(pick, pick(2, 20), pick(8, 16)),
    ...routed("send-all"),
  }),
};

/** A scenario with the one protocol `p`. The families take turns, and the name of the draw decides the rest, with the site's seed. */
export function drawSite(draw: string, index: number): { readonly family: string; readonly scenario: Sections } {
  let picks = 0;
  const pick: Pick = (...values) =>
    values[hash("sha256", `${draw} ${index} ${picks++}`, "buffer").readUInt32BE() % values.length];
  const [family, sections] = Object.entries(FAMILIES)[index % Object.keys(FAMILIES).length];
  return { family, scenario: { seed: `${draw}-${index}`, battery: "li-ion-18650", ...sections(pick) } };
}
