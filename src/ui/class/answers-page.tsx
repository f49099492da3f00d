// class.html: students join here. It runs no cluster, so a phone answers questions here.
import '../base/tokens.css';
import '../base/base.css';
import { useState, type ReactNode } from 'react';
import { renderPage } from '../widgets/render-page.tsx';
import { startTheme } from '../base/theme.ts';
import css from './class.module.css';
import { Manifests } from './counts.tsx';
import { namesRun, StudentLink, useStudent } from './student-link.ts';
import { Hand, LinkStatus, ServerLink, StudentPoll } from './student-parts.tsx';
import { WorkSection } from './work-list.tsx';

const link = new StudentLink();
/** A screen with room for the panels goes on to the cluster, unless its user has chosen this page. */
const goesOn = location.hash !== '#answers' && matchMedia('(width >= 48rem) and (height >= 30rem)').matches;

function AnswersPage(): ReactNode {
  const [hasJoined, poll] = [useStudent((student) => student.hasJoined), useStudent((student) => student.poll)];
  const lab = useStudent((student) => student.lab);
  return (
    <main className={css.page}>
      <h1>Kubarium class</h1>
      <LinkStatus link={link}>
        {hasJoined && poll === undefined && "You've joined. Questions will appear here."}
      </LinkStatus>
      {hasJoined ? (
        <>
          <WorkSection />
          {lab && <ServerLink href={link.clusterAddress()}>{`Go to the lab: ${lab.title}`}</ServerLink>}
          {poll !== undefined && (
            <section className={css.poll} aria-label="Question">
              <StudentPoll key={poll.number} link={link} poll={poll} />
              <Manifests poll={poll} />
            </section>
          )}
          <footer>
            <Hand link={link} />
            <ServerLink href={link.clusterAddress()}>Watch the cluster</ServerLink>
          </footer>
        </>
      ) : (
        <>
          <CodeForm />
          <WorkSection />
        </>
      )}
    </main>
  );
}

function CodeForm(): ReactNode {
  const [code, setCode] = useState('');
  return (
    <form
      className={css.join}
      onSubmit={(event) => {
        event.preventDefault();
        link.join(code);
      }}
    >
      <label>
        Class code from your teacher
        <input
          className={css.field}
          required
          autoFocus
          translate="no"
          autoComplete="off"
          autoCapitalize="characters"
          spellCheck={false}
          maxLength={20}
          value={code}
          onChange={({ target }) => setCode(target.value)}
        />
      </label>
      <button type="submit" className={css.main}>
        Join
      </button>
      <p className={css.quiet}>Others on this network can read this connection, so don't send anything private.</p>
    </form>
  );
}

startTheme();
useStudent.subscribe(({ hasJoined }, before) => {
  if (goesOn && hasJoined && !before.hasJoined) location.replace(link.clusterAddress());
});
const start = (): void => (namesRun(location.hash) ? location.replace(`index.html${location.hash}`) : link.start());
start();
// A phone may open the QR code's link in this tab.
addEventListener('hashchange', start);
const root = document.getElementById('root');
if (root !== null) renderPage(root, <AnswersPage />);
