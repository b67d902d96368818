/** Shows a second person what a file would add and change, and takes the approval of exactly that version. */
import { Button, Modal, Radio, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import type { FileChange, FileChangeKind, FilePreview } from '#cluster/contracts/his-bulk.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

export type ListedFile = ApiResponse<'GET /api/his/files'>[number];
type Row = Omit<FileChange, 'kind' | 'isNew'> & { readonly key: number };

/** The fields whose values are codes, apart from an item's status. */
const CODED = /^(is[A-Z].*|kind|critical|sensitive|content|status)$/;

function Changes(props: {
  readonly id: string;
  readonly kind: FileChangeKind;
  readonly isNew: boolean;
}): ReactNode {
  const { id, kind, isNew } = props;
  const { t, minute } = useTranslator();
  const [from, setFrom] = useState(0);
  const query = useApi('GET /api/his/files/:id/changes', {
    params: { id },
    query: { kind, effect: isNew ? 'added' : 'changed', from },
  });
  const show = (field: string, value: string): string => {
    if (value === '') return '—';
    if (field.endsWith('allMs')) return minute(Number(value));
    if (field === 'status' && kind !== 'encounter') return codeText(t, `${kind}Status`, value);
    if (field === 'sex') return codeText(t, 'patientSex', value);
    return CODED.test(field) ? codeText(t, 'fileValue', value) : value;
  };
  const valuesOf = ({ fields }: Row): ReactNode =>
    fields.map(({ field, before, after }) => (
      <div key={field} className="typed-text">
        <span className="hint">{codeText(t, 'fileField', field)}</span>{' '}
        {isNew && kind !== 'merge' ? null : `${show(field, before)} → `}
        <b>{show(field, after)}</b>
      </div>
    ));
  return (
    <QueryResult query={query}>
      {({ entries, next }) => (
        <>
          <DataTable<Row>
            className="gap-above"
            pageSize={10}
            rows={entries.map((one, key) => ({ ...one, key }))}
            columns={[
              column(t('files.patient'), ({ name, patientId }) => `${name} ${patientId}`),
              column(t(`changedDetail.${kind}`), 'itemId', {
                hidden: entries.every(({ itemId }) => itemId === ''),
              }),
              column(t(kind === 'merge' ? 'files.mergeValues' : 'files.values'), valuesOf),
            ]}
          />
          {next === null ? null : <Button onClick={() => setFrom(next)}>{t('files.further')}</Button>}
        </>
      )}
    </QueryResult>
  );
}

function Counts({ id, counts }: Pick<FilePreview, 'counts'> & { readonly id: string }): ReactNode {
  const { t } = useTranslator();
  const [chosen, setChosen] = useState(0);
  const list = counts[chosen];
  if (list === undefined) return <p>{t('files.noChange')}</p>;
  return (
    <>
      <Radio.Group
        value={chosen}
        onChange={({ target }) => setChosen(target.value as number)}
        options={counts.map(({ kind, isNew, count }, value) => ({
          value,
          label: t(isNew ? 'files.added' : 'files.changed', { kind: t(`changedDetail.${kind}`), count }),
        }))}
      />
      <Changes key={chosen} id={id} kind={list.kind} isNew={list.isNew} />
    </>
  );
}

interface Props {
  readonly file: ListedFile;
  readonly showProblems: (doubts: number) => ReactNode;
  readonly close: () => void;
}

export function FileApproval({ file, showProblems, close }: Props): ReactNode {
  const { id, loadedByName: name, interfaceId, exportedWallMs } = file;
  const { t, minute } = useTranslator();
  const { isBusy, notice, send } = useSubmission();
  const preview = useApi('GET /api/his/files/:id/preview', { params: { id } });
  const version = preview.data?.version ?? '';
  const approve = (): void =>
    send(() => callApi('POST /api/his/files/:id/approve', { params: { id }, body: { version } }), close);
  const button = (
    <Button type="primary" disabled={version === ''} loading={isBusy} onClick={approve}>
      {t('files.approve')}
    </Button>
  );
  return (
    <Modal open title={t('files.review')} width={900} footer={button} onCancel={close}>
      <p>{t('files.help', { name, interfaceId, time: minute(exportedWallMs) })}</p>
      <QueryResult query={preview}>
        {({ counts, doubts }) => (
          <>
            <Counts id={id} counts={counts} />
            <Space className="gap-above">
              {doubts > 0 ? t('files.doubts', { count: doubts }) : null}
              {showProblems(doubts)}
            </Space>
          </>
        )}
      </QueryResult>
      {notice}
    </Modal>
  );
}
