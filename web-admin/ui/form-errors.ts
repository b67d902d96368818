/** What the server finds wrong with the fields of a form, said at each field. */
import type { FormInstance } from 'antd';
import { findPlace } from '../http/model/field-path.ts';
import type { ApiError } from './api.ts';
import { knownErrorText } from './error-text.ts';
import { fixText, type Spoken } from './i18n.tsx';

/** They say no more than that something is wrong; what that is stands with the field. */
const GENERAL: readonly string[] = ['PANEL_BAD_REQUEST', 'CONFIG_INVALID'];

export function showFieldErrors(form: FormInstance | undefined, spoken: Spoken, { body }: ApiError): void {
  const known = GENERAL.includes(body.code) ? undefined : knownErrorText(spoken.t, body);
  const names = form?.getFieldsError().map(({ name }) => name) ?? [];
  const fields = (body.fields ?? []).flatMap(({ path, fix }) => {
    const name = findPlace(path, names);
    return name === undefined ? [] : [{ name: [...name], errors: [known ?? fixText(spoken.language, fix)] }];
  });
  form?.setFields(fields);
}
