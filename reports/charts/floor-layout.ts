/** Lays a building's floors out on one map. */

/** The map's usual width ÷ height; and a panel's margin and its room for a label, as shares of the plan's longer side. */
const [MAP_ASPECT, PANEL_MARGIN, PANEL_LABEL] = [1.4, 0.06, 0.08];

/**
 * Gives each floor a panel with the same plan; none if there is one floor. They fill rows from the bottom, so that upper floors lie higher.
 * @param points what the plan must cover
 */
export function layOutFloors(
  nodeFloors: readonly number[],
  points: readonly { readonly x: number; readonly y: number }[],
) {
  const floors = [...new Set(nodeFloors)].sort((a, b) => a - b);
  if (floors.length < 2) return [];
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const plan = { left: Math.min(...xs), right: Math.max(...xs), bottom: Math.min(...ys), top: Math.max(...ys) };
  const sideM = Math.max(1, plan.right - plan.left, plan.top - plan.bottom);
  const [marginM, labelM] = [PANEL_MARGIN * sideM, PANEL_LABEL * sideM];
  const [pitchX, pitchY] = [plan.right - plan.left + 3 * marginM, plan.top - plan.bottom + 3 * marginM + labelM];
  const columns = Math.max(1, Math.floor(Math.sqrt((MAP_ASPECT * floors.length * pitchY) / pitchX)));
  return floors.map((one, i) => {
    const [shiftX, shiftY] = [(i % columns) * pitchX, Math.floor(i / columns) * pitchY];
    const [x, x2] = [plan.left - marginM + shiftX, plan.right + marginM + shiftX];
    const [y, y2] = [plan.top + marginM + shiftY, plan.bottom - marginM + shiftY];
    return { floor: one, shiftX, shiftY, x, x2, y, y2, top: y + labelM };
  });
}
