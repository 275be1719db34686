import { expect, it } from "vitest";
import { defineProtocol } from "../../../../src/protocol.ts";
import { plainHost } from "./plain-host.ts";

const build = (needs, traits = {}, act = (_host) => {}) =>
  defineProtocol({ summary: "", needs, traits: () => traits, node: (host) => ({ start: () => act(host) }) }).build(
    {},
    {},
  );

it.each([
  [undefined, { usesDatagrams: true, streamPort: 80 }],
  [{}, {}],
  [{ broadcast: true, routes: false }, {}],
  [
    { routes: true, streams: true },
    { usesDatagrams: true, streamPort: 80 },
  ],
])("passes on the needs %j with the traits %j", (needs, traits) => {
  expect(build(needs, traits).needs).toEqual(needs);
  expect(build(undefined, { ...traits, needs }).needs).toEqual(needs);
});

it.each([
  [null, {}],
  [["routes"], {}],
  [{ route: true }, {}],
  [{ routes: 1 }, {}],
  [{ streams: true }, {}],
  [{}, { usesDatagrams: true }],
  [{ routes: true }, { streamPort: 80 }],
])("refuses the needs %j with the traits %j", (needs, traits) => {
  expect(() => build(needs, traits)).toThrow(/needs/);
  expect(() => build(undefined, { ...traits, needs })).toThrow(/needs/);
});

it.each(["nextHopToGateway", "sendDatagram", "openStream"])("refuses %s() only if the needs leave it out", (call) => {
  const start = (needs) => () =>
    build(needs, {}, (host) => host[call]?.())
      .create(plainHost(() => 0))
      .start();
  expect(start({ broadcast: true })).toThrow(call);
  expect(start({ routes: true, streams: true })).not.toThrow();
  expect(start(undefined)).not.toThrow();
});
