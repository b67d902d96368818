/** One agreement: its terms, both signatures, revocation and consents. */
import { Alert, Button, Flex, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { AgreementView } from '#appliance/business/governance/sharing/schemas.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi, download } from '#web-admin/ui/api.ts';
import { TextAreaField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList } from '#web-admin/ui/layout.tsx';
import { PAGE_SIZE } from '#web-admin/ui/long-list.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { CONSENT_MANAGERS, SHARING_APPROVERS, SHARING_MANAGERS } from '../model/roles.ts';
import { hasEnded } from '#appliance/business/governance/sharing/model/terms.ts';
import { ConsentList } from './consent-list.tsx';
import { TermsView } from './terms.tsx';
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
  const query = useApi('GET /api/approvals', { query: { limit: PAGE_SIZE } });
  const again = (): void => {
    void query.refetch();
    reload();
  };
  const { send } = useAction({ reload: again });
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
        <Button type="primary" onClick={() => send(() => callApi('POST /api/approvals', { body }))}>
          {t('approval.ask')}
        </Button>
      )}
    </div>
  );
}

function PartnerSignature({ agreement: { agreementId }, reload }: Props): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { send } = useAction({ reload });
  const upload = async (file: Blob): Promise<unknown> => {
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
        <FileButton label={t('sharing.uploadSignature')} onFile={(file) => send(() => upload(file))} />
      )}
    </div>
  );
}

function Signatures({ agreement, reload }: Props): ReactNode {
  const { state, isSignedByPartner, signedByHospital: ours } = agreement;
  const { t, dateTime } = useTranslator();
  const ifOpen = (signing: ReactNode): ReactNode => (hasEnded(state) ? t('sharing.notSigned') : signing);
  const hospital =
    ours === null
      ? ifOpen(<HospitalApproval agreement={agreement} reload={reload} />)
      : t('sharing.signedBy', {
          requestedBy: ours.requestedBy,
          approvedBy: ours.approvedBy,
          time: dateTime(ours.wallMs),
        });
  const partner = isSignedByPartner
    ? t('sharing.signed')
    : ifOpen(<PartnerSignature agreement={agreement} reload={reload} />);
  const digest = <span className="code wrap-anywhere">{agreement.documentSha256}</span>;
  return (
    <FactList
      bordered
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
  const { send } = useAction();
  const [isRevoking, setRevoking] = useState(false);
  const params = { agreementId };
  const save = (content: 'document' | 'signedCopy', name: string): void => {
    send(() =>
      download('GET /api/sharing/agreements/:agreementId/file', { params, query: { content } }, name),
    );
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
          <TextAreaField name="reason" label={t('approval.why')} rows={2} maxLength={500} autoFocus />
        </FormFrame>
      )}
    </>
  );
}
