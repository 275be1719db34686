/** False claims in words, for whoever mends them. */

import type { Claim } from "../../../../src/study/conclusion/claims.ts";
import type { Arm } from "../../../../src/study/study.ts";
import type { False } from "./compare.ts";

const number = (value: number | null, without: string) =>
  value === null || !Number.isFinite(value) ? without : String(Number(value.toPrecision(4)));

/** "mqtt (radio.listening.interval 1 s): life claimed 6.6 … 7, fresh worlds say 7.5 (7.4 … 7.6)". */
export function falseWords({ claim, truth, found }: False, arms: readonly Arm[]): string {
  const { arm, against, quantity, range } = claim;
  const whom = against === undefined ? named(arm, arms) : `${named(arm, arms)} ÷ ${named(against, arms)}`;
  const between = ({ low, high }: Claim["range"]) => `${number(low, "−∞")} … ${number(high, "∞")}`;
  return `${whom}: ${quantity} claimed ${between(range)}, ${truth.name} say ${number(found.value, "∞")} (${between(found)})`;
}

function named(id: string, arms: readonly Arm[]): string {
  const arm = arms.find((one) => one.id === id);
  if (arm === undefined) return id;
  const settings = Object.entries(arm.choices).map(([path, value]) => `${path.split(".").slice(-1)} ${value}`);
  return settings.length === 0 ? arm.protocol : `${arm.protocol} (${settings.join(", ")})`;
}
