import { kubeletsScenario } from './kubelets.testing.ts';
import { permissionsScenario } from './permissions.testing.ts';
import type { ScenarioGenerator } from './steps.testing.ts';

export const GENERATORS: Readonly<Record<string, ScenarioGenerator>> = {
  kubelets: kubeletsScenario,
  permissions: permissionsScenario,
};
