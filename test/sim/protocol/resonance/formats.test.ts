/** The .proto schemas and the examples in docs/reference/wire-formats.md agree with the exported codecs. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import * as fc from "fast-check";
import protobuf from "protobufjs";
import { describe, expect, it } from "vitest";
import { decodePointEvent, encodePointEvent } from "../../../../sim/protocol/resonance/point-event.ts";
import * as formats from "../../../../src/formats.ts";
import { read, root } from "../../../../src/tools/project.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

const typeOf = (file: string, name: string) =>
  protobuf.loadSync(join(root, "src/protocol/proto", file)).lookupType(name);
const text = fc.string({ minLength: 1, maxLength: 20 });
const plain = (message: protobuf.Message, type: protobuf.Type) =>
  type.toObject(message, { longs: Number, defaults: true });

describe("the schemas", () => {
  it("describe semantic events as they are sent and read", async () => {
    const type = typeOf("semantic-event.proto", "sep.SemanticEvent");
    const event = fc.record({
      nodeId: text,
      timestampMs: fc.nat(2 ** 45),
      vector: fc.uint8Array({ maxLength: 30 }),
      dimensions: fc.nat(2 ** 31),
      ttl: fc.nat(255),
      label: text,
      meta: fc.dictionary(text, text, { maxKeys: 3 }),
    });
    await assertProperty(
      ["no field has its default value"],
      fc.property(event, ({ meta, ...fields }) => {
        reach(
          "no field has its default value",
          fields.vector.length > 0 &&
            Object.keys(meta).length > 0 &&
            [fields.timestampMs, fields.dimensions, fields.ttl].every(Boolean),
        );
        const bytes = formats.encodeEvent({ ...fields, meta: Object.entries(meta) });
        const { hdcVector, timestamp, ...rest } = plain(type.decode(bytes), type);
        expect([...hdcVector]).toEqual([...fields.vector]);
        expect({ ...rest, timestamp }).toMatchObject({
          nodeId: fields.nodeId,
          timestamp: fields.timestampMs,
          dimensions: fields.dimensions,
          ttl: fields.ttl,
          label: fields.label,
          meta: { ...meta },
        });
        expect(formats.decodeEvent(type.encode(type.decode(bytes)).finish())).toEqual(formats.decodeEvent(bytes));
      }),
    );
  });

  it("describe events between two nodes", () => {
    const type = typeOf("point-event.proto", "resonance.SemanticEvent");
    const event = {
      sourceId: "pump-7",
      createdAtS: 1_767_225_600,
      embedding: Float32Array.of(0.5, -2),
      debugLabel: "hot",
    };
    const bytes = encodePointEvent(event);
    expect(plain(type.decode(bytes), type)).toEqual({
      sourceId: "pump-7",
      createdAt: 1_767_225_600,
      embedding: [0.5, -2],
      debugLabel: "hot",
    });
    expect(decodePointEvent(type.encode(type.decode(bytes)).finish())).toEqual(event);
  });
});

describe("the formats for other programs", () => {
  const page = read("docs/reference/wire-formats.md");
  const examples = [...page.matchAll(/^```ts\n([\s\S]*?)^```/gm)].map(([, program]) => program!);

  it.each([
    [0, "23 pump-7 1,0,-1,1,1,0\n"],
    [1, "49 0.5,-1,2\n"],
  ])("give the documented output in example %i", (i, output) => {
    const options = ["--input-type=module-typescript", "--eval", examples[i]!];
    const { stdout, stderr } = spawnSync(process.execPath, options, { cwd: root, encoding: "utf8" });
    expect({ stdout, stderr }).toEqual({ stdout: output, stderr: "" });
  });

  it("have the same exports in the installed entry point", async () => {
    const found = await import("../../../../src/formats.mjs" as string);
    expect(Object.keys(found).sort()).toEqual(Object.keys(formats).sort());
  });
});
