import { expect, it } from "vitest";
import { SteppedClock } from "../../../src/addons/sockets/transport/clock/stepped-clock.ts";
import { SocketHost } from "../../../src/addons/sockets/transport/socket-host.ts";
import { silent } from "../../support/toy-protocols.ts";

const SECOND_US = 1e6;

/** A host for real sockets, on a manually stepped clock. Its protocol, which never sends, boots at 1 s. */
function bootedHost() {
  const clock = new SteppedClock({ epochMs: 5, driftPpm: 0 });
  const counters = [];
  const host = new SocketHost({
    name: "a",
    clock,
    random: () => 0,
    observer: { noted: (name) => counters.push(name) },
  });
  clock.stepTo(SECOND_US);
  host.run(silent(0).create(host));
  return { clock, host, counters };
}

it("on real sockets, uptime counts milliseconds from boot and wraps at 32 bits", () => {
  const { clock, host } = bootedHost();
  clock.stepTo(SECOND_US + (2 ** 32 + 7) * 1000);
  expect(host.uptimeMs()).toBe(7);
});

it("on real sockets, a protocol's failed assertion becomes a counter", () => {
  const { host, counters } = bootedHost();
  host.always("holds", true);
  host.always("fails", false);
  expect(counters).toEqual([expect.stringContaining("fails")]);
});
