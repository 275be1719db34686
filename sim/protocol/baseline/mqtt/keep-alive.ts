/** Keep-alive and heartbeat intervals of MQTT and MQTT-SN clients. */
import type { Heartbeat, ProtocolContext } from "../../framework/protocol-model.ts";
import { defaultHeartbeatUs } from "../../semantic-filter/report-rate-limit.ts";

/** The keep-alive is 16 bits of seconds: MQTT 3.1.1 clause 3.1.2.10, MQTT-SN 1.2 §5.4.4. */
const KEEP_ALIVE_MAX_US = 65_535_000_000;
/** Delays the ping, so that a heartbeat reading makes it unnecessary. */
const PING_AFTER_READING_US = 1_000_000;

/** Whether a client connects for each message. Subscribers must stay connected. */
export function connectsPerMessage(
  connection: "kept" | "brief" | undefined,
  { forgetsConnections }: Pick<ProtocolContext, "forgetsConnections">,
): boolean {
  return connection === undefined ? forgetsConnections === true : connection === "brief";
}

export interface KeepAlivePlan {
  /** Idle time before a ping, which only the broker sees, µs; 0 for never. */
  readonly keepAliveUs: number;
  /** Idle time before a heartbeat that carries a reading, µs; `undefined` for never. */
  readonly silenceUs: number | undefined;
}

interface KeepAliveSettings {
  readonly keepAlive: number | undefined;
  readonly will?: string;
  /** The deadband, if any. */
  readonly delta?: number | undefined;
  /** Set for clients that can connect per message. */
  readonly connection?: "kept" | "brief" | undefined;
}

/**
 * Uses the configured keep-alive, or else `reporting.silence`. A ping is then no heartbeat where a reading would correct what a deadband has
 * withheld, as in other protocols, or where remote subscribers get no will.
 */
export function planKeepAlive(settings: KeepAliveSettings, context: ProtocolContext): KeepAlivePlan {
  const { keepAlive, will = "off", connection, delta } = settings;
  if (connectsPerMessage(connection, context)) return { keepAliveUs: 0, silenceUs: defaultHeartbeatUs(context) };
  const silenceUs = defaultHeartbeatUs(context);
  if (silenceUs === undefined) return { keepAliveUs: keepAlive ?? 0, silenceUs };
  const withholdsReadings = delta !== undefined && context.texts === undefined && context.trafficBytes === undefined;
  if (keepAlive !== undefined) {
    // A heartbeat that is due at about the time of the ping comes first, and replaces it.
    const isAlike = Math.abs(keepAlive - silenceUs) <= PING_AFTER_READING_US && keepAlive > PING_AFTER_READING_US;
    const heartbeatUs = isAlike ? keepAlive - PING_AFTER_READING_US : silenceUs;
    return { keepAliveUs: keepAlive, silenceUs: withholdsReadings ? heartbeatUs : undefined };
  }
  const isBrokerEnough = !withholdsReadings && (context.audience === "sink" || will !== "off");
  const keepAliveUs = Math.min(KEEP_ALIVE_MAX_US, isBrokerEnough ? silenceUs : silenceUs + PING_AFTER_READING_US);
  return { keepAliveUs, silenceUs: isBrokerEnough ? undefined : silenceUs };
}

/** The heartbeat guarantees of a plan. */
export function heartbeatGuarantees({ keepAliveUs, silenceUs }: KeepAlivePlan): Heartbeat[] {
  return [
    ...(silenceUs === undefined ? [] : [{ everyUs: silenceUs, carriedBy: "messages" } as const]),
    ...(keepAliveUs === 0 ? [] : [{ everyUs: keepAliveUs, carriedBy: "connection" } as const]),
  ];
}
