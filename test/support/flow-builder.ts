/** Builds small IVR flows for tests. */
import type { Flow, FlowStep, HisOperation, SayPart } from '#cluster/rules/flows/model/flow-types.js';
import { HOSPITAL_FLOW } from '#cluster/rules/flows/model/hospital-flow.js';

type Exits = FlowStep['exits'];

const LISTENING = { timeoutMs: 5000, attempts: 2 };

export const prompt = (name: string): SayPart => ({ kind: 'prompt', prompt: name });

export function flowOf(...steps: readonly FlowStep[]): Flow {
  return { id: 'test', names: { zh: '测试', en: 'Test' }, language: 'zh', start: steps[0]?.id ?? '', steps };
}

export function play(id: string, next: string, ...say: readonly SayPart[]): FlowStep {
  return { id, kind: 'play', say: say.length > 0 ? say : [prompt('greeting')], exits: { next } };
}

export function menu(id: string, options: Exits, noInput = 'agent'): FlowStep {
  const keys = Object.keys(options);
  return { id, kind: 'menu', say: [prompt('position')], keys, ...LISTENING, exits: { ...options, noInput } };
}

export function collect(id: string, entered: string): FlowStep {
  const fields = { say: [prompt('position')], variable: 'code', digitsMin: 2, digitsMax: 4, ...LISTENING };
  return { id, kind: 'collect', ...fields, exits: { entered, noInput: 'agent' } };
}

export function identify(id: string, verified: string, failed = 'agent'): FlowStep {
  const exits = { verified, failed, unavailable: 'agent' };
  return { id, kind: 'identify', proof: 'birthDate', ...LISTENING, exits };
}

export function his(id: string, operation: HisOperation, exits: Exits): FlowStep {
  return { id, kind: 'his', operation, exits: { unavailable: 'agent', ...exits } };
}

export function voicemail(id: string, saved: string): FlowStep {
  return {
    id,
    kind: 'voicemail',
    say: [prompt('voicemail')],
    lengthMsMax: 60_000,
    exits: { saved, unavailable: 'agent' },
  };
}

export const AGENT: FlowStep = { id: 'agent', kind: 'queue', priority: 0, skills: [], exits: {} };
export const HANG_UP: FlowStep = { id: 'bye', kind: 'hangUp', say: [prompt('closed')], exits: {} };

/** The default flow with its former opening, which upgraded sites keep. */
export const INTENT_FLOW: Flow = {
  ...HOSPITAL_FLOW,
  steps: HOSPITAL_FLOW.steps.with(1, {
    id: 'need',
    kind: 'intent',
    say: [prompt('ivrSayNeed')],
    intents: ['report'],
    ...LISTENING,
    exits: { 'intent:report': 'identity', fallback: 'mainMenu' },
  }),
};

/** The main menu's key 2 checks the identity and reads out the next appointment, which key 3 then cancels. */
export const CANCELLATION_FLOW = flowOf(
  play('welcome', 'main'),
  menu('main', { 2: 'identity' }),
  identify('identity', 'find'),
  his('find', 'firstAppointment', { found: 'read', none: 'bye' }),
  play(
    'read',
    'ask',
    { kind: 'date', variable: 'appointment.date' },
    { kind: 'text', variable: 'appointment.department' },
  ),
  menu('ask', { 3: 'cancel' }),
  his('cancel', 'cancelAppointment', { done: 'bye', refused: 'agent' }),
  HANG_UP,
  AGENT,
);
