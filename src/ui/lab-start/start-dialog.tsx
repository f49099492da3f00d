import { useMemo, useState, type ChangeEvent, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { MAX_TITLE } from '../../course/homework/assignment.ts';
import {
  checkedStart,
  courseFiles,
  linesBeforeSetup,
  pushCommands,
  startText,
  type LabStart,
} from '../../course/start.ts';
import { MAX_LINK_LENGTH } from '../../lib/sealed-text.ts';
import { counted } from '../../observe/selectors/words.ts';
import { linkWith, singleFile } from '../base/single-file.ts';
import { FilePicker } from '../files/files-dialog.tsx';
import { addLabFiles } from '../files/lab-files.ts';
import { AssignmentDialog } from '../homework/assignment-dialog.tsx';
import { slugOf } from '../homework/titles.ts';
import { fragmentOf } from '../lessons/address.ts';
import { useLabPreview } from '../lessons/lab-preview.ts';
import { openLesson } from '../lessons/open-lesson.ts';
import { visibleFiles } from '../session/laptop-files.ts';
import { usePage, useRun } from '../session/use-run.ts';
import { askAboutSecrets } from '../share/ask-about-secrets.tsx';
import { CopiedText } from '../share/copied-text.tsx';
import { ExportButton, saveSingleFile } from '../share/export-button.tsx';
import { secretsInStart } from '../share/imported-secrets.ts';
import css from '../share/share.module.css';
import app from '../widgets/app.module.css';
import { createKeptForm } from '../widgets/kept-form.ts';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';

const EXAMPLE_GOAL = '- Three web Pods are Ready\n  require count pods -l app=web --ready >= 3';

type Entries = Pick<LabStart, 'title' | 'hasStandIns' | 'setup'> & {
  readonly isEmpty: boolean;
  readonly goals: string;
};

const useForm = createKeptForm<Entries>('lab-start');

const edit = (field: 'title' | 'setup' | 'goals') => (event: ChangeEvent<{ value: string } & Element>) =>
  useForm.setState({ [field]: event.target.value });

/** A teacher prepares what students start with, and hands it out. */
export function StartDialog(): ReactNode {
  const run = useRun();
  const { work, options } = run;
  const [lesson, setLesson] = useState<string>();
  const home = useStore(work.state, (state) => state.files);
  const { files, binaries } = useMemo(() => courseFiles(visibleFiles(home)), [home]);
  const pushes = useMemo(() => pushCommands(files).join('\n'), [files]);
  const { version = '', empty = false } = options.topology;
  const { title = 'Lab 1', isEmpty = empty === true, hasStandIns = false, setup = pushes, goals = '' } = useForm();
  const topology = empty || isEmpty ? { version, empty: isEmpty, cloud: true } : options.topology;
  if (lesson !== undefined) return <AssignmentDialog lesson={lesson} />;
  return (
    <Modal title="Use your lab sheet">
      <div className={css.share}>
        <label className={css.field}>
          Title
          <input maxLength={MAX_TITLE} value={title} onChange={edit('title')} />
        </label>
        <div className={css.buttons}>
          <FilePicker label="Add a folder" take={(picked) => addLabFiles(run, picked)} folder />
          <span role="status">Students get {counted(files.size, 'file')} from the laptop’s home directory.</span>
        </div>
        <p>
          The limit is 1,000 files and 1 MB. Folders such as ~/.kube are left out, and so are binary files
          {binaries.length > 0 && ` like ${binaries[0]}`}.
        </p>
        <label className={css.check}>
          <input type="checkbox" checked={isEmpty} onChange={() => useForm.setState({ isEmpty: !isEmpty })} />
          Only a laptop: the sheet creates the cluster with minikube, kind or k3d
        </label>
        <label className={css.check}>
          <input
            type="checkbox"
            checked={hasStandIns}
            onChange={() => useForm.setState({ hasStandIns: !hasStandIns })}
          />
          Use stand-ins for all unknown images
        </label>
        <label className={css.field}>
          Setup commands, which run in a hidden terminal (optional)
          <textarea value={setup} placeholder="docker push image.yaml" spellCheck={false} onChange={edit('setup')} />
        </label>
        <label className={css.field}>
          Goals, only for an assignment (see Help, Use your existing lab sheet)
          <textarea value={goals} placeholder={EXAMPLE_GOAL} spellCheck={false} onChange={edit('goals')} />
        </label>
        <Handouts start={{ title, topology, files, hasStandIns, setup }} goals={goals} assign={setLesson} />
      </div>
    </Modal>
  );
}

function Handouts(props: { start: LabStart; goals: string; assign: (lesson: string) => void }): ReactNode {
  const page = usePage();
  const run = useRun();
  const text = startText(props.start);
  const [link, setLink] = useState<{ readonly text: string; readonly url: string }>();
  const button = (label: string, action: () => unknown, look = ''): ReactNode => {
    const click = async (): Promise<void> => {
      try {
        run.view.getState().set({ toast: undefined });
        await action();
      } catch (error) {
        complain(run, error);
      }
    };
    return (
      <button type="button" className={`${app.button} ${look}`} onClick={() => void click()}>
        {label}
      </button>
    );
  };
  const mayHandOut = async (): Promise<boolean> => {
    const secrets = await secretsInStart(props.start, run.work.recording()?.inputs ?? []);
    return askAboutSecrets(secrets, 'Every student', 'To leave a file out, delete it from the laptop.');
  };
  const copy = async (): Promise<void> => {
    const url = linkWith(fragmentOf({ text: checkedStart(text) }));
    if (await mayHandOut()) setLink({ text, url });
  };
  const save = async (): Promise<void> => {
    const lesson = checkedStart(text);
    if (await mayHandOut()) await saveSingleFile(slugOf(props.start.title), { kind: 'lesson', text: lesson });
  };
  const preview = (): void => {
    const head = startText({ ...props.start, files: new Map() });
    useLabPreview.setState({ head, linesBeforeSetup: linesBeforeSetup(props.start) });
    void openLesson(page, { text: checkedStart(text) });
  };
  const assign = async (): Promise<void> => {
    const lesson = checkedStart(startText(props.start, props.goals));
    if (await mayHandOut()) props.assign(lesson);
  };
  return (
    <>
      <div className={css.buttons}>
        {!singleFile && button('Copy a link', copy, app.main)}
        <ExportButton label="Save as HTML" isMain={Boolean(singleFile)} save={save} />
        {button('Make an assignment', assign)}
        {button('Preview', preview)}
        {button('Close', () => closeDialog(run), css.end)}
      </div>
      {link?.text === text && <CopiedText name="link to this start" text={link.url} click={link} />}
      {link?.text === text && link.url.length > MAX_LINK_LENGTH && (
        <p className={css.reason} role="status">
          Chat and email apps truncate links over 2,000 characters, and this one has{' '}
          {link.url.length.toLocaleString('en')}. Put it on a web page, or hand out the HTML file.
        </p>
      )}
    </>
  );
}
