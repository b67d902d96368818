/** Forms that save themselves: a busy state during submission, and server errors shown on their fields. */
import { useQueryClient } from '@tanstack/react-query';
import { Button, Flex, Form, Modal, type FormInstance } from 'antd';
import { useState, type ReactNode } from 'react';
import { useSubmission, type Submission } from './actions.tsx';
import { toApiError } from './api.ts';
import { SubmitButton } from './buttons.tsx';
import { useTexts } from './i18n.tsx';
import { useLeaveWarning } from './leave-warning.ts';
import { useLivePart } from './live.ts';
import { Notice } from './notice.tsx';
import { useMergedRevision } from './use-merged-revision.ts';

interface FrameProps<T extends object> {
  readonly title: string;
  readonly initial?: Partial<T>;
  /** That of the settings from which `initial` is taken. If it changes, the dialog says so, and keeps the user's input. */
  readonly revision?: string | undefined;
  readonly send: (values: T, revision: string) => Promise<unknown>;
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

/** A submission that warns before the user leaves a changed form. Pass `onValuesChange` to the form. */
export function useGuardedSubmission(
  form: FormInstance,
): Submission & { readonly isChanged: boolean; readonly onValuesChange: () => void } {
  const client = useQueryClient();
  const submission = useSubmission({ form });
  const [isChanged, setChanged] = useState(false);
  useLeaveWarning(isChanged);
  return {
    ...submission,
    isChanged,
    onValuesChange: () => setChanged(true),
    send: (work, done) => {
      // The work may itself open another page.
      setChanged(false);
      submission.send(
        () =>
          work().catch((error: unknown) => {
            const { code, isKept } = toApiError(error).body;
            setChanged(isKept !== true);
            if (code.endsWith('_CONFLICT')) void client.invalidateQueries();
            throw error;
          }),
        done,
      );
    },
  };
}

/** A form in a dialog. */
export function FormFrame<T extends object>(props: FrameProps<T>): ReactNode {
  const { title, initial = {}, close, saveText, width = 520, extra, children } = props;
  const t = useTexts();
  const [own] = Form.useForm<T>();
  const form = props.form ?? own;
  const { isBusy, isChanged, notice, send, onValuesChange } = useGuardedSubmission(form);
  const { revision, isMerged } = useMergedRevision(form, { initial, revision: props.revision ?? '' }, isBusy);
  return (
    <Modal
      open
      title={title}
      width={width}
      // A click outside the dialog must not discard the input.
      mask={{ closable: false }}
      onCancel={() => {
        if (!isChanged || window.confirm(t('common.discardSure'))) close();
      }}
      footer={
        <>
          {extra}
          <Button
            type="primary"
            loading={isBusy}
            // A list field turns its last text into a tag when it loses the focus, which can move this button from under
            // the pointer. So the focus moves only once the click is complete.
            onMouseDown={(event) => event.preventDefault()}
            onClick={({ currentTarget }) => {
              currentTarget.focus();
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
        initialValues={initial}
        onValuesChange={onValuesChange}
        onFinish={(values: T) => {
          send(() => props.send(values, revision), props.onSaved ?? close);
        }}
      >
        {children}
        {isMerged ? <Notice type="warning" role="alert" title={t('common.merged')} /> : null}
        {notice}
      </Form>
    </Modal>
  );
}

interface PageFormProps<T extends object> {
  /** Prefix of the fields' IDs, which must be unique on the page. */
  readonly name: string;
  readonly initial: object;
  /** That of the settings from which `initial` is taken. */
  readonly version: number;
  /** Sends the version that the fields were filled from, and returns the new one. */
  readonly save: (values: T, version: number) => Promise<{ readonly version: number }>;
  /** Called after a successful save. */
  readonly reload: () => Promise<unknown>;
  readonly savedText: string;
  /** If false, the fields are disabled and there are no buttons. */
  readonly mayEdit?: boolean;
  /** Further buttons. */
  readonly extra?: ReactNode;
  readonly form?: FormInstance<T>;
  readonly children: ReactNode;
}

/** A form for settings that is part of a page. */
export function PageForm<T extends object>(props: PageFormProps<T>): ReactNode {
  const { name, initial, version, save, reload, savedText, mayEdit = true, extra, children } = props;
  const t = useTexts();
  const [form] = Form.useForm(props.form);
  const { isBusy, notice, send, onValuesChange } = useGuardedSubmission(form);
  // The fields keep their values when the settings are reloaded, so the form must keep their version too. It moves on to
  // a later version only if that has changed none of its fields, as after a save in another tab of the page.
  const [edited, setEdited] = useState(version);
  const [loaded] = useState(new Map<number, object>());
  loaded.set(version, initial);
  // An approval saves the form's own values as the next version.
  const [awaitedId, setAwaitedId] = useState<string>();
  const isApplied = useLivePart(
    ({ snapshot }) =>
      snapshot?.approvals.find(({ approvalId }) => approvalId === awaitedId)?.outcome === 'applied',
  );
  if (isApplied) {
    setAwaitedId(undefined);
    setEdited(edited + 1);
  }
  const submit = async (values: T): Promise<void> => {
    const textOf = (settings: object = {}): string =>
      JSON.stringify(Object.keys(values).map((field): unknown => Reflect.get(settings, field)));
    const isUnchanged = loaded.has(edited) && textOf(loaded.get(edited)) === textOf(initial);
    const base = isUnchanged ? version : edited;
    const saved = await save(values, base).catch((error: unknown) => {
      setEdited(base);
      setAwaitedId(toApiError(error).body.approvalId);
      throw error;
    });
    setEdited(saved.version);
    await reload();
  };
  return (
    <Form
      name={name}
      form={form}
      layout="vertical"
      disabled={!mayEdit}
      initialValues={initial}
      onValuesChange={onValuesChange}
      onFinish={(values) => send(() => submit(values), savedText)}
    >
      {children}
      {notice}
      {mayEdit && (
        <Flex gap={8}>
          <SubmitButton loading={isBusy}>{t('common.save')}</SubmitButton>
          {extra}
        </Flex>
      )}
    </Form>
  );
}

/** Removes the fields that the user left empty, at any depth, because the API expects them to be absent. */
export function withoutBlanks<T extends object>(values: T): T {
  return JSON.parse(
    JSON.stringify(values, (_, value: unknown) => (value === '' || value === null ? undefined : value)),
  ) as T;
}
