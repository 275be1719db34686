title: Features, vectors or labels on four radios (synthetic data)
description: >
  The sensors of bearing-faults.yaml on each radio, with filters that give an accuracy of over 95 %. Classifying on the
  node pays much only where messages cost most: over LoRa, and through a Wi-Fi access point.
  Raw windows are left out, because they fit neither a LoRa frame nor a Bluetooth advertisement;
  vectors are sent as trits for the same reason.
seed: bearing-radios
duration: 4 h
warmup: 2 min
nodes: { count: 6, gateways: 1, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 60 s } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: bearing, every: 20 s }
encoder:
  kind: trained
  dimensions: 16
  weights: ternary
  model: ../data/bearing-envelope.json
  features: # envelope analysis for shafts at 23 to 30 Hz
    statistics: false
    bands: [[16 Hz, 39 Hz]] # the shaft's tone, and a bin on each side
    envelope: [[23 Hz, 30 Hz], [83 Hz, 108 Hz], [126 Hz, 162 Hz]] # shaft rate, BPFO, BPFI
protocols:
  features: { kind: deadband, of: features, delta: 0.6 }
  label-on-change: { margin: 0.8 }
  feature-labels: { kind: label-on-change, of: features, margin: 0.8 }
  resonance: { title: Resonance (filter), threshold: 0.45 }
sweep:
  together:
    radio:
      - { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 60 s } }
      - { kind: ble }
      - { kind: wifi, link: esp-now, sleep: deep }
      - { kind: wifi, link: access-point, sleep: deep }
      - { kind: lora, preset: DR5, region: eu868 }
    nodes.board: [nrf52840, nrf52840, esp32, esp32, rak4631]
    battery: [cr2032, cr2032, li-ion-18650, li-ion-18650, ls14500]
repeat: { seeds: 5 }
