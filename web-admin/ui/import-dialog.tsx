/** Imports a list from a spreadsheet: choose a file, check the preview, accept it. The route is a `runImport`. */
import { useQuery } from '@tanstack/react-query';
import { Button, Flex, Modal } from 'antd';
import { useId, useState, type ReactNode } from 'react';
import { IMPORT_BYTES_MAX } from '../http/model/import-limits.ts';
import type { ImportPreview, ImportRequest, ImportResponse } from '../http/run-import.ts';
import { useSubmission } from './actions.tsx';
import { saveFile, toApiError } from './api.ts';
import { DialogButton } from './buttons.tsx';
import { FileButton } from './file-button.tsx';
import { fixText, useI18n, useTexts } from './i18n.tsx';
import { choicesText, Preview, SheetChoice } from './import-preview.tsx';
import { Notice, QueryResult } from './notice.tsx';
import { toBase64 } from './upload.ts';

export const IMPORT_TIMEOUT_MS = 180_000;

interface ImportProps<Result> {
  readonly title: string;
  readonly help?: string;
  /** Controls that are shown beside the choice of the file. */
  readonly options?: ReactNode;
  readonly send: (body: ImportRequest) => Promise<ImportResponse<Result>>;
  readonly onImported?: (result: Result) => unknown;
  readonly renderResult?: (result: Result) => ReactNode;
}

function Fields({ fields }: Pick<ImportPreview, 'fields'>): ReactNode {
  const t = useTexts();
  const titlesOf = (isRequired: boolean): string =>
    fields.flatMap((one) => (one.isRequired === isRequired ? one.title : [])).join(' · ');
  return (
    <>
      <p>{t('import.required', { names: titlesOf(true) })}</p>
      <p>{t('import.optional', { names: titlesOf(false) })}</p>
      {fields
        .filter(({ choices }) => choices.length > 0)
        .map(({ key, title, choices }) => (
          <div key={key} className="hint">
            <b>{title}</b> {choicesText(choices)}
          </div>
        ))}
    </>
  );
}

export function ImportDialog<Result>(props: ImportProps<Result> & { readonly close: () => void }): ReactNode {
  const { title, help, close } = props;
  const { t, language } = useI18n();
  const { isBusy, notice, send } = useSubmission();
  const blank = useQuery({
    queryKey: ['import', useId()],
    queryFn: () => props.send({ language }),
    staleTime: Infinity,
  });
  const [name, setName] = useState('');
  const [refusal, setRefusal] = useState<string>();
  const [shown, setShown] = useState<ImportResponse<Result> & { readonly request: ImportRequest }>();
  const ask = async (request: ImportRequest): Promise<void> => {
    try {
      const response = await props.send({ ...request, language });
      setShown({ ...response, request });
      if (response.result !== undefined) props.onImported?.(response.result);
    } catch (error) {
      const problem = toApiError(error).body.fields?.find(({ path }) => path === 'fileBase64');
      if (problem === undefined) throw error;
      setRefusal(fixText(language, problem));
    }
  };
  const choose = (file: File): void => {
    const isTooLarge = file.size > IMPORT_BYTES_MAX;
    setName(file.name);
    setShown(undefined);
    setRefusal(isTooLarge ? t('import.tooLarge') : undefined);
    if (isTooLarge) return;
    send(async () => {
      const fileBase64 = await toBase64(file);
      // A corrected file keeps the user's mapping, as long as its headings are the same.
      if (shown?.request.columns !== undefined) {
        const { accept, ...request } = { ...shown.request, fileBase64 };
        const response = await props.send({ ...request, language }).catch(() => undefined);
        if (response && JSON.stringify(response.preview.columns) === JSON.stringify(shown.preview.columns)) {
          setShown({ ...response, request });
          return;
        }
      }
      await ask({ fileBase64 });
    });
  };
  const saveTemplate = (): void => {
    const bytes = Uint8Array.from(atob(blank.data?.preview.templateBase64 ?? ''), (one) => one.charCodeAt(0));
    saveFile(new Blob([bytes]), `${title}.xlsx`);
  };
  const frame = {
    open: true,
    title,
    width: 1000,
    style: { top: 24 },
    mask: { closable: false },
    onCancel: close,
  };
  // A result may have passwords that are shown only once, so a stray key must not close it.
  if (shown?.result !== undefined)
    return (
      <Modal
        {...frame}
        keyboard={false}
        closable={false}
        footer={<Button onClick={close}>{t('import.finish')}</Button>}
      >
        <Notice
          type="success"
          title={t('import.complete')}
          description={t('import.outcome', shown.preview.counts)}
        />
        {props.renderResult?.(shown.result)}
      </Modal>
    );
  const { add = 0, change = 0, problems = 0 } = shown?.preview.counts ?? {};
  const previewProps = shown && {
    preview: shown.preview,
    isBusy,
    remap: (mapping: ImportRequest) =>
      send(() => ask({ fileBase64: shown.request.fileBase64 ?? '', ...mapping })),
  };
  return (
    <Modal
      {...frame}
      okText={t('import.accept')}
      okButtonProps={{ disabled: isBusy || problems > 0 || add + change === 0 }}
      onOk={() => send(() => ask({ ...shown?.request, accept: shown?.preview.digest ?? '' }))}
    >
      <Flex wrap gap={8} align="center" className="gap-below">
        <FileButton
          type={shown ? 'default' : 'primary'}
          loading={isBusy}
          disabled={isBusy}
          label={t('common.chooseFile')}
          // The older formats can be chosen, so that their user learns how to convert them.
          accept=".xlsx,.xlsm,.csv,.txt,.xls,.et"
          onFile={choose}
        />
        <Button disabled={blank.data === undefined} onClick={saveTemplate}>
          {t('import.template')}
        </Button>
        <span>{name}</span>
        {previewProps && <SheetChoice {...previewProps} />}
        {props.options}
      </Flex>
      {notice}
      {refusal !== undefined && <Notice type="error" title={refusal} />}
      {shown?.request.accept !== undefined && <Notice type="warning" title={t('import.outdated')} />}
      {previewProps ? (
        <Preview {...previewProps} />
      ) : (
        <>
          <p>
            {t('import.help')} {help}
          </p>
          <QueryResult query={blank}>{({ preview }) => <Fields fields={preview.fields} />}</QueryResult>
        </>
      )}
    </Modal>
  );
}

export function ImportButton<Result>(props: ImportProps<Result>): ReactNode {
  const t = useTexts();
  return (
    <DialogButton label={t('common.import')}>
      {(close) => <ImportDialog {...props} close={close} />}
    </DialogButton>
  );
}
