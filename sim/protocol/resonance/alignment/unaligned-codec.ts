/** State codec of the unaligned control: nodes have rotations of one encoder, and read each other's vectors as their own. */
import type { Codeword } from "../../../../models/base/encoder.ts";
import type { Host } from "../../../host.ts";
import { decodeVector, type StateCodec } from "../state-codec.ts";
import { type Packing, VectorError } from "../vector/packing.ts";
import type { NodeEmbeddingSpace, NodeEmbeddingSpaces } from "./embedding-space.ts";
import { bySpace, quantiseLike } from "./rotated-spaces.ts";

/**
 * Gives each node the codec of its space. The simulator applies both rotations on reception, free of charge, so that events have the
 * size that they have with a shared encoder, in any packing.
 * @param shared the codec of the unrotated encoder
 */
export function unalignedCodecs(
  spaces: NodeEmbeddingSpaces,
  shared: StateCodec,
  packing: Packing,
): (host: Host) => StateCodec {
  const { encoder } = spaces.settings;
  const codecs = new Map<NodeEmbeddingSpace, StateCodec>();
  const codecOf = (own: NodeEmbeddingSpace): StateCodec => {
    const misread = bySpace((sender, packed: Uint8Array) => {
      const sent = packing.decode(packed, encoder.dimensions);
      return decodeVector(encoder, own.rotateBack(sender.rotate(sent)), (vector) => quantiseLike(vector, sent));
    });
    return {
      spaceHash32: own.spaceHash32,
      pack: (state: Codeword) => shared.pack(state),
      unpack(event) {
        const decoded = shared.unpack(event);
        if (decoded instanceof VectorError) return decoded;
        const sender = spaces.sensorSpace(event.nodeId, 0);
        return sender === own ? decoded : misread(sender, event.vector);
      },
    };
  };
  return ({ name, isGateway }) => {
    const own = isGateway ? spaces.gatewaySpace() : spaces.sensorSpace(name, 0);
    return codecs.get(own) ?? codecs.getOrInsert(own, codecOf(own));
  };
}
