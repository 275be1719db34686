/** Configuration shared by all nodes of a LoRaWAN network. */
import type { NumericIds } from "../name-numbers.ts";
import type { SampleReporterSettings } from "../sample-reporter.ts";
import type { DeviceStackName } from "./device-stacks.ts";
import type { NetworkServerName } from "./network-servers.ts";
import type { UplinkSettings } from "./uplinks.ts";

export interface LorawanNetwork {
  /** Device addresses by name. */
  readonly addresses: NumericIds;
  readonly reporter: SampleReporterSettings;
  readonly uplinks: UplinkSettings;
  readonly server: NetworkServerName;
  /** Whether devices join at every boot; `undefined`: only after a power loss. */
  readonly joins: boolean | undefined;
  /** Selects the join strategy. */
  readonly deviceStack: DeviceStackName;
}

/** A network without an assigned NetID has 25-bit device addresses (LoRaWAN Backend Interfaces 1.0, NetID type 0). */
export const DEVICE_ADDRESS_MAX = 33_554_431;
