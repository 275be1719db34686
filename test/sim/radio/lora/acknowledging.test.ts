/** Acknowledgements and retransmissions of LoRa unicasts to the gateway, node 0. */
import { expect, it } from "vitest";
import { World } from "../../../../sim/world.ts";
import { loraWorld } from "../../../support/lora-worlds.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";

const TOKEN = 7;

/** Nodes send 20 bytes to the gateway simultaneously, with up to two retries. The log shows bytes on air: 30 for data, 5 for an ACK. */
function eventLog({ senders, hearAcks }: { senders: number; hearAcks: boolean }): readonly string[] {
  const log: string[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => {
      if (!host.isGateway) host.setTimer(0, 1000);
    },
    onTimer: () => host.send(0, new Uint8Array(20), TOKEN),
    onFrame: (frame, from) => log.push(`got ${frame.length} bytes from ${from}`),
    onSendOutcome: (token, outcome) => log.push(`${token} ${outcome}`),
  }));
  // The senders are hidden from each other.
  const snrDb = (from: number, to: number) => (to === 0 || (from === 0 && hearAcks) ? 20 : undefined);
  new World(loraWorld(1 + senders, snrDb, { retries: 2 }), protocol, [
    { frameOnAir: (node, _start, _airtime, bytes) => log.push(`${node} sends ${bytes}`) },
  ]).run();
  return log;
}

it("a unicast is acknowledged if retries are enabled", () => {
  expect(eventLog({ senders: 1, hearAcks: true })).toEqual([
    "1 sends 30",
    "got 20 bytes from 1",
    "0 sends 5",
    `${TOKEN} acknowledged`,
  ]);
});

it("colliding unicasts are retransmitted after different delays, and both are delivered", () => {
  const log = eventLog({ senders: 2, hearAcks: true });
  expect(log.slice(0, 2)).toEqual(["1 sends 30", "2 sends 30"]);
  expect(log.filter((line) => line === `${TOKEN} acknowledged`)).toHaveLength(2);
  expect(log.filter((line) => line.startsWith("got"))).toHaveLength(2);
});

it("a unicast whose ACKs are lost is delivered once and reported as lost", () => {
  const again = ["1 sends 30", "0 sends 5"];
  expect(eventLog({ senders: 1, hearAcks: false })).toEqual([
    "1 sends 30",
    "got 20 bytes from 1",
    "0 sends 5",
    ...again,
    ...again,
    `${TOKEN} lost`,
  ]);
});
