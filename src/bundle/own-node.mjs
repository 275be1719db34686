/**
 * Provides a newer Node where the system's is too old. A clone has one among its development dependencies. An installed package must not:
 * npm would link it as the `node` of the user's whole project. It keeps one in the user's cache instead.
 * Uses only syntax that old versions of Node parse.
 */
// biome-ignore-all lint/style/useNodejsImportProtocol: old versions of Node do not know the protocol
import { spawnSync } from "child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, renameSync, rmSync } from "fs";
import { createRequire } from "module";
import { dirname, join, resolve } from "path";
import { PACKAGE_ROOT } from "./bundled.mjs";
import { defaultCacheFolder } from "./user-cache.mjs";

const readManifest = (folder) => JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));

/** The versions of the npm packages with a build of Node, by name. On musl, those for Linux are left out, since they cannot start. */
export function nodeBuilds() {
  const isMusl = process.platform === "linux" && !process.report.getReport().header.glibcVersionRuntime;
  const folders = isMusl ? ["node-builds"] : ["node-builds", "node-builds/glibc"];
  const lists = folders.map((folder) => readManifest(join(PACKAGE_ROOT, "src/bundle", folder)).optionalDependencies);
  return Object.fromEntries(lists.flatMap(Object.entries).filter(([name]) => name.startsWith("node-")));
}

/**
 * Returns the path of the Node for this machine; `undefined` if there is none.
 * @throws if it cannot be downloaded, or does not start
 */
export function provideOwnNode(mayDownload) {
  const ending = `-${process.platform === "win32" ? "win" : process.platform}-${process.arch}`;
  const [name, version] = Object.entries(nodeBuilds()).find(([candidate]) => candidate.endsWith(ending)) || [];
  if (name === undefined) return undefined;
  const cached = resolve(defaultCacheFolder(), `${name}-${version}`);
  const installed = createRequire(import.meta.url)
    .resolve.paths(name)
    .map((folder) => join(folder, name));
  const hasBuild = (folder) => existsSync(join(folder, "package.json")) && readManifest(folder).version === version;
  const found = [...installed, cached].find(hasBuild);
  if (found !== undefined) return programIn(found);
  if (!mayDownload) return undefined;
  download(name, version, cached);
  return programIn(cached);
}

function programIn(folder) {
  return realpathSync(join(folder, readManifest(folder).bin.node));
}

/** npm knows the user's registry and proxy, and checks the package's hash. The folder appears only once its Node has started. */
function download(name, version, target) {
  console.error(
    `Node ${process.versions.node} is too old for resonance. Installing Node ${version} for it, once, in ${target}.`,
  );
  mkdirSync(dirname(target), { recursive: true });
  const staging = mkdtempSync(`${target}.part-`);
  try {
    // On Windows, only a shell starts npm. The command has no path, so that it needs no quoting.
    const command = `npm install ${name}@${version} --prefix . --global=false --no-save --no-audit --ignore-scripts --loglevel=error`;
    if (spawnSync(command, { cwd: staging, shell: true, stdio: ["ignore", "ignore", "inherit"] }).status !== 0)
      throw new Error("npm failed");
    const folder = join(staging, "node_modules", name);
    if (spawnSync(programIn(folder), ["--version"]).status !== 0) throw new Error("it does not start on this system");
    renameSync(folder, target);
  } catch (error) {
    // Another command may have installed it meanwhile.
    if (!existsSync(join(target, "package.json"))) throw error;
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}
