/** Adapts the page's language and time zone for model/describe-operation.ts. */
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { getInstalled } from '#web-admin/ui/installed-features.ts';
import type { OperationTexts } from '../model/describe-operation.ts';

export function useOperationTexts(): OperationTexts {
  const t = useTexts();
  const { settings } = useSite();
  return {
    find: (key, params) =>
      Object.hasOwn(getInstalled().messages.zh, key) ? t(key as TextKey, params) : undefined,
    zone: settings.zone,
  };
}
