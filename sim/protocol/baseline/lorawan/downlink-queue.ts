/**
 * The commands that wait at the network server for their devices. Each gateway runs a replica of the server, so they keep their copies
 * of the queue equal over the backhaul.
 */

import { isSameBytes } from "../../../../models/base/bytes.ts";
import type { Host } from "../../../host.ts";

/** An application's message for a device, by the device's name. */
export type Downlink = { readonly to: string; readonly payload: Uint8Array };

/** What one replica tells the others. A replica that has booted asks for the whole queue, since it has missed changes. */
export type QueueChange =
  | { readonly change: "added" | "sent"; readonly downlink: Downlink }
  | { readonly change: "asked" }
  | { readonly change: "copied"; readonly downlinks: readonly Downlink[] };

export class DownlinkQueue {
  readonly #host: Host;
  readonly #perDeviceMax: number;
  /** By device, oldest first. */
  #waiting: Map<string, Downlink[]>;
  #awaitsCopy = false;

  /** @param saved a {@link snapshot} to restore */
  constructor(host: Host, perDeviceMax: number, saved: readonly Downlink[] = []) {
    this.#host = host;
    this.#perDeviceMax = perDeviceMax;
    this.#waiting = Map.groupBy(saved, ({ to }) => to);
  }

  start(): void {
    this.#awaitsCopy = true;
    this.#share({ change: "asked" });
  }

  waitingFor(device: string): readonly Downlink[] {
    return this.#waiting.get(device) ?? [];
  }

  /** Queues a command, unless its device's queue is full. */
  add(downlink: Downlink): void {
    if (this.waitingFor(downlink.to).length < this.#perDeviceMax) this.#make({ change: "added", downlink });
    else this.#host.note("crowded-out");
  }

  /** A command is sent once, and not acknowledged. */
  markSent(downlink: Downlink): void {
    this.#make({ change: "sent", downlink });
  }

  apply(update: QueueChange): void {
    if (update.change === "asked") this.#share({ change: "copied", downlinks: this.snapshot() });
    else if (update.change === "copied") this.#takeCopy(update.downlinks);
    else {
      const { to, payload } = update.downlink;
      const others = this.waitingFor(to).filter((other) => !isSameBytes(other.payload, payload));
      this.#waiting.set(to, update.change === "added" ? [...others, update.downlink] : others);
    }
  }

  snapshot(): readonly Downlink[] {
    return [...this.#waiting.values()].flat();
  }

  #takeCopy(downlinks: readonly Downlink[]): void {
    if (this.#awaitsCopy) this.#waiting = Map.groupBy(downlinks, ({ to }) => to);
    this.#awaitsCopy = false;
  }

  #make(update: QueueChange): void {
    this.apply(update);
    this.#share(update);
  }

  #share(update: QueueChange): void {
    this.#host.sendBackhaul?.(update);
  }
}
