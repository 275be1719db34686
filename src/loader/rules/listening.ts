/** Asks how the nodes on batteries listen, and how often sleeping leaves poll for their messages. */

import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { surveySources } from "../../scenario/describe-traffic.ts";
import { sectionOf, valueAt } from "../../scenario/shape.ts";
import { EXAMPLE } from "../../scenario/value-error.ts";
import { ROLES, type Row } from "../row.ts";
import { answer, type Site } from "../site.ts";

const EXAMPLE_POLL = "5 s";

export function askListening(site: Site): void {
  const { settings } = site;
  const choice = findRadio(settings.radio.kind)?.advice.listening;
  if (choice === undefined) return;
  // A user's protocol may drive the transceiver itself, so only the built-in ones are known to use the radio's modes.
  const rows = site.rows.filter(({ profile }) => !profile.isUserCode);
  const receives = settings.audience.who !== "sink" || surveySources(settings).hasDownlinks;
  const path = ["radio", choice.setting];
  const search = answer(["tune"], "auto", "a sweep searches each protocol's best mode within your limits");
  if (rows.some((row) => row.leavesRadioOpen(choice.setting)))
    site.ask({
      path,
      text: "How do the nodes on batteries listen? That largely decides their lifetime, and their latency.",
      answers: [
        ...choice.modes(receives).map((mode) => answer(path, mode.settings, mode.use)),
        ...(site.goals.limits.length === 0 ? [] : [search]),
      ],
      untuned: valueAt(settings, [...path, "kind"]) ?? valueAt(settings, path),
    });
  if (receives) for (const role of ROLES) askPollInterval(site, rows, role);
}

function askPollInterval(site: Site, rows: readonly Row[], role: (typeof ROLES)[number]): void {
  const isOpen = (row: Row): boolean =>
    row.radio[role]?.kind === "sleepy-leaf" && row.leavesRadioOpen(role, "pollInterval");
  if (!rows.some(isOpen)) return;
  const written = sectionOf(valueAt(site.draft.root, ["radio", role]));
  site.ask({
    path: ["radio", role, "pollInterval"],
    text: "How long may a message for a sleeping leaf wait? Shorter waits cost energy.",
    answers: [answer(["radio", role], { ...written, kind: "sleepy-leaf", pollInterval: EXAMPLE_POLL }, EXAMPLE)],
    untuned: EXAMPLE_POLL,
  });
}
