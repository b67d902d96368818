/** Routes for the hospital's own models: their settings, state and tests, and the draft of a call note. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { editedSettings, nullable, SavedVersion, strict, text } from '#appliance/business/base/schemas.js';
import { modelErrors } from '#appliance/business/patients/models/errors.js';
import {
  findNewModelDestination,
  HospitalModels,
  loadModelSettings,
  readModelSettings,
  saveModelSettings,
} from '#appliance/business/patients/models/index.js';
import { ModelSettings, ModelSettingsView, ModelTest } from '#appliance/business/patients/models/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { routeWith } from '#web-admin/http/route.js';
import { taskAddressesOf } from '#web-admin/site-state/model/serving-site.js';
import { VoiceProgress } from '../../telephony/prompts/schemas.js';
import { askEveryNode } from '../his/business-nodes.js';
import { getAnsweredCall } from '../screen-pop/call-access.js';
import { checkTranscriptReader, readTranscript } from '../speech/routes.js';
import type { Parts } from './feature.js';
import { MODEL_VIEWERS } from './model/roles.js';

const DRAFTS_MAX = 8;

const Counts = Type.Object({
  answered: Type.Integer(),
  failed: Type.Integer(),
  medianMs: nullable(Type.Number()),
  problem: nullable(Type.String()),
});

export function setUp({ context, connector, live, prompts, schedule, settings }: Parts) {
  const voice: { progress: VoiceProgress } = { progress: { ready: 0, waiting: 0, total: 0, problem: null } };
  schedule({
    name: 'natural prompts',
    topics: ['config_versions'],
    run: async () => {
      const saved = await loadModelSettings(context);
      const models = saved.uses.voice ? new HospitalModels(connector, saved) : undefined;
      // A DR node on standby contacts no other system, and makes its files once it is promoted.
      const isServing = taskAddressesOf(live.siteSnapshot()).some(
        ({ homeNodeId }) => homeNodeId === settings.node,
      );
      voice.progress = await prompts.useNaturalVoice((language) => models?.findVoice(language), isServing);
      return isServing && voice.progress.waiting > 0 ? AGAIN : IDLE;
    },
  });
  /** The accounts that are waiting for a draft. */
  const drafting = new Set<string>();
  return { voice, drafting };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/models/settings': route({
    summary: "Get the settings of the hospital's own models, without their API keys",
    access: MODEL_VIEWERS,
    response: ModelSettingsView,
    handle: ({ context }) => readModelSettings(context),
  }),
  'POST /api/models/settings': route({
    summary:
      'Replace the settings of the models; a new server or use needs approval, and an omitted key is kept unless its address changes',
    access: OPERATOR_ROLES,
    bodyBytesMax: 64 * 1024,
    body: editedSettings(ModelSettings),
    response: SavedVersion,
    async handle({ parts, context, identity, account, body: { version, ...settings }, audit }) {
      const { language, voice, uses } = settings;
      await checkDestinations(parts, account, { 'language.url': language?.url, 'voice.url': voice?.url });
      const edit = { settings, version, by: account.name };
      const subject = await findNewModelDestination(context, edit);
      const save = () => saveModelSettings(context, edit);
      const saved = await (subject === null
        ? save()
        : withApproval(identity, account, { kind: 'modelDestination', subject }, save));
      const used = Object.entries(uses).flatMap(([use, isOn]) => (isOn ? use : []));
      audit('modelSettingsSaved', used.join(' '), {
        destination: [language?.url, voice?.url].filter(Boolean).join(' '),
      });
      return { version: saved };
    },
  }),
  'GET /api/models/status': route({
    summary:
      'Get what each node has asked of the models, and the prompts that this node has in the natural voice',
    access: MODEL_VIEWERS,
    response: Type.Object({
      nodes: Type.Array(
        Type.Object({
          nodeId: Type.String(),
          result: nullable(Type.Object({ understanding: Counts, voice: Counts })),
        }),
      ),
      prompts: VoiceProgress,
    }),
    handle: async ({ parts, voice }) => ({
      nodes: await askEveryNode(parts, async (ask) => (await ask('status')).models ?? null),
      prompts: voice.progress,
    }),
  }),
  'POST /api/models/test': route({
    summary: 'Try one use of the saved models on invented words, whether it is on or not; audited',
    access: OPERATOR_ROLES,
    body: Type.Object(
      { use: Type.Enum(['understanding', 'notes', 'voice'], { description: requestHints.listedValue.en }) },
      strict,
    ),
    response: ModelTest,
    async handle({ context, connector, body: { use }, audit }) {
      audit('modelTested', use);
      return new HospitalModels(connector, await loadModelSettings(context)).test(context, use);
    },
  }),
  'GET /api/models/notes': route({
    summary: 'Tell whether a model drafts call notes',
    access: ['agent'],
    response: Type.Object({ isOn: Type.Boolean() }),
    handle: async ({ context }) => ({ isOn: (await loadModelSettings(context)).uses.notes }),
  }),
  'POST /api/calls/:callId/suggested-note': route({
    summary:
      "Have the hospital's language model draft a note from the live transcript; audited, and not stored",
    access: ['agent'],
    // It only waits for the model, like a long poll, and must not hold a slot meanwhile. It has its own limit.
    priority: 'essential',
    params: Type.Object({ callId: text(64, requestHints.callId.en) }, strict),
    body: Type.Object(
      { language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }) },
      strict,
    ),
    response: Type.Object({ text: Type.String() }),
    async handle({ parts, context, connector, drafting, account, params: { callId }, body, audit }) {
      checkTranscriptReader(context, account, callId);
      const call = await getAnsweredCall(parts, account, callId);
      const settings = await loadModelSettings(context);
      if (!settings.uses.notes) throw modelErrors.MODEL_OFF();
      if (drafting.has(account.accountId) || drafting.size >= DRAFTS_MAX) throw modelErrors.MODEL_BUSY();
      drafting.add(account.accountId);
      try {
        const { lines } = await readTranscript(parts, call, undefined);
        audit('noteSuggested', callId);
        return { text: await new HospitalModels(connector, settings).draftNote(lines, body.language) };
      } finally {
        drafting.delete(account.accountId);
      }
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
