import type { ReactNode } from 'react';
import type { Body } from '../http/contract.ts';
import { callApi } from './api.ts';
import { TextAreaField } from './fields.tsx';
import { FormFrame } from './form-frame.tsx';
import { useTexts } from './i18n.tsx';

/** A dialog that asks for a reason and requests a second person's approval. */
export function ApprovalRequest(props: {
  readonly title: string;
  readonly request: Omit<Body<'POST /api/approvals'>, 'reason'>;
  readonly reasonLabel?: string;
  readonly initialReason?: string;
  readonly onSent?: () => unknown;
  readonly close: () => void;
  /** Explains the request. */
  readonly children?: ReactNode;
}): ReactNode {
  const t = useTexts();
  const {
    title,
    request,
    reasonLabel = t('approval.why'),
    initialReason = '',
    onSent,
    close,
    children,
  } = props;
  const send = async ({ reason }: { readonly reason: string }): Promise<void> => {
    await callApi('POST /api/approvals', { body: { ...request, reason } });
    await onSent?.();
  };
  return (
    <FormFrame
      title={title}
      initial={{ reason: initialReason }}
      saveText={t('approval.send')}
      send={send}
      close={close}
    >
      {children}
      <TextAreaField name="reason" label={reasonLabel} required rows={3} maxLength={500} autoFocus />
    </FormFrame>
  );
}
