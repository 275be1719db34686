
/** A message received from a reference program. These have no mesh names, hop counts or ACKs. */
export type InteropMessage =
  | {
      readonly kind: "state";
      /** The sender's name or stream id. */
      readonly source: string;
      /** Since the Unix epoch, if the message has a time. */
      readonly timestampMs: number | undefined;
      /** The sender's label for the state, if any. */
      readonly label: string | undefined;
    }
  | { readonly kind: "critique"; readonly source: string; readonly explanation: string }
  | { readonly kind: "other-space"; readonly source: string; readonly theirs: string; readonly own: string }
  /** A capability request that was answered, or such an answer. */
  | { readonly kind: "greeting" };
