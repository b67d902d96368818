/** Loading, empty and error states of a page. */
import type { UseQueryResult } from '@tanstack/react-query';
import { Alert, Button, Empty, Skeleton, type AlertProps } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import type { ApiError } from './api.ts';
import { ApprovalReason } from './approval-reason.tsx';
import { knownErrorText } from './error-text.ts';
import { fixText, useI18n, useTexts } from './i18n.tsx';
import { useQueryError } from './queries.tsx';

/** A message above the content that it concerns. */
export function Notice(props: AlertProps): ReactNode {
  return <Alert showIcon className="gap-below" {...props} />;
}

export function ErrorNotice({
  error,
  again,
}: {
  readonly error: ApiError;
  readonly again?: () => void;
}): ReactNode {
  const { t, language } = useI18n();
  const { code, message, action, unexplainedApprovalId: approvalId } = error.body;
  const known = knownErrorText(t, error.body);
  const isWaiting = code === 'PANEL_APPROVAL_REQUIRED';
  return (
    <Alert
      type={isWaiting ? 'info' : 'error'}
      showIcon
      role="alert"
      title={known ?? message}
      description={
        <>
          {known === undefined ? action : null} {!isWaiting && <span className="code">{code}</span>}
          {approvalId !== undefined && <ApprovalReason key={approvalId} approvalId={approvalId} />}
          {(error.body.fields ?? []).map(({ path, problem, ...advice }) => (
            <div key={`${path} ${problem}`}>
              {/* Show only the fix for request errors (worded by the validation library) and in Chinese (problems are English only). */}
              <b>{path}</b>{' '}
              {code === 'PANEL_BAD_REQUEST' || language !== 'en'
                ? fixText(language, advice)
                : `${problem}. ${advice.fix}`}
            </div>
          ))}
        </>
      }
      action={again === undefined ? null : <Button onClick={again}>{t('common.again')}</Button>}
    />
  );
}

const SLOW_MS = 3000;

/** The skeleton is still at first, because its animation repaints every frame while the page is busiest. */
function Loading(): ReactNode {
  const t = useTexts();
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = window.setTimeout(() => setSlow(true), SLOW_MS);
    return () => window.clearTimeout(timer);
  }, []);
  return (
    <div aria-live="polite">
      {isSlow && <p className="hint">{t('common.slow')}</p>}
      <Skeleton active={isSlow} paragraph={{ rows: 6 }} />
    </div>
  );
}

export function QueryResult<T>(props: {
  readonly query: UseQueryResult<T>;
  /** By default, an empty array counts as empty if `emptyText` is given. */
  readonly isEmpty?: (value: T) => boolean;
  readonly emptyText?: string | undefined;
  readonly children: (value: T) => ReactNode;
}): ReactNode {
  const { query, isEmpty, emptyText, children } = props;
  const t = useTexts();
  const { data: value } = query;
  const error = useQueryError(query);
  const notice =
    error === undefined ? null : <ErrorNotice error={error} again={() => void query.refetch()} />;
  if (value === undefined) return notice ?? <Loading />;
  const showsEmpty =
    isEmpty?.(value) ?? (emptyText !== undefined && Array.isArray(value) && value.length === 0);
  return (
    <>
      {notice}
      {showsEmpty ? <Empty description={emptyText ?? t('common.nothing')} /> : children(value)}
    </>
  );
}
