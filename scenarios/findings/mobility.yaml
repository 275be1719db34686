title: Moving nodes, best against best
description: >
  Twenty-five nodes report to a gateway, and a share of them moves (set nodes.mobility.share).
  MQTT pays for RPL to repair its routes, while gossip needs none, but floods every message.
  Which lasts longer within the same limits, with both sides tuned?
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: mobility
duration: 800 min # route repairs are rare and costly, so a short run understates MQTT's lifetime
warmup: 80 min # for tuning; the findings confirm after 24 h, once RPL's timers have slowed down
nodes:
  count: 25
  placement: { kind: random, width: 110 m, height: 110 m }
  mobility: { kind: gauss-markov, speed: 1 m/s, share: 0 % } # random waypoint would gather nodes around the gateway
radio: { kind: ieee802154, listening: { kind: lpl }, txPower: 8 dBm } # both sides gain from long links
channel: { environment: office }
outOfRange: simulate
battery: cr2032
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
# All filters are about 10 Hz wide, which suppresses the noise. Wider ones save nothing more, and miss alarms.
protocols:
  mqtt:
    kind: mqtt-deadband
    topic: "{node}"
    delta: 10 Hz
    payload: binary
    radio: { retries: 15, listening: { guard: 4 ms } }
    routing: rpl
    rpl: { objective: of0, doublings: 12, redundancy: 1, probeInterval: off }
  mqtt-sn:
    qos: -1
    delta: 10 Hz
    payload: binary
    radio: { retries: 15, listening: { guard: 4 ms } }
    routing: rpl
    rpl: { objective: of0, doublings: 12, redundancy: 1, probeInterval: off }
  mqtt-sn-free: # only where no node moves
    kind: mqtt-sn
    qos: -1
    delta: 10 Hz
    payload: binary
    radio: { retries: 15, listening: { guard: 4 ms }, leaves: { kind: sleepy-leaf, pollInterval: 10 min } }
    routing: known
  resonance:
    threshold: 0.17
    vector: binary
    ttl: 2
    route: flood
    forward: { kind: counter, threshold: 2 }
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
    radio: { listening: { phase: steered } }
  flood:
    kind: deadband
    delta: 10 Hz
    ttl: 2
    route: flood
    forward: { kind: counter, threshold: 2 }
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
    radio: { listening: { phase: steered } }
# Each column is one candidate. Outside this grid, about 104 settings of MQTT and MQTT-SN and 77 of the two floods were screened on a few seeds.
sweep:
  together:
    - protocols.mqtt.radio.listening.interval: [1000 ms, 1500 ms]
      protocols.mqtt.rpl.minInterval: [8 s, 60 s]
    - protocols.mqtt-sn.radio.listening.interval: [1000 ms, 1500 ms, 1500 ms, 2000 ms, 3000 ms]
      protocols.mqtt-sn.rpl.minInterval: [8 s, 8 s, 60 s, 60 s, 60 s]
    - protocols.mqtt-sn-free.radio.listening.interval: [1500 ms, 2000 ms, 3000 ms]
      protocols.mqtt-sn-free.radio.txPower: [0 dBm, 8 dBm, 8 dBm]
    - protocols.resonance.radio.listening.interval: [650 ms, 1000 ms, 1250 ms, 1500 ms, 2000 ms]
      protocols.resonance.radio.txPower: [8 dBm, 4 dBm, 8 dBm, 8 dBm, 8 dBm]
      protocols.resonance.forward.backoff: [15 s, 20 s, 30 s, 40 s, 60 s]
    - protocols.flood.radio.listening.interval: [1250 ms, 1500 ms]
      protocols.flood.forward.backoff: [30 s, 40 s]
repeat: { seeds: 6 }
