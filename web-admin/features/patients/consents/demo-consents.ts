/** Gives the demo hospital the sample templates, and sends each of them to the patient of the sample website. */
import {
  listClinicians,
  listTemplates,
  saveTemplate,
  sendConsent,
} from '#appliance/business/patients/consents/index.js';
import { demoPatient } from '#ops/lab/his/demo-patients.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { SAMPLE_TEMPLATES } from './model/sample-templates.js';

const DETAILS: Readonly<Record<string, string>> = {
  'informed-consent': '无痛胃镜检查 Gastroscopy under sedation',
  'remote-consultation': '示范省人民医院心内科 Cardiology, Demo Provincial Hospital',
};

async function addDemoData(parts: RouteParts): Promise<void> {
  const { commands } = parts;
  const known = await listTemplates(parts.context);
  for (const [id, sample] of Object.entries(SAMPLE_TEMPLATES))
    if (known.every((one) => one.id !== id))
      await saveTemplate(parts.context, { ...sample, id, version: 0, isEnabled: true }, 'demo');
  if ((await commands.ask('business', 'consents')).consents.length > 0) return;
  const [number = ''] = demoPatient(0).phones;
  const {
    cards: [card],
  } = await commands.ask('business', 'patientCards', { number, refresh: true });
  const [clinician] = listClinicians(parts.context);
  if (card === undefined || clinician === undefined)
    throw new Error('the demo HIS or the demo accounts are not ready');
  for (const [templateId, details] of Object.entries(DETAILS))
    await sendConsent(
      parts.context,
      clinician,
      { templateId, clinicianId: clinician.accountId, details },
      { patientRef: card.ref },
    );
}

const started = new WeakMap<RouteParts, Promise<void>>();

/** Adds the data on first use. Does nothing outside the demo. Never rejects; after a failure the next call retries. */
export function ensureDemoConsents(parts: RouteParts): Promise<void> {
  if (parts.identity.options.hasDemoLogin !== true) return Promise.resolve();
  const adding =
    started.get(parts) ??
    addDemoData(parts).catch((error: unknown) => {
      started.delete(parts);
      parts.log.warn({ err: error }, 'cannot add the demo consent forms');
    });
  started.set(parts, adding);
  return adding;
}
