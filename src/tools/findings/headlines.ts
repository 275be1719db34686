/** The headlines, which the paper and the README share. Each names its site, and the assumption that matters most. */
import { times } from "./format.ts";
import { isTie, requireStatements } from "./guards.ts";
import { isHeadline } from "./headline-rule.ts";
import { groupOf, ratioBetween } from "./standings.ts";
import type { Results } from "./summary.ts";

/** The studies that the headlines' figure shows. */
export const HEADLINE_SITES = ["published", "campus", "neighbours", "two-brokers"] as const;

/**
 * The headlines and their figure.
 * @param docs the path from the page to the manual's folder
 * @throws if a lead is too small for a headline, or a condition reverses it
 */
export function renderHeadlines(results: Results, docs = ""): string {
  const lead = (site: (typeof HEADLINE_SITES)[number], leader: string, rival: string): string => {
    const claim = `${leader} has a large lead over ${rival} in ${site}`;
    requireStatements({ [claim]: isHeadline(results[site], leader, rival) }, "headlines.ts");
    return times(ratioBetween(results[site], leader, rival));
  };
  const { outcome, leaders } = groupOf(results.published);
  requireStatements(
    {
      "MQTT-SN ties in the published benchmark":
        outcome === "tie" && ["mqtt-sn", "resonance"].every((one) => leaders.includes(one)),
      "with a second broker, MQTT-SN lasts as long": isTie(ratioBetween(results["two-brokers"], "flood", "mqtt-sn")),
    },
    "headlines.ts",
  );
  return `- **On the samples of its published benchmark, Resonance's filter makes a simulated node last ${lead("published", "resonance", "mqtt")} as long as sending every sample as JSON over MQTT.** MQTT-SN with a deadband gains as much. The gain needs a radio that sleeps between messages.
- **On a campus of 2,000 nodes, MQTT-SN lasts ${lead("campus", "mqtt-sn", "full-stack")} as long as Resonance's full stack.** This assumes that every flooding node listens, while almost all of MQTT-SN's nodes sleep. Resonance's filter can use MQTT-SN's routes instead, and then ties with it on 24 nodes.
- **Where 24 nodes in a tunnel need their neighbours' readings, the full stack lasts ${lead("neighbours", "full-stack", "mqtt-sn")} as long as MQTT-SN.** This assumes one broker, several hops away. With a second broker, MQTT-SN lasts as long as a phase-locked flood.
- **Among those neighbours, phase locking makes a flood last ${lead("neighbours", "flood", "unlocked-flood")} as long.** This assumes clocks that stay in step with one beacon every 15 min. Resonance's other three parts add no lifetime there.

<img src="${docs}figures/headlines.png" width="760" alt="Each protocol's lifetime in the published benchmark, on the campus, and among neighbours with one and two brokers">

Lines are 95 % intervals, and a pale bar narrowly misses the latency limit of 3 s.`;
}
