/** Who may do what with reminders and broadcasts. */

/** These see settings, progress and masked recipients. */
export const CAMPAIGN_VIEWERS = ['dutyManager', 'supervisor', 'complianceOfficer'] as const;

export const REMINDER_MANAGERS = ['dutyManager', 'supervisor'] as const;
export const BROADCAST_MANAGERS = ['dutyManager'] as const;
/** The limit applies to the whole hospital. */
export const CONTACT_LIMIT_EDITORS = ['dutyManager'] as const;

export function managersOf(kind: string): readonly string[] {
  return kind === 'broadcast' ? BROADCAST_MANAGERS : REMINDER_MANAGERS;
}
