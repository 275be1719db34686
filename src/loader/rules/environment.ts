/** Asks where placed nodes stand. A measured or fitted channel is left alone. */

import { IDEAL_ENVIRONMENT } from "../../../models/channel/environments.ts";
import { sectionOf, valueAt } from "../../scenario/shape.ts";
import { expandShortForm } from "../../scenario/short-forms.ts";
import { answer, type Site } from "../site.ts";

/** The settings of `channel` that state how a link's strength follows from the site. All others, such as `loss`, come on top of that. */
const PROPAGATION = [
  ["environment"],
  ["links"],
  ["pathLoss", "kind"],
  ["pathLoss", "exponent"],
  ["pathLoss", "shadowing"],
];

export function askEnvironment(site: Site): void {
  const { topology, channel, include } = site.settings;
  // The expanded form lacks the name of the ideal environment.
  const section = sectionOf(site.draft.written.channel);
  const stated = { ...section, pathLoss: expandShortForm(["channel", "pathLoss"], section.pathLoss) };
  // An unread `include` may have a channel.
  const isStated = include !== undefined || PROPAGATION.some((path) => (valueAt(stated, path) ?? null) !== null);
  if (topology !== undefined || channel === undefined || isStated) return;
  const path = ["channel", "environment"];
  const answers = [
    answer(path, "office", "indoors, with other obstacles for each seed; or factory"),
    answer(path, "open-field", "outdoors; or urban"),
    answer(path, IDEAL_ENVIRONMENT, "no obstacles and no fading, so only the distance counts"),
  ];
  site.ask({ path, text: "Where do the nodes stand? That decides which links work, and how well.", answers });
}
