/** The retention periods, and the signing of a change that shortens one. */
import { Alert, Card, Space, Statistic } from 'antd';
import type { ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { IntegerField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { RETENTION_APPROVER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { ApprovalKeyGuard, useApprovalKey } from '../../keys/ui/approval-key.tsx';
import type { PeriodsView } from '../schemas.ts';
import type { Years } from '../model/retention-rules.ts';
import { DialogButton, ReasonField, type DialogProps } from './holds.tsx';
import { CLASSES } from '../../keys/model/retention-classes.ts';

const POLL_INTERVAL_MS = 5000;

function PeriodsForm(
  props: DialogProps & { readonly years: Years; readonly revision: string | undefined },
): ReactNode {
  const { years, close, done } = props;
  const t = useTexts();
  return (
    <FormFrame<Years & { readonly reason: string }>
      title={t('retention.change')}
      initial={years}
      revision={props.revision}
      send={(body, revision) => callApi('POST /api/retention/periods', { body, revision }).then(done)}
      close={close}
    >
      <p className="hint">{t('retention.changeHelp')}</p>
      <Space wrap size="large">
        {CLASSES.map((name) => (
          <IntegerField
            key={name}
            name={name}
            label={t(`retentionClass.${name}`)}
            required
            min={2}
            max={100}
            suffix={t('retention.years')}
          />
        ))}
      </Space>
      <ReasonField />
    </FormFrame>
  );
}

interface PendingProps {
  readonly pending: NonNullable<PeriodsView['pending']>;
  readonly years: Years | null;
  readonly done: () => void;
}

function PendingChange({
  pending: { change, reason, proposedByName, signers },
  years,
  done,
}: PendingProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { signStatement } = useApprovalKey();
  const { isBusy, notice, send } = useSubmission();
  const sign = async (): Promise<unknown> =>
    callApi('POST /api/retention/periods/sign', {
      body: { wallMs: change.wallMs, approval: await signStatement(change) },
    });
  // With two signatures the change is still pending only if the vaults were unreachable, so it can be sent again.
  const isWaitingForOther = signers.length === 1 && signers[0]?.id === account.accountId;
  const actions = (
    <Space wrap align="start" className="gap-above">
      {isWaitingForOther ? null : (
        <ApprovalKeyGuard>
          <SmallButton type="primary" loading={isBusy} onClick={() => send(sign, done)}>
            {t('retention.sign')}
          </SmallButton>
        </ApprovalKeyGuard>
      )}
      <SmallButton
        disabled={isBusy}
        onClick={() => send(() => callApi('DELETE /api/retention/periods/pending'), done)}
      >
        {t('common.discard')}
      </SmallButton>
    </Space>
  );
  return (
    <Alert
      showIcon
      type="warning"
      className="gap-above"
      title={t('retention.pending', { name: proposedByName, count: signers.length })}
      description={
        <>
          {CLASSES.filter((name) => change.years[name] !== years?.[name]).map((name) => (
            <div key={name}>
              <b>
                {t('retention.yearsChange', {
                  name: t(`retentionClass.${name}`),
                  from: years?.[name] ?? '?',
                  to: change.years[name],
                })}
              </b>
            </div>
          ))}
          <div>{t('detail.reason', { value: reason })}</div>
          {signers.length === 0 ? null : (
            <div>{t('retention.signedBy', { names: signers.map(({ name }) => name).join(', ') })}</div>
          )}
          <div>{t('retention.shorterWarning')}</div>
          {hasRole(account, ...RETENTION_APPROVER_ROLES) ? actions : null}
          {notice}
        </>
      }
    />
  );
}

export function Periods(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useApi('GET /api/retention/periods', { refetchInterval: POLL_INTERVAL_MS });
  const done = (): void => void query.refetch();
  const years = query.data?.years ?? null;
  return (
    <Card
      size="small"
      className="gap-below"
      title={t('retention.periods')}
      extra={
        years !== null && hasRole(account, 'complianceOfficer') ? (
          <DialogButton label={t('retention.change')}>
            {(close) => (
              <PeriodsForm years={years} revision={query.data?.revision} close={close} done={done} />
            )}
          </DialogButton>
        ) : null
      }
    >
      <QueryResult query={query}>
        {({ pending }) => (
          <>
            {years === null ? (
              <Alert showIcon type="warning" title={t('retention.noVault')} />
            ) : (
              <Space wrap size={48}>
                {CLASSES.map((name) => (
                  <Statistic
                    key={name}
                    title={t(`retentionClass.${name}`)}
                    value={years[name]}
                    suffix={t('retention.years')}
                  />
                ))}
              </Space>
            )}
            {pending === null ? null : <PendingChange pending={pending} years={years} done={done} />}
          </>
        )}
      </QueryResult>
    </Card>
  );
}
