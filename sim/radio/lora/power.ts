/** With how much power radios send where no setting says so. */
import { type Board, boardRadio } from "../../../models/board/board.ts";
import type { LoraConfig } from "./radio-plan.ts";

/** Default LoRaWAN power. ETSI EN 300 220-2 allows 25 mW in all bands. */
export const LORAWAN_DBM = 14;

/**
 * Default transmit power. Meshes use the maximum that region and radio allow (Meshtastic 2.7, RadioInterface.cpp: `limitPower`; MeshCore
 * 1.17 uses each board's maximum, `LORA_TX_POWER`). All nodes use the same power, so the weakest board sets it.
 * @param boards of all nodes, each with a LoRa radio
 */
export function defaultPowerDbm({ network, mostDbm }: LoraConfig, boards: readonly Board[]): number {
  if (network === "lorawan") return LORAWAN_DBM;
  let powerDbm = mostDbm;
  for (const board of new Set(boards)) {
    const { transmitA } = boardRadio(board, "lora");
    powerDbm = Math.min(powerDbm, transmitA[transmitA.length - 1][0]);
  }
  return powerDbm;
}
