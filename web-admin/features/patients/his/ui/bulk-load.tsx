/** Loads a file of patients. This page holds the position in the file, so it must stay open. */
import { Alert, Button, Form, Progress, Space } from 'antd';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { instantOf } from '#cluster/base/calendar.ts';
import type { LoadedSlice, LoadProblem } from '#cluster/contracts/his-bulk.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, saveFile } from '#web-admin/ui/api.ts';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { SelectField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { toBase64 } from '#web-admin/ui/upload.ts';
import type { SavedInterface } from '../schemas.ts';
import { DateTimeField } from '#web-admin/ui/date-fields.tsx';

/** As in the API. */
const SLICE_BYTES = 1024 * 1024;
/** So many problems suggest a wrong setting, which should not fill the review list. */
const PROBLEMS_TO_PAUSE = 500;
const START: LoadedSlice = { next: { offset: 0, line: 1 }, stored: 0, problems: [] };

interface Values {
  readonly interfaceId: string;
  readonly exported: string;
}

function Problems({ problems }: Pick<LoadedSlice, 'problems'>): ReactNode {
  const t = useTexts();
  const outcomeOf = ({ isHeld }: LoadProblem): string => t(isHeld ? 'bulk.held' : 'bulk.refused');
  const save = (): void => {
    const lines = problems.map((one) => `${String(one.line)}\t${outcomeOf(one)}\t${one.problem}\n`);
    saveFile(new Blob(lines), 'load-problems.txt');
  };
  return (
    <>
      <Button className="gap-above gap-below" onClick={save}>
        {t('bulk.download')}
      </Button>
      <DataTable<LoadProblem>
        rowKey="line"
        pageSize={10}
        rows={problems}
        columns={[
          column(t('common.line'), 'line'),
          column(t('bulk.outcome'), outcomeOf),
          column(t('common.problem'), 'problem'),
        ]}
      />
    </>
  );
}

function LoadProgress(props: {
  readonly total: LoadedSlice;
  readonly fileBytes: number;
  readonly isBusy: boolean;
}): ReactNode {
  const { next, stored, problems } = props.total;
  const t = useTexts();
  const isDone = next.offset >= props.fileBytes;
  const whenIdle = isDone && problems.length === 0 ? 'success' : 'warning';
  const whenOpen = props.isBusy ? 'bulk.running' : 'bulk.paused';
  return (
    <div className="bulk-progress gap-above">
      <Progress aria-label={t('bulk.title')} percent={Math.floor((100 * next.offset) / props.fileBytes)} />
      <Alert
        showIcon
        role="status"
        type={props.isBusy ? 'info' : whenIdle}
        title={t(isDone ? 'bulk.done' : whenOpen, { stored, problems: problems.length })}
      />
      {problems.length === 0 ? null : <Problems problems={problems} />}
    </div>
  );
}

export function BulkLoad({ interfaces }: { readonly interfaces: readonly SavedInterface[] }): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const { isBusy, notice, send } = useSubmission();
  const [file, setFile] = useState<File>();
  const [total, setTotal] = useState(START);
  const run = useRef<AbortController>(undefined);
  useEffect(() => () => run.current?.abort(), []);
  const options = interfaces
    .filter(({ config }) => config.kind === 'hl7' || config.kind === 'fhir')
    .map(({ config }) => ({ value: config.id, label: config.name }));
  if (options.length === 0) return <p className="hint">{t('bulk.noInterface')}</p>;

  const load = async ({ interfaceId, exported }: Values): Promise<void> => {
    run.current = new AbortController();
    const { signal } = run.current;
    const exportedWallMs = instantOf(`${exported}:00`, settings.zone);
    let sum = total;
    while (file !== undefined && sum.next.offset < file.size && !signal.aborted) {
      const end = sum.next.offset + SLICE_BYTES;
      const base64 = await toBase64(file.slice(sum.next.offset, end));
      const { next, stored, problems } = await callApi('POST /api/his/interfaces/:interfaceId/load', {
        params: { interfaceId },
        body: { exportedWallMs, position: sum.next, base64, isLast: end >= file.size },
      });
      sum = { next, stored: sum.stored + stored, problems: [...sum.problems, ...problems] };
      setTotal(sum);
      if (sum.problems.length - total.problems.length >= PROBLEMS_TO_PAUSE) return;
    }
  };
  const choose = (chosen: File): void => {
    setFile(chosen);
    setTotal(START);
  };
  return (
    <>
      <p className="hint">{t('bulk.help')}</p>
      <Form<Values>
        name="bulk"
        layout="vertical"
        wrapperCol={{ md: 12 }}
        disabled={isBusy}
        initialValues={options.length === 1 ? { interfaceId: options[0]?.value } : {}}
        onValuesChange={() => setTotal(START)}
        onFinish={(values) => send(() => load(values))}
      >
        <SelectField name="interfaceId" label={t('interfaces.interface')} required options={options} />
        <DateTimeField
          name="exported"
          label={t('bulk.exported', { zone: settings.zone })}
          extra={t('bulk.exportedHelp')}
          required
        />
        <Space wrap>
          <FileButton label={t('bulk.choose')} onFile={choose} />
          {file?.size === 0 ? <span className="bad-text">{t('bulk.empty')}</span> : file?.name}
          <SubmitButton disabled={isBusy || total.next.offset >= (file?.size ?? 0)}>
            {t(total === START ? 'bulk.start' : 'bulk.continue')}
          </SubmitButton>
          <Button disabled={!isBusy} onClick={() => run.current?.abort()}>
            {t('common.pause')}
          </Button>
        </Space>
      </Form>
      {notice}
      {file !== undefined && (isBusy || total !== START) ? (
        <LoadProgress total={total} fileBytes={file.size} isBusy={isBusy} />
      ) : null}
    </>
  );
}
