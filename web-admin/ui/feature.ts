/** The manifest of a panel feature in the browser. features.ts lists them. */
import type { ComponentType } from 'react';
import type { ApprovalRules } from '../auth/model/approval-actions.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { EntryName } from './entries.ts';
import type { FeatureMessages, TextKey } from './messages.ts';
import type { SiteContext } from './site-context.ts';

export interface UiFeature {
  readonly messages?: FeatureMessages;
  readonly pages?: readonly Page[];
  /** Notices above every page. */
  readonly strips?: readonly ComponentType<FrameProps>[];
  readonly approvals?: ApprovalRules;
}

export interface FrameProps {
  /** The route of the current page. */
  readonly route: string;
}

export interface Page {
  readonly route: string;
  readonly title: TextKey;
  /** Wrap it in `lazyPage`, because everything that a manifest imports is loaded at the start. */
  readonly component: ComponentType;
  /** Roles that may open the page; undefined for all roles. */
  readonly roles?: readonly string[];
  /** The page shows live site state. */
  readonly isLive?: true;
  /** Roles whose menu lists the page. Other roles can still follow a link to it, for example from an alarm. */
  readonly menuRoles?: readonly string[];
  /** The menu entry that has this page as a tab. */
  readonly entry: EntryName;
  /** The place among the tabs, lowest first. Positions go in tens, which leaves room for new pages. */
  readonly position: number;
  /** Shown on the tab and on its menu entry. */
  readonly badge?: ComponentType<FrameProps>;
  /** A condition for opening the page, in addition to `roles`. */
  readonly isAvailable?: (site: SiteContext) => boolean;
}

/** The usual values of `menuRoles`. */
export const SITE_OPERATORS = [...OPERATOR_ROLES, 'auditor'];
export const CALL_MANAGERS = [...SITE_OPERATORS, 'supervisor'];
export const SITE_STAFF = [
  ...CALL_MANAGERS,
  'complianceOfficer',
  'securityAdministrator',
  'auditAdministrator',
];
