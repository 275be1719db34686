/**
 * `resonance node` with MQTT over TCP on loopback. A `Mesh` starts one process per node and controls it through stdin. A process has its
 * broker's address in `serves` once it listens, and its final counters in `ended`.
 */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { type Temporary, temporaryFolder } from "../../../cli/temporary.ts";
import { openDiscardSocket } from "../transport/link-support.ts";
import { Mesh } from "../transport/mesh.ts";

const SCENARIO = `title: A node and its broker
seed: pair
duration: 1 h
nodes: { count: 1, bootSpread: 0 s }
topology: { kind: line, link: { kind: ideal, latency: 1 ms } }
sensor: { kind: vibration, every: 50 ms }
protocols: { mqtt: }
`;
const discard = await openDiscardSocket();
afterAll(() => discard.close());
/** A node starts once it has a peer map. MQTT does not use these addresses, so they point to a socket that discards everything. */
const ABSENT_PEERS = { "node-1": discard.address, gateway: discard.address };

let temporary: Temporary;
let file: string;
const meshes: Mesh[] = [];
beforeAll(() => {
  temporary = temporaryFolder();
  file = temporary.write("pair.yaml", SCENARIO);
});
afterEach(async () => {
  for (const mesh of meshes.splice(0)) await mesh.clear();
});
afterAll(() => temporary.remove());

function startNode(name: string, ...args: readonly string[]): Mesh {
  const made = new Mesh(file, [name], args);
  meshes.push(made);
  return made;
}

/** An unused port on the loopback interface. */
async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, "close");
  return port;
}

describe("MQTT on real sockets", () => {
  it("delivers a node's messages to its gateway, which serves until it is interrupted", async () => {
    const serving = startNode("gateway", "--streams", "tcp://127.0.0.1:0");
    const gateway = serving.nodes[0];
    await serving.until("it serves", () => gateway.serves !== undefined);
    const node = startNode("node-1", "--streams", gateway.serves!).nodes[0];
    gateway.command({ peers: ABSENT_PEERS });
    node.command({ peers: ABSENT_PEERS });
    await serving.until("six states have arrived", () => gateway.deliveryCount > 5);
    node.command({ end: true });
    expect(await node.exited).toBe(0);
    gateway.signal("SIGINT");
    // 128 + SIGINT.
    expect(await gateway.exited).toBe(130);
    expect(gateway.stderr).toContain("Interrupted.");
    expect(gateway.ended!.delivered).toBeGreaterThan(5);
    expect(gateway.ended!.framesReceived).toBe(0);
  });

  it("needs no address on one machine, and a node warns once while the gateway is unreachable", async () => {
    const port = `protocols.mqtt.port=${await freePort()}`;
    const waiting = startNode("node-1", "--set", port);
    const node = waiting.nodes[0];
    node.command({ peers: ABSENT_PEERS });
    await waiting.until("it warns", () => node.stderr.includes("cannot reach a gateway at tcp://127.0.0.1:"));
    expect(node.stderr).toContain("--streams");
    const serving = startNode("gateway", "--set", port);
    serving.nodes[0].command({ peers: ABSENT_PEERS });
    await serving.until("a state has arrived", () => serving.nodes[0].deliveryCount > 0);
    expect(node.stderr.match(/cannot reach a gateway/g)).toHaveLength(1);
  });
});
