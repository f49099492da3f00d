// Tests without an API server import this file to have the rules of all kinds.
import { addDefinitions } from '../strategy/index.ts';
import * as devices from './device-definitions.ts';
import * as extensions from './extension-definitions.ts';
import * as late from './late-definitions.ts';

addDefinitions(Object.values({ ...late, ...devices, ...extensions }));
