/** All checks of documents that people change while the site runs, behind one door. Pure, and slow to load. */
import { checkPeopleChange } from './check-staff-change.js';
import { checkRoutingChange } from './check-routing-change.js';
import { checkSettingsChange } from './check-settings-change.js';
import { checkTogether, type ChangedDocuments } from './check-together.js';
import type { People } from '../derive/staff.js';
import type { Routing } from '../schema/routing.js';
import type { Telephony } from '../schema/telephony.js';
import type { Site } from '../derive/site-nodes.js';

/** What somebody wants, and what this node has besides. */
export type CheckQuestion = { readonly telephony: Telephony; readonly site: Site } & (
  | { readonly kind: 'routing'; readonly document: unknown }
  | { readonly kind: 'people'; readonly document: People; readonly routing: Routing }
  | { readonly kind: 'settings'; readonly document: unknown; readonly routing: Routing }
  | { readonly kind: 'together'; readonly documents: ChangedDocuments }
);

/** @returns text of the sealed document; of `together` one of ChangedDocuments<string> @throws CONFIG_INVALID */
export function checkQuestion(question: CheckQuestion): string {
  const { telephony, site } = question;
  switch (question.kind) {
    case 'routing':
      return checkRoutingChange(question.document, telephony, site);
    case 'people':
      return checkPeopleChange(question.document, telephony, { routing: question.routing, site });
    case 'settings':
      return checkSettingsChange(question.document, telephony, { routing: question.routing, site });
    case 'together':
      return JSON.stringify(checkTogether(question.documents, telephony, site));
  }
}
