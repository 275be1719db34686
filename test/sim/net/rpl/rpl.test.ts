/**
 * RPL against static routes (`routing: "known"`), over abstract links that are lossless by default.
 * Graphs are neighbour lists, and times are in minutes.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Routes } from "../../../../sim/net/routes.ts";
import { OF0 } from "../../../../sim/net/rpl/objective.ts";
import { ParentCandidates } from "../../../../sim/net/rpl/parent-candidates.ts";
import { RPL_DEFAULTS } from "../../../../sim/net/rpl/settings.ts";
import { World } from "../../../../sim/world.ts";
import { checkProperty } from "../../../support/properties.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../../support/worlds.ts";

const MINUTE_US = 60_000_000;
const LAST_MINUTE = 100;
/** Fills each report, which distinguishes it from control traffic. */
const REPORT_BYTE = 7;
/** Neighbours expire after 5 min, a DIS follows within 45 s and a DIO within 5 s; then comes the next report. */
const MAX_REPAIR_MIN = 7;

/** Each node sends its gateway a datagram every minute; logs the sender and minute of each arrival. */
function reports(received) {
  return toyProtocol((host) => ({
    start: () => host.setTimer(0, MINUTE_US),
    onTimer: () => {
      host.setTimer(0, MINUTE_US);
      if (!host.isGateway) host.sendDatagram(new Uint8Array(20).fill(REPORT_BYTE));
    },
    onDatagram: (_datagram, from) =>
      received.push({ from, minute: Math.round((host.clockUs() - EPOCH_US) / MINUTE_US) }),
  }));
}

/** A network of these links, whose first node is the gateway. */
function network(neighbours, changes = {}, recipe = {}) {
  const spec = worldOf({ ...PLAIN, nodes: neighbours.length, samples: 0, bitRate: 250_000, retries: 3, ...recipe });
  const medium = { ...spec.medium, graph: { order: neighbours.length, neighbours }, shared: true };
  return { ...spec, medium, durationUs: LAST_MINUTE * MINUTE_US + 1e6, routing: "rpl", ...changes };
}

const EPOCH_US = network([[]]).epochMs * 1000;

const down = ({ node, from, to }) => [
  { kind: "down", atUs: from * MINUTE_US, node, isForGood: false },
  { kind: "up", atUs: to * MINUTE_US, node, keepsMemory: false },
];

/** Node 3's parent is relay 1; relay 2 is equally good. */
const diamond = [
  [1, 2],
  [0, 3],
  [0, 3],
  [1, 2],
];

/** Runs a world; `minutesOf` gives the minutes in which the gateway received from a node. */
function run(spec, observers = []) {
  const received = [];
  const world = new World(spec, reports(received), observers);
  world.run();
  return { world, minutesOf: (node) => received.filter(({ from }) => from === node).map(({ minute }) => minute) };
}

const range = (from, to) => Array.from({ length: to - from }, (_, i) => from + i);

// The minutes in which the gateway received nothing from the node.
function missedMinutes(node, spec) {
  const minutes = run(spec).minutesOf(node);
  return range(1, LAST_MINUTE).filter((minute) => !minutes.includes(minute));
}

describe("when a relay goes down", () => {
  const faults = down({ node: 1, from: 30, to: 90 });

  it.each([[{}], [{ retries: 0, bitRate: Infinity }]])(
    "its leaf switches to another parent, over links with %o",
    (recipe) => {
      expect(missedMinutes(3, network(diamond, { routing: "known", faults }, recipe))).toEqual(range(30, 90));
      expect(missedMinutes(3, network(diamond, { faults }, recipe))).toEqual([30]);
    },
  );

  it("nodes without another path are disconnected until it returns", () => {
    const lost = missedMinutes(2, network([[1], [0, 2], [1]], { faults }));
    // One unbroken gap: the 60 minutes of the outage, and the time to rejoin.
    const rejoinMin = lost.length - 60;
    expect(lost).toEqual(range(30, 90 + rejoinMin));
    expect(rejoinMin).toBeLessThanOrEqual(MAX_REPAIR_MIN);
  });

  it("its leaf takes a longer path, and switches back once the link estimate has recovered", () => {
    const longer = [
      [1, 2],
      [0, 4],
      [0, 3],
      [2, 4],
      [1, 3],
    ];
    const parentAt = (minute) => {
      const world = new World(
        network(longer, { faults: down({ node: 1, from: 20, to: 40 }), durationUs: 200 * MINUTE_US }),
        reports([]),
      );
      world.runUntil(minute * MINUTE_US);
      return world.network.nextHopToGateway(4);
    };
    expect({ before: parentAt(19), during: parentAt(39), longAfter: parentAt(200) }).toEqual({
      before: 1,
      during: 3,
      longAfter: 1,
    });
  });
});

it("when a gateway goes down, its nodes join another", () => {
  const line = [[1], [0, 2], [1, 3], [2]];
  const spec = network(line, { faults: down({ node: 0, from: 30, to: 90 }) });
  const nodes = spec.nodes.map((node, i) => (i === 3 ? { ...node, isGateway: true, battery: undefined } : node));
  const lost = missedMinutes(1, { ...spec, nodes });
  expect(lost).toEqual(range(30, 30 + lost.length));
  expect(lost.length).toBeLessThanOrEqual(MAX_REPAIR_MIN);
  expect(missedMinutes(1, { ...spec, nodes, routing: "known" })).toEqual(range(30, 90));
});

it("without faults, RPL adds control traffic and leaves the data traffic unchanged", () => {
  const [known, rpl] = ["known", "rpl"].map((routing) => {
    const frames = { reports: 0, others: 0 };
    const isReport = (bytes) => bytes.subarray(-20).every((byte) => byte === REPORT_BYTE);
    const frameOnAir = (_node, _startUs, _airtimeUs, _onAirBytes, _to, bytes) =>
      frames[isReport(bytes) ? "reports" : "others"]++;
    const { minutesOf } = run(network(diamond, { routing }), [{ frameOnAir }]);
    return { frames, received: [1, 2, 3].map(minutesOf) };
  });
  // Each minute, nodes 1 and 2 report over one hop and node 3 over two.
  expect(known.frames).toEqual({ reports: 4 * LAST_MINUTE, others: 0 });
  expect(rpl).toEqual({ ...known, frames: { reports: 4 * LAST_MINUTE, others: expect.any(Number) } });
  expect(rpl.frames.others).toBeGreaterThan(4 * 10);
});

/** An outage without `lasts` is permanent, except at the gateway. */
const outage = fc.record({
  node: fc.nat(7),
  from: fc.integer({ min: 5, max: 55 }),
  lasts: fc.constantFrom(1, 3, 20, undefined),
});
/** Links in addition to a line through all nodes. */
const chords = fc.array(fc.tuple(fc.nat(7), fc.nat(7)), { maxLength: 8 });

describe("with random outages", () => {
  // OF0 needs three lost reports to leave a parent, and may then try another dead one.
  it.each([
    ["the defaults", {}, MAX_REPAIR_MIN],
    ["OF0 from a cold start", { objective: OF0, isColdStart: true }, MAX_REPAIR_MIN + 6],
    ["suppression", { isColdStart: true, trickle: { ...RPL_DEFAULTS.trickle, redundancy: 1 } }, MAX_REPAIR_MIN + 6],
  ])(
    "exactly the connected nodes deliver soon after the last fault, and routes never loop: %s",
    async (_, settings, repairMin) => {
      const rpl = { ...RPL_DEFAULTS, ...settings };
      await fc.assert(
        fc.property(
          fc.integer({ min: 3, max: 8 }),
          chords,
          fc.constantFrom(0, 0.2),
          fc.array(outage, { minLength: 1, maxLength: 5 }),
          (nodes, links, loss, outages) => {
            const { graph } = worldOf({ ...PLAIN, nodes, chords: links }).medium;
            const gone = new Set();
            const faults = outages.flatMap(({ node, from, lasts }) => {
              const failed = node % nodes;
              if (lasts !== undefined || failed === 0) return down({ node: failed, from, to: from + (lasts ?? 5) });
              gone.add(failed);
              return [{ kind: "down", atUs: from * MINUTE_US, node: failed, isForGood: true }];
            });
            faults.sort((a, b) => a.atUs - b.atUs);
            const received = [];
            const world = new World(network(graph.neighbours, { faults, rpl }, { loss }), reports(received));
            for (let minute = 1; minute <= LAST_MINUTE; minute++) {
              world.runUntil(minute * MINUTE_US + 1e6);
              for (let node = 0; node < nodes; node++) expect(hopsOf(world, node)).toBeLessThan(nodes);
            }
            const healed = Math.ceil(faults.at(-1).atUs / MINUTE_US);
            const soon = received.filter(({ minute }) => minute > healed + 1 && minute <= healed + 1 + repairMin);
            const senders = new Set(soon.map(({ from }) => from));
            expect([...senders].sort()).toEqual(connected(graph, gone));
          },
        ),
        { numRuns: 40 },
      );
    },
  );

  /** Advertised ranks that may be stale or arbitrary, as (node, neighbour, rank). */
  const advertisements = fc.array(fc.tuple(fc.nat(7), fc.nat(7), fc.integer({ min: 128, max: 1500 })), {
    maxLength: 40,
  });
  /** Nodes choose parents from these advertisements. `turnTo` throws if a choice closes a loop. */
  const parentChoice = (isDescendant) =>
    fc.property(chords, advertisements, (links, all) => {
      const { graph } = worldOf({ ...PLAIN, nodes: 8, chords: links }).medium;
      const routes = new Routes(graph, [0], () => 0);
      const candidates = graph.neighbours.map(() => new ParentCandidates());
      for (const [node, neighbour, rank] of all) {
        if (node === 0 || !graph.neighbours[node].includes(neighbour)) continue;
        candidates[node].updateRank(neighbour, rank, 128);
        const before = routes.nextHopToGateway(node);
        const parent = candidates[node].chooseParent(before, 0, (other) => isDescendant(routes, other, node));
        if (parent !== undefined && parent !== before) routes.turnTo(node, parent);
      }
    });

  it("stale ranks cause no loop, unless nodes may choose their descendants as parents", async () => {
    await fc.assert(parentChoice((routes, other, node) => routes.leadsThrough(other, node)));
    expect(String((await checkProperty(parentChoice(() => false))).errorInstance)).toContain("a loop");
  });
});

/** The hop count to the end of the route, capped at 100. */
function hopsOf(world, node) {
  let hops = 0;
  for (let at = node; at !== undefined && hops < 100; hops++) at = world.network.nextHopToGateway(at);
  return hops - 1;
}

/** The nodes that are connected to the gateway through live nodes. */
function connected({ neighbours }, gone) {
  const found = new Set([0]);
  for (const node of found) for (const other of neighbours[node]) if (!gone.has(other)) found.add(other);
  return [...found].filter((node) => node > 0).sort();
}
