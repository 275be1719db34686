/** Warnings, notes and assumptions that the tests in `test/run` refer to by code. */
import { defineMessages } from "./catalogue.ts";

export const messages = defineMessages({
  // Nodes and energy
  accelerator: "each sample wakes it ({wakeUp}) and adds {currentMa} mA",
  firstBattery: "The battery of {node} runs out first",
  mainsPowered: "{count} of {total} nodes are mains-powered",
  nodesWithoutParts: "{count} of {total} battery-powered nodes have no such parts in the energy model",
  noMainsNeeded: "None of the {total} nodes needs mains power",
  partsNotCounted: "other parts is not counted (nodes.draws)",
  partsShare: "Sensors and other parts (nodes.draws) take {share}, independently",
  partsShareInSummary: "(nodes.draws) take {share} of the energy, which no protocol can save",
  relaysAlwaysOn: "Relays always listen here ({count} of {total})",

  // Load
  fillingQueues: "the bounded queues of {node} grew",
  unpaddedFrames: "its frames carry fewer bytes than traffic.size",

  // Radios and routes
  cslLeaves: "Synchronised leaves (CSL) receive no broadcasts; every {periodMs} ms",
  floodRelaying: "In a flood every node forwards",
  loraAirtime: "has an airtime of about {airtime} per hop",
  loraInterval: "a node may send one every {interval} on average",
  noParent: "has no parent in range to poll",
  noRouteToGateway: "{count} of {total} nodes cannot reach {target} ({nodes}), and what they send",
  outOfReach: "nodes out of reach",
  receiverDutyCycle: "keep the receiver on {percent} % of the time",
  routes: "Routes to and from the gateway",
  sixLowpan: "Datagrams are sent as 6LoWPAN packets",
  sleepingRelay: "others reach the gateway through",
  terrainNotModelled: "Hills and buildings are not modelled",

  // Protocols
  meshcoreChannelAccess: "defer sending only while receiving a frame",
  randomRepeaters: "{protocol}: {percent} % of {among}, chosen at random, are repeaters",
  reportSize: "is a PUBLISH of about {total} bytes: {topic} of topic, {payload} of payload and {header} of header",
  requestsQueued: "the gateway's requests are queued",
  unencrypted: "Nothing is encrypted",

  // Sensors and events
  eventDefinition: "An event is {event}; a subscriber detects it",
  eventsBelowAlarm: "About {percent} % of the sensor's labelled events never reach",
  gracePeriod: "between the event's start and {seconds} s after its end",
  graceUnused: "audience.grace has no effect",
  randomCounts: "with random arrivals, the busiest node had {percent} % more messages",
  logEnds:
    "ends after {after}; nothing is sampled for the last {rest}, and lifetimes are projected from the whole run.",
  noAlarm: "No alarm is defined: set audience.alarm",
  outsideEncoderRange: "{percent} % of the samples ({span}) lie outside the encoder's range {range} and",
  sharedLog: "{count} nodes read the same log at different offsets",
  subscriberSample: "Estimates are evaluated for {evaluated} of the {total} subscribers",

  // Faults
  faultAffectsNoNode: "{entry} affects no node with this seed",
  faultsRecur: "Lifetimes assume that the faults of this run recur every {hours} h",
  ineffectiveFaults: "{count} of {total} {noun} changed nothing",

  // Results
  newerVersion: "which is newer than this one",
  setInScenario: ", as set in the scenario",

  // Checkpoints
  invalidCheckpoint: "{file} is not a checkpoint: ",
  forkableSettings: "a fork may change the seed, the sensor",
  fixedInFork: "as at the beginning",

  // Invariants
  neverSent: "which was never sent",
  whileDown: "while it was down",

  // Stored results
  expectedJson: "a JSON document",
  expectedManifest: "a manifest of a run",
});
