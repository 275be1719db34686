title: Does meaning pay if one incident is reported in four languages?
description: >
  Four terminals report each of 16 incidents in English, German, Spanish and French. Each writes a report, rewords it, and repeats the
  first. MQTT suppresses a terminal's repeats. Resonance suppresses its similar texts, and with deduplication the gateway also drops
  those of other terminals. The texts are model-written and model-labelled; they and the thresholds were fixed before any distance was
  measured.
seed: incidents
nodes: { count: 4, board: nrf52840, gateways: 1, mains: relays, bootSpread: 0 s, placement: { kind: grid, spacing: 10 m, columns: 2 } }
radio: { kind: ieee802154, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 30 min } }
channel: { environment: factory }
battery: cr2032
warmup: 10 min # nodes connect, and report the start of the shift
sensor: { kind: text, file: ../data/incident-reports.csv, node: terminal, event: incident, sharedWithin: 10 min }
# These are the ternary vectors and the cost of sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2 (Apache-2.0).
encoder: { kind: table, file: ../data/incident-reports-multilingual.csv, operations: 433423244, size: 21233664 B, weights: int8 }
audience: sink
reporting: { silence: 12 h } # no heartbeat repeats a report
protocols:
  mqtt: { payload: compact }
  mqtt-repeats: { kind: mqtt-deadband, delta: 0, within: 1 h, payload: compact }
  mqtt-masked: { kind: mqtt-deadband, delta: 0, within: 1 h, numbers: false, payload: compact }
  mqtt-sn: { qos: 0, delta: 0, within: 1 h, payload: compact }
  letters-dedup: { kind: resonance, threshold: 0.35, semanticDedup: 8, semanticDedupFor: 1 h, encoder: letter-grams }
  meaning-text: { kind: resonance, threshold: 0.35, payload: text }
  meaning-dedup: { kind: resonance, threshold: 0.35, semanticDedup: 8, semanticDedupFor: 1 h }
sweep:
  protocols.letters-dedup.threshold: [0.2, 0.35, 0.5, 0.65, 0.8]
  protocols.meaning-text.threshold: [0.2, 0.35, 0.5, 0.65, 0.8]
  protocols.meaning-dedup.threshold: [0.2, 0.35, 0.5, 0.65, 0.8]
show: [deliveries]
repeat: { seeds: 4 }
