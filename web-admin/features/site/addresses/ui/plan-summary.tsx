/** What a change of addresses changes, and what must be done outside Wardline. */
import { Descriptions, Flex } from 'antd';
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { listChanges, type AddressChange } from '../model/list-changes.ts';
import type { CheckedPlan } from '../schemas.ts';

export function PlanSummary({ plan }: { readonly plan: CheckedPlan }): ReactNode {
  const { before, after, panelUrls, ownSetupHostIds } = plan;
  const t = useTexts();
  const changes = listChanges(plan);
  const movesService = changes.some(({ field }) => field === 'serviceAddress');
  const addresses = after.hosts.flatMap(({ serviceAddress }) => serviceAddress ?? []).join(', ');
  const panel = (
    <div>
      <Flex wrap gap="small">
        {panelUrls.map((url) => (
          <a key={url} href={`${url}#/addresses`} target="_blank" rel="noreferrer">
            {url}
          </a>
        ))}
      </Flex>
      {t('addresses.panelTask')}
    </div>
  );
  const tasks = [
    { label: t('addresses.panel'), children: panel },
    movesService && { label: t('addresses.phones'), children: t('addresses.phonesTask', { addresses }) },
    movesService && { label: t('addresses.carrier'), children: t('addresses.carrierTask', { addresses }) },
    !movesService && { label: t('addresses.phonesAndCarrier'), children: t('addresses.noTask') },
    before.subnet !== after.subnet &&
      addresses !== '' && {
        label: t('addresses.audio'),
        children: t('addresses.audioTask', { from: before.subnet, to: after.subnet }),
      },
    { label: t('addresses.others'), children: t('addresses.othersTask') },
    ownSetupHostIds.length > 0 && {
      label: t('addresses.ownSetup'),
      children: t('addresses.ownSetupTask', { hosts: ownSetupHostIds.join(', ').toUpperCase() }),
    },
  ];
  return (
    <>
      <div className="gap-below">
        <DataTable<AddressChange>
          rowKey={({ field, hosts }) => `${field} ${hosts}`}
          rows={changes}
          columns={[
            column(t('addresses.machine'), 'hosts'),
            column(t('addresses.setting'), ({ field }) => t(`addresses.field.${field}`)),
            column(t('addresses.from'), 'from'),
            column(t('addresses.to'), 'to'),
          ]}
        />
      </div>
      <Descriptions
        bordered
        size="small"
        column={1}
        className="gap-below"
        styles={{ label: { whiteSpace: 'nowrap' } }}
        items={tasks.filter((task) => task !== false)}
      />
      {movesService && <Notice type="warning" title={t('addresses.callsStop')} />}
    </>
  );
}
