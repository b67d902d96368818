/**
 * The speech process (docs/developer/speech.md).
 *
 *     node dist/appliance/speech/main.js --site <site config> --node <node config>
 *     node dist/appliance/speech/main.js --check <setting> <prompts folder>
 *
 * The second form proves a setting on the known clip, and prints what was heard.
 *
 * Invariant: no call waits for this process, and neither audio nor text reaches a file or the log.
 */
import '#cluster/base/start-progress-first.js';
import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { RealClock } from '#cluster/base/clock.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { implement } from '#cluster/base/contract.js';
import { SPEECH_CONTRACT } from '#cluster/contracts/speech.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { SPEECH_ADDRESS, speechFiles } from '#firmware-config/paths/speech-files.js';
import { describeSetting, readSetting } from '#firmware-config/load/recogniser-setting.js';
import { Voice } from '#cluster/rules/speech/voice.js';
import { openRecogniser, proveRecogniser } from './engines/open-recogniser.js';
import { LEVEL_MODEL, openVoiceModel } from './engines/voice-models.js';
import { speechErrors } from './errors.js';
import { EchoFilter } from './model/clean-text.js';
import { SpeechService } from './speech-service.js';

const RECEIVE_BUFFER_BYTES = 4 * 1024 * 1024;
const clock = new RealClock();

async function check([settingFile = '', prompts = '']: readonly string[]): Promise<void> {
  const setting = await readSetting(settingFile);
  await openVoiceModel(setting);
  const recogniser = await openRecogniser(setting, clock);
  process.stdout.write(await proveRecogniser(recogniser, prompts));
}

async function serve(args: readonly string[]): Promise<void> {
  const { site, node, own } = await readConfigs(args);
  const log = openLog({ name: 'speech', node: own.id, level: node.logLevel });
  const files = speechFiles(node);
  const prompts = `${node.paths.wardline}/artefacts/prompts`;
  const [setting, voice] = await Promise.all([readSetting(files.setting), Voice.load(prompts)]);
  // The recogniser verifies every file of its folder, so the status reports a damaged detector.
  const voiceModel = await openVoiceModel(setting).catch((error: unknown) => {
    log.error({ err: error }, 'the voice detector cannot be loaded');
    return LEVEL_MODEL;
  });
  const service = new SpeechService({
    processId: randomBytes(6).toString('hex'),
    engine: setting.engine,
    model: describeSetting(setting),
    open: () => openRecogniser(setting, clock),
    prove: (recogniser) => proveRecogniser(recogniser, prompts),
    voiceModel,
    echoes: new EchoFilter((character) => voice.findReading(character)),
    clock,
    log,
  });
  const rtp = createSocket({ type: 'udp4', recvBufferSize: RECEIVE_BUFFER_BYTES });
  rtp.on('message', (datagram, { address, port }) => {
    service.streams.receive(datagram, address, port);
  });
  await once(rtp.bind(site.ports.recorderRtp, SPEECH_ADDRESS), 'listening');
  const methods = implement(SPEECH_CONTRACT, service.handlers, ({ field, expected }) =>
    speechErrors.SPEECH_BAD_PARAM({ field, expected }),
  );
  await serveRpc(files.socket, methods, 0o660);

  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  // A model that fails is reported in the status, because a restart would not help.
  notify.ready('speech process is ready');
  notify.startWatchdog(() => Promise.resolve(!service.isHung));
  await service.check();
}

const args = process.argv.slice(2);
(args[0] === '--check' ? check(args.slice(1)) : serve(args)).catch(exitOnError);
