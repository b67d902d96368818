import { Button, Flex, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi } from './api.ts';
import { errorText } from './error-text.ts';
import { useTexts } from './i18n.tsx';

/** Adds a reason to the request that saving a form has filed. It is shown inside that form, and so is not a form itself. */
export function ApprovalReason({ approvalId }: { readonly approvalId: string }): ReactNode {
  const t = useTexts();
  const [reason, setReason] = useState('');
  const [isSent, setSent] = useState(false);
  const [problem, setProblem] = useState<string>();
  const send = (): void => {
    if (reason.trim() === '') return;
    callApi('POST /api/approvals/:approvalId/reason', { params: { approvalId }, body: { reason } }).then(
      () => setSent(true),
      (error: unknown) => setProblem(errorText(t, error)),
    );
  };
  if (isSent) return <p>{t('approval.explained')}</p>;
  return (
    <>
      <Flex gap={8}>
        <Input
          aria-label={t('approval.explainWhy')}
          placeholder={t('approval.explainWhy')}
          maxLength={500}
          value={reason}
          onChange={({ target }) => setReason(target.value)}
          onPressEnter={(event) => {
            event.preventDefault();
            send();
          }}
        />
        <Button onClick={send}>{t('approval.explain')}</Button>
      </Flex>
      {problem !== undefined && <p className="bad-text">{problem}</p>}
    </>
  );
}
