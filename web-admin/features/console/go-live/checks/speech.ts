/** The line for spoken emergencies. Every full node is tested, because each has its own copy of the models. */
import { TEST_SENTENCE } from '../../../patients/speech/model/test-sentence.js';
import { speakForTest } from '../../../patients/speech/test-audio.js';
import { goLiveErrors } from '../errors.js';
import { listFullNodes, listText, type Check } from './check.js';

export const checkSpeech: Check = async (site, problems) => {
  if (await site.isSpeechDeclined()) return { isSpeechDeclined: true };
  const nodes = listFullNodes(site);
  for (const node of nodes)
    await problems.attempt(node, async () => {
      if (site.snapshot().nodes.find(({ nodeId }) => nodeId === node)?.speech !== 'ready')
        throw goLiveErrors.GO_LIVE_NO_SPEECH({ node });
      const audio = await speakForTest(site.prompts, TEST_SENTENCE);
      const { heard, isEmergency } = await site.command(node, 'calls', 'testSpeech', { audio });
      if (!isEmergency) throw goLiveErrors.GO_LIVE_SPEECH_IGNORED({ node, heard });
    });
  return { speechNodes: listText(nodes) };
};
