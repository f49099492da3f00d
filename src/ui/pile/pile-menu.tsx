import * as Menu from '@radix-ui/react-dropdown-menu';
import { useRef, type ReactNode } from 'react';
import { mark } from '../../observe/selectors/time-text.ts';
import menu from '../commands/commands.module.css';
import type { Run } from '../session/run.ts';
import { useRun } from '../session/use-run.ts';
import { ask } from '../widgets/panes/ask.ts';
import { countText, incidentsOf, type Batch } from './damage.ts';
import css from './pile.module.css';

interface Props {
  readonly summary: string;
  readonly batches: readonly Batch[];
  readonly wasEmptied: boolean;
  /** It belongs to a score, so the user can't empty it. */
  readonly isFixed?: boolean;
  readonly children: ReactNode;
}

/** The pile is one button. Its menu lists the incidents in it, newest first. */
export function PileMenu({ summary, batches, wasEmptied, isFixed, children }: Props): ReactNode {
  const run = useRun();
  const trigger = useRef<HTMLButtonElement>(null);
  const chosen = useRef<string>(undefined);
  // The answer may take the focus, so it opens after the menu has given the focus back.
  const answer = (event: Event): void => {
    const id = chosen.current;
    chosen.current = undefined;
    if (id === undefined) return;
    event.preventDefault();
    trigger.current?.focus();
    ask(run, { kind: 'request', id });
  };
  return (
    <Menu.Root modal={false}>
      <Menu.Trigger
        ref={trigger}
        disabled={isFixed && batches.length === 0}
        className={`${css.pile} nodrag nopan`}
        aria-label={`Pile of requests: ${summary}`}
      >
        {children}
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Content className={menu.menu} align="start" collisionPadding={4} loop onCloseAutoFocus={answer}>
          <Menu.Group className={menu.group}>
            {incidentsOf(batches)
              .reverse()
              .map((incident) => (
                <Menu.Item
                  key={`${incident.harm} ${incident.from}`}
                  className={menu.item}
                  disabled={incident.cause === undefined}
                  onSelect={() => (chosen.current = incident.cause)}
                >
                  <b>{countText(incident.harm, incident.count)}</b> {timeOf(incident)}{' '}
                  {incident.cause !== undefined && <span className={css.why}>Why?</span>}
                </Menu.Item>
              ))}
            {wasEmptied && (
              <Menu.Item className={menu.item} onSelect={() => run.state.setState({ pileEmptyings: [] })}>
                Count from the start of the run
              </Menu.Item>
            )}
            {batches.length > 0 && !isFixed && (
              <Menu.Item className={menu.item} onSelect={() => empty(run)}>
                Empty the pile
              </Menu.Item>
            )}
          </Menu.Group>
        </Menu.Content>
      </Menu.Portal>
    </Menu.Root>
  );
}

function timeOf({ from, until, cause }: Batch): string {
  if (cause === undefined) return `before ${mark(until)}, too long ago to explain`;
  return mark(from) === mark(until) ? `at ${mark(from)}` : `from ${mark(from)} to ${mark(until)}`;
}

/** Emptying belongs to the displayed moment, so the pile is still full before it. It replaces any later emptying. */
function empty({ state, trace, view }: Run): void {
  const { status, model } = trace.getState();
  const earlier = state.getState().pileEmptyings.filter(({ at }) => at < status.now);
  state.setState({ pileEmptyings: [...earlier, { at: status.now, visits: new Map(model.world.visits) }] });
  view.getState().say('The pile is empty.');
}
