title: Does MiniLM filter a real log better than plain rules?
description: >
  One sleepy node beside its gateway replays a log, and every protocol sends the text. definitions/meaning.ts names each log, its
  columns and halves, and the thresholds.
seed: message-log
nodes: { count: 1, board: nrf52840, bootSpread: 0 s, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154, queue: 352, listening: { kind: sleepy-leaf, pollInterval: 30 min } } # the queue holds the longest text
battery: cr2032
sensor: { kind: text, file: messages.csv }
encoder: { kind: minilm, form: float, backend: native }
audience: { who: sink, grace: 1 min }
reporting: { silence: off } # no heartbeat repeats a message
protocols:
  plain-exact: { kind: mqtt-sn, delta: 0, payload: compact }
  plain-masked: { kind: mqtt-sn, delta: 0, numbers: false, payload: compact }
  plain-hourly: { kind: mqtt-sn, delta: 0, within: 1 h, payload: compact }
  plain-masked-hourly: { kind: mqtt-sn, delta: 0, numbers: false, within: 1 h, payload: compact }
  letters: { kind: resonance, route: tree, payload: text, encoder: letter-grams }
  meaning-text: { kind: resonance, route: tree, payload: text }
repeat: { seeds: 1 }
