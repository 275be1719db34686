title: Is a correction worth its bytes?
description: >
  Twenty nodes learn to answer questions locally from a gateway with a better model. They learn from thirty answers that
  carry only a label; or from thirty with a correction (the difference between the question's vector and the one that
  the gateway expected, which reveals part of its model); or they receive its whole model, one part with each answer; or
  they keep asking. A question counts as missed unless it gets the right answer.
seed: critique
duration: 12 h # in the first 5 h, the gateway answers thirty questions of each node
nodes: { count: 20, mains: relays, placement: { kind: grid, spacing: 25 m, columns: 5 } }
radio: { kind: ieee802154, listening: always-on, leaves: csl, queue: 64 }
channel: { environment: factory }
sensor: { kind: text, questions: { every: 10 min } }
encoder: { kind: letter-grams, form: steps }
audience: { who: sink, grace: 60 s }
protocols:
  always-ask: { kind: asking, who: gateway, weights: 8192 }
  labels: { kind: asking, who: gateway, weights: 8192, learns: { from: labels, answers: 30 } }
  critiques: { kind: asking, who: gateway, weights: 8192, learns: { from: critiques, answers: 30 } }
  model: { kind: asking, who: gateway, weights: 8192, learns: { from: model } }
show: [missed alarms]
repeat: { seeds: 4 }
