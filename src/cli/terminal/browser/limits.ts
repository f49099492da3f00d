// docs/limits.md states these. They keep a stranger's page from freezing the simulation, or the tab that renders it.
import { MEBIBYTE } from '../../../lib/limits.ts';

/** Characters of one response, and of a page with its style sheets and images inlined. */
export const MAX_PAGE_SIZE = MEBIBYTE;
export const MAX_ELEMENTS = 10_000;
export const MAX_NESTING = 100;
export const MAX_SUBRESOURCES = 50;
/** As in Chromium. */
export const MAX_REDIRECTS = 20;
export const MAX_URL_LENGTH = 8192;
export const MAX_COOKIES = 180;
export const MAX_COOKIE_SIZE = 4096;
export const MAX_HISTORY = 50;
