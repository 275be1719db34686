title: When a ternary accelerator pays (synthetic data)
description: >
  A coin-cell node encodes every status line of a machine, and sends a vector when the topic changes. From which model size and
  sampling rate does a ternary accelerator beat the nRF52840's own processor, in latency and in lifetime?
seed: accelerator
duration: 3 h
warmup: 1 h
nodes: { count: 1, gateways: 1, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 60 s } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: text, machine: { every: 10 s, matter: 10 min, fault: { every: 7 d, lasts: 4 h } } }
# Each text's vector is the number of its topic, as five signs. Every model thus sends the same messages, and only its cost differs.
encoder: { kind: table, file: ../data/machine-topics.csv, weights: ternary, operations: 1000000, size: 10417 B }
audience: { grace: 0 s }
protocols:
  resonance: { threshold: 0.2 }
sweep:
  nodes.accelerator:
    - cpu
    - slim-llama # switched off between samples, so it wakes for 1 ms and loads the weights each time
    - { kind: slim-llama, wakeUp: 0.1 ms } # the wake-up is not published
    - { kind: slim-llama, wakeUp: 5 ms }
    - { kind: slim-llama, clock: 25 MHz } # only its power is published; the speed is assumed to be an eighth
    - { kind: slim-llama, clock: 25 MHz, load: 10 MB/s } # slow flash
    - { kind: slim-llama, clock: 25 MHz, operationsPerSecond: 6140000000 } # at the efficiency of 200 MHz
    - { kind: slim-llama, clock: 25 MHz, wakeUp: 5 ms }
    - tcn-cutie # assumed to run these models at its rate for convolutions, and to wake and load as Slim-Llama does
    - { kind: tcn-cutie, wakeUp: 0.1 ms }
    - { kind: tcn-cutie, wakeUp: 5 ms }
    - { kind: tcn-cutie, operationsPerSecond: 56000000000 } # one of its 96 output channels in use
    - memristor # hypothetical
  sensor.machine.every: [100 ms, 1 s, 10 s, 1 min, 10 min]
  # Weights take two bits. The first line of each list scales all-MiniLM-L6-v2 down from its 10.6 million weights in matrices, with
  # 12 tokens, so that each weight is used 12 times. The second line has dense networks, which use each weight once.
  together:
    encoder.operations: [
      10000, 30000, 100000, 300000, 1000000, 3000000, 10000000, 30000000, 256131072,
      10000, 100000, 1000000, 8000000, 21233664]
    encoder.size: [
      104 B, 311 B, 1036 B, 3109 B, 10363 B, 31088 B, 103627 B, 310881 B, 2654208 B,
      1250 B, 12500 B, 125000 B, 1000000 B, 2654208 B]
  except:
    # TCN-CUTIE holds 8 layers of 96 × 96 × 3 × 3 weights (pulp-platform/CUTIE, conf/cutie_conf.sv), which take 165,888 B at two bits.
    - nodes.accelerator = tcn-cutie and encoder.size > 165888 B
    - "nodes.accelerator = { kind: tcn-cutie, wakeUp: 0.1 ms } and encoder.size > 165888 B"
    - "nodes.accelerator = { kind: tcn-cutie, wakeUp: 5 ms } and encoder.size > 165888 B"
    - "nodes.accelerator = { kind: tcn-cutie, operationsPerSecond: 56000000000 } and encoder.size > 165888 B"
    # The board's processor or a slow variant cannot keep up.
    - nodes.accelerator = cpu and sensor.machine.every < 1 s and encoder.operations > 3000000
    - nodes.accelerator = cpu and sensor.machine.every < 10 s and encoder.operations > 30000000
    - "nodes.accelerator = { kind: slim-llama, clock: 25 MHz, load: 10 MB/s } and sensor.machine.every < 1 s and encoder.size >= 1000000 B"
    - "nodes.accelerator = { kind: slim-llama, clock: 25 MHz, operationsPerSecond: 6140000000 } and sensor.machine.every < 1 s and encoder.operations > 30000000"
repeat: { seeds: 3 }
