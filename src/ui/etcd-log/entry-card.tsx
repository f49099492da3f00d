import type { ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import { watchersOf } from '../../observe/selectors/beliefs.ts';
import { diffObjects } from './diff.ts';
import { cellOf, lastWriteOf, shorten } from '../../observe/selectors/log-rows.ts';
import { instant } from '../../observe/selectors/time-text.ts';
import { commandText } from '../timeline/timeline-flags.ts';
import { describeCause } from '../../explain/why.ts';
import type { History } from '../../observe/model/history.ts';
import { nameOfProcess } from '../../observe/model/leaders.ts';
import { useRun } from '../session/use-run.ts';
import type { Revision, World } from '../../observe/model/world.ts';
import { uidOf } from '../../observe/model/writes.ts';
import { DiagramButton } from '../space-time/diagram-button.tsx';
import css from './etcd-log.module.css';

/** Shows how an entry changed its object, its author and cause, and how many watchers have seen it. */
export function EntryCard({
  world,
  history,
  index,
  hosts,
}: {
  readonly world: World;
  readonly history: History;
  readonly index: number;
  readonly hosts: readonly string[];
}): ReactNode {
  const run = useRun();
  const last = lastWriteOf(history);
  const own = last?.write.index === index ? last : undefined;
  const revision = own?.write ?? history.revisions.items.findLast((one) => one.index === index);
  const entry = world.entries.get(index);
  const holders = hosts
    .map((host) => cellOf(world.members.get(host), host, index))
    .filter((cell) => cell.old ?? (cell.term !== undefined && !cell.sent));
  if (revision === undefined)
    return (
      <article className={css.diff}>
        <Close />
        <h3>entry {index}</h3>
        <p>{entry?.text ?? ''}</p>
        <DiagramButton
          of={entry?.text?.startsWith('no-op') ? { kind: 'election', term: entry.term } : { kind: 'write', index }}
        />
      </article>
    );
  const lines = diffObjects(revision.before, revision.value);
  const stored = world.objects.get(revision.key);
  const watchers = stored === undefined ? [] : watchersOf(world, stored);
  return (
    <article className={css.diff}>
      <Close />
      {own?.later !== undefined && (
        <p className={css.later}>
          Your last command wrote nothing (<code translate="no">{commandText(own.later)}</code>). This write is from{' '}
          {instant(revision.at)}.
        </p>
      )}
      <h3 translate="no">
        <button
          type="button"
          onClick={() => run.view.getState().select({ kind: 'object', key: revision.key, uid: uidOf(revision) })}
        >
          {shorten(revision.key)}
        </button>
      </h3>
      <p>
        {revision.value === undefined ? 'deleted' : revision.created ? 'created' : 'updated'} at rv {revision.revision},
        stored on {holders.map(({ host }) => host).join(', ')} <DiagramButton of={{ kind: 'write', index }} />
      </p>
      <pre translate="no" tabIndex={0}>
        {lines.map((line, i) =>
          line.sign === '+' ? (
            <ins key={i}>+ {line.text}</ins>
          ) : line.sign === '-' ? (
            <del key={i}>- {line.text}</del>
          ) : (
            <span key={i}>{line.text}</span>
          ),
        )}
      </pre>
      <dl>
        {revision.by !== undefined && (
          <>
            <dt>by</dt>
            <dd>{authorOf(world, history, revision)}</dd>
          </>
        )}
        {revision.cause !== undefined && (
          <>
            <dt>why</dt>
            <dd>{describeCause(history, revision.cause)}</dd>
          </>
        )}
        {watchers.length > 0 && (
          <>
            <dt>seen</dt>
            <dd>
              {watchers.filter((watcher) => watcher.seen >= revision.revision).length} of {watchers.length} watchers
            </dd>
          </>
        )}
      </dl>
    </article>
  );
}

function Close(): ReactNode {
  const run = useRun();
  return (
    <button
      type="button"
      className={css.close}
      title="Back to the log"
      aria-label="Back to the log"
      onClick={() => run.view.getState().set({ entry: undefined })}
    >
      <Icon name="close" />
    </button>
  );
}

/** The author of a write: the source of its cause, else the API server that sent it to etcd. */
function authorOf(world: World, history: History, revision: Revision): string {
  const source = revision.cause === undefined ? undefined : history.causes.get(revision.cause)?.source;
  if (source !== undefined && source !== 'kernel') return nameOfProcess(world, source);
  const by = revision.by ?? '';
  if (world.processes.has(by)) return nameOfProcess(world, by);
  const ip = by.replace(/:\d+$/, '');
  const server = [...world.processes.values()].find(
    (process) => process.ip === ip && process.program === 'kube-apiserver',
  );
  return server === undefined ? by : nameOfProcess(world, server.id);
}
