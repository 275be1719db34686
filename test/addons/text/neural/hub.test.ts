/** Downloads from a mock hub on loopback. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import fs from "node:fs/promises";
import { get, type RequestListener } from "node:http";
import { syncBuiltinESMExports } from "node:module";
import { homedir, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import timers from "node:timers/promises";
import { inspect } from "node:util";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { EncoderError } from "../../../../models/encoder/encoder-model.ts";
import { cachedCommit } from "../../../../src/addons/text/neural/hub/cache.ts";
import { type FetchOptions, fetchModel, resolveCommit } from "../../../../src/addons/text/neural/hub/download.ts";
import { hubCache } from "../../../../src/addons/text/neural/hub/environment.ts";
import type { HubSource } from "../../../../src/addons/text/neural/hub/retry.ts";
import { listAsHub, listenOnLoopback, type MockHub, sendFile, startMockHub } from "../../../support/mock-hub.ts";

const WEIGHTS = "model.safetensors";
const FILES = {
  "1_Pooling/config.json": '{"pooling_mode":"mean"}',
  "config.json": '{"model_type":"bert"}',
  "modules.json": '[{"path":"1_Pooling","type":"sentence_transformers.models.Pooling"}]',
  "sentence_bert_config.json": '{"max_seq_length":8}',
  "tokenizer.json": "{}",
  // No two places are alike, so that a wrong offset changes the content.
  [WEIGHTS]: Array.from({ length: 25_000 }, (_, at) => `w${at}`.padEnd(8)).join(""),
};
const TOKEN = "made-up-token";
const model = "test/tiny";

let source: string;
let hub: MockHub;
let repository: string;
/** The waits before retries, which take no real time. */
let waitsS: number[];

beforeEach(async () => {
  source = mkdtempSync(join(tmpdir(), "resonance-model-"));
  for (const [path, text] of Object.entries({ ...FILES, "README.md": "unwanted" })) put(join(source, path), text);
  hub = await startMockHub(source, { model });
  repository = join(hub.env.HF_HOME, "hub", "models--test--tiny");
  setEnv(hub.env);
  waitsS = [];
  const sleep = timers.setTimeout;
  vi.spyOn(timers, "setTimeout").mockImplementation(async (waitMs = 0) => {
    // The lock polls more often.
    if (waitMs % 1000 === 0) waitsS.push(waitMs / 1000);
    else await sleep(waitMs);
  });
  syncBuiltinESMExports();
});

afterEach(() => {
  hub.close();
  rmSync(source, { recursive: true });
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

function put(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

function setEnv(variables: Record<string, string>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
}

async function startServer(listener: RequestListener) {
  const server = await listenOnLoopback(listener);
  onTestFinished(server.close);
  return server;
}

/** Replaces the hub's answer to the addresses that contain `part`. */
function answer(part: string, listener: RequestListener): void {
  hub.intercept = (request, response) => {
    if (!request.url!.includes(part)) return false;
    listener(request, response);
    return true;
  };
}

/** Replaces only the next answers to those addresses. */
function answerInTurn(part: string, ...listeners: RequestListener[]): void {
  answer(part, (request, response) => {
    listeners.shift()!(request, response);
    if (listeners.length === 0) hub.intercept = undefined;
  });
}

const status =
  (code: number, headers = {}): RequestListener =>
  (_, response) =>
    response.writeHead(code, headers).end();
const download = (options: Partial<FetchOptions> = {}, which: HubSource = { model }) =>
  fetchModel(which, { isWanted: (path) => path.endsWith(".json"), ...options });
const contents = (folder: string) =>
  Object.fromEntries(listAsHub(folder).map(({ path }) => [path, readFileSync(join(folder, path), "utf8")]));
const downloaded = () => hub.requests.flatMap(({ url }) => /\/resolve\/\w+\/(.*)/.exec(url!)?.[1] ?? []);
const rangesAt = ({ requests }: Pick<MockHub, "requests">) =>
  requests.filter(({ url }) => url!.endsWith(WEIGHTS)).map(({ headers }) => headers.range);
const tokensAt = ({ requests }: Pick<MockHub, "requests">) => [
  ...new Set(requests.map(({ headers }) => headers.authorization)),
];
const leftovers = () =>
  readdirSync(hub.env.HF_HOME, { recursive: true, encoding: "utf8" }).filter((path) => /(part|lock)$/.test(path));

/** The error of a download, which must have a remedy, keep the token secret, and leave no weights, lock or temporary file. */
async function refusal(which?: HubSource) {
  const error = await download({}, which).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(EncoderError);
  expect(error.hint).toBeTruthy();
  expect(inspect(error)).not.toContain(TOKEN);
  expect([existsSync(join(repository, "snapshots", hub.commit, WEIGHTS)), leftovers()]).toEqual([false, []]);
  return error;
}

describe("the cache", () => {
  it("gets the wanted files in Python's layout, and then serves them without a request", async () => {
    const [onProgress, check] = [vi.fn(), vi.fn()];
    expect(cachedCommit({ model })).toBeUndefined();
    const first = await download({ onProgress, check });
    expect(first).toEqual({ folder: join(repository, "snapshots", hub.commit), commit: hub.commit });
    expect(contents(first.folder)).toEqual(FILES);
    expect(contents(join(repository, "refs"))).toEqual({ main: hub.commit });
    const totalBytes = Object.values(FILES).join("").length;
    expect(onProgress).toHaveBeenNthCalledWith(1, 0, totalBytes);
    expect(onProgress).toHaveBeenLastCalledWith(totalBytes, totalBytes);
    hub.requests.length = 0;
    expect(await download({ check })).toEqual(first);
    expect([hub.requests.length, check.mock.calls.length]).toEqual([0, 1]);
  });

  it("resolves a branch with one request, and a commit with none", async () => {
    const pinned = "b".repeat(40);
    expect(await resolveCommit({ model, revision: pinned })).toBe(pinned);
    expect([await resolveCommit({ model }), await resolveCommit({ model })]).toEqual([hub.commit, hub.commit]);
    expect([hub.requests.length, cachedCommit({ model, revision: "v2" })]).toEqual([1, undefined]);
  });

  it.each(Object.keys(FILES))("completes a snapshot of Python's that lacks %s", async (path) => {
    const folder = join(repository, "snapshots", hub.commit);
    cpSync(source, folder, { recursive: true });
    put(join(repository, "refs", "main"), hub.commit);
    for (const absent of ["tokenizer_config.json", "config_sentence_transformers.json"])
      put(join(repository, ".no_exist", hub.commit, absent), "");
    await download();
    expect(hub.requests).toHaveLength(0);
    rmSync(join(folder, path));
    await download();
    expect(downloaded()).toEqual([path]);
  });

  it.skipIf(process.platform === "win32")("shares files between commits, and replaces deleted blobs", async () => {
    await download();
    hub.commit = "c".repeat(40);
    hub.requests.length = 0;
    put(join(source, "config.json"), "[]");
    const next = async () => contents((await download({}, { model, revision: hub.commit })).folder);
    expect([await next(), downloaded()]).toEqual([{ ...FILES, "config.json": "[]" }, ["config.json"]]);
    rmSync(join(repository, "blobs"), { recursive: true });
    expect(await next()).toEqual({ ...FILES, "config.json": "[]" });
  });

  it("works without symbolic links, and keeps the blobs of others", async () => {
    vi.spyOn(fs, "symlink").mockRejectedValue(new Error("EPERM"));
    syncBuiltinESMExports();
    const { oid } = listAsHub(source).find(({ path }) => path === "config.json")!;
    put(join(repository, "blobs", oid), FILES["config.json"]);
    expect(contents((await download()).folder)).toEqual(FILES);
    expect(readdirSync(join(repository, "blobs"))).toEqual([oid]);
  });

  it("is where Python's variables say, the later ones first", () => {
    setEnv({ HF_HOME: "", XDG_CACHE_HOME: "", MODELS: source });
    expect(hubCache().folder).toBe(join(homedir(), ".cache/huggingface/hub"));
    for (const [variable, value, folder] of [
      ["XDG_CACHE_HOME", source, join(source, "huggingface/hub")],
      ["HF_HOME", "~/a", join(homedir(), "a/hub")],
      ["HUGGINGFACE_HUB_CACHE", "$MODELS/b", join(source, "b")],
      ["HF_HUB_CACHE", "$MODELS/c", join(source, "c")],
      ["SENTENCE_TRANSFORMERS_HOME", source, source],
    ]) {
      vi.stubEnv(variable, value);
      expect(hubCache().folder).toBe(folder);
    }
  });

  it("is filled once by concurrent downloads", async () => {
    const all = await Promise.all([download(), download(), download()]);
    expect(all.map(({ folder }) => contents(folder))).toEqual([FILES, FILES, FILES]);
    expect(downloaded()).toEqual(Object.keys(FILES));
  });

  it("keeps the finished files of a killed process, and resumes its download", async () => {
    answer(WEIGHTS, (_, response) => response.write(FILES[WEIGHTS].slice(0, 5000)));
    const module = new URL("../../../../src/addons/text/neural/hub/download.ts", import.meta.url);
    const code = `(await import("${module}")).fetchModel({ model: "${model}" },
      { isWanted: (path) => path.endsWith(".json"), onProgress: (bytes, total) => total - bytes === 195_000 && process.kill(process.pid, "SIGKILL") })`;
    await once(spawn(process.execPath, ["--input-type=module", "-e", code], { stdio: "inherit" }), "exit");
    put(join(repository, "blobs", "1-0.resonance-part"), "half a ref");
    expect(leftovers()).toHaveLength(2);
    for (const path of leftovers()) utimesSync(join(hub.env.HF_HOME, path), 0, 0); // expires the lock
    hub.intercept = undefined;
    expect(contents((await download()).folder)).toEqual(FILES);
    expect([leftovers(), downloaded()]).toEqual([[], [...Object.keys(FILES), WEIGHTS]]);
    expect(rangesAt(hub)).toEqual([undefined, "bytes=5000-199999"]);
    expect(readdirSync(join(repository, "blobs")).filter((name) => name.includes("."))).toEqual([]);
  });

  it.each([3, 200_000, 200_001])(
    "downloads a file again if its partial copy of %i bytes is damaged",
    async (sizeBytes) => {
      const { lfs } = listAsHub(source).find(({ path }) => path === WEIGHTS)!;
      put(join(repository, "blobs", `${lfs!.oid}.resonance-download`), "x".repeat(sizeBytes));
      expect(contents((await download()).folder)).toEqual(FILES);
    },
  );
});

describe("a copy by Python's snapshot_download, offline,", () => {
  let folder: string;
  let tree: string;

  beforeEach(() => {
    folder = join(repository, "snapshots", hub.commit);
    tree = join(repository, "trees", `${hub.commit}.json`);
    cpSync(source, folder, { recursive: true });
    put(join(repository, "refs", "main"), hub.commit);
    const files = Object.fromEntries(listAsHub(source).map(({ path, size, oid }) => [path, { size, blob_id: oid }]));
    put(tree, JSON.stringify({ format_version: 1, files }));
    vi.stubEnv("HF_HUB_OFFLINE", "1");
  });

  it("is used, although the model lacks optional files", async () => {
    expect(await download()).toEqual({ folder, commit: hub.commit });
  });

  it.each(Object.keys(FILES))("is refused without its %s", async (path) => {
    rmSync(join(folder, path));
    await expect(download()).rejects.toMatchObject({ failure: "offline" });
  });

  it.each(["", "null", '{"format_version":2,"files":{}}', '{"format_version":1,"files":[]}'])(
    "is refused with the list %j, and the remedy names the folder and the doubtful files",
    async (list) => {
      put(tree, list);
      const { failure, hint } = await download().catch((error) => error);
      expect(failure).toBe("offline");
      for (const part of [folder, "config_sentence_transformers.json"]) expect(hint).toContain(part);
    },
  );
});

describe("a retry", () => {
  const DATE = "Mon, 02 Mar 2026 08:00:00 GMT";
  const REST = "bytes=5000-199999";

  it.each<[string, RequestListener, number]>([
    ["/revision/", status(429, { "retry-after": "7" }), 7],
    ["/revision/", status(429, { date: DATE, "retry-after": DATE.replace(":00 ", ":42 ") }), 42],
    ["/revision/", status(429, { "retry-after": "soon" }), 1],
    ["/revision/", (_, response) => response.destroy(), 1],
    ["/tree/", status(429, { ratelimit: '"api";r=0;t=55' }), 56],
    ["/tree/", status(429, { ratelimit: '"api";r=0;t=300' }), 301],
    ["/tree/", status(500, { ratelimit: '"api";r=9;t=55' }), 1],
    ["/tree/", (_, response) => response.write("[", () => response.socket!.end()), 1],
    ["tokenizer.json", status(503, { "retry-after": "300" }), 300],
    [WEIGHTS, status(502), 1],
  ])("follows one failure at %s, with a notice and the right wait (%#)", async (part, listener, waitS) => {
    answerInTurn(part, listener);
    const onRetry = vi.fn();
    expect(contents((await download({}, { model, onRetry })).folder)).toEqual(FILES);
    expect([waitsS, onRetry.mock.calls]).toEqual([[waitS], [[expect.stringContaining(`${waitS} s`)]]]);
  });

  it("is made five times at most, with growing waits", async () => {
    answer("/revision/", status(503));
    expect([(await refusal()).failure, waitsS, hub.requests.length]).toEqual(["server", [1, 2, 4, 8, 8], 6]);
  });

  it.each([status(429, { "retry-after": "302" }), status(404), status(403), status(501)])(
    "is not made after a lasting failure (%#)",
    async (listener) => {
      answer("/revision/", listener);
      await refusal();
      expect([waitsS, hub.requests.length]).toEqual([[], 1]);
    },
  );

  it("is made for a refused connection only if the hub has answered before", async () => {
    answer("/revision/", (request, response) => {
      hub.server.close();
      status(503)(request, response);
    });
    expect([(await refusal()).failure, waitsS.splice(0).length]).toEqual(["unreachable", 5]);
    expect([(await refusal()).failure, waitsS.length]).toEqual(["unreachable", 0]);
  });

  const whole = Buffer.from(FILES[WEIGHTS]);
  const sendRange: RequestListener = (request, response) => sendFile(request, response, whole);

  it.each<[string, RequestListener[], (string | undefined)[]]>([
    ["sends the range", [sendRange], [REST]],
    ["ignores the range", [(_, response) => response.end(whole)], [REST]],
    ["is first unavailable", [status(503), sendRange], [REST, REST]],
    [
      "sends a wrong rest",
      [(request, response) => sendFile(request, response, Buffer.alloc(whole.length)), sendRange],
      [REST, undefined],
    ],
  ])("resumes a cut transfer, without the token, from a file server that %s", async (_name, later, ranges) => {
    vi.stubEnv("HF_TOKEN", TOKEN);
    let cut = () => {};
    const sendStart: RequestListener = (_, response) => {
      response.writeHead(200, { "content-length": whole.length }).write(whole.subarray(0, 5000));
      cut = () => response.destroy();
    };
    const listeners = [sendStart, ...later];
    const store = await startServer((request, response) => listeners.shift()!(request, response));
    answer(WEIGHTS, status(302, { location: `${store.url}/${WEIGHTS}` }));
    const missingBytes: number[] = [];
    const onProgress = (doneBytes: number, totalBytes: number) => {
      missingBytes.push(totalBytes - doneBytes);
      if (totalBytes - doneBytes === 195_000) cut();
    };
    expect(contents((await download({ onProgress })).folder)).toEqual(FILES);
    expect([rangesAt(store), tokensAt(store)]).toEqual([[undefined, ...ranges], [undefined]]);
    expect([Math.min(...missingBytes), missingBytes.at(-1)]).toEqual([0, 0]);
  });

  it("is made as often as a transfer makes progress", async () => {
    let cut = () => {};
    const store = await startServer((request, response) => {
      const from = Number(/\d+/.exec(request.headers.range ?? "0")![0]);
      const range = { "content-range": `bytes ${from}-${whole.length - 1}/${whole.length}` };
      response.writeHead(from > 0 ? 206 : 200, { "content-length": whole.length - from, ...(from > 0 && range) });
      response.write(whole.subarray(from, from + 20_000));
      cut = () => response.destroy();
    });
    answer(WEIGHTS, status(302, { location: `${store.url}/${WEIGHTS}` }));
    const onProgress = (doneBytes: number, totalBytes: number) => {
      if (doneBytes < totalBytes && (totalBytes - doneBytes) % 20_000 === 0) cut();
    };
    expect(contents((await download({ onProgress })).folder)).toEqual(FILES);
    expect(waitsS).toEqual(Array(9).fill(1));
  });
});

describe("a mirror without the call tree", () => {
  /** The mirror answers the requests for the weights with `listener`, if there is one. */
  function removeTree(code: number, listener?: RequestListener): void {
    hub.intercept = (request, response) => {
      if (request.url!.includes("/tree/")) return response.writeHead(code).end();
      if (!request.url!.endsWith(WEIGHTS) || listener === undefined) return false;
      listener(request, response);
      return true;
    };
  }

  it.each([404, 405, 501])("fills the cache, which then works offline (status %i)", async (code) => {
    removeTree(code);
    expect(contents((await download()).folder)).toEqual(FILES);
    vi.stubEnv("HF_HUB_OFFLINE", "1");
    expect(contents((await download()).folder)).toEqual(FILES);
  });

  it.each([
    [FILES[WEIGHTS], undefined],
    [FILES[WEIGHTS].toUpperCase(), "corrupt"],
  ])("has a large file verified by the hash in its redirect (%#)", async (content, failure) => {
    const store = await startServer((_, response) => response.end(content));
    const { size, lfs } = listAsHub(source).find(({ path }) => path === WEIGHTS)!;
    removeTree(404, status(302, { location: store.url, "x-linked-etag": `"${lfs!.oid}"`, "x-linked-size": size }));
    expect(
      await download().then(
        () => undefined,
        (error) => error.failure ?? error,
      ),
    ).toBe(failure);
    expect(store.requests.map(({ method }) => method)).toEqual(["GET"]);
  });

  it("is refused if it gives no hash", async () => {
    removeTree(404, (request, response) => sendFile(request, response, Buffer.from(FILES[WEIGHTS])));
    expect((await refusal()).failure).toBe("bad-answer");
  });
});

describe("a download is refused", () => {
  it("by the caller's check, which reads only the start of the weights", async () => {
    const { [WEIGHTS]: weights, ...small } = FILES;
    const check: FetchOptions["check"] = async (folder, readStart) => {
      throw Object.assign(new Error(), { seen: contents(folder), start: String(await readStart(20)) });
    };
    await expect(download({ check })).rejects.toMatchObject({ seen: small, start: weights.slice(0, 20) });
    expect(rangesAt(hub)).toEqual(["bytes=0-19"]);
  });

  it("for a token that the hub rejects, whose place is named", async () => {
    hub.intercept = ({ headers }, response) => headers.authorization && response.writeHead(401).end();
    const file = join(hub.env.HF_HOME, "token");
    put(file, TOKEN);
    expect(await refusal()).toMatchObject({ failure: "bad-token", message: expect.stringContaining(file) });
    vi.stubEnv("HF_TOKEN", TOKEN);
    const { message, hint } = await refusal();
    expect(message).toContain("HF_TOKEN");
    setEnv(Object.fromEntries([/(HF_\w+)=(\w+)/.exec(hint)!.slice(1)]));
    expect(contents((await download()).folder)).toEqual(FILES);
  });

  it("by a file server, which is named, and for which no token is advised", async () => {
    const store = await startServer(status(403));
    answer(WEIGHTS, status(302, { location: store.url }));
    const { failure, message, hint } = await refusal();
    expect([failure, message.includes(new URL(store.url).host), hint.includes("HF_TOKEN")]).toEqual([
      "file-server",
      true,
      false,
    ]);
  });

  it("without weights, before any file", async () => {
    rmSync(join(source, WEIGHTS));
    expect([(await refusal()).failure, downloaded()]).toEqual(["no-weights", []]);
  });

  it("for an unknown model or revision, and leaves no folder", async () => {
    expect(await refusal({ model: "test/other" })).toMatchObject({ failure: "unknown-model", path: ["model"] });
    for (const revision of ["v2", "d".repeat(40)])
      expect(await refusal({ model, revision })).toMatchObject({ failure: "unknown-revision", path: ["revision"] });
    expect(readdirSync(hub.env.HF_HOME)).toEqual([]);
  });

  it.each([{ model: "../tiny" }, { model: "a/b/c" }, { model, revision: "../x" }])("for the name %j", async (which) => {
    expect([(await refusal(which)).path, hub.requests.length]).toEqual([Object.keys(which).slice(-1), 0]);
  });

  it.each([
    ["HF_HUB_OFFLINE", "Yes"],
    ["TRANSFORMERS_OFFLINE", "1"],
    ["HF_ENDPOINT", "no address"],
    ["HF_HUB_ETAG_TIMEOUT", "soon"],
    ["HF_TOKEN", `${TOKEN}\nmore`],
    ["http_proxy", `http://user:${TOKEN}@`],
  ])("with %s=%j", async (variable, value) => {
    vi.stubEnv(variable, value);
    expect((await refusal()).message).toContain(variable);
    expect(hub.requests).toHaveLength(0);
  });

  const listing =
    (change: object): RequestListener =>
    (_, response) =>
      response.end(JSON.stringify(listAsHub(source).map((file, i) => (i === 0 ? { ...file, ...change } : file))));

  it.each<[string, string, RequestListener]>([
    ["unreachable", "/revision/", (_, response) => response.destroy()],
    ["bad-answer", "/revision/", (_, response) => response.end("<html>Log in</html>")],
    ["bad-answer", "/revision/", (_, response) => response.end('{"sha":"../x"}')],
    ["bad-answer", "/tree/", (_, response) => response.end("null")],
    ["bad-answer", "/tree/", listing({ oid: "../x" })],
    ["unsafe-path", "/tree/", listing({ path: "../x.json" })],
    ["unsafe-path", "/tree/", listing({ path: "..\\x.json" })],
    ["unsafe-path", "/tree/", listing({ path: "/x.json" })],
    ["bad-answer", WEIGHTS, ({ url }, response) => response.writeHead(302, { location: url }).end()],
    ["forbidden", WEIGHTS, (_, response) => response.writeHead(401, { "x-error-code": "GatedRepo" }).end()],
    ["server", WEIGHTS, (_, response) => response.writeHead(503).end()],
    ["cut", WEIGHTS, (_, response) => response.write("w", () => response.socket!.end())],
    ["cut", WEIGHTS, (_, response) => response.end("w")],
    ["corrupt", WEIGHTS, (_, response) => response.end(FILES[WEIGHTS].toUpperCase())],
    ["corrupt", WEIGHTS, (_, response) => response.write(`more, ${FILES[WEIGHTS]} and no end`)],
    ["corrupt", "tokenizer.json", (_, response) => response.end("[]")],
  ])("as %s at %s, and works afterwards (%#)", async (failure, part, listener) => {
    vi.stubEnv("HF_TOKEN", TOKEN);
    answer(part, listener);
    expect((await refusal()).failure).toBe(failure);
    hub.intercept = undefined;
    expect(contents((await download()).folder)).toEqual(FILES);
  });

  it.each<[string, string, RequestListener]>([
    ["HF_HUB_ETAG_TIMEOUT", "/revision/", () => {}],
    ["HF_HUB_DOWNLOAD_TIMEOUT", "/resolve/", (_, response) => response.write("{")],
  ])("after a silence of %s", async (variable, part, listener) => {
    vi.stubEnv(variable, "0.05");
    // The limit may end any attempt on a busy machine, and the last one is silent in every case.
    answer(part, (request, response) => (waitsS.length < 5 ? status(503) : listener)(request, response));
    expect(await refusal()).toMatchObject({ failure: "timeout", hint: expect.stringContaining(variable) });
  });

  it.each(["writeFile", "open"] as const)("on a full disk, at %s", async (call) => {
    await resolveCommit({ model });
    vi.spyOn(fs, call).mockImplementation(async (file: unknown) => {
      writeFileSync(file as string, "half");
      throw Object.assign(new Error("ENOSPC: no space left on device, write"), { code: "ENOSPC", syscall: "write" });
    });
    syncBuiltinESMExports();
    expect(await refusal()).toMatchObject({ failure: "disk", hint: expect.stringContaining("HF_HUB_CACHE") });
  });

  it("if the cache is no folder", async () => {
    vi.stubEnv("SENTENCE_TRANSFORMERS_HOME", join(source, "README.md"));
    expect(await refusal()).toMatchObject({
      failure: "disk",
      hint: expect.stringContaining("SENTENCE_TRANSFORMERS_HOME"),
    });
  });
});

describe("requests", () => {
  it("wait with a time-out that is too long for a timer", async () => {
    vi.stubEnv("HF_HUB_ETAG_TIMEOUT", "1500000000");
    answer("/revision/", (_, response) => setTimeout(() => response.end(JSON.stringify({ sha: hub.commit })), 50));
    expect(await resolveCommit({ model })).toBe(hub.commit);
  });

  it.each([
    [{}, "Bearer from-file"],
    [{ HF_TOKEN: TOKEN }, `Bearer ${TOKEN}`],
    [{ HF_TOKEN_PATH: "$HF_HOME/absent" }, undefined],
    [{ HF_HUB_DISABLE_IMPLICIT_TOKEN: "1" }, undefined],
  ])("carry the token of %j", async (variables, expected) => {
    put(join(hub.env.HF_HOME, "token"), "from-file\n");
    setEnv(variables);
    await resolveCommit({ model });
    expect(tokensAt(hub)).toEqual([expected]);
  });

  it("follow redirects and pages, with the token only at the hub", async () => {
    vi.stubEnv("HF_TOKEN", TOKEN);
    const [first, ...rest] = listAsHub(source);
    const other = await startServer(({ url }, response) =>
      response.end(url === "/page" ? JSON.stringify(rest) : FILES[WEIGHTS]),
    );
    hub.intercept = ({ url = "" }, response) => {
      if (url.includes("/tree/"))
        return response.setHeader("link", `<${other.url}/page>; rel="next"`).end(JSON.stringify([first]));
      const location = url.endsWith(WEIGHTS) ? "/moved" : url === "/moved" && other.url;
      return location && response.writeHead(302, { location }).end();
    };
    expect(contents((await download()).folder)).toEqual(FILES);
    expect([tokensAt(hub), tokensAt(other), other.requests.length]).toEqual([[`Bearer ${TOKEN}`], [undefined], 2]);
  });

  it.each([
    ["HTTP_PROXY", "", true],
    ["all_proxy", "", true],
    ["HTTP_PROXY", "127.0.0.1", false],
    ["HTTPS_PROXY", "", false],
  ])("with %s and NO_PROXY=%j use the proxy: %s", async (variable, NO_PROXY, isUsed) => {
    const proxy = await startServer(({ url }, response) => get(url!, (body) => body.pipe(response)));
    setEnv({ [variable]: new URL(proxy.url).host, no_proxy: "", NO_PROXY });
    expect(contents((await download()).folder)).toEqual(FILES);
    expect(proxy.requests).toHaveLength(isUsed ? hub.requests.length : 0);
  });

  it("ask HTTPS_PROXY for a tunnel, without the token, and keep its password out of the error", async () => {
    const proxy = await startServer(() => {});
    proxy.server.on("connect", (request, socket) => {
      proxy.requests.push(request);
      socket.end("HTTP/1.1 407 Proxy Authentication Required\r\n\r\n");
    });
    const { host } = new URL(hub.url);
    setEnv({ HF_TOKEN: TOKEN, HF_ENDPOINT: `https://${host}`, HTTPS_PROXY: proxy.url.replace("//", `//me:${TOKEN}@`) });
    expect((await refusal()).failure).toBe("unreachable");
    const asked = proxy.requests.map(({ url, headers }) => [
      url,
      headers.authorization,
      headers["proxy-authorization"],
    ]);
    expect(asked).toEqual([[host, undefined, `Basic ${btoa(`me:${TOKEN}`)}`]]);
  });
});
