/**
 * `resonance node` runs one node of a scenario on real sockets. A `Mesh` starts such processes and controls them through stdin. An address
 * with "published+" belongs to one of the protocol's reference programs. A process has its address in `at` once it listens, and its final
 * counters in `ended`. A plan is a node's set-up: its role, neighbours and protocol.
 */
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { createNodeOutput } from "../../../../src/addons/sockets/node/output.ts";
import {
  parsePeers,
  readPeersFile,
  requireEndpoint,
  resolveNeighbours,
} from "../../../../src/addons/sockets/node/peers.ts";
import { planNode } from "../../../../src/addons/sockets/node/plan.ts";
import { parseNodeCommand } from "../../../../src/addons/sockets/node/session.ts";
import { inputErrorLines } from "../../../../src/run/input-error.ts";
import { type Temporary, temporaryFolder } from "../../../cli/temporary.ts";
import { openDiscardSocket } from "../transport/link-support.ts";
import { Mesh } from "../transport/mesh.ts";

const SCENARIO = `title: A node and its gateway
seed: pair
duration: 1 h
nodes: { count: 1, bootSpread: 0 s }
topology: { kind: line, link: { kind: ideal, latency: 1 ms } }
sensor: { kind: vibration, every: 50 ms }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols:
  mqtt:
  resonance: { threshold: 0.01 }
`;
/** Duration of a run that a test waits for, ms. */
const DURATION_MS = 500;
const discard = await openDiscardSocket();
afterAll(() => discard.close());
/** Peers that never answer. */
const ABSENT_PEERS = { "node-1": discard.address, gateway: discard.address };
const RADIO = `title: Radio
seed: radio
duration: 1 s
nodes: { count: 2, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { listening: lpl }
sensor: { kind: vibration }
protocols: { send-all: }
`;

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

function startNodes(names: readonly string[], ...args: readonly string[]): Mesh {
  const made = new Mesh(file, names, args);
  meshes.push(made);
  return made;
}

function planOf(name: string, protocol?: string, scenario = file) {
  return planNode({ file: scenario, set: [], seed: undefined }, name, protocol);
}

/** The message of the input error that `act` throws; "" if it throws none. */
function errorText(act: () => unknown): string {
  try {
    act();
    return "";
  } catch (error) {
    const lines = inputErrorLines(error);
    if (lines !== undefined) return lines.join(" ");
    throw error;
  }
}

describe("resonance node", () => {
  it("runs for the scenario's duration in wall-clock time, starting when it receives its peers", async () => {
    const short = startNodes(["node-1"], "--set", `duration=${DURATION_MS} ms`);
    const node = short.nodes[0];
    await short.until("it listens", () => node.at !== undefined);
    await new Promise((resolve) => setTimeout(resolve, 1.2 * DURATION_MS));
    const startMs = performance.now();
    node.command({ peers: ABSENT_PEERS });
    expect(await node.exited).toBe(0);
    // Machine load can only lengthen the run.
    expect(performance.now() - startMs).toBeGreaterThanOrEqual(DURATION_MS);
  });

  it("runs until the end command, and the gateway receives every frame sent", async () => {
    const [receiving, sending] = ["gateway", "node-1"].map((name) => startNodes([name], "--protocol", "resonance"));
    const [gateway, node] = [...receiving.nodes, ...sending.nodes];
    await receiving.until("it listens", () => gateway.at !== undefined);
    await sending.until("it listens", () => node.at !== undefined);
    // Configure the gateway first: it rejects frames from unknown peers.
    const peers = { gateway: gateway.at, "node-1": node.at };
    gateway.command({ peers });
    await receiving.until("it is linked", () => gateway.isReady);
    node.command({ peers });
    await receiving.until("something has arrived", () => gateway.deliveryCount > 0);
    node.command({ end: true });
    expect(await node.exited).toBe(0);
    await receiving.until("all has arrived", () => gateway.deliveryCount === node.ended!.framesSent);
    gateway.command({ end: true });
    expect(await gateway.exited).toBe(0);
    expect(gateway.ended!.bytesReceived).toBe(node.ended!.bytesSent);
  });

  it("exits with code 2 and a message if its port is in use or a command is invalid", async () => {
    const first = startNodes(["node-1"]);
    await first.until("it listens", () => first.nodes[0].at !== undefined);
    const second = startNodes(["gateway"], "--listen", first.nodes[0].at!);
    expect(await second.nodes[0].exited).toBe(2);
    expect(second.nodes[0].stderr).toMatch(new RegExp(`^.*${first.nodes[0].at}: .*in use.*\n$`));
    first.nodes[0].command({ stepTo: "soon" });
    expect(await first.nodes[0].exited).toBe(2);
    expect(first.nodes[0].stderr).toMatch(/soon.* command/);
  });
});

describe("a node's plan", () => {
  it("has the node's role, neighbours and next hop from the scenario", () => {
    const { plan } = planOf("node-1");
    expect(plan).toMatchObject({ name: "node-1", isGateway: false });
    expect(plan.neighbours).toEqual([{ name: "gateway", address: plan.nextHopToGateway }]);
    expect(planOf("gateway").plan).toMatchObject({ isGateway: true, nextHopToGateway: undefined, space: plan.space });
    expect(planOf("node-1", "mqtt").plan.space).not.toBe(plan.space);
  });

  it("uses the simulation's RNG stream only on request, so that a restarted process draws new salts", () => {
    const drawn = (randomness: "simulated" | "fresh") => {
      const { random } = planNode({ file, set: [], seed: undefined }, "node-1", undefined, randomness).plan;
      return Array.from({ length: 6 }, random);
    };
    expect(drawn("simulated")).toEqual(drawn("simulated"));
    expect(drawn("fresh")).not.toEqual(drawn("fresh"));
    for (const draw of drawn("fresh")) expect(draw >= 0 && draw < 1).toBe(true);
  });

  it.each([
    ["an unknown node", () => planOf("node-9"), /node-9.* node-1/],
    ["an unknown protocol", () => planOf("node-1", "tcp"), /tcp.* mqtt, resonance/],
    ...["coap", "mqtt-sn"].map((kind) => [
      `${kind}, which needs routing`,
      () => planOf("node-1", kind, temporary.write("routed.yaml", `${SCENARIO}  ${kind}:\n`)),
      new RegExp(`${kind} .*hops`),
    ]),
    [
      "lorawan, which needs a network server",
      () => planOf("node-1", "lorawan", temporary.write("server.yaml", `${SCENARIO}  lorawan:\n`)),
      /lorawan .*network server/,
    ],
    [
      "a scenario with a radio",
      () => planOf("node-1", undefined, temporary.write("radio.yaml", RADIO)),
      /topology .*radio/,
    ],
  ])("is rejected for %s", (_, act, pattern) => {
    expect(errorText(act)).toMatch(pattern);
  });

  it("is rejected for a missing scenario file", () => {
    expect(errorText(() => planOf("node-1", undefined, "nowhere.yaml"))).toContain("a scenario file");
  });
});

describe("the peer map", () => {
  const names = ["node-1", "gateway"];
  const udp = requireEndpoint("udp://127.0.0.1:1");

  it("is read from YAML", () => {
    const path = temporary.write("peers.yaml", "node-1: udp://127.0.0.1:4001\ngateway: 'udp://[::1]:4002'\n");
    const peers = readPeersFile(path, names);
    expect(resolveNeighbours(peers, planOf("node-1"), udp)).toMatchObject([
      { name: "gateway", endpoint: { transport: "udp", ip: "::1", port: 4002 } },
    ]);
  });

  it.each([
    ["a missing file", () => readPeersFile("nowhere.yaml", names), /nowhere\.yaml .*no such file/],
    ["invalid YAML", () => readPeersFile(temporary.write("bad.yaml", "{"), names), /bad\.yaml/],
    ["an unknown node", () => parsePeers({ "node-9": "udp://127.0.0.1:1" }, "peers", names), /names node-9/],
    ["a UDP address for streams", () => requireEndpoint("udp://127.0.0.1:1", "tcp"), /such as tcp:\/\//],
    ["a list instead of a map", () => parsePeers(["udp://127.0.0.1:1"], "peers", names), /peers .*map/],
    ["an invalid address", () => parsePeers({ gateway: 4711 }, "peers", names), /"4711" .*address/],
    ["a missing neighbour", () => resolveNeighbours(new Map(), planOf("node-1"), udp), /neighbours.* gateway/],
    [
      "mixed transports",
      () => resolveNeighbours(parsePeers({ gateway: "tcp://127.0.0.1:1" }, "peers", names), planOf("node-1"), udp),
      /same transport/,
    ],
    ...["udp", "tcp"].map((transport) => [
      `MQTT with a reference program over ${transport}`,
      () => {
        const peers = parsePeers({ gateway: `published+${transport}://127.0.0.1:1` }, "peers", names);
        return resolveNeighbours(peers, planOf("node-1", "mqtt"), requireEndpoint(`${transport}://127.0.0.1:2`));
      },
      /gateway .*vectors/,
    ]),
    [
      "a local address with published+",
      () => resolveNeighbours(new Map(), planOf("node-1"), requireEndpoint("published+udp://127.0.0.1:1")),
      /remove published\+/,
    ],
    [
      "port 0",
      () => resolveNeighbours(parsePeers({ gateway: "udp://127.0.0.1:0" }, "peers", names), planOf("node-1"), udp),
      /port 0/,
    ],
  ])("is rejected for %s", (_, act, pattern) => {
    expect(errorText(act)).toMatch(pattern);
  });
});

describe("commands on stdin", () => {
  it("are parsed", () => {
    expect(parseNodeCommand('{"peers":{"a":"b"}}')).toEqual({ kind: "peers", peers: { a: "b" } });
    expect(parseNodeCommand('{"stepTo":5,"framesBefore":0}')).toEqual({ kind: "step", toUs: 5, framesBefore: 0 });
    expect(parseNodeCommand('{"end":true}')).toEqual({ kind: "end" });
  });

  it.each(["", "{", "null", "[]", '"end"', '{"stepTo":5}', '{"stepTo":-1,"framesBefore":0}', `"${"x".repeat(500)}`])(
    "are rejected with a short message if invalid: %j",
    (line) => {
      const message = errorText(() => parseNodeCommand(line));
      expect(message).toContain("command");
      expect(message.length).toBeLessThan(200);
    },
  );
});

describe("a node's output", () => {
  /** A stream that records its lines. */
  function sink({ bufferedBytes = 0 } = {}) {
    const lines: string[] = [];
    return { lines, writableLength: bufferedBytes, write: (line: string | Uint8Array) => lines.push(String(line)) > 0 };
  }
  const output = ({ isJson, stdout, stderr = sink() }) =>
    createNodeOutput({ isJson, stdout, stderr, name: "node-1", unit: "Hz", symbols: {} });
  const counts = {
    ...{ published: 1, delivered: 2, framesSent: 3, bytesSent: 4, framesReceived: 5, bytesReceived: 6 },
    facts: new Map([["duplicate", 7] as const]),
    refused: new Map([["stranger", 8] as const]),
  };

  it("is readable text by default", () => {
    const [stdout, stderr] = [sink(), sink()];
    const report = output({ isJson: false, stdout, stderr });
    report.published(4, 0);
    // Arguments: origin, timestamp in ms, value, hops and an optional label.
    report.delivered("node-2", 1000, 50.25, 1);
    report.delivered("node-2", 1e300, Number.NaN, 0);
    report.delivered("a55\u001b[2Jff65f", 0, Number.NaN, 1, "A cat\nis walking");
    report.told("node-2", "sends a critique: {}");
    report.told("node-2", "x".repeat(10_000));
    report.ended(counts);
    expect(stdout.lines).toEqual([
      "1970-01-01T00:00:00.000Z node-1 publishes sample 5\n",
      "1970-01-01T00:00:01.000Z node-2: 50.25 Hz, 1 hop\n",
      "1e+300 ms node-2: something\n",
      "1970-01-01T00:00:00.000Z a55 [2Jff65f: “A cat is walking”, 1 hop\n",
      "node-2 sends a critique: {}.\n",
      // A line is cut after 400 characters.
      `node-2 ${"x".repeat(393)}…\n`,
    ]);
    expect(stderr.lines.join("")).toBe(
      "node-1: messages originated 1, states received 2, frames out 3 (4 B), frames in 5 (6 B), duplicate 7, stranger 8.\n",
    );
  });

  it("is JSON lines with --json", () => {
    const stdout = sink();
    const report = output({ isJson: true, stdout });
    report.delivered("node-2", 1000, Number.NaN, 1);
    report.told("node-2", "sends a critique: {}");
    report.ended(counts);
    expect(stdout.lines.map((line) => JSON.parse(line))).toEqual([
      { event: "delivered", origin: "node-2", timestampMs: 1000, value: null, hops: 1 },
      { event: "told", about: "node-2", words: "sends a critique: {}" },
      {
        event: "ended",
        published: 1,
        delivered: 2,
        framesSent: 3,
        bytesSent: 4,
        framesReceived: 5,
        bytesReceived: 6,
        facts: { duplicate: 7 },
        refused: { stranger: 8 },
        leftOut: 0,
      },
    ]);
  });

  it("drops and counts lines while the reader is stalled", () => {
    const stdout = sink({ bufferedBytes: 1e9 });
    const report = output({ isJson: true, stdout });
    report.published(1, 1);
    stdout.writableLength = 0;
    report.ended(counts);
    expect(stdout.lines.map((line) => JSON.parse(line))).toMatchObject([{ event: "ended", leftOut: 1 }]);
  });
});

it.each([
  ["latent-stream", "precision: i8", "precision: f16"],
  ["latent-stream", "transport: tcp, seal: true", "transport: udp, seal: false"],
  ["resonance, threshold: 0.35", "framing: v-frame", "framing: protobuf"],
])("a %s with %s gets the settings for a published receiver", (kind, settings, needed) => {
  const planWith = (more: string) =>
    planNode({ file, set: [`protocols={ p: { kind: ${kind}, ${more} } }`], seed: undefined }, "node-1", "p");
  const planned = planWith(settings);
  const peers = parsePeers({ gateway: "published+udp://127.0.0.1:1" }, "peers", planned.names);
  const local = requireEndpoint("udp://127.0.0.1:2");
  expect(() => resolveNeighbours(peers, planned, local)).toThrow(needed);
  expect(resolveNeighbours(peers, planWith(needed), local)).toHaveLength(1);
});
