/** The section for the syslog server and the SNMP user. */
import { Card, Flex } from 'antd';
import { useState, type ReactNode } from 'react';
import { SNMP_AUTH_PROTOCOLS, type SnmpUser, type SyslogServer } from '#cluster/schema/monitoring.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { IntegerField, PasswordField, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { LostSettings } from '../../site-settings/ui/lost-settings.tsx';
import { PemField } from '../../site-settings/ui/pem-field.tsx';
import { Rollout, ROLLOUT_REFRESH_MS } from '../../site-settings/ui/rollout.tsx';
import type { MonitoringView } from '../schemas.ts';

type Protocol = 'syslog' | 'snmp';

interface DialogProps {
  readonly view: MonitoringView | undefined;
  readonly close: () => void;
}

function SyslogDialog({ view, close }: DialogProps): ReactNode {
  const t = useTexts();
  return (
    <FormFrame<SyslogServer>
      title={t('syslogSnmp.syslog.edit')}
      initial={view?.syslog ?? { host: '', port: 6514, caCertificate: '' }}
      saveText={t('syslogSnmp.testAndSave')}
      revision={view?.rollout.revisions['syslog']}
      send={(body, revision) => callApi('PUT /api/monitoring/syslog', { body, revision })}
      close={close}
    >
      <TextField name="host" label={t('syslogSnmp.host')} required />
      <IntegerField name="port" label={t('syslogSnmp.port')} required />
      <PemField name="caCertificate" label={t('syslogSnmp.ca')} />
      <p className="hint">{t('syslogSnmp.caHelp')}</p>
    </FormFrame>
  );
}

/** The passwords are never sent to the browser, so every change asks for them again. */
function SnmpDialog({ view, close }: DialogProps): ReactNode {
  const t = useTexts();
  return (
    <FormFrame<SnmpUser>
      title={t('syslogSnmp.snmp.edit')}
      initial={{ user: '', authProtocol: 'SHA-256', authPassword: '', privacyPassword: '', ...view?.snmp }}
      revision={view?.rollout.revisions['snmp']}
      send={(body, revision) => callApi('PUT /api/monitoring/snmp', { body, revision })}
      close={close}
    >
      <TextField name="user" label={t('syslogSnmp.user')} autoComplete="off" required />
      <SelectField
        name="authProtocol"
        label={t('syslogSnmp.authProtocol')}
        options={SNMP_AUTH_PROTOCOLS.map((value) => ({ value, label: value }))}
      />
      <PasswordField name="authPassword" label={t('syslogSnmp.authPassword')} required />
      <PasswordField name="privacyPassword" label={t('syslogSnmp.privacyPassword')} required />
    </FormFrame>
  );
}

function ProtocolCard(props: {
  readonly name: Protocol;
  /** Null if it is off. */
  readonly summary: string | null;
  readonly edit: (name: Protocol) => void;
  readonly refresh: () => void;
}): ReactNode {
  const { name, summary, edit, refresh } = props;
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const stop = (): void => send(() => callApi(`DELETE /api/monitoring/${name}`).then(refresh));
  return (
    <Card size="small" className="gap-below" title={t(`syslogSnmp.${name}`)}>
      {notice}
      <p>{summary ?? t('syslogSnmp.off')}</p>
      <p className="hint">{t(`syslogSnmp.${name}.help`)}</p>
      <Flex gap="small" wrap>
        <SmallButton onClick={() => edit(name)}>{t(`syslogSnmp.${name}.edit`)}</SmallButton>
        {name === 'snmp' && <SmallButton href="#/network">{t('syslogSnmp.firewall')}</SmallButton>}
        {summary !== null && (
          <ConfirmButton
            size="small"
            loading={isBusy}
            label={t('syslogSnmp.stop')}
            question={t('syslogSnmp.stopSure')}
            onConfirm={stop}
          />
        )}
      </Flex>
    </Card>
  );
}

export default function MonitoringPage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/monitoring', { refetchInterval: ROLLOUT_REFRESH_MS });
  const [edited, edit] = useState<Protocol>();
  const refresh = (): void => void query.refetch();
  const close = (): void => {
    edit(undefined);
    refresh();
  };
  return (
    <Page title={t('nav.syslogSnmp')}>
      <LostSettings names={['syslog', 'snmp']} />
      <QueryResult query={query}>
        {({ rollout, syslog, snmp }) =>
          rollout.isManaged ? (
            <Rollout {...rollout}>
              <ProtocolCard
                name="syslog"
                summary={syslog && `${syslog.host}:${String(syslog.port)}`}
                edit={edit}
                refresh={refresh}
              />
              <ProtocolCard
                name="snmp"
                summary={snmp && t('syslogSnmp.snmp.summary', snmp)}
                edit={edit}
                refresh={refresh}
              />
            </Rollout>
          ) : (
            <Notice type="info" title={t('syslogSnmp.unmanaged')} />
          )
        }
      </QueryResult>
      {edited === 'syslog' && <SyslogDialog view={query.data} close={close} />}
      {edited === 'snmp' && <SnmpDialog view={query.data} close={close} />}
    </Page>
  );
}
