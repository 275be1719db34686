// A CoAP sensor node and the gateway that observes it (RFC 7641). In a `Pair`, `report` takes a reading, `wait(seconds, step)` passes time,
// `isCut` drops all datagrams, and `takeSent` lists type and code of the messages since its last call. Every random draw is 0.5.
// Defaults: non-confirmable JSON notifications, Max-Age 600 s. `host.count` reads a counter, and S is one second in µs.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { coap } from "../../../../../sim/protocol/baseline/coap/coap.ts";
import {
  CODE,
  decodeMessage,
  emptyMessage,
  encodeMessage,
  OPTION,
  pathOptions,
  readUintOption,
  readUriPath,
  request,
  uintOption,
} from "../../../../../sim/protocol/baseline/coap/message.ts";
import { ProtocolSettingError } from "../../../../../sim/protocol/framework/protocol-model.ts";
import { damagedOrGarbage } from "../../../../support/damaged-bytes.ts";
import { EPOCH_US } from "../../../../support/fake-host.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { CONTEXT, DEFAULTS, Pair, protocol, S, summaryOf } from "./support.ts";

const [GATEWAY_ADDRESS, NODE_ADDRESS] = [0, 7];
const text = (bytes) => new TextDecoder().decode(bytes);
const deliveredValues = ({ gatewayHost }) => gatewayHost.deliveries.map(({ value }) => value);

describe("the first reading", () => {
  it("triggers the node's registration and the gateway's Observe request", () => {
    const pair = new Pair();
    pair.report(50.2345);
    const [registration, created, get, content] = pair.sent;
    expect(pair.takeSent()).toEqual(["con post", "ack created", "con get", "ack content"]);
    expect(readUriPath(registration)).toBe("rd");
    expect(text(registration.payload)).toBe("</reading>;obs");
    expect(text(registration.options.find(({ number }) => number === OPTION.uriQuery).value)).toBe("ep=vib_01");
    expect(created.id).toBe(registration.id);
    expect(readUriPath(get)).toBe("reading");
    // Observe 0 registers an observer.
    expect(readUintOption(get, OPTION.observe)).toBe(0);
    expect(get.token).toHaveLength(4);
    expect(readUintOption(content, OPTION.observe)).toBe(1);
    expect(readUintOption(content, OPTION.maxAge)).toBe(600);
    expect([...content.token]).toEqual([...get.token]);
    expect(text(content.payload)).toBe(
      `{"sensor_id":"vib_01","timestamp":${EPOCH_US / 1000},"value":50.23,"unit":"Hz"}`,
    );
    expect(pair.gatewayHost.deliveries).toEqual([
      { origin: "vib_01", timestampMs: EPOCH_US / 1000, value: 50.23, hops: 0 },
    ]);
  });

  it.each(["json", "compact", "binary"])("is decoded from a %s payload, confirmable or not", (payload) => {
    for (const confirmable of [true, false]) {
      const pair = new Pair({ payload, confirmable });
      pair.report(-12.5);
      pair.report(3);
      expect(pair.gatewayHost.deliveries.map(({ origin, value }) => [origin, value])).toEqual([
        ["vib_01", -12.5],
        ["vib_01", 3],
      ]);
    }
  });
});

/** A pair whose gateway observes the node. */
function observed(settings = {}) {
  const pair = new Pair(settings);
  pair.report(0);
  pair.wait(1);
  pair.takeSent();
  return pair;
}

describe("a later reading", () => {
  it("takes one message if non-confirmable, and two if confirmable", () => {
    const exchanges = [false, true].map((confirmable) => {
      const pair = observed({ confirmable });
      pair.report(1);
      return pair.takeSent();
    });
    expect(exchanges).toEqual([["non content"], ["con content", "ack empty"]]);
  });

  it("is retransmitted with timeouts of 2.5, 5, 10, 20 and 40 s, abandoned, and delivered after the link recovers", () => {
    const pair = observed({ confirmable: true });
    pair.isCut = true;
    pair.report(1);
    const atS = [];
    for (let tenths = 0; tenths < 775; tenths++) {
      if (pair.takeSent().length > 0) atS.push(tenths / 10);
      pair.host.advance(S / 10, pair.node);
      pair.settle();
    }
    // (1 + 0.5 · 0.5) of 2 s, doubled each time.
    expect(atS).toEqual([0, 2.5, 7.5, 17.5, 37.5]);
    expect(pair.host.count("given-up")).toBe(1);
    expect(pair.node.isObserved).toBe(false);
    pair.isCut = false;
    pair.report(2);
    pair.wait(100);
    expect(deliveredValues(pair)).toEqual([0, 1, 2]);
  });

  it("replaces the oldest one in a full queue", () => {
    const pair = new Pair({ queueMessages: 3 });
    pair.isCut = true;
    for (let i = 0; i < 5; i++) pair.report(i);
    expect(pair.host.count("crowded-out")).toBe(2);
    pair.isCut = false;
    pair.wait(60);
    expect(deliveredValues(pair)).toEqual([2, 3, 4]);
  });

  it("is suppressed within the deadband", () => {
    const pair = observed({ delta: 5 });
    for (const value of [4, 5, 6, 10, 12]) pair.report(value);
    expect(deliveredValues(pair)).toEqual([0, 6, 12]);
  });
});

describe("the Max-Age refresh", () => {
  it("resends the last value when Max-Age expires", () => {
    const pair = observed();
    // Max-Age is 600 s, of which `observed` has spent 1 s.
    pair.wait(598);
    expect(pair.takeSent()).toEqual([]);
    pair.wait(2);
    expect(pair.takeSent()).toEqual(["non content"]);
    expect(pair.gatewayHost.deliveries).toMatchObject([
      { value: 0, timestampMs: EPOCH_US / 1000 },
      { value: 0, timestampMs: EPOCH_US / 1000 + 600_000 },
    ]);
    // Both publications are of sample number 0.
    expect(pair.host.publications.map(({ ordinal }) => ordinal)).toEqual([0, 0]);
  });

  it("sends the pending batch, if there is one", () => {
    const pair = new Pair({ batch: 60 * S, confirmable: true });
    pair.report(1);
    pair.wait(61);
    pair.report(2);
    // The gateway repeats its GET, as it would if a notification were overdue.
    const [get] = pair.sent.filter((message) => summaryOf(message) === "con get");
    pair.node.onDatagram(encodeMessage({ ...get, id: get.id + 1 }), GATEWAY_ADDRESS);
    pair.wait(61);
    expect(deliveredValues(pair)).toEqual([1, 2]);
    expect(pair.host.publications).toHaveLength(2);
  });

  it("publishes once per day with a Max-Age of one day, despite re-registration and a new GET", () => {
    const pair = observed({ maxAge: 86_400 * S });
    pair.wait(3 * 86_400 + 60, 60);
    expect(pair.takeSent().filter((summary) => summary === "con get")).toHaveLength(3);
    // The first reading, and one refresh on each of three days.
    expect(pair.host.publications).toHaveLength(1 + 3);
    expect(pair.gatewayHost.deliveries).toHaveLength(1 + 3);
  });

  it("is not triggered by a repeated GET until some time has passed", () => {
    const pair = observed();
    // Sends a GET with this message ID, and returns the number of publications so far.
    const publicationsAfterGet = (id) => {
      const options = [uintOption(OPTION.observe, 0), ...pathOptions("reading")];
      pair.node.onDatagram(
        encodeMessage({ ...request(CODE.get, id, options), token: Uint8Array.of(1) }),
        GATEWAY_ADDRESS,
      );
      return pair.host.publications.length;
    };
    expect([publicationsAfterGet(1), publicationsAfterGet(1), publicationsAfterGet(2)]).toEqual([1, 1, 1]);
    pair.wait(100);
    expect([publicationsAfterGet(3), publicationsAfterGet(3)]).toEqual([2, 2]);
  });

  it("is requested from an unreachable node with exponential back-off, until the registration expires", () => {
    const pair = observed();
    pair.isCut = true;
    pair.host.timers.clear();
    const requestMinutes = [];
    for (let minute = 0; minute < 60 * 60; minute++) {
      pair.gatewayHost.advance(60 * S, pair.gateway);
      pair.settle();
      if (pair.takeSent().length > 0 && requestMinutes.at(-1) !== minute - 1) requestMinutes.push(minute);
    }
    const pauses = requestMinutes.slice(1).map((minute, i) => minute - requestMinutes[i]);
    expect(pauses.length).toBeGreaterThan(3);
    // Each pause is about twice the previous one.
    for (const [i, pause] of pauses.slice(1).entries()) expect(pause).toBeGreaterThan(1.8 * pauses[i]);
    expect(pair.gatewayHost.timers.size).toBe(0);
  });

  it.each([
    [600, 7],
    [86_400, 7],
    [86_400, Number.POSITIVE_INFINITY],
  ])(
    "includes a confirmable notification every 24 hours (Max-Age %i s, a reading every %d min)",
    (maxAgeS, everyMin) => {
      const pair = observed({ maxAge: maxAgeS * S });
      const confirmedH = [0];
      for (let minute = 0; minute < 80 * 60; minute++) {
        if (minute % everyMin === 0 && minute > 0) pair.report(minute);
        pair.wait(60, 60);
        if (pair.takeSent().includes("con content")) confirmedH.push(minute / 60);
      }
      const pausesH = confirmedH.slice(1).map((hour, i) => hour - confirmedH[i]);
      // 80 h hold three periods of 24 h.
      expect(pausesH).toHaveLength(3);
      expect(Math.min(...pausesH)).toBeGreaterThan(23);
      expect(Math.max(...pausesH)).toBeLessThanOrEqual(24);
    },
  );
});

describe("CoAP nodes", () => {
  it("behave identically when restored from a snapshot at any step", async () => {
    const step = fc.constantFrom("sample", "settle", "cut", "mend", "wait");
    const setting = fc.record({ confirmable: fc.boolean(), batch: fc.constantFrom("off", 4 * S) });
    const run = (settings, steps, { isRestoring = false, isForgetful = false } = {}) => {
      const pair = new Pair({ ...settings, queueMessages: 2, maxAge: 5 * S });
      steps.forEach((action, i) => {
        if (isRestoring) pair.restore(isForgetful);
        if (action === "sample")
          pair.node.onSample(
            { firstOrdinal: i, values: Float64Array.of(i), labels: new Uint8Array(1) },
            0,
            pair.host.nowUs,
          );
        if (action === "settle") pair.settle();
        if (action === "cut" || action === "mend") pair.isCut = action === "cut";
        if (action === "wait") pair.wait(3);
      });
      const hosts = [pair.host, pair.gatewayHost];
      return JSON.stringify([
        hosts,
        hosts.map(({ timers }) => [...timers]),
        pair.node.snapshot(),
        pair.gateway.snapshot(),
        pair.takeSent(),
      ]);
    };
    await fc.assert(
      fc.property(setting, fc.array(step, { maxLength: 30 }), (settings, steps) => {
        expect(run(settings, steps, { isRestoring: true })).toBe(run(settings, steps));
      }),
    );
    const steps = ["sample", "settle", "sample", "settle"];
    // Control: the comparison fails if the nodes are recreated without their state.
    expect(run({}, steps, { isRestoring: true, isForgetful: true })).not.toBe(run({}, steps));
  });

  it("never throw on damaged datagrams, and count malformed ones", async () => {
    const recorded = new Pair({ confirmable: true });
    for (const value of [0, 1]) recorded.report(value);
    const datagrams = fc.constantFrom(...recorded.sent.map(encodeMessage));
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(damagedOrGarbage(datagrams, 30), (datagram) => {
        const pair = observed();
        pair.node.onDatagram(datagram, GATEWAY_ADDRESS);
        pair.gateway.onDatagram(datagram, NODE_ADDRESS);
        const isRefused = decodeMessage(datagram) === undefined;
        reach(isRefused ? "the bytes are refused" : "the bytes decode");
        if (isRefused) expect([pair.host.count("malformed"), pair.gatewayHost.count("malformed")]).toEqual([1, 1]);
      }),
      { numRuns: 300 },
    );
  });

  it.each([
    ["node", "an unknown path", request(CODE.get, 1, pathOptions("light")), "ack notFound"],
    ["node", "an unsupported method", request(CODE.post, 1, pathOptions("reading")), "ack methodNotAllowed"],
    ["node", "a GET without Observe", request(CODE.get, 1, pathOptions("reading")), "ack content"],
    ["node", "a CoAP ping", { ...emptyMessage("ack", 1), type: "con" }, "rst empty"],
    ["gateway", "a registration without a name", request(CODE.post, 1, pathOptions("rd")), "ack badRequest"],
    ["gateway", "an unknown path", request(CODE.get, 1, pathOptions("light")), "ack notFound"],
    ["gateway", "a notification with an unknown token", { ...request(CODE.content, 1, []) }, "rst empty"],
  ])("a %s responds correctly to %s", (receiver, _, message, answer) => {
    const pair = observed();
    pair[receiver].onDatagram(encodeMessage(message), NODE_ADDRESS);
    pair.settle();
    expect(summaryOf(pair.sent[0])).toBe(answer);
  });
});

describe("invalid settings", () => {
  it.each([
    [{}, { audience: "all" }, "other node", /audience: sink/],
    [{}, { gateways: 0 }, "gateway", /gateways: 1/],
    [{ path: "/a b" }, {}, '"/a b"', /sensors\/reading/],
  ] as const)("are rejected with cause and remedy: %j %j", (settings, context, cause, remedy) => {
    const build = () => coap.build({ ...DEFAULTS, ...settings }, { ...CONTEXT, ...context });
    expect(build).toThrow(ProtocolSettingError);
    expect(build).toThrow(cause);
    expect(build).toThrow(expect.objectContaining({ hint: expect.stringMatching(remedy) }));
    expect(protocol().usesDatagrams).toBe(true);
  });
});
