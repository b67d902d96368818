/** Hooks that send a change and show its progress and outcome. They differ in where an error appears. */
import { App, type FormInstance } from 'antd';
import { useState, type ReactNode } from 'react';
import { toApiError, type ApiError } from './api.ts';
import { errorText } from './error-text.ts';
import { showFieldErrors } from './form-errors.ts';
import { fixText, useI18n } from './i18n.tsx';
import { ErrorNotice } from './notice.tsx';

interface Action {
  readonly isBusy: boolean;
  /**
   * Runs `work` and shows any error.
   * @param done A text to show after success, or a function that receives the result. A plain text gets a green tick,
   *   so use `pending` for a change that is not live yet.
   */
  readonly send: <T>(
    work: () => Promise<T>,
    done?: string | { readonly pending: string } | ((value: T) => void),
  ) => void;
}

interface Options {
  /** Called after every attempt, because a failure may mean that another user's change came first. */
  readonly reload?: () => unknown;
}

function useSending(fail: (error: ApiError) => void, { reload }: Options): Action {
  const { t } = useI18n();
  const { message } = App.useApp();
  const [isBusy, setBusy] = useState(false);
  const send: Action['send'] = (work, done) => {
    setBusy(true);
    work()
      .then(
        (value) => {
          if (typeof done === 'string') void message.success(done);
          else if (typeof done === 'object') void message.info(done.pending);
          else done?.(value);
        },
        (problem: unknown) => {
          const error = toApiError(problem);
          if (error.body.code === 'PANEL_JOB_CANCELLED') void message.info(errorText(t, error));
          else fail(error);
        },
      )
      .finally(() => {
        setBusy(false);
        reload?.();
      });
  };
  return { isBusy, send };
}

/**
 * Shows an error as a toast, for buttons that have no room for a notice.
 * @param options.errorSeconds How long the toast stays. A user who is on a call needs more than the default.
 */
export function useAction(options: Options & { readonly errorSeconds?: number } = {}): Action {
  const { t, language } = useI18n();
  const { message } = App.useApp();
  return useSending((error) => {
    const fixes = (error.body.fields ?? []).map((field) => fixText(language, field));
    const show = error.body.code === 'PANEL_APPROVAL_REQUIRED' ? message.info : message.error;
    void show([errorText(t, error), ...fixes].join(' '), options.errorSeconds);
  }, options);
}

export interface Submission extends Action {
  /** The last attempt's error, which the caller must render. */
  readonly notice: ReactNode;
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** A conflict or a request for approval marks no field, and on a long form its notice would be below the window. */
function SubmissionNotice({ error }: { readonly error: ApiError }): ReactNode {
  const notice = <ErrorNotice error={error} />;
  const isUnmarked = ['PANEL_CONFLICT', 'PANEL_APPROVAL_REQUIRED'].includes(error.body.code);
  return isUnmarked ? <div ref={reveal}>{notice}</div> : notice;
}

/** Shows an error as a notice, and on the fields of `form` that it concerns. */
export function useSubmission(
  options: Options & { readonly form?: FormInstance | undefined } = {},
): Submission {
  const { form } = options;
  const i18n = useI18n();
  const [error, setError] = useState<ApiError>();
  const { isBusy, send } = useSending((failed) => {
    setError(showFieldErrors(form, i18n, failed));
  }, options);
  return {
    isBusy,
    notice: error === undefined ? null : <SubmissionNotice error={error} />,
    send: (work, done) => {
      setError(undefined);
      // Clear earlier server errors, which would otherwise stay on fields without validation rules.
      form?.setFields(form.getFieldsError().map(({ name }) => ({ name, errors: [] })));
      send(work, done);
    },
  };
}
