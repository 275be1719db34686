import { defineMessages } from "../../wording/catalogue.ts";

export const messages = defineMessages({
  columnsMatchNodeCount: "{count} nodes, and as many columns of readings",
  numberedColumns: "{count} columns that differ by a number, such as {example}",
  alarmNeverReached: "never reach your alarm limit: {extreme}. ",
  constantAlarm: "All readings of {nodes} are an alarm",
  stoppedSensors: "No readings at the end of the log: {sensors}; what happened there is not known",
  noTimeForFaults: "no time was left",
  seedsDone: "{done} of at least {needed} seeds are done",
  radiosTied: "within the noise",
  someAlarmsSimulated: "only some of the log’s {count} alarms",
  wouldReplace: "resonance would replace {file} there",
  cutOff: "Without {relay}, {count} {nodesAre} cut off from {gateway} ({nodes})",
  noPanelSuffices: "not even {watts} W are enough with this battery",
});
