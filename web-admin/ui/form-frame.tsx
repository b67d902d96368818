/** Shared form behaviour: a busy state during submission, and server errors shown on their fields. */
import { Button, Form, Modal, type FormInstance } from 'antd';
import { useState, type ReactNode } from 'react';
import { toApiError, type ApiError } from './api.ts';
import { showFieldErrors } from './form-errors.ts';
import { useI18n, useTexts } from './i18n.tsx';
import { ErrorNotice } from './notice.tsx';

export interface Submission {
  readonly isBusy: boolean;
  readonly notice: ReactNode;
  /** Runs `work` and shows any error. Never rejects. */
  readonly send: <T>(work: () => Promise<T>, done: (value: T) => void) => void;
}

/**
 * Manages the submission of a form.
 * @param form The form on whose fields server errors are shown.
 */
export function useSubmission(form?: FormInstance): Submission {
  const i18n = useI18n();
  const [error, setError] = useState<ApiError>();
  const [isBusy, setBusy] = useState(false);
  const send = <T,>(work: () => Promise<T>, done: (value: T) => void): void => {
    setBusy(true);
    setError(undefined);
    // Clear earlier server errors, which would otherwise stay on fields without validation rules.
    form?.setFields(form.getFieldsError().map(({ name }) => ({ name, errors: [] })));
    work()
      .then(done, (problem: unknown) => {
        const failed = toApiError(problem);
        showFieldErrors(form, i18n, failed);
        setError(failed);
      })
      .finally(() => {
        setBusy(false);
      });
  };
  return { isBusy, notice: error === undefined ? null : <ErrorNotice error={error} />, send };
}

interface FrameProps<T extends object> {
  readonly title: string;
  readonly initial: Partial<T>;
  readonly send: (values: T) => Promise<unknown>;
  /** Closes the dialog. Also called after a successful save. */
  readonly close: () => void;
  /** Called instead of `close` after a successful save. */
  readonly onSaved?: () => void;
  readonly saveText?: string;
  /** In pixels. */
  readonly width?: number;
  /** Shown to the left of the buttons. */
  readonly extra?: ReactNode;
  /** A form instance created by the parent, if it needs one. */
  readonly form?: FormInstance<T>;
  readonly children: ReactNode;
}

export function FormFrame<T extends object>(props: FrameProps<T>): ReactNode {
  const { title, initial, close, saveText, width = 520, extra, children } = props;
  const t = useTexts();
  const [own] = Form.useForm<T>();
  const form = props.form ?? own;
  const { isBusy, notice, send } = useSubmission(form);
  return (
    <Modal
      open
      title={title}
      width={width}
      // A click outside the dialog must not discard the input.
      mask={{ closable: false }}
      onCancel={close}
      footer={
        <>
          {extra}
          <Button
            type="primary"
            loading={isBusy}
            onClick={() => {
              form.submit();
            }}
          >
            {saveText ?? t('common.save')}
          </Button>
        </>
      }
    >
      <Form
        form={form}
        layout="vertical"
        requiredMark={false}
        initialValues={initial}
        onFinish={(values: T) => {
          send(() => props.send(values), props.onSaved ?? close);
        }}
      >
        {children}
        {notice}
      </Form>
    </Modal>
  );
}
