/** Random dialogues with a reader that returns anything at all, as a hostile language model might. */
import type {
  DialogueState,
  Effect,
  Input,
  Place,
  Proposal,
  Result,
  Utterance,
  Visit,
  World,
} from '#appliance/business/patients/assistant/model/dialogue-types.js';
import {
  advance,
  choicesOf,
  openDialogue,
  settle,
} from '#appliance/business/patients/assistant/model/dialogue.js';
import { visitValue, writeLine, writeValues } from '#appliance/business/patients/assistant/model/lines.js';
import { addDays } from '#cluster/base/calendar.js';
import { seededRng, type Rng } from '#cluster/base/rng.js';
import { STANDING_CHOICES } from '#cluster/rules/speech/model/assistant-templates.js';
import { INTENTS, type Understanding } from '#cluster/rules/assistant/model/understanding.js';
import { assert, spec } from '#test/support/spec.js';

const TODAY = '2027-01-04';
const DEPARTMENTS = [
  { code: 'CARD', name: '心内科' },
  { code: 'ORTH', name: '骨科' },
] as const;
const DOCTORS = ['陈明', '周平'];
const PLACES: readonly Place[] = DEPARTMENTS.map(({ code, name }) => ({
  name,
  specialty: code,
  clinics: [code],
}));
const VISITS: readonly Visit[] = DEPARTMENTS.flatMap((clinic, index) =>
  [1, 2, 3].flatMap((days) =>
    ['08:00', '10:00', '14:00'].map((time) => ({
      ref: `${clinic.code} ${String(days)} ${time}`,
      date: addDays(TODAY, days),
      time,
      clinic,
      doctor: DOCTORS[index],
    })),
  ),
);
const NOTHING: Understanding = { intent: 'other', guidance: { matches: [], isSure: true } };

function said(understanding: Partial<Understanding>, fields: Partial<Utterance> = {}): Utterance {
  return {
    kind: 'utterance',
    text: '…',
    understanding: { ...NOTHING, ...understanding },
    places: [],
    isClearYes: false,
    isEarly: false,
    ...fields,
  };
}

/** Plays the patient, the channel and the hospital of one dialogue. */
class Play {
  readonly world: World;
  state: DialogueState;
  readonly writes: Proposal[] = [];
  /** The patient whom the channel has verified, as patient access would know it. */
  verified: string | undefined;
  readonly #rng: Rng;
  readonly #shownChoices: string[] = [];

  constructor(seed: number) {
    this.#rng = seededRng(String(seed));
    this.world = {
      today: TODAY,
      clinics: DEPARTMENTS.flatMap((department, index) => [
        { department },
        { department, doctor: DOCTORS[index]! },
      ]),
      services: ['book', 'move', 'cancel', 'appointments', 'report'],
      isKeysOnly: this.#chance(0.2),
    };
    this.state = openDialogue('dialogue', this.world);
  }

  get text(): string {
    return this.state.said.map((line) => writeLine(line, 'zh')).join('\n');
  }

  /** Returns the state after an input, without keeping it. */
  answer(from: DialogueState, input: Input, writes: Proposal[] = []): DialogueState {
    let { state, effect } = advance(from, input, this.world);
    for (let count = 0; effect !== undefined; count += 1) {
      assert.ok(count < 10, 'a turn ends');
      if (effect.kind === 'write') writes.push(effect.proposal);
      ({ state, effect } = settle(state, this.#execute(effect), this.world));
    }
    return JSON.parse(JSON.stringify(state)) as DialogueState;
  }

  drawInput(): Input {
    const { step } = this.state.question;
    const choices = choicesOf(this.state, this.world).map(({ id }) => id);
    this.#shownChoices.push(...choices);
    const isEarly = this.#chance(0.15);
    if ((step === 'identify' || step === 'code') && this.#chance(0.8)) {
      // The channel sometimes claims a check that has not taken place.
      if (this.#chance(0.9)) this.verified = this.#pick(['王珅', '李弢']);
      return { kind: 'identified' };
    }
    if (choices.length > 0 && this.#chance(0.5)) return { kind: 'choice', id: this.#pick(choices), isEarly };
    if (this.#chance(0.2))
      return { kind: 'choice', id: this.#pick([...this.#shownChoices, ...STANDING_CHOICES]), isEarly };
    if (this.#chance(0.1)) return { kind: this.#pick(['silence', 'tooLong', 'identified', 'resume']) };
    if (this.#chance(0.2)) return said({ answer: 'yes' }, { isClearYes: this.#chance(0.5), isEarly });
    const places = PLACES.filter(() => this.#chance(0.3));
    const day = addDays(TODAY, this.#pick([-1, 1, 1, 2, 3, 9]));
    const matches = places.map(({ name }) => ({ code: name, score: 1, isNamed: this.#chance(0.6) }));
    const understanding: Partial<Understanding> = {
      intent: this.#pick(this.#chance(0.7) ? ['other', 'other', 'book', 'move', 'cancel'] : INTENTS),
      guidance: { matches, isSure: this.#chance(0.7) },
      ...(this.#chance(0.05) && { alsoIntent: this.#pick(INTENTS) }),
      ...(this.#chance(0.4) && { when: { from: day, to: day } }),
      ...(this.#chance(0.1) && { doctors: DOCTORS.filter(() => this.#chance(0.5)) }),
      ...(this.#chance(0.1) && { patient: this.#pick(['self', 'other'] as const) }),
      ...(this.#chance(0.1) && { mayNamePatient: true }),
      ...(this.#chance(0.2) && { answer: this.#pick(['yes', 'no'] as const) }),
      ...(this.#chance(0.2) && { choice: this.#pick([0, 0, 1, 2, 3, -1, 99]) }),
      ...(this.#chance(0.1) && { control: this.#pick(['repeat', 'more', 'goodbye'] as const) }),
    };
    return said(understanding, { places, isEarly });
  }

  #execute(effect: Effect): Result {
    if (effect.kind === 'findWrite') return { kind: 'notWritten', input: effect.input };
    if (effect.kind === 'write')
      return { kind: 'written', outcome: this.#pick(['done', 'done', 'refused', 'unknown', 'duplicate']) };
    if (this.#chance(0.02)) return { kind: 'unavailable' };
    switch (effect.kind) {
      case 'findPatient':
        return this.verified === undefined
          ? { kind: 'needsIdentity' }
          : { kind: 'patient', patient: { ref: this.verified, name: this.verified } };
      case 'findSlots': {
        const { clinics, windows } = effect.query;
        const slots = VISITS.filter(
          ({ clinic, date }) => clinics.includes(clinic!.code) && windows.some(({ day }) => day === date),
        );
        return this.#chance(0.05) ? { kind: 'busy' } : { kind: 'slots', slots, isWidened: effect.isWidened };
      }
      case 'listAppointments':
        return { kind: 'appointments', appointments: VISITS.filter(() => this.#chance(0.1)), isStale: false };
      case 'listReports':
        return { kind: 'reports', reports: [], isStale: false };
      case 'findArticle':
        return { kind: 'article', title: '停车', text: '北门' };
      case 'findAnswer':
        return {
          kind: 'noArticle',
          intent: effect.intent,
          titles: this.#chance(0.3) ? [{ id: 'a', title: '停车' }] : [],
        };
    }
  }

  #chance(share: number): boolean {
    return this.#rng.fraction() < share;
  }

  #pick<const Item>(items: readonly Item[]): Item {
    return this.#rng.pick(items);
  }
}

/** Calls `check` before each input of each dialogue, and has it play the input. */
function playAll(count: number, check: (play: Play, input: Input, label: string) => DialogueState): void {
  for (let seed = 0; seed < count; seed += 1) {
    const play = new Play(seed);
    for (let turn = 0; turn < 25 && play.state.question.step !== 'agent'; turn += 1)
      play.state = check(play, play.drawInput(), `seed ${String(seed)}, turn ${String(turn)}`);
  }
}

spec('random dialogues', (it) => {
  it('write only after a clear yes to the values and the verified patient that were read back, and once', () => {
    const kinds = new Set<string>();
    let count = 0;
    playAll(600, (play, input, label) => {
      const { text, state, writes } = play;
      const confirm = choicesOf(state, play.world).find((one) => one.label.template === 'choiceConfirm');
      const before = writes.length;
      const after = play.answer(state, input, writes);
      assert.ok(writes.length <= before + 1, label);
      const write = writes[before];
      if (write === undefined) return after;
      const isYes =
        input.kind === 'utterance' ? input.isClearYes : input.kind === 'choice' && input.id === confirm?.id;
      assert.ok(isYes && 'isEarly' in input && !input.isEarly, label);
      assert.is(write.patientRef, play.verified, label);
      assert.ok(text.includes(`就诊人：${write.patientRef}`), label);
      for (const visit of [write.slot, write.appointment])
        assert.ok(visit === undefined || text.includes(writeValues(visitValue(visit), 'zh')), label);
      const verb =
        write.slot === undefined ? '为您取消' : write.appointment === undefined ? '为您预约' : '改为';
      assert.ok(text.includes(verb), label);
      assert.is(writes.filter(({ key }) => key === write.key).length, 1, label);
      kinds.add(verb);
      count += 1;
      return after;
    });
    assert.ok(count > 100 && kinds.size === 3, `only ${String(count)} writes of ${String(kinds.size)} kinds`);
  });

  it('reach an agent in one turn on request, and in two after silence, noise, a long text or two requests', () => {
    const bad: readonly Input[] = [
      { kind: 'silence' },
      { kind: 'tooLong' },
      said({}),
      said({ intent: 'cancel', alsoIntent: 'report' }),
    ];
    playAll(150, (play, input, label) => {
      const { state } = play;
      for (const request of [
        said({ intent: 'agent' }),
        { kind: 'choice', id: 'agent', isEarly: true } as const,
      ])
        assert.is(play.answer(state, request).question.step, 'agent', label);
      for (const one of bad) {
        const steps = [play.answer(state, one), play.answer(play.answer(state, one), one)].map(
          ({ question }) => question.step,
        );
        // A caller who has been served and stays silent is thanked instead.
        const isThanked = one.kind === 'silence' && state.isServed && steps.includes('end');
        assert.ok(isThanked || steps[1] === 'agent', `${label}: ${one.kind} leads to ${steps.join()}`);
      }
      return play.answer(state, input);
    });
  });

  it('offer at most three choices, and always some to a caller who has only keys', () => {
    playAll(150, (play, input, label) => {
      const state = play.answer(play.state, input);
      const { step } = state.question;
      const choices = choicesOf(state, play.world).filter(({ label: one }) => one.template !== 'choiceMore');
      const needsNone = ['identify', 'code', 'agent', 'end'].includes(step);
      if (play.world.isKeysOnly) assert.ok(needsNone || (choices.length > 0 && choices.length <= 7), label);
      else assert.ok(choices.length <= 3, label);
      assert.ok(needsNone || state.said.length > 0, label);
      return state;
    });
  });
});
