/** Texts by priority: a node publishes what its own priority calls urgent, as syslog's filters do. */
import { type ProtocolContext, ProtocolSettingError } from "../../mesh/protocol-model.ts";
import { lifeSignsOf } from "./sign-of-life.ts";

type Only = "urgent" | undefined;

type Values = Parameters<typeof lifeSignsOf>[0] & { readonly only: Only };

/**
 * Which samples are published; `undefined`: any.
 * @throws ProtocolSettingError where texts have no priority, or the last one would be repeated as a sign of life
 */
export function wantedBy(values: Values, context: ProtocolContext): ((value: number) => boolean) | undefined {
  if (values.only === undefined) return undefined;
  const urgent = context.texts?.urgent;
  if (urgent === undefined)
    throw new ProtocolSettingError(
      "nodes do not know which of their samples are urgent",
      ["only"],
      "name the column of a priority under sensor.event, and those of its values that count under sensor.eventValues",
    );
  if (lifeSignsOf(values, context).silenceUs !== undefined)
    throw new ProtocolSettingError(
      "nodes repeat their last message as a heartbeat here, which would be an old alarm",
      ["only"],
      "write will: sensors/{node}/status, so that the broker reports which nodes are alive",
    );
  return (value) => urgent.has(value);
}

export function onlyNotes(only: Only, { texts }: Pick<ProtocolContext, "texts">): readonly string[] {
  if (only === undefined || texts?.urgent === undefined) return [];
  const { size } = texts.urgent;
  return [
    `Only texts with a priority that counts are published: ${size} of the ${texts.texts.length} different ones. That all is well again is not among them.`,
  ];
}
