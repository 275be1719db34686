/** A packet buffered at the access point until a light-sleeping device's next beacon. */
import type { Kernel } from "../../kernel/kernel.ts";

export interface HeldPacket {
  /** The access point. */
  readonly node: number;
  readonly frame: Uint8Array;
  readonly token: number;
}

export class PowerSaveBuffer {
  private readonly kernel: Kernel;
  private readonly beaconUs: number;
  private readonly kind: number;
  private readonly byDevice = new Map<number, HeldPacket[]>();

  /** @param heard called at the beacon with a device's buffered packets */
  constructor(kernel: Kernel, beaconUs: number, heard: (device: number, packets: readonly HeldPacket[]) => void) {
    this.kernel = kernel;
    this.beaconUs = beaconUs;
    this.kind = kernel.register("beacon", (device) => {
      const packets = this.byDevice.get(device) ?? [];
      this.byDevice.delete(device);
      heard(device, packets);
    });
  }

  hold(device: number, packet: HeldPacket): void {
    const waiting = this.byDevice.get(device);
    if (waiting !== undefined) {
      waiting.push(packet);
      return;
    }
    this.byDevice.set(device, [packet]);
    this.kernel.after(this.beaconUs - (this.kernel.nowUs % this.beaconUs), device, this.kind);
  }
}
