/** The partners, their keys and their co-signatures of the audit log. */
import { Button, Empty, Flex, Form, Input, Popconfirm, Table, Tag, Upload } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi, saveFile } from '#web-admin/ui/api.ts';
import { dateText, timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { PartnerInput, PartnerView } from '../api.ts';
import { SHARING_MANAGERS } from '../model/roles.ts';
import { useAction } from './use-action.ts';

const KEY_LENGTH_MAX = 20_000;
const EXPIRY_WARNING_MS = 30 * 86_400_000;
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
  const send = async (body: PartnerInput): Promise<void> => {
    await (partner === undefined
      ? callApi('POST /api/sharing/partners', { body })
      : callApi('PUT /api/sharing/partners/:partnerId', { params: { partnerId: partner.partnerId }, body }));
    done();
  };
  return (
    <FormFrame<PartnerInput>
      title={partner?.name ?? t('sharing.newPartner')}
      width={680}
      form={form}
      initial={partner ?? NEW_PARTNER}
      send={send}
      close={close}
    >
      <p className="hint">{t('sharing.partnerHelp')}</p>
      <Form.Item name="name" label={t('sharing.partnerName')}>
        <Input maxLength={100} autoFocus />
      </Form.Item>
      {(['certificate', 'signingKey', 'openPgpKey'] as const).map((name) => (
        <Form.Item
          key={name}
          name={name}
          label={t(`sharing.${name}`)}
          extra={
            <Upload
              showUploadList={false}
              beforeUpload={async (file) => {
                form.setFieldValue(name, await file.slice(0, KEY_LENGTH_MAX).text());
                return false;
              }}
            >
              <Button size="small" type="link">
                {t('sharing.fromFile')}
              </Button>
            </Upload>
          }
        >
          <Input.TextArea
            rows={2}
            className="message-text"
            placeholder={`-----BEGIN ${KEY_FIELDS[name]}-----`}
          />
        </Form.Item>
      ))}
    </FormFrame>
  );
}

export function PartnerList(props: {
  readonly partners: readonly PartnerView[];
  readonly reload: () => void;
}): ReactNode {
  const { partners, reload } = props;
  const t = useTexts();
  const { account, settings } = useSite();
  const act = useAction(reload);
  const [edited, setEdited] = useState<PartnerView | 'new'>();
  const mayManage = hasRole(account, ...SHARING_MANAGERS);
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
          <Button key={name} onClick={() => act(save(name))}>
            {t(`sharingFile.${name}`)}
          </Button>
        ))}
        <span className="hint">{t('sharing.portHelp', { port: settings.ports['partner'] ?? '' })}</span>
      </Flex>
      {partners.length === 0 ? (
        <Empty description={t('sharing.noPartner')} />
      ) : (
        <Table<PartnerView>
          size="small"
          rowKey="partnerId"
          dataSource={partners}
          pagination={false}
          columns={[
            { title: t('sharing.partner'), dataIndex: 'name' },
            {
              title: t('sharing.fingerprints'),
              render: (_, { keys }) =>
                (['client', 'signing', 'openPgp'] as const).map((name) => (
                  <div key={name} className="code wrap-anywhere">
                    {t(`sharingKey.${name}`)} {keys[name] || '–'}
                  </div>
                )),
            },
            {
              title: t('sharing.certificateExpires'),
              render: (_, { certificateExpiresWallMs: wallMs }) => (
                <Tag color={wallMs - nodeNowMs() < EXPIRY_WARNING_MS ? 'red' : 'default'}>
                  {dateText(wallMs, settings.zone)}
                </Tag>
              ),
            },
            {
              title: t('sharing.witnessed'),
              render: (_, { witnessed }) =>
                witnessed.length === 0
                  ? t('sharing.notWitnessed')
                  : witnessed.map(({ logId, size, wallMs }) => (
                      <div key={logId}>
                        {t('sharing.witnessedLog', { logId, size })}
                        <div className="hint">{timeText(wallMs, settings.zone, true)}</div>
                      </div>
                    )),
            },
            {
              title: t('sharing.actions'),
              hidden: !mayManage,
              render: (_, partner) => (
                <Flex gap={8}>
                  <Button size="small" onClick={() => setEdited(partner)}>
                    {t('sharing.edit')}
                  </Button>
                  <Popconfirm
                    title={t('sharing.removeQuestion')}
                    onConfirm={() =>
                      act(
                        callApi('DELETE /api/sharing/partners/:partnerId', {
                          params: { partnerId: partner.partnerId },
                        }),
                      )
                    }
                  >
                    <Button size="small">{t('sharing.remove')}</Button>
                  </Popconfirm>
                </Flex>
              ),
            },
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
