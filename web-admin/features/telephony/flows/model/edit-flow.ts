/** Edits of a flows draft. Pure. A draft may be incomplete; validation reports what is missing. */
import { nextId } from '#cluster/base/next-id.js';
import { exitsOf } from '#cluster/rules/flows/model/flow-steps.js';
import type { Flow, Flows, FlowStep, StepOf } from '#cluster/rules/flows/model/flow-types.js';

export type StepKind = FlowStep['kind'];
export type Point = NonNullable<FlowStep['position']>;

export interface Exit {
  readonly stepId: string;
  readonly exit: string;
}

const LISTENING = { timeoutMs: 6000, attempts: 3 };

const NEW_STEPS: { readonly [Kind in StepKind]: Omit<StepOf<Kind>, 'id' | 'kind' | 'exits'> } = {
  menu: { say: [], keys: ['2', '3'], ...LISTENING },
  play: { say: [] },
  intent: { say: [{ kind: 'prompt', prompt: 'ivrSayNeed' }], intents: [], timeoutMs: 5000, attempts: 2 },
  assistant: { task: 'any', proof: 'birthDate', timeoutMs: LISTENING.timeoutMs },
  collect: { say: [], variable: 'entry', digitsMin: 1, digitsMax: 20, ...LISTENING },
  identify: { proof: 'birthDate', ...LISTENING, timeoutMs: 10_000 },
  hours: {},
  condition: { variable: 'caller', operator: 'equals', value: '' },
  his: { operation: 'firstAppointment' },
  http: { interfaceId: '', requestId: '', send: [], receive: [], needsIdentity: true },
  queue: { priority: 0, skills: [] },
  transfer: { number: '' },
  extension: { say: [{ kind: 'prompt', prompt: 'ivrEnterExtension' }], digitsMax: 4, ...LISTENING },
  callback: {},
  voicemail: { say: [{ kind: 'prompt', prompt: 'voicemail' }], lengthMsMax: 120_000 },
  hangUp: { say: [] },
};

export function findStep(flow: Flow, stepId: string | undefined): FlowStep | undefined {
  return flow.steps.find(({ id }) => id === stepId);
}

export function newStep(flow: Flow, kind: StepKind, position: Point): FlowStep {
  return { id: nextId(kind, flow.steps), kind, position, exits: {}, ...NEW_STEPS[kind] } as FlowStep;
}

export function copyStep(flow: Flow, step: FlowStep, position: Point): FlowStep {
  return { ...step, id: nextId(step.kind, flow.steps), position };
}

function keepExits(step: FlowStep, isKept: (exit: string, to: string) => boolean): FlowStep {
  const exits = Object.entries(step.exits).filter(([exit, to]) => isKept(exit, to));
  return { ...step, exits: Object.fromEntries(exits) };
}

/** Adds or replaces a step, and disconnects the exits that it no longer has. The first step becomes the start. */
export function putStep(flow: Flow, changed: FlowStep): Flow {
  const step = keepExits(changed, (exit) => exitsOf(changed).includes(exit));
  const at = flow.steps.findIndex(({ id }) => id === step.id);
  return {
    ...flow,
    start: flow.steps.length === 0 ? step.id : flow.start,
    steps: at < 0 ? [...flow.steps, step] : flow.steps.with(at, step),
  };
}

/** @param to Undefined disconnects the exit. */
export function connect(flow: Flow, { stepId, exit }: Exit, to: string | undefined): Flow {
  const step = findStep(flow, stepId);
  if (step === undefined) return flow;
  const others = keepExits(step, (one) => one !== exit);
  return putStep(flow, to === undefined ? others : { ...others, exits: { ...others.exits, [exit]: to } });
}

/** Removes a step and the connections to it. If it was the start, the step after it becomes the start. */
export function removeStep(flow: Flow, stepId: string): Flow {
  const steps = flow.steps
    .filter(({ id }) => id !== stepId)
    .map((step) => keepExits(step, (_, to) => to !== stepId));
  const next = Object.values(findStep(flow, stepId)?.exits ?? {}).find((to) => to !== stepId);
  return { ...flow, steps, start: flow.start === stepId ? (next ?? steps[0]?.id ?? stepId) : flow.start };
}

export function moveSteps(flow: Flow, positions: ReadonlyMap<string, Point>): Flow {
  const steps = flow.steps.map((step) => {
    const to = positions.get(step.id);
    return to === undefined ? step : { ...step, position: { x: Math.round(to.x), y: Math.round(to.y) } };
  });
  return { ...flow, steps };
}

/** Adds or replaces a flow. */
export function putFlow(config: Flows, flow: Flow): Flows {
  const at = config.flows.findIndex(({ id }) => id === flow.id);
  return { ...config, flows: at < 0 ? [...config.flows, flow] : config.flows.with(at, flow) };
}

/** Gives a flow another ID and numbers its names if the config already has one with its ID. */
export function asNewFlow(config: Flows, flow: Flow): Flow {
  if (!config.flows.some(({ id }) => id === flow.id)) return flow;
  const number = ` ${String(config.flows.length + 1)}`;
  const names = { zh: flow.names.zh.slice(0, 60) + number, en: flow.names.en.slice(0, 60) + number };
  return { ...flow, id: nextId('flow', config.flows), names };
}

/** Serialises a value independently of the order of its keys. */
function canonical(value: unknown): string {
  return JSON.stringify(value, (_, one: unknown) =>
    typeof one === 'object' && one !== null && !Array.isArray(one)
      ? Object.fromEntries(Object.entries(one).toSorted(([a], [b]) => a.localeCompare(b)))
      : one,
  );
}

export interface FlowChange {
  readonly flow: Flow;
  readonly change: 'added' | 'changed' | 'removed';
}

/** Lists the flows that activating `draft` would change. */
export function compareFlows(active: Flows, draft: Flows): readonly FlowChange[] {
  const find = ({ flows }: Flows, { id }: Flow): Flow | undefined => flows.find((one) => one.id === id);
  const kept = draft.flows.flatMap((flow): FlowChange[] => {
    const before = find(active, flow);
    if (before === undefined) return [{ flow, change: 'added' }];
    return canonical(before) === canonical(flow) ? [] : [{ flow, change: 'changed' }];
  });
  const removed = active.flows.filter((flow) => find(draft, flow) === undefined);
  return [...kept, ...removed.map((flow) => ({ flow, change: 'removed' as const }))];
}
