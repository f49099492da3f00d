import { create } from 'zustand';

/** The part of the build that works without a network. `loaded`: the files that the page has used so far. */
export type OfflineState = 'none' | 'loaded' | 'whole' | 'failed';
export const useOffline = create<OfflineState>()(() => 'none');

/** Keeps the page for visits without a network. Needs a build, and a browser that allows service workers here. */
export function keepForOffline(): void {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator)) return;
  const { serviceWorker } = navigator;
  const keep = async (): Promise<void> => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }: MessageEvent<OfflineState>) => useOffline.setState(data, true);
    const { active } = await serviceWorker.ready;
    const loaded = performance.getEntriesByType('resource').map(({ name }) => name);
    active?.postMessage(loaded, [port2]);
  };
  const register = (): void => {
    // The page also works without a service worker.
    serviceWorker.register(new URL('offline.js', document.baseURI)).catch(() => undefined);
  };
  register();
  void keep();
  serviceWorker.addEventListener('controllerchange', () => void keep());
  addEventListener('online', () => {
    register();
    void keep();
  });
}
