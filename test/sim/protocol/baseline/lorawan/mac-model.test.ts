// The uplinks of a LoRaWAN class A device on a fake host, against a simple model of its queue. `transmissions` is NbTrans.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { decodeFrame } from "../../../../../sim/protocol/baseline/lorawan/frame.ts";
import { lorawan } from "../../../../../sim/protocol/baseline/lorawan/lorawan.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { EPOCH_US, FakeHost } from "../../../../support/fake-host.ts";

const AIRTIME_US = 50_000;
/** Six seconds to the second window, and six symbols of spreading factor 12. */
const RECEIVE_WINDOWS_US = 6_196_608;

interface Case {
  /** Sample times, µs; each sample's value is its index. */
  readonly samplesUs: readonly number[];
  readonly transmissions: number;
  readonly queueMessages: number;
}

/** The time is in µs since boot. */
interface Uplink {
  readonly atUs: number;
  readonly value: number;
}

function actualUplinks({ samplesUs, transmissions, queueMessages }: Case): Uplink[] {
  const settings = defaultsOf(lorawan.parameters, { transmissions, queueMessages });
  const host = new FakeHost();
  const node = lorawan.build(settings, { encoder: undefined, epochMs: 0, audience: "sink" }).create(host);
  const log: Uplink[] = [];
  let completed = 0;
  /** Advances the clock, and completes each transmission after its airtime. */
  const runUntil = (timeUs: number) => {
    for (;;) {
      const timerUs = host.earliestTimer()?.dueUs ?? Number.POSITIVE_INFINITY;
      const { frame, token } = host.sent[completed] ?? {};
      const transmissionEndUs =
        frame === undefined ? Number.POSITIVE_INFINITY : log.at(-1)!.atUs + EPOCH_US + AIRTIME_US;
      const nextUs = Math.min(timerUs, transmissionEndUs);
      if (nextUs > timeUs) break;
      host.advance(nextUs - host.nowUs, node);
      if (transmissionEndUs === nextUs) {
        completed++;
        node.onSendOutcome(token!, "sent");
      }
      logNewUplinks();
    }
    host.advance(Math.max(0, timeUs - host.nowUs), node);
  };
  const logNewUplinks = () => {
    for (const { frame } of host.sent.slice(log.length)) {
      const { payload } = decodeFrame(frame)!;
      const value = new DataView(payload.buffer, payload.byteOffset).getFloat32(0);
      log.push({ atUs: host.nowUs - EPOCH_US, value });
    }
  };
  node.start();
  samplesUs.forEach((atUs, i) => {
    runUntil(EPOCH_US + atUs);
    node.onSample({ firstOrdinal: i, values: Float64Array.of(i), labels: Uint8Array.of(0) }, 0, host.nowUs);
    logNewUplinks();
  });
  runUntil(EPOCH_US + 1e9);
  return log;
}

/** Reference model: uplinks are sent in order, each `transmissions` times. */
function modelUplinks({ samplesUs, transmissions, queueMessages }: Case): Uplink[] {
  const log: Uplink[] = [];
  const waiting: number[] = [];
  let freeUs = 0;
  const send = (value: number, atUs: number) => {
    for (let i = 0; i < transmissions; i++) log.push({ atUs: atUs + i * (AIRTIME_US + RECEIVE_WINDOWS_US), value });
    freeUs = atUs + transmissions * (AIRTIME_US + RECEIVE_WINDOWS_US);
  };
  samplesUs.forEach((atUs, value) => {
    while (waiting.length > 0 && freeUs <= atUs) send(waiting.shift()!, freeUs);
    if (freeUs <= atUs) send(value, atUs);
    else if (waiting.length < queueMessages) waiting.push(value);
  });
  for (const value of waiting) send(value, freeUs);
  return log;
}

it("a class A device's uplinks and their times match a reference model", async () => {
  const samples = fc.array(fc.integer({ min: 1, max: 6_000_000 }), { maxLength: 12 });
  await fc.assert(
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
        const testCase = { samplesUs, transmissions, queueMessages };
        expect(actualUplinks(testCase)).toEqual(modelUplinks(testCase));
      },
    ),
  );
  // The comparison detects a wrong queue length.
  const testCase = { samplesUs: [1, 2, 3, 4], transmissions: 1 };
  expect(actualUplinks({ ...testCase, queueMessages: 1 })).not.toEqual(modelUplinks({ ...testCase, queueMessages: 2 }));
});
