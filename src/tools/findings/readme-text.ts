/** The README's findings. `statements.ts` and the short pages have the conditions on which they hold. */
import { formatShare } from "../../../models/base/number-format.ts";
import { times, whole } from "./format.ts";
import { bestKnown, filterGain, ratioBetween } from "./standings.ts";
import type { Results } from "./summary.ts";

/** Five statements, each of which a reader understands without its source. */
export function renderReadmeFindings(results: Results): string {
  const overPlainMqtt = (protocol: string) => whole(ratioBetween(results.published, protocol, "mqtt").mean);
  const [floodDays, brokerDays] = ["flood", "mqtt-sn"].map((name) => bestKnown(results, "neighbours", name).days.mean);
  const gain = (everyS: number) => filterGain(results, "filtering", everyS);
  return `1. **The promised saving is real, but a deadband saves as much.** On the readings of Resonance's own benchmark, its battery lasts ${overPlainMqtt("resonance")} times as long as with plain MQTT. With MQTT-SN and a deadband, it lasts ${overPlainMqtt("mqtt-sn")} times as long.
2. **Where sensors report numbers to a gateway, Resonance never clearly beat MQTT-SN with a deadband.** We tried networks of up to 2,000 nodes, and tuned both sides.
3. **Gossip can win where nodes need their neighbours' readings within seconds.** In a line of 24 nodes with one broker, it lasts ${times({ mean: floodDays / brokerDays })} as long as MQTT-SN. A second broker removes that lead.
4. **Skipping readings pays only if they are frequent.** At one reading a second, a deadband makes a sleeping node last ${times(gain(1))} as long. At one a minute it adds only ${formatShare(gain(60).mean - 1)}, since sleep then takes most of the energy.
5. **Comparing texts by their meaning saves little.** It skips a few more of people's messages than comparing their spelling does, and no more of machines' log lines.`;
}
