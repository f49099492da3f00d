import type { ComponentProps, ReactNode } from 'react';
import type { Headline } from '../../explain/headline/headline.ts';
import { effectOf } from '../../explain/proof/effect-of.ts';
import { useCommandContext } from '../commands/registry.ts';
import { useShownFaults } from '../palette/fault-chip.tsx';
import { HEAL_ALL } from '../palette/palette-commands.ts';
import { useCanProve } from '../proof/proof-layer.tsx';
import { openProof } from '../proof/proof-store.ts';
import { useRun, useRunState } from '../session/use-run.ts';
import { useGuide, useVeil } from '../stores/guide.ts';
import { openPanel } from '../widgets/panes/frame-store.ts';
import css from './headline-bar.module.css';
import { skipWait } from './skip-wait.ts';

interface Props {
  readonly headline: Headline;
}

/** It keeps its place, and the keyboard's focus, while it has nothing to do. */
function SteadyButton({ onClick, ...rest }: ComponentProps<'button'>): ReactNode {
  return <button type="button" aria-disabled={onClick === undefined} onClick={onClick} {...rest} />;
}

export function SkipButton({ headline, readHeadline }: Props & { readonly readHeadline: () => Headline }): ReactNode {
  const run = useRun();
  const skipping = useRunState((state) => state.skipping);
  const replaying = useRunState((state) => state.replaying);
  const canSkip = !replaying && (headline.next !== undefined || headline.waits === true);
  const toggle = (): void => void (skipping ? run.playhead.stopSkip() : skipWait(run, headline, readHeadline));
  return (
    <SteadyButton
      className={css.skip}
      title="Runs at full speed until something happens, for up to 10 minutes of cluster time"
      onClick={canSkip || skipping ? toggle : undefined}
    >
      {skipping ? 'Stop skipping' : 'Skip the wait'}
    </SteadyButton>
  );
}

export function ProveButton({ headline: { bad, subject: target } }: Props): ReactNode {
  const run = useRun();
  const canProve = useCanProve();
  const { world, history } = run.trace.getState().model;
  const effect = canProve && bad && target ? effectOf(world, history, target) : undefined;
  return (
    <SteadyButton
      title="Replays the run without your actions to find out which ones caused this"
      onClick={effect && target && (() => openProof({ run, effect, target }))}
    >
      Prove it
    </SteadyButton>
  );
}

export function WhyButton({ headline: { subject } }: Props): ReactNode {
  const { view } = useRun();
  const why = (): void => {
    view.getState().set({ selected: subject, tab: 'why' });
    useGuide.setState({ inspects: true });
    openPanel('inspector', true);
  };
  return <SteadyButton onClick={subject && why}>Why?</SteadyButton>;
}

/** It would also repair the fault that a mystery or an exercise hides, so it waits until they end. */
export function HealAllButton(): ReactNode {
  const context = useCommandContext();
  const isVeiled = useVeil() === 'exercise';
  const canHeal = useShownFaults().length > 0 && !isVeiled;
  return (
    <SteadyButton aria-keyshortcuts={HEAL_ALL.key} onClick={canHeal ? () => HEAL_ALL.act(context) : undefined}>
      {HEAL_ALL.label}
    </SteadyButton>
  );
}
