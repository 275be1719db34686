/** What pages use to explain alarms. Unlike `index.ts`, it reaches no files or threads. */
export { explainAlarm } from "./alarm-explanation.ts";
export {
  type Alarm,
  alarmViews,
  createEstimateRecord,
  evaluateAlarms,
  findAlarmEvents,
  findOnsets,
} from "./alarms.ts";
export { RunRecorder } from "./run-recorder.ts";
export { drawSequence } from "./sequence-steps.ts";
