/** Uploads a file of patients, and lists the loaded files. The page must stay open during an upload. */
import { Alert, Button, Form, Progress, Space } from 'antd';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { instantOf } from '#cluster/base/calendar.ts';
import type { LoadedSlice } from '#cluster/contracts/his-bulk.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { SelectField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { toBase64 } from '#web-admin/ui/upload.ts';
import type { SavedInterface } from '../schemas.ts';
import { DateTimeField } from '#web-admin/ui/date-fields.tsx';
import { LoadedFiles } from './loaded-files.tsx';
import { REFRESH_MS } from './parts.tsx';

/** As in the API. */
const SLICE_BYTES = 1024 * 1024;
/** So many problems suggest a wrong setting. */
const PROBLEMS_TO_PAUSE = 500;
const START: LoadedSlice = { next: { offset: 0, fileId: '' }, records: 0, unreadable: 0 };

interface Values {
  readonly interfaceId: string;
  readonly exported: string;
}

interface Props {
  readonly interfaces: readonly SavedInterface[];
}

function LoadProgress(props: {
  readonly total: LoadedSlice;
  readonly fileBytes: number;
  readonly isBusy: boolean;
}): ReactNode {
  const { next, records, unreadable } = props.total;
  const t = useTexts();
  const isDone = next.offset >= props.fileBytes;
  const whenIdle = isDone && unreadable === 0 ? 'success' : 'warning';
  const whenOpen = props.isBusy ? 'bulk.running' : 'bulk.paused';
  return (
    <div className="bulk-progress gap-above">
      <Progress aria-label={t('bulk.title')} percent={Math.floor((100 * next.offset) / props.fileBytes)} />
      <Alert
        showIcon
        role="status"
        type={props.isBusy ? 'info' : whenIdle}
        title={t(isDone ? 'bulk.done' : whenOpen, { records, unreadable })}
      />
    </div>
  );
}

function Upload({ interfaces, done }: Props & { readonly done: () => void }): ReactNode {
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
      sum = await callApi('POST /api/his/interfaces/:interfaceId/load', {
        params: { interfaceId },
        body: {
          exportedWallMs,
          position: sum === START ? { offset: 0 } : sum.next,
          base64,
          isLast: end >= file.size,
        },
      });
      setTotal(sum);
      if (sum.unreadable - total.unreadable >= PROBLEMS_TO_PAUSE) return;
    }
  };
  const choose = (chosen: File): void => {
    setFile(chosen);
    setTotal(START);
  };
  return (
    <>
      <Form<Values>
        name="bulk"
        layout="vertical"
        wrapperCol={{ md: 12 }}
        disabled={isBusy}
        initialValues={options.length === 1 ? { interfaceId: options[0]?.value } : {}}
        onValuesChange={() => setTotal(START)}
        onFinish={(values) => send(() => load(values).finally(done))}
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

export function BulkLoad({ interfaces }: Props): ReactNode {
  const t = useTexts();
  const mayLoad = useHasRole(...OPERATOR_ROLES);
  const files = useApi('GET /api/his/files', { refetchInterval: REFRESH_MS });
  return (
    <>
      <p className="hint">{t('bulk.help')}</p>
      <LoadedFiles query={files} />
      {mayLoad ? <Upload interfaces={interfaces} done={() => void files.refetch()} /> : null}
    </>
  );
}
