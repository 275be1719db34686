// The handshake: the initiator sends a ping, the responder offers terms, and the initiator confirms with "ready". Each side contributes
// a salt; a published peer sends none. Both default to `CAPABILITIES`: version 1, zstd, XChaCha20-Poly1305, and a vector space of
// 384 dimensions (`dModel`) with hash 7. In a `Conversation`, `deliver(i)` delivers the message `inFlight[i]`, `wait()` fires the
// initiator's timer, and `settle()` runs on without loss.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { admitFrame, sessionSalt } from "../../../../../sim/protocol/resonance/handshake/agreement.ts";
import {
  type Capabilities,
  negotiate,
  type Terms,
} from "../../../../../sim/protocol/resonance/handshake/capabilities.ts";
import { PINGS_MAX } from "../../../../../sim/protocol/resonance/handshake/initiator.ts";
import {
  capabilityDocument,
  errorDocument,
  HandshakeError,
  pingDocument,
  readHandshake,
  readyDocument,
} from "../../../../../sim/protocol/resonance/handshake/messages.ts";
import { OFFER_LIFETIME_US } from "../../../../../sim/protocol/resonance/handshake/responder.ts";
import { TYPE } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { CAPABILITIES, Conversation } from "./conversation.ts";

const [WITH_SALT, WITHOUT_SALT] = [true, false];
const constantRandom = () => 0.5;

/** Runs a lossless handshake with these changes to the initiator's and the responder's capabilities. */
function afterHandshake(own: Partial<Capabilities>, theirs: Partial<Capabilities> = {}): Conversation {
  const peers = new Conversation(constantRandom, [
    { ...CAPABILITIES, ...own },
    { ...CAPABILITIES, ...theirs },
  ]);
  peers.initiator.begin();
  peers.settle();
  return peers;
}

describe("the terms of a session", () => {
  it("are the best options that both sides support", () => {
    const peers = afterHandshake(
      { protocols: [1, 2], crypto: [], dtypes: ["i8", "q4", "odd"] },
      { protocols: [2, 1, 3] },
    );
    const terms = { protocol: 2, compress: "zstd", crypto: "none", critique: true, dtypes: ["i8"], align: false };
    expect(peers.initiator.agreement?.terms).toEqual(terms);
    expect(peers.responder.agreement?.terms).toEqual(terms);
  });

  it("include a salt from both sides", () => {
    const { initiator, responder } = afterHandshake({});
    const salt = sessionSalt(initiator.agreement!);
    expect(salt.length).toBe(12);
    expect(sessionSalt(responder.agreement!)).toEqual(salt);
    expect(() => sessionSalt({ ...initiator.agreement!, session: null })).toThrow(RangeError);
  });

  it("are refused without a common protocol version", () => {
    const { initiator, responder } = afterHandshake({ protocols: [2] });
    expect(initiator.state).toEqual({ phase: "failed", why: "refused", code: "VERSION_MISMATCH" });
    expect(responder.agreement).toBeUndefined();
  });

  it("are refused for different spaces, unless both sides can align", () => {
    for (const aligning of [{ align: false }, { align: true }]) {
      const { initiator } = afterHandshake({ ...aligning, spaceHash32: 8 }, { align: false });
      expect(initiator.state).toEqual({ phase: "failed", why: "space-mismatch", code: "SPACE_MISMATCH" });
    }
    const { initiator } = afterHandshake({ align: true, spaceHash32: 8 }, { align: true });
    expect(initiator.agreement?.terms.align).toBe(true);
    expect(initiator.agreement?.peer.spaceHash32).toBe(7);
    expect(afterHandshake({ align: true, dModel: 64 }, { align: true }).initiator.state.phase).toBe("failed");
  });

  it("are refused with the expected and the received space", () => {
    const refusal = negotiate(CAPABILITIES, { ...CAPABILITIES, spaceHash32: 8 }, WITH_SALT);
    const [own, theirs] = [7, 8].map((hash) => `space (384 dimensions, hash 0x0000000${hash})`);
    expect(refusal).toMatchObject({ code: "SPACE_MISMATCH", expected: own, got: theirs });
  });

  it("are refused with a space mismatch reported to both sides", () => {
    const [initiatorSpace, responderSpace] = [
      "space (64 dimensions, hash 0x00000008)",
      "space (384 dimensions, hash 0x00000007)",
    ];
    const { differences } = afterHandshake({ dModel: 64, spaceHash32: 8 });
    expect(differences).toEqual([
      { side: "responder", theirs: initiatorSpace, own: responderSpace },
      { side: "initiator", theirs: responderSpace, own: initiatorSpace },
    ]);
    // Likewise if the ping has no capabilities, and the initiator detects the mismatch in the response.
    const peers = new Conversation(() => 0.5, [{ ...CAPABILITIES, dModel: 64, spaceHash32: 8 }, CAPABILITIES]);
    peers.initiator.begin();
    peers.responder.receive({ kind: "ping", offer: undefined, salt: undefined });
    peers.deliver(1);
    peers.deliver(1);
    expect(peers.differences).toEqual([
      { side: "initiator", theirs: responderSpace, own: initiatorSpace },
      { side: "responder", theirs: initiatorSpace, own: responderSpace },
    ]);
  });

  it("are encrypted or refused if one side requires encryption", () => {
    const sealedOnly = { sealedOnly: true };
    expect(afterHandshake(sealedOnly).initiator.agreement?.terms.crypto).toBe("xchacha20poly1305");
    const responderRequires = afterHandshake({ crypto: [] }, sealedOnly);
    expect(responderRequires.initiator.state).toEqual({ phase: "failed", why: "refused", code: "SEAL_REQUIRED" });
    expect(responderRequires.responder.agreement).toBeUndefined();
    const initiatorRequires = afterHandshake(sealedOnly, { crypto: [] });
    expect(initiatorRequires.initiator.state).toMatchObject({ phase: "failed", why: "bad-offer" });
    expect(initiatorRequires.responder.agreement).toBeUndefined();
  });

  it("are refused to a peer without salt only if encryption is required, which the ping does not reveal", () => {
    const own = { ...CAPABILITIES, sealedOnly: true };
    expect(negotiate(own, CAPABILITIES, WITHOUT_SALT)).toMatchObject({
      code: "SEAL_REQUIRED",
      expected: "xchacha20poly1305",
    });
    expect(negotiate(CAPABILITIES, { ...CAPABILITIES, crypto: [] }, WITHOUT_SALT)).toMatchObject({ crypto: "none" });
    expect(JSON.stringify(pingDocument(own, "0123456789ab", 5))).toBe(
      JSON.stringify(pingDocument(CAPABILITIES, "0123456789ab", 5)),
    );
  });

  it("include encryption only if there is a salt", () => {
    expect(negotiate(CAPABILITIES, CAPABILITIES, WITHOUT_SALT)).toMatchObject({ crypto: "none" });
    expect(negotiate(CAPABILITIES, CAPABILITIES, WITH_SALT)).toMatchObject({ crypto: "xchacha20poly1305" });
  });
});

describe("the initiator", () => {
  it("retries with exponential back-off, and then times out", () => {
    const peers = new Conversation(constantRandom);
    peers.initiator.begin();
    const waits: number[] = [];
    while (peers.timerUs !== undefined) {
      waits.push((peers.timerUs - peers.nowUs) / 1e6);
      peers.wait();
    }
    expect(waits).toEqual([1, 2, 4, 8, 16, 32]);
    expect(peers.inFlight.length).toBe(PINGS_MAX);
    expect(peers.initiator.state).toEqual({ phase: "failed", why: "timed-out", code: null });
  });

  it("rejects terms that it does not support", () => {
    const { initiator } = afterHandshake({ compress: [] });
    const offer = { ...CAPABILITIES, compress: ["zstd"] };
    const terms = { protocol: 1, compress: "zstd", crypto: "none", critique: true, dtypes: [], align: false } as const;
    expect(initiator.agreement?.terms.compress).toBe("none");
    initiator.begin();
    initiator.receive({ kind: "capability", offer, terms, echo: initiator.state.salt, salt: "0123456789ab" });
    expect(initiator.state).toMatchObject({ phase: "failed", why: "bad-offer" });
  });

  it.each([
    ["an alignment of equal spaces", { align: true }],
    ["another version", { protocol: 2 }],
    ["dtypes that it did not offer", { dtypes: ["q4"] }],
  ])("rejects an offer of %s", (_, other) => {
    const terms = { protocol: 1, compress: "none", crypto: "none", critique: false, dtypes: [], align: false } as const;
    const phaseWith = (changed: object) => {
      const { initiator } = new Conversation(constantRandom);
      initiator.begin();
      const salts = { echo: initiator.state.salt, salt: "0123456789ab" };
      const offer = { kind: "capability", offer: CAPABILITIES, ...salts } as const;
      initiator.receive({ ...offer, terms: { ...terms, ...changed } });
      return initiator.state.phase;
    };
    expect(phaseWith(other)).toBe("failed");
    expect(phaseWith({})).toBe("agreed");
  });
});

describe("the responder", () => {
  it("returns to its earlier agreement after a late or stray ping", () => {
    const peers = afterHandshake({});
    const { responder } = peers;
    const before = responder.agreement;
    responder.receive({ kind: "ping", offer: CAPABILITIES, salt: "ffffffffffff" });
    expect(responder.agreement).toBeUndefined();
    peers.settle();
    expect(responder.agreement).toEqual(before);
  });
});

describe("an offer", () => {
  it("expires", () => {
    const peers = new Conversation(constantRandom);
    peers.initiator.begin();
    peers.deliver(0);
    peers.deliver(0);
    // The ping and the offer have arrived; the confirmation comes too late.
    peers.nowUs += OFFER_LIFETIME_US + 1;
    peers.deliver(0);
    expect(peers.responder.agreement).toBeUndefined();
    peers.settle();
    expect(peers.initiator.state).toMatchObject({ phase: "failed", why: "session-lost" });
  });

  it("is confirmed by the first data from a peer without salt", () => {
    const peers = new Conversation(constantRandom);
    peers.inFlight.push({ to: "responder", document: { method: "ping", ts: 1 } });
    peers.deliver(0);
    expect(peers.inFlight[0]).toMatchObject({ to: "initiator", document: { method: "capability", agreed_proto: 1 } });
    expect(peers.responder.agreement).toBeUndefined();
    peers.inFlight.push({ to: "responder", document: "data" });
    peers.deliver(1);
    expect(peers.taken.length).toBe(1);
    expect(peers.responder.agreement).toMatchObject({ session: null, terms: { crypto: "none" } });
  });

  it("from a peer without salt is accepted immediately", () => {
    const peers = new Conversation(constantRandom);
    peers.initiator.begin();
    const { protocols: _, ...published } = CAPABILITIES;
    const document = readHandshake({
      method: "capability",
      v: 1,
      agreed_proto: 1,
      d_model: published.dModel,
      embedding_space_id: "space",
      space_hash32: 7,
      compress: ["zstd"],
      crypto: [],
      supports: { critique: true, dtype: ["f16"] },
    });
    peers.initiator.receive(document!);
    expect(peers.initiator.agreement).toMatchObject({ session: null, terms: { compress: "zstd", crypto: "none" } });
  });
});

describe("a handshake document", () => {
  const extended = {
    ...CAPABILITIES,
    extensions: { "x-kept": [1] },
    supportExtensions: { "x-streaming-mode": "incremental" },
  };
  const ping = pingDocument(extended, "0123456789ab", 5);

  it("keeps extensions and drops unknown fields", () => {
    const parsed = readHandshake({ ...ping, unknown: 1 });
    expect(parsed).toEqual({
      kind: "ping",
      offer: extended,
      salt: "0123456789ab",
    });
    expect(readHandshake({ method: "head" })).toBeUndefined();
  });

  it("round-trips", async () => {
    const salt = fc.constantFrom("0123456789ab", "ffffffffffff");
    const word = fc.string({ maxLength: 20 });
    const offer: fc.Arbitrary<Capabilities> = fc.record({
      protocols: fc.array(fc.nat(9), { maxLength: 4 }),
      dModel: fc.nat(),
      spaceId: word,
      spaceHash32: fc.nat({ max: 0xffff_ffff }),
      compress: fc.array(fc.oneof(word, fc.constant("zstd")), { maxLength: 3 }),
      crypto: fc.array(fc.oneof(word, fc.constant("xchacha20poly1305")), { maxLength: 3 }),
      critique: fc.boolean(),
      dtypes: fc.array(word, { maxLength: 5 }),
      align: fc.boolean(),
    });
    const roundTrip = (document: JsonObject) => readHandshake(JSON.parse(JSON.stringify(document)));
    await assertProperty(
      ["the terms include compression", "the terms include encryption"],
      fc.property(offer, salt, fc.boolean(), (own, ownSalt, isSalted) => {
        expect(roundTrip(pingDocument(own, ownSalt, 5))).toEqual({ kind: "ping", offer: own, salt: ownSalt });
        const terms = negotiate({ ...own, protocols: [1] }, { ...own, protocols: [1] }, isSalted) as Terms;
        reach("the terms include compression", terms.compress !== "none");
        reach("the terms include encryption", terms.crypto !== "none");
        const parsed = roundTrip(capabilityDocument(own, terms, { echo: ownSalt, salt: ownSalt }));
        expect(parsed).toMatchObject({ kind: "capability", terms, echo: ownSalt, salt: ownSalt });
        expect(roundTrip(readyDocument(ownSalt + ownSalt))).toEqual({ kind: "ready", session: ownSalt + ownSalt });
        const refusal = { code: "X", message: own.spaceId, expected: own.dModel, got: own.spaceId };
        expect(roundTrip(errorDocument(refusal, ownSalt))).toEqual({ kind: "error", refusal, echo: ownSalt });
      }),
    );
  });

  it("is parsed or rejected with a HandshakeError for any field value", async () => {
    const names = fc.constantFrom(...Object.keys(ping), "method", "agreed_proto", "session", "echo", "code");
    const methods = fc.constantFrom("ping", "capability", "ready", "error");
    await assertProperty(
      ["the document is parsed", "the document is rejected"],
      fc.property(methods, names, fc.jsonValue(), (method, name, value) => {
        const document = { ...ping, agreed_proto: 1, session: "0", code: "", method, [name]: value } as JsonObject;
        try {
          const parsed = readHandshake(document);
          reach("the document is parsed", parsed !== undefined);
        } catch (error) {
          reach("the document is rejected");
          expect(error).toBeInstanceOf(HandshakeError);
        }
      }),
      { numRuns: 500 },
    );
    const hostile = JSON.parse('{"method":"error","code":"x","expected":{"toString":1,"valueOf":1}}');
    expect(readHandshake(hostile)).toMatchObject({ refusal: { expected: '{"toString":1,"valueOf":1}' } });
    expect(() => readHandshake({ ...ping, salt: "xyz" })).toThrow(HandshakeError);
    expect(() => readHandshake({ ...ping, d_model: -1 })).toThrow(/d_model is -1/);
  });
});

describe("frame admission", () => {
  const { agreement } = afterHandshake({ align: true, spaceHash32: 8 }, { align: true }).initiator;

  it("always admits control frames, and data only in a session with the negotiated space", () => {
    const data = { type: TYPE.think, spaceHash32: 7 };
    expect(admitFrame({ type: TYPE.sync, spaceHash32: 1 }, undefined)).toBe("control");
    expect(admitFrame(data, undefined)).toBe("no-session");
    expect(admitFrame(data, agreement)).toBe("data");
    // Data must be in the peer's space, 7; 8 is the initiator's own.
    expect(admitFrame({ ...data, spaceHash32: 8 }, agreement)).toBe("wrong-space");
  });
});
