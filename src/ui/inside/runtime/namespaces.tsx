import type { ReactNode } from 'react';
import { listed } from '../../../observe/selectors/words.ts';
import { INIT_PID, type NamespaceType } from '../../../sim/isolation.ts';
import { Heading } from '../parts/shapes.tsx';
import { commandForNamespace, MACHINE_NAMESPACES_COMMAND } from './commands.ts';
import { boxesOf, FIRST_POD_ROW, type NamespaceBox } from './processes.ts';
import css from './runtime.module.css';
import { lines, RowNames, type SectionProps } from './section.tsx';

/** Each has a plain heading and its name in Linux. */
const COLUMNS: readonly (readonly [type: NamespaceType, heading: string, name: string])[] = [
  ['net', 'Network', 'network'],
  ['uts', 'Hostname', 'UTS'],
  ['ipc', 'IPC', 'IPC'],
  ['pid', 'PIDs', 'PID'],
  ['mnt', 'Files', 'mount'],
];

type Values = Partial<Record<NamespaceType, string | undefined>>;

export function Namespaces({ rows, current, offer, values }: SectionProps & { readonly values: Values }): ReactNode {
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
                <span key={index}>
                  {text} {type === 'mnt' && <span className={css.imageWord}>image</span>}
                </span>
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
  if (type === 'mnt') return members.map(({ image = 'pause' }) => image.replace(/@.*|.*\//g, '').replace(/:.*/, ''));
  return type === 'ipc' && members.length > 1 ? [] : [values[type] ?? 'the Pod’s'];
}
