title: "MQTT against Resonance: coin-cell sensors in a plant, with equal filters"
description: >
  Twenty-four vibration sensors stand in two rows of twelve, and report to a gateway in the middle. The far ones cannot reach it, so
  other sensors relay for them, on coin cells too. Each node has an accelerometer and a ternary accelerator. The full Resonance stack has
  all five parts: semantic filter, gossip, V-Frames, Procrustes alignment and phase locking. All filters withhold the same change.
  Each row's settings were chosen on other seeds, for an overall error of at most 3 Hz, a PDR of at least 95 %, at most 1 % of missed
  alarms and a p90 latency of at most 3 s.
seed: start
duration: 430 min # after the warm-up, six hours, in which each locked node sends one long beacon for discovery
nodes:
  count: 24
  draws: [adxl362]
  accelerator: { kind: slim-llama, clock: 25 MHz }
  placement: { kind: grid, spacing: 70 m, columns: 12 }
radio: { kind: ieee802154, txPower: 8 dBm }
routing: known # precomputed routes cost nothing; with rpl, tune again
channel: { environment: factory, pathLoss: { shadowing: 0 dB } } # without random obstacles, every seed needs the same relays
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 2 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] } # narrower than the rarest readings, so that the full stack can align finer steps
audience: { tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
compare: { deadband: 7 Hz } # five rows with equal filters
# `tune` chose the settings below. This command repeats its search, and writes them to out/search/tuned.yaml:
#   npx resonance sweep scenarios/start.yaml --out out/search --seed start-tuning --set protocols=null --set tune.seeds=12 \
#     --set "verdict={ by: lifetime, require: [overall error <= 3 Hz, pdr >= 95 %, missed alarms <= 1 %, p90 latency <= 3 s] }"
protocols:
  mqtt:
    topic: "{node}"
    keepAlive: 1 h
    responseTimeout: 5 min
    reconnectMax: 20 min
    radio:
      retries: 15
      listening:
        kind: tsch
        receiveWindow: 1 ms
        beaconInterval: 1 min
        keepAlive: 2 min
        schedule: { beaconSlotframe: 6397, unicastSlotframe: 181, broadcastSlotframe: 2459, rootRule: true, rootSlotframe: 17 }
  mqtt-deadband:
    filter: { crossings: sent } # a reading that starts or ends an alarm passes the filter
    topic: "{node}"
    keepAlive: 1 h
    responseTimeout: 5 min
    reconnectMax: 20 min
    radio:
      retries: 15
      listening:
        kind: tsch
        receiveWindow: 1 ms
        beaconInterval: 1 min
        keepAlive: 2 min
        schedule: { beaconSlotframe: 6397, unicastSlotframe: 181, broadcastSlotframe: 2459, rootRule: true, rootSlotframe: 97 }
  mqtt-sn:
    filter: { crossings: sent }
    radio: &shared # the search chose the same radio for two rows
      retries: 15
      listening:
        kind: tsch
        receiveWindow: 1 ms
        beaconInterval: 1 min
        keepAlive: 2 min
        schedule: { beaconSlotframe: 6397, unicastSlotframe: 223, broadcastSlotframe: 2459, rootRule: true, rootSlotframe: 17 }
  resonance: { filter: { crossings: sent }, radio: *shared, encoder: { dimensions: 96 } }
  resonance-full:
    filter: { crossings: sent }
    encoder: { dimensions: 96 }
    ttl: 7
    repeatAlarms: 10 s
    forward: { kind: counter, threshold: 3, backoff: 90 ms, gatewayEcho: true }
    phase: { beacon: 15 min, guard: 2 ms }
    radio: { ccaThreshold: 8 dB, listening: { interval: 710 ms } }
show: [lifetime, missed alarms, p90 latency] # the rows were tuned for these; their alarm delay is mostly the wait for a sample
repeat: { seeds: 3 }
