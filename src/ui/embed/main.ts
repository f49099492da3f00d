// The entry of embed.html.
import './poster.css';

import('./poster.ts').catch(() =>
  document.querySelector('#poster p')?.append('The frame could not be loaded. Reload it to try again.'),
);
