/** The partners, their keys and their co-signatures of the audit log. */
import { Button, Empty, Flex, Form, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { PartnerInput, PartnerView } from '#appliance/business/governance/sharing/schemas.ts';
import { dayOf } from '#cluster/base/calendar.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi, saveFile } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { SHARING_MANAGERS } from '../model/roles.ts';

const KEY_LENGTH_MAX = 20_000;
const EXPIRY_WARNING_MS = 30 * 86_400_000;
/** A certificate that never expires ends with the year 9999 in UTC (RFC 5280 4.1.2.5), which is 10000 east of it. */
const LAST_DAY_WALL_MS = Date.UTC(9999, 11, 31);
const KEY_FIELDS = {
  certificate: 'CERTIFICATE',
  signingKey: 'PUBLIC KEY',
  openPgpKey: 'PGP PUBLIC KEY BLOCK',
};
const CERTIFICATE_FILES = { server: 'server.pem', siteCa: 'site-ca.pem' };
const NEW_PARTNER: PartnerInput = { name: '', certificate: '', signingKey: '', openPgpKey: '' };

function PartnerForm(props: {
  readonly partner: PartnerView | undefined;
  readonly done: () => void;
  readonly close: () => void;
}): ReactNode {
  const { partner, done, close } = props;
  const t = useTexts();
  const [form] = Form.useForm<PartnerInput>();
  const send = async (body: PartnerInput, revision: string): Promise<void> => {
    await (partner === undefined
      ? callApi('POST /api/sharing/partners', { body })
      : callApi('PUT /api/sharing/partners/:partnerId', {
          params: { partnerId: partner.partnerId },
          body,
          revision,
        }));
    done();
  };
  return (
    <FormFrame<PartnerInput>
      title={partner?.name ?? t('sharing.newPartner')}
      width={680}
      form={form}
      initial={partner ?? NEW_PARTNER}
      revision={partner?.revision}
      send={send}
      close={close}
    >
      <p className="hint">{t('sharing.partnerHelp')}</p>
      <TextField name="name" label={t('sharing.partnerName')} maxLength={100} autoFocus />
      {(['certificate', 'signingKey', 'openPgpKey'] as const).map((name) => (
        <TextAreaField
          key={name}
          name={name}
          label={t(`sharing.${name}`)}
          extra={
            <FileButton
              size="small"
              type="link"
              label={t('sharing.fromFile')}
              onFile={async (file) => form.setFieldValue(name, await file.slice(0, KEY_LENGTH_MAX).text())}
            />
          }
          rows={2}
          className="message-text"
          placeholder={`-----BEGIN ${KEY_FIELDS[name]}-----`}
        />
      ))}
    </FormFrame>
  );
}

export function PartnerList(props: {
  readonly partners: readonly PartnerView[];
  readonly reload: () => void;
}): ReactNode {
  const { partners, reload } = props;
  const { t, dateTime } = useTranslator();
  const { settings } = useSite();
  const { send } = useAction({ reload });
  const [edited, setEdited] = useState<PartnerView | 'new'>();
  const mayManage = useHasRole(...SHARING_MANAGERS);
  const save = async (name: keyof typeof CERTIFICATE_FILES): Promise<void> => {
    saveFile(new Blob([(await callApi('GET /api/sharing/certificates'))[name]]), CERTIFICATE_FILES[name]);
  };
  return (
    <>
      <Flex wrap gap={8} align="center" className="gap-below">
        {mayManage && (
          <Button type="primary" onClick={() => setEdited('new')}>
            {t('sharing.newPartner')}
          </Button>
        )}
        {(['server', 'siteCa'] as const).map((name) => (
          <Button key={name} onClick={() => send(() => save(name))}>
            {t(`sharingFile.${name}`)}
          </Button>
        ))}
        <span className="hint">{t('sharing.portHelp', { port: settings.ports['partner'] ?? '' })}</span>
      </Flex>
      {partners.length === 0 ? (
        <Empty description={t('sharing.noPartner')} />
      ) : (
        <DataTable<PartnerView>
          rowKey="partnerId"
          rows={partners}
          columns={[
            column(t('sharing.partner'), 'name'),
            column(t('sharing.fingerprints'), ({ keys }) =>
              (['client', 'signing', 'openPgp'] as const).map((name) => (
                <div key={name} className="code wrap-anywhere">
                  {t(`sharingKey.${name}`)} {keys[name] || '–'}
                </div>
              )),
            ),
            column(t('sharing.certificateExpires'), ({ certificateExpiresWallMs: wallMs }) => (
              <Tag color={wallMs - nodeNowMs() < EXPIRY_WARNING_MS ? 'red' : 'default'}>
                {dayOf(Math.min(wallMs, LAST_DAY_WALL_MS), settings.zone)}
              </Tag>
            )),
            column(t('sharing.witnessed'), ({ witnessed }) =>
              witnessed.length === 0
                ? t('sharing.notWitnessed')
                : witnessed.map(({ logId, size, wallMs }) => (
                    <div key={logId}>
                      {t('sharing.witnessedLog', { logId, size })}
                      <div className="hint">{dateTime(wallMs)}</div>
                    </div>
                  )),
            ),
            column(
              t('common.actions'),
              (partner) => (
                <Flex gap={8}>
                  <SmallButton onClick={() => setEdited(partner)}>{t('common.edit')}</SmallButton>
                  <ConfirmButton
                    size="small"
                    label={t('common.remove')}
                    question={t('sharing.removeQuestion')}
                    onConfirm={() =>
                      send(() =>
                        callApi('DELETE /api/sharing/partners/:partnerId', {
                          params: { partnerId: partner.partnerId },
                        }),
                      )
                    }
                  />
                </Flex>
              ),
              { hidden: !mayManage },
            ),
          ]}
        />
      )}
      {edited !== undefined && (
        <PartnerForm
          partner={edited === 'new' ? undefined : edited}
          done={reload}
          close={() => setEdited(undefined)}
        />
      )}
    </>
  );
}
