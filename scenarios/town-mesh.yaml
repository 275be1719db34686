title: Weather stations in a town's mesh
description: >
  How many readings and alarms get through a LoRa mesh whose links are as poor as a real town's? Even with five gateways, some
  stations have no reliable path or lose every message; the warnings name them. With “Meshtastic”, nodes repeat names, positions
  and readings as often as those of Burning Man 2025 did. The quiet variants send a reading when its meaning has changed, which
  needs a change of the firmware.
seed: town-1
duration: 12 h
warmup: 6 h # first readings take hours to cross the weakest links
nodes: { board: rak4631 }
topology: { kind: file, path: data/town-links.csv, gatewayNodes: [gateway, node-18, node-19, node-33, node-63] }
radio: { kind: lora, preset: LongFast, region: eu868 }
sensor: { kind: episodes, every: 10 min, baseline: 15 °C, noise: 0.3 °C, episode: { every: 12 h, lasts: 1 h, magnitude: [5 °C, 10 °C] } }
encoder: { kind: level-hdc, range: [-10 °C, 40 °C] }
audience: { who: sink, tolerance: 2 °C, alarm: { outside: [11 °C, 19 °C] }, grace: 30 min }
protocols:
  meshtastic:
    report: { interval: 77 min }
    background: { nodeInfo: 23 min, position: 25 min, deviceMetrics: off, text: 5 h }
    scaleIntervals: false
    publicChannel: false # as measured there, with answers to others
  meshtastic-quiet:
    kind: meshtastic
    report: { kind: semantic, threshold: 0.1 }
    background: { nodeInfo: once, position: once, deviceMetrics: off, text: 5 h }
  meshcore:
    repeaters: &roofs [ # the nodes through which others reach a gateway
      node-01, node-02, node-03, node-04, node-05, node-06, node-07, node-08, node-09, node-10, node-11, node-12,
      node-14, node-16, node-20, node-21, node-23, node-24, node-25, node-26, node-27, node-28, node-29, node-32, node-34,
      node-35, node-38, node-40, node-41, node-42, node-43, node-45, node-47, node-55, node-57, node-60]
    text: 5 h
  meshcore-quiet: { kind: meshcore, report: { kind: semantic, threshold: 0.1 }, repeaters: *roofs, text: 5 h }
  resonance: { threshold: 0.1, ttl: 4, route: flood }
