/** Words alarms in the page's language. */
import type { Alarm } from '#web-admin/site-state/site-snapshot.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { getTexts } from '#web-admin/ui/page-texts.ts';
import { describeAlarm } from '../model/alarm-text.ts';

export function useAlarmWords(): (alarm: Pick<Alarm, 'code' | 'params'>) => ReturnType<typeof describeAlarm> {
  const { language } = useI18n();
  const { directory } = useSite();
  const texts = getTexts(language).messages;
  return (alarm) => describeAlarm(alarm, texts, (id) => departmentName(directory, id, language), directory);
}
