/** The block, watch and allow lists. */
import { Alert, Button, Flex, Form, Input, Modal, Popconfirm, Radio, Segmented, Table, Upload } from 'antd';
import { useState, type ReactNode } from 'react';
import { decodeText } from '#cluster/base/decode-text.ts';
import { RISK_LISTS, type RiskList } from '#firmware-config/schema/risk.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { dateText } from '#web-admin/ui/clock.ts';
import { FormFrame, useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { LoadOlder, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { CsvProblems } from '../../../telephony/phones/ui/csv-import.tsx';
import type { ListedNumber } from '../api.ts';
import { useRisk } from './use-risk.ts';

const IMPORT_TIMEOUT_MS = 300_000;
const SAMPLE = [
  'number,list,expiresOn,note',
  '17099990003,block,2030-06-30,Nuisance calls',
  '+86106588*,allow,,Care home',
];

function AddDialog({ list, close }: { readonly list: RiskList; readonly close: () => void }): ReactNode {
  const t = useTexts();
  return (
    <FormFrame<Body<'POST /api/risk/numbers'>>
      title={t('risk.add')}
      initial={{ list, number: '' }}
      send={(body) => callApi('POST /api/risk/numbers', { body })}
      close={close}
    >
      <Form.Item name="number" label={t('risk.number')} extra={t('risk.numberHelp')}>
        <Input autoComplete="off" />
      </Form.Item>
      <Form.Item name="list" label={t('risk.list')}>
        <Radio.Group options={RISK_LISTS.map((value) => ({ value, label: t(`riskList.${value}`) }))} />
      </Form.Item>
      <Form.Item name="expiresOn" label={t('risk.lastDay')} extra={t('risk.lastDayHelp')}>
        <Input type="date" />
      </Form.Item>
      <Form.Item name="note" label={t('risk.note')} extra={t('risk.noteHelp')}>
        <Input maxLength={200} />
      </Form.Item>
    </FormFrame>
  );
}

function ImportDialog({ close }: { readonly close: () => void }): ReactNode {
  const t = useTexts();
  const [result, setResult] = useState<ReactNode>();
  const upload = async (file: File): Promise<void> => {
    setResult('busy');
    try {
      const body = { csv: decodeText(await file.arrayBuffer()) };
      const { count } = await callApi('POST /api/risk/numbers/import', { body }, IMPORT_TIMEOUT_MS);
      setResult(<Alert showIcon type="success" title={t('risk.imported', { count })} />);
    } catch (error) {
      setResult(<CsvProblems error={toApiError(error)} />);
    }
  };
  return (
    <Modal open width={760} title={t('csv.import')} footer={null} onCancel={close}>
      <p>{t('risk.importHelp')}</p>
      <pre className="config sample">{SAMPLE.join('\n')}</pre>
      <div className="gap-below">
        <Upload
          accept=".csv,text/csv"
          showUploadList={false}
          beforeUpload={(file) => {
            void upload(file);
            return false;
          }}
        >
          <Button type="primary" loading={result === 'busy'}>
            {t('csv.choose')}
          </Button>
        </Upload>
      </div>
      {result !== 'busy' && result}
    </Modal>
  );
}

export function NumberLists({ listed }: { readonly listed: Readonly<Record<RiskList, number>> }): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const { mayEdit, reload } = useRisk();
  const { notice, send } = useSubmission();
  const [list, setList] = useState<RiskList>('block');
  const [number, setNumber] = useState('');
  const [dialog, setDialog] = useState<'add' | 'import'>();
  const entries = useLongList<ListedNumber>(
    ['risk', 'numbers', list, number],
    async (last) => {
      const body = { list, ...(number !== '' && { number }), ...(last && { afterEntryId: last.entryId }) };
      return (await callApi('POST /api/risk/numbers/search', { body })).entries;
    },
    ({ entryId }) => entryId,
  );
  const close = (): void => {
    setDialog(undefined);
    reload();
  };
  const remove = (entryId: string): void => {
    send(() => callApi('DELETE /api/risk/numbers/:entryId', { params: { entryId } }), reload);
  };
  return (
    <>
      <Flex wrap gap={8} className="gap-below">
        <Segmented
          aria-label={t('risk.list')}
          value={list}
          onChange={setList}
          options={RISK_LISTS.map((value) => ({
            value,
            label: `${t(`riskList.${value}`)} (${String(listed[value])})`,
          }))}
        />
        <Flex flex="0 1 340px">
          <Input.Search
            allowClear
            aria-label={t('risk.search')}
            placeholder={t('risk.search')}
            enterButton={t('records.search')}
            onSearch={(typed) => setNumber(typed.trim())}
          />
        </Flex>
        {mayEdit && (
          <>
            <Button type="primary" onClick={() => setDialog('add')}>
              {t('risk.add')}
            </Button>
            <Button onClick={() => setDialog('import')}>{t('csv.import')}</Button>
          </>
        )}
      </Flex>
      <p className="hint">{t(`riskListHelp.${list}`)}</p>
      {notice}
      <QueryResult
        query={entries.query}
        isEmpty={(found) => found.length === 0}
        emptyText={t(number === '' ? 'risk.emptyList' : 'risk.notListed')}
      >
        {() => (
          <>
            <Table<ListedNumber>
              size="small"
              rowKey="entryId"
              pagination={false}
              dataSource={entries.found}
              columns={[
                { title: t('risk.number'), dataIndex: 'number' },
                { title: t('risk.list'), render: (_, entry) => t(`riskList.${entry.list}`) },
                { title: t('risk.note'), dataIndex: 'note' },
                {
                  title: t('risk.lastDay'),
                  render: (_, { expiresWallMs }) =>
                    expiresWallMs === null ? '–' : dateText(expiresWallMs - 1, zone),
                },
                {
                  title: t('risk.added'),
                  render: (_, entry) => `${dateText(entry.changedWallMs, zone)} ${entry.changedBy}`,
                },
                {
                  title: t('risk.handle'),
                  hidden: !mayEdit,
                  render: (_, { entryId }) => (
                    <Popconfirm
                      title={t('risk.removeAsk')}
                      okText={t('risk.remove')}
                      onConfirm={() => remove(entryId)}
                    >
                      <Button size="small">{t('risk.remove')}</Button>
                    </Popconfirm>
                  ),
                },
              ]}
            />
            <LoadOlder {...entries} />
          </>
        )}
      </QueryResult>
      {dialog === 'add' && <AddDialog list={list} close={close} />}
      {dialog === 'import' && <ImportDialog close={close} />}
    </>
  );
}
