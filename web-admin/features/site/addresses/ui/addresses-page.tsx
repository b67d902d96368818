/** The IP addresses page: each location's subnet and addresses, and the progress of their latest change. */
import { Button, Card } from 'antd';
import { useState, type ReactNode } from 'react';
import { NO_VALUE } from '#cluster/base/formats.ts';
import type { LocationAddresses } from '#cluster/contracts/addresses.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList, Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { OperationProgress } from '../../../platform/operations/ui/operation-progress.tsx';
import { IdleWaitNotice } from '../../membership/ui/idle-wait-notice.tsx';
import { AddressForm } from './address-form.tsx';
import { PlanSummary } from './plan-summary.tsx';

const REFRESH_MS = 3000;

function LatestChange(props: {
  readonly latest: NonNullable<ApiResponse<'GET /api/addresses'>['latest']>;
  readonly reload: () => void;
}): ReactNode {
  const { operationId, plan, state } = props.latest;
  const t = useTexts();
  const { isBusy, send } = useAction({ reload: props.reload });
  const finish = (
    <Button type="primary" loading={isBusy} onClick={() => send(() => callApi('POST /api/addresses/finish'))}>
      {t('addresses.finish')}
    </Button>
  );
  return (
    <Card size="small" title={t('addresses.latest')} className="gap-below">
      {state === 'unfinished' && <Notice type="error" title={t('addresses.unfinished')} action={finish} />}
      {state === 'unchanged' ? (
        <Notice type="info" title={t('addresses.unchanged')} />
      ) : (
        <PlanSummary plan={plan} />
      )}
      <IdleWaitNotice operationId={operationId} />
      <OperationProgress operationId={operationId} />
    </Card>
  );
}

function LocationCard(props: { readonly present: LocationAddresses; readonly extra: ReactNode }): ReactNode {
  const { location, subnet, gateway, hosts } = props.present;
  const t = useTexts();
  return (
    <Card size="small" title={codeText(t, 'location', location)} extra={props.extra} className="gap-below">
      <FactList
        className="gap-below"
        items={[
          { label: t('addresses.field.subnet'), children: subnet },
          { label: t('addresses.field.gateway'), children: gateway },
        ]}
      />
      <DataTable<LocationAddresses['hosts'][number]>
        rowKey="hostId"
        rows={hosts}
        columns={[
          column(t('addresses.machine'), ({ hostId }) => hostId.toUpperCase()),
          column(t('addresses.field.address'), 'address'),
          column(t('addresses.field.serviceAddress'), ({ serviceAddress }) => serviceAddress ?? NO_VALUE),
        ]}
      />
    </Card>
  );
}

export default function AddressesPage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/addresses', { refetchInterval: REFRESH_MS });
  const [edited, setEdited] = useState<LocationAddresses>();
  const reload = (): void => void query.refetch();
  const close = (): void => {
    setEdited(undefined);
    reload();
  };
  // It stays on the page when the panel leaves this address, because it says where the panel has gone.
  const latest = query.data?.latest ?? undefined;
  return (
    <Page title={t('nav.addresses')} help={t('addresses.help')}>
      {latest !== undefined && <LatestChange latest={latest} reload={reload} />}
      <QueryResult query={query}>
        {({ locations }) => (
          <>
            {locations.length === 0 && <Notice type="info" title={t('addresses.unmanaged')} />}
            {locations.map((present) => (
              <LocationCard
                key={present.location}
                present={present}
                extra={
                  <Button disabled={latest?.state === 'running'} onClick={() => setEdited(present)}>
                    {t('addresses.change')}
                  </Button>
                }
              />
            ))}
          </>
        )}
      </QueryResult>
      {edited !== undefined && <AddressForm present={edited} close={close} />}
    </Page>
  );
}
