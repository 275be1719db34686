/** The programs of `npm run bench -- NAME`. Each is the file NAME.ts in this folder. */

interface Benchmark {
  readonly summary: string;
  /** For programs that find files relative to the sources, such as the bundler's inputs. */
  readonly runsFromSource?: true;
}

export const BENCHMARKS: { readonly [name: string]: Benchmark } = {
  campus: { summary: "time and memory of large scenarios" },
  errors: { summary: "error rates of the statistics" },
  firmware: { summary: "time per event of WebAssembly nodes" },
  gossip: { summary: "floods over links, as compared with ns-3" },
  ieee802154: { summary: "an IEEE 802.15.4 grid, as compared with ns-3" },
  life: { summary: "followed lives against direct simulation", runsFromSource: true },
  "many-cores": { summary: "sweeps on simulated cores, from recorded job times", runsFromSource: true },
  ns3: { summary: "speed and results against an installed ns-3", runsFromSource: true },
  observing: { summary: "overhead of tracing and profiling" },
  phold: { summary: "the event queue" },
  programs: { summary: "MQTT.js against the built-in MQTT", runsFromSource: true },
  "real-pairs": { summary: "regenerates the paired results that errors resamples" },
  sentence: { summary: "a sentence model against PyTorch", runsFromSource: true },
  "sweep-soak": { summary: "kills sweeps and checks their results", runsFromSource: true },
  trials: { summary: "how often run --try finds a change that helps, and its cost" },
  tsch: { summary: "a TSCH grid with RPL, against TSCH-Sim", runsFromSource: true },
  tuning: { summary: "the search of tune against the best known settings", runsFromSource: true },
  vframe: { summary: "encoding and decoding of V-Frames" },
  "vframe-soak": { summary: "decodes damaged V-Frames" },
  watch: { summary: "rounds of --watch against cold commands, and their memory", runsFromSource: true },
};
