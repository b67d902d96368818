/** The steps of a CDR, as a part of the contact's page. */
import { Timeline } from 'antd';
import type { ReactNode } from 'react';
import { timeText } from '#web-admin/ui/clock.ts';
import type { ContactProps } from '#web-admin/ui/feature.ts';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { IvrDetail } from '../../flows/ui/flow-names.tsx';
import { describeStep, describeTrigger, placeTriggers, visibleSteps } from '../model/describe-call.ts';
import { describeResult } from '../model/describe-report.ts';

export default function CallSteps({ contact }: ContactProps): ReactNode {
  const translator = useTranslator();
  const { t } = translator;
  const { settings } = useSite();
  const query = useApi('GET /api/calls/:callId', { params: { callId: contact.contactId } });
  return (
    <QueryResult query={query}>
      {({ steps, triggers }) => (
        <Timeline
          items={placeTriggers(visibleSteps(steps), triggers).map((entry) => ({
            content: (
              <>
                <b>{'triggerId' in entry ? t('detail.triggers') : codeText(t, 'step', entry.kind)}</b>{' '}
                <span className="hint">
                  {[timeText(entry.wallMs, settings.zone), entry.node.toUpperCase()]
                    .filter(Boolean)
                    .join(' · ')}
                </span>
                <div className="hint">
                  {'triggerId' in entry ? (
                    describeTrigger(entry, translator)
                  ) : entry.kind.startsWith('ivr') ? (
                    <IvrDetail step={entry} all={steps} />
                  ) : entry.kind === 'ended' && contact.diagnosis !== undefined ? (
                    describeResult(contact, translator)
                  ) : (
                    describeStep(entry, translator)
                  )}
                </div>
              </>
            ),
          }))}
        />
      )}
    </QueryResult>
  );
}
