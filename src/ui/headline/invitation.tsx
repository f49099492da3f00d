import { useEffect, useState, type ReactNode } from 'react';
import type { Headline } from '../../explain/headline/headline.ts';
import { isCalm } from '../../explain/headline/index.ts';
import { machineReady } from '../../observe/model/pods.ts';
import { Icon } from '../base/icons.tsx';
import { CommandButton } from '../commands/command-button.tsx';
import { useInvites, useIsFirstScreen } from '../examples/opening.ts';
import { BUILD } from '../examples/build-command.ts';
import { RollOutButton } from '../examples/roll-out-button.tsx';
import { useIsReturning } from '../saved-work/bookmark.ts';
import { Boundary, late } from '../widgets/boundary.tsx';
import { TAKE_TOUR } from '../examples/tour-command.ts';
import { nodeMachines } from '../session/node-machines.ts';
import { useRun, useRunState, useView } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { FittedText } from './fitted-text.tsx';
import css from './headline-bar.module.css';

const NextStepButton = late(async () => (await import('../lessons/next-step-button.tsx')).NextStepButton);

/** headline-bar.module.css marks this machine. */
const INVITED = 'worker-2';

/** On the first screen, the invitation also takes the place of news about the start-up, such as an add-on that isn't Ready yet. */
export function useShowsInvitation(headline: Headline): boolean {
  const invites = useInvites();
  const isFirstScreen = useIsFirstScreen();
  const isReady = useView((view) => view.example?.isReady === true);
  const isInside = useView((view) => view.inside !== undefined);
  if (!invites || isInside || headline.topic === 'selection') return false;
  return isFirstScreen ? !isReady || !headline.bad : isCalm(headline);
}

/** The first thing that a newcomer is asked to do. */
export function Invitation(): ReactNode {
  const isReady = useView((view) => view.example?.isReady === true);
  const isPhone = useIsPhone();
  const [usesKeyboard, setUsesKeyboard] = useState(false);
  useEffect(() => {
    const listener = (): void => {
      // A tap on one of the phone's tabs gives it a visible focus too.
      if (matchMedia('(pointer: coarse)').matches) return;
      if (document.activeElement?.matches(':focus-visible:not(input, textarea)')) setUsesKeyboard(true);
    };
    addEventListener('focusin', listener);
    return () => removeEventListener('focusin', listener);
  }, []);
  useEffect(() => {
    document.documentElement.toggleAttribute('data-invites', isReady);
    return () => document.documentElement.removeAttribute('data-invites');
  }, [isReady]);
  return (
    <section className={css.invitation} aria-label="example" aria-busy={!isReady}>
      <FittedText aria-live="polite">
        {isReady ? (
          <>
            This cluster serves a shop.{' '}
            <b>{isPhone ? `Tap ${INVITED}, then Power off.` : `Drag Power off onto ${INVITED}.`}</b> Will the visitors
            notice?
            <span className={css.keys} data-shown={usesKeyboard}>
              {' '}
              With the keyboard, press F6 until you reach the map, Down Arrow until {INVITED}, then O for Power off, and
              Enter.
            </span>
          </>
        ) : (
          <>
            A whole Kubernetes cluster is starting in this tab to run a small shop. <BootProgress />
          </>
        )}
      </FittedText>
    </section>
  );
}

/** The next step on the path, and the ways to leave it. That step is the main button once the opening's question is answered, or on a later visit. */
export function PathButtons({ isAnswered }: { readonly isAnswered: boolean }): ReactNode {
  const set = useView((view) => view.set);
  const isFirstScreen = useIsFirstScreen();
  const isReturning = useIsReturning();
  const isDue = isAnswered || isReturning;
  const className = isDue ? css.main : undefined;
  return (
    <>
      <RollOutButton className={isDue ? css.quiet : undefined} />
      {isReturning ? (
        <Boundary part="The course">
          <NextStepButton className={className} />
        </Boundary>
      ) : (
        <CommandButton className={className} command={TAKE_TOUR} />
      )}
      <CommandButton className={isDue ? css.quiet : undefined} command={BUILD} />
      <button
        type="button"
        className={`${css.quiet} ${css.close}`}
        style={{ visibility: isFirstScreen ? 'hidden' : undefined }}
        aria-label="Close the invitation"
        onClick={() => set({ example: undefined })}
      >
        <Icon name="close" />
      </button>
    </>
  );
}

export function BootProgress(): ReactNode {
  const { topology } = useRun().options;
  const world = useWorld('objects');
  const machines = useRunState((state) => state.machines);
  const nodes = nodeMachines(machines, topology);
  const joined = nodes.filter(({ name }) => machineReady(world, name) !== '').length;
  if (joined === nodes.length || nodes.length === 1 || topology['bare'] === true) return null;
  return <span className={css.progress}>{`${joined} of ${nodes.length} nodes have joined.`}</span>;
}
