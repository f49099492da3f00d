import { useMemo, useState, type ReactNode } from 'react';
import type { Answer } from '../../graph/explanations/answers/answer.ts';
import type { Missing } from '../../graph/explanations/answers/duties.ts';
import { answerOf } from '../../graph/explanations/answers/index.ts';
import type { Subject } from '../../graph/explanations/subject.ts';
import { duration, instant, sinceText } from '../../graph/selectors/time-text.ts';
import { rowsOf, stepsOf, type Step } from '../../graph/explanations/why.ts';
import { useRun, useTrace } from '../../session/use-run.ts';
import { useVeil } from '../../stores/guide.ts';
import { useTick, useWorld } from '../../stores/use-world.ts';
import css from './inspector.module.css';
import { Moment } from './moment.tsx';
import { Verdicts } from './verdicts.tsx';

/** The answer first, then the recorded causes that led to it, the newest first. */
export function WhyTab({ subject }: { readonly subject: Subject }): ReactNode {
  const world = useWorld('objects', 'machines', 'raft', 'faults');
  const history = useTrace((state) => state.model.history);
  const { options } = useRun();
  const epoch = options.recording?.epoch ?? options.epoch;
  const answer = answerOf(world, history, subject, epoch);
  return (
    <>
      {answer !== undefined && <AnswerBox answer={answer} now={world.now} />}
      {subject.key !== undefined && <Chain key={subject.key} subject={subject} objectKey={subject.key} />}
    </>
  );
}

function AnswerBox({ answer, now }: { readonly answer: Answer; readonly now: number }): ReactNode {
  const { bad, says, details = [], log = [], next, missing = [], image } = answer;
  const predicts = useVeil() === undefined;
  return (
    <section className={`${css.now} ${bad ? '' : css.fine}`} aria-label="answer">
      <p>
        <b>{says}</b>
      </p>
      {details.map((text) => (
        <Detail key={text} text={text} />
      ))}
      {image !== undefined && <ProvideImage key={image.image} image={image} />}
      {log.length > 0 && <pre className={css.lastLines}>{log.join('\n')}</pre>}
      {predicts && next !== undefined && next.at > now && (
        <>
          <p>
            {next.text} <b className={css.count}>{duration(next.at - now)}</b>
          </p>
          <div className={css.meter} style={{ '--share': shareOf(next, now) } as React.CSSProperties} />
        </>
      )}
      {missing.map((duty) => (
        <MissingLine key={duty.does} duty={duty} />
      ))}
    </section>
  );
}

/** A longer text would push the causes out of sight. */
const LONGEST = 300;

function Detail({ text }: { readonly text: string }): ReactNode {
  const [whole, setWhole] = useState(false);
  const cut = text.length > LONGEST && !whole;
  return (
    <p className={css.asideText}>
      {cut ? `${text.slice(0, LONGEST)}… ` : text}
      {cut && (
        <button type="button" className={css.link} onClick={() => setWhole(true)}>
          more
        </button>
      )}
    </p>
  );
}

function ProvideImage({ image }: { readonly image: NonNullable<Answer['image']> }): ReactNode {
  const run = useRun();
  const [provided, setProvided] = useState(false);
  if (provided) return <p>The registry has this image now. The kubelet soon tries again.</p>;
  return (
    <button
      type="button"
      className={css.link}
      onClick={() => void run.control.provide(image).then((done) => setProvided(done))}
    >
      Provide this image: a web server on port {image.ports.join(', ')}
    </button>
  );
}

function shareOf({ at, since }: { readonly at: number; readonly since: number }, now: number): string {
  return `${(Math.min(1, Math.max(0, (now - since) / (at - since))) * 100).toFixed(1)}%`;
}

function MissingLine({ duty }: { readonly duty: Missing }): ReactNode {
  const { does, last, due, blocker } = duty;
  const times = [
    ...(last === undefined ? [] : [`last done at ${instant(last)}`]),
    ...(due === undefined ? [] : [`due at ${instant(due)}`]),
  ];
  return (
    <p className={css.missing} title="This did not happen, so nothing recorded it.">
      <small>{blocker === undefined ? 'late' : 'blocked'}</small> {does}
      {times.length > 0 && ` (${times.join(', ')})`}
      {blocker !== undefined && (
        <>
          : <b>{blocker.text}</b>
          {sinceText(blocker.since)}
        </>
      )}
    </p>
  );
}

function Chain({ subject, objectKey }: { readonly subject: Subject; readonly objectKey: string }): ReactNode {
  const world = useWorld('objects');
  const tick = useTick('objects');
  const history = useTrace((state) => state.model.history);
  const [unfolded, setUnfolded] = useState(false);
  const steps = useMemo(
    () => stepsOf(history, objectKey, subject.uid, world.now),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the history is mutable: the tick tells that it changed
    [history, objectKey, subject, tick],
  );
  // The laptop, the load balancer and others are no objects of the API.
  if (steps.length === 0 && subject.target.kind === 'machine') return null;
  if (steps.length === 0) return <p className={css.empty}>Up to this moment, nothing has written it.</p>;
  const rows = unfolded ? steps.map((step) => ({ step })) : rowsOf(steps);
  return (
    <ol className={css.chain} aria-label="recorded causes">
      {rows.toReversed().map((row) =>
        'step' in row ? (
          <li key={row.step.key} className={row.step.by === 'program' ? '' : css[row.step.by]}>
            <StepLine step={row.step} />
          </li>
        ) : (
          <li key={`before ${row.folded[0]?.key ?? ''}`} className={css.next}>
            <button type="button" className={css.link} onClick={() => setUnfolded(true)}>
              … {row.folded.length} {row.folded.length === 1 ? 'step' : 'steps'}
            </button>
          </li>
        ),
      )}
    </ol>
  );
}

function StepLine({ step }: { readonly step: Step }): ReactNode {
  const { who, does, code } = step.says;
  const { revision, source, schedule, others = 0 } = step;
  return (
    <>
      <p>
        <span className={code === undefined ? undefined : css.typed} title={`recorded: ${source ?? 'etcd'}`}>
          {step.by === 'program' ? <b>{who}</b> : who} {does} {code !== undefined && <code>{code}</code>}
          {others > 0 && <i>{others === 1 ? '+ 1 other cause' : `+ ${others} other causes`}</i>}
          {revision !== undefined && <i>rv {revision}</i>}
        </span>
        <Moment at={step.at} />
      </p>
      {schedule !== undefined && (
        <details>
          <summary className={css.link}>
            {schedule.verdicts.filter(({ rejectedBy }) => rejectedBy === undefined).length} of{' '}
            {schedule.verdicts.length} nodes fit
          </summary>
          <Verdicts schedule={schedule} />
        </details>
      )}
    </>
  );
}
