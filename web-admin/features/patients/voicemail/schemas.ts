/** Shared schemas for voicemail and missed calls. */
import Type from 'typebox';
import { strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';

export const voicemailParams = Type.Object({ callId: text(64, requestHints.callId.en) }, strict);
