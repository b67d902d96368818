/** The block, watch and allow lists. */
import { Alert, Button, Flex, Input, Segmented } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ListedNumber } from '#appliance/business/governance/risk/schemas.ts';
import { dayOf } from '#cluster/base/calendar.ts';
import { decodeText } from '#cluster/base/decode-text.ts';
import { RISK_LISTS, type RiskList } from '#cluster/schema/risk.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { RadioField, TextField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { LongListResult, useLongList } from '#web-admin/ui/long-list.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { CsvProblems } from '../../../telephony/phones/ui/csv-import.tsx';
import { useRisk } from './use-risk.ts';
import { numberText } from '#cluster/base/formats.ts';
import { DateField } from '#web-admin/ui/date-fields.tsx';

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
      <TextField name="number" label={t('common.number')} extra={t('risk.numberHelp')} autoComplete="off" />
      <RadioField name="list" label={t('risk.list')} options={codeOptions(t, 'riskList', RISK_LISTS)} />
      <DateField name="expiresOn" label={t('risk.lastDay')} extra={t('risk.lastDayHelp')} />
      <TextField name="note" label={t('risk.note')} extra={t('risk.noteHelp')} maxLength={200} />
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
    <Dialog width={760} title={t('csv.import')} close={close}>
      <p>{t('risk.importHelp')}</p>
      <pre className="config sample">{SAMPLE.join('\n')}</pre>
      <div className="gap-below">
        <FileButton
          type="primary"
          loading={result === 'busy'}
          label={t('common.chooseFile')}
          accept=".csv,text/csv"
          onFile={upload}
        />
      </div>
      {result !== 'busy' && result}
    </Dialog>
  );
}

export function NumberLists({ listed }: { readonly listed: Readonly<Record<RiskList, number>> }): ReactNode {
  const { t, phone } = useTranslator();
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
            label: `${t(`riskList.${value}`)} (${numberText(listed[value])})`,
          }))}
        />
        <Flex flex="0 1 340px">
          <Input.Search
            allowClear
            aria-label={t('risk.search')}
            placeholder={t('risk.search')}
            enterButton={t('common.search')}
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
      <LongListResult list={entries} emptyText={t(number === '' ? 'risk.emptyList' : 'risk.notListed')}>
        <DataTable<ListedNumber>
          rowKey="entryId"
          rows={entries.found}
          columns={[
            column(t('common.number'), (one) => phone(one.number)),
            column(t('risk.list'), (entry) => t(`riskList.${entry.list}`)),
            column(t('risk.note'), 'note'),
            column(t('risk.lastDay'), ({ expiresWallMs }) =>
              expiresWallMs === null ? '–' : dayOf(expiresWallMs - 1, zone),
            ),
            column(t('risk.added'), (entry) => `${dayOf(entry.changedWallMs, zone)} ${entry.changedBy}`),
            column(
              t('risk.handle'),
              ({ entryId }) => (
                <ConfirmButton
                  size="small"
                  label={t('common.remove')}
                  question={t('risk.removeAsk')}
                  okText={t('common.remove')}
                  onConfirm={() => remove(entryId)}
                />
              ),
              { hidden: !mayEdit },
            ),
          ]}
        />
      </LongListResult>
      {dialog === 'add' && <AddDialog list={list} close={close} />}
      {dialog === 'import' && <ImportDialog close={close} />}
    </>
  );
}
