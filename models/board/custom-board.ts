/** Custom boards: a catalogue board with user-specified currents. */
import type { Board, BoardRadios, RadioFigures } from "./board.ts";

/** Whole-board currents, A. Omitted values are derived from the catalogue board. */
export interface CustomCurrents {
  readonly sleep?: number | undefined;
  readonly cpu?: number | undefined;
  readonly receive?: number | undefined;
  readonly transmit?: number | undefined;
}

/**
 * Returns the board with custom currents. A change in sleep current shifts every state that has no custom current.
 * @throws RangeError if an active state would draw no more than sleep
 */
export function withCurrents(board: Board, custom: CustomCurrents): Board {
  const sleepA = custom.sleep ?? board.sleepA;
  const shift = (currentA: number) => currentA + sleepA - board.sleepA;
  const cpuA = custom.cpu ?? shift(board.cpuA);
  const radios = Object.fromEntries(
    Object.entries(board.radios).map(([kind, radio]) => [kind, withRadioCurrents(radio, custom, shift)]),
  ) as BoardRadios;
  const radioFigures: readonly RadioFigures[] = Object.values(radios);
  const minA = Math.min(cpuA, ...radioFigures.flatMap(({ receiveA, transmitA }) => [receiveA, transmitA[0][1]]));
  if (!(sleepA < minA)) throw new RangeError("a board that draws no more awake than asleep");
  return { ...board, sleepA, cpuA, radios };
}

/** Intermediate states (crystal, light sleep, standby, CAD) are capped at the receive current. */
function withRadioCurrents<R extends NonNullable<BoardRadios[keyof BoardRadios]>>(
  radio: R,
  { receive, transmit }: CustomCurrents,
  shift: (currentA: number) => number,
): R {
  const receiveA = receive ?? shift(radio.receiveA);
  const capped = (currentA: number) => Math.min(shift(currentA), receiveA);
  const transmitA = radio.transmitA.map(([powerDbm, currentA]) => [powerDbm, transmit ?? shift(currentA)] as const);
  if ("crystalA" in radio) return { ...radio, receiveA, transmitA, crystalA: capped(radio.crystalA) };
  if ("associatedA" in radio) return { ...radio, receiveA, transmitA, associatedA: capped(radio.associatedA) };
  if (!("standbyA" in radio)) return { ...radio, receiveA, transmitA };
  const { standbyA, detectA, firmwares } = radio;
  const custom = { ...radio, receiveA, transmitA, standbyA: capped(standbyA), detectA: capped(detectA) };
  if (firmwares === undefined) return custom;
  // A measured receive current already includes the firmware's effect.
  if (receive !== undefined) return { ...custom, firmwares: {} };
  const shiftedFirmwares = Object.entries(firmwares).map(([name, { awakeA, phoneA, savingA, deepSleepA }]) => {
    // A custom sleep current also replaces the deep-sleep current.
    const keepsDeepSleep = deepSleepA !== undefined && shift(0) === 0;
    const withPhone = phoneA !== undefined && { phoneA: shift(phoneA) };
    const shifted = { awakeA: shift(awakeA), ...withPhone, savingA: shift(savingA) };
    return [name, keepsDeepSleep ? { ...shifted, deepSleepA } : shifted];
  });
  return { ...custom, firmwares: Object.fromEntries(shiftedFirmwares) };
}
