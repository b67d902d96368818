/** Imports files as articles, one file after the other. */
import { InboxOutlined } from '@ant-design/icons';
import { Alert, AutoComplete, Checkbox, Form, Upload } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { IMPORT_TIMEOUT_MS, ImportDialog as SheetDialog } from '#web-admin/ui/import-dialog.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { ErrorNotice } from '#web-admin/ui/notice.tsx';
import { toBase64 } from '#web-admin/ui/upload.ts';
import { ARTICLE_LIMITS } from '#appliance/business/patients/knowledge/model/articles.ts';

export function ImportDialog({
  categories,
  close,
}: {
  readonly categories: readonly string[];
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const [category, setCategory] = useState('');
  const [submit, setSubmit] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [results, setResults] = useState<readonly (readonly [name: string, outcome: ReactNode])[]>([]);
  const importFile = async (file: File): Promise<ReactNode> => {
    if (file.size === 0 || file.size > ARTICLE_LIMITS.fileBytes)
      return <Alert type="error" showIcon title={t('articleImport.badSize')} />;
    try {
      const body = { name: file.name, base64: await toBase64(file), category, submit };
      const { added, existing, imagesRemoved } = await callApi('POST /api/articles/import', { body });
      const lines = [
        t('articleImport.added', { count: added }),
        existing > 0 && t('articleImport.existing', { count: existing }),
        imagesRemoved > 0 && t('articleImport.images', { count: imagesRemoved }),
      ];
      return (
        <Alert
          type={existing + imagesRemoved > 0 ? 'warning' : 'success'}
          showIcon
          title={lines.filter(Boolean).join(' ')}
        />
      );
    } catch (error) {
      return <ErrorNotice error={toApiError(error)} />;
    }
  };
  const importAll = async (files: readonly File[]): Promise<void> => {
    setBusy(true);
    setResults([]);
    for (const file of files) {
      const outcome = await importFile(file);
      setResults((earlier) => [...earlier, [file.name, outcome]]);
    }
    setBusy(false);
  };
  return (
    <Dialog title={t('common.import')} width={620} mask={{ closable: false }} close={close}>
      <Form layout="vertical">
        <Form.Item label={t('article.category')} htmlFor="import-category">
          <AutoComplete
            id="import-category"
            maxLength={ARTICLE_LIMITS.category}
            placeholder={t('articleImport.categoryFirst')}
            options={categories.map((value) => ({ value }))}
            value={category}
            onChange={setCategory}
          />
        </Form.Item>
        <Form.Item>
          <Checkbox checked={submit} onChange={({ target }) => setSubmit(target.checked)}>
            {t('articleImport.submit')}
          </Checkbox>
        </Form.Item>
      </Form>
      <Upload.Dragger
        multiple
        accept=".md,.markdown,.html,.htm,.docx"
        showUploadList={false}
        disabled={isBusy || category.trim() === ''}
        beforeUpload={(file, files) => {
          if (file === files[0]) void importAll(files);
          return false;
        }}
      >
        <p className="ant-upload-drag-icon">
          <InboxOutlined />
        </p>
        <p>{t(isBusy ? 'articleImport.busy' : 'articleImport.choose')}</p>
      </Upload.Dragger>
      <p className="hint">{t('articleImport.help')}</p>
      <DialogButton
        className="gap-below"
        label={t('articleImport.sheet')}
        disabled={isBusy || category.trim() === ''}
      >
        {(closeSheet) => (
          <SheetDialog
            title={t('articleImport.sheet')}
            help={t('articleImport.sheetHelp')}
            send={(file) =>
              callApi(
                'POST /api/articles/import-sheet',
                { body: { ...file, category, submit } },
                IMPORT_TIMEOUT_MS,
              )
            }
            close={closeSheet}
          />
        )}
      </DialogButton>
      {results.map(([name, outcome]) => (
        <div key={name} className="gap-below">
          <b>{name}</b>
          {outcome}
        </div>
      ))}
    </Dialog>
  );
}
