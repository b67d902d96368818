/** Verifies and exports the audit log, and lets the audit administrator deal with damage. */
import { Alert, Button, Empty, Progress, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { AuditReport, LogReport, VerificationState } from '#cluster/audit/audit-port.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { TextAreaField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { LogTable } from './log-table.tsx';

const RUNNING_POLL_MS = 500;
const IDLE_POLL_MS = 10_000;

const isDamaged = ({ problem }: LogReport): boolean => problem !== null && problem.kind !== 'behind';

function Summary({ report }: { readonly report: AuditReport }): ReactNode {
  const { t, dateTime } = useTranslator();
  const time = dateTime(report.wallMs);
  if (report.logs.some(isDamaged))
    return <Alert showIcon type="error" title={t('auditPage.damaged', { time })} />;
  return report.isComplete ? (
    <Alert showIcon type="success" title={t('auditPage.allIntact', { time })} />
  ) : (
    <Alert showIcon type="warning" title={t('auditPage.incomplete', { time })} />
  );
}

function DamageActions(props: {
  readonly logId: string;
  readonly isAcknowledged: boolean;
  readonly verify: () => void;
}): ReactNode {
  const { logId, isAcknowledged, verify } = props;
  const t = useTexts();
  const { send } = useAction();
  const [isAsking, setAsking] = useState(false);
  const mayAct = useHasRole('auditAdministrator');
  const params = { logId };
  const repair = (): void => {
    send(() => callApi('POST /api/audit/logs/:logId/repair', { params }), verify);
  };
  return (
    <div className="row-acts">
      {mayAct ? (
        <ConfirmButton
          size="small"
          label={t('common.restore')}
          question={t('auditPage.repairSure')}
          onConfirm={repair}
        />
      ) : null}
      {isAcknowledged ? <Tag>{t('auditPage.acknowledged')}</Tag> : null}
      {mayAct && !isAcknowledged ? (
        <SmallButton onClick={() => setAsking(true)}>{t('auditPage.acknowledge')}</SmallButton>
      ) : null}
      {isAsking ? (
        <FormFrame<{ reason: string }>
          title={t('auditPage.acknowledgeTitle')}
          saveText={t('auditPage.acknowledge')}
          send={(body) => callApi('POST /api/audit/logs/:logId/acknowledge', { params, body }).then(verify)}
          close={() => setAsking(false)}
        >
          <TextAreaField name="reason" label={t('auditPage.reason')} required maxLength={500} />
        </FormFrame>
      ) : null}
    </div>
  );
}

function Outcome({
  state,
  verify,
}: {
  readonly state: VerificationState;
  readonly verify: () => void;
}): ReactNode {
  const t = useTexts();
  const { progress, report, acknowledged, failure } = state;
  if (progress !== null)
    return (
      <div role="status">
        {t('auditPage.progress', progress)}
        <Progress
          aria-label={t('auditPage.verification')}
          percent={Math.min(99, Math.floor((100 * progress.done) / Math.max(1, progress.total)))}
        />
      </div>
    );
  if (failure !== null)
    return <Alert showIcon type="error" title={t('auditPage.failed')} description={failure} />;
  if (report === null) return <Empty description={t('auditPage.notVerified')} />;
  return (
    <>
      <Summary report={report} />
      <LogTable
        report={report}
        actionsOf={(log) =>
          isDamaged(log) ? (
            <DamageActions
              logId={log.logId}
              isAcknowledged={acknowledged.includes(log.logId)}
              verify={verify}
            />
          ) : null
        }
      />
    </>
  );
}

export function Verification(): ReactNode {
  const t = useTexts();
  const { send } = useAction();
  const query = useApi('GET /api/audit/verification', {
    refetchInterval: ({ state }) => (state.data?.progress === null ? IDLE_POLL_MS : RUNNING_POLL_MS),
  });
  const verify = (): void => {
    send(
      () => callApi('POST /api/audit/verification'),
      () => void query.refetch(),
    );
  };
  return (
    <>
      <p>{t('auditPage.verifyHelp')}</p>
      <Button type="primary" className="gap-below" loading={Boolean(query.data?.progress)} onClick={verify}>
        {t('auditPage.verify')}
      </Button>
      <QueryResult query={query}>{(state) => <Outcome state={state} verify={verify} />}</QueryResult>
      <h2 className="gap-above">{t('common.export')}</h2>
      <p>
        {t('auditPage.exportHelp')} <code>wardline audit verify FILE --ca ca.pem</code>
      </p>
      <Button href="/api/audit/export" download>
        {t('common.export')}
      </Button>
    </>
  );
}
