/** Page for DR promotion and failback: the evidence, the two confirmations, and the progress. Needs no quorum. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Col, Descriptions, Form, Input, Row, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { APPROVAL_READERS, mayRequest } from '../../../auth/model/approval-actions.ts';
import { callApi } from '../../../ui/api.ts';
import { timeText } from '../../../ui/clock.ts';
import { FormFrame } from '../../../ui/form-frame.tsx';
import { codeText, useTexts } from '../../../ui/i18n.tsx';
import { QueryResult } from '../../../ui/notice.tsx';
import { hasRole, useSite } from '../../../ui/site-context.ts';
import { Approval } from '../../accounts/ui/approvals-page.tsx';
import { OperationPreview, OperationProgress } from '../../operations/ui/operation-progress.tsx';
import type { PromotionView } from '../api.ts';

interface Props {
  readonly view: PromotionView;
}

const POLL_INTERVAL_MS = 1500;
const VALID_HOURS = 1;
const ACTIONS: readonly string[] = ['promote', 'promoteOverride', 'failback'];
const STATE_COLORS: Readonly<Record<string, string>> = { silent: 'red', replica: 'green', voter: 'green' };

const seconds = (ms: number): string => String(Math.round(ms / 1000));

function PrimaryNode({ node }: { readonly node: PromotionView['nodes'][number] }): ReactNode {
  const t = useTexts();
  const { state, silentMs, problem, mergedRows, unmerged } = node;
  return (
    <div>
      <Tag color={STATE_COLORS[state] ?? 'gold'}>{t(`promotion.node.${state}`)}</Tag>{' '}
      {state === 'silent' && silentMs !== null
        ? t('promotion.silentFor', { seconds: seconds(silentMs) })
        : ''}
      {mergedRows > 0 ? t('finding.mergedRows', { value: String(mergedRows) }) : ''}
      {problem === null ? null : <div role="alert">{problem}</div>}
      {unmerged.map(({ table, count, keys }) => (
        <div key={table}>
          {t('finding.unmergedRows', { value: `${table} ${String(count)} (${keys.join(', ')})` })}
        </div>
      ))}
    </div>
  );
}

function Evidence({ view }: Props): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const { nodes, hasQuorum, outOfSyncMs, newestCallWallMs, action } = view;
  const lossText =
    outOfSyncMs === null
      ? t('promotion.lossUnknown')
      : t('promotion.lossSince', { seconds: seconds(outOfSyncMs) });
  const loss = [
    { label: t('promotion.loss'), children: hasQuorum ? t('promotion.lossInSync') : lossText },
    {
      label: t('promotion.newestCall'),
      children: newestCallWallMs === null ? '-' : timeText(newestCallWallMs, settings.zone, true),
    },
  ];
  const items = [
    ...nodes.map((node) => ({
      label: t('promotion.node', { node: node.nodeId.toUpperCase() }),
      children: <PrimaryNode node={node} />,
    })),
    { label: t('promotion.store'), children: t(hasQuorum ? 'promotion.quorum' : 'promotion.noQuorum') },
    ...(action === 'failback' ? [] : loss),
  ];
  return (
    <Card size="small" title={t('promotion.evidence')} className="gap-below">
      <Descriptions column={1} size="small" items={items} />
    </Card>
  );
}

function Trunks({ view: { trunks } }: Props): ReactNode {
  const t = useTexts();
  const items = trunks?.map(({ id, drWay }) => ({
    label: id,
    children: codeText(t, 'promotion.way', drWay),
  }));
  return (
    <Card size="small" title={t('promotion.trunks')} className="gap-below">
      {items === undefined ? t('promotion.noTrunks') : <Descriptions column={1} size="small" items={items} />}
    </Card>
  );
}

function Request({ view, done }: Props & { readonly done: () => void }): ReactNode {
  const t = useTexts();
  /** The action that the user chose. It must not change while the form is open. */
  const [kind, setKind] = useState<PromotionView['action']>();
  const { action, drNodeId: subject, refusal } = view;
  return (
    <>
      <Button
        danger={action !== 'failback'}
        type={action === 'promoteOverride' ? 'default' : 'primary'}
        disabled={refusal !== null}
        onClick={() => {
          setKind(action);
        }}
      >
        {t(`promotion.ask.${action}`)}
      </Button>
      {kind === undefined ? null : (
        <FormFrame<{ readonly reason: string }>
          title={t(`approvalAction.${kind}`, { subject: subject.toUpperCase() })}
          initial={{}}
          send={({ reason }) =>
            callApi('POST /api/approvals', { body: { kind, subject, reason, hours: VALID_HOURS } }).then(done)
          }
          close={() => {
            setKind(undefined);
          }}
          saveText={t('approval.send')}
        >
          <Form.Item
            name="reason"
            label={t('approval.why')}
            rules={[{ required: true, message: t('login.needed') }]}
          >
            <Input.TextArea rows={3} maxLength={500} autoFocus />
          </Form.Item>
        </FormFrame>
      )}
    </>
  );
}

function Decision({ view }: Props): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { action, refusal } = view;
  const approvals = useQuery({
    queryKey: ['promotion-approvals'],
    queryFn: () => callApi('GET /api/approvals', { query: { limit: 50 } }),
    refetchInterval: POLL_INTERVAL_MS,
    enabled: hasRole(account, ...APPROVAL_READERS),
  });
  const again = (): void => void approvals.refetch();
  const pending =
    approvals.data?.filter(({ kind, state }) => ACTIONS.includes(kind) && state === 'pending') ?? [];
  return (
    <Card size="small" title={t('promotion.decision')} className="gap-below">
      <p>{t(`promotion.advice.${action}`)}</p>
      {refusal === null ? null : (
        <Alert
          type="warning"
          showIcon
          className="gap-below"
          title={codeText(t, 'error', refusal.code, refusal)}
        />
      )}
      {pending.map((one) => (
        <Approval key={one.approvalId} one={one} done={again} />
      ))}
      {mayRequest(action, account.roles) && !pending.some(({ kind }) => kind === action) ? (
        <Request view={view} done={again} />
      ) : null}
    </Card>
  );
}

function Promotion({ view }: Props): ReactNode {
  const t = useTexts();
  const { phase, action, clockErrorMs, operationId } = view;
  const isSiteSilent = phase === 'waiting' && view.nodes.every(({ state }) => state === 'silent');
  const severity = phase === 'waiting' ? 'success' : 'warning';
  return (
    <>
      <Alert
        showIcon
        className="gap-below"
        type={isSiteSilent ? 'error' : severity}
        title={t(isSiteSilent ? 'promotion.siteSilent' : `promotion.phase.${phase}`)}
      />
      {clockErrorMs === 0 ? null : (
        <Alert
          showIcon
          type="warning"
          className="gap-below"
          title={t('promotion.clock', { seconds: seconds(clockErrorMs) })}
        />
      )}
      <Row gutter={16}>
        <Col xs={24} lg={12}>
          <Evidence view={view} />
          <Trunks view={view} />
        </Col>
        <Col xs={24} lg={12}>
          {phase === 'promoting' ? null : <Decision view={view} />}
          <Card size="small" title={t(operationId === null ? 'promotion.plan' : 'promotion.latest')}>
            {operationId === null ? (
              <OperationPreview kind={action === 'failback' ? 'failback' : 'promotion'} params={{}} />
            ) : (
              <OperationProgress operationId={operationId} />
            )}
          </Card>
        </Col>
      </Row>
    </>
  );
}

export default function PromotionPage(): ReactNode {
  const t = useTexts();
  const query = useQuery({
    queryKey: ['promotion'],
    queryFn: () => callApi('GET /api/promotion'),
    refetchInterval: POLL_INTERVAL_MS,
  });
  return (
    <>
      <div className="page-head">
        <h1>{t('nav.promotion')}</h1>
      </div>
      <QueryResult query={query}>{(view) => <Promotion view={view} />}</QueryResult>
    </>
  );
}
