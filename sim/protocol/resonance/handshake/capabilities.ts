/** Node capabilities and the negotiation of session terms. */
import { formatHex } from "../v-frames/frame-error.ts";
import type { JsonObject } from "../v-frames/json-slice.ts";

/** Supported algorithms other than "none", in order of preference. */
export const COMPRESSIONS = ["zstd"] as const;
export const CIPHERS = ["xchacha20poly1305"] as const;
export const DTYPE_IDS = ["f16", "i8", "q4", "sparse"] as const;

export type Capabilities = {
  /** Supported protocol versions. */
  readonly protocols: readonly number[];
  /** Vector dimensions. */
  readonly dModel: number;
  readonly spaceId: string;
  readonly spaceHash32: number;
  /** In order of preference; empty for none. */
  readonly compress: readonly string[];
  readonly crypto: readonly string[];
  /** Refuses unencrypted sessions. Not advertised. */
  readonly sealedOnly?: boolean;
  readonly critique: boolean;
  readonly dtypes: readonly string[];
  /** Whether it can align its space with another. */
  readonly align: boolean;
  /** `x-` fields, preserved as received. */
  readonly extensions?: JsonObject;
  /** The same within `supports`. */
  readonly supportExtensions?: JsonObject;
};

/** The first protocol version with float16 vectors, and none of the options. */
export const PLAIN_CAPABILITIES = {
  protocols: [1],
  compress: [],
  crypto: [],
  critique: false,
  dtypes: ["f16"],
  align: false,
};

/** Space hash of a peer that names none, and so accepts the proposed space. */
export const UNSPECIFIED_SPACE = -1;

/** Formats a space with its hash, since two spaces can share name and dimensions. */
export function formatSpace({ spaceId, dModel, spaceHash32 }: Capabilities): string {
  return `${spaceId} (${dModel} dimensions, hash ${formatHex(spaceHash32, 4)})`;
}

/** The negotiated terms of a session. */
export type Terms = {
  readonly protocol: number;
  readonly compress: "zstd" | "none";
  readonly crypto: "xchacha20poly1305" | "none";
  readonly critique: boolean;
  readonly dtypes: readonly string[];
  /** The spaces differ and must be aligned before vectors are exchanged. */
  readonly align: boolean;
};

/** Why negotiation failed. */
export interface Refusal {
  readonly code: string;
  readonly message: string;
  /** For a space mismatch, the refusing side's space and the peer's. */
  readonly expected: string | number;
  readonly got: string | number;
}

/**
 * Computes the terms that the responder (`local`) offers. Features that only one side has are dropped. Refuses only without a common
 * version, for unalignable spaces, or if required encryption is unavailable.
 * @param isSalted whether the initiator sent salt, which encryption needs
 */
export function negotiate(local: Capabilities, peer: Capabilities, isSalted: boolean): Terms | Refusal {
  const common = local.protocols.filter((version) => peer.protocols.includes(version));
  if (common.length === 0)
    return {
      code: "VERSION_MISMATCH",
      message: "No common protocol version.",
      expected: local.protocols.join(", "),
      got: peer.protocols.join(", "),
    };
  const isSameSpace = local.spaceHash32 === peer.spaceHash32 && local.dModel === peer.dModel;
  if (!isSameSpace && !(local.align && peer.align && local.dModel === peer.dModel)) return spaceMismatch(local, peer);
  const crypto = isSalted ? firstCommon(CIPHERS, local.crypto, peer.crypto) : "none";
  // Prevents a downgrade by an attacker who strips the ciphers from an offer.
  if (local.sealedOnly === true && crypto === "none")
    return {
      code: "SEAL_REQUIRED",
      message: "Plaintext is not allowed here; encryption needs a common cipher and a salt from each side.",
      expected: local.crypto.join(", "),
      got: peer.crypto.join(", "),
    };
  return {
    protocol: common.reduce((best, version) => Math.max(best, version)),
    compress: firstCommon(COMPRESSIONS, local.compress, peer.compress),
    crypto,
    critique: local.critique && peer.critique,
    dtypes: DTYPE_IDS.filter((name) => local.dtypes.includes(name) && peer.dtypes.includes(name)),
    align: !isSameSpace,
  };
}

/** The refusal for spaces that cannot be aligned, e.g. of different dimensions. */
export function spaceMismatch(local: Capabilities, peer: Capabilities): Refusal {
  return {
    code: "SPACE_MISMATCH",
    message: "The embedding spaces differ, and cannot be aligned.",
    expected: formatSpace(local),
    got: formatSpace(peer),
  };
}

function firstCommon<W extends string>(
  supported: readonly W[],
  a: readonly string[],
  b: readonly string[],
): W | "none" {
  return supported.find((name) => a.includes(name) && b.includes(name)) ?? "none";
}
