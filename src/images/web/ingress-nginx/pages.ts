import * as pages from '../nginx/pages.ts';

export type Answer = pages.Answer;

export const errorPage = (status: number, showsVersion: boolean): Answer =>
  pages.errorPage(status, `nginx${showsVersion ? '/1.27.1' : ''}`);
