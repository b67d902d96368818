/** Shows what a phone needs to register, and replaces its password. */
import { Alert, Button, Modal, Typography } from 'antd';
import { useState, type ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList } from '#web-admin/ui/layout.tsx';
import type { Credentials } from '../schemas.ts';
import { useSaving } from './use-devices.ts';
import { useProvisioningOrigin } from './use-provisioning-origin.ts';

export function Copyable({ text }: { readonly text: string }): ReactNode {
  return (
    <Typography.Text copyable className="config wrap-anywhere">
      {text}
    </Typography.Text>
  );
}

export function CredentialsDialog(props: {
  readonly credentials: Credentials;
  readonly onClose: () => void;
}): ReactNode {
  const t = useTexts();
  const saving = useSaving();
  const origin = useProvisioningOrigin();
  const { isBusy, notice, send } = useSubmission();
  const [shown, setShown] = useState<Credentials & { readonly needsRestart?: boolean }>(props.credentials);
  const { id, extension, user, password, servers, drServers, port, isEncrypted, provisioningPath } = shown;
  const reset = (isDeviceRevoked: boolean) => () => {
    send(
      () => saving(callApi('POST /api/phones/:id/password', { params: { id }, body: { isDeviceRevoked } })),
      setShown,
    );
  };
  const nextStep = provisioningPath === null ? 'phone.byHand' : 'phone.nextStep';
  const withPort = (addresses: readonly string[]): string =>
    addresses.map((one) => `${one}:${String(port)}`).join(', ');
  const rows = [
    [t('phone.user'), <Copyable key="user" text={user} />],
    [t('phone.password'), password === null ? t('phone.hashOnly') : <Copyable text={password} />],
    [t('phone.servers'), withPort(servers)],
    [t('phone.drServers'), withPort(drServers)],
    [t('phone.encryption'), t(isEncrypted ? 'phoneMedia.srtp' : 'phoneMedia.rtp')],
    [t('phone.ownUrl'), provisioningPath === null ? '' : <Copyable text={`${origin}${provisioningPath}`} />],
  ] as const;
  return (
    <Modal
      open
      width={640}
      title={t('phone.credentialsOf', { extension })}
      onCancel={props.onClose}
      footer={
        <span className="row-acts">
          {provisioningPath === null ? null : (
            <ConfirmButton
              danger
              disabled={isBusy}
              label={t('phone.revoke')}
              question={t('phone.revokeSure')}
              onConfirm={reset(true)}
            />
          )}
          <ConfirmButton
            loading={isBusy}
            label={t('phone.reset')}
            question={t('phone.resetSure')}
            onConfirm={reset(false)}
          />
          <Button type="primary" onClick={props.onClose}>
            {t('common.close')}
          </Button>
        </span>
      }
    >
      <FactList
        bordered
        className="gap-below"
        items={rows.flatMap(([label, children]) => (children === '' ? [] : { key: label, label, children }))}
      />
      {notice ?? (
        <Alert
          showIcon
          type={shown.needsRestart === true ? 'warning' : 'info'}
          title={t(shown.needsRestart === true ? 'phone.needsRestart' : nextStep)}
        />
      )}
    </Modal>
  );
}
