import { admissionScenario } from './admission/index.testing.ts';
import { kubeletsScenario } from './kubelets.testing.ts';
import { permissionsScenario } from './permissions.testing.ts';
import type { ScenarioGenerator } from './steps.testing.ts';
import { validationCasesScenario, validationScenario } from './validation.testing.ts';

export const GENERATORS: Readonly<Record<string, ScenarioGenerator>> = {
  admission: admissionScenario,
  kubelets: kubeletsScenario,
  permissions: permissionsScenario,
  validation: validationScenario,
  'validation-cases': validationCasesScenario,
};
