title: Does a model filter a log better than masking and letter-grams?
description: >
  One node beside its gateway replays a log, on two radios. Every filter masks the words with digits, and every protocol sends the text.
  definitions/meaning.ts supplies each log, its earlier texts and the thresholds.
seed: message-log
nodes: { count: 1, bootSpread: 0 s, placement: { kind: grid, spacing: 5 m } }
channel: { environment: ideal }
sensor: { kind: text, file: messages.csv, event: topic }
audience: { who: sink, grace: 1 min }
reporting: { silence: off } # no heartbeat repeats a message
protocols:
  masked: { kind: mqtt-sn, qos: 0, delta: 0, numbers: false, payload: compact }
  letters: { kind: resonance, route: tree, payload: text, encoder: { kind: letter-grams, codes: false } }
  distilled:
    kind: resonance
    route: tree
    payload: text
    encoder: { kind: distilled, texts: earlier.csv, form: float, codes: false }
  ternary:
    kind: resonance
    route: tree
    payload: text
    encoder: { kind: minilm, weights: ternary, form: float, codes: false }
  minilm: { kind: resonance, route: tree, payload: text, encoder: { kind: minilm, form: float, codes: false } }
sweep:
  together:
    radio:
      - { kind: ieee802154, queue: 352, listening: { kind: sleepy-leaf, pollInterval: 30 min } } # the queue holds the longest text
      - { kind: lora, preset: DR5, region: eu868 }
    nodes.board: [nrf52840, rak4631]
    battery: [cr2032, ls14500]
repeat: { seeds: 1 }
