/** Locates the user's cache, which all projects share. */
import { homedir } from "node:os";
import { join } from "node:path";

/** Returns `RESONANCE_CACHE`, or else a folder in the system's cache directory. */
export function defaultCacheFolder({ env, platform }: Pick<NodeJS.Process, "env" | "platform"> = process): string {
  if (env.RESONANCE_CACHE) return env.RESONANCE_CACHE;
  const home = homedir();
  if (platform === "win32") return join(env.LOCALAPPDATA || join(home, "AppData", "Local"), "resonance-sim", "cache");
  if (platform === "darwin") return join(home, "Library", "Caches", "resonance-sim");
  return join(env.XDG_CACHE_HOME || join(home, ".cache"), "resonance-sim");
}
