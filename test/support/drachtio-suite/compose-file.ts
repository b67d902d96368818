/**
 * Reads the hosts from the drachtio-srf suite's docker-compose file. Pure; supports only the YAML that this file uses.
 */

export interface SuiteHost {
  readonly name: string;
  readonly address: string;
  /** Scenario with which sipp answers calls. A host without one is a SIP engine. */
  readonly scenario?: string;
}

/** @throws Error if the service runs neither drachtio nor sipp, or has no address. */
function hostOf(name: string, block: string): SuiteHost {
  const address = /^ *ipv4_address: (\S+)$/m.exec(block)?.[1];
  const [program, ...words] = (/^ *command: (.*)$/m.exec(block)?.[1] ?? '').split(' ');
  if (address === undefined) throw new Error(`the suite's host ${name} has no address`);
  if (program === 'drachtio') return { name, address };
  const scenario = /^\/tmp\/(.+\.xml)$/.exec(words[words.indexOf('-sf') + 1] ?? '')?.[1];
  if (program !== 'sipp' || scenario === undefined) throw new Error(`the suite's host ${name} is unknown`);
  return { name, address, scenario };
}

/** @param text Contents of docker-compose-testbed.yaml. */
export function parseComposeFile(text: string): SuiteHost[] {
  const [, services = ''] = text.split(/^services:$/m);
  // A service is a name at the first indentation level plus the deeper lines that follow.
  const [, ...parts] = services.split(/^ {2}([\w-]+):$/m);
  return parts.flatMap((part, index) => (index % 2 === 0 ? [hostOf(part, parts[index + 1] ?? '')] : []));
}
