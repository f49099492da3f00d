import { useMemo, type ReactNode } from 'react';
import { answerTo, offersOf, questionsAbout, type Question } from '../../explain/questions/index.ts';
import { subjectOf, type Subject } from '../../explain/subject.ts';
import { useRun, useView } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import { targetId } from '../stores/view-store.ts';
import { ask } from '../widgets/panes/ask.ts';
import { ExplanationView } from '../why/explanation.tsx';
import { useFacts, useHeld } from '../why/use-facts.ts';
import css from '../why/why.module.css';

/** Their answers would give away a prediction of a lesson. */
const PREDICTING = ['kill', 'delays'];

/** The questions that fit the selection now, with one of them answered. */
export function WhyTab({ subject: { target } }: { readonly subject: Subject }): ReactNode {
  const run = useRun();
  const facts = useFacts(3);
  const predicts = useVeil() === undefined;
  const asked = useView(({ asked: one }) => (one?.about === targetId(target) ? one.name : undefined));
  const present = useMemo(() => {
    const subject = subjectOf(facts.world, target, facts.history);
    const questions = questionsAbout(facts, subject, asked).filter(
      ({ name }) => predicts || !PREDICTING.includes(name),
    );
    const question = questions.find(({ name }) => name === asked) ?? (target.kind === 'run' ? undefined : questions[0]);
    return { questions, question, explanation: question && answerTo(facts, subject, question), now: facts.world.now };
  }, [facts, target, asked, predicts]);
  const { shown, current, show, release } = useHeld(present);
  const { questions, question, explanation, now } = shown;
  if (explanation === undefined) return <AllQuestions predicts={predicts} />;
  const choose = (one: Question): void => {
    release();
    ask(run, target, one.name);
  };
  return (
    <>
      <div className={css.questions} role="group" aria-label="questions">
        {questions.map((one) => (
          <button
            key={one.name}
            type="button"
            title={one.text}
            aria-pressed={one === question}
            onClick={() => choose(one)}
          >
            {one.label}
          </button>
        ))}
      </div>
      <ExplanationView explanation={explanation} now={now} target={target} current={current} show={show} />
    </>
  );
}

/** Each question with a subject that it fits now, or with the way to get one. */
function AllQuestions({ predicts }: { readonly predicts: boolean }): ReactNode {
  const run = useRun();
  const facts = useFacts(10);
  const offers = useMemo(() => offersOf(facts), [facts]);
  return (
    <ul className={css.offers} aria-label="questions">
      {offers
        .filter(({ question }) => predicts || !PREDICTING.includes(question.name))
        .map(({ question: { name, text, offer }, subject }) => (
          <li key={name}>
            {subject === undefined ? (
              <p>
                {text} <small>{offer?.needs}</small>
              </p>
            ) : (
              <button type="button" onClick={() => ask(run, subject.target, name)}>
                {text} <small>{nameOf(subject)}</small>
              </button>
            )}
          </li>
        ))}
    </ul>
  );
}

function nameOf({ target, title, under }: Subject): string {
  if (target.kind === 'request') return 'a request';
  if (target.kind === 'run') return '';
  if (target.kind === 'component') return target.host;
  return target.kind === 'command' ? under : title;
}
