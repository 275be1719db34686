/** Parsing of the options of `resonance cluster`, which estimates how fast some machines run a language model. */
import { describe, expect, it } from "vitest";
import { parseMachines } from "../../../../src/addons/language-models/cluster/machines.ts";
import { resolveModel } from "../../../../src/addons/language-models/cluster/model-option.ts";
import { parseClusterNetwork } from "../../../../src/addons/language-models/cluster/network-option.ts";

describe("--machines", () => {
  const read = (text: string) => parseMachines(text).map(({ count, board }) => `${count} ${board}`);

  it.each([
    ["mac-mini-m4, 2 raspberry-pi-5", ["1 mac-mini-m4", "2 raspberry-pi-5"]],
    ["Mac mini M4 + 2x Raspberry Pi 5", ["1 mac-mini-m4", "2 raspberry-pi-5"]],
    ["two Pi 5s and mac mini x3", ["2 raspberry-pi-5", "3 mac-mini-m4"]],
    ["mac mini m4, mac-mini-m4", ["2 mac-mini-m4"]],
    ["MacBook Pro M4 Max", ["1 mac-studio-m4-max"]],
    ["RTX 3090", ["1 pc-rtx-3090"]],
    ["rtx3090, nvidia rtx 3090", ["2 pc-rtx-3090"]],
    ["PC with RTX 3090 + 2x RTX 4090", ["1 pc-rtx-3090", "2 pc-rtx-4090"]],
    ["2 16gb Mac minis", ["2 mac-mini-m4"]],
  ])("accepts %s", (text, expected) => {
    expect(read(text)).toEqual(expected);
  });

  it("accepts an abbreviated plural, followed by a machine with an article", () => {
    expect(read("two rpi5s and a mac mini")[0]).toBe("2 raspberry-pi-5");
  });

  it("accepts a memory size for a catalogue machine, of which models get the same share", () => {
    const machine = (text: string) => parseMachines(text)[0]!;
    const known = machine("mac mini m4");
    expect(machine("mac mini m4 16gb").speed).toEqual(known.speed);
    const other = machine("mac mini m4 24gb");
    expect(other.speed).toEqual({ ...known.speed, memoryBytes: 19.33e9 });
    expect(other).toMatchObject({ name: "Mac mini M4 with 24 GB", written: { memory: "19.33 GB" } });
    expect(machine("24 GB mac mini m4")).toEqual(other);
    expect(machine("mac mini m4, 24 GB")).toEqual(other);
    expect(machine("mac mini m4 with 32 GB")).toMatchObject({
      board: "mac-mini-m4-32gb",
      name: "Mac mini M4 with 32 GB",
    });
    expect(machine("raspberry-pi-5-16gb").name).toBe("Raspberry Pi 5 with 16 GB");
  });

  it("reports the assumed machine and memory size", () => {
    const assumed = (text: string) => parseMachines(text)[0]!.assumed;
    expect(assumed("mac-mini-m4")).toEqual(["Mac mini M4 with 16 GB"]);
    expect(assumed("MacBook Pro M4 Max")).toEqual(['Mac Studio M4 Max with 128 GB for "MacBook Pro M4 Max"']);
    expect(assumed("box: 64 GB, 100 GB/s")[0]).toMatch(/^that box .* MacBook M2/);
    expect(assumed("mac mini m4 16 GB")).toEqual([]);
    expect(assumed("rtx 3090")).toEqual([]);
  });

  it("accepts custom machines", () => {
    const [own, more] = parseMachines("2 my-box: 64 GB, 200 GB/s, 100 W, mac mini m4");
    // `own.bandwidth` is in bit/s. The usable rate, `bytesPerS`, is 80 % of the nominal 200 GB/s.
    expect(own).toMatchObject({ name: "my-box", count: 2, own: { memory: 64e9, bandwidth: 1600e9, power: 100 } });
    expect(own!.speed).toMatchObject({ memoryBytes: 64e9, bytesPerS: 160e9 });
    expect(more!.board).toBe("mac-mini-m4");
    expect(parseMachines("big: 1.5tb, 1 TB/s")[0]!.own).toEqual({ memory: 1500e9, bandwidth: 8000e9 });
  });

  it.each([
    ["", "no machines"],
    ["macmini m9", "unknown machine"],
    ["raspberry pie", "Near matches: raspberry-pi-4"],
    ["macbook pro m3", "Near matches: mac-studio-m3-ultra, macbook-m3-max."],
    ["toaster", "raspberry-pi-5, pc-rtx-3090, mini-pc-n100"],
    ["24 GB, 936 GB/s, 400 W, mac mini m4", '"my-box: 24 GB, 936 GB/s, 400 W"'],
    ["mac mini m4, 24 GB, 936 GB/s", 'name it: "my-box: 24 GB, 936 GB/s"'],
    ["my-box: 24 GB, 936 GB/s, 32 GB, 100 GB/s", "more than one machine"],
    ["RTX 3090 64 GB", "PC with NVIDIA RTX 3090 has 24 GB"],
    ["2", "unknown machine"],
    ["my-box: fast", "not a property of my-box"],
    ["my-box: 64 GB", "memory size and bandwidth"],
    ["0 mac mini m4", "one or more"],
    ["1000 mac mini m4", "at most 64"],
  ])("rejects %s with a remedy", (text, message) => {
    expect(() => parseMachines(text)).toThrow(message);
  });
});

describe("--model", () => {
  it.each([
    ["Llama 3 8B", "llama-3-8b"],
    ["llama3:8b", "llama-3-8b"],
    ["llama-3.1-8b-instruct", "llama-3-8b"],
    ["meta-llama/Llama-3.3-70B-Instruct", "llama-3-70b"],
    ["llama 3.2 3B", "llama-3.2-3b"],
    ["qwen2.5:14b", "qwen-2.5-14b"],
    ["meta-llama/Llama-4-Scout-17B-16E-Instruct", "llama-4-scout"],
    ["deepseek-r1", "deepseek-r1"],
    ["deepseek-r1:70b", "llama-3-70b"],
    ["deepseek", "deepseek-r1"],
    ["qwen2.5-coder:14b", "qwen-2.5-14b"],
    ["Qwen/Qwen3-30B-A3B-Instruct-2507", "qwen-3-30b-a3b"],
    ["mistral", "mistral-7b"],
    ["phi4:14b", "phi-4"],
  ])("accepts %s", (text, id) => {
    expect(resolveModel(text, undefined).setting).toBe(id);
  });

  it.each([
    ["llama3", "llama-3-8b"],
    ["llama3:latest", "llama-3-8b"],
    ["llama3.1", "llama-3-8b"],
    ["llama3.2", "llama-3.2-3b"],
    ["llama3.3", "llama-3-70b"],
    ["qwen2.5", "qwen-2.5-7b"],
    ["gpt oss", "gpt-oss-20b"],
  ])("resolves %s as Ollama does, and reports the assumption", (text, id) => {
    const { setting, model, assumed } = resolveModel(text, undefined);
    expect(setting).toBe(id);
    expect(assumed[0]).toBe(`${model.name} for ${JSON.stringify(text)}`);
  });

  it.each([
    ["llama", /ambiguous: .* llama-2-7b, .* and llama-4-maverick/],
    ["llama4", /ambiguous: .* llama-4-scout and llama-4-maverick/],
    ["llama 70b", /ambiguous: .* llama-2-70b and llama-3-70b/],
    ["mistrel-7b", /Near matches: mistral-7b\./],
    ["mixtr", /Near matches: mixtral-8x7b\./],
    ["llama3.1:13b", /unknown model/],
  ])("rejects the ambiguous or unknown name %s", (text, message) => {
    expect(() => resolveModel(text, undefined)).toThrow(message);
  });

  it("reports the assumed weight bits unless they are specified", () => {
    const assumptions = (name: string, quantization?: string) => resolveModel(name, quantization).assumed;
    expect(assumptions("llama-3-8b")).toEqual(["weights in 4 bits (--quantization)"]);
    expect(assumptions("llama-3-8b", "q8")).toEqual([]);
    expect(assumptions("llama3:8b-q4_0")).toEqual([]);
    // These models are published with their own quantization.
    expect(assumptions("gpt-oss-20b")).toEqual([]);
    expect(assumptions("bitnet-2b")).toEqual([]);
  });

  it("accepts a quantization suffix, as --quantization does", () => {
    const bits = (name: string, quantization?: string) => resolveModel(name, quantization).model.weightBits;
    // 8-bit quantization takes 8.5 bits per weight, including the scales.
    expect([bits("llama3:8b-q8_0"), bits("llama-3-8b", "8bit"), bits("llama-3-8b", "f16")]).toEqual([8.5, 8.5, 16]);
    expect(() => bits("llama-3-8b", "q99")).toThrow(/expected .*f32, f16/);
    expect(() => bits("bitnet-2b", "q4")).toThrow("cannot be requantized");
  });

  it("suggests near matches for an unknown model", () => {
    expect(() => resolveModel("llama 9 8b", undefined)).toThrow(/Near matches: .*llama-3-8b/);
    expect(() => resolveModel("nowhere/model.gguf", undefined)).toThrow(/--model nowhere\/model\.gguf.*no such file/);
  });
});

describe("--network", () => {
  it.each([
    [undefined, { network: "gigabit" }],
    ["Wi-Fi", { network: "wifi" }],
    ["ethernet", { network: "gigabit" }],
    ["10GbE", { network: "10-gigabit" }],
    ["Thunderbolt 5 with RDMA", { network: "thunderbolt-rdma" }],
    ["40 ms", { network: "gigabit", roundTrip: "40 ms" }],
    ["wifi, 5 ms, 100 Mbit/s", { network: "wifi", roundTrip: "5 ms", bitRate: "100 Mbit/s" }],
  ])("accepts %s", (text, link) => {
    expect(parseClusterNetwork(text).link).toEqual(link);
  });

  it("rejects an unknown network and lists the valid ones", () => {
    expect(() => parseClusterNetwork("pigeons")).toThrow("expected gigabit");
  });
});
