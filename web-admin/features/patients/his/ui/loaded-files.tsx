/** Lists the loaded files with their progress and their problems. */
import type { UseQueryResult } from '@tanstack/react-query';
import { Button, Modal, Progress, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import type { FilePage, LoadProblem } from '#cluster/contracts/his-bulk.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, saveFile } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { FileApproval, type ListedFile } from './file-approval.tsx';

/** Shows the first problems. The download has all of them. */
function Problems({ id }: Pick<ListedFile, 'id'>): ReactNode {
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const query = useApi('GET /api/his/files/:id/problems', { params: { id }, query: {} });
  const download = async (): Promise<void> => {
    const lines: string[] = [];
    for (let from: number | null = 0; from !== null;) {
      const page: FilePage<LoadProblem> = await callApi('GET /api/his/files/:id/problems', {
        params: { id },
        query: { from },
      });
      lines.push(...page.entries.map(({ line, problem }) => `${String(line)}\t${problem}\n`));
      from = page.next;
    }
    saveFile(new Blob(lines), 'load-problems.txt');
  };
  return (
    <>
      <Button className="gap-below" loading={isBusy} onClick={() => send(download)}>
        {t('bulk.download')}
      </Button>
      {notice}
      <QueryResult query={query}>
        {({ entries }) => (
          <DataTable<LoadProblem>
            rows={entries}
            rowKey={({ line, problem }) => `${String(line)} ${problem}`}
            pageSize={10}
            columns={[column(t('common.line'), 'line'), column(t('common.problem'), 'problem')]}
          />
        )}
      </QueryResult>
    </>
  );
}

export function LoadedFiles({ query }: { readonly query: UseQueryResult<readonly ListedFile[]> }): ReactNode {
  const { t, minute } = useTranslator();
  const { notice, send } = useSubmission();
  const [reviewed, setReviewed] = useState<ListedFile>();
  const [problems, setProblems] = useState<{ readonly id: string; readonly title: string }>();
  const reload = (): void => void query.refetch();
  const stateOf = ({
    state,
    expiresWallMs,
    approverName,
    records,
    stored,
    leftOut,
  }: ListedFile): ReactNode => (
    <>
      {t(`fileState.${state}`, { time: minute(expiresWallMs), name: approverName, stored })}
      {state === 'storing' ? (
        <Progress aria-label={t('bulk.title')} percent={Math.floor((100 * (stored + leftOut)) / records)} />
      ) : null}
    </>
  );
  const showProblems = (id: string, count: number): ReactNode => {
    const title = t('files.problems', { count });
    return count === 0 ? null : <SmallButton onClick={() => setProblems({ id, title })}>{title}</SmallButton>;
  };
  const actionsOf = (file: ListedFile): ReactNode => (
    <Space wrap>
      {file.mayApprove ? (
        <SmallButton onClick={() => setReviewed(file)}>{t('files.review')}</SmallButton>
      ) : null}
      {file.state === 'discarded' ? null : showProblems(file.id, file.unreadable + file.leftOut)}
      {file.state === 'discarded' || file.state === 'stored' ? null : (
        <ConfirmButton
          size="small"
          label={t('outbox.discard')}
          question={t('files.discardSure')}
          onConfirm={() =>
            send(() => callApi('DELETE /api/his/files/:id', { params: { id: file.id } }), reload)
          }
        />
      )}
    </Space>
  );
  if (query.data?.length === 0) return null;
  return (
    <div className="loaded-files gap-below">
      {notice}
      <QueryTable<ListedFile>
        query={query}
        rowKey="id"
        pageSize={5}
        columns={[
          column(t('common.time'), ({ loadedWallMs }) => minute(loadedWallMs)),
          column(t('files.loadedBy'), 'loadedByName'),
          column(t('files.records'), 'records'),
          column(t('common.state'), stateOf),
          column(t('common.actions'), actionsOf),
        ]}
      />
      {reviewed && (
        <FileApproval
          file={reviewed}
          showProblems={(doubts) => showProblems(reviewed.id, reviewed.unreadable + doubts)}
          close={() => {
            setReviewed(undefined);
            reload();
          }}
        />
      )}
      {problems && (
        <Modal open title={problems.title} width={760} footer={null} onCancel={() => setProblems(undefined)}>
          <Problems id={problems.id} />
        </Modal>
      )}
    </div>
  );
}
