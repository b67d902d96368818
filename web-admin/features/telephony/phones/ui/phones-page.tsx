/** The phones page: each phone's registration and device, provisioning, and the version history. */
import { Badge, Tabs, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { useRoute } from 'wouter';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { BulkTable } from '#web-admin/ui/bulk-table.tsx';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ActionButton } from '#web-admin/ui/page-action.tsx';
import { PhoneCheckButton } from './phone-check-dialog.tsx';
import type { Credentials, DeviceRequest, DevicesView } from '../schemas.ts';
import type { PhoneVerdict } from '../model/judge-phone.ts';
import { VENDORS } from '../model/vendors.ts';
import { BlockedAudioNotice } from './blocked-audio.tsx';
import { CredentialsDialog } from './credentials-dialog.tsx';
import { PhoneImport } from './device-import.tsx';
import { History } from './history.tsx';
import { OpenQuestions, OptionsButton } from './options-form.tsx';
import { PhoneForm } from './phone-form.tsx';
import { PhoneStatus, Strangers, usePhoneVerdicts } from './phone-status.tsx';
import { Provisioning, useDeviceRequests } from './provisioning.tsx';
import { useBulkActions } from './use-bulk-actions.tsx';
import { useDevices, useShowAnswers, type Phone } from './use-devices.ts';

function Actions({ phone, edit }: { readonly phone: Phone; readonly edit: () => void }): ReactNode {
  const t = useTexts();
  const showAnswers = useShowAnswers();
  const { send } = useAction({ errorSeconds: 8 });
  const [running, setRunning] = useState<string>();
  const [credentials, setCredentials] = useState<Credentials>();
  const input = { params: { id: phone.id } };
  const actions = {
    'phone.credentials': () => callApi('POST /api/phones/:id/credentials', input).then(setCredentials),
    'devices.test': () => callApi('POST /api/phones/:id/test', input).then(showAnswers),
    'phone.resync': () => callApi('POST /api/phones/:id/resync', input).then(showAnswers),
  };
  const run = (name: keyof typeof actions): void => {
    setRunning(name);
    send(() => actions[name]().finally(() => setRunning(undefined)));
  };
  return (
    <span className="row-acts">
      <SmallButton aria-label={`${t('common.edit')} ${phone.extension}`} onClick={edit}>
        {t('common.edit')}
      </SmallButton>
      {(Object.keys(actions) as (keyof typeof actions)[]).map((name) => (
        <SmallButton
          key={name}
          loading={running === name}
          disabled={name === 'phone.resync' && phone.mac === undefined}
          onClick={() => run(name)}
        >
          {t(name)}
        </SmallButton>
      ))}
      <PhoneCheckButton phone={phone} />
      {credentials === undefined ? null : (
        <CredentialsDialog
          credentials={credentials}
          onClose={() => {
            setCredentials(undefined);
          }}
        />
      )}
    </span>
  );
}

function Device({
  phone,
  requests,
}: {
  readonly phone: Phone;
  readonly requests: readonly DeviceRequest[];
}): ReactNode {
  const t = useTexts();
  const { mac, vendor } = phone;
  if (mac === undefined || vendor === undefined) return <span className="hint">{t('phone.manual')}</span>;
  const states = requests.flatMap((one) => (one.mac === mac ? one.state : []));
  const state =
    (['provisioned', 'approved', 'waiting'] as const).find((one) => states.includes(one)) ?? 'notSeen';
  const color = { provisioned: 'green', approved: 'blue', waiting: 'orange', notSeen: 'default' }[state];
  return (
    <>
      {VENDORS[vendor].name} <span className="config">{mac}</span>{' '}
      <Tag color={color}>{t(`provisioningState.${state}`)}</Tag>
    </>
  );
}

/** The agent who is logged in at the phone, and the node that offers it calls. */
function SeatState({ seatId }: { readonly seatId: string }): ReactNode {
  const { t, agent } = useTranslator();
  return useLivePart(({ snapshot }) => {
    const seat = snapshot?.seats.find((one) => one.seatId === seatId);
    if (seat === undefined) return '';
    const { agentId, isReachable, node } = seat;
    const state = isReachable ? seat.state : 'unreachable';
    return [agentId && agent(agentId), codeText(t, 'seatState', state), node?.toUpperCase()]
      .filter(Boolean)
      .join(' · ');
  });
}

/** Warns about departments served by only one node, so that the effect of a change is visible at once. */
function OneSided(): ReactNode {
  const { t, department } = useTranslator();
  const { directory } = useSite();
  return (directory.oneSided ?? []).map(({ departmentId, node, isOfEmergencies }) => (
    <Notice
      key={departmentId}
      type="warning"
      title={t(isOfEmergencies ? 'staff.oneSidedEmergencies' : 'staff.oneSided', {
        department: department(departmentId),
        node: node.toUpperCase(),
      })}
    />
  ));
}

interface PhoneTableProps {
  readonly phones: readonly Phone[];
  readonly requests: readonly DeviceRequest[];
  readonly verdicts: ReadonlyMap<string, PhoneVerdict>;
  /** Undefined if the user may not make changes. */
  readonly edit: ((phone: Phone) => void) | undefined;
}

/** `#/phones/<extension>` filters the list. */
function useLinkedExtension(): string {
  return useRoute('/phones/:extension')[1]?.extension ?? '';
}

function PhoneTable({ phones, requests, verdicts, edit }: PhoneTableProps): ReactNode {
  const { t, department } = useTranslator();
  const { refresh } = useSite();
  const { refetch } = useDevices();
  const actions = useBulkActions();
  const linked = useLinkedExtension();
  return (
    <BulkTable<Phone>
      rows={[...phones].sort((a, b) => a.extension.localeCompare(b.extension, 'en', { numeric: true }))}
      idOf={({ id }) => id}
      nameOf={({ extension }) => extension}
      search={{
        label: t('phone.search'),
        initial: linked,
        textOf: ({ extension, label, mac, directNumber, departments }) =>
          [extension, label, mac, directNumber, ...departments.map(department)].join(' '),
      }}
      actions={edit === undefined ? [] : actions}
      reload={() => {
        refresh();
        void refetch();
      }}
      pagination={{ defaultPageSize: 50, hideOnSinglePage: true }}
      emptyText={t('phone.none')}
      scroll={{ x: 1000 }}
      columns={[
        column(t('staff.phone'), ({ extension, label, takesEmergencies, departments }) => (
          <>
            <b>{extension}</b> {label}{' '}
            {takesEmergencies ? <Tag color="red">{t('common.emergency')}</Tag> : null}
            <div className="hint">{departments.map(department).join(' · ')}</div>
          </>
        )),
        column(t('phone.registeredAt'), ({ id }) => <PhoneStatus seatId={id} verdict={verdicts.get(id)} />, {
          width: '34%',
        }),
        column(t('common.agent'), ({ id }) => <SeatState seatId={id} />),
        column(t('phone.encryption'), ({ media }) => t(`phoneMedia.${media}`)),
        column(t('phone.device'), (phone) => <Device phone={phone} requests={requests} />),
        column(t('common.actions'), (phone) =>
          edit === undefined ? null : (
            <Actions
              phone={phone}
              edit={() => {
                edit(phone);
              }}
            />
          ),
        ),
      ]}
    />
  );
}

function Phones({ devices }: { readonly devices: DevicesView }): ReactNode {
  const t = useTexts();
  const mayChange = useHasRole(...OPERATOR_ROLES);
  const requests = useDeviceRequests();
  const [form, setForm] = useState<{ readonly phone?: Phone; readonly mac?: string }>();
  const linked = useLinkedExtension();
  const { phones } = devices;
  const { verdicts, strangers } = usePhoneVerdicts(phones, requests.data ?? []);
  const waiting = requests.data?.filter(({ state }) => state === 'waiting').length ?? 0;
  const edit = (phone: Phone): void => {
    setForm({ phone });
  };
  const addPhone = (mac: string): void => {
    setForm({ mac });
  };
  const buttons = (
    <span className="row-acts">
      <OptionsButton devices={devices} />
      <PhoneImport />
      <ActionButton
        action="phone.add"
        type="primary"
        onClick={() => {
          setForm({});
        }}
      />
    </span>
  );
  return (
    <>
      <BlockedAudioNotice />
      <Strangers causes={strangers} />
      <OneSided />
      {mayChange ? <OpenQuestions devices={devices} /> : null}
      {mayChange ? buttons : null}
      <Tabs
        key={linked}
        items={[
          {
            key: 'phones',
            label: t('nav.phones'),
            children: (
              <PhoneTable
                phones={phones}
                requests={requests.data ?? []}
                verdicts={verdicts}
                edit={mayChange ? edit : undefined}
              />
            ),
          },
          {
            key: 'provisioning',
            label: (
              <>
                {t('provisioning.title')} <Badge count={waiting} size="small" />
              </>
            ),
            children: (
              <Provisioning phones={phones} query={requests} addPhone={mayChange ? addPhone : undefined} />
            ),
          },
          {
            key: 'history',
            label: t('routing.versions'),
            children: <History devices={devices} mayChange={mayChange} />,
          },
        ]}
      />
      {form === undefined ? null : (
        <PhoneForm
          {...form}
          onClose={() => {
            setForm(undefined);
          }}
        />
      )}
    </>
  );
}

export default function PhonesPage(): ReactNode {
  const t = useTexts();
  return (
    <Page title={t('nav.phones')}>
      <QueryResult query={useDevices()}>{(devices) => <Phones devices={devices} />}</QueryResult>
    </Page>
  );
}
