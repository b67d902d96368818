/**
 * Schema of the flows config; flows/model/flow-types.ts describes the fields. Unknown keys are rejected. A field's
 * `description` is the fix that is shown when its value is invalid.
 */
import Type, { type Static, type TProperties } from 'typebox';
import { count, flag, id, milliseconds, name, names, strict, version } from './fields.js';

const stepId = Type.String({
  pattern: '^[a-zA-Z][a-zA-Z0-9-]{0,39}$',
  description: 'Enter a step ID using letters, digits and "-", starting with a letter.',
});

const ownVariable = Type.String({
  pattern: '^(?!(caller|dialled)$)[a-zA-Z][a-zA-Z0-9_]{0,31}$',
  description: 'Enter a variable name using letters, digits and "_", other than "caller" and "dialled".',
});

const variable = Type.String({
  pattern: '^[a-zA-Z][a-zA-Z0-9_.]{0,31}$',
  description: 'Enter a variable name such as caller or appointment.date.',
});

const reading = <Kind extends string>(kind: Kind) =>
  Type.Object({ kind: Type.Literal(kind), variable }, strict);

const say = Type.Array(
  Type.Union(
    [
      Type.Object(
        {
          kind: Type.Literal('prompt'),
          prompt: Type.String({ pattern: '^[a-zA-Z0-9-]{1,64}$', description: 'Choose a prompt.' }),
        },
        strict,
      ),
      reading('date'),
      reading('time'),
      reading('number'),
      reading('digits'),
      reading('name'),
      reading('text'),
    ],
    { description: 'Use the kind "prompt", "date", "time", "number", "digits", "name" or "text".' },
  ),
  { default: [], maxItems: 20, description: 'List at most 20 parts.' },
);

const listening = { timeoutMs: milliseconds(1000, 30_000, 6000), attempts: count(1, 5, 3) };
const departmentId = Type.Optional(id('the department'));

const step = <Kind extends string, Fields extends TProperties>(kind: Kind, fields: Fields) =>
  Type.Object(
    {
      id: stepId,
      kind: Type.Literal(kind),
      name: Type.Optional(name),
      position: Type.Optional(Type.Object({ x: Type.Number(), y: Type.Number() }, strict)),
      exits: Type.Record(Type.String(), stepId, {
        default: {},
        maxProperties: 20,
        description: 'Give the ID of the next step for each exit.',
      }),
      ...fields,
    },
    strict,
  );

const FlowStepSchema = Type.Union(
  [
    step('menu', {
      say,
      keys: Type.Array(Type.String({ pattern: '^[0-9*#]$', description: 'Enter a single DTMF digit.' }), {
        uniqueItems: true,
        description: 'List each key once.',
      }),
      ...listening,
    }),
    step('play', { say }),
    step('intent', {
      say,
      intents: Type.Array(id('the rule'), {
        default: [],
        uniqueItems: true,
        maxItems: 19,
        description: 'List at most 19 intents, each once.',
      }),
      ...listening,
    }),
    step('collect', {
      say,
      variable: ownVariable,
      digitsMin: count(1, 32, 1),
      digitsMax: count(1, 32, 20),
      ...listening,
    }),
    step('identify', {
      proof: Type.Enum(['birthDate', 'idDigits'], { description: 'Use "birthDate" or "idDigits".' }),
      ...listening,
    }),
    step('hours', { departmentId }),
    step('condition', {
      variable,
      operator: Type.Enum(['equals', 'startsWith', 'lessThan', 'greaterThan'], {
        description: 'Use "equals", "startsWith", "lessThan" or "greaterThan".',
      }),
      value: Type.String({ maxLength: 64, description: 'Enter a value of at most 64 characters.' }),
    }),
    step('his', {
      operation: Type.Enum(
        [
          'firstAppointment',
          'nextAppointment',
          'confirmAppointment',
          'cancelAppointment',
          'firstSlot',
          'nextSlot',
          'bookSlot',
          'firstReport',
          'nextReport',
          'sendReportLink',
        ],
        { description: 'Choose a HIS operation such as "firstAppointment".' },
      ),
      hisDepartment: Type.Optional(name),
    }),
    step('http', {
      interfaceId: id('the interface'),
      requestId: id('the request'),
      send: Type.Array(variable, { default: [], maxItems: 20, description: 'List at most 20 variables.' }),
      receive: Type.Array(ownVariable, { default: [], maxItems: 20, description: 'List at most 20 fields.' }),
      needsIdentity: flag(true),
    }),
    step('queue', {
      departmentId,
      priority: count(0, 9, 0),
      skills: Type.Array(id('the skill'), {
        default: [],
        maxItems: 10,
        description: 'List at most 10 skills.',
      }),
    }),
    step('transfer', {
      number: Type.String({
        pattern: '^\\+?\\d{2,15}$',
        description: 'Enter an extension or a number such as +861065123456.',
      }),
    }),
    step('callback', { departmentId }),
    step('voicemail', { say, departmentId, lengthMsMax: milliseconds(5000, 300_000, 120_000) }),
    step('hangUp', { say }),
  ],
  { description: 'Use a step kind such as "menu", "play" or "queue".' },
);

export const FlowsConfigSchema = Type.Object(
  {
    version,
    flows: Type.Array(
      Type.Object(
        {
          id: id('the flow'),
          names,
          language: Type.Enum(['zh', 'en'], { default: 'zh', description: 'Use "zh" or "en".' }),
          start: stepId,
          steps: Type.Array(FlowStepSchema, {
            maxItems: 200,
            description: 'Use at most 200 steps in a flow.',
          }),
        },
        strict,
      ),
      { maxItems: 50, description: 'List at most 50 flows.' },
    ),
  },
  strict,
);

export type CheckedFlows = Static<typeof FlowsConfigSchema>;
