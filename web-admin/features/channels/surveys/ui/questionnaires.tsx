/** The questionnaire editor. */
import { ArrowUpOutlined, DeleteOutlined, PlusOutlined } from '@ant-design/icons';
import { Button, Card, Form, Input, Row } from 'antd';
import type { ReactNode } from 'react';
import { QUESTION_KINDS, QUESTIONS_MAX } from '#cluster/schema/survey-types.ts';
import type { SurveySettings } from '#cluster/schema/surveys.ts';
import { DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { CUSTOM_PREFIX } from '../../../telephony/prompts/model/custom-prompt.ts';
import { PromptDialog } from '../../../telephony/prompts/ui/prompt-dialog.tsx';
import { SettingsForm, type TabProps } from './settings-form.tsx';

type Option = Readonly<Record<'value' | 'label', string>>;

const BUILT_IN_QUESTIONS = ['surveyOverall', 'surveyResolved'];

/** Results are kept by ID, so an ID is never reused. */
const newId = (): string => `q${crypto.getRandomValues(new Uint32Array(1)).join('')}`;

function usePromptOptions(): Option[] {
  const { language } = useI18n();
  const { data = [] } = useApi('GET /api/prompts');
  const usable = data.filter(
    ({ name }) => name.startsWith(CUSTOM_PREFIX) || BUILT_IN_QUESTIONS.includes(name),
  );
  return [...new Set(usable.map(({ name }) => name))].map((value) => {
    const spoken = usable.find((one) => one.name === value && one.language.startsWith(language));
    return { value, label: spoken === undefined || spoken.text === '' ? value : spoken.text };
  });
}

function QuestionFields({ at, prompts }: { readonly at: number; readonly prompts: Option[] }): ReactNode {
  const t = useTexts();
  const number = String(at + 1);
  return (
    <>
      <Field name={[at, 'id']} hidden>
        <Input />
      </Field>
      <SelectField
        span={4}
        name={[at, 'kind']}
        label={t('surveys.questionNumber', { number })}
        options={codeOptions(t, 'questionKind', QUESTION_KINDS)}
      />
      {(['zh', 'en'] as const).map((language) => (
        <TextField
          key={language}
          span={6}
          name={[at, 'texts', language]}
          label={t(`surveys.text.${language}`)}
          maxLength={200}
        />
      ))}
      <SelectField
        span={6}
        name={[at, 'promptId']}
        label={t('surveys.prompt')}
        allowClear
        placeholder={t('surveys.webOnly')}
        options={prompts}
      />
    </>
  );
}

function Questions({ at, prompts }: { readonly at: number; readonly prompts: Option[] }): ReactNode {
  const t = useTexts();
  return (
    <Form.List name={[at, 'questions']}>
      {(rows, { add, remove, move }) => (
        <>
          {rows.map(({ key, name }) => (
            <Row key={key} gutter={12} align="middle" wrap={false}>
              <QuestionFields at={name} prompts={prompts} />
              {name > 0 && (
                <Button
                  type="text"
                  icon={<ArrowUpOutlined />}
                  aria-label={t('surveys.moveUp')}
                  onClick={() => move(name, name - 1)}
                />
              )}
              {rows.length > 1 && (
                <Button
                  type="text"
                  icon={<DeleteOutlined />}
                  aria-label={t('surveys.removeQuestion')}
                  onClick={() => remove(name)}
                />
              )}
            </Row>
          ))}
          {rows.length < QUESTIONS_MAX && (
            <SmallButton icon={<PlusOutlined />} onClick={() => add({ id: newId(), kind: 'rating' })}>
              {t('surveys.addQuestion')}
            </SmallButton>
          )}
        </>
      )}
    </Form.List>
  );
}

export function Questionnaires({ view }: TabProps): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<SurveySettings>();
  const prompts = usePromptOptions();
  const addQuestionnaire = (): void => {
    const all = form.getFieldValue('questionnaires') as SurveySettings['questionnaires'];
    const questions = view.settings.questionnaires[0]?.questions.slice(0, 1) ?? [];
    form.setFieldValue('questionnaires', [...all, { id: newId(), name: '', questions }]);
  };
  const extra = (
    <>
      <Button onClick={addQuestionnaire}>{t('surveys.addQuestionnaire')}</Button>
      <DialogButton label={t('surveys.addPrompt')}>
        {(close) => <PromptDialog onClose={close} onSaved={close} />}
      </DialogButton>
    </>
  );
  return (
    <SettingsForm name="editor" view={view} form={form} extra={extra}>
      <p className="hint">{t('surveys.editorHelp')}</p>
      <Form.List name="questionnaires">
        {(rows, { remove }) =>
          rows.map(({ key, name }) => (
            <Card key={key} size="small" className="gap-below">
              <Row gutter={12} align="middle">
                <Field name={[name, 'id']} hidden>
                  <Input />
                </Field>
                <TextField
                  span={10}
                  name={[name, 'name']}
                  label={t('surveys.questionnaire')}
                  maxLength={64}
                />
                {rows.length > 1 && (
                  <SmallButton onClick={() => remove(name)}>{t('surveys.removeQuestionnaire')}</SmallButton>
                )}
              </Row>
              <Questions at={name} prompts={prompts} />
            </Card>
          ))
        }
      </Form.List>
    </SettingsForm>
  );
}
