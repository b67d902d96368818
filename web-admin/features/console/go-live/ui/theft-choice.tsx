/** The dialog in which the hospital chooses between Tang and the risk that a stolen server opens its disks. */
import { Button, Modal } from 'antd';
import type { ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';

export function TheftDialog({ close }: { readonly close: () => void }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/go-live/theft-risk');
  const { isBusy, notice, send } = useSubmission();
  const save = (isAccepted: boolean): void =>
    send(() => callApi('PUT /api/go-live/theft-risk', { body: { isAccepted } }).then(() => query.refetch()));
  return (
    <Modal open title={t('operationStep.goLive.theft')} footer={null} onCancel={close}>
      <p>{t('goLive.theft.tang')}</p>
      <p>{t('goLive.theft.tpm')}</p>
      {notice}
      <QueryResult query={query}>
        {({ isAccepted }) => (
          <>
            {isAccepted && <Notice type="info" title={t('goLive.theft.accepted')} />}
            <Button loading={isBusy} onClick={() => save(!isAccepted)}>
              {t(isAccepted ? 'goLive.theft.withdraw' : 'goLive.theft.accept')}
            </Button>
          </>
        )}
      </QueryResult>
    </Modal>
  );
}
