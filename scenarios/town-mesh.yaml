title: Weather stations in a town's mesh
description: >
  Ninety-one stations and a gateway with LoRa radios. As in a real town most hear each other badly, and fifteen reach no other node.
  With “Meshtastic”, nodes repeat names, positions and readings as often as those of Burning Man 2025 did: 643 packets an hour in
  all. With “Meshtastic (quiet)” a reading is sent when its meaning has changed, which needs a change of the firmware, and names and
  positions once.
  MeshCore carries the same traffic; its repeaters are the nodes with the most links.
seed: town-1
duration: 6 h
nodes: { board: rak4631 }
topology: { kind: file, path: data/town-links.csv }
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
    repeaters: &roofs [node-01, node-02, node-03, node-04, node-05, node-06, node-07, node-08, node-09, node-10, node-11, node-12, node-13, node-14, node-15, node-16, node-17, node-18]
    text: 5 h
  meshcore-quiet: { kind: meshcore, report: { kind: semantic, threshold: 0.1 }, repeaters: *roofs, text: 5 h }
  resonance: { threshold: 0.1, ttl: 4, route: flood }
