import { useEffect, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { targetName } from '../../observe/model/target.ts';
import { controllerOf } from '../../observe/notices/pods.ts';
import { readAs } from '../../observe/store/stored.ts';
import { takeEscape } from '../commands/keyboard.ts';
import { actionsOf } from '../selectors/command-lines.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useRun, useRunState } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import type { Carried } from '../stores/view-store.ts';
import css from './map.module.css';
import { usePlacement } from './placement.ts';

function whatFollows(host: string, controller: string | undefined): string {
  if (host === '') return 'The scheduler picks this Pod’s node, and then the Pod stays there.';
  const stays = `This one stays on ${host} until it is deleted.`;
  if (controller === undefined) return `${stays} No controller owns it, so nothing would replace it.`;
  if (controller === 'DaemonSet') return `${stays} Its DaemonSet would create a new one on the same node.`;
  return `${stays} Its ${controller} would then create a new Pod, and the scheduler would pick its node.`;
}

/** A Pod that the user has lifted, and after the drop the commands that come closest to moving it. */
export function CarriedPod({ carried }: { readonly carried: Carried }): ReactNode {
  const { pod, x, y, isDropped } = carried;
  const run = useRun();
  const world = useWorld('objects');
  const machines = useRunState((state) => state.machines);
  const card = usePlacement(pod, carried);
  useEffect(() => {
    if (!isDropped) return undefined;
    const close = (): void => run.view.getState().set({ carried: undefined });
    const press = ({ target }: Event): unknown => card.current?.contains(target as Node) || close();
    card.current?.focus();
    addEventListener('pointerdown', press, true);
    const releaseEscape = takeEscape(close);
    return () => {
      removeEventListener('pointerdown', press, true);
      releaseEscape();
    };
  }, [run, card, isDropped]);
  const commandsOf = (target: Parameters<typeof actionsOf>[2], label: string): readonly string[] | undefined =>
    actionsOf(world, machines, target)?.buttons.find((action) => action.label === label)?.commands;
  const offers = [
    ['Delete the Pod', commandsOf(pod, 'Delete')],
    [`Drain ${pod.host}`, commandsOf({ kind: 'machine', host: pod.host }, 'Drain')],
    ['Leave it', []],
  ] as const;
  const choose = (commands: readonly string[]): void => {
    run.view.getState().set({ carried: undefined });
    if (commands.length > 0) runInTerminal(run, commands);
  };
  const lifted = (
    <div translate="no" className={css.liftedPod} style={{ left: x, top: y }} aria-hidden="true">
      {targetName(pod)}
    </div>
  );
  return createPortal(
    <>
      {!isDropped && lifted}
      <section
        ref={card}
        className={css.consequence}
        role={isDropped ? 'dialog' : 'status'}
        aria-label="Pods never move"
        tabIndex={-1}
      >
        <h3>Pods never move</h3>
        <p>{whatFollows(pod.host, controllerOf(readAs('pods', world.pods.get(pod.key)))?.kind)}</p>
        {isDropped &&
          offers.map(
            ([label, commands]) =>
              commands && (
                <button key={label} type="button" title={commands.join('\n')} onClick={() => choose(commands)}>
                  {label}
                </button>
              ),
          )}
      </section>
    </>,
    document.body,
  );
}
