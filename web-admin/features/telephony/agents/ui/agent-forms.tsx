/** Forms for editing agents and seats. */
import { App } from 'antd';
import { useState, type ReactNode } from 'react';
import type { Directory } from '#appliance/business/base/directory.ts';
import type { SnapshotSeat } from '#web-admin/site-state/site-snapshot.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { PasswordField, SelectField, SwitchField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { mayManageAgent } from '#appliance/business/base/model/supervised.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

export type Agent = Directory['agents'][number];

/**
 * Waits for a save, which takes effect on all nodes at once. The directory is reloaded even on failure, because another
 * user may have changed it.
 */
function useSaving(): (work: Promise<unknown>) => Promise<void> {
  const t = useTexts();
  const { refresh } = useSite();
  const { message } = App.useApp();
  return async (work) => {
    await work.finally(refresh);
    void message.success(t('staff.saved'));
  };
}

function Duties(): ReactNode {
  const { t, language, skill } = useTranslator();
  const { account, directory } = useSite();
  const skills = new Set([...directory.seats, ...directory.agents].flatMap((one) => one.skills));
  return (
    <>
      <SelectField
        name="departments"
        label={t('staff.departments')}
        mode="multiple"
        options={namedOptions(
          directory.departments.filter(({ id }) => mayManageAgent(account, [id])),
          language,
        )}
      />
      <SelectField
        name="skills"
        label={t('staff.skills')}
        extra={t('staff.skillsHelp')}
        mode="tags"
        options={[...skills].map((value) => ({ value, label: skill(value) }))}
      />
    </>
  );
}

interface AgentValues {
  readonly id: string;
  readonly name: string;
  readonly pin?: string;
  readonly departments: string[];
  readonly skills: string[];
  readonly language: 'zh' | 'en';
  readonly account?: string;
}

function RemoveButton({ agent, close }: { readonly agent: Agent; readonly close: () => void }): ReactNode {
  const t = useTexts();
  const { refresh } = useSite();
  const { send } = useAction();
  const { id, name } = agent;
  const remove = (): void => {
    send(
      () => callApi('DELETE /api/staff/agents/:agentId', { params: { agentId: id } }),
      () => {
        refresh();
        close();
      },
    );
  };
  return (
    <ConfirmButton
      danger
      className="left-act"
      label={t('common.delete')}
      question={t('staff.removeSure', { name })}
      onConfirm={remove}
    />
  );
}

/** Form for editing an agent, or for adding one if none is given. */
export function AgentForm(props: {
  readonly agent: Agent | undefined;
  readonly close: () => void;
}): ReactNode {
  const { agent, close } = props;
  const t = useTexts();
  const saving = useSaving();
  const isNew = agent === undefined;
  const needed = { required: true, message: t('login.needed') };
  const send = ({ id, pin = '', account = '', ...values }: AgentValues): Promise<unknown> =>
    saving(
      callApi('POST /api/staff/agents/:agentId', {
        params: { agentId: id },
        body: {
          ...values,
          isNew,
          ...(pin === '' ? {} : { pin }),
          ...(account === '' ? {} : { account }),
          ...(isNew ? {} : { revision: agent.revision }),
        },
      }),
    );
  return (
    <FormFrame<AgentValues>
      title={isNew ? t('staff.add') : agent.name}
      initial={
        isNew
          ? { departments: [], skills: [], language: 'zh' }
          : {
              ...agent,
              departments: [...agent.departments],
              skills: [...agent.skills],
              language: agent.language === 'en' ? 'en' : 'zh',
            }
      }
      send={send}
      close={close}
      extra={isNew ? null : <RemoveButton agent={agent} close={close} />}
    >
      <TextField
        name="id"
        label={t('staff.id')}
        extra={isNew ? t('staff.idHelp') : undefined}
        rules={[{ ...needed, pattern: /^\d{1,16}$/, message: t('staff.idHelp') }]}
        disabled={!isNew}
        maxLength={16}
        inputMode="numeric"
        autoComplete="off"
      />
      <TextField name="name" label={t('common.name')} required maxLength={64} autoComplete="off" />
      <PasswordField
        name="pin"
        label={t(isNew ? 'staff.pin' : 'staff.newPin')}
        rules={[{ required: isNew, pattern: /^\d{4,16}$/, message: t('staff.pin') }]}
        maxLength={16}
        inputMode="numeric"
      />
      <Duties />
      <SelectField
        name="language"
        label={t('staff.language')}
        options={[
          { value: 'zh', label: t('promptLanguage.zh-CN') },
          { value: 'en', label: t('promptLanguage.en') },
        ]}
      />
      <TextField
        name="account"
        label={t('staff.account')}
        extra={t('staff.accountHelp')}
        maxLength={128}
        autoComplete="off"
      />
    </FormFrame>
  );
}

interface SeatValues {
  readonly departments: string[];
  readonly skills: string[];
  readonly takesEmergencies: boolean;
}

export function SeatForm({
  seat,
  close,
}: {
  readonly seat: SnapshotSeat;
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const { directory } = useSite();
  const saving = useSaving();
  const { seatId, extension, takesEmergencies } = seat;
  // Use the seat's configured values, because the snapshot shows those of the logged-in agent. Capture them when the
  // dialog opens, so that the revision detects a concurrent change.
  const [known] = useState(() => directory.seats.find(({ id }) => id === seatId));
  return (
    <FormFrame<SeatValues>
      title={`${t('staff.phone')} ${extension}`}
      initial={{
        departments: [...(known?.departments ?? [])],
        skills: [...(known?.skills ?? [])],
        takesEmergencies: known?.takesEmergencies ?? takesEmergencies,
      }}
      send={(duties) =>
        saving(
          callApi('POST /api/staff/seats/:seatId', {
            params: { seatId },
            body: { ...duties, ...(known === undefined ? {} : { revision: known.revision }) },
          }),
        )
      }
      close={close}
    >
      <Duties />
      <SwitchField name="takesEmergencies" label={t('staff.takesEmergencies')} />
    </FormFrame>
  );
}
