title: Parents chosen by their charge
duration: 40 min
warmup: 10 min
topology: { kind: file, path: links.txt }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms, afterCorruptCopy: listen } }
battery: { capacity: 20 mAh }
traffic: { kind: periodic, every: 20 s, jitter: 10 s, size: 40 B }
protocols:
  aware: { from: ./energy-aware.ts }
