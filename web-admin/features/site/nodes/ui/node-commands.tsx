/** The operator's commands for a node. Each confirmation says what would happen in the site's present state. */
import { App, Button, Dropdown, Tooltip } from 'antd';
import type { ReactNode } from 'react';
import { RESTARTABLE, type RestartableService } from '#firmware-config/schema/restartable.ts';
import { findPartner } from '#web-admin/site-state/model/decide-failure-impact.ts';
import type { SiteSnapshot, SnapshotNode } from '#web-admin/site-state/site-snapshot.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { decideDrainEffect, decideMoveEffect, hasEmergencyCover } from '../model/decide-effects.ts';

interface Props {
  readonly node: SnapshotNode;
  readonly snapshot: SiteSnapshot;
}

/** Sends a command that may cut the page's own connection, and so lose its response although it has worked. */
function useDisruptiveAction() {
  const t = useTexts();
  const { message } = App.useApp();
  const { isBusy, send } = useAction();
  const run = (request: () => Promise<unknown>, doneText: string): void =>
    send(async () => {
      try {
        await request();
        void message.success(doneText);
      } catch (error) {
        if (!['NO_ANSWER', 'TOO_SLOW', 'INTERRUPTED'].includes(toApiError(error).body.code)) throw error;
        void message.info(t('node.reconnecting'));
      }
    });
  return { isBusy, run };
}

/** Moves an address that `node` holds to its partner. */
export function MoveButton({
  node,
  snapshot,
  homeNodeId,
}: Props & { readonly homeNodeId: string }): ReactNode {
  const t = useTexts();
  const { isBusy, run } = useDisruptiveAction();
  const to = findPartner(node, snapshot)?.nodeId;
  if (to === undefined) return null;
  const names = { node: to.toUpperCase() };
  const effect = decideMoveEffect(node, snapshot);
  const label = t(to === homeNodeId ? 'move.failBack' : 'move.switchOver');
  if (effect === 'notReady')
    return (
      <Tooltip title={t('move.effect.notReady', names)}>
        <SmallButton disabled>{label}</SmallButton>
      </Tooltip>
    );
  const move = () =>
    callApi('POST /api/addresses/:homeNodeId/move', { params: { homeNodeId }, body: { to } });
  return (
    <ConfirmButton
      size="small"
      loading={isBusy}
      label={label}
      question={t('move.sure', names)}
      description={t(`move.effect.${effect}`, names)}
      onConfirm={() => run(move, t('move.done', names))}
    />
  );
}

export function DrainButton({ node, snapshot }: Props): ReactNode {
  const t = useTexts();
  const { isBusy, send } = useAction();
  const drain = (isDraining: boolean): void =>
    send(
      () => callApi('POST /api/nodes/:node/drain', { params: { node: node.nodeId }, body: { isDraining } }),
      t('drain.done'),
    );
  if (node.isDraining)
    return (
      <SmallButton loading={isBusy} onClick={() => drain(false)}>
        {t('drain.stop')}
      </SmallButton>
    );
  const partner = findPartner(node, snapshot)?.nodeId.toUpperCase() ?? '';
  return (
    <ConfirmButton
      size="small"
      loading={isBusy}
      label={t('drain.start')}
      question={t('drain.sure', { node: node.nodeId.toUpperCase() })}
      description={t(`drain.effect.${decideDrainEffect(node, snapshot)}`, { node: partner })}
      onConfirm={() => drain(true)}
    />
  );
}

/** Lists the restartable services. A node without a partner has no replica of a partner's Redis. */
function restartableOf({ daemons }: SnapshotNode): readonly RestartableService[] {
  const hasReplica = daemons.some(({ name }) => name === 'redis-partner');
  return RESTARTABLE.filter((name) => name !== 'redis-partner' || hasReplica);
}

export function RestartButton({ node, snapshot }: Props): ReactNode {
  const t = useTexts();
  const { modal } = App.useApp();
  const { isBusy, run } = useDisruptiveAction();
  const confirm = (service: RestartableService): void => {
    const params = { node: node.nodeId, service };
    const restart = () => callApi('POST /api/nodes/:node/services/:service/restart', { params });
    const isUncovered = service === 'calls' && !hasEmergencyCover(node, snapshot);
    modal.confirm({
      title: t('restart.sure', { service, node: node.nodeId.toUpperCase() }),
      content: t(`restart.effect.${isUncovered ? 'callsAlone' : service}`),
      okText: t('restart.start'),
      onOk: () => run(restart, t('restart.done', { service })),
    });
  };
  const items = restartableOf(node).map((service) => ({
    key: service,
    label: `${codeText(t, 'daemonRole', service)} · ${service}`,
    onClick: () => confirm(service),
  }));
  return (
    <Dropdown menu={{ items }} trigger={['click']}>
      <Button size="small" loading={isBusy}>
        {t('restart.choose')}
      </Button>
    </Dropdown>
  );
}
