/** Shows the server's validation errors on the form fields that they concern. */
import type { FormInstance } from 'antd';
import { findFormField } from '../http/model/field-path.ts';
import type { ApiError } from './api.ts';
import { knownErrorText } from './error-text.ts';
import { fixText, type I18n } from './i18n.tsx';

/** Generic error codes, whose details are in the per-field fixes. */
const GENERAL: readonly string[] = ['PANEL_BAD_REQUEST', 'CONFIG_INVALID', 'CAMPAIGN_INVALID', 'SMS_INVALID'];

export function showFieldErrors(form: FormInstance | undefined, i18n: I18n, { body }: ApiError): void {
  const known = GENERAL.includes(body.code) ? undefined : knownErrorText(i18n.t, body);
  const names = form?.getFieldsError().map(({ name }) => name) ?? [];
  const fields = (body.fields ?? []).flatMap(({ path, fix }) => {
    const name = findFormField(path, names);
    return name === undefined ? [] : [{ name: [...name], errors: [known ?? fixText(i18n.language, fix)] }];
  });
  form?.setFields(fields);
}
