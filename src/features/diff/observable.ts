/** Observable events of a run, in a form that is comparable across seeds and node sets. */

interface ObservableBase {
  readonly atUs: number;
  readonly node: string;
}

/** One observable, with exactly the fields that the digest covers. */
export type Observable =
  | (ObservableBase & { readonly what: "boot" | "death" })
  | (ObservableBase & {
      readonly what: "frame on air";
      /** The destination; `null` for broadcast. */
      readonly to: string | null;
      /** Including all headers. */
      readonly onAirBytes: number;
      /** The link-layer payload; empty for an acknowledgement. */
      readonly frame: Uint8Array;
    })
  | (ObservableBase & { readonly what: "copies on air"; readonly copies: number; readonly airtimeUs: number })
  | (ObservableBase & { readonly what: "frame outcome"; readonly from: string; readonly outcome: string })
  | (ObservableBase & {
      readonly what: "delivery";
      readonly origin: string;
      readonly timestampMs: number;
      /** `null` if the message carries no value. */
      readonly value: number | null;
      /** For texts and multi-quantity samples: the symbol's number, and its text in `said`. */
      readonly number?: number;
      readonly said?: string;
      readonly hops: number;
    });

/** An observable as plain data, with frame bytes in hex. */
export function observableDocument(observable: Observable): { readonly [name: string]: string | number | null } {
  if (observable.what !== "frame on air") return { ...observable };
  return { ...observable, frame: Buffer.from(observable.frame).toString("hex") };
}

/** Exact equality; 0 and −0 differ. */
export function observablesEqual(a: Observable, b: Observable): boolean {
  const leftDocument = observableDocument(a);
  const other = observableDocument(b);
  return a.what === b.what && Object.keys(leftDocument).every((name) => Object.is(leftDocument[name], other[name]));
}
