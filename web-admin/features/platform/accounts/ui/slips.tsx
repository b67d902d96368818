/** Slips to print and cut, and the confirmation of a group of agents with them. */
import { Alert, Button, Checkbox } from 'antd';
import { useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { awaitsConfirmer, isInGroup } from '../model/group.ts';
import type { Slip } from '../schemas.ts';
import './slips.css';

/** Each slip is one write to the store. */
export const SLIPS_TIMEOUT_MS = 120_000;

interface SlipsProps {
  readonly kind: 'enrolment' | 'confirmation';
  readonly slips: readonly Slip[];
}

export function Slips({ kind, slips }: SlipsProps): ReactNode {
  const { t, department } = useTranslator();
  if (slips.length === 0) return null;
  const line = (label: string, value: string | undefined): ReactNode =>
    value !== undefined && (
      <div>
        {label} <code>{value}</code>
      </div>
    );
  const list = (
    <ul className="plain slips">
      {slips.map(({ displayName, departments, name, code, agentId, pin, extension }) => (
        <li key={agentId ?? name}>
          <b>{displayName}</b> {departments.map(department).join(' · ')}
          {line(t('login.name'), name)}
          {line(t(`slip.${kind}.code`), code)}
          {line(t('staff.id'), agentId)}
          {line(t('slip.pin'), pin)}
          {line(t('staff.phone'), extension)}
          {code !== undefined && t(`slip.${kind}.steps`, { url: location.origin })}
        </li>
      ))}
    </ul>
  );
  return (
    <>
      <Alert
        showIcon
        type="warning"
        className="gap-below"
        title={t('slip.handOver')}
        description={slips.some(({ code }) => code !== undefined) && t(`slip.${kind}.next`)}
        action={
          <Button type="primary" onClick={() => window.print()}>
            {t('slip.print')}
          </Button>
        }
      />
      {list}
      {/* A browser prints only the first page of a dialog. */}
      {createPortal(<div className="slips-printed">{list}</div>, document.body)}
    </>
  );
}

export function SlipsDialog({ close, ...slips }: SlipsProps & { readonly close: () => void }): ReactNode {
  const { t } = useTranslator();
  return (
    <Dialog
      title={t(`slip.${slips.kind}`)}
      width={760}
      mask={{ closable: false }}
      keyboard={false}
      close={close}
    >
      <Slips {...slips} />
    </Dialog>
  );
}

export function GroupConfirmation(props: {
  readonly view: ApiResponse<'GET /api/confirmations'>;
  readonly done: () => unknown;
}): ReactNode {
  const { view, done } = props;
  const { t, department } = useTranslator();
  const ownId = useSite().account.accountId;
  const [isOpen, setOpen] = useState(false);
  const [slips, setSlips] = useState<readonly Slip[]>();
  if (view.confirmers.every(({ accountId }) => accountId !== ownId)) return null;
  const group = view.waiting.filter((one) => isInGroup(one, ownId));
  const due = group.filter((one) => awaitsConfirmer(one, ownId));
  const options = group.map(({ account: { accountId, displayName, name, departments } }) => ({
    value: accountId,
    label: [displayName, name, ...departments.map(department)].join(' · '),
  }));
  return (
    <>
      {group.length > 0 && (
        <Alert
          showIcon
          className="gap-below"
          type={due.length > 0 ? 'warning' : 'info'}
          title={
            due.length > 0
              ? t('slip.waiting', { count: due.length })
              : t('slip.outstanding', { count: group.length })
          }
          action={<SmallButton onClick={() => setOpen(true)}>{t('slip.group')}</SmallButton>}
        />
      )}
      {isOpen && (
        <FormFrame<{ readonly accountIds: string[] }>
          title={t('slip.group')}
          width={760}
          saveText={t('slip.issue')}
          initial={{ accountIds: due.map(({ account }) => account.accountId) }}
          send={(body) =>
            callApi('POST /api/confirmations/slips', { body }, SLIPS_TIMEOUT_MS).then(setSlips).finally(done)
          }
          close={() => setOpen(false)}
        >
          <p>{t('slip.groupHelp')}</p>
          <Field name="accountIds">
            <Checkbox.Group className="slip-group" options={options} />
          </Field>
        </FormFrame>
      )}
      {slips !== undefined && (
        <SlipsDialog kind="confirmation" slips={slips} close={() => setSlips(undefined)} />
      )}
    </>
  );
}
