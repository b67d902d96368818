import type { CallLab } from './call-lab.js';

/** Call it once the code's SMS has arrived. The IVR is silent until it asks for the code, and takes an earlier 1 as the emergency key. */
export async function untilCodePrompt(lab: CallLab, carrier: string, leg: string): Promise<void> {
  const { received } = (await lab.trunk.report(leg)).audio;
  await lab.until(
    lab.trunk,
    carrier,
    leg,
    ({ audio }) => audio.received > received + 25,
    'the IVR asks for the code',
  );
}
