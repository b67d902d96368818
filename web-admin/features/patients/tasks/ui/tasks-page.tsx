import { keepPreviousData } from '@tanstack/react-query';
import { Card, Flex, Input, Pagination, Segmented, Select } from 'antd';
import { useState, type ReactNode } from 'react';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { PAGE_ROWS } from '#appliance/business/patients/tasks/model/limits.ts';
import { getInstalled } from '#web-admin/ui/installed-features.ts';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { kindText, TaskCard } from './task-card.tsx';
import { REFRESH_MS, TakeButton, TaskTable, useReloadTasks } from './task-list.tsx';

export default function TasksPage(): ReactNode {
  const { t, department: departmentName } = useTranslator();
  const { directory } = useSite();
  const reload = useReloadTasks();
  const mayWork = useHasRole(...AGENT_ROLES);
  const [filter, setFilter] = useState({ kind: 'all', department: '', number: '', offset: 0 });
  const change = (changes: Partial<typeof filter>): void => setFilter({ ...filter, offset: 0, ...changes });
  const { kind: chosen, department, number, offset } = filter;
  const source = chosen === 'all' || chosen === 'done' ? undefined : chosen;
  const open = useApi('POST /api/tasks/search', {
    body: { offset, ...(source && { source }), ...(department && { department }), ...(number && { number }) },
    placeholderData: keepPreviousData,
    // Each search for a number is audited.
    refetchInterval: number === '' && REFRESH_MS,
  });
  const done = useApi('GET /api/tasks', { query: { list: 'done' }, enabled: chosen === 'done' });
  const kinds = Object.entries(getInstalled().taskKinds);
  const own = open.data?.tasks.find(({ state }) => state === 'mine');
  const filters = kinds.flatMap(([value]) => {
    const count = open.data?.counts[value] ?? 0;
    return count === 0 && value !== chosen ? [] : { value, label: `${kindText(t, value)} ${String(count)}` };
  });
  return (
    <>
      <PageHead title={t('nav.tasks')}>
        <span className="row-acts">
          {kinds.map(([kind, { Tool }]) => Tool && <Tool key={kind} />)}
          {mayWork && <TakeButton {...(source && { source })} isHolding={own !== undefined} />}
        </span>
      </PageHead>
      {own && (
        <Card size="small" className="gap-below">
          <TaskCard key={own.id} task={own} reload={reload} />
        </Card>
      )}
      <Flex wrap gap={8} className="gap-below">
        <Segmented
          value={chosen}
          onChange={(kind) => change({ kind })}
          options={[
            { value: 'all', label: t('tasks.all') },
            ...filters,
            { value: 'done', label: t('taskResult.handled') },
          ]}
        />
        {chosen !== 'done' && (
          <>
            <Select
              className="input-id"
              aria-label={t('calls.department')}
              value={department}
              onChange={(id) => change({ department: id })}
              options={[
                { value: '', label: t('tasks.allDepartments') },
                ...directory.departments.map(({ id }) => ({ value: id, label: departmentName(id) })),
              ]}
            />
            <Input.Search
              allowClear
              className="input-id"
              aria-label={t('tasks.search')}
              placeholder={t('tasks.search')}
              onSearch={(typed) => change({ number: typed.normalize('NFKC').trim() })}
            />
          </>
        )}
      </Flex>
      <QueryResult query={chosen === 'done' ? done : open}>
        {(list) => (
          <>
            <TaskTable list={list} source={source} />
            <Pagination
              className="gap-above"
              align="end"
              hideOnSinglePage={offset === 0}
              showSizeChanger={false}
              pageSize={PAGE_ROWS}
              total={list.total}
              current={offset / PAGE_ROWS + 1}
              onChange={(page) => change({ offset: (page - 1) * PAGE_ROWS })}
            />
          </>
        )}
      </QueryResult>
    </>
  );
}
