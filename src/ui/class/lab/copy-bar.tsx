// A copy of a student's run opens in its own tab, which never leads the class and so never receives a name.
import type { ReactNode } from 'react';
import { create } from 'zustand';
import type { FromTeacher, ToTeacher } from '../../../class/protocol.ts';
import { messageOf } from '../../session/messages.ts';
import type { Page } from '../../session/page.ts';
import css from '../class.module.css';
import { connectToRelay } from '../teacher-link.ts';
import { openRunCopy } from './run-copy.ts';

export const COPY_ADDRESS = '#lab-copy=';

const useCopy = create<{ readonly isOpen: boolean; readonly problem?: string }>()(() => ({ isOpen: false }));

/** Opens the run of the student whose seat is in the page's address. */
export async function openCopyAddress(page: Page, token: string): Promise<void> {
  document.title = "A student's run · Kubarium";
  addEventListener('hashchange', () => location.reload());
  try {
    const { lab, data } = await fetchRun(token, Number(location.hash.slice(COPY_ADDRESS.length)));
    await openRunCopy(page, lab, data);
    useCopy.setState({ isOpen: true });
  } catch (error) {
    useCopy.setState({ problem: `The run couldn't be opened. ${messageOf(error)}` });
  }
}

function fetchRun(token: string, seat: number): Promise<Extract<ToTeacher, { t: 'student-run' }>> {
  const socket = connectToRelay(token);
  return new Promise((resolve, reject) => {
    socket.onclose = () => reject(new Error("The server isn't responding."));
    socket.onmessage = ({ data }) => {
      const message: ToTeacher = JSON.parse(data);
      if (message.t === 'class') return socket.send(JSON.stringify({ t: 'fetch-run', seat } satisfies FromTeacher));
      if (message.t === 'student-run') resolve(message);
      if (message.t === 'problem') reject(new Error(message.text));
      socket.close();
    };
  });
}

export function CopyBar(): ReactNode {
  const { isOpen, problem } = useCopy();
  return (
    <section className={isOpen ? css.bar : css.placeholder} aria-label="Class">
      <b role="status" className={problem && css.trouble}>
        {problem ?? (isOpen ? "A copy of a student's run" : "Fetching the student's run.")}
      </b>
      {isOpen && <p className={`${css.fill} ${css.quiet}`}>Your changes here aren't saved or sent to anyone.</p>}
      <button type="button" className={css.button} onClick={() => location.reload()}>
        Fetch again
      </button>
    </section>
  );
}
