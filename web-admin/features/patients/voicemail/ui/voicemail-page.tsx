/** Page that lists the messages of the user's departments. */
import { Empty, Segmented, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import type { VoicemailView } from '#appliance/business/patients/voicemail/schemas.ts';
import { voicemailTicketId } from '#cluster/schema/tickets.ts';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { durationText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { RevealNumber } from '../../../telephony/calls/ui/reveal-number.tsx';
import { PlayMessage } from '../../tickets/ui/play-message.tsx';
import { GRANT_SIGNERS } from '../model/roles.ts';
import { StandingGrants, useStandingGrants } from './standing-grants.tsx';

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
  const { callId, department, durationMs, callback, handled } = voicemail;
  const mayPlay =
    useStandingGrants().data?.some((one) => one.department === department && one.mayPlay) === true;
  const mayRequest = hasRole(account, ...REQUESTER_ROLES);
  const { send } = useAction({ reload: again });
  const markHandled = (): void =>
    send(
      () => callApi('POST /api/voicemails/:callId/handled', { params: { callId } }),
      t('voicemail.marked'),
    );
  return (
    <span className="row-acts">
      {durationMs !== null && (mayPlay || !mayRequest) ? <PlayMessage callId={callId} /> : null}
      {durationMs !== null && !mayPlay && mayRequest ? (
        <SmallButton href={`#/recordings/${callId}`}>{t('voicemail.listen')}</SmallButton>
      ) : null}
      <SmallButton href={`#/tickets/${voicemailTicketId(callId)}`}>{t('voicemail.ticket')}</SmallButton>
      {handled === null && hasRole(account, ...AGENT_ROLES) ? (
        <ConfirmButton
          size="small"
          label={t('voicemail.mark')}
          question={t(callback === 'waiting' ? 'voicemail.markAndCancel' : 'voicemail.markSure')}
          onConfirm={markHandled}
        />
      ) : null}
    </span>
  );
}

export default function VoicemailPage(): ReactNode {
  const { t, dateTime, department, phone } = useTranslator();
  const { account } = useSite();
  const [list, setList] = useState<'open' | 'handled'>('open');
  const query = useApi('GET /api/voicemails', { refetchInterval: REFRESH_MS });
  const handledBy = column<VoicemailView>(t('voicemail.handledBy'), ({ handled }) =>
    handled === null ? null : `${handled.by} · ${dateTime(handled.wallMs)}`,
  );
  const columns: Column<VoicemailView>[] = [
    column(t('voicemail.time'), ({ wallMs }) => dateTime(wallMs)),
    column(t('calls.caller'), ({ callId, caller }) => (
      <>
        <ContactLink contactId={callId}>{caller === '' ? t('calls.withheld') : phone(caller)}</ContactLink>{' '}
        <RevealNumber callId={callId} number={caller} isLive={false} />
      </>
    )),
    column(t('calls.department'), (row) => department(row.department)),
    column(t('callAudio.duration'), ({ durationMs }) =>
      durationMs === null ? <span className="hint">{t('voicemail.noAudio')}</span> : durationText(durationMs),
    ),
    column(t('voicemail.callback'), ({ callback }) => (
      <Tag color={CALLBACK_COLOURS[callback]}>{t(`voicemailCallback.${callback}`)}</Tag>
    )),
    ...(list === 'handled' ? [handledBy] : []),
    column(t('common.actions'), (voicemail) => (
      <Actions voicemail={voicemail} again={() => void query.refetch()} />
    )),
  ];
  return (
    <>
      <PageHead title={t('nav.voicemail')}>
        {hasRole(account, ...GRANT_SIGNERS) ? (
          <DialogButton label={t('voicemail.grants')}>
            {(close) => <StandingGrants close={close} />}
          </DialogButton>
        ) : null}
      </PageHead>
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
            <DataTable
              rowKey={({ callId, wallMs }) => `${callId} ${String(wallMs)}`}
              columns={columns}
              rows={lists[list]}
              pageSize={50}
              emptyText={<Empty description={t('voicemail.none')} />}
            />
          </>
        )}
      </QueryResult>
    </>
  );
}
