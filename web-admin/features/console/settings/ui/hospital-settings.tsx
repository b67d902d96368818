/** Form for the hospital's call-handling settings. Each save creates a version that can be rolled back. */
import { Alert, App, Card, Form, Skeleton } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import type { Settings } from '#cluster/schema/settings.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import type { SettingsResponse } from '../schemas.ts';
import { ORDINARY_QUEUE } from '../model/settings-limits.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { findUnsavedInput, keepUnsavedInput } from '#web-admin/ui/unsaved-input.ts';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { RollBackButton, VersionsTable } from '../../../platform/config-versions/ui/versions.tsx';
import { CodeList, LanguageField, NumberField } from './settings-fields.tsx';

type Active = NonNullable<SettingsResponse['status']>;
type Queue = Settings['queues'][number];

/** How long a conflict warning is shown: enough to read it and check the version table. */
const CONFLICT_NOTICE_SECONDS = 15;
const STRATEGIES = ['longestIdle', 'fewestCalls', 'ringAll'] as const;

function QueueFields({ at, department }: { readonly at: number; readonly department: string }): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  const numberOf = (field: keyof Queue, limits: Parameters<typeof NumberField>[0]['limits']) =>
    ({ name: ['queues', at, field], limits, of: department }) as const;
  return (
    <tr>
      <th scope="row">{department}</th>
      <td>
        <SelectField
          name={['queues', at, 'strategy']}
          aria-label={`${department} ${t('settings.strategy')}`}
          options={codeOptions(t, 'strategy', STRATEGIES)}
        />
      </td>
      <td>
        <NumberField {...numberOf('ringMs', 'queues.ringMs')} label="settings.ring" />
      </td>
      <td>
        <NumberField {...numberOf('maxWaitMs', 'queues.maxWaitMs')} label="settings.maxWait" />
      </td>
      <td>
        <SelectField
          name={['queues', at, 'overflowTo']}
          allowClear
          aria-label={`${department} ${t('settings.overflowTo')}`}
          placeholder={t('settings.closingAnnouncement')}
          options={namedOptions(directory.departments, language).filter(({ label }) => label !== department)}
        />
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
  const { t, language } = useI18n();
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
        <TextField
          name={['hospital', 'zh']}
          label={t('settings.nameZh')}
          extra={t('settings.nameHelp')}
          maxLength={64}
        />
        <TextField name={['hospital', 'en']} label={t('settings.nameEn')} maxLength={64} />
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
          name={['dispatch', 'emergencyExternalAfterMs']}
          limits="dispatch.emergencyExternalAfterMs"
          label="settings.external"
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

interface UnsavedSettings {
  /** Hash of the settings that were active when editing began. */
  readonly sha256: string;
  /** The department of each queue row, in order. */
  readonly departmentIds: readonly string[];
  readonly values: Settings;
}

/** Omits the hospital name if both of its fields are empty. */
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
  const { isBusy, notice, send } = useSubmission({ form });
  const { config } = active;
  const [unsaved] = useState(() => {
    const found = findUnsavedInput('settings', accountId) as UnsavedSettings | undefined;
    return found?.sha256 === active.sha256 ? found : undefined;
  });
  // Fix the rows when the form opens, so that input is not lost if another user adds a department.
  const [departmentIds] = useState(() => unsaved?.departmentIds ?? directory.departments.map(({ id }) => id));
  useEffect(() => {
    if (unsaved !== undefined || findUnsavedInput('settings', accountId) === undefined) return;
    keepUnsavedInput('settings', accountId, undefined);
    void message.warning(t('settings.begunOver'), CONFLICT_NOTICE_SECONDS);
    // Run once, when the form opens.
  }, []);
  // Every department gets a row. One without saved settings uses the defaults.
  const queues = departmentIds.map(
    (id): Queue =>
      (config.queues.find(({ departmentId }) => departmentId === id) as Queue | undefined) ?? {
        departmentId: id,
        ...ORDINARY_QUEUE,
      },
  );
  const save = (values: Settings): void => {
    send(
      async () => {
        const rows = queues
          .map(({ departmentId }, at) => ({ ...values.queues[at], departmentId }) as Queue)
          .concat(config.queues.filter(({ departmentId }) => !departmentIds.includes(departmentId)))
          .filter(({ departmentId }) => directory.departments.some(({ id }) => id === departmentId));
        const wanted = { ...config, ...values, dispatch: { ...config.dispatch, ...values.dispatch } };
        const body = { config: withoutEmptyName({ ...wanted, queues: rows }) };
        const { version } = await callApi('POST /api/settings/versions', { body });
        const query = { insteadOf: active.refused?.version ?? active.version };
        await callApi('POST /api/settings/versions/:version/activate', { params: { version }, query }).catch(
          (error: unknown) => {
            if (toApiError(error).body.code !== 'PANEL_CONFLICT') throw error;
            // Show the settings that are now active. The user's changes remain as a saved, inactive version.
            keepUnsavedInput('settings', accountId, undefined);
            void message.warning(t('settings.outrun', { version }), CONFLICT_NOTICE_SECONDS);
            again();
            throw error;
          },
        );
      },
      () => {
        keepUnsavedInput('settings', accountId, undefined);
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
      initialValues={unsaved?.values ?? { ...config, queues }}
      onValuesChange={(_, values) => {
        const kept: UnsavedSettings = { sha256: active.sha256, departmentIds, values };
        keepUnsavedInput('settings', accountId, kept);
      }}
      onFinish={save}
      // By default, a field under the page header counts as visible.
      scrollToFirstError={{ block: 'center', scrollMode: 'always' }}
    >
      <Fields queues={queues} />
      {notice}
      {mayChange ? <SubmitButton loading={isBusy}>{t('settings.save')}</SubmitButton> : null}
    </Form>
  );
}

export function HospitalSettings(): ReactNode {
  const t = useTexts();
  const { directory, refresh } = useSite();
  const query = useApi('GET /api/settings/versions');
  const again = (): void => void query.refetch();
  const { isBusy, notice, send } = useSubmission({
    reload: () => {
      again();
      refresh();
    },
  });
  const mayChange = useHasRole(...OPERATOR_ROLES);
  return (
    <QueryResult query={query}>
      {({ status, versions = [] }) =>
        status === undefined ? (
          <Alert showIcon type="info" title={t('error.RPC_UNKNOWN_METHOD')} />
        ) : (
          <>
            {status.refused === null ? null : (
              <Notice
                type="error"
                title={t('settings.refused', { version: status.version, problem: status.refused.problem })}
              />
            )}
            <Card size="small">
              {/* The key resets the form for a new version. Departments are available once call control has responded. */}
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
                      send(
                        () => callApi('POST /api/settings/roll-back', { query: { insteadOf } }),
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
                  send(
                    () =>
                      callApi('POST /api/settings/versions/:version/activate', {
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
    </QueryResult>
  );
}
