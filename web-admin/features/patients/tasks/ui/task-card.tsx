/** The task that the user has taken, and the parts of a task as the list shows them too. */
import { App, Button, Flex, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { TaskResult } from '#appliance/business/patients/tasks/model/results.ts';
import type { PartView, TaskView } from '#appliance/business/patients/tasks/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { getInstalled } from '#web-admin/ui/installed-features.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { StoredText } from '#web-admin/ui/stored-text.tsx';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { RevealNumber } from '../../../telephony/calls/ui/reveal-number.tsx';
import { CallButton } from '../../tickets/ui/call-button.tsx';

/** Without a quorum, reading the list and trying to reserve each wait for an election. */
export const NO_QUORUM_TIMEOUT_MS = 30_000;

/** Holds the ID of the task that has been dialled, because its card is unmounted by a change of page or tab. */
const DIALLED_KEY = 'wardline.dialledTask';

interface TaskProps {
  readonly task: TaskView;
  readonly reload: () => Promise<unknown>;
}

function factText(t: Texts, { text, values }: PartView['facts'][number]): string {
  const [prefix = '', code = ''] = text.split('.');
  return codeText(t, prefix, code, values);
}

export function kindText(t: Texts, kind: string): string {
  const title = getInstalled().taskKinds[kind]?.title;
  return title === undefined ? kind : t(title);
}

export const factsText = (t: Texts, { facts }: PartView): string =>
  facts.map((fact) => factText(t, fact)).join(' · ');

export function Parts({ task, reload }: TaskProps): ReactNode {
  const t = useTexts();
  return task.parts.map((part) => {
    const Actions = getInstalled().taskKinds[part.kind]?.Actions;
    return (
      <Flex key={part.key} wrap gap="2px 8px" align="center" className="task-part">
        <Tag>{kindText(t, part.kind)}</Tag>
        <span>
          <StoredText text={factsText(t, part)} />
        </span>
        {Actions && <Actions task={task} part={part} reload={reload} />}
      </Flex>
    );
  });
}

export function Attempts({ task: { history, parts } }: Pick<TaskProps, 'task'>): ReactNode {
  const { t, dateTime } = useTranslator();
  const texts = getInstalled().taskKinds[parts[0]?.kind ?? '']?.results ?? {};
  return history.map(({ wallMs, by, result }) => {
    const label = texts[result as TaskResult]?.label;
    return (
      <div key={`${String(wallMs)} ${result}`} className="hint">
        {dateTime(wallMs)} · {by} · {label ? t(label) : codeText(t, 'taskResult', result)}
      </div>
    );
  });
}

export function Patient({
  task: { name, number, due, isUrgent, parts },
}: Pick<TaskProps, 'task'>): ReactNode {
  const { t, phone } = useTranslator();
  const callId = parts[0]?.callId;
  if (due !== undefined) return t('tasks.count', { count: due });
  return (
    <span>
      {isUrgent && <Tag color="red">{t('ticketPriority.urgent')}</Tag>} <b>{name}</b>{' '}
      <ContactLink contactId={callId ?? ''}>
        {number === '' ? t(callId === undefined ? 'tasks.noNumber' : 'calls.withheld') : phone(number)}
      </ContactLink>{' '}
      {callId !== undefined && <RevealNumber callId={callId} number={number} isLive={false} />}
    </span>
  );
}

export function TaskCard({ task, reload }: TaskProps): ReactNode {
  const t = useTexts();
  const { modal } = App.useApp();
  const { isBusy, notice, send } = useSubmission({ reload });
  const [hasDialled, setDialled] = useState(() => sessionStorage.getItem(DIALLED_KEY) === task.id);
  const { id, parts, script, bar, mayCall, results } = task;
  const { Form, results: texts = {} } = getInstalled().taskKinds[parts[0]?.kind ?? ''] ?? {};
  const dial = () =>
    callApi('POST /api/tasks/:id/call', { params: { id } }, NO_QUORUM_TIMEOUT_MS)
      .then((dialled) => {
        if (dialled.outcome === 'done') sessionStorage.setItem(DIALLED_KEY, id);
        setDialled(sessionStorage.getItem(DIALLED_KEY) === id);
        return dialled;
      })
      .finally(() => void reload());
  const buttonOf = (result: TaskResult): ReactNode => {
    const body = { result, seen: parts.map(({ key }) => key) };
    const finish = (): void =>
      send(
        () => callApi('POST /api/tasks/:id/result', { params: { id }, body }),
        ({ isAgentsWord }) => {
          sessionStorage.removeItem(DIALLED_KEY);
          if (isAgentsWord) modal.warning({ content: t('tasks.unproven') });
        },
      );
    const isUncalled = result === 'handled' && !hasDialled;
    const { label: own, question = isUncalled ? 'tasks.handledSure' : undefined } = texts[result] ?? {};
    const isOver = result === 'release' && (bar !== undefined || results.length === 1);
    const label = isOver ? t('common.close') : own ? t(own) : codeText(t, 'taskResult', result);
    return question === undefined ? (
      <Button key={result} disabled={isBusy} onClick={finish}>
        {label}
      </Button>
    ) : (
      <ConfirmButton key={result} disabled={isBusy} label={label} question={t(question)} onConfirm={finish} />
    );
  };
  return (
    <Flex vertical gap={10} role="group" aria-label={t('taskState.mine')} className="task-card">
      {bar !== undefined && (
        <Notice type="error" title={t('tasks.barred', { reason: factText(t, { text: bar }) })} />
      )}
      <Flex wrap gap={16} align="center">
        <Patient task={task} />
        {mayCall && <CallButton label={t('tasks.call')} dial={dial} />}
      </Flex>
      <Parts task={task} reload={reload} />
      <div>
        <Attempts task={task} />
      </div>
      {script}
      {Form && <Form reload={reload} />}
      {notice}
      <Flex wrap gap={8}>
        {results.map(buttonOf)}
      </Flex>
    </Flex>
  );
}
