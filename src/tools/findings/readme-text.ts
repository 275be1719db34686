/** The README's findings. `statements.ts` and the short pages have the conditions on which they hold. */
import { formatShare } from "../../../models/base/number-format.ts";
import { times, whole } from "./format.ts";
import { filterGain, ratioBetween, tabledLead } from "./standings.ts";
import type { Results } from "./summary.ts";

/** Five statements, each of which a reader understands without its source. */
export function renderReadmeFindings(results: Results): string {
  const overPlainMqtt = (protocol: string) => whole(ratioBetween(results.published, protocol, "mqtt").mean);
  const gain = (everyS: number) => filterGain(results, "filtering", everyS);
  return `1. **The promised saving is real, but a deadband saves as much.** We simulated the authors' own benchmark, which is a best case with three readings a second that seldom change. Compared with plain MQTT, a node in that benchmark lasts ${overPlainMqtt("resonance")} times as long with Resonance's filter, and ${overPlainMqtt("mqtt-sn")} times as long with MQTT-SN and a deadband.
2. **Where sensors report numbers to a gateway, Resonance never clearly beat MQTT-SN with a deadband.** We tried networks of up to 2,000 nodes, and tuned both sides.
3. **Gossip can win where nodes need their neighbours' readings within seconds.** In a line of 24 nodes, the batteries last ${times({ mean: tabledLead(results, "neighbours", "flood") })} as long with gossip as with MQTT-SN and one broker. With two brokers, that lead shrinks to ${formatShare(tabledLead(results, "two-brokers", "flood") - 1)}.
4. **Skipping readings helps only nodes that send a lot,** such as those that relay for others. For a node that sends only its own reading once a minute, a deadband adds only ${formatShare(gain(60).mean - 1)} to the lifetime. With one reading a second, the deadband makes that node last ${times(gain(1))} as long.
5. **For nodes that send texts, the semantic filter adds little.** We compared it with a simple filter that skips a text if it is spelt nearly like the last one sent. On texts written by people, the semantic filter skips slightly more than the simple one. On machines' logs, it has no advantage.`;
}
