/** One recording: the player, the user's requests, and where and how long the recording is kept. */
import './recordings.css';
import { Button, Card, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { AUDIT_READERS } from '#appliance/business/base/model/roles.ts';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { toApiError } from '#web-admin/ui/api.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList, PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { RecordingAccesses } from '../../../platform/audit/ui/recording-accesses.tsx';
import { describeStep } from '../../../telephony/calls/model/describe-call.ts';
import { CallRetention } from '../../retention/ui/call-retention.tsx';
import type { RecordingView, RequestView } from '../schemas.ts';
import { ExportDialog } from './export-dialog.tsx';
import { Player } from './player.tsx';
import { copiesText } from './recording-search.tsx';
import { RequestCard } from './request-card.tsx';
import { BreakGlassDialog, RequestDialog } from './request-forms.tsx';
import { ShortId } from '#web-admin/ui/short-id.tsx';
import { shortenIds } from '#cluster/base/formats.ts';

type Part = RecordingView['parts'][number];

function Facts({ recording }: { readonly recording: RecordingView }): ReactNode {
  const { t, department, agent, phone } = useTranslator();
  const { call, callId, durationMs } = recording;
  const ofCall =
    call === null
      ? [{ label: t('calls.caller'), children: <Tag>{t('callAudio.noCdr')}</Tag> }]
      : [
          {
            label: t('calls.caller'),
            children: call.caller === '' ? t('calls.withheld') : phone(call.caller),
          },
          { label: t('calls.dialled'), children: phone(call.dialled) },
          {
            label: t('calls.department'),
            children: (
              <span>
                {call.isEmergency ? <Tag color="red">{t('common.emergency')}</Tag> : null}{' '}
                {department(call.department)}
              </span>
            ),
          },
          { label: t('common.agent'), children: agent(call.agent) },
        ];
  const items = [
    ...ofCall,
    { label: t('callAudio.duration'), children: durationText(durationMs) },
    {
      label: t('callAudio.callId'),
      children:
        call === null ? (
          <ShortId id={callId} />
        ) : (
          <ContactLink contactId={callId}>{shortenIds(callId)}</ContactLink>
        ),
    },
  ];
  return <FactList items={items} />;
}

/** The consent and the other recording steps of the CDR. */
function Consent({ callId }: { readonly callId: string }): ReactNode {
  const translator = useTranslator();
  const { settings } = useSite();
  const query = useApi('GET /api/calls/:callId', {
    params: { callId },
    select: ({ steps }) => steps.filter(({ kind }) => kind.startsWith('recording')),
  });
  return (
    <QueryResult query={query} isEmpty={(steps) => steps.length === 0}>
      {(steps) => (
        <FactList
          colon={false}
          items={steps.map((step) => ({
            label: timeText(step.wallMs, settings.zone),
            children: [translator.word('step', step.kind), describeStep(step, translator)]
              .filter(Boolean)
              .join(' · '),
          }))}
        />
      )}
    </QueryResult>
  );
}

function Parts({ parts }: Pick<RecordingView, 'parts'>): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const columns: Column<Part>[] = [
    column(t('records.opened'), ({ startedWallMs }) => timeText(startedWallMs, settings.zone)),
    column(t('calls.node'), ({ node }) => node.toUpperCase()),
    column(t('callAudio.duration'), ({ durationMs, isTranscript }) =>
      isTranscript ? t('transcript.stored') : durationText(durationMs),
    ),
    column(t('callAudio.size'), ({ bytes }) => bytesText(bytes)),
    column(t('callAudio.copies'), ({ copies }) => copiesText(copies)),
  ];
  return <DataTable rowKey="partId" columns={columns} rows={parts} />;
}

interface AccessProps {
  readonly recording: RecordingView;
  readonly requests: readonly RequestView[];
  readonly playsAtOnce: boolean;
  readonly reload: () => Promise<unknown>;
}

function Access({ recording, requests, playsAtOnce, reload }: AccessProps): ReactNode {
  const t = useTexts();
  const { callId, access } = recording;
  const isGranted = access === 'approved';
  const [wasGranted, setWasGranted] = useState(isGranted);
  const [wantsOpen, setOpen] = useState(playsAtOnce && isGranted);
  const [dialog, setDialog] = useState<'request' | 'breakGlass' | 'export'>();
  const close = (): void => setDialog(undefined);
  // A new grant may be rendered after the wish to listen, so only the loss of one ends that wish.
  if (wasGranted !== isGranted) {
    setWasGranted(isGranted);
    if (!isGranted) setOpen(false);
  }
  const isOpen = wantsOpen && isGranted;
  const again = (): void => void reload();
  const openAfter = (): void => {
    setOpen(true);
    again();
  };
  const mayExport = requests.some(
    ({ state, grant }) => state === 'approved' && grant.actions.includes('export'),
  );
  const isWaiting = access === 'pending' || access === 'unsigned';
  const hint = isWaiting ? (`callAudio.${access}` as const) : 'callAudio.needsGrant';
  return (
    <Card size="small" className="gap-below">
      {isOpen ? <Player callId={callId} /> : <p>{t(isGranted ? 'callAudio.granted' : hint)}</p>}
      <span className="recording-acts">
        {isGranted && !isOpen ? (
          <Button type="primary" onClick={() => setOpen(true)}>
            {t('callAudio.play')}
          </Button>
        ) : null}
        {mayExport ? <Button onClick={() => setDialog('export')}>{t('callAudio.export')}</Button> : null}
        {isWaiting ? null : (
          <Button type={isGranted ? 'default' : 'primary'} onClick={() => setDialog('request')}>
            {t(isGranted ? 'callAudio.requestAgain' : 'callAudio.request')}
          </Button>
        )}
        {isGranted ? null : <Button onClick={() => setDialog('breakGlass')}>{t('breakGlass.title')}</Button>}
      </span>
      {dialog === 'request' ? <RequestDialog recording={recording} close={close} done={again} /> : null}
      {dialog === 'breakGlass' ? (
        <BreakGlassDialog recording={recording} close={close} done={openAfter} />
      ) : null}
      {dialog === 'export' ? <ExportDialog callId={callId} close={close} /> : null}
    </Card>
  );
}

function useRecording(callId: string) {
  const query = useApi('GET /api/recordings/:callId', { params: { callId } });
  useReloadOnChange(() => void query.refetch());
  return query;
}

/** The player and the access request, for use on other pages. */
export function RecordingAccess({ callId }: { readonly callId: string }): ReactNode {
  const t = useTexts();
  const query = useRecording(callId);
  if (query.error !== null && toApiError(query.error).status === 404)
    return <p className="hint">{t('callAudio.gone')}</p>;
  return (
    <QueryResult query={query}>
      {({ recording, requests }) => (
        <Access recording={recording} requests={requests} playsAtOnce={false} reload={query.refetch} />
      )}
    </QueryResult>
  );
}

export function RecordingDetail(props: {
  readonly callId: string;
  readonly playsAtOnce: boolean;
}): ReactNode {
  const { callId, playsAtOnce } = props;
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const query = useRecording(callId);
  const again = (): void => void query.refetch();
  const started = query.data?.recording.startedWallMs;
  return (
    <>
      <PageHead
        title={
          started === undefined ? t('nav.recordings') : t('callAudio.title', { time: dateTime(started) })
        }
      >
        <a href="#/recordings">{t('callAudio.back')}</a>
      </PageHead>
      <QueryResult query={query}>
        {({ recording, requests }) => (
          <>
            <Access
              recording={recording}
              requests={requests}
              playsAtOnce={playsAtOnce}
              reload={query.refetch}
            />
            <div className="recording-cards">
              <Card size="small" title={t('callAudio.details')}>
                <Facts recording={recording} />
              </Card>
              {recording.call === null ? null : (
                <Card size="small" title={t('callAudio.consent')}>
                  <Consent callId={callId} />
                </Card>
              )}
              <Card size="small" title={t('callAudio.parts')}>
                <Parts parts={recording.parts} />
              </Card>
              <CallRetention callId={callId} />
            </div>
            {hasRole(account, ...AUDIT_READERS) ? (
              <Card size="small" className="gap-below" title={t('callAudio.heardBy')}>
                <RecordingAccesses callId={callId} />
              </Card>
            ) : null}
            {requests.map((one) => (
              <RequestCard key={one.requestId} request={one} done={again} />
            ))}
          </>
        )}
      </QueryResult>
    </>
  );
}
