title: How many random sentences align two models
description: >
  One machine sends with E5 or MPNet to a gateway that runs MiniLM. The first node would run MiniLM too, so it is silent.
seed: word-anchors
duration: 2 d
warmup: 1 h
nodes: { count: 2, board: raspberry-pi-4, mains: [node-1, node-2], groups: [{ who: [node-1], sensor: none }] }
topology: complete
sensor: { kind: text, machine: { every: 2 min, matter: 2 min, fault: { every: 10 min, lasts: 4 min } } }
encoder:
  - &minilm { kind: minilm, form: steps, backend: native }
  - {
      kind: sentence,
      model: intfloat/e5-small-v2,
      revision: ffb93f3bd4047442299a41ebb6fa998a38507c52,
      prompt: "query: ",
      form: steps,
      backend: native,
    }
audience: { who: sink, grace: 0 s }
protocols:
  e5-unaligned: { kind: resonance, threshold: 0, route: tree, vector: i8 }
  e5: { kind: resonance, threshold: 0, route: tree, vector: i8, alignment: { from: words, preloaded: true } }
  mpnet-unaligned:
    kind: resonance
    threshold: 0
    route: tree
    vector: i8
    encoder: &with-mpnet
      - *minilm
      - {
          kind: sentence,
          model: sentence-transformers/all-mpnet-base-v2,
          revision: e8c3b32edf5434bc2275fc9bab85f82640a19130,
          form: steps,
          backend: native,
        }
  mpnet:
    {
      kind: resonance,
      threshold: 0,
      route: tree,
      vector: i8,
      encoder: *with-mpnet,
      alignment: { from: words, preloaded: true },
    }
sweep:
  protocols.e5.alignment.anchors: [64, 512, 2000]
  protocols.e5.alignment.seed: [1, 2, 3]
  protocols.mpnet.alignment.anchors: [64, 512, 2000]
  protocols.mpnet.alignment.seed: [1, 2]
repeat: { seeds: 1 }
