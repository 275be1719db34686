/** GGUF headers for tests. */
const u32 = (value: number) => Buffer.from(Uint32Array.of(value).buffer);
export const u64 = (value: number) => Buffer.from(BigUint64Array.of(BigInt(value)).buffer);
const text = (value: string) => Buffer.concat([u64(value.length), Buffer.from(value)]);
const pair = (key: string, type: number, value: Uint8Array) => Buffer.concat([text(key), u32(type), value]);
const tensor = (name: string, at: number) => Buffer.concat([text(name), u32(2), u64(4096), u64(1024), u32(2), u64(at)]);
const repeat = (bytes: Buffer, times: number) => Buffer.alloc(bytes.length * times, bytes);

/** Llama 3 8B with two tensors, the first of them in 4.5 bits. */
export function gguf({ version = 3, pairs = 8, tokens = 128_256, scores = 20_000 } = {}): Buffer {
  return Buffer.concat([
    ...[Buffer.from("GGUF"), u32(version), u64(2), u64(pairs)],
    pair("general.architecture", 8, text("llama")),
    ...Object.entries({ block_count: 32, embedding_length: 4096, feed_forward_length: 14_336 }).map(([key, value]) =>
      pair(`llama.${key}`, 4, u32(value)),
    ),
    pair("llama.attention.head_count", 4, u32(32)),
    pair("llama.attention.head_count_kv", 4, u32(8)),
    pair("tokenizer.ggml.scores", 9, Buffer.concat([u32(6), u64(scores), Buffer.alloc(4 * scores)])),
    pair("tokenizer.ggml.tokens", 9, Buffer.concat([u32(8), u64(tokens), repeat(text("ab"), tokens)])),
    ...[tensor("a", 0), tensor("b", (4096 * 1024 * 4.5) / 8)],
  ]);
}

/** A header whose only metadata value is an array nested `depth` deep. */
export function nestedGguf(depth: number): Buffer {
  const lists = Buffer.concat([repeat(Buffer.concat([u32(9), u64(1)]), depth), u32(0), u64(0)]);
  return Buffer.concat([Buffer.from("GGUF"), u32(3), u64(0), u64(1), pair("a", 9, lists)]);
}
