/** Installs and packs the package with npm, from this clone's files and without a network. */
import { execFile } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { BUNDLE, isToRun } from "../../../src/bundle/bundled.mjs";
import { ensureTypes, TYPES } from "../../../src/bundle/types.ts";
import { projectFiles, read, root } from "../../../src/tools/project.ts";

const run = promisify(execFile);
const isWindows = process.platform === "win32";
const COPY = { recursive: true };
const AUTHOR = ["-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"];

/** Installs the package in a new folder from a git URL. @returns the paths of the files in its tarball */
export async function installedByGit(folder: string): Promise<readonly string[]> {
  // Inside the clone, so that builds resolve their dependencies wherever npm runs them.
  mkdirSync(join(root, "dist"), { recursive: true });
  const workshop = mkdtempSync(join(root, "dist/install-"));
  try {
    const clone = join(workshop, "clone");
    const bare = join(workshop, "resonance-sim.git");
    copyProject(clone);
    const git = (...words: readonly string[]) => run("git", [...AUTHOR, ...words], { cwd: clone });
    await git("init", "--quiet");
    await git("add", "--all");
    await git("commit", "--quiet", "--message", "Test");
    // The clone is local, so compression would only cost time.
    await git("clone", "--quiet", "--bare", "-c", "pack.window=0", "-c", "pack.compression=0", clone, bare);
    const npm = npmWith(join(workshop, "cache"));
    const packed = async () => {
      // The git install already shows that npm can build the package, so an up-to-date local build is reused.
      const isBuilt = isToRun(BUNDLE);
      if (isBuilt) await ensureTypes();
      if (isBuilt) for (const folder of [BUNDLE, TYPES]) cpSync(folder, join(clone, relative(root, folder)), COPY);
      const how = isBuilt ? ["--ignore-scripts"] : [];
      const { stdout } = await npm(clone, "pack", "--silent", "--dry-run", "--json", ...how);
      const [{ files }] = JSON.parse(stdout) as [{ files: readonly { readonly path: string }[] }];
      return files.map(({ path }) => path);
    };
    const [files] = await Promise.all([packed(), install(npm, folder, `git+${pathToFileURL(bare).href}`)]);
    return files;
  } finally {
    rmSync(workshop, { recursive: true, force: true });
  }
}

/** Copies the project without its tests, and without dependencies, which would have to be downloaded. */
function copyProject(to: string): void {
  for (const path of projectFiles().filter((path) => !path.startsWith("test/")))
    cpSync(join(root, path), join(to, path));
  const { dependencies: _, devDependencies: __, ...manifest } = JSON.parse(read("package.json"));
  const { name, version } = manifest;
  const lock = { name, version, lockfileVersion: 3, requires: true, packages: { "": { name, version } } };
  writeFileSync(join(to, "package.json"), JSON.stringify(manifest));
  writeFileSync(join(to, "package-lock.json"), JSON.stringify(lock));
}

type Npm = (folder: string, ...words: readonly string[]) => Promise<{ readonly stdout: string }>;

/** Runs npm offline and without inherited `npm_*` variables, which are set when npm runs the tests. */
function npmWith(cache: string): Npm {
  const environment = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)));
  const env = {
    ...environment,
    npm_config_cache: cache,
    npm_config_offline: "true",
    npm_config_update_notifier: "false",
  };
  return (folder, ...words) => run("npm", words, { cwd: folder, env, shell: isWindows });
}

/** Installs the package in a project like that of `npm init -y`, with only its declared dependencies and fast-check. */
async function install(npm: Npm, folder: string, what: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "package.json"), '{ "name": "user", "version": "1.0.0", "type": "commonjs" }');
  await npm(folder, "install", "--silent", what);
  for (const name of [...Object.keys(JSON.parse(read("package.json")).dependencies), "fast-check"]) {
    const link = join(folder, "node_modules", name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(root, "node_modules", name), link, "junction");
  }
}
