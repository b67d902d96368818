/** The part of the trunk form for a dedicated line, and the state of the lines at each node. */
import { AutoComplete, Form, Switch, Tag } from 'antd';
import type { ReactNode } from 'react';
import type { SnapshotNode } from '#web-admin/site-state/site-snapshot.ts';
import { Field, IntegerField, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { NetworkSelect } from '../../phones/ui/network-select.tsx';

/** Suggests the node's ports. Any name can be typed, because a bond is not listed and the node may be off. */
function PortField({
  name,
  hostId,
}: {
  readonly name: 'port' | 'secondPort';
  readonly hostId: string;
}): ReactNode {
  const t = useTexts();
  const { data } = useApi('GET /api/network/:hostId', { params: { hostId } });
  const options = (data?.ports ?? []).map(({ name: value, hasLink }) => {
    const address = data?.addresses.find((one) => one.interface === value)?.address;
    return { value, label: [value, address ?? (hasLink ? [] : t('lineCable.noLink'))].flat().join(' · ') };
  });
  return (
    <Field
      name={['line', name]}
      label={t('carrierLine.portAt', { node: hostId.toUpperCase() })}
      required={name === 'port'}
    >
      <AutoComplete
        options={options}
        popupMatchSelectWidth={false}
        placeholder={name === 'port' ? 'eno2' : t('carrierLine.samePort')}
      />
    </Field>
  );
}

/** Returns the sorted IDs of the nodes that handle calls at a location. */
export function useCallNodes(location: string): readonly string[] {
  const nodeIds = useLivePart(({ snapshot }) =>
    snapshot?.nodes
      .flatMap((node) => (node.role === 'full' && node.location === location ? node.nodeId : []))
      .join(),
  );
  return (nodeIds ?? '').split(',').sort();
}

function LineSettings(): ReactNode {
  const t = useTexts();
  const [first = '', second] = useCallNodes(
    Form.useWatch<string | undefined>(['line', 'location']) ?? 'site',
  );
  return (
    <>
      <div className="form-row">
        <PortField name="port" hostId={first} />
        {second === undefined ? null : <PortField name="secondPort" hostId={second} />}
        <IntegerField name={['line', 'vlan']} label={t('carrierLine.vlan')} min={1} max={4094} />
      </div>
      <div className="form-row">
        <TextField
          name={['line', 'address']}
          label={t('carrierLine.address')}
          required
          autoComplete="off"
          placeholder="10.79.5.2/29"
        />
        <TextField name={['line', 'gateway']} label={t('carrierLine.gateway')} autoComplete="off" />
      </div>
      <Field name={['line', 'routes']} label={t('carrierLine.routes')} extra={t('carrierLine.routesHelp')}>
        <NetworkSelect />
      </Field>
      <div className="form-row">
        <TextField
          name={['line', 'publicAddress']}
          label={t('carrierLine.publicAddress')}
          autoComplete="off"
        />
        <SelectField
          name={['line', 'location']}
          label={t('carrierLine.location')}
          placeholder={t('lineLocation.site')}
          options={codeOptions(t, 'lineLocation', ['site', 'dr'])}
        />
      </div>
    </>
  );
}

/** While the switch is off, the form has no `line`. */
export function LineFields({
  isOn,
  onChange,
}: {
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}): ReactNode {
  const t = useTexts();
  return (
    <>
      <Field label={t('carrierLine.title')} htmlFor="has-line" extra={t('carrierLine.help')}>
        <Switch id="has-line" checked={isOn} onChange={onChange} />
      </Field>
      {isOn ? <LineSettings /> : null}
    </>
  );
}

type LineEnd = NonNullable<SnapshotNode['lines']>[number] & { readonly nodeId: string };

export function LineStates(): ReactNode {
  const t = useTexts();
  // Compared as text, so that a heartbeat causes no render.
  const text = useLivePart(({ snapshot }) =>
    JSON.stringify(
      snapshot?.nodes.flatMap(({ nodeId, lines = [] }) => lines.map((line) => ({ ...line, nodeId }))) ?? [],
    ),
  );
  const rows = JSON.parse(text) as readonly LineEnd[];
  if (rows.length === 0) return null;
  return (
    <>
      <h2 className="gap-above">{t('carrierLine.title')}</h2>
      <DataTable<LineEnd>
        rowKey={({ address, nodeId }) => `${address} ${nodeId}`}
        rows={rows}
        columns={[
          column(t('carrierLine.address'), 'address'),
          column(t('carrierLine.port'), ({ nodeId, port }) => `${nodeId.toUpperCase()} · ${port}`),
          column(t('carrierLine.cable'), ({ cable, isHeld }) => (
            <>
              <Tag color={cable === 'ok' ? 'green' : 'red'}>{codeText(t, 'lineCable', cable)}</Tag>{' '}
              {isHeld ? <Tag color="blue">{t('carrierLine.held')}</Tag> : null}
            </>
          )),
        ]}
      />
    </>
  );
}
