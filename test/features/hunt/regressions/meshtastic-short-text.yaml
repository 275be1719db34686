title: A corrupted direct message is too short for its send time
duration: 1 h
nodes: { count: 3, board: rak4631, placement: { kind: grid, spacing: 600 m } }
radio: { kind: lora, preset: MediumFast }
channel: { environment: open-field }
sensor: { kind: episodes, every: 1 min, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 2 min }
protocols:
  {
    meshtastic:
      {
        report: { interval: 2 min },
        publicChannel: false,
        messages: { to: node-1, every: 5 min },
        repeatReadings: true,
      },
  }
seed: s582581065
check: { recovery: 30 min }
faults:
  - { kind: corrupted, who: [node-1], at: 20.8 min, for: 215 s, share: 10 % }
  - { kind: corrupted, who: [node-1, gateway], at: 1421 s, for: 304 s, share: 70 % }
