/**
 * A power-saving sensor sleeps between readings with its radio off, so it neither receives nor relays.
 * Source: src/modules/Telemetry/EnvironmentTelemetry.cpp, src/mesh/MeshModule.cpp.
 */
import type { Host, PlainData } from "../../../host.ts";

export const SLEEP_TIMER = 8;
const US_PER_S = 1e6;
/**
 * After waking, the firmware sends node info at 30 s, position at 45, device metrics at 60 and the reading at 75, and sleeps at 80. Here
 * the reading goes first, to be equally fresh.
 */
const AWAKE_US = 80 * US_PER_S;
/** Sleep is postponed while a frame is on the air. */
const SLEEP_RETRY_US = US_PER_S;
/** Node info is sent at each wake-up unless sent within this time (`NodeInfoModule::allocReply`). */
export const NODE_INFO_MIN_GAP_US = 600 * US_PER_S;

export class SensorSleep {
  readonly #host: Host;
  #isAsleep: boolean;

  constructor(host: Host, state?: PlainData) {
    this.#host = host;
    this.#isAsleep = state === true;
  }

  get isAsleep(): boolean {
    return this.#isAsleep;
  }

  /** The radio is on at boot. */
  start(): void {
    this.#isAsleep = false;
    this.#host.setTimer(SLEEP_TIMER, AWAKE_US);
  }

  /** Wakes the node to send; returns whether it was asleep. */
  wake(): boolean {
    const wasAsleep = this.#isAsleep;
    this.start();
    if (wasAsleep) this.#host.restRadio?.(false);
    return wasAsleep;
  }

  /** Ends the awake period; returns whether the node is now asleep. */
  onTimer(isSending: boolean): boolean {
    if (isSending) this.#host.setTimer(SLEEP_TIMER, SLEEP_RETRY_US);
    else this.#host.restRadio?.(true);
    this.#isAsleep = !isSending;
    return this.#isAsleep;
  }

  snapshot(): PlainData {
    return this.#isAsleep;
  }
}
