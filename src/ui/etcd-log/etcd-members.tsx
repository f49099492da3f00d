import type { ReactNode } from 'react';
import type { MemberRow } from '../../observe/selectors/etcd-members.ts';
import { useRun } from '../session/use-run.ts';
import { runInTerminal } from '../session/terminal-lines.ts';

/** The actions of an operator on the members of etcd. Each action is typed into a terminal. */
export function MemberActions({ rows }: { readonly rows: readonly MemberRow[] }): ReactNode {
  const run = useRun();
  if (rows.length === 0) return null;
  const act = (chosen: string): void => {
    const [host, name] = chosen.split(': ');
    const action = rows.find((row) => row.host === host)?.actions.find((each) => each.name === name);
    if (action !== undefined) runInTerminal(run, action.lines);
  };
  return (
    <select aria-label="Change a member" value="" onChange={(event) => act(event.target.value)}>
      <option value="">Members</option>
      {rows.map(({ host, role, actions }) => (
        <optgroup key={host} label={`${host}, ${role}`}>
          {actions.map(({ name, says }) => (
            <option key={name} value={`${host}: ${name}`} title={says}>
              {name}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}
