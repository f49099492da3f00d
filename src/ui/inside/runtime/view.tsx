import { useState, type ComponentProps, type CSSProperties, type ReactNode } from 'react';
import { runtimeUid } from '../../../observe/model/sandboxes.ts';
import type { Target } from '../../../observe/model/target.ts';
import { listed } from '../../../observe/selectors/words.ts';
import { PREFIX } from '../../../observe/store/stored.ts';
import { INIT_PID, type NamespaceType } from '../../../sim/isolation.ts';
import { ComponentIcon } from '../../base/icons.tsx';
import { runInTerminal } from '../../session/terminal-lines.ts';
import { useRun, useView } from '../../session/use-run.ts';
import { useGuide } from '../../stores/guide.ts';
import { sameTarget, targetId } from '../../stores/view-store.ts';
import { amountText } from '../parts/pods.ts';
import { Bar, Heading } from '../parts/shapes.tsx';
import { StoryFrame } from '../parts/story-frame.tsx';
import { useStory, useWorldAt } from '../parts/use-story.ts';
import { commandForCgroup, commandForNamespace, commandForProcess, MACHINE_NAMESPACES_COMMAND } from './commands.ts';
import { runtimeStory, type RuntimeStep, type RuntimeStory } from './model.ts';
import { boxesOf, FIRST_POD_ROW, rowsOf, type NamespaceBox, type ProcessRow } from './processes.ts';
import css from './runtime.module.css';

export function RuntimeView(): ReactNode {
  const story = useStory(runtimeStory);
  return (
    <StoryFrame story={story}>{(step) => <Drawing key={story.subject?.id} story={story} step={step} />}</StoryFrame>
  );
}

/** Returns the properties of a button that offers a command about this process. */
type Offer = (command: string, pid: number) => Pick<ComponentProps<'button'>, 'type' | 'aria-pressed' | 'onClick'>;

interface SectionProps {
  readonly rows: readonly ProcessRow[];
  /** The index of the row that the step is about, or -1. */
  readonly current: number;
  readonly offer: Offer;
}

/** The three sections share their grid rows. Two hold the headings, and a narrow one sets the Pod apart. */
const gridLine = (row: number): number => row + (row < FIRST_POD_ROW ? 3 : 4);
const lines = (from: number, count = 1): CSSProperties => ({
  gridRow: `${gridLine(from)} / ${gridLine(from + count - 1) + 1}`,
  ...Object.fromEntries([['--span', count]]),
});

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
      <Processes {...parts} {...{ host, step, targetOf }} />
      <Namespaces {...parts} values={{ net: ip, uts: hostname }} />
      <Cgroups {...parts} />
      <OfferedCommand isPresent={step.stage === 'present'} command={isOfferValid ? `ssh ${host} ${offered.command}` : undefined} />
    </div>
  );
}

interface ProcessesProps extends SectionProps {
  readonly host: string;
  readonly step: RuntimeStep;
  readonly targetOf: (row: ProcessRow) => Target;
}

function Processes({ rows, current, offer, host, step, targetOf }: ProcessesProps): ReactNode {
  const aimedAt = useView(({ drag }) => drag?.over);
  const indexOf = (wanted: ProcessRow['role']): number => rows.findIndex(({ role }) => role === wanted);
  const shim = indexOf('shim');
  const parentOf = (index: number): number => (index >= FIRST_POD_ROW && rows[shim]?.pid ? shim : 0);
  const links = {
    call: { from: indexOf('kubelet'), to: indexOf('containerd'), label: `gRPC: ${step.call}` },
    shim: { from: indexOf('containerd'), to: shim, label: 'starts it' },
    runc: { from: shim, to: current, label: 'runc starts it, then exits' },
    present:
      current < 0 || parentOf(current) !== shim
        ? undefined
        : { from: shim, to: current, label: 'runc started it, then exited' },
    loss: undefined,
  };
  const link = links[step.stage];
  return (
    <section className={css.processes} aria-label={`Processes on ${host}`}>
      <Heading title={`Processes on ${host}`} />
      <small className={css.pidLabel} aria-hidden="true">
        PID
      </small>
      {rows.map((row, index) => {
        const { role, command, container, pid } = row;
        const parent = parentOf(index);
        const target = targetOf(row);
        const remark = container !== undefined && container !== command && container;
        const look = {
          className: css.process,
          style: lines(index),
          'data-depth': index === 0 ? 0 : index < FIRST_POD_ROW ? 1 : 2,
        };
        const label = (
          <span translate="no">
            {(role === 'kubelet' || role === 'containerd') && <ComponentIcon program={role} />}
            {command} {remark && <small>{remark}</small>}
          </span>
        );
        if (pid === undefined)
          return (
            <p key={container ?? role + index} {...look} data-absent data-failed={index === current && step.failed}>
              {label} <small>not running</small>
            </p>
          );
        return [
          index > 0 && (
            <i
              key="branch"
              className={css.branch}
              data-depth={parent === 0 ? 1 : 2}
              data-long={parent === 0 && index >= FIRST_POD_ROW}
              style={lines(parent, index - parent + 1)}
            />
          ),
          <button
            key={container ?? role + index}
            {...look}
            {...offer(commandForProcess(row), pid)}
            data-current={index === current}
            data-target={targetId(target)}
            data-aimed={sameTarget(aimedAt, target) || undefined}
            {...(target.kind === 'pod' && { 'data-key': target.key, 'data-host': host, 'data-label': command })}
          >
            {label} <span className="visually-hidden">PID</span> <code>{pid}</code>
            {index > 0 && <span className="visually-hidden">{`, child of ${rows[parent]?.command}`}</span>}
          </button>,
        ];
      })}
      {link && link.to >= 0 && (
        <p className={css.link} style={lines(link.from, link.to - link.from + 1)} data-stage={step.stage}>
          <small>{link.label}</small>
        </p>
      )}
    </section>
  );
}

/** Each has a plain heading and its name in Linux. */
const COLUMNS: readonly (readonly [type: NamespaceType, heading: string, name: string])[] = [
  ['net', 'Network', 'network'],
  ['uts', 'Hostname', 'UTS'],
  ['ipc', 'IPC', 'IPC'],
  ['pid', 'PIDs', 'PID'],
  ['mnt', 'Files', 'mount'],
];

type Values = Partial<Record<NamespaceType, string | undefined>>;

function Namespaces({ rows, current, offer, values }: SectionProps & { readonly values: Values }): ReactNode {
  return (
    <section className={css.namespaces} aria-label="Namespaces">
      <Heading title="Namespaces" question="what it can see" />
      {COLUMNS.map(([type, heading], column) => (
        <small key={type} style={{ gridArea: `2 / ${column + 2}` }} aria-hidden="true">
          {heading}
        </small>
      ))}
      <button className={css.machine} style={lines(0, FIRST_POD_ROW)} {...offer(MACHINE_NAMESPACES_COMMAND, INIT_PID)}>
        The machine’s own
      </button>
      <RowNames rows={rows} from={FIRST_POD_ROW} />
      {COLUMNS.flatMap(([type, heading, name], column) =>
        boxesOf(rows, type).map((box) => {
          const { from, members, isMachines } = box;
          const texts = textsOf(box, values);
          const last = members.at(-1) ?? members[0];
          const { pid = 0 } = last;
          const who = listed(members.map(({ command }) => command));
          const kind = heading === name || type === 'net' ? `${heading} namespace` : `${heading}, ${name} namespace`;
          return (
            <button
              key={`${type} ${from}`}
              className={css.box}
              style={{ ...lines(from, rows.indexOf(last) - from + 1), gridColumn: column + 2 }}
              data-type={type}
              data-machine={isMachines}
              data-current={members.some((member) => member === rows[current])}
              {...offer(commandForNamespace(type, pid), pid)}
            >
              <span className="visually-hidden">{`${kind} of ${who}: `}</span>
              {texts.map((text, index) => (
                <span key={index}>{text} {type === 'mnt' && <span className={css.imageWord}>image</span>}</span>
              ))}
              {members.length > 1 && type !== 'pid' && !isMachines && <small>shared</small>}
            </button>
          );
        }),
      )}
    </section>
  );
}

function textsOf({ type, isMachines, members }: NamespaceBox, values: Values): string[] {
  if (isMachines) return ['the machine’s'];
  if (type === 'pid') return members.map(({ isolation }) => `PID ${isolation?.innerPid}`);
  if (type === 'mnt')
    return members.map(({ image = 'pause' }) => image.replace(/@.*|.*\//g, '').replace(/:.*/, ''));
  return type === 'ipc' && members.length > 1 ? [] : [values[type] ?? 'the Pod’s'];
}

/** Where the sections are stacked, each repeats the names of its rows. */
function RowNames({ rows, from }: { readonly rows: readonly ProcessRow[]; readonly from: number }): ReactNode {
  return rows.slice(from).map(({ command }, index) => (
    <small key={index} className={css.rowName} style={lines(from + index)} aria-hidden="true" translate="no">
      {command}
    </small>
  ));
}

const RESOURCES = [
  ['memory', 'Memory'],
  ['cpu', 'CPU'],
] as const;

function Cgroups({ rows, offer }: SectionProps): ReactNode {
  return (
    <section className={css.cgroups} aria-label="cgroups">
      <Heading title="cgroups" question="what it can use" />
      {RESOURCES.map(([resource, heading], column) => (
        <small key={resource} style={{ gridArea: `2 / ${column + 2}` }} aria-hidden="true">
          {heading}
        </small>
      ))}
      <RowNames rows={rows} from={FIRST_POD_ROW + 1} />
      {rows.flatMap(({ usage, pid, command }, index) =>
        RESOURCES.map(([resource, heading], column) => {
          if (usage === undefined || pid === undefined) return undefined;
          const { used = 0, limit } = usage[resource];
          const amount = (value: number): string =>
            value === 0 ? '0' : amountText(resource, value).replace(/ \w+$/, '');
          return (
            <button
              key={`${resource} ${index}`}
              className={css.usage}
              style={{ ...lines(index), gridColumn: column + 2 }}
              {...offer(commandForCgroup(resource, pid), pid)}
            >
              <span className="visually-hidden">{`${heading} of ${command}: `}</span>
              <small>{limit === 0 ? `${amount(used)}, no limit` : `${amount(used)} of ${amount(limit)}`}</small>
              {limit > 0 && <Bar total={limit} segments={[{ value: used, colour: 'app-1' }]} />}
            </button>
          );
        }),
      )}
    </section>
  );
}

function OfferedCommand({ command, isPresent }: { readonly command: string | undefined; readonly isPresent: boolean }): ReactNode {
  const run = useRun();
  // A lesson says itself what to do next.
  const invitation = useGuide(({ isOpen }) => (isOpen || !isPresent ? '' : ', or drop Kill process on pause'));
  return (
    <p className={css.command} data-aside data-empty={command === undefined}>
      <span role="status">
        {command ? (
          <code translate="no">{command}</code>
        ) : (
          <small>{`Select a part to get its command${invitation}.`}</small>
        )}
      </span>
      {command && (
        <button type="button" data-needs-terminal onClick={() => runInTerminal(run, [command])}>
          Run in terminal
        </button>
      )}
    </p>
  );
}
