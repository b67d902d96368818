/** The views of the task list. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { strict, text } from '../../base/schemas.js';
import { PAGE_ROWS } from './model/limits.js';
import { TASK_STATES } from './model/merge-tasks.js';
import { TASK_RESULTS } from './model/results.js';

const Fact = Type.Object({
  text: Type.String({ description: "The key of a text of the panel, such as 'end.abandoned'." }),
  values: Type.Optional(Type.Record(Type.String(), Type.String())),
});

const PartView = Type.Object({
  key: Type.String({ description: 'The kind and the ID.' }),
  kind: Type.String({ description: 'The source, such as voicemail.' }),
  id: Type.String(),
  callId: Type.Optional(Type.String({ description: 'The call that it returns.' })),
  facts: Type.Array(Fact),
});
export type PartView = Static<typeof PartView>;

const Attempt = Type.Object({
  wallMs: Type.Number(),
  by: Type.String(),
  result: Type.Enum([...TASK_RESULTS, 'dialled', 'callAnswered', 'callUnanswered']),
});
export type Attempt = Static<typeof Attempt>;

export const TaskView = Type.Object({
  id: Type.String(),
  wallMs: Type.Number(),
  department: Type.Optional(Type.String()),
  number: Type.String({ description: "Masked according to the account's roles; empty if unknown." }),
  isUrgent: Type.Boolean(),
  state: Type.Enum([...TASK_STATES, 'done', 'unreserved'], {
    description:
      '`unreserved` answers an attempt to take it without a quorum. It can be called, and a colleague may call too.',
  }),
  by: Type.String({ description: 'Who has taken or finished it, or is assigned to it.' }),
  due: Type.Optional(Type.Integer({ description: 'For a call list: the patients who can be called now.' })),
  name: Type.Optional(Type.String()),
  script: Type.Optional(Type.String()),
  bar: Type.Optional(Type.String({ description: 'The key of a text: why the patient must not be called.' })),
  mayCall: Type.Boolean(),
  mayDismiss: Type.Boolean(),
  results: Type.Array(Type.Enum(TASK_RESULTS)),
  history: Type.Array(Attempt, { description: 'The attempts to call and their results, oldest first.' }),
  parts: Type.Array(PartView),
});
export type TaskView = Static<typeof TaskView>;

export const TaskFilter = Type.Object(
  {
    source: Type.Optional(text(250, requestHints.listedValue.en)),
    department: Type.Optional(text(64, requestHints.idFromList.en)),
    number: Type.Optional(text(64, requestHints.phoneNumber.en)),
    offset: Type.Optional(
      Type.Integer({ minimum: 0, maximum: 1e9, description: requestHints.listedValue.en }),
    ),
    limit: Type.Optional(
      Type.Integer({ minimum: 1, maximum: PAGE_ROWS, description: requestHints.wholeUpTo100.en }),
    ),
  },
  strict,
);
export type TaskFilter = Static<typeof TaskFilter>;

export const TaskList = Type.Object({
  tasks: Type.Array(TaskView, { description: "One page. The user's own task is first on every page." }),
  total: Type.Integer({ description: 'The tasks of all pages.' }),
  counts: Type.Record(Type.String(), Type.Integer(), { description: 'By kind, regardless of the filter.' }),
  open: Type.Integer({ description: 'How many the user could take now, with each patient of a call list.' }),
  failed: Type.Array(Type.String(), { description: 'The kinds that could not be read, and are missing.' }),
});
export type TaskList = Static<typeof TaskList>;
