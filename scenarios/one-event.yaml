title: Does an event reach 2,000 nodes within 100 ms?
description: >
  One node in a corner of a grid has a sensor, and all others subscribe and forward. The PDR is the share of nodes reached, and the
  spread is the time to the last of them. A sensor on every node would mean 2,000 times as many floods to simulate.
seed: one-event
duration: 15 min
warmup: 5 min # nodes are still booting during the first flood
nodes:
  count: 2000
  placement: { kind: grid, spacing: 30 m }
  groups: [{ who: [node-1], sensor: { kind: episodes, every: 10 s, baseline: 50, noise: 1, episode: { every: 2 min, lasts: 30 s } } }]
channel: { environment: office }
radio: { kind: ieee802154, listening: always-on }
sensor: none # except in the group above
encoder: { kind: level-hdc, dimensions: 96, range: [10, 90] }
audience: all
protocols: { resonance: { threshold: 0.2 } }
verdict: { by: pdr } # the receivers stay on, so lifetime is not the question
show: [max spread]
