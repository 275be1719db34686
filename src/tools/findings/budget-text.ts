/** The text on the energy budget: its section of the paper, and its equations and tests on the data page. */

import { medianOf } from "../../../models/base/median.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import {
  AIRTIME_S,
  CHECK_RADIO_C,
  cheapestIntervalS,
  DISCOVERY_S,
  DRIFT,
  FLOOD_SENDERS,
  RECEIVE_A,
  REST_A,
  TRANSMIT_A,
  USABLE_SHARE,
} from "./budget.ts";
import { errorOf, HIT_SHARE, isHit, LOADS, listBudgetCells } from "./budget-cells.ts";
import { CHEAP_UC, COSTLY_UC, USUAL_UC } from "./definitions/curves.ts";
import { NEW_SITES } from "./definitions/predictions.ts";
import { SITE_LABELS, SITES } from "./definitions/sites.ts";
import { table, whole } from "./format.ts";
import { predictionTable } from "./paper-tables.ts";
import { entryOf, listMissedLimits } from "./standings.ts";
import type { Results } from "./summary.ts";

/** The cells that were simulated before the budget's inputs were estimated. */
const listKnownCells = (results: Results) => listBudgetCells(results).filter(({ source }) => source !== "prediction");

/** The paper's section. */
export function renderBudget(results: Results): string {
  const predictions = listBudgetCells(results).filter(({ source }) => source === "prediction");
  const hits = predictions.filter(
    (cell) => isHit(cell) && listMissedLimits(entryOf(results[cell.site], cell.protocol)).length === 0,
  );
  return `## The energy budget

Once messages are rare, a node spends its charge on sleep and on listening. A receiver wakes at intervals to check the channel, and each hop waits for such a check. The more hops must fit into the latency limit, the more often every relay must wake. Gossip's lead therefore grows with a tighter limit and a more distant broker.

[Three formulas](findings-data.md#the-energy-budget) estimate the lifetime from the check interval, except for TCP and TSCH. As a test, they made ${predictions.length} predictions for new sites. In ${predictions.filter(isHit).length} of them, the lifetime was within ${formatShare(HIT_SHARE)} of the simulation, although only ${hits.length} also met the limits on latency and alarms.`;
}

function renderLoads(): string {
  const loads = [
    ...SITES.flatMap((site) =>
      Object.entries(LOADS[site]).map(([by, load]) => ({ label: SITE_LABELS[site], by, load })),
    ),
    ...Object.values(NEW_SITES).flatMap(({ label, protocols }) =>
      Object.entries(protocols).map(([name, { load }]) => ({ label, by: name === "mqtt-sn" ? "routes" : name, load })),
    ),
  ];
  const rows = loads.map(({ label, by, load }) => [
    label,
    by,
    ...[load.framesPerHour, load.peers, load.sleepingHops].map(String),
  ]);
  return `### The budget's inputs

These are estimates from each site's geometry, with hops of 72 m. A node originates 1.3 messages an hour, or more with a finer filter or more alarms, and a machine 11. A flood of three hops brings a node the messages of nine origins, and a broker sends a copy to each subscriber.
The check intervals, guard times and beacon intervals are those of the scenarios.

${table(["Site", "Messages travel by", "Frames an hour, without beacons", "Sleeping peers P", "Sleeping hops H"], rows)}`;
}

/** The data page's section. */
export function renderBudgetData(results: Results): string {
  const errors = listKnownCells(results).map(errorOf);
  const inputs = [
    ["I₀", "sleep, and the cell's self-discharge", `${(REST_A * 1e6).toFixed(2)} µA`, "data sheets"],
    [
      "Itx, Irx",
      "transmitting at 8 dBm, and receiving",
      `${(TRANSMIT_A * 1e3).toFixed(1)} and ${(RECEIVE_A * 1e3).toFixed(2)} mA`,
      "data sheet",
    ],
    [
      "Qc",
      "the radio and crystal during one check",
      `${(CHECK_RADIO_C * 1e6).toFixed(1)} µC`,
      "data sheet, with ContikiMAC's timing",
    ],
    [
      "Qw",
      "the price of a wake-up",
      `${USUAL_UC} µC`,
      `[assumed](models/energy.md#the-price-of-a-wake-up); other wake-ups measure ${CHEAP_UC} to ${COSTLY_UC}`,
    ],
    ["a", "a frame's airtime", `${AIRTIME_S * 1e3} ms`, "assumed"],
    ["n", "receptions for each frame sent", `1, or ${FLOOD_SENDERS} in a flood`, "assumed"],
    ["g", "the strobe's extra length", "the guard time; twice that in the flood, or T without its lock", "a setting"],
    [
      "D",
      "the time between broadcasts that find neighbours",
      `${DISCOVERY_S / 3600} h`,
      "that of the lock; assumed for RPL",
    ],
    ["θ", "the drift for which a unicast starts early", `${whole(DRIFT * 1e6)} ppm`, "twice the clocks' tolerance"],
    [
      "F, P, H",
      "the rate of frames and beacons, the sleeping peers that get unicasts, and the sleeping hops",
      "[by site](#the-budgets-inputs)",
      "estimated from the geometry",
    ],
  ];
  return `## The energy budget

A node that must receive checks the channel once per interval T, and a sender repeats (*strobes*) its frame until that check. This is low-power listening. The busiest node then draws the current I:

    I  = I₀ + (Qc + Qw) / T + F Qf + Itx (T / D + θ P)     rest, checks, frames, staying in touch
    Qf = Qw + Itx (g + 2a) + n (Qw + 2a Irx)               sending and receiving one frame
    T  ≤ latency limit / H

${table(["Input", "Meaning", "Value", "Source"], inputs)}

The lifetime is the cell's [usable charge](models/energy.md#coin-cells), ${formatShare(USABLE_SHARE)} of 225 mAh, divided by I. A filter lowers only F. Once T exceeds ${whole(cheapestIntervalS(USUAL_UC * 1e-6))} s, finding neighbours costs more than the rarer checks save.
If every node reaches a gateway and none subscribes, H is 0, and little more than I₀ remains.

<img src="figures/budget.png" width="460" alt="The budget's lifetime against the simulated one, with a band of 20 %">

The figure has every setting of this page that the budget covers, at the usual price of a wake-up. We knew some of those results when we chose its inputs. Given the check interval, its median error there is ${formatShare(medianOf(errors.map(Math.abs)))}, and its lifetimes are ${(1 + Math.min(...errors)).toFixed(1)} to ${(1 + Math.max(...errors)).toFixed(1)} times the simulated ones. The budget has no retries, lost locks or route repairs, so it can be too high at check intervals of over a second. It ignores the length of frames, and so overrates the full stack. It does not cover TCP or TSCH's time slots.

As a test, the budget chose the interval and predicted the current at three new sites, before we ran them. A prediction is a hit if the lifetime is within ${formatShare(HIT_SHARE)} and the protocol meets all limits.

${predictionTable(results)}

The budget ranks MQTT-SN and the flood correctly at all three sites. Do not rely on its latency, which includes no retries or queues.

${renderLoads()}`;
}
