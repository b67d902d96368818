/** The section of the Network page for the host name and the hospital's certificates. */
import { Card, Flex } from 'antd';
import type { ReactNode } from 'react';
import type { ApiResponse, Body } from '#web-admin/http/contract.ts';
import { callApi, saveFile } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { CheckboxField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList, Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ListField } from '../../network/ui/list-field.tsx';
import { CERTIFICATE_USES } from '../model/names.ts';
import { LostSettings } from './lost-settings.tsx';
import { PemField } from './pem-field.tsx';
import { Rollout, ROLLOUT_REFRESH_MS } from './rollout.tsx';

type Row = ApiResponse<'GET /api/certificates'>['uses'][number];
type RequestBody = Body<'POST /api/certificates/requests'>;

async function downloadRequest(body: RequestBody): Promise<void> {
  const { request } = await callApi('POST /api/certificates/requests', { body });
  saveFile(new Blob([request]), `${body.names[0] ?? 'wardline'}.csr`);
}

interface ActionProps {
  readonly revisions: Readonly<Record<string, string>>;
  readonly reload: () => void;
}

function NameActions({
  hostName,
  revisions,
  reload,
}: ActionProps & { readonly hostName: string | null }): ReactNode {
  const t = useTexts();
  return (
    <Flex gap={8} wrap className="gap-below">
      <DialogButton label={t('certificates.changeHostName')} onClosed={reload}>
        {(close) => (
          <FormFrame<{ hostName: string }>
            title={t('certificates.changeHostName')}
            initial={{ hostName: hostName ?? '' }}
            saveText={t('siteSettings.save')}
            revision={revisions['hostName']}
            send={(body, revision) => callApi('PUT /api/host-name', { body, revision })}
            close={close}
          >
            <TextField
              name="hostName"
              label={t('certificates.hostName')}
              extra={t('certificates.hostNameHelp')}
              required
            />
          </FormFrame>
        )}
      </DialogButton>
      <DialogButton label={t('certificates.request')}>
        {(close) => (
          <FormFrame<RequestBody>
            title={t('certificates.request')}
            initial={{ names: hostName === null ? [] : [hostName], hasAddresses: true }}
            saveText={t('common.download')}
            send={downloadRequest}
            close={close}
          >
            <p className="hint">{t('certificates.requestHelp')}</p>
            <ListField name="names" label={t('certificates.names')} />
            <CheckboxField name="hasAddresses" label={t('certificates.hasAddresses')} />
          </FormFrame>
        )}
      </DialogButton>
    </Flex>
  );
}

function RowActions({ use, certificates, revisions, reload }: Row & ActionProps): ReactNode {
  const t = useTexts();
  const title = t(`siteSetting.${use}`);
  return (
    <Flex gap={8}>
      <DialogButton size="small" label={t('certificates.upload')} onClosed={reload}>
        {(close) => (
          <FormFrame<{ pem: string }>
            title={title}
            width={680}
            saveText={t('siteSettings.save')}
            revision={revisions[use]}
            send={({ pem }, revision) => callApi('PUT /api/certificates', { body: { use, pem }, revision })}
            close={close}
          >
            <p className="hint">
              {t(use === 'carrierCas' ? 'certificates.casHelp' : 'certificates.pemHelp')}
            </p>
            <PemField name="pem" label={t('certificates.certificate')} required />
          </FormFrame>
        )}
      </DialogButton>
      {certificates.length > 0 && (
        <DialogButton size="small" danger label={t('common.remove')} onClosed={reload}>
          {(close) => (
            <FormFrame
              title={title}
              saveText={t('common.remove')}
              send={() => callApi('DELETE /api/certificates/:use', { params: { use } })}
              close={close}
            >
              <p>{t('certificates.removeHelp')}</p>
            </FormFrame>
          )}
        </DialogButton>
      )}
    </Flex>
  );
}

export default function CertificatesPage(): ReactNode {
  const { t, dateTime } = useTranslator();
  const query = useApi('GET /api/certificates', { refetchInterval: ROLLOUT_REFRESH_MS });
  const reload = (): void => void query.refetch();
  const describe = ({ use, certificates }: Row): ReactNode =>
    certificates.length === 0
      ? t(use === 'carrierCas' ? 'siteSettings.notSet' : 'certificates.selfSigned')
      : certificates.map(({ names, issuer, expiresWallMs, fingerprint }) => (
          <div key={fingerprint} title={`SHA-256 ${fingerprint}`}>
            {t('certificates.summary', { names, issuer, time: dateTime(expiresWallMs) })}
          </div>
        ));
  return (
    <Page title={t('nav.certificates')} help={t('certificates.help')}>
      <LostSettings names={['hostName', ...CERTIFICATE_USES]} />
      <QueryResult query={query}>
        {({ hostName, uses, rollout }) => (
          <Rollout {...rollout}>
            <Card size="small">
              <FactList
                className="gap-below"
                items={[
                  { label: t('certificates.hostName'), children: hostName ?? t('siteSettings.notSet') },
                ]}
              />
              <NameActions hostName={hostName} revisions={rollout.revisions} reload={reload} />
              <DataTable<Row>
                rowKey="use"
                rows={uses}
                columns={[
                  column(t('certificates.use'), ({ use }) => t(`certificates.use.${use}`)),
                  column(t('certificates.certificate'), describe),
                  column(t('common.actions'), (row) => (
                    <RowActions {...row} revisions={rollout.revisions} reload={reload} />
                  )),
                ]}
              />
            </Card>
          </Rollout>
        )}
      </QueryResult>
    </Page>
  );
}
