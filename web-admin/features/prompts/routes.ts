/** Routes for prompts and custom recordings. */
import { panelErrors } from '../../errors.js';
import type { RouteRegistry, RouteParts } from '../../http/route-registry.js';

export function addPromptRoutes(routes: RouteRegistry, { prompts, identity }: RouteParts): void {
  routes.add('GET /api/prompts', async () => [...(await prompts.list())]);
  routes.add('GET /api/prompts/:language/:name', async ({ params, reply }) => {
    const wav = await prompts.find(params);
    if (wav === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'prompt', id: params.name });
    return reply.type('audio/wav').send(wav);
  });
  routes.add('POST /api/prompts/:language/:name', async ({ params, body, session }) => {
    // JSON bodies are parsed on every route, but are not audio.
    if (!Buffer.isBuffer(body)) throw panelErrors.PANEL_BAD_REQUEST({ problem: 'the body is not audio/wav' });
    const { accountId, name } = session.account;
    await prompts.replace(params, body, name);
    identity.audit(accountId, 'promptReplaced', `${params.language}/${params.name}`, 'done', {});
    return { done: true };
  });
  routes.add('DELETE /api/prompts/:language/:name', async ({ params, session }) => {
    const { accountId, name } = session.account;
    await prompts.reset(params, name);
    identity.audit(accountId, 'promptReset', `${params.language}/${params.name}`, 'done', {});
    return { done: true };
  });
  routes.add('GET /api/peer/recordings/:sha256', async ({ params: { sha256 } }) => {
    const wav = await prompts.findRecording(sha256);
    if (wav === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'recording', id: sha256 });
    return { base64: wav.toString('base64') };
  });
}
