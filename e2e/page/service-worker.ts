import type { StepResult } from '../../src/ui/saved-work/offline.ts';
import type { ProfileOptions } from './harness/profile.ts';

const WHOLE: StepResult = { state: 'whole', bytes: 0, part: 1 };
const active = { postMessage: (_step: unknown, [port]: MessagePort[]) => port?.postMessage(WHOLE) };
const registration = { active, installing: null, waiting: null, update: async () => undefined };

/** A browser whose service worker already has the whole build. */
export const WITH_OFFLINE_COPY: ProfileOptions = {
  navigator: {
    serviceWorker: {
      ready: Promise.resolve(registration),
      register: async () => registration,
      addEventListener: () => undefined,
    },
  },
};
