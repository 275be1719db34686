/**
 * Runs each node as a process on loopback sockets, with clocks stepped in virtual time, and compares the outcome with the simulation of the
 * same scenario. `facts` are each node's protocol counters: "aligned" counts alignments of its embedding space with another node's,
 * "in-step" phase locks, and "agreed" handshakes.
 */

import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { World } from "../../../../sim/world.ts";
import { planNode } from "../../../../src/addons/sockets/node/plan.ts";
import { openScenario } from "../../../../src/platform/node/scenario-file.ts";
import { splitFrameByLayer } from "../../../../src/run/recorders/layer-breakdown.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { type Temporary, temporaryFolder } from "../../../cli/temporary.ts";
import { writeTinyModel } from "../../../support/tiny-sentence-model.ts";
import { type Delivery, Mesh } from "./mesh.ts";

const DURATION_US = 4_000_000;
const SCENARIO = `title: Four nodes in a line with chords
seed: four
duration: 4 s
epoch: 2026-01-01T00:00:00Z
nodes: { count: 3, gateways: 1, bootSpread: 1 s }
topology: { kind: chords, probability: 0.3, link: { kind: ideal, latency: 5 ms } }
sensor: { kind: vibration, every: 250 ms }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: all
protocols:
  flood: { kind: resonance, threshold: 0.02, ttl: 2, heartbeat: 1 s }
`;

/** V-Frame sessions instead of events: handshakes, and encrypted states forwarded hop by hop. */
const PIPELINE = `title: A machine, another, and a gateway
seed: pipeline
duration: 3 s
epoch: 2026-01-01T00:00:00Z
nodes: { count: 2, gateways: 1, bootSpread: 1 s }
topology: { kind: line, gateway: first, link: { kind: ideal, latency: 5 ms } }
sensor: { kind: vibration, every: 500 ms }
audience: sink
protocols:
  sealed: { kind: latent-stream, seal: true, dimensions: 256, tokens: 2, frame: 640 B, parity: { data: 2, parity: 1 } }
`;

let temporary: Temporary;
let file: string;
let pipeline: string;
const meshes: Mesh[] = [];
beforeAll(() => {
  temporary = temporaryFolder();
  file = temporary.write("four.yaml", SCENARIO);
  pipeline = temporary.write("pipeline.yaml", PIPELINE);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  for (const mesh of meshes.splice(0)) await mesh.clear();
});
afterAll(() => temporary.remove());

/** The observable outcome of a mesh, simulated or real. */
interface Outcome {
  /** In a fixed order. */
  readonly deliveries: readonly Delivery[];
  /** Bytes of messages that each node sent, over all its links. */
  readonly bytesSent: { readonly [node: string]: number };
  readonly facts: { readonly [node: string]: { readonly [fact: string]: number } };
}

function sorted(deliveries: readonly Delivery[]): readonly Delivery[] {
  const key = ({ node, origin, timestampMs }: Delivery) => `${node}/${origin}/${timestampMs}`;
  return [...deliveries].sort((a, b) => (key(a) < key(b) ? -1 : 1));
}

function simulated(set: readonly string[] = [], scenario = file): Outcome {
  const opened = openScenario({ file: scenario, set, seed: undefined });
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  const { world, protocols } = build(opened.scenario, opened.text);
  const names = world.nodes.map(({ name }) => name);
  const deliveries: Delivery[] = [];
  const bytesSent = Object.fromEntries(names.map((name) => [name, 0]));
  const facts: { [node: string]: { [fact: string]: number } } = Object.fromEntries(names.map((name) => [name, {}]));
  new World(world, protocols[0].protocol, [
    {
      delivered: (node, origin, timestampMs, value, hops, atUs) =>
        // The processes report in JSON, which has no NaN.
        deliveries.push({
          node: names[node],
          origin,
          timestampMs,
          value: JSON.parse(JSON.stringify(value)),
          hops,
          atUs,
        }),
      frameOnAir: (node, _startUs, _airtimeUs, onAirBytes, _to, bytes) => {
        bytesSent[names[node]] += splitFrameByLayer(bytes, onAirBytes).application;
      },
      noted: (node, fact) => {
        facts[names[node]][fact] = (facts[names[node]][fact] ?? 0) + 1;
      },
    },
  ]).run();
  return { deliveries: sorted(deliveries), bytesSent, facts };
}

/** Runs the scenario with one process per node. */
async function runProcesses(transport: "udp" | "tcp", scenario = file, durationUs = DURATION_US): Promise<Outcome> {
  const names = Object.keys(simulated([], scenario).bytesSent);
  const mesh = new Mesh(scenario, names, ["--stepped", "--listen", `${transport}://127.0.0.1:0`]);
  meshes.push(mesh);
  await mesh.link();
  await mesh.run(durationUs);
  expect(await mesh.end()).toEqual(names.map(() => 0));
  const { nodes } = mesh;
  return {
    deliveries: sorted(nodes.flatMap(({ deliveries }) => deliveries)),
    bytesSent: Object.fromEntries(nodes.map(({ name, ended }) => [name, ended!.bytesSent])),
    facts: Object.fromEntries(nodes.map(({ name, ended }) => [name, ended!.facts])),
  };
}

describe("a mesh of real processes", () => {
  it.each(["udp", "tcp"] as const)("over %s matches its simulation with ideal links", async (transport) => {
    const real = await runProcesses(transport);
    const expected = simulated();
    expect(expected.deliveries.length).toBeGreaterThan(50);
    expect(Object.values(expected.bytesSent).every((bytes) => bytes > 0)).toBe(true);
    expect(Object.values(expected.facts).some(({ duplicate = 0 }) => duplicate > 0)).toBe(true);
    expect(real).toEqual(expected);
  });

  /** Writes a variant of SCENARIO with two nodes and 20 s, whose protocol sends binary V-Frames and has these further settings. */
  const vFrameScenarioWith = (parts: string) =>
    temporary.write(
      "stack.yaml",
      SCENARIO.replace("duration: 4 s", "duration: 20 s")
        .replace("count: 3", "count: 2")
        .replace("every: 250 ms", "every: 2 s")
        .replace("level-hdc,", "level-hdc, dimensions: 8,")
        .replace("audience: all", "audience: sink")
        .replace("heartbeat: 1 s", `heartbeat: 5 s, framing: v-frame, ${parts}`),
    );

  it("aligns with neighbours and gossips V-Frames as its simulation does", async () => {
    const scenario = vFrameScenarioWith("route: flood, alignment: { anchors: 16 }");
    const expected = simulated([], scenario);
    expect(expected.facts["node-2"]).toMatchObject({ aligned: 1 });
    expect(expected.deliveries.length).toBeGreaterThan(3);
    expect(await runProcesses("udp", scenario, 20_000_000)).toEqual(expected);
  });

  // Sockets do not time-stamp beacons, so the guard has to exceed the links' delay, and the simulation differs.
  it("aligns with the gateway and locks its phases", async () => {
    const scenario = vFrameScenarioWith(
      "vector: i8, alignment: { anchors: 16, with: gateway }, phase: { search: 2 s, guard: 30 ms }",
    );
    const { facts, deliveries } = await runProcesses("udp", scenario, 20_000_000);
    expect(facts["node-2"]).toMatchObject({ aligned: 1, "in-step": 1 });
    expect(deliveries.length).toBeGreaterThan(3);
  });

  it("establishes sessions, and encrypts and forwards states, with the simulation's byte counts", async () => {
    const real = await runProcesses("udp", pipeline, 3_000_000);
    const expected = simulated([], pipeline);
    expect(expected.facts["node-1"]).toMatchObject({ agreed: 1 });
    expect(expected.deliveries.map(({ hops }) => hops)).toEqual(expect.arrayContaining([1, 2]));
    expect(real).toEqual(expected);
    expect(simulated(["protocols.sealed.seal=false"], pipeline).bytesSent).not.toEqual(expected.bytesSent);
  });

  it("sends a sentence model's floats, in a space of their own, as its simulation does", async () => {
    vi.stubEnv("RESONANCE_CACHE", join(temporary.folder, "cache"));
    writeTinyModel(join(temporary.folder, "tiny"));
    const lines = ["pump hot", "pump hot", "the valve", "pump hot"].map((text, at) => `${1_767_225_600 + at},${text}`);
    temporary.write("log.csv", ["timestamp,text", ...lines].join("\n"));
    const scenario = temporary.write(
      "texts.yaml",
      `title: Texts
duration: 4 s
nodes: { count: 1, bootSpread: 0 s }
topology: { kind: line, link: { kind: ideal, latency: 5 ms } }
sensor: { kind: text, file: log.csv }
encoder: { kind: sentence, folder: tiny }
protocols: { resonance: { threshold: 0, vector: float32 } }
`,
    );
    const real = await runProcesses("udp", scenario);
    expect(real.deliveries).toMatchObject(["pump hot", "the valve", "pump hot"].map((text) => ({ text })));
    expect(real.bytesSent).toEqual(simulated([], scenario).bytesSent);
    const spaceOf = (...set: string[]) =>
      planNode({ file: scenario, set, seed: undefined }, "node-1", undefined).plan.space;
    expect(spaceOf()).toBe(spaceOf("encoder.form=float"));
    expect(spaceOf()).not.toBe(spaceOf("protocols.resonance.vector=trit5"));
  });

  it("would differ from a simulation with other settings", () => {
    const { deliveries, bytesSent } = simulated();
    for (const set of ["protocols.flood.ttl=1", "protocols.flood.threshold=0.1", "topology.link.latency=6 ms"]) {
      const other = simulated([set]);
      expect({ deliveries: other.deliveries, bytesSent: other.bytesSent }).not.toEqual({ deliveries, bytesSent });
    }
  });
});
