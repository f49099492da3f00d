import { defineWebhookConfiguration } from '../webhook-configuration.ts';
import { MUTATING_WEBHOOK_CONFIGURATION } from './kind.ts';

export const mutatingWebhookConfigurationDefinition = defineWebhookConfiguration(
  MUTATING_WEBHOOK_CONFIGURATION,
  'mutating',
);
