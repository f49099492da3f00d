import { describeParity } from './parity.testing.ts';

describeParity(/^mistakes-several\.txt$/);
