/** Summarises the recording that a scenario replays. */
export { formatLogSummary } from "./log-summary.ts";
export { summariseCsvSensor, summariseMessageSensor } from "./sensor-log-summary.ts";
export { formatSignalSummary, summariseSignalSensor } from "./signal-summary.ts";
export { formatMessageSummary } from "./text-log-summary.ts";
