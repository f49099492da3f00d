import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react';
import { instant } from '../../../observe/selectors/time-text.ts';
import { Stepper } from '../../follow/stepper.tsx';
import { useRun, useView } from '../../session/use-run.ts';
import { complain } from '../../widgets/modal.tsx';
import css from './frame.module.css';
import type { Step, Story } from './story.ts';

const READING_MS_PER_CHARACTER = 45;

interface Props<S extends Step> {
  readonly story: Story<S>;
  /** Draws one step. */
  readonly children: (step: S) => ReactNode;
}

/** The caption and the controls around a view's drawing. Stepping holds the subject, while the cluster runs on. */
export function StoryFrame<S extends Step>({ story, children }: Props<S>): ReactNode {
  const run = useRun();
  const inside = useView((view) => view.inside);
  const set = useView((view) => view.set);
  const figure = useRef<HTMLElement>(null);
  const [isPlaying, setPlaying] = useState(false);
  const { subjects, subject, steps } = story;
  const last = steps.length - 1;
  const index = inside?.step !== undefined && inside.step in steps ? inside.step : last;
  const step = steps[index];

  const show = (next: number, plays = false): void => {
    setPlaying(plays && next < last);
    if (inside && next in steps)
      set({ inside: { ...inside, subject: subject?.id ?? inside.subject, step: next < last ? next : undefined } });
  };
  const choose = (id: string): void => {
    setPlaying(false);
    if (inside) set({ inside: { view: inside.view, subject: id || undefined } });
  };
  const save = async (format: 'svg' | 'png'): Promise<void> => {
    const { saveDrawing } = await import('./save-drawing.ts');
    if (figure.current) await saveDrawing(figure.current, `kubarium-${inside?.view}`, format);
  };

  const advance = useEffectEvent(() => show(index + 1, true));
  const readingTime = `${step?.title} ${step?.text}`.length * READING_MS_PER_CHARACTER;
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => advance(), readingTime);
    return () => clearTimeout(timer);
  }, [isPlaying, index, readingTime]);

  // On a phone, the stages are stacked beyond the screen.
  const heldStep = inside?.step;
  useEffect(() => {
    const find = (selector: string) => figure.current?.querySelector<HTMLElement>(selector);
    const current =
      heldStep === undefined
        ? null
        : (find('[aria-current="step"]') ?? find('li[aria-current="true"], div[data-tone="current"]'));
    const scroller = figure.current?.parentElement;
    scroller?.scrollTo({ top: (current?.offsetTop ?? 0) - scroller.clientHeight / 2 });
  }, [heldStep]);

  if (step === undefined) return null;
  const held = inside?.subject;
  return (
    <>
      <div className={css.subject}>
        <select aria-label="subject" value={held ?? ''} onChange={({ target }) => choose(target.value)}>
          <option value="">{held === undefined && subject ? `Latest: ${subject.label}` : 'Follow the latest'}</option>
          {held !== undefined && !subjects.some(({ id }) => id === held) && (
            <option value={held}>{subject?.label ?? 'Not on record'}</option>
          )}
          {subjects.map(({ id, label }) => (
            <option key={id} value={id}>
              {label}
            </option>
          ))}
        </select>
      </div>
      <div className={css.controls}>
        <span>{`${index + 1} of ${steps.length}`}</span>
        <Stepper isInner canGoBack={index > 0} canGoOn={index < last} move={(by) => show(index + by)} />
        <button
          type="button"
          className={css.play}
          aria-disabled={last === 0}
          onClick={() => show(index < last ? index : 0, !isPlaying)}
        >
          {isPlaying ? 'Stop' : 'Play steps'}
        </button>
        {(['svg', 'png'] as const).map((format) => (
          <button
            key={format}
            type="button"
            className={css.save}
            aria-label={`Save as ${format.toUpperCase()}`}
            onClick={() => void save(format).catch((error: unknown) => complain(run, error))}
          >
            {format.toUpperCase()}
          </button>
        ))}
      </div>
      <div className={css.scroller} tabIndex={0}>
        <figure ref={figure} className={css.figure} data-cutaway>
          <figcaption data-failed={step.failed} aria-live={held === undefined ? 'off' : 'polite'}>
            <strong>{step.title}</strong> <span>{step.text}</span>{' '}
            {step.at !== undefined && <time>{`at ${instant(step.at)}`}</time>}
          </figcaption>
          {children(step)}
        </figure>
      </div>
    </>
  );
}
