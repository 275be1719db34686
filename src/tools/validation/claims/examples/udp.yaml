gateway: udp://127.0.0.1:4710
node-1: udp://127.0.0.1:4711
