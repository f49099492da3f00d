import { useState, type ReactNode } from 'react';
import { runtimeUid } from '../../../observe/model/sandboxes.ts';
import type { Target } from '../../../observe/model/target.ts';
import { PREFIX } from '../../../observe/store/stored.ts';
import { runInTerminal } from '../../session/terminal-lines.ts';
import { useRun } from '../../session/use-run.ts';
import { useGuide } from '../../stores/guide.ts';
import { openPanel } from '../../widgets/panes/frame-store.ts';
import { StoryFrame } from '../parts/story-frame.tsx';
import { useStory, useWorldAt } from '../parts/use-story.ts';
import { Cgroups } from './cgroups.tsx';
import { runtimeStory, type RuntimeStep, type RuntimeStory } from './model.ts';
import { Namespaces } from './namespaces.tsx';
import { ProcessTree } from './process-tree.tsx';
import { FIRST_POD_ROW, rowsOf, type ProcessRow } from './processes.ts';
import css from './runtime.module.css';
import { lines, type Offer } from './section.tsx';

export function RuntimeView(): ReactNode {
  const story = useStory(runtimeStory);
  return (
    <StoryFrame story={story}>{(step) => <Drawing key={story.subject?.id} story={story} step={step} />}</StoryFrame>
  );
}

function Drawing({
  story: { subject, pod },
  step,
}: {
  readonly story: RuntimeStory;
  readonly step: RuntimeStep;
}): ReactNode {
  const world = useWorldAt(step);
  const [offered, setOffered] = useState<{ readonly command: string; readonly pid: number }>();
  if (subject === undefined || pod === undefined) return null;
  const { node: host, id: uid, path } = subject;
  // The shim and pause start at the same instant, but get a step each.
  const rows = rowsOf(world, pod, host).map((row) =>
    step.stage === 'shim' && row.role === 'pause' ? { ...row, pid: undefined } : row,
  );
  const current = rows.findIndex(
    ({ role, container }) => role === step.about?.role && container === step.about.container,
  );
  const offer: Offer = (command, pid) => ({
    type: 'button',
    'aria-pressed': command === offered?.command,
    onClick: () => setOffered(command === offered?.command ? undefined : { command, pid }),
  });
  const isOfferValid = offered !== undefined && rows.some(({ pid }) => pid === offered.pid);
  const targetOf = ({ role, name, command }: ProcessRow): Target =>
    role === 'shim' || role === 'pause' || role === 'container'
      ? { kind: 'pod', uid, key: PREFIX.pods + path, host, process: { name, label: command } }
      : { kind: 'component', host, program: name };
  const { ip, hostname } = world.sandboxes.get(runtimeUid(pod)) ?? {};
  const parts = { rows, current, offer };
  return (
    <div className={css.runtime} style={Object.fromEntries([['--pod-rows', rows.length - FIRST_POD_ROW]])}>
      <p className={css.pod} style={lines(FIRST_POD_ROW, rows.length - FIRST_POD_ROW + 1)}>
        <b translate="no">{`Pod ${pod.metadata?.name}`}</b>
      </p>
      <ProcessTree {...parts} host={host} step={step} targetOf={targetOf} />
      <Namespaces {...parts} values={{ net: ip, uts: hostname }} />
      <Cgroups {...parts} />
      <OfferedCommand
        isPresent={step.stage === 'present'}
        command={isOfferValid ? `ssh ${host} ${offered.command}` : undefined}
      />
    </div>
  );
}

function OfferedCommand({
  command,
  isPresent,
}: {
  readonly command: string | undefined;
  readonly isPresent: boolean;
}): ReactNode {
  const run = useRun();
  // A lesson says itself what to do next.
  const isGuided = useGuide(({ isOpen }) => isOpen);
  return (
    <p className={css.command} data-aside data-empty={command === undefined}>
      <span role="status">
        {command ? (
          <code translate="no">{command}</code>
        ) : (
          <small>
            Select a part to get its command
            {isPresent && !isGuided && <span data-needs-tools>, or drop Kill process on pause</span>}.
          </small>
        )}
      </span>
      {command && (
        <button
          type="button"
          data-needs-tools
          onClick={() => {
            openPanel('dock', true);
            runInTerminal(run, [command]);
          }}
        >
          Run in terminal
        </button>
      )}
    </p>
  );
}
