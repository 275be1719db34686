/** The `faults` section: kinds of injected fault, their targets and timing. They apply to all protocols alike. */

import { CHANNEL_RANGE } from "../../models/base/channel-numbers.ts";
import { choice, describe, integer, quantity, setting, variant } from "../../models/base/parameters.ts";
import { withSharedSettings } from "./catalogues.ts";
import { NODE_SELECTORS, nodeListSetting, selectorOptions } from "./describe-selectors.ts";

// Target and timing settings, shared by all kinds of fault.

export const faultTargetSettings = describe({
  who: {
    type: "one-of",
    doc: "The nodes it may affect: all sensing nodes, relays, the relay on which most nodes depend, leaves, gateways, a list of nodes, one node or group by name, or all in a region.",
    options: selectorOptions(NODE_SELECTORS),
    default: "all",
    source: "own definition",
  },
  pick: {
    type: "one-of",
    doc: "How many of them it affects each time, chosen at random: a number, or a share such as 5 %. Left out: all of them.",
    options: [
      integer({ doc: "This many.", minimum: 1 }),
      quantity("fraction", { doc: "This share of them.", exclusiveMinimum: 0, maximum: 0.99 }),
    ],
    optional: true,
  },
  at: {
    type: "one-of",
    doc: "When it happens. Left out: at random times, see `every`.",
    options: [
      quantity("time", { doc: "This long after the start of the run.", minimum: 0 }),
      {
        type: "text",
        doc: "At this date and time, 2026-12-14 22:00, of the replayed log; without one, of the scenario (`epoch`).",
      },
    ],
    optional: true,
  },
  every: quantity("time", {
    doc: "Mean time between random occurrences: `pick: 1, every: 30 d` is one node a month.",
    exclusiveMinimum: 0,
    optional: true,
  }),
  recovery: choice(["ignored"], {
    doc: "`ignored`: recovery time is not measured for this fault. Left out: it is.",
    optional: true,
  }),
});

/** Our choice: one fault an hour for a year. */
const MAX_FAULTS = 10_000;
/** Our choice: the time a microcontroller takes to boot and join its network. */
const MIN_DOWNTIME_US = 1_000_000;

/** Shared by all kinds except `down`, `added` and `uptime-wrap`. */
const faultDuration = quantity("time", {
  doc: "Duration. Left out: until the end of the run.",
  exclusiveMinimum: 0,
  optional: true,
});

const share = {
  type: "quantity",
  dimension: "fraction",
  exclusiveMinimum: 0,
  maximum: 1,
  default: "100 %",
  source: "own choice: the clearest case",
} as const;

const jump = { type: "quantity", dimension: "time", default: "0 s", source: "own choice: none" } as const;

const faultKinds = {
  down: {
    summary: "Nodes go down: their firmware crashes, their power fails, or their battery is removed.",
    parameters: describe({
      for: quantity("time", {
        doc: "They reboot after this time. Left out: never.",
        minimum: MIN_DOWNTIME_US,
        optional: true,
      }),
      memory: choice(["lost", "kept"], {
        doc: "Whether protocols keep their state across the outage, or restart as after their first boot.",
        default: "lost",
        source: "own choice: microcontrollers lose their RAM with their power, and few protocols write to flash",
      }),
    }),
  },
  added: {
    summary:
      "Nodes join the network: before that they are absent, use no energy, and have no alarm to miss. To remove nodes permanently, use `down`.",
    parameters: {},
  },
  jammed: {
    summary:
      "Jamming or interference, such as a welding machine. Frames to the affected nodes are lost, or fail their checksum.",
    parameters: describe({
      for: faultDuration,
      share: { ...share, doc: "The share of frames to them that is lost, acknowledgements included." },
      channels: {
        type: "list",
        doc: "The IEEE 802.15.4 channels that are jammed. Left out: all.",
        of: integer({ doc: "A channel.", ...CHANNEL_RANGE }),
        minimumLength: 1,
        optional: true,
      },
    }),
  },
  partition: {
    summary: "Links between the affected nodes and the rest of the network fail or degrade: a wall, a broken antenna.",
    parameters: describe({
      for: faultDuration,
      from: {
        type: "one-of",
        doc: "The nodes from which they are cut off: all others, or these.",
        options: [choice(["others"], { doc: "All unaffected nodes." }), nodeListSetting],
        default: "others",
        source: "own definition",
      },
      way: choice(["both", "in", "out"], {
        doc: "Direction of the loss: in (to the nodes), out (from them) or both.",
        default: "both",
        source: "own choice: attenuation is symmetric",
      }),
      share: { ...share, doc: "The share of these frames that is lost." },
    }),
  },
  duplicated: {
    summary: "Frames arrive twice.",
    parameters: describe({
      for: faultDuration,
      share: { ...share, doc: "The share of frames to them that is duplicated." },
    }),
  },
  delayed: {
    summary: "Frames are delayed, and so reordered.",
    parameters: describe({
      for: faultDuration,
      by: quantity("time", {
        doc: "The added delay.",
        exclusiveMinimum: 0,
        default: "1 s",
        source: "own choice: longer than most protocols wait for an answer",
      }),
      share: { ...share, doc: "The share of frames to them that is late." },
    }),
  },
  corrupted: {
    summary:
      "Undetected corruption: four bits of a received message's payload are flipped; network headers stay intact.",
    parameters: describe({
      for: faultDuration,
      share: { ...share, doc: "The share of messages to them that is corrupted." },
    }),
  },
  "sensor-stuck": {
    summary: "Sensors are stuck at their last reading. Results are still evaluated against the ground truth.",
    parameters: describe({ for: faultDuration }),
  },
  "sensor-noise": {
    summary: "Sensors are noisier than usual: a loose contact, a failing supply.",
    parameters: describe({
      for: faultDuration,
      noise: quantity("sensor", { doc: "Standard deviation of the noise added to each reading.", exclusiveMinimum: 0 }),
    }),
  },
  "sensor-drift": {
    summary: "Sensors have an offset or gain error: dirt, ageing, miscalibration.",
    parameters: describe({
      for: faultDuration,
      offset: quantity("sensor", { doc: "Offset added to their readings.", default: "0", source: "own choice: none" }),
      gain: { type: "number", doc: "Gain applied to their readings.", default: 1, source: "own choice: none" },
      within: quantity("time", {
        doc: "Both ramp up linearly over this time; 0 s: at once.",
        default: "0 s",
        source: "own choice: the simplest case",
      }),
    }),
  },
  babbling: {
    summary: "Nodes continuously transmit invalid frames, which fill the channel and their own queues.",
    parameters: describe({
      for: faultDuration,
      interval: quantity("time", {
        doc: "Time between two such frames of 64 bytes.",
        minimum: 1000,
        default: "10 ms",
        source: "own choice: about the maximum frame rate of IEEE 802.15.4, including back-off",
      }),
    }),
  },
  replaying: {
    summary: "Nodes replay frames that they sent or received earlier: a stuck queue, a faulty relay.",
    parameters: describe({
      for: faultDuration,
      interval: quantity("time", {
        doc: "Time between two such frames.",
        minimum: 1000,
        default: "10 s",
        source: "own choice: frequent enough to hit every protocol state, without flooding",
      }),
      age: quantity("time", {
        doc: "Age of the replayed frames: each time, the newest frame at least this old is sent, so one may be sent several times.",
        minimum: 0,
        default: "10 min",
        source: "own choice: longer than protocols wait for an answer (4 min with CoAP: RFC 7252, EXCHANGE_LIFETIME)",
      }),
    }),
  },
  clock: {
    summary: "Clocks show a wrong time, and are corrected afterwards.",
    parameters: describe({
      for: faultDuration,
      ahead: { ...jump, doc: "They jump ahead by this much." },
      behind: { ...jump, doc: "They jump back by this much." },
      drift: quantity("drift", {
        doc: "Added clock drift, which also affects timers. A negative one slows the clock.",
        default: "0 ppm",
        source: "own choice: none",
      }),
    }),
  },
  "uptime-wrap": {
    summary: "The 32-bit counters of `host.uptimeMs()` wrap, as after 49.7 days. No built-in protocol reads them.",
    parameters: {},
  },
} as const;

export const faultsSetting = setting({
  type: "list",
  doc: "Injected faults, the same for all protocols: [{ kind: down, who: gateways, at: 1 h, for: 1 h }].",
  of: variant(withSharedSettings(faultKinds, faultTargetSettings), { doc: "A fault.", default: "down" }),
  maximumLength: MAX_FAULTS,
  optional: true,
});
