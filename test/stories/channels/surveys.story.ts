import type { SurveyResponse } from '#appliance/business/channels/programmes/schemas.js';
import { PANEL_AGENT, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';

/** The demo sends a survey link after every call to this department, at any hour. */
const APPOINTMENTS_NUMBER = '01065129114';
const CALLER = '13800131601';

story(
  'a survey link follows a call, accepts one answer, and a compliance officer sees the score',
  async (site) => {
    const { callId, callerLeg } = await site.serveCall(CALLER, APPOINTMENTS_NUMBER);
    await site.lab.trunk.command({ do: 'hangUp', call: callerLeg });

    const link = await site.hospital.untilSms(CALLER, /http\S+/);
    const submit = async (score: string): Promise<string> =>
      (await fetch(`${link}?lang=en`, { method: 'POST', body: new URLSearchParams({ q0: score }) })).text();
    assert.match(await submit('4'), 'have been submitted');
    assert.match(await submit('1'), 'already been submitted');

    const officer = await site.panel('complianceOfficer');
    const { channel, department, agent, score } = await eventually('the response is listed', async () => {
      const { response } = await officer.get<{ response: SurveyResponse | null }>(
        `contacts/${callId}/survey`,
      );
      return response ?? notYet(response);
    });
    assert.equal([channel, department, agent, score], ['sms', 'appointments', PANEL_AGENT.id, 4]);
  },
);
