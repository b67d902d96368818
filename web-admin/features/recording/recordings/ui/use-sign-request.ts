import { App } from 'antd';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApprovalKey } from '../../keys/ui/approval-key.tsx';
import type { RequestView } from '../schemas.ts';

const WARNING_SECONDS = 8;

/**
 * Returns a function that signs the user's new request, and says what happens next. It never rejects: a request that
 * cannot be signed now is kept, and its card offers to sign it and shows any error.
 */
export function useSignRequest(done: () => void): (request: RequestView) => Promise<void> {
  const t = useTexts();
  const { message } = App.useApp();
  const { signStatement } = useApprovalKey();
  return async ({ requestId, grant }) => {
    try {
      const body = { decision: 'sign', approval: await signStatement(grant) } as const;
      await callApi('POST /api/recording-requests/:requestId/decision', { params: { requestId }, body });
      void message.info(t('callAudio.sent'));
    } catch {
      void message.warning(t('callAudio.unsigned'), WARNING_SECONDS);
    }
    done();
  };
}
