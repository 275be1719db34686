import { expect, it } from "vitest";
import { SteppedClock } from "../../../src/addons/sockets/transport/clock/stepped-clock.ts";
import { SocketHost } from "../../../src/addons/sockets/transport/socket-host.ts";
import { silent } from "../../support/toy-protocols.ts";

const S = 1e6;
const WRAP = 2 ** 32;

it("on real sockets, uptime also counts from boot, and failed assertions become counters", () => {
  const clock = new SteppedClock({ epochMs: 5, driftPpm: 0 });
  const counters = [];
  const host = new SocketHost({ name: "a", clock, random: () => 0, observer: { noted: (one) => counters.push(one) } });
  clock.stepTo(S);
  host.run(silent(0).create(host));
  clock.stepTo(S + (WRAP + 7) * 1000);
  host.always("kept", true);
  host.always("lost", false);
  expect([host.uptimeMs(), counters]).toEqual([7, [expect.stringContaining("lost")]]);
});
