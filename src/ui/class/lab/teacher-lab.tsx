import { useState, type ReactNode } from 'react';
import type { Lab } from '../../../class/lab.ts';
import { statusOf } from '../../../class/triage.ts';
import { MAX_ASSIGNMENT } from '../../../course/homework/assignment.ts';
import { decodeText } from '../../../lib/decode-text.ts';
import { BUILDER } from '../../lessons/address.ts';
import { COURSE } from '../../lessons/catalogue.ts';
import { usePlayer } from '../../lessons/player.ts';
import { messageOf } from '../../session/messages.ts';
import css from '../class.module.css';
import { Dialog } from '../../widgets/dialog.tsx';
import { useTeacher, type TeacherLink } from '../teacher-link.ts';
import { RosterDialog } from './roster-dialog.tsx';
import { mayShareLessons } from '../../share/ask-about-secrets.tsx';
import { ownLessons, prepareLab, sourceOfLink, type LabSource } from './source.ts';

/** The lab's part of the teacher's bar. The roster opens only on request, since the page may be on a projector. */
export function TeacherLab({ link }: { readonly link: TeacherLink }): ReactNode {
  const lab = useTeacher((teacher) => teacher.lab);
  const [dialog, setDialog] = useState<'start' | 'roster'>();
  const close = (): void => setDialog(undefined);
  const start = (chosen: Omit<Lab, 'id'>): void => {
    link.send({ t: 'lab', lab: chosen });
    setDialog('roster');
  };
  const stuck = lab?.rows.filter((row) => statusOf(row) === 'needs-help').length ?? 0;
  const help = stuck === 0 ? '' : `: ${stuck} ${stuck === 1 ? 'needs' : 'need'} help`;
  return (
    <>
      <button type="button" className={lab ? css.main : css.button} onClick={() => setDialog(lab ? 'roster' : 'start')}>
        {lab ? `Lab roster${help}` : 'Start a lab'}
      </button>
      {dialog === 'start' && <StartDialog start={start} close={close} />}
      {dialog === 'roster' && lab && <RosterDialog lab={lab} link={link} close={close} />}
    </>
  );
}

const ORIGINS = { course: 'A lesson', builder: 'The builder', file: 'A file', link: 'A link' };

function StartDialog({ start, close }: { start(lab: Omit<Lab, 'id'>): void; close(): void }): ReactNode {
  const [origin, setOrigin] = useState('course');
  const [problem, setProblem] = useState<string>();
  return (
    <Dialog title="Start a lab" className={css.ask} close={close}>
      <form
        onChange={() => setProblem(undefined)}
        onSubmit={(event) => {
          event.preventDefault();
          chosenSource(origin, new FormData(event.currentTarget).get('source'))
            .then(prepareLab)
            .then(async (lab) => {
              if (await mayShareLessons(ownLessons(lab), 'Everyone in the class')) start(lab);
            })
            .catch((error: unknown) => setProblem(messageOf(error)));
        }}
      >
        <p>
          Students work on their own clusters while you see who needs help. For an assignment, use its file or link.
        </p>
        <div className={css.row} role="radiogroup" aria-label="what students work on">
          {Object.entries(ORIGINS).map(([value, label]) => (
            <label key={value} className={css.check}>
              <input type="radio" name="origin" checked={origin === value} onChange={() => setOrigin(value)} />
              {label}
            </label>
          ))}
        </div>
        {origin === 'course' && <LessonSelect />}
        {(origin === 'file' || origin === 'link') && (
          <label key={origin}>
            Assignment or lesson {origin}
            <input className={css.field} name="source" required type={origin === 'file' ? 'file' : 'text'} />
          </label>
        )}
        {problem !== undefined && (
          <p className={css.trouble} role="alert">
            {problem}
          </p>
        )}
        <div className={css.buttons}>
          <button type="button" className={css.button} onClick={close}>
            Cancel
          </button>
          <button className={css.main}>Start</button>
        </div>
      </form>
    </Dialog>
  );
}

function LessonSelect(): ReactNode {
  const openLesson = usePlayer(({ player }) => player?.opening.name);
  return (
    <select className={css.field} name="source" aria-label="Lesson" defaultValue={openLesson}>
      {[...new Set(COURSE.map(({ part }) => part))].map((part) => (
        <optgroup key={part} label={part}>
          {COURSE.filter((entry) => entry.part === part).map(({ name, title, minutes }) => (
            <option key={name} value={name}>{`${title} (${minutes} min)`}</option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}

async function chosenSource(origin: string, value: FormDataEntryValue | null): Promise<LabSource> {
  if (origin === 'link') return sourceOfLink(String(value));
  if (!(value instanceof File)) return { kind: 'name', source: origin === 'builder' ? BUILDER : String(value) };
  if (value.size > MAX_ASSIGNMENT) throw new Error(`${value.name} is larger than ${MAX_ASSIGNMENT / 1e6} MB.`);
  const source = decodeText(new Uint8Array(await value.arrayBuffer()));
  return { kind: source.trimStart().startsWith('{') ? 'assignment' : 'text', source };
}
