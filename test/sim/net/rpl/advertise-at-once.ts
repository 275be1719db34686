import { vi } from "vitest";
import { INFINITE_RANK } from "../../../../sim/net/rpl/parent-candidates.ts";
import { Rpl } from "../../../../sim/net/rpl/rpl.ts";

/** Plants a fault: a node starts its Trickle timer as soon as it has a parent, without waiting for its DAO-ACK. */
export function advertiseAtOnce(): void {
  const { updateParent } = Rpl.prototype;
  vi.spyOn(Rpl.prototype, "updateParent").mockImplementation(function (node, state) {
    updateParent.call(this, node, state);
    if (state.rank !== INFINITE_RANK && !this.trickle.isRunning(node)) this.advertiseSoon(node, state);
  });
}
