/** Topology diagram: the two nodes of the primary site, the DR site across the WAN, and the owner of each address. */
import { Card } from 'antd';
import type { ReactNode } from 'react';
import type { SiteSnapshot, SnapshotNode } from '#web-admin/site-state/site-snapshot.ts';
import { useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { severityOf } from '../../../site/nodes/model/node-severity.ts';

function NodeBox({
  node,
  snapshot,
}: {
  readonly node: SnapshotNode;
  readonly snapshot: SiteSnapshot;
}): ReactNode {
  const t = useTexts();
  const severity = severityOf(node);
  const held = snapshot.addresses.filter(({ holder }) => holder === node.nodeId);
  const up = node.daemons.filter(({ state }) => state === 'up').length;
  const isSilent = ['silent', 'noPanel', 'voter'].includes(node.state);
  return (
    <div className={`node-box node-${severity}`}>
      <div className="node-name">
        <span className={`dot dot-${severity}`} aria-hidden="true" /> {node.nodeId.toUpperCase()}
        <span className="node-location">{codeText(t, 'location', node.location)}</span>
      </div>
      <div className="node-calls">
        {isSilent ? codeText(t, 'nodeState', node.state) : t('node.calls', { count: node.calls })}
      </div>
      <div className="node-daemons">
        {isSilent ? node.address : t('node.daemons', { up, all: node.daemons.length })}
      </div>
      <ul className="node-addresses" aria-label={t('node.holds')}>
        {held.map(({ address, homeNodeId }) => (
          <li
            key={address}
            className={homeNodeId === node.nodeId ? 'address' : 'address address-failed-over'}
          >
            {address}
          </li>
        ))}
        {held.length === 0 ? <li className="address address-none">{t('node.holdsNone')}</li> : null}
      </ul>
    </div>
  );
}

function isLinkUp(one: SnapshotNode | undefined, two: SnapshotNode | undefined): boolean {
  return one !== undefined && two !== undefined && one.state !== 'silent' && two.state !== 'silent';
}

/** The nodes replicate each other's live state. Each reports whether its replica is in sync. */
function isReplicated(nodes: readonly SnapshotNode[]): boolean {
  return nodes.every(({ daemons }) =>
    daemons.some(({ name, state }) => name === 'redis-partner' && state === 'up'),
  );
}

function Link({ isUp, label }: { readonly isUp: boolean; readonly label: string }): ReactNode {
  return (
    <div className={`link ${isUp ? 'link-up' : 'link-down'}`}>
      <span className="link-line" aria-hidden="true" />
      <span className="link-label">{label}</span>
    </div>
  );
}

export function Topology({ snapshot }: { readonly snapshot: SiteSnapshot }): ReactNode {
  const t = useTexts();
  const site = snapshot.nodes.filter(({ location }) => location === 'site');
  const remote = snapshot.nodes.filter(({ location }) => location !== 'site');
  const trunks = snapshot.trunks.filter(({ node }) => site.some(({ nodeId }) => nodeId === node));
  const hasDown = trunks.some(({ isUp }) => isUp === false);
  // Each node reports every trunk. A trunk counts as up if it is up for all of them.
  const trunkIds = [...new Set(trunks.map(({ trunkId }) => trunkId))];
  const upTrunks = trunkIds.filter((id) =>
    trunks.every(({ trunkId, isUp }) => trunkId !== id || isUp === true),
  ).length;
  const pairUp = isLinkUp(site[0], site[1]);
  const replicated = pairUp && isReplicated(site);
  return (
    <Card size="small" title={t('site.title')}>
      <div className="site">
        <div className="site-external">
          <div className={`carrier ${hasDown ? 'carrier-down' : upTrunks > 0 ? 'carrier-up' : ''}`}>
            {t('site.carrier', { up: upTrunks, all: trunkIds.length })}
          </div>
        </div>
        <div className="site-pair">
          {site.map((node, index) => [
            index === 0 ? null : (
              <Link
                key="link"
                isUp={replicated}
                label={t(replicated ? 'site.replicated' : 'site.notReplicated')}
              />
            ),
            <NodeBox key={node.nodeId} node={node} snapshot={snapshot} />,
          ])}
        </div>
        <div className="site-remote">
          {remote.map((node) => {
            // The snapshot may come from either end of the WAN link.
            const isUp = node.state !== 'silent' && site.some(({ state }) => state !== 'silent');
            return (
              <div key={node.nodeId} className="site-remote-one">
                <Link isUp={isUp} label={t(isUp ? 'site.wanUp' : 'site.wanDown')} />
                <NodeBox node={node} snapshot={snapshot} />
              </div>
            );
          })}
        </div>
      </div>
    </Card>
  );
}
