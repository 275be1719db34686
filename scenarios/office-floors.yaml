title: Does one gateway cover a three-storey office?
description: >
  Sleeping sensors on three floors report straight to a gateway on the ground floor. What changes if room 209 on the top floor gets a
  second gateway instead of its sensor?
# To list the badly covered sensors: run this file with --set nodes.gateways=1 --out out/office, then report out/office --by node
seed: office
duration: 130 min
warmup: 10 min
nodes: { gateways: 2, placement: { kind: file, path: data/office.csv } } # the file has each node's floor, and marks two gateways
radio: { kind: ieee802154, txPower: 8 dBm, listening: { kind: sleepy-leaf, pollInterval: 10 min } }
channel: { environment: office } # each floor costs 15 dB, unless pathLoss.floorLoss says otherwise
outOfRange: simulate
battery: cr2032
traffic: { kind: periodic, every: 2 min, size: 20 B }
protocols: [send-all]
verdict: { by: lifetime, require: [pdr >= 98 %] }
sweep: { nodes.gateways: [1, 2] }
repeat: { seeds: 10 }
