/** Optional settings that can affect battery life more than airtime does. */
import type { Settings } from "./resolved.ts";

/** Battery cell type, temperature, idle current of peripherals, and processor awake time per message. */
export type UnspecifiedInput = "cell" | "temperature" | "parts" | "awake";

/** Lists those that a scenario leaves unspecified for any node. */
export function findUnspecifiedInputs({
  battery,
  nodes,
}: Pick<Settings, "battery" | "nodes">): readonly UnspecifiedInput[] {
  const batteries = [battery, ...(nodes.groups ?? []).flatMap((group) => group.battery ?? [])];
  const lacksTemperature = (battery: (typeof batteries)[number]) =>
    !("capacity" in battery) && battery.temperature === undefined;
  return [
    ...(batteries.some((battery) => "capacity" in battery) ? (["cell"] as const) : []),
    ...(batteries.some(lacksTemperature) ? (["temperature"] as const) : []),
    ...(nodes.draws === undefined ? (["parts"] as const) : []),
    ...(nodes.awake === undefined ? (["awake"] as const) : []),
  ];
}
