import { Fragment, memo, type KeyboardEvent, type ReactNode } from 'react';
import { SECOND } from '../../sim/env.ts';
import { scaleCommand } from '../selectors/command-lines.ts';
import { marksOnObject } from '../selectors/fault-marks.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import { densityOf, NO_NODE, tileHeight } from './arrangement.ts';
import { Demands, useDetails } from './details.tsx';
import type { Line, Note, Parent, Row } from './model.ts';
import { nextRunOf } from '../../observe/selectors/next-run.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useRun, useTrace } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import type { StoredObject } from '../../observe/model/world.ts';
import { objectAt, tint, useChoose, useDropTarget } from './choose.ts';
import { PodCell } from './pod-cell.tsx';
import css from './rows.module.css';
import { groupBy } from '../../lib/group-by.ts';

interface Props {
  readonly row: Row;
  /** Its area of the grid. */
  readonly place: string;
  /** Its place among the stacked cards and rows. */
  readonly order: number;
  readonly columns: readonly { readonly id: string; readonly hosts: readonly string[]; readonly isOff: boolean }[];
  /** Of a machine's column, in em. */
  readonly width: number;
  readonly height: number;
  readonly compact: boolean;
  readonly isLarge: boolean;
}

/** An owner with its revisions at the left, and their pods in the columns of their machines. */
export const AppRow = memo(function AppRow(props: Props): ReactNode {
  const { row, place, order, columns, width, height, compact, isLarge } = props;
  const details = useDetails();
  const lines = compact || isLarge ? linesInUse(row) : row.lines;
  const cells = lines.map(({ pods }) => {
    const byNode = groupBy(pods, ({ node }) => node);
    return columns.map(({ hosts }) => hosts.flatMap((host) => byNode.get(host) ?? []));
  });
  const fullest = cells.map(([, ...machines]) => Math.max(1, ...machines.map(({ length }) => length)));
  const density = densityOf(Math.max(0, ...fullest), width, compact && !details);
  const tile = tileHeight(
    fullest.reduce((sum, pods) => sum + pods, 0),
    width,
    height,
  );
  const isFaulty = marksOnObject(useFaultMarks(), row.key).length > 0;
  const first = cells.flat(2)[0]?.uid;
  const isSingle = lines.length <= 1;
  // The bands of the revisions share the spare height.
  const edge = isLarge && !isSingle ? 'max-content' : 'auto';
  const colour = (lines.findLast(({ pods }) => pods.some(({ shape }) => shape === 'running')) ?? lines[0])?.colour ?? 0;
  return (
    <section
      className={css.row}
      style={{
        gridArea: place,
        order,
        gridTemplateRows: `${edge} repeat(${lines.length}, auto) ${edge}`,
        ...tint(colour),
        ...{ '--tile': `${tile ?? 0}em` },
      }}
      aria-label={`${row.kind} ${row.name}`}
      data-anchor={row.id}
      data-stale={row.stale || undefined}
      data-faulty={isFaulty || undefined}
      data-revisions={lines.length}
      onKeyDown={moveAmongPods}
    >
      <div className={css.heads}>
        {row.parent !== undefined && <ParentLabel parent={row.parent} />}
        <Head row={row} image={compact && isSingle ? lines[0]?.title : undefined} />
      </div>
      {lines.map((line, i) => (
        <Fragment key={line.id}>
          {isLarge && !isSingle && <i className={css.band} style={{ gridRow: i + 2, ...tint(line.colour) }} />}
          {line.title !== '' && !(compact && isSingle) && <LineLabel line={line} place={i + 2} />}
          {cells[i]?.map(
            (pods, column) =>
              pods.length > 0 && (
                <PodCell
                  key={columns[column]?.id}
                  pods={pods}
                  place={isSingle ? `1 / ${column + 2} / -1` : `${i + 2} / ${column + 2}`}
                  density={column === 0 ? densityOf(pods.length, NO_NODE, compact) : density}
                  isTile={tile !== undefined && column > 0 && density === 'names'}
                  host={columns[column]?.id ?? ''}
                  isOff={columns[column]?.isOff === true}
                  width={column === 0 ? NO_NODE : width}
                  first={first}
                />
              ),
          )}
        </Fragment>
      ))}
      <div className={css.notes} style={{ gridRow: lines.length + 2 }}>
        {row.notes.map((note) => (
          <NoteLabel key={note.key} note={note} />
        ))}
        {details && <Demands spec={row.template.spec} />}
      </div>
      {row.notes.some(({ isWall }) => isWall) && (
        <p className={css.wall} data-wall>
          <span translate="no">NetworkPolicy</span>
        </p>
      )}
    </section>
  );
});

/** Leaves out the revisions without Pods, except for one that is being rolled out. A row without any Pods keeps its newest. */
function linesInUse({ lines }: Row): readonly Line[] {
  const used = lines.filter(({ pods, age }) => pods.length > 0 || age === 'new');
  return used.length > 0 ? used : lines.toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0)).slice(-1);
}

/** The pods of a row are one stop of the Tab key. The arrow keys move among them. */
function moveAmongPods(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
  const pods = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-pods]')];
  const at = pods.findIndex((pod) => pod === event.target);
  if (step === undefined || at < 0) return;
  event.preventDefault();
  pods.at((at + step) % pods.length)?.focus();
}

function Head({ row, image }: { readonly row: Row; readonly image: string | undefined }): ReactNode {
  const { kind, name, namespace, state, bad, wanted, schedule } = row;
  const choose = { ...useChoose(objectAt(row.key)), ...useDropTarget(objectAt(row.key)) };
  return (
    <div className={css.head} data-usual={(kind === 'Deployment' && namespace === 'default') || undefined}>
      <button {...choose} disabled={row.key === undefined} className={css.owner} title={image}>
        <small>
          <span className={css.kind}>
            {kind}
            {namespace === 'default' || namespace === '' ? '' : ` in ${namespace}`}
          </span>
          <span className={css.dot}> · </span>
          <span className={css.state} data-bad={bad || undefined}>
            {schedule === undefined ? state : <NextRun cronJob={schedule} />}
          </span>
        </small>{' '}
        <b translate="no">{name}</b>
      </button>
      {wanted !== undefined && <Scaler row={row} wanted={wanted} />}
    </div>
  );
}

function ParentLabel({ parent: { key, kind, name, state, bad } }: { readonly parent: Parent }): ReactNode {
  return (
    <button
      {...useChoose(objectAt(key))}
      className={css.parent}
      title={`${kind} ${name} (${state}) owns the object below`}
    >
      <small>
        {kind} · <span data-bad={bad || undefined}>{state}</span>
      </small>{' '}
      <b translate="no">{name}</b>
    </button>
  );
}

function NextRun({ cronJob }: { readonly cronJob: StoredObject }): ReactNode {
  const { epoch } = useRun().options;
  const now = useTrace(({ status }) => status.now - ((epoch + status.now) % SECOND));
  const next = nextRunOf(cronJob, epoch, now);
  return next === undefined ? 'waiting' : `next run in ${duration(next - now)}`;
}

function Scaler({ row, wanted }: { readonly row: Row; readonly wanted: number }): ReactNode {
  const run = useRun();
  const button = (sign: string, label: string, replicas: number): ReactNode => (
    <button
      type="button"
      aria-label={`Scale ${label} ${row.name}`}
      title={`Types into the terminal:\n${scaleCommand(row, replicas)}`}
      disabled={replicas < 0}
      onClick={() => runInTerminal(run, [scaleCommand(row, replicas)])}
    >
      {sign}
    </button>
  );
  return (
    <span className={css.scaler} data-solid>
      {button('−', 'down', wanted - 1)}
      <span>
        {wanted}
        <span> desired</span>
      </span>
      {button('+', 'up', wanted + 1)}
    </span>
  );
}

function LineLabel({ line, place }: { readonly line: Line; readonly place: number }): ReactNode {
  const choose = useChoose(objectAt(line.key));
  return (
    <button
      {...choose}
      disabled={line.key === undefined}
      className={css.line}
      style={{ gridRow: place, ...tint(line.colour) }}
    >
      <span translate="no" data-bad={line.pods.some(({ shape }) => shape === 'pull') || undefined}>
        {line.age !== undefined && <b>{line.age}: </b>}
        {line.title}
      </span>{' '}
      <small>
        {line.revision !== undefined && (
          <span className={css.revision}>
            {line.kind !== undefined && <span className={css.kind}>{line.kind}, </span>}
            revision {line.revision}
            <span className={css.dot}> · </span>
          </span>
        )}
        {line.detail}
      </small>
      {line.progress !== undefined && (
        <span className={css.progress}>
          <i style={{ width: `${line.progress * 100}%` }} />
        </span>
      )}
    </button>
  );
}

function NoteLabel({ note }: { readonly note: Note }): ReactNode {
  const plain = useVeil() === 'exercise' ? note.plain : undefined;
  return (
    <button {...useChoose(objectAt(note.key))} data-bad={(note.bad && plain === undefined) || undefined}>
      {plain ?? note.text}
    </button>
  );
}
