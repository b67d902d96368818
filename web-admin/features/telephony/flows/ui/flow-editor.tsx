/** The editor of one flow: the canvas, and a side panel with the palette, properties, problems, simulator and counts. */
import { PartitionOutlined, RedoOutlined, UndoOutlined } from '@ant-design/icons';
import { useReactFlow } from '@xyflow/react';
import { Badge, Button, Select, Tabs } from 'antd';
import { useEffect, useMemo, useRef, useState, type ReactNode, type RefObject } from 'react';
import type { Flow } from '#cluster/rules/flows/model/flow-types.ts';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import type { PromptView } from '../../prompts/schemas.ts';
import { connect, findStep, newStep, putStep, type Point } from '../model/edit-flow.ts';
import type { SimulatedCall } from '../model/simulate-call.ts';
import { arrange, COLUMN_GAP, findFreePlace, heightOf, STEP_WIDTH } from './auto-layout.ts';
import { Canvas } from './canvas.tsx';
import { EditorContext, useEditor, type Editor } from './editor-context.ts';
import type { Problem } from './find-problems.ts';
import { stepName } from '../../routing/ui/flow-name.tsx';
import { Palette } from './palette.tsx';
import { Properties } from './properties.tsx';
import { CountList, ProblemList } from './reports.tsx';
import { Simulator } from './simulator.tsx';
import type { DraftControl } from './use-flows-draft.ts';
import { PROMPT_FOLDERS } from './use-speaker.ts';

/** The smallest zoom at which the text of a step is easy to read. */
const READABLE_ZOOM = 0.8;
/** Where the first step appears when a flow is opened, in pixels from the corner of the canvas. */
const START_AT = { x: 24, y: 130 };
const NO_PATH: readonly string[] = [];

type History = Pick<DraftControl, 'undo' | 'redo'>;

interface FlowEditorProps extends History, Pick<Editor, 'mayChange' | 'change'> {
  readonly flow: Flow;
  readonly problems: readonly Problem[];
  readonly prompts: readonly PromptView[];
  /** The numbers that lead to the flow. */
  readonly numbers: readonly string[];
}

/** Controls which part of the flow the canvas shows. */
function useView(flow: Flow, frame: RefObject<HTMLElement | null>) {
  const { getViewport, setViewport, setCenter } = useReactFlow();
  /** Each request is a new object, so that the same step can be revealed twice. */
  const [wanted, setWanted] = useState<{ readonly stepId: string; readonly isAtLeft: boolean }>();
  const visible = (): Point & { readonly width: number; readonly height: number } => {
    const { x, y, zoom } = getViewport();
    const { clientWidth = 0, clientHeight = 0 } = frame.current ?? {};
    return { x: -x / zoom, y: -y / zoom, width: clientWidth / zoom, height: clientHeight / zoom };
  };
  // An effect, because a step that was just added or moved is in `flow` only after the next render.
  useEffect(() => {
    const step = findStep(flow, wanted?.stepId);
    if (step?.position === undefined) return;
    const { x, y } = step.position;
    const middleY = y + heightOf(step) / 2;
    const [area, { zoom }] = [visible(), getViewport()];
    const isInside =
      x > area.x &&
      x + STEP_WIDTH < area.x + area.width &&
      y > area.y &&
      y + heightOf(step) < area.y + area.height;
    if (wanted?.isAtLeft === true) {
      void setViewport({
        x: START_AT.x - x * READABLE_ZOOM,
        y: START_AT.y - y * READABLE_ZOOM,
        zoom: READABLE_ZOOM,
      });
    } else if (!isInside || zoom < READABLE_ZOOM / 2) {
      const duration = window.matchMedia('(prefers-reduced-motion: reduce)').matches ? 0 : 300;
      void setCenter(x + STEP_WIDTH / 2, middleY, { zoom: Math.max(zoom, READABLE_ZOOM), duration });
    }
  }, [wanted]);
  return {
    reveal: (stepId: string): void => {
      setWanted({ stepId, isAtLeft: false });
    },
    showStart: (): void => {
      setWanted({ stepId: flow.start, isAtLeft: true });
    },
    middle: (): Point => {
      const { x, y, width, height } = visible();
      return { x: x + (width - STEP_WIDTH) / 2, y: y + height / 3 };
    },
  };
}

function useUndoKeys({ undo, redo }: History): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const isTyping =
        event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement;
      const key = event.key.toLowerCase();
      if (isTyping || !(event.ctrlKey || event.metaKey) || (key !== 'z' && key !== 'y')) return;
      event.preventDefault();
      (key === 'z' && !event.shiftKey ? undo : redo)?.();
    };
    window.addEventListener('keydown', onKey);
    return () => {
      window.removeEventListener('keydown', onKey);
    };
  }, [redo, undo]);
}

function Toolbar(
  props: History & { readonly open: (stepId: string) => void; readonly showStart: () => void },
) {
  const { undo, redo, open, showStart } = props;
  const t = useTexts();
  const { flow, mayChange, change } = useEditor();
  const tidy = (): void => {
    change(arrange(flow));
    showStart();
  };
  return (
    <div className="flow-toolbar">
      <Select<string | null>
        aria-label={t('flows.findStep')}
        placeholder={t('flows.findStep')}
        showSearch={{ optionFilterProp: 'label' }}
        popupMatchSelectWidth={260}
        value={null}
        options={flow.steps.map((step) => ({ value: step.id, label: stepName(t, step) }))}
        onChange={(stepId) => {
          if (stepId !== null) open(stepId);
        }}
      />
      {mayChange ? (
        <>
          <Button
            icon={<UndoOutlined />}
            title={t('flows.undo')}
            aria-label={t('flows.undo')}
            disabled={undo === undefined}
            onClick={() => undo?.()}
          />
          <Button
            icon={<RedoOutlined />}
            title={t('flows.redo')}
            aria-label={t('flows.redo')}
            disabled={redo === undefined}
            onClick={() => redo?.()}
          />
          <Button icon={<PartitionOutlined />} onClick={tidy}>
            {t('flows.arrange')}
          </Button>
        </>
      ) : null}
    </div>
  );
}

/** Must be inside a `ReactFlowProvider`. */
export function FlowEditor(props: FlowEditorProps): ReactNode {
  const { mayChange, change, problems, numbers, undo, redo } = props;
  const { t, language } = useI18n();
  const flow = useMemo(
    () =>
      props.flow.steps.every(({ position }) => position !== undefined) ? props.flow : arrange(props.flow),
    [props.flow],
  );
  const wordings = useMemo(
    () => new Map(props.prompts.map(({ language: folder, name, text }) => [`${folder}/${name}`, text])),
    [props.prompts],
  );
  const [tab, setTab] = useState(mayChange ? 'add' : 'counts');
  const [selectedId, setSelectedId] = useState<string>();
  const [call, setCall] = useState<SimulatedCall>();
  const [days, setDays] = useState(7);
  const counts = useApi('GET /api/flows/:flowId/counts', { params: { flowId: flow.id }, query: { days } });
  const frame = useRef<HTMLDivElement>(null);
  const { reveal, showStart, middle } = useView(flow, frame);
  useUndoKeys(props);
  const select = (stepId: string | undefined): void => {
    setSelectedId(stepId);
    if (stepId !== undefined) setTab('properties');
  };
  const open = (stepId: string | undefined): void => {
    setSelectedId(stepId);
    setTab('properties');
    if (stepId !== undefined) reveal(stepId);
  };
  const addStep: Editor['addStep'] = (kind, { position, after }) => {
    const before = findStep(flow, after?.stepId)?.position;
    const wanted = before === undefined ? middle() : { x: before.x + STEP_WIDTH + COLUMN_GAP, y: before.y };
    const step = newStep(flow, kind, wanted);
    const added = putStep(flow, { ...step, position: position ?? findFreePlace(flow, step, wanted) });
    change(after === undefined ? added : connect(added, after, step.id));
    open(step.id);
  };
  const editor: Editor = {
    flow,
    mayChange,
    change,
    addStep,
    selectedId,
    select,
    reveal,
    problems,
    prompts: props.prompts,
    promptText: (id, wanted = language) =>
      [wanted, flow.language]
        .map((one) => wordings.get(`${PROMPT_FOLDERS[one]}/${id}`) ?? '')
        .find((text) => text !== '') ?? id,
    counts: counts.data,
    path: call?.path ?? NO_PATH,
  };
  const tabs = [
    ...(mayChange ? [{ key: 'add', label: t('flowTab.add'), children: <Palette /> }] : []),
    { key: 'properties', label: t('flowTab.properties'), children: <Properties /> },
    {
      key: 'problems',
      label: (
        <>
          {t('flowTab.problems')} <Badge count={problems.length} size="small" />
        </>
      ),
      children: <ProblemList open={open} />,
    },
    {
      key: 'simulator',
      label: t('flowTab.simulator'),
      children: <Simulator call={call} setCall={setCall} dialled={numbers[0] ?? ''} />,
    },
    {
      key: 'counts',
      label: t('flowTab.counts'),
      children: <CountList query={counts} days={days} setDays={setDays} />,
    },
  ];
  return (
    <EditorContext value={editor}>
      <div className="flow-editor">
        <div ref={frame} className="flow-canvas">
          <Toolbar undo={undo} redo={redo} open={open} showStart={showStart} />
          <Canvas onInit={showStart} />
        </div>
        {/* The class nokey keeps the Delete key in the panel from removing the selected step. */}
        <Tabs
          className="flow-side nokey"
          size="small"
          tabBarGutter={16}
          activeKey={tab}
          items={tabs}
          onChange={(key) => {
            setTab(key);
            if (key === 'counts') void counts.refetch();
          }}
        />
      </div>
    </EditorContext>
  );
}
