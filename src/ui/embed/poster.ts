// The poster of embed.html. A deck may have many frames, so nothing runs before a click.
import { must } from '../../lib/assert.ts';
import { startTheme } from '../base/theme.ts';
import { messageOf } from '../session/messages.ts';
import { fullPageOf, readAddress } from './address.ts';
import { startEmbed } from './start-embed.tsx';

const root = must(document.getElementById('root'));
const heading = must(root.querySelector('h1'));
const text = must(root.querySelector('p'));
const button = must(root.querySelector('button'));

function showProblem(error: unknown): void {
  heading.textContent = 'This frame could not be opened';
  text.textContent = messageOf(error);
  button.hidden = true;
}

async function showPoster(): Promise<void> {
  const embedded = await readAddress(location);
  document.title = `${embedded.title} · Kubarium`;
  heading.textContent = embedded.title;
  text.textContent = embedded.summary;
  button.hidden = false;
  button.addEventListener('click', () => {
    try {
      startEmbed(root, embedded);
    } catch (error) {
      showProblem(error);
    }
  });
}

startTheme();
must(root.querySelector('a')).href = fullPageOf(location);
// A deck may give the frame another address, which differs only after the `#`.
addEventListener('hashchange', () => location.reload());
showPoster().catch(showProblem);
