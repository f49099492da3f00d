import { browserOf, type BrowserView } from '../../observe/selectors/browser.ts';
import { useTrace, useView } from './use-run.ts';

/** The laptop's browser at the displayed moment. */
export const useBrowser = (): BrowserView => useTrace(({ model }) => browserOf(model));

/** Whether the map rings the mark of these Pods, because one of them served the page in the open browser. A Pod that the user has selected keeps the only ring. */
export function useIsAnswering(...uids: readonly string[]): boolean {
  const isWanted = useView(({ browser, selected }) => browser === true && selected?.kind !== 'pod');
  return useTrace(({ model }) => isWanted && uids.includes(browserOf(model).last?.pod?.uid ?? ''));
}
