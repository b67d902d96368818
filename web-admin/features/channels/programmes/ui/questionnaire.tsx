/** Takes the patient of an agent's task through the questionnaire. */
import { Button, Form, Row } from 'antd';
import type { ReactNode } from 'react';
import type { ProgrammeTask } from '#cluster/contracts/programmes.ts';
import {
  choicesOf,
  kindOf,
  TEXT_LENGTH_MAX,
  textIn,
} from '#cluster/rules/questionnaires/model/questionnaire.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { RadioField, TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSeatCommand } from '../../../telephony/agents/ui/use-seat-command.ts';

interface TaskProps {
  readonly task: ProgrammeTask;
  readonly reload: () => Promise<unknown>;
}

const TONES = { locked: 'warning', done: 'success', worrying: 'warning', closed: 'info' } as const;

function IdentityForm({ task: { id, hasTwin }, reload }: TaskProps): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<{ digits: string }>();
  const { isBusy, notice, send } = useSubmission({ form, reload });
  const verify = (body: { digits: string }): void =>
    send(
      () => callApi('POST /api/programme-calls/:id/verify', { params: { id }, body }),
      ({ isVerified }) => {
        if (!isVerified) form.setFields([{ name: 'digits', errors: [t('programme.mismatch')] }]);
      },
    );
  return (
    <Form form={form} layout="vertical" requiredMark={false} onFinish={verify}>
      {hasTwin && <Notice type="warning" title={t('programme.twin')} />}
      <Row>
        <TextField
          span={12}
          name="digits"
          label={t('programme.proof')}
          extra={t('programme.proofHelp')}
          required
          autoComplete="off"
        />
      </Row>
      {notice}
      <SubmitButton loading={isBusy}>{t('programme.verify')}</SubmitButton>
    </Form>
  );
}

function QuestionForm(
  props: TaskProps & { readonly question: NonNullable<ProgrammeTask['question']> },
): ReactNode {
  const { task, question, reload } = props;
  const { t, language } = useI18n();
  const { isBusy, notice, send } = useSubmission();
  const label = <b>{textIn(question.texts, language)}</b>;
  const options = choicesOf(question).map(({ value, texts }) => ({ value, label: textIn(texts, language) }));
  const kind = kindOf(question);
  const save = ({ value = '' }: { value?: string }): void =>
    send(() =>
      callApi('POST /api/programme-calls/:id/answer', {
        params: { id: task.id },
        body: { questionId: question.id, value },
      }).finally(reload),
    );
  return (
    <Form key={question.id} layout="vertical" requiredMark={false} onFinish={save}>
      <p className="hint">{task.planName}</p>
      {kind === 'comment' && <TextAreaField name="value" label={label} maxLength={TEXT_LENGTH_MAX} />}
      {kind === 'number' && (
        <TextField
          name="value"
          label={label}
          inputMode="decimal"
          suffix={question.unit}
          extra={t('programme.numberHelp', { min: question.min ?? 0, max: question.max ?? 0 })}
        />
      )}
      {options.length > 0 && <RadioField name="value" label={label} required vertical options={options} />}
      {notice}
      <SubmitButton loading={isBusy}>{t('programme.submit')}</SubmitButton>
    </Form>
  );
}

/** The agent escalates, because the server cannot tell whether the seat's current call is with this patient. */
function EmergencyNotice(): ReactNode {
  const t = useTexts();
  const [, send] = useSeatCommand();
  const escalate = (
    <Button danger type="primary" onClick={() => send({ kind: 'emergency' })}>
      {t('programme.escalate')}
    </Button>
  );
  return <Notice type="error" title={t('programmeStep.emergency')} action={escalate} />;
}

function CurrentStep({ task, reload }: TaskProps): ReactNode {
  const t = useTexts();
  const { step, question } = task;
  if (step === 'identify') return <IdentityForm task={task} reload={reload} />;
  if (step === 'emergency') return <EmergencyNotice />;
  if (step !== 'question') return <Notice type={TONES[step]} title={t(`programmeStep.${step}`)} />;
  return question && <QuestionForm task={task} question={question} reload={reload} />;
}

export default function Questionnaire({ reload }: Pick<TaskProps, 'reload'>): ReactNode {
  // With this key, the step is read again whenever the task is.
  const query = useApi('GET /api/programme-calls', { queryKey: ['tasks', 'questionnaire'] });
  return (
    <QueryResult query={query}>
      {({ task }) => task && <CurrentStep task={task} reload={reload} />}
    </QueryResult>
  );
}
