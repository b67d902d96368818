/** Returns true for an account that takes calls and has no other role. Only such accounts are handled in groups. Pure. */
export function isPlainAgent(assignedRoles: readonly string[]): boolean {
  return assignedRoles.length === 1 && assignedRoles[0] === 'agent';
}
