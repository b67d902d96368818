/** Warns about an rtpengine that Wardline has not been tested with. */
import type { Clock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';

/** The versions in Debian 12 and 13. docs/developer/media-relay.md lists the behaviour that Wardline depends on. */
const TESTED = ['10.5', '12.5'];

/**
 * @param output The output of `rtpengine --version`.
 * @returns Undefined for a tested version, and if the output names none.
 */
export function describeUntestedRtpengine(output: string): string | undefined {
  const version = /^Version: \D*(\d+\.\d+)/m.exec(output)?.[1];
  if (version === undefined || TESTED.includes(version)) return undefined;
  return (
    `rtpengine ${version} is untested, so audio, recording or takeover may fail. ` +
    `Use ${TESTED.join(' or ')}, from Debian 12 or 13.`
  );
}

/** Checks this machine's rtpengine. A missing one is reported by the preflight check instead. */
export async function findRtpengineWarning(clock: Clock): Promise<string | undefined> {
  const output = await runCommand(['sh', '-c', '/usr/bin/rtpengine --version 2>&1'], { clock }).catch(
    () => '',
  );
  return describeUntestedRtpengine(output);
}
