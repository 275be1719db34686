/** The scenario that a newcomer starts from. It runs as it is, and so does each of its commented sections. */

export const STARTER_SCENARIO = `title: Temperatures in a warehouse
duration: 4 h # simulated time; lifetimes are projected from it

nodes:
  count: 12 # sensor nodes; a gateway on mains power is added in the centre
  placement: { kind: grid, spacing: 25 m } # or line, or { kind: random, width: 100 m, height: 60 m }

channel: { environment: ideal } # no obstacles; office, factory, urban and open-field add them

radio:
  kind: ieee802154 # the radio of Thread and Zigbee
  listening: { kind: lpl, interval: 1 s } # it sleeps, and checks the channel once a second

battery: cr2032 # a coin cell; or 2-aa-alkaline, li-ion-18650, or a capacity such as 2000 mAh

sensor: # any unit will do, if all readings in this file have it
  kind: episodes # a steady value with noise, and occasional jumps up or down
  every: 30 s # the time between samples
  baseline: 4 °C
  noise: 0.3 °C
  episode: { every: 1 h, lasts: 15 min, magnitude: [3 °C, 8 °C] } # for rises only, add direction: up

compare: { deadband: 1 °C } # MQTT and Resonance, which ignore changes below 1 °C

## To use a section below, remove the first "# " of its lines.

## Count the missed alarms, and measure their delay. The limit may also be below, or outside: [2 °C, 6 °C].
# audience: { alarm: { above: 6 °C } }

## Send commands down to the nodes, such as new settings. They get their own PDR and latency.
# traffic: { kind: poisson, every: 10 min, size: 16 B, from: gateways, to: random }

## Let "resonance sweep" try every combination of thresholds and layouts. Any setting can be swept by its path.
# sweep:
#   compare.deadband: [0.5 °C, 1 °C, 2 °C]
#   variants:
#     layout:
#       grid: {} # as above
#       line: { nodes.placement: { kind: line, spacing: 25 m } }
# repeat: { seeds: 3 }

## Use Wi-Fi, in place of the radio and the battery above, since a coin cell cannot supply it.
## For LoRa, write radio: lora, and take samples some minutes apart.
# radio: { kind: wifi, sleep: deep }
# battery: 2-aa-lithium
`;

/** The starter scenario with the line by which editors find its JSON Schema, whose path is relative to the file. */
export function starterWithSchema(schemaPath: string): string {
  return `# yaml-language-server: $schema=${schemaPath}\n\n${STARTER_SCENARIO}`;
}
