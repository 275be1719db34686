/** Configuration shared by all CoAP nodes. */
import type { SampleReporterSettings } from "../sample-reporter.ts";
import type { ContentSettings } from "./notification.ts";

export interface ServerSettings extends SampleReporterSettings, ContentSettings {
  /** Path of the resource, without a leading slash. */
  readonly path: string;
  readonly confirmable: boolean;
  readonly queueReadings: number;
}
