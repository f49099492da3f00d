/** scripts/plugins/node-guest.mjs creates these modules during the build. They are large: load them late. */
declare module 'virtual:node-guest' {
  /** CommonJS texts by their path under `guest/`, without an extension. */
  export const GUEST: ReadonlyMap<string, string>;
}

declare module 'virtual:quickjs' {
  import type { EmscriptenModuleLoader, QuickJSEmscriptenModule } from 'quickjs-emscripten-core';

  /** WebAssembly, deflated and in base64. */
  export const BINARY: string;
  export const loadEmscripten: EmscriptenModuleLoader<QuickJSEmscriptenModule>;
}
