/** "Check this phone": tells the installer what to do next, and names the setting behind each failure. */
import { Button, Flex, Modal, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';

type StepResult = NonNullable<ApiResponse<'GET /api/phones/:id/check'>['run']>['steps'][number];

interface Props {
  readonly phone: { readonly id: string; readonly extension: string };
}

const POLL_MS = 500;
const COLOURS = { pending: 'default', running: 'blue', passed: 'green', failed: 'red', skipped: 'default' };

function Step({ result }: { readonly result: StepResult }): ReactNode {
  const t = useTexts();
  const { step, state, finding, status, dial = '', dialled = '' } = result;
  const values = { node: result.node.toUpperCase(), dial, dialled };
  return (
    <Flex vertical gap={4} role="listitem">
      <div>
        <Tag color={COLOURS[state]}>{t(`phoneStepState.${state}`)}</Tag>{' '}
        <b>{t(`phoneStep.${step}`, values)}</b>{' '}
        {status !== undefined && <span className="hint">SIP {status}</span>}
      </div>
      {state === 'running' && <Notice type="info" title={t(`phoneStepHelp.${step}`, values)} />}
      {finding !== undefined && <Notice type="warning" title={t(`phoneFinding.${finding}`, values)} />}
    </Flex>
  );
}

function PhoneCheckDialog({ phone, close }: Props & { readonly close: () => void }): ReactNode {
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const input = { params: { id: phone.id } };
  const query = useApi('GET /api/phones/:id/check', {
    ...input,
    refetchInterval: ({ state }) => state.data?.run?.state === 'running' && POLL_MS,
  });
  const run = query.data?.run;
  const isRunning = run?.state === 'running';
  const toggle = (): void => {
    send(async () => {
      if (isRunning) await callApi('DELETE /api/phones/:id/check', input);
      else await callApi('POST /api/phones/:id/check', input);
      await query.refetch();
    });
  };
  return (
    <Modal
      open
      width={720}
      title={t('phoneCheck.title', { extension: phone.extension })}
      onCancel={close}
      footer={
        <span className="row-acts">
          <Button onClick={close}>{t('common.close')}</Button>
          <Button type={isRunning ? 'default' : 'primary'} loading={isBusy} onClick={toggle}>
            {t(isRunning ? 'phoneCheck.stop' : 'phoneCheck.start')}
          </Button>
        </span>
      }
    >
      <p>{t('phoneCheck.help')}</p>
      {notice}
      {run !== undefined && (
        <Flex vertical gap={8} role="list" className="gap-below">
          {run.steps.map((result) => (
            <Step key={`${result.step} ${result.node}`} result={result} />
          ))}
        </Flex>
      )}
      {run !== undefined && run.state !== 'running' && (
        <Notice
          type={run.state === 'passed' ? 'success' : 'warning'}
          title={t(`phoneCheckState.${run.state}`, { model: run.model || t('phoneCheck.unnamed') })}
        />
      )}
    </Modal>
  );
}

export function PhoneCheckButton({ phone }: Props): ReactNode {
  const t = useTexts();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <SmallButton onClick={() => setOpen(true)}>{t('phoneCheck.open')}</SmallButton>
      {isOpen && <PhoneCheckDialog phone={phone} close={() => setOpen(false)} />}
    </>
  );
}
