/**
 * Wraps each mesh frame in one V-Frame datagram. Mesh frames are not latent states, so they travel as the attachment of a Sync. The stream
 * id is the sender's address, and the CRC detects corruption.
 */
import { decodeFrame } from "../../../sim/protocol/resonance/vframe/decode.ts";
import { encodeFrame } from "../../../sim/protocol/resonance/vframe/encode.ts";
import { FrameError } from "../../../sim/protocol/resonance/vframe/frame-error.ts";
import { FRAME_BYTES_MAX, MODALITY } from "../../../sim/protocol/resonance/vframe/layout.ts";
import { readMessage, sync } from "../../../sim/protocol/resonance/vframe/message.ts";
import { byteSlice } from "../../../sim/protocol/resonance/vframe/tensor.ts";

/** The Sync method; `x-` marks an extension. */
const METHOD = "x-mesh";
/** Maximum UDP payload over IPv4: 65,535 less the IP and UDP headers (RFC 768, RFC 791). */
export const DATAGRAM_BYTES_MAX = Math.min(FRAME_BYTES_MAX, 65_507);

export interface MeshEnvelope {
  readonly frame: Uint8Array;
  /** The sender's address. */
  readonly sender: number;
  /** Sequence number per sender and link. */
  readonly number: bigint;
  /** Network identifier, which keeps two networks on one machine apart. */
  readonly space: number;
  /** Name of the sender's embedding space, if any. */
  readonly spaceName?: string | undefined;
}

/**
 * Encodes a datagram.
 * @throws FrameError `too-long`, or `out-of-range` if a number does not fit its field
 */
export function encodeEnvelope({ frame, sender, number, space, spaceName }: MeshEnvelope): Uint8Array {
  const datagram = encodeFrame({
    ...sync({ method: METHOD, ...(spaceName !== undefined && { space: spaceName }) }, [byteSlice(frame)]),
    streamId: sender,
    frameSeq: number,
    spaceHash32: space,
    modality: MODALITY.mixed,
  });
  if (datagram.length > DATAGRAM_BYTES_MAX)
    throw new FrameError("too-long", { found: `${datagram.length} bytes`, expected: `at most ${DATAGRAM_BYTES_MAX}` });
  return datagram;
}

/**
 * Decodes a datagram, copying the frame.
 * @throws FrameError only
 */
export function decodeEnvelope(datagram: Uint8Array): MeshEnvelope {
  const { streamId, frameSeq, spaceHash32, ...rest } = decodeFrame(datagram);
  const message = readMessage(rest);
  const isMesh = message.kind === "sync" && message.document.method === METHOD && message.attachments.length === 1;
  if (!isMesh)
    throw new FrameError("bad-message", { found: `a ${message.kind}`, expected: `a Sync of ${METHOD} and one slice` });
  const frame = new Uint8Array(message.attachments[0].payload);
  const { space: name } = message.document;
  const spaceName = typeof name === "string" ? { spaceName: name } : {};
  return { frame, sender: streamId, number: frameSeq, space: spaceHash32, ...spaceName };
}
