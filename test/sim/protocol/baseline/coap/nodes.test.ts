import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { coap } from "../../../../../sim/protocol/baseline/coap/coap.ts";
import {
  CODE,
  emptyMessage,
  encodeMessage,
  OPTION,
  pathOptions,
  readUintOption,
  readUriPath,
  request,
  uintOption,
} from "../../../../../sim/protocol/baseline/coap/message.ts";
import { ProtocolSettingError } from "../../../../../sim/protocol/mesh/protocol-model.ts";
import { EPOCH_US } from "../../../../support/fake-host.ts";
import { CONTEXT, DEFAULTS, Pair, protocol, S, wordsOf } from "./support.ts";

const text = (bytes) => new TextDecoder().decode(bytes);
const valuesAt = ({ gatewayHost }) => gatewayHost.deliveries.map(({ value }) => value);

describe("the first reading", () => {
  it("makes a node register, and the gateway ask for its resource", () => {
    const pair = new Pair();
    pair.report(50.2345);
    const [registration, created, get, content] = pair.heard;
    expect(pair.talk()).toEqual(["con post", "ack created", "con get", "ack content"]);
    expect([readUriPath(registration), text(registration.payload)]).toEqual(["rd", "</reading>;obs"]);
    expect(text(registration.options.find(({ number }) => number === OPTION.uriQuery).value)).toBe("ep=vib_01");
    expect(created.id).toBe(registration.id);
    expect([readUriPath(get), readUintOption(get, OPTION.observe), get.token.length]).toEqual(["reading", 0, 4]);
    expect([readUintOption(content, OPTION.observe), readUintOption(content, OPTION.maxAge)]).toEqual([1, 600]);
    expect([...content.token]).toEqual([...get.token]);
    expect(text(content.payload)).toBe(
      `{"sensor_id":"vib_01","timestamp":${EPOCH_US / 1000},"value":50.23,"unit":"Hz"}`,
    );
    expect(pair.gatewayHost.deliveries).toEqual([
      { origin: "vib_01", timestampMs: EPOCH_US / 1000, value: 50.23, hops: 0 },
    ]);
  });

  it.each(["json", "compact", "binary"])("is understood as %s, confirmable or not", (payload) => {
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
  pair.talk();
  return pair;
}

describe("a further reading", () => {
  it("is one message where it is not confirmable, and two where it is", () => {
    const talks = [false, true].map((confirmable) => {
      const pair = observed({ confirmable });
      pair.report(1);
      return pair.talk();
    });
    expect(talks).toEqual([["non content"], ["con content", "ack empty"]]);
  });

  it("is repeated after 2.5, 5, 10, 20 and 40 s, then given up, and comes when the node is heard again", () => {
    const pair = observed({ confirmable: true });
    pair.isCut = true;
    pair.report(1);
    const atS = [];
    for (let tenths = 0; tenths < 775; tenths++) {
      if (pair.talk().length > 0) atS.push(tenths / 10);
      pair.host.advance(S / 10, pair.node);
      pair.settle();
    }
    // (1 + 0.5 · 0.5) of 2 s, doubled each time.
    expect(atS).toEqual([0, 2.5, 7.5, 17.5, 37.5]);
    expect([pair.host.count("given-up"), pair.node.isObserved]).toEqual([1, false]);
    pair.isCut = false;
    pair.report(2);
    pair.wait(100);
    expect(valuesAt(pair)).toEqual([0, 1, 2]);
  });

  it("takes the place of the oldest where too many wait", () => {
    const pair = new Pair({ queueMessages: 3 });
    pair.isCut = true;
    for (let i = 0; i < 5; i++) pair.report(i);
    expect(pair.host.count("crowded-out")).toBe(2);
    pair.isCut = false;
    pair.wait(60);
    expect(valuesAt(pair)).toEqual([2, 3, 4]);
  });

  it("is sent only where it differs enough, if that is asked for", () => {
    const pair = observed({ delta: 5 });
    for (const value of [4, 5, 6, 10, 12]) pair.report(value);
    expect(valuesAt(pair)).toEqual([0, 6, 12]);
  });
});

describe("silence", () => {
  it("ends when a reading no longer counts as current: the node sends its value once more", () => {
    const pair = observed();
    pair.wait(598);
    expect(pair.talk()).toEqual([]);
    pair.wait(2);
    expect(pair.talk()).toEqual(["non content"]);
    expect(pair.gatewayHost.deliveries.map(({ value, timestampMs }) => [value, timestampMs - EPOCH_US / 1000])).toEqual(
      [
        [0, 0],
        [0, 600_000],
      ],
    );
    expect(pair.host.publications.map(({ ordinal }) => ordinal)).toEqual([0, 0]);
  });

  it("is ended by the batch that waits, if there is one", () => {
    const pair = new Pair({ batch: 60 * S, confirmable: true });
    pair.report(1);
    pair.wait(61);
    pair.report(2);
    // A gateway that asks once more, as it would where a notification is overdue.
    const [get] = pair.heard.filter((message) => wordsOf(message) === "con get");
    pair.node.onDatagram(encodeMessage({ ...get, id: get.id + 1 }), 0);
    pair.wait(61);
    expect(valuesAt(pair)).toEqual([1, 2]);
    expect(pair.host.publications).toHaveLength(2);
  });

  it("of a whole day is ended by one message, though the node registers once more and the gateway asks", () => {
    const pair = observed({ maxAge: 86_400 * S });
    pair.wait(3 * 86_400 + 60, 60);
    expect(pair.talk().filter((words) => words === "con get")).toHaveLength(3);
    expect(pair.host.publications).toHaveLength(1 + 3);
    expect(pair.gatewayHost.deliveries).toHaveLength(1 + 3);
  });

  it("is not ended by a gateway that asks twice: the value is published once more only when a while has passed", () => {
    const pair = observed();
    const ask = (id) => {
      const options = [uintOption(OPTION.observe, 0), ...pathOptions("reading")];
      pair.node.onDatagram(encodeMessage({ ...request(CODE.get, id, options), token: Uint8Array.of(1) }), 0);
      return pair.host.publications.length;
    };
    expect([ask(1), ask(1), ask(2)]).toEqual([1, 1, 1]);
    pair.wait(100);
    expect([ask(3), ask(3)]).toEqual([2, 2]);
  });

  it("of a node that is gone makes the gateway ask, less and less often, until the registration lapses", () => {
    const pair = observed();
    pair.isCut = true;
    pair.host.timers.clear();
    const asked = [];
    for (let minute = 0; minute < 60 * 60; minute++) {
      pair.gatewayHost.advance(60 * S, pair.gateway);
      pair.settle();
      if (pair.talk().length > 0 && asked.at(-1) !== minute - 1) asked.push(minute);
    }
    const pauses = asked.slice(1).map((minute, i) => minute - asked[i]);
    expect(pauses.length).toBeGreaterThan(3);
    for (const [i, pause] of pauses.slice(1).entries()) expect(pause).toBeGreaterThan(1.8 * pauses[i]);
    expect(pair.gatewayHost.timers.size).toBe(0);
  });

  it.each([
    [600, 7],
    [86_400, 7],
    [86_400, Number.POSITIVE_INFINITY],
  ])(
    "or not, one notification is confirmable within every 24 hours (current for %i s, a reading every %d min)",
    (maxAgeS, everyMin) => {
      const pair = observed({ maxAge: maxAgeS * S });
      const confirmedH = [0];
      for (let minute = 0; minute < 80 * 60; minute++) {
        if (minute % everyMin === 0 && minute > 0) pair.report(minute);
        pair.wait(60, 60);
        if (pair.talk().includes("con content")) confirmedH.push(minute / 60);
      }
      const pausesH = confirmedH.slice(1).map((hour, i) => hour - confirmedH[i]);
      expect(pausesH).toHaveLength(3);
      expect(Math.min(...pausesH)).toBeGreaterThan(23);
      expect(Math.max(...pausesH)).toBeLessThanOrEqual(24);
    },
  );
});

describe("nodes", () => {
  it("come back from their snapshots, taken at any moment, as they were", () => {
    const step = fc.constantFrom("sample", "settle", "cut", "mend", "wait");
    const setting = fc.record({ confirmable: fc.boolean(), batch: fc.constantFrom("off", 4 * S) });
    const run = (settings, steps, isRestoring, isForgetful = false) => {
      const pair = new Pair({ ...settings, queueMessages: 2, maxAge: 5 * S });
      steps.forEach((what, i) => {
        if (isRestoring) pair.restore(isForgetful);
        if (what === "sample")
          pair.node.onSample(
            { firstOrdinal: i, values: Float64Array.of(i), labels: new Uint8Array(1) },
            0,
            pair.host.nowUs,
          );
        if (what === "settle") pair.settle();
        if (what === "cut" || what === "mend") pair.isCut = what === "cut";
        if (what === "wait") pair.wait(3);
      });
      const hosts = [pair.host, pair.gatewayHost];
      return JSON.stringify([
        hosts,
        hosts.map(({ timers }) => [...timers]),
        pair.node.snapshot(),
        pair.gateway.snapshot(),
        pair.talk(),
      ]);
    };
    fc.assert(
      fc.property(setting, fc.array(step, { maxLength: 30 }), (settings, steps) => {
        expect(run(settings, steps, true)).toBe(run(settings, steps, false));
      }),
    );
    const steps = ["sample", "settle", "sample", "settle"];
    expect(run({}, steps, true, true)).not.toBe(run({}, steps, false));
  });

  it("take any datagram without throwing, and note what is none of CoAP", () => {
    const pair = observed();
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 30 }), (garbage) => {
        pair.node.onDatagram(garbage, 0);
        pair.gateway.onDatagram(garbage, 7);
      }),
    );
    expect([pair.host.count("malformed") > 0, pair.gatewayHost.count("malformed") > 0]).toEqual([true, true]);
  });

  it.each([
    ["node", "a path that it does not have", request(CODE.get, 1, pathOptions("light")), "ack notFound"],
    ["node", "a method that it does not know", request(CODE.post, 1, pathOptions("reading")), "ack methodNotAllowed"],
    ["node", "the last reading only", request(CODE.get, 1, pathOptions("reading")), "ack content"],
    ["node", "a sign of life", { ...emptyMessage("ack", 1), type: "con" }, "rst empty"],
    ["gateway", "a registration without a name", request(CODE.post, 1, pathOptions("rd")), "ack badRequest"],
    ["gateway", "a path that it does not have", request(CODE.get, 1, pathOptions("light")), "ack notFound"],
    ["gateway", "nothing, with a reading of an unknown token", { ...request(CODE.content, 1, []) }, "rst empty"],
  ])("a %s that is asked for %s answers so", (who, _, message, answer) => {
    const pair = observed();
    pair[who].onDatagram(encodeMessage(message), 7);
    pair.settle();
    expect(wordsOf(pair.heard[0])).toBe(answer);
  });
});

describe("settings that cannot be met", () => {
  it.each([
    [{}, { audience: "all" }, /reach no other node/, /audience: sink/],
    [{}, { gateways: 0 }, /need a gateway/, /gateways: 1/],
    [{ path: "/a b" }, {}, /the path "\/a b"/, /sensors\/reading/],
  ])("are refused with cause and cure: %j %j", (settings, context, cause, cure) => {
    const build = () => coap.build({ ...DEFAULTS, ...settings }, { ...CONTEXT, ...context });
    expect(build).toThrow(ProtocolSettingError);
    expect(build).toThrow(cause);
    expect(build).toThrow(expect.objectContaining({ hint: expect.stringMatching(cure) }));
    expect(protocol().usesDatagrams).toBe(true);
  });
});
