/** How to get the same result again, and how to try more seeds: commands, digests, the scenario in full. */
import type { RunResult } from "../../src/experiment/result.ts";
import { type Html, html, line } from "./html.ts";

/** A command that names a file of the page's folder. */
const OF_FOLDER = /^resonance (run|resume) ([\w.-]+)$/;

/** The section on repeating the run. */
export function repeatOf(result: RunResult, provenance: Provenance): Html {
  const digests = Object.entries(result.protocols).map(
    ([name, { digest }]) => html`<tr><th scope="row">${line(name)}</th><td><code>${digest}</code></td></tr>`,
  );
  const files = [
    { setting: "the scenario", path: "scenario.yaml", sha256: provenance.scenarioSha256 },
    ...provenance.files,
  ].map(
    ({ setting, path, sha256 }) =>
      html`<tr><th scope="row">${setting}</th><td>${path}<br><code>${sha256}</code></td></tr>`,
  );
  const [, verb, file] = OF_FOLDER.exec(provenance.command) ?? [];
  const again =
    file === undefined ? html`npx ${provenance.command}` : html`npx resonance ${verb!} ${fileOfFolder(file)}`;
  const more =
    verb === "run"
      ? html`<h3>More seeds, for confidence intervals</h3>${copied("more", html`npx resonance sweep ${fileOfFolder(file!)} --until certain`)}`
      : "";
  return html`<section class="rest repeat" aria-labelledby="repeat"><h2 id="repeat">Try it yourself</h2>
<p>In a clone of resonance-sim<span data-without-folder>, with the path to this page’s folder before the file’s name</span>:</p>
${more}
<h3>The same run again</h3>${copied("command", again)}
<p>The same scenario, seed and version give the same digests on every machine.</p>
<details><summary>Digests</summary><table><caption>A digest covers all that could be observed of a protocol’s run.</caption><tbody>${digests}</tbody></table></details>
<details><summary>Files and versions</summary><table><caption>SHA-256 of every file read; resonance-sim ${line(result.version)} on Node ${provenance.node}.</caption><tbody>${files}</tbody></table></details>
<details><summary>The scenario, every default filled in</summary><pre tabindex="0"><code>${provenance.resolved}</code></pre></details>
</section>`;
}

function copied(id: string, command: Html): Html {
  return html`<div class="command"><pre tabindex="0"><code id="${id}">${command}</code></pre><button type="button" data-copy="${id}" hidden>Copy</button></div>`;
}

/** The page's script puts the folder before it, which only the browser knows. */
function fileOfFolder(name: string): Html {
  return html`<span data-file="${name}">${name}</span>`;
}

/** A file that the scenario named, as it was read. */
export interface SourceFile {
  /** The setting that names it: "sensor.file". */
  readonly setting: string;
  readonly path: string;
  /** Of its bytes, hexadecimal. */
  readonly sha256: string;
}

/** What makes a result repeatable. */
export interface Provenance {
  /** The scenario's own words on itself; "" where it has none. */
  readonly description: string;
  /** The scenario with changes, seed and every default in it, as YAML. */
  readonly resolved: string;
  /** The command that repeats the run. */
  readonly command: string;
  /** Of the scenario file's bytes, hexadecimal. */
  readonly scenarioSha256: string;
  /** The version of Node that it ran on: "v24.21.0". */
  readonly node: string;
  readonly files: readonly SourceFile[];
}
