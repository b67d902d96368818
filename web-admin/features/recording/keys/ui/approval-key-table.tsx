/** Lists approval keys, with the actions that the user may take on each. */
import { Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { CheckboxField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { ApprovalKeyView } from '../schemas.ts';
import { ENDORSER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { ApprovalKeyGuard, useApprovalKey } from './approval-key.tsx';

interface KeyProps {
  readonly one: ApprovalKeyView;
  readonly done: () => void;
}

const COLOURS = { pinned: 'green', pending: 'gold', revoked: 'red', unknown: 'default' } as const;

function EndorseForm({ one, done, close }: KeyProps & { readonly close: () => void }): ReactNode {
  const t = useTexts();
  const { signStatement } = useApprovalKey();
  const { credential, displayName, fingerprint } = one;
  const endorse = async (): Promise<void> => {
    const body = { credentialId: credential.credentialId, approval: await signStatement(credential) };
    await callApi('POST /api/approval-keys/endorse', { body });
    done();
  };
  return (
    <FormFrame<{ readonly isCompared: boolean }>
      title={t('approvalKey.endorseTitle', { name: `${displayName} (${credential.accountName})` })}
      send={endorse}
      close={close}
      saveText={t('approvalKey.endorse')}
    >
      <ApprovalKeyGuard />
      <p>{t('approvalKey.endorseHelp')}</p>
      <p className="key">{fingerprint}</p>
      <CheckboxField
        name="isCompared"
        rules={[{ required: true, type: 'enum', enum: [true], message: t('approvalKey.compareFirst') }]}
        label={t('approvalKey.compared')}
      />
    </FormFrame>
  );
}

function Actions({ one, done }: KeyProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { isBusy, notice, send } = useSubmission();
  const [isEndorsing, setEndorsing] = useState(false);
  const { credentialId, accountId } = one.credential;
  if (one.state === 'revoked') return null;
  const isOwn = accountId === account.accountId;
  const hasEndorsed = one.state === 'pending' && one.endorsers.some(({ id }) => id === account.accountId);
  const isPending = one.vaults.some(({ state }) => state === 'pending');
  return (
    <>
      <span className="row-acts">
        {isPending && !isOwn && !hasEndorsed && hasRole(account, ...ENDORSER_ROLES) ? (
          <SmallButton type="primary" onClick={() => setEndorsing(true)}>
            {t('approvalKey.endorse')}
          </SmallButton>
        ) : null}
        {isOwn || hasRole(account, 'securityAdministrator') ? (
          <ConfirmButton
            size="small"
            loading={isBusy}
            label={t('approvalKey.revoke')}
            question={t('approvalKey.revokeSure')}
            onConfirm={() =>
              send(() => callApi('POST /api/approval-keys/revoke', { body: { credentialId } }), done)
            }
          />
        ) : null}
      </span>
      {notice}
      {isEndorsing ? (
        <EndorseForm
          one={one}
          done={done}
          close={() => {
            setEndorsing(false);
          }}
        />
      ) : null}
    </>
  );
}

function State({ one: { state, vaults, endorsers } }: Pick<KeyProps, 'one'>): ReactNode {
  const t = useTexts();
  const differing = vaults.filter(
    (vault) => vault.state !== state && !(state === 'revoked' && vault.state === 'missing'),
  );
  return (
    <>
      <Tag color={COLOURS[state]}>{t(`approvalKeyState.${state}`)}</Tag>
      {endorsers.length === 0 ? null : (
        <div className="hint">
          {t('approvalKey.endorsedBy', { names: endorsers.map(({ name }) => name).join(', ') })}
        </div>
      )}
      {differing.map((vault) => (
        <div key={vault.vaultId} className="hint">
          {t('vault.title', { id: vault.vaultId.toUpperCase() })} · {t(`approvalKeyState.${vault.state}`)}
        </div>
      ))}
    </>
  );
}

interface TableProps {
  readonly keys: readonly ApprovalKeyView[];
  /** The credential that this browser holds. */
  readonly localId?: string | undefined;
  readonly done: () => void;
}

const ORDER = ['pending', 'unknown', 'pinned', 'revoked'];

export function ApprovalKeyTable({ keys, localId, done }: TableProps): ReactNode {
  const { t, dateTime } = useTranslator();
  return (
    <DataTable<ApprovalKeyView>
      scroll={{ x: true }}
      rowKey={({ credential }) => credential.credentialId}
      pageSize={20}
      emptyText={<span className="hint">{t('approvalKey.none')}</span>}
      rows={keys.toSorted((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state))}
      columns={[
        column(t('approvalKey.owner'), ({ displayName, credential }) => (
          <>
            {displayName} <div className="hint">{credential.accountName}</div>
          </>
        )),
        column(t('approvalKey.key'), ({ credential, label, enrolledWallMs }) => (
          <>
            {t(`approvalKeyKind.${credential.kind}`)} · {label}{' '}
            {credential.credentialId === localId ? <Tag>{t('approvalKey.thisBrowser')}</Tag> : null}
            <div className="hint">
              {enrolledWallMs === null ? t('approvalKey.onlyInVault') : dateTime(enrolledWallMs)}
            </div>
          </>
        )),
        column(t('vault.fingerprint'), ({ fingerprint }) => <code>{fingerprint ?? '–'}</code>),
        column(t('daemon.state'), (one) => <State one={one} />),
        column(t('common.actions'), (one) => <Actions one={one} done={done} />),
      ]}
    />
  );
}

/** Explains how pending keys become active. Shows nothing if there are none. */
export function PinningHelp({ keys }: Pick<TableProps, 'keys'>): ReactNode {
  const t = useTexts();
  const pending = keys.filter(
    ({ state, vaults }) => state !== 'revoked' && vaults.some((one) => one.state === 'pending'),
  );
  if (pending.length === 0) return null;
  const fingerprint = (pending.length === 1 ? pending[0]?.fingerprint : undefined) ?? 'FINGERPRINT';
  return (
    <div className="gap-above">
      <p className="hint">{t('approvalKey.consoleHelp')}</p>
      <code>{`wardline vault approvers pin '${fingerprint}' --custodian NAME --custodian NAME`}</code>
    </div>
  );
}
