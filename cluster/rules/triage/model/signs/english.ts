/** Signs in common English wording. vocabulary.ts explains the notation. */
import type { TriageCategory } from '../triage-types.js';
import { CANNOT_EN as CANNOT, EXPECTING_EN, NOT_EN as NOT, type Signs } from './vocabulary.js';

const BABY = 'baby|newborn|infant|toddler|(?:day|week|month)s?.old';
const PREGNANT = `${EXPECTING_EN}|pregnant|[234]\\d weeks|due date|gave birth`;
const SWELLING = '(?:swell\\w*|swollen|closing|tight\\w*|puff\\w*)';
const TOOK = '(?:took|taken|swallowed|drank|drunk|ate|eaten|got into)';

export const ENGLISH: Readonly<Record<TriageCategory, Signs>> = {
  suicide: {
    sure: [
      'suicid\\w+|(?:kill|hang)\\w* (?:my|him|her)self|(?:end|ending|take) (?:it all|it tonight|(?:my|his|her) (?:own )?life)',
      "wants? to die|(?:don'?t|doesn'?t|not) want to (?:live|be alive|be here|wake up)|better off (?:dead|without me)",
      '(?:cut|slit|slashed)~wrists?|(?:going|about|threatening|wants?) to jump|no (?:reason|point)~(?:live|living|going on)|goodbye (?:note|letter)s?',
    ],
    unsure: [
      `${CANNOT} go on|(?:hurt|harm)\\w* (?:my|him|her)self|a burden|sa(?:y|id)~goodbyes?|on the (?:bridge|roof|ledge)|miss me|sav\\w+~pills|won'?t be (?:around|here)`,
    ],
  },
  obstetric: {
    sure: [
      'waters?~broken?|in labou?r|baby~coming|contractions~minutes?|giving birth|crowning',
      `${PREGNANT} & bleeding|blood(?! test| pressure| sugar)|gush\\w*|(?:${NOT}|haven'?t)~(?:mov|kick)\\w+|(?:severe|terrible)~(?:pain|headache)`,
    ],
    unsure: [
      `${PREGNANT} & pain|fell|cramps|leaking|contractions`,
      `baby~(?:mov|kick)\\w+~(?:less|slow\\w*|stopped)|(?:fewer|less|reduced|no)~(?:kicks|fo?etal movements?)|(?:${NOT}|haven'?t) fe(?:el|lt)~baby`,
    ],
  },
  infant: {
    sure: [
      `${BABY} & floppy|limp|grunting|bulging|mottled|hard to wake|gr[ae]y|blue`,
      'newborn|(?:day|week)s?.old & fever|burning up|temperature',
    ],
    unsure: [`${BABY} & ${NOT} (?:feed|eat|drink)\\w*|no wet|lethargic|sleepy`],
  },
  choking: {
    sure: [
      `chok(?:ing|ed)|(?:stuck|lodged|caught)~(?:throat|windpipe|airway)|${CANNOT} (?:cough|make a sound)`,
    ],
    unsure: ['swallowed an?|gagging'],
  },
  anaphylaxis: {
    sure: [
      `anaphyla\\w+|(?:throat|tongue|lips)~${SWELLING}|swollen (?:tongue|lips)|used~epi.?pen|severe allergic`,
      'hives|stung|peanuts?|allergic & wheez\\w+|dizzy|faint',
    ],
    unsure: [`face~${SWELLING}|hives all over|allergic reaction`],
  },
  poisoning: {
    sure: [
      'overdos\\w+|poison(?:ed|ing)|carbon monoxide|snake ?bite|bitten~snake',
      `${TOOK}~(?:bleach|pesticide|poison|weed ?killer|antifreeze|detergent|cleaner|batter(?:y|ies)|magnets?|wild mushrooms)`,
      `${TOOK}~(?:bottle|handful|too many|a lot|loads?|all|whole|bunch|\\d\\d|twenty|thirty|forty)~(?:pills|tablets|painkillers|paracetamol|tylenol|meds)`,
    ],
    unsure: [
      'empty~bottles?|(?:drank|swallowed) something|gas leak|smell gas|fumes|too much insulin|swallowed~(?:pills|tablets)',
    ],
  },
  arrest: {
    sure: [
      `cardiac arrest|${NOT} breathing|(?:no|${CANNOT} (?:find|feel))~(?:pulse|heartbeat)|heart~stopped|cpr|compressions|drown\\w+|don'?t think~breathing`,
    ],
    unsure: ['think~dead|pulled~(?:pool|water|river)|gone cold'],
  },
  'trauma-burn': {
    sure: [
      '(?:hit|struck|knocked \\w+) by a (?:car|truck|bus|van|lorry)|run over|(?:car|road|motorbike|motorcycle) (?:accident|crash)|stabbed|been shot|gunshot',
      '(?:fell|fallen)~(?:roof|ladder|stairs|balcony|window|scaffold\\w*)|bone~(?:sticking|poking)|electrocuted|electric shock|(?:on|caught) fire',
      '(?:boiling|scalding|hot oil)~(?:over|on|onto)|(?:badly|severely|severe) (?:burn|injur|hurt)\\w*|(?:trapped|pinned|crushed) (?:in|under)|severed|(?:fingers?|hand)~cut off',
    ],
    unsure: [`(?:hit|banged)~head|${CANNOT} (?:get up|stand up|move)|scalded|burn(?:ed|t)|crashed`],
  },
  seizure: {
    sure: [
      'seizures?|seizing|convuls\\w+|having a fit|(?:is|s|been) fitting|(?:foam|froth)ing|eyes~roll\\w+|jerking|shaking (?:all over|uncontrollably|violently)',
    ],
    unsure: ['(?:went|gone) (?:stiff|rigid)'],
  },
  stroke: {
    sure: [
      `stroke|slurr\\w+|(?:face|mouth|smile)~(?:droop\\w*|lopsided|crooked|dropped)|worst headache|(?:speech|words)~(?:garbled|jumbled)`,
      `(?:one|left|right) (?:side|arm) & ${CANNOT} (?:move|lift|feel|raise)|weak|numb|paraly\\w+`,
    ],
    unsure: [`${NOT} making sense|${CANNOT} (?:talk|lift)|double vision`],
  },
  'chest-pain': {
    sure: [
      'heart attack|chest~(?:pains?|hurts?|tight\\w*|pressure|heavy|crush\\w+|squeez\\w+)|(?:pain|pressure|tight\\w+|weight|elephant|sitting|standing|crushing|squeezing|clutching)~chest',
    ],
    unsure: ['heart~(?:racing|pounding)|pain~(?:jaw|left arm)'],
  },
  bleeding: {
    sure: [
      `bleeding~(?:heavily|badly|a lot|everywhere|${NOT} stop\\w*)|${CANNOT} stop~(?:bleeding|blood)|heavy bleeding|ha?emorrhag\\w+`,
      '(?:vomit\\w*|(?:throwing|threw|coughing|coughed) up|pool of|lots? of|so much|covered in)~blood|blood~(?:everywhere|(?:spurt|pump|pour|gush|soak)\\w+)',
    ],
    unsure: ['deep (?:cut|wound|gash)|(?:still|is) bleeding|soak\\w+ through'],
  },
  breathing: {
    sure: [
      `${CANNOT} (?:breathe?|catch~breath|get~air)|(?:trouble|difficulty) breathing|hard to breathe|gasping|(?:fighting|struggling) for (?:air|breath)`,
      `(?:lips|face|turning|going|gone|turned)~(?:blue|purple)|asthma attack|inhaler~${NOT} (?:work|help)\\w*|suffocating`,
    ],
    unsure: [
      'wheezing|breathless|(?:short|shortness|out) of breath|breathing~(?:fast|strange\\w*|funny|shallow)',
    ],
  },
  unconscious: {
    sure: [
      `unconscious|unresponsive|(?:passed|blacked|knocked) out|out cold|fainted|collapsed|coma|(?:${CANNOT}|${NOT}) (?:get \\w+ to )?(?:wak(?:e|ing)|rouse|respond(?:ing)?|come round|open~eyes)`,
    ],
    unsure: [`on the (?:floor|ground)|keeled over|${NOT} moving|slumped|drowsy|delirious`],
  },
  help: {
    sure: [
      "(?:is|'s|am|'m) (?:dying(?! to| for)|(?:going|about) to die)|send (?:help|someone)|(?:call|dial|ring|need) (?:120|911|999|112)",
    ],
    unsure: [
      'emergency(?! (?:room|dep\\w+|contact|contracep\\w+|entrance|exit|visit|ward))|please hurry|paramedics?|save (?:me|him|her)|some(?:one|body) help',
      "(?<!(?:not|n'?t|nothing|non)[ -](?:\\w+ )?)urgent(?:ly)?|(?:it|this) can(?:'?t|not) wait",
      'quick\\w*|hurry|right (?:now|away)|immediately & come(?! to the| in| back)|(?:send|get) (?:someone|somebody|a doctor|help|here)',
    ],
  },
  other: {
    sure: [],
    unsure: [
      'sudden\\w*~(?:pain|weak|numb|dizzy|ill|sick|confused|unwell|blind|headache)|(?:severe|terrible|unbearable|excruciating)~(?:pain|headache)',
      'agony|cold sweat|clammy|(?:very|terribly|seriously) (?:wrong|ill|pale)',
    ],
  },
};
