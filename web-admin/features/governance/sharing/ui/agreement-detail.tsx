/** One agreement: its terms, both signatures, revocation and consents. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Descriptions, Flex, Form, Input, Tag, Upload } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi, download } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PAGE_SIZE } from '#web-admin/ui/long-list.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import type { AgreementView } from '../api.ts';
import { CONSENT_MANAGERS, SHARING_APPROVERS, SHARING_MANAGERS } from '../model/roles.ts';
import { hasEnded } from '../model/terms.ts';
import { ConsentList } from './consent-list.tsx';
import { TermsView } from './terms.tsx';
import { useAction } from './use-action.ts';
import { Approval } from '../../../platform/accounts/ui/approval.tsx';

interface Props {
  readonly agreement: AgreementView;
  readonly reload: () => void;
}

const REQUEST_HOURS = 72;
/** That of an RSA key with 8192 bits. */
const SIGNATURE_BYTES_MAX = 1024;
const COLOURS = {
  unsigned: 'gold',
  scheduled: 'blue',
  active: 'green',
  expired: 'default',
  revoked: 'default',
  invalid: 'red',
};

export function StateTag({ state }: Pick<AgreementView, 'state'>): ReactNode {
  const t = useTexts();
  return <Tag color={COLOURS[state]}>{t(`agreementState.${state}`)}</Tag>;
}

function HospitalApproval({ agreement: { agreementId, title, partnerName }, reload }: Props): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useQuery({
    queryKey: ['approvals', 'sharing'],
    queryFn: () => callApi('GET /api/approvals', { query: { limit: PAGE_SIZE } }),
  });
  const again = (): void => {
    void query.refetch();
    reload();
  };
  const act = useAction(again);
  useReloadOnChange(again);
  const request = query.data?.find(
    ({ kind, subject }) => kind === 'sharingAgreement' && subject === agreementId,
  );
  const body = {
    kind: 'sharingAgreement',
    subject: agreementId,
    reason: `${title} · ${partnerName}`,
    hours: REQUEST_HOURS,
  } as const;
  return (
    <div>
      {request ? (
        <Approval key={request.approvalId} one={request} done={again} />
      ) : (
        <p>{t('sharing.hospitalHelp')}</p>
      )}
      {hasRole(account, ...SHARING_MANAGERS) && request?.state !== 'pending' && (
        <Button type="primary" onClick={() => act(callApi('POST /api/approvals', { body }))}>
          {t('approval.ask')}
        </Button>
      )}
    </div>
  );
}

function PartnerSignature({ agreement: { agreementId }, reload }: Props): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const act = useAction(reload);
  const send = async (file: Blob): Promise<unknown> => {
    const bytes = new Uint8Array(await file.slice(0, SIGNATURE_BYTES_MAX).arrayBuffer());
    return callApi('POST /api/sharing/agreements/:agreementId/partner-signature', {
      params: { agreementId },
      body: { signature: btoa(String.fromCharCode(...bytes)) },
    });
  };
  return (
    <div>
      <p>{t('sharing.partnerSignHelp')}</p>
      <p className="code">openssl dgst -sha256 -sign signing.key -out agreement.sig agreement.json</p>
      {hasRole(account, ...SHARING_MANAGERS) && (
        <Upload
          showUploadList={false}
          beforeUpload={(file) => {
            act(send(file));
            return false;
          }}
        >
          <Button>{t('sharing.uploadSignature')}</Button>
        </Upload>
      )}
    </div>
  );
}

function Signatures({ agreement, reload }: Props): ReactNode {
  const { state, isSignedByPartner, signedByHospital: ours } = agreement;
  const t = useTexts();
  const { zone } = useSite().settings;
  const ifOpen = (signing: ReactNode): ReactNode => (hasEnded(state) ? t('sharing.notSigned') : signing);
  const hospital =
    ours === null
      ? ifOpen(<HospitalApproval agreement={agreement} reload={reload} />)
      : t('sharing.signedBy', {
          requestedBy: ours.requestedBy,
          approvedBy: ours.approvedBy,
          time: timeText(ours.wallMs, zone, true),
        });
  const partner = isSignedByPartner
    ? t('sharing.signed')
    : ifOpen(<PartnerSignature agreement={agreement} reload={reload} />);
  const digest = <span className="code wrap-anywhere">{agreement.documentSha256}</span>;
  return (
    <Descriptions
      bordered
      size="small"
      column={1}
      items={[
        { key: 'hospital', label: t('sharing.hospitalSignature'), children: hospital },
        { key: 'partner', label: t('sharing.partnerSignature'), children: partner },
        { key: 'digest', label: t('sharing.digest'), children: digest },
      ]}
    />
  );
}

export function AgreementDetail({ agreement, reload }: Props): ReactNode {
  const { agreementId, title, state, partnerName, terms, policy } = agreement;
  const t = useTexts();
  const { account } = useSite();
  const act = useAction();
  const [isRevoking, setRevoking] = useState(false);
  const params = { agreementId };
  const save = (content: 'document' | 'signedCopy', name: string): void => {
    act(download('GET /api/sharing/agreements/:agreementId/file', { params, query: { content } }, name));
  };
  return (
    <>
      <div className="page-head">
        <h1>
          {title} <StateTag state={state} />
        </h1>
        <Flex wrap gap={8}>
          <Button onClick={() => save('document', 'agreement.json')}>{t('sharingFile.document')}</Button>
          <Button onClick={() => save('signedCopy', 'agreement-signed.json')}>
            {t('sharingFile.signedCopy')}
          </Button>
          {hasRole(account, ...SHARING_APPROVERS) && state !== 'revoked' && state !== 'expired' && (
            <Button onClick={() => setRevoking(true)}>{t('sharing.revoke')}</Button>
          )}
        </Flex>
      </div>
      {state === 'invalid' && <Alert type="error" showIcon title={t('sharing.invalidHelp')} />}
      <TermsView partnerName={partnerName} terms={terms} policy={policy} />
      <Signatures agreement={agreement} reload={reload} />
      {hasRole(account, ...CONSENT_MANAGERS) && <ConsentList agreement={agreement} />}
      {isRevoking && (
        <FormFrame<{ reason: string }>
          title={t('sharing.revoke')}
          initial={{ reason: '' }}
          saveText={t('sharing.revoke')}
          send={(body) =>
            callApi('POST /api/sharing/agreements/:agreementId/revoke', { params, body }).then(reload)
          }
          close={() => setRevoking(false)}
        >
          <p>{t('sharing.revokeHelp')}</p>
          <Form.Item name="reason" label={t('approval.why')}>
            <Input.TextArea rows={2} maxLength={500} autoFocus />
          </Form.Item>
        </FormFrame>
      )}
    </>
  );
}
