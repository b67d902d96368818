/** Page that shows each node's speech recognition, how well keywords work, and what was skipped under overload. */
import { Alert, Card, Tag } from 'antd';
import type { ReactNode } from 'react';
import { Chart } from '#web-admin/ui/chart.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { axisTimeText } from '#cluster/base/formats.ts';
import type { LoadSample, SpeechNodeView } from '../schemas.ts';
import { KeywordQualityCard } from './keyword-quality.tsx';
import { PackCards } from './pack-card.tsx';
import './speech.css';

type Recogniser = NonNullable<SpeechNodeView['recogniser']>;

const REFRESH_MS = 5000;
const DOTS = { ready: 'good', loading: 'warn', failed: 'bad', off: 'unknown', unknown: 'unknown' };

function RecogniserDetails({
  engine,
  model,
  lacksDetector,
  startedWallMs,
  load,
  backlog,
  rssBytes,
  priorities,
}: Recogniser): ReactNode {
  const { t, dateTime } = useTranslator();
  return (
    <>
      <div>{t(`speech.engine.${engine}`, { model })}</div>
      {lacksDetector && <Alert type="warning" showIcon title={t('speech.noDetector')} />}
      <div className="hint">
        {t('speech.usage', { load: Math.round(100 * load), backlog, memory: bytesText(rssBytes) })}
      </div>
      <DataTable<Recogniser['priorities'][number]>
        rowKey="priority"
        rows={priorities}
        columns={[
          column(t('speech.priority'), (row) => t(`speech.priority.${row.priority}`)),
          column(t('speech.streams'), 'streams', { align: 'right' }),
          column(t('speech.recognised'), 'recognised', { align: 'right' }),
          column(
            t('speech.skipped'),
            ({ skipped, failed }) => (
              <span className={skipped + failed > 0 ? 'bad-text' : undefined}>{skipped + failed}</span>
            ),
            { align: 'right' },
          ),
        ]}
      />
      <div className="hint">{t('speech.since', { time: dateTime(startedWallMs) })}</div>
    </>
  );
}

function NodeCard({ nodeId, state, problem, recogniser }: SpeechNodeView): ReactNode {
  const t = useTexts();
  return (
    <Card
      size="small"
      title={t('common.nodeTitle', { node: nodeId.toUpperCase() })}
      extra={
        <Tag>
          <span className={`dot dot-${DOTS[state]}`} aria-hidden="true" /> {t(`speech.state.${state}`)}
        </Tag>
      }
    >
      {state === 'failed' ? (
        <Alert type="error" title={t('speech.failedHelp')} description={problem} />
      ) : null}
      {state === 'off' ? <p>{t('speech.nodeOff')}</p> : null}
      {state === 'unknown' ? <p>{t('speech.nodeUnknown')}</p> : null}
      {recogniser === null ? null : <RecogniserDetails {...recogniser} />}
    </Card>
  );
}

function LoadHistory({ history }: { readonly history: readonly LoadSample[] }): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const categories = history.map(({ wallMs }) => axisTimeText(wallMs, settings.zone));
  const nodeIds = [...new Set(history.flatMap(({ loads }) => Object.keys(loads)))].sort();
  const percentOf = (load: number | undefined): number | null =>
    load === undefined ? null : Math.round(100 * load);
  const skipped = (['waiting', 'caller', 'agent'] as const).map((priority) => ({
    name: t(`speech.priority.${priority}`),
    data: history.map((sample) => sample.skipped[priority]),
  }));
  return (
    <Card size="small" title={t('speech.history')}>
      <div className="speech-cards">
        <div>
          <b>{t('speech.loadChart')}</b>
          <Chart
            type="line"
            label={t('speech.loadChart')}
            max={100}
            categories={categories}
            series={nodeIds.map((id) => ({
              name: t('common.nodeTitle', { node: id.toUpperCase() }),
              data: history.map(({ loads }) => percentOf(loads[id])),
            }))}
          />
        </div>
        <div>
          <b>{t('speech.skippedChart')}</b>
          {skipped.some(({ data }) => data.some((value) => value > 0)) ? (
            <Chart type="bar" label={t('speech.skippedChart')} categories={categories} series={skipped} />
          ) : (
            <p>{t('speech.nothingSkipped')}</p>
          )}
        </div>
      </div>
      <p className="hint">{t('speech.historyHelp')}</p>
    </Card>
  );
}

export default function SpeechPage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/speech', { refetchInterval: REFRESH_MS });
  const history = query.data?.history ?? [];
  return (
    <Page title={t('nav.speech')}>
      <QueryResult query={query}>
        {({ nodes }) =>
          nodes.some(({ state }) => state === 'off') &&
          nodes.every(({ state }) => ['off', 'unknown'].includes(state)) ? (
            <Notice type="info" title={t('speech.offTitle')} description={t('speech.offHow')} />
          ) : (
            <div className="speech-cards">
              {nodes.map((node) => (
                <NodeCard key={node.nodeId} {...node} />
              ))}
            </div>
          )
        }
      </QueryResult>
      <PackCards canHear={query.data?.nodes.some(({ state }) => state === 'ready') === true} />
      <KeywordQualityCard />
      {history.length === 0 ? null : <LoadHistory history={history} />}
    </Page>
  );
}
