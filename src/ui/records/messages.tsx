import { useMemo, type ReactNode } from 'react';
import { choicesOf } from '../space-time/choices.ts';
import { useRun, useView } from '../session/use-run.ts';
import { useSlowTick } from '../session/use-world.ts';
import type { DiagramOf } from '../../observe/model/target.ts';
import css from '../space-time/diagram.module.css';
import { SpaceTimeDiagram } from '../space-time/diagram.tsx';
import { MessageList } from './message-list.tsx';

/** The messages as a list, or those of one write, election or visit as a diagram. */
export function Messages(): ReactNode {
  const diagram = useView((view) => view.diagram);
  const large = useView((view) => view.large);
  if (diagram === undefined)
    return (
      <>
        <MessageList />
        <div className={css.corner}>
          <Switch />
        </div>
      </>
    );
  return (
    <SpaceTimeDiagram key={idOf(diagram)} of={diagram} takesFocus={large}>
      <Switch />
      <Chooser shown={diagram} />
    </SpaceTimeDiagram>
  );
}

const idOf = (of: DiagramOf): string => Object.values(of).join(' ');

function Switch(): ReactNode {
  const { view, trace } = useRun();
  const isDiagram = useView((state) => state.diagram !== undefined);
  const newest = (): DiagramOf => choicesOf(trace.getState().model.history)[0]?.of ?? { kind: 'election', term: 1 };
  return (
    <div className={css.switch} role="radiogroup" aria-label="message view">
      <button
        type="button"
        role="radio"
        aria-checked={!isDiagram}
        onClick={() => view.getState().set({ diagram: undefined })}
      >
        list
      </button>
      <button
        type="button"
        role="radio"
        aria-checked={isDiagram}
        onClick={() => !isDiagram && view.getState().set({ diagram: newest(), large: true, largeLeft: false })}
      >
        diagram
      </button>
    </div>
  );
}

function Chooser({ shown }: { readonly shown: DiagramOf }): ReactNode {
  const { view, trace } = useRun();
  const tick = useSlowTick(10);
  const choices = useMemo(() => {
    void tick;
    return choicesOf(trace.getState().live.model.history);
  }, [trace, tick]);
  return (
    <select
      aria-label="subject of the diagram"
      value={idOf(shown)}
      onChange={({ target }) =>
        view.getState().set({ diagram: choices.find(({ of }) => idOf(of) === target.value)?.of ?? shown })
      }
    >
      {!choices.some(({ of }) => idOf(of) === idOf(shown)) && (
        <option value={idOf(shown)}>this {shown.kind === 'visit' ? 'request' : shown.kind}</option>
      )}
      {choices.map(({ of, text }) => (
        <option key={idOf(of)} value={idOf(of)}>
          {text}
        </option>
      ))}
    </select>
  );
}
