// The lookahead skips suppressed samples, and must change nothing. Times are a few µs apart here, so that many events coincide.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { World } from "../../../sim/world.ts";
import { checkProperty } from "../../support/properties.ts";
import { toyProtocol } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const OPERATIONS_PER_US = boardCatalogue.nrf52840.operationsPerS / 1e6;

/** A sample is its time in µs and its value. */
function seriesOf(samples: number[][]) {
  return {
    count: samples.length,
    timeUs: (ordinal: number) => samples[ordinal][0],
    countBefore: (timeUs: number) => samples.filter(([atUs]) => atUs < timeUs).length,
    read: (from: number, to: number, values) => values.set(samples.slice(from, to).map(([, value]) => value)),
    windows: [],
  };
}

/**
 * Runs a line of nodes that send each sample which differs from their reference. A neighbour's value replaces the reference.
 * @returns by node, its samples that were sent, its heartbeats and its receptions, each with its time
 */
function simulate(network, takesShortcuts: boolean) {
  const { world, logs } = createWorld(network, takesShortcuts);
  world.run();
  return logs;
}

function createWorld({ samples, sampleUs, latencyUs = 1, heartbeatUs = 0, rescans = true }, takesShortcuts = true) {
  const logs: string[][] = samples.map(() => []);
  // Half an operation less keeps rounding from adding a microsecond.
  const operations = Math.max(0, sampleUs * OPERATIONS_PER_US - 0.5);
  const protocol = toyProtocol((host) => {
    const log = (event: string) => logs[Number(host.name.at(-1))].push(`${event} at ${world.kernel.nowUs}`);
    const armHeartbeat = () => heartbeatUs > 0 && host.setTimer(0, heartbeatUs);
    let reference = 0;
    return {
      scanSamples({ values }, from, to) {
        for (let i = from; i < to; i++) if (values[i] !== reference) return i;
        return to;
      },
      onSample({ values, firstOrdinal }, index) {
        log(`sample ${firstOrdinal + index}`);
        reference = values[index];
        host.broadcast(Uint8Array.of(reference), 0);
        armHeartbeat();
      },
      onFrame([value]) {
        log("frame");
        reference = value;
        if (rescans) host.rescanSamples();
      },
      onTimer() {
        log("heartbeat");
        armHeartbeat();
      },
    };
  }, operations);
  const spec = worldOf({ ...PLAIN, nodes: samples.length, latencyUs: [latencyUs, latencyUs] });
  const nodes = spec.nodes.map((node, index) => ({ ...node, sensor: seriesOf(samples[index]) }));
  const world = new World({ ...spec, nodes, durationUs: 200, takesShortcuts }, protocol);
  return { world, logs };
}

const atTimes = (timesUs: number[], values: number[]) => timesUs.map((atUs, index) => [atUs, values[index]]);

describe.each([true, false])("with shortcuts: %s", (takesShortcuts) => {
  it.each([
    ["is being processed", 12],
    ["ends at that instant", 8],
  ])("a state that arrives is held against the sample that %s", (_, takenUs) => {
    // The second node's sample repeats its reference, until the first node's state arrives.
    const samples = [atTimes([0], [1]), atTimes([takenUs], [0])];
    const [, log] = simulate({ samples, sampleUs: 8, latencyUs: 8 }, takesShortcuts);
    expect(log).toEqual(["frame at 16", `sample 0 at ${takenUs + 8}`]);
  });

  it("a sample waits for the suppressed ones before it", () => {
    const samples = [atTimes([10, 11, 12], [0, 0, 1]), []];
    expect(simulate({ samples, sampleUs: 5 }, takesShortcuts)[0]).toEqual(["sample 2 at 25"]);
  });

  it("a sample that follows suppressed ones comes after a timer of the same instant", () => {
    const samples = [atTimes([0, 30, 60, 90, 120], [1, 1, 1, 1, 2]), []];
    const [log] = simulate({ samples, sampleUs: 0, heartbeatUs: 60 }, takesShortcuts);
    expect(log.slice(0, 4)).toEqual(["sample 0 at 0", "heartbeat at 60", "heartbeat at 120", "sample 4 at 120"]);
  });
});

describe("in any network whose events coincide", () => {
  const steps = fc.array(fc.tuple(fc.integer({ min: 1, max: 8 }), fc.constantFrom(0, 0, 0, 1)), {
    maxLength: 20,
  });
  const series = steps.map((all) =>
    all.map(([, value], index) => [all.slice(0, index).reduce((sumUs, [gapUs]) => sumUs + gapUs, 0), value]),
  );
  const networks = fc.record({
    samples: fc.array(series, { minLength: 2, maxLength: 3 }),
    sampleUs: fc.nat(6),
    latencyUs: fc.nat(4),
    heartbeatUs: fc.nat(9),
  });
  const law = (rescans: boolean) =>
    fc.property(networks, (network) => {
      expect(simulate({ ...network, rescans }, true)).toEqual(simulate({ ...network, rescans }, false));
    });

  it("the lookahead changes no event", () => fc.assert(law(true), { numRuns: 300 }));

  it("the processor is busy whenever a sample has arrived and is unfinished", async () => {
    const property = fc.property(networks, fc.array(fc.nat(199), { minLength: 5 }), (network, instantsUs) => {
      const { world } = createWorld(network);
      world.run();
      let freeUs = 0;
      const startsUs = network.samples[0].map(([atUs]) => {
        const startUs = Math.max(atUs, freeUs);
        freeUs = startUs + network.sampleUs;
        return startUs;
      });
      const busyUs = (atUs: number) =>
        startsUs.reduce((sumUs, startUs) => sumUs + Math.min(network.sampleUs, Math.max(0, atUs - startUs)), 0);
      expect(instantsUs.map((atUs) => world.processors.busyUs(0, atUs))).toEqual(instantsUs.map(busyUs));
    });
    await fc.assert(property);
  });

  it("the lookahead does change the events of a faulty protocol that asks for no rescan", async () => {
    expect((await checkProperty(law(false), { numRuns: 300, endOnFailure: true })).failed).toBe(true);
  });
});
