/** The Keys page: one table of the site's keys with their state, and everyone's approval keys. */
import { Badge, Card } from 'antd';
import type { ReactNode } from 'react';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { SidePanel } from '#web-admin/ui/side-panel.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ApprovalKeyTable, PinningHelp } from '../../../recording/keys/ui/approval-key-table.tsx';
import { Vaults } from '../../../recording/keys/ui/vaults.tsx';
import { Algorithms } from '../../crypto-profile/ui/algorithms.tsx';
import { ROTATION_ROLES } from '../../key-rotation/model/roles.ts';
import { SiteKeys } from '../../key-rotation/ui/site-keys.tsx';

const POLLED = { refetchInterval: 4000 };

function State({ isGood, text }: { readonly isGood: boolean; readonly text: string }): ReactNode {
  return (
    <div>
      <Badge status={isGood ? 'success' : 'warning'} text={text} />
    </div>
  );
}

function VaultStates(): ReactNode {
  const t = useTexts();
  return (
    <QueryResult query={useApi('GET /api/vaults', POLLED)}>
      {(vaults) =>
        vaults.map(({ vaultId, state, hasWeakPin }) => (
          <State
            key={vaultId}
            isGood={state === 'unsealed' && !hasWeakPin}
            text={[
              t('vault.title', { id: vaultId.toUpperCase() }),
              codeText(t, 'vaultState', state),
              ...(hasWeakPin ? [t('vault.weakPin')] : []),
            ].join(' · ')}
          />
        ))
      }
    </QueryResult>
  );
}

function SiteKeyState(): ReactNode {
  const { t, dateTime } = useTranslator();
  return (
    <QueryResult query={useApi('GET /api/site-keys', POLLED)}>
      {({ rotatedWallMs, isUnfinished, hasReplacedHost, needsKit }) => {
        const rotated = rotatedWallMs === null ? t('siteKeys.never') : dateTime(rotatedWallMs);
        const isGood = !isUnfinished && !hasReplacedHost && !needsKit;
        return (
          <State
            isGood={isGood}
            text={isGood ? `${t('siteKeys.rotated')} · ${rotated}` : t('keyList.open')}
          />
        );
      }}
    </QueryResult>
  );
}

function ProfileState(): ReactNode {
  const t = useTexts();
  return (
    <QueryResult query={useApi('GET /api/crypto-profile', POLLED)}>
      {({ profile, isApplied, changedWallMs }) => {
        const isGood = isApplied || changedWallMs === null;
        const pending = isGood ? '' : ` · ${t('reencryption.incomplete')}`;
        return <State isGood={isGood} text={t(`cryptoProfile.${profile}`) + pending} />;
      }}
    </QueryResult>
  );
}

const KEYS = [
  { id: 'vaults', label: 'keyList.vaults', Summary: VaultStates, Detail: Vaults },
  { id: 'site', label: 'nav.siteKeys', Summary: SiteKeyState, Detail: SiteKeys },
  { id: 'algorithms', label: 'nav.cryptoProfile', Summary: ProfileState, Detail: Algorithms },
] as const;

export default function KeysPage(): ReactNode {
  const t = useTexts();
  const mayRotate = useHasRole(...ROTATION_ROLES);
  const rows = KEYS.filter(({ id }) => id !== 'site' || mayRotate);
  const approvalKeys = useApi('GET /api/approval-keys', POLLED);
  return (
    <Page title={t('nav.keys')}>
      <DataTable<(typeof KEYS)[number]>
        className="gap-below"
        rowKey="id"
        rows={rows}
        columns={[
          column(t('nav.keys'), ({ id, label }) => (
            <>
              <b>{t(label)}</b>
              <div className="hint">{t(`keyList.about.${id}`)}</div>
            </>
          )),
          column(t('common.state'), ({ Summary }) => <Summary />, { width: '40%' }),
          column(t('common.action'), ({ id, label }) => (
            <SmallButton href={`#/keys/${id}`} aria-label={`${t('common.details')} ${t(label)}`}>
              {t('common.details')}
            </SmallButton>
          )),
        ]}
      />
      {rows.map(({ id, label, Detail }) => (
        <SidePanel key={id} path={`keys/${id}`} title={t(label)}>
          <Detail />
        </SidePanel>
      ))}
      <Card size="small" title={t('approvalKey.title')}>
        <p className="hint">{t('approvalKey.help')}</p>
        <QueryResult query={approvalKeys}>
          {(keys) => (
            <>
              <ApprovalKeyTable keys={keys} done={() => void approvalKeys.refetch()} />
              <PinningHelp keys={keys} />
            </>
          )}
        </QueryResult>
      </Card>
    </Page>
  );
}
