/** One box that finds free slots by department, complaint, doctor and day, and the list of them. */
import { useQuery } from '@tanstack/react-query';
import { Flex, Input, type InputRef } from 'antd';
import {
  createContext,
  useContext,
  useEffect,
  useId,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
} from 'react';
import type { DeskPatient, Visit } from '#appliance/business/patients/appointments/schemas.ts';
import type { SpecialtySuggestion } from '#appliance/business/patients/specialties/schemas.ts';
import { addDays, periodOf } from '#cluster/base/calendar.ts';
import type { Clinic } from '#cluster/contracts/desk.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { rank } from '#web-admin/ui/search/rank.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useSuggestion } from '../../specialties/ui/suggestion.tsx';
import { parseSearch } from '../model/typed-search.ts';
import { listClashes, useVisitTime, VisitText } from './visit-text.tsx';
import { useFirstField } from './type-ahead.tsx';

const CLINICS_SHOWN = 4;
const CLINICS_RETRY_MS = 3000;

/** What the patient's words point to. It fills the search until the agent types. */
export const Suggested = createContext<SpecialtySuggestion | undefined>(undefined);

interface SlotFinderProps {
  readonly callId: string;
  readonly patient: DeskPatient;
  /** The appointment that is being moved, whose department is searched. */
  readonly moved: Visit | undefined;
  /** While hidden, it keeps its search, so that it can offer the alternatives to a slot that was refused. */
  readonly isHidden: boolean;
  readonly choose: (slot: Visit) => void;
}

const labelOf = ({ department, doctor }: Clinic): string =>
  [department.name, doctor].filter(Boolean).join(' · ');

/** Returns the clinics that the words name, best first. */
function useNamedClinics(words: string, moved: Visit | undefined): readonly Clinic[] {
  const { data: pinyin } = useQuery({
    queryKey: ['deskPinyin'],
    queryFn: () => import('#web-admin/ui/search/pinyin.ts'),
  });
  const findNamed = (clinics: readonly Clinic[] = []): readonly Clinic[] => {
    if (words === '') return [];
    const searchable = clinics
      .filter(({ department }) => moved === undefined || department.name === moved.department)
      .map((clinic) => {
        const { department, doctor } = clinic;
        const ofDepartment = [department.name, department.code];
        return doctor === undefined
          ? { clinic, names: ofDepartment, context: [] }
          : { clinic, names: [doctor], context: ofDepartment };
      });
    return rank(searchable, words, pinyin?.matchPinyin)
      .slice(0, CLINICS_SHOWN)
      .map(({ clinic }) => clinic);
  };
  const { data } = useApi('GET /api/desk/clinics', {
    // A node that has just started is still collecting the clinics from the HIS.
    refetchInterval: ({ state }) => words !== '' && findNamed(state.data).length === 0 && CLINICS_RETRY_MS,
  });
  return findNamed(data);
}

/** Words that name no clinic are read as a complaint. A moved appointment keeps its department. */
function useSearch(typed: string, moved: Visit | undefined) {
  const { date } = useTranslator();
  const { words, day } = parseSearch(typed, date(nodeNowMs()));
  const named = useNamedClinics(words, moved);
  const mayGuide = named.length === 0 && moved === undefined;
  const [byPatient, byAgent] = [useContext(Suggested), useSuggestion(mayGuide ? words : '')];
  const { offers = [], day: suggestedDay } =
    (mayGuide ? (words === '' ? byPatient : byAgent) : undefined) ?? {};
  const guided = offers.flatMap(({ clinics }) => clinics).map((department): Clinic => ({ department }));
  return { words, day: day ?? suggestedDay, clinics: [...named, ...guided].slice(0, CLINICS_SHOWN) };
}

interface SlotListProps {
  readonly id: string;
  readonly slots: readonly Visit[];
  readonly active: number;
  readonly hasClash: (slot: Visit) => boolean;
  readonly choose: (slot: Visit) => void;
}

function SlotList({ id, slots, active, hasClash, choose }: SlotListProps): ReactNode {
  const { t } = useTranslator();
  useEffect(() => {
    document.getElementById(`${id}-${String(active)}`)?.scrollIntoView({ block: 'nearest' });
  }, [id, active]);
  return (
    <ul id={id} className="desk-slots" role="listbox" aria-label={t('desk.slots')}>
      {slots.map((slot, index) => (
        <li
          key={slot.ref}
          id={`${id}-${String(index)}`}
          role="option"
          aria-selected={index === active}
          onClick={() => choose(slot)}
        >
          <VisitText visit={slot} hasClash={hasClash(slot)} />
        </li>
      ))}
    </ul>
  );
}

/** What the agent has changed with the keys or the mouse since the last typed character. */
interface Choice {
  readonly clinic?: Clinic;
  readonly fromWallMs?: number;
  readonly isNextPage?: true;
  readonly index?: number;
}

export function SlotFinder({ callId, patient, moved, isHidden, choose }: SlotFinderProps): ReactNode {
  const { t, date } = useTranslator();
  const { zone } = useSite().settings;
  const timeOf = useVisitTime();
  const id = useId();
  const box = useRef<InputRef>(null);
  const [typed, setTyped] = useFirstField();
  const [choice, setChoice] = useState<Choice>({});
  const startOf = (day: string): number => periodOf([day, day], zone).from;
  const { words, day, clinics } = useSearch(typed, moved);
  const {
    clinic = clinics[0],
    fromWallMs = day === undefined ? undefined : startOf(day),
    index = 0,
  } = choice;
  const isChosen = (one: Clinic): boolean =>
    one.department.code === clinic?.department.code && one.doctor === clinic.doctor;
  const hasNoClinic = words !== '' && clinic === undefined;
  const query = useApi('POST /api/calls/:callId/desk/slots', {
    params: { callId },
    body: {
      ...(clinic && { departmentCode: clinic.department.code }),
      ...(clinic?.doctor !== undefined && { doctor: clinic.doctor }),
      ...(fromWallMs !== undefined && { fromWallMs }),
      ...(choice.isNextPage && { isNextPage: true }),
      ...(moved && { moved: { patientRef: patient.ref, appointmentRef: moved.ref } }),
    },
    enabled: !hasNoClinic,
  });
  const slots = hasNoClinic ? [] : (query.data?.slots ?? []);
  const active = Math.min(index, slots.length - 1);
  useEffect(() => {
    if (!isHidden) box.current?.focus();
  }, [isHidden, choice]);
  const press = (event: KeyboardEvent): void => {
    const slot = slots[active];
    const shownDay = date(slot?.startWallMs ?? fromWallMs ?? nodeNowMs());
    const action = {
      ArrowDown: () => setChoice({ ...choice, index: active + 1 }),
      ArrowUp: () => setChoice({ ...choice, index: Math.max(active - 1, 0) }),
      PageDown: () => setChoice({ ...choice, index: 0, fromWallMs: startOf(addDays(shownDay, 1)) }),
      PageUp: () =>
        setChoice({ ...choice, index: 0, fromWallMs: startOf(addDays(date(fromWallMs ?? nodeNowMs()), -1)) }),
      Enter: () => slot && !event.repeat && choose(slot),
    }[event.key];
    // While a Chinese input method is composing, these keys are its own.
    if (action === undefined || event.nativeEvent.isComposing) return;
    event.preventDefault();
    action();
  };
  const hint = t(
    moved === undefined ? 'desk.search' : patient.showsDetails ? 'desk.searchMove' : 'desk.searchDay',
  );
  return (
    <div className="desk-finder" hidden={isHidden}>
      <Input
        ref={box}
        autoFocus
        role="combobox"
        aria-label={hint}
        aria-expanded={slots.length > 0}
        aria-controls={id}
        aria-activedescendant={active < 0 ? undefined : `${id}-${String(active)}`}
        placeholder={hint}
        maxLength={60}
        autoComplete="off"
        value={typed}
        onChange={({ target }) => {
          setTyped(target.value);
          setChoice({});
        }}
        onKeyDown={press}
      />
      <Flex wrap gap={4} align="center">
        {clinics.map((one) => (
          <SmallButton
            key={JSON.stringify(one)}
            type={isChosen(one) ? 'primary' : 'default'}
            aria-pressed={isChosen(one)}
            onClick={() => setChoice({ ...choice, clinic: one, index: 0 })}
          >
            {labelOf(one)}
          </SmallButton>
        ))}
        {fromWallMs !== undefined && (
          <span className="hint">{t('desk.from', { time: timeOf({ startWallMs: fromWallMs }) })}</span>
        )}
      </Flex>
      <div className="desk-results" tabIndex={0}>
        {hasNoClinic ? (
          <>
            <p role="status">{t('desk.noClinic')}</p>
            {moved === undefined && (
              <SmallButton
                onClick={() => setChoice({ clinic: { department: { code: words, name: words } } })}
              >
                {t('desk.asCode', { code: words })}
              </SmallButton>
            )}
          </>
        ) : (
          <QueryResult query={query} isEmpty={() => slots.length === 0} emptyText={t('desk.noSlots')}>
            {({ hasMore }) => (
              <>
                <SlotList
                  id={id}
                  slots={slots}
                  active={active}
                  hasClash={(slot) => listClashes(slot, patient.appointments, moved).length > 0}
                  choose={choose}
                />
                {hasMore && (
                  <SmallButton
                    type="link"
                    onClick={() => {
                      const [first = 0, last = 0] = [slots[0]?.startWallMs, slots.at(-1)?.startWallMs];
                      setChoice({
                        ...choice,
                        index: 0,
                        fromWallMs: Math.max(last, first + 1),
                        isNextPage: true,
                      });
                    }}
                  >
                    {t('desk.later')}
                  </SmallButton>
                )}
              </>
            )}
          </QueryResult>
        )}
      </div>
      <p className="hint desk-keys">{t('desk.keys')}</p>
    </div>
  );
}
