/** The key vaults and their encryption keys. */
import { App, Button, Card, Dropdown, Tag } from 'antd';
import type { ReactNode } from 'react';
import { dayOf } from '#cluster/base/calendar.ts';
import { DAY_MS } from '#cluster/base/durations.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, download } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import type { VaultView } from '../schemas.ts';
import { CLASSES } from '../model/retention-classes.ts';

type Key = VaultView['keys'][number];

const POLL_INTERVAL_MS = 3000;
/** Counting scans the whole index. */
const BACKLOG_INTERVAL_MS = 60_000;

function stateOf(key: Key, all: readonly Key[]): 'destroyed' | 'current' | 'retired' {
  if (key.destroyedWallMs !== null) return 'destroyed';
  return all.findLast(({ retentionClass }) => retentionClass === key.retentionClass) === key
    ? 'current'
    : 'retired';
}

function KeyTable({ keys }: Pick<VaultView, 'keys'>): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  return (
    <DataTable<Key>
      scroll={{ x: true }}
      rowKey="fingerprint"
      pageSize={9}
      rows={keys.toReversed()}
      columns={[
        column(t('retention.quarter'), 'period'),
        column(t('retention.class'), (key) => t(`retentionClass.${key.retentionClass}`)),
        column(t('daemon.state'), (key) => {
          const state = stateOf(key, keys);
          return <Tag color={state === 'current' ? 'green' : 'default'}>{t(`vaultKeyState.${state}`)}</Tag>;
        }),
        column(t('vault.ageDays'), (key) =>
          Math.max(0, Math.floor((nodeNowMs() - key.createdWallMs) / DAY_MS)),
        ),
        column(t('vault.encryptsUntil'), (key) => dayOf(key.expiresWallMs, zone)),
        column(t('retention.destruction'), (key) =>
          dayOf(key.destroyedWallMs ?? key.destroyableWallMs, zone),
        ),
        column(t('vault.fingerprint'), ({ fingerprint }) => (
          <code title={fingerprint}>{fingerprint.slice(0, 16)}</code>
        )),
      ]}
    />
  );
}

interface VaultProps {
  readonly vault: VaultView;
  readonly missingParts: number | undefined;
  readonly done: () => void;
}

function Vault({ vault, missingParts, done }: VaultProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { message } = App.useApp();
  const { isBusy, notice, send } = useSubmission();
  const { vaultId, state, token, keys } = vault;
  const isReady = state === 'unsealed';
  const isMoving = keys.some((key) => key.isInFormerToken === true && key.destroyedWallMs === null);
  const certificates = ([...CLASSES, 'signing', 'destruction'] as const).map((kind) => ({
    key: kind,
    label: t(`vaultCertificate.${kind}`),
    onClick: () => {
      const input = { params: { vaultId, kind } };
      send(
        () => download('GET /api/vaults/:vaultId/certificates/:kind', input, `vault-${vaultId}-${kind}.asc`),
        done,
      );
    },
  }));
  const rotate = (): void => {
    send(
      () => callApi('POST /api/vaults/:vaultId/rotate', { params: { vaultId } }),
      () => {
        void message.success(t('vault.rotated'));
        done();
      },
    );
  };
  return (
    <Card
      size="small"
      className="gap-below"
      title={
        <>
          {t('vault.title', { id: vaultId.toUpperCase() })} · {codeText(t, 'location', vault.location)}{' '}
          {vault.hostId === vaultId ? null : (
            <Tag>{t('vault.host', { node: vault.hostId.toUpperCase() })}</Tag>
          )}
          <Tag color={isReady ? 'green' : 'red'}>{codeText(t, 'vaultState', state)}</Tag>
        </>
      }
      extra={
        <span className="row-acts">
          <Dropdown menu={{ items: certificates }} trigger={['click']} disabled={keys.length === 0}>
            <Button size="small">{t('vault.download')}</Button>
          </Dropdown>
          {hasRole(account, 'securityAdministrator') ? (
            <ConfirmButton
              size="small"
              disabled={!isReady}
              loading={isBusy}
              label={t('vault.rotate')}
              question={t('vault.rotateSure')}
              onConfirm={rotate}
            />
          ) : null}
        </span>
      }
    >
      {notice}
      {isReady ? null : (
        <Notice type="warning" title={codeText(t, 'vaultNext', state)} description={vault.problem} />
      )}
      {vault.hasWeakPin && (
        <Notice type="warning" title={t('vault.weakPin')} description={t('vault.weakPinHelp')} />
      )}
      {token === null ? null : (
        <p>
          <Tag color={token.isSoftware ? 'gold' : 'green'}>
            {t(token.isSoftware ? 'vault.software' : 'vault.hardware')}
          </Tag>{' '}
          {token.model} · {token.label}{' '}
          <span className="hint">{token.isSoftware ? t('vault.softwareHelp') : ''}</span>
        </p>
      )}
      {vault.replacedTokens === null ? null : (
        <Notice type="info" title={t(`vault.replaced.${vault.replacedTokens}`)} />
      )}
      {missingParts === undefined ? null : (
        <p className={missingParts === 0 || isMoving ? 'hint' : 'bad-text'}>
          {missingParts === 0
            ? t('vault.noBacklog')
            : t(isMoving ? 'vault.moving' : 'vault.backlog', { count: missingParts })}
        </p>
      )}
      {keys.length === 0 ? null : <KeyTable keys={keys} />}
    </Card>
  );
}

export function Vaults(): ReactNode {
  const t = useTexts();
  const vaults = useApi('GET /api/vaults', { refetchInterval: POLL_INTERVAL_MS });
  const backlog = useApi('GET /api/vaults/backlog', { refetchInterval: BACKLOG_INTERVAL_MS });
  return (
    <>
      <p className="hint">{t('vault.help')}</p>
      <QueryResult query={vaults}>
        {(all) =>
          all.map((vault) => (
            <Vault
              key={vault.vaultId}
              vault={vault}
              missingParts={backlog.data?.find(({ vaultId }) => vaultId === vault.vaultId)?.parts}
              done={() => void vaults.refetch()}
            />
          ))
        }
      </QueryResult>
    </>
  );
}
