import { AUDIT_READERS } from '#appliance/business/base/model/roles.ts';
import { KEY_READER_ROLES } from '#web-admin/auth/model/key-roles.ts';
import type { UiFeature } from '#web-admin/ui/feature.ts';
import { lazyPage } from '#web-admin/ui/page-guard.tsx';
import { SEAL_READERS } from '../../../platform/seals/model/roles.ts';
import { WeakPinTodo } from '../../../recording/keys/ui/weak-pin-todo.tsx';
import { ROTATION_ROLES } from '../../key-rotation/model/roles.ts';
import { COMPLIANCE_READERS } from '../model/roles.ts';

export const compliance: UiFeature = {
  pages: [
    {
      route: 'compliance',
      entry: 'compliance',
      position: 20,
      menuRoles: COMPLIANCE_READERS,
      title: 'compliance.title',
      about: 'about.compliance',
      component: lazyPage(() => import('./compliance-page.tsx')),
      roles: [...COMPLIANCE_READERS, ...SEAL_READERS],
      actions: [{ title: 'nav.seals', path: 'compliance/integrity', roles: SEAL_READERS }],
    },
    {
      route: 'audit',
      entry: 'compliance',
      position: 30,
      title: 'auditPage.title',
      about: 'about.audit',
      component: lazyPage(() => import('./audit-page.tsx')),
      roles: AUDIT_READERS,
      actions: [
        { title: 'auditPage.verification', path: 'audit/verification' },
        { title: 'accessReport.title', path: 'audit/patient' },
      ],
    },
    {
      route: 'keys',
      entry: 'compliance',
      position: 50,
      title: 'nav.keys',
      about: 'about.keys',
      component: lazyPage(() => import('./keys-page.tsx')),
      roles: KEY_READER_ROLES,
      todo: WeakPinTodo,
      actions: [
        { title: 'nav.siteKeys', path: 'keys/site', roles: ROTATION_ROLES },
        { title: 'nav.cryptoProfile', path: 'keys/algorithms' },
      ],
    },
  ],
};
