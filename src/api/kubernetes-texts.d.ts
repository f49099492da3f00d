/** scripts/plugins/kubernetes-texts.mjs creates this module during the build. It is large: load it late. */
declare module 'virtual:kubernetes-texts' {
  import type { Texts } from './openapi.ts';

  export const TEXTS: Texts;
}
