/**
 * Schema of the routing config: departments, numbers, business hours and keywords. Unknown keys are rejected. A field's
 * `description` is the fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { DEFAULT_RECORDING_POLICY, RECORDING_MODES, RETENTION_CLASSES } from '../base/recording-policy.js';
import { id, name, names, strict, version } from './fields.js';
import { configHints } from './hints.js';
import { requestHints } from '../base/request-hints.js';

const numberPattern = Type.String({
  pattern: '^(\\+\\d{3,15}|\\+\\d{1,14}\\*|\\d{2,15}|\\d{1,14}\\*|\\+?\\*)$',
  description: configHints.numberPattern.en,
});

const time = Type.String({
  pattern: '^(([01]\\d|2[0-3]):[0-5]\\d|24:00)$',
  description: configHints.timeOfDay.en,
});

const hours = { from: time, to: time };
const weekday = Type.Integer({ minimum: 1, maximum: 7, description: configHints.weekday.en });
const date = Type.String({
  pattern: '^\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\\d|3[01])$',
  description: configHints.date.en,
});

const target = {
  departmentId: id(configHints.departmentId.en),
  priority: Type.Integer({
    minimum: 0,
    maximum: 9,
    default: 0,
    description: configHints.priority.en,
  }),
  skills: Type.Array(id(configHints.skillId.en), {
    default: [],
    maxItems: 10,
    description: configHints.requiredSkills.en,
  }),
};

const action = Type.Union(
  [
    Type.Object({ kind: Type.Literal('emergency') }, strict),
    Type.Object({ kind: Type.Literal('callback') }, strict),
    Type.Object({ kind: Type.Literal('department'), ...target }, strict),
  ],
  {
    description: configHints.dtmfAction.en,
  },
);

const keyword = Type.String({
  minLength: 1,
  maxLength: 40,
  pattern: '\\S',
  description: configHints.keyword.en,
});

const digits = (description: string) => Type.String({ pattern: '^\\d{1,6}$', description });

const recordingPolicy = Type.Optional(
  Type.Object(
    {
      mode: Type.Enum(RECORDING_MODES, { description: configHints.recordingMode.en }),
      retentionClass: Type.Enum(RETENTION_CLASSES, {
        default: DEFAULT_RECORDING_POLICY.retentionClass,
        description: configHints.careSetting.en,
      }),
    },
    strict,
  ),
);

export const DepartmentSchema = Type.Object(
  {
    id: id(configHints.departmentId.en),
    names,
    hours: Type.Optional(
      Type.Object(
        {
          weekly: Type.Array(
            Type.Object(
              {
                days: Type.Array(weekday, { minItems: 1, maxItems: 7, description: configHints.weekdays.en }),
                ...hours,
              },
              strict,
            ),
            { maxItems: 50, description: configHints.weeklyPeriods.en },
          ),
          exceptions: Type.Array(
            Type.Object(
              {
                date,
                hours: Type.Array(Type.Object(hours, strict), {
                  maxItems: 10,
                  description: configHints.exceptionHours.en,
                }),
              },
              strict,
            ),
            { default: [], maxItems: 400, description: configHints.exceptionDates.en },
          ),
          ignoresCalendar: Type.Optional(Type.Boolean({ description: requestHints.boolean.en })),
        },
        strict,
      ),
    ),
    closedTo: Type.Optional(id(configHints.departmentId.en)),
    onCallNumber: Type.Optional(
      Type.String({
        pattern: '^\\+?\\d{2,20}$',
        description: configHints.doctorNumber.en,
      }),
    ),
    voicemail: Type.Optional(
      Type.Enum(['afterHours', 'overflow', 'both'], {
        description: configHints.voicemailMode.en,
      }),
    ),
    recording: recordingPolicy,
  },
  strict,
);

/** cluster/base/hospital-calendar.ts explains the fields. */
export const CalendarEntrySchema = Type.Object(
  {
    name: Type.Optional(name),
    kind: Type.Enum(['holiday', 'workday'], { description: requestHints.listedValue.en }),
    first: date,
    last: date,
    departmentIds: Type.Optional(
      Type.Array(target.departmentId, {
        minItems: 1,
        maxItems: 200,
        description: configHints.departments.en,
      }),
    ),
    hours: Type.Optional(
      Type.Array(Type.Object(hours, strict), {
        minItems: 1,
        maxItems: 10,
        description: configHints.exceptionHours.en,
      }),
    ),
    weekday: Type.Optional(weekday),
  },
  strict,
);

export const RoutingConfigSchema = Type.Object(
  {
    version,
    numberPlan: Type.Object(
      {
        countryCode: digits(configHints.countryCode.en),
        areaCode: digits(configHints.areaCode.en),
        nationalPrefix: digits(configHints.nationalPrefix.en),
        internationalPrefix: digits(configHints.internationalPrefix.en),
        shortDigitsMax: Type.Integer({
          minimum: 2,
          maximum: 7,
          default: 5,
          description: configHints.shortDigitsMax.en,
        }),
      },
      strict,
    ),
    departments: Type.Array(DepartmentSchema, {
      minItems: 1,
      maxItems: 200,
      description: configHints.departments.en,
    }),
    numbers: Type.Array(
      Type.Object(
        {
          id: id(configHints.ruleId.en),
          number: numberPattern,
          ...target,
          isEmergency: Type.Boolean({ default: false, description: requestHints.boolean.en }),
          flowId: Type.Optional(id(configHints.ivrFlowId.en)),
        },
        strict,
      ),
      { minItems: 1, maxItems: 1000, description: configHints.dialledNumbers.en },
    ),
    callers: Type.Array(
      Type.Object(
        {
          id: id(configHints.ruleId.en),
          number: numberPattern,
          priority: target.priority,
          departmentId: Type.Optional(target.departmentId),
        },
        strict,
      ),
      { default: [], maxItems: 5000, description: configHints.callers.en },
    ),
    dtmf: Type.Array(
      Type.Object(
        {
          id: id(configHints.ruleId.en),
          key: Type.String({ pattern: '^[0-9*#]$', description: configHints.dtmfDigit.en }),
          departmentId: Type.Optional(target.departmentId),
          action,
        },
        strict,
      ),
      { default: [], maxItems: 200, description: configHints.dtmfOptions.en },
    ),
    keywords: Type.Array(
      Type.Object(
        {
          id: id(configHints.ruleId.en),
          names: Type.Optional(names),
          keywords: Type.Array(keyword, {
            minItems: 1,
            maxItems: 500,
            description: configHints.keywords.en,
          }),
          exceptions: Type.Optional(
            Type.Array(keyword, { maxItems: 200, description: configHints.keywordExceptions.en }),
          ),
          examples: Type.Optional(
            Type.Array(
              Type.String({
                minLength: 1,
                maxLength: 100,
                pattern: '\\S',
                description: configHints.intentExample.en,
              }),
              { maxItems: 50, description: configHints.intentExamples.en },
            ),
          ),
          action,
          isOnlyWhenAsked: Type.Optional(Type.Boolean({ description: requestHints.boolean.en })),
          disposition: Type.Optional(
            Type.String({ pattern: '^\\d{1,16}$', description: configHints.dispositionDigits.en }),
          ),
          confidenceMin: Type.Number({
            minimum: 0,
            maximum: 1,
            default: 0.5,
            description: configHints.minimumConfidence.en,
          }),
        },
        strict,
      ),
      { default: [], maxItems: 200, description: configHints.rules.en },
    ),
    outbound: Type.Array(
      Type.Object(
        {
          id: id(configHints.ruleId.en),
          number: numberPattern,
          /** An empty list bars calls to these numbers. */
          trunkIds: Type.Array(id(configHints.trunkId.en), {
            maxItems: 8,
            description: configHints.trunkOrder.en,
          }),
        },
        strict,
      ),
      { default: [], maxItems: 200, description: configHints.rules.en },
    ),
    calendar: Type.Optional(
      Type.Array(CalendarEntrySchema, { maxItems: 2000, description: configHints.calendarEntries.en }),
    ),
    otherwise: Type.Optional(Type.Object(target, strict)),
    recording: Type.Optional(Type.Object({ outgoing: recordingPolicy, internal: recordingPolicy }, strict)),
  },
  strict,
);

export type Routing = Static<typeof RoutingConfigSchema>;
