title: Sensors with rotated copies of one encoder
description: >
  What does it cost if sensors do not share an encoder? In `resonance-unaligned`, messages arrive, and the gateway misreads them.
  In `resonance-aligned`, each sensor first sends 192 anchors, from which the gateway solves for a rotation (Procrustes alignment).
  They show in the warm-up bytes; afterwards, the error is that of a shared encoder. In `encoders-replaced`, all encoders change
  without notice, and messages are misread until the next probe, half an hour later.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: hall-1
duration: 4 h
warmup: 10 min
nodes: { count: 6, board: nrf52840, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 30 m, columns: 3 } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: factory }
battery: { kind: kibam, capacity: 2000 mAh }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
show: [warm-up bytes]
protocols:
  mqtt-deadband: { delta: 6 Hz } # plain numbers need no encoder
  resonance: { threshold: 6 Hz, route: tree, vector: trit5 } # a shared encoder; its vectors are trits
  resonance-i8: { kind: resonance, threshold: 6 Hz, route: tree, vector: i8 } # the same in 8 bits, which a rotated vector needs
  resonance-unaligned: { kind: resonance, threshold: 6 Hz, route: tree, vector: i8, alignment: { with: nobody } } # the control
  resonance-aligned: { threshold: 6 Hz, alignment: { anchors: 192 } }
  encoders-replaced: { kind: resonance-aligned, threshold: 6 Hz, alignment: { anchors: 192, replaced: 2.5 h } }
