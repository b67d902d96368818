/** The overview page, which shows the live state of the site. */
import { ExpandOutlined } from '@ant-design/icons';
import { Button, Card, Skeleton, Tooltip } from 'antd';
import type { ReactNode } from 'react';
import { useLocation } from 'wouter';
import { useNow } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { useLive } from '#web-admin/ui/live.ts';
import { TodoList } from '#web-admin/ui/todo.tsx';
import { TodayHistory } from '../../../telephony/queue-metrics/ui/today-parts.tsx';
import { currentOf, useToday } from '../../../telephony/queue-metrics/ui/use-today.ts';
import { GoLiveChecklist } from '../../go-live/ui/checklist.tsx';
import { Alarms, Capacity, EmergencyLight, Figures, QueueCard } from './overview-parts.tsx';
import { Topology } from './site-topology.tsx';

export function OverviewPage(): ReactNode {
  const t = useTexts();
  const { snapshot } = useLive();
  const query = useToday('all');
  const today = currentOf(query);
  const nowMs = useNow();
  const [, navigate] = useLocation();
  if (snapshot === undefined) return <Skeleton active paragraph={{ rows: 8 }} />;
  return (
    <>
      <PageHead title={t('overview.title')}>
        <Tooltip title={t('overview.wallHelp')}>
          <Button
            icon={<ExpandOutlined />}
            onClick={() => {
              navigate('/wall');
            }}
          >
            {t('overview.wall')}
          </Button>
        </Tooltip>
      </PageHead>
      <div className="overview-grid">
        <div className="overview-left">
          <EmergencyLight snapshot={snapshot} nowMs={nowMs} />
          <Topology snapshot={snapshot} />
          <Figures snapshot={snapshot} today={today} />
          <section aria-label={t('common.queues')}>
            <ul className="queues">
              {snapshot.queues.map((queue) => (
                <QueueCard key={queue.departmentId} queue={queue} today={today} nowMs={nowMs} />
              ))}
            </ul>
          </section>
          <Card size="small" title={t('today.chart')}>
            <TodayHistory query={query} />
          </Card>
        </div>
        <div className="overview-right">
          <TodoList />
          <Alarms snapshot={snapshot} />
          <GoLiveChecklist />
          <Capacity snapshot={snapshot} />
        </div>
      </div>
    </>
  );
}
