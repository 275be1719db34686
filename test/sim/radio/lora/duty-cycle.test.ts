/** `createDutyCycle(rule, nodes, limit of each band)`; `recordTx` and `nextAllowedUs` take (node, band, airtime, now), in µs. */
import { expect, it } from "vitest";
import { createDutyCycle } from "../../../../sim/radio/lora/duty-cycle.ts";
import { World } from "../../../../sim/world.ts";
import { loraWorld } from "../../../support/lora-worlds.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";

const MINUTE_US = 60_000_000;
const HOUR_US = 60 * MINUTE_US;

it("after a frame, a 1 % band is closed for 99 times its airtime, only for that band and node", () => {
  const duty = createDutyCycle("silence", 2, [0.01, 0.1]);
  // The airtime of 20 bytes at SF12.
  duty.recordTx(1, 0, 1_318_912, 0);
  expect(duty.nextAllowedUs(1, 0, 1, 0)).toBe(1_318_912 + 130_572_288);
  expect([duty.nextAllowedUs(1, 1, 1, 0), duty.nextAllowedUs(0, 0, 1, 0)]).toEqual([0, 0]);
});

it("a sliding hourly budget may be spent at once, and is restored minute by minute an hour later", () => {
  const duty = createDutyCycle("hour", 1, [0.01]);
  const second = 1_000_000;
  for (let i = 0; i < 35; i++) {
    expect(duty.nextAllowedUs(0, 0, second, i * second)).toBe(i * second);
    duty.recordTx(0, 0, second, i * second);
  }
  duty.recordTx(0, 0, second, 2 * MINUTE_US);
  // 36 s are 1 % of an hour: the next frame has to wait until the first minute does not count any more.
  expect(duty.nextAllowedUs(0, 0, second, 3 * MINUTE_US)).toBe(HOUR_US);
  expect(duty.nextAllowedUs(0, 0, 36 * second, 3 * MINUTE_US)).toBe(HOUR_US + 2 * MINUTE_US);
  expect(duty.nextAllowedUs(0, 0, second, HOUR_US)).toBe(HOUR_US);
  expect(duty.nextAllowedUs(0, 0, 37 * second, 0)).toBe(Number.POSITIVE_INFINITY);
});

it("a fixed hourly allowance may be spent at once, and is renewed an hour after its first frame", () => {
  const duty = createDutyCycle("allowance", 2, [0.01, 0.1]);
  const second = 1_000_000;
  const beganUs = 10 * MINUTE_US;
  for (let i = 0; i < 36; i++) {
    expect(duty.nextAllowedUs(1, 0, second, beganUs + i * second)).toBe(beganUs + i * second);
    duty.recordTx(1, 0, second, beganUs + i * second);
  }
  const laterUs = beganUs + 40 * second;
  expect(duty.nextAllowedUs(1, 0, second, laterUs)).toBe(beganUs + HOUR_US);
  expect([duty.nextAllowedUs(1, 1, second, laterUs), duty.nextAllowedUs(0, 0, second, laterUs)]).toEqual([
    laterUs,
    laterUs,
  ]);
  duty.recordTx(1, 0, second, beganUs + HOUR_US);
  expect(duty.nextAllowedUs(1, 0, 35 * second, beganUs + HOUR_US)).toBe(beganUs + HOUR_US);
  expect(duty.nextAllowedUs(1, 0, 37 * second, laterUs)).toBe(Number.POSITIVE_INFINITY);
});

it("a power loss resets the duty-cycle state of that node only", () => {
  for (const rule of ["allowance", "hour", "silence"] as const) {
    const duty = createDutyCycle(rule, 3, [0.01, 0.1]);
    const second = 1_000_000;
    // Whether each node still has to wait.
    const opens = () => [0, 1, 2].map((node) => duty.nextAllowedUs(node, 0, second, MINUTE_US) > MINUTE_US);
    for (let node = 0; node < 3; node++) duty.recordTx(node, 0, 36 * second, 0);
    expect(opens()).toEqual([true, true, true]);
    duty.reset(1);
    expect(opens()).toEqual([true, false, true]);
  }
});

/** Node-1 queues three frames at once. Returns their start times, s, and their outcomes. */
function threeAtOnce(isPatient: boolean): { readonly startsS: readonly number[]; readonly ends: readonly string[] } {
  const startsS: number[] = [];
  const ends: string[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => {
      if (host.name === "node-1") for (let i = 0; i < 3; i++) host.broadcast(new Uint8Array(20), i);
    },
    onSendOutcome: (token, outcome) => ends.push(`${token} ${outcome}`),
  }));
  const spec = loraWorld(2, () => 10, { dutyRule: "silence", shares: [0.01], isPatient });
  new World(spec, { ...protocol, drivesRadio: true }, [
    { frameOnAir: (_node, startUs) => startsS.push(startUs / 1e6) },
  ]).run();
  return { startsS, ends };
}

it("frames blocked by the duty-cycle limit are deferred or dropped, as configured", () => {
  // 20 bytes last for 53.504 ms, so at 1 % frames start 5.3504 s apart.
  const waiting = threeAtOnce(true);
  expect(waiting.startsS).toEqual([0, 5.3504, 10.7008]);
  expect(waiting.ends).toEqual(["0 sent", "1 sent", "2 sent"]);
  const dropping = threeAtOnce(false);
  expect(dropping.startsS).toEqual([0]);
  expect(dropping.ends.toSorted()).toEqual(["0 sent", "1 dropped", "2 dropped"]);
});
