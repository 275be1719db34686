/**
 * Both ends of a device's LoRaWAN session, for protocols that leave LoRaWAN's header to the link layer. The ends learn of each other only
 * through frames that arrive. The session survives a reboot, as with activation by personalisation (ABP).
 */
import { DEFAULT_NETWORK_SERVER } from "../../lorawan/adr-algorithms.ts";
import { DeviceAdr } from "../../lorawan/device-adr.ts";
import { type AdrFields, FCNT_MODULUS } from "../../lorawan/link-adr-commands.ts";
import { pendingRequest, type ServerLinkState, updateLink } from "../../lorawan/server-adr.ts";
import type { LorawanRadio } from "../../lorawan-host.ts";

interface Reception {
  readonly gateway: number;
  readonly signalToNoiseDb: number;
}

export class DeviceSession {
  readonly adr: DeviceAdr;
  /** Receptions of the last uplink that any gateway received, best first. */
  receptions: Reception[] = [];
  private receivedUs = -1;
  private readonly device: number;
  private readonly radio: LorawanRadio | undefined;
  /** The header of the current uplink. */
  private uplink: AdrFields & { readonly counter: number } = { counter: -1 };
  private link: ServerLinkState | null = null;

  /** @param radio `undefined` if data rates are fixed */
  constructor(device: number, radio: LorawanRadio | undefined) {
    this.device = device;
    this.radio = radio;
    this.adr = new DeviceAdr({ lorawan: radio });
  }

  /** Whether the server answers the current uplink even without data. */
  get needsAnswer(): boolean {
    return this.uplink.asksForAnswer === true || pendingRequest(this.link) !== undefined;
  }

  /** Starts an uplink, and returns its MAC commands. */
  startUplink(spareBytes: number): Uint8Array | undefined {
    this.uplink = { ...this.adr.nextUplink(spareBytes), counter: (this.uplink.counter + 1) % FCNT_MODULUS };
    return this.uplink.options;
  }

  /** The MAC commands for a downlink, if they fit. */
  downlinkOptions(spareBytes: number): Uint8Array | undefined {
    const request = pendingRequest(this.link);
    return request !== undefined && request.length <= spareBytes ? request : undefined;
  }

  /** Records a gateway's copy of the transmission that began at `startUs`. */
  addReception(startUs: number, reception: Reception): void {
    if (!this.wasReceived(startUs)) this.receptions = [];
    this.receivedUs = startUs;
    this.receptions.push(reception);
    this.receptions.sort((a, b) => b.signalToNoiseDb - a.signalToNoiseDb);
  }

  /** Whether any gateway received the transmission that began at `startUs`. */
  wasReceived(startUs: number): boolean {
    return this.receivedUs === startUs;
  }

  /** Runs the server's ADR on the current uplink, once its receptions are complete. */
  adapt(): void {
    if (this.radio === undefined) return;
    const best = { ...this.receptions[0], dataRate: this.radio.dataRateOf(this.device) };
    this.link = updateLink(this.link, this.uplink, best, DEFAULT_NETWORK_SERVER, this.radio.dataRates);
  }
}
