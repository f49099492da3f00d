import { useMemo, useState, type ReactNode } from 'react';
import { factsOf, type Peer } from './facts.ts';
import { abbreviated } from '../selectors/pod-name.ts';
import type { Subject } from '../../explain/subject.ts';
import { instant } from '../../observe/selectors/time-text.ts';
import { useRun, useRunState, useTrace } from '../session/use-run.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useSlowTick, useWorld } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import css from '../widgets/details.module.css';

/** The state of the selected part, and the parts that it works with. */
export function Facts({ subject }: { readonly subject: Subject }): ReactNode {
  const world = useWorld();
  const tick = useSlowTick(3);
  const machines = useRunState((state) => state.machines);
  const history = useTrace((state) => state.model.history);
  const hidesFaults = useVeil() === 'exercise';
  const facts = useMemo(
    () =>
      factsOf({ world, history, machines, isVeiled: hidesFaults }, subject).filter(
        ({ name }) => !hidesFaults || name !== 'faults',
      ),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the world is one mutable object: the tick tells that it changed
    [world, history, machines, subject, tick, hidesFaults],
  );
  return (
    <>
      <dl className={css.facts}>
        {facts.map(({ name, text, peers }, i) => (
          // Names repeat, and React leaves rows with equal keys behind.
          <div key={`${i} ${name}`}>
            <dt>{name}</dt>
            <dd>
              {text}
              {peers !== undefined && <Peers peers={peers} />}
            </dd>
          </div>
        ))}
      </dl>
      {subject.target.kind === 'component' && <Requests subject={subject} />}
      {subject.target.kind === 'machine' && <Rented host={subject.target.host} />}
    </>
  );
}

/** What users can do with a worker that the cloud has rented to them. */
function Rented({ host }: { readonly host: string }): ReactNode {
  const run = useRun();
  const machines = useRunState((state) => state.machines);
  const rented =
    run.options.topology['cloud'] === true && machines.some(({ name, role }) => name === host && role === 'worker');
  if (!rented) return null;
  const commands = [['Delete machine', `cloud machine delete ${host}`]] as const;
  return (
    <p className={css.rented}>
      {commands.map(([word, command]) => (
        <button
          key={word}
          type="button"
          title={`Types into the terminal:\n${command}`}
          onClick={() => runInTerminal(run, [command])}
        >
          {word}
        </button>
      ))}
    </p>
  );
}

const FIRST = 6;
/** Of a pod's name: two fit into a line. */
const LONGEST = 15;

function Peers({ peers }: { readonly peers: readonly Peer[] }): ReactNode {
  const run = useRun();
  const [all, setAll] = useState(false);
  const { select } = run.view.getState();
  const shown = all ? peers : peers.slice(0, FIRST);
  return (
    <span className={css.peers}>
      {shown.map(({ name, target }, i) => (
        <button translate="no" key={i} type="button" className={css.link} title={name} onClick={() => select(target)}>
          {target.kind === 'pod' ? abbreviated(name, LONGEST) : name}
        </button>
      ))}
      {shown.length < peers.length && (
        <button type="button" className={css.more} onClick={() => setAll(true)}>
          {peers.length - shown.length} more
        </button>
      )}
    </span>
  );
}

const NEWEST = 14;

/** The newest requests that an API server answered. */
function Requests({ subject }: { readonly subject: Subject }): ReactNode {
  const run = useRun();
  const { items } = run.trace.getState().model.history.requests;
  const own = items.filter((request) => subject.processes.includes(request.source)).slice(-NEWEST);
  if (own.length === 0) return null;
  return (
    <ol className={css.chain}>
      {own.reverse().map((request, i) => (
        <li key={`${request.at} ${i}`}>
          <p>
            <span translate="no" className={css.typed} title={`${request.verb} ${request.path} by ${request.user}`}>
              <b>{request.code}</b> {request.verb} {request.path}
            </span>
            <time>{instant(request.at)}</time>
          </p>
        </li>
      ))}
    </ol>
  );
}
