import { pick, type ScenarioGenerator } from '../steps.testing.ts';
import { limitRangeScenario } from './limit-ranges.testing.ts';
import { podSecurityScenario } from './pod-security.testing.ts';
import { quotaScenario } from './quotas.testing.ts';
import { serviceAccountScenario } from './service-accounts.testing.ts';

const SCENARIOS = [podSecurityScenario, quotaScenario, limitRangeScenario, serviceAccountScenario];

export const admissionScenario: ScenarioGenerator = (random, id) => pick(random, SCENARIOS)(random, id);
