/** The models that tell speech from other sound: Silero VAD (MIT) from the speech pack, and a substitute without it. */
import { hashFile } from '#cluster/base/sha256.js';
import { DETECTOR_FILE, type RecogniserSetting } from '#firmware-config/load/recogniser-setting.js';
import { levelOf, TELEPHONE_RATE } from '../model/signal.js';
import { FRAME_SAMPLES, type VoiceModel } from '../model/voice-detector.js';

/** The noise level is that of the quietest frame in 1.5 s. */
const NOISE_FRAMES = 47;
const ABOVE_NOISE_DB = 7;
const LEVEL_MIN_DB = -55;
/** From one frame to the next, a tone or steady noise changes less. */
const CHANGE_MIN_DB = 1.5;

/**
 * Takes any changing sound above the line's noise for speech. That is enough for a FunASR server, which has its own
 * detector, and it keeps a pack of release 1.3 working.
 */
export const LEVEL_MODEL: VoiceModel = {
  name: 'level',
  activeFramesMin: 2,
  createJudge() {
    let levels: readonly number[] = [];
    return (frame) => {
      const [previous = -Infinity, level] = [levels.at(-1), levelOf(frame)];
      levels = [...levels.slice(1 - NOISE_FRAMES), level];
      const isLoud = Math.min(previous, level) > Math.max(LEVEL_MIN_DB, Math.min(...levels) + ABOVE_NOISE_DB);
      return Promise.resolve(Number(isLoud && Math.abs(level - previous) > CHANGE_MIN_DB));
    };
  },
};

/** Silero's input begins with this many samples of the frame before. */
const CONTEXT_SAMPLES = 32;
const STATE_SHAPE = [2, 1, 128];

/** @throws If the runtime refuses the file, or it has other inputs than Silero VAD 5 and 6. */
export async function loadSilero(file: string): Promise<VoiceModel> {
  const { InferenceSession, Tensor } = await import('onnxruntime-node');
  const session = await InferenceSession.create(file, { intraOpNumThreads: 1, logSeverityLevel: 3 });
  const sr = new Tensor('int64', [TELEPHONE_RATE], []);
  const createRunner = (): ((frame: Float32Array) => Promise<number>) => {
    const window = new Float32Array(CONTEXT_SAMPLES + FRAME_SAMPLES);
    let state: InstanceType<typeof Tensor> = new Tensor(new Float32Array(256), STATE_SHAPE);
    return async (frame) => {
      window.copyWithin(0, FRAME_SAMPLES).set(frame, CONTEXT_SAMPLES);
      const { output, stateN } = await session.run({
        input: new Tensor(window, [1, window.length]),
        state,
        sr,
      });
      if (output === undefined || stateN === undefined) throw new Error(`${file} is not Silero VAD`);
      state = stateN;
      return Number(output.data[0]);
    };
  };
  await createRunner()(new Float32Array(FRAME_SAMPLES));
  return {
    name: 'silero',
    activeFramesMin: 3,
    createJudge() {
      const run = createRunner();
      // The recogniser decides about a frame that could not be judged, so that no word is lost.
      return (frame) => run(frame).catch(() => 1);
    },
  };
}

/** @throws If the setting has a detector that is damaged. */
export async function openVoiceModel(setting: RecogniserSetting): Promise<VoiceModel> {
  if (setting.engine !== 'local' || !(DETECTOR_FILE in setting.checksums)) return LEVEL_MODEL;
  const file = `${setting.folder}/${DETECTOR_FILE}`;
  if ((await hashFile(file)) !== setting.checksums[DETECTOR_FILE])
    throw new Error(`${file} has changed since it was installed`);
  return loadSilero(file);
}
