/** Arranges the steps of a flow from left to right. */
import { Graph, layout, type EdgeLabel, type GraphLabel, type NodeLabel } from '@dagrejs/dagre';
import { exitsOf } from '#cluster/rules/flows/model/flow-steps.ts';
import type { Flow, FlowStep } from '#cluster/rules/flows/model/flow-types.ts';
import { moveSteps, type Point } from '../model/edit-flow.ts';
import { planLinks } from '../model/plan-links.ts';

/** Sizes in pixels, as in flows.css. */
export const STEP_WIDTH = 224;
const EXIT_HEIGHT = 24;
const BODY_HEIGHT_MAX = 120;
export const COLUMN_GAP = 64;
const ROW_GAP = 16;

export function heightOf(step: FlowStep): number {
  // A menu has one more row, for the reserved keys.
  return BODY_HEIGHT_MAX + EXIT_HEIGHT * (exitsOf(step).length + Number(step.kind === 'menu'));
}

export function arrange(flow: Flow): Flow {
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>();
  graph.setGraph({ rankdir: 'LR', align: 'UL', ranksep: COLUMN_GAP, nodesep: ROW_GAP });
  for (const step of flow.steps) graph.setNode(step.id, { width: STEP_WIDTH, height: heightOf(step) });
  for (const { stepId, to, isJump } of planLinks(flow)) if (!isJump) graph.setEdge(stepId, to, {});
  // Reordering would cross the lines that leave one step, because the library does not know the order of its exits.
  layout(graph, { disableOptimalOrderHeuristic: true });
  const positions = flow.steps.map(({ id }) => {
    const { x = 0, y = 0, width, height } = graph.node(id);
    return [id, { x: x - width / 2, y: y - height / 2 }] as const;
  });
  return moveSteps(flow, new Map(positions));
}

/** Returns the first place at or below `wanted` where a step covers no other. */
export function findFreePlace({ steps }: Flow, step: FlowStep, wanted: Point): Point {
  const { x } = wanted;
  let { y } = wanted;
  for (const other of steps.toSorted((a, b) => (a.position?.y ?? 0) - (b.position?.y ?? 0))) {
    const { x: left = 0, y: top = 0 } = other.position ?? {};
    const bottom = top + heightOf(other) + ROW_GAP;
    if (Math.abs(left - x) < STEP_WIDTH && y < bottom && y + heightOf(step) > top) y = bottom;
  }
  return { x: Math.round(x), y: Math.round(y) };
}
