/** DR promotion and failback: the evidence, the two confirmations, and the progress. Needs no quorum. */
import { Card, Col, Row, Tag } from 'antd';
import type { ReactNode } from 'react';
import { codeText, useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { FactList, Fold } from '#web-admin/ui/layout.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { listUnmerged } from '../../../platform/operations/model/list-changes.ts';
import { ChangeLinks } from '../../../platform/operations/ui/change-links.tsx';
import { useOperationTexts } from '../../../platform/operations/ui/use-operation-texts.ts';
import { OperationPreview, OperationProgress } from '../../../platform/operations/ui/operation-progress.tsx';
import type { PromotionView } from '../schemas.ts';
import { HeldWork } from './held-work.tsx';
import { DR_ACTIONS, TwoPeople, useApprovals } from '../../drills/ui/two-people.tsx';
import { TwoPeopleHelp } from '../../../platform/accounts/ui/confirmations.tsx';

interface Props {
  readonly view: PromotionView;
}

const POLL_INTERVAL_MS = 1500;
const STATE_COLORS: Readonly<Record<string, string>> = { silent: 'red', replica: 'green', voter: 'green' };

const seconds = (ms: number): string => String(Math.round(ms / 1000));

const isSilent = ({ nodes }: PromotionView): boolean => nodes.every(({ state }) => state === 'silent');

function PrimaryNode({ node }: { readonly node: PromotionView['nodes'][number] }): ReactNode {
  const { t, span } = useTranslator();
  const { find } = useOperationTexts();
  const { state, silentMs, problem, mergedRows, unmerged } = node;
  return (
    <div>
      <Tag color={STATE_COLORS[state] ?? 'gold'}>{t(`promotion.node.${state}`)}</Tag>{' '}
      {state === 'silent' && silentMs !== null ? t('promotion.silentFor', { span: span(silentMs) }) : ''}
      {mergedRows > 0 ? t('finding.mergedRows', { value: String(mergedRows) }) : ''}
      {problem === null ? null : <div role="alert">{t('promotion.nodeProblem', { problem })}</div>}
      {unmerged.length > 0 && (
        <div>
          {t('finding.unmergedRows', { value: '' })}
          <ChangeLinks changes={listUnmerged(unmerged, find)} />
        </div>
      )}
    </div>
  );
}

function Evidence({ view }: Props): ReactNode {
  const { t, dateTime, span } = useTranslator();
  const { nodes, hasQuorum, storeProblem, outOfSyncMs, newestCallWallMs, action } = view;
  const lossText =
    outOfSyncMs === null ? t('promotion.lossUnknown') : t('promotion.lossSince', { span: span(outOfSyncMs) });
  const loss = [
    { label: t('promotion.loss'), children: hasQuorum ? t('promotion.lossInSync') : lossText },
    {
      label: t('promotion.newestCall'),
      children: newestCallWallMs === null ? '-' : dateTime(newestCallWallMs),
    },
  ];
  const items = [
    ...nodes.map((node) => ({
      label: t('common.nodeTitle', { node: node.nodeId.toUpperCase() }),
      children: <PrimaryNode node={node} />,
    })),
    {
      label: t('promotion.store'),
      children:
        storeProblem === null
          ? t(hasQuorum ? 'promotion.quorum' : 'promotion.noQuorum')
          : t('promotion.storeSilent', { problem: storeProblem }),
    },
    ...(action === 'failback' ? [] : loss),
  ];
  return (
    <Card size="small" title={t('promotion.evidence')} className="gap-below">
      <FactList items={items} />
    </Card>
  );
}

function Trunks({ view: { trunks } }: Props): ReactNode {
  const { t, trunk } = useTranslator();
  const items = trunks?.map(({ id, drWay }) => ({
    label: trunk(id),
    children: codeText(t, 'promotion.way', drWay),
  }));
  return (
    <Card size="small" title={t('promotion.trunks')} className="gap-below">
      {items === undefined ? t('promotion.noTrunks') : <FactList items={items} />}
    </Card>
  );
}

/** The message of DR_NODE_NOT_REJOINED is English, and only repeats the node's state, which this page translates. */
function refusalText(t: Texts, refusal: NonNullable<PromotionView['refusal']>): string {
  return refusal.code === 'DR_NODE_NOT_REJOINED'
    ? t('promotion.notRejoined')
    : codeText(t, 'error', refusal.code, refusal);
}

function Decision({ view }: Props): ReactNode {
  const t = useTexts();
  const { action, refusal, drNodeId, isAutomatic, hasQuorum } = view;
  // While the primary site is silent, only an incomplete replica needs the override.
  const isSiteSilent = !hasQuorum && isSilent(view);
  const advice = action === 'promoteOverride' && isSiteSilent ? 'incomplete' : action;
  return (
    <Card size="small" title={t('promotion.decision')} className="gap-below">
      {isAutomatic ? <p>{t('promotion.automatic')}</p> : null}
      {isAutomatic && action === 'promote' ? null : <p>{t(`promotion.advice.${advice}`)}</p>}
      {/* The nodes restart during a failback. If it fails, its own card says why. */}
      {refusal === null || view.phase === 'returning' ? null : (
        <Notice type="warning" title={refusalText(t, refusal)} />
      )}
      <TwoPeople action={action} subject={drNodeId} isRefused={refusal !== null} />
    </Card>
  );
}

function Details({ view }: Props): ReactNode {
  const t = useTexts();
  const { phase, action, clockErrorMs, operationId } = view;
  const isSiteSilent = phase === 'waiting' && isSilent(view);
  const severity = phase === 'waiting' ? 'success' : 'warning';
  const evidence = <Evidence key="evidence" view={view} />;
  const result = operationId !== null && (
    <Card key="result" size="small" className="gap-below" title={t('promotion.latest')}>
      <OperationProgress isFolded operationId={operationId} />
    </Card>
  );
  return (
    <>
      <Notice
        type={isSiteSilent ? 'error' : severity}
        title={t(isSiteSilent ? 'promotion.siteSilent' : `promotion.phase.${phase}`)}
      />
      {clockErrorMs === 0 ? null : (
        <Notice type="warning" title={t('promotion.clock', { seconds: seconds(clockErrorMs) })} />
      )}
      {/* The next step and the result come first, so that both are in view on a small screen. */}
      <Row gutter={16}>
        <Col xs={24} lg={12}>
          {phase === 'promoting' ? null : <Decision view={view} />}
          <Trunks view={view} />
        </Col>
        <Col xs={24} lg={12}>
          {isSiteSilent ? [evidence, result] : [result, evidence]}
          <Fold title={t('promotion.plan')}>
            <OperationPreview kind={action === 'failback' ? 'failback' : 'promotion'} params={{}} />
          </Fold>
        </Col>
      </Row>
    </>
  );
}

/** Returns whether the primary site is lost or has just recovered, or a request waits for its second person. */
export function useIsPromotionUrgent(enabled: boolean): boolean {
  const { data: view } = useApi('GET /api/promotion', { enabled, refetchInterval: POLL_INTERVAL_MS });
  const isDown = useLivePart(
    ({ snapshot }) =>
      snapshot?.incident?.scope === 'site' ||
      snapshot?.alarms.some(({ code }) => code === 'primarySiteDown') === true,
  );
  const { data: approvals = [] } = useApprovals(enabled);
  const isRequested = approvals.some(({ kind, state }) => state === 'pending' && DR_ACTIONS.includes(kind));
  return isDown || isRequested || (view !== undefined && (view.phase !== 'waiting' || isSilent(view)));
}

export function Promotion({
  isWanted,
  hasHeld,
}: Readonly<Record<'isWanted' | 'hasHeld', boolean>>): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/promotion');
  const { data: view } = query;
  return (
    <>
      <Fold title={t('promotion.title')} isWanted={isWanted}>
        <QueryResult query={query}>{(known) => <Details view={known} />}</QueryResult>
        <TwoPeopleHelp />
      </Fold>
      {/* The store is down while it is being promoted. */}
      {view !== undefined && (view.epoch > 0 || hasHeld) && view.phase !== 'promoting' && <HeldWork />}
    </>
  );
}
