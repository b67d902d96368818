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
import { describeStep, describeTrigger, visibleSteps } from '../model/describe-call.ts';
import { describeResult } from '../model/describe-report.ts';

export default function CallSteps({ contact }: ContactProps): ReactNode {
  const translator = useTranslator();
  const { t } = translator;
  const { settings } = useSite();
  const query = useApi('GET /api/calls/:callId', { params: { callId: contact.contactId } });
  return (
    <QueryResult query={query}>
      {({ steps, triggers }) => (
        <>
          <Timeline
            items={visibleSteps(steps).map((step) => ({
              content: (
                <>
                  <b>{codeText(t, 'step', step.kind)}</b>{' '}
                  <span className="hint">
                    {timeText(step.wallMs, settings.zone)} · {step.node.toUpperCase()}
                  </span>
                  <div className="hint">
                    {step.kind.startsWith('ivr') ? (
                      <IvrDetail step={step} all={steps} />
                    ) : step.kind === 'ended' && contact.diagnosis !== undefined ? (
                      describeResult(contact, translator)
                    ) : (
                      describeStep(step, translator)
                    )}
                  </div>
                </>
              ),
            }))}
          />
          {triggers.length === 0 ? null : <b>{t('detail.triggers')}</b>}
          <ul className="plain">
            {triggers.map((trigger) => (
              <li key={trigger.triggerId}>
                {describeTrigger(trigger, translator)}{' '}
                <span className="hint">{timeText(trigger.wallMs, settings.zone)}</span>
              </li>
            ))}
          </ul>
        </>
      )}
    </QueryResult>
  );
}
