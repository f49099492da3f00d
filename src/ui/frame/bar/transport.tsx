import { useEffect, useState, type ReactNode } from 'react';
import { CommandButton } from '../../commands/command-button.tsx';
import { CommandMenu } from '../../commands/command-menu.tsx';
import type { Command } from '../../commands/registry.ts';
import { duration, instant } from '../../../observe/selectors/time-text.ts';
import { SECOND } from '../../../sim/env.ts';
import { useRun, useRunState, useTrace } from '../../session/use-run.ts';
import { isPast } from '../../stores/trace-store.ts';
import { stepOf } from '../../session/use-world.ts';
import { PastNote } from '../../timeline/past-note.tsx';
import css from './bar.module.css';
import { MAX_SAMPLES, reachedText, SAMPLE_GAP, type Sample } from './reached-speed.ts';

const speedText = (speed: number): string => (speed === Infinity ? 'max' : `${speed}×`);

export const SET_SPEED = [0.1, 0.5, 1, 10, 100, Infinity].map((speed): Command => ({
  name: `Speed: ${speedText(speed)}`,
  label: speedText(speed),
  act: ({ run }) => run.playhead.setSpeed(speed),
}));

export const STEP_FORWARD: Command = {
  name: 'Step forward',
  key: '.',
  icon: 'step',
  act: ({ run }) => run.playhead.step(),
};
export const STEP_BACK: Command = {
  name: 'Step back',
  key: ',',
  icon: 'stepBack',
  act: ({ run }) => run.playhead.stepBack(),
};

/** Moves the cluster, or the replay while the page shows the past. */
export function Transport(): ReactNode {
  const run = useRun();
  const running = useTrace((state) => state.status.running);
  const speed = useTrace((state) => state.status.speed);
  const past = useTrace(isPast);
  const ready = useRunState((run) => run.session !== undefined);
  const play = running ? 'Pause' : past ? 'Replay' : 'Run';
  return (
    <div className={css.transport} data-running={(running && !past) || undefined}>
      <CommandButton command={STEP_BACK} isIcon className={css.step} disabled={!ready} />
      <CommandButton
        command={{ name: play, hint: play, key: 'Space', act: run.playhead.toggle }}
        className={`${css.tool} ${css.primary}`}
        disabled={!ready}
      />
      <CommandButton command={STEP_FORWARD} isIcon className={css.step} disabled={!ready} />
      <CommandMenu
        label={`Speed${past ? ' of the replay' : ''}: ${speedText(speed)}`}
        className={css.speed}
        groups={[SET_SPEED]}
      >
        <span translate="no">{speedText(speed)}</span>
      </CommandMenu>
      <div className={css.time}>
        <Clock past={past} />
        {running && <ReachedSpeed key={`${speed} ${past}`} chosen={speed} />}
      </div>
      <PastNote />
    </div>
  );
}

function Clock({ past }: { readonly past: boolean }): ReactNode {
  const run = useRun();
  useTrace(({ status, ticks }) => stepOf(status, SECOND, ticks.any));
  const { now, running, speed } = run.trace.getState().status;
  return (
    <output
      className={`${css.clock} ${past ? css.past : ''}`}
      title={past ? 'the earlier moment you are viewing' : 'virtual time'}
      aria-live="off"
      translate="no"
    >
      {duration(now)}
      {/* Faster than slow motion, nobody could read the milliseconds. */}
      {(!running || speed < 1) && <small>{instant(now).slice(-4)}</small>}
    </output>
  );
}

/** A computer can be too slow for the chosen speed. */
function ReachedSpeed({ chosen }: { readonly chosen: number }): ReactNode {
  const run = useRun();
  const [text, setText] = useState('');
  // The run counts as running in both cases, but its clock is meant to stand still.
  const isStill = useRunState(({ isResting, isRestoring }) => isResting === true || isRestoring === true);
  useEffect(() => {
    if (isStill) return undefined;
    let samples: readonly Sample[] = [];
    const timer = setInterval(() => {
      samples = [...samples, { wall: performance.now(), now: run.trace.getState().status.now }].slice(-MAX_SAMPLES);
      setText(reachedText(samples, chosen));
    }, SAMPLE_GAP);
    return () => clearInterval(timer);
  }, [run, chosen, isStill]);
  return <span className={css.reached}>{isStill ? '' : text}</span>;
}
