/** The page on which a nurse or an agent takes a patient through a questionnaire on the phone. */
import { App, Button, Card, Divider, Flex, Form, Row, Statistic } from 'antd';
import type { ReactNode } from 'react';
import { TEXT_LENGTH_MAX, textIn } from '#appliance/business/channels/follow-up/model/questionnaire.ts';
import type { FOLLOW_UP_RESULTS, FollowUpTask } from '#cluster/contracts/follow-up.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SubmitButton } from '#web-admin/ui/buttons.tsx';
import { RadioField, TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { CallButton } from '../../../patients/tickets/ui/call-button.tsx';
import { useSeatCommand } from '../../../telephony/agents/ui/use-seat-command.ts';

interface TaskProps {
  readonly task: FollowUpTask;
  readonly reload: () => Promise<unknown>;
}

const REFRESH_MS = 15_000;
const TONES = { locked: 'warning', done: 'success', worrying: 'warning', closed: 'info' } as const;

function IdentityForm({ task: { id, hasTwin }, reload }: TaskProps): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<{ digits: string }>();
  const { isBusy, notice, send } = useSubmission({ form, reload });
  const verify = (body: { digits: string }): void =>
    send(
      () => callApi('POST /api/follow-up/calls/:id/verify', { params: { id }, body }),
      ({ isVerified }) => {
        if (!isVerified) form.setFields([{ name: 'digits', errors: [t('followUp.mismatch')] }]);
      },
    );
  return (
    <Form form={form} layout="vertical" requiredMark={false} onFinish={verify}>
      {hasTwin && <Notice type="warning" title={t('followUp.twin')} />}
      <Row>
        <TextField
          span={12}
          name="digits"
          label={t('followUp.proof')}
          extra={t('followUp.proofHelp')}
          required
          autoComplete="off"
        />
      </Row>
      {notice}
      <SubmitButton loading={isBusy}>{t('followUp.verify')}</SubmitButton>
    </Form>
  );
}

function QuestionForm(
  props: TaskProps & { readonly question: NonNullable<FollowUpTask['question']> },
): ReactNode {
  const { task, question, reload } = props;
  const { t, language } = useI18n();
  const { isBusy, notice, send } = useSubmission();
  const label = <b>{textIn(question.texts, language)}</b>;
  const options = question.options.map((texts, at) => ({
    value: String(at + 1),
    label: textIn(texts, language),
  }));
  const save = ({ value = '' }: { value?: string }): void =>
    send(() =>
      callApi('POST /api/follow-up/calls/:id/answer', {
        params: { id: task.id },
        body: { questionId: question.id, value },
      }).then(reload),
    );
  return (
    <Form layout="vertical" requiredMark={false} onFinish={save}>
      <p className="hint">{task.planName}</p>
      {options.length === 0 ? (
        <TextAreaField name="value" label={label} maxLength={TEXT_LENGTH_MAX} />
      ) : (
        <RadioField name="value" label={label} required vertical options={options} />
      )}
      {notice}
      <SubmitButton loading={isBusy}>{t('followUp.submit')}</SubmitButton>
    </Form>
  );
}

/** The agent escalates, because the server cannot tell whether the seat's current call is with this patient. */
function EmergencyNotice(): ReactNode {
  const t = useTexts();
  const [, send] = useSeatCommand();
  const escalate = (
    <Button danger type="primary" onClick={() => send({ kind: 'emergency' })}>
      {t('followUp.escalate')}
    </Button>
  );
  return <Notice type="error" title={t('followUpStep.emergency')} action={escalate} />;
}

function CurrentStep({ task, reload }: TaskProps): ReactNode {
  const t = useTexts();
  const { step, question } = task;
  if (step === 'identify') return <IdentityForm task={task} reload={reload} />;
  if (step === 'emergency') return <EmergencyNotice />;
  if (step !== 'question') return <Notice type={TONES[step]} title={t(`followUpStep.${step}`)} />;
  return question && <QuestionForm key={question.id} task={task} question={question} reload={reload} />;
}

function TaskCard({ task, reload }: TaskProps): ReactNode {
  const { t, phone } = useTranslator();
  const { isBusy, notice, send } = useSubmission();
  const { id, name, number, attempts, step } = task;
  const isOpen = step === 'identify' || step === 'question';
  const finish = (result: (typeof FOLLOW_UP_RESULTS)[number]) => (): void =>
    send(() =>
      callApi('POST /api/follow-up/calls/:id/finish', { params: { id }, body: { result } }).then(reload),
    );
  const dial = () =>
    callApi('POST /api/follow-up/calls/:id/dial', { params: { id } }).finally(() => void reload());
  const actions = (
    <Flex wrap gap={8}>
      {(['noAnswer', 'wrongNumber', 'release'] as const).map((result) => (
        <Button key={result} disabled={isBusy} onClick={finish(result)}>
          {t(`followUpResult.${result}`)}
        </Button>
      ))}
      <ConfirmButton
        disabled={isBusy}
        label={t('followUpResult.declined')}
        question={t('followUp.declineSure')}
        onConfirm={finish('declined')}
      />
    </Flex>
  );
  return (
    <Card size="small">
      <Flex wrap gap={16} align="center" className="gap-below">
        <b>{name}</b>
        {phone(number)}
        {isOpen && <CallButton label={t('followUp.call')} dial={dial} />}
        <span className="hint">{t('followUp.attempt', { count: attempts + 1 })}</span>
      </Flex>
      <CurrentStep task={task} reload={reload} />
      <Divider />
      {notice}
      {isOpen ? (
        actions
      ) : (
        <Button disabled={isBusy} onClick={finish(step === 'locked' ? 'wrongNumber' : 'release')}>
          {t('common.close')}
        </Button>
      )}
    </Card>
  );
}

export default function CallsPage(): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const query = useApi('GET /api/follow-up/calls', { refetchInterval: REFRESH_MS });
  const { isBusy, notice, send } = useSubmission({ reload: query.refetch });
  const take = (): void =>
    send(
      () => callApi('POST /api/follow-up/calls/next'),
      ({ id }) => {
        if (id === null) void message.info(t('followUp.noneDue'));
      },
    );
  return (
    <Page title={t('nav.followUpCalls')} help={t('followUp.callsHelp')}>
      {notice}
      <QueryResult query={query}>
        {({ due, isQuiet, task }) => (
          <>
            {isQuiet && <Notice type="info" title={t('followUp.quiet')} />}
            <Flex gap={32} align="center" className="gap-below">
              <Statistic title={t('followUp.due')} value={due} />
              <Button
                type="primary"
                disabled={isBusy || isQuiet || due === 0 || task !== null}
                onClick={take}
              >
                {t('followUp.take')}
              </Button>
            </Flex>
            {task && <TaskCard key={task.id} task={task} reload={query.refetch} />}
          </>
        )}
      </QueryResult>
    </Page>
  );
}
