/** Page that shows each node's speech recognition, how well keywords work, and what was skipped under overload. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Table, Tag, Typography } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { Chart } from '#web-admin/ui/chart.tsx';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { bytesText } from '#cluster/base/bytes-text.ts';
import type { LoadSample, SpeechNodeView } from '../api.ts';
import { KeywordQualityCard } from './keyword-quality.tsx';
import './speech.css';

type Recogniser = NonNullable<SpeechNodeView['recogniser']>;

const REFRESH_MS = 5000;
const INSTALL_COMMAND = 'sudo wardline speech install';
const DOTS = { ready: 'good', loading: 'warn', failed: 'bad', off: 'unknown', unknown: 'unknown' };

function HowToEnable(): ReactNode {
  const t = useTexts();
  return (
    <Alert
      type="info"
      showIcon
      className="gap-below"
      title={t('speech.offTitle')}
      description={
        <>
          {t('speech.offHow')}
          <Typography.Text className="speech-command" code copyable>
            {INSTALL_COMMAND}
          </Typography.Text>
          {t('speech.offMore')}
        </>
      }
    />
  );
}

function RecogniserDetails({
  engine,
  model,
  startedWallMs,
  load,
  backlog,
  rssBytes,
  priorities,
}: Recogniser): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  return (
    <>
      <div>{t(`speech.engine.${engine}`, { model })}</div>
      <div className="hint">
        {t('speech.usage', { load: Math.round(100 * load), backlog, memory: bytesText(rssBytes) })}
      </div>
      <Table<Recogniser['priorities'][number]>
        size="small"
        rowKey="priority"
        pagination={false}
        dataSource={priorities}
        columns={[
          {
            title: t('speech.priority'),
            key: 'priority',
            render: (_, row) => t(`speech.priority.${row.priority}`),
          },
          { title: t('speech.streams'), dataIndex: 'streams', align: 'right' },
          { title: t('speech.recognised'), dataIndex: 'recognised', align: 'right' },
          {
            title: t('speech.skipped'),
            key: 'skipped',
            align: 'right',
            render: (_, { skipped, failed }) => (
              <span className={skipped + failed > 0 ? 'bad-text' : undefined}>{skipped + failed}</span>
            ),
          },
        ]}
      />
      <div className="hint">{t('speech.since', { time: timeText(startedWallMs, settings.zone, true) })}</div>
    </>
  );
}

function NodeCard({ nodeId, state, problem, recogniser }: SpeechNodeView): ReactNode {
  const t = useTexts();
  return (
    <Card
      size="small"
      title={t('speech.node', { node: nodeId.toUpperCase() })}
      extra={
        <Tag>
          <span className={`dot dot-${DOTS[state]}`} aria-hidden="true" /> {t(`speech.state.${state}`)}
        </Tag>
      }
    >
      {state === 'failed' ? (
        <Alert type="error" title={t('speech.failedHelp')} description={problem} />
      ) : null}
      {state === 'off' ? <p>{t('speech.nodeOff', { command: INSTALL_COMMAND })}</p> : null}
      {state === 'unknown' ? <p>{t('speech.nodeUnknown')}</p> : null}
      {recogniser === null ? null : <RecogniserDetails {...recogniser} />}
    </Card>
  );
}

function LoadHistory({ history }: { readonly history: readonly LoadSample[] }): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const categories = history.map(({ wallMs }) => timeText(wallMs, settings.zone).slice(0, 5));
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
              name: t('speech.node', { node: id.toUpperCase() }),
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
  const query = useQuery({
    queryKey: ['speech'],
    queryFn: () => callApi('GET /api/speech'),
    refetchInterval: REFRESH_MS,
  });
  const history = query.data?.history ?? [];
  return (
    <>
      <h1>{t('nav.speech')}</h1>
      <QueryResult query={query}>
        {({ nodes }) =>
          nodes.some(({ state }) => state === 'off') &&
          nodes.every(({ state }) => ['off', 'unknown'].includes(state)) ? (
            <HowToEnable />
          ) : (
            <div className="speech-cards">
              {nodes.map((node) => (
                <NodeCard key={node.nodeId} {...node} />
              ))}
            </div>
          )
        }
      </QueryResult>
      <KeywordQualityCard />
      {history.length === 0 ? null : <LoadHistory history={history} />}
    </>
  );
}
