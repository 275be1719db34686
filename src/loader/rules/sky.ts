/** Asks for the clearness of the sky above each solar panel. */

import { answer, type Site } from "../site.ts";

export function askSky(site: Site): void {
  const owners = [[], ...(site.settings.nodes.groups ?? []).map((_, i) => ["nodes", "groups", i])];
  for (const owner of owners) {
    const panel = [...owner, "battery", "solar"];
    const path = [...panel, "clearness"];
    if (site.isOpen(panel) || !site.isOpen(path)) continue;
    const text =
      "What share of the sunlight passes the clouds? Monthly means range from 25 % (December in London) to 75 % (June in Phoenix).";
    site.ask({
      path,
      text,
      answers: [answer(path, "25 %", "a dark winter; NASA POWER has your site's clearness index")],
    });
  }
}
