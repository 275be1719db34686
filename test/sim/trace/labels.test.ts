// Labels of frames and timers in a trace. A trace is a run's event log: each row has a `name` (such as "frame on air"), a `node`, the
// other node that it is `about`, the index of the row that is its `cause`, and a `label` with a `text` (such as "MQTT PUBLISH 3").
import { describe, expect, it } from "vitest";
import { defineProtocol } from "../../../sim/protocol/custom/define-protocol.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import { builtInCatalogues } from "../../../src/scenario/built-in-catalogues.ts";
import { hasKind, ifKind } from "../../support/kinds.ts";
import { runShipped, runText } from "../../support/scenarios.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const BASE = `
title: Names
seed: names
duration: 3 min
nodes: { count: 3, board: nrf52840 }
battery: { kind: linear, capacity: 2000 mAh }
sensor: { kind: vibration, every: 20 s }
encoder: { kind: level-hdc, dimensions: 64, range: [20 Hz, 80 Hz] }
audience: sink
`;
const lossyLine = ({ lossPercent, retries = 0 }) =>
  `${BASE}topology: { kind: line, gateway: first, link: { kind: lossy, retries: ${retries}, loss: ${lossPercent} % } }\n`;
const WPAN = `${BASE.replace("nrf52840", "nrf52840, placement: { kind: grid, spacing: 10 m }")}radio: { kind: ieee802154 }\n`;

function rowsOf(trace) {
  return Array.from({ length: trace.length }, (_, index) => {
    const row = trace.row(index);
    return { ...row, ...trace.kinds[row.kind], label: trace.labelOf(index), text: trace.labelOf(index)?.text };
  });
}

/** The rows of each protocol, and the result. */
function traced(run) {
  const rowsByProtocol = [];
  const begin = (spec) => ({ ...spec, trace: new Trace(8000) });
  const end = (_, world) => rowsByProtocol.push(rowsOf(world.spec.trace));
  const result = run({ instruments: { begin, end } });
  return { rowsByProtocol, rows: rowsByProtocol[0], result };
}

const tracedText = (text, set = []) => traced((options) => runText(text, set, options));
const named = (rows, name) => rows.filter((row) => row.name === name);
/** Frames and timers that have no label, or only a generic one. */
const unnamed = (rows) =>
  rows.filter(
    ({ group, name, text }) =>
      (group === "frame" || name.endsWith("timer")) &&
      /^(data|TCP data|TCP segment|injected)|undefined/.test(`${text}`),
  );

const text = (scenario) => (options) => runText(scenario, [], options);
const shipped =
  (name, ...set) =>
  (options) =>
    runShipped(name, set, options);
const LORA = `${BASE.replace("nrf52840", "rak4631, placement: { kind: grid, spacing: 100 m }").replace("20 s", "60 s")}radio: { kind: lora }\n`;
/** Runs that together use every built-in protocol. `ifKind` leaves out those of add-ons that are not installed. */
const RUNS = [
  text(`${lossyLine({ lossPercent: 10, retries: 1 })}protocols:
  mqtt: { qos: 1 }
  mqtt-deadband: { delta: 1 Hz }
  mqtt-sn: { qos: 0 }
  coap:
  send-all:
  deadband: { delta: 1 Hz }
  prediction: { delta: 1 Hz }
  resonance: { route: flood, forward: { kind: plumtree }, framing: v-frame }
  resonance-aligned:
  resonance-full:
`),
  ...ifKind(
    "latent-stream",
    text(
      `${lossyLine({ lossPercent: 10, retries: 1 })}protocols: { latent-stream: { transport: quic, dimensions: 64 } }`,
    ),
  ),
  text(`${WPAN}security: tls\nprotocols: { mqtt: , coap: , por: , resonance-por: }`.replace("3 min", "1 min")),
  text(`${LORA}protocols: { lorawan: ${hasKind("meshtastic") ? ", meshtastic: , meshcore: " : ""}}`),
  text(`${WPAN.replace("ieee802154", "ble")}protocols: { bluetooth-mesh: }`),
  shipped("bearing-faults", "duration=90 s", "nodes.count=1"),
  ...ifKind("asking", shipped("studies/router", "duration=30 s")),
  ...ifKind(
    "inference",
    text(`title: Cluster
seed: names
duration: 20 s
nodes: { count: 2, prefix: pi, board: raspberry-pi-5, mains: [pi-1, pi-2], bootSpread: 0 s }
topology: { kind: complete, link: { kind: switched, network: gigabit } }
protocols: { inference: { split: pipeline } }`),
  ),
];

describe("the built-in protocols", () => {
  it("name every frame and timer, and give the result of an untraced run", () => {
    const kinds = new Set();
    for (const run of RUNS) {
      const { rowsByProtocol, result } = traced(run);
      expect(JSON.stringify(result)).toBe(JSON.stringify(run({})));
      Object.values(result.protocols).forEach(({ kind }, i) => {
        expect(unnamed(rowsByProtocol[i])[0], kind).toBeUndefined();
        if (named(rowsByProtocol[i], "frame on air").length > 0) kinds.add(kind);
      });
    }
    const others = Object.keys(builtInCatalogues.protocols).filter((kind) => !kinds.has(kind));
    // The other MQTT variants are built by the same function.
    expect(others.filter((kind) => !kind.startsWith("mqtt-"))).toEqual([]);
  });
});

describe("TCP", () => {
  const { rows } = tracedText(`${lossyLine({ lossPercent: 20 })}protocols: { mqtt: { qos: 1 } }`);

  it("counts a segment's retransmissions, each caused by an RTO", () => {
    // Follows the causes back through RTO timers to the first transmission.
    const countAt = (row) => {
      const timer = rows[row.cause];
      if (timer.text !== "TCP RTO") return 0;
      const before = rows.find(({ cause, name }) => cause === timer.cause && name === "frame queued");
      return 1 + countAt(before);
    };
    const resent = named(rows, "frame queued").filter(({ cause }) => rows[cause].text === "TCP RTO");
    for (const row of resent) expect(row.text).toMatch(new RegExp(`, TCP retransmission ${countAt(row)}$`));
    expect(resent.every(({ label }) => label.isRetry)).toBe(true);
    expect(resent.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^MQTT PUBLISH \d+, TCP .* 2$/));
  });

  it("keeps its names over several hops, also where secured fragments are decoded again", () => {
    const far = WPAN.replace("grid, spacing: 10 m", "line, spacing: 40 m").replace("count: 3", "count: 6");
    const secured = tracedText(`${far}security: link\nprotocols: { mqtt: { qos: 1, payload: json } }`).rows;
    const packet = ({ text }) => text.replace(/, (fragment|link retry).*/, "");
    const forwarded = named(secured, "frame queued").filter(
      ({ about, cause, text }) =>
        text.includes("fragment") && secured[cause].name === "received" && secured[cause].about !== about,
    );
    expect(forwarded.length).toBeGreaterThan(0);
    for (const row of forwarded) expect(packet(row)).toBe(packet(secured[row.cause]));
    expect(unnamed(secured)).toEqual([]);
  });
});

describe("the link layer", () => {
  it("numbers its retries, and an outcome has the label of its transmission", () => {
    const { rows } = tracedText(
      `${lossyLine({ lossPercent: 30, retries: 3 })}protocols: { send-all: { route: tree } }`,
    );
    const attempts = new Map();
    for (const { cause, label } of named(rows, "frame on air").filter(({ label }) => !label.isLinkControl)) {
      const retry = attempts.get(cause) ?? 0;
      attempts.set(cause, retry + 1);
      expect(label.text).toBe(rows[cause].text + (retry > 0 ? `, link retry ${retry}` : ""));
      expect(label.isRetry === true).toBe(retry > 0);
    }
    expect(Math.max(...attempts.values())).toBeGreaterThan(2);
    for (const { cause, label } of named(rows, "link-loss")) expect(label).toBe(rows[cause].label);
  });

  it.each([
    ["ieee802154", "nrf52840"],
    ["wifi", "esp32"],
  ])("names an ACK timeout only if it expired: %s", (radio, board) => {
    const scenario = `${WPAN.replace("ieee802154", radio).replace("nrf52840", board)}protocols: { coap: }`;
    const { rows } = tracedText(`${scenario}\nfaults: [{ who: gateways, at: 2 min }]`);
    const timers = rows.filter(({ group, name }) => group === "event" && name.startsWith("acknowledgement miss"));
    for (const timer of timers) {
      const since = rows.slice(timer.cause, rows.indexOf(timer));
      // Wi-Fi reports no outcome of an ACK; none is lost here.
      const acks = since.filter(
        ({ name, about, label }) => name === "frame on air" && about === timer.node && label.isLinkControl,
      );
      const isAcked = acks.some(
        (ack) =>
          radio === "wifi" ||
          since.some(({ name, node, cause }) => rows[cause] === ack && name === "received" && node === timer.node),
      );
      expect(timer.text).toBe(isAcked ? undefined : "MAC ACK timeout");
    }
    expect(timers.length).toBeGreaterThan(0);
  });

  it("names the packet that it drops after the last retry", () => {
    const { rows } = tracedText(`${WPAN}protocols: { coap: }\nfaults: [{ who: gateways, at: 2 min }]`);
    expect(named(rows, "no-acknowledgement")[0].text).toMatch(/^CoAP /);
  });
});

describe("a user's protocol", () => {
  const run = ({ frameName, timerName, trace }) => {
    const model = defineProtocol({
      summary: "Says hello.",
      traits: () => ({ frameName }),
      node: (host) => ({
        start: () => host.setTimer(0, 1000, timerName),
        onTimer: () => host.broadcast(Uint8Array.of(1, 7), 0),
        onFrame: (frame) => host.deliver(host.name, frame[1], 0, 1),
      }),
    });
    const world = new World({ ...worldOf(PLAIN), trace }, model.build({}, {}));
    world.run();
    return { digest: world.digest.total(), rows: trace && rowsOf(trace) };
  };

  it("names frames and timers, in one short line", () => {
    const { rows } = run({
      frameName: (bytes) => `HELLO\n\u001b${bytes[1]}`,
      timerName: "x".repeat(500),
      trace: new Trace(999),
    });
    expect(named(rows, "frame on air")[0].text).toBe("HELLO  7");
    expect(named(rows, "timer")[0].text).toHaveLength(80);
    expect(unnamed(rows)).toEqual([]);
  });

  it("need not name its frames or timers", () => {
    const { rows } = run({ trace: new Trace(999) });
    expect(new Set(unnamed(rows).map(({ text }) => text))).toEqual(new Set([undefined, "data"]));
  });

  it("has frameName called only in a traced run, and cannot change the run through it", () => {
    const untraced = run({ frameName: () => expect.unreachable(), timerName: "hello" });
    const overwritesFrame = (bytes) => `${bytes.fill(0)}`;
    expect(run({ frameName: overwritesFrame, timerName: "hello", trace: new Trace(999) }).digest).toBe(untraced.digest);
  });

  it("gets an error for a name that is not a string", () => {
    expect(() => run({ frameName: () => 5, timerName: "hello", trace: new Trace(9) })).toThrow(/frameName/);
    expect(() => run({ timerName: 5 })).toThrow(/setTimer/);
  });
});
