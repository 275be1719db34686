/** Content security policy (CSP) of generated pages. */
import { hash } from "node:crypto";

/**
 * Builds a policy that allows exactly these scripts and styles, `data:` and `blob:` images, and no network access.
 * @param unpacked hashes of scripts that the page unpacks; if there are any, `blob:` workers are allowed too
 */
export function buildContentSecurityPolicy(
  scripts: readonly string[],
  styles: readonly string[],
  unpacked: readonly string[] = [],
): string {
  return [
    "default-src 'none'",
    `script-src ${[...scripts.map(cspHash), ...unpacked].join(" ")}`,
    ...(unpacked.length > 0 ? ["worker-src blob:"] : []),
    `style-src ${styles.map(cspHash).join(" ")}`,
    "img-src data: blob:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
}

/** Returns the CSP hash source of a script or style. */
export function cspHash(text: string): string {
  return `'sha256-${hash("sha256", text, "base64")}'`;
}

/** Makes a script safe to inline: escapes `</script` and `<!--`, and removes source map references. */
export function escapeInlineScript(source: string): string {
  return source
    .replace(/^\/\/# sourceMappingURL=.*$/gm, "")
    .replace(/<\/(script)/gi, "<\\/$1")
    .replace(/<!--/g, "\\x3c!--");
}
