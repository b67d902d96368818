/** The dialog that creates a join token. It asks only for what the site does not know yet. */
import { Form, Input, Select } from 'antd';
import type { ReactNode } from 'react';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { Field, SelectField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { codeOptions } from '#web-admin/ui/options.ts';
import type { MembershipView } from '../schemas.ts';

type Values = Body<'POST /api/membership/invitations'>;

const LOCATIONS = { node: 'site', vault: 'site', dr: 'dr', drVault: 'dr', witness: 'witness' } as const;

/** Returns what the site has room for, the most likely first. */
function listKinds({ hosts }: MembershipView): Values['kind'][] {
  const count = (location: string, role: string): number =>
    hosts.filter((host) => host.location === location && host.role === role).length;
  const [site, dr] = [count('site', 'full'), count('dr', 'full')];
  const room: readonly (readonly [Values['kind'], boolean])[] = [
    ['node', site < 2],
    ['dr', dr === 0],
    ['replacement', hosts.length > 1],
    ['dr', dr === 1 && site === 2],
    ['witness', dr === 2 && count('witness', 'witness') === 0],
    ['vault', count('site', 'vault') === 0],
    ['drVault', dr > 0 && count('dr', 'vault') === 0],
  ];
  return room.flatMap(([kind, hasRoom]) => (hasRoom ? kind : []));
}

export function InviteForm(props: {
  readonly view: MembershipView;
  /** The machine to replace. Default: a node that is offline. */
  readonly replacedId: string | undefined;
  readonly onCreated: (created: { readonly invitationId: string; readonly token: string }) => void;
  readonly close: () => void;
}): ReactNode {
  const { view, onCreated, close } = props;
  const t = useTexts();
  const [form] = Form.useForm<Values>();
  const kinds = listKinds(view);
  const offlineId = useLivePart(
    ({ snapshot }) => snapshot?.nodes.find(({ state }) => state === 'silent')?.nodeId,
  );
  const replacedId = props.replacedId ?? offlineId;
  const first = replacedId === undefined ? (kinds[0] ?? 'replacement') : 'replacement';
  const kind = (Form.useWatch('kind', form) as Values['kind'] | undefined) ?? first;
  const field = (name: keyof Values, label: string, extra?: string): ReactNode => (
    <Field key={name} name={name} label={label} extra={extra} required preserve={false}>
      <Input />
    </Field>
  );
  const newHostFields = (location: string): ReactNode => {
    const isFull = kind === 'node' || kind === 'dr';
    const partner = isFull ? view.needsServiceAddress.find((host) => host.location === location) : undefined;
    const isNewLocation = !view.hosts.some((host) => host.location === location);
    return [
      field('hostId', t('membership.hostId')),
      field('address', t('membership.address')),
      isFull && field('serviceAddress', t('membership.serviceAddress')),
      partner &&
        field(
          'partnerServiceAddress',
          t('membership.partnerServiceAddress', { node: partner.id.toUpperCase() }),
          t('membership.partnerHint'),
        ),
      isNewLocation && field('subnet', t('membership.subnet')),
      isNewLocation && field('gateway', t('membership.gateway')),
    ];
  };
  return (
    <FormFrame<Values>
      form={form}
      title={t('membership.title')}
      initial={{ kind: first }}
      send={(body) => callApi('POST /api/membership/invitations', { body }).then(onCreated)}
      close={close}
      saveText={t('membership.invite')}
    >
      <SelectField
        name="kind"
        label={t('membership.kind')}
        options={codeOptions(t, 'membership.kind', kinds)}
        extra={kind === 'vault' || kind === 'drVault' ? t('membership.vaultMoveHint') : undefined}
      />
      {kind === 'replacement' ? (
        <Field
          name="hostId"
          label={t('membership.replaced')}
          extra={t('membership.replacementHint')}
          initialValue={replacedId}
          required
          preserve={false}
        >
          <Select
            options={view.hosts.map(({ id, address }) => ({
              value: id,
              label: `${id.toUpperCase()} (${address})`,
            }))}
          />
        </Field>
      ) : (
        newHostFields(LOCATIONS[kind])
      )}
    </FormFrame>
  );
}
