/** Brings a colleague's change into an open form, without losing what the user has typed. */
import type { FormInstance } from 'antd';
import { useEffect, useState } from 'react';

interface Saved {
  readonly initial: object;
  readonly revision: string;
}

/**
 * Returns the revision that the fields are based on. When the saved one changes, each field that the user has left alone takes
 * its new value.
 * @param isSaving The user's own save changes the revision too.
 */
export function useMergedRevision(
  form: FormInstance,
  saved: Saved,
  isSaving: boolean,
): { readonly revision: string; readonly isMerged: boolean } {
  const [base, setBase] = useState({ ...saved, isMerged: false });
  useEffect(() => {
    // An empty revision is one that the page has not loaded.
    if (isSaving || saved.revision === base.revision || saved.revision === '') return;
    for (const field of Object.keys({ ...base.initial, ...saved.initial }))
      if (JSON.stringify(form.getFieldValue(field)) === JSON.stringify(Reflect.get(base.initial, field)))
        form.setFieldValue(field, Reflect.get(saved.initial, field));
    setBase({ ...saved, isMerged: base.revision !== '' });
  }, [form, saved, base, isSaving]);
  return base;
}
