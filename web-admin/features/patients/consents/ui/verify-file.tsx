/** Verifies an uploaded PDF. */
import { Alert } from 'antd';
import { useState, type ReactNode } from 'react';
import { VERIFIED_BYTES_MAX } from '#cluster/schema/consent-types.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList } from '#web-admin/ui/layout.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { toBase64 } from '#web-admin/ui/upload.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

type Checked = ApiResponse<'POST /api/consents/verify'> & { readonly name: string };

function Report({ checked: { name, verification, issued } }: { readonly checked: Checked }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { result, signer, issuer, timeStampAuthority, timeStampWallMs, isDemo } = verification;
  const record = issued && (
    <a href={`#/consents/${issued.id}`}>
      {t(`consentDocument.${issued.kind}`)}: {t(`consentState.${issued.state}`)}
    </a>
  );
  const items = [
    { label: t('consents.file'), children: name },
    { label: t('consents.signer'), children: signer },
    { label: t('consents.issuer'), children: issuer },
    {
      label: t('consents.timeStamp'),
      children: timeStampWallMs === null ? '' : dateTime(timeStampWallMs),
    },
    { label: t('consents.timeStampAuthority'), children: timeStampAuthority },
    { label: t('consents.record'), children: record ?? t('consents.notIssued') },
  ];
  return (
    <>
      <Notice type={result === 'valid' ? 'success' : 'error'} title={t(`pdfResult.${result}`)} />
      {issued?.state === 'withdrawn' && <Notice type="warning" title={t('consents.wasWithdrawn')} />}
      {isDemo && <Notice type="warning" title={t('consents.demo')} />}
      <FactList bordered items={items.filter(({ children }) => children !== '')} />
    </>
  );
}

export function VerifyFile(): ReactNode {
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const [checked, setChecked] = useState<Checked | 'tooLarge'>();
  const verify = (file: File): void => {
    const isTooLarge = file.size > VERIFIED_BYTES_MAX;
    setChecked(isTooLarge ? 'tooLarge' : undefined);
    if (isTooLarge) return;
    send(
      async () => callApi('POST /api/consents/verify', { body: { base64: await toBase64(file) } }),
      (answer) => setChecked({ ...answer, name: file.name }),
    );
  };
  return (
    <>
      <p>{t('consents.verifyHelp')}</p>
      <div className="gap-below">
        <FileButton
          type="primary"
          accept="application/pdf"
          loading={isBusy}
          label={t('consents.chooseFile')}
          onFile={verify}
        />
      </div>
      {notice}
      {checked === 'tooLarge' ? (
        <Alert showIcon type="error" title={t('consents.tooLarge')} />
      ) : (
        checked && <Report checked={checked} />
      )}
    </>
  );
}
