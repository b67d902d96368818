import { App } from 'antd';
import { toApiError } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { fixText, useI18n } from '#web-admin/ui/i18n.tsx';

/** Returns a function that waits for a request outside a form, and shows its error. */
export function useAction(done?: () => void): (request: Promise<unknown>) => void {
  const { t, language } = useI18n();
  const { message } = App.useApp();
  return (request) => {
    request.then(done, (error: unknown) => {
      const [field] = toApiError(error).body.fields ?? [];
      void message.error(field === undefined ? errorText(t, error) : fixText(language, field.fix));
    });
  };
}
