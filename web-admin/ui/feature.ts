/** The manifest of a panel feature in the browser. features.ts lists them. */
import type { ComponentType } from 'react';
import type { ApprovalRules } from '../auth/model/approval-actions.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { ContactSummary } from '#appliance/business/channels/contacts/schemas.ts';
import type { TaskResult } from '#appliance/business/patients/tasks/model/results.ts';
import type { PartView, TaskView } from '#appliance/business/patients/tasks/schemas.ts';
import type { Days } from '#cluster/base/calendar.ts';
import type { Placement } from '../navigation/model/plan-menu.ts';
import type { TextKey, Translator } from './messages.ts';
import type { SiteContext } from './site-context.ts';
import type { SiteSnapshot } from '../site-state/site-snapshot.ts';

export interface UiFeature {
  readonly pages?: readonly Page[];
  readonly contactParts?: readonly ContactPart[];
  readonly outcomeCharts?: readonly OutcomeChart[];
  /** Keyed like the hook `taskSources`. */
  readonly taskKinds?: Readonly<Record<string, TaskKind>>;
  /** Texts that the feature stores in both languages, such as the subjects of its tickets. Each has its Chinese part first. */
  readonly storedTexts?: readonly string[];
  /** Notices above every page. */
  readonly strips?: readonly ComponentType<FrameProps>[];
  readonly approvals?: ApprovalRules;
  readonly screens?: Partial<Screens>;
}

/** What fills the window instead of the frame and its pages. Each is provided by one feature. */
export interface Screens {
  /** The first screen. It opens a session, and then renders `LoggedInApp`. */
  readonly gate: ComponentType<ThemeProps>;
  readonly wall: ComponentType;
  /** All that an account with only the role `handler` sees. */
  readonly handler: ComponentType;
  /** The user's alarms and to-dos, above the home page and in the status light's drawer. */
  readonly attention: ComponentType;
  /** The wizard of a new machine. */
  readonly setup: ComponentType;
}

export interface ThemeProps {
  readonly isDark: boolean;
  readonly setDark: (isDark: boolean) => void;
}

export interface FrameProps {
  /** The route of the current page. */
  readonly route: string;
}

export interface Page extends Placement {
  readonly route: string;
  readonly title: TextKey;
  /** Wrap it in `lazyPage`, because everything that a manifest imports is loaded at the start. */
  readonly component: ComponentType;
  /** Roles that may open the page; undefined for all roles. */
  readonly roles?: readonly string[];
  /** The page lists patients, so the role `agent` opens it only once the account is confirmed. */
  readonly listsPatients?: true;
  /** A row of Settings that would leave a page mostly blank. It opens in a side panel over the list. */
  readonly isSmall?: true;
  /** The page shows live site state. */
  readonly isLive?: true;
  /** The page begins with the user's alarms and to-dos, even if it is not that user's home. */
  readonly hasAttention?: true;
  /** Roles whose menu lists the page. Other roles still reach it by a link, for example from an alarm, and by Ctrl-K. */
  readonly menuRoles?: readonly string[];
  readonly about?: TextKey;
  /** The place among the tabs or rows, lowest first. Positions go in tens, which leaves room for new pages. */
  readonly position: number;
  /** Shown on the tab and on its menu entry. */
  readonly badge?: ComponentType<FrameProps>;
  /** A condition for opening the page, in addition to `roles`. */
  readonly isAvailable?: (site: SiteContext) => boolean;
  /** The page's rows in the to-do list (todo.tsx). Like `actions` and `finder`, it is used only for `menuRoles`. */
  readonly todo?: ComponentType;
  /** What Ctrl-K offers to do on this page. */
  readonly actions?: readonly PageAction[];
  /** The records that Ctrl-K finds on this page. */
  readonly finder?: Finder;
  /** If true when the panel opens, this page replaces the user's usual first page. */
  readonly isUrgent?: (site: SiteContext, snapshot: SiteSnapshot) => boolean;
}

interface PageAction {
  /** Choosing the action opens the page, and presses the `ActionButton` that has this key, if any. */
  readonly title: TextKey;
  /** Another name under which Ctrl-K finds it. */
  readonly alias?: TextKey;
  /** Default: the roles of the page. */
  readonly roles?: readonly string[];
  /** Default: the page's route. */
  readonly path?: string;
}

export interface FoundRecord {
  /** The URL after `#/`. */
  readonly path: string;
  readonly title: string;
  /** Shown beside the title, and searched as well. */
  readonly detail: string;
}

/** Reads through the ordinary API, which applies the user's roles and departments. */
export interface Finder {
  /** Called once per search. The browser then matches the records as the user types. */
  readonly list: (translator: Translator, site: SiteContext) => Promise<readonly FoundRecord[]>;
  /** For records that are too many to list: returns those that the typed text identifies. */
  readonly lookUp?: (translator: Translator, text: string) => Promise<readonly FoundRecord[]>;
}

export interface ContactProps {
  readonly contact: ContactSummary;
}

/** A card on a contact's page. It reads its feature's own route, which checks the access and audits it. */
export interface ContactPart {
  readonly title: TextKey;
  /** Wrap it in `lazyPage`. */
  readonly component: ComponentType<ContactProps>;
  /** `top` and `bottom` have the page's width, and the other two are side by side between them. */
  readonly area: 'top' | 'main' | 'side' | 'bottom';
  readonly position: number;
  readonly roles: readonly string[];
  /** The card is also shown for a recording whose CDR is missing or has expired. */
  readonly outlastsCdr?: true;
  readonly appliesTo?: (contact: ContactSummary) => boolean;
}

export interface TaskPartProps {
  readonly task: TaskView;
  readonly part: PartView;
  readonly reload: () => Promise<unknown>;
}

/** How the task list shows the parts of one source. Wrap each component in `lazyPage`. */
interface TaskKind {
  readonly title: TextKey;
  /** Buttons beside the part. */
  readonly Actions?: ComponentType<TaskPartProps>;
  /** What the agent fills in during the call. */
  readonly Form?: ComponentType<Pick<TaskPartProps, 'reload'>>;
  /** A button in the page's heading. */
  readonly Tool?: ComponentType;
  /** Names the results that have no text `taskResult.<result>`. With a question, the agent confirms the result. */
  readonly results?: Partial<Record<TaskResult, { readonly label: TextKey; readonly question?: TextKey }>>;
}

/** A card on the Outcomes page. It reads its feature's own route, which must admit `OUTCOME_READERS`. */
export interface OutcomeChart {
  /** Draws the whole card for the chosen days. Wrap it in `lazyPage`. */
  readonly component: ComponentType<{ readonly days: Days }>;
  readonly position: number;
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
