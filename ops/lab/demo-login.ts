/** Prepares a lab site for the panel's one-click demo accounts. Pure. */
import { DEMO_AGENT, DEMO_LOGIN_FLAG } from '../../cluster/contracts/demo-login.js';
import type { Telephony } from '../../firmware-config/schema/telephony.js';
import type { ServiceSpec } from '../../firmware-config/services/service-spec.js';

/** Adds the demo flag to the panel's command. */
export function enableDemoLogin(services: readonly ServiceSpec[]): readonly ServiceSpec[] {
  return services.map((service) =>
    service.name === 'admin' ? { ...service, command: [...service.command, DEMO_LOGIN_FLAG] } : service,
  );
}

/** Links the demo account of the agent role to an agent of the demo hospital. */
export function linkDemoAgent(telephony: Telephony): Telephony {
  const agents = telephony.agents.map((agent) =>
    agent.id === DEMO_AGENT.id ? { ...agent, account: DEMO_AGENT.account } : agent,
  );
  return { ...telephony, agents };
}
