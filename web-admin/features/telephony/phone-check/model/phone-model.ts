/** Tells which model a phone is. Pure. */
import type { DeviceAnswer } from '#cluster/contracts/call-control-devices.js';

/**
 * Returns what precedes the firmware version or MAC address in the User-Agent of a phone's answers. The phones that send
 * none count as one model, with an empty name.
 */
export function modelOf(answers: readonly Pick<DeviceAnswer, 'userAgent'>[]): string {
  const userAgent = answers.find((answer) => answer.userAgent !== undefined)?.userAgent ?? '';
  const [model = ''] = userAgent.split(/[ /](?:v?\d+\.\d|[\da-f]{12}\b|(?:[\da-f]{2}:){5})/i);
  return model.trim();
}
