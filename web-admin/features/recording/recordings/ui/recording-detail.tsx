/** A call's recording: the player, the user's requests, and where and how long the recording is kept. */
import './recordings.css';
import { Button, Card } from 'antd';
import { useState, type ReactNode } from 'react';
import { AUDIT_READERS } from '#appliance/business/base/model/roles.ts';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { toApiError } from '#web-admin/ui/api.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import type { ContactProps } from '#web-admin/ui/feature.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { RecordingAccesses } from '../../../platform/audit/ui/recording-accesses.tsx';
import { CallRetention } from '../../retention/ui/call-retention.tsx';
import type { RecordingView, RequestView } from '../schemas.ts';
import { ExportDialog } from './export-dialog.tsx';
import { Player } from './player.tsx';
import { RequestCard } from './request-card.tsx';
import { BreakGlassDialog, RequestDialog } from './request-forms.tsx';

type Part = RecordingView['parts'][number];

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
    column(t('callAudio.copies'), ({ copies }) => copies.join(', ').toUpperCase()),
  ];
  return <DataTable rowKey="partId" columns={columns} rows={parts} />;
}

interface AccessProps {
  readonly recording: RecordingView;
  readonly requests: readonly RequestView[];
  readonly again: () => void;
}

function Access({ recording, requests, again }: AccessProps): ReactNode {
  const t = useTexts();
  const { callId, access } = recording;
  const isGranted = access === 'approved';
  const [wasGranted, setWasGranted] = useState(isGranted);
  const [wantsOpen, setOpen] = useState(false);
  const [dialog, setDialog] = useState<'request' | 'breakGlass' | 'export'>();
  const close = (): void => setDialog(undefined);
  // A new grant may be rendered after the wish to listen, so only the loss of one ends that wish.
  if (wasGranted !== isGranted) {
    setWasGranted(isGranted);
    if (!isGranted) setOpen(false);
  }
  const isOpen = wantsOpen && isGranted;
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
    <div className="gap-below">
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
    </div>
  );
}

/** Where and how long the recording is kept, and who has heard it. It is read only when it is unfolded. */
function Custody({ recording: { callId, parts } }: { readonly recording: RecordingView }): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="recording-more" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{t('callAudio.custody')}</summary>
      {isOpen && (
        <div className="recording-cards">
          <Card size="small" title={t('callAudio.parts')}>
            <Parts parts={parts} />
          </Card>
          <CallRetention callId={callId} />
          {hasRole(account, ...AUDIT_READERS) && (
            <Card size="small" title={t('callAudio.heardBy')}>
              <RecordingAccesses callId={callId} />
            </Card>
          )}
        </div>
      )}
    </details>
  );
}

export function RecordingAccess({ callId }: { readonly callId: string }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/recordings/:callId', { params: { callId } });
  const again = (): void => void query.refetch();
  useReloadOnChange(again);
  if (query.error !== null && toApiError(query.error).status === 404)
    return <p className="hint">{t('callAudio.gone')}</p>;
  return (
    <QueryResult query={query}>
      {({ recording, requests }) => (
        <>
          <Access recording={recording} requests={requests} again={again} />
          {requests.map((one) => (
            <RequestCard key={one.requestId} request={one} done={again} />
          ))}
          <Custody recording={recording} />
        </>
      )}
    </QueryResult>
  );
}

export default function ContactRecording({ contact }: ContactProps): ReactNode {
  return <RecordingAccess callId={contact.contactId} />;
}
