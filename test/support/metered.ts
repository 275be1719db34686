/** Instrumented arrays that count accesses, as an independent check of the counts that a compute kernel reports. */
import type { NumericArray } from "../../models/encoder/kernels/counted-kernels.ts";

/** The measured access counts. */
export class Meter {
  /** Bytes of elements read or written. */
  bytes = 0;
  /** How often arithmetic took the value of an element that was read. */
  uses = 0;
}

/** Wraps an array so that reads, writes and arithmetic uses of its elements are counted. */
export function metered(array: Int8Array | Int32Array | Uint32Array, meter: Meter): NumericArray {
  const element = (value: number) => ({
    valueOf() {
      meter.uses++;
      return value;
    },
  });
  return new Proxy(array, {
    get(target, name) {
      const value = Reflect.get(target, name);
      if (typeof name !== "string" || !/^\d+$/.test(name)) return value;
      meter.bytes += target.BYTES_PER_ELEMENT;
      return element(value);
    },
    set(target, name, value) {
      meter.bytes += target.BYTES_PER_ELEMENT;
      return Reflect.set(target, name, Number(value));
    },
  }) as unknown as NumericArray;
}
