import { useState, type ReactNode } from 'react';
import app from '../widgets/app.module.css';
import { explain, explainWords, type Facts } from '../../explain/questions/index.ts';
import { subjectOf } from '../../explain/subject.ts';
import { Unveiled } from '../widgets/unveiled.tsx';
import { SpaceTimeDiagram } from '../space-time/diagram.tsx';
import { ExplanationOf } from '../why/explanation.tsx';
import { useFacts } from '../why/use-facts.ts';
import { WhyTab } from '../inspector/why-tab.tsx';
import { messageOf } from '../session/messages.ts';
import { useRun, useView } from '../session/use-run.ts';
import type { DiagramOf } from '../../observe/model/target.ts';
import type { ViewState } from '../stores/view-store.ts';
import css from './embed.module.css';

interface Props {
  /** A subject in words. Undefined: the sender's selection. */
  readonly about: string | undefined;
}

/** The views `why` and `space-time`. Both need the whole run. */
export function AnswerSheet({
  view,
  about,
  isReady,
}: Props & { readonly view: 'why' | 'space-time'; readonly isReady: boolean }): ReactNode {
  const answer = view === 'why' ? <Answer about={about} /> : <Diagram about={about} />;
  return (
    <main className={css.sheet}>
      {isReady ? <Unveiled>{answer}</Unveiled> : <p role="status">Computing the run.</p>}
    </main>
  );
}

function Answer({ about }: Props): ReactNode {
  const { world, history } = useRun().trace.getState().model;
  const selected = useView((view) => view.selected);
  if (about !== undefined)
    return (
      <div className={css.text}>
        <ExplanationOf words={about} />
      </div>
    );
  const subject = subjectOf(world, selected ?? { kind: 'run' }, history);
  return (
    <div className={css.text}>
      {selected !== undefined && <h2 translate="no">{subject.title}</h2>}
      <WhyTab subject={subject} />
    </div>
  );
}

function Diagram({ about }: Props): ReactNode {
  const { view } = useRun();
  const facts = useFacts(10);
  const isOpenedByUser = useView((state) => state.large);
  // The diagram stays while its steps move the playhead.
  const [of] = useState(() => diagramOf(facts, view.getState(), about));
  if (typeof of === 'string') return <p>There is no diagram: {of}.</p>;
  return (
    <SpaceTimeDiagram of={of}>
      {isOpenedByUser && (
        <button type="button" className={app.button} onClick={() => view.getState().set({ large: false })}>
          Back
        </button>
      )}
    </SpaceTimeDiagram>
  );
}

/** Without any subject, the diagram shows etcd's last election. A text gives the reason why there is none. */
function diagramOf(
  facts: Facts,
  { diagram, selected, large }: ViewState,
  about: string | undefined,
): DiagramOf | string {
  if (diagram !== undefined && (large || about === undefined)) return diagram;
  try {
    const ofSelection = about === undefined && selected !== undefined ? explain(facts, selected)?.diagram : undefined;
    return (
      ofSelection ?? explainWords(facts, about ?? 'etcd leader').diagram ?? 'try etcd, command or visit as the subject'
    );
  } catch (error) {
    return messageOf(error);
  }
}
