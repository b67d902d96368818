/** Page that lists the messages of the user's departments. */
import { useQuery } from '@tanstack/react-query';
import { App, Button, Empty, Popconfirm, Segmented, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { AGENT_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { departmentName, hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { RevealNumber } from '../../../telephony/calls/ui/reveal-number.tsx';
import { voicemailTicketId } from '#firmware-config/schema/tickets.ts';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import type { VoicemailView } from '../api.ts';
import { GRANT_SIGNERS } from '../model/roles.ts';
import { StandingGrants, useStandingGrants } from './standing-grants.tsx';
import { PlayMessage } from '../../tickets/ui/play-message.tsx';

const REFRESH_MS = 5000;
const CALLBACK_COLOURS = {
  none: 'default',
  waiting: 'blue',
  calling: 'cyan',
  done: 'green',
  givenUp: 'gold',
} as const;

function Actions({
  voicemail,
  again,
}: {
  readonly voicemail: VoicemailView;
  readonly again: () => void;
}): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { message } = App.useApp();
  const { callId, department, durationMs, callback, handled } = voicemail;
  const mayPlay =
    useStandingGrants().data?.some((one) => one.department === department && one.mayPlay) === true;
  const mayRequest = hasRole(account, ...REQUESTER_ROLES);
  const markHandled = async (): Promise<void> => {
    try {
      await callApi('POST /api/voicemails/:callId/handled', { params: { callId } });
      void message.success(t('voicemail.marked'));
    } catch (error) {
      void message.error(errorText(t, error));
    }
    again();
  };
  return (
    <span className="row-acts">
      {durationMs !== null && (mayPlay || !mayRequest) ? <PlayMessage callId={callId} /> : null}
      {durationMs !== null && !mayPlay && mayRequest ? (
        <Button size="small" href={`#/recordings/${callId}`}>
          {t('voicemail.listen')}
        </Button>
      ) : null}
      <Button size="small" href={`#/tickets/${voicemailTicketId(callId)}`}>
        {t('voicemail.ticket')}
      </Button>
      {handled === null && hasRole(account, ...AGENT_ROLES) ? (
        <Popconfirm
          title={t(callback === 'waiting' ? 'voicemail.markAndCancel' : 'voicemail.markSure')}
          onConfirm={() => void markHandled()}
        >
          <Button size="small">{t('voicemail.mark')}</Button>
        </Popconfirm>
      ) : null}
    </span>
  );
}

export default function VoicemailPage(): ReactNode {
  const { t, language } = useI18n();
  const { account, settings, directory } = useSite();
  const [isGranting, setGranting] = useState(false);
  const [list, setList] = useState<'open' | 'handled'>('open');
  const query = useQuery({
    queryKey: ['voicemails'],
    queryFn: () => callApi('GET /api/voicemails'),
    refetchInterval: REFRESH_MS,
  });
  const column = (title: string, render: (voicemail: VoicemailView) => ReactNode) => ({
    title,
    key: title,
    render: (_: unknown, voicemail: VoicemailView) => render(voicemail),
  });
  const handledBy = column(t('voicemail.handledBy'), ({ handled }) =>
    handled === null ? null : `${handled.by} · ${timeText(handled.wallMs, settings.zone, true)}`,
  );
  const columns = [
    column(t('voicemail.time'), ({ wallMs }) => timeText(wallMs, settings.zone, true)),
    column(t('calls.caller'), ({ callId, caller }) => (
      <>
        {caller === '' ? t('calls.withheld') : caller}{' '}
        <RevealNumber callId={callId} number={caller} isLive={false} />
      </>
    )),
    column(t('calls.department'), ({ department }) => departmentName(directory, department, language)),
    column(t('callAudio.duration'), ({ durationMs }) =>
      durationMs === null ? <span className="hint">{t('voicemail.noAudio')}</span> : durationText(durationMs),
    ),
    column(t('voicemail.callback'), ({ callback }) => (
      <Tag color={CALLBACK_COLOURS[callback]}>{t(`voicemailCallback.${callback}`)}</Tag>
    )),
    ...(list === 'handled' ? [handledBy] : []),
    column(t('voicemail.actions'), (voicemail) => (
      <Actions voicemail={voicemail} again={() => void query.refetch()} />
    )),
  ];
  return (
    <>
      <div className="page-head">
        <h1>{t('nav.voicemail')}</h1>
        {hasRole(account, ...GRANT_SIGNERS) ? (
          <Button
            onClick={() => {
              setGranting(true);
            }}
          >
            {t('voicemail.grants')}
          </Button>
        ) : null}
      </div>
      {isGranting ? (
        <StandingGrants
          close={() => {
            setGranting(false);
          }}
        />
      ) : null}
      <p className="hint">{t('voicemail.help')}</p>
      <QueryResult query={query}>
        {(lists) => (
          <>
            <Segmented
              className="gap-below"
              value={list}
              onChange={setList}
              options={[
                { value: 'open', label: t('voicemail.open', { count: lists.open.length }) },
                { value: 'handled', label: t('voicemail.handled') },
              ]}
            />
            <Table<VoicemailView>
              size="small"
              rowKey={({ callId, wallMs }) => `${callId} ${String(wallMs)}`}
              columns={columns}
              dataSource={lists[list]}
              pagination={{ pageSize: 50, showSizeChanger: false, hideOnSinglePage: true }}
              locale={{ emptyText: <Empty description={t('voicemail.none')} /> }}
            />
          </>
        )}
      </QueryResult>
    </>
  );
}
