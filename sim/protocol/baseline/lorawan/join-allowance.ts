/**
 * Airtime budget for Join-Requests, which protects a network when all devices reboot (LoRaWAN 1.0.3, clause 7). As in LoRaMac-node v4.7
 * (RegionCommon.c: `UpdateTimeCredits`), a period's budget may be spent at once.
 */

const S = 1_000_000;
const HOUR_US = 3600 * S;
const DAY_US = 24 * HOUR_US;
/** Start after boot and budget of each period; the latest repeats daily. */
const JOIN_BUDGET_PERIODS = [
  { fromUs: 11 * HOUR_US, mostUs: 8.7 * S },
  { fromUs: HOUR_US, mostUs: 36 * S },
  { fromUs: 0, mostUs: 36 * S },
] as const;

export type JoinBudget = {
  readonly bootedUs: number;
  /** Start of the last request's period, µs since boot, and the airtime used in it. */
  readonly periodUs: number;
  readonly spentUs: number;
};

export function createJoinBudget(bootedUs: number): JoinBudget {
  return { bootedUs, periodUs: 0, spentUs: 0 };
}

/** The budget after one more request; `undefined` if it would be exceeded. */
export function spendJoinBudget(before: JoinBudget, airtimeUs: number, nowUs: number): JoinBudget | undefined {
  const { bootedUs } = before;
  const upUs = nowUs - bootedUs;
  const { fromUs, mostUs: budgetUs } = JOIN_BUDGET_PERIODS.find((one) => one.fromUs <= upUs)!;
  const periodUs = fromUs === JOIN_BUDGET_PERIODS[0].fromUs ? upUs - ((upUs - fromUs) % DAY_US) : fromUs;
  const spentUs = (periodUs === before.periodUs ? before.spentUs : 0) + airtimeUs;
  return spentUs > budgetUs ? undefined : { bootedUs, periodUs, spentUs };
}
