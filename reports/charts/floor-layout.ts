/** Lays a building's floors out on one map. */

/** The map's usual width ÷ height. */
const MAP_ASPECT = 1.4;
/** A panel's margin and its room for a label are these shares of the plan's longer side. */
const PANEL_MARGIN = 0.06;
const PANEL_LABEL = 0.08;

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
  const xs = points.map(({ x }) => x);
  const ys = points.map(({ y }) => y);
  const plan = { left: Math.min(...xs), right: Math.max(...xs), bottom: Math.min(...ys), top: Math.max(...ys) };
  const sideM = Math.max(1, plan.right - plan.left, plan.top - plan.bottom);
  const marginM = PANEL_MARGIN * sideM;
  const labelM = PANEL_LABEL * sideM;
  const pitchX = plan.right - plan.left + 3 * marginM;
  const pitchY = plan.top - plan.bottom + 3 * marginM + labelM;
  const columns = Math.max(1, Math.floor(Math.sqrt((MAP_ASPECT * floors.length * pitchY) / pitchX)));
  return floors.map((floor, i) => {
    const shiftX = (i % columns) * pitchX;
    const shiftY = Math.floor(i / columns) * pitchY;
    const x = plan.left - marginM + shiftX;
    const x2 = plan.right + marginM + shiftX;
    const y = plan.top + marginM + shiftY;
    const y2 = plan.bottom - marginM + shiftY;
    return { floor: floor, shiftX, shiftY, x, x2, y, y2, top: y + labelM };
  });
}
