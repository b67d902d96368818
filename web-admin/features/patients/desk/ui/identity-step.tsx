/** The desk's first step: the caller identifies the patient, or a first-time patient is registered. */
import { Checkbox, Flex, Form, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton, SubmitButton } from '#web-admin/ui/buttons.tsx';
import { TextField } from '#web-admin/ui/fields.tsx';
import { withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useFirstField } from './type-ahead.tsx';

/** No ID number starts like this, so such an answer is complete. */
const BIRTH_DATE = /^(19|20)\d{6}$/;

interface StepProps {
  readonly callId: string;
  readonly isRelative: boolean;
  readonly done: () => Promise<unknown>;
}

function Problem({ text }: { readonly text: TextKey | undefined }): ReactNode {
  const t = useTexts();
  return text === undefined ? null : <Notice type="warning" title={t(text)} />;
}

function Question({ callId, isRelative, done }: StepProps): ReactNode {
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const [answer, setAnswer] = useFirstField();
  const [problem, setProblem] = useState<TextKey>();
  const check = (given: string): void => {
    if (given.trim() === '' || isBusy) return;
    setProblem(undefined);
    send(async () => {
      const input = { params: { callId }, body: { answer: given, isRelative } };
      const { outcome } = await callApi('POST /api/calls/:callId/desk/identity', input);
      if (outcome === 'confirmed') await done();
      else setProblem(`deskProblem.${outcome}`);
      setAnswer('');
    });
  };
  return (
    <>
      <Input.Search
        autoFocus
        aria-label={t('desk.answer')}
        placeholder={t('desk.answer')}
        maxLength={40}
        autoComplete="off"
        enterButton={t('desk.check')}
        loading={isBusy}
        value={answer}
        onChange={({ target: { value } }) => {
          setAnswer(value);
          if (BIRTH_DATE.test(value)) check(value);
        }}
        onSearch={check}
      />
      <Problem text={problem} />
      {notice}
    </>
  );
}

function Search({ callId, done }: StepProps): ReactNode {
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const [typed, setTyped] = useFirstField();
  const [isMiss, setMiss] = useState(false);
  const search = (identifier: string): void => {
    if (identifier.trim() === '' || isBusy) return;
    send(async () => {
      const input = { params: { callId }, body: { identifier } };
      const { found } = await callApi('POST /api/calls/:callId/patient/search', input);
      setMiss(found === null);
      if (found !== null) await done();
    });
  };
  return (
    <>
      <Input.Search
        autoFocus
        aria-label={t('patient.identifier')}
        placeholder={t('patient.identifier')}
        maxLength={40}
        autoComplete="off"
        enterButton={t('common.search')}
        loading={isBusy}
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
        onSearch={search}
      />
      <p className={isMiss ? 'bad-text' : 'hint'} role="status">
        {t(isMiss ? 'patient.notFound' : 'patient.searchHelp')}
      </p>
      {notice}
    </>
  );
}

function Registration({ callId, isRelative, done }: StepProps): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<{ name: string; idNumber: string; phone?: string }>();
  const { isBusy, notice, send } = useSubmission({ form });
  const [problem, setProblem] = useState<TextKey>();
  return (
    <Form
      name="registration"
      form={form}
      layout="vertical"
      requiredMark={false}
      autoComplete="off"
      onFinish={(values) =>
        send(async () => {
          const body = { ...withoutBlanks(values), isRelative, requestKey: crypto.randomUUID() };
          const { outcome } = await callApi('POST /api/calls/:callId/desk/registration', {
            params: { callId },
            body,
          });
          if (outcome === 'done') await done();
          else setProblem(`deskProblem.${outcome}`);
        })
      }
    >
      <TextField autoFocus notBlank name="name" label={t('common.name')} maxLength={50} />
      <TextField notBlank name="idNumber" label={t('desk.idNumber')} maxLength={40} />
      <TextField
        name="phone"
        label={t('common.phoneNumber')}
        placeholder={t('desk.ownNumber')}
        maxLength={40}
      />
      <Problem text={problem} />
      {notice}
      <SubmitButton loading={isBusy}>{t('desk.register')}</SubmitButton>
    </Form>
  );
}

interface IdentityStepProps extends Omit<StepProps, 'isRelative'> {
  readonly canRegister: boolean;
}

export function IdentityStep({ callId, canRegister, done }: IdentityStepProps): ReactNode {
  const t = useTexts();
  // The screen pop loads this query.
  const pop = useApi('GET /api/calls/:callId/patient', {
    params: { callId },
    queryKey: ['pop', callId],
    enabled: false,
  });
  const { candidates = [], canSearch = false } = pop.data ?? {};
  const [chosen, setChosen] = useState<'search' | 'register'>();
  const [isRelative, setRelative] = useState(false);
  const mode = chosen ?? (candidates.length === 0 && canSearch ? 'search' : 'ask');
  const step = { callId, isRelative, done };
  return (
    <>
      {mode === 'ask' && (
        <>
          <p>
            <b>{t('desk.ask')}</b>
          </p>
          <p className="hint">
            {t('desk.candidates', { names: candidates.map(({ name }) => name).join(', ') })}
          </p>
          <Question {...step} />
        </>
      )}
      {mode === 'search' && <Search {...step} done={() => pop.refetch().then(() => setChosen(undefined))} />}
      {mode === 'register' && <Registration {...step} />}
      <Checkbox checked={isRelative} onChange={({ target }) => setRelative(target.checked)}>
        {t('desk.isRelative')}
      </Checkbox>
      <Flex wrap gap={6}>
        {mode === 'ask' && canSearch && (
          <SmallButton onClick={() => setChosen('search')}>{t('desk.otherNumber')}</SmallButton>
        )}
        {mode !== 'register' && canRegister && (
          <SmallButton onClick={() => setChosen('register')}>{t('desk.firstTime')}</SmallButton>
        )}
        {chosen !== undefined && (
          <SmallButton onClick={() => setChosen(undefined)}>{t('desk.back')}</SmallButton>
        )}
      </Flex>
    </>
  );
}
