title: The whole published system on a factory floor
description: >
  Thirty machines write a line every five minutes. Resonance encodes it with ternary MiniLM on an accelerator, filters it, maps it
  into the gateway's space, and gossips it in a V-Frame over phase-locked, lossy radios. It sends 384 trits, since the
  published floats exceed a standard packet. Every protocol spends most on idle listening. The whole system also pays for
  receiving its neighbours' floods, and for the accelerator, whose peak current lowers the cell's yield as well.
  The lines are model-written, and the table's energies are sums over all nodes.
  The settings come from other seeds. Each threshold is the highest that missed no alarm, and the forwarding rule is the cheapest
  that delivered 99 %. docs/findings/whole-system.md has the cost of each part.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: whole
duration: 3 h
nodes: { count: 30, gateways: 1, board: nrf52840, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: factory, loss: { kind: gilbert-elliott, rate: 5 %, burst: 200 ms } }
battery: cr2032
sensor: { kind: text, machine: { every: 5 min, matter: 1 h, fault: { every: 4 h, lasts: 20 min } } }
audience: { who: sink, grace: 0 s }
show: [energyByStateJ.idleListening, energyByStateJ.receive, acceleratorJ] # the largest uses of energy
protocols:
  mqtt: { title: MQTT (plain), payload: json }
  mqtt-masked: { kind: mqtt-deadband, title: MQTT (masked), delta: 0, numbers: false, payload: json }
  letters:
    kind: resonance
    title: Resonance (letters)
    encoder: { kind: letter-grams, codes: false }
    threshold: 0.4
    route: tree
    payload: text
  whole:
    kind: resonance
    title: Resonance (whole)
    encoder: { kind: minilm, weights: ternary } # the first run downloads 91 MB
    accelerator: slim-llama
    threshold: 0.2 # for the published floats, add vector: float32; validate then names the MTU and the queue
    route: flood
    ttl: 2
    forward: { kind: counter, threshold: 2 }
    framing: v-frame
    alignment: { encoders: 3 }
    phase: { coupling: mean }
