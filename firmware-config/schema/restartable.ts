/**
 * Services that an operator may restart from the panel, because calls continue while any one of them is down.
 * keepalived is excluded because restarting it would drop its addresses; move them instead. The node service is
 * excluded because it handles the request, and its watchdog restarts it if it hangs.
 */
export const RESTARTABLE = [
  'calls',
  'sip-engine',
  'rtpengine',
  'redis-own',
  'redis-partner',
  'rqlited',
  'recorder',
  'mixer',
  'business',
  'public',
  'admin',
] as const;

export type RestartableService = (typeof RESTARTABLE)[number];
