/** Who may do what with reminders and broadcasts. */
import { callerScopeOf, isInScope } from '#appliance/business/base/model/roles.js';

/** These see settings, progress and masked recipients. */
export const CAMPAIGN_VIEWERS = ['dutyManager', 'supervisor', 'complianceOfficer'] as const;

export const REMINDER_MANAGERS = ['dutyManager', 'supervisor'] as const;
export const BROADCAST_MANAGERS = ['dutyManager'] as const;
/** The limit applies to the whole hospital. */
export const CONTACT_LIMIT_EDITORS = ['dutyManager'] as const;

export function managersOf(kind: string): readonly string[] {
  return kind === 'broadcast' ? BROADCAST_MANAGERS : REMINDER_MANAGERS;
}

/** Whether the API lets an account start, change or stop a campaign, and decide on its withheld notices. */
export function mayControl(
  account: Parameters<typeof callerScopeOf>[0],
  { kind, departmentId }: { readonly kind: string; readonly departmentId?: string | undefined },
): boolean {
  const isManager = managersOf(kind).some((role) => account.roles.includes(role));
  return isManager && isInScope(callerScopeOf(account), departmentId);
}
