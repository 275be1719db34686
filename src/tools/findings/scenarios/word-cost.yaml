title: What word anchors cost on a coin cell
description: >
  One node runs MiniLM and one E5, each one hop from the gateway. The warm-up holds the whole alignment.
seed: word-cost
duration: 26 h
warmup: 24 h
nodes: { count: 2, board: nrf52840, placement: { kind: line, spacing: 5 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
battery: cr2032
sensor: { kind: text, machine: { every: 1 h, fault: { every: 7 d, lasts: 4 h } } }
encoder:
  - { kind: minilm, form: steps }
  - {
      kind: sentence,
      model: intfloat/e5-small-v2,
      revision: ffb93f3bd4047442299a41ebb6fa998a38507c52,
      prompt: "query: ",
      form: steps,
    }
audience: { who: sink, grace: 0 s }
show: [warmupEnergyJ, warmupBytes, alignmentS.max]
protocols:
  unaligned: { kind: resonance, threshold: 0, route: tree, vector: i8 }
  preloaded: { kind: resonance, threshold: 0, route: tree, vector: i8, alignment: { from: words, preloaded: true } }
  sent: { kind: resonance, threshold: 0, route: tree, vector: i8, alignment: { from: words } }
repeat: { seeds: 1 }
