/** A fake comparison engine: lifetimes grow with the number of changes, and any battery change is rejected. */
import type {
  AdjustableSettings,
  ComparisonUpdate,
  Engine,
  EngineResponse,
  RunSpec,
} from "../../../../../src/addons/browser/page/messages.ts";

/** The second label is user text that must not become markup. */
const PROTOCOLS = ["MQTT (compact)", "<img src=x>", "CoAP"];

export function fakeUpdate(asked: RunSpec, worlds: number): ComparisonUpdate {
  const { moved = 0 } = asked;
  const rows = PROTOCOLS.map((label, i) => {
    const [value, before] = [i + 1 + moved / 2, i + 1];
    return { label, cells: [{ value, ...(moved > 0 && { before: { value: before } }) }] };
  });
  return {
    worlds,
    scenario: asked.scenario,
    command: `npx resonance sweep scenario.yaml # ${asked.set}`,
    site: `24 h, ${worlds} seeds.`,
    table: {
      id: "best",
      caption: "",
      isSummary: true,
      columns: [{ title: "lifetime", unit: "years" }],
      groups: [{ heading: "", rows }],
      notes: [],
    },
    footnote: "",
    sentences: [`<img src=x> lasts longest on ${worlds} seeds.`],
    meanings: ["lifetime: how long it lasts."],
    warnings: [],
    derived: [],
    scenes: [{ label: "CoAP", scene: { asked, protocols: ["CoAP"] } }],
    digests: Object.fromEntries(PROTOCOLS.map((name) => [name, "0123456789abcdef".repeat(4)])),
    baselineRuns: new Map(),
  };
}

export interface FakeEngine extends Engine {
  /** Requests that are neither complete nor cancelled. */
  readonly open: Set<RunSpec>;
}

/** @param worldMs time per seed */
export function fakeEngine(settings: AdjustableSettings, worldMs: number): FakeEngine {
  const open = new Set<RunSpec>();
  let id = 0;
  return {
    open,
    ask: (wanted, onAnswer) => {
      const own = ++id;
      const { asked } = wanted;
      const respond = (answer: Omit<EngineResponse, "id">) => onAnswer({ id: own, ...answer } as EngineResponse);
      open.add(asked);
      const end = () => {
        clearInterval(timer);
        open.delete(asked);
        respond({ kind: "done" });
      };
      let worlds = 0;
      const timer = setInterval(() => {
        if (asked.set?.some((one) => one.startsWith("battery"))) {
          clearInterval(timer);
          open.delete(asked);
          return respond({ kind: "refused", problems: ["No such battery."] } as Omit<EngineResponse, "id">);
        }
        if (wanted.kind === "settings") respond({ kind: "settings", ...settings } as Omit<EngineResponse, "id">);
        else respond({ kind: "judged", ...fakeUpdate(asked, ++worlds) } as Omit<EngineResponse, "id">);
        if (wanted.kind === "settings" || worlds === wanted.worlds) end();
      }, worldMs);
      return end;
    },
  };
}
