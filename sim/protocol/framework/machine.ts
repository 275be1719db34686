/** Compute capabilities of nodes, for protocols that distribute work among them. */
import type { Address } from "../../host.ts";

/** Memory and throughput of a processor. */
export interface MachineSpeed {
  /** Memory available to a model, bytes. */
  readonly memoryBytes: number;
  /** Memory bandwidth for reading weights, bytes/s. */
  readonly bytesPerS: number;
  /** Operations per second (a multiply-accumulate is two). */
  readonly operationsPerS: number;
  /** Fixed overhead per layer, µs. */
  readonly layerUs: number;
}

export interface Machine extends MachineSpeed {
  readonly name: string;
  readonly address: Address;
  /** The only machines that it can send to, if it has wired or abstract links. */
  readonly linkedTo?: readonly Address[];
  /** The accelerator for ternary weights, if any. */
  readonly accelerator?: MachineSpeed;
}
