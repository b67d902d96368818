/** The list of wards and offices, with its import. */
import { Input, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { IMPORT_TIMEOUT_MS, ImportButton } from '#web-admin/ui/import-dialog.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { EntryButton } from './entry-dialog.tsx';
import { usePhoneBook } from './use-phone-book.ts';

export default function PhoneBookPage(): ReactNode {
  const { t, phone } = useTranslator();
  const mayEdit = useHasRole(...OPERATOR_ROLES);
  const [typed, setTyped] = useState('');
  const { query, found } = usePhoneBook(typed);
  const { send } = useAction({ reload: query.refetch });
  const book = { version: query.data?.version ?? 0, reload: query.refetch };
  const renderActions = (entry: (typeof found)[number]): ReactNode => (
    <Space>
      <EntryButton entry={entry} {...book} />
      <ConfirmButton
        size="small"
        label={t('common.delete')}
        question={t('phoneBook.deleteSure', { name: entry.name })}
        onConfirm={() => send(() => callApi('POST /api/phone-book/delete', { body: { name: entry.name } }))}
      />
    </Space>
  );
  return (
    <Page title={t('nav.phoneBook')} help={t('phoneBook.help')}>
      <Space className="gap-below">
        <Input.Search aria-label={t('common.search')} allowClear onSearch={setTyped} />
        {mayEdit && <EntryButton {...book} />}
        {mayEdit && (
          <ImportButton
            title={t('nav.phoneBook')}
            help={t('phoneBook.importHelp')}
            send={(body) => callApi('POST /api/phone-book/import', { body }, IMPORT_TIMEOUT_MS)}
            onImported={() => query.refetch()}
          />
        )}
      </Space>
      <QueryResult query={query}>
        {() => (
          <DataTable<(typeof found)[number]>
            rows={found}
            rowKey="name"
            pageSize={20}
            emptyText={t(typed === '' ? 'phoneBook.none' : 'common.none')}
            columns={[
              column(t('phoneBook.name'), 'name'),
              column(t('phoneBook.otherNames'), 'otherNames'),
              column(t('common.number'), (one) => phone(one.number)),
              column(t('phoneBook.isPublic'), ({ isPublic }) => isPublic && '✓'),
              column(t('phoneBook.outsideNumber'), 'outsideNumber'),
              column(t('phoneBook.extension'), 'extension'),
              column(t('phoneBook.remark'), 'remark'),
              column(t('phoneBook.hours'), 'hours'),
              column(t('common.state'), ({ state }) => state !== 'unknown' && t(`officeState.${state}`)),
              column(t('common.actions'), renderActions, { hidden: !mayEdit }),
            ]}
          />
        )}
      </QueryResult>
    </Page>
  );
}
