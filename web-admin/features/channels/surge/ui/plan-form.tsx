/** Edits the surge plan. */
import { useQueryClient } from '@tanstack/react-query';
import { Button, Form, Row } from 'antd';
import type { ReactNode } from 'react';
import type { SurgePlan } from '#cluster/schema/surge.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { IntegerField, SelectField, SwitchField, TextField } from '#web-admin/ui/fields.tsx';
import { PageForm } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { CUSTOM_PREFIX } from '../../../telephony/prompts/model/custom-prompt.ts';

interface PlanView {
  readonly version: number;
  readonly plan: SurgePlan;
}

const THRESHOLDS = [
  'waitSeconds',
  'waitingMin',
  'trunkPercent',
  'startAfterSeconds',
  'endAfterSeconds',
] as const;
const WAYS = ['sms', 'call', 'both'] as const;

/** Leaves out the cleared fields, which the API does not accept. */
function withoutCleared(values: SurgePlan): SurgePlan {
  return JSON.parse(JSON.stringify(values, (_, value: unknown) => value ?? undefined)) as SurgePlan;
}

function Measures(): ReactNode {
  const { t } = useI18n();
  const { directory } = useSite();
  const { data: prompts = [] } = useApi('GET /api/prompts');
  const custom = new Set(prompts.flatMap(({ name }) => (name.startsWith(CUSTOM_PREFIX) ? name : [])));
  const backups = directory.trunks.filter(({ backupFor }) => backupFor !== undefined);
  return (
    <Row gutter={16}>
      <SelectField
        span={8}
        name="trunkIds"
        label={t('surge.trunkIds')}
        extra={t('surge.trunkIdsHelp')}
        mode="multiple"
        options={backups.map(({ id, name }) => ({ value: id, label: name ?? id }))}
        notFoundContent={t('surge.noBackups')}
      />
      <IntegerField
        span={8}
        name="callbackAfterSeconds"
        label={t('surge.callbackAfter')}
        extra={t('surge.callbackHelp')}
      />
      <SelectField
        span={8}
        name="announcement"
        label={t('surge.announcement')}
        extra={t('surge.announcementHelp')}
        allowClear
        options={[
          { value: 'surge', label: t('surge.builtIn') },
          ...[...custom].map((value) => ({ value, label: value.slice(CUSTOM_PREFIX.length) })),
        ]}
      />
    </Row>
  );
}

function ReserveAgents(): ReactNode {
  const t = useTexts();
  return (
    <Form.List name="agents">
      {(rows, { add, remove }) => (
        <>
          {rows.map(({ key, name }) => (
            <Row key={key} gutter={16} align="middle">
              <TextField span={6} name={[name, 'name']} label={t('common.name')} />
              <TextField span={6} name={[name, 'number']} label={t('common.phoneNumber')} />
              <SelectField
                span={6}
                name={[name, 'way']}
                label={t('surge.way')}
                options={codeOptions(t, 'surgeWay', WAYS)}
              />
              <SmallButton onClick={() => remove(name)}>{t('common.remove')}</SmallButton>
            </Row>
          ))}
          <Button className="gap-below" onClick={() => add({ way: 'both' })}>
            {t('surge.addAgent')}
          </Button>
        </>
      )}
    </Form.List>
  );
}

export function PlanForm({
  view,
  mayEdit,
}: {
  readonly view: PlanView;
  readonly mayEdit: boolean;
}): ReactNode {
  const t = useTexts();
  const client = useQueryClient();
  return (
    <PageForm<SurgePlan>
      name="surge"
      mayEdit={mayEdit}
      initial={view.plan}
      version={view.version}
      save={(values, version) =>
        callApi('POST /api/surge/plan', { body: { ...withoutCleared(values), version } })
      }
      reload={() => client.invalidateQueries({ queryKey: ['surge'] })}
      savedText={t('surge.saved')}
    >
      <p className="hint">{t('surge.thresholdHelp')}</p>
      <Row gutter={16} align="bottom">
        <SwitchField span={4} name="isAutomatic" label={t('surge.isAutomatic')} />
        {THRESHOLDS.map((name) => (
          <IntegerField key={name} span={4} name={name} label={t(`surgeField.${name}`)} />
        ))}
      </Row>
      <Measures />
      <h2>{t('surge.agents')}</h2>
      <TextField name="message" label={t('surge.message')} extra={t('surge.messageHelp')} />
      <ReserveAgents />
    </PageForm>
  );
}
