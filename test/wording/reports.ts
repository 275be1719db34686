/** Messages of studies, reports and chart captions. */
import { defineMessages } from "./catalogue.ts";

export const messages = defineMessages({
  // Studies
  congestedSeeds: "The channel is congested with {protocol} in {congested} of {seeds} seeds",
  rerunSweep: "Run the same sweep again",
  shelfLifeCap: "No battery lasts longer than its shelf life",
  nothingToVary: "No protocol here depends on a setting",
  singleSeedMap: "One seed was simulated",
  seedsDisagree: "seeds disagree in {open} of {cells} cells",
  roundedRangeEnd: "just below {value} %",

  // Chart captions
  mainsPoweredNodes: "Nodes without a colour are mains-powered",
  nodesOmitted: "{drawn} of {nodes} nodes are drawn",
  downsampled: "Lines are downsampled",
  eventsMissed: "{missed} of {events} events were missed",

  // Faults
  runTooShort: 'so that nodes have time to recover. Extend it with --set "{setting}"',
  faultUntested: "Not simulated if {fault}: {protocols}.",
  noAlarmMissed: "misses no alarm, perhaps as none occurred",
  nodesUnrecovered: "{count} not recovered",
  noAlternativeRoute: "cut off, with no alternative route",
  rerouted: "{rerouted} of {nodes} {verb} another route",
  staticRoutes: "Routes do not change in this simulation",
  allGatewaysDown: "all gateways are down for 1 h",
  energyChartTitle: "Where the energy goes",
});
