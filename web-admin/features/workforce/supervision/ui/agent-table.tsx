/** The supervised agents: their state and call, and what a supervisor can do about them. */
import { DownOutlined } from '@ant-design/icons';
import { App, Button, Dropdown, Tag } from 'antd';
import type { ReactNode } from 'react';
import type { Body } from '#web-admin/http/contract.ts';
import { findSeatCall, findSeatOf } from '#web-admin/site-state/model/own-seat.ts';
import type { SnapshotCall, SnapshotSeat } from '#web-admin/site-state/site-snapshot.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { codeText, useI18n } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { Agent } from '../../people/model/people.ts';
import { findExternalNumber } from '#web-admin/auth/model/mask-numbers.ts';
import { MonitorButtons } from '../../../telephony/conference/ui/monitor-buttons.tsx';
import { AgentLimit } from '../../../channels/inbox/ui/agent-limit.tsx';
import { useInboxAgents } from '../../../channels/inbox/ui/conversation-actions.tsx';
import { GapTags, useNotices } from '../../qualifications/ui/notices.tsx';
import type { TodayView } from '../../../telephony/queue-metrics/schemas.ts';
import { supervises } from '#appliance/business/base/model/supervised.ts';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';

interface AgentRow {
  readonly agent: Agent;
  readonly seat: SnapshotSeat | undefined;
  readonly call: SnapshotCall | undefined;
}

const PAGE_SIZE = 50;
const STATE_COLOURS: Readonly<Record<string, string>> = {
  ready: 'green',
  talking: 'cyan',
  wrapUp: 'gold',
  notReady: 'gold',
  unreachable: 'red',
};

function State({ seat }: Pick<AgentRow, 'seat'>): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  if (seat === undefined) return <Tag>{t('seatState.loggedOut')}</Tag>;
  const { state, isReachable, reason, stateSinceWallMs } = seat;
  const shown = isReachable ? state : 'unreachable';
  const why =
    reason === 'noAnswer'
      ? t('console.missedCalls')
      : directory.reasons.find(({ code }) => code === reason)?.names[language];
  return (
    <>
      <Tag color={STATE_COLOURS[shown] ?? 'default'}>
        {codeText(t, 'seatState', shown)}
        {state === 'notReady' && why !== undefined ? ` · ${why}` : ''}
      </Tag>{' '}
      {stateSinceWallMs === undefined ? null : <Elapsed sinceWallMs={stateSinceWallMs} />}
    </>
  );
}

function ForceState({ agent, seat }: { readonly agent: Agent; readonly seat: SnapshotSeat }): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  const { message } = App.useApp();
  const { send } = useAction();
  const { id: agentId, name } = agent;
  const item = (label: string, body: Body<'POST /api/supervision/agents/:agentId/state'>) => ({
    key: `${body.state} ${body.reason ?? ''}`,
    label,
    danger: body.state === 'loggedOut',
    onClick: () => {
      send(
        () => callApi('POST /api/supervision/agents/:agentId/state', { params: { agentId }, body }),
        ({ done, outcome }) => {
          const text = seat.state === 'talking' ? 'console.forcedAfterCall' : 'console.forced';
          if (done) void message.success(t(text, { name, state: label }));
          else void message.warning(codeText(t, 'seatOutcome', outcome));
        },
      );
    },
  });
  const notReady = t('seatState.notReady');
  const items = [
    item(t('seatState.ready'), { state: 'ready' }),
    item(notReady, { state: 'notReady' }),
    ...directory.reasons.map(({ code, names }) =>
      item(`${notReady} · ${names[language]}`, { state: 'notReady', reason: code }),
    ),
    item(t('seatState.loggedOut'), { state: 'loggedOut' }),
  ];
  return (
    <Dropdown menu={{ items }} trigger={['click']} autoFocus>
      <Button size="small" aria-label={`${t('console.force')} ${name}`}>
        {t('console.force')} <DownOutlined />
      </Button>
    </Dropdown>
  );
}

export function AgentTable(props: { readonly today: TodayView | undefined }): ReactNode {
  const { t, department, word, phone, skill } = useTranslator();
  const { account, directory } = useSite();
  const seats = useLivePart(({ snapshot }) => snapshot?.seats) ?? [];
  const calls = useLivePart(({ snapshot }) => snapshot?.calls) ?? [];
  const notices = useNotices(true);
  const inbox = useInboxAgents();
  const rows = directory.agents
    .map((agent) => {
      const seat = findSeatOf(seats, agent.id);
      return { agent, seat, call: seat && findSeatCall(calls, seat.seatId) };
    })
    .filter(({ agent, seat }) => supervises(account, seat?.departmentIds ?? agent.departments))
    // Rows move only at login and logout, so that a button does not slip from under the pointer.
    .sort((a, b) => Number(a.seat === undefined) - Number(b.seat === undefined));
  const columns: Column<AgentRow>[] = [
    column(t('common.agent'), ({ agent, seat }) => (
      <>
        <a className="person-link" href={`#/people/${agent.id}`}>
          {agent.name}
        </a>{' '}
        <span className="hint">{[agent.id, seat?.extension].filter(Boolean).join(' · ')}</span>
        <div className="hint">
          {[...agent.departments.map(department), ...agent.skills.map(skill)].join(' · ')}
        </div>
        <GapTags queues={notices.find(({ agentId }) => agentId === agent.id)?.queues ?? []} />
      </>
    )),
    column(
      t('common.state'),
      ({ seat, call }) => (
        <>
          <State seat={seat} />
          {call && (
            <div className={call.emergency === null ? undefined : 'bad-text'}>
              {call.emergency === null ? '' : `${t('common.emergency')} `}
              {phone(findExternalNumber(call) ?? call.dialled)}{' '}
              {call.keywordAlert && <Tag color="red">{word('triageCategory', call.keywordAlert.phrase)}</Tag>}
            </div>
          )}
        </>
      ),
      { className: 'no-wrap' },
    ),
    column(t('console.chats'), ({ agent }) => {
      const own = inbox.data?.agents.find(({ agentId }) => agentId === agent.id);
      return own === undefined ? '–' : <AgentLimit agent={own} reload={() => void inbox.refetch()} />;
    }),
    {
      ...column(
        t('metric.answered'),
        ({ agent }) => props.today?.agents.find(({ agentId }) => agentId === agent.id)?.answered ?? '–',
      ),
      align: 'right',
    },
    {
      ...column(t('common.actions'), ({ agent, seat, call }) => (
        <span className="row-acts">
          {seat === undefined || call === undefined ? null : (
            <MonitorButtons call={call} seatId={seat.seatId} />
          )}
          {seat === undefined ? null : <ForceState agent={agent} seat={seat} />}
        </span>
      )),
      align: 'right',
    },
  ];
  return (
    <section aria-label={t('staff.agents')}>
      <DataTable
        rowKey={({ agent }) => agent.id}
        columns={columns}
        rows={rows}
        pageSize={PAGE_SIZE}
        emptyText={t('console.noAgents')}
      />
    </section>
  );
}
