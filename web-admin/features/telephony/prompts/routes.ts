/** Routes for prompts and custom recordings. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { fillHint } from '#cluster/base/text-table.js';
import { VIEWERS } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { findAnnouncedKey, keepsEmergencyKey } from '#cluster/rules/speech/model/emergency-key.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import {
  findSpokenLanguage,
  isCustomPrompt,
  SPOKEN_LANGUAGES,
  TEXT_LENGTH_MAX,
} from './model/custom-prompt.js';
import { PromptView, ReadingView } from './schemas.js';

const PromptText = text(TEXT_LENGTH_MAX, hints.text.en);

const params = Type.Object(
  {
    language: Type.String({ pattern: '^[A-Za-z0-9-]{1,10}$', description: hints.promptLanguage.en }),
    name: Type.String({ pattern: '^[A-Za-z0-9-]{1,64}$', description: hints.promptName.en }),
  },
  strict,
);
/** Two minutes of audio in the format that rtpengine plays, plus the WAV header. */
const WAV_BYTES_MAX = 1_921_000;

function badText(problem: string, fix: string): Error {
  return badField('text', problem, fix);
}

const nothingToSay = (): Error => badText('the text has no words', hints.wrongLanguage.en);

const route = routeWith<Parts>();

export const routes = {
  'GET /api/prompts': route({
    summary: 'List prompts',
    access: VIEWERS,
    response: Type.Array(PromptView),
    handle: async ({ prompts }) => [...(await prompts.list())],
  }),
  'GET /api/prompts/:language/:name': route({
    summary: 'Download the active audio of a prompt as WAV',
    access: VIEWERS,
    params,
    response: Type.String(),
    produces: 'audio/wav',
    async handle({ prompts, params, reply }) {
      const wav = await prompts.find(params);
      if (wav === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'prompt', id: params.name });
      return reply.type('audio/wav').send(wav);
    },
  }),
  'POST /api/prompts/:language/:name': route({
    summary:
      'Replace a prompt, or create one named custom-…, from a recording: WAV, 8 kHz, mono, 16-bit, at most 120 s',
    access: OPERATOR_ROLES,
    params,
    query: Type.Object(
      { emergencyKey: Type.Optional(Type.Enum(['confirmed'], { description: hints.confirmKey.en })) },
      strict,
    ),
    consumes: 'audio/wav',
    bodyBytesMax: WAV_BYTES_MAX,
    body: Type.Unsafe<Uint8Array>({ description: hints.wavFile.en }),
    async handle({ prompts, account, params, query, body, audit }) {
      // JSON bodies are parsed on every route, but are not audio.
      if (!Buffer.isBuffer(body))
        throw requestErrors.PANEL_BAD_REQUEST({ problem: 'the body is not audio/wav' });
      if (findAnnouncedKey(params.name) !== undefined && query.emergencyKey === undefined)
        throw badField('emergencyKey', 'this prompt tells callers the emergency key', hints.confirmKey.en);
      const { name } = account;
      await prompts.replace(params, body, name);
      audit('promptReplaced', `${params.language}/${params.name}`);
    },
  }),
  'PUT /api/prompts/:language/:name': route({
    summary: 'Replace a prompt, or create one named custom-…, from a text',
    access: OPERATOR_ROLES,
    params,
    body: Type.Object({ text: PromptText }, strict),
    async handle({ prompts, account, params, body: { text }, audit }) {
      const subject = `${params.language}/${params.name}`;
      const language = findSpokenLanguage(params.language);
      if (language === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'spoken prompt', id: subject });
      if (!keepsEmergencyKey(params.name, text))
        throw badText(
          'the text does not name the emergency key',
          findAnnouncedKey(params.name) === '*' ? hints.keepStar.en : hints.keepOne.en,
        );
      const { wav, readings } = await prompts.speak(language, text);
      if (wav === undefined) throw nothingToSay();
      const unreadable = readings.flatMap(({ source, isUnreadable }) => (isUnreadable ? source : []));
      if (unreadable.length > 0)
        throw badText(
          'part of the text cannot be spoken',
          fillHint(hints.unspeakable, { characters: unreadable.join(' ') }),
        );
      const { name } = account;
      await prompts.replace(params, wav, name, text);
      audit('promptTyped', subject);
    },
  }),
  'GET /api/character-readings': route({
    summary:
      'List the Chinese characters by their most common reading, which phrases use to match homophones',
    access: VIEWERS,
    response: Type.Record(Type.String(), Type.String()),
    handle: ({ prompts }) => prompts.readCharacters(),
  }),
  'POST /api/prompt-previews': route({
    summary: 'Speak a text without saving it, and list its readings',
    access: OPERATOR_ROLES,
    body: Type.Object(
      { language: Type.Enum(SPOKEN_LANGUAGES, { description: hints.voiceLanguage.en }), text: PromptText },
      strict,
    ),
    response: Type.Object({ base64: Type.String(), readings: Type.Array(ReadingView) }),
    async handle({ prompts, body: { language, text } }) {
      const { wav, readings } = await prompts.speak(language, text);
      if (wav === undefined) throw nothingToSay();
      return { base64: wav.toString('base64'), readings };
    },
  }),
  'DELETE /api/prompts/:language/:name': route({
    summary: 'Restore the built-in prompt, or delete a custom prompt that no active flow uses',
    access: OPERATOR_ROLES,
    params,
    async handle({ prompts, account, params, audit }) {
      const { name } = account;
      await prompts.reset(params, name);
      audit(
        isCustomPrompt(params.name) ? 'promptDeleted' : 'promptReset',
        `${params.language}/${params.name}`,
      );
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
