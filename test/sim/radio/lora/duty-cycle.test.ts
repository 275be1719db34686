/** The three rules for regulatory duty-cycle limits: "silence" after each frame, a sliding "hour", and a fixed hourly "allowance". */
import { expect, it } from "vitest";
import { createDutyCycle } from "../../../../sim/radio/lora/duty-cycle.ts";
import { World } from "../../../../sim/world.ts";
import { loraWorld } from "../../../support/lora-worlds.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";

const SECOND_US = 1_000_000;
const MINUTE_US = 60 * SECOND_US;
const HOUR_US = 60 * MINUTE_US;
const NEVER = Number.POSITIVE_INFINITY;

/** Three nodes; band 0 is limited to 1 % (36 s per hour) and band 1 to 10 %. By default, node 1 sends for 1 s in band 0. */
function dutyCycle(rule: "silence" | "hour" | "allowance") {
  const duty = createDutyCycle(rule, 3, [0.01, 0.1]);
  return {
    transmit: ({ node = 1, band = 0, airtimeUs = SECOND_US, nowUs }) => duty.recordTx(node, band, airtimeUs, nowUs),
    nextAllowedUs: ({ node = 1, band = 0, airtimeUs = SECOND_US, nowUs }) =>
      duty.nextAllowedUs(node, band, airtimeUs, nowUs),
    reset: (node: number) => duty.reset(node),
  };
}

it("after a frame, a 1 % band is closed for 99 times its airtime, only for that band and node", () => {
  const { transmit, nextAllowedUs } = dutyCycle("silence");
  // The airtime of 20 bytes at SF12.
  const airtimeUs = 1_318_912;
  transmit({ airtimeUs, nowUs: 0 });
  expect(nextAllowedUs({ nowUs: 0 })).toBe(airtimeUs + 99 * airtimeUs);
  expect(nextAllowedUs({ band: 1, nowUs: 0 })).toBe(0);
  expect(nextAllowedUs({ node: 0, nowUs: 0 })).toBe(0);
});

it("a sliding hourly budget may be spent at once, and is restored minute by minute an hour later", () => {
  const { transmit, nextAllowedUs } = dutyCycle("hour");
  for (let nowUs = 0; nowUs < 35 * SECOND_US; nowUs += SECOND_US) {
    expect(nextAllowedUs({ nowUs })).toBe(nowUs);
    transmit({ nowUs });
  }
  transmit({ nowUs: 2 * MINUTE_US });
  // All 36 s are spent: the next frame has to wait until the first minute does not count any more.
  expect(nextAllowedUs({ nowUs: 3 * MINUTE_US })).toBe(HOUR_US);
  expect(nextAllowedUs({ airtimeUs: 36 * SECOND_US, nowUs: 3 * MINUTE_US })).toBe(HOUR_US + 2 * MINUTE_US);
  expect(nextAllowedUs({ nowUs: HOUR_US })).toBe(HOUR_US);
  expect(nextAllowedUs({ airtimeUs: 37 * SECOND_US, nowUs: 0 })).toBe(NEVER);
});

it("a fixed hourly allowance may be spent at once, and is renewed an hour after its first frame", () => {
  const { transmit, nextAllowedUs } = dutyCycle("allowance");
  const beganUs = 10 * MINUTE_US;
  const renewalUs = beganUs + HOUR_US;
  for (let nowUs = beganUs; nowUs < beganUs + 36 * SECOND_US; nowUs += SECOND_US) {
    expect(nextAllowedUs({ nowUs })).toBe(nowUs);
    transmit({ nowUs });
  }
  const laterUs = beganUs + 40 * SECOND_US;
  expect(nextAllowedUs({ nowUs: laterUs })).toBe(renewalUs);
  expect(nextAllowedUs({ band: 1, nowUs: laterUs })).toBe(laterUs);
  expect(nextAllowedUs({ node: 0, nowUs: laterUs })).toBe(laterUs);
  transmit({ nowUs: renewalUs });
  expect(nextAllowedUs({ airtimeUs: 35 * SECOND_US, nowUs: renewalUs })).toBe(renewalUs);
  expect(nextAllowedUs({ airtimeUs: 37 * SECOND_US, nowUs: laterUs })).toBe(NEVER);
});

it.each(["allowance", "hour", "silence"] as const)("a power loss resets the state of that node only (%s)", (rule) => {
  const { transmit, nextAllowedUs, reset } = dutyCycle(rule);
  const nodes = [0, 1, 2];
  const blockedNodes = () => nodes.filter((node) => nextAllowedUs({ node, nowUs: MINUTE_US }) > MINUTE_US);
  for (const node of nodes) transmit({ node, airtimeUs: 36 * SECOND_US, nowUs: 0 });
  expect(blockedNodes()).toEqual([0, 1, 2]);
  reset(1);
  expect(blockedNodes()).toEqual([0, 2]);
});

/** Node-1 queues three frames at once in a 1 % band. Returns their start times and outcomes. `isPatient` defers blocked frames. */
function threeAtOnce({ isPatient }: { isPatient: boolean }) {
  const startsS: number[] = [];
  const outcomes: string[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => {
      if (host.name === "node-1") for (let i = 0; i < 3; i++) host.broadcast(new Uint8Array(20), i);
    },
    onSendOutcome: (token, outcome) => outcomes.push(`${token} ${outcome}`),
  }));
  const spec = loraWorld(2, () => 10, { dutyRule: "silence", shares: [0.01], isPatient });
  new World(spec, { ...protocol, drivesRadio: true }, [
    { frameOnAir: (_node, startUs) => startsS.push(startUs / 1e6) },
  ]).run();
  return { startsS, outcomes };
}

it("frames blocked by the duty-cycle limit are deferred or dropped, as configured", () => {
  // 20 bytes last for 53.504 ms, so at 1 % frames start 5.3504 s apart.
  const waiting = threeAtOnce({ isPatient: true });
  expect(waiting.startsS).toEqual([0, 5.3504, 10.7008]);
  expect(waiting.outcomes).toEqual(["0 sent", "1 sent", "2 sent"]);
  const dropping = threeAtOnce({ isPatient: false });
  expect(dropping.startsS).toEqual([0]);
  expect(dropping.outcomes.toSorted()).toEqual(["0 sent", "1 dropped", "2 dropped"]);
});
