title: A state reaches the gateway directly and, after a change of route, again
duration: 8 min
nodes: { count: 3 }
topology: { kind: complete, link: { kind: lossy, loss: { kind: bernoulli, rate: 2 % } } }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
protocols: { latent-stream: { dimensions: 16, tokens: 1 } }
routing: rpl
seed: s0
faults:
  - { kind: partition, who: [node-1], from: [gateway], way: in, at: 2 min, share: 100 % }
