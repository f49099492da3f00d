import * as pages from '../nginx/pages.ts';

export type HttpReply = pages.HttpReply;

export const errorPage = (status: number, showsVersion: boolean): HttpReply =>
  pages.errorPage(status, `nginx${showsVersion ? '/1.27.1' : ''}`);
