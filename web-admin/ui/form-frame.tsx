/** What all forms have in common: they say at each field what the server finds wrong with it, and are busy meanwhile. */
import { Button, Form, Modal, type FormInstance } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ApiError } from './api.ts';
import { showFieldErrors } from './form-errors.ts';
import { useSpoken, useTexts } from './i18n.tsx';
import { ErrorNotice } from './notice.tsx';
import { toApiError } from './use-query.ts';

export interface Sending {
  readonly isBusy: boolean;
  readonly notice: ReactNode;
  /** Never rejects. */
  readonly send: <T>(work: () => Promise<T>, done: (value: T) => void) => void;
}

/** @param form whose fields say what is wrong with them */
export function useSending(form?: FormInstance): Sending {
  const spoken = useSpoken();
  const [error, setError] = useState<ApiError>();
  const [isBusy, setBusy] = useState(false);
  const send = <T,>(work: () => Promise<T>, done: (value: T) => void): void => {
    setBusy(true);
    setError(undefined);
    // What the server has said of a field without rules would stand there for ever.
    form?.setFields(form.getFieldsError().map(({ name }) => ({ name, errors: [] })));
    work()
      .then(done, (problem: unknown) => {
        const failed = toApiError(problem);
        showFieldErrors(form, spoken, failed);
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
  /** Closes the window, also when all is saved. */
  readonly close: () => void;
  readonly saveText?: string;
  /** Left of the buttons. */
  readonly extra?: ReactNode;
  /** When it is made by whoever shows the window. */
  readonly form?: FormInstance<T>;
  readonly children: ReactNode;
}

export function FormFrame<T extends object>(props: FrameProps<T>): ReactNode {
  const { title, initial, close, saveText, extra, children } = props;
  const t = useTexts();
  const [own] = Form.useForm<T>();
  const form = props.form ?? own;
  const { isBusy, notice, send } = useSending(form);
  return (
    <Modal
      open
      title={title}
      // A click beside the window would lose what was filled in.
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
          send(() => props.send(values), close);
        }}
      >
        {children}
        {notice}
      </Form>
    </Modal>
  );
}
