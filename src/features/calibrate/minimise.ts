/** Derivative-free minimisation of a few parameters. */

/**
 * Finds a local minimum by pattern search (Hooke and Jeeves).
 * @param steps the first step of each parameter; 0 holds it fixed
 * @param halvings how often the steps are halved, which sets the precision
 */
export function minimise(
  cost: (point: readonly number[]) => number,
  start: readonly number[],
  steps: readonly number[],
  halvings: number,
): { readonly point: readonly number[]; readonly cost: number } {
  const explore = (from: readonly number[], least: number, scale: number) => {
    const point = from.slice();
    for (let i = 0; i < steps.length; i++) {
      for (let sign = 1; sign >= -1 && steps[i] !== 0; sign -= 2) {
        point[i] = from[i] + sign * scale * steps[i];
        const found = cost(point);
        if (found < least - NEGLIGIBLE) {
          least = found;
          break;
        }
        point[i] = from[i];
      }
    }
    return { point, cost: least };
  };
  let best = { point: [...start], cost: cost(start) };
  for (let scale = 1; scale >= 0.5 ** halvings;) {
    let next = explore(best.point, best.cost, scale);
    if (next.cost === best.cost) scale /= 2;
    // Repeating a successful move follows a narrow valley much faster than single steps.
    while (next.cost < best.cost - NEGLIGIBLE) {
      const ahead = next.point.map((value, i) => 2 * value - best.point[i]);
      best = next;
      next = explore(ahead, cost(ahead), scale);
    }
  }
  return best;
}

/** Own choice: a gain in log-likelihood that is not worth a step, so that the search ends on a plateau. */
const NEGLIGIBLE = 1e-3;
