/** Asks for the length of a run whose sensors never end. */

import { answer, type Site } from "../site.ts";

export function askDuration(site: Site): void {
  const isEndless = site.sensors.every(({ settings: { kind } }) => kind === "episodes" || kind === "vibration");
  if (site.settings.duration !== undefined || !isEndless) return;
  const path = ["duration"];
  const answers = [answer(path, "6 h", "hours are enough, since lifetimes are projected")];
  site.ask({ path, text: "How much time is simulated?", answers });
}
