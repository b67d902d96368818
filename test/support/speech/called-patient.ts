/** A patient in a programme's automated call, with the real call control and business process. SIP and RTP are simulated. */
import { ContactStore } from '#appliance/business/channels/programmes/contact-store.js';
import type { OutboundCall } from '#cluster/contracts/dialer.js';
import type { CallTurn } from '#cluster/rules/callees/model/call-turn.js';
import { answerText, kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Heard } from '#cluster/rules/speech/model/heard.js';
import type { SpeechSegment } from '#cluster/rules/speech/model/speech-segment.js';
import { valueWords } from '#cluster/rules/speech/model/value-words.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { BusinessNode } from '../business/business-node.js';
import type { ProgrammeScene, Person } from '../business/programme-scene.js';
import { IvrCaller, type Business } from '../fakes/ivr-caller.js';

/** What a patient means to answer, and in which words. */
export interface Intended {
  readonly question: Question;
  readonly value: string;
  readonly words: string;
}

/** Returns what the recogniser makes of these words. */
export type Recognise = (words: string, expected: readonly string[]) => Promise<readonly Heard[]>;

const TURNS_MAX = 60;

const wordsOf = (speech: readonly SpeechSegment[] = []): string =>
  speech.map((one) => (one.kind === 'prompt' ? `<${one.id}>` : valueWords(one, 'zh'))).join('');

export class CalledPatient {
  readonly line: IvrCaller;
  /** What each turn has said, with prompts by their ID. */
  readonly heard: string[] = [];
  hasPressedKey = false;
  wasAskedUrgency = false;
  readonly #scene: ProgrammeScene;
  readonly #call: OutboundCall;

  private constructor(scene: ProgrammeScene, call: OutboundCall, canListen: boolean) {
    this.#scene = scene;
    this.#call = call;
    this.line = new IvrCaller(this.businessOf(scene.nodes.site.a), canListen);
  }

  /** Answers the next automated call, and listens to its opening. */
  static async pickUp(scene: ProgrammeScene, canListen = true): Promise<CalledPatient> {
    const call = await scene.untilCall();
    const patient = new CalledPatient(scene, call, canListen);
    await patient.line.pickUp(call);
    await patient.line.listen();
    return patient;
  }

  businessOf(node: BusinessNode): Business {
    return async (name, params) => {
      const result = await node.business.callMethods[name]!(params);
      const { speech, question } = (result as { readonly turn: CallTurn }).turn;
      this.heard.push(wordsOf(speech) + wordsOf(question?.speech));
      return result;
    };
  }

  /** Presses each reply that is digits, says any other, and listens after each. */
  async reply(...replies: readonly string[]): Promise<void> {
    for (const one of replies) {
      await (/^[\d*#]+$/.test(one) ? this.line.press(one) : this.line.say(one));
      await this.line.listen();
    }
  }

  /** Returns the stored answers by question. */
  async readAnswers(): Promise<Readonly<Record<string, string>>> {
    const contacts = new ContactStore(this.#scene.nodes.site.b.admin);
    const { answers = [] } = (await contacts.find('delivery_id = ?', this.#call.id)) ?? {};
    return Object.fromEntries(answers.map(({ questionId, value }) => [questionId, value]));
  }

  /**
   * Goes through the call by what it says. The patient speaks unless asked for a key, listens to each read-back, and denies an
   * emergency by key.
   */
  async converse(person: Person, intended: readonly Intended[], recognise: Recognise): Promise<void> {
    const { line } = this;
    let open: Intended | undefined;
    for (let turn = 0; turn < TURNS_MAX && line.node.control.calls.states[0]?.application; turn += 1) {
      const count = this.heard.length;
      const said = this.heard.at(-1) ?? '';
      open = intended.find(({ question }) => said.includes(question.texts.zh)) ?? open;
      const [words, keys] = this.#choose(said, person, open);
      if (line.call.keywords?.alert !== undefined) {
        this.wasAskedUrgency = true;
        await line.press('2');
      } else if (/<ivr(?:NotCaught|NoInput|Invalid|IdentityWrong)>|请用按键/.test(said)) {
        this.hasPressedKey = true;
        await line.press(keys);
      } else if (words !== '')
        for (const heard of await recognise(words, line.expected)) line.startSpeaking()(heard);
      // Words that the voice detector has dropped leave the question to its timeout.
      const isWaiting = () => this.heard.length === count && line.node.control.calls.states[0]?.application;
      await line.listen();
      for (let tick = 0; tick < 40 && isWaiting() && !line.call.keywords?.alert; tick += 1)
        await line.wait(1000);
      await line.listen();
    }
  }

  #choose(
    said: string,
    { birth }: Person,
    open: Intended | undefined,
  ): readonly [words: string, keys: string] {
    if (said.includes('对吗？')) {
      const meant = open && `<ivrYouSaid>${answerText(open.question, open.value, 'zh')}。`;
      return meant !== undefined && said.includes(meant) ? ['没错', '1'] : ['不对', '2'];
    }
    if (said.includes('现在方便')) return ['方便，你说吧', '1'];
    if (said.includes('本人吗')) return ['是的，是我', '1'];
    if (said.includes('<ivrEnterBirthDate>'))
      return [birth.replace(/(....)0?(.+?)(?=..$)0?(.+)/, '$1年$2月$3号'), birth];
    if (open === undefined || !said.includes(open.question.texts.zh)) return ['', ''];
    const keys = { yesNo: open.value === '1' ? '1' : '2', number: `${open.value}#`, comment: '1' };
    const kind = kindOf(open.question);
    return [open.words, kind === 'choice' || kind === 'rating' ? open.value : keys[kind]];
  }
}
