/** `only: urgent` publishes only texts of urgent priority, like a syslog filter. */
import { type ProtocolContext, ProtocolSettingError } from "../../mesh/protocol-model.ts";
import { planKeepAlive } from "./sign-of-life.ts";

type OnlySetting = "urgent" | undefined;

type OnlyValues = Parameters<typeof planKeepAlive>[0] & { readonly only: OnlySetting };

/**
 * The sample filter for `only`, or `undefined`.
 * @throws ProtocolSettingError if texts have no priority, or heartbeats would repeat the last one
 */
export function urgentFilter(values: OnlyValues, context: ProtocolContext): ((value: number) => boolean) | undefined {
  if (values.only === undefined) return undefined;
  const urgent = context.texts?.urgent;
  if (urgent === undefined)
    throw new ProtocolSettingError(
      "nodes do not know which of their samples are urgent",
      ["only"],
      "name the column of a priority under sensor.event, and those of its values that count under sensor.eventValues",
    );
  if (planKeepAlive(values, context).silenceUs !== undefined)
    throw new ProtocolSettingError(
      "nodes repeat their last message as a heartbeat here, which would be an old alarm",
      ["only"],
      "write will: sensors/{node}/status, so that the broker reports which nodes are alive",
    );
  return (value) => urgent.has(value);
}

export function urgentOnlyNotes(only: OnlySetting, { texts }: Pick<ProtocolContext, "texts">): readonly string[] {
  if (only === undefined || texts?.urgent === undefined) return [];
  const { size } = texts.urgent;
  return [
    `Only texts with a priority that counts are published: ${size} of the ${texts.texts.length} different ones. That all is well again is not among them.`,
  ];
}
