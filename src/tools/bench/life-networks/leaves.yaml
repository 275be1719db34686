title: Six sleeping leaves behind one relay
duration: 6 h
warmup: 2 h
nodes:
  count: 7
  placement:
    kind: points
    gateways: [[0 m, 0 m]]
    nodes: [[60 m, 0 m], [118 m, 0 m], [116 m, 10 m], [116 m, -10 m], [120 m, 5 m], [120 m, -5 m], [115 m, 15 m]]
channel: { environment: ideal }
radio:
  {
    kind: ieee802154,
    ccaThreshold: 5 dB,
    listening: { kind: lpl, interval: 250 ms, afterCorruptCopy: listen },
    leaves: { kind: sleepy-leaf, pollInterval: 10 min },
  }
battery: cr2032
sensor: { kind: vibration, every: 5 min }
protocols:
  mqtt-sn: { qos: -1, payload: binary }
