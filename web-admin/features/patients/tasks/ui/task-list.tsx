/** The task list, as its page and the workspace show it. */
import './tasks.css';
import { useQueryClient } from '@tanstack/react-query';
import { App, Button } from 'antd';
import type { ReactNode } from 'react';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import type { TaskList, TaskView } from '#appliance/business/patients/tasks/schemas.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { BulkTable, type BulkAction } from '#web-admin/ui/bulk-table.tsx';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useCall } from '../../tickets/ui/call-button.tsx';
import { Attempts, factsText, kindText, NO_QUORUM_TIMEOUT_MS, Parts, Patient } from './task-card.tsx';

export const REFRESH_MS = 15_000;
const DISMISS_TIMEOUT_MS = 120_000;

export function useReloadTasks(): () => Promise<void> {
  const client = useQueryClient();
  return () => client.invalidateQueries({ queryKey: ['tasks'] });
}

/** Takes the task with `id`, or else the next one. */
export function TakeButton(props: {
  readonly id?: string;
  readonly source?: string;
  /** The user has a task already. A row's button stays enabled, because without a quorum that task cannot be finished. */
  readonly isHolding: boolean;
}) {
  const { isHolding, ...body } = props;
  const { t, phone } = useTranslator();
  const { message, modal } = App.useApp();
  const { isBusy, send } = useAction({ reload: useReloadTasks() });
  const { call } = useCall();
  const offerCall = ({ id, number, parts, mayCall }: TaskView): void => {
    modal.confirm({
      title: t('tasks.unreserved', { number: phone(number) || t('calls.withheld') }),
      content: (
        <>
          <p>{parts.map((part) => `${kindText(t, part.kind)} ${factsText(t, part)}`).join(' · ')}</p>
          {t('tasks.unreservedHelp')}
        </>
      ),
      okText: t('tasks.call'),
      okButtonProps: { disabled: !mayCall },
      onOk: () => call(() => callApi('POST /api/tasks/:id/call', { params: { id } }, NO_QUORUM_TIMEOUT_MS)),
    });
  };
  const take = (): void =>
    send(
      () => callApi('POST /api/tasks/take', { body }, NO_QUORUM_TIMEOUT_MS),
      ({ task }) => {
        if (task === null) void message.info(t('tasks.noneDue'));
        else if (task.state === 'unreserved') offerCall(task);
        else if (isHolding) void message.info(t('tasks.finishFirst'));
      },
    );
  const button = { loading: isBusy, onClick: take };
  if (body.id !== undefined) return <SmallButton {...button}>{t('tasks.take')}</SmallButton>;
  return (
    <Button type="primary" disabled={isHolding} {...button}>
      {t('tasks.next')}
    </Button>
  );
}

/** @param props.isHead Leaves out the selection and some columns, to fit into the workspace. */
export function TaskTable(props: {
  readonly list: TaskList;
  readonly source?: string | undefined;
  readonly isHead?: boolean;
}): ReactNode {
  const { list, source, isHead = false } = props;
  const { t, dateTime, department, phone } = useTranslator();
  const reload = useReloadTasks();
  const mayWork = useHasRole(...AGENT_ROLES);
  const failed = list.failed.map((kind) => kindText(t, kind)).join(' · ');
  const hasOwn = list.tasks[0]?.state === 'mine';
  const departmentOf = (task: TaskView): string =>
    task.department === undefined ? '' : department(task.department);
  const dismiss: BulkAction<TaskView> = {
    label: t('tasks.dismiss'),
    note: t('tasks.dismissNote'),
    appliesTo: ({ mayDismiss }) => mayDismiss,
    runAll: (tasks) => {
      const seen = tasks.flatMap(({ parts }) => parts.map(({ key }) => key));
      return callApi('POST /api/tasks/dismiss', { body: { seen } }, DISMISS_TIMEOUT_MS);
    },
  };
  const stateOf = ({ id, state, by }: TaskView): ReactNode => (
    <span className="row-acts">
      {mayWork && (state === 'open' || state === 'later') && <TakeButton id={id} isHolding={hasOwn} />}
      {state !== 'open' && <span className="hint">{t(`taskState.${state}`, { name: by })}</span>}
    </span>
  );
  return (
    <>
      {failed !== '' && <Notice type="warning" title={t('tasks.failed', { kinds: failed })} />}
      <BulkTable<TaskView>
        className="task-table"
        idOf={({ id }) => id}
        nameOf={({ number, parts }) => phone(number) || kindText(t, parts[0]?.kind ?? '')}
        actions={mayWork && !isHead ? [dismiss] : []}
        reload={reload}
        rows={list.tasks.filter(({ parts }) => source === undefined || parts[0]?.kind === source)}
        showHeader={!isHead}
        emptyText={t('tasks.none')}
        columns={[
          column(t('tasks.who'), (task) => <Patient task={task} />),
          column(t('tasks.what'), (task) => (
            <>
              <Parts task={task} reload={reload} />
              {!isHead && <Attempts task={task} />}
            </>
          )),
          column(t('calls.department'), departmentOf, { hidden: isHead }),
          column(
            t('tasks.since'),
            ({ wallMs, due, name }) => (due ?? name) === undefined && dateTime(wallMs),
            {
              hidden: isHead,
            },
          ),
          column(t('common.actions'), stateOf),
        ]}
      />
    </>
  );
}
