/** How the hospital serves its callers: one form, of which each saving is a version that can be gone back from. */
import { Alert, App, Button, Card, Form, Input, Select, Skeleton } from 'antd';
import { useCallback, useEffect, useState, type ReactNode } from 'react';
import type { Settings } from '../../../../firmware-config/schema/settings.ts';
import type { SettingsAnswer } from '../api.ts';
import { ORDINARY_QUEUE } from '../model/settings-limits.ts';
import { RUNS_SITE } from '../../../auth/model/roles.ts';
import { ask } from '../../../ui/api.ts';
import { findBegun, keepBegun } from '../../../ui/unsaved-input.ts';
import { useSending } from '../../../ui/form-frame.tsx';
import { useSpoken, useTexts } from '../../../ui/i18n.tsx';
import { Shown } from '../../../ui/notice.tsx';
import { hasRole, useSite } from '../../../ui/site-context.ts';
import { toApiError, useAsked } from '../../../ui/use-query.ts';
import { RollBackButton, useActs, VersionsTable } from '../../config-versions/ui/versions.tsx';
import { CodeList, LanguageField, NumberField } from './settings-fields.tsx';

type Active = NonNullable<SettingsAnswer['status']>;
type Queue = Settings['queues'][number];

/** Long enough to be read, and for the table below to be looked at. */
const OUTRUN_SECONDS = 15;
const STRATEGIES = ['longestIdle', 'fewestCalls', 'ringAll'] as const;

function QueueFields({ at, department }: { readonly at: number; readonly department: string }): ReactNode {
  const { t, language } = useSpoken();
  const { directory } = useSite();
  const numberOf = (field: keyof Queue, limits: Parameters<typeof NumberField>[0]['limits']) =>
    ({ name: ['queues', at, field], limits, of: department }) as const;
  return (
    <tr>
      <th scope="row">{department}</th>
      <td>
        <Form.Item name={['queues', at, 'strategy']}>
          <Select
            aria-label={`${department} ${t('settings.strategy')}`}
            options={STRATEGIES.map((value) => ({ value, label: t(`strategy.${value}`) }))}
          />
        </Form.Item>
      </td>
      <td>
        <NumberField {...numberOf('ringMs', 'queues.ringMs')} label="settings.ring" />
      </td>
      <td>
        <NumberField {...numberOf('maxWaitMs', 'queues.maxWaitMs')} label="settings.maxWait" />
      </td>
      <td>
        <Form.Item name={['queues', at, 'overflowTo']}>
          <Select
            allowClear
            aria-label={`${department} ${t('settings.overflowTo')}`}
            placeholder={t('settings.farewell')}
            options={directory.departments
              .map(({ id, names }) => ({ value: id, label: names[language] }))
              .filter(({ label }) => label !== department)}
          />
        </Form.Item>
      </td>
      <td>
        <NumberField
          {...numberOf('callbackAfterMs', 'queues.callbackAfterMs')}
          label="settings.callback"
          isOptional
        />
      </td>
      <td>
        <NumberField
          {...numberOf('announceEveryMs', 'queues.announceEveryMs')}
          label="settings.announce"
          isOptional
        />
      </td>
    </tr>
  );
}

function Queues({ queues }: { readonly queues: readonly Queue[] }): ReactNode {
  const { t, language } = useSpoken();
  const { directory } = useSite();
  const nameOf = (id: string): string =>
    directory.departments.find((one) => one.id === id)?.names[language] ?? id;
  const heads = ['department', 'strategy', 'ring', 'maxWait', 'overflowTo', 'callback', 'announce'] as const;
  return (
    <div className="form-table">
      <table>
        <thead>
          <tr>
            {heads.map((head) => (
              <th key={head} scope="col">
                {t(`settings.${head}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {queues.map(({ departmentId }, at) => (
            <QueueFields key={departmentId} at={at} department={nameOf(departmentId)} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Fields({ queues }: { readonly queues: readonly Queue[] }): ReactNode {
  const t = useTexts();
  return (
    <>
      <h2 className="form-heading">{t('settings.hospital')}</h2>
      <div className="form-grid">
        <Form.Item name={['hospital', 'zh']} label={t('settings.nameZh')} extra={t('settings.nameHelp')}>
          <Input maxLength={64} />
        </Form.Item>
        <Form.Item name={['hospital', 'en']} label={t('settings.nameEn')}>
          <Input maxLength={64} />
        </Form.Item>
        <LanguageField />
      </div>
      <h2 className="form-heading">{t('settings.atSeats')}</h2>
      <div className="form-grid">
        <NumberField
          name={['ringFirstMs']}
          limits="ringFirstMs"
          label="settings.ringFirst"
          help="settings.ringFirstHelp"
        />
        <NumberField name={['wrapUpMs']} limits="wrapUpMs" label="settings.wrapUp" />
      </div>
      <h2 className="form-heading">{t('settings.emergencies')}</h2>
      <div className="form-grid">
        <NumberField
          name={['dispatch', 'reserve']}
          limits="dispatch.reserve"
          label="settings.reserve"
          help="settings.reserveHelp"
        />
        <NumberField
          name={['dispatch', 'emergencyRingAllAfterMs']}
          limits="dispatch.emergencyRingAllAfterMs"
          label="settings.ringAll"
        />
        <NumberField
          name={['dispatch', 'emergencyOutsideAfterMs']}
          limits="dispatch.emergencyOutsideAfterMs"
          label="settings.outside"
        />
      </div>
      <h2 className="form-heading">{t('settings.queues')}</h2>
      <Queues queues={queues} />
      <div className="form-grid">
        <section>
          <h2 className="form-heading">{t('settings.reasons')}</h2>
          <CodeList name="notReadyReasons" />
        </section>
        <section>
          <h2 className="form-heading">{t('settings.dispositions')}</h2>
          <CodeList name="dispositions" />
        </section>
      </div>
    </>
  );
}

interface BegunSettings {
  /** Of the settings that were active. */
  readonly sha256: string;
  /** Of each row, in order. */
  readonly departmentIds: readonly string[];
  readonly values: Settings;
}

/** A name that was emptied is none. */
function withoutEmptyName({ hospital, ...settings }: Settings): Settings {
  const { zh = '', en = '' } = (hospital ?? {}) as Partial<NonNullable<Settings['hospital']>>;
  return zh === '' && en === '' ? settings : { ...settings, hospital: { zh, en } };
}

function SettingsForm(props: {
  readonly active: Active;
  readonly mayChange: boolean;
  readonly again: () => void;
}) {
  const { active, mayChange, again } = props;
  const t = useTexts();
  const { account, directory, refresh } = useSite();
  const { accountId } = account;
  const { message } = App.useApp();
  const [form] = Form.useForm<Settings>();
  const { isBusy, notice, send } = useSending(form);
  const { document } = active;
  const [begun] = useState(() => {
    const found = findBegun('settings', accountId) as BegunSettings | undefined;
    return found?.sha256 === active.sha256 ? found : undefined;
  });
  // As they were when the form was opened: nobody loses what he has filled in because somebody adds a department.
  const [departmentIds] = useState(() => begun?.departmentIds ?? directory.departments.map(({ id }) => id));
  useEffect(() => {
    if (begun !== undefined || findBegun('settings', accountId) === undefined) return;
    keepBegun('settings', accountId, undefined);
    void message.warning(t('settings.begunOver'), OUTRUN_SECONDS);
    // Once, when the form opens.
  }, []);
  // Every department has a row; one that no version has named is served by the defaults.
  const queues = departmentIds.map(
    (id): Queue =>
      (document.queues.find(({ departmentId }) => departmentId === id) as Queue | undefined) ?? {
        departmentId: id,
        ...ORDINARY_QUEUE,
      },
  );
  const save = (values: Settings): void => {
    send(
      async () => {
        const rows = queues
          .map(({ departmentId }, at) => ({ ...values.queues[at], departmentId }) as Queue)
          .concat(document.queues.filter(({ departmentId }) => !departmentIds.includes(departmentId)))
          .filter(({ departmentId }) => directory.departments.some(({ id }) => id === departmentId));
        const wanted = { ...document, ...values, dispatch: { ...document.dispatch, ...values.dispatch } };
        const body = { document: withoutEmptyName({ ...wanted, queues: rows }) };
        const { version } = await ask('POST /api/settings/versions', { body });
        const query = { insteadOf: active.refused?.version ?? active.version };
        await ask('POST /api/settings/versions/:version/activate', { params: { version }, query }).catch(
          (error: unknown) => {
            if (toApiError(error).body.code !== 'PANEL_CHANGED_MEANWHILE') throw error;
            // The form shows what counts now, and what was meant is not lost.
            keepBegun('settings', accountId, undefined);
            void message.warning(t('settings.outrun', { version }), OUTRUN_SECONDS);
            again();
            throw error;
          },
        );
      },
      () => {
        keepBegun('settings', accountId, undefined);
        void message.success(t('settings.saved'));
        again();
        refresh();
      },
    );
  };
  return (
    <Form
      form={form}
      layout="vertical"
      requiredMark={false}
      disabled={!mayChange}
      initialValues={begun?.values ?? { ...document, queues }}
      onValuesChange={(_, values) => {
        const kept: BegunSettings = { sha256: active.sha256, departmentIds, values };
        keepBegun('settings', accountId, kept);
      }}
      onFinish={save}
      scrollToFirstError
    >
      <Fields queues={queues} />
      {notice}
      {mayChange ? (
        <Button type="primary" htmlType="submit" loading={isBusy}>
          {t('settings.save')}
        </Button>
      ) : null}
    </Form>
  );
}

export function HospitalSettings(): ReactNode {
  const t = useTexts();
  const { account, directory, refresh } = useSite();
  const read = useCallback(() => ask('GET /api/settings/versions'), []);
  const [asked, again] = useAsked(read);
  const { act, isBusy, notice } = useActs(() => {
    again();
    refresh();
  });
  const mayChange = hasRole(account, ...RUNS_SITE);
  return (
    <Shown asked={asked} again={again}>
      {({ status, versions = [] }) =>
        status === undefined ? (
          <Alert showIcon type="info" title={t('error.RPC_UNKNOWN_METHOD')} />
        ) : (
          <>
            {status.refused === null ? null : (
              <Alert
                showIcon
                type="error"
                title={t('settings.refused', { version: status.version, problem: status.refused.problem })}
                className="gap-below"
              />
            )}
            <Card size="small">
              {/* Another version has other values. The departments are there once call control has answered. */}
              {directory.departments.length === 0 ? (
                <Skeleton active />
              ) : (
                <SettingsForm key={status.sha256} active={status} mayChange={mayChange} again={again} />
              )}
            </Card>
            <Card
              size="small"
              title={t('routing.versions')}
              className="gap-above"
              extra={
                mayChange ? (
                  <RollBackButton
                    versions={versions}
                    isBusy={isBusy}
                    rollBack={(insteadOf) => {
                      act(
                        () => ask('POST /api/settings/roll-back', { query: { insteadOf } }),
                        t('routing.rolledBack'),
                      );
                    }}
                  />
                ) : null
              }
            >
              {notice}
              <VersionsTable
                versions={versions}
                mayChange={mayChange}
                activate={(version, insteadOf) => {
                  act(
                    () =>
                      ask('POST /api/settings/versions/:version/activate', {
                        params: { version },
                        query: { insteadOf },
                      }),
                    t('routing.activated'),
                  );
                }}
              />
            </Card>
          </>
        )
      }
    </Shown>
  );
}
