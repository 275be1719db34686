import fc from "fast-check";
import { expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/baseline/lorawan/frame.ts";
import { lorawan } from "../../../../../sim/protocol/baseline/lorawan/lorawan.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { EPOCH_US, FakeHost } from "../../../../support/fake-host.ts";

const AIRTIME_US = 50_000;
/** Two seconds to the second window, and six symbols of spreading factor 12. */
const WINDOWS_US = 2_196_608;

interface Case {
  /** Sample times, µs; each sample's value is its index. */
  readonly samplesUs: readonly number[];
  readonly transmissions: number;
  readonly queueMessages: number;
}

/** The uplinks of a class A device as "time value", in µs since boot. */
function sent({ samplesUs, transmissions, queueMessages }: Case): string[] {
  const settings = defaultsOf(lorawan.parameters, { transmissions, queueMessages });
  const host = new FakeHost();
  const node = lorawan.build(settings, { encoder: undefined, epochMs: 0, audience: "sink" }).create(host);
  const log: string[] = [];
  let completed = 0;
  /** Advances the clock, and completes each transmission after its airtime. */
  const until = (timeUs: number) => {
    for (;;) {
      const timerUs = host.earliestTimer()?.dueUs ?? Number.POSITIVE_INFINITY;
      const { frame, token } = host.sent[completed] ?? {};
      const overUs =
        frame === undefined ? Number.POSITIVE_INFINITY : Number(log.at(-1)!.split(" ")[0]) + EPOCH_US + AIRTIME_US;
      const nextUs = Math.min(timerUs, overUs);
      if (nextUs > timeUs) break;
      host.advance(nextUs - host.nowUs, node);
      if (overUs === nextUs) {
        completed++;
        node.onSendOutcome(token!, "sent");
      }
      note();
    }
    host.advance(Math.max(0, timeUs - host.nowUs), node);
  };
  const note = () => {
    for (const { frame } of host.sent.slice(log.length)) {
      const { payload } = decodeFrame(frame)!;
      log.push(`${host.nowUs - EPOCH_US} ${new DataView(payload.buffer, payload.byteOffset).getFloat32(0)}`);
    }
  };
  node.start();
  samplesUs.forEach((atUs, i) => {
    until(EPOCH_US + atUs);
    node.onSample({ firstOrdinal: i, values: Float64Array.of(i), labels: Uint8Array.of(0) }, 0, host.nowUs);
    note();
  });
  until(EPOCH_US + 1e9);
  return log;
}

/** Reference model: uplinks are sent in order, each `transmissions` times. */
function expected({ samplesUs, transmissions, queueMessages }: Case): string[] {
  const log: string[] = [];
  const waiting: number[] = [];
  let freeUs = 0;
  const send = (value: number, atUs: number) => {
    for (let i = 0; i < transmissions; i++) log.push(`${atUs + i * (AIRTIME_US + WINDOWS_US)} ${value}`);
    freeUs = atUs + transmissions * (AIRTIME_US + WINDOWS_US);
  };
  samplesUs.forEach((atUs, value) => {
    while (waiting.length > 0 && freeUs <= atUs) send(waiting.shift()!, freeUs);
    if (freeUs <= atUs) send(value, atUs);
    else if (waiting.length < queueMessages) waiting.push(value);
  });
  for (const value of waiting) send(value, freeUs);
  return log;
}

it("a class A device's uplinks and their times match a reference model", () => {
  const samples = fc.array(fc.integer({ min: 1, max: 6_000_000 }), { maxLength: 12 });
  fc.assert(
    fc.property(
      samples,
      fc.integer({ min: 1, max: 3 }),
      fc.integer({ min: 1, max: 3 }),
      (pauses, transmissions, queueMessages) => {
        let nowUs = 0;
        const samplesUs = pauses.map((pauseUs) => {
          nowUs += pauseUs;
          return nowUs;
        });
        const one = { samplesUs, transmissions, queueMessages };
        expect(sent(one)).toEqual(expected(one));
      },
    ),
  );
  // The comparison detects a wrong queue length.
  const one = { samplesUs: [1, 2, 3, 4], transmissions: 1 };
  expect(sent({ ...one, queueMessages: 1 })).not.toEqual(expected({ ...one, queueMessages: 2 }));
});
