/** The calls, callbacks, chats and SMS conversations in progress, as one list. */
import { Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.ts';
import type { ConversationSummary } from '#appliance/business/channels/inbox/schemas.ts';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.ts';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { ErrorNotice } from '#web-admin/ui/notice.tsx';
import { useApi, useQueryError } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ConversationDrawer } from '../../../channels/inbox/ui/conversation-drawer.tsx';
import { useConversationName } from '../../../channels/inbox/ui/conversation-tabs.tsx';
import { usePartyText } from '../../../telephony/calls/ui/call-actions.tsx';
import { CallDrawer, CallState } from '../../../telephony/calls/ui/call-drawer.tsx';

const POLL_MS = 2000;
const PAGE_SIZE = 25;

interface Row {
  readonly id: string;
  readonly name: string;
  readonly departmentId: string | null;
  readonly isEmergency: boolean;
  readonly isCallback: boolean;
  readonly state: ReactNode;
  /** The agent, the ringing seats or the place in the queue. */
  readonly place: string;
  readonly openedWallMs: number;
  readonly waitingSinceWallMs: number | null;
}

/** Live emergencies come before their callbacks, because a flood can leave pages of those. Then the longest wait. */
function compareRows(one: Row, other: Row): number {
  const rankOf = ({ isEmergency, isCallback }: Row): number => (isEmergency ? 0 : 2) + Number(isCallback);
  const sinceOf = ({ waitingSinceWallMs }: Row): number => waitingSinceWallMs ?? Number.MAX_VALUE;
  return rankOf(one) - rankOf(other) || sinceOf(one) - sinceOf(other);
}

function useRows(calls: readonly SnapshotCall[], conversations: readonly ConversationSummary[]): Row[] {
  const { t, agent, seat } = useTranslator();
  const party = usePartyText();
  const nameOf = useConversationName();
  const placeOf = ({ ringingSeatIds, position, other }: SnapshotCall): string => {
    if (ringingSeatIds.length > 0) return t('calls.rings', { seats: ringingSeatIds.map(seat).join(', ') });
    return position === null ? party(other) : t('calls.position', { position });
  };
  return [
    ...calls.map((call) => ({
      ...call,
      id: call.callId,
      name: party(call.caller),
      isEmergency: call.emergency !== null,
      isCallback: call.callback !== undefined,
      state: <CallState call={call} />,
      place: placeOf(call),
    })),
    ...conversations.map((one) => ({
      ...one,
      id: one.conversationId,
      name: nameOf(one),
      isCallback: false,
      state: (
        <Tag color={one.state === 'queued' ? 'gold' : 'cyan'}>{t(`conversationState.${one.state}`)}</Tag>
      ),
      place: agent(one.agentId),
      openedWallMs: one.queuedWallMs,
      waitingSinceWallMs: one.state === 'queued' ? one.queuedWallMs : one.unansweredWallMs,
    })),
  ].sort(compareRows);
}

export function LiveContacts(): ReactNode {
  const { t, department } = useTranslator();
  const [openId, setOpenId] = useState<string>();
  const calls = useLivePart(({ snapshot }) => snapshot?.calls) ?? [];
  const query = useApi('GET /api/conversations', {
    refetchInterval: POLL_MS,
    enabled: useHasRole(...SUPERVISOR_ROLES),
  });
  const error = useQueryError(query);
  const conversations = query.data?.conversations ?? [];
  const rows = useRows(
    calls,
    conversations.filter(({ state }) => state !== 'ended'),
  );
  const call = calls.find(({ callId }) => callId === openId);
  const conversation = conversations.find(({ conversationId }) => conversationId === openId);
  const close = (): void => setOpenId(undefined);
  return (
    <section aria-label={t('console.contacts')}>
      <DataTable<Row>
        rowKey="id"
        rows={rows}
        pageSize={PAGE_SIZE}
        emptyText={t('calls.none')}
        columns={[
          column(t('console.contacts'), ({ id, name, departmentId, place }) => (
            <>
              <button type="button" className="plain-link" onClick={() => setOpenId(id)}>
                {name}
              </button>
              <div className="hint">{[department(departmentId), place].filter(Boolean).join(' · ')}</div>
            </>
          )),
          column(t('common.state'), ({ isEmergency, state }) => (
            <>
              {isEmergency && <Tag color="red">{t('common.emergency')}</Tag>}
              {state}
            </>
          )),
          column(
            t('calls.waited'),
            ({ openedWallMs, waitingSinceWallMs }) => (
              <>
                {waitingSinceWallMs === null ? '–' : <Elapsed sinceWallMs={waitingSinceWallMs} />}
                <div className="hint">
                  {t('calls.since')} <Elapsed sinceWallMs={openedWallMs} />
                </div>
              </>
            ),
            { align: 'right', className: 'no-wrap' },
          ),
        ]}
      />
      {error !== undefined && <ErrorNotice error={error} again={() => void query.refetch()} />}
      {call && <CallDrawer key={openId} call={call} close={close} />}
      {conversation && <ConversationDrawer key={openId} conversation={conversation} close={close} />}
    </section>
  );
}
