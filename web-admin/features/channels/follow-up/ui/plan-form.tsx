/** Edits the draft of a plan: whom it enrols, when it contacts them, and its questionnaire. */
import { ArrowUpOutlined, DeleteOutlined, PlusOutlined } from '@ant-design/icons';
import { Card, Checkbox, Flex, Form, Input, Row } from 'antd';
import { useState, type ReactNode } from 'react';
import {
  ANSWER_LEVELS,
  FOLLOW_UP_CHANNELS,
  PLAN_TRIGGERS,
} from '#appliance/business/channels/follow-up/model/codes.ts';
import { END } from '#appliance/business/channels/follow-up/model/questionnaire.ts';
import { manages } from '#appliance/business/channels/follow-up/model/roles.ts';
import type { Plan, PlanView, Question } from '#appliance/business/channels/follow-up/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field, IntegerField, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import './follow-up.css';

const TAGS = { mode: 'tags', open: false, suffixIcon: null } as const;
const SEPARATORS = [',', '，'];
const NEW_OPTION = { texts: { zh: '' }, score: 0, level: 'normal' } as const;

const newId = (): string => crypto.randomUUID().slice(0, 8);
const newQuestion = (): Question => ({ id: newId(), texts: { zh: '' }, options: [NEW_OPTION, NEW_OPTION] });

function newPlan(): Partial<Plan> {
  return {
    trigger: 'discharge',
    hisDepartments: [],
    diagnoses: [],
    days: [3, 14],
    validDays: 3,
    channels: FOLLOW_UP_CHANNELS,
    questions: [newQuestion()],
  };
}

function QuestionFields({ at }: { readonly at: number }): ReactNode {
  const t = useTexts();
  const questions = Form.useWatch<readonly Question[] | undefined>('questions') ?? [];
  const later = questions
    .map(({ id }, index) => ({ value: id, label: t('followUp.question', { number: index + 1 }) }))
    .slice(at + 1);
  const named = (label: string) => ({ 'aria-label': label, placeholder: label });
  return (
    <>
      <Field name={[at, 'id']} hidden>
        <Input />
      </Field>
      <div className="form-row">
        <TextField name={[at, 'texts', 'zh']} notBlank {...named(t('followUp.inChinese'))} />
        <TextField name={[at, 'texts', 'en']} {...named(t('followUp.inEnglish'))} />
      </div>
      <FormRows name={[at, 'options']} add="followUp.addOption" fresh={NEW_OPTION}>
        {(row) => (
          <>
            <TextField
              name={[row, 'texts', 'zh']}
              notBlank
              prefix={row + 1}
              {...named(t('followUp.option'))}
            />
            <TextField name={[row, 'texts', 'en']} {...named(t('followUp.inEnglish'))} />
            <Flex gap={8} className="follow-up-rules">
              <IntegerField
                name={[row, 'score']}
                prefix={t('followUp.score')}
                aria-label={t('followUp.score')}
              />
              <SelectField
                name={[row, 'level']}
                aria-label={t('followUp.level')}
                options={codeOptions(t, 'followUpLevel', ANSWER_LEVELS)}
              />
              <SelectField
                name={[row, 'next']}
                allowClear
                aria-label={t('followUp.then')}
                placeholder={t('followUp.nextQuestion')}
                options={[...later, { value: END, label: t('followUp.end') }]}
              />
            </Flex>
          </>
        )}
      </FormRows>
      {questions[at]?.options.length === 0 && <span className="hint"> {t('followUp.freeText')}</span>}
    </>
  );
}

function Questions(): ReactNode {
  const t = useTexts();
  return (
    <Form.List name="questions">
      {(fields, { add, move, remove }) => (
        <>
          {fields.map(({ key, name: at }) => (
            <Card
              key={key}
              size="small"
              className="gap-below"
              title={t('followUp.question', { number: at + 1 })}
              extra={
                <Flex gap={8}>
                  <SmallButton
                    icon={<ArrowUpOutlined />}
                    aria-label={t('followUp.moveUp')}
                    disabled={at === 0}
                    onClick={() => move(at, at - 1)}
                  />
                  <SmallButton
                    icon={<DeleteOutlined />}
                    aria-label={t('common.delete')}
                    onClick={() => remove(at)}
                  />
                </Flex>
              }
            >
              <QuestionFields at={at} />
            </Card>
          ))}
          <SmallButton
            icon={<PlusOutlined aria-hidden />}
            className="gap-below"
            onClick={() => add(newQuestion())}
          >
            {t('followUp.addQuestion')}
          </SmallButton>
        </>
      )}
    </Form.List>
  );
}

export function PlanForm({
  plan,
  close,
}: {
  readonly plan: PlanView | undefined;
  readonly close: () => void;
}): ReactNode {
  const { t, language } = useI18n();
  const { account, directory } = useSite();
  const [{ id, revision, draft }] = useState(() => plan ?? { id: newId(), revision: 0, draft: newPlan() });
  const departments = directory.departments.filter((one) => manages(account, one.id));
  const save = (values: Plan): Promise<unknown> => {
    // The control gives the days that were typed as text.
    const days = [...new Set(values.days.map(Number))].toSorted((a, b) => a - b);
    const body = { ...withoutBlanks(values), days, revision };
    return callApi('POST /api/follow-up/plans/:id', { params: { id }, body });
  };
  return (
    <FormFrame<Plan>
      title={t(plan === undefined ? 'followUp.newPlan' : 'followUp.editPlan')}
      width={1040}
      initial={draft}
      send={save}
      close={close}
    >
      {plan?.isExample === true && <Notice type="warning" title={t('followUp.exampleHelp')} />}
      <Row gutter={16}>
        <TextField span={8} name="name" label={t('common.name')} notBlank />
        <SelectField
          span={8}
          name="department"
          label={t('followUp.department')}
          extra={t('followUp.departmentHelp')}
          required
          options={namedOptions(departments, language)}
        />
        <Field span={8} name="channels" label={t('followUp.channels')}>
          <Checkbox.Group options={codeOptions(t, 'followUpChannel', FOLLOW_UP_CHANNELS)} />
        </Field>
        <SelectField
          span={8}
          name="trigger"
          label={t('followUp.trigger')}
          options={codeOptions(t, 'followUpTrigger', PLAN_TRIGGERS)}
        />
        <SelectField
          span={8}
          name="hisDepartments"
          label={t('followUp.hisDepartments')}
          tokenSeparators={SEPARATORS}
          {...TAGS}
        />
        <SelectField
          span={8}
          name="diagnoses"
          label={t('followUp.diagnoses')}
          extra={t('followUp.criteriaHelp')}
          tokenSeparators={SEPARATORS}
          {...TAGS}
        />
        <SelectField
          span={8}
          name="days"
          label={t('followUp.days')}
          extra={t('followUp.daysHelp')}
          tokenSeparators={SEPARATORS}
          {...TAGS}
        />
        <IntegerField span={8} name="validDays" label={t('followUp.validDays')} required />
        <IntegerField span={8} name="worryingScore" label={t('followUp.worryingScore')} />
      </Row>
      <Questions />
    </FormFrame>
  );
}
