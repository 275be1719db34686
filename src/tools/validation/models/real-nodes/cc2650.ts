/** TSCH and low-power listening against CC2650 nodes: the logs of a star, and current traces of single frames. */
import { cited, once, type PublishedModel, type PublishedRow } from "../../published.ts";
import { CONTROL_SEEDS, type Measured, networkRows, runsOf, runTest } from "./network-rows.ts";
import { star, WARMUPS_S } from "./test-programs.ts";

const PAPER =
  "S. Duquennoy, A. Elsts, B. Al Nahas, G. Oikonomou, TSCH and 6TiSCH for Contiki, DCOSS 2017; github.com/atiselsts/contiki at 8b7851a51a";
const LOGS = `${PAPER}, our totals of examples/6tisch-paper/configs (3-clause BSD)`;
const TRACES = `${PAPER}, our sums of examples/energy/analyze (3-clause BSD)`;

const MEASURED_S = 1200;

/** The real nodes sent at −5 dBm. */
const TABLE = `
title: CC2650 nodes on a table
duration: ${WARMUPS_S.star + MEASURED_S} s
warmup: ${WARMUPS_S.star} s
nodes: { placement: { kind: grid, spacing: 1 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, txPower: -4 dBm, retries: 8 }
sensor: { kind: vibration, every: 1 h }
`;

/** Its GUARD_TIME of 30.5 ms, less the sender's CCAs. It draws no back-off before a strobe. */
const CONTIKIMAC = [
  "radio.minBackoffExponent=0",
  "radio.listening={ kind: lpl, interval: 125 ms, drift: fixed-guard, guard: 26.8 ms, retryWait: none }",
];

const STARS = {
  tsch: {
    title: "TSCH",
    set: [
      "nodes.count=4",
      "radio.listening={ kind: tsch, schedule: { kind: minimal, slotframe: 9 }, receiveWindow: 800 us, beaconInterval: 1 min, channels: [25, 26] }",
    ],
    // On for 2,120 + 400 + 352 µs: from the slot's start to the window's end, and RADIO_DELAY_BEFORE_DETECT. We add 250 µs to a window.
    control: ["the port's time for a cell", "radio.listening.receiveWindow=2622 us"],
  },
  lpl: {
    title: "ContikiMAC",
    set: ["nodes.count=5", "nodes.gateways=0", "audience.who=all", ...CONTIKIMAC],
    // The logs' idle minutes have a duty cycle of 1.114 %.
    control: ["the logs' time for a check", "radio.listening.check=1.39 ms"],
  },
} as const;

type Mode = keyof typeof STARS;

/** The star with a message in each period. A control changes one setting. */
export function starOf(listening: Mode, period: string, control?: readonly [what: string, setting: string]) {
  const { title, set } = STARS[listening];
  const settings = [...set, `protocols.test.period=${period}`, ...(control ? [control[1]] : [])];
  return {
    name: `${title}, every ${period}${control ? `, with ${control[0]}` : ""}`,
    source: LOGS,
    tags: { listening, chip: "CC2650" },
    runs: runsOf(TABLE, star, settings, control && CONTROL_SEEDS),
  };
}

const SLOT_START =
  "the port keeps the radio on from the slot's start, for 3.33 ms in an idle cell with a window of 0.8 ms";
const LONG_CHECKS = "a check keeps a CC2650's radio on for 1.39 ms, and ours for 0.34 ms";
const NO_BURSTS = "the real hub took one frame at each check, and ours takes a burst";

type Log = readonly [mode: Mode, period: string, pdr: Measured, latencyMs: Measured, dutyCycle: Measured];

/** Every log of the two MACs, except TSCH's with dedicated cells, which we do not model. */
const LOGGED: readonly Log[] = [
  ["tsch", "16 s", ["100"], ["57"], ["3.76", SLOT_START]],
  ["tsch", "4 s", ["100"], ["57"], ["3.95", SLOT_START]],
  ["tsch", "1 s", ["99.7"], ["65"], ["4.81", SLOT_START]],
  ["tsch", "250 ms", ["46.5"], ["982"], ["6.18", SLOT_START]],
  ["lpl", "16 s", ["99.5"], ["91"], ["1.39", LONG_CHECKS]],
  ["lpl", "4 s", ["100"], ["112"], ["1.87", LONG_CHECKS]],
  ["lpl", "1 s", ["99.9"], ["130"], ["4.00"]],
  ["lpl", "250 ms", ["41.5", NO_BURSTS], ["2836", NO_BURSTS], ["12.7", LONG_CHECKS]],
];

const STAR_ROWS: readonly PublishedRow[] = [
  ...LOGGED.flatMap(([mode, period, PDR, latency, dutyCycle]) => [
    ...networkRows(starOf(mode, period), "measured", { PDR, "median latency": latency, "duty cycle": dutyCycle }),
    ...networkRows(starOf(mode, period, STARS[mode].control), "control", { "duty cycle": [dutyCycle[0]] }),
  ]),
  ...networkRows(starOf("lpl", "250 ms", ["no bursts", "radio.queue=1"]), "control", { PDR: ["41.5"] }),
];

const MICRO = 1e6;
const SUPPLY_V = 3;
const EVERY_S = 2;
const PAIR = [
  "nodes.count=2",
  "nodes.gateways=0",
  "audience.who=all",
  "radio.txPower=0 dBm",
  "protocols.test.bytes=110",
  "protocols.test.isRandom=false",
];
/** TSCH-Sim's energy_model.mjs, and for sending the data sheet's, as Contiki-NG's result-visualization quotes it. */
const PUBLISHED_CURRENTS = "nodes.currents={ sleep: 16 uA, cpu: 2.703 mA, receive: 7 mA, transmit: 9.1 mA }";
const tracedCurrents = (transmit: string) =>
  `nodes.currents={ sleep: 16 uA, cpu: 4.3 mA, receive: 12.5 mA, transmit: ${transmit} }`;

const PAIRS = {
  tsch: {
    set: [
      "radio.listening={ kind: tsch, schedule: { kind: minimal, slotframe: 99 }, receiveWindow: 800 us, beaconInterval: 4 min, keepAlive: 5 min }",
    ],
    wakeIntervalS: 0.99,
    traced: tracedCurrents("18.7 mA"),
  },
  lpl: { set: CONTIKIMAC, wakeIntervalS: 0.125, traced: tracedCurrents("15.8 mA") },
} as const;

/** The charges of one frame, from the difference between a pair that sends and one that does not. */
function frameChargesUc(mode: Mode, changes: readonly string[]) {
  return once(() => {
    const { set, wakeIntervalS } = PAIRS[mode];
    const [busy, idle] = [`${EVERY_S} s`, "1 d"].map((period) => {
      const settings = [...PAIR, ...set, ...changes, `protocols.test.period=${period}`];
      return runTest(TABLE, star, settings, CONTROL_SEEDS[0], { tables: true }).tables!.nodes;
    });
    const extraC = (node: number) => EVERY_S * (busy.meanCurrentA[node] - idle.meanCurrentA[node]);
    // A trace has the whole cell or check in which its frame falls. A strobe needs no check of its sender.
    const wakeUpC = (idle.idleListeningJ[0] / SUPPLY_V / MEASURED_S) * wakeIntervalS;
    return {
      sending: MICRO * (extraC(1) + (mode === "tsch" ? wakeUpC : 0)),
      receiving: MICRO * (extraC(0) + wakeUpC),
    };
  });
}

const HIGHER_CURRENTS = "the traced board draws 1.6 to 2.1 times the published currents";

function chargeRows(
  mode: Mode,
  control: readonly [what: string, ...settings: string[]] | undefined,
  measuredUc: { readonly sending?: string; readonly receiving?: string },
): PublishedRow[] {
  const [what, ...changes] = control ?? [undefined, PUBLISHED_CURRENTS];
  const charges = frameChargesUc(mode, changes);
  return (Object.entries(measuredUc) as [keyof typeof measuredUc, string][]).map(([side, value]) => ({
    ...cited(TRACES, "µC")(
      `${STARS[mode].title}, one frame${what ? `, with ${what}` : ""}: ${side}`,
      value,
      control ? "control" : "measured",
      () => charges()[side],
      control ? undefined : HIGHER_CURRENTS,
    ),
    tags: { listening: mode, chip: "CC2650" },
  }));
}

/** ContikiMAC's reception is the mean of two traces. */
const TRACED = { tsch: { sending: "123", receiving: "105" }, lpl: { sending: "379", receiving: "107" } } as const;

const CHARGE_ROWS: readonly PublishedRow[] = [
  ...(["tsch", "lpl"] as const).flatMap((mode) => [
    ...chargeRows(mode, undefined, TRACED[mode]),
    ...chargeRows(mode, ["the traces' currents", PAIRS[mode].traced], TRACED[mode]),
  ]),
  // In the trace, the sender's CCAs take 14.5 ms of the guard time.
  ...chargeRows("lpl", ["the trace's currents and guard", PAIRS.lpl.traced, "radio.listening.guard=16 ms"], {
    sending: TRACED.lpl.sending,
  }),
];

export const cc2650: PublishedModel = {
  name: "cc2650",
  title: "TSCH and low-power listening: real CC2650 nodes",
  about:
    "Four leaves on a table send 60 B of UDP to a hub, at a random time in each period, with ContikiMAC at 8 Hz or with TSCH's minimal schedule of 9 slots. Each log is one run of 3 to 15 counted minutes, and ours are means of three seeds. " +
    "Duty cycles are by the firmware's own timer, of all five nodes with ContikiMAC and of the leaves with TSCH; they are no currents. Charges are those of single frames of 121 B. " +
    "We simulate an nRF52840's times, and for the charges the CC2650's published currents. No constant was fitted to these logs. An nRF52840 with either mode stays unmeasured, and so does the price of a wake-up.",
  tags: { radio: "ieee802154" },
  rows: [...STAR_ROWS, ...CHARGE_ROWS],
};
