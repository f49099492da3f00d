// docs/limits.md states these. They keep a stranger's page from freezing the simulation, or the tab that renders it.
import { limitText, MEBIBYTE } from '../../../lib/limits.ts';

/** Characters of one response, and of a page with its style sheets and images inlined. */
export const MAX_PAGE_SIZE = MEBIBYTE;
export const MAX_ELEMENTS = 5_000;
export const MAX_NESTING = 100;
export const MAX_ATTRIBUTES = 100;
export const MAX_SUBRESOURCES = 50;
/** How often a page and its style sheets may refer to those. */
export const MAX_REFERENCES = 5_000;
/** As in Chromium. */
export const MAX_REDIRECTS = 20;
export const MAX_URL_LENGTH = 8192;
export const MAX_COOKIES = 180;
export const MAX_COOKIE_SIZE = 4096;
export const MAX_HISTORY = 50;

export const PAGE_TOO_LARGE = limitText(`${MAX_PAGE_SIZE / MEBIBYTE} MiB for a page`);
