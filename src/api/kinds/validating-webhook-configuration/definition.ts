import { defineWebhookConfiguration } from '../webhook-configuration.ts';
import { VALIDATING_WEBHOOK_CONFIGURATION } from './kind.ts';

export const validatingWebhookConfigurationDefinition = defineWebhookConfiguration(
  VALIDATING_WEBHOOK_CONFIGURATION,
  'validating',
);
