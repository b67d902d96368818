import Type from 'typebox';
import { nullable } from '#appliance/business/base/schemas.js';
import { dayOf } from '#cluster/base/calendar.js';
import { CalendarEntrySchema } from '#cluster/schema/routing.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { VIEWERS } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { messages } from './messages.js';
import { findMissingYear, withOneCalendar } from './model/edit-calendar.js';

const NEEDS = ['clock', 'commands', 'settings'] as const;
const route = routeWith<PartsOf<typeof NEEDS>>();

const routes = {
  'GET /api/calendar': route({
    summary:
      'List the holidays and make-up working days; to change them, activate a routing config with another `calendar`',
    access: VIEWERS,
    response: Type.Object({
      entries: Type.Array(CalendarEntrySchema),
      missingYear: nullable(
        Type.Integer({ description: 'A year whose holidays should have been entered by now.' }),
      ),
    }),
    async handle({ clock, commands, settings }) {
      const { calendar: entries } = withOneCalendar((await commands.ask('calls', 'routing')).config);
      return { entries, missingYear: findMissingYear(entries, dayOf(clock.wallMs(), settings.zone)) ?? null };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}

export const calendar = defineFeature(NEEDS, { routes, messages });
