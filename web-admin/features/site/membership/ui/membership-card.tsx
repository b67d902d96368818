/** The part of the Nodes page that creates join tokens, admits and removes machines, and shows the progress. */
import { Button, Card, Divider, Flex, Tag, Typography } from 'antd';
import { memo, useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { Operation } from '#ops/runner/plan.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { CheckboxField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { describeKind } from '../../../platform/operations/model/describe-operation.ts';
import { OperationProgress } from '../../../platform/operations/ui/operation-progress.tsx';
import { useOperationTexts } from '../../../platform/operations/ui/use-operation-texts.ts';
import type { MembershipView } from '../schemas.ts';
import { IdleWaitNotice } from './idle-wait-notice.tsx';
import { InviteForm } from './invite-form.tsx';
import { OnlyCopiesField } from './only-copies-field.tsx';
import { RemoveForm } from './remove-form.tsx';
import { VaultSteps } from './vault-steps.tsx';

const POLL_INTERVAL_MS = 2000;

/** The open dialog for a join token. The page keeps it, because a node's card opens it too. */
export interface InviteDialog {
  readonly replacedId?: string;
}

interface CardProps {
  readonly dialog: InviteDialog | undefined;
  readonly setDialog: (dialog: InviteDialog | undefined) => void;
}

/** A token may have been requested from a node's card, far down the page. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'center' });
}

function Invitation(props: {
  readonly invitation: MembershipView['invitations'][number];
  /** Known only to the page that created it. */
  readonly token: string | undefined;
  /** Whether its admission is running. The host service learns of that only after the wait for calls. */
  readonly isRunning: boolean;
  readonly refresh: () => void;
}): ReactNode {
  const { invitation, token, isRunning, refresh } = props;
  const { invitationId, kind, host, words, expiresWallMs } = invitation;
  const state = isRunning ? 'admitted' : invitation.state;
  const t = useTexts();
  const { settings } = useSite();
  const [isAdmitting, setAdmitting] = useState(false);
  const params = { invitationId };
  const { isBusy, notice, send } = useSubmission();
  const withdraw = (): void =>
    send(() => callApi('DELETE /api/membership/invitations/:invitationId', { params }), refresh);
  const shownWords = (
    <p>
      {t('membership.words')}:{' '}
      <Typography.Text strong lang="en">
        {words}
      </Typography.Text>
    </p>
  );
  return (
    <div className="gap-below">
      <Flex wrap gap="small" align="center" className="gap-below">
        <b>{host.id.toUpperCase()}</b> {host.address} <Tag>{t(`membership.kind.${kind}`)}</Tag>
        {t(`membership.state.${state}`, { time: timeText(expiresWallMs, settings.zone) })}
        {state === 'waiting' || (state === 'admitted' && !isRunning) ? (
          <Button
            type={state === 'waiting' ? 'primary' : 'default'}
            onClick={() => {
              setAdmitting(true);
            }}
          >
            {t('membership.admit')}
          </Button>
        ) : null}
        {state === 'issued' || state === 'waiting' ? (
          <Button loading={isBusy} onClick={withdraw}>
            {t('membership.withdraw')}
          </Button>
        ) : null}
      </Flex>
      {notice}
      {state === 'issued' && token !== undefined ? (
        <>
          <p ref={reveal}>{t('membership.command', { url: `https://${host.address}:8442/` })}</p>
          <Typography.Paragraph code copyable>
            {token}
          </Typography.Paragraph>
        </>
      ) : null}
      {state === 'waiting' ? shownWords : null}
      {isAdmitting ? (
        <FormFrame<{ readonly mayInterrupt: boolean; readonly acceptsLoss?: boolean }>
          title={t('membership.admitTitle', { node: host.id.toUpperCase() })}
          initial={{ mayInterrupt: false }}
          send={(values) =>
            callApi('POST /api/membership/invitations/:invitationId/admit', {
              params,
              body: { words, ...values },
            }).then(refresh)
          }
          close={() => {
            setAdmitting(false);
          }}
          saveText={t('membership.admit')}
        >
          {shownWords}
          <p>{t('membership.admitHint')}</p>
          {kind === 'replacement' && state === 'waiting' ? (
            <OnlyCopiesField hostId={host.id} change="replacement" />
          ) : null}
          {kind === 'replacement' ? null : (
            <>
              <p>{t('membership.admitEffects')}</p>
              <CheckboxField name="mayInterrupt" label={t('membership.mayInterrupt')} />
            </>
          )}
        </FormFrame>
      ) : null}
    </div>
  );
}

function LatestChange(props: { readonly operation: Operation; readonly view: MembershipView }): ReactNode {
  const { operation, view } = props;
  const t = useTexts();
  const texts = useOperationTexts();
  // An earlier success would read as the result of the new invitation.
  if (
    operation.state === 'passed' &&
    view.invitations.some(({ state }) => state === 'issued' || state === 'waiting')
  )
    return null;
  return (
    <>
      <Divider titlePlacement="start">{describeKind(operation, texts)}</Divider>
      <IdleWaitNotice operationId={operation.operationId} />
      {operation.state === 'running' ? <Notice type="info" title={t('membership.reloadHint')} /> : null}
      <OperationProgress operationId={operation.operationId} />
    </>
  );
}

function Membership({ dialog, setDialog }: CardProps): ReactNode {
  const t = useTexts();
  const [isRemoving, setRemoving] = useState(false);
  const [tokens, setTokens] = useState<Readonly<Record<string, string>>>({});
  const query = useApi('GET /api/membership', {
    refetchInterval: ({ state }) => (state.data?.isManaged === false ? false : POLL_INTERVAL_MS),
  });
  const operationId = query.data?.operationId ?? '';
  const { data: operation } = useApi('GET /api/operations/:operationId', {
    params: { operationId },
    enabled: operationId !== '',
    // Once it has loaded, `OperationProgress` polls it.
    refetchInterval: ({ state }) => (state.data === undefined ? POLL_INTERVAL_MS : false),
  });
  const refresh = (): void => void query.refetch();
  const buttons = (
    <Flex wrap gap="small">
      <Button
        disabled={query.data?.isManaged !== true}
        onClick={() => {
          setDialog({});
        }}
      >
        {t('membership.invite')}
      </Button>
      <Button
        disabled={(query.data?.hosts.length ?? 0) < 2}
        onClick={() => {
          setRemoving(true);
        }}
      >
        {t('membership.remove')}
      </Button>
    </Flex>
  );
  return (
    <Card size="small" title={t('membership.title')} extra={buttons} className="gap-below">
      <QueryResult query={query}>
        {(view) => (
          <>
            <VaultSteps steps={view.vaultSteps} />
            {view.invitations.length > 0 ? null : (
              <div className="hint">{t(view.isManaged ? 'membership.empty' : 'membership.unmanaged')}</div>
            )}
            {view.invitations.map((one) => (
              <Invitation
                key={one.invitationId}
                invitation={one}
                token={tokens[one.invitationId]}
                isRunning={operation?.state === 'running' && operation.params['joinId'] === one.invitationId}
                refresh={refresh}
              />
            ))}
            {operation === undefined ? null : <LatestChange operation={operation} view={view} />}
            {isRemoving ? (
              <RemoveForm
                hosts={view.hosts}
                onStarted={refresh}
                close={() => {
                  setRemoving(false);
                }}
              />
            ) : null}
            {dialog ? (
              <InviteForm
                view={view}
                replacedId={dialog.replacedId}
                onCreated={({ invitationId, token }) => {
                  setTokens({ ...tokens, [invitationId]: token });
                  refresh();
                }}
                close={() => {
                  setDialog(undefined);
                }}
              />
            ) : null}
          </>
        )}
      </QueryResult>
    </Card>
  );
}

/** It does not render again with each snapshot of the page around it. */
export const MembershipCard = memo(function MembershipCard(props: CardProps): ReactNode {
  const { account } = useSite();
  return hasRole(account, ...OPERATOR_ROLES) ? <Membership {...props} /> : null;
});
