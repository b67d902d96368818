/** Form for the hospital's call-handling settings. Each save creates a version that can be rolled back. */
import { Alert, App, Card, Form, Skeleton } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import type { Settings } from '#cluster/schema/settings.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { TextField } from '#web-admin/ui/fields.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import type { SettingsResponse } from '../schemas.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { findUnsavedInput, keepUnsavedInput } from '#web-admin/ui/unsaved-input.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useLeaveWarning } from '#web-admin/ui/leave-warning.ts';
import { useConfirmLive } from '../../../platform/config-versions/ui/use-live-change.ts';
import { RollBackButton, VersionsTable } from '../../../platform/config-versions/ui/versions.tsx';
import { CodeList, LanguageField, NumberField } from './settings-fields.tsx';

type Active = NonNullable<SettingsResponse['status']>;

/** How long a conflict warning is shown: enough to read it and check the version table. */
const CONFLICT_NOTICE_SECONDS = 15;

function Fields(): ReactNode {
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
      <p>
        <a href="#/departments">{t('settings.queuesHelp')}</a>
      </p>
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
  const [isChanged, setChanged] = useState(unsaved !== undefined);
  useLeaveWarning(isChanged);
  const confirmLive = useConfirmLive('settings');
  useEffect(() => {
    if (unsaved !== undefined || findUnsavedInput('settings', accountId) === undefined) return;
    keepUnsavedInput('settings', accountId, undefined);
    void message.warning(t('settings.begunOver'), CONFLICT_NOTICE_SECONDS);
    // Run once, when the form opens.
  }, []);
  const save = (values: Settings): void => {
    send(
      async () => {
        const rows = config.queues.filter(({ departmentId }) =>
          directory.departments.some(({ id }) => id === departmentId),
        );
        const wanted = { ...config, ...values, dispatch: { ...config.dispatch, ...values.dispatch } };
        const body = { config: withoutEmptyName({ ...wanted, queues: rows }) };
        const { version } = await callApi('POST /api/settings/versions', { body });
        const query = { insteadOf: active.refused?.version ?? active.version };
        await confirmLive(
          callApi('POST /api/settings/versions/:version/activate', { params: { version }, query }),
        ).catch((error: unknown) => {
          if (toApiError(error).body.code !== 'PANEL_CONFLICT') throw error;
          // Show the settings that are now active. The user's changes remain as a saved, inactive version.
          keepUnsavedInput('settings', accountId, undefined);
          void message.warning(t('settings.outrun', { version }), CONFLICT_NOTICE_SECONDS);
          again();
          throw error;
        });
      },
      () => {
        keepUnsavedInput('settings', accountId, undefined);
        setChanged(false);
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
      initialValues={unsaved?.values ?? config}
      onValuesChange={(_, values) => {
        const kept: UnsavedSettings = { sha256: active.sha256, values };
        setChanged(true);
        keepUnsavedInput('settings', accountId, kept);
      }}
      onFinish={save}
      // By default, a field under the page header counts as visible.
      scrollToFirstError={{ block: 'center', scrollMode: 'always' }}
    >
      <Fields />
      {notice}
      {mayChange ? <SubmitButton loading={isBusy}>{t('settings.save')}</SubmitButton> : null}
    </Form>
  );
}

export default function HospitalSettings(): ReactNode {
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
  const confirmLive = useConfirmLive('settings');
  const mayChange = useHasRole(...OPERATOR_ROLES);
  return (
    <Page title={t('settings.callers')}>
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
                        send(() =>
                          confirmLive(callApi('POST /api/settings/roll-back', { query: { insteadOf } })),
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
                    send(() =>
                      confirmLive(
                        callApi('POST /api/settings/versions/:version/activate', {
                          params: { version },
                          query: { insteadOf },
                        }),
                      ),
                    );
                  }}
                />
              </Card>
            </>
          )
        }
      </QueryResult>
    </Page>
  );
}
