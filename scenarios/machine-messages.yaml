title: What forty machines write
description: >
  Each of forty machines writes a status line every hour: mostly routine, in varying words, and about once a week a failure
  report. MQTT publishes every line, or suppresses identical ones; Resonance suppresses similar ones, by their letters or by
  MiniLM. How many messages does each threshold save, and how many failures does it miss?
seed: messages
duration: 7 d
nodes: { count: 40, board: nrf52840, gateways: 1, mains: relays, placement: { kind: grid, spacing: 25 m, columns: 8 } }
radio: { kind: ieee802154, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 30 min } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: text, machine: { every: 1 h, matter: 8 h, fault: { every: 7 d, lasts: 4 h } } }
encoder: { kind: letter-grams }
audience: sink
reporting: { silence: 12 h } # hourly heartbeats would replace every suppressed line
protocols:
  mqtt: { payload: compact }
  mqtt-without-duplicates: { kind: mqtt-deadband, delta: 0, payload: compact }
  resonance: { title: Resonance (gossip), threshold: 0.7, ttl: 6, route: flood }
  resonance-tree: { kind: resonance, title: Resonance (filter), threshold: 0.7, route: tree }
  resonance-minilm:
    kind: resonance
    title: Resonance (MiniLM)
    threshold: 0.35
    route: tree
    # These are the ternary vectors and the cost of `encoder: minilm` (all-MiniLM-L6-v2, Apache-2.0), without its download.
    encoder: { kind: table, file: data/machine-messages-minilm.csv, operations: 147273570, size: 10616832 B, weights: int8 }
sweep:
  protocols.resonance-tree.threshold: [0.35, 0.6, 0.7, 0.8, 0.9, 1]
  protocols.resonance-minilm.threshold: [0.35, 0.6, 0.7, 0.8, 0.9, 1]
repeat: { seeds: 4 }
