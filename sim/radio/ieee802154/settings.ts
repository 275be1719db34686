/** Scenario settings of IEEE 802.15.4 radios. */
import { describe, setting, type VariantCatalogue } from "../../../models/base/parameters.ts";
import { LONGEST_PERIOD_US } from "./csl-timing.ts";
import { layer } from "./phy.ts";
import { CCA_ABOVE_SENSITIVITY_DB } from "./standard.ts";

/** MAC modes. A sleeping leaf's parent is its next hop to the gateway. */
const policies = {
  "always-on": { summary: "the receiver is on whenever the node does not transmit", parameters: {} },
  lpl: {
    summary: "the channel is checked once an interval, and senders repeat frames until they are heard (ContikiMAC)",
    parameters: {
      interval: {
        type: "quantity",
        dimension: "time",
        doc: "time between two checks",
        default: "125 ms",
        minimum: 10_000,
        source: "A. Dunkels, SICS T2011:13; Contiki 3.0, NETSTACK_RDC_CHANNEL_CHECK_RATE 8",
      },
      guard: {
        type: "quantity",
        dimension: "time",
        doc: "how long before a neighbour's known wake a sender begins to repeat its frame; earlier where the clocks may have parted by more since the last contact (nodes.clockDrift); where phases are locked, twice their spread is enough",
        default: "12.4 ms",
        minimum: 0,
        source:
          "Contiki 3.0, contikimac.c: GUARD_TIME = 10 · CHECK_TIME + CHECK_TIME_TX = 16.2 ms, of which the sender's own six assessments take 3.7 ms",
      },
      phase: {
        type: "choice",
        options: ["independent", "locked", "steered"],
        doc: "each node wakes at a phase of its own; or all at one phase, so that a broadcast needs to meet it only once (keeping phases within the spread takes a synchronisation protocol, whose cost is not booked); or each where its protocol moves it, by its own drifting clock, so that keeping step costs what it costs (protocols that move nothing wake at phases of their own)",
        default: "independent",
        source: "A. Dunkels, SICS T2011:13: nodes are not synchronised",
      },
      check: {
        type: "quantity",
        dimension: "time",
        doc: "how long the receiver is on in a check that hears nothing; the crystal's start, the pause and the processor's work come on top; left out: the board's",
        optional: true,
        exclusiveMinimum: 0,
      },
      spread: {
        type: "quantity",
        dimension: "time",
        doc: "where phases are locked: the longest time between the first and the last node to wake",
        default: "500 us",
        minimum: 0,
        source: "own choice",
      },
    },
  },
  "sleepy-leaf": {
    summary: "the node sleeps, sends at any time and polls its parent; it hears no broadcasts and relays nothing",
    parameters: {
      pollInterval: {
        type: "quantity",
        dimension: "time",
        doc: "time between two polls, while the node expects no answer: then it polls each 188 ms, 8 times at most",
        default: "5 s",
        exclusiveMinimum: 0,
        source:
          "own choice; OpenThread takes as long as a parent bears, 236 s, unless told otherwise (data_poll_sender.cpp)",
      },
    },
  },
  csl: {
    summary:
      "the node sleeps, sends at any time and listens once a period for its parent, which is always on (Thread's synchronised sleepy end devices); it hears no broadcasts and relays nothing",
    parameters: {
      period: {
        type: "quantity",
        dimension: "time",
        doc: "time between two windows in which the parent may send",
        default: "1 s",
        minimum: 10_000,
        maximum: LONGEST_PERIOD_US,
        source: "Nordic, nRF Connect SDK, OpenThread power consumption: CSL period 1000 ms",
      },
      timeout: {
        type: "quantity",
        dimension: "time",
        doc: "a node that has sent nothing for so long, less a second, polls its parent, so that their clocks stay synchronised (nodes.clockDrift); until then its windows get longer",
        default: "20 s",
        exclusiveMinimum: 1_000_000,
        maximum: 10_000_000_000,
        source: "Nordic, nRF Connect SDK, subsys/net/openthread/Kconfig.defconfig: OPENTHREAD_CSL_TIMEOUT",
      },
    },
  },
} as const satisfies VariantCatalogue;

/** The nodes' MAC mode; gateways are always on. */
export const listening = setting({
  type: "variant",
  doc: "MAC mode (duty cycling); gateways and mains-powered nodes (nodes.mains) always listen",
  default: "lpl",
  source: "own choice: an nRF52840 that always listens empties 2000 mAh in 13 days whatever it sends",
  catalogue: policies,
});

/** MAC mode of nodes that do not relay. */
export const leaves = setting({
  type: "variant",
  doc: "MAC mode of leaves, which do not relay; left out: as all nodes or, where relays are mains-powered (nodes.mains), as sleepy-leaf",
  optional: true,
  catalogue: policies,
});

/** Scenario settings under `radio`. */
export const parameters = describe({
  txPower: {
    type: "quantity",
    dimension: "power",
    doc: "transmit power of every node",
    default: "0 dBm",
    minimum: -40,
    maximum: 20,
    source: "nRF52840 and CC2420 data sheets: the power at which currents are stated",
  },
  sensitivity: {
    type: "quantity",
    dimension: "power",
    doc: "received power at which 1 % of frames of 20 bytes are lost, which sets the receivers' noise figure; left out: the board's",
    optional: true,
    minimum: -106.5,
    maximum: -60,
  },
  ccaThreshold: {
    type: "quantity",
    dimension: "decibel",
    doc: "how far above the sensitivity a signal must be for the channel to count as busy, and to wake a node that sleeps",
    default: "5 dB",
    minimum: 0,
    maximum: CCA_ABOVE_SENSITIVITY_DB,
    source: "Contiki 3.0, cc2420.c: -45 - 45 = -90 dBm on a radio of -95 dBm; IEEE 802.15.4-2006, 6.9.9 allows 10 dB",
  },
  lockThreshold: {
    type: "quantity",
    dimension: "decibel",
    doc: "ratio to noise and interference above which a receiver locks on a frame",
    default: `${layer.captureDb} dB`,
    minimum: -20,
    maximum: 20,
    source: "ns-3 3.37, LrWpanPhy::StartRx",
  },
  errorRule: {
    type: "choice",
    options: ["physical", "ns3"],
    doc: "whether interference that ends within a frame counts (physical) or is ignored (ns3, as in ns-3 3.37)",
    default: "physical",
    source: "own choice; `ns3` is for comparisons with ns-3",
  },
  retries: {
    type: "integer",
    doc: "retransmissions of an unacknowledged frame; left out: 7 among nodes that listen as lpl (Contiki), 15 elsewhere (OpenThread), and 3 with errorRule ns3. Frames for leaves that sleep go out for 4 of their polls or windows, regardless of this setting",
    optional: true,
    minimum: 0,
    maximum: 15,
  },
  queue: {
    type: "integer",
    doc: "frames that a node can queue; for each leaf that sleeps its parent can keep as many more. Gateways are Linux machines: they can queue 300, or this many if that is more",
    default: 8,
    minimum: 1,
    maximum: 1024,
    source: "Contiki-NG, QUEUEBUF_CONF_NUM",
  },
  listening,
  leaves,
});
