title: Which model should answer, and at what cost?
description: >
  People in a building report problems in their own words: no hot water, a dead socket, a lost password, a stuck door.
  Four nodes each have a small model for one trade. The gateway routes a question to the nearest trade, by its vector or
  by its keywords; or to all four; or answers it with its own model, as large as one of theirs or as all four together.
  A question counts as missed unless it gets the right answer. The cost is in bytes and latency, hardly in current.
seed: router
duration: 6 h
nodes: { count: 20, mains: [node-1, node-5, node-16, node-20], placement: { kind: grid, spacing: 15 m, columns: 5 } }
radio: { kind: ieee802154, listening: always-on, leaves: csl, queue: 64 }
channel: { environment: factory }
sensor: { kind: text, questions: { every: 15 min } }
encoder: { kind: letter-grams, form: steps }
audience: { who: sink, grace: 60 s }
protocols:
  by-signs: { kind: asking, specialists: [node-1, node-5, node-16, node-20] }
  by-floats: { kind: asking, specialists: [node-1, node-5, node-16, node-20], vector: float32 }
  by-keywords: { kind: asking, who: keywords, specialists: [node-1, node-5, node-16, node-20] }
  majority: { kind: asking, who: all, specialists: [node-1, node-5, node-16, node-20] }
  gateway: { kind: asking, who: gateway }
  large-gateway: { kind: asking, who: gateway, weights: 8192 } # as many as the four specialists have together
show: [missed alarms]
repeat: { seeds: 5 }
