/**
 * Schema of the routing config: departments, numbers, business hours and keywords. Unknown keys are rejected. A field's
 * `description` is the fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { DEFAULT_RECORDING_POLICY, RECORDING_MODES, RETENTION_CLASSES } from '../base/recording-policy.js';
import { id, names, strict, version } from './fields.js';

const numberPattern = Type.String({
  pattern: '^(\\+\\d{3,15}|\\+\\d{1,14}\\*|\\d{2,15}|\\d{1,14}\\*|\\+?\\*)$',
  description: 'Enter a number such as +861065123456 or 120, or a prefix followed by "*".',
});

const time = Type.String({
  pattern: '^(([01]\\d|2[0-3]):[0-5]\\d|24:00)$',
  description: 'Enter a time such as 08:30, or 24:00 for the end of the day.',
});

const hours = { from: time, to: time };

const target = {
  departmentId: id('the department'),
  priority: Type.Integer({
    minimum: 0,
    maximum: 9,
    default: 0,
    description: 'Enter a priority from 0 to 9.',
  }),
  skills: Type.Array(id('the skill'), { default: [], maxItems: 10, description: 'List at most 10 skills.' }),
};

const action = Type.Union(
  [
    Type.Object({ kind: Type.Literal('emergency') }, strict),
    Type.Object({ kind: Type.Literal('callback') }, strict),
    Type.Object({ kind: Type.Literal('department'), ...target }, strict),
  ],
  {
    description:
      'Use {"kind": "emergency"}, {"kind": "callback"} or {"kind": "department", "departmentId": ...}.',
  },
);

const keyword = Type.String({ minLength: 1, maxLength: 40, pattern: '\\S', description: 'Enter a keyword.' });

const digits = (what: string, example: string) =>
  Type.String({ pattern: '^\\d{1,6}$', description: `Enter ${what} as digits, such as ${example}.` });

const recordingPolicy = Type.Optional(
  Type.Object(
    {
      mode: Type.Enum(RECORDING_MODES, { description: 'Use "always", "onDemand" or "never".' }),
      retentionClass: Type.Enum(RETENTION_CLASSES, {
        default: DEFAULT_RECORDING_POLICY.retentionClass,
        description: 'Use "outpatient", "inpatient" or "emergency".',
      }),
    },
    strict,
  ),
);

export const DepartmentSchema = Type.Object(
  {
    id: id('the department'),
    names,
    hours: Type.Optional(
      Type.Object(
        {
          weekly: Type.Array(
            Type.Object(
              {
                days: Type.Array(
                  Type.Integer({
                    minimum: 1,
                    maximum: 7,
                    description: 'Enter days as 1 (Monday) to 7 (Sunday).',
                  }),
                  { minItems: 1, maxItems: 7, description: 'List the days of the week; 1 is Monday.' },
                ),
                ...hours,
              },
              strict,
            ),
            { maxItems: 50, description: 'List at most 50 weekly periods.' },
          ),
          exceptions: Type.Array(
            Type.Object(
              {
                date: Type.String({
                  pattern: '^\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\\d|3[01])$',
                  description: 'Enter a date such as 2026-10-01.',
                }),
                hours: Type.Array(Type.Object(hours, strict), {
                  maxItems: 10,
                  description: 'List the business hours for that date, or none if closed all day.',
                }),
              },
              strict,
            ),
            { default: [], maxItems: 400, description: 'List at most 400 dates.' },
          ),
        },
        strict,
      ),
    ),
    closedTo: Type.Optional(id('the department')),
    onCallNumber: Type.Optional(
      Type.String({
        pattern: '^\\+?\\d{2,20}$',
        description: "Enter the on-call doctor's extension or phone number, such as 8012 or 13800138000.",
      }),
    ),
    voicemail: Type.Optional(
      Type.Enum(['afterHours', 'overflow', 'both'], {
        description: 'Use "afterHours", "overflow" or "both".',
      }),
    ),
    recording: recordingPolicy,
  },
  strict,
);

export const RoutingConfigSchema = Type.Object(
  {
    version,
    numberPlan: Type.Object(
      {
        countryCode: digits('the country code', '86'),
        areaCode: digits('the area code without its prefix', '10'),
        nationalPrefix: digits('the national prefix', '0'),
        internationalPrefix: digits('the international prefix', '00'),
        shortDigitsMax: Type.Integer({
          minimum: 2,
          maximum: 7,
          default: 5,
          description: 'Enter the maximum length of an internal number, from 2 to 7 digits.',
        }),
      },
      strict,
    ),
    departments: Type.Array(DepartmentSchema, {
      minItems: 1,
      maxItems: 200,
      description: 'List at least one department.',
    }),
    numbers: Type.Array(
      Type.Object(
        {
          id: id('the rule'),
          number: numberPattern,
          ...target,
          isEmergency: Type.Boolean({ default: false, description: 'Use true or false.' }),
          flowId: Type.Optional(id('the IVR flow')),
        },
        strict,
      ),
      { minItems: 1, maxItems: 1000, description: 'List at least one dialled number.' },
    ),
    callers: Type.Array(
      Type.Object(
        {
          id: id('the rule'),
          number: numberPattern,
          priority: target.priority,
          departmentId: Type.Optional(target.departmentId),
        },
        strict,
      ),
      { default: [], maxItems: 5000, description: 'List at most 5000 callers.' },
    ),
    dtmf: Type.Array(
      Type.Object(
        {
          id: id('the rule'),
          key: Type.String({ pattern: '^[0-9*#]$', description: 'Enter a single DTMF digit.' }),
          departmentId: Type.Optional(target.departmentId),
          action,
        },
        strict,
      ),
      { default: [], maxItems: 200, description: 'List at most 200 DTMF options.' },
    ),
    keywords: Type.Array(
      Type.Object(
        {
          id: id('the rule'),
          names: Type.Optional(names),
          keywords: Type.Array(keyword, {
            minItems: 1,
            maxItems: 500,
            description: 'List 1 to 500 keywords.',
          }),
          exceptions: Type.Optional(
            Type.Array(keyword, { maxItems: 200, description: 'List at most 200 exceptions.' }),
          ),
          examples: Type.Optional(
            Type.Array(
              Type.String({
                minLength: 1,
                maxLength: 100,
                pattern: '\\S',
                description: 'Enter a sentence of at most 100 characters.',
              }),
              { maxItems: 50, description: 'List at most 50 examples.' },
            ),
          ),
          action,
          isOnlyWhenAsked: Type.Optional(Type.Boolean({ description: 'Use true or false.' })),
          disposition: Type.Optional(
            Type.String({ pattern: '^\\d{1,16}$', description: 'Enter a disposition code as digits.' }),
          ),
          confidenceMin: Type.Number({
            minimum: 0,
            maximum: 1,
            default: 0.5,
            description: 'Enter the minimum recognition confidence, from 0 to 1.',
          }),
        },
        strict,
      ),
      { default: [], maxItems: 200, description: 'List at most 200 rules.' },
    ),
    outbound: Type.Array(
      Type.Object(
        {
          id: id('the rule'),
          number: numberPattern,
          /** An empty list bars calls to these numbers. */
          trunkIds: Type.Array(id('the trunk'), {
            maxItems: 8,
            description: 'List the trunks in the order in which they are tried.',
          }),
        },
        strict,
      ),
      { default: [], maxItems: 200, description: 'List at most 200 rules.' },
    ),
    otherwise: Type.Optional(Type.Object(target, strict)),
    recording: Type.Optional(Type.Object({ outgoing: recordingPolicy, internal: recordingPolicy }, strict)),
  },
  strict,
);

export type Routing = Static<typeof RoutingConfigSchema>;
