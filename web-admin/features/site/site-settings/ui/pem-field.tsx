import { Form } from 'antd';
import { useState, type ReactNode } from 'react';
import { TextAreaField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';

/** A wrong file may be huge. The server refuses what is left of it. */
const FILE_BYTES_MAX = 70_000;

async function readAsPem(file: File): Promise<string> {
  const bytes = new Uint8Array(await file.slice(0, FILE_BYTES_MAX).arrayBuffer());
  const text = Array.from(bytes, (byte) => String.fromCodePoint(byte)).join('');
  return text.includes('-----BEGIN ')
    ? text
    : `-----BEGIN CERTIFICATE-----\n${btoa(text)}\n-----END CERTIFICATE-----`;
}

/** Certificates and keys, pasted or collected from text and binary files. */
export function PemField(props: {
  readonly name: string;
  readonly label: string;
  readonly required?: boolean;
}): ReactNode {
  const t = useTexts();
  const form = Form.useFormInstance<Record<string, string>>();
  // A further file lands below the visible lines, so the field itself shows no change.
  const [added, setAdded] = useState<string>();
  const add = async (file: File): Promise<void> => {
    const pem = await readAsPem(file);
    const present = form.getFieldValue(props.name) as string | undefined;
    form.setFieldsValue({ [props.name]: `${present ?? ''}\n${pem}`.trim() });
    setAdded(file.name);
  };
  return (
    <>
      <TextAreaField
        {...props}
        rows={4}
        spellCheck={false}
        autoComplete="off"
        extra={added === undefined ? undefined : t('siteSettings.added', { file: added })}
      />
      <FileButton className="gap-below" label={t('siteSettings.addFile')} onFile={add} />
    </>
  );
}
