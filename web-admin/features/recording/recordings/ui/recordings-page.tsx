/** Page for call recordings. `#/recordings/<call ID>` shows one recording. */
import { Card, Tabs } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { RecordingDetail } from './recording-detail.tsx';
import { RecordingSearch } from './recording-search.tsx';
import './recordings.css';
import { RequestList } from './request-list.tsx';

function Policies(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/recording-policies');
  return (
    <QueryResult query={query}>
      {({ schema, policies }) => (
        <>
          <p>{t('policy.intro')}</p>
          {[...policies, { id: 'schema', text: schema }].map(({ id, text }) => (
            <Card key={id} size="small" className="gap-below" title={codeText(t, 'policy', id)} extra={id}>
              <pre className="policy">{text}</pre>
            </Card>
          ))}
        </>
      )}
    </QueryResult>
  );
}

export default function RecordingsPage(): ReactNode {
  const t = useTexts();
  const [location, navigate] = useLocation();
  const [, , callId = ''] = location.split('/');
  // This is not part of the URL, so that neither a link nor a reload can open a recording in the user's name.
  const [playedId, setPlayedId] = useState<string>();
  useEffect(() => {
    if (callId === '') setPlayedId(undefined);
  }, [callId]);
  // The list stays mounted behind a recording so that it keeps its search, but a direct link does not load it.
  const [hasList, setHasList] = useState(false);
  if (callId === '' && !hasList) setHasList(true);
  const play = (id: string): void => {
    setPlayedId(id);
    navigate(`/recordings/${id}`);
  };
  return (
    <>
      {callId === '' ? null : (
        <RecordingDetail key={callId} callId={callId} playsAtOnce={playedId === callId} />
      )}
      {hasList ? (
        <div hidden={callId !== ''}>
          <h1>{t('nav.recordings')}</h1>
          <Tabs
            items={[
              { key: 'search', label: t('callAudio.search'), children: <RecordingSearch play={play} /> },
              { key: 'own', label: t('callAudio.ownRequests'), children: <RequestList whose="own" /> },
              { key: 'policies', label: t('callAudio.policies'), children: <Policies /> },
            ]}
          />
        </div>
      ) : null}
    </>
  );
}
