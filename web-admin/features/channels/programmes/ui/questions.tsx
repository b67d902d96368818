/** The questionnaire editor, for every programme. */
import { ArrowUpOutlined, DeleteOutlined, PlusOutlined } from '@ant-design/icons';
import { Card, Flex, Form, Input, InputNumber } from 'antd';
import type { ReactNode } from 'react';
import { END, kindOf, NO_EFFECT } from '#cluster/rules/questionnaires/model/questionnaire.ts';
import { ANSWER_LEVELS, QUESTION_KINDS } from '#cluster/schema/questionnaire-codes.ts';
import type { Question } from '#cluster/schema/questionnaire.ts';
import { FORM_KINDS } from '#cluster/schema/survey-types.ts';
import { DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field, fieldOf, IntegerField, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { CUSTOM_PREFIX } from '../../../telephony/prompts/model/custom-prompt.ts';
import { PromptDialog } from '../../../telephony/prompts/ui/prompt-dialog.tsx';

/** `survey` follows a call or chat, whose keypad and form carry fewer kinds and no branches. */
type Purpose = 'clinical' | 'satisfaction' | 'survey';

interface QuestionProps {
  readonly at: number;
  readonly purpose: Purpose;
}

const KINDS = {
  clinical: QUESTION_KINDS,
  satisfaction: QUESTION_KINDS.filter((kind) => kind !== 'number'),
  survey: FORM_KINDS,
};
const BUILT_IN_PROMPTS = ['surveyOverall', 'surveyResolved'];

const AmountField = fieldOf<{ readonly prefix: string }>((props) => (
  <InputNumber {...props} aria-label={props.prefix} />
));
const named = (label: string) => ({ 'aria-label': label, placeholder: label });
const useQuestions = () => Form.useWatch<readonly Question[] | undefined>('questions') ?? [];

/** Results are kept by ID, so an ID is never reused. */
export const newId = (): string => `q${crypto.randomUUID().slice(0, 8)}`;

/** The form keeps what was entered for another kind, so that a slip in the menu loses nothing. This leaves it out. */
export function withOwnFields({
  options = [],
  ranges = [],
  min,
  max,
  unit,
  ...question
}: Question): Question {
  const kind = kindOf(question);
  return {
    ...question,
    ...(kind === 'choice' && { options }),
    ...((kind === 'rating' || kind === 'number') && ranges.length > 0 && { ranges }),
    ...(kind === 'number' && { min, max, unit }),
  };
}

function EffectFields({ at, purpose, row }: QuestionProps & { readonly row: number }): ReactNode {
  const t = useTexts();
  const later = useQuestions()
    .map(({ id }, index) => ({ value: id, label: t('programme.question', { number: index + 1 }) }))
    .slice(at + 1);
  const levels = ANSWER_LEVELS.filter((one) => purpose === 'clinical' || one !== 'emergency');
  const level = (
    <SelectField
      name={[row, 'level']}
      aria-label={t('programme.level')}
      options={codeOptions(t, 'programmeLevel', levels)}
    />
  );
  // The form submits only the values that have a field.
  if (purpose === 'survey')
    return (
      <>
        {level}
        <Field name={[row, 'score']} hidden>
          <Input />
        </Field>
      </>
    );
  return (
    <Flex gap={8} className="programme-rules">
      <IntegerField name={[row, 'score']} prefix={t('programme.score')} aria-label={t('programme.score')} />
      {level}
      <SelectField
        name={[row, 'next']}
        allowClear
        aria-label={t('programme.then')}
        placeholder={t('programme.nextQuestion')}
        options={[...later, { value: END, label: t('programme.endOfQuestionnaire') }]}
      />
    </Flex>
  );
}

function PromptField({ at }: Pick<QuestionProps, 'at'>): ReactNode {
  const { t, language } = useI18n();
  const { data = [] } = useApi('GET /api/prompts');
  const usable = data.filter(({ name }) => name.startsWith(CUSTOM_PREFIX) || BUILT_IN_PROMPTS.includes(name));
  const options = [...new Set(usable.map(({ name }) => name))].map((value) => {
    const spoken = usable.find((one) => one.name === value && one.language.startsWith(language));
    return { value, label: spoken === undefined || spoken.text === '' ? value : spoken.text };
  });
  return (
    <div className="form-row">
      <SelectField
        name={[at, 'promptId']}
        allowClear
        aria-label={t('surveys.prompt')}
        placeholder={t('surveys.webOnly')}
        options={options}
      />
      <DialogButton label={t('surveys.addPrompt')}>
        {(close) => <PromptDialog onClose={close} onSaved={close} />}
      </DialogButton>
    </div>
  );
}

function AnswerFields({ at, purpose }: QuestionProps): ReactNode {
  const t = useTexts();
  const kind = useQuestions()[at]?.kind;
  if (kind === 'comment')
    return purpose === 'clinical' && <span className="hint">{t('programme.freeText')}</span>;
  const prompt = purpose === 'survey' && <PromptField at={at} />;
  if (kind === 'choice')
    return (
      <FormRows name={[at, 'options']} add="programme.addOption" fresh={NO_EFFECT}>
        {(row) => (
          <>
            <TextField
              name={[row, 'texts', 'zh']}
              notBlank
              prefix={row + 1}
              {...named(t('programme.option'))}
            />
            <TextField name={[row, 'texts', 'en']} {...named(t('programme.inEnglish'))} />
            <EffectFields at={at} purpose={purpose} row={row} />
          </>
        )}
      </FormRows>
    );
  if (kind !== 'rating' && kind !== 'number') return prompt;
  return (
    <>
      {prompt}
      {kind === 'number' && (
        <Flex gap={8} className="programme-rules">
          <AmountField name={[at, 'min']} required prefix={t('programme.min')} />
          <AmountField name={[at, 'max']} required prefix={t('programme.max')} />
          <TextField name={[at, 'unit']} {...named(t('programme.unit'))} />
        </Flex>
      )}
      <FormRows name={[at, 'ranges']} add="programme.addRange" fresh={{ score: 0, level: 'worrying' }}>
        {(row) => (
          <>
            <Flex gap={8} className="programme-rules">
              <AmountField name={[row, 'from']} required prefix={t('programme.from')} />
              <AmountField name={[row, 'to']} required prefix={t('programme.to')} />
            </Flex>
            <EffectFields at={at} purpose={purpose} row={row} />
          </>
        )}
      </FormRows>
    </>
  );
}

export function Questions({ purpose }: Pick<QuestionProps, 'purpose'>): ReactNode {
  const t = useTexts();
  const fresh = () => ({
    id: newId(),
    kind: purpose === 'clinical' ? 'choice' : 'rating',
    options: [NO_EFFECT, NO_EFFECT],
  });
  return (
    <Form.List name="questions">
      {(fields, { add, move, remove }) => (
        <>
          {fields.map(({ key, name: at }) => (
            <Card key={key} size="small" className="gap-below programme-question">
              <Field name={[at, 'id']} hidden>
                <Input />
              </Field>
              <div className="form-row">
                <SelectField
                  name={[at, 'kind']}
                  prefix={<span className="hint">{at + 1}.</span>}
                  aria-label={t('programme.question', { number: at + 1 })}
                  options={codeOptions(t, 'questionKind', KINDS[purpose])}
                />
                <TextField name={[at, 'texts', 'zh']} notBlank {...named(t('programme.inChinese'))} />
                <TextField name={[at, 'texts', 'en']} {...named(t('programme.inEnglish'))} />
                <SmallButton
                  icon={<ArrowUpOutlined />}
                  aria-label={t('programme.moveUp')}
                  disabled={at === 0}
                  onClick={() => move(at, at - 1)}
                />
                <SmallButton
                  icon={<DeleteOutlined />}
                  aria-label={t('common.delete')}
                  onClick={() => remove(at)}
                />
              </div>
              <AnswerFields at={at} purpose={purpose} />
            </Card>
          ))}
          <SmallButton icon={<PlusOutlined aria-hidden />} className="gap-below" onClick={() => add(fresh())}>
            {t('programme.addQuestion')}
          </SmallButton>
        </>
      )}
    </Form.List>
  );
}
