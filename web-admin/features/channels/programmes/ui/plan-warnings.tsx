/** Says what keeps a programme from starting, with a link to each remedy, and which programmes it overlaps. */
import { Form } from 'antd';
import type { ReactNode } from 'react';
import { OBSTACLE_HINTS, type Obstacle } from '#appliance/business/channels/campaigns/model/obstacles.ts';
import { mayOverlap } from '#appliance/business/channels/programmes/model/decide-overlap.ts';
import { isClinical, listObstacles } from '#appliance/business/channels/programmes/model/plan.ts';
import { programmeHints } from '#appliance/business/channels/programmes/model/hints.ts';
import type { Plan } from '#appliance/business/channels/programmes/schemas.ts';
import { isMapped, lacksClinics } from '#appliance/business/patients/access/model/clinic-scope.ts';
import { fixText, useI18n } from '#web-admin/ui/i18n.tsx';
import { getInstalled } from '#web-admin/ui/installed-features.ts';
import { HelpLink } from '#web-admin/ui/manual/help-link.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useAllowedPages } from '#web-admin/ui/use-pages.ts';

/** The remedies are made in another tab, or by a colleague, while the form is open. */
const LIVE = { refetchInterval: 5000 };
const PATHS: Partial<Record<Obstacle, string>> = {
  noEncounters: 'interfaces',
  noPatients: 'interfaces',
  noHospitalName: 'call-settings',
  noTrunk: 'trunks',
  noLinkAddress: 'questionnaire-settings',
};

/** Opens a new tab, so that the form keeps its input. A user who cannot open the page gets its guide. */
function Remedy({ fix, path }: Readonly<Record<'fix' | 'path', string>>): ReactNode {
  const { t, language } = useI18n();
  const [route = ''] = path.split('/');
  const page = getInstalled().pages.find((one) => one.route === route);
  const mayOpen = useAllowedPages().some((one) => one === page);
  const name = page === undefined ? route : t(page.title);
  return (
    <div>
      {fixText(language, { fix })}{' '}
      {mayOpen ? (
        <a href={`#/${path}`} target="_blank" rel="noopener">
          <u>{name}</u>
        </a>
      ) : (
        <HelpLink topic={`page.${route}`}>
          <u>{t('programme.guide', { name })}</u>
        </HelpLink>
      )}
    </div>
  );
}

export function PlanWarnings({ id, plan }: { readonly id: string; readonly plan: Plan }): ReactNode {
  const { t } = useI18n();
  const query = { purpose: isClinical(plan) ? 'clinical' : 'satisfaction' } as const;
  const { data: lacking = [] } = useApi('GET /api/programme-obstacles', { query, ...LIVE });
  const { data: map } = useApi('GET /api/clinic-map', LIVE);
  const { data: plans = [] } = useApi('GET /api/programmes');
  const { department: departmentId, hisDepartments } = plan;
  const work = { departmentId, clinics: hisDepartments.length === 0 ? 'all' : hisDepartments } as const;
  const remedies = listObstacles(plan, lacking).map((one) => ({
    fix: OBSTACLE_HINTS[one].en,
    path: PATHS[one] ?? 'sms',
  }));
  const needsClinics = map !== undefined && (departmentId === '' ? !isMapped(map) : lacksClinics(map, work));
  const names = plans
    .filter((one) => one.id !== id && (one.isEnrolling || one.patients > 0) && mayOverlap(plan, one.draft))
    .map(({ draft }) => draft.name);
  return (
    <>
      {(needsClinics || remedies.length > 0) && (
        <Notice
          type="error"
          title={t('programme.missing')}
          description={
            <>
              {needsClinics && <Remedy fix={programmeHints.lacksClinics.en} path="departments/his/clinics" />}
              {remedies.map((one) => (
                <Remedy key={one.fix} {...one} />
              ))}
            </>
          }
        />
      )}
      {names.length > 0 && (
        <Notice
          type="warning"
          title={t('programme.overlaps', { names: names.join(', ') })}
          description={t('programme.overlapsHelp')}
        />
      )}
    </>
  );
}

/** Follows the input of the form that it is in. */
export function FormWarnings({ id, draft }: { readonly id: string; readonly draft: Plan }): ReactNode {
  const values = Form.useWatch((all: Partial<Plan>) => all, { preserve: true });
  const plan = { ...draft, ...values };
  // A question that has just been added has no texts yet.
  return (
    <PlanWarnings id={id} plan={{ ...plan, questions: plan.questions.filter((one) => 'texts' in one) }} />
  );
}
