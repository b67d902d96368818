/** The site's status. It shows the nodes: their services, the addresses they hold, and the predicted impact of their failure. */
import { Card, Skeleton, Space, Tag } from 'antd';
import { memo, useRef, useState, type ReactNode } from 'react';
import { useRoute } from 'wouter';
import { NODE_OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { SiteSnapshot, SnapshotNode } from '#web-admin/site-state/site-snapshot.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { useLive } from '#web-admin/ui/live.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { decideFailureImpact } from '#web-admin/site-state/model/decide-failure-impact.ts';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { numberText } from '#cluster/base/formats.ts';
import { GoLiveChecklist } from '../../../console/go-live/ui/checklist.tsx';
import { SiteFigures } from '../../../console/overview/ui/site-figures.tsx';
import { FailbackSetting } from '../../machines/ui/failback-setting.tsx';
import { daemonDetail } from './daemon-texts.ts';
import { IsolationNotice } from './isolation-notice.tsx';
import { MembershipCard, type InviteDialog } from '../../membership/ui/membership-card.tsx';
import { ReplaceButton } from '../../membership/ui/replace-button.tsx';
import { DrainButton, MoveButton, RestartButton } from './node-commands.tsx';
import { ServiceAddresses } from './service-addresses.tsx';
import { severityOf } from '../model/node-severity.ts';

const MachinePage = lazyPage(() => import('../../machines/ui/machine-page.tsx'));

const MOODS = { up: 'green', starting: 'gold', down: 'red' } as const;

function severityColour(state: string): string {
  return Object.hasOwn(MOODS, state) ? MOODS[state as keyof typeof MOODS] : 'default';
}

function FailureImpactSection({
  node,
  snapshot,
}: {
  readonly node: SnapshotNode;
  readonly snapshot: SiteSnapshot;
}): ReactNode {
  const t = useTexts();
  return (
    <section className="loss">
      <h3>{t('loss.title')}</h3>
      <ul>
        {decideFailureImpact(node, snapshot).map(({ code, params }) => (
          <li key={code}>{t(`loss.${code}`, params)}</li>
        ))}
      </ul>
    </section>
  );
}

function Addresses({
  node,
  snapshot,
}: {
  readonly node: SnapshotNode;
  readonly snapshot: SiteSnapshot;
}): ReactNode {
  const t = useTexts();
  const mayMove = useHasRole(...NODE_OPERATOR_ROLES);
  const held = snapshot.addresses.filter(({ holder }) => holder === node.nodeId);
  return (
    <p>
      {t('node.holds')}: {held.length === 0 ? t('node.holdsNone') : null}
      {held.map(({ address, homeNodeId }) => (
        <span key={address} className="held">
          <Tag color={homeNodeId === node.nodeId ? 'cyan' : 'gold'}>{address}</Tag>
          {mayMove && node.location === 'site' ? (
            <MoveButton homeNodeId={homeNodeId} node={node} snapshot={snapshot} />
          ) : null}
        </span>
      ))}
    </p>
  );
}

const GB = 1e9;
/** The expiry date of a certificate that never expires (RFC 5280 4.1.2.5), which is not worth showing. */
const NO_END_WALL_MS = Date.UTC(9999, 11, 31);

function Machine({ node }: { readonly node: SnapshotNode }): ReactNode {
  const { t, date } = useTranslator();
  const { disk, certificates } = node;
  const lines = [
    ...(disk === null
      ? []
      : [t('node.disk', { percent: disk.usedPercent, free: numberText(disk.freeBytes / GB, 1) })]),
    ...certificates
      .filter(({ expiresWallMs }) => expiresWallMs < NO_END_WALL_MS)
      .map(({ of, expiresWallMs }) => t(`node.certificate.${of}`, { date: date(expiresWallMs) })),
  ];
  return lines.length === 0 ? null : <p className="hint">{lines.join(' · ')}</p>;
}

/** Shows the reconciler's checks and their results, so that an operator can see whether anything is stuck. */
function Reconciled({ node }: { readonly node: SnapshotNode }): ReactNode {
  const t = useTexts();
  const messages = node.reconciled.map(({ what, wrong, repaired, atWallMs }) => {
    const found = wrong === 0 ? t('reconciled.fine') : t('reconciled.wrong', { count: wrong });
    const mended = repaired === 0 ? '' : ` (${t('reconciled.repaired', { count: repaired })})`;
    return `${codeText(t, 'reconciled', what)}: ${atWallMs === undefined ? t('reconciled.notYet') : found + mended}`;
  });
  if (messages.length === 0) return null;
  return (
    <p className="hint">
      {t('reconciled.title')} · {messages.join(' · ')}
    </p>
  );
}

/** Each snapshot brings a new list, which rarely differs from the last one. */
const ServiceTable = memo(
  function ServiceTable({ daemons }: Pick<SnapshotNode, 'daemons'>): ReactNode {
    const t = useTexts();
    return (
      <DataTable<SnapshotNode['daemons'][number]>
        rowKey="name"
        rows={daemons}
        columns={[
          column(t('daemon.name'), ({ name }) => (
            <>
              {codeText(t, 'daemonRole', name)} <div className="hint">{name}</div>
            </>
          )),
          column(t('daemon.state'), ({ state }) => (
            <Tag color={severityColour(state)}>{codeText(t, 'daemonState', state)}</Tag>
          )),
          column(t('common.details'), ({ detail = '' }) => daemonDetail(t, detail)),
        ]}
      />
    );
  },
  (before, after) => JSON.stringify(before) === JSON.stringify(after),
);

function NodeCard({
  node,
  snapshot,
  onReplace,
}: {
  readonly node: SnapshotNode;
  readonly snapshot: SiteSnapshot;
  readonly onReplace: () => void;
}): ReactNode {
  const { t, dateTime, span } = useTranslator();
  const mayOperate = useHasRole(...NODE_OPERATOR_ROLES);
  const severity = severityOf(node);
  const up = node.daemons.filter(({ state }) => state === 'up').length;
  const title = (
    <>
      <span className={`dot dot-${severity}`} aria-hidden="true" /> {node.nodeId.toUpperCase()}{' '}
      <span className="node-location">{codeText(t, 'location', node.location)}</span>
    </>
  );
  return (
    <Card size="small" title={title} extra={node.address}>
      {node.state === 'fresh' ? null : (
        <p className="bad-text">
          {codeText(t, 'nodeState', node.state)}
          {node.seenWallMs === null ? '' : ` · ${t('node.seen', { time: dateTime(node.seenWallMs) })}`}
        </p>
      )}
      {node.isControlReachable ? (
        <p>
          {t('node.calls', { count: node.calls })} · {t('node.opened', { count: node.opened })} ·{' '}
          {node.backlog === 0
            ? t('node.noBacklog')
            : t('node.backlog', { count: node.backlog, age: span(node.backlogAgeMs) })}
        </p>
      ) : null}
      {node.isolatedSinceWallMs === null ? null : (
        <IsolationNotice node={node.nodeId} isFenced={node.isFenced} />
      )}
      <Addresses node={node} snapshot={snapshot} />
      {mayOperate && ['fresh', 'stale', 'absent'].includes(node.state) ? (
        <Space className="node-actions" wrap>
          <SmallButton type="primary" href={`#/nodes/${node.nodeId}`}>
            {t('common.details')}
          </SmallButton>
          {node.isControlReachable && node.location === 'site' ? (
            <DrainButton node={node} snapshot={snapshot} />
          ) : null}
          {node.state === 'fresh' ? <RestartButton node={node} snapshot={snapshot} /> : null}
        </Space>
      ) : null}
      {node.state === 'silent' ? <ReplaceButton hostId={node.nodeId} onClick={onReplace} /> : null}
      {node.daemons.length > 0 && (
        <details
          className="node-services"
          open={up < node.daemons.length || node.reconciled.some(({ wrong }) => wrong > 0)}
        >
          <summary>{t('node.daemons', { up, all: node.daemons.length })}</summary>
          <ServiceTable daemons={node.daemons} />
          <Reconciled node={node} />
        </details>
      )}
      <Machine node={node} />
      <FailureImpactSection node={node} snapshot={snapshot} />
    </Card>
  );
}

function NodeCards({ onReplace }: { readonly onReplace: (nodeId: string) => void }): ReactNode {
  const { snapshot } = useLive();
  if (snapshot === undefined) return <Skeleton active />;
  return (
    <div className="nodes site-nodes">
      {snapshot.nodes.map((node) => (
        <NodeCard
          key={node.nodeId}
          node={node}
          snapshot={snapshot}
          onReplace={() => onReplace(node.nodeId)}
        />
      ))}
    </div>
  );
}

function AllNodes(): ReactNode {
  const t = useTexts();
  const [dialog, setDialog] = useState<InviteDialog>();
  const membership = useRef<HTMLDivElement>(null);
  return (
    <Page title={t('nav.nodes')}>
      <SiteFigures />
      <NodeCards
        onReplace={(replacedId) => {
          // The join token and the progress will appear there.
          membership.current?.scrollIntoView();
          setDialog({ replacedId });
        }}
      />
      <GoLiveChecklist />
      <ServiceAddresses />
      <FailbackSetting />
      <div ref={membership}>
        <MembershipCard dialog={dialog} setDialog={setDialog} />
      </div>
    </Page>
  );
}

export default function NodesPage(): ReactNode {
  const [isOneNode] = useRoute('/nodes/:node');
  return isOneNode ? <MachinePage /> : <AllNodes />;
}
