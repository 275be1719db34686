title: Settling time and jitter of phase locking and of FTSP
description: >
  The nodes of a grid send only the beacons of their lock, every 2 min. They either couple to their neighbours (Proof-of-Resonance),
  or follow the clock of the gateway in the middle, as in FTSP.
seed: phase-lock
duration: 12 h
warmup: 8 h # a weak coupling takes hours to settle
nodes: { count: 24, gateways: 1, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: office }
battery: cr2032
protocols:
  por: {}
  ftsp: { kind: por, coupling: root }
sweep:
  protocols.por.strength: [0.05, 0.2, 0.5, 1, 2]
  variants:
    clocks:
      steady-10: { nodes.clockDrift: 10 ppm }
      steady-40: { nodes.clockDrift: 40 ppm }
      steady-100: { nodes.clockDrift: 100 ppm }
      wandering: # as at the sites of the findings
        nodes.clockDrift: 20 ppm
        faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }]
repeat: { seeds: 8 }
