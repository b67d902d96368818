/** The block, watch and allow lists. */
import { Button, Flex, Input, Segmented } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ListedNumber } from '#appliance/business/governance/risk/schemas.ts';
import { dayOf } from '#cluster/base/calendar.ts';
import { RISK_LISTS, type RiskList } from '#cluster/schema/risk.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { RadioField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { IMPORT_TIMEOUT_MS, ImportButton } from '#web-admin/ui/import-dialog.tsx';
import { LongListResult, useLongList } from '#web-admin/ui/long-list.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useRisk } from './use-risk.ts';
import { numberText } from '#cluster/base/formats.ts';
import { DateField } from '#web-admin/ui/date-fields.tsx';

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

export function NumberLists({ listed }: { readonly listed: Readonly<Record<RiskList, number>> }): ReactNode {
  const { t, phone } = useTranslator();
  const { zone } = useSite().settings;
  const { mayEdit, reload } = useRisk();
  const { notice, send } = useSubmission();
  const [list, setList] = useState<RiskList>('block');
  const [number, setNumber] = useState('');
  const [isAdding, setAdding] = useState(false);
  const entries = useLongList<ListedNumber>(
    ['risk', 'numbers', list, number],
    async (last) => {
      const body = { list, ...(number !== '' && { number }), ...(last && { afterEntryId: last.entryId }) };
      return (await callApi('POST /api/risk/numbers/search', { body })).entries;
    },
    ({ entryId }) => entryId,
  );
  const close = (): void => {
    setAdding(false);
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
            <Button type="primary" onClick={() => setAdding(true)}>
              {t('risk.add')}
            </Button>
            <ImportButton
              title={t('risk.import', { list: t(`riskList.${list}`) })}
              help={t('risk.importHelp')}
              send={(body) =>
                callApi('POST /api/risk/numbers/import', { body: { ...body, list } }, IMPORT_TIMEOUT_MS)
              }
              onImported={reload}
            />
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
      {isAdding && <AddDialog list={list} close={close} />}
    </>
  );
}
