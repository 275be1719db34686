import { describe, expect, it } from "vitest";
import type { Capabilities } from "../../../../../sim/protocol/resonance/handshake/capabilities.ts";
import { readHandshake } from "../../../../../sim/protocol/resonance/handshake/messages.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/vframe/json-slice.ts";
import { CAPABILITIES, Conversation } from "./conversation.ts";

const half = () => 0.5;

/** The responses of the published specification: ryssroad/resonant.layer-chan.tun, capability_handshake.md. */
describe("a published peer", () => {
  const full = {
    ...{ method: "capability", v: 1, agreed_proto: 1, d_model: 384, embedding_space_id: "space", space_hash32: 7 },
    ...{ compress: ["zstd"], crypto: ["xchacha20poly1305"] },
    supports: { critique: true, dtype: ["f16", "i8", "q4", "sparse"] },
  };
  const { embedding_space_id: _, space_hash32: __, ...unnamed } = full;
  const reduced = { ...unnamed, crypto: ["none"], supports: { critique: false, dtype: ["f16"] } };
  const agreedOn = (answer: JsonObject, own: Partial<Capabilities> = {}) => {
    const { initiator } = new Conversation(half, [{ ...CAPABILITIES, ...own }, CAPABILITIES]);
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
    expect(agreedOn(full).agreement).toMatchObject({ session: null, terms });
    expect(agreedOn(full, { compress: [], critique: false }).agreement?.terms).toMatchObject({
      compress: "none",
      critique: false,
    });
  });

  it("may omit the space in a response with reduced capabilities", () => {
    const { terms, peer } = agreedOn(reduced).agreement!;
    expect(terms).toMatchObject({ crypto: "none", critique: false, dtypes: ["f16"] });
    expect(peer).toMatchObject({ spaceHash32: 7, spaceId: "space" });
  });

  it("is refused for another space, another version, or missing required encryption", () => {
    expect(agreedOn({ ...full, space_hash32: 8 }).state).toMatchObject({ why: "space-mismatch" });
    expect(agreedOn({ ...full, agreed_proto: 2 }).state).toMatchObject({ why: "bad-offer" });
    expect(agreedOn(full, { sealedOnly: true }).state).toMatchObject({ why: "bad-offer" });
  });

  it("receives the ping's timestamp in seconds", () => {
    const peers = new Conversation(half);
    peers.initiator.begin();
    expect(peers.inFlight[0].document).toMatchObject({ method: "ping", ts: 1_767_225_600 });
  });
});
