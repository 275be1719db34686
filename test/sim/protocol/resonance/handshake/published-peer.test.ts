import { describe, expect, it } from "vitest";
import type { Capabilities } from "../../../../../sim/protocol/resonance/handshake/capabilities.ts";
import { readHandshake } from "../../../../../sim/protocol/resonance/handshake/messages.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/vframe/json-slice.ts";
import { CAPABILITIES, Conversation } from "./conversation.ts";

const half = () => 0.5;

/** The answers of the published specification, in the words of ryssroad/resonant.layer-chan.tun, capability_handshake.md. */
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

  it("names all that it can, of which holds what both can", () => {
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

  it("need not name the space again where it can less than was asked for", () => {
    const { terms, peer } = agreedOn(reduced).agreement!;
    expect(terms).toMatchObject({ crypto: "none", critique: false, dtypes: ["f16"] });
    expect(peer).toMatchObject({ spaceHash32: 7, spaceId: "space" });
  });

  it("is refused where it lives in another space, speaks another version, or cannot seal what has to be", () => {
    expect(agreedOn({ ...full, space_hash32: 8 }).state).toMatchObject({ why: "space-mismatch" });
    expect(agreedOn({ ...full, agreed_proto: 2 }).state).toMatchObject({ why: "bad-offer" });
    expect(agreedOn(full, { sealedOnly: true }).state).toMatchObject({ why: "bad-offer" });
  });

  it("is told the time in seconds", () => {
    const talk = new Conversation(half);
    talk.initiator.begin();
    expect(talk.inFlight[0].document).toMatchObject({ method: "ping", ts: 1_767_225_600 });
  });
});
