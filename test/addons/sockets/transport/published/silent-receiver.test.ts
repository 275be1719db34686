import { afterEach, describe, expect, it } from "vitest";
import { HandshakeInitiator } from "../../../../../sim/protocol/resonance/handshake/initiator.ts";
import { pingDocument, readHandshake } from "../../../../../sim/protocol/resonance/handshake/messages.ts";
import { decodeFrame } from "../../../../../sim/protocol/resonance/vframe/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/vframe/encode.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/vframe/json-slice.ts";
import { type Message, readMessage, sync, think } from "../../../../../sim/protocol/resonance/vframe/message.ts";
import { f16Slice } from "../../../../../sim/protocol/resonance/vframe/tensor.ts";
import { latentCapabilities } from "../../../../../src/addons/language-models/protocol/latent/session.ts";
import { tailDocument } from "../../../../../src/addons/language-models/protocol/vstream/control-frames.ts";
import { sequenceSpace } from "../../../../../src/addons/language-models/protocol/vstream/sequence-spaces.ts";
import { UdpLinks } from "../../../../../src/addons/sockets/transport/udp/udp-links.ts";
import { anyPort, Listening, peer, until } from "../listening.ts";

const cleanUp: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of cleanUp.splice(0)) await end();
});

const space = latentCapabilities(2048, false, false);

function frameOf(message: Message, streamId: number): Uint8Array {
  return encodeFrame({ ...message, streamId, frameSeq: 0n, spaceHash32: space.spaceHash32, modality: 0 });
}

describe("a published receiver of streams", () => {
  it("reads frames as they are, and its answers are given in its place", async () => {
    const [heard, receiver] = [new Listening(), new Listening()];
    const options = { endpoint: anyPort("udp"), space: 1 };
    const links = await UdpLinks.open({ ...options, address: 1, outlet: { kind: "frames", space } }, heard);
    const program = await UdpLinks.open({ ...options, address: 2, isGateway: true }, receiver);
    cleanUp.push(
      () => links.stop(),
      () => program.stop(),
    );
    program.linkTo([peer(1, links.endpoint)]);
    links.linkTo([peer(2, { ...program.endpoint, isPublished: true })]);
    const sent: JsonObject[] = [];
    const initiator = new HandshakeInitiator(
      {
        ...{ clockUs: () => 0, random: () => 0.5, setTimer: () => {}, cancelTimer: () => {} },
        send: (document) => sent.push(document),
      },
      space,
    );
    initiator.begin();
    expect(sent).toEqual([pingDocument(space, "808080808080", 0)]);
    for (const frame of [
      frameOf(sync(sent[0]), 0),
      frameOf(think(f16Slice([1])), 1),
      frameOf(sync(tailDocument({ frames: 1 })), 1),
    ])
      expect(links.send(2, frame)).toBe("sent");
    await until("two are answered", () => heard.frames.length === 2);
    const [[from, capability], [, ack]] = heard.frames;
    expect(from).toBe(2);
    initiator.receive(readHandshake((readMessage(decodeFrame(capability)) as { document: JsonObject }).document)!);
    expect(initiator.agreement).toMatchObject({ session: null, peer: { spaceId: "latent-stream" } });
    expect(readMessage(decodeFrame(ack))).toMatchObject({ document: { method: "ack" } });
    expect(sequenceSpace(decodeFrame(ack).frameSeq)).toBe("feedback");
  });
});
