/** Locates the user's cache, which all projects share. Uses only syntax that old versions of Node parse. */
// biome-ignore-all lint/style/useNodejsImportProtocol: old versions of Node do not know the protocol
import { homedir } from "os";
import { join } from "path";

/** Returns `RESONANCE_CACHE`, or else a folder in the system's cache directory. */
export function defaultCacheFolder({ env, platform } = process) {
  if (env.RESONANCE_CACHE) return env.RESONANCE_CACHE;
  const home = homedir();
  if (platform === "win32") return join(env.LOCALAPPDATA || join(home, "AppData", "Local"), "resonance-sim", "cache");
  if (platform === "darwin") return join(home, "Library", "Caches", "resonance-sim");
  return join(env.XDG_CACHE_HOME || join(home, ".cache"), "resonance-sim");
}
