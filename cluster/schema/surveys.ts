/**
 * Schema of the survey settings. They are edited in the panel and kept, encrypted, in the store. A field's `description`
 * is the fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { count, id, name, strict } from './fields.js';
import { QUESTION_KINDS, QUESTIONS_MAX, SURVEY_CHANNELS } from './survey-types.js';

const choice = (description: string) => Type.String({ minLength: 1, maxLength: 64, description });

const questionText = Type.String({
  minLength: 1,
  maxLength: 200,
  description: 'Enter a question of at most 200 characters.',
});

const QuestionSchema = Type.Object(
  {
    id: id('the question'),
    kind: Type.Enum(QUESTION_KINDS, { description: 'Choose a question type.' }),
    texts: Type.Object({ zh: questionText, en: questionText }, strict),
    /** Without a prompt, a keypad survey leaves the question out. */
    promptId: Type.Optional(choice('Choose the prompt that asks this question.')),
  },
  strict,
);

const QuestionnaireSchema = Type.Object(
  {
    id: id('the questionnaire'),
    name,
    /** The first question is a rating, and its answer is the score of the survey. */
    questions: Type.Array(QuestionSchema, {
      minItems: 1,
      maxItems: QUESTIONS_MAX,
      description: 'List 1 to 10 questions.',
    }),
  },
  strict,
);

const RuleSchema = Type.Object(
  {
    channel: Type.Enum(SURVEY_CHANNELS, { description: 'Choose a survey channel.' }),
    /** Without it, the rule applies to the departments that have no rule of their own. */
    departmentId: Type.Optional(id('the department')),
    questionnaireId: choice('Choose an existing questionnaire.'),
    percent: count(0, 100),
  },
  strict,
);

const LinksSchema = Type.Object(
  {
    isOutside: Type.Boolean({ description: 'Choose where the survey form runs.' }),
    /** The public address of the chat listener, or the hospital's address at the outside service. */
    url: Type.Optional(
      Type.String({
        pattern: '^https?://[^\\s?#@]+$',
        maxLength: 200,
        description: 'Enter the address that patients open, such as https://survey.example.org/hospital.',
      }),
    ),
    key: Type.Optional(
      Type.String({
        pattern: '^[!-~]{20,100}$',
        description: 'Enter the access key of the survey service. Enter it again when the address changes.',
      }),
    ),
    caCertificate: Type.Optional(
      Type.String({
        maxLength: 16_384,
        description: 'Paste a certificate in PEM format, or leave it empty.',
      }),
    ),
    templateId: Type.Optional(choice('Choose an existing template.')),
    validDays: count(1, 30),
    fromHour: count(0, 23),
    toHour: count(1, 24),
  },
  { ...strict, description: 'Give the settings of the SMS links.' },
);

export const SurveySettingsSchema = Type.Object(
  {
    questionnaires: Type.Array(QuestionnaireSchema, {
      minItems: 1,
      maxItems: 20,
      description: 'Keep 1 to 20 questionnaires.',
    }),
    rules: Type.Array(RuleSchema, { maxItems: 200, description: 'List at most 200 rules.' }),
    /** A number is not asked again for this long. */
    repeatAfterDays: count(0, 180),
    /** A score up to this opens a ticket. 0 opens none. */
    lowScoreMax: count(0, 4),
    /** Without it, the ticket goes to the department that was rated. */
    ticketDepartmentId: Type.Optional(id('the department')),
    links: LinksSchema,
  },
  strict,
);

export type SurveySettings = Static<typeof SurveySettingsSchema>;
export type Questionnaire = Static<typeof QuestionnaireSchema>;
export type Question = Static<typeof QuestionSchema>;
