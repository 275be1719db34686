/** A fake comparison engine: lifetimes grow with the number of changes, six seeds settle the result, and any battery change is rejected. */
import type {
  AdjustableSettings,
  ComparisonUpdate,
  Engine,
  EngineResponse,
  RunSpec,
} from "../../../../../src/addons/browser/page/messages.ts";

const PROTOCOLS = ["MQTT (compact)", "Raw UDP (deadband)", "Resonance (tree)", "CoAP"];
const CERTAIN = 6;
const FIRST_DAYS = 400;
const YEAR_DAYS = 365;

export function fakeUpdate(asked: RunSpec, worlds: number): ComparisonUpdate {
  const { set = [] } = asked;
  const rows = PROTOCOLS.map((label, i) => {
    const firstBatteryDays = FIRST_DAYS * (i + 1 + set.length / 2);
    const life = `${(firstBatteryDays / YEAR_DAYS).toFixed(1)} years`;
    return {
      protocol: label,
      label,
      amount: life,
      leastDays: firstBatteryDays,
      missed: `${i} of ${worlds * 80}`,
      alarms: { missed: i, of: worlds * 80, share: i / (worlds * 80) },
      scene: i === 0 ? null : { asked, protocols: [label] },
      firstBatteryDays,
      missedRange: [0, 0.1],
      missedIn: [],
      energiesJ: [1],
      unheard: 0,
    };
  });
  const best = rows.at(-1)!;
  return {
    worlds,
    durationS: 86_400,
    lasts: "24 h",
    isSettled: worlds === CERTAIN,
    headline: `Use ${best.label}: the network lifetime is ${best.amount}.`,
    sentences: [],
    metricLabel: "battery life",
    metric: "life",
    rows: rows.toReversed(),
    digests: Object.fromEntries(PROTOCOLS.map((name) => [name, "0123456789abcdef".repeat(4)])),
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
        if (wanted.kind === "settings" || worlds === CERTAIN) end();
      }, worldMs);
      return end;
    },
  };
}
