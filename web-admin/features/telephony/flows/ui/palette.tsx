/** The kinds of step, to drag onto the canvas or to add with a click. */
import type { ReactNode } from 'react';
import { exitsOf } from '#cluster/rules/flows/model/flow-steps.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { findStep, type Exit } from '../model/edit-flow.ts';
import { DRAGGED_STEP } from './canvas.tsx';
import { useEditor } from './editor-context.ts';
import { stepName } from '../../routing/ui/flow-name.tsx';
import { exitName } from './flow-texts.ts';
import { GROUPS, KINDS, STEP_KINDS, StepIcon } from './step-kinds.tsx';

export function Palette(): ReactNode {
  const t = useTexts();
  const { flow, selectedId, addStep } = useEditor();
  const selected = findStep(flow, selectedId);
  const exit = selected && exitsOf(selected).find((one) => selected.exits[one] === undefined);
  const after: Exit | undefined = selected && exit !== undefined ? { stepId: selected.id, exit } : undefined;
  return (
    <>
      <p className="hint">
        {selected === undefined || after === undefined
          ? t('flows.paletteHelp')
          : t('flows.paletteAfter', { step: stepName(t, selected), exit: exitName(t, after.exit) })}
      </p>
      {GROUPS.map((group) => (
        <section key={group} className="palette-group">
          <h2>{t(`flowGroup.${group}`)}</h2>
          {KINDS.filter((kind) => STEP_KINDS[kind].group === group).map((kind) => (
            <button
              key={kind}
              type="button"
              draggable
              title={t(`flowHelp.${kind}`)}
              onDragStart={(event) => {
                event.dataTransfer.setData(DRAGGED_STEP, kind);
              }}
              onClick={() => {
                addStep(kind, after === undefined ? {} : { after });
              }}
            >
              <StepIcon kind={kind} />
              {t(`flowKind.${kind}`)}
            </button>
          ))}
        </section>
      ))}
      <p className="hint">{t('flows.reserved')}</p>
    </>
  );
}
