import { expect, it } from "vitest";
import { loadSweep } from "../../../src/loader/sweep/load-sweep.ts";

const SITE = `title: Hall
duration: 10 min
nodes: { count: 4, placement: { kind: random, width: 10 m, height: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: vibration }
encoder: use-lite
protocols: { resonance: { threshold: 0.35, encoder: { dimensions: 64 } } }
`;

it("a protocol cannot resize a sentence encoder", () => {
  expect(loadSweep(SITE, { file: "s.yaml", set: [] })).toMatchObject({
    problems: [{ path: "protocols.resonance.encoder.dimensions" }],
  });
});
