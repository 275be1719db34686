/** Derives what lets an encrypted client notice that its gateway has lost their keys. */

import type { Site } from "../site.ts";

export function deriveSessions(site: Site): void {
  if (site.settings.security !== "tls") return;
  const reason = "with DTLS, only a session's pings show that the gateway has lost its keys";
  for (const row of site.rows)
    if (!row.profile.isUserCode && row.settings.qos === -1) site.derive(row.path("qos"), 0, reason);
}
