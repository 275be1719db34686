# npx resonance sweep scenarios/classics/rpl-objectives.yaml --out out/rpl-objectives
title: RPL's OF0 against MRHOF on lossy links
description: >
  Fifty nodes at random positions in a factory form a DODAG from a cold start and send to its root.
  OF0 counts hops, so it prefers long, marginal links; MRHOF minimises ETX. Each seed has new positions.
seed: rpl-objectives
duration: 70 min
warmup: 10 min
nodes: { count: 50, placement: { kind: random, width: 400 m, height: 400 m } }
# 3 retries are the default of IEEE 802.15.4 (macMaxFrameRetries).
radio: { kind: ieee802154, listening: always-on, retries: 3 }
channel: { environment: factory }
traffic: { kind: poisson, every: 60 s, size: 40 B }
audience: sink
routing: rpl
rpl: { objective: mrhof, start: cold }
verdict: { by: pdr }
protocols:
  send-all: { route: tree }
sweep:
  rpl.objective: [of0, mrhof]
repeat: { seeds: 10 }
