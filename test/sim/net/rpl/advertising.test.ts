/** A node advertises its rank only after the gateway has acknowledged its DAO. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { Rpl } from "../../../../sim/net/rpl/rpl.ts";
import { runText } from "../../../support/scenarios.ts";
import { advertiseAtOnce } from "./advertise-at-once.ts";

const TEXT = `
title: RPL forms a network
duration: 10 min
warmup: 0 s
nodes: { count: 2, bootSpread: 0 s }
topology: { kind: line, gateway: first }
radio: { kind: ieee802154, listening: always-on }
traffic: { kind: periodic, every: 5 min, size: 30 B }
routing: rpl
rpl: { start: cold, probeInterval: off }
protocols: { p: { kind: send-all, route: tree } }
`;
const metricsOf = (...set: string[]) => runText(TEXT, set).protocols.p.metrics;

afterEach(() => vi.restoreAllMocks());

it("the second hop joins only if the first gets its DAO-ACK, unless nodes advertise at once", () => {
  const joins = () => metricsOf().rplJoinS!.count;
  expect(joins()).toBe(2);
  vi.spyOn(Rpl.prototype, "handleDaoAck").mockReturnValue(undefined);
  expect(joins()).toBe(1);
  advertiseAtOnce();
  expect(joins()).toBeGreaterThan(1);
});

describe("a large TSCH network", () => {
  const SLOW = "radio.listening={ kind: tsch, schedule: { kind: orchestra, unicastSlotframe: 29 } }";
  const GRID = ["topology={ kind: grid }", "nodes.count=168", SLOW, "rpl.probeInterval=90 s"];

  it("forms without a storm of DAOs, unless nodes advertise at once", () => {
    const paced = metricsOf(...GRID).daoMessages!;
    advertiseAtOnce();
    expect(metricsOf(...GRID).daoMessages).toBeGreaterThan(2 * paced);
  });
});
