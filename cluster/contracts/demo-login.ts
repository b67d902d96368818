/**
 * The contract between the lab and the panel for one-click demo accounts.
 *
 * Invariant: only the lab's supervisor passes the flag. It is not a configuration key, and firmware-config, which
 * renders the production units, may not import this file.
 */

/** The panel's command-line flag that enables demo accounts. */
export const DEMO_LOGIN_FLAG = '--demo-login';

/** The agent of the demo hospital that is linked to the demo account of the agent role. */
export const DEMO_AGENT = { id: '1001', account: 'demo.agent' } as const;
