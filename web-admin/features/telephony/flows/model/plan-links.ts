/** Decides which connections of a flow are drawn as lines. Pure. */
import { exitsOf } from '#cluster/rules/flows/model/flow-steps.js';
import type { Flow } from '#cluster/rules/flows/model/flow-types.js';
import type { Exit } from './edit-flow.js';

export interface Link extends Exit {
  readonly to: string;
  /** The link leads back, or to a step that many others lead to. It is shown as a label, because its line would cross the diagram. */
  readonly isJump: boolean;
}

const LINES_PER_STEP_MAX = 2;

/** Returns all connections. The shortest path from the start to each step consists of lines. */
export function planLinks(flow: Flow): readonly Link[] {
  const ids = new Set(flow.steps.map(({ id }) => id));
  const all = flow.steps.flatMap((step) =>
    exitsOf(step).flatMap((exit) => {
      const to = step.exits[exit];
      return to !== undefined && ids.has(to) ? [{ stepId: step.id, exit, to }] : [];
    }),
  );
  const depths = new Map<string, number>();
  const firstLinks = new Set<Exit>();
  for (const root of [flow.start, ...ids]) {
    if (depths.has(root)) continue;
    depths.set(root, 0);
    const pending = [root];
    for (const from of pending)
      for (const link of all) {
        if (link.stepId !== from || depths.has(link.to)) continue;
        depths.set(link.to, (depths.get(from) ?? 0) + 1);
        firstLinks.add(link);
        pending.push(link.to);
      }
  }
  return all.map((link) => {
    const isBack = (depths.get(link.to) ?? 0) <= (depths.get(link.stepId) ?? 0);
    const isShared = all.filter(({ to }) => to === link.to).length > LINES_PER_STEP_MAX;
    return { ...link, isJump: !firstLinks.has(link) && (isBack || isShared) };
  });
}
