// Our handshake initiator against the responses of the published implementation. It offers `CAPABILITIES`: version 1, zstd,
// XChaCha20-Poly1305, critique, the types f16 and i8, and a space of 384 dimensions with hash 7. That peer sends no salt, so there is
// no session ID and no encryption.
import { describe, expect, it } from "vitest";
import type { Capabilities } from "../../../../../sim/protocol/resonance/handshake/capabilities.ts";
import { readHandshake } from "../../../../../sim/protocol/resonance/handshake/messages.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { CAPABILITIES, Conversation } from "./conversation.ts";

const constantRandom = () => 0.5;

/** The responses of the published specification: ryssroad/resonant.layer-chan.tun, capability_handshake.md. */
describe("a published peer", () => {
  const full = {
    method: "capability",
    v: 1,
    agreed_proto: 1,
    d_model: 384,
    embedding_space_id: "space",
    space_hash32: 7,
    compress: ["zstd"],
    crypto: ["xchacha20poly1305"],
    supports: { critique: true, dtype: ["f16", "i8", "q4", "sparse"] },
  };
  const { embedding_space_id: _, space_hash32: __, ...withoutSpace } = full;
  const reduced = { ...withoutSpace, crypto: ["none"], supports: { critique: false, dtype: ["f16"] } };
  const initiatorAfter = (answer: JsonObject, own: Partial<Capabilities> = {}) => {
    const { initiator } = new Conversation(constantRandom, [{ ...CAPABILITIES, ...own }, CAPABILITIES]);
    initiator.begin();
    initiator.receive(readHandshake(answer)!);
    return initiator;
  };

  it("lists all its capabilities, and the terms are the common subset", () => {
    const terms = {
      protocol: 1,
      compress: "zstd",
      crypto: "none",
      critique: true,
      dtypes: ["f16", "i8"],
      align: false,
    };
    expect(initiatorAfter(full).agreement).toMatchObject({ session: null, terms });
    expect(initiatorAfter(full, { compress: [], critique: false }).agreement?.terms).toMatchObject({
      compress: "none",
      critique: false,
    });
  });

  it("may omit the space in a response with reduced capabilities", () => {
    const { terms, peer } = initiatorAfter(reduced).agreement!;
    expect(terms).toMatchObject({ crypto: "none", critique: false, dtypes: ["f16"] });
    expect(peer).toMatchObject({ spaceHash32: 7, spaceId: "space" });
  });

  it("is refused for another space, another version, or missing required encryption", () => {
    expect(initiatorAfter({ ...full, space_hash32: 8 }).state).toMatchObject({ why: "space-mismatch" });
    expect(initiatorAfter({ ...full, agreed_proto: 2 }).state).toMatchObject({ why: "bad-offer" });
    expect(initiatorAfter(full, { sealedOnly: true }).state).toMatchObject({ why: "bad-offer" });
  });

  it("receives the ping's timestamp in seconds", () => {
    const peers = new Conversation(constantRandom);
    peers.initiator.begin();
    expect(peers.inFlight[0].document).toMatchObject({ method: "ping", ts: 1_767_225_600 });
  });
});
