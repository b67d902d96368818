/** The setup wizard of a new machine. It shows whatever phase the setup service is in, so a reload loses nothing. */
import { Button, Card, Flex, Form } from 'antd';
import { useCallback, useEffect, useState, type ReactNode } from 'react';
import type { SetupView } from '#ops/init/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { ApiError, toApiError } from '#web-admin/ui/api.ts';
import { TextField } from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { LanguageButton } from '#web-admin/ui/language-button.tsx';
import { ErrorNotice, Notice } from '#web-admin/ui/notice.tsx';
import { NewMachine } from './new-machine.tsx';
import { callSetup, forgetSetup, hasCode, saveCode } from './setup-api.ts';
import { SetupProgress } from './setup-progress.tsx';
import { SetupEnd, SetupOutcome } from './setup-result.tsx';

const POLL_INTERVAL_MS = 1000;

function CodeForm({ opened }: { readonly opened: () => void }): ReactNode {
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  return (
    <Form<{ code: string }>
      layout="vertical"
      requiredMark={false}
      onFinish={({ code }) => {
        saveCode(code);
        send(() => callSetup('view'), opened);
      }}
    >
      <TextField
        name="code"
        label={t('setup.code')}
        extra={t('setup.codeHelp')}
        placeholder="XXXX-XXXX-XXXX"
        notBlank
        autoComplete="off"
      />
      <Flex vertical gap="small">
        {notice}
        <Flex justify="end">
          <Button type="primary" htmlType="submit" loading={isBusy}>
            {t('setup.next')}
          </Button>
        </Flex>
      </Flex>
    </Form>
  );
}

/** Polls the service. It keeps the last view while the machine restarts. */
function useView(locked: () => void) {
  const [view, setView] = useState<SetupView>();
  const [isSilent, setSilent] = useState(false);
  const refresh = useCallback(async (): Promise<void> => {
    try {
      setView(await callSetup('view'));
      setSilent(false);
    } catch (error) {
      if (toApiError(error).body.code === 'SETUP_WRONG_CODE') locked();
      else setSilent(true);
    }
  }, [locked]);
  useEffect(() => {
    const loop = { timer: 0, isStopped: false };
    const poll = async (): Promise<void> => {
      await refresh();
      if (!loop.isStopped) loop.timer = window.setTimeout(() => void poll(), POLL_INTERVAL_MS);
    };
    void poll();
    return () => {
      loop.isStopped = true;
      window.clearTimeout(loop.timer);
    };
  }, [refresh]);
  return { view, isSilent, refresh };
}

function OpenWizard(props: {
  readonly locked: () => void;
  readonly finished: (view: SetupView) => void;
}): ReactNode {
  const t = useTexts();
  const { view, isSilent, refresh } = useView(props.locked);
  const [isSkipping, setSkipping] = useState(false);
  const silence = isSilent && <Notice type="warning" title={t('setup.silent')} />;
  if (view === undefined) return silence;
  const { phase, steps, problem, offersCeremony, mayFinish, result } = view;
  // The join form stays until the site has accepted the token, so that it can show a refusal.
  const isAsking = phase === 'new' || view.isApplying;
  const isComplete = !offersCeremony && steps.every(({ state }) => state === 'done');
  const showsOutcome = mayFinish && (isComplete || isSkipping);
  return (
    <>
      {silence}
      {problem !== undefined && (
        <div className="gap-below">
          <ErrorNotice error={new ApiError(0, problem)} />
        </div>
      )}
      {isAsking && <NewMachine started={refresh} />}
      {showsOutcome && <SetupOutcome result={result} finished={() => props.finished(view)} />}
      {!isAsking && !showsOutcome && (
        <SetupProgress view={view} refresh={refresh} proceed={() => setSkipping(true)} />
      )}
    </>
  );
}

export default function SetupWizard(): ReactNode {
  const t = useTexts();
  const [isOpen, setOpen] = useState(hasCode);
  const [last, setLast] = useState<SetupView>();
  const locked = useCallback(() => setOpen(false), []);
  const finished = (view: SetupView): void => {
    forgetSetup();
    setLast(view);
  };
  const wizard = isOpen ? (
    <OpenWizard locked={locked} finished={finished} />
  ) : (
    <CodeForm opened={() => setOpen(true)} />
  );
  return (
    <main className="login">
      <Card className="setup-card">
        <div className="login-head setup-unprinted">
          <h1>{t('setup.title')}</h1>
          <LanguageButton />
        </div>
        {last === undefined ? wizard : <SetupEnd panelUrl={last.result.panelUrl} />}
      </Card>
    </main>
  );
}
