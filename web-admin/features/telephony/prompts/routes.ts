/** Routes for prompts and custom recordings. */
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { RouteRegistry, RouteParts } from '#web-admin/http/route-registry.js';
import { findSpokenLanguage, isCustomPrompt } from './model/custom-prompt.js';
import { hints } from './messages.js';

function badText(problem: string, fix: string): Error {
  return badField('text', problem, fix);
}

const nothingToSay = (): Error => badText('the text has no words', hints.wrongLanguage.en);

export function addPromptRoutes(routes: RouteRegistry, { prompts, identity }: RouteParts): void {
  routes.add('GET /api/prompts', async () => [...(await prompts.list())]);
  routes.add('GET /api/prompts/:language/:name', async ({ params, reply }) => {
    const wav = await prompts.find(params);
    if (wav === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'prompt', id: params.name });
    return reply.type('audio/wav').send(wav);
  });
  routes.add('POST /api/prompts/:language/:name', async ({ params, body, session }) => {
    // JSON bodies are parsed on every route, but are not audio.
    if (!Buffer.isBuffer(body))
      throw requestErrors.PANEL_BAD_REQUEST({ problem: 'the body is not audio/wav' });
    const { accountId, name } = session.account;
    await prompts.replace(params, body, name);
    identity.audit(accountId, 'promptReplaced', `${params.language}/${params.name}`, 'done', {});
    return { done: true };
  });
  routes.add('GET /api/character-readings', () => prompts.readCharacters());
  routes.add('POST /api/prompt-previews', async ({ body: { language, text } }) => {
    const { wav, readings } = await prompts.speak(language, text);
    if (wav === undefined) throw nothingToSay();
    return { base64: wav.toString('base64'), readings };
  });
  routes.add('PUT /api/prompts/:language/:name', async ({ params, body: { text }, session }) => {
    const subject = `${params.language}/${params.name}`;
    const language = findSpokenLanguage(params.language);
    if (language === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'spoken prompt', id: subject });
    const { wav, readings } = await prompts.speak(language, text);
    if (wav === undefined) throw nothingToSay();
    const unreadable = readings.flatMap(({ source, isUnreadable }) => (isUnreadable ? source : []));
    if (unreadable.length > 0)
      throw badText(
        'part of the text cannot be spoken',
        fillHint(hints.unspeakable, { characters: unreadable.join(' ') }),
      );
    const { accountId, name } = session.account;
    await prompts.replace(params, wav, name, text);
    identity.audit(accountId, 'promptTyped', subject, 'done', {});
    return { done: true };
  });
  routes.add('DELETE /api/prompts/:language/:name', async ({ params, session }) => {
    const { accountId, name } = session.account;
    await prompts.reset(params, name);
    identity.audit(
      accountId,
      isCustomPrompt(params.name) ? 'promptDeleted' : 'promptReset',
      `${params.language}/${params.name}`,
      'done',
      {},
    );
    return { done: true };
  });
  routes.add('GET /api/peer/recordings/:sha256', async ({ params: { sha256 } }) => {
    const wav = await prompts.findRecording(sha256);
    if (wav === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'recording', id: sha256 });
    return { base64: wav.toString('base64') };
  });
}
