/** Adapts the page's language and time zone for model/describe-operation.ts. */
import { useI18n } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { getTexts } from '#web-admin/ui/page-texts.ts';
import { trunkName } from '#cluster/base/trunk-name.ts';
import type { OperationTexts } from '../model/describe-operation.ts';

export function useOperationTexts(): OperationTexts {
  const { t, language } = useI18n();
  const { settings, directory } = useSite();
  return {
    find: (key, params) =>
      Object.hasOwn(getTexts(language).messages, key) ? t(key as TextKey, params) : undefined,
    zone: settings.zone,
    nameTrunks: (ids) => trunkName(directory, ids),
  };
}
