/** Loads a file of patients. This page holds the position in the file, so it must stay open. */
import { Alert, Button, Form, Input, Progress, Select, Space, Table, Upload } from 'antd';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { instantOf } from '#cluster/base/calendar.ts';
import type { LoadedSlice, LoadProblem } from '#cluster/contracts/his-bulk.ts';
import { callApi, saveFile } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { toBase64 } from '#web-admin/ui/upload.ts';
import type { SavedInterface } from '../api.ts';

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
      <Table<LoadProblem>
        size="small"
        rowKey="line"
        pagination={{ hideOnSinglePage: true, showSizeChanger: false }}
        dataSource={problems}
        columns={[
          { title: t('bulk.line'), dataIndex: 'line' },
          { title: t('bulk.outcome'), render: (_, one) => outcomeOf(one) },
          { title: t('bulk.problem'), dataIndex: 'problem' },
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
    const exportedWallMs = instantOf(`${exported.replace('T', ' ')}:00`, settings.zone);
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
  const choose = (chosen: File): false => {
    setFile(chosen);
    setTotal(START);
    return false;
  };
  const rules = [{ required: true, message: t('login.needed') }];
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
        onFinish={(values) =>
          send(
            () => load(values),
            () => undefined,
          )
        }
      >
        <Form.Item name="interfaceId" label={t('interfaces.interface')} rules={rules}>
          <Select options={options} />
        </Form.Item>
        <Form.Item
          name="exported"
          label={t('bulk.exported', { zone: settings.zone })}
          extra={t('bulk.exportedHelp')}
          rules={rules}
        >
          <Input type="datetime-local" />
        </Form.Item>
        <Space wrap>
          <Upload showUploadList={false} beforeUpload={choose}>
            <Button>{t('bulk.choose')}</Button>
          </Upload>
          {file?.size === 0 ? <span className="bad-text">{t('bulk.empty')}</span> : file?.name}
          <Button
            type="primary"
            htmlType="submit"
            disabled={isBusy || total.next.offset >= (file?.size ?? 0)}
          >
            {t(total === START ? 'bulk.start' : 'bulk.continue')}
          </Button>
          <Button disabled={!isBusy} onClick={() => run.current?.abort()}>
            {t('bulk.pause')}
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
