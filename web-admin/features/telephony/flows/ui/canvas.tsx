/** The diagram of a flow. The flow is the only model; nodes and edges are derived from it. */
import {
  Background,
  Controls,
  MarkerType,
  MiniMap,
  ReactFlow,
  useReactFlow,
  type Dimensions,
  type Edge,
  type OnConnectEnd,
  type OnNodesChange,
} from '@xyflow/react';
import { useMemo, useState, type DragEvent, type ReactNode } from 'react';
import { useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { connect, moveSteps, removeStep, type Point } from '../model/edit-flow.ts';
import { planLinks, type Link } from '../model/plan-links.ts';
import { STEP_WIDTH } from './auto-layout.ts';
import { useEditor } from './editor-context.ts';
import { stepName } from '../../routing/ui/flow-name.tsx';
import { KINDS } from './step-kinds.tsx';
import { StepNode, type StepNodeType } from './step-node.tsx';

/** The media type of a step that is dragged from the palette. */
export const DRAGGED_STEP = 'application/x-wardline-step';

const NODE_TYPES = { step: StepNode };
const MAP_SIZE = { width: 150, height: 105 };
const ARROW = { type: MarkerType.ArrowClosed, width: 14, height: 14 };

function labelsOf(t: Texts) {
  return {
    'node.a11yDescription.default': t('flowCanvas.stepHelp'),
    'node.a11yDescription.keyboardDisabled': t('flowCanvas.stepHelp'),
    'controls.ariaLabel': t('flowCanvas.controls'),
    'controls.zoomIn.ariaLabel': t('flowCanvas.zoomIn'),
    'controls.zoomOut.ariaLabel': t('flowCanvas.zoomOut'),
    'controls.fitView.ariaLabel': t('flowCanvas.fit'),
    'minimap.ariaLabel': t('flowCanvas.map'),
  };
}

function useNodes(links: readonly Link[]): readonly [StepNodeType[], OnNodesChange<StepNodeType>] {
  const t = useTexts();
  const { flow, change, selectedId, select, problems } = useEditor();
  const [sizes, setSizes] = useState<ReadonlyMap<string, Dimensions>>(new Map());
  /** The position of a step while it is dragged. The draft changes only when it is dropped. */
  const [dragged, setDragged] = useState<ReadonlyMap<string, Point>>(new Map());
  const resting = useMemo(
    () =>
      flow.steps.map((step): StepNodeType => ({
        id: step.id,
        type: 'step',
        position: step.position ?? { x: 0, y: 0 },
        data: { step, links: links.filter(({ stepId }) => stepId === step.id) },
        selected: step.id === selectedId,
        ariaLabel: stepName(t, step),
        className: problems.some(({ stepId }) => stepId === step.id) ? 'has-problem' : '',
        measured: sizes.get(step.id) ?? {},
      })),
    [flow, links, problems, selectedId, sizes, t],
  );
  const nodes = resting.map((node) => {
    const position = dragged.get(node.id);
    return position === undefined ? node : { ...node, position };
  });
  const onChange: OnNodesChange<StepNodeType> = (changes) => {
    const measured = changes
      .getByType('dimensions')
      .flatMap(({ id, dimensions }) => (dimensions === undefined ? [] : [[id, dimensions] as const]));
    if (measured.length > 0) setSizes((before) => new Map([...before, ...measured]));
    const chosen = changes.getByType('select').find(({ selected }) => selected);
    if (chosen !== undefined) select(chosen.id);
    const [move] = changes.getByType('position');
    if (move?.position === undefined) return;
    const positions = new Map([[move.id, move.position]]);
    setDragged(move.dragging === true ? positions : new Map());
    if (move.dragging !== true) change(moveSteps(flow, positions), `${move.id} position`);
  };
  return [nodes, onChange];
}

function useEdges(links: readonly Link[], selectedEdgeId: string | undefined): Edge[] {
  const { problems, path } = useEditor();
  return useMemo(
    () =>
      links
        .filter(({ isJump }) => !isJump)
        .map(({ stepId, exit, to }) => {
          const id = `${stepId} ${exit}`;
          const isWrong = problems.some((problem) => problem.stepId === stepId && problem.exit === exit);
          const isTaken = path.some((from, at) => from === stepId && path[at + 1] === to);
          return {
            id,
            source: stepId,
            sourceHandle: exit,
            target: to,
            markerEnd: ARROW,
            selected: id === selectedEdgeId,
            className: isWrong ? 'link-wrong' : isTaken ? 'link-taken' : '',
          };
        }),
    [links, path, problems, selectedEdgeId],
  );
}

export function Canvas({ onInit }: { readonly onInit: () => void }): ReactNode {
  const t = useTexts();
  const { flow, mayChange, change, addStep, select } = useEditor();
  const { screenToFlowPosition } = useReactFlow();
  const [selectedEdgeId, setSelectedEdgeId] = useState<string>();
  const links = useMemo(() => planLinks(flow), [flow]);
  const [nodes, onNodesChange] = useNodes(links);
  const edges = useEdges(links, selectedEdgeId);
  const labels = useMemo(() => labelsOf(t), [t]);
  /** A connection may be dropped anywhere on a step, not only on its handle. */
  const onConnectEnd: OnConnectEnd = (event, { fromHandle, toNode }) => {
    const under = event.target instanceof Element ? event.target.closest('.react-flow__node') : null;
    const to = under?.getAttribute('data-id') ?? toNode?.id;
    if (typeof fromHandle?.id !== 'string' || to === undefined || to === fromHandle.nodeId) return;
    change(connect(flow, { stepId: fromHandle.nodeId, exit: fromHandle.id }, to));
  };
  const onDrop = (event: DragEvent): void => {
    event.preventDefault();
    const kind = KINDS.find((one) => one === event.dataTransfer.getData(DRAGGED_STEP));
    const { x, y } = screenToFlowPosition({ x: event.clientX, y: event.clientY });
    if (kind !== undefined)
      addStep(kind, { position: { x: Math.round(x - STEP_WIDTH / 2), y: Math.round(y) } });
  };
  return (
    <ReactFlow<StepNodeType>
      nodes={nodes}
      edges={edges}
      nodeTypes={NODE_TYPES}
      ariaLabelConfig={labels}
      aria-label={t('flowCanvas.label')}
      minZoom={0.15}
      maxZoom={1.5}
      defaultMarkerColor={null}
      nodesDraggable={mayChange}
      nodesConnectable={mayChange}
      edgesFocusable={false}
      connectOnClick={false}
      deleteKeyCode={mayChange ? 'Delete' : null}
      selectionKeyCode={null}
      multiSelectionKeyCode={null}
      // The default, Space, would keep the key from pressing buttons elsewhere on the page.
      panActivationKeyCode={null}
      onInit={onInit}
      onNodesChange={onNodesChange}
      onConnectEnd={onConnectEnd}
      onNodeClick={(_, { id }) => {
        setSelectedEdgeId(undefined);
        select(id);
      }}
      onEdgeClick={(_, { id }) => {
        setSelectedEdgeId(id);
        select(undefined);
      }}
      onPaneClick={() => {
        setSelectedEdgeId(undefined);
        select(undefined);
      }}
      onDelete={({ nodes: [node], edges: [edge] }) => {
        if (node !== undefined) change(removeStep(flow, node.id));
        else if (edge !== undefined)
          change(connect(flow, { stepId: edge.source, exit: edge.sourceHandle ?? '' }, undefined));
      }}
      onDragOver={(event) => {
        event.preventDefault();
      }}
      onDrop={onDrop}
    >
      <Background gap={20} />
      <Controls showInteractive={false} />
      <MiniMap<StepNodeType>
        style={MAP_SIZE}
        pannable
        zoomable
        nodeClassName={({ className = '' }) => className}
      />
      {flow.steps.length === 0 ? <p className="flow-empty">{t('flows.noSteps')}</p> : null}
    </ReactFlow>
  );
}
