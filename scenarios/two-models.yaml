title: Two sentence models, one shared seed
description: >
  Two machines that run e5-small-v2 report to a gateway that runs MiniLM. How many of their texts does the gateway
  identify? The published anchors are random vectors, which pass through neither model. Random words come from a shared seed too, and
  each node encodes them with its own model. The messages are model-written, and none is an anchor.
seed: two-models
duration: 1 d
warmup: 30 min
nodes:
  count: 4
  board: raspberry-pi-4 # the models fit no microcontroller
  mains: [node-1, node-2, node-3, node-4]
  groups: [{ who: [node-1, node-3], sensor: none }] # these are dealt MiniLM, so their texts would always be understood
topology: complete
sensor: { kind: text, machine: { every: 5 min, matter: 5 min, fault: { every: 1 h, lasts: 10 min } } }
encoder: # the first run downloads 91 and 134 MB
  - minilm
  - { kind: sentence, model: intfloat/e5-small-v2, revision: ffb93f3bd4047442299a41ebb6fa998a38507c52, prompt: "query: " }
audience: sink
protocols: # every new text is sent, since each model has its own scale of distances
  no-alignment: { kind: resonance, threshold: 0, route: tree, alignment: { with: nobody } }
  random-vectors: { kind: resonance, threshold: 0, route: tree, alignment: { from: vectors, anchors: 1000 } }
  random-words: { kind: resonance, threshold: 0, route: tree, alignment: { from: words, anchors: 1000 } }
